# SPDX-License-Identifier: Apache-2.0
"""The record of a run, which is all that the judge sees. Times are seconds since the run began."""
import json
import pathlib
from dataclasses import dataclass, field

OPERATOR = "operator"
ON_TIME_S = 10  # as in `watchfire page prove`


@dataclass
class Due:
    """A message that a recipient must get, because the cluster accepted its cause at the time `at`."""
    marker: str
    to: str
    at: float
    source: str = ""
    within: float = ON_TIME_S
    needs: list[str] = field(default_factory=list)  # it may wait while a fault blocks one of these
    stream: str = ""  # a recipient gets the messages of one stream in order
    backup: str = ""  # who may be paged instead, while a fault blocks "forwarding"


@dataclass
class Arrival:
    marker: str
    to: str
    at: float
    text: str = ""
    provider: str = ""
    labelled: bool | None = False  # as a possible repeat; None if the receiver cannot tell


@dataclass
class Fault:
    name: str
    start: float
    end: float
    blocks: list[str] = field(default_factory=list)
    alert: str = ""  # matches the operator's alert about this fault; each value of a group may have its own
    alert_within: float = 0  # a fault that lasts this long must be reported
    other_alerts: list[str] = field(default_factory=list)  # documented effects, each allowed once
    absent: list[str] = field(default_factory=list)  # servers that leave the cluster without notice


@dataclass
class Journal:
    due: list[Due] = field(default_factory=list)
    arrivals: list[Arrival] = field(default_factory=list)
    faults: list[Fault] = field(default_factory=list)
    samples: list[dict[str, float]] = field(default_factory=list)  # of the server that is never killed
    responders: list[str] = field(default_factory=list)
    features: list[str] = field(default_factory=list)  # the sources and providers that a long run must use
    errors: list[str] = field(default_factory=list)
    now: float = 0

    def save(self, path: str) -> None:
        new = pathlib.Path(path + ".new")
        new.write_text(json.dumps(self, default=vars))
        new.rename(path)


def load(path: str) -> Journal:
    fields = json.loads(pathlib.Path(path).read_text())
    for name, kind in ("due", Due), ("arrivals", Arrival), ("faults", Fault):
        fields[name] = [kind(**item) for item in fields[name]]
    return Journal(**fields)
