// SPDX-License-Identifier: Apache-2.0
#include "state/outages/places_seen.h"

#include <string.h>

#include "proto/time.h"
#include "state/core/db/rows.h"

enum { VALUES_KEPT = 200, REFRESH_MS = 3600 * 1000, MIGRATED_ALERTS = 2000 };
static constexpr int64_t REMEMBERED_MS = INT64_C(90) * 24 * 3600 * 1000;

#define LATELY " AND seen_at > (SELECT time FROM meta) - ?"

static void note(struct wf_db *db, const Wf__Signal *signal, wf_unix_ms at)
{
    const struct wf_place place = wf_place_of(signal);

    for (int64_t i = WF_PLACE_REGION; i < WF_PLACE_PARTS; i++) {
        if (place.part[i] <= 0)
            continue;
        // A storm writes no row.
        wf_db_run(db,
                  "INSERT INTO places_seen VALUES(?1, ?2, ?3) ON CONFLICT DO UPDATE"
                  " SET seen_at = ?3 WHERE seen_at < ?3 - ?4",
                  "iiii", i, place.part[i], at, (int64_t)REFRESH_MS);
        if (sqlite3_changes(db->conn) > 0)
            wf_db_run(
                db,
                "DELETE FROM places_seen WHERE part = ?1 AND value IN (SELECT value FROM"
                " places_seen WHERE part = ?1 ORDER BY seen_at DESC, value LIMIT -1 OFFSET ?2)",
                "ii", i, (int64_t)VALUES_KEPT);
    }
}

void wf_places_note(struct wf_op *op, const Wf__Signal *signal)
{
    note(&op->s->db, signal, op->time);
}

void wf_places_migrated(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT doc FROM alerts WHERE id > (SELECT max(id) FROM alerts) - ? ORDER BY id DESC",
        "i", (int64_t)MIGRATED_ALERTS);

    for (; wf_db_next(db, q); wf_arena_back(op->arena, mark)) {
        const Wf__Alert *m = wf_row_doc(db, op->arena, &wf__alert__descriptor, q);
        if (m && m->signal)
            note(db, m->signal, wf_timestamp_ms(m->triggered_at));
    }
}

bool wf_place_was_seen(struct wf_db *db, enum wf_place_part part, const char *value)
{
    return wf_db_int(db, 0, "SELECT 1 FROM places_seen WHERE part = ? AND value = ?" LATELY, "iii",
                     (int64_t)part, wf_place_value(part, value), REMEMBERED_MS);
}

// A monitor's labels are written as "region=eu-west-1".
static bool names_another(struct wf_arena *a, const ProtobufCMessage *monitor,
                          enum wf_place_part part, int64_t value)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(monitor->descriptor, "labels");
    size_t n = *(const size_t *)((const char *)monitor + f->quantifier_offset);
    const char *const *labels = *(const char *const *const *)((const char *)monitor + f->offset);

    for (size_t i = 0; i < n; i++) {
        char *rest = wf_arena_text(a, labels[i]);
        const char *name = strsep(&rest, "=");
        if (rest && *rest && wf_place_part_of(name) == part && wf_place_value(part, rest) != value)
            return true;
    }
    return false;
}

bool wf_place_has_alternative(struct wf_db *db, struct wf_arena *a, enum wf_place_part part,
                              const char *value)
{
    static const struct {
        Wf__ConfigChanged__ThingCase kind;
        const ProtobufCMessageDescriptor *type;
    } monitors[] = {{WF__CONFIG_CHANGED__THING_PROBE, &wf__probe__descriptor},
                    {WF__CONFIG_CHANGED__THING_HEARTBEAT, &wf__heartbeat__descriptor},
                    {WF__CONFIG_CHANGED__THING_VITAL, &wf__vital__descriptor}};
    int64_t hash = wf_place_value(part, value);
    struct wf_arena_mark mark = wf_arena_here(a);
    bool found = wf_db_int(db, 0, "SELECT 1 FROM places_seen WHERE part = ? AND value <> ?" LATELY,
                           "iii", (int64_t)part, hash, REMEMBERED_MS);

    for (size_t i = 0; !found && i < sizeof monitors / sizeof *monitors; i++) {
        sqlite3_stmt *q = wf_db_query(db, "SELECT doc FROM things WHERE kind = ?", "i",
                                      (int64_t)monitors[i].kind);
        for (; !found && wf_db_next(db, q); wf_arena_back(a, mark)) {
            const ProtobufCMessage *monitor = wf_row_doc(db, a, monitors[i].type, q);
            found = monitor && names_another(a, monitor, part, hash);
        }
        wf_db_done(q);
    }
    return found;
}
