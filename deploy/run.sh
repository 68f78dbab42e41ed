#!/usr/bin/env bash
# Installs the build dependencies, builds Watchfire and runs `watchfired serve` with the given arguments.
#
#   deploy/run.sh                 start a server; the first start prints a login link
#   deploy/run.sh --join TOKEN    join a cluster
#
# On systems other than Debian, all this happens in a container (deploy/container/host.sh), which cannot join a cluster.
# With WF_BUILD set, the programs in that directory are used as they are.
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
build=${WF_BUILD:-$root/.build/release}
[ -n "${WF_BUILD:-}" ] || "$root/deploy/is_debian.sh" || exec "$root/deploy/container/host.sh" serve ${1+"$@"}

build_programs() (
  cd "$root"
  echo "== Checking dependencies"
  deploy/deps.sh build
  echo "== Building (the first build takes several minutes)"
  mkdir -p .build
  cmake --preset release >.build/configure.log 2>&1 || {
    tail -n 30 .build/configure.log
    echo "run.sh: CMake failed; see $root/.build/configure.log."
    exit 1
  }
  cmake --build --preset release --target watchfired watchfire
  echo "== Starting the server; Ctrl-C stops it"
)

[ -n "${WF_BUILD:-}" ] || build_programs >&2
exec "$build/watchfired" serve "$@"
