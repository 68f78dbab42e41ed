// SPDX-License-Identifier: Apache-2.0
#include "wording/self_alerts.h"

#include <string.h>

#define RUNBOOK(name) WF_RUNBOOKS name ".md"

#define SELF .kind = WF__ALERT_KIND__SELF_MONITORING
// clang-format off
#define TITLES(...) .titles = (const struct wf_phrase[]){__VA_ARGS__, {0}}
// clang-format on
#define UNDELIVERED " could not be delivered ({detail})"

// tests/lint/runbooks.py checks that every alert has a row.
static const struct wf_self_alert alerts[] = {
    {"access/doubted", RUNBOOK("stolen-credentials"), SELF},
    {"access/orphans", RUNBOOK("suspended-contacts"), SELF,
     "Contact methods or providers are suspended, because the credential that created them was "
     "revoked. Pages still arrive, but cannot be acknowledged"},
    {"acme/", RUNBOOK("certificate-expiry"), SELF},
    {"apart/", RUNBOOK("split-brain"), SELF,
     "Possible split brain: node * may be running as a separate cluster. Compare the nodes before "
     "you stop any"},
    {"backup/", RUNBOOK("backup-failure"), SELF, "Backups of node * are failing: check its log"},
    {"certificate/", RUNBOOK("certificate-expiry"), SELF},
    {"clock/", RUNBOOK("clock-skew"), SELF},
    {"crash/", RUNBOOK("crashes"), SELF},
    {"deleted/", RUNBOOK("deleted-key"), SELF,
     TITLES({NULL, "A sender still uses the integration key {text} of the deleted service "
                   "{other_id}. Its alerts are rejected and page nobody"})},
    {"deserted/", RUNBOOK("undeliverable"), SELF,
     TITLES({NULL, "{other_id} of {id:service} is urgent and reaches nobody. Check its escalation "
                   "policy and who is on call"})},
    {"digest/", RUNBOOK("damaged-disk"), SELF,
     "The state of node * differs from that of the other nodes: check its log"},
    {"disk/", RUNBOOK("disk-full"), SELF,
     "Node * is low on disk space: free some in its data directory"},
    {"disks", RUNBOOK("disk-full"), SELF,
     "Watchfire refuses writes, because too few voters have free disk space"},
    {"full/", RUNBOOK("alert-flood"), SELF,
     "Service * is full: it has too many open alerts, so new alerts are rejected and page nobody. "
     "Resolve some alerts",
     TITLES({NULL, "Service {id:service} is full: it has too many open alerts, so new alerts are "
                   "rejected and page nobody. Resolve some alerts"})},
    {"network/", RUNBOOK("network"), SELF},
    {"node/", RUNBOOK("node-down"), SELF},
    {"outbound/", RUNBOOK("failed-updates"), SELF,
     TITLES({"primary_pager/$", "A request to primary pager {1:primary_pager}" UNDELIVERED},
            {"webhook/$", "An update for webhook {1:webhook}" UNDELIVERED},
            {"stakeholder/$", "An update for stakeholder {1:stakeholder}" UNDELIVERED})},
    {"path/", RUNBOOK("broken-path"), SELF},
    {"provider/", RUNBOOK("undeliverable"), .kind = WF__ALERT_KIND__UNSPECIFIED,
     TITLES({NULL, "The test of provider {id:provider}: nobody on call in {other_id:schedule} has "
                   "a contact method on its channel"},
            {NULL, "The test of provider {id:provider}: {detail}"})},
    {"region/", RUNBOOK("node-down"), .kind = WF__ALERT_KIND__REGION_LOST,
     TITLES({NULL, "{?number=1}Watchfire has lost the region {id}: {detail} is down"},
            {NULL, "Watchfire has lost the region {id}: {detail} are down"})},
    {"site/", RUNBOOK("status-page"), SELF,
     TITLES({"mail", "Email to status page subscribers fails (provider {other_id:provider})"})},
    {"skipped/", RUNBOOK("parked-node"), SELF},
    {"spent/", RUNBOOK("alert-flood"), SELF,
     TITLES({NULL, "The integration {id:integration} of service {other_id:service} has exceeded "
                   "its daily quota, so its alerts page nobody. Create a new key"})},
    {"spool/", RUNBOOK("refused-spool"), SELF,
     TITLES(
         {"refused/*", "Spooled alerts are refused ({other_id}), and page nobody: see the event "
                       "log<. The first: {text}>"},
         {NULL, "Spooled answers are refused ({other_id}), and stop nothing: see the event log"})},
    {"still/", RUNBOOK("node-down"), SELF, "Node * is stalled: check its disk and its log"},
    {"vantage/", RUNBOOK("network"), SELF,
     "Region * is vantage-impaired: it cannot reach its canaries or most targets, so its probe "
     "results are ignored"},
};

const struct wf_self_alert *wf_self_alert_find(const char *key)
{
    for (size_t i = 0; i < sizeof alerts / sizeof *alerts; i++)
        if (strncmp(key, alerts[i].prefix, strlen(alerts[i].prefix)) == 0)
            return &alerts[i];
    return NULL;
}

const char *wf_self_alert_runbook(const char *key)
{
    const struct wf_self_alert *alert = wf_self_alert_find(key);

    return alert ? alert->runbook : "";
}

const char *wf_self_alert_summary(struct wf_arena *a, const char *key, const char *fallback)
{
    const struct wf_self_alert *alert = wf_self_alert_find(key);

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
