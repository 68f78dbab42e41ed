// SPDX-License-Identifier: Apache-2.0
// Internals of the HTTP/1.1 server session, shared by h1_request.c (input), h1_response.c (output
// and the exchange's functions) and h1_session.c (lifetime). It handles one exchange at a time;
// pipelined requests wait in the input buffer.
#ifndef WF_HTTP_H1_INTERNAL_H
#define WF_HTTP_H1_INTERNAL_H

#include <llhttp.h>

#include "base/buf.h"
#include "net/http/exchange_internal.h"
#include "net/http/prescan.h"
#include "net/http/session.h"

enum {
    H1_FIELDS_MAX = 128,
    H1_KEEP = 4096, // larger empty buffers are freed: no limit counts them
};

enum h1_phase {
    H1_IDLE, // between requests
    H1_HEAD, // a head has begun to arrive
    H1_BODY,
    H1_TRAILERS, // after the last chunk
    H1_ANSWER,   // request complete, response not
    H1_OVER,     // nothing more is read
};

struct h1 {
    struct wf_exchange ex; // must be first; the current request
    struct wf_http_session base;
    enum h1_phase phase;
    uint64_t phase_at; // now_ms when the phase began
    struct wf_prescan scan;
    llhttp_t parser;
    struct wf_buf in; // not parsed yet
    size_t in_at;
    bool parsing;       // guards against recursion through the handler
    struct wf_buf head; // the memory of the exchange's strings
    struct wf_header fields[H1_FIELDS_MAX];
    uint64_t body_bytes;
    size_t unconsumed;
    size_t answered; // unread response bytes when the answer was complete, and that time
    uint64_t answered_at;
    bool last_chunk;  // the size line of the last chunk was read
    bool served;      // a request was answered before this one
    bool paused;      // reading is paused, for the handler or for pipelined requests
    bool keep_alive;  // the request asks to keep the connection open
    bool expects;     // the request has Expect: 100-continue
    bool chunked;     // the response is chunked
    bool wrote;       // since the handler was last asked for more data
    bool close_after; // close the connection after the response
};

static inline struct h1 *h1_of_session(struct wf_http_session *s)
{
    return (struct h1 *)((char *)s - offsetof(struct h1, base));
}

// h1_request.c
void wf_h1_process(struct h1 *h1);
void wf_h1_take_input(struct h1 *h1, const uint8_t *data, size_t len);

// h1_response.c
extern const struct wf_exchange_ops wf_h1_exchange_ops;
void wf_h1_wake(struct h1 *h1);
// Answers with an error instead of the handler and ends the connection.
void wf_h1_reject(struct h1 *h1, int status, const char *why);
void wf_h1_continue(struct h1 *h1); // sends 100 Continue

// h1_session.c
void wf_h1_set_phase(struct h1 *h1, enum h1_phase phase);
void wf_h1_count_unread(struct h1 *h1);

#endif
