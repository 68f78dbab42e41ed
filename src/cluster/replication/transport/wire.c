// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/transport/wire.h"

#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/state.h"

// Encoded size of an entry without its data: term, type, length.
enum { ENTRY_HEAD = 8 + 1 + 4 };

_Static_assert(WF_REVOKED_BYTES_MAX + WF_MEMBERS_MAX * 1024 < WF_PEER_FRAME_MAX,
               "who may speak fits one message");

// --- layouts -------------------------------------------------------------------------------------

// A message is its kind in one byte, then its fields in the order of its table. The tables serve
// both directions. A number is little-endian and as wide as its member, so the types in wire.h are
// part of the format. Texts and bytes follow their length in four bytes.
struct field {
    enum { AS_NUMBER, AS_FIXED, AS_TEXT, AS_BYTES } form;
    size_t at, size; // of the member in struct wf_msg
    uint64_t max;    // the largest number or length that is read
};

// clang-format off
#define FIELD(form, m, max) {form, offsetof(struct wf_msg, m), sizeof((struct wf_msg *)0)->m, max}
// clang-format on
#define UP_TO(m, max) FIELD(AS_NUMBER, m, max)
#define NUMBER(m)     UP_TO(m, UINT64_MAX)
#define FLAG(m)       UP_TO(m, 1)
#define FIXED(m)      FIELD(AS_FIXED, m, 0)
#define TEXT(m)       FIELD(AS_TEXT, m, 0)
#define BYTES(m, max) FIELD(AS_BYTES, m, max)
// A term, an index or a time. log.db stores signed integers, and no log grows that long, so a
// larger value is invalid.
#define PLACE(m) UP_TO(m, INT64_MAX)

static const struct field hello[] = {
    NUMBER(hello.version), FIXED(hello.cluster_id), NUMBER(hello.incarnation),
    NUMBER(hello.node_id), NUMBER(hello.to_id),     FIXED(hello.disk_id),
    FIXED(hello.origin),   TEXT(hello.name),        TEXT(hello.address),
};
static const struct field signed_hello[] = {BYTES(signed_hello.letter, WF_SIGNED_MAX)};
static const struct field twin[] = {FIXED(twin.proof)};
static const struct field copy[] = {PLACE(copy.place), BYTES(copy.bytes, WF_TWIN_COPY_MAX)};
static const struct field vote[] = {
    PLACE(vote.term),      NUMBER(vote.candidate),    PLACE(vote.last_index),
    PLACE(vote.last_term), FLAG(vote.disrupt_leader), FLAG(vote.pre_vote),
};
static const struct field vote_result[] = {PLACE(vote_result.term), FLAG(vote_result.granted),
                                           UP_TO(vote_result.pre_vote, 2)};
// The n entries follow these fields.
static const struct field append[] = {
    PLACE(append.term),   PLACE(append.prev_index), PLACE(append.prev_term),
    PLACE(append.commit), NUMBER(append.n),
};
static const struct field append_result[] = {
    PLACE(append_result.term), PLACE(append_result.rejected), PLACE(append_result.last_index)};
static const struct field install[] = {
    PLACE(install.term),
    PLACE(install.manifest.index),
    PLACE(install.manifest.term),
    PLACE(install.manifest.configuration_index),
    BYTES(install.manifest.configuration, WF_PEER_FRAME_MAX),
    BYTES(install.manifest.data, WF_PEER_FRAME_MAX),
};
static const struct field timeout_now[] = {PLACE(timeout_now.term), PLACE(timeout_now.last_index),
                                           PLACE(timeout_now.last_term)};
