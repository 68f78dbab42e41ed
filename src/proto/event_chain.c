// SPDX-License-Identifier: Apache-2.0
#include "proto/event_chain.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/api.h"
#include "base/memory.h"
#include "proto/validate.h"
#include "proto/wire.h"
#include "watchfire/v1/log.pb-c.h"

enum { FIELD_SEQ = 1, FIELD_AT = 3, FIELD_REDACTED_BY = 770, FIELD_PINS = 771 };

struct wf_chain_gap {
    uint64_t seq, redacted_by;
    uint8_t previous_hash[WF_HASH_SIZE], hash[WF_HASH_SIZE], content_hash[WF_HASH_SIZE];
    bool pinned;
};

static wf_unix_ms timestamp_ms(const struct wf_wire_field *timestamp)
{
    const uint64_t year_10000 = 253402300800000;
    struct wf_wire w = wf_wire_of(timestamp->data, timestamp->len);
    uint64_t ms = 0;

    for (struct wf_wire_field f; wf_wire_next(&w, &f);)
        if (!f.data)
            ms += f.number == 1 ? f.value * 1000 : f.value / 1000000;
    return ms < year_10000 ? (wf_unix_ms)ms : 0;
}

// Exports of release ed3c0644 must verify too, although some of their other fields have other types.
struct wf_event_header wf_event_header(struct wf_bytes canonical)
{
    struct wf_wire w = wf_wire_of(canonical.data, canonical.len);
    struct wf_event_header header = {0};

    for (struct wf_wire_field f; wf_wire_next(&w, &f);) {
        if (f.number == FIELD_SEQ)
            header.seq = f.data ? 0 : f.value;
        else if (f.number == FIELD_AT && f.data)
            header.at = timestamp_ms(&f);
        else if (f.number == FIELD_REDACTED_BY && !f.data)
            header.redacted_by = f.value;
        else if (f.number == FIELD_PINS)
            header.has_pins = true;
    }
    return w.p == w.end ? header : (struct wf_event_header){0};
}

static int broken(struct wf_event_chain *chain, uint64_t seq, const char *why, struct wf_err *err)
{
    chain->broken_seq = seq;
    return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_BROKEN_CHAIN,
                          "the chain breaks at event %" PRIu64 ": %s", seq, why);
}

// Makes room for one more item. The capacity is the next power of two.
static void *grow(void *items, size_t n, size_t size)
{
    if ((n & (n - 1)) != 0)
        return items;
    return wf_need(reallocarray(items, n ? 2 * n : 1, size), "the list of redactions");
}

static void add_gap(struct wf_event_chain *chain, const struct wf_event_header *header,
                    struct wf_bytes canonical, const uint8_t hash[WF_HASH_SIZE])
{
    chain->gaps = grow(chain->gaps, chain->n_gaps, sizeof *chain->gaps);
    struct wf_chain_gap *gap = &chain->gaps[chain->n_gaps++];

    *gap = (struct wf_chain_gap){.seq = header->seq, .redacted_by = header->redacted_by};
    memcpy(gap->previous_hash, chain->head, WF_HASH_SIZE);
    memcpy(gap->hash, hash, WF_HASH_SIZE);
    wf_hash_pair(canonical.data, canonical.len, "", 0, gap->content_hash);
}

static int compare_gap(const void *key, const void *item)
{
    uint64_t seq = *(const uint64_t *)key;
    const struct wf_chain_gap *gap = item;

    return (seq > gap->seq) - (seq < gap->seq);
}

static bool same_hash(ProtobufCBinaryData pinned, const uint8_t hash[WF_HASH_SIZE])
{
    return pinned.len == WF_HASH_SIZE && memcmp(pinned.data, hash, WF_HASH_SIZE) == 0;
}

