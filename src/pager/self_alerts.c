// SPDX-License-Identifier: Apache-2.0
#include "pager/self_alerts.h"

#include <string.h>

#define RUNBOOK(name) WF_RUNBOOKS name ".md"

// tests/lint/runbooks.py checks that every alert has a row. The state machine stores these texts.
static const struct self_alert {
    const char *prefix, *runbook;
    const char *summary; // * stands for the rest of the key
} alerts[] = {
    {"access/doubted", RUNBOOK("stolen-credentials"), NULL},
    {"access/orphans", RUNBOOK("suspended-contacts"),
     "Contact methods or providers are suspended, because the credential that created them was "
     "revoked. Pages still arrive, but cannot be acknowledged"},
    {"acme/", RUNBOOK("certificate-expiry"), NULL},
    {"apart/", RUNBOOK("split-brain"),
     "Possible split brain: node * may be running as a separate cluster. Compare the nodes before "
     "you stop any"},
    {"backup/", RUNBOOK("backup-failure"), "Backups of node * are failing: check its log"},
    {"certificate/", RUNBOOK("certificate-expiry"), NULL},
    {"clock/", RUNBOOK("clock-skew"), NULL},
    {"crash/", RUNBOOK("crashes"), NULL},
    {"deleted/", RUNBOOK("deleted-key"), NULL},
    {"deserted/", RUNBOOK("undeliverable"), NULL},
    {"digest/", RUNBOOK("damaged-disk"),
     "The state of node * differs from that of the other nodes: check its log"},
    {"disk/", RUNBOOK("disk-full"), "Node * is low on disk space: free some in its data directory"},
    {"disks", RUNBOOK("disk-full"),
     "Watchfire refuses writes, because too few voters have free disk space"},
    {"full/", RUNBOOK("alert-flood"),
     "Service * is full: it has too many open alerts, so new alerts are rejected and page nobody. "
     "Resolve some alerts"},
    {"network/", RUNBOOK("network"), NULL},
    {"node/", RUNBOOK("node-down"), NULL},
    {"outbound/", RUNBOOK("failed-updates"), NULL},
    {"path/", RUNBOOK("broken-path"), NULL},
    {"provider/", RUNBOOK("undeliverable"), NULL},
    {"region/", RUNBOOK("node-down"), NULL},
    {"site/", RUNBOOK("status-page"), NULL},
    {"skipped/", RUNBOOK("parked-node"), NULL},
    {"spent/", RUNBOOK("alert-flood"), NULL},
    {"spool/", RUNBOOK("refused-spool"), NULL},
    {"still/", RUNBOOK("node-down"), "Node * is stalled: check its disk and its log"},
    {"vantage/", RUNBOOK("network"),
     "Region * is vantage-impaired: it cannot reach its canaries or most targets, so its probe "
     "results are ignored"},
};

static const struct self_alert *find(const char *key)
{
    for (size_t i = 0; i < sizeof alerts / sizeof *alerts; i++)
        if (strncmp(key, alerts[i].prefix, strlen(alerts[i].prefix)) == 0)
            return &alerts[i];
    return NULL;
}

const char *wf_self_alert_runbook(const char *key)
{
    const struct self_alert *alert = find(key);

    return alert ? alert->runbook : "";
}

const char *wf_self_alert_summary(struct wf_arena *a, const char *key, const char *fallback)
{
    const struct self_alert *alert = find(key);

    if (!alert || !alert->summary)
        return fallback;
    const char *star = strchr(alert->summary, '*');
    return star ? wf_arena_printf(a, "%.*s%s%s", (int)(star - alert->summary), alert->summary,
                                  key + strlen(alert->prefix), star + 1)
                : alert->summary;
}

const char *wf_distress_runbook(const char *text)
{
    static const char *const causes[][2] = {
        {" quorum", RUNBOOK("lost-quorum")}, {" crash", RUNBOOK("parked-node")},
        {" disk", RUNBOOK("disk-full")},     {" revoked", RUNBOOK("refused-spool")},
        {" leader", RUNBOOK("node-down")},
    };
    const char *cause = text + strcspn(text, ":"); // follows the node's name

    for (size_t i = 0; i < sizeof causes / sizeof *causes; i++)
        if (strstr(cause, causes[i][0]))
            return causes[i][1];
    return RUNBOOK("README");
}
