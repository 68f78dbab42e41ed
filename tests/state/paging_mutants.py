#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Plants a bug for each of the pager's behaviours, one at a time, and shows that its test finds it.

    tests/state/paging_mutants.py [BUILD] [NUMBER...]   the default is .build/release, and all numbers
    tests/state/paging_mutants.py --list                names each test; fails if a test or a bug is missing or stale

The tests of behaviour 7 have "b07_" in their names, and stand in tests/state/test_paging*.c."""
import glob
import json
import os
import re
import subprocess
import sys
import tempfile

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "..", ".."))
NUMBERS = range(1, 44)
# The behaviour, a file of src/, what stands there, and what is put in its place.
BUGS = (
    (1, "state/apply.c", "if (op->pages && !op->spooled)", "if (0)"),
    (2, "state/policies/step_walk.c", "if (result == WF_STEP_WAITS)", "if (1)"),
    (3, "domain/pager/match/signal.c", "if (out->summary[0] == '\\0')", "if (0)"),
    (4, "delivery/notify/sms_text.c", '"+91", 3', '"+92", 3'),
    (5, "state/escalation/steps.c", "policy->steps[m->step - 1]", "policy->steps[0]"),
    (6, "state/escalation/escalation.c", "    m->state = WF__ALERT_STATE__TRIGGERED;", ""),
    (7, "state/policies/step_walk.c", "w->round < policy->repeats", "w->round <= policy->repeats"),
    (8, "state/policies/policy.c", "wf_alerts_look(op, service)", ""),
    (9, "state/escalation/assignees.c", ".needed = needed &&", ".needed = 0 &&"),
    (10, "state/escalation/assignees.c", "wf_waiting_drop(op, a, NULL)", ""),
    (11, "state/alerts/responses.c", "snooze_ms > 0 ? snooze_ms : wf_service", "wf_service"),
    (12, "state/services/service.c", "? ends : at", "? at : at"),
    (12, "state/escalation/escalation.c", "return time_or_never(m->hold->ends_at);", "return INT64_MAX;"),
    (13, "domain/pager/delivery/contact.c", "at >= added", "1"),
    (14, "state/core/due.c", "op->pages = false;", ""),
    (15, "state/state.c", "c.m.sender = sender;", ""),
    (16, "state/outbox/waiting.c", "(SELECT max(id) FROM pages", "(SELECT 0 * count(id) FROM pages"),
    (16, "state/outbox/waiting.c", "if (own < at)", "if (0)"),
    (17, "state/alerts/answers.c", "alerts[done++]", "alerts[0 * done++]"),
    (18, "state/contact_methods/contacts.c", "c->verified && !c->disabled", "c->verified"),
    (19, "state/alerts/answers.c", "ORDER BY id DESC", "ORDER BY id"),
    (20, "state/outbox/reply_codes.c", "CROSS JOIN open_alerts", "CROSS JOIN alerts"),
    (21, "state/alerts/answers.c", "may_idle(op, contact))", "1)"),
    (22, "api/http/callbacks.c", "key == '6'", "key == '0'"),
    (23, "state/alerts/page_actions.c", "wf_outbox_answerable(db, p) <= wf_when(op)", "0"),
    (24, "state/contact_methods/contacts.c", "misses = misses + 1", "misses = misses"),
    (25, "state/outbox/outbox.c", "wf_waiting_pass_on(op, p);", ";"),
    (25, "state/escalation/deserted.c", "return last != NULL;", "return 0;"),
    (26, "state/outbox/waiting.c", 'WF__ACTOR_KIND__USER ? by->name : ""', '0 ? "" : ""'),
    (27, "state/chat/messages/chat.c", "wf_chat_card_aim(op, room, p);", ";"),
    (28, "domain/pager/time/zone.c", "local - z->parts[i].offset", "local - z->parts[0].offset"),
    (29, "domain/pager/time/rota.c", "turn + layer->moved", "turn"),
    (30, "state/oncall/overrides.c", "if (collides(op, o, list[i], by))", "if (0)"),
    (31, "state/notices/notices.c", "come.n_users + go.n_users > 0", "1"),
    (29, "state/oncall/stacking.c", "if (o->taken &&", "if (0 &&"),
    (32, "state/alerts/alerts.c", "WHERE owner = ? AND key", "WHERE ? <> '' AND key"),
    (32, "state/alert_rules/route.c", "WHERE service = ?1 AND key", "WHERE 0 AND key"),
    (33, "state/integrations/routing_keys.c", "if (item->action == WF__INTAKE_ACTION__TRIGGER)", "if (1)"),
    (34, "domain/pager/match/signal.c", "WF_SUMMARY_MAX", "2 * WF_SUMMARY_MAX"),
    (35, "state/integrations/heartbeat.c", "!wf_due_is_late(op, ms)", "1"),
    (35, "state/integrations/heartbeat.c", "if (h->paused)", "if (0)"),
    (36, "state/alerts/ledger.c", "> WF_LATE_MS", "> 10 * WF_LATE_MS"),
    (36, "state/outbox/waiting.c", "wf_held_until(op, c, at);", ";"),
    (37, "state/retention/retention.c", "m->state != WF__ALERT_STATE__RESOLVED ||", ""),
    (38, "state/core/near.c", "after < near_from(max)", "after < max"),
    (37, "state/alerts/expiry.c", "wf_timestamp_ms(a->m->repeated_at)", "wf_timestamp_ms(a->m->triggered_at)"),
    (39, "state/outbox/outbox.c", "= wf_way_may_repeat(p)", "= 0"),
    (39, "delivery/notify/sender.c", "a->index <= floor", "0"),
    (40, "query/notifications/paging.c", "WHERE node = ? AND", "WHERE ? <> '' AND"),
    (41, "state/escalation/steps.c", "? taken : meant) + wait", "? taken : op->time) + wait"),
    (42, "domain/pager/delivery/way.c", "doubt * 8 + all[i].failed * 4", "0"),
    (43, "state/outbox/waiting.c", "services > 1 &&", "0 &&"),
    (43, "domain/pager/delivery/throttle.c", "if (storm)", "if (0)"),
)


def read(*path):
    with open(os.path.join(ROOT, *path)) as f:
        return f.read()


def tests_of(number):
    """Returns the file and the name of each test."""
    return [(os.path.basename(path), name) for path in sorted(glob.glob(ROOT + "/tests/state/paging/test_paging*.c"))
            for name in re.findall(r"^static void ((?:b\d\d_)*b%02d_\w+)\(" % number, read(path), re.M)]


def faults(numbers):
    for number in sorted(set(numbers)):
        if not tests_of(number):
            yield "behaviour %d has no test" % number
        if not any(bug[0] == number for bug in BUGS):
            yield "behaviour %d has no bug" % number
    for number, path, old, _ in BUGS:
        if number in numbers and old not in read("src", path):
            yield "%s has no %r any more: plant the bug of behaviour %d anew" % (path, old, number)


def passes(command, number):
    try:
        done = subprocess.run([*command, "*b%02d_*" % number], capture_output=True, timeout=600)
    except subprocess.TimeoutExpired:
        return False
    ran = re.findall(rb"\[ RUN +\] (\w+)", done.stdout)
    if not ran or any(b"b%02d_" % number not in name for name in ran):
        sys.exit("%s does not run behaviour %d alone: give argv[1] to cmocka_set_test_filter()" % (command, number))
    return done.returncode == 0


def finds(name, number, path, old, new):
    """True if the test fails when it is linked with the changed file ahead of the libraries."""
    listed = subprocess.check_output(["ctest", "--show-only=json-v1", "-R", "^state.%s$" % name])
    command = json.loads(listed)["tests"][0]["command"]
    test, arguments = ("tests/test_state", [name]) if command[-1] == name else ("tests/test_state_" + name, [])
    subprocess.run(["ninja", test], check=True, stdout=subprocess.DEVNULL)
    if not passes([test, *arguments], number):
        sys.exit("behaviour %d does not pass without a bug" % number)
    commands = subprocess.check_output(["ninja", "-t", "commands", test], text=True).splitlines()
    compiler = next((c for c in commands if c.endswith(" -c %s/src/%s" % (ROOT, path))), None)
    if not compiler:
        return False
    with tempfile.TemporaryDirectory() as folder:
        with open(folder + "/bug.c", "w") as out:
            out.write(read("src", path).replace(old, new))
        for command in (re.sub(" -MD .*", " -w -o {0}/bug.o -c {0}/bug.c".format(folder), compiler),
                        commands[-1].replace(" -o " + test, " {0}/bug.o -o {0}/test".format(folder))):
            subprocess.run(command, shell=True, check=True)
        return not passes([folder + "/test", *arguments], number)


def main():
    numbers = [int(a) for a in sys.argv[1:] if a.isdigit()] or NUMBERS
    if wrong := "\n".join(faults(numbers)):
        sys.exit(wrong)
    if "--list" in sys.argv:
        print("\n".join("%2d %s: %s" % (n, *test) for n in numbers for test in tests_of(n)))
        return
    os.chdir(next((a for a in sys.argv[1:] if not a.isdigit()), ROOT + "/.build/release"))
    bugs, found = [bug for bug in BUGS if bug[0] in numbers], 0
    for bug in bugs:
        tests = sorted({file[len("test_"):-2] for file, _ in tests_of(bug[0])})
        hit = any(finds(test, *bug) for test in tests)
        found += hit
        print("%s behaviour %d: %s" % ("found" if hit else "MISSED", *bug[:2]), flush=True)
    print("paging mutants: planted=%d found=%d" % (len(bugs), found))
    sys.exit(found != len(bugs))


main()
