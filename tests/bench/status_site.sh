#!/usr/bin/env bash
# An incident's writes while the status site is under load: README.md.
exec /usr/bin/python3 "$(dirname "${BASH_SOURCE[0]}")/status_site.py" "$@"
