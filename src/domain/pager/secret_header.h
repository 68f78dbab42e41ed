// SPDX-License-Identifier: Apache-2.0
// The secret headers of probes, such as Authorization. Pure, any thread. The state machine depends on
// which headers count, so another list needs another schema version.
//
// Such a header is a line in one of three forms:
//
//   plain      "Authorization: Bearer abc"       as the user gives it, and as a check sends it
//   encrypted  "Authorization:" "\x01" "9f3c..."  the whole plain line in hexadecimal; never shown
//   hidden     "Authorization: (hidden)"         in the probe's document
#ifndef WF_PAGER_SECRET_HEADER_H
#define WF_PAGER_SECRET_HEADER_H

#include "base/arena.h"
#include "base/buf.h"
#include "watchfire/v1/log.pb-c.h"
#include "watchfire/v1/probe.pb-c.h"

#define WF_HEADER_HIDDEN "(hidden)"
// See GetProbeRequest.known_headers. It counts as hidden, so that sending it back stores nothing.
#define WF_HEADER_DIFFERENT "(different)"

enum wf_header_form {
    WF_HEADER_IS_PUBLIC, // no secret header, or one without a value
    WF_HEADER_IS_PLAIN,
    WF_HEADER_IS_ENCRYPTED,
    WF_HEADER_IS_HIDDEN,
};

enum wf_header_form wf_header_form(const char *line);
bool wf_headers_have_same_name(const char *a, const char *b);
bool wf_probe_has_header(const Wf__Probe *p, enum wf_header_form form);

// Results are in the arena, which must not fail.
const char *wf_header_name(struct wf_arena *a, const char *line);
// Returns the line's name with another value.
const char *wf_header_with_value(struct wf_arena *a, const char *line, const char *value);
// Returns the encrypted form with the line's name, and the reverse. sealed.len is 0 if the line is malformed.
const char *wf_header_with_sealed(struct wf_arena *a, const char *line, struct wf_bytes sealed);
struct wf_bytes wf_header_sealed(struct wf_arena *a, const char *line);

// Gives the probe a new list of headers, in which the secret ones are hidden.
void wf_probe_hide_headers(struct wf_arena *a, Wf__Probe *p);
// Returns the probe that the event has, or NULL. Before schema 10, events had its plain headers.
Wf__Probe *wf_event_probe(const Wf__Event *e);

#endif
