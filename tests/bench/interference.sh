#!/usr/bin/env bash
# From an alert to its provider while expensive requests run: README.md.
"$(dirname "${BASH_SOURCE[0]}")/../../deploy/deps.sh" bench || exit
exec /usr/bin/python3 "$(dirname "${BASH_SOURCE[0]}")/interference.py" "$@"
