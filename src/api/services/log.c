// SPDX-License-Identifier: Apache-2.0
// LogService beyond queries: the export of the log, and the check of this node's copy.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/core/context.h"
#include "api/core/read.h"
#include "api/services/log.h"
#include "api/services/rules.h"
#include "base/assert.h"
#include "domain/pager/redactor.h"
#include "domain/pager/secret_header.h"
#include "proto/wire.h"
#include "state/core/events/event_verify.h"
#include "watchfire/v1/log.pb-c.h"

// --- ExportLog -----------------------------------------------------------------------------------

enum { EXPORT_RECORDS = 500, EXPORT_BYTES = 256 * 1024 };

struct export
{
    struct wf_line_place place; // first, so that a place is its export
    struct wf_streamer *by;
    struct wf_call *call;
    struct wf_api *api;
    uint64_t seen;       // last seq sent
    uint64_t last_seq;   // newest seq at the start, where the export ends
    bool outdated;       // an event was redacted after the start, so its pin would be missing
    bool sees_secrets;   // of old events; otherwise the export ends before the first of them
    uint64_t secret_seq; // that event, or 0
    // The message under construction.
    struct wf_buf message;
    unsigned n;
    uint64_t upto;
    struct wf_read_info info;
};

// Events before schema 10 have the values of probes' secret headers. An export cannot hide them, because
// its bytes are hashed.
static bool has_secret_header(const uint8_t *canonical, size_t len)
{
    struct wf_wire w = wf_wire_of(canonical, len);
    struct wf_wire_field f;
    bool is_config = false, found = false;
    while (!is_config && wf_wire_next(&w, &f))
        is_config = f.number == WF__EVENT__WHAT_CONFIG;
    if (!is_config)
        return false;
    Wf__Event *e = wf__event__unpack(NULL, len, canonical);
    if (!e)
        return true;
    const Wf__Probe *p = wf_event_probe(e);
    for (size_t i = 0; p && i < p->n_headers; i++)
        found |= wf_header_form(p->headers[i]) == WF_HEADER_IS_PLAIN &&
                 !strstr(p->headers[i], WF_REDACTED);
    wf__event__free_unpacked(e, NULL);
    return found;
}

// Appends a LogRecord, which is field 1 of the packed ExportLogResponse and has two fields of
// bytes.
static bool put_record(void *ctx, uint64_t seq, const uint8_t *canonical, size_t len,
                       const uint8_t hash[WF_HASH_SIZE])
{
    struct export *x = ctx;
    struct wf_buf *b = &x->message;
    if (seq > x->last_seq)
        return false;
    x->outdated = wf_event_header((struct wf_bytes){canonical, len}).redacted_by > x->last_seq;
    if (!x->sees_secrets && has_secret_header(canonical, len))
        x->secret_seq = seq;
    if (x->outdated || x->secret_seq != 0)
        return false;
    wf_wire_put_varint(b, 1 << 3 | WF_WIRE_BYTES);
    wf_wire_put_varint(b, 1 + wf_wire_varint_size(len) + len + 2 + WF_HASH_SIZE);
    wf_wire_put_bytes(b, 1, canonical, len);
    if (wf_wire_put_bytes(b, 2, hash, WF_HASH_SIZE) != WF_OK)
        return false;
    x->n++;
    x->upto = seq;
    return b->len < EXPORT_BYTES;
}

static int fill_message(struct export *x, struct wf_err *err)
{
    x->n = 0;
    int rc = wf_state_events(x->api->reader, "", x->seen, EXPORT_RECORDS, put_record, x, err);
    if (rc == WF_OK && x->outdated)
        rc = wf_fail(err, WF_ABORTED,
                     "an event was redacted while the log was being read: try again");
    if (rc == WF_OK && x->secret_seq != 0)
        rc = wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW,
                            "event %llu has a probe's secret header, so only an admin can export "
                            "the log: ask an admin to redact the header's value",
                            (unsigned long long)x->secret_seq);
    if (rc == WF_OK && x->message.failed)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    wf_wire_put_varint(&x->message, 2 << 3);
    wf_wire_put_varint(&x->message, x->last_seq);
    return rc == WF_OK ? wf_read_append_info(&x->message, &x->info.m, err) : rc;
}

