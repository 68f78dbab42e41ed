#!/usr/bin/env bash
# Runs deploy/run.sh in the bare system of tests/fresh.sh, uses the server that it starts, and stops it.
set -euo pipefail
cd "$(dirname "$0")/../.."
die() { echo "first start: $*" >&2; exit 1; }
in_use() { (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

port=7511 # the network is the host's
while in_use $port || in_use $((port + 1000)); do port=$((port + 1)); done
WATCHFIRED_LISTEN=127.0.0.1:$port deploy/run.sh &
server=$!
until in_use $((port + 1000)); do
  kill -0 $server 2>/dev/null || die "deploy/run.sh exited without starting a server"
  sleep 1
done
.build/release/watchfire cluster status --timeout 60s
console=http://127.0.0.1:$((port + 1000))
page=$(curl -fsSL --cookie '' --data '' --header "Origin: $console" --header 'Accept: text/html' \
  "$(.build/release/watchfire login -q)")
script=$(grep -om1 '/assets/[^"]*\.js' <<<"$page") || die "the login link did not lead to the console"
curl -fsS -o /dev/null "$console$script"
[ -z "$(find .build -type f -name node)" ] || die "the build downloaded a copy of Node.js"
echo "the console was built with Node.js $(node --version)"
kill $server
wait $server
