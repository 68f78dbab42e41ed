#!/usr/bin/env bash
# Applies a large configuration while alerts arrive: README.md.
"$(dirname "${BASH_SOURCE[0]}")/../../deploy/deps.sh" bench || exit
exec /usr/bin/python3 "$(dirname "${BASH_SOURCE[0]}")/large_apply.py" "$@"
