// SPDX-License-Identifier: Apache-2.0
#include "state/backup_pager/link.h"

#include <string.h>

#include "domain/pager/forward_key.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/alerts/alerts.h"
#include "state/services/service_aliases.h"

int64_t wf_primary_ref(const Wf__PrimaryPager *p, const char *service, const char *key,
                       const char *title)
{
    uint8_t digest[WF_HASH_SIZE];
    struct wf_hash h;
    uint64_t ref = 0;

    wf_hash_init(&h);
    wf_hash_update(&h, p->name, strlen(p->name) + 1);
    wf_hash_update(&h, key, strlen(key) + 1);
    if (!*key)
        wf_hash_update(&h, title, strlen(title) + 1);
    // PagerDuty's keys are unique in a service, and Opsgenie's aliases in the account.
    if (p->type == WF__PRIMARY_PAGER_TYPE__PAGERDUTY && !wf_is_forward_key(key))
        wf_service_title_hash(&h, service);
    wf_hash_final(&h, digest);
    for (size_t i = 0; i < sizeof ref; i++)
        ref = ref << 8 | digest[i];
    return (int64_t)(ref >> 1);
}

bool wf_primary_link_read(struct wf_db *db, struct wf_arena *a, int64_t alert,
                          struct wf_primary_link *out)
{
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT pager, by_key, by_title, flags, opened_at, waits_from, sent_at,"
                    " severity, closed_at, reason, taken_at FROM primary_links WHERE alert = ?",
                    "i", alert);

    if (!wf_db_next(db, q))
        return false;
    *out = (struct wf_primary_link){
        .alert = alert,
        .pager = wf_arena_text(a, wf_db_text(q, 0)),
        .by_key = sqlite3_column_int64(q, 1),
        .by_title = sqlite3_column_int64(q, 2),
        .flags = sqlite3_column_int64(q, 3),
        .opened_at = sqlite3_column_int64(q, 4),
        .waits_from = sqlite3_column_int64(q, 5),
        .sent_at = sqlite3_column_int64(q, 6),
        .severity = sqlite3_column_int64(q, 7),
        .closed_at = sqlite3_column_int64(q, 8),
        .reason = sqlite3_column_int64(q, 9),
        .taken_at = sqlite3_column_int64(q, 10),
    };
    wf_db_done(q);
    return true;
}

void wf_primary_link_store(struct wf_db *db, const struct wf_primary_link *l)
{
    wf_db_run(db,
              "INSERT INTO primary_links(alert, pager, by_key, by_title, flags, opened_at,"
              " waits_from, sent_at, severity, closed_at, reason, taken_at)"
              " VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO UPDATE SET flags = ?5,"
              " waits_from = ?7, sent_at = ?8, severity = ?9, closed_at = ?10, reason = ?11,"
              " taken_at = ?12",
              "isiiiiiiiiii", l->alert, l->pager, l->by_key, l->by_title, l->flags, l->opened_at,
              l->waits_from, l->sent_at, l->severity, l->closed_at, l->reason, l->taken_at);
}

void wf_primary_link_bind(struct wf_db *db, int64_t alert, int64_t incident)
{
    wf_db_run(db, "UPDATE primary_links SET incident = ? WHERE alert = ?", "ii", incident, alert);
}

const char *wf_takeover_words(Wf__TakeoverReason reason)
{
    switch (reason) {
    case WF__TAKEOVER_REASON__FORWARDING_FAILED:
        return "forwarding failed";
    case WF__TAKEOVER_REASON__NO_QUORUM:
        return "the cluster had no quorum";
    case WF__TAKEOVER_REASON__SUSPENDED:
        return "the primary pager was suspended";
    case WF__TAKEOVER_REASON__NO_WEBHOOK:
        return "no webhook arrived in time";
    case WF__TAKEOVER_REASON__ACKNOWLEDGEMENT_ENDED:
        return "the acknowledgement ended";
    case WF__TAKEOVER_REASON__SEVERITY_INCREASED:
        return "its severity increased";
    default:
        return "no acknowledgement in time";
    }
}

