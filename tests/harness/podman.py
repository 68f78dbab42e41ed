# SPDX-License-Identifier: Apache-2.0
"""Debian's Podman with runc, inside real_tools.isolate(). It has no registry to pull from."""
import contextlib
import glob
import os

from harness.deployment import attempt, run
from harness.real_tools import wait_until, write

# crun 1.8 does not run on hybrid cgroups.
ENGINE = """[containers]
log_driver = "k8s-file"
init_path = "/usr/bin/catatonit"
{containers}
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
exit_command_delay = 1
pull_policy = "never"
{engine}
"""
REGISTRIES = """unqualified-search-registries = []
[[registry]]
location = "docker.io"
blocked = true
"""


def cgroups():
    return {path for root in ("", "*/")
            for path in glob.glob(f"/sys/fs/cgroup/{root}libpod_parent/**/", recursive=True)}


@contextlib.contextmanager
def configured_podman(home, containers="", engine=""):
    """The last two arguments are lines for those sections of containers.conf. Removes all containers at the end."""
    # vfs copies the image for each container, but also works where the test itself runs in a container.
    driver = "overlay" if run("stat", "-f", "-c", "%T", home).strip() in ("ext2/ext3", "xfs") else "vfs"
    write("/etc/containers/containers.conf", ENGINE.format(containers=containers, engine=engine))
    write("/etc/containers/registries.conf", REGISTRIES)
    write("/etc/containers/storage.conf",
          f'[storage]\ndriver = "{driver}"\nrunroot = "/run/containers"\ngraphroot = "{home}/storage"\n')
    before = cgroups()
    try:
        yield
    except SystemExit as failure:
        print(failure)  # a failure of the clean-up would replace it
        raise
    finally:
        for container in run("podman", "ps", "--all", "--quiet").split():
            print(attempt("podman", "logs", "--tail=20", container).stderr)
            attempt("podman", "rm", "--force", "--time=0", container)
        wait_until("Podman's cgroups to be empty", lambda: attempt("pgrep", "-x", "conmon|podman").returncode == 1)
        attempt("umount", f"{home}/storage/overlay")
        for path in sorted(cgroups() - before, reverse=True):
            with contextlib.suppress(OSError):
                os.rmdir(path)
