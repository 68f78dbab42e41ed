#!/usr/bin/env bash
# Installs the linters that are missing, and runs them and the type checks in parallel. Arguments go to ctest:
#
#   tests/lint.sh                   all of them
#   tests/lint.sh -R lint.format    one of them
set -euo pipefail
cd "$(dirname "$0")/.."
deploy/deps.sh build
build=.build/release log=.build/lint.log

# clang-tidy needs the compile commands and the generated headers, but no object files.
generate() {
  { [ -e $build/build.ninja ] || cmake --preset release; } &&
    ninja -C $build build.ninja &&
    ninja -C $build -t targets rule CUSTOM_COMMAND | grep -E '^[^/].*\.(h|inc)$' | xargs -r ninja -C $build
}

mkdir -p .build
if ! generate >$log 2>&1; then
  tail -n 60 $log
  echo "generating the headers failed; whole output: $log"
  exit 1
fi
mapfile -t names < <(ctest --preset release -N -L lint "$@" | sed -n 's/^ *Test *#[0-9]*: //p')
[ ${#names[@]} = 0 ] || tests/harness/pool.py $build --install "${names[@]}"
exec ctest --preset release --no-tests=error -j "$(nproc)" -L lint "$@"
