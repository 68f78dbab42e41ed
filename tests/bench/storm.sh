#!/usr/bin/env bash
# 10,000 alerts of 200 services at once: README.md.
exec /usr/bin/python3 "$(dirname "${BASH_SOURCE[0]}")/storm.py" "$@"
