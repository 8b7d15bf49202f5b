# The tests of every push and pull request (ci.yml). A release waits for all of them (release.yml).
name: Tests

on:
  workflow_call:

permissions:
  contents: read

jobs:
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - uses: ./.github/actions/tools
      - run: make lint

  test:
    strategy:
      fail-fast: false
      matrix:
        target: [test ALL_SEEDS=1, test-all ONLY_LONG=1]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - uses: ./.github/actions/tools
      - name: Allow user namespaces, in which tests mount small disks
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: make ${{ matrix.target }}

  browser:
    strategy:
      fail-fast: false
      matrix:
        suite: [browser, first-day, features]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - uses: ./.github/actions/tools
      - run: make programs
      - run: testing/web/run ${{ matrix.suite }}

  chart:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
        with:
          names: helm kubectl
      - run: scripts/install --service=prometheus promtool prometheus
      - run: testing/e2e/chart/run

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: docker build --tag papo:dev .
      - run: E2E_IMAGE=papo:dev testing/e2e/run compose-smoke https
