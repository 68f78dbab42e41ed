#!/usr/bin/env bash
# Failure detection on the WAN of chaos/, beside Serf: README.md.
"$(dirname "${BASH_SOURCE[0]}")/../../deploy/deps.sh" bench || exit
exec /usr/bin/python3 "$(dirname "${BASH_SOURCE[0]}")/detection.py" "$@"
