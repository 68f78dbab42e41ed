#!/usr/bin/python3
"""baseline.py SOURCES BUILD: records the public interfaces of the latest release from its sources and its build folder.

tests/compat/add_release.py runs this. It replaces the previous release's folder, and adds the release's fields and enum
values to src/proto/released_numbers.inc. test_baseline.py compares every later build with the recorded files, which
are never edited:

    interfaces.tsv           CLI commands and flags, config keys, routes, roles, metrics, reason and exit codes
    descriptors.binpb.gz     the protobuf descriptors, for `buf breaking`
    libwatchfire.abi.gz      the ABI of libwatchfire, for abidiff
    released_numbers.sha256  the checksum of released_numbers.inc, which alone knows the numbers of earlier releases
"""
import gzip
import hashlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from google.protobuf.descriptor_pb2 import FileDescriptorSet

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
BUILD = Path(os.environ.get("WF_BUILD", ROOT / ".build/release"))
BUF = [ROOT / "tests/tools/run.sh", "buf"]
NUMBERS = ROOT / "src/proto/released_numbers.inc"
COMMIT, SCHEMA = (ROOT / "tests/compat/releases.txt").read_text().split()[-2:]
RELEASE = HERE / COMMIT


def output(*argv):
    return subprocess.run(argv, check=True, stdout=subprocess.PIPE, text=True).stdout


def daemon_interfaces(build):
    daemon = build / "watchfired"
    usage = output(daemon, "--help")
    for command in re.findall(r"^  watchfired ([a-z]+)", usage, re.M):
        yield f"command watchfired {command}"
    for flag in set(re.findall(r"--[a-z][a-z-]+", usage)):
        for takes, word in (("value", flag + "=x"), ("nothing", flag)):
            if subprocess.run([daemon, "--version", word], capture_output=True).returncode == 0:
                yield f"flag watchfired {flag}\ttakes={takes}"


def client_interfaces(root):
    """Names that are in no table, and so are read from the sources."""
    source = "".join(path.read_text() for folder in ("cli", "client") for path in root.glob(f"src/{folder}/**/*.[ch]"))
    for name, code in re.findall(r"WF_CLI_EXIT_(\w+) = (\d+)", source):
        yield f"exit watchfire {name}\tcode={code}"
    for name, value in re.findall(r"(WF_CLIENT_\w+) = (\d+)", (root / "src/client/watchfire.h").read_text()):
        yield f"constant {name}\tvalue={value}"
    for name in re.findall(r'"(WATCHFIRE_[A-Z_]+)"', source):
        yield f"environment {name}"
    for key in re.findall(r'(?:CYAML_FIELD_\w+|TEXT)\(\s*"?(\w+)"?', (root / "src/client/config.c").read_text()):
        yield f"config client.{key}"


def interfaces(root=ROOT, build=BUILD):
    lines = {*output(build / "tests/baseline/interfaces").splitlines(), *daemon_interfaces(build),
             *client_interfaces(root)}
    return "".join(re.sub(r"\t\w+=(?=\t|$)", "", line) + "\n" for line in sorted(lines))


def abi(root=ROOT, build=BUILD):
    # --headers-dir matches files by name. --header-file needs the path in the debug information, which ccache changes.
    with tempfile.TemporaryDirectory() as public:
        shutil.copy(root / "src/client/watchfire.h", public)
        return output("abidw", "--no-architecture", "--no-corpus-path", "--no-comp-dir-path", "--short-locs",
                      "--no-elf-needed", "--exported-interfaces-only", "--drop-undefined-syms", "--drop-private-types",
                      "--headers-dir", public, build / "src/client/libwatchfire.so")


def numbers_by_type(scope, messages, enums):
    for enum in enums:
        yield f"{scope}.{enum.name}", {value.number for value in enum.value}
    for message in messages:
        yield f"{scope}.{message.name}", {field.number for field in message.field}
        yield from numbers_by_type(f"{scope}.{message.name}", message.nested_type, message.enum_type)


def read_released_numbers():
    """Maps each (type, number) to the schema version that introduced it."""
    return {(name, number): int(schema)
            for name, first, last, schema in re.findall(r'^{"(.*)", (\d+), (\d+), (\d+)},$', NUMBERS.read_text(), re.M)
            for number in range(int(first), int(last) + 1)}


def released_numbers():
    """The table of src/proto/downgrade.c, extended by the numbers that the latest release has added."""
    since = read_released_numbers()
    for file in FileDescriptorSet.FromString(gzip.decompress((RELEASE / "descriptors.binpb.gz").read_bytes())).file:
        for name, numbers in numbers_by_type(file.package, file.message_type, file.enum_type):
            for number in numbers:
                since.setdefault((name, number), int(SCHEMA))
    ranges = []
    for (name, number), schema in sorted(since.items()):
        if since.get((name, number - 1)) == schema:
            ranges[-1][2] = number
        else:
            ranges.append([name, number, number, schema])
    return ("// Ranges of released field numbers and enum values, with the schema version that introduced them.\n"
            "// Generated by tests/baseline/baseline.py.\n" +
            "".join(f'{{"{name}", {first}, {last}, {schema}}},\n' for name, first, last, schema in ranges))


def numbers_checksum():
    return hashlib.sha256(NUMBERS.read_bytes()).hexdigest() + "\n"


def record(root, build):
    RELEASE.mkdir(exist_ok=True)
    (RELEASE / "interfaces.tsv").write_text(interfaces(root, build))
    (RELEASE / "libwatchfire.abi.gz").write_bytes(gzip.compress(abi(root, build).encode(), mtime=0))
    output(*BUF, "build", root / "proto", "--exclude-source-info", "-o", RELEASE / "descriptors.binpb.gz")
    NUMBERS.write_text(released_numbers())
    (RELEASE / "released_numbers.sha256").write_text(numbers_checksum())
    for folder in {path.parent for path in HERE.glob("*/interfaces.tsv")} - {RELEASE}:
        shutil.rmtree(folder)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    record(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve())
