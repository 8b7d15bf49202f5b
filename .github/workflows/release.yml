# Publishes a release when a tag such as v0.2.0 is pushed: the files of `make dist`, and an image, for amd64 and arm64.
# The chart goes into the registry too. The image and the chart are signed without a key, in the name of this workflow.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions: {}

jobs:
  names:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    outputs:
      image: ${{ steps.names.outputs.image }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Check the tag, and name the image
        id: names
        run: |
          version=$(sed -n 's/^version = "\(.*\)"$/\1/p' Cargo.toml)
          if [[ $GITHUB_REF_NAME != "v$version" ]]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but Cargo.toml has version $version."
            exit 1
          fi
          echo "image=ghcr.io/${GITHUB_REPOSITORY,,}:$version" >> "$GITHUB_OUTPUT"

  tests:
    needs: names
    permissions:
      contents: read
    uses: ./.github/workflows/tests.yml

  programs:
    needs: names
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    # Built on the runner itself, the program would need a newer C library than Debian 12 has.
    container: rust:1-bookworm
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: make dist ARGS="archive deb"
      - uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.runner }}
          path: dist/papo*
          if-no-files-found: error

  # Each architecture is built on its own kind of machine, because compiling under emulation is many times slower.
  images:
    needs: [names, tests, programs]
    strategy:
      matrix:
        include:
          - { arch: amd64, runner: ubuntu-24.04 }
          - { arch: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
      packages: write
    env:
      IMAGE: ${{ needs.names.outputs.image }}-${{ matrix.arch }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Build
        run: docker build --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" --tag "$IMAGE" .
      - name: Start a chat with it
        run: PAPO_IMAGE=$IMAGE docker compose up --no-build -d --wait
      - name: Push
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          docker push "$IMAGE"

  publish:
    needs: [names, images]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
      id-token: write
    env:
      IMAGE: ${{ needs.names.outputs.image }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          pattern: ubuntu-*
          path: dist
          merge-multiple: true
      - name: Add the chart and the checksums
        run: make dist ARGS=chart
      - uses: sigstore/cosign-installer@v4.1.4
      - name: Publish and sign one image for both architectures, and the chart
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"

          docker buildx imagetools create --tag "$IMAGE" "$IMAGE-amd64" "$IMAGE-arm64"
          digest=$(docker buildx imagetools inspect "$IMAGE" --format '{{json .Manifest}}' | jq -r .digest)
          cosign sign --yes --recursive "${IMAGE%:*}@$digest"

          charts=ghcr.io/${GITHUB_REPOSITORY,,}/charts
          helm push dist/papo-*.tgz "oci://$charts" 2>&1 | tee "$RUNNER_TEMP/pushed"
          digest=$(sed -n 's/^Digest: //p' "$RUNNER_TEMP/pushed")
          cosign sign --yes "$charts/papo@$digest"
          echo "CHART=$charts/papo:${IMAGE##*:}" >> "$GITHUB_ENV"
      - name: Verify both as users do
        run: |
          for artifact in "$IMAGE" "$CHART"; do
            cosign verify "$artifact" --certificate-oidc-issuer https://token.actions.githubusercontent.com \
              --certificate-identity "$GITHUB_SERVER_URL/$GITHUB_WORKFLOW_REF"
          done
      - name: Publish the files
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --generate-notes \
            --notes "The image is \`$IMAGE\`, and the chart is \`oci://$CHART\`."
