// SPDX-License-Identifier: Apache-2.0
// All that the checker sees: what the API shows, and the messages that reach the providers. The player
// writes it. Times are milliseconds since 1970.
#ifndef WF_TESTS_API_COMPANY_OBSERVATIONS_H
#define WF_TESTS_API_COMPANY_OBSERVATIONS_H

#include <glib.h>
#include <stdbool.h>

#include "watchfire/internal/v1/pager.pb-c.h"
#include "watchfire/v1/alert.pb-c.h"
#include "watchfire/v1/policy.pb-c.h"
#include "watchfire/v1/preview.pb-c.h"
#include "watchfire/v1/provider.pb-c.h"
#include "watchfire/v1/route.pb-c.h"
#include "watchfire/v1/schedule.pb-c.h"
#include "watchfire/v1/service.pb-c.h"
#include "watchfire/v1/silence.pb-c.h"
#include "watchfire/v1/team.pb-c.h"
#include "watchfire/v1/user.pb-c.h"

#define SECOND INT64_C(1000)
#define MINUTE (60 * SECOND)
#define HOUR   (60 * MINUTE)
#define NEVER  (INT64_MAX / 2)

// What a provider does with a message.
enum health {
    WORKING,
    REFUSING,    // at once, and its health check fails
    FILTERING,   // accepts it, and soon reports it as undelivered; its health check passes
    LOSING,      // accepts it, and sends no receipt; its health check passes
    UNREACHABLE, // this and the next two may work on a retry
    BUSY,
    HANGING,
    HEALTHS
};

// One request to a provider.
struct attempt {
    const char *message; // the same for all attempts of a message
    const char *user, *contact, *provider, *node;
    Wf__Channel channel;
    const char **alerts;      // their names (alert_name()), then NULL. Empty for other messages
    const Wf__Page *notice;   // of a message about shifts; otherwise NULL
    bool urgent;              // one of them is urgent, and no test, drill or offer of a role
    bool critical;            // one of them is
    bool is_retry;            // the message has had an attempt before
    const char *service;      // of all of them, or NULL
    enum health health;       // it arrives if that is WORKING
    bool has_receipt;         // none is awaited once the message is cancelled
    int64_t created_at;       // of the message's first attempt
    int64_t sent_at, ends_at; // at the latter, its outcome is known or overdue
};

// The configuration, as the accepted commands have left it.
struct configuration {
    const Wf__ListUsersResponse *users;
    const Wf__ListContactsResponse *contacts;
    const Wf__ListProvidersResponse *providers;
    const Wf__ListTeamsResponse *teams;
    const Wf__ListPoliciesResponse *policies;
    const Wf__ListServicesResponse *services;
    const Wf__ListRoutesResponse *routes;
    const Wf__ListSilencesResponse *silences;
    const Wf__ListMaintenancesResponse *maintenances;
};

enum { OUTAGES_KEPT = 16 };

extern struct observations {
    int64_t since, now; // nothing has happened between these two times
    struct configuration config;
    const Wf__GetOnCallResponse *on_call; // at `since`
    const Wf__ListAlertsResponse *alerts; // the open ones
    GPtrArray *attempts;                  // oldest first
    GHashTable *health;                   // by provider
    int64_t changed_at;                   // the configuration, a provider's health or the quorum
    int64_t ways_changed_at;              // roles, contact methods, providers or their health
    int64_t shifts_changed_at, health_changed_at;
    // Of the last loss of the quorum; NEVER while it lasts. A server that was cut off counts once it is merged.
    int64_t outage_began, outage_ended;
    struct outage {
        int64_t began, ended;
    } earlier_outages[OUTAGES_KEPT]; // newest first
} seen;

static inline int64_t time_of(const Google__Protobuf__Timestamp *t)
{
    return t ? t->seconds * SECOND + t->nanos / 1000000 : 0;
}

static inline int64_t length_of(const Google__Protobuf__Duration *d, int64_t otherwise)
{
    return d ? d->seconds * SECOND : otherwise;
}

static inline enum health health_of(const char *provider)
{
    return (enum health)GPOINTER_TO_INT(g_hash_table_lookup(seen.health, provider));
}

// An alert's ID changes when a spool is merged. This name does not. It is an interned string.
static inline const char *alert_name(const Wf__Alert *a)
{
    g_autofree char *name = g_strdup_printf("%s@%" G_GINT64_FORMAT,
                                            *a->signal->key ? a->signal->key : a->signal->summary,
                                            time_of(a->triggered_at));
    return g_intern_string(name);
}

// NOLINTBEGIN(bugprone-macro-parentheses): item is a declarator
#define EACH(item, list, field)                                                                    \
    for (__typeof__(*(list)->field) item, *item##_at = (list)->field;                              \
         (size_t)(item##_at - (list)->field) < (list)->n_##field && (item = *item##_at);           \
         item##_at++)
// NOLINTEND(bugprone-macro-parentheses)

#endif
