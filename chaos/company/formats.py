# SPDX-License-Identifier: Apache-2.0
"""The requests with which each monitoring tool triggers and resolves an alert."""
import base64
import datetime
import json
import pathlib
import subprocess
from typing import Any

from harness.providers import SNS

SNS_CERTIFICATE = "/SimpleNotificationService-0a1b.pem"


def bodies(marker: str, firing: bool) -> dict[str, Any]:
    def state(bad: Any, good: Any) -> Any:
        return bad if firing else good

    ends = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=state(3600, -1))
    labels, issue = dict(alertname=marker, severity="critical"), dict(title=marker, level="fatal")
    group = dict(alerts=[dict(status=state("firing", "resolved"), fingerprint=marker, labels=labels)])
    return {
        "events-v2": dict(event_action=state("trigger", "resolve"), dedup_key=marker, payload=dict(summary=marker)),
        "opsgenie-api": state(dict(message=marker, alias=marker, priority="P1"), {}),
        "prometheus": [dict(labels=labels, endsAt=ends.isoformat())],
        "alertmanager": group,
        "grafana": group,
        "json": dict(summary=marker, status=state("firing", "resolved")),
        "sns": dict(AlarmName=marker, AlarmArn="arn:" + marker, NewStateValue=state("ALARM", "OK")),
        "azure-monitor": dict(schemaId="azureMonitorCommonAlertSchema", data=dict(essentials=dict(
            alertId=marker, alertRule=marker, severity="Sev0", monitorCondition=state("Fired", "Resolved")))),
        "checkmk": dict(type=state("PROBLEM", "RECOVERY"), host=marker, state=state("DOWN", "UP")),
        "datadog": dict(cycle=marker, transition=state("Triggered", "Recovered"), priority="P1", title=marker),
        "gatus": dict(status=state("TRIGGERED", "RESOLVED"), severity="critical", name=marker),
        "google-cloud": dict(incident=dict(incident_id=marker, state=state("open", "closed"), severity="Critical",
                                           summary=marker, policy_name=marker)),
        "netdata": dict(host="db1", chart="disk", name=marker, status=state("CRITICAL", "CLEAR"), value_string="99%"),
        "new-relic": dict(id=marker, state=state("ACTIVATED", "CLOSED"), priority="CRITICAL", title=marker),
        "sentry": state(dict(action="triggered", data=dict(event=dict(issue, issue_id=marker))),
                        dict(action="resolved", data=dict(issue=dict(issue, id=marker)))),
        "uptime-kuma": dict(heartbeat=dict(status=state(0, 1)), msg=marker, monitor=dict(id=1, name=marker)),
        "zabbix": dict(id=marker, value=state("1", "0"), update="0", acknowledged="No", severity="5", name=marker,
                       host="db1")}


NAMES = list(bodies("", True))


def key_of(service: str) -> str:
    return service.encode().hex().ljust(32, "f")


class Formats:
    def __init__(self, folder: str) -> None:
        self.sns_key = pathlib.Path(folder, "sns.key")
        self.sns_certificate = subprocess.check_output(
            [*"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=sns -keyout".split(), str(self.sns_key)],
            stderr=subprocess.DEVNULL)

    def signed(self, alarm: Any) -> dict[str, str]:
        fields = dict(Message=json.dumps(alarm), MessageId="1", Timestamp="2026", TopicArn="arn:a", Type="Notification")
        signature = subprocess.check_output(["openssl", "dgst", "-sha256", "-sign", self.sns_key],
                                            input="".join(f"{k}\n{v}\n" for k, v in fields.items()).encode())
        return dict(fields, SignatureVersion="2", SigningCertURL=f"https://{SNS}{SNS_CERTIFICATE}",
                    Signature=base64.b64encode(signature).decode())

    def request(self, name: str, service: str, marker: str, firing: bool) -> tuple[str, str, dict[str, str]]:
        """Returns the path, the body and the headers."""
        key, body = key_of(service), bodies(marker, firing)[name]
        if name == "events-v2":
            return "/v2/enqueue", json.dumps(dict(body, routing_key=key)), {}
        if name == "opsgenie-api":
            path = "/v2/alerts" if firing else f"/v2/alerts/{marker}/close?identifierType=alias"
            return path, json.dumps(body), {"Authorization": "GenieKey " + key}
        if name == "prometheus":
            return "/api/v2/alerts", json.dumps(body), {"Authorization": "Bearer " + key}
        return f"/hooks/{name}/{key}", json.dumps(self.signed(body) if name == "sns" else body), {}
