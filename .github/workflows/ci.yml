# Tests every push and pull request. The jobs for kind and minikube are not in tests.yml, so that a release does not wait for them.
name: CI

on:
  push:
    branches: ["**"]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  tests:
    uses: ./.github/workflows/tests.yml

  test-image:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # The Dockerfile compiles the program. One that was built on the runner would need a newer C library than the image has.
      - run: docker build --tag papo:test .
      - name: Collect the image and the drill
        run: |
          mkdir built
          docker save --output built/image.tar papo:test
          docker run --rm papo:test cat /usr/local/bin/drill >built/drill
      - uses: actions/upload-artifact@v6
        with:
          name: test-image
          path: built
          retention-days: 3

  # The runner comes with kind and minikube.
  trial:
    name: ${{ matrix.cluster }}
    needs: test-image
    strategy:
      fail-fast: false
      matrix:
        include:
          - cluster: kind
            start: kind create cluster --config k8s/kind.yaml --wait 5m
            load: kind load docker-image
          - cluster: minikube
            start: minikube start --driver=docker --nodes=3 --wait=all
            load: minikube image load
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
        with:
          names: helm kubectl
      - uses: actions/download-artifact@v7
        with:
          name: test-image
          path: built
      - name: Install the image and the drill
        run: |
          docker load --input built/image.tar
          chmod +x built/drill
          scripts/install libzmq libzmq5
      - run: ${{ matrix.start }}
      - run: testing/e2e/run helm-smoke
        env:
          E2E_IMAGE: papo:test
          E2E_DRILL: built/drill
          E2E_LOAD: ${{ matrix.load }}
