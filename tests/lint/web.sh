#!/usr/bin/env bash
# The console's types fit the API, api/ and style/ know no Svelte, nothing makes HTML of a text, and the
# daemon has a route for each screen.
set -euo pipefail
cd "$1/src/web"
bad=0
! grep -rnE "from '[^']*svelte" api style || { echo "src/web/api and style import nothing of Svelte"; bad=1; }
! grep -rnE '@html|innerHTML' . || { echo "texts are shown as text"; bad=1; }
! grep -n '"resolved"' package-lock.json || { echo "the lock names no registry"; bad=1; }
while read -r path; do
  below=${path#/}
  grep -qF -e "CONSOLE(\"/${below%%/*}\")" -e "{\"GET\", \"$path\"," ../api/http/pages.c ||
    grep -qF "\"/${below%%/*}\"," ../proto/kinds.h ||
    { echo "src/api/http/pages.c has no row for the screen $path"; bad=1; }
done < <(grep -ohP "\bpath: '\K/[^']+" routes/*.ts)
./build.sh --run svelte-check --workspace src --tsconfig ./tsconfig.json --fail-on-warnings --output machine || bad=1
exit $bad
