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

# A seed does the same after other seeds as in a new process. Otherwise its failure cannot be replayed.
events() { "$sim" --quiet --jobs 1 "$@" | sed -n 's/.* events=\([0-9]*\) .*/\1/p'; }
alone=0
for seed in 25 26 27 28; do alone=$((alone + $(events --seed $seed))); done
[ "$alone" = "$(events --seed 25 --seeds 4)" ] || { echo "a run depends on the runs before it"; exit 1; }
