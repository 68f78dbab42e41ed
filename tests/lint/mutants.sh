#!/usr/bin/env bash
# Every bug that tests/sim/mutants.sh and tests/state/paging_mutants.py plant still finds its place in src/.
set -euo pipefail
cd "$1"
bad=0
for patch in tests/sim/mutants/*.patch; do
  if ! said=$(patch -p1 --batch --forward --dry-run <"$patch" 2>&1); then
    echo "$patch: make it anew: $(tail -n 1 <<<"$said")"
    bad=1
  fi
done
tests/state/paging_mutants.py --list >/dev/null || bad=1
exit $bad
