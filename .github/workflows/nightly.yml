name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    uses: ./.github/workflows/tests.yml
    with:
      command: tests/run.sh --full
      cache: full
      timeout-minutes: 240
