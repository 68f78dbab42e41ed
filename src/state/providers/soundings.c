// SPDX-License-Identifier: Apache-2.0
#include "state/providers/soundings.h"

#include <string.h>

#include "base/limits/probes.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/match/signal.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/paging.h"
#include "state/providers/recovery.h"
#include "state/degraded/alone.h"

// Each enabled provider with each member above the role ?1.
#define PAIRS                                                                                      \
    "SELECT p.name, m.region, m.name, state, coalesce(failure, ''), ms, s.at FROM providers p"     \
    " CROSS JOIN members m LEFT JOIN soundings s ON provider = p.name AND node = m.name"           \
    " WHERE channel <> 0 AND role > ?1"

static const int64_t spare = WF__MEMBER_ROLE__SPARE, good = WF__SOUNDING_STATE__GOOD;

bool wf_is_probed(const Wf__Provider *p)
{
    return p && !p->disabled && !p->unprobed &&
           (!wf_channel_of(p->channel)->check_needs_url || *p->url);
}

void wf_sounding_note(struct wf_op *op, const Wf__SoundingCommand *c)
{
    struct wf_db *db = &op->s->db;
    const char *node = op->actor->name;

    if (!wf_need_range(op, "state", c->state, WF__SOUNDING_STATE__GOOD,
                       WF__SOUNDING_STATE__REFUSED) ||
        !wf_is_probed((void *)wf_thing_find(db, op->arena, &wf_kind_provider, c->provider)) ||
        wf_db_int(db, 0, "SELECT role FROM members WHERE name = ?", "s", node) <= spare)
        return;
    if (c->state == good && wf_has_schema(op, WF_SCHEMA_5))
        wf_sounding_disprove(op, c->provider, node);
    if (c->state == good && wf_has_schema(op, WF_SCHEMA_8))
        wf_mark_set(db, WF_MARK_NO_COMPLIANCE_PROFILE, c->provider, "", c->no_compliance_profile);
    wf_db_run(db, "REPLACE INTO soundings VALUES(?, ?, ?, ?, ?, ?)", "ssisii", c->provider, node,
              (int64_t)c->state, wf_signal_line(op->arena, c->failure, WF_ACCOUNT_MAX),
              (int64_t)c->milliseconds, op->time);
    wf_due_set(op, WF_DUE_SOUNDING, wf_arena_printf(op->arena, "%s/%s", c->provider, node),
               op->time + 3 * WF_SOUNDING_MS);
}

void wf_sounding_fall_due(struct wf_op *op, const char *id)
{
    char *node = wf_arena_text(op->arena, id), *provider = strsep(&node, "/");

    if (node)
        wf_db_run(&op->s->db, "DELETE FROM soundings WHERE provider = ? AND node = ?", "ss",
                  provider, node);
}

void wf_sounding_disprove(struct wf_op *op, const char *provider, const char *node)
{
    wf_db_run(&op->s->db, "DELETE FROM soundings WHERE provider = ? AND node = ? AND state <> ?",
              "ssi", provider, node, good);
    if (sqlite3_changes(op->s->db.conn) > 0)
        wf_recovery_note(op, provider, node);
}

void wf_soundings_drop(struct wf_op *op, const char *provider)
{
    wf_db_run(&op->s->db, "DELETE FROM soundings WHERE provider = ?", "s", provider);
    wf_marks_drop(&op->s->db, WF_MARK_NO_COMPLIANCE_PROFILE, provider);
    wf_recovery_resume_updates(op);
}

// --- reading ------------------------------------------------------------------------------------

static Wf__Sounding *sounding_of(struct wf_arena *a, sqlite3_stmt *q)
{
    Wf__Sounding *s = WF_NEW(a, Wf__Sounding, wf__sounding__init);
    int state = sqlite3_column_int(q, 3);

    s->provider = wf_arena_text(a, wf_db_text(q, 0));
    s->region = wf_arena_text(a, wf_db_text(q, 1));
    s->node = wf_arena_text(a, wf_db_text(q, 2));
    s->state = state != 0 ? (Wf__SoundingState)state : WF__SOUNDING_STATE__UNKNOWN;
    s->failure = wf_arena_text(a, wf_db_text(q, 4));
    s->milliseconds = (uint32_t)sqlite3_column_int64(q, 5);
    s->reported_at = state != 0 ? wf_arena_time(a, sqlite3_column_int64(q, 6)) : NULL;
    return s;
}

