#!/usr/bin/env bash
# One seed is one run: the same trace twice.
set -euo pipefail
sim=$1
# shellcheck disable=SC2086 # a seed may have further arguments
for seed in 3 "4 --gossip" 17 42 1803 "5 --pager --probes" "6 --links"; do
  a=$("$sim" --seed $seed --trace | sha256sum)
  b=$("$sim" --seed $seed --trace | sha256sum)
  [ "$a" = "$b" ] || { echo "seed $seed: two runs, two traces"; exit 1; }
done
