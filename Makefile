# `make` alone lists the targets.

PROGRAMS := $(or $(CARGO_TARGET_DIR),target)/release
ARGS ?=
# A tool is built in one command with the programs that it starts. Two commands would compile the libraries twice, with other features.
BUILD_WITH_SERVICES := cargo build --release -p papo

.PHONY: help
help: ## List the targets
	@sed -n 's/^\([a-z0-9-]*\):.*## \(.*\)/  make \1\t\2/p' $(MAKEFILE_LIST) | expand -t 21

.PHONY: run
run: setup ## Run the whole chat here, and open the client (ARGS="--servidores 5"; RELEASE=1 for full speed; CALLS=1 for calls)
	@exec scripts/run $(ARGS)

.PHONY: setup
setup: ## Install the packages that the build needs, or name them
	@scripts/setup

.PHONY: build
build: setup ## Build all programs, optimised
	cargo build --release --bins
	for name in broker cliente gateway proxy referencia servidor; do ln -sf papo "$(PROGRAMS)/$$name"; done

.PHONY: dist
dist: ## Make an archive, a Debian package and the packaged chart in dist/, and try each (ARGS=archive, deb or chart)
	scripts/dist $(ARGS)
	scripts/try-dist $(ARGS)

.PHONY: test
test: setup ## Run the crates' tests, and each promise on real processes (ALL_SEEDS=1 draws as many cases as test-all)
	@scripts/test short

.PHONY: test-quick
test-quick: setup ## Run some tests while you change the rules, which it does not optimise (ARGS="--test core pins")
	cargo --config .cargo/quick.toml test --workspace $(ARGS)

.PHONY: test-all
test-all: setup ## Run all tests that need no browser, container or cluster (ONLY_LONG=1 leaves out those of make test)
	@scripts/test $(if $(filter-out 0,$(ONLY_LONG)),long,all)

.PHONY: programs
programs: setup ## Build all programs as the tests use them
	cargo build --workspace --bins

.PHONY: test-image
test-image: programs ## Build the image papo:test around the program of the tests
	scripts/test-image

.PHONY: lint
lint: setup ## Check formatting, lints, documentation and dependencies
	cargo fmt --all --check
	scripts/lint-scripts
	scripts/lint-workflows
	go=$$(scripts/tool go) && CGO_ENABLED=0 "$$go" -C testing/bench/nats vet .
	cargo clippy --workspace --all-targets -- -D warnings
	@# `make sim` builds the simulator alone, so it cannot rely on the features that other crates ask for.
	cargo check -p papo-simulator
	RUSTDOCFLAGS="-D warnings" cargo doc --workspace --no-deps --quiet
	testing/mutants/run --check
	scripts/audit

.PHONY: sbom
sbom: ## List the image's crates and packages as CycloneDX (IMAGE=papo:dev)
	@scripts/sbom $(IMAGE)

.PHONY: e2e
e2e: ## Test the page in a browser, and the chat on Compose and Kubernetes, under faults (ARGS="web compose"; see testing/e2e/run)
	testing/e2e/run $(ARGS)

.PHONY: upgrade-test
upgrade-test: setup ## Upgrade the previous release under load, roll back, upgrade and finish (ARGS=processes, helm or convert)
	scripts/upgrade-test $(ARGS)

.PHONY: bench
bench: setup ## Measure Papo's speed beside NATS and the previous release (ARGS=--only-writes PREVIOUS=COMMIT|DIR|0 NATS=0)
	$(BUILD_WITH_SERVICES) -p papo-bench
	@exec scripts/bench $(ARGS)

.PHONY: fuzz
fuzz: ## Corrupt messages, files and histories with fresh seeds (MINUTES=10 SEED=n)
	@scripts/fuzz

.PHONY: nemesis
nemesis: setup ## Kill, freeze, cut off, fill and flood the real programs (MINUTES=30 SEED=n PREVIOUS=COMMIT|DIR)
	$(BUILD_WITH_SERVICES) -p papo-nemesis
	$(if $(PREVIOUS),previous=$$(scripts/previous-release '$(PREVIOUS)') && )scripts/with-mounts $(PROGRAMS)/nemesis --minutes $(or $(MINUTES),30) $(if $(SEED),--seed $(SEED)) $(if $(PREVIOUS),--previous "$$previous") $(ARGS)

.PHONY: soak
soak: setup ## Run the real programs under load, and check for leaks (MINUTES=60)
	$(BUILD_WITH_SERVICES) -p papo-nemesis
	$(PROGRAMS)/soak --minutes $(or $(MINUTES),60) $(ARGS)

.PHONY: mutants
mutants: ## Put known bugs into the sources, and check that a test catches each (MUTANTS=one,two for some)
	testing/mutants/run $(MUTANTS)

.PHONY: sim
sim: ## Simulate clusters with random faults (SEEDS=100000; SEED=n replays one; ARGS="--shrink n")
	cargo build -q --profile sim -p papo-simulator
	@$(or $(CARGO_TARGET_DIR),target)/sim/sim $(if $(SEED),--seed $(SEED)) $(if $(SEEDS),--seeds $(SEEDS)) $(ARGS)
