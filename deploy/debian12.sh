#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Copies the packages of Debian 12 that debian12.txt pins into a folder, and checks their SHA-256 hashes.
#
#   deploy/debian12.sh FOLDER [ARCHITECTURE]
#
# Each file comes from the first of these places that has it with the right hash:
#
#   WF_DEBIAN12_DEBS=FOLDER   a local folder, if it is set
#   WF_DEBIAN_MIRROR=URL      by default the mirror of Debian that apt uses here
#   WF_DEBIAN_ARCHIVE=URL     by default Debian's archive of old releases
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
archive=${WF_DEBIAN_ARCHIVE:-http://archive.debian.org/debian}
debs=${WF_DEBIAN12_DEBS:-}

die() { printf '%s\n' "$*" >&2; exit 1; }

[[ ${1:--} != -* ]] || { sed -n '3,/^set /s/^# \{0,1\}//p' "$0" >&2; exit 2; }
folder=$1 arch=${2:-$(dpkg --print-architecture)}
[ -z "$debs" ] || [ -d "$debs" ] || die "WF_DEBIAN12_DEBS=$debs is not a folder"
grep -q "_$arch\.deb$" "$here/debian12.txt" ||
  die "deploy/debian12.txt pins no packages for $arch: add its libraft-dev from Debian 12's package list"
mirror=$("$here/deps.sh" mirror 2>/dev/null) || mirror=

# copy SOURCE FILE. apt's helper knows this machine's proxies, credentials and lists of mirrors.
copy() {
  case $1 in
    /*) cp "$1" "$2" ;;
    *) /usr/lib/apt/apt-helper download-file "$1" "$2" ;;
  esac
}

fetch() { # HASH PATH
  local name=${2##*/} source output hash failures=()
  for source in ${debs:+"$(realpath "$debs")/$name"} ${mirror:+"${mirror%/}/$2"} "${archive%/}/$2"; do
    rm -f "$work/$name"
    if ! output=$(copy "$source" "$work/$name" 2>&1 </dev/null); then
      failures+=("$(grep -m 1 -E '^(E|cp): ' <<<"$output" || echo "$source could not be read")")
      continue
    fi
    read -r hash _ < <(sha256sum <"$work/$name")
    [ "$hash" != "$1" ] || return 0
    echo "refused $source: its SHA-256 is $hash, but deploy/debian12.txt pins $1" >&2
    failures+=("$source has a wrong hash")
  done
  echo "$name could not be taken from Debian 12:" >&2
  printf '  %s\n' "${failures[@]}" >&2
  die "Name a folder that has this file with WF_DEBIAN12_DEBS=FOLDER, or another mirror with WF_DEBIAN_MIRROR=URL."
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
while read -r hash path; do
  fetch "$hash" "$path"
done < <(grep -E "^[^#].*_($arch|all)\.deb$" "$here/debian12.txt")
mkdir -p "$folder"
cp "$work"/*.deb "$folder"
