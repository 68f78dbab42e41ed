# SPDX-License-Identifier: Apache-2.0
"""Searches all tables of a node's database for encrypted values, without knowing where they are stored."""
import contextlib
import hashlib
import hmac
import pathlib
import re
import sqlite3


def fingerprint(key):
    """Of a key in hexadecimal, as in pager.key."""
    purpose = hashlib.sha256(b"watchfire pager 1\0fingerprint").digest()
    return hmac.new(bytes.fromhex(key), purpose, "sha256").hexdigest()[:8]


def tables_with(data_dir, key):
    """Returns the tables that have a value encrypted with that key, also inside a message or as hexadecimal text.

    Such a value is the fingerprint and at least 92 random bytes. A key's ID continues with hexadecimal digits instead,
    and a text that names the fingerprint has a space before it.
    """
    sealed = re.compile(rb"(?<! )%s(?![0-9a-f]{28}).{92}" % fingerprint(key).encode(), re.S)

    def matches(value):
        if isinstance(value, str) and re.fullmatch("([0-9a-f]{2})+", value):
            value = bytes.fromhex(value)
        return isinstance(value, bytes) and sealed.search(value)
    with contextlib.closing(sqlite3.connect(pathlib.Path(data_dir, "state", "state.db"))) as db:
        names = [name for name, in db.execute("SELECT name FROM sqlite_schema WHERE type = 'table'")]
        return {name for name in names if any(any(map(matches, row)) for row in db.execute("SELECT * FROM " + name))}
