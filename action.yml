name: Check TLA+ models
description: Checks all models of a repository with Talus, and shows at its line what is not as expected.
inputs:
  paths:
    description: Folders, configurations and modules to check, separated by blanks.
    default: "."
  options:
    description: More options of `talus test`, such as --timeout 120 or --junit results.xml.
    default: ""
runs:
  using: composite
  steps:
    - name: Find Node
      id: node
      shell: bash
      run: |
        if ! command -v node > /dev/null; then
          echo "found=none" >> "$GITHUB_OUTPUT"
        elif ! node -e 'const [major, minor] = process.versions.node.split("."); process.exit(major > 26 || (major == 26 && minor >= 8) ? 0 : 1)'; then
          echo "found=old" >> "$GITHUB_OUTPUT"
        else
          echo "found=current" >> "$GITHUB_OUTPUT"
        fi
    # setup-node puts its Node first on the PATH of all later steps. To undo that, the caller's PATH is put before it.
    # Node reads that PATH, because on Windows bash has another one.
    - name: Record the PATH
      id: caller
      if: steps.node.outputs.found == 'old'
      shell: node {0}
      run: |
        require("fs").appendFileSync(process.env.GITHUB_OUTPUT, "path=" + process.env.PATH + "\n");
    - uses: actions/setup-node@v7
      if: steps.node.outputs.found != 'current'
      with:
        node-version: 26
        check-latest: true
        package-manager-cache: false
    - name: Restore the PATH
      id: own
      if: steps.node.outputs.found == 'old'
      shell: bash
      env:
        CALLER_PATH: ${{ steps.caller.outputs.path }}
      run: |
        echo "prefix=$(dirname "$(command -v node)"):" >> "$GITHUB_OUTPUT"
        printf '%s\n' "$CALLER_PATH" >> "$GITHUB_PATH"
    # A key can be saved only once, so each use of the action has its own. It restores the last run of the same job.
    - name: Name the cache
      id: cache
      shell: bash
      env:
        TALUS_PATHS: ${{ inputs.paths }}
        TALUS_OPTIONS: ${{ inputs.options }}
      run: |
        job=$(printf '%s\n' "$GITHUB_WORKFLOW" "$GITHUB_JOB" "$TALUS_PATHS" "$TALUS_OPTIONS" | cksum)
        prefix="talus-$RUNNER_OS-${job%% *}-"
        echo "prefix=$prefix" >> "$GITHUB_OUTPUT"
        echo "key=$prefix$GITHUB_RUN_ID-$GITHUB_RUN_ATTEMPT-$RANDOM$RANDOM" >> "$GITHUB_OUTPUT"
    - uses: actions/cache/restore@v6
      with:
        path: .talus
        key: ${{ steps.cache.outputs.key }}
        restore-keys: ${{ steps.cache.outputs.prefix }}
    # The job's npm configuration applies here, and may turn scripts off or omit the packages that the build needs.
    - name: Install Talus
      shell: bash
      working-directory: ${{ github.action_path }}
      env:
        TALUS_NODE: ${{ steps.own.outputs.prefix }}
      run: |
        export PATH="$TALUS_NODE$PATH"
        npm ci --include=dev --include=optional --ignore-scripts
        node build.js
    - name: Check the models
      shell: bash
      env:
        TALUS: ${{ github.action_path }}/bin/talus.js
        TALUS_PATHS: ${{ inputs.paths }}
        TALUS_OPTIONS: ${{ inputs.options }}
        TALUS_NODE: ${{ steps.own.outputs.prefix }}
      run: PATH="$TALUS_NODE$PATH" node "$TALUS" test $TALUS_PATHS $TALUS_OPTIONS
    # actions/cache itself saves only after a success, and a failed run has results too.
    - uses: actions/cache/save@v6
      if: always() && hashFiles('.talus/results.json') != ''
      with:
        path: .talus
        key: ${{ steps.cache.outputs.key }}
