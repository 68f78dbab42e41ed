#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""SQLite plans no statement of the program as a walk through a table that grows with use, except those named here."""
import contextlib
import pathlib
import re
import sqlite3

from harness.lib import Cluster, check

GROWING = set("events requests alerts pages ledger paged marks sitreps status_posts bulletins corrections quiet".split())
MAY_WALK = {
    "SELECT seq, hash FROM events ORDER BY seq DESC LIMIT 1": "one row",
    "SELECT made_at FROM pages WHERE kind = 1 ORDER BY id DESC LIMIT 1 OFFSET ?": "only in a private copy, which is small",
    "UPDATE pages SET made_at = made_at - ? WHERE made_at > ?": "once, when the cluster's time is set back",
    "UPDATE requests SET at = at - ? WHERE at > ?": "the same",
}


def plan(sql):
    """Nothing for a statement of another database."""
    with contextlib.suppress(sqlite3.OperationalError):
        return [row[3] for row in db.execute("EXPLAIN QUERY PLAN " + re.sub(r"\?\d*", "?1", sql), [None] * ("?" in sql))]
    return []


def walks(sql):
    """A SEARCH without a condition is a walk, too, unless it is for the first or last key."""
    tables = {alias: table for table in GROWING for alias in re.findall(r"\b%s ([a-z])\b" % table, sql)}
    for line in plan(sql):
        found = re.match(r"SCAN (\w+)|SEARCH (\w+)(?:[^(]*$|.*AUTOMATIC)", line)
        name = found and (found[1] or found[2])
        if tables.get(name, name) in GROWING and not (found[2] and re.search(r"(min|max)\((id|seq|alert)\)[^(]* FROM %s\b(?! WHERE)" % name, sql)):
            return True
    return False


with Cluster(1) as c:
    c.start()
    c.nodes[0].stop()
    db = sqlite3.connect(pathlib.Path(c.nodes[0].data, "state", "state.db"))
    texts = re.findall(rb"(?:SELECT|UPDATE|DELETE|INSERT|REPLACE|WITH) [ -~]+(?=\0)", pathlib.Path(c.program).read_bytes())
    walking = {sql for text in texts for sql in re.split(r"; (?=[A-Z]{4})", text.decode()) if walks(sql)}
    check(walking <= set(MAY_WALK), "these need an index, or a CROSS JOIN: %s" % (walking - set(MAY_WALK)))
    check(walking == set(MAY_WALK), "these were not found to walk: %s" % (set(MAY_WALK) - walking))
print("ok")
