name: Tools
description: Installs micromamba, which scripts/tool needs, and puts some of its tools on the PATH.

inputs:
  names:
    description: The tools for the PATH, separated by spaces.
    default: ""

runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - shell: bash
      env:
        NAMES: ${{ inputs.names }}
      run: |
        mkdir -p "$RUNNER_TEMP/tools"
        for name in $NAMES; do
          path=$(scripts/tool "$name")
          ln -s "$(realpath "$path")" "$RUNNER_TEMP/tools/$name"
        done
        echo "$RUNNER_TEMP/tools" >> "$GITHUB_PATH"