static const struct field confirm[] = {PLACE(confirm.term), NUMBER(confirm.seq)};
static const struct field read_index[] = {NUMBER(read_index.seq)};
static const struct field result[] = {
    NUMBER(result.seq),
    PLACE(result.index),
    UP_TO(result.code, WF_CODE_MAX_ - 1),
    TEXT(result.reason),
    BYTES(result.detail, WF_PEER_FRAME_MAX),
};
static const struct field forward[] = {
    NUMBER(forward.origin),
    NUMBER(forward.seq),
    FLAG(forward.own),
    BYTES(forward.command, WF_LONG_COMMAND_MAX),
};
static const struct field status[] = {
    PLACE(status.term),
    PLACE(status.commit),
    NUMBER(status.leader),
    PLACE(status.applied),
    FIXED(status.digest),
    PLACE(status.mark),
    FIXED(status.mark_digest),
    FLAG(status.fenced),
    NUMBER(status.knows),
    PLACE(status.roll.members),
    PLACE(status.roll.revoked),
    FLAG(status.vouches),
    FLAG(status.disk_low),
    NUMBER(status.backup_age_s),
    NUMBER(status.pager_key),
    NUMBER(status.certificate_end.nearness),
    NUMBER(status.certificate_end.which),
    TEXT(status.version),
    PLACE(status.clock.time),
    PLACE(status.clock.stamp),
    PLACE(status.clock.echo),
    PLACE(status.clock.held_ms),
    PLACE(status.step.holds),
    PLACE(status.step.stored),
    PLACE(status.step.needed),
    PLACE(status.step.head.seq),
    FIXED(status.step.head.hash),
    NUMBER(status.step.head.time),
    NUMBER(status.sources.version),
    NUMBER(status.sources.echo),
    FLAG(status.sources.misled),
    BYTES(status.sources.list, WF_SOURCE_LIST_BYTES),
};
static const struct field members[] = {
    PLACE(members.newest.index),
    BYTES(members.newest.configuration, WF_PEER_FRAME_MAX),
    PLACE(members.revoked_at),
    BYTES(members.revoked, WF_REVOKED_BYTES_MAX),
};
static const struct field removed[] = {PLACE(removed.configuration_index)};
static const struct field image[] = {
    PLACE(image.info.index), UP_TO(image.info.size, WF_IMAGE_MAX),
    FIXED(image.info.hash),  FIXED(image.info.digest),
    NUMBER(image.offset),    BYTES(image.data, WF_IMAGE_CHUNK),
    FIXED(image.sum),        FLAG(image.complete),
    NUMBER(image.fence),
};
static const struct field gossip[] = {BYTES(gossip, WF_DATAGRAM_PLAIN_MAX)};

#define ALL(fields) fields, sizeof fields / sizeof *fields

static const struct kind {
    const char *name;
    enum wf_lane lane;
    const struct field *fields;
    size_t n;
} kinds[] = {
    [WF_MSG_HELLO] = {"hello", WF_LANE_URGENT, ALL(hello)},
    [WF_MSG_SIGNED_HELLO] = {"signed_hello", WF_LANE_URGENT, ALL(signed_hello)},
    [WF_MSG_TWIN] = {"twin", WF_LANE_URGENT, ALL(twin)},
    [WF_MSG_COPY] = {"copy", WF_LANE_URGENT, ALL(copy)},
    [WF_MSG_VOTE] = {"vote", WF_LANE_URGENT, ALL(vote)},
    [WF_MSG_VOTE_RESULT] = {"vote_result", WF_LANE_URGENT, ALL(vote_result)},
    [WF_MSG_APPEND] = {"append", WF_LANE_NORMAL, ALL(append)},
    [WF_MSG_APPEND_RESULT] = {"append_result", WF_LANE_NORMAL, ALL(append_result)},
    [WF_MSG_INSTALL] = {"install", WF_LANE_NORMAL, ALL(install)},
    [WF_MSG_TIMEOUT_NOW] = {"timeout_now", WF_LANE_URGENT, ALL(timeout_now)},
    [WF_MSG_CONFIRM] = {"confirm", WF_LANE_URGENT, ALL(confirm)},
    [WF_MSG_CONFIRM_OK] = {"confirm_ok", WF_LANE_URGENT, ALL(confirm)},
    [WF_MSG_READ_INDEX] = {"read_index", WF_LANE_URGENT, ALL(read_index)},
    [WF_MSG_READ_INDEX_RESULT] = {"read_index_result", WF_LANE_URGENT, ALL(result)},
    [WF_MSG_FORWARD] = {"forward", WF_LANE_NORMAL, ALL(forward)},
    [WF_MSG_FORWARD_RESULT] = {"forward_result", WF_LANE_NORMAL, ALL(result)},
    [WF_MSG_NUDGE] = {"nudge", WF_LANE_NORMAL, NULL, 0},
    [WF_MSG_STATUS] = {"status", WF_LANE_URGENT, ALL(status)},
    [WF_MSG_MEMBERS] = {"members", WF_LANE_URGENT, ALL(members)},
    [WF_MSG_REMOVED] = {"removed", WF_LANE_URGENT, ALL(removed)},
    [WF_MSG_IMAGE_OFFER] = {"image_offer", WF_LANE_NORMAL, ALL(image)},
    [WF_MSG_IMAGE_ACK] = {"image_ack", WF_LANE_NORMAL, ALL(image)},
    [WF_MSG_IMAGE_CHUNK] = {"image_chunk", WF_LANE_BULK, ALL(image)},
    [WF_MSG_IMAGE_REQUEST] = {"image_request", WF_LANE_NORMAL, ALL(image)},
    [WF_MSG_GOSSIP] = {"gossip", WF_LANE_URGENT, ALL(gossip)},
};

