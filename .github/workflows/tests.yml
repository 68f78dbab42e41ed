# Runs one test command on Debian 12. The CI and Nightly workflows call it.
name: Tests

on:
  workflow_call:
    inputs:
      command:
        description: The command to run. It installs its own dependencies.
        type: string
        required: true
      cache:
        description: The name of the build cache.
        type: string
        required: true
      timeout-minutes:
        description: The time limit of the command.
        type: number
        required: true

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      # --privileged: tests create network and mount namespaces. --init: reaps the processes that tests kill.
      # --shm-size: browsers need more than Docker's 64 MB.
      options: --privileged --init --shm-size=2g
    env:
      LANG: C.UTF-8
      XDG_CACHE_HOME: /var/cache/ci # ccache, clang-tidy results and the builds of earlier releases
      CCACHE_DIR: /var/cache/ci/ccache
      CCACHE_MAXSIZE: 2G
      CCACHE_COMPILERCHECK: content
    steps:
      # Without git, the checkout would be an archive without history.
      - name: Prepare the container
        timeout-minutes: 10
        run: |
          apt-get update -q
          apt-get install -y -q --no-install-recommends ca-certificates git zstd
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
          # Firefox refuses to run as root in another user's home directory.
          chown root: "$HOME"

      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the compatibility tests and lint.new_files read the history
          persist-credentials: false

      # The toolchain, actionlint and ntfy come from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          post-cleanup: none

      - name: Install GCC, CMake and Node.js
        timeout-minutes: 10
        run: deploy/toolchain.sh

      - uses: actions/cache/restore@v6
        id: cache
        with:
          path: /var/cache/ci
          key: ${{ inputs.cache }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ${{ inputs.cache }}-

      - name: Run ${{ inputs.command }}
        timeout-minutes: ${{ inputs.timeout-minutes }}
        env:
          COMMAND: ${{ inputs.command }}
        run: bash -c "$COMMAND"

      # Pull requests read the cache of the main branch, and do not crowd it out.
      - uses: actions/cache/save@v6
        if: ${{ !cancelled() && github.ref == 'refs/heads/main' && steps.cache.outcome == 'success' }}
        with:
          path: /var/cache/ci
          key: ${{ steps.cache.outputs.cache-primary-key }}

      - uses: actions/upload-artifact@v7
        if: ${{ failure() }}
        with:
          name: logs-${{ inputs.cache }}-${{ github.run_attempt }}
          path: |
            .build/*.log
            .build/soak.json
            .build/*/Testing/Temporary/*.log*
          include-hidden-files: true
          retention-days: 14
