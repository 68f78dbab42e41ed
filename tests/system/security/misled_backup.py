#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node that was misled backs up what the thief has told it. A restore does not take that without asking."""
import contextlib
import glob
import os
import pathlib
import shutil

from harness.lib import Cluster, backups, certs, check, covered, lose, make_keys, restore, step, wait_for, watchfire
from harness.liar import forged, members_of, posing_as, revoke
from harness import raft


def refused(node, folder):
    code, text = restore(node, secret, folder)
    check(code != 0 and "conflict with" in " ".join(text.split()), "%d %s" % (code, text))
    return text


class LastingCluster(Cluster):
    def make_authority(self):
        return certs.Authority(self.folder, "spiffe://" + watchfire.NAME, days=30)


with LastingCluster() as c:
    public, secret = make_keys(os.path.join(c.home, "keys"))
    folders = {node: os.path.join(c.home, "folder-" + node.name) for node in c.nodes}
    for node in c.nodes:
        with open(node.config, "a") as out:
            out.write("backup: {key: %s, folder: %s}\n" % (public, folders[node]))
    leader, away, sold = c.nodes
    c.authority.issue(leader.name, "spiffe://bench/node/" + leader.name, days=1)
    c.start()
    c.lead(leader)
    status, ids = members_of(leader)
    c.settle()
    wait_for("the first states", lambda: all(os.path.isdir(f) and covered(f)[1] for f in folders.values()), 60)

    step("a node is revoked while another is away, and gives that one more entries than the cluster has")
    before = c.status(away)
    away.stop()
    revoke(leader, sold)
    last = c.status(leader).applied
    sold.stop()
    leader.stop()
    check(covered(folders[leader])[0] >= last, "the leader has not stored its log")
    c.start_node(away)
    with contextlib.closing(posing_as(c, sold, ids).link(away, status, ids)) as link:
        term = before.term + 100
        entries = [raft.entry(term, index - 1, term if index > before.commit + 1 else before.term, forged(index, ids[leader.name]))
                   for index in range(before.commit + 1, last + 10)]
        wait_for("it to take them", lambda: link.send(raft.status(1), *entries) or c.status(away, 10).applied > last + 8)
        wait_for("a state of it", lambda: link.send(raft.status(1), entries[-1]) or
                 any(kind == "state" and index > last for _, index, kind in backups(folders[away])), 60)
    away.stop()
    check(covered(folders[away])[0] > last + 8, "the misled node has not stored its log")
    lose(c.nodes)

    step("its folder is the newest, but another machine's own backups speak against it")
    print(refused(leader, folders[away]))

    step("also when their certificate has ended, and the misled node's has not")
    c.authority.issue(leader.name, "spiffe://bench/node/" + leader.name)
    code, text = restore(leader, secret, folders[away], days_later=2)
    check(code != 0 and "conflict with" in " ".join(text.split()), "%d %s" % (code, text))

    step("backups of an ended certificate count only with --expired")
    code, text = restore(leader, secret, folders[leader], days_later=2)
    check(code != 0 and "Add --expired" in " ".join(text.split()), "%d %s" % (code, text))
    code, text = restore(leader, secret, folders[leader], "--expired", days_later=2)
    check(code == 0, text)
    lose([leader])

    step("two stories are noticed in one folder, on any machine")
    together = os.path.join(c.home, "together")
    for node in (leader, away):
        shutil.copytree(folders[node], together, dirs_exist_ok=True)
    refused(sold, together)

    step("and against one of its states that is named")
    refused(sold, max(glob.glob(together + "/*.%s.*.state.age" % away.name)))

    step("without its files the true state comes back")
    for path in glob.glob(c.home + "/*/*.%s.*.age" % away.name):
        os.remove(path)
    c.nodes.remove(sold)
    for node in c.nodes:
        code, text = restore(node, secret, together, "--without", sold.name)
        check(code == 0, text)
        c.start_node(node)
    c.wait()
    check(b"mallory" not in away.client.call(watchfire.USERS + "ListUsers", b"", 20), "it knows mallory")

    step("a restore does not leave newer backups out because their CA is not trusted")
    leader.stop()
    other = certs.Authority(os.path.join(c.home, "other"), "spiffe://bench")
    pair = other.issue(leader.name, "spiffe://bench/node/" + leader.name)
    with open(c.ca) as ours, open(other.ca) as theirs, open(c.home + "/both.pem", "w") as both:
        both.write(ours.read() + theirs.read())
    away.stop()
    for node in c.nodes:
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace(c.ca, both.name))
    for source, target in zip(pair, c.pair(leader)):
        shutil.copy(source, target)
    for node in c.nodes:
        c.start_node(node)
    old = os.listdir(folders[leader])
    wait_for("a note", lambda: c.written(away, "with another CA"), 60)
    last = c.status(away).applied
    wait_for("its backup", lambda: any(index >= last for _, index, _ in backups(folders[leader], old)), 60)
    lose(c.nodes)
    config = pathlib.Path(away.config)
    config.write_text(config.read_text().replace(both.name, c.ca))
    code, text = restore(away, secret, folders[leader])
    check(code != 0 and "a newer backup would be lost" in text, "%d %s" % (code, text))
print("ok")
