#!/usr/bin/python3
"""This build keeps every interface of the latest release (baseline.py), and each check can fail."""
import gzip
import operator
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

import baseline
from baseline import BUF, HERE, RELEASE, ROOT

# Properties that may become more generous. All others must stay as they are.
MAY_RELAX = {"max": operator.ge, "min": operator.le, "required": operator.le, "confirms": operator.le}
# Methods whose least role was lowered on purpose since the release.
LOWERED_ROLES = {
    # A team silences its own services. The state machine still requires a commander for announcements.
    "method Maintenance.CreateMaintenance": "RESPONDER",
    "method Maintenance.UpdateMaintenance": "RESPONDER",
    "method Maintenance.DeleteMaintenance": "RESPONDER",
    # A viewer adds a chat account. The state machine still requires a responder for other channels.
    "method Contact.CreateContact": "VIEWER",
    "method Contact.VerifyContact": "VIEWER",
    "method Contact.DeleteContact": "VIEWER",
}
# Flags that set another field on purpose since the release. Internal post-mortems are now opted in to.
MOVED_FIELDS = {f"flag stakeholder {verb} --internal-postmortems": "stakeholder.internal_postmortems"
                for verb in ("edit", "set", "update")}
# Commands that call another method on purpose since the release. Its response has the old one's fields.
MOVED_METHODS = {f"command incident {verb}": "ResolveIncident" for verb in ("close", "resolve")}


def parse(text):
    rows = (line.split("\t") for line in text.splitlines())
    return {name: dict(p.split("=", 1) for p in properties) for name, *properties in rows}


def is_kept(key, old, new):
    if key == "values":  # without a list, any value is accepted
        return new is None or set(old.split(", ")) <= set(new.split(", "))
    if key in MAY_RELAX and new is not None:
        return MAY_RELAX[key](int(new), int(old))
    return new == old


def breaks(released, current):
    for name, properties in released.items():
        if name not in current:
            yield f"{name} was removed"
            continue
        for key, old in properties.items():
            if not is_kept(key, old, current[name].get(key)):
                yield f"{name}: {key} was {old}, and is now {current[name].get(key)}"


class Interfaces(unittest.TestCase):
    maxDiff = None

    def test_nothing_was_removed_or_changed(self):
        current = parse(baseline.interfaces())
        released = parse((RELEASE / "interfaces.tsv").read_text())
        for name, role in LOWERED_ROLES.items():
            released[name]["role"] = role
        for name, field in MOVED_FIELDS.items():
            released[name]["field"] = field
        for name, method in MOVED_METHODS.items():
            released[name]["method"] = method
        self.assertEqual(list(breaks(released, current)), [])

    def test_each_kind_of_break_is_found(self):
        released = parse((RELEASE / "interfaces.tsv").read_text())
        for name, key, value in (("command alert trigger", "required", "9"),
                                 ("flag incident declare --severity", "field", "title"),
                                 ("flag watchfired --bootstrap", "takes", "value"),
                                 ("config pager.last_gasp_seconds", "default", "1"),
                                 ("route public POST /v2/enqueue", "max", "1"),
                                 ("method Alert.TriggerAlert", "role", "ADMIN"),
                                 ("metric watchfire_certificate_expires_in_seconds{}", "type", "counter"),
                                 ("reason STALE_EPOCH", "values", "INTERNAL"),
                                 ("exit watchfired CONFIG", "code", "1"),
                                 ("exit watchfire NOT_FOUND", "code", "1")):
            with self.subTest(name):
                changed = {**released, name: {**released[name], key: value}}
                self.assertEqual(len(list(breaks(released, changed))), 1)
                del changed[name]
                self.assertEqual(list(breaks(released, changed)), [f"{name} was removed"])


class Protobuf(unittest.TestCase):
    def breaking(self, folder):
        run = subprocess.run([*BUF, "breaking", folder, "--against", RELEASE / "descriptors.binpb.gz"],
                             stdout=subprocess.PIPE, text=True)
        return run.returncode, run.stdout

    def test_nothing_was_removed_or_changed(self):
        self.assertEqual(self.breaking(ROOT / "proto"), (0, ""))

    def test_a_deleted_field_is_found(self):
        with tempfile.TemporaryDirectory() as folder:
            shutil.copytree(ROOT / "proto", folder, dirs_exist_ok=True)
            common = Path(folder, "watchfire/v1/common.proto")
            common.write_text(re.sub(r"(message Actor {[^}]*?)string name = 1;", r"\1", common.read_text()))
            status, text = self.breaking(folder)
        self.assertNotEqual(status, 0)
        self.assertIn('field "1" with name "name" on message "Actor" was deleted', text)

    def test_the_upgrade_gate_uses_the_recorded_releases(self):
        self.assertEqual(baseline.numbers_checksum(), (RELEASE / "released_numbers.sha256").read_text(),
                         "released_numbers.inc was edited")
        self.assertTrue(baseline.NUMBERS.read_text() == baseline.released_numbers(), "it lacks released numbers")


def without_appended_members(released, current, struct):
    """Cuts a struct to its released size. Its `size` member allows it to grow at its end, and nowhere else."""
    declaration = rf"(<class-decl name='{struct}' size-in-bits=')(\d+)('.*?</class-decl>)"
    size = int(re.search(declaration, released, re.S)[2])

    def cut(found):
        rest = re.sub(r"<data-member [^>]*layout-offset-in-bits='(\d+)'.*?</data-member>",
                      lambda member: member[0] if int(member[1]) < size else "", found[3], flags=re.S)
        return found[1] + str(min(size, int(found[2]))) + rest
    return re.sub(declaration, cut, current, flags=re.S)


class Abi(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.current = baseline.abi()

    def difference(self, current):
        with tempfile.TemporaryDirectory() as folder:
            old, new = Path(folder, "old"), Path(folder, "new")
            old.write_bytes(gzip.decompress((RELEASE / "libwatchfire.abi.gz").read_bytes()))
            new.write_text(without_appended_members(old.read_text(), current, "wf_client_options"))
            run = subprocess.run(["abidiff", "--no-added-syms", "--suppressions", HERE / "abi.suppressions", old, new],
                                 stdout=subprocess.PIPE, text=True)
        return f"exit {run.returncode}\n{run.stdout}" if run.returncode else ""

    def test_nothing_was_removed_or_changed(self):
        self.assertEqual(self.difference(self.current), "")

    def test_a_removed_function_is_found(self):
        renamed = self.current.replace("wf_client_version", "wf_client_other")
        self.assertIn("wf_client_version", self.difference(renamed))

    def test_a_moved_member_is_found(self):
        moved = re.sub(r"name='(ca|key)_file'", lambda m: "name='key_file'" if m[1] == "ca" else "name='ca_file'",
                       self.current)
        self.assertIn("ca_file", self.difference(moved))


unittest.main()
