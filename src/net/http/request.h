// SPDX-License-Identifier: Apache-2.0
// One HTTP request from its first byte to its answer: what pages, webhooks and RPC calls have in
// common. It collects the body, has a deadline, and counts the memory that incomplete requests
// take. Requests are reference-counted, because an answer may come from another thread's work after
// the client has left. All functions run on the request's loop thread.
//
// Body and arena are there until the last reference is given back, also after the answer.
//
// A request is over once it was answered, or when the client has left or the deadline has passed.
// Answers then have no effect, so whoever answers need not check.
#ifndef WF_HTTP_REQUEST_H
#define WF_HTTP_REQUEST_H

#include "base/arena.h"
#include "base/buf.h"
#include "base/clock.h"
#include "base/telemetry/metrics.h"
#include "base/work/work.h"
#include "net/http/deadline.h"
#include "net/http/exchange.h"

struct wf_request;

// The events of a kind of request. All but whole and fail may be NULL.
struct wf_request_kind {
    // A part of the body has arrived. An error is the answer. NULL: collect the body in r->body.
    int (*part)(struct wf_request *r, const uint8_t *data, size_t len, struct wf_err *err);
    // The whole request has arrived.
    void (*whole)(struct wf_request *r);
    // Answers with an error: the body is too large, or it is too late.
    void (*fail)(struct wf_request *r, const struct wf_err *err);
    // The client has read enough for more of the answer.
    void (*writable)(struct wf_request *r);
    // The connection ends soon. An endless answer should end now.
    void (*drain)(struct wf_request *r);
    // The request is over. code is WF_OK if it was answered well.
    void (*over)(struct wf_request *r, int code);
    // The last reference is gone. The memory of r is freed afterwards.
    void (*release)(struct wf_request *r);
};

// What the requests of one loop share: the limit of their memory, and a timer.
struct wf_requests;

struct wf_request {
    unsigned refs;
    bool whole; // all of it has arrived
    bool over;
    bool draining;
    struct wf_requests *all;
    const struct wf_request_kind *kind;
    struct wf_exchange *ex;       // NULL once it is closed
    struct wf_holdings *holdings; // of the client's address; until the request is over
    uint64_t client;              // see wf_exchange_client()
    struct wf_identity peer;      // as it was at the beginning
    struct wf_work work;          // set by the kind; its events continue it
    struct wf_buf body;
    size_t body_max;
    size_t held; // bytes counted for this request

    wf_mono_ns began;
    wf_mono_ns due;              // the answer; UINT64_MAX: no limit
    wf_mono_ns coming_since;     // when the body, or the next message of a stream, began; 0: none
    size_t came;                 // bytes received since then
    struct wf_deadline deadline; // the earlier of both

    struct wf_header headers[WF_REPLY_HEADERS_MAX]; // of the answer
    size_t n_headers;
    struct wf_arena arena; // last, so that it need not be cleared
};

struct wf_requests *wf_requests_new(uv_loop_t *loop, struct wf_metrics *metrics);
// Requires that all requests are over. The loop must run once more to close the timer.
void wf_requests_free(struct wf_requests *all);
// Counts these requests separately from an address's other requests at the same listener.
void wf_requests_set_secondary(struct wf_requests *all);
// Returns the budget of bytes in incomplete requests.
struct wf_budget *wf_requests_bytes(struct wf_requests *all);

// Makes a request of an exchange and takes the exchange over. size is that of a struct that begins
// with a struct wf_request; the rest of it is zeroed. The first reference belongs to the exchange.
// NULL if out of memory: the exchange is then as it was.
void *wf_request_new(struct wf_requests *all, struct wf_exchange *ex,
                     const struct wf_request_kind *kind, size_t size);
// Makes a request with a copy of that body, for work that no HTTP client waits for. It is over from
// the start, and the caller has its only reference. NULL if out of memory.
struct wf_request *wf_request_detached(struct wf_bytes body);
// Begins to receive a body of at most body_max bytes. The answer is due at that time; UINT64_MAX: no
// limit. An error is the answer.
int wf_request_open(struct wf_request *r, size_t body_max, wf_mono_ns due, struct wf_err *err);

// Drops the body, also what is still to come. The request counts as whole, but whole() is not called.
int wf_request_discard_body(struct wf_request *r, struct wf_err *err);

struct wf_request *wf_request_ref(struct wf_request *r);
void wf_request_unref(struct wf_request *r);

// Returns a header of the request by its lower-case name, or NULL. Headers are available only while
// the client is connected.
const char *wf_request_header(const struct wf_request *r, const char *name);
const struct wf_identity *wf_request_peer(const struct wf_request *r);

// Counts the n bytes that the kind holds of a request by now. r->body is counted without this.
void wf_request_hold(struct wf_request *r, size_t n);
// For streams of messages: pending is true while a part of a message has arrived. The rest of it
// must then come in time.
int wf_request_expect(struct wf_request *r, bool pending, struct wf_err *err);

// Adds a header to the answer, at most WF_REPLY_HEADERS_MAX. The texts are copied.
void wf_request_set_header(struct wf_request *r, const char *name, const char *value);

// Sends a whole answer. The request is then over.
void wf_request_reply(struct wf_request *r, int status, const char *type, const void *body,
                      size_t len);
// Fills h (WF_REPLY_HEADERS_MAX + 1) with content type and headers of an answer in pieces, which is
// sent with the functions of r->ex, if that is not NULL. Returns their number.
size_t wf_request_headers(const struct wf_request *r, const char *type, struct wf_header *h);
// Marks the request as over. code is WF_OK if it was answered well. The answer may still be sent.
void wf_request_settle(struct wf_request *r, int code);

// Returns the HTTP status for a code, such as 404 for WF_NOT_FOUND.
int wf_http_status(int code);

#endif
