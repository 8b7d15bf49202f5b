name: Rust
description: Installs Rust and the packages that the build needs, and caches the built dependencies.

runs:
  using: composite
  steps:
    # GitHub promises only 14 GB of free disk, which the target folder may outgrow.
    - name: Free disk space
      shell: bash
      run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet
    # With the newest Rust, each new lint of clippy would fail code that has not changed.
    - name: Install the Rust version that Cargo.toml names
      shell: bash
      run: |
        version=$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' Cargo.toml)
        rustup toolchain install "$version" --profile minimal --component clippy,rustfmt --no-self-update
        rustup default "$version"
    - shell: bash
      run: make setup
    - uses: Swatinem/rust-cache@v2
