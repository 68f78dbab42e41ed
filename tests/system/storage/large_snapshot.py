#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The snapshot of a large state is compressed. It brings a lagging member up to date, and rebuilds a lost state."""
import contextlib
import pathlib
import shutil
from concurrent.futures import ThreadPoolExecutor

from harness.lib import Cli, PlantedCluster, check, flag, rpc, step, wait_for, watchfire

COMPRESSED_ABOVE, SKIPPABLE_FRAME = 256 << 20, bytes.fromhex("502a4d18")


def files(node: watchfire.Node) -> list[pathlib.Path]:
    return list(pathlib.Path(node.data, "images").iterdir())


def has_only_a_compressed_snapshot(node: watchfire.Node) -> bool:
    try:
        snapshot, = files(node)
        with snapshot.open("rb") as file:
            return snapshot.suffix == ".image" and file.read(4) == SKIPPABLE_FRAME
    except (ValueError, FileNotFoundError):
        return False


def add_long_note(number: int) -> None:
    with contextlib.suppress(rpc.Error):  # a busy machine may elect another leader
        leader.client.call(watchfire.ADD_NOTE, c.note(f"{number} " + "All work and no play. " * 370), 60)


def catches_up(node: watchfire.Node) -> None:
    c.wait(240)
    c.settle(240)
    check(c.verify(node)[0], "the event chain is broken")
    wait_for("one compressed snapshot", lambda: has_only_a_compressed_snapshot(node), 120)


with PlantedCluster() as c:
    c.start()
    leader = c.leader()
    lagging, follower = (node for node in c.nodes if node is not leader)
    lagging.stop()

    step("the state grows beyond the size from which snapshots are compressed")
    state = pathlib.Path(leader.data, "state/state.db")
    with ThreadPoolExecutor(16) as pool:
        while state.stat().st_size <= COMPRESSED_ABOVE:
            list(pool.map(add_long_note, range(500)))
    for node in leader, follower, leader:  # the leader's first compressed snapshot is not kept as a spare
        wait_for("a snapshot", lambda node=node: Cli(c)("cluster", "snapshot", "--node", node.address)[0] == 0, 240, 1)
    wait_for("one compressed snapshot", lambda: has_only_a_compressed_snapshot(leader), 60)
    check(files(leader)[0].stat().st_size < COMPRESSED_ABOVE / 10, "the snapshot is large")

    step("a lagging member declines it without room for its content, and takes it once there is room")
    flag(lagging, "tight").touch()
    c.start_node(lagging)
    wait_for("its refusal", lambda: "cannot receive a snapshot" in pathlib.Path(lagging.log).read_text(), 120)
    check(lagging.process.alive(), lagging.process.tail())
    flag(lagging, "tight").unlink()
    catches_up(lagging)

    step("a member that has lost its state rebuilds it")
    lagging.stop()
    check(c.run("verify", "--config", lagging.config)[0] == 0, "verify refuses the snapshot")
    shutil.rmtree(lagging.data + "/state")
    c.start_node(lagging)
    catches_up(lagging)
print("ok")