static int check_pin(struct wf_event_chain *chain, uint64_t pinning_seq,
                     const Wf__RedactionPin *pin, struct wf_err *err)
{
    if (pin->seq == 0 || pin->seq >= pinning_seq)
        return broken(chain, pinning_seq, "it redacts an event that does not precede it", err);
    struct wf_chain_gap *gap =
        chain->gaps ? bsearch(&pin->seq, chain->gaps, chain->n_gaps, sizeof *gap, compare_gap)
                    : NULL;
    if (!gap || gap->redacted_by < pinning_seq)
        return broken(chain, pin->seq, "it has content from before its redaction", err);
    if (!same_hash(pin->previous_hash, gap->previous_hash) || !same_hash(pin->hash, gap->hash))
        return broken(chain, pin->seq, "it or an earlier event changed after its redaction", err);
    if (gap->redacted_by > pinning_seq) // a later redaction replaced the content again
        return WF_OK;
    if (!same_hash(pin->content_hash, gap->content_hash))
        return broken(chain, pin->seq, "its content changed after its redaction", err);
    gap->pinned = true;
    return WF_OK;
}

static void add_redaction(struct wf_event_chain *chain, const Wf__Event *e, wf_unix_ms at)
{
    struct wf_chain_redaction redaction = {
        .seq = e->seq,
        .at = at,
        .text = wf_need(strdup(e->text), "a redaction"),
        .n_events = e->n_pins,
        .events = wf_need(calloc(e->n_pins + 1, sizeof(uint64_t)), "a redaction")};

    for (size_t i = 0; i < e->n_pins; i++)
        redaction.events[i] = e->pins[i]->seq;
    chain->redactions = grow(chain->redactions, chain->n_redactions, sizeof redaction);
    chain->redactions[chain->n_redactions++] = redaction;
}

static int check_pins(struct wf_event_chain *chain, const struct wf_event_header *header,
                      struct wf_bytes canonical, struct wf_err *err)
{
    int rc =
        wf_proto_check(&wf__event__descriptor, canonical.data, canonical.len, WF_MESSAGE_MAX, NULL);
    Wf__Event *e = rc == WF_OK ? wf__event__unpack(NULL, canonical.len, canonical.data) : NULL;

    if (!e)
        return broken(chain, header->seq, "it is malformed", err);
    for (size_t i = 0; rc == WF_OK && i < e->n_pins; i++)
        rc = check_pin(chain, header->seq, e->pins[i], err);
    if (rc == WF_OK)
        add_redaction(chain, e, header->at);
    wf__event__free_unpacked(e, NULL);
    return rc;
}

int wf_event_chain_next(struct wf_event_chain *chain, struct wf_bytes canonical,
                        struct wf_bytes hash, struct wf_err *err)
{
    struct wf_event_header header = wf_event_header(canonical);
    uint64_t expected = chain->seq + 1;
    uint8_t computed[WF_HASH_SIZE];

    wf_hash_pair(chain->head, WF_HASH_SIZE, canonical.data, canonical.len, computed);
    if (hash.len != WF_HASH_SIZE ||
        (header.redacted_by == 0 && memcmp(computed, hash.data, WF_HASH_SIZE) != 0))
        return broken(chain, expected, "its hash does not match its content and the previous event",
                      err);
    if (header.seq != expected) {
        chain->broken_seq = expected;
        return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_BROKEN_CHAIN,
                              "expected event %" PRIu64 ", found %s %" PRIu64, expected,
                              header.seq ? "event" : "no event:", header.seq);
    }
    int rc = header.has_pins ? check_pins(chain, &header, canonical, err) : WF_OK;
    if (rc != WF_OK)
        return rc;
    if (header.redacted_by != 0)
        add_gap(chain, &header, canonical, hash.data);
    chain->seq = expected;
    memcpy(chain->head, hash.data, WF_HASH_SIZE);
    return WF_OK;
}

int wf_event_chain_finish(struct wf_event_chain *chain, struct wf_err *err)
{
    for (size_t i = 0; i < chain->n_gaps; i++)
        if (!chain->gaps[i].pinned)
            return broken(chain, chain->gaps[i].seq,
                          "it is marked as redacted, but no later event records that", err);
    return WF_OK;
}

void wf_event_chain_free(struct wf_event_chain *chain)
{
    for (size_t i = 0; i < chain->n_redactions; i++) {
        free(chain->redactions[i].text);
        free(chain->redactions[i].events);
    }
    free(chain->redactions);
    free(chain->gaps);
    *chain = (struct wf_event_chain){0};
}
