# SPDX-License-Identifier: Apache-2.0
"""What users of the latest release may have automated. outcomes.py runs it; "!" marks a command that may fail.

Each person gets at most one alert and one update about it, because rate limits would delay further messages.
Add commands freely. Changing a command so that a new build passes hides a break.
"""
import json
import re

import old_pager
from deployment import WEBHOOK_PORT, WEBHOOK_SECRET
from session import Session

CHANNELS = dict(ada="webhook", bob="exec", cat="webhook", dan="exec", eve="webhook", fay="exec", gus="webhook",
                lee="webhook")
CHECKLIST = "code docs staging alerts logs tls credentials launch board scaling healing".split()


def add_person(s, name):
    s.run(f"user set {name} commander --display {name.title()}")
    contact = s.run(f"contact add {CHANNELS[name]} {name} --user {name}")["contact"]["id"]
    code = re.sub(r"\D", "", s.last_title(name))  # as the release's demo finds it
    s.run(f"contact verify ${name} $code", code=code, **{name: contact})


def configure(s):
    s.run(f"provider create hook webhook --url http://127.0.0.1:{WEBHOOK_PORT}/ --unprobed")
    s.run("provider secret hook", stdin=WEBHOOK_SECRET)
    s.run("provider create script exec --program record")
    s.run("provider secret script", stdin="script-secret")
    for name in "ada", "bob", "cat", "dan":
        add_person(s, name)
    s.run("""
        user set hal responder
        user set ida responder
        user profile ada --zone Europe/Prague
        team create runtime --manager ada --member ada,bob --display Runtime
        schedule create primary --user hal,ida --zone Europe/Prague --every week --since 2024-06-10T09:00
        policy create web --step "ada,bob 2h" --step "cat,dan 2h"
        policy create rota --step "schedule:primary 2h" --step "team:runtime 2h" --repeats 1
        service create web --policy web --team runtime --runbook https://wiki.example.org/web
        service create trial --policy rota --shadow
        service create router --stage development --team runtime
        route create to-trial --service web --match app=trial --to trial
        silence create staging --service web --match env=staging --until 2024-06-20T00:00:00Z --comment "Load test"
        heartbeat create backup --service trial --every 25h --grace 1h
        vital create orders pushed --unit /min --warn-below 100 --bad-below 70 --fresh-for 24h
        site create status https://status.example.org --display "Acme status" --group Shop,API
        maintenance create db --title Upgrade --text Slow --group API --from 2024-06-18T02:00Z --until 2024-06-18T04:00Z
        user set deploy admin --kind service
        alert trigger web "Disk is full" --dedup disk --severity critical --label env=prod --details "3% free"
    """)
    s.variables.update(key=s.run("key create web monitoring")["secret"],
                       token=s.run("token create ci --owner deploy --role admin --expires 10d")["secret"],
                       viewer=s.run("token create board --owner deploy --role viewer --expires 10d")["secret"])


def alerts(s):
    for name in "eve", "fay", "gus":
        add_person(s, name)
    s.run("""
        simulate --service web
        alert escalate ALT-1
        ack ALT-1
        alert show ALT-1
        event -k $key --dedup disk --summary "Disk is still full" --spool spool
        alert trigger web "Staging is slow" --label env=staging --dedup slow
        event -k $key --dedup slow --action resolve --spool spool
        alert trigger web "Trial is slow" --label app=trial
        alert snooze ALT-3 2h
        alert resolve ALT-3
        policy create db --step "eve,fay 2h"
        service create db --policy db
        alert trigger db "Replica lags <5 s> in Zürich" --severity error --source db1 --url https://example.org/db
        alert list
        alert list --open --service db
        contact list eve
        ! alert show ALT-99
        ! alert trigger nowhere Lost
        ! alert trigger web Refused --token $viewer
        ! event -k 00000000000000000000000000000000 --summary Lost --spool spool
    """)


def schedules(s):
    s.run("""
        oncall
        schedule add-layer primary --name nights -u ida --every day --since 2024-06-10T09:00 --hours "sat 22:00-06:00"
        schedule update primary --layer nights -u ida,hal
        oncall override primary ida --from 2024-06-25T08:00Z --until 2024-06-26T08:00Z --reason Dentist
        schedule shifts primary
        schedule remove-layer primary nights
        schedule show primary
        ! oncall check
        ! oncall --for nobody
        ! schedule delete primary
    """)


