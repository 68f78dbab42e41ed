#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Zabbix with PostgreSQL and the console's media type, which is imported through Zabbix's API."""
import glob
import gzip
import json
import pathlib
import socket
import struct
import time
import urllib.request

from harness.deployment import attempt, run
from harness.lib import check, step
from harness.real_tools import Watchfire, add_user, as_user, isolate, start, wait_for_port, wait_until, write

AVERAGE, HIGH, DISASTER = 3, 4, 5
ACKNOWLEDGE, COMMENT, CHANGE_SEVERITY = 2, 4, 8
SERVER = """LogType=console
PidFile=/run/zabbix/pid
SocketDir=/run/zabbix
ListenIP=127.0.0.1
DBHost=127.0.0.1
DBName=postgres
DBUser=postgres
CacheUpdateFrequency=3
StartPollers=0
StartPollersUnreachable=0
StartDiscoverers=0
StartHTTPPollers=0
StartPingers=0
StartProxyPollers=0
StartTrappers=1
StartDBSyncers=1
"""
FRONTEND = """<?php $DB = ['TYPE' => 'POSTGRESQL', 'SERVER' => '127.0.0.1', 'DATABASE' => 'postgres',
  'USER' => 'postgres', 'PASSWORD' => '', 'DOUBLE_IEEE754' => true];
"""
EXTENSIONS = "bcmath", "ctype", "gettext", "mbstring", "pgsql"
session = {}


def start_database():
    programs = pathlib.Path(max(glob.glob("/usr/lib/postgresql/*/bin/initdb"))).parent
    add_user("postgres", "/run/postgresql")
    run(*as_user("postgres"), programs / "initdb", "--no-sync", "--auth=trust", "/run/postgresql/data", cwd="/")
    start("postgres", *as_user("postgres"), programs / "postgres", "-D", "/run/postgresql/data", "-h", "127.0.0.1")
    wait_until("PostgreSQL", lambda: attempt(programs / "pg_isready", "-U", "postgres").returncode == 0)
    schema, data = (gzip.open(f"/usr/share/zabbix-server-pgsql/{name}.sql.gz", "rt").read()
                    for name in ("schema", "data"))
    # The rest has the sample host, which Zabbix would poll, and templates that take minutes to load.
    data = data[:data.index("INSERT INTO hosts ")] + "COMMIT;"
    run(programs / "psql", "-qU", "postgres", "-v", "ON_ERROR_STOP=1", input=schema + data)


def start_frontend():
    write("/etc/zabbix/zabbix.conf.php", FRONTEND)
    php = start("php", max(glob.glob("/usr/bin/php[0-9]*")), "-nq", "-ddisplay_errors=0", "-dlog_errors=1",
                *("-dextension=" + name for name in EXTENSIONS), "-S", "127.0.0.1:8080", "-t", "/usr/share/zabbix")
    wait_for_port(php, 8080)
    session["auth"] = api("user.login", username="Admin", password="zabbix")


def api(method, *ids, **params):
    body = json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": ids or params, **session}).encode()
    request = urllib.request.Request("http://127.0.0.1:8080/api_jsonrpc.php", body,
                                     {"Content-Type": "application/json"})
    response = json.load(urllib.request.urlopen(request, timeout=120))
    check("result" in response, f"{method}: {response}")
    return response["result"]


def create(kind, **params):
    (created,), = api(kind + ".create", **params).values()
    return created


def follow_instructions():
    """Returns the action. It has a second step, because Zabbix cancels an escalation when its next step is due."""
    api("configuration.import", format="yaml", source=watchfire.snippet("zabbix"),
        rules={"mediaTypes": {"createMissing": True}})
    media_type = api("mediatype.get", filter={"name": "Watchfire"})[0]["mediatypeid"]
    readers = create("usergroup", name="Readers", rights=[{"id": group, "permission": 2}])
    user = create("user", username="watchfire", passwd="only-for-this-test", roleid=1, usrgrps=[{"usrgrpid": readers}],
                  medias=[{"mediatypeid": media_type, "sendto": "watchfire"}])
    notify = {"operationtype": 0, "opmessage": {"default_msg": 1}, "opmessage_usr": [{"userid": user}]}
    return create("action", name="Watchfire", eventsource=0, esc_period="60s", recovery_operations=[notify],
                  operations=[notify, {**notify, "esc_step_from": 60, "esc_step_to": 60}], update_operations=[notify])


