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
  full:
    uses: ./.github/workflows/tests.yml
    with:
      command: tests/run.sh --full
      cache: full
      timeout-minutes: 240
  soak:
    uses: ./.github/workflows/tests.yml
    with:
      command: >-
        deploy/deps.sh test && cmake --preset release && cmake --build --preset release --target product wan &&
        chaos/soak.sh --company --minutes 60 --report .build/soak.json
      cache: soak
      timeout-minutes: 100
