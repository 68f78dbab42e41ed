#!/usr/bin/env bash
# Installs the Debian packages that are missing. Asks for sudo only when there are some.
#
#   deploy/deps.sh build     what building needs, packages included
#   deploy/deps.sh test      also what the tests need
#   deploy/deps.sh bench     also what the benchmarks need
#   deploy/deps.sh release   what building needs, and the tools of deploy/release.sh
#   deploy/deps.sh arm64     also a cross compiler, and arm64 libraries unpacked into .build/sysroot-arm64
#   deploy/deps.sh serf      unpacks Serf into .build/serf, for tests/bench/detection.sh
#   deploy/deps.sh tools     unpacks Nagios, Zabbix, Podman and the other programs of tests/real_tools into .build
#   deploy/deps.sh mirror    says which mirror of Debian apt uses here
#
# libraft 0.15 and grpc-proto are in Debian 12. For later systems apt takes them from its archive, checks the
# signatures, and they are unpacked into .build/debian12; nothing of them is installed. Where apt knows no
# mirror of Debian, WF_DEBIAN_MIRROR=URL names one.
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
unpacked=$root/.build/debian12
what=${1:-build}

libraries=(libc6-dev libprotobuf-c-dev libuv1-dev libssl-dev libsqlite3-dev libnghttp2-dev libjansson-dev libcjose-dev
  libmpack-dev libseccomp-dev libre-dev librem-dev
  libidn2-dev libcyaml-dev libyaml-dev libzstd-dev libedit-dev libsystemd-dev libglib2.0-dev libcurl4-openssl-dev libcmocka-dev
  libical-dev libgmime-3.0-dev libgumbo-dev zlib1g-dev libcmark-gfm-dev libcmark-gfm-extensions-dev libwslay-dev)
build=(gcc ccache cmake ninja-build pkg-config protobuf-compiler protobuf-c-compiler libprotobuf-dev dpkg-dev file
  "${libraries[@]}")
release=(patchelf umoci g++ espeak-ng)
cross=(g++-aarch64-linux-gnu libc6-dev-arm64-cross qemu-user)
debian12=(libraft-dev grpc-proto node-llhttp)
later=(libllhttp-dev debian-archive-keyring)
run=(curl jq openssl procps ca-certificates tzdata)
test=(clang libclang-rt-dev universal-ctags python3 python3-grpcio python3-protobuf python3-aiosmtpd
  clang-format nghttp2-client rsync etcd-server etcd-client sqlite3 util-linux strace e2fsprogs iproute2
  python3-jsonschema baresip-core
  nftables libfaketime systemd zsh fish patch chromium firefox-esr haproxy git xz-utils
  apprise python3-gammu python3-cryptography python3-matrix-nio python3-discord python3-aiohttp
  abigail-tools clang-tidy shellcheck flake8 mypy ansible-core python3-yaml pebble "${release[@]}")
real_tools=(nagios4-core icinga2-bin zabbix-server-pgsql zabbix-frontend-php php-cli php-pgsql postgresql
  netdata-core netdata-plugins-bash nginx postfix sasl2-bin libsasl2-modules podman runc catatonit)

die() { printf '%s\n' "$*" >&2; exit 1; }
# quietly COMMAND...: show the end of its output only when it fails.
quietly() {
  local log status=0
  log=$(mktemp)
  "$@" >"$log" 2>&1 || { status=$?; tail -n 20 "$log" >&2; }
  rm -f "$log"
  return $status
}

mirror() {
  local url=${WF_DEBIAN_MIRROR:-}
  [ -n "$url" ] || url=$(apt-get indextargets --format '$(REPO_URI)' 'Identifier: Packages' 'Origin: Debian' 'Label: Debian' | sed -n 1p)
  [ -n "$url" ] || die "apt knows no mirror of Debian here; name one: WF_DEBIAN_MIRROR=URL deploy/deps.sh $what"
  echo "$url"
}

