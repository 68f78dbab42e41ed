#!/usr/bin/env bash
# From an alert to its provider, and alerts a second, beside Alertmanager: README.md.
"$(dirname "${BASH_SOURCE[0]}")/../../deploy/deps.sh" bench || exit
/usr/bin/python3 "$(dirname "${BASH_SOURCE[0]}")/prometheus.py" || exit
exec /usr/bin/python3 "$(dirname "${BASH_SOURCE[0]}")/paging.py" "$@"
