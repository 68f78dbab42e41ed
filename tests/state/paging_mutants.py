#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Plants a bug for each behaviour of test_paging.c, one at a time, and shows that its test finds it.

    tests/state/paging_mutants.py [BUILD]       the default is .build/release"""
import os
import re
import subprocess
import sys
import tempfile

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "..", ".."))
TEST = "tests/test_state_paging"
# The behaviour, a file of src/, what stands there, and what is put in its place.
BUGS = (
    (1, "state/apply.c", "if (op->pages)", "if (0)"),
    (2, "state/escalation.c", "while (reached == 0 &&", "if (reached == 0 &&"),
    (3, "pager/signal.c", "if (out->summary[0] == '\\0')", "if (0)"),
    (5, "state/escalation.c", "policy->steps[m->step - 1]", "policy->steps[0]"),
    (6, "state/escalation.c", "    m->state = WF__ALERT_STATE__TRIGGERED;", ""),
    (7, "state/escalation.c", "m->round >= policy->repeats", "m->round > policy->repeats"),
    (8, "state/policy.c", "wf_alerts_look(op, service)", ""),
    (9, "state/escalation.c", "p->needed = needed &&", "p->needed = 0 &&"),
    (10, "state/escalation.c", "wf_waiting_drop(op, a, NULL)", ""),
    (11, "state/escalation.c", "snooze_ms > 0 ? snooze_ms : wf_service", "wf_service"),
    (12, "state/service.c", "? ends : at", "? at : at"),
    (13, "pager/contact.c", "at >= added", "1"),
    (14, "state/due.c", "op->pages = false;", ""),
    (15, "state/state.c", "c.m.sender = sender;", ""),
    (16, "state/waiting.c", "(SELECT max(id) FROM pages WHERE subject", "(SELECT 0 * count(id) FROM pages WHERE subject"),
    (17, "state/answers.c", "answer_one(op, alerts[i],", "answer_one(op, alerts[0],"),
    (18, "state/contacts.c", "c->verified && !c->disabled", "c->verified"),
    (19, "state/answers.c", "SELECT max(id) FROM pages", "SELECT min(id) FROM pages"),
    (20, "state/waiting.c", "CROSS JOIN open_alerts", "CROSS JOIN alerts"),
    (21, "state/answers.c", "may_idle(op, contact))", "1)"),
    (23, "state/answers.c", "wf_outbox_answerable(db, p) <= op->time", "0"),
    (24, "state/contacts.c", "misses = misses + 1", "misses = misses"),
    (25, "state/outbox.c", "wf_waiting_pass_on(op, p);", ";"),
    (26, "state/waiting.c", 'WF__ACTOR_KIND__USER ? by->name : ""', '0 ? "" : ""'),
    (32, "state/alerts.c", "WHERE owner = ? AND key", "WHERE ? <> '' AND key"),
    (33, "state/routing_keys.c", "if (item->action == WF__INTAKE_ACTION__TRIGGER)", "if (1)"),
    (35, "state/heartbeat.c", "if (h->paused)", "if (0)"),
    (36, "state/ledger.c", "> WF_LATE_MS", "> 10 * WF_LATE_MS"),
    (37, "state/escalation.c", "wf_timestamp_ms(a->m->repeated_at)", "wf_timestamp_ms(a->m->triggered_at)"),
    (39, "state/outbox.c", "= wf_way_may_repeat(p)", "= 0"),
    (41, "state/escalation.c", "meant + wf_step_wait_ms", "op->time + wf_step_wait_ms"),
    (42, "pager/way.c", "doubt * 8 + all[i].failed * 4", "0"),
    (43, "pager/throttle.c", "if (storm)", "if (0)"),
)


def passes(program, number):
    done = subprocess.run([program, "*b%02d_*" % number], capture_output=True)
    return done.returncode == 0 and b" OK ]" in done.stdout


def plant(commands, folder, path, old, new):
    """Returns the test, linked with the changed file ahead of the libraries."""
    source = os.path.join(ROOT, "src", path)
    with open(source) as f, open(os.path.join(folder, "bug.c"), "w") as out:
        text = f.read()
        if old not in text:
            sys.exit("%s has no %r any more: plant this bug anew" % (path, old))
        out.write(text.replace(old, new))
    compiler = next(c for c in commands if c.endswith(" -c " + source))
    subprocess.run(re.sub(" -MD .*", " -w -o {0}/bug.o -c {0}/bug.c".format(folder), compiler), shell=True, check=True)
    subprocess.run(commands[-1].replace(" -o " + TEST, " {0}/bug.o -o {0}/test".format(folder)), shell=True, check=True)
    return os.path.join(folder, "test")


def main():
    os.chdir(sys.argv[1] if sys.argv[1:] else os.path.join(ROOT, ".build", "release"))
    subprocess.run(["ninja", TEST], check=True, stdout=subprocess.DEVNULL)
    commands = subprocess.check_output(["ninja", "-t", "commands", TEST], text=True).splitlines()
    found = 0
    for number, *bug in BUGS:
        with tempfile.TemporaryDirectory() as folder:
            if not passes(TEST, number):
                sys.exit("behaviour %d does not pass without a bug" % number)
            missed = passes(plant(commands, folder, *bug), number)
        found += not missed
        print("%s behaviour %d" % ("MISSED" if missed else "found", number), flush=True)
    print("paging mutants: planted=%d found=%d" % (len(BUGS), found))
    sys.exit(found != len(BUGS))


main()
