// SPDX-License-Identifier: Apache-2.0
// A dispatch that is under way, with copies of all that it needs. For the courier. One thread at a
// time, but for the two flags.
#ifndef WF_NOTIFY_FLIGHT_H
#define WF_NOTIFY_FLIGHT_H

#include <curl/curl.h>
#include <stdatomic.h>

#include "base/arena.h"
#include "base/clock.h"
#include "delivery/notify/dispatch.h"

enum { WF_SMTP_ERROR_MAX = 512 }; // the longest line of RFC 5321

struct wf_flight {
    enum wf_dispatch_kind kind;
    bool knock, capture, stop_when_connected;
    CURL *curl;             // NULL for a program
    atomic_bool called_off; // the message stays here unless it has left
    atomic_bool aborted;    // end at once
    struct wf_dispatch_end end;

    bool oauth;                         // it logs in with an access token
    bool login_refused;                 // by the server
    char smtp_error[WF_SMTP_ERROR_MAX]; // the start of its last error reply
    bool smtp_error_continues;          // that reply has more lines
    bool sent_recipient;                // the last command was RCPT TO
    wf_mono_ns connect_deadline;        // for its TCP connection
    wf_mono_ns began, deadline;
    wf_mono_ns transmit_deadline; // applies until the message has left
    bool ordered, was_frozen;
    int dialed[2], socket;   // if ordered: the latest for IPv4 and IPv6, and the connected one
    wf_mono_ns active_at;    // of the latest wf_flight_tick()
    struct curl_slist *list; // headers, or the recipient
    struct wf_buf bytes;     // the answer, or the mail
    struct wf_arena arena;
    char *secret; // of end.filter
    char *argv[WF_DISPATCH_LIST], *env[WF_DISPATCH_LIST];
};

// Prepares a flight, which must be zero, to end within ms. ca may be NULL. False: out of memory.
// Either way the caller calls wf_flight_free().
bool wf_flight_init(struct wf_flight *f, const struct wf_dispatch *e, unsigned ms, const char *ca);
void wf_flight_free(struct wf_flight *f);

// Sets the access token of a flight whose dispatch has a token_url. False: out of memory.
bool wf_flight_set_token(struct wf_flight *f, const char *token);
// Replaces the URL before the flight starts. False: out of memory.
bool wf_flight_set_url(struct wf_flight *f, const char *url);
// Ends an HTTP flight that has not started with the response to a request that it depended on.
void wf_flight_end_with(struct wf_flight *f, const struct wf_dispatch_end *response);
// An ordered flight needs this call every second, except during wf_flight_run(). After a much longer
// pause it is abandoned: another server may have sent it and later ones, unknown to this one.
void wf_flight_tick(struct wf_flight *f);
// Sends a mail or runs a program, and fills f->end. Blocks.
void wf_flight_run(struct wf_flight *f);
// Fills f->end when libcurl is done.
void wf_flight_land(struct wf_flight *f, CURLcode code);

#endif
