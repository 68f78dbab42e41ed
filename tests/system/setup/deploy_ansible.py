#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The playbook installs and upgrades three real nodes. Hosts are local folders, and systemctl is a mock."""
import getpass
import json
import os
import pathlib
import shutil

from harness.lib import check, procs, step, wait_for
from harness.deployment import BUILD, DEPLOY, run, wait_for_three_voters
from harness.mock_systemctl import Systemd

NAMES = ["fra-1", "iad-1", "syd-1"]
home = pathlib.Path(procs.directory("wf-ansible-"))
systemd = Systemd(home / "systemd")
hosts = {name: {"watchfire_region": name[:3], "watchfire_port": port, "watchfire_listen": "127.0.0.1:%d" % port,
                "watchfire_service": name, "watchfire_dir": str(home / name / "data"),
                "watchfire_install_dir": str(home / name / "opt"), "watchfire_bin_dir": str(home / name)}
         for name, port in zip(NAMES, procs.free_ports(3))}
variables = {"ansible_connection": "local", "ansible_become": False, "ansible_python_interpreter": "/usr/bin/python3",
             "ansible_remote_tmp": str(home / "tmp"), "watchfire_host": "127.0.0.1",
             "watchfire_user": getpass.getuser(), "watchfire_unit_dir": str(systemd.folder),
             "watchfire_args": ["--http-listen", "off"], "watchfire_ready_retries": 30,
             "watchfire_config": {"log.format": "json", "refuse_nodes": ["old-1"]}}


def release(version):
    """Packs a tarball with the release's layout, whose binaries link to the build."""
    (home / version / "bin").mkdir(parents=True)
    for name in "watchfire", "watchfired":
        (home / version / "bin" / name).symlink_to(BUILD / name)
    variables["watchfire_tarball"] = str(home / (version + ".tar.gz"))
    run("tar", "-czf", variables["watchfire_tarball"], "-C", home, version)


def play(limit="all", fails_with=None):
    """Runs the playbook. Returns the nodes that it started, in order."""
    inventory, log = home / "inventory.json", home / "ansible.log"
    inventory.write_text(json.dumps({"watchfire": {"hosts": hosts, "vars": variables}, "watchfire_leader": {}}))
    log.write_text("")
    systemd.started = []
    ansible = procs.Process(
        ["ansible-playbook", "-i", str(inventory), "--skip-tags=user", "--limit", limit,
         str(DEPLOY / "ansible" / "site.yaml")], str(log),
        {"PATH": "%s:%s" % (systemd.folder, os.defpath), "HOME": str(home), "LC_ALL": "C.UTF-8",
         "ANSIBLE_PIPELINING": "1"})
    wait_for("the playbook", lambda: systemd.serve() or not ansible.alive(), 400, 0.1)
    code, output = ansible.stop(), log.read_text()
    check(code != 0 and fails_with in output if fails_with else code == 0,
          output + "".join(process.tail() for process in systemd.processes.values()))
    return systemd.started


def cli(*args):
    return run(home / "fra-1" / "watchfire", "--config", home / "fra-1/data/admin/config.yaml", *args)


step("the first run forms a cluster")
release("watchfire-1")
check(play() == NAMES, str(systemd.started))
cluster = wait_for_three_voters(cli)["clusterId"]
check('\n{"' in systemd.processes["syd-1"].tail(), "watchfire_config was ignored")
check((systemd.folder / "fra-1.service").read_text() == (DEPLOY / "systemd/watchfired.service").read_text(),
      "the unit is not the packaged unit")
check((home / "fra-1/data/backup-key.txt").exists() and "AGE-SECRET" not in systemd.processes["fra-1"].tail(10000),
      "the backup key is in the log, or not in its file")

step("a second run restarts nothing")
check(play("iad-1") == [], str(systemd.started))

step("an upgrade stops while another node is down")
release("watchfire-2")
old = {name: process.argv[0] for name, process in systemd.processes.items()}
systemd.stop("syd-1")
check(play("iad-1", fails_with="/readyz") == [], str(systemd.started))

step("it then restarts each node once, the leader last")
systemd.restart("syd-1")
leader = wait_for_three_voters(cli)["leader"]
order = play()
check(sorted(order) == NAMES and order[-1] == leader, "%s led, and the order was %s" % (leader, order))
check(all(systemd.processes[name].argv[0] != old[name] for name in NAMES), "an old release still runs")
check(wait_for_three_voters(cli)["clusterId"] == cluster, "the upgrade created another cluster")

step("neither the playbook nor the unit creates a cluster on the first host's wiped disk")
systemd.stop("fra-1")
shutil.rmtree(home / "fra-1" / "data")
check(play(fails_with="belongs to a cluster") == [], str(systemd.started))
systemd.restart("fra-1")
wiped = systemd.processes["fra-1"]
wait_for("fra-1 to exit", lambda: not wiped.alive(), 60)
check(wiped.stop() == 67, wiped.tail())
