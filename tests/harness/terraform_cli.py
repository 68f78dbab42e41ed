# SPDX-License-Identifier: Apache-2.0
"""Runs OpenTofu or Terraform. Their only source of providers is a local mirror with the provider of this build."""
import json
import subprocess
import sys
from pathlib import Path

from harness.lib import check, procs, watchfire
from harness.deployment import conda_tool, run

PACKAGES = {"tofu": "opentofu=1.11.5", "terraform": "terraform=1.15.5"}
SOURCE, PROVIDER = "watchfire.internal/watchfire/watchfire", "terraform-provider-watchfire"
REQUIREMENTS = {"terraform": {"required_providers": {"watchfire": {"source": SOURCE}}}}


def tools() -> list[str]:
    """Those named on the command line, or both."""
    return sys.argv[1:] or list(PACKAGES)


def make_mirror(folder: Path) -> Path:
    binary = Path(watchfire.binary(PROVIDER)).resolve()
    version, architecture = run(binary, "--version").split()[1], run("dpkg", "--print-architecture").strip()
    package = folder / SOURCE / version / f"linux_{architecture}"
    package.mkdir(parents=True)
    # Every command hashes the package, and a binary with debug information is large.
    run("strip", "--strip-debug", "-o", package / f"{PROVIDER}_v{version}", binary)
    return folder


class Workspace:
    def __init__(self, tool: str, cluster: watchfire.Cluster | None, mirror: Path | None = None) -> None:
        home = Path(procs.directory("wf-terraform-"))
        self.binary, self.folder = conda_tool(tool, PACKAGES[tool]), home / "module"
        self.folder.mkdir()
        mirror = mirror or make_mirror(home / "mirror")
        (home / "cli.tfrc").write_text('provider_installation {\n filesystem_mirror { path = "%s" }\n}\n' % mirror)
        self.env = dict(PATH="/usr/bin:/bin", HOME=str(home), TF_CLI_CONFIG_FILE=str(home / "cli.tfrc"), TF_INPUT="0",
                        CHECKPOINT_DISABLE="1", TF_IN_AUTOMATION="1", WATCHFIRE_CONFIG="/dev/null")
        if cluster:
            self.env.update(WATCHFIRE_ENDPOINTS=",".join(node.address for node in cluster.nodes),
                            WATCHFIRE_CA=cluster.ca, WATCHFIRE_CERT=cluster.admin[0], WATCHFIRE_KEY=cluster.admin[1])

    def init(self) -> "Workspace":
        self.write(REQUIREMENTS, "versions")
        self.run("init")
        return self

    def write(self, config: str | dict, name: str = "main") -> None:
        """Takes HCL, or a dictionary in Terraform's JSON syntax."""
        if isinstance(config, str):
            (self.folder / f"{name}.tf").write_text(config)
        else:
            (self.folder / f"{name}.tf.json").write_text(json.dumps(config, indent=1))

    def start(self, *args: str) -> subprocess.Popen:
        return subprocess.Popen([self.binary, *args, "-no-color"], cwd=self.folder, env=self.env, text=True,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def run(self, *args: str, code: int = 0) -> str:
        process = self.start(*args)
        output = process.communicate()[0]
        check(process.returncode == code, f"{args} exited with {process.returncode}, not {code}:\n{output[-6000:]}")
        return output

    def apply(self, *args: str) -> str:
        return self.run("apply", "-auto-approve", *args)

    def check_empty_plan(self) -> None:
        self.run("plan", "-detailed-exitcode")

    def state(self) -> dict:
        return json.loads((self.folder / "terraform.tfstate").read_text())

    def resources(self) -> dict[str, dict]:
        """The attributes of each resource's first instance, by address."""
        return {f"{r['type']}.{r['name']}": r["instances"][0]["attributes"]
                for r in self.state()["resources"] if r["mode"] == "managed"}

    def output(self, name: str) -> object:
        return self.state()["outputs"][name]["value"]


def check_says(output: str, *phrases: str) -> None:
    for phrase in phrases:
        check(phrase in " ".join(output.split()), f"{phrase!r} is missing from:\n{output[-6000:]}")
