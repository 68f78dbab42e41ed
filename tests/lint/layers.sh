#!/usr/bin/env bash
# A folder of src/ includes only the folders that layers.txt allows it.
set -euo pipefail
root=$(realpath "$1")
cd "$root/src"
grep -rnE '^[[:space:]]*#[[:space:]]*include[[:space:]]+"[a-z]+/' --include='*.[ch]' -- * | awk -F: '
  function fail(why) { print "src/" $1 ":" $2 ": " why; bad = 1 }
  # Returns the module of a path, and sets part to its sub-folder or layer, or to the name of a file at its root.
  function module_of(path,  p) {
    split(path, p, "/")
    if (folder[p[2]] == p[1] "/" p[2]) { part = p[3]; return p[2] }
    part = p[2]
    sub(/\.[a-z]+$/, "", path)
    while (!(path in layer_of) && sub(/\/[^\/]*$/, "", path)) {}
    if (path in layer_of) part = layer_of[path]
    return p[1]
  }
  FNR == NR {
    if (/^#|^$/) next
    if (split($0, words, " ") > 4 && words[4] == "=") {
      for (n = 5; n in words; n++) layer_of[words[1] "/" words[n]] = words[3]
      next
    }
    name = $1; layer = "" # "state/" for a sub-folder
    if (sub(/ > /, "/", name)) {
      layer = name; sub(/[a-z_]+$/, "", layer)
      divided[layer]
    } else {
      name = steps[split($1, steps, "/")]
      folder[name] = $1
      if (steps[1] != group && steps[1] in groups) { print "layers.txt: " $1 " stands apart from its group"; bad = 1 }
      groups[group = steps[1]]
    }
    for (n = split($2, uses, " "); n > 0; n--) {
      if (!((layer uses[n]) in known)) { print "layers.txt: " $1 " names " uses[n] ", which is not above it"; bad = 1 }
      may[name, layer uses[n]]
    }
    known[name]; may[name, name]
    next
  }
  {
    split($3, quoted, "\""); header = quoted[2]
    from = module_of($1); own = part
    to = module_of(header)
    if (!(to in known) && !(to in groups) && from in known) next # the folder of a library, such as "uv/"
    seen++
    if (header ~ /^state\/(state|paging|login)\.h$/ && from == to) next # the public headers of the state
    if (from == to && (from "/") in divided && own !~ /\./) { from = from "/" own; to = to "/" part }
    if (!(from in known)) fail("its folder is missing from tests/lint/layers.txt")
    else if (!((from, to) in may)) fail(from " may not include " header)
  }
  END {
    if (!seen) { print "no include seen: the check itself is broken"; exit 1 }
    if (!bad) print "layers: " seen " includes in order"
    exit bad
  }' "$root/tests/lint/layers.txt" -

# The kinds of resources are declared in state/core, but defined above it.
if grep -rn '&wf_kind_' state/core; then
  echo "src/state/core may not refer to a kind: compare message types, or use wf_kind_of_type()"
  exit 1
fi

# Some headers of state declare functions that query defines. The state machine could call those without an #include.
if grep -rnowFf <(grep -rhoP '^(?!static)[a-z].*?\b\Kwf_\w+\(' --include='*.c' query | tr -d '(') --include='*.c' state; then
  echo "src/state may not use a function of src/query"
  exit 1
fi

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
cd cluster/replication/node
parts='cluster_clock|read_index|propose|images|membership|peers'
bad=0
while read -r own files; do
  for file in $files; do
    [ -f "$file.c" ] || { echo "src/cluster/replication/node/$file.c is missing"; bad=1; }
    others=$(sed -nE "s/^#include \"cluster\/replication\/node\/(snapshot\/)?($parts)\.h\"/\2/p" "$file.c" | grep -vxE "$own|cluster_clock" || true)
    [ -z "$others" ] || { echo "src/cluster/replication/node/$file.c: belongs to $own and may not include ${others//$'\n'/, }"; bad=1; }
  done
done <<'PARTS'
cluster_clock cluster_clock
read_index read_index
propose propose forward
images snapshot/image_make snapshot/image_ship snapshot/image_receive snapshot/image_take
membership membership transfer disk_low
PARTS
exit $bad