static bool is_known(enum wf_msg_kind kind)
{
    return (size_t)kind < sizeof kinds / sizeof *kinds && kinds[kind].name;
}

enum wf_lane wf_msg_lane(enum wf_msg_kind kind)
{
    WF_ASSERT(is_known(kind));
    return kinds[kind].lane;
}

const char *wf_msg_name(enum wf_msg_kind kind)
{
    return is_known(kind) ? kinds[kind].name : "unknown";
}

// --- writing -------------------------------------------------------------------------------------

static void put_bytes(struct wf_buf *b, struct wf_bytes v)
{
    WF_ASSERT(v.len <= UINT32_MAX);
    wf_buf_put_u32(b, (uint32_t)v.len);
    wf_buf_append(b, v.data, v.len);
}

static uint64_t load(const void *at, size_t size)
{
    WF_ASSERT(size == 8 || size == 4 || size == 1);
    if (size == 8)
        return *(const uint64_t *)at;
    return size == 4 ? *(const uint32_t *)at : *(const uint8_t *)at;
}

static void put_field(struct wf_buf *b, const struct field *f, const struct wf_msg *m)
{
    const void *at = (const char *)m + f->at;
    switch (f->form) {
    case AS_NUMBER:
        wf_buf_put_le(b, load(at, f->size), f->size);
        break;
    case AS_FIXED:
        wf_buf_append(b, at, f->size);
        break;
    case AS_TEXT:
        WF_ASSERT(memchr(at, 0, f->size));
        put_bytes(b, (struct wf_bytes){at, strlen(at)});
        break;
    case AS_BYTES:
        put_bytes(b, *(const struct wf_bytes *)at);
    }
}

int wf_msg_encode(const struct wf_msg *msg, struct wf_buf *out)
{
    WF_ASSERT(is_known(msg->kind));
    const struct kind *k = &kinds[msg->kind];
    WF_ASSERT(k->fields != image || msg->image.data.len <= WF_IMAGE_CHUNK);
    wf_buf_put_u8(out, (uint8_t)msg->kind);
    for (size_t i = 0; i < k->n; i++)
        put_field(out, &k->fields[i], msg);
    for (uint32_t i = 0; msg->kind == WF_MSG_APPEND && i < msg->append.n; i++) {
        wf_buf_put_u64(out, msg->append.entries[i].term);
        wf_buf_put_u8(out, (uint8_t)msg->append.entries[i].type);
        put_bytes(out, msg->append.entries[i].data);
    }
    return out->failed ? WF_RESOURCE_EXHAUSTED : WF_OK;
}

// --- reading -------------------------------------------------------------------------------------

// Each get_ function marks the reader as failed if the input is not valid.

static void get_number(struct wf_reader *r, void *out, size_t size, uint64_t max)
{
    uint64_t v = wf_get_le(r, size);
    if (v > max)
        r->failed = true;
    else if (size == 8)
        *(uint64_t *)out = v;
    else if (size == 4)
        *(uint32_t *)out = (uint32_t)v;
    else
        *(uint8_t *)out = (uint8_t)v;
}

static struct wf_bytes get_bytes(struct wf_reader *r, size_t max)
{
    static const uint8_t none[1];
    uint32_t n = wf_get_u32(r);
    if (n > max)
        r->failed = true;
    const uint8_t *p = r->failed || n == 0 ? NULL : wf_get_bytes(r, n);
    return p ? (struct wf_bytes){p, n} : (struct wf_bytes){none, 0};
}

static void get_string(struct wf_reader *r, char *out, size_t size)
{
    struct wf_bytes v = get_bytes(r, size - 1);
    if (memchr(v.data, 0, v.len)) {
        r->failed = true;
        return;
    }
    memcpy(out, v.data, v.len);
    out[v.len] = 0;
}

