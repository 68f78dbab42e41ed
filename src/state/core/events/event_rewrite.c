// SPDX-License-Identifier: Apache-2.0
#include "state/core/events/event_rewrite.h"

#include <string.h>

#include "base/assert.h"
#include "proto/time.h"
#include "state/core/events/event_archive.h"
#include "state/core/events/event_store.h"
#include "state/core/events/events.h"

void wf_event_rewrite_add(struct wf_event_rewrite *rewrite, const Wf__Event *edited)
{
    size_t i = 0;

    while (i < rewrite->n && rewrite->events[i]->seq < edited->seq)
        i++;
    if (i == rewrite->n || rewrite->events[i]->seq != edited->seq) {
        WF_ASSERT(rewrite->n < WF_EVENT_REWRITE_MAX);
        for (size_t k = rewrite->n++; k > i; k--)
            rewrite->events[k] = rewrite->events[k - 1];
    }
    rewrite->events[i] = edited;
}

static ProtobufCBinaryData zero_hash(struct wf_arena *a)
{
    return (ProtobufCBinaryData){WF_HASH_SIZE, wf_arena_calloc(a, 1, WF_HASH_SIZE)};
}

// The hash of event 0 is all zeros.
static ProtobufCBinaryData stored_hash(struct wf_arena *a, struct wf_archive_cursor *archive,
                                       uint64_t seq)
{
    const struct wf_event_slot *slot = wf_archive_get(archive, seq);
    ProtobufCBinaryData hash = zero_hash(a);

    if (slot)
        memcpy(hash.data, slot->hash, WF_HASH_SIZE);
    else
        wf_event_hash(archive->db, seq, hash.data);
    return hash;
}

static void replace(struct wf_archive_cursor *archive, const Wf__Event *e,
                    struct wf_bytes canonical)
{
    const struct wf_event_slot *archived = wf_archive_get(archive, e->seq);

    if (!archived) {
        wf_db_run(archive->db, "UPDATE events SET canonical = ? WHERE seq = ?", "bi",
                  canonical.data, canonical.len, (int64_t)e->seq);
        return;
    }
    struct wf_event_slot slot = *archived;
    slot.canonical = canonical;
    if (canonical.len > WF_BLOCK_EVENT_MAX) { // it no longer fits, and becomes live again
        wf_db_run(archive->db, "INSERT INTO events VALUES(?, NULL, ?, ?, ?, ?)", "iiibb",
                  (int64_t)e->seq, wf_timestamp_ms(e->at), (int64_t)e->what_case, canonical.data,
                  canonical.len, slot.hash, sizeof slot.hash);
        slot.canonical.len = 0;
    }
    wf_archive_put(archive, e->seq, &slot);
}

static Wf__RedactionPin *rewrite_one(struct wf_op *op, struct wf_archive_cursor *archive,
                                     const Wf__Event *edited)
{
    Wf__RedactionPin *pin = WF_NEW(op->arena, Wf__RedactionPin, wf__redaction_pin__init);
    Wf__Event e = *edited;

    WF_ASSERT(e.seq >= 1 && e.seq <= op->s->meta.last_seq);
    e.hash = (ProtobufCBinaryData){0};
    e.corrected_by = 0;
    e.redacted_by = op->s->meta.last_seq + 1;
    struct wf_bytes canonical = wf_arena_pack(op->arena, &e.base);
    pin->seq = e.seq;
    pin->previous_hash = stored_hash(op->arena, archive, e.seq - 1);
    pin->hash = stored_hash(op->arena, archive, e.seq);
    pin->content_hash = zero_hash(op->arena);
    wf_hash_pair(canonical.data, canonical.len, "", 0, pin->content_hash.data);
    replace(archive, &e, canonical);
    return pin;
}

uint64_t wf_event_rewrite_commit(struct wf_op *op, struct wf_event_rewrite *rewrite,
                                 uint64_t incident, Wf__Event *pinning)
{
    struct wf_archive_cursor archive = {.db = &op->s->db};

    WF_ASSERT(wf_has_schema(op, WF_SCHEMA_3));
    pinning->n_pins = rewrite->n;
    pinning->pins = wf_arena_calloc(op->arena, rewrite->n + 1, sizeof(Wf__RedactionPin *));
    for (size_t i = 0; i < rewrite->n; i++)
        pinning->pins[i] = rewrite_one(op, &archive, rewrite->events[i]);
    wf_archive_close(&archive);
    rewrite->n = 0;
    return wf_event_append(op, incident, pinning);
}
