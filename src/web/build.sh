#!/usr/bin/env bash
# Builds the console in .build/web, and only what has changed. Nothing is written into src/.
#
#   src/web/build.sh FILE.c            bundle, and write the bundle as C
#   src/web/build.sh --run COMMAND...  bundle, and run a command there with the Node.js that built it
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../.." && pwd)
web=$root/.build/web
[ $# -gt 0 ] || { sed -n '4,5s/^# *//p' "$0" >&2; exit 2; }
[ "$1" = --run ] || out=$(realpath -m "$1")
mkdir -p "$web"
cd "$web"
exec 9>lock
flock 9
quiet=(--ignore-scripts --no-audit --no-fund --no-update-notifier --loglevel=error)

# once NAME FUNCTION PATH...: calls the function unless it has succeeded with these files.
once() {
  local stamp=$1.done step=$2 sum
  shift 2
  sum=$(find "$@" -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum)
  [ "$(cat "$stamp" 2>/dev/null)" != "$sum" ] || return 0
  rm -f "$stamp"
  "$step"
  echo "$sum" >"$stamp"
}

# Vite needs Node.js 20.19 or 22.12, and Debian 12 has 18. Debian's npm runs on Debian's Node.js only.
new_enough='const [a, b] = process.versions.node.split(".").map(Number)
  process.exit(a > 22 || (a == 22 && b >= 12) || (a == 20 && b >= 19) ? 0 : 1)'
if ! node -e "$new_enough"; then
  package=node-linux-$(node -p process.arch)
  # conda-forge builds Node.js itself. npm has only somebody's copy, and serves where there is no micromamba.
  if [ ! -d node ] && ! { command -v micromamba &&
    micromamba create -y -q -p "$web/node" --override-channels -c conda-forge nodejs=22.22.3; } >/dev/null; then
    rm -rf node
    npm install --prefix node.new "${quiet[@]}" "$package@22.22.3" npm@10.9.4 >/dev/null
    mv node.new node
  fi
  PATH=$web/node/bin:$web/node/node_modules/$package/bin:$web/node/node_modules/.bin:$PATH
fi
PATH=$web/node_modules/.bin:$PATH

install() {
  cp "$here"/package{,-lock}.json .
  npm ci --include=dev "${quiet[@]}" >/dev/null
}

generate() {
  rm -rf gen proto
  mkdir gen
  cp -r "$root/proto" proto
  node "$here/slim.js" proto/watchfire/v1 "$here"
  protoc -I proto -I /usr/include --es_out=gen --es_opt=target=ts proto/watchfire/v1/*.proto
}

# Node.js looks for packages above the sources, so these are copied.
bundle() {
  rm -rf src
  cp -r "$here" src
  vite build src --logLevel warn
  node src/embed.js dist >files.c
}

once packages install "$here"/package{,-lock}.json
once messages generate "$root/proto/watchfire/v1" "$here" packages.done
once bundle bundle "$here" messages.done
if [ "$1" = --run ]; then
  shift
  exec "$@" 9>&-
fi
cp files.c "$out"
