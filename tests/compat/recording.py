# SPDX-License-Identifier: Apache-2.0
"""Records what the release's state machine does with a log, and compares another build with the recording.

A recording is a list of entries. Each has the request for state_driver ("apply"), the start of the digest and the
next timer. Every hundredth entry and the last also have a hash of each table, because the digest covers only results
and events. The table `meta` holds the whole digest.
"""
import functools
import hashlib
import json
import lzma
import signal
import subprocess
import sys

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory, text_format

import common
from harness.lib import procs, watchfire

TABLES_EVERY = 100
DIGEST_DIGITS = 6
# The wording of a refusal may change, and compressed bytes depend on the version of zstd.
UNCOMPARED = {"audit.message", "event_archive.data", "event_archive_totals.bytes"}
# The digest covers each event as it was appended, so these matter only after a redaction has rewritten events.
IN_DIGEST = {"events.canonical", "events.hash"}


@functools.cache
def descriptors(sources):
    packed = subprocess.check_output(["protoc", "-I", sources / "proto", "--include_imports", "-o", "/dev/stdout",
                                      *sources.glob("proto/watchfire/**/*.proto")])
    pool = descriptor_pool.DescriptorPool()
    for file in descriptor_pb2.FileDescriptorSet.FromString(packed).file:
        pool.Add(file)
    return pool


@functools.cache
def message_types(sources):
    """The protobuf classes of a source tree: Command, Result and Event."""
    pool = descriptors(sources)
    make = getattr(message_factory, "GetMessageClass", None) or message_factory.MessageFactory(pool).GetPrototype
    return [make(pool.FindMessageTypeByName("watchfire." + name))
            for name in ("internal.v1.Command", "internal.v1.Result", "v1.Event")]


@functools.cache
def release_driver(release):
    """Compiles state_driver against the release's libraries."""
    build, sources = release.build, release.sources
    program = procs.directory("wf-driver-") + "/state_driver"
    includes = [f"-I{path}" for path in (sources / "src", sources / "tests/state", build / "proto/gen")]
    subprocess.run(["cc", "-D_GNU_SOURCE", "-o", program, *includes, common.HERE / "state_driver.c",
                    *sources.glob("tests/state/generate*.c"),
                    "-Wl,--start-group", *build.glob("libwf_*.a"), *build.glob("proto/*.a"), "-Wl,--end-group",
                    "-lprotobuf-c", "-lsqlite3", "-ljansson", "-lssl", "-lcrypto", "-lzstd", "-lglib-2.0",
                    "-lidn2", "-lm"], check=True)
    return program


