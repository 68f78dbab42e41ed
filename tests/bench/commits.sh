#!/usr/bin/env bash
# Committed writes and linearizable reads beside etcd: README.md. --help lists the options.
"$(dirname "${BASH_SOURCE[0]}")/../../deploy/deps.sh" bench || exit
exec /usr/bin/python3 "$(dirname "${BASH_SOURCE[0]}")/commits.py" "$@"
