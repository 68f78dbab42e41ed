#!/usr/bin/env bash
# Filtering alerts, from an event to pixels, and frames while a long timeline scrolls: see README.md.
set -euo pipefail
"$(dirname "${BASH_SOURCE[0]}")/../../deploy/deps.sh" bench || exit
cd "$(dirname "$0")/../.."
if [ -z "${WF_BUILD:-}" ]; then
  cmake --preset release >/dev/null
  cmake --build --preset release --target watchfired watchfire >/dev/null
fi
WF_BUILD=$(realpath "${WF_BUILD:-.build/release}")
export WF_BUILD
cmake --build "$WF_BUILD" --target packaged_watchfired >/dev/null
WF_BUILD=$WF_BUILD/packaged src/web/build.sh --run node "$PWD/tests/bench/console_size.mjs"
src/web/build.sh --run node "$PWD/tests/bench/console_alerts.mjs"
src/web/build.sh --run node "$PWD/tests/bench/console_scale.mjs"
exec src/web/build.sh --run node "$PWD/tests/bench/console.mjs" "$@"