class Host:
    """A host with one item, and a trigger on it."""

    def __init__(self, name, priority=HIGH, expression="last(/%s/value)>0"):
        self.name = name
        self.id = create("host", host=name, groups=[{"groupid": group}])
        create("item", hostid=self.id, name="value", key_="value", type=2, value_type=3)
        self.trigger = create("trigger", description="Failure", expression=expression % name, priority=priority)

    def send(self, value):
        body = json.dumps({"request": "sender data", "data": [{"host": self.name, "key": "value", "value": value}]})
        with socket.create_connection(("127.0.0.1", 10051), 60) as trapper:
            trapper.sendall(b"ZBXD\1" + struct.pack("<Q", len(body)) + body.encode())
            check(b"processed: 1" in trapper.makefile("rb").read(), f"Zabbix refused the value of {self.name}")

    def update(self, action, **params):
        event, = api("event.get", hostids=self.id, value=1)
        api("event.acknowledge", eventids=event["eventid"], action=action, **params)

    def wait_for_notice(self, text="", failed=False):
        wait_until(f"a notification about {self.name}", lambda: [
            alert for alert in api("alert.get", hostids=self.id)
            if (alert["error"] if failed else alert["status"] == "1" and text in alert["message"])])

    def expect(self, *wanted):
        watchfire.expect("Failure on " + self.name, *wanted)


with isolate():
    watchfire = Watchfire()
    start_database()
    start_frontend()
    group = create("hostgroup", name="Production")
    action = follow_instructions()
    disk, silent = Host("disk", AVERAGE), Host("silent", expression="nodata(/%s/value,30s)=1")
    noisy, retired, repaired, flapping, queue, brief = map(Host, "noisy retired repaired flapping queue brief".split())
    add_user("zabbix", "/run/zabbix")
    write("/etc/zabbix/zabbix_server.conf", SERVER)
    wait_for_port(start("zabbix", "zabbix_server", "-f", "-c", "/etc/zabbix/zabbix_server.conf"), 10051)

    step("problems page")
    for host in noisy, retired, repaired:
        host.send(1)
        host.expect("triggered error")
    watchfire.phone.expect("Failure on ")
    # Zabbix acts on these changes within a minute. Later steps check the results.
    watchfire.cli("alert", "resolve", watchfire.cli("alert", "list", "--search", "noisy", "-q"))
    api("trigger.update", triggerid=noisy.trigger, status=1)
    api("host.update", hostid=retired.id, status=1)
    since = int(time.time()) - 60
    create("maintenance", name="Repair", active_since=since, active_till=since + 3600, hosts=[{"hostid": repaired.id}],
           timeperiods=[{"start_date": since, "period": 3600}])

    step("a warning is raised, acknowledged, raised again, and recovers")
    disk.send(1)
    disk.expect("triggered warning")
    disk.update(CHANGE_SEVERITY, severity=HIGH)
    disk.expect("triggered error")
    disk.update(ACKNOWLEDGE | COMMENT, message="looking")
    disk.expect("acknowledged error")
    disk.update(CHANGE_SEVERITY, severity=DISASTER)
    disk.expect("triggered critical")
    disk.send(0)
    disk.expect("resolved critical")

    step("a flapping trigger leaves only its last problem open")
    for value in 1, 0, 1, 0, 1:
        flapping.send(value)
    wait_until("three alerts, of which one is open",
               lambda: sorted(watchfire.alerts("flapping")) == ["resolved error", "resolved error", "triggered error"])

    step("a host that sends no data opens an alert")
    silent.expect("triggered error")

    step("a repair during maintenance resolves the alert")
    wait_until("the maintenance", lambda: api("host.get", hostids=repaired.id)[0]["maintenance_status"] == "1")
    repaired.send(0)
    repaired.expect("resolved error")

    step("disabling a trigger opens no alert, and disabling a host resolves its alert")
    noisy.wait_for_notice("Escalation canceled")
    noisy.expect("resolved error")
    retired.expect("resolved error")

    step("problems and recoveries arrive in order after a restart of Watchfire")
    with watchfire.stopped():
        queue.send(1)
        brief.send(1)
        brief.wait_for_notice(failed=True)
        brief.send(0)
    queue.expect("triggered error")
    brief.expect("resolved error")

    step("disabling the action leaves an alert open, because its problem remains")
    api("action.update", actionid=action, status=1)
    queue.wait_for_notice("Escalation canceled")
    queue.expect("triggered error")