static Wf__Takeover *read_takeover(struct wf_state_reader *r, int64_t alert)
{
    const Wf__Alert *m = wf_alert_read(r->db, &r->arena, alert);
    struct wf_primary_link l;

    if (!m || !wf_primary_link_read(r->db, &r->arena, alert, &l))
        return NULL;
    Wf__Takeover *t = WF_NEW(&r->arena, Wf__Takeover, wf__takeover__init);
    t->alert_id = m->id;
    t->service = m->service;
    t->summary = m->signal->summary;
    t->acknowledged_by = m->acknowledged_by;
    t->primary_pager = l.pager;
    t->at = wf_arena_time(&r->arena, l.taken_at);
    t->reason = (Wf__TakeoverReason)l.reason;
    t->description = wf_takeover_words(t->reason);
    return t;
}

#define TAKEOVERS(of)                                                                              \
    "SELECT alert FROM primary_links WHERE reason <> 0 AND alert < ?" of " ORDER BY alert DESC"

int wf_query_takeovers(struct wf_state_reader *r, const Wf__ListTakeoversRequest *q,
                       ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListTakeoversResponse *response =
        WF_NEW(&r->arena, Wf__ListTakeoversResponse, wf__list_takeovers_response__init);
    ProtobufCMessage *pager;
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, q->page_token, err);

    *out = &response->base;
    if (rc == WF_OK && *q->primary_pager)
        rc = wf_thing_get(r, &wf_kind_primary_pager, q->primary_pager, &pager, err);
    if (rc != WF_OK || wf_schema_version(r->db) < WF_SCHEMA_4)
        return rc;
    response->takeovers = (Wf__Takeover **)wf_reader_rows(r, page.size);
    sqlite3_stmt *rows = *q->primary_pager ? wf_db_query(r->db, TAKEOVERS(" AND pager = ?"), "is",
                                                         page.below, q->primary_pager)
                                           : wf_db_query(r->db, TAKEOVERS(""), "i", page.below);
    while (!page.more && wf_db_next(r->db, rows)) {
        int64_t alert = sqlite3_column_int64(rows, 0);
        Wf__Takeover *t = read_takeover(r, alert);
        if (t && wf_page_take(&page, &t->base, alert))
            response->takeovers[response->n_takeovers++] = t;
    }
    wf_db_done(rows);
    response->next_page_token = wf_page_next(&page, &r->arena);
    return WF_OK;
}

const struct wf_primary_job *wf_primary_read_job(struct wf_state_reader *r,
                                                 const struct wf_outbound_job *job)
{
    const Wf__Alert *m = job->about.alert;
    struct wf_arena *a = &r->arena;
    struct wf_primary_job *out = wf_arena_alloc(a, sizeof *out);
    struct wf_primary_link l;

    if (!m || job->about.event->seq != job->row.seq)
        return NULL;
    // The open statement keeps one snapshot, so that a new key never goes to an old URL.
    sqlite3_stmt *snapshot = wf_db_query(r->db, "SELECT 1 FROM meta", "");
    bool found =
        wf_db_next(r->db, snapshot) && wf_primary_link_read(r->db, a, wf_alert_number(m->id), &l);
    if (found)
        *out = (struct wf_primary_job){
            .pager = (void *)wf_thing_find(r->db, a, &wf_kind_primary_pager, l.pager),
            .alert = m,
            .action = job->about.event->pager->action,
            .key = l.flags & WF_PRIMARY_FORWARDS ? wf_forward_key(a, l.alert, l.opened_at)
                                                 : m->signal->key,
            .url = job->about.url,
            .sealed = wf_primary_key(r->db, a, l.pager, m->service),
        };
    wf_db_done(snapshot);
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && found && out->pager ? out : NULL;
}
