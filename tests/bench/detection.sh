#!/usr/bin/env bash
# Failure detection on the WAN of chaos/, beside Serf: README.md.
exec /usr/bin/python3 "$(dirname "${BASH_SOURCE[0]}")/detection.py" "$@"
