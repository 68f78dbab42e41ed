#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""With the configuration from `watchfire init`, gossip starts degraded mode early. An explicit delay turns that off."""
import pathlib
import re
import signal

from harness.lib import InitCluster, check, step, wait_for
from harness import pages


def last_cause(node):
    return re.findall(r'pages without a quorum" why="([^"]*)', pathlib.Path(node.log).read_text())[-1]


with InitCluster() as c:
    default, explicit, _ = c.nodes
    config = pathlib.Path(explicit.config)
    config.write_text(config.read_text().replace("pager:\n", "pager:\n  last_gasp_seconds: 9\n"))
    c.start()
    pager = pages.Pager(c)
    for service, (survivor, user, cause) in enumerate([(default, "ada", "it cannot reach a majority of the voters"),
                                                       (explicit, "bob", "it has no quorum")]):
        step("%s pages because %s" % (survivor.name, cause))
        pager.person(user)
        pager.service(service, (user, 3600))
        c.settle()
        for node in c.others(survivor):
            node.process.freeze()
        pager.fire(service, connection=pager.connect(survivor, 60))
        wait_for("the page", lambda: pager.pages(user), 60)
        check(last_cause(survivor) == cause, last_cause(survivor))

        step("the quorum returns, and any repeat is labelled")
        for node in c.others(survivor):
            node.process.send(signal.SIGCONT)
        wait_for("the merge", lambda: "\nwatchfire_spool_items 0" in c.get(survivor, "/metrics")[1], 60)
        c.wait()
        c.settle()
        check(all(page["repeat"] for page in pager.pages(user)), str(pager.pages(user)))
