name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  lint:
    uses: ./.github/workflows/tests.yml
    with:
      command: tests/lint.sh
      cache: lint
      timeout-minutes: 30
  stages:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: echo "names=$(tests/run.sh --stages | jq -cRn '[inputs]')" >>"$GITHUB_OUTPUT"
  full:
    needs: stages
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.stages.outputs.names) }}
    uses: ./.github/workflows/tests.yml
    with:
      command: tests/run.sh --full ${{ matrix.stage }}
      cache: ${{ matrix.stage }}-stage
      timeout-minutes: 120
  soak:
    uses: ./.github/workflows/tests.yml
    with:
      command: >-
        deploy/deps.sh test && cmake --preset release && cmake --build --preset release --target product wan &&
        chaos/soak.sh --company --minutes 60 --report .build/soak.json
      cache: soak
      timeout-minutes: 100