static void export_wait(struct wf_call *call, void *user)
{
    struct export *x = user;
    if (!x->place.lane && !wf_call_over(call))
        wf_line_enter(&x->api->exports, &x->by->lane, &x->place);
    wf_api_turn_again(x->api);
}

static void export_over(struct wf_call *call, void *user)
{
    struct export *x = user;
    (void)call;
    wf_line_leave(&x->api->exports, &x->place);
    wf_streams_leave(x->by);
}

// Counts an export for its caller. There may be as many as watches: one that waits for its turn
// has sent nothing, so no budget of bytes counts it.
static int export_admit(struct wf_api *api, struct export *x, const char *who, struct wf_err *err)
{
    x->by = wf_streams_enter(&api->exporters, who);
    if (!x->by)
        return wf_fail_reason(
            err, WF_RESOURCE_EXHAUSTED, WF_WHY_QUEUE_FULL,
            "%s has reached its share of exports on this server: try again when they finish", who);
    return WF_OK;
}

// Sends messages until the stream's queue is full or the export is complete. A message that does
// not fit is dropped and made again later, so that no memory is held meanwhile.
static void export_more(struct export *x)
{
    struct wf_err err;
    WF_WORKING_ON(&wf_call_http(x->call)->work);
    for (; x->seen < x->last_seq; x->seen = x->upto) {
        int rc = fill_message(x, &err);
        if (rc == WF_OK && x->n == 0)
            rc = wf_fail(&err, WF_DATA_LOSS, "the log ends at seq %llu, but began with %llu",
                         (unsigned long long)x->seen, (unsigned long long)x->last_seq);
        bool sent = rc == WF_OK && wf_call_send_packed(x->call, x->message.data, x->message.len);
        wf_buf_free(&x->message);
        if (rc != WF_OK)
            wf_api_fail(x->api, x->call, &err);
        if (!sent)
            return;
    }
    wf_call_finish(x->call);
}

bool wf_exports_go_on(struct wf_api *api)
{
    struct export *x = (struct export *)wf_line_next(&api->exports);
    if (x) {
        struct wf_call *call = wf_call_ref(x->call);
        export_more(x);
        wf_call_unref(call);
    }
    return api->exports.n == 0;
}

void wf_export_log(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info)
{
    const Wf__ExportLogRequest *q = (const void *)wf_call_request(call);
    struct wf_err err;
    struct wf_state_view end;
    struct export *x = calloc(1, sizeof *x);
    int rc = x ? WF_OK : wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory");
    if (rc == WF_OK && !info->stale)
        rc = wf_state_check_place(api->reader, q->after_seq, NULL, &err);
    if (rc == WF_OK)
        rc = wf_state_reader_view(api->reader, &end, &err);
    if (rc == WF_OK)
        rc = export_admit(api, x, who->share, &err);
    if (rc != WF_OK) {
        wf_api_fail(api, call, &err);
        free(x);
        return;
    }
    x->api = api;
    x->call = call;
    x->last_seq = end.seq;
    x->sees_secrets = who->role == WF__ROLE__ADMIN || api->o.port->board->schema < WF_SCHEMA_10;
    wf_read_info_keep(&x->info, info);
    x->seen = q->after_seq;
    wf_buf_init(&x->message, EXPORT_BYTES + WF_EVENT_MAX + WF_COMMAND_MAX);
    wf_call_set_user(call, x, export_over, free);
    wf_call_on_writable(call, export_wait);
    export_wait(call, x);
}

// --- VerifyLog -----------------------------------------------------------------------------------

