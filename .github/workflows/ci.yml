name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

# A new push to a pull request cancels its previous run.
concurrency:
  group: ci-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  everyday:
    uses: ./.github/workflows/tests.yml
    with:
      command: .ci/run
      cache: everyday
      timeout-minutes: 60
