#!/usr/bin/env bash
# Installs what is missing, builds, and runs the tests. tests/lint.sh runs the linters and type checks.
#
#   tests/run.sh                  the everyday tier: release build, unit tests, compatibility, fixed simulator
#                                 seeds, and the real-process and browser tests of tests/journeys.txt
#   tests/run.sh --full           everything: also all other real-process tests, the rolling upgrade, fresh simulator
#                                 seeds, planted bugs, ASan, UBSan, TSan and fuzzing
#   tests/run.sh --sanitize       the unit tests under ASan and UBSan
#   tests/run.sh --quick          the unit tests of the release build
#   tests/run.sh --quick state    only the unit tests of src/state, in seconds
#
# Longer runs have their own scripts: tests/sim/run.sh, tests/sim/mutants.sh, tests/crash/run.sh, tests/bench/*.sh
# and chaos/soak.sh.
#
# Tests with real processes (label "real") mostly wait, so they run six at a time beside the others, and their output
# comes last. A failed one is run once more. If it passes then, the run passes and ends with "flaky: NAME": fix that
# test first. .build/passed holds the last commit that passed the everyday or the full tier with a clean work tree.
set -euo pipefail
cd "$(dirname "$0")/.."
usage() {
  sed -n '2,/^set /s/^# \{0,1\}//p' "$0"
  exit 2
}
tier=everyday folder=
case ${1:-} in
"") ;;
--full | --sanitize) tier=${1#--} ;;
--quick) tier=quick folder=${2:-} ;;
*) usage ;;
esac
[ -z "$folder" ] || [ -d "src/$folder" ] || usage

deploy/deps.sh test
jobs=$(nproc)
commit=$(git rev-parse HEAD 2>/dev/null || true)
failed=() times=() flaky=()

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

# start_real NAME COMMAND...: starts real-process tests in the background.
start_real() {
  real_name=$1
  "${@:2}" </dev/null >".build/real-$1.log" 2>&1 &
  real=$!
}

# start_release ARGS...: those of the release build that ctest's ARGS select.
start_release() { start_real release tests/retry.sh --preset release --no-tests=error -j 6 -L real "$@"; }

finish_real() {
  local log=.build/real-$real_name.log name="$real_name: real processes"
  echo "== test $name (beside the others)"
  wait $real || failed+=("$name")
  end_group $real
  real=
  grep -v '^flaky: ' "$log"
  times+=("$(sed -n 's/^Total Test time (real) = *\([0-9]*\).*/\1/p' "$log" |
    xargs printf "%4d s  $name, beside the others")")
  mapfile -t -O ${#flaky[@]} flaky < <(grep '^flaky: ' "$log")
}

timed_check() { timed "$1" check "$@"; }

test_names() { ctest --preset release -N "$@" | sed -n 's/^ *Test *#[0-9]*: //p'; }

case $tier in
quick)
  if [ -n "$folder" ]; then
    build release "tests_$folder"
    check "$folder" release -L unit -R "^$folder\\."
  else
    build release all
    check quick release -L 'unit|docs' -LE full
  fi
  ;;
sanitize)
  build asan all
  check "asan: units" asan -L unit -LE full
  ;;
everyday)
  timed "build release" build release all
  journeys=$(grep '^[a-z]' tests/journeys.txt && test_names -L compat -L real)
  if grep -vxFf <(test_names -L real) <<<"$journeys"; then
    echo "tests/journeys.txt names the tests above, which do not exist"
    exit 1
  fi
  start_release -R "^($(paste -sd '|' <<<"$journeys"))\$"
  timed_check "release: units, simulator" release -LE 'real|lint|full|upgrade'
  finish_real
  ;;
full)
  timed "build release" build release all
  start_release
  for release in $(cut -d ' ' -f 1 tests/compat/releases.txt); do
    echo "== build release $release"
    timed "build release $release" run tests/compat/release.sh "$release"
  done
  timed_check "release: units, simulator" release -LE 'real|lint'
  timed "build asan" build asan all
  timed_check "asan: units, simulator, random calls" asan -L 'unit|sim|calls'
  timed "build tsan" build tsan tests_threads
  timed_check "tsan: threads" tsan -L threads
  timed "build fuzz" build fuzz fuzz_targets
  finish_real
  start_real asan tests/sanitized.sh
  timed_check "fuzz targets" fuzz -L fuzz
  finish_real
  ;;
esac
printf '%s\n' "${times[@]}" "$(printf '%4d s  in all' $SECONDS)" "${flaky[@]}"
if [ ${#failed[@]} -gt 0 ]; then
  printf 'failed: %s\n' "${failed[@]}"
  exit 1
fi
if [[ $tier =~ everyday|full ]] && clean; then echo "$commit" >.build/passed; fi
