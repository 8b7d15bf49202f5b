# One image with every program of Papo. The command says which one runs: `docker run --rm papo servidor --help`.

# For tests (scripts/test-image): `given` takes the library for calls from a tar file in the context, which saves installing npm.
ARG CALL_LIBRARY=downloaded

# BuildKit skips this stage, because nothing uses it. The old builder stops here, instead of minutes later at the first `--mount`.
FROM debian:bookworm-slim AS old-builder
RUN echo "This build needs BuildKit. Install Docker's buildx plugin (docker-buildx or docker-buildx-plugin), and unset DOCKER_BUILDKIT." >&2; exit 1


FROM rust:1-bookworm AS build

# First, so that a builder with too little memory is told at once.
COPY scripts/build-jobs /usr/local/bin/
RUN build-jobs

RUN apt-get update \
    && apt-get install --yes --no-install-recommends libzmq3-dev pkg-config rsync \
    && rm -rf /var/lib/apt/lists/*

# Programs carry the list of the crates that they are made of. Scanners read it there, and so does scripts/sbom. (Not optimised: it runs
# for moments.)
RUN cargo install cargo-auditable@0.7.7 --locked --debug --jobs "$(build-jobs)"

# Nobody debugs inside the image, so it has no symbols. (Panics name file and line all the same.)
ENV CARGO_PROFILE_RELEASE_STRIP=symbols

# The linker merges identical functions, and packs the relocations, which needs the image's glibc. Rust brings that linker only for x86-64.
ENV CARGO_TARGET_X86_64_UNKNOWN_LINUX_GNU_RUSTFLAGS="-C link-arg=-Wl,--icf=all -C link-arg=-Wl,-z,pack-relative-relocs"

# For a build that is no release, such as the negative control of the drills: papo-servidor/sabotage.
ARG FEATURES=""

# For tests (scripts/test-image): a `papo` in the context that is built already. Cargo then only checks what it would compile.
ARG PROGRAM=""

# What cargo built before stays in a cache mount, so that only what a change concerns is compiled. Cargo tells a change by the
# file's time, and that of a file in a build context says little: it may come from another branch, or a clone of another day.
# So the sources are compared by content with those of the last build, and only what differs gets a new time.
#
# The largest crate takes gigabytes as one unit. So a small builder splits each crate, which takes longer but a third less memory.
WORKDIR /build
RUN --mount=type=bind,target=/context \
    --mount=type=cache,id=papo-build,target=/build,sharing=locked \
    --mount=type=cache,id=papo-registry,target=/usr/local/cargo/registry,sharing=locked \
    rsync --recursive --checksum --delete --exclude=/target /context/ /build/ \
    && set -- --locked --package papo --features "papo/all $FEATURES" \
    && if [ "$(build-jobs)" = 1 ]; then export CARGO_PROFILE_RELEASE_CODEGEN_UNITS=16; fi \
    && if [ -z "$PROGRAM" ]; then cargo auditable build --release --jobs "$(build-jobs)" "$@"; else cargo auditable tree --depth 0 "$@"; fi \
    && install -D "${PROGRAM:-target/release/papo}" /programs/papo \
    && strip /programs/papo \
    && cd /programs \
    && for program in broker cliente cliente_automatico drill gateway proxy referencia servidor; do ln -s papo $program; done


# LiveKit's library for browsers, which the gateway serves if calls are on.
FROM rust:1-bookworm AS call-library-downloaded

RUN apt-get update \
    && apt-get install --yes --no-install-recommends npm \
    && rm -rf /var/lib/apt/lists/*

COPY scripts/call-library /papo/scripts/
COPY packaging/call-library /papo/packaging/call-library
RUN NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt /papo/scripts/call-library /library

FROM scratch AS call-library-given
ADD call-library.built /library/

FROM call-library-${CALL_LIBRARY} AS call-library


FROM debian:bookworm-slim

RUN apt-get update \
    && apt-get install --yes --no-install-recommends libzmq5 \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/cache/debconf/* /var/log/*

# A container does not know its operator's time zone. Without this file, commands ask for the zone of a time instead of taking it for UTC.
RUN rm --force /etc/localtime

# A number, so that Kubernetes can see that it is not root. A new named volume takes over the owner of the directory that it is
# mounted on: that is why these are here, and belong to this user.
RUN install --directory --owner=10001 --group=10001 --mode=0750 /data /keys /clients /gateways /backups /calls
USER 10001:10001

# The certificate authorities, for HTTPS to other servers. Only the bundle: its package would bring OpenSSL's programs.
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/

COPY --from=call-library /library/ /usr/local/share/papo/
COPY --from=build /programs/ /usr/local/bin/

LABEL org.opencontainers.image.title="papo" \
      org.opencontainers.image.description="A replicated chat that loses nothing it acknowledged" \
      org.opencontainers.image.licenses="MIT"

# The programs handle SIGTERM and leave no children behind, so they can be the container's first process: no init is needed.
CMD ["papo", "help"]
