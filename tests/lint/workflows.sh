#!/usr/bin/env bash
# Checks .github/workflows with actionlint, which also runs shellcheck on the steps. Skipped without actionlint.
set -euo pipefail
cd "$(dirname "$0")/../.."
PATH=$PWD/.build/actionlint/bin:$PATH
if ! command -v actionlint >/dev/null; then
  echo "actionlint is missing: install micromamba and run deploy/deps.sh test, or put actionlint on the PATH"
  exit 77
fi
actionlint .github/workflows/*.yml
