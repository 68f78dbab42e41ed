#!/usr/bin/env bash
# 10,000 alerts of 200 services at once: README.md.
"$(dirname "${BASH_SOURCE[0]}")/../../deploy/deps.sh" bench || exit
exec /usr/bin/python3 "$(dirname "${BASH_SOURCE[0]}")/storm.py" "$@"
