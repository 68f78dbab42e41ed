#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""watchfire(1) on real nodes: a cluster of one grows by a single command, with its ends and hints."""
import os
import pty
import subprocess

from harness.lib import VOTER, Cli, Cluster, check, covered, lose, make_keys, pb, procs, step, wait_for
from harness.lib import watchfire

USAGE, UNREACHABLE, NOT_FOUND, CONFLICT, INTERRUPTED = 2, 3, 4, 6, 130


def newcomer(cluster, name, region):
    port = procs.free_ports(1)[0]
    node = watchfire.Node(name, region, "127.0.0.1:%d" % port, cluster.folder)
    cluster.write_joining(node)
    return node


def at_terminal(*argv):
    """What a program says on stderr to a person."""
    screen, terminal = pty.openpty()
    subprocess.run(argv, stderr=terminal, stdin=subprocess.DEVNULL, check=False, timeout=30)
    os.write(terminal, b"\n")
    said = os.read(screen, 4096).decode()
    os.close(terminal)
    os.close(screen)
    return said


def answered(argv, answers):
    """Type each answer when its question stands on the terminal: (exit code, what was shown)."""
    pid, terminal = pty.fork()
    if pid == 0:
        os.execv(argv[0], argv)
    shown, answers = "", list(answers)
    while True:
        try:
            shown += os.read(terminal, 4096).decode()
        except OSError:  # the terminal's other end is closed
            break
        if answers and shown.count(answers[0][0]) >= answers[0][1]:
            os.write(terminal, answers.pop(0)[2].encode())
    os.close(terminal)
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]), shown