// A check of the whole chain. It takes seconds, so it runs on the thread pool with its own reader.
// One runs at a time, and each caller has one place in the line.
struct wf_verify {
    struct wf_verify *next;
    char share[sizeof((struct wf_principal *)0)->share];
    uv_work_t work;
    struct wf_api *api;
    struct wf_call *call;
    struct wf_read_info info;
    struct wf_state_reader *reader;
    int rc;
    struct wf_err err;
    struct wf_event_chain chain;
};

static void verify_run(uv_work_t *work)
{
    struct wf_verify *v = work->data;
    WF_WORKING_WITHIN(&wf_call_http(v->call)->work, WF_HANG_NEVER);
    if (v->rc == WF_OK)
        v->rc = wf_state_give_way(v->reader, &v->err);
    if (v->rc == WF_OK)
        v->rc = wf_state_verify_chain(v->reader, &v->chain, &v->err);
}

static void verify_reply(struct wf_verify *v)
{
    enum { LISTED = 10000 };
    Wf__VerifyLogResponse r = WF__VERIFY_LOG_RESPONSE__INIT;
    struct wf_event_chain *chain = &v->chain;
    size_t n = chain->n_redactions;
    uint64_t seqs[LISTED];

    r.valid = chain->broken_seq == 0;
    r.events = chain->seq;
    r.broken_seq = chain->broken_seq;
    r.head = (ProtobufCBinaryData){sizeof chain->head, chain->head};
    r.redacted_events = chain->n_gaps;
    r.redaction_seqs = seqs;
    for (size_t i = n > LISTED ? n - LISTED : 0; i < n; i++)
        seqs[r.n_redaction_seqs++] = chain->redactions[i].seq;
    r.node = v->api->o.node;
    r.read = &v->info.m;
    wf_call_reply(v->call, &r.base);
}

static void verify_first(struct wf_api *api);

static void verify_done(uv_work_t *work, int status)
{
    struct wf_verify *v = work->data;
    struct wf_api *api = v->api;
    (void)status; // the work is never cancelled
    api->verifying = v->next;
    if (api->verifying)
        verify_first(api);
    api->jobs--;
    if (v->rc != WF_OK || (!wf_call_over(v->call) && !wf_api_may_still(api, v->call, &v->err))) {
        wf_api_fail(api, v->call, &v->err);
    } else {
        verify_reply(v);
    }
    wf_event_chain_free(&v->chain);
    if (v->reader)
        wf_state_reader_close(v->reader);
    wf_call_unref(v->call);
    free(v);
}

static void verify_first(struct wf_api *api)
{
    struct wf_verify *v = api->verifying;
    v->rc = wf_call_over(v->call) ? wf_fail(&v->err, WF_CANCELLED, "nobody waits for it")
                                  : wf_state_reader_open(&v->reader, api->o.state, &v->err);
    if (v->rc != WF_OK)
        v->reader = NULL;
    int rc = uv_queue_work(api->o.loop, &v->work, verify_run, verify_done);
    WF_ASSERT(rc == 0);
}

void wf_verify_log(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info)
{
    struct wf_verify **place = &api->verifying;
    struct wf_err err;
    while (*place && strcmp((*place)->share, who->share) != 0)
        place = &(*place)->next;
    if (*place) {
        wf_fail_reason(
            &err, WF_RESOURCE_EXHAUSTED, WF_WHY_VERIFY_RUNNING,
            "this server is checking its log for you already: try again when it is done");
        wf_api_fail(api, call, &err);
        return;
    }
    struct wf_verify *v = *place = calloc(1, sizeof *v);
    if (!v) {
        wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory");
        wf_api_fail(api, call, &err);
        return;
    }
    strcpy(v->share, who->share);
    v->work.data = v;
    v->api = api;
    v->call = wf_call_ref(call);
    wf_read_info_keep(&v->info, info);
    api->jobs++;
    if (v == api->verifying)
        verify_first(api);
}
