// SPDX-License-Identifier: Apache-2.0
// Internals of the HTTP/2 server session, shared by h2_session.c (input, output, timeouts, drain),
// h2_callbacks.c (callbacks of nghttp2) and h2_stream.c (streams as exchanges).
#ifndef WF_HTTP_H2_INTERNAL_H
#define WF_HTTP_H2_INTERNAL_H

#include <nghttp2/nghttp2.h>

#include "base/ratelimit.h"
#include "base/buf.h"
#include "base/arena.h"
#include "net/http/exchange_internal.h"
#include "net/http/session.h"

enum { H2_HEADERS_FIRST = 16 };

struct h2_stream {
    struct wf_exchange ex; // must be first
    struct h2 *h2;
    int32_t id;
    bool too_large;    // the header list is; answered with 431
    bool request_done; // END_STREAM has arrived
    bool sent;         // our END_STREAM was sent, at sent_at
    bool deferred;     // nghttp2 waits for wf_exchange_write()
    bool hungry;       // in the list of streams that can take more data
    uint64_t sent_at;
    size_t header_bytes, header_room;
    size_t cost;       // long headers, and WF_ANSWER_COST once answered
    size_t unconsumed; // request bytes that the handler still holds
    struct wf_buf out; // response body
    size_t out_at;
    uint64_t waits_since; // now_ms when the body was last empty; bytes read since
    size_t taken;
    struct wf_header *trailers;
    size_t n_trailers;
    LIST_ENTRY(h2_stream) others; // of the session, or the unused streams
    SLIST_ENTRY(h2_stream) next_hungry;
    struct wf_header first_headers[H2_HEADERS_FIRST];
    struct wf_arena arena;
};

enum h2_drain { H2_SERVING, H2_NOTICED, H2_GOING };

// Where the input is in its frames. nghttp2 does not tell, and cannot pause after each kind of frame.
struct h2_frames {
    uint8_t head[9]; // u24 length, type, flags, stream
    size_t have;     // bytes of the head
    size_t left;     // bytes of the payload that are to come
};

struct h2 {
    struct wf_http_session base; // must be first
    nghttp2_session *ng;
    LIST_HEAD(, h2_stream) streams;
    unsigned n_streams;
    SLIST_HEAD(, h2_stream) hungry;
    // Sum over all streams: request bytes held by the handler, response bytes not read by the
    // client, and the cost of answered streams.
    size_t buffered;
    size_t continued;    // memory of a header block that goes on over several frames
    struct wf_buf stash; // input not parsed yet, because the output is stuck or the turn is over
    bool stuck;          // reading is paused because of this
    struct h2_frames frames;
    uint64_t ended_at;
    bool ended; // close once the output is sent
    bool got_settings;
    enum h2_drain drain;
    uint64_t noticed_at;         // when the first GOAWAY was queued
    uint64_t idle_since;         // when the last stream ended
    uint64_t ping_at;            // our keepalive ping; 0 if none is unanswered
    uint64_t last_ping;          // the client's last ping
    unsigned strikes;            // pings of the client at too short intervals
    struct wf_ratelimit control; // of control frames
    unsigned updates;            // window updates that our answers have earned
};

// h2_callbacks.c
nghttp2_session_callbacks *wf_h2_callbacks(void); // made once, never freed; NULL: out of memory

// h2_stream.c
struct h2_stream *wf_h2_stream_new(struct h2 *h2, int32_t id);
void wf_h2_stream_free(struct h2_stream *st);
void wf_h2_stream_reject(struct h2_stream *st, int status);
// Counts memory that the stream has until it ends, like an answer that is not read.
void wf_h2_stream_count(struct h2_stream *st, size_t bytes);
bool wf_h2_stream_is_stalled(const struct h2_stream *st, uint64_t now);
void wf_h2_free_spares(struct wf_http_shared *shared);

// h2_session.c
void wf_h2_wake(struct h2 *h2);
void wf_h2_count_unread(struct h2 *h2);
void wf_h2_ping_answered(struct h2 *h2, const uint8_t opaque[8]);
// Ends the connection with a GOAWAY. error is one of NGHTTP2_...; debug may be "".
void wf_h2_abort(struct h2 *h2, uint32_t error, const char *debug);

#endif
