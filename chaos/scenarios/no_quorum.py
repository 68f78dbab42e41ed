# SPDX-License-Identifier: Apache-2.0
"""A short form of `compare.sh --scenarios no-quorum`, with the clients and checks of every run."""
from registry import scenario

LATE_S = 6  # in the place of 30


def hurry(w):
    for node in w.nodes:
        with open(node.config, "a") as config:
            config.write("pager: {last_gasp_seconds: %d}\n" % LATE_S)


@scenario("no-quorum", rows=[46], prepare=hurry)
def no_quorum(w):
    """Three of five regions are dark, and alerts come to all five."""
    import night  # gRPC must not be loaded before the fork
    side = night.Watchfire(w)
    figures = night.night(w, side, LATE_S / 30)
    w.figure(" ".join("%s=%s" % pair for pair in figures.items()))
    w.expect(not night.broken(figures), "promises are broken: %s" % night.broken(figures))
    marks = {page["title"].partition("]")[0] for page in side.phones.pages()}
    w.expect(sum("[no quorum, region " + region.name in marks for region in w.regions) >= 3, "the marks are %s" % marks)
