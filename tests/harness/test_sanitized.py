#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""tests/sanitized.sh fails for each kind of report, although the test ignores the process that wrote it."""
import pathlib
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
PROGRAM = """
#include <signal.h>
#include <stdlib.h>
int main(int argc, char **argv)
{
    char *p = malloc(1);
    free(p);
    signal(SIGSEGV, _Exit);
    switch (argv[1][0]) {
    case 'f': return *p;
    case 'o': return argc + 2147483647;
    case 's': return *(char *)4096;
    }
    return 0;
}
"""
WITHOUT_ENVIRONMENT = (f"import sys; sys.path.append({str(HERE)!r}); import procs; "
                       "procs.Process(['env', '-i', *sys.argv[1:]], sys.argv[1] + '.log').child.wait()")


def expect(report, *command):
    run = subprocess.run([HERE.parent / "sanitized.sh", *command], capture_output=True, text=True)
    assert run.returncode == (1 if report else 0) and report in run.stdout, run


with tempfile.TemporaryDirectory() as folder:
    program = folder + "/faulty"
    subprocess.run(["cc", "-g", "-fsanitize=address,undefined", "-fno-sanitize-recover=undefined", "-xc", "-",
                    "-o", program], input=PROGRAM, text=True, check=True)
    for fault, report in ("none", ""), ("freed", "use-after-free"), ("overflow", "Undefined"), ("segv", "SEGV"):
        expect(report, "sh", "-c", '"$0" "$1" 2>/dev/null; exit 0', program, fault)
    for fault, report in ("none", ""), ("freed", "use-after-free"), ("overflow", "integer overflow"):
        expect(report, sys.executable, "-c", WITHOUT_ENVIRONMENT, program, fault)
print("ok")
