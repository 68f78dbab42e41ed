// SPDX-License-Identifier: Apache-2.0
#include "net/http/request.h"

#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "net/http/browser.h"
#include "net/http/usual.h"

struct wf_requests {
    uv_loop_t *loop;
    struct wf_deadlines deadlines;
    uv_timer_t timer;    // for the earliest deadline
    wf_mono_ns timer_at; // UINT64_MAX: not running
    struct wf_budget bytes;
    bool secondary;
    size_t open; // requests that are not over
    struct wf_request_metrics metric;
};

// --- deadlines ---

static void on_timer(uv_timer_t *timer);

// Starts the timer for the earliest deadline. A removed deadline does not stop the timer, so it may
// fire early, but never late.
static void arm_timer(struct wf_requests *all)
{
    const struct wf_deadline *first = wf_deadlines_first(&all->deadlines);
    if (!first || all->timer_at <= first->at)
        return;
    wf_mono_ns now = wf_clock_mono_ns();
    uint64_t ms = first->at > now ? (first->at - now + 999999) / 1000000 : 0;
    all->timer_at = first->at;
    uv_update_time(all->loop);
    uv_timer_start(&all->timer, on_timer, ms, 0);
}

// Returns the time by which a request must be complete: half a minute, and more for the bytes
// already received.
static wf_mono_ns body_due(const struct wf_request *r)
{
    if (r->coming_since == 0)
        return UINT64_MAX;
    return r->coming_since + (WF_REQUEST_BODY_MS + (wf_mono_ns)r->came / WF_SLOWEST) * 1000000;
}

static int arm(struct wf_request *r, struct wf_err *err)
{
    wf_mono_ns body = body_due(r), at = r->due < body ? r->due : body;
    wf_deadlines_remove(&r->all->deadlines, &r->deadline);
    r->deadline.at = at;
    if (at == UINT64_MAX)
        return WF_OK;
    if (wf_deadlines_add(&r->all->deadlines, &r->deadline, at) != WF_OK)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "the server is out of memory");
    arm_timer(r->all);
    return WF_OK;
}

static void expire(struct wf_request *r, wf_mono_ns now)
{
    struct wf_err err;
    if (r->due <= now)
        wf_fail(&err, WF_DEADLINE_EXCEEDED, "the deadline passed before there was an answer");
    else if (body_due(r) <= now)
        wf_fail(&err, WF_DEADLINE_EXCEEDED, "timed out reading the request");
    else if (arm(r, &err) == WF_OK) // more of the request has arrived since
        return;
    wf_request_ref(r);
    r->kind->fail(r, &err);
    wf_request_unref(r);
}

static void on_timer(uv_timer_t *timer)
{
    struct wf_requests *all = timer->data;
    wf_mono_ns now = wf_clock_mono_ns();
    struct wf_deadline *d;
    all->timer_at = UINT64_MAX;
    while ((d = wf_deadlines_first(&all->deadlines)) && d->at <= now)
        expire((struct wf_request *)(void *)((char *)d - offsetof(struct wf_request, deadline)),
               now);
    arm_timer(all);
}

// --- life ---

struct wf_request *wf_request_ref(struct wf_request *r)
{
    WF_ASSERT(r->refs > 0);
    r->refs++;
    return r;
}

static void free_parts(struct wf_request *r)
{
    wf_arena_reset(&r->arena);
    r->n_headers = 0;
    wf_buf_free(&r->body);
}

void wf_request_unref(struct wf_request *r)
{
    WF_ASSERT(r->refs > 0);
    r->refs--;
    if (r->refs == 1 && r->over && r->ex)
        free_parts(r); // only the answer is left, which may wait for a slow reader
    if (r->refs > 0)
        return;
    WF_ASSERT(!r->ex && r->over);
    if (r->kind->release)
        r->kind->release(r);
    free_parts(r);
    free(r);
}

static size_t *held_by_address(const struct wf_request *r)
{
    return r->all->secondary ? &r->holdings->secondary_bytes : &r->holdings->request_bytes;
}

void wf_request_hold(struct wf_request *r, size_t n)
{
    wf_budget_move(&r->all->bytes, held_by_address(r), r->held, n);
    r->held = n;
}

void wf_request_settle(struct wf_request *r, int code)
{
    WF_ASSERT(!r->over && r->all->open > 0);
    r->over = true;
    r->all->open--;
    wf_deadlines_remove(&r->all->deadlines, &r->deadline);
    wf_request_hold(r, 0);
    if (r->kind->over)
        r->kind->over(r, code);
}

// --- requests coming in ---

// Checks that incomplete requests have room, in total and for this address.
static int check_room(struct wf_request *r, struct wf_err *err)
{
    if (r->over || wf_budget_room_for_address(&r->all->bytes, *held_by_address(r), 0))
        return WF_OK;
    wf_metric_add(r->all->metric.limit_hit, 1);
    return wf_fail_reason(
        err, WF_RESOURCE_EXHAUSTED, WF_WHY_QUEUE_FULL,
        "too many incomplete requests, from your address or in total: try again later");
}

