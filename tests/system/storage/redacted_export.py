#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Every verifier accepts and lists a redaction, and an export with any other change is rejected."""
import json
import os
import pathlib
import pty
import struct
import subprocess

from harness.lib import Cli, Cluster, check, pb, step, watchfire

MAGIC = b"WFLOG\0\0\1"


def note(text):
    node.client.call(watchfire.ADD_NOTE, c.note(text), 30)


def export():
    """Returns the records of an export, each with its length and hash."""
    cli.ok("log", "export", "--force", str(path))
    data, records = path.read_bytes()[len(MAGIC):], []
    while data:
        size = 4 + struct.unpack_from("<I", data)[0] + 32
        records.append(data[:size])
        data = data[size:]
    return records


def seq_of(text):
    return next(seq for seq, record in enumerate(export(), 1) if text.encode() in record)


def redact_at_terminal(seq, text):
    """Types the text at the prompt, and returns what the terminal echoed."""
    keyboard, terminal = pty.openpty()
    with subprocess.Popen([*cli.argv, "log", "redact", str(seq), "--text", "-", "--yes"], env=cli.env, stdin=terminal,
                          stderr=subprocess.PIPE) as process:
        check(process.stderr.read(14) == b"Text to redact", "no prompt")
        os.write(keyboard, text + b"\n")
        errors = process.stderr.read()
    check(process.returncode == 0, errors.decode())
    os.write(terminal, b"$ ")
    return os.read(keyboard, 1000)


def decline_at_terminal(*args):
    """Answers the question with no, and returns what was shown."""
    keyboard, terminal = pty.openpty()
    os.write(keyboard, b"n\n")
    return subprocess.run([*cli.argv, *args], env=cli.env, stdin=terminal, stderr=subprocess.PIPE, text=True).stderr


def rejected(records, why):
    path.write_bytes(MAGIC + b"".join(records))
    code, _, err = cli("log", "verify", str(path))
    check(code != 0 and why in " ".join(err.split()), "exit code %d: %s" % (code, err))


with Cluster(1) as c:
    c.start()
    cli, node, path = Cli(c), c.nodes[0], pathlib.Path(c.home, "export")
    note("The password is hunter2hunter2")
    seq, original = seq_of("hunter2"), export()
    dry_run = ["log", "redact", str(seq), "--text", "hunter2hunter2", "--dry-run"]
    check("+ The password is [redacted]" in cli.ok(*dry_run), "the dry run does not show the result")
    check(json.loads(cli.ok(*dry_run, "--json"))["matches"], "the dry run has no matches")
    shown = decline_at_terminal(*dry_run[:-1])
    check("+ The password is [redacted]" in shown and "Continue?" in shown, shown)
    check(export() == original, "a preview has changed the log")
    check(b"hunter2" not in redact_at_terminal(seq, b"hunter2hunter2"), "the terminal showed the secret")

    step("the CLI, the API and an independent verifier accept the redaction")
    records = export()
    check([r[-32:] for r in records[:len(original)]] == [r[-32:] for r in original], "a hash has changed")
    for source in ([], [str(path)]):
        text = cli.ok("log", "verify", *source)
        check("1 redacted" in text and "(event %d)" % seq in text, text)
        [redaction] = json.loads(cli.ok("log", "verify", "--json", *source))["redactions"]
        check(redaction["events"] == [str(seq)], str(redaction))
    print(text)
    answer = pb.decode(node.client.call(watchfire.LOG + "VerifyLog", b"", 30))
    check(answer.int(1) and answer.int(770) == 1, "VerifyLog does not count the redaction")
    check(len(list(c.record(node))) >= len(records), "events are missing")

    step("other changes to the file are detected")
    rejected([r.replace(b"The password", b"The username") for r in records], "changed after its redaction")
    rejected(records[:seq], "no later event records that")
    rejected(original + records[len(original):], "from before its redaction")

    step("an export that a redaction overtakes asks for a retry")
    for _ in range(600):  # more than the stream's buffers hold
        note("x" * 8000)
    note("Another mistake")
    last = seq_of("Another mistake")
    with subprocess.Popen([*cli.argv, "log", "export", "-"], env=cli.env, stdout=subprocess.PIPE,
                          stderr=subprocess.PIPE) as slow:
        slow.stdout.read(1000)
        cli.ok("log", "redact", str(last), "--yes")
        err = slow.communicate(timeout=60)[1].decode()
    check(slow.returncode != 0 and "an event was redacted" in err, "exit code %d: %s" % (slow.returncode, err))

    step("the offline check lists the redaction")
    node.stop()
    code, text = c.run("verify", "--config", node.config)
    check(code == 0 and "redacted by event %s: %d\n" % (redaction["seq"], seq) in text, text)
print("ok")