// Writes at most WF_MEMBERS_MAX.
static size_t soundings_of(struct wf_db *db, struct wf_arena *a, const char *provider,
                           Wf__Sounding **out)
{
    sqlite3_stmt *q =
        wf_db_query(db, PAIRS " AND p.name = ?2 ORDER BY 2, 3", "is", spare, provider);
    size_t n = 0;

    for (; n < WF_MEMBERS_MAX && wf_db_next(db, q); n++) {
        out[n] = sounding_of(a, q);
        if (wf_liveness_is_down(db, out[n]->node)) {
            out[n]->state = WF__SOUNDING_STATE__UNKNOWN;
            out[n]->failure = "the node is down";
        }
    }
    wf_db_done(q);
    return n;
}

size_t wf_soundings_of_provider(struct wf_db *db, struct wf_arena *a, const Wf__Provider *p,
                                Wf__Sounding **out)
{
    size_t found = wf_is_probed(p) ? soundings_of(db, a, p->name, out) : 0, n = 0;

    for (size_t i = 0; i < found; i++)
        if (wf_way_allows(p, out[i]->node))
            out[n++] = out[i];
    return n;
}

size_t wf_soundings_read(struct wf_state_reader *r, Wf__Provider *const *providers, size_t n,
                         Wf__Sounding ***out)
{
    size_t rows = 0;

    *out = wf_reader_rows(r, n * WF_MEMBERS_MAX + 1);
    for (size_t i = 0; i < n; i++)
        rows += wf_soundings_of_provider(r->db, &r->arena, providers[i], *out + rows);
    return rows;
}

const Wf__Sounding *wf_state_next_sounding(struct wf_state_reader *r, const char *node,
                                           const char *after)
{
    struct wf_err err;

    wf_arena_reset(&r->arena);
    sqlite3_stmt *q = wf_db_query(r->db, PAIRS " AND m.name = ?2 AND p.name > ?3 ORDER BY 1", "iss",
                                  spare, node, after);
    const Wf__Sounding *s = wf_db_next(r->db, q) ? sounding_of(&r->arena, q) : NULL;
    wf_db_done(q);
    return wf_reader_finish(r, WF_OK, &err) == WF_OK ? s : NULL;
}

// --- the order of attempts ----------------------------------------------------------------------

// Like soundings_of(), but none unless one is a failure: each page asks.
static size_t troubles_of(struct wf_op *op, const char *provider, Wf__Sounding **out)
{
    bool any = wf_db_int(&op->s->db, 0, "SELECT 1 FROM soundings WHERE provider = ? AND state <> ?",
                         "si", provider, good);

    return any ? soundings_of(&op->s->db, op->arena, provider, out) : 0;
}

bool wf_soundings_doubt(struct wf_op *op, const char *provider)
{
    Wf__Sounding *all[WF_MEMBERS_MAX];
    int doubt = 0;

    for (size_t i = 0, n = troubles_of(op, provider, all); i < n; i++)
        if (all[i]->state != WF__SOUNDING_STATE__UNKNOWN &&
            (!op->s->alone || strcmp(all[i]->node, op->s->alone->node) == 0))
            doubt += all[i]->state == good ? -1 : 1;
    return doubt > 0;
}

void wf_soundings_rank(struct wf_op *op, const char *provider, struct wf_way_node *nodes, size_t n)
{
    Wf__Sounding *all[WF_MEMBERS_MAX];

    for (size_t i = 0, rows = troubles_of(op, provider, all); i < rows; i++)
        for (size_t k = 0; all[i]->state != good && k < n; k++)
            nodes[k].failed = nodes[k].failed || strcmp(nodes[k].name, all[i]->node) == 0;
}
