// SPDX-License-Identifier: Apache-2.0
#include "state/services/service_aliases.h"

#include <string.h>

#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/services/service_names.h"

enum { HASH_BYTES = 8, ALIASES_MAX = 32 }; // of one service

const char *wf_service_title(const Wf__Service *s)
{
    return *s->display_name ? s->display_name : s->name;
}

static uint8_t lower(char c)
{
    return (uint8_t)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
}

void wf_service_title_hash(struct wf_hash *h, const char *title)
{
    for (const char *s = title; *s; s++) {
        uint8_t c = lower(*s);
        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c >= 0x80)
            wf_hash_update(h, &c, 1);
    }
}

static const char *mark_name(struct wf_op *op, const char *alias)
{
    char *hex = wf_arena_alloc(op->arena, 2 * HASH_BYTES + 1);
    uint8_t digest[WF_HASH_SIZE];
    struct wf_hash h;

    wf_hash_init(&h);
    wf_service_title_hash(&h, alias);
    wf_hash_final(&h, digest);
    wf_hex(digest, HASH_BYTES, hex);
    return hex;
}

void wf_service_alias_set(struct wf_op *op, const char *alias, const char *service)
{
    struct wf_db *db = &op->s->db;
    const char *name = mark_name(op, alias);

    if (service && wf_mark(db, WF_MARK_SERVICE_ALIAS, name, service))
        return;
    wf_marks_drop(db, WF_MARK_SERVICE_ALIAS, name);
    if (service && wf_db_int(db, 0, "SELECT count(*) FROM marks WHERE kind = ? AND part = ?", "is",
                             (int64_t)WF_MARK_SERVICE_ALIAS, service) < ALIASES_MAX)
        wf_mark_set(db, WF_MARK_SERVICE_ALIAS, name, service, 1);
}

// A rename before schema 5 has left only a former name, such as "web-shop" for "Web Shop".
static const char *by_former_name(struct wf_op *op, const char *alias)
{
    char *former = wf_arena_text(op->arena, alias);

    for (char *c = former; *c; c++)
        *c = (char)(*c == ' ' ? '-' : lower(*c));
    const char *current = wf_service_current_name(&op->s->db, op->arena, former);
    return current != former ? current : NULL;
}

const Wf__Service *wf_service_by_alias(struct wf_op *op, const char *alias)
{
    struct wf_db *db = &op->s->db;
    const char *name =
        wf_rows_text(db, op->arena,
                     wf_db_query(db, "SELECT part FROM marks WHERE kind = ? AND name = ?", "is",
                                 (int64_t)WF_MARK_SERVICE_ALIAS, mark_name(op, alias)));

    if (!name)
        name = by_former_name(op, alias);
    return name ? (void *)wf_thing_find(db, op->arena, &wf_kind_service, name) : NULL;
}

void wf_service_aliases_changed(struct wf_op *op, const Wf__Service *before,
                                const Wf__Service *after)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_5))
        return;
    if (before && !after)
        wf_db_run(db, "DELETE FROM marks WHERE kind = ? AND part = ?", "is",
                  (int64_t)WF_MARK_SERVICE_ALIAS, before->name);
    if (!after)
        return;
    if (before && strcmp(before->name, after->name) != 0)
        wf_db_run(db, "UPDATE marks SET part = ? WHERE kind = ? AND part = ?", "sis", after->name,
                  (int64_t)WF_MARK_SERVICE_ALIAS, before->name);
    if (before && strcmp(wf_service_title(before), wf_service_title(after)) != 0 &&
        wf_thing_named_by(op, &wf_kind_service, after->name, &wf_kind_primary_pager, ""))
        wf_service_alias_set(op, wf_service_title(before), after->name);
    wf_service_alias_set(op, wf_service_title(after), NULL);
}
