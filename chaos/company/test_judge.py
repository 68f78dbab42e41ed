# SPDX-License-Identifier: Apache-2.0
"""Plants each kind of violation in a correct journal. In chaos/, run `python3 -m unittest company.test_judge`."""
import tempfile
import unittest

from company import judge
from company.journal import OPERATOR, Arrival, Due, Fault, Journal, load


class JudgeTest(unittest.TestCase):
    def setUp(self) -> None:
        self.journal = Journal(
            due=[Due("a", "ana", 10, "json", stream="s"), Due("b", "ana", 12, "json", stream="s")],
            arrivals=[Arrival("a", "ana", 11, provider="sms"), Arrival("b", "ana", 13),
                      Arrival("ALT-1", OPERATOR, 535, "r1 is lost")],
            faults=[Fault("kill", 500, 700, ["quorum"], "r1 is lost", 60)],
            samples=[dict.fromkeys(judge.MAX_GROWTH, 50) for _ in range(40)],
            responders=["ana", "ben"], features=["json", "sms"], now=3600)
        self.due, self.arrivals = self.journal.due, self.journal.arrivals

    def finds(self, *kinds: str) -> None:
        self.assertEqual([text.split(":")[0] for text in judge.violations(self.journal)], list(filter(None, kinds)))

    def test_correct(self) -> None:
        self.finds()

    def test_saved(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            self.journal.save(folder + "/journal")
            self.assertEqual(load(folder + "/journal"), self.journal)

    def test_lost(self) -> None:
        self.due.append(Due("c", "ana", 510, needs=["quorum"]))
        self.finds("lost")

    def test_late(self) -> None:
        for at, need, limit in ((100, "", 110), (495, "", 545), (510, "", 555), (510, "imap", 555),
                                (510, "quorum", 745), (800, "quorum", 810)):
            self.setUp()
            self.due.append(Due("c", "ana", at, needs=[need]))
            self.arrivals.append(Arrival("c", "ana", limit))
            self.finds()
            self.arrivals[-1].at += 1
            self.finds("late")

    def test_out_of_order(self) -> None:
        self.arrivals[0].at = 14
        self.finds("out of order")

    def test_repeat_after_a_newer_update(self) -> None:
        self.arrivals.append(Arrival("a", "ana", 14, labelled=True))
        self.finds("out of order")

    def test_repeated(self) -> None:
        for at, labelled, kind in ((20, True, ""), (20, False, "repeated"), (510, False, "repeated"),
                                   (20, None, "repeated"), (510, None, "")):
            self.setUp()
            self.arrivals.append(Arrival("b", "ana", at, labelled=labelled))
            self.finds(kind)

    def test_misdirected(self) -> None:
        self.arrivals.append(Arrival("a", "ben", 11))
        self.finds("misdirected")

    def test_takeover_needs_a_cause(self) -> None:
        self.due.append(Due("c", "pagerduty", 510, backup="ben"))
        self.arrivals.append(Arrival("c", "ben", 515))
        self.finds("lost", "misdirected")
        self.journal.faults[0].blocks.append("forwarding")
        self.finds()

    def test_unreported(self) -> None:
        self.arrivals[-1].at = 561
        self.finds("unreported")
        self.arrivals.pop()
        self.finds("unreported")
        self.journal.faults[0].end = 520
        self.finds()

    def test_reported_twice(self) -> None:
        for alert, labelled, kind in (("ALT-1", True, ""), ("ALT-1", False, "reported twice"),
                                      ("ALT-2", True, "reported twice")):
            self.setUp()
            self.arrivals.append(Arrival(alert, OPERATOR, 600, "r1 is lost", labelled=labelled))
            self.finds(kind)

    def test_false_alarm(self) -> None:
        for at, text in (400, "r1 is lost"), (600, "r2 is lost"), (900, "r1 is lost"):
            self.setUp()
            self.arrivals.append(Arrival("ALT-2", OPERATOR, at, text))
            self.finds("false alarm")

    def test_one_alert_for_all_providers(self) -> None:
        self.journal.faults.append(Fault("no_way_out", 1000, 1200, [], r"(\w+) fails", 180))
        self.finds("unreported")
        self.arrivals.append(Arrival("ALT-2", OPERATOR, 1100, "sms fails"))
        self.finds()
        self.arrivals.append(Arrival("ALT-3", OPERATOR, 1190, "sip fails"))
        self.finds("reported twice")

    def test_flapping(self) -> None:
        for absences, server, alerts, kind in (([100, 200, 300], "a", [400], ""),
                                               ([100, 200, 300], "b", [400], "false alarm"),
                                               ([100, 200, 300], "a", [290], "false alarm"),
                                               ([100, 200, 300], "a", [900], "false alarm"),
                                               ([100, 200, 2100], "a", [2200], "false alarm"),
                                               ([100, 200, 300, 900], "a", [400, 1000], "reported twice")):
            self.setUp()
            self.journal.faults += [Fault("freeze", at, at + 10, absent=["a"]) for at in absences]
            self.arrivals += [Arrival(f"ALT-{at}", OPERATOR, at, f"Server {server} keeps disappearing")
                              for at in alerts]
            self.finds(kind)

    def test_restarts(self) -> None:
        for fault, count, at, kind in (("kill", 4, 450, ""), ("freeze", 4, 450, "false alarm"),
                                       ("kill", 5, 450, "false alarm"), ("kill", 4, 900, "false alarm")):
            self.setUp()
            self.journal.faults += [Fault(f"{fault} a", start, start + 10, absent=["a"])
                                    for start in (100, 200, 300, 400)]
            self.arrivals.append(
                Arrival("ALT-2", OPERATOR, at, f"Server a has restarted {count} times without a clean shutdown"))
            self.finds(kind)

    def test_growth(self) -> None:
        for resource, allowed in judge.MAX_GROWTH.items():
            self.setUp()
            self.journal.samples[0][resource] = 0  # warming up
            self.journal.samples[-1][resource] = 500  # a burst
            self.finds()
            for sample in self.journal.samples[30:]:
                sample[resource] += allowed + 1
            self.finds("growth")

    def test_unused(self) -> None:
        self.journal.features.append("sip")
        self.finds("unused")

    def test_error(self) -> None:
        self.journal.errors.append("a server exited")
        self.finds("error")
