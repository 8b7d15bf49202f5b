# Plays calls on LiveKit's own images: the one that operators get, and the newest. The other tests use the version in testing/livekit.
name: Calls

on:
  push:
    branches: ["**"]
    paths: ["**call**", "**livekit**"]
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  compose:
    strategy:
      fail-fast: false
      matrix:
        livekit: [default, latest]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Pull LiveKit
        env:
          PAPO_LIVEKIT_IMAGE: ${{ matrix.livekit == 'latest' && 'livekit/livekit-server:latest' || '' }}
          COMPOSE_FILE: docker-compose.yml:docker-compose.calls.yml
        run: |
          image=$(docker compose config --format=json | jq --raw-output .services.livekit.image)
          docker pull "$image"
          echo "E2E_LIVEKIT_IMAGE=$image" >> "$GITHUB_ENV"
      - run: testing/e2e/run compose-calls
