#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Fails unless Node.js is new enough for the console and the linters.
set -euo pipefail
version=$(node --version 2>/dev/null) || version=
printf 'v26\n%s\n' "$version" | sort --check=quiet --version-sort && exit
found="node is missing"
[ -z "$version" ] || found="$(command -v node) is $version"
echo "Watchfire needs Node.js 26 or later, but $found. deploy/toolchain.sh installs it." >&2
exit 1