class StateMachine:
    """A running state_driver."""

    def __init__(self, program):
        self.process = subprocess.Popen([program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")
        self.index, self.digest, self.due, self.results = 0, "", 0, []

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self.process.communicate()
        if self.process.returncode:
            sys.exit(f"FAILED: state_driver exited with {self.process.returncode} at entry {self.index}")

    def ask(self, request):
        print(request, file=self.process.stdin, flush=True)
        return self.process.stdout.readline().removesuffix("\n")

    def apply(self, request):
        self.index += 1
        self.digest, due, *results = self.ask("apply " + request).split(" ")
        self.due, self.results = int(due), [bytes.fromhex(result) for result in results]

    def select(self, columns, source):
        return json.loads(self.ask(f"sql SELECT json_group_array(json_array({columns})) FROM {source}"))

    def tables(self):
        """The sorted rows of each table that is not empty."""
        columns = {}
        names = self.select("t.name, c.name", "sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table'")
        redacted = ["redaction_jobs", "id"] in names and self.select("id", "redaction_jobs")
        for table, column in names:
            if f"{table}.{column}" not in (UNCOMPARED if redacted else UNCOMPARED | IN_DIGEST):
                columns.setdefault(table, []).append(f'quote("{column}")')
        return {table: sorted(rows) for table in columns if (rows := self.select(", ".join(columns[table]), table))}

    def table_hashes(self):
        return {table: hashlib.sha256(json.dumps(rows).encode()).hexdigest()[:64 if table == "meta" else 8]
                for table, rows in self.tables().items()}


class ReleaseAborted(Exception):
    """An assertion of the release has failed at `request`, after these entries."""

    def __init__(self, entries, request):
        super().__init__(f"the release aborts at entry {len(entries) + 1}")
        self.entries, self.request = entries, request


class Recorder(StateMachine):
    """The release's state machine."""

    def __init__(self):
        super().__init__(release_driver(common.RELEASE))
        self.entries, self.unrecorded = [], None

    def __exit__(self, *error):
        try:
            super().__exit__(*error)
        except SystemExit:
            if self.unrecorded and self.process.returncode == -signal.SIGABRT:
                raise ReleaseAborted(self.entries, self.unrecorded) from None
            raise

    def record(self, time_ms, commands, term=1):
        """Applies one entry. Each command is (the id of the member that received it, its bytes)."""
        request = " ".join([str(term), str(time_ms), *(f"{via} {data.hex()}" for via, data in commands)])
        self.unrecorded = request
        self.apply(request)
        self.unrecorded = None
        self.entries.append(dict(apply=request, digest=self.digest[:DIGEST_DIGITS], due=self.due,
                                 size=sum(map(len, self.results))))
        if self.index % TABLES_EVERY == 0:
            self.finish()

    def finish(self):
        self.entries[-1]["tables"] = self.table_hashes()
        return self.entries


def save(path, value):
    path.write_bytes(lzma.compress(json.dumps(value, indent=0).encode()))


def load(path):
    return json.loads(lzma.decompress(path.read_bytes()))


def show(label, kind, data):
    print(f"  {label}: {text_format.MessageToString(kind.FromString(data), as_one_line=True, as_utf8=True):.2000}")


def explain(title, program, entries):
    """Prints what a build does with the last of the entries, and returns its tables afterwards."""
    _, result_type, event_type = message_types(common.ROOT)
    print(title)
    with StateMachine(program) as machine:
        for entry in entries[:-1]:
            machine.apply(entry["apply"])
        [[before]] = machine.select("last_seq", "meta")
        machine.apply(entries[-1]["apply"])
        for result in machine.results:
            show("result", result_type, result)
        for [event] in machine.select("hex(canonical)", f"events WHERE seq > {before}"):
            show("event", event_type, bytes.fromhex(event))
        return {f"{table}: {', '.join(row)}" for table, rows in machine.tables().items() for row in rows}


def first_difference(program, entries):
    """(index, description), or None."""
    with StateMachine(program) as machine:
        for entry in entries:
            machine.apply(entry["apply"])
            if not machine.digest.startswith(entry["digest"]):
                return machine.index, "its results or events differ"
            if "size" in entry and entry["size"] != sum(map(len, machine.results)):
                return machine.index, "a refusal is worded differently (see state/core/released_wording.h)"
            if machine.due != entry["due"]:
                return machine.index, f"the next timer is at {machine.due}, not at {entry['due']}"
            if "tables" in entry and (differing := machine.table_hashes().items() ^ entry["tables"].items()):
                return machine.index, (f"the rows of {', '.join(sorted(dict(differing)))} differ, because of this "
                                       f"entry or one of the {TABLES_EVERY} before it")
    return None


def check_survival(entries, request):
    """Exits unless this build applies one more entry after these."""
    with StateMachine(watchfire.binary("state_driver", "tests/compat")) as machine:
        for line in *(entry["apply"] for entry in entries), request:
            machine.apply(line)


def replay(name, entries, release=None):
    """True if this build does what was recorded. With a release, its side of a difference is shown too."""
    program = watchfire.binary("state_driver", "tests/compat")
    difference = first_difference(program, entries)
    if not difference:
        print(f"{name}: {len(entries)} entries replay to the recorded digest and rows")
        return True
    index, what = difference
    print(f"FAILED: {name}, entry {index}: {what}. Put the change behind wf_has_schema().")
    for command in entries[index - 1]["apply"].split()[3::2]:
        show("command", message_types(common.ROOT)[0], bytes.fromhex(command))
    ours = explain("This build:", program, entries[:index])
    if release:
        theirs = explain("The release:", release_driver(release), entries[:index])
        for row in sorted(ours ^ theirs)[:20]:
            print(f"Row only in {'this build' if row in ours else 'the release'}: {row:.600}")
    else:
        print("`tests/compat/replay.py --with-release` also shows what the release does.")
    return False
