#!/usr/bin/env bash
# A folder of src/ includes only what stands before it (docs/architecture.md, "One way through the house").
set -euo pipefail
root=$1
cd "$root/src"
grep -rnE '^[[:space:]]*#[[:space:]]*include[[:space:]]+"[a-z]+/' . --include='*.[ch]' | awk -F: '
  BEGIN {
    may["base"] = ""; may["proto"] = "base"; may["pager"] = "base proto"; may["state"] = "base proto pager vfs"
    may["vfs"] = "base"; may["replication"] = "base vfs"; may["tls"] = "base"; may["http"] = "base tls"; may["port"] = "base proto"
    may["notify"] = may["gossip"] = "base proto pager state tls http port"
    may["rpc"] = "base proto tls http"
    may["probe"] = may["notify"] " notify"
    may["intake"] = "base proto pager http rpc"
    may["site"] = "base proto pager rpc intake"
    may["api"] = "base proto pager state replication tls http port notify probe gossip rpc intake site"
    may["client"] = "base proto tls http rpc"; may["cli"] = "base proto tls http rpc client code pager"
    may["code"] = "base proto pager rpc"
    may["gasp"] = "base proto pager state port notify"; may["api"] = may["api"] " gasp"
    may["convert"] = "base proto pager vfs state replication"
    may["daemon"] = may["api"] " vfs api convert"
  }
  {
    split($1, path, "/"); folder = path[2]
    match($3, /"[a-z]+\//); target = substr($3, RSTART + 1, RLENGTH - 2)
    if (!(folder in may)) { print "src/" folder " has no place in the order"; bad = 1; next }
    seen++
    if (target == folder || !(target in may)) next # not in may: the folder of a library, such as "uv/"
    if (index(" " may[folder] " ", " " target " ") == 0) {
      print "src/" substr($1, 3) ":" $2 ": src/" folder " may not include " target "/"; bad = 1
    }
  }
  END {
    if (!seen) { print "no include seen: the check itself is broken"; exit 1 }
    if (!bad) print "layers: " seen " includes in order"
    exit bad
  }'

# A part of a node sees the members of its own struct only (decision 0044); all may ask for the time.
cd replication
parts='cluster_clock|read_index|propose|images|membership|peers'
bad=0
while read -r own files; do
  for file in $files; do
    others=$(sed -nE "s/^#include \"replication\/($parts)\.h\"/\1/p" "$file.c" | grep -vxE "$own|cluster_clock" || true)
    [ -z "$others" ] || { echo "src/replication/$file.c: belongs to $own and may not include ${others//$'\n'/, }"; bad=1; }
  done
done <<'PARTS'
cluster_clock cluster_clock
read_index read_index
propose propose forward
images image_make image_ship image_receive image_take
membership membership transfer disk_low
PARTS
exit $bad
