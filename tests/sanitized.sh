#!/usr/bin/env bash
# Runs the system tests of tests/sanitized.txt on the configured build of the preset "asan", or else the given command.
# Fails if any process writes an ASan or UBSan report, even if its test passes.
#
#   tests/sanitized.sh [COMMAND...]
#   tests/sanitized.sh --install      only installs the packages that those tests need
set -euo pipefail
cd "$(dirname "$0")/.."
if [ $# = 0 ] || [ "$1" = --install ]; then
  mapfile -t names < <(grep -o '^[a-z][^ ]*' tests/sanitized.txt)
  tests/harness/pool.py .build/asan --install "${names[@]}"
  [ $# = 0 ] || exit 0
  set -- tests/harness/pool.py .build/asan --slots 3 --no-skips "${names[@]}"
fi

reports=$(mktemp -d)
trap 'rm -rf "$reports"' EXIT
chmod 1777 "$reports" # some nodes change their user
export WF_SANITIZER_REPORTS=$reports
# handle_segv=2 keeps a node's own handler from hiding the report. Tests preload libraries before ASan's.
export ASAN_OPTIONS=log_path=$reports/report:handle_segv=2:verify_asan_link_order=0
# Beside ASan, GCC's UBSan writes only its summary to log_path.
export UBSAN_OPTIONS=log_path=$reports/report:print_summary=1:print_stacktrace=1

status=0
"$@" || status=$?
while read -r report; do
  echo "== sanitizer report ${report##*/}"
  cat "$report"
  status=1
done < <(grep -rlE '(ERROR|SUMMARY): \w+Sanitizer|runtime error: |CHECK failed' "$reports")
exit $status
