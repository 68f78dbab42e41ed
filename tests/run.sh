#!/usr/bin/env bash
# Installs what is missing, builds everything and runs all tests; ends with ctest's summary.
#
# Three builds: release runs everything; asan (ASan + UBSan) runs the unit tests and the simulator once
# more, and nodes under random calls; tsan runs what has two threads. fuzz builds the libFuzzer targets with
# clang and runs each for a short while. What takes longer has scripts of its own: tests/sim/run.sh,
# tests/sim/mutants.sh, tests/crash/run.sh, tests/bench/*.sh, chaos/soak.sh.
#
#   tests/run.sh                  everything, about 45 minutes on two cores
#   tests/run.sh --quick          unit tests and lints of the release build
#   tests/run.sh --quick state    only the unit tests of src/state, in seconds
#
# Tests with real processes (label "real") mostly wait. They run three at a time, beside all the rest, which gives
# way to them; what they printed comes last. One that fails is run once more. If it passes then, the run
# passes, and its last lines name it: "flaky: NAME". Mend it before anything else.
# .build/passed holds the commit that passed everything, when nothing was uncommitted.
set -euo pipefail
cd "$(dirname "$0")/.."
usage() {
  sed -n '2,/^set /s/^# \{0,1\}//p' "$0"
  exit 2
}
quick=0 folder=
case ${1:-} in
"") ;;
--quick) quick=1 folder=${2:-} ;;
*) usage ;;
esac
[ -z "$folder" ] || [ -d "src/$folder" ] || usage

deploy/deps.sh test
jobs=$(nproc)
commit=$(git rev-parse HEAD 2>/dev/null || true)
failed=() times=()

clean() { [ -n "$commit" ] && [ "$(git rev-parse HEAD)" = "$commit" ] && [ -z "$(git status --porcelain)" ]; }

# Each part is a process group (set -m): whatever ends this script ends what the parts have started.
set -m
part='' real=''
end_group() {
  kill -- "-$1" || return 0
  wait "$1" || true
  for _ in {1..100}; do # tests clean up
    kill -0 -- "-$1" || return 0
    sleep 0.1
  done
  kill -KILL -- "-$1" || true
} 2>/dev/null
trap 'for group in $part $real; do end_group $group; done' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP

# run COMMAND...: as a part, to its end. It gives way to the tests that wait for something.
run() {
  local status=0
  nice -n 5 "$@" </dev/null &
  part=$!
  wait $part || status=$?
  end_group $part
  part=
  return $status
}

# timed NAME COMMAND...: remember how long it took.
timed() {
  local name=$1 since=$SECONDS status=0
  shift
  "$@" || status=$?
  times+=("$(printf '%4d s  %s' $((SECONDS - since)) "$name")")
  return $status
}

# build PRESET TARGET...: configure and build, quietly when all goes well.
build() {
  local preset=$1 log=.build/$1.log
  shift
  mkdir -p .build
  echo "== build $preset"
  if ! { run cmake --preset "$preset" && run cmake --build --preset "$preset" -j "$jobs" --target "$@"; } >"$log" 2>&1; then
    tail -n 60 "$log"
    echo "== build $preset failed; whole output: $log"
    exit 1
  fi
}

# check NAME PRESET ARGS...: one ctest run, remembered when it fails.
check() {
  local name=$1 preset=$2
  shift 2
  echo "== test $name"
  run ctest --preset "$preset" --no-tests=error -j "$jobs" "$@" || failed+=("$name")
}

if [ $quick = 1 ]; then
  if [ -n "$folder" ]; then
    build release "tests_$folder"
    check "$folder" release -L unit -R "^$folder\\."
  else
    build release all
    check quick release -L 'unit|lint'
  fi
else
  timed "build release" build release all
  log=.build/real.log
  tests/retry.sh --preset release --no-tests=error -j 3 -L real </dev/null >"$log" 2>&1 &
  real=$!
  timed "release: units, simulator, lints" check "release: units, simulator, lints" release -LE real
  timed "build asan" build asan all
  timed "asan: units, simulator, random calls" check "asan: units, simulator, random calls" asan -L 'unit|sim|calls'
  timed "build tsan" build tsan tests_threads
  timed "tsan: threads" check "tsan: threads" tsan -L threads
  timed "build fuzz" build fuzz fuzz_targets
  timed "fuzz targets" check "fuzz targets" fuzz -L fuzz

  echo "== test release: real processes (beside all the others)"
  wait $real || failed+=("release: real processes")
  end_group $real
  real=
  grep -v '^flaky: ' "$log"
  times+=("$(sed -n 's/^Total Test time (real) = *\([0-9]*\).*/\1/p' "$log" |
    xargs printf '%4d s  release: real processes, beside the others')")
  printf '%s\n' "${times[@]}"
  printf '%4d s  in all\n' $SECONDS
  grep '^flaky: ' "$log" || true
fi
if [ ${#failed[@]} -gt 0 ]; then
  printf 'failed: %s\n' "${failed[@]}"
  exit 1
fi
if [ $quick = 0 ] && clean; then echo "$commit" >.build/passed; fi
