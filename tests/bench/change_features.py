# SPDX-License-Identifier: Apache-2.0
"""Configuration changes and imports, for features.py. Each sequence restores what it has changed."""
import contextlib

from harness import kuma

MONITORS, SUBSCRIBERS = 20, 500  # that a usual company imports

# For the format, see Bench.run().
DRY_RUNS = [
    ("cli provider update --dry-run", "cli", "provider update hook --priority 7 --dry-run"),
    ("cli provider delete --dry-run", "cli", "provider delete people --dry-run"),
    ("cli settings set --dry-run", "cli", "settings set --log-level warn --dry-run"),
    ("cli user remove --dry-run", "cli", "user remove user-11 --successor user-12 --dry-run"),
]
HOLIDAYS = [
    ("cli holidays create", "cli", "holidays create bench --team team-7"),
    ("cli holidays add", "cli", "holidays add bench 12-25 --name Christmas"),
    ("cli holidays delete", "cli", "holidays delete bench --yes"),
]
SCHEDULE_EDITS = [
    ("cli schedule update --now", "cli", "schedule update primary-9 --turn 2 --now --yes"),
    ("cli schedule update", "cli", "schedule update primary-9 --turn 3 --yes"),
    (None, "cli", "schedule update primary-9 --turn 1 --now --yes"),
]
OFFBOARDING = [
    ("cli user offboarded", "cli", "user offboarded"),  # without it, there is no undo either
    ("cli user remove", "cli", "user remove user-11 --successor user-12 --yes"),
    ("cli user restore --dry-run", "cli", "user restore user-11 --dry-run"),
    ("cli user restore", "cli", "user restore user-11 --yes"),
]
UNDO_IN_THE_CONSOLE = [
    (None, "cli", "user offboarded"),
    (None, "cli", "user remove user-11 --successor user-12 --yes"),
    (None, "order", "load", "/people"),
    ("console preview an offboarding's undo", "order", "press", "^Undo the offboarding"),
    ("console undo an offboarding", "order", "press", "^Undo offboarding"),
]
DASHBOARD = [
    (None, "leave"),
    (None, "cli", "service update app-7-0 --runbook {link}"),
    ("screen /, after a configuration change", "order", "visit", "/"),
]
KUMA = [
    ("cli import uptime-kuma --dry-run", "cli", "import uptime-kuma {kuma} --policy team-7 --overwrite all --dry-run"),
    ("cli import uptime-kuma", "cli", "import uptime-kuma {kuma} --policy team-7 --overwrite all --yes"),
    ("cli report go-live", "cli", "report go-live"),
    (None, "leave"),
    ("screen /settings/go-live, after an import", "order", "visit", "/settings/go-live"),
    (None, "leave"),
    ("cli service live", "cli", "service live kuma-monitors --yes"),
]
SUBSCRIBER_IMPORT = [
    ("cli subscriber import --dry-run", "cli", "subscriber import {subscribers} --dry-run"),
    ("cli subscriber import", "cli", "subscriber import {subscribers} --yes"),
    ("cli subscriber list", "cli", "subscriber list"),
    (None, "leave"),
    ("screen /status-page, with subscribers", "order", "visit", "/status-page"),
]


@contextlib.contextmanager
def kuma_database(bench):
    """One group of paused monitors, which becomes the service "kuma-monitors".

    An import brings back what an earlier round has deleted only with --overwrite."""
    server, path = bench.server, bench.server.folder / "kuma.db"
    names = [f"kuma-{i}" for i in range(MONITORS * server.scale)]
    path.unlink(missing_ok=True)
    with contextlib.closing(kuma.create(path, 2)) as db:
        db.execute("PRAGMA synchronous = OFF")
        db.execute("INSERT INTO setting(key, value) VALUES('jwtSecret', ?)", [bench.fill("{unique}")])
        db.execute("INSERT INTO monitor(id, name, type) VALUES(1, 'kuma', 'group')")
        db.executemany("INSERT INTO monitor(name, type, parent, active, url) VALUES(?, 'http', 1, 0, ?)",
                       [(name, f"{server.pager.url}/{name}") for name in names])
    with bench.using(kuma=path):
        try:
            yield
        finally:
            with contextlib.suppress(OSError):  # nothing may have been imported
                for name in names:
                    server.pager.call("ProbeService/DeleteProbe", name=name)
                server.pager.call("ServiceService/DeleteService", name="kuma-monitors")
                server.pager.call("MigrationService/DeleteImportSummary", source="uptime-kuma")


@contextlib.contextmanager
def status_page(bench):
    """Its email provider is never used: an import sends nothing."""
    server, path = bench.server, bench.server.folder / "subscribers.csv"
    path.write_text("Email\n" + "".join(f"customer-{i}@example.org\n" for i in range(SUBSCRIBERS * server.scale)))
    server.cli("provider", "create", "mail", "email", "--url", server.pager.url.replace("http", "smtp"),
               "--sender", "status@example.org", "--unprobed", "--yes")
    server.cli("site", "create", "status", "https://status.example.org", "--group", "API,Web", "--mail", "mail")
    with bench.using(subscribers=path):
        try:
            yield
        finally:
            server.cli("site", "delete", "status", "--yes")
            server.cli("provider", "delete", "mail", "--yes")


def measure(bench):
    for steps in DRY_RUNS, HOLIDAYS, SCHEDULE_EDITS, OFFBOARDING, UNDO_IN_THE_CONSOLE, DASHBOARD:
        bench.run(steps)
    bench.run(KUMA, kuma_database)
    bench.run(SUBSCRIBER_IMPORT, status_page)
