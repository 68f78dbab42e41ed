#!/usr/bin/env bash
# Runs a tool from package.json (eslint, prettier, buf), and installs the tools into .build/tools when needed.
#
#   tests/tools/run.sh TOOL ARGUMENT...
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
"$here/../../deploy/need_node.sh"
tools=$here/../../.build/tools
mkdir -p "$tools"
(
  cd "$tools"
  flock 9
  if ! cmp -s "$here/package-lock.json" installed.json; then
    cp "$here"/package{,-lock}.json .
    npm ci --include=dev --ignore-scripts --no-audit --no-fund --no-update-notifier --loglevel=error >&2
    cp package-lock.json installed.json
  fi
  # Node.js looks for the plugins beside the configuration.
  for config in {eslint,prettier}.config.js; do
    cmp -s "$here/$config" "$config" || cp "$here/$config" .
  done
) 9>"$tools/lock"
# With CI=true, the tools would color their output even in a pipe.
[ -t 1 ] || export NO_COLOR=1
exec "$tools/node_modules/.bin/$1" "${@:2}"