def incident(s):
    s.run("""
        incident declare "Checkout fails" --severity sev2 --group Shop
        ic quiet INC-1
        incident confirm INC-1
        page gus "Please join" --incident INC-1
        note add INC-1 "Errors began with v42"
        link add INC-1 https://graphs.example.org/1
        task add INC-1 "Roll back" --owner hal
        task done INC-1 1
        vendor set INC-1 Cloud 4711 open
        role offer INC-1 scribe hal
        sitrep post INC-1 --broken Checkout --impact "Some orders" --doing Rollback --who Hal --next-due 2h
        status post INC-1 issue "Orders are failing." --title "Failed orders"
        ! status check "It will be fixed in 10 minutes."
        ! status check "It will be fixed by tomorrow morning."
        incident show INC-1
        sitrep list INC-1
        incident resolve INC-1
        status post INC-1 resolved "Orders work again."
        status list INC-1
        ! postmortem publish INC-1
        postmortem happened INC-1 "A release broke checkout."
        postmortem remedy INC-1 "We add a canary."
        postmortem apology INC-1 "We are sorry."
        action add INC-1 "Add a canary" --owner hal --by 30d
        ! postmortem publish INC-1 --status-site
        postmortem public-happened INC-1 "Orders failed for an hour."
        postmortem public-remedy INC-1 "We test releases on a few orders first."
        postmortem publish --status-site INC-1
        action list
        incident list
    """)


def administration(s):
    s.run("! service advance router production")
    for point in CHECKLIST:
        s.run(f"service check router {point} --evidence https://wiki.example.org/router")
    s.run("! service advance router")
    (s.home / "small.yaml").write_text("teams: [{name: data, members: [hal]}]\nservices: [{name: etl, team: data}]\n")
    (s.home / "wrong.yaml").write_text(json.dumps(dict(
        teams=[dict(name=f"t{i}") for i in range(300)], services=[dict(name="last", policy="missing")])))
    s.run("""
        ! apply small.yaml --dry-run --token $viewer
        apply small.yaml --dry-run
        apply small.yaml --token $token
        ! apply wrong.yaml
        team list
        ! team create data
        ! team create "Not a name"
        ! team list --no-such-flag
        service update etl --display ETL --depends-on db
        service delete etl
        service show web
        policy list
        route list
        silence list
        silence delete staging
        heartbeat pause backup
        vital push orders 80
        maintenance list
        provider disable script
        provider enable script
        key list web
        whoami --token $token
        user remove ida
        user list
        retention set 400
        log verify
    """)
    s.run("! oidc set https://127.0.0.1:7443 --client watchfire --suffix @example.org --token $token", stdin="secret")


def webhooks_and_invitations(s):
    s.run(f"webhook create tickets http://127.0.0.1:{WEBHOOK_PORT}/tickets --event alert.resolved")
    s.run("webhook secret tickets", stdin=WEBHOOK_SECRET)
    (s.home / "admin.yaml").write_text(
        "users: [{name: joe, role: admin}]\ncontacts: [{name: joe, login_email: joe@example.org}]\n")
    s.run("""
        alert note ALT-4 "Restarted the replica"
        alert list --search replica
        stakeholder create leads --email cto@example.org --min-severity sev1
        user invite kim
        user propose kim --contact "sms +15551230100 high"
        ! apply admin.yaml --token $token
    """)
    s.run_for_event("alert resolve ALT-4")


def runbooks_and_integrations(s):
    (s.home / "disk.md").write_text("Free some **space**.\n")
    s.run("""
        runbook create disk --service db --title "Disk is full" --file disk.md
        change db "Deploy v43" --author Hal
        change list --service db
        service rename db database
        runbook show disk
        customer create globex
        holidays create germany --team runtime
        holidays add germany 2024-10-03 --name "Unity Day"
        mailbox create ups imaps://127.0.0.1:7493 --account ups --service trial
        primary-pager create pd pagerduty --service router --wait 5m --url https://127.0.0.1:7443
        settings set --log-level warn
        oncall handoff primary
        validate small.yaml
        ! apply small.yaml --dry-run --exit-code
        apply small.yaml --atomic --keep-manual
        api GetTeam -f name=runtime
    """)


def dry_runs_and_components(s):
    s.run("""
        provider disable hook --dry-run
        ! policy delete web --dry-run
        apply small.yaml --batches --fail-on-unpageable
        stakeholder update leads --no-links --no-internal-postmortems
        incident declare "Search fails" --severity sev3
        ic quiet INC-2
        status post INC-2 issue "Search fails." --major-outage API
        status post INC-2 update "The shop is slow too." --degraded Shop
        status post INC-2 update "Search works again." --operational API
        status show INC-2 2
        task add INC-2 "Rebuild the index"
        task show INC-2 1
        contact show $eve
        cluster retry
        cluster unskip
        ! cluster skip
        ! cluster accept-problem ALT-1
    """)
    s.run("! settings backup-key --import", stdin="not a key")


