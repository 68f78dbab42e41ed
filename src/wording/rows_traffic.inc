// SPDX-License-Identifier: Apache-2.0
HEADING("Real traffic")
PROBLEM(DELETED_KEY_REFUSED, SERVICES, CRITICAL, URGENT, "runbooks/deleted-key",
    "A sender still uses an integration key that was deleted. It is urgent only once for each key",
    "give the sender a new key, or turn it off")
PROBLEM(HEARTBEAT_REFUSED, SERVICES, WARNING, LOW, "runbooks/refused-traffic",
    "A job still pings a heartbeat that was deleted, or moved to another service",
    "remove the ping from the job, create the heartbeat again, or use a key of its service")
PROBLEM(OLD_HOSTNAME_IN_USE, PUBLIC_URL, WARNING, LOW, "runbooks/refused-traffic",
    "Senders still use an earlier public hostname. It becomes urgent shortly before that certificate expires",
    "change the senders' URLs")
PROBLEM(OLD_CA_IN_USE, CERTIFICATES, WARNING, LOW, "runbooks/refused-traffic",
    "TLS handshakes fail over a certificate, within a week after a CA was dropped",
    "give senders the output of `watchfire ca show -q`, and issue their certificates again")
PROBLEM(HOTLINE_REFUSED, PROVIDERS, WARNING, LOW, "runbooks/refused-traffic",
    "Calls to a hotline that used to work have a wrong signature",
    "check its provider's secret and the number's webhook URL, then call the number")
PROBLEM(HOTLINE_WRONG_URL, PROVIDERS, CRITICAL, URGENT, "runbooks/refused-traffic",
    "Twilio signs a hotline's calls for another URL than the public URL",
    "make the number's webhook URL start with the public URL, then call the number")
PROBLEM(PRIMARY_WEBHOOK_REFUSED, SERVICES, WARNING, LOW, "runbooks/refused-traffic",
    "A primary pager's webhooks used to work, and now have a wrong signature or secret",
    "store the webhook's current secret, and send a test event")
PROBLEM(PRIMARY_SILENT, SERVICES, WARNING, LOW, "runbooks/refused-traffic",
    "Watchfire took over an alert for lack of a webhook, and no webhook has arrived since",
    "check that the vendor receives the alerts, and that its webhook is enabled")
PROBLEM(MAILBOX_SENDER_REFUSED, SERVICES, WARNING, LOW, "runbooks/refused-traffic",
    "A mailbox that has had alerts now gets emails only from senders that it does not allow",
    "read its newest emails, and allow their sender if it is yours")
PROBLEM(CHAT_CHANNEL_FAILING, PROVIDERS, WARNING, LOW, "runbooks/refused-traffic",
    "One chat channel refuses posts, although its provider works",
    "unarchive the channel, invite the bot, or choose another channel")
PROBLEM(PROBE_NOT_RUNNING, SERVICES, WARNING, LOW, "runbooks/probe-not-running",
    "No region checks a probe's target",
    "correct the probe, or pause it")
