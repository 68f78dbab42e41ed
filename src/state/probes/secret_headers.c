// SPDX-License-Identifier: Apache-2.0
#include "state/probes/secret_headers.h"

#include <glib.h>
#include <string.h>

#include "domain/pager/secret_header.h"
#include "domain/pager/secret_loss.h"
#include "state/core/db/schema.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/resources/ownership.h"
#include "state/core/resources/things.h"

// Returns the key of header i's row: "cookie:0" for the first secret header of that name.
static const char *slot_of(struct wf_arena *a, const Wf__Probe *p, size_t i)
{
    g_autofree char *name = g_ascii_strdown(wf_header_name(a, p->headers[i]), -1);
    size_t earlier = 0;

    for (size_t k = 0; k < i; k++)
        earlier += wf_header_form(p->headers[k]) != WF_HEADER_IS_PUBLIC &&
                   wf_headers_have_same_name(p->headers[k], p->headers[i]);
    return wf_arena_printf(a, "%s:%zu", name, earlier);
}

static bool has_slot(struct wf_arena *a, const Wf__Probe *p, const char *slot)
{
    for (size_t i = 0; p && i < p->n_headers; i++)
        if (wf_header_form(p->headers[i]) != WF_HEADER_IS_PUBLIC &&
            strcmp(slot_of(a, p, i), slot) == 0)
            return true;
    return false;
}

static void check_hidden(struct wf_op *op, const Wf__Probe *old, const Wf__Probe *p, size_t i)
{
    const char *slot = slot_of(op->arena, p, i), *name = wf_header_name(op->arena, p->headers[i]);

    if (!has_slot(op->arena, old, slot))
        wf_refuse_field(op, WF_WHY_REQUIRED, "headers", 0,
                        "probe %s has no stored value for the header %s: give its value", p->name,
                        name);
    else if (wf_probe_may_disclose(old, p) &&
             wf_db_int(&op->s->db, 0, "SELECT 1 FROM probe_headers WHERE probe = ? AND slot = ?",
                       "ss", p->name, slot))
        wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_CREDENTIALS_NEEDED, "headers", 0,
                     "this change to the target or request of probe %s could disclose its header "
                     "%s: give the header's value again, or remove the header",
                     p->name, name);
}

// A new probe may lack a value, so that an export applies to another cluster. It then runs no checks.
void wf_probe_headers_check(struct wf_op *op, const Wf__Probe *old, Wf__Probe *p)
{
    for (size_t i = 0; old && i < p->n_headers; i++)
        if (wf_header_form(p->headers[i]) == WF_HEADER_IS_HIDDEN)
            check_hidden(op, old, p, i);
    wf_probe_hide_headers(op->arena, p);
}

void wf_probe_headers_store(struct wf_op *op, const Wf__Probe *given)
{
    for (size_t i = 0; i < given->n_headers; i++) {
        const char *line = given->headers[i];
        bool plain = wf_header_form(line) == WF_HEADER_IS_PLAIN;
        struct wf_bytes sealed = wf_header_sealed(op->arena, line);
        if (plain || sealed.len > 0)
            wf_db_run(&op->s->db, "REPLACE INTO probe_headers VALUES(?, ?, ?, ?)", "sssb",
                      given->name, slot_of(op->arena, given, i), plain ? line : "", sealed.data,
                      sealed.len);
    }
}

void wf_probe_headers_changed(struct wf_op *op, const Wf__Probe *before, const Wf__Probe *after)
{
    for (size_t i = 0; before && wf_has_schema(op, WF_SCHEMA_10) && i < before->n_headers; i++) {
        if (wf_header_form(before->headers[i]) == WF_HEADER_IS_PUBLIC)
            continue;
        const char *slot = slot_of(op->arena, before, i);
        if (!has_slot(op->arena, after, slot))
            wf_db_run(&op->s->db, "DELETE FROM probe_headers WHERE probe = ? AND slot = ?", "ss",
                      before->name, slot);
    }
}

static void move_values(struct wf_op *op, ProtobufCMessage *thing, int64_t)
{
    Wf__Probe *p = (Wf__Probe *)thing;

    if (!wf_probe_has_header(p, WF_HEADER_IS_PLAIN))
        return;
    wf_probe_headers_store(op, p);
    wf_probe_hide_headers(op->arena, p);
    wf_thing_amend(op, &wf_kind_probe, thing);
}

void wf_probe_headers_migrated(struct wf_op *op)
{
    wf_things_each(op, &wf_kind_probe, move_values, 0);
}

static const char *stored_header(struct wf_db *db, struct wf_arena *a, const Wf__Probe *p, size_t i)
{
    const char *line = p->headers[i];
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT plain, sealed FROM probe_headers WHERE probe = ? AND slot = ?",
                    "ss", p->name, slot_of(a, p, i));

    if (wf_db_next(db, q)) {
        struct wf_bytes sealed = {sqlite3_column_blob(q, 1), (size_t)sqlite3_column_bytes(q, 1)};
        line = sealed.len > 0 ? wf_header_with_sealed(a, line, sealed)
                              : wf_arena_text(a, wf_db_text(q, 0));
    }
    wf_db_done(q);
    return line;
}

void wf_probe_headers_load(struct wf_db *db, struct wf_arena *a, Wf__Probe *p)
{
    if (!wf_probe_has_header(p, WF_HEADER_IS_HIDDEN) || wf_schema_version(db) < WF_SCHEMA_10)
        return;
    const char **headers = wf_arena_calloc(a, p->n_headers, sizeof *headers);
    for (size_t i = 0; i < p->n_headers; i++)
        headers[i] = wf_header_form(p->headers[i]) == WF_HEADER_IS_HIDDEN
                         ? stored_header(db, a, p, i)
                         : p->headers[i];
    p->headers = headers;
}

bool wf_state_probe_headers(struct wf_state_reader *r, struct wf_arena *a,
                            const struct wf_principal *who, Wf__Probe *p)
{
    struct wf_err ignored;
    bool may =
        who->role == WF__ROLE__ADMIN ||
        (wf_role_suffices(who->role, WF__ROLE__RESPONDER) &&
         (strcmp(who->name, p->manager) == 0 || wf_team_has(r->db, p->owner_team, who->name)));

    if (may)
        wf_probe_headers_load(r->db, a, p);
    return wf_reader_finish(r, WF_OK, &ignored) == WF_OK && may;
}