install_missing() { # PACKAGE...
  local p known missing=() sudo=()
  known=$(dpkg-query -W -f='<${Package} ${Status}>' "$@" 2>/dev/null || true)
  for p; do
    [[ $known = *"<$p install ok installed>"* ]] || missing+=("$p")
  done
  [ ${#missing[@]} -gt 0 ] || return 0
  if [ "$(id -u)" != 0 ]; then
    command -v sudo >/dev/null || die "install as root: apt-get install ${missing[*]}"
    sudo=(sudo)
  fi
  echo "installing ${#missing[@]} Debian packages: ${missing[*]}" >&2
  quietly "${sudo[@]}" apt-get update -q &&
    quietly "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive \
      apt-get install -y -q --no-install-recommends "${missing[@]}" ||
    die "the packages could not be installed"
}

unpack_debian12() {
  local new=$unpacked.new url deb apt
  [ ! -f "$unpacked/usr/include/raft.h" ] || return 0
  url=$(mirror)
  echo "taking libraft 0.15 and grpc-proto from Debian 12 into ${unpacked#"$root"/}" >&2
  rm -rf "$new"
  mkdir -p "$new"/{lists/partial,cache/archives/partial,root}
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $url bookworm main" >"$new/sources.list"
  apt=(apt-get -q -o "Dir::Etc::SourceList=$new/sources.list" -o Dir::Etc::SourceParts=/dev/null
    -o "Dir::State::Lists=$new/lists" -o Dir::State::Status=/dev/null -o "Dir::Cache=$new/cache")
  cd "$new"
  quietly "${apt[@]}" update && quietly "${apt[@]}" download libraft-dev=0.15.0-1 grpc-proto ||
    die "libraft 0.15 could not be taken from $url; another mirror: WF_DEBIAN_MIRROR=URL deploy/deps.sh $what"
  for deb in *.deb; do dpkg-deb -x "$deb" root; done
  rm -rf "$unpacked"
  mv root "$unpacked"
  rm -rf "$new"
}

# Installing these would start their services, so the tests get only the programs.
unpack_peers() { # FOLDER PACKAGE...
  local peers=$root/.build/$1 deb
  shift
  [ ! -d "$peers" ] || return 0
  echo "unpacking $* into ${peers#"$root"/}" >&2
  rm -rf "$peers.new"
  mkdir -p "$peers.new"/{lists/partial,cache/archives/partial}
  cd "$peers.new"
  local apt=(apt-get -q -o "Dir::State::Lists=$PWD/lists" -o "Dir::Cache=$PWD/cache")
  quietly "${apt[@]}" update && quietly "${apt[@]}" download "$@" ||
    die "$* could not be downloaded"
  for deb in *.deb; do dpkg-deb -x "$deb" root; done
  mv root "$peers"
  cd "$root"
  rm -rf "$peers.new"
}

# The host's dpkg architectures stay as they are. The sysroot gets enough of a database for dpkg-query, and is
# unpacked again when apt would choose other packages or versions.
unpack_sysroot() { # ARCHITECTURE PACKAGE...
  local arch=$1 sysroot=$root/.build/sysroot-$1 wanted deb link
  shift
  rm -rf "$sysroot.new"
  mkdir -p "$sysroot.new"/{lists/partial,cache/archives/partial,root/var/lib/dpkg/info}
  cd "$sysroot.new"
  local apt=(apt-get -qq --no-install-recommends -o "APT::Architecture=$arch" -o "APT::Architectures=$arch"
    -o "Dir::State::Lists=$PWD/lists" -o Dir::State::Status=/dev/null -o "Dir::Cache=$PWD/cache" -o Debug::NoLocking=1)
  quietly "${apt[@]}" update || die "the package lists for $arch could not be downloaded"
  wanted=$("${apt[@]}" --print-uris install "$@" | cut -d' ' -f2 | sort)
  if [ "$wanted" != "$(cat "$sysroot/packages" 2>/dev/null)" ]; then
    echo "unpacking $arch libraries into ${sysroot#"$root"/}" >&2
    quietly "${apt[@]}" --download-only install "$@" || die "the $arch libraries could not be downloaded"
    for deb in cache/archives/*.deb; do
      dpkg-deb -X "$deb" root | sed -n 's|^\.\(.*[^/]\)$|\1|p' >"root/var/lib/dpkg/info/$(basename "${deb%%_*}").list"
      dpkg-deb -f "$deb" Package Version Source Architecture Maintainer Description
      printf 'Status: install ok installed\n\n'
    done >root/var/lib/dpkg/status
    find root -lname '/*' | while read -r link; do ln -sfnr "root$(readlink "$link")" "$link"; done
    echo "$wanted" >root/packages
    rm -rf "$sysroot"
    mv root "$sysroot"
  fi
  cd "$root"
  rm -rf "$sysroot.new"
}

# Unpacks the packages and dependencies that this machine lacks. No installation script runs, so no service starts.
# The tests lay the result over /usr and /etc, in their own mount namespaces.
unpack_overlay() { # FOLDER PACKAGE...
  local overlay=$root/.build/$1 deb
  shift
  [ "$*" != "$(cat "$overlay/packages" 2>/dev/null)" ] || return 0
  echo "unpacking $* into ${overlay#"$root"/}" >&2
  rm -rf "$overlay.new"
  mkdir -p "$overlay.new"/{lists/partial,cache/archives/partial,root/var/{lib,log,cache,spool},root/usr/{bin,sbin,lib}}
  cd "$overlay.new"
  ln -s usr/{bin,sbin,lib} root/
  local apt=(apt-get -qq --no-install-recommends -o "Dir::State::Lists=$PWD/lists" -o "Dir::Cache=$PWD/cache"
    -o Debug::NoLocking=1)
  quietly "${apt[@]}" update && quietly "${apt[@]}" --download-only --reinstall install "$@" ||
    die "$* could not be downloaded"
  for deb in cache/archives/*.deb; do dpkg-deb --fsys-tarfile "$deb" | tar -x --keep-directory-symlink -C root; done
  echo "$*" >root/packages
  rm -rf "$overlay"
  mv root "$overlay"
  cd "$root"
  rm -rf "$overlay.new"
}

# For test tools that Debian 12 lacks. Without the program, its test is skipped and says so.
fetch_conda() { # PROGRAM VERSION
  [ ! -x "$root/.build/$1/bin/$1" ] && ! command -v "$1" >/dev/null && command -v micromamba >/dev/null || return 0
  echo "taking $1 from conda-forge into .build/$1" >&2
  quietly timeout 300 micromamba create -y -p "$root/.build/$1" --override-channels -c conda-forge "$1=$2" || true
}

case $what in
  build) packages=("${build[@]}" "${run[@]}") ;;
  test) packages=("${build[@]}" "${run[@]}" "${test[@]}") ;;
  bench) packages=("${build[@]}" "${run[@]}" "${test[@]}" wrk) ;;
  release) packages=("${build[@]}" "${run[@]}" "${release[@]}") ;;
  arm64) packages=("${build[@]}" "${run[@]}" "${release[@]}" "${cross[@]}") ;;
  serf) unpack_peers serf serf; exit ;;
  tools) unpack_overlay real-tools "${real_tools[@]}"; exit ;;
  mirror) mirror; exit ;;
  *) sed -n '4,11s/^# *//p' "$0" >&2; exit 2 ;;
esac
# npm comes with Debian's nodejs only as a package of its own; another Node.js brings it along.
command -v node >/dev/null || packages+=(nodejs)
command -v npm >/dev/null || packages+=(npm)
if (. /etc/os-release && [ "${VERSION_CODENAME:-}" = bookworm ]); then
  install_missing "${packages[@]}" "${debian12[@]}"
else
  install_missing "${packages[@]}" "${later[@]}"
  unpack_debian12
fi
case $what in
  test | bench) unpack_peers peers prometheus prometheus-alertmanager ;;
  arm64) unpack_sysroot arm64 "${libraries[@]}" libraft-dev dash espeak-ng ;;
esac
if [ "$what" = test ]; then
  unpack_peers dovecot dovecot-core dovecot-imapd
  unpack_peers kamailio kamailio
  fetch_conda ntfy 2.21
  fetch_conda actionlint 1.7.12
fi
