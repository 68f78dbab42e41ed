#!/usr/bin/env bash
# Disk writes, CPU and memory of nodes with little to do: README.md.
"$(dirname "${BASH_SOURCE[0]}")/../../deploy/deps.sh" bench || exit
exec /usr/bin/python3 "$(dirname "${BASH_SOURCE[0]}")/idle.py" "$@"
