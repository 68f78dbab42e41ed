#!/usr/bin/env bash
# A folder of src/ includes only the folders that layers.txt allows it.
set -euo pipefail
root=$(realpath "$1")
cd "$root/src"
grep -rnE '^[[:space:]]*#[[:space:]]*include[[:space:]]+"[a-z]+/' --include='*.[ch]' -- * | awk -F: '
  function fail(why) { print "src/" $1 ":" $2 ": " why; bad = 1 }
  FNR == NR {
    if (/^#|^$/) next
    layer = $1; sub(/[a-z]+$/, "", layer) # "state/" for a sub-folder, else ""
    divided[layer]
    for (n = split($2, uses, " "); n > 0; n--) {
      if (!((layer uses[n]) in known)) { print "layers.txt: " $1 " names " uses[n] ", which is not above it"; bad = 1 }
      may[$1, layer uses[n]]
    }
    known[$1]; may[$1, $1]
    next
  }
  {
    split($3, quoted, "\""); header = quoted[2]
    depth = split($1, own, "/"); split(header, other, "/")
    from = own[1]; to = other[1]
    if (!(to in known) && from in known) next # the folder of a library, such as "uv/"
    seen++
    if (header ~ /^state\/(state|paging|login)\.h$/ && from == to) next # the public headers of the state
    if (from == to && (from "/") in divided && depth > 2) { from = from "/" own[2]; to = to "/" other[2] }
    if (!(from in known)) fail("src/" from " is missing from tests/lint/layers.txt")
    else if (!((from, to) in may)) fail("src/" from " may not include " header)
  }
  END {
    if (!seen) { print "no include seen: the check itself is broken"; exit 1 }
    if (!bad) print "layers: " seen " includes in order"
    exit bad
  }' "$root/tests/lint/layers.txt" -

# A header of api declares only functions that its own folder defines. Otherwise a folder could call a
# higher folder without including it.
{ grep -rE '^[a-z].*[ *]wf_\w+\(' --include='*.c' api; grep -rE '^[a-z].*[ *]wf_\w+\(' --include='*.h' api; } | awk -F: '
  $2 ~ /^(static|typedef) / { next }
  {
    folder = $1; sub(/\/[^\/]*$/, "", folder)
    match($2, /wf_[a-z0-9_]+\(/); name = substr($2, RSTART, RLENGTH - 1)
  }
  $1 ~ /\.c$/ { home[name] = folder; next }
  home[name] != folder { print "src/" $1 " declares " name "(), which src/" folder " does not define"; bad = 1 }
  END { exit bad }'

# A part of a node sees the members of its own struct only (decision 0044); all may ask for the time.
cd replication/node
parts='cluster_clock|read_index|propose|images|membership|peers'
bad=0
while read -r own files; do
  for file in $files; do
    [ -f "$file.c" ] || { echo "src/replication/node/$file.c is missing"; bad=1; }
    others=$(sed -nE "s/^#include \"replication\/node\/(snapshot\/)?($parts)\.h\"/\2/p" "$file.c" | grep -vxE "$own|cluster_clock" || true)
    [ -z "$others" ] || { echo "src/replication/node/$file.c: belongs to $own and may not include ${others//$'\n'/, }"; bad=1; }
  done
done <<'PARTS'
cluster_clock cluster_clock
read_index read_index
propose propose forward
images snapshot/image_make snapshot/image_ship snapshot/image_receive snapshot/image_take
membership membership transfer disk_low
PARTS
exit $bad