static void get_field(struct wf_reader *r, const struct field *f, struct wf_msg *m)
{
    void *at = (char *)m + f->at;
    switch (f->form) {
    case AS_NUMBER:
        get_number(r, at, f->size, f->max);
        break;
    case AS_FIXED:
        wf_get_copy(r, at, f->size);
        break;
    case AS_TEXT:
        get_string(r, at, f->size);
        break;
    case AS_BYTES:
        *(struct wf_bytes *)at = get_bytes(r, f->max);
    }
}

static void get_entry(struct wf_reader *r, struct wf_record *e)
{
    get_number(r, &e->term, sizeof e->term, INT64_MAX);
    uint8_t type = wf_get_u8(r);
    if (type < WF_RECORD_COMMAND || type > WF_RECORD_CHANGE)
        r->failed = true;
    e->type = (enum wf_record_type)type;
    e->data = get_bytes(r, WF_PEER_FRAME_MAX);
}

// Returns WF_RESOURCE_EXHAUSTED if memory runs out.
static int get_entries(struct wf_reader *r, struct wf_msg_append *m)
{
    if (m->n > r->left / ENTRY_HEAD)
        r->failed = true;
    if (r->failed || m->n == 0)
        return WF_OK;
    m->entries = calloc(m->n, sizeof m->entries[0]);
    if (!m->entries)
        return WF_RESOURCE_EXHAUSTED;
    for (uint32_t i = 0; i < m->n && !r->failed; i++)
        get_entry(r, &m->entries[i]);
    return WF_OK;
}

static int get_body(struct wf_reader *r, struct wf_msg *m)
{
    r->failed |= !is_known(m->kind);
    if (r->failed)
        return WF_OK;
    const struct kind *k = &kinds[m->kind];
    for (size_t i = 0; i < k->n; i++)
        get_field(r, &k->fields[i], m);
    if (k->fields == status)
        for (const char *p = m->status.version; *p; p++)
            r->failed |= *p <= ' ' || *p > '~'; // people and programs read the version
    if (k->fields == image)
        r->failed |= m->image.offset > m->image.info.size ||
                     m->image.data.len > m->image.info.size - m->image.offset;
    return m->kind == WF_MSG_APPEND ? get_entries(r, &m->append) : WF_OK;
}

int wf_msg_decode(struct wf_msg *out, struct wf_bytes in, struct wf_err *err)
{
    struct wf_reader r = wf_reader_of(in.data, in.len);
    struct wf_msg m;
    memset(&m, 0, sizeof m);
    m.kind = (enum wf_msg_kind)wf_get_u8(&r);
    int rc = get_body(&r, &m);
    if (rc == WF_OK && !r.failed && r.left == 0) {
        *out = m;
        return WF_OK;
    }
    wf_msg_free(&m);
    if (rc != WF_OK)
        return wf_fail(err, (enum wf_code)rc, "out of memory for a message of %zu bytes", in.len);
    return wf_fail(err, WF_INVALID_ARGUMENT, "malformed message: kind %u (%s), %zu bytes",
                   (unsigned)m.kind, wf_msg_name(m.kind), in.len);
}

bool wf_msg_decode_heartbeat(struct wf_msg *out, struct wf_bytes beginning)
{
    struct wf_reader r = wf_reader_of(beginning.data, beginning.len);
    if (wf_get_u8(&r) != WF_MSG_APPEND)
        return false;
    *out = (struct wf_msg){.kind = WF_MSG_APPEND};
    for (size_t i = 0; i < kinds[WF_MSG_APPEND].n; i++)
        get_field(&r, &append[i], out);
    out->append.n = 0;
    return !r.failed;
}

void wf_msg_free(struct wf_msg *msg)
{
    if (msg->kind != WF_MSG_APPEND)
        return;
    free(msg->append.entries);
    msg->append.entries = NULL;
    msg->append.n = 0;
}

uint64_t wf_msg_term(const struct wf_msg *msg)
{
    switch (msg->kind) {
    case WF_MSG_VOTE:
        return msg->vote.term;
    case WF_MSG_VOTE_RESULT:
        return msg->vote_result.term;
    case WF_MSG_APPEND:
        return msg->append.term;
    case WF_MSG_APPEND_RESULT:
        return msg->append_result.term;
    case WF_MSG_INSTALL:
        return msg->install.term;
    case WF_MSG_TIMEOUT_NOW:
        return msg->timeout_now.term;
    default:
        return 0;
    }
}
