#!/usr/bin/env bash
# An incident's writes while the status site is under load: README.md.
"$(dirname "${BASH_SOURCE[0]}")/../../deploy/deps.sh" bench || exit
exec /usr/bin/python3 "$(dirname "${BASH_SOURCE[0]}")/status_site.py" "$@"