static int too_long(const struct wf_request *r, struct wf_err *err)
{
    return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_LONG,
                          "the body is larger than %zu bytes", r->body_max);
}

static int collect(struct wf_request *r, const uint8_t *data, size_t len, struct wf_err *err)
{
    if (len > r->body_max - r->body.len)
        return too_long(r, err);
    if (wf_buf_append(&r->body, data, len) != WF_OK)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "the server is out of memory");
    wf_request_hold(r, WF_CALL_COST + r->body.len);
    return WF_OK;
}

static void on_data(struct wf_exchange *ex, void *user, const uint8_t *data, size_t len)
{
    struct wf_request *r = wf_request_ref(user);
    WF_WORKING_ON(&r->work);
    struct wf_err err;
    int rc = WF_OK;
    WF_ASSERT(r->ex == ex);
    if (!r->over && !r->whole)
        rc = r->kind->part ? r->kind->part(r, data, len, &err) : collect(r, data, len, &err);
    r->came += len;
    if (rc != WF_OK)
        wf_metric_add(r->all->metric.limit_hit, rc == WF_RESOURCE_EXHAUSTED);
    else
        rc = check_room(r, &err);
    if (rc != WF_OK)
        r->kind->fail(r, &err);
    if (r->ex)
        wf_exchange_consume(ex, len);
    wf_request_unref(r);
}

static void on_end(struct wf_exchange *ex, void *user)
{
    struct wf_request *r = wf_request_ref(user);
    WF_WORKING_ON(&r->work);
    struct wf_err err;
    WF_ASSERT(r->ex == ex);
    if (!r->over && !r->whole) {
        r->whole = true;
        r->coming_since = 0;
        if (r->deadline.at == r->due || arm(r, &err) == WF_OK) // it may have been that of the body
            r->kind->whole(r);
        else
            r->kind->fail(r, &err);
    }
    wf_request_unref(r);
}

static void on_writable(struct wf_exchange *ex, void *user)
{
    struct wf_request *r = wf_request_ref(user);
    WF_WORKING_ON(&r->work);
    WF_ASSERT(r->ex == ex);
    if (!r->over && r->kind->writable)
        r->kind->writable(r);
    wf_request_unref(r);
}

static void on_drain(struct wf_exchange *ex, void *user)
{
    struct wf_request *r = wf_request_ref(user);
    WF_ASSERT(r->ex == ex);
    r->draining = true;
    if (!r->over && r->kind->drain)
        r->kind->drain(r);
    wf_request_unref(r);
}

static void on_closed(struct wf_exchange *ex, void *user, int code)
{
    struct wf_request *r = user;
    (void)code;
    WF_ASSERT(r->ex == ex);
    r->ex = NULL;
    if (!r->over)
        wf_request_settle(r, WF_CANCELLED);
    wf_request_unref(r);
}

static const struct wf_http_handler exchange_handler = {
    .data = on_data,
    .end = on_end,
    .writable = on_writable,
    .drain = on_drain,
    .closed = on_closed,
};

void *wf_request_new(struct wf_requests *all, struct wf_exchange *ex,
                     const struct wf_request_kind *kind, size_t size)
{
    struct wf_request *r = malloc(size);
    WF_ASSERT(size >= sizeof *r && kind->whole && kind->fail);
    if (!r)
        return NULL;
    memset(r, 0, offsetof(struct wf_request, arena));
    memset(r + 1, 0, size - sizeof *r);
    wf_arena_init(&r->arena, WF_CALL_MEMORY_MAX);
    r->refs = 1;
    r->all = all;
    r->kind = kind;
    r->ex = ex;
    r->holdings = wf_exchange_holdings(ex);
    r->client = wf_exchange_client(ex);
    r->draining = wf_exchange_draining(ex);
    r->began = r->coming_since = wf_clock_mono_ns();
    r->due = UINT64_MAX;
    const struct wf_identity *peer = wf_exchange_peer(ex);
    if (peer)
        r->peer = *peer;
    all->open++;
    wf_request_hold(r, WF_CALL_COST);
    wf_exchange_set_handler(ex, &exchange_handler, r);
    return r;
}

struct wf_request *wf_request_detached(struct wf_bytes body)
{
    static const struct wf_request_kind nothing;
    struct wf_request *r = calloc(1, sizeof *r);
    if (!r)
        return NULL;
    wf_arena_init(&r->arena, WF_CALL_MEMORY_MAX);
    wf_buf_init(&r->body, body.len + 1);
    r->refs = 1;
    r->kind = &nothing;
    r->work = wf_work_current();
    r->whole = r->over = true;
    if (body.len == 0 || wf_buf_append(&r->body, body.data, body.len) == WF_OK)
        return r;
    wf_request_unref(r);
    return NULL;
}

