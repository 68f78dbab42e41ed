#!/usr/bin/env bash
# A struct, union or enum that a header of src/ defines, or whose name begins with wf_, is the only one of that name
# in src/: whoever reads "struct wf_op" anywhere knows which.
set -euo pipefail
cd "$1"
find src -name '*.[ch]' -print0 | xargs -0 ctags -x --c-kinds=gsu --_xformat='%N %F:%n' | LC_ALL=C sort | awk '
  {
    seen++; n[$1]++; where[$1] = where[$1] " " $2
    if ($1 ~ /^wf_/ || $2 ~ /\.h:/) shared[$1] = 1
  }
  END {
    if (!seen) { print "no tag seen: the check itself is broken"; exit 1 }
    for (tag in shared) if (n[tag] > 1) { print tag " is defined more than once:" where[tag]; bad = 1 }
    exit bad
  }'

# Marks of all kinds share one table.
for number in $(sed -nE 's/^ *WF_MARK_\w+ = ([0-9]+).*/\1/p' src/state/core/db/rows.h | sort | uniq -d); do
  echo "src/state/core/db/rows.h gives the number $number to two kinds of marks"
  exit 1
done
