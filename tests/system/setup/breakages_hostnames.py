#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The public hostname is changed or mistyped, and the operator is told once. See ../breakages.py."""
from harness.lib import check
from harness.breakages import breakage, low, main
from harness.pebble import NAME

TYPO, NEW_NAME = "pgae.watchfire.test", "oncall.watchfire.test"


def start_with_sender(site):
    """The sender uses the first public hostname throughout, and all of its alerts must be accepted."""
    site.start(public=True)
    site.responder()
    site.traffic = lambda: check(
        site.pebble.ask("/v2/enqueue", site.event(), address=(site.admin.public_ip, 443)).status == 202,
        f"an alert to {NAME} was not accepted")
    site.settle()


@breakage(low(TYPO))
def mistyped_url(site):
    start_with_sender(site)
    site.wf(f"settings set --public-url https://{TYPO} -y")
    yield
    site.wf("settings set --public-url none -y")


@breakage(low(TYPO))
def mistyped_domain(site):
    start_with_sender(site)
    site.wf(f"settings set --domain {TYPO} -y")
    yield
    site.wf(f"settings set --domain {NAME} -y")


@breakage(low(NAME))
def hostname_changed(site):
    start_with_sender(site)
    site.publish(NEW_NAME)
    site.wf(f"settings set --domain {NEW_NAME} -y")
    site.wait("the new hostname",
              lambda: site.pebble.ask("/healthz", name=NEW_NAME, address=(site.admin.public_ip, 443)).status == 200)
    yield
    site.traffic = lambda: None


main()
