// SPDX-License-Identifier: Apache-2.0
#include "state/outbound/jobs.h"

#include <string.h>

#include "domain/pager/bulletin.h"
#include "domain/pager/event_type.h"
#include "state/auth/grants.h"
#include "state/auth/access.h"
#include "proto/time.h"
#include "state/core/queries/audience.h"
#include "state/core/events/events.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/outbound/filter.h"
#include "state/outbound/stakeholder.h"
#include "state/outbound/update_link.h"
#include "state/alerts/alerts.h"
#include "state/providers/provider.h"
#include "state/degraded/updates.h"

// An incident's event has the same ID whenever it is queued, by the cluster or by a node without a quorum.
static const char *stable_id(struct wf_arena *a, const struct wf_outbound_row *row,
                             const Wf__Event *e)
{
    const char *delivery =
        wf_arena_printf(a, "%s %llu", row->lane, e->no_quorum ? 0 : (unsigned long long)e->seq);
    uint64_t origin = e->no_quorum ? e->no_quorum->id : (uint64_t)wf_timestamp_ms(e->at);
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(delivery, strlen(delivery) + 1, row->address, strlen(row->address), hash);
    struct wf_reader r = wf_reader_of(hash, sizeof hash);
    return wf_arena_printf(a, "evt-%llu-%u", (unsigned long long)origin, wf_get_u32(&r));
}

static void read_event(struct wf_db *db, struct wf_arena *a, struct wf_outbound_job *job)
{
    struct wf_outbound_event *about = &job->about;
    Wf__Event *e = wf_event_read(db, a, job->row.seq);
    struct wf_state_audience audience;

    if (e) {
        wf_describe_event(wf_state_audience_init(&audience, db, a), e);
        *about = (struct wf_outbound_event){.type = wf_event_type(e), .url = "", .event = e};
        if (job->row.of.kind == WF_WEBHOOK)
            about->type = wf_webhook_event_type(e);
        about->incident = wf_incident_of_event(db, a, e);
        about->no_quorum = e->no_quorum ? e->no_quorum->region : NULL;
        if (e->what_case == WF__EVENT__WHAT_PAGER)
            about->alert = wf_alert_read(db, a, wf_alert_number(e->pager->alert_id));
    } else {
        *about = wf_outbound_example(a);
        Wf__Event *dated = wf_arena_alloc(a, sizeof *dated);
        *dated = *about->event;
        dated->at = wf_arena_time(a, job->row.at);
        about->event = dated;
    }
    // The time keeps IDs unique after a restore.
    about->id = wf_arena_printf(a, "evt-%lld-%lld", (long long)job->row.at, (long long)job->row.id);
    int64_t first_stable = wf_mark(db, WF_MARK_OUTBOUND, WF_FIRST_STABLE_ID, "");
    if (e && *e->incident_id && first_stable > 0 && job->row.id >= first_stable &&
        wf_update_resent(db, e->seq) != WF_RESENT_AS_NEWS)
        about->id = stable_id(a, &job->row, e);
    const Wf__User *u = about->incident ? wf_user_read(db, a, about->incident->commander) : NULL;
    job->commander = u && *u->display_name ? u->display_name : NULL;
}

static void read_webhook(struct wf_db *db, struct wf_arena *a, struct wf_outbound_job *job)
{
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT slot, sealed FROM webhook_secrets WHERE webhook = ? LIMIT ?", "si",
                    job->row.of.name, (int64_t)WF_WEBHOOK_SECRETS);

    while (wf_db_next(db, q)) {
        size_t len = (size_t)sqlite3_column_bytes(q, 1);
        job->secrets[job->n_secrets++] =
            (struct wf_outbound_secret){wf_arena_text(a, wf_db_text(q, 0)),
                                        {wf_arena_copy(a, sqlite3_column_blob(q, 1), len), len}};
    }
    job->webhook = (void *)wf_thing_find(db, a, &wf_kind_webhook, job->row.of.name);
}

static void read_names(struct wf_db *db, struct wf_arena *a, struct wf_outbound_job *job)
{
    const Wf__Incident *inc = job->about.incident;
    const Wf__Actor *by = job->about.event->actor;
    size_t n = inc ? inc->n_services : 0;
    const char **names = wf_arena_calloc(a, n + 1, sizeof *names);

    for (size_t i = 0; i < n; i++)
        names[i] = wf_display_name_of(db, a, "service", inc->services[i]);
    job->services = wf_bulletin_list(a, names, n);
    job->actor =
        by && by->kind == WF__ACTOR_KIND__USER ? wf_display_name_of(db, a, "user", by->name) : "";
}

static void read_stakeholder(struct wf_db *db, struct wf_arena *a, const char *provider,
                             struct wf_outbound_job *job)
{
    job->stakeholder = (void *)wf_thing_find(db, a, &wf_kind_stakeholder, job->row.of.name);
    read_names(db, a, job);
    if (job->stakeholder) // read_event() has made the event for this job alone
        wf_stakeholder_choose_version(db, job->stakeholder,
                                      (Wf__Event *)(uintptr_t)job->about.event);
    if (job->stakeholder && job->about.incident && job->about.event->seq == job->row.seq)
        job->link_holder = wf_update_link_holder(db, a, job->stakeholder, job->row.seq);
    job->provider = (void *)wf_thing_find(db, a, &wf_kind_provider, provider);
    if (job->provider)
        job->secrets[job->n_secrets++].sealed = wf_provider_secret(db, a, job->provider->name);
}

static bool read_job(struct wf_state_reader *r, int64_t id, const char *provider,
                     struct wf_outbound_job *out)
{
    *out = (struct wf_outbound_job){0};
    if (!wf_outbound_read(r->db, &r->arena, id, &out->row))
        return false;
    out->suspended = wf_orphaned(r->db, wf_subscription_id(&r->arena, out->row.of));
    read_event(r->db, &r->arena, out);
    if (out->row.of.kind == WF_WEBHOOK)
        read_webhook(r->db, &r->arena, out);
    else if (out->row.of.kind == WF_STAKEHOLDER) // otherwise see wf_primary_read_job()
        read_stakeholder(r->db, &r->arena, provider, out);
    return true;
}

bool wf_outbound_job(struct wf_state_reader *r, int64_t id, const char *provider,
                     struct wf_outbound_job *out)
{
    bool begun = wf_reader_begin(r);
    bool found = read_job(r, id, provider, out);
    struct wf_err err;

    return wf_reader_end(r, begun, WF_OK, &err) == WF_OK && found;
}