with Cluster(1) as c:
    c.start()
    cli = Cli(c)

    step("one call takes a spare all the way, also where there is a single voter")
    iad = newcomer(c, "iad-1", "iad")
    cli.ok("cluster", "add", iad.name, iad.region, iad.address)
    c.start_node(iad)
    wait_for("the link to it", lambda: c.members(c.nodes[0])[iad.name][1])
    c.nodes[0].client.call(watchfire.CLUSTER + "AssignMember", pb.encode({2: iad.name, 3: VOTER}), 20)
    check(c.members(c.nodes[0])[iad.name][0] == VOTER, "iad-1 is not a voter")

    step("a member whose node is down is waited for, but not for ever")
    syd = newcomer(c, "syd-1", "syd")
    code, _, err = cli("cluster", "add", syd.name, syd.region, syd.address)
    check(code == 0 and "watchfire cluster promote syd-1\n" in err, err)
    code, _, err = cli("cluster", "promote", "syd-1", "--timeout", "3s")
    check(code == UNREACHABLE and "has not answered for 3 s" in err, "%d %s" % (code, err))

    step("Ctrl-C ends the waiting and says what stays")
    code, shown = cli.interrupted("cluster", "promote", "syd-1", after="does not answer yet")
    check(code == INTERRUPTED and "watchfire cluster promote syd-1" in shown, "%d %s" % (code, shown))

    step("promoted when it has caught up")
    c.start_node(syd)
    check("syd-1 (syd) is now a voter" in cli.ok("cluster", "promote", "syd-1"), "syd-1")
    check([role for role, _ in c.members(c.nodes[0]).values()] == [VOTER] * 3, "three voters")

    step("leadership is handed over, the new leader is named, and changes are taken at once")
    gru = newcomer(c, "gru-1", "gru")
    check(cli.ok("cluster", "transfer", "iad-1") == "iad-1 leads now\n", "who leads")
    cli.ok("cluster", "add", gru.name, gru.region, gru.address)
    c.start_node(gru)
    cli.ok("cluster", "promote", "gru-1", "standby")
    cli.ok("cluster", "promote", "gru-1")

    step("a removed member's name is not given to another")
    cli.ok("cluster", "remove", "gru-1", "-y")
    wait_for("the record of it", lambda: "gru-1 was removed" in cli.ok("log", "show", "-r", "-n", "9"))
    code, _, err = cli("cluster", "add", gru.name, gru.region, gru.address)
    check(code == CONFLICT and "NAME_USED" in err, "%d %s" % (code, err))

    step("certificates are revoked by file, serial or name, and listed")
    for name in ("blake", "quinn"):
        c.user(name)
    pem = os.path.join(c.authority.folder, "user-blake.pem")
    code, _, err = cli("cluster", "revoke", pem)
    check(code == USAGE and "reject the certificate immediately" in err, "%d %s" % (code, err))
    shown = cli.ok("cluster", "revoke", pem, "--reason", "laptop stolen", "-y")
    serial = subprocess.run(["openssl", "x509", "-noout", "-serial", "-in", pem], check=True,
                            capture_output=True, text=True).stdout.split("=")[1].strip()
    check(shown == "Certificate %s (blake) is revoked\n" % serial.lower().lstrip("0"), shown)
    cli.ok("user", "set", "quinn", "viewer")
    code, _, err = cli("cluster", "revoke", "--user", "quinn", "-y")
    check(code == 0 and "--add-user quinn --force" in err, "%d %s" % (code, err))
    cli.ok("cluster", "revoke", "0A:FF", "-y")
    code, _, err = cli("cluster", "revoke", c.ca, "-y")
    check(code != 0 and "docs/operate/certificates.md" in err, "%d %s" % (code, err))
    shown = cli.ok("cluster", "revoke", "--node", "sold-1", "-y")
    check(shown.startswith("All certificates of node sold-1 issued until now are revoked"), shown)
    check("watchfire cluster replace sold-1 NEW --dir DIR --address" in cli("cluster", "revoke", "--node", "sold-1", "-y")[2],
          "the hint")
    listed = cli.ok("cluster", "revoked").splitlines()
    check(len(listed) == 5 and "sold-1" in listed[1] and "aff" in listed[2] and "quinn" in listed[3] and
          "laptop stolen" in listed[4], "\n".join(listed))
    for name in ("blake", "quinn"):
        cert = [os.path.join(c.authority.folder, "user-%s%s.pem" % (name, end)) for end in ("", "-key")]
        code, _, err = cli("whoami", "--cert", cert[0], "--key", cert[1], "--timeout", "5s")
        check(code != 0 and "revoked" in err and "--add-user NAME --force" in err, "%d %s" % (code, err))
        wait_for("it under the name in the audit", lambda: "tls" in cli.ok("audit", "--refusals", "--actor", name))
    code, _, err = cli("cluster", "revoke", "--user", "quinn", "--node", "syd-1", "-y")
    check(code != 0 and "specify one thing to revoke" in err, "%d %s" % (code, err))

    step("a name that nobody has is asked about, before anybody believes that a thief is locked out")
    for flag, name in (("--user", "quin"), ("--node", "sid-1")):
        code, _, err = cli("cluster", "revoke", flag, name)
        check(code == USAGE and " %s: the name is misspelt" % name in err, "%d %s" % (code, err))
    for flag, name in (("--user", "root"), ("--node", "syd-1")):
        code, _, err = cli("cluster", "revoke", flag, name)
        check(code == USAGE and "misspelt" not in err, "%d %s" % (code, err))
    code, _, err = cli("cluster", "revoke", "quinn", "-y")
    check(code == USAGE and "put --user" in err, "%d %s" % (code, err))

    step("a revocation names the tokens and sessions that outlast it, and the right kind")
    check("--add-service bot" in cli("user", "set", "bot", "responder", "--kind", "service")[2], "the hint")
    code, _, err = cli("cluster", "revoke", "--user", "bot")
    check(code == USAGE and "watchfire cluster revoke --service bot" in err, "%d %s" % (code, err))
    cli.ok("user", "set", "robin", "responder")
    laptop = cli.ok("token", "create", "laptop", "--owner", "robin", "-q").strip()
    err = cli("cluster", "revoke", "--user", "robin", "-y")[2]
    lines = [line.split()[1:] for line in err.splitlines() if "watchfire token revoke" in line]
    check(len(lines) == 1 and "sessions" not in err and cli("whoami", "--token", laptop)[0] == 0, err)
    cli.ok(*lines[0], "-y")
    check(cli("whoami", "--token", laptop)[0] != 0, "the token works")
    err = cli("cluster", "revoke", "--user", "robin", "-y")[2]
    check("Warning" not in err, err)
    cli.ok("login", "--user", "robin")
    err = cli("cluster", "revoke", "--user", "robin", "-y")[2]
    check("watchfire session revoke --all --user robin" in err and "watchfire session revoke tok-" in err, err)

    step("tokens stop with their maker's role or certificate, and go on when they are adopted")
    dana = c.user("dana")
    cli.ok("user", "set", "dana", "admin")
    own, roots = (cli.ok("token", "create", "of " + owner, "--owner", owner, "-q", "--cert", dana[0], "--key", dana[1]).strip()
                  for owner in ("dana", "root"))
    def works(secret):
        return cli("whoami", "--token", secret)[0] == 0
    def paste(err, words):
        cli.ok(*next(line for line in err.splitlines() if "watchfire " + words in line).split()[1:], "-y")
    code, _, err = cli("user", "set", "dana", "responder")
    print(err)
    check(code == 0 and "of dana" not in err and "of root" in err and works(own) and not works(roots), "%d %s" % (code, err))
    token = next(w for w in err.split() if w.startswith("tok-"))
    paste(err.replace("adopt ID", "adopt " + token), "grant adopt")
    check("has seen it" in cli("grant", "adopt", token)[2], "nothing says that dana still knows the secret")
    code, _, err = cli("cluster", "revoke", dana[0], "-y")
    check(code == 0 and "of dana" in err and "of root" not in err and works(roots) and not works(own), "%d %s" % (code, err))
    check("of dana" in cli.ok("grant", "list"), "the list")
    paste(err, "token revoke")
    check("of dana" not in cli.ok("grant", "list"), "nothing is left")
    cli.ok("user", "remove", "dana", "-y")

    step("who takes the role of somebody on call hears of the gap")
    cli.ok("user", "set", "blake", "responder")
    cli.ok("schedule", "create", "ops", "-u", "blake", "--zone", "UTC", "--every", "week",
           "--since", "2020-01-06T09:00")
    for words in (("set", "blake", "viewer"), ("remove", "blake", "-y")):
        cli.ok("user", "set", "blake", "responder")
        code, _, err = cli("user", *words)
        print(err)
        check(code == 0 and "Warning: Nobody will be on call in schedule ops" in err, "%d %s" % (code, err))
    cli.ok("schedule", "delete", "ops", "-y")

    step("who is turned away learns what helps")
    late = c.authority.issue("late", "spiffe://%s/user/kim" % watchfire.NAME, days=-1)
    code, _, err = cli("whoami", "--cert", late[0], "--key", late[1])
    check(code != 0 and "expired" in err and "--add-user NAME --force" in err, "%d %s" % (code, err))
    moved = Cli(c)  # the same place by a name that no certificate has
    moved.argv[2] = c.nodes[0].address.replace("127.0.0.1", "127.1")
    code, _, err = moved("whoami", "--timeout", "5s")
    check("CERTIFICATE_OTHER_NAME" in err and "--add-node NAME@REGION=HOST:PORT --force" in err, err)
    kim = c.user("kim")
    cli.ok("user", "set", "kim", "viewer")
    _, _, err = cli("token", "list", "--cert", kim[0], "--key", kim[1])
    check("--owner kim lists your own tokens" in err, err)
    cli.ok("token", "list", "--owner", "kim", "--cert", kim[0], "--key", kim[1])
    wall = cli.ok("token", "create", "wall", "--role", "viewer", "-q").strip()
    check("cannot list their tokens" in " ".join(cli("token", "list", "--owner", "root", "--token", wall)[2].split()), "it lists")
    check("watchfire cluster revoke --user kim " in cli("user", "remove", "kim", "-y")[2], "the hint")

    code, _, err = cli("cluster", "status", "--node", "127.0.0.1:1", "--timeout", "1s")
    check(code == UNREACHABLE and "is watchfired running there?" in err and "cluster status" not in err, err)
    cli.ok("user", "set", "kim", "commander")
    cli.ok("ic", "offer", c.incident, "kim")
    check("\nwatchfire ic withdraw %s\n" % c.incident in cli("ic", "offer", c.incident, "kim")[2], "the way out")
    cli.ok("ic", "withdraw", c.incident)
    ops = (c.incident, "ops", "--group", "db")
    cli.ok("role", "offer", *ops, "kim")
    check("\nwatchfire role withdraw %s ops --group db\n" % c.incident in cli("role", "offer", *ops, "kim")[2], "ops")
    cli.ok("role", "withdraw", *ops)

    step("a closed standard stream is no crash")
    for closed in "012":
        done = subprocess.run(["sh", "-c", 'exec "$@" %s>&-' % closed, "sh", *cli.argv, "user", "set", "kim", "commander"],
                              env=cli.env, capture_output=True, timeout=60)
        check(0 <= done.returncode < 128, "stream %s: %d" % (closed, done.returncode))

    step("a wrong command line is told from a cluster that does not answer")
    for wrong in (("cluster", "status", "--endpoint", "nonsense"),
                  ("cluster", "status", "--node", "nonsense"),
                  ("token", "create", "x", "--expires", "0s")):
        code, _, err = cli(*wrong)
        check(code == USAGE and wrong[-1] in err, "%s: %d %s" % (wrong, code, err))

    step("a sitrep is shown whole, the newest or by its number, in its last version")
    for broken in ("all of it", "the half"):
        cli.ok("sitrep", "post", c.incident, "-b", broken, "-i", "wide", "-d", "looking", "-w", "root")
    cli.ok("sitrep", "amend", c.incident, "1", "-b", "most of it")
    shown = cli.ok("sitrep", "show", c.incident)
    check("the half\n" in shown and "looking\n" in shown, shown)
    shown = cli.ok("sitrep", "show", c.incident, "1")
    check("most of it\n" in shown and "Version:            2\n" in shown, shown)
    code, _, err = cli("sitrep", "show", c.incident, "7")
    check(code == NOT_FOUND and "no sitrep 7" in err, "%d %s" % (code, err))

    step("what only lists is told how to get on")
    code, shown, err = cli("log", "show", c.incident, "-n", "2", "--newest")
    again = [line.strip() for line in err.splitlines() if line.startswith("      watchfire ")]
    check(len(again) == 1, err)
    check(cli.ok(*again[0].split()[1:]).splitlines()[1] not in shown, "the same page again")

    step("-y is the command line's also behind the arguments of watchfired")
    backup = os.path.join(c.folder, "cli.db")
    check("watchfire cluster restore " + backup in cli("cluster", "backup", backup)[2], "the hint")
    code, _, err = cli("cluster", "restore", backup, "--config", "/nonexistent")
    check(code == USAGE and "repeat it with -y" in err, "%d %s" % (code, err))
    code, _, err = cli("cluster", "restore", backup, "--config", "/nonexistent", "-y")
    check(code not in (0, USAGE) and "/nonexistent" in err and "-y" not in err, "%d %s" % (code, err))

    step("what a person asks of watchfired is answered in words, not in a line of its log")
    said = at_terminal(c.program, "verify", "--config", "/nonexistent")
    check(said.startswith("watchfired: cannot read /nonexistent: "), said)

    step("a brief says what it leaves out")
    for i in range(30):
        cli.ok("note", "add", c.incident, "note %d" % i)
    check("watchfire log show " + c.incident in cli.ok("brief", c.incident), "the brief")

with Cluster(1) as c:
    step("a backup key that does not fit is asked for again at a terminal")
    node, folder = c.nodes[0], os.path.join(c.home, "backups")
    public, secret = make_keys(os.path.join(c.home, "keys"))
    with open(node.config, "a") as out:
        out.write("backup: {key: %s, folder: %s}\n" % (public, folder))
    c.start()
    wait_for("a backup", lambda: os.path.isdir(folder) and covered(folder)[1], 30)
    lose(c.nodes)
    wrong = make_keys(os.path.join(c.home, "other"))[1]
    ask = "paste the backup key"
    code, shown = answered([watchfire.binary("watchfire"), "cluster", "restore", "--config", node.config],
                           [(ask, 1, "half\n"), (ask, 2, wrong + "\n"), (ask, 3, secret + "\n")])
    check(code == 0 and "check for typos" in shown and "does not decrypt it" in shown and "Restored" in shown, shown)
print("ok")