int wf_request_open(struct wf_request *r, size_t body_max, wf_mono_ns due, struct wf_err *err)
{
    const char *length = r->kind->part ? NULL : wf_request_header(r, "content-length");
    wf_buf_init(&r->body, body_max + 1);
    r->body_max = body_max;
    r->due = due;
    if (length && strtoull(length, NULL, 10) > body_max) {
        wf_metric_add(r->all->metric.limit_hit, 1);
        return too_long(r, err);
    }
    int rc = arm(r, err);
    return rc == WF_OK ? check_room(r, err) : rc;
}

int wf_request_discard_body(struct wf_request *r, struct wf_err *err)
{
    r->whole = true;
    r->coming_since = 0;
    wf_buf_free(&r->body);
    wf_request_hold(r, WF_CALL_COST);
    int rc = arm(r, err);
    return rc == WF_OK ? check_room(r, err) : rc;
}

int wf_request_expect(struct wf_request *r, bool pending, struct wf_err *err)
{
    if (!pending)
        r->coming_since = 0;
    if (!pending || r->coming_since != 0)
        return WF_OK;
    r->coming_since = wf_clock_mono_ns();
    r->came = 0;
    return arm(r, err);
}

const char *wf_request_header(const struct wf_request *r, const char *name)
{
    return r->ex ? wf_exchange_header(r->ex, name) : NULL;
}

const struct wf_identity *wf_request_peer(const struct wf_request *r)
{
    // Ask the connection while it exists, because the certificate may have been revoked since.
    const struct wf_identity *now = r->ex ? wf_exchange_peer(r->ex) : NULL;
    return now ? now : &r->peer;
}

// --- answers ---

int wf_http_status(int code)
{
    static const short statuses[WF_CODE_MAX_] = {
        [WF_OK] = 200,
        [WF_CANCELLED] = 499,
        [WF_UNKNOWN] = 500,
        [WF_INVALID_ARGUMENT] = 400,
        [WF_DEADLINE_EXCEEDED] = 504,
        [WF_NOT_FOUND] = 404,
        [WF_ALREADY_EXISTS] = 409,
        [WF_PERMISSION_DENIED] = 403,
        [WF_RESOURCE_EXHAUSTED] = 429,
        [WF_FAILED_PRECONDITION] = 400,
        [WF_ABORTED] = 409,
        [WF_OUT_OF_RANGE] = 400,
        [WF_UNIMPLEMENTED] = 501,
        [WF_INTERNAL] = 500,
        [WF_UNAVAILABLE] = 503,
        [WF_DATA_LOSS] = 500,
        [WF_UNAUTHENTICATED] = 401,
    };
    WF_ASSERT(code >= 0 && code < WF_CODE_MAX_);
    return statuses[code];
}

void wf_request_set_header(struct wf_request *r, const char *name, const char *value)
{
    if (r->over || r->n_headers == WF_REPLY_HEADERS_MAX)
        return;
    const char *n = wf_usual_or_copy(&r->arena, name);
    const char *v = wf_usual_or_copy(&r->arena, value);
    if (wf_exchange_is_cleartext(r->ex) && strcmp(name, "set-cookie") == 0) {
        char *cookie = wf_arena_text(&r->arena, value);
        if (cookie)
            wf_browser_relax_cookie(cookie);
        v = cookie;
    }
    if (n && v)
        r->headers[r->n_headers++] = (struct wf_header){n, v};
}

size_t wf_request_headers(const struct wf_request *r, const char *type, struct wf_header *h)
{
    h[0] = (struct wf_header){wf_usual.content_type, type};
    for (size_t i = 0; i < r->n_headers; i++)
        h[i + 1] = r->headers[i];
    return r->n_headers + 1;
}

void wf_request_reply(struct wf_request *r, int status, const char *type, const void *body,
                      size_t len)
{
    if (r->over)
        return;
    wf_exchange_reply(r->ex, status, type, body, len, r->headers, r->n_headers);
    wf_request_settle(r, WF_OK);
}

// --- what they share ---

struct wf_requests *wf_requests_new(uv_loop_t *loop, struct wf_metrics *metrics)
{
    struct wf_requests *all = calloc(1, sizeof *all);

    if (!all)
        return NULL;
    all->loop = loop;
    all->timer_at = UINT64_MAX;
    all->bytes.max = WF_REQUEST_BYTES_MAX;
    wf_deadlines_init(&all->deadlines);
    uv_timer_init(loop, &all->timer);
    all->timer.data = all;
    uv_unref((uv_handle_t *)&all->timer);
    wf_request_metrics_init(&all->metric, metrics, NULL);
    return all;
}

static void on_timer_closed(uv_handle_t *h)
{
    free(h->data);
}

void wf_requests_free(struct wf_requests *all)
{
    if (!all)
        return;
    WF_ASSERT(all->open == 0 && all->bytes.used == 0);
    wf_deadlines_free(&all->deadlines);
    uv_close((uv_handle_t *)&all->timer, on_timer_closed);
}

void wf_requests_set_secondary(struct wf_requests *all)
{
    all->secondary = true;
}

struct wf_budget *wf_requests_bytes(struct wf_requests *all)
{
    return &all->bytes;
}
