// SPDX-License-Identifier: Apache-2.0
// Normalises request bodies: compression, character sets, forms, and JSON that a template has broken.
// Pure functions, any thread. Results are in the arena, which must be one that does not fail.
#ifndef WF_INTAKE_BODY_H
#define WF_INTAKE_BODY_H

#include "inbound/intake/intake.h"

// Replaces in->body by its decompressed (gzip, deflate) UTF-8 form without a byte order mark. A damaged
// stream gives the bytes before the damage. Errors have the reason TOO_LONG, or MALFORMED for an
// encoding that cannot be read. After TOO_LONG, in->body may be the start of the decompressed body.
// The size limit applies after each step. Does nothing after a success.
int wf_body_decode(struct wf_intake *in, struct wf_err *err);

// True if decoding and reading the body may cost more than WF_BODY_WORK_MAX. Finding that out costs less.
bool wf_body_is_costly(const struct wf_intake *in);

// Returns a URL-encoded or multipart form as a JSON object, or NULL if the text is not a form. The
// names "a.b" and "a[b]" nest, and a repeated name gives a list. A form that only wraps JSON, such
// as payload={...}, gives that JSON. content_type may be NULL.
char *wf_body_form(struct wf_arena *a, const char *text, const char *content_type);

// Takes the next field off a query or URL-encoded form, as valid UTF-8. False at the end.
bool wf_body_next_field(struct wf_arena *a, const char **rest, const char **name,
                        const char **value);

// Escapes control characters, stray quotes and backslashes inside strings, and drops trailing commas.
// Converts single quotes and literals such as NaN or None, and joins JSON lines into one list.
// Valid JSON stays as it is.
char *wf_body_repair_json(struct wf_arena *a, const char *text);

// Returns the text of the member at a path such as "monitor.id", or "". A string loses its quotes and
// keeps its escapes. Builds no tree, so it also works on broken JSON.
const char *wf_body_scan_member(struct wf_arena *a, struct wf_bytes json, const char *path);

// Finds the next value of "routing_key" in text of any syntax, and sets its length; or returns NULL.
char *wf_body_next_routing_key(char *text, size_t *len);

#endif
