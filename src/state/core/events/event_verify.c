// SPDX-License-Identifier: Apache-2.0
#include "state/core/events/event_verify.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/limits/api.h"
#include "proto/time.h"
#include "proto/validate.h"
#include "state/core/events/event_store.h"
#include "state/core/machine.h"
#include "state/core/queries/reader.h"

struct verification {
    struct wf_event_chain *chain;
    struct wf_arena *scratch;
};

static bool columns_match(const struct wf_stored_event *stored, struct wf_arena *a)
{
    struct wf_bytes bytes = stored->canonical;
    char id[32] = "";

    if (wf_proto_check(&wf__event__descriptor, bytes.data, bytes.len, WF_MESSAGE_MAX, NULL) !=
        WF_OK)
        return false;
    const Wf__Event *e = wf_arena_unpack(a, &wf__event__descriptor, bytes.len, bytes.data);
    if (stored->incident != 0)
        snprintf(id, sizeof id, "INC-%" PRId64, stored->incident);
    return e && e->seq == stored->seq && strcmp(id, e->incident_id) == 0 &&
           wf_timestamp_ms(e->at) == stored->at && (int64_t)e->what_case == stored->kind;
}

static bool verify_event(void *ctx, const struct wf_stored_event *e)
{
    const struct verification *v = ctx;
    struct wf_bytes hash = {e->hash, WF_HASH_SIZE};

    wf_arena_reset(v->scratch);
    if (columns_match(e, v->scratch))
        return wf_event_chain_next(v->chain, e->canonical, hash, NULL) == WF_OK;
    v->chain->broken_seq = v->chain->seq + 1;
    return false;
}

int wf_state_verify_chain(struct wf_state_reader *r, struct wf_event_chain *chain,
                          struct wf_err *err)
{
    bool begun = wf_reader_begin(r); // events and meta come from one snapshot
    struct wf_meta meta;

    wf_meta_load(r->db, &meta);
    if (wf_db_int(r->db, 1, "SELECT min(seq) FROM events", "") < 1) // the scan would skip it
        chain->broken_seq = 1;
    else
        wf_events_scan(r->db, 0, UINT64_MAX, verify_event,
                       &(struct verification){chain, &r->arena});
    if (!r->db->broken && chain->broken_seq == 0 && wf_event_chain_finish(chain, NULL) == WF_OK &&
        (chain->seq != meta.last_seq || memcmp(chain->head, meta.head, WF_HASH_SIZE) != 0))
        chain->broken_seq = chain->seq + 1; // events are missing at the end, or the head is wrong
    return wf_reader_end(r, begun, WF_OK, err);
}

int wf_state_verify(struct wf_state_reader *r, uint64_t *events, uint64_t *broken_seq,
                    uint8_t head[WF_HASH_SIZE], struct wf_err *err)
{
    struct wf_event_chain chain = {0};
    int rc = wf_state_verify_chain(r, &chain, err);

    *events = chain.seq;
    *broken_seq = chain.broken_seq;
    memcpy(head, chain.head, WF_HASH_SIZE);
    wf_event_chain_free(&chain);
    return rc;
}
