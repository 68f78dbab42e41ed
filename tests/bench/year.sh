#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# A node's disk use after a year of alerts, without and with retention: README.md.
set -euo pipefail
if [ -z "${WF_BUILD:-}" ]; then
  cd "$(dirname "${BASH_SOURCE[0]}")/../.."
  deploy/deps.sh
  cmake --preset release >/dev/null
  cmake --build --preset release --target bench_year >&2
  WF_BUILD=$PWD/.build/release
fi
work=$(mktemp -d "${TMPDIR:-/var/tmp}/watchfire-year.XXXXXX")
trap 'jobs -pr | xargs -r kill; wait; rm -rf "$work"' EXIT

variants=("--archive 0 --retention 0" "--archive 30 --retention 90")
names=(default retention) pids=()
for i in "${!variants[@]}"; do
  mkdir "$work/$i"
  read -ra flags <<<"${variants[i]}"
  TMPDIR=$work "$WF_BUILD/tests/bench_year" "${flags[@]}" "$@" "$work/$i" >"$work/$i.txt" &
  pids+=($!)
done
for i in "${!variants[@]}"; do
  wait "${pids[i]}"
  echo "== ${variants[i]} $*"
  sed "\$s/^/${names[i]} /" "$work/$i.txt"
done