def private_incidents_and_imports(s):
    old_pager.write_dump(s.home / "dump.jsonl")
    old_pager.write_history(s.home / "history.jsonl")
    s.run("""
        incident declare "The payroll key has leaked" --severity sev3 --private
        ic quiet INC-3
        incident add-member INC-3 hal --team data
        note add INC-3 "It was in a build log" --without-quorum
        incident show INC-3
        incident show INC-3 --token $viewer
        ! note add INC-3 Guess --token $token
        ! incident remove-member INC-3 root
        incident remove-member INC-3 hal
        ! incident announce INC-3
        incident disclose INC-3
        incident declare "A hunch" --severity sev3 --no-announce
        ic quiet INC-4
        incident announce INC-4
        ! incident disclose INC-4
        import apply opsgenie dump.jsonl --dry-run
        import apply opsgenie dump.jsonl
        import apply opsgenie dump.jsonl --overwrite all
        import replay dump.jsonl history.jsonl
        api ListImportRecords
        api ListGoLiveChecks -f service=search
        simulate --service database
        service create reports --policy rota --shadow --never-urgent
        route create slow --service trial --match tags=report --to reports --wait-before-paging 1h --use-target-routes
        heartbeat create export --service trial --every 25h --use-routes --summary Late --severity error --tag report
        schedule create summer --user hal --zone UTC --every week --since 2024-06-10T09:00
        schedule add-layer summer --name july -u hal --every day --since 2024-06-10T09:00 --layer-end 2024-08-01T12:00Z
        schedule update summer --layer july --layer-start 2024-07-01T12:00Z
        provider create smtp email --url smtp://127.0.0.1:7425 --sender pager@example.org --unprobed
        site update status --mail-fallback smtp
        probe create https://127.0.0.1:7443 --name shop --service trial --authenticated --down-after 1h
        probe update shop --proxy http://127.0.0.1:3128
    """)
    s.run("probe credentials shop --proxy-username watchfire --proxy-password-file -", stdin="secret")


def rotations_and_merges(s):
    s.run("""
        service update reports --fixed-responder runtime
        ! service update web --never-urgent --dry-run
        schedule create pair --user hal,kim --zone UTC --every week --since 2024-06-10T09:00
        schedule advance pair --dry-run
        schedule advance pair
        probe update shop --down-after none
        settings set --no-provisional-logins
        settings set --provisional-logins
        incident declare "Logins fail" --severity sev3 --no-announce
        ic quiet INC-5
        incident confirm INC-5 --without-quorum
        incident update INC-5 --severity sev2 --without-quorum
        role take INC-5 scribe --without-quorum
        api PreviewMerge -f incidentId=INC-5 -f into=INC-1
        incident merge INC-5 INC-1
        report review --start 2024-05-06T00:00Z --until 2024-05-13T00:00Z --timezone UTC
    """)


def moved_alert(s):
    """Runs early, because self-monitoring later opens alerts at varying times, which take numbers."""
    add_person(s, "lee")
    s.run("""
        policy create queue --step "lee 2h"
        service create queue --policy queue
    """)
    s.variables["alert"] = s.run('alert trigger trial "The queue is long" --severity critical')["alert"]["id"]
    s.run("""
        ! alert move ALT-99 web
        ! alert move ALT-1 trial
        alert move $alert queue
        alert snooze $alert 'tomorrow 9am'
    """)


def addresses_and_outage_times(s):
    s.run("""
        cluster set-second-address fra-1 127.0.0.2:7411
        provider update script --summary-only
        settings set --incident-call-url https://meet.example.org/incidents
        incident declare "Uploads fail" --severity sev3 --group API
        ic quiet INC-6
        status post INC-6 issue "Uploads fail." --start 2024-06-14T09:00Z
        incident resolve INC-6
        status post INC-6 resolved "Uploads work again." --end 2024-06-14T10:00Z
        status edit INC-6 2 --start 2024-06-14T08:00Z
        status list INC-6
    """)


def maintenance_and_follow_ups(s: Session) -> None:
    s.run("""
        maintenance create reindex --service reports --include-open --from 2024-06-19T02:00Z --until 2024-06-19T04:00Z
        maintenance extend reindex --by 30m
        ! maintenance end reindex
        maintenance cancel reindex
        service update database --inhibit-equal env
        service dependencies database
        ! alert hold --behind ALT-99
        alert release --behind ALT-1
        schedule rename pair couple
        schedule create weekdays --user hal,kim --zone UTC --every day --since 2024-06-10T09:00 --skip-days sat,sun
        tracker create shop github https://127.0.0.1:7443 example/shop --team data
        tracker disable shop
        tracker update shop --label postmortem
        task add INC-6 "Test large uploads" --owner hal
        action from-tasks INC-6 --by 30d
        postmortem history INC-1
        tracker delete shop
        user profile hal --auditor
        ! user set ida viewer
        user set ida responder --returning
        ! user reactivate hal
        scim show
    """)


def operate(s):
    """Runs after configure(), on the same server or after its upgrade."""
    for part in (alerts, moved_alert, schedules, incident, administration, webhooks_and_invitations,
                 runbooks_and_integrations, dry_runs_and_components, private_incidents_and_imports,
                 rotations_and_merges, addresses_and_outage_times, maintenance_and_follow_ups):
        part(s)
