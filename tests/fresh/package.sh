#!/usr/bin/env bash
# In the machine that tests/fresh.sh boots: the package is installed, tells the demo's story, is started as
# docs/operate/bootstrap.md ("Start") has it, upgraded and removed. This version is in /now, a later one in /next.
set -eEuo pipefail
exec >/dev/console 2>&1
export PATH=/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive
export NEEDRESTART_MODE=a # as Ubuntu has it: services whose files have changed are restarted
clone=$(cd "$(dirname "$0")/../.." && pwd)
die() { echo "package: $*"; journalctl --no-pager -u watchfired | tail; exit 1; }
trap 'die "line $LINENO failed"' ERR
pid() { systemctl show --property MainPID --value watchfired; }
apt() { apt-get -q "$@" >/root/apt.log || { tail /root/apt.log; return 1; }; }
step() { printf '\n== %s\n' "$*"; }

step "installing"
apt install -y /now/*.deb curl jq openssl procps needrestart
[ "$(pid)" = 0 ] || die "installing has started a node"
su --login user -c "cd $clone && WF_BUILD=/usr/sbin deploy/demo.sh --check" | tail -n 1

step "the service"
port=7411 # the network is the host's
while (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; do port=$((port + 1)); done
watchfire init --cluster acme --node "one@here=127.0.0.1:$port" --admin ada --dir /root/acme
cp -r /root/acme/nodes/one /etc/watchfire
sed -n '/^## Start/,/^##/s/^    \(chown\)/\1/p' /usr/share/doc/watchfire/operate/bootstrap.md | bash -ex
export WATCHFIRE_CONFIG=/root/acme/users/ada/config.yaml
watchfired --config /etc/watchfire/watchfired.yaml --bootstrap &
watchfire cluster status --timeout 60s
kill %1
wait %1
systemctl enable --now watchfired
watchfire --endpoint "localhost:$port" cluster status

step "an upgrade"
before=$(pid)
apt install -y /next/watchfire_*.deb
[ "$(pid)" = "$before" ] || die "an upgrade has restarted the node"
systemctl restart watchfired
watchfire cluster status

step "removing"
apt remove -y watchfire
! systemctl --quiet is-active watchfired || die "the package is gone and the node runs"
[ -e /var/lib/watchfire/log.db ] || die "the data went with the package"
