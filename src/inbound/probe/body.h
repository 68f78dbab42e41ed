// SPDX-License-Identifier: Apache-2.0
// Searches an HTTP body for a probe's expected text and pattern while the body arrives, in constant
// memory. One thread at a time.
#ifndef WF_PROBE_BODY_H
#define WF_PROBE_BODY_H

#include "base/buf.h"
#include "inbound/probe/check.h"

struct wf_body_search;

// The spec must outlive the search, and its expect and pattern must not be NULL. content_type is the
// header's value or "". Returns NULL if out of memory.
struct wf_body_search *wf_body_search_new(const struct wf_check_spec *spec,
                                          const char *content_type);
void wf_body_search_free(struct wf_body_search *s);

// Takes the next part of the decompressed body. A part may end inside a character.
void wf_body_search_feed(struct wf_body_search *s, struct wf_bytes part);

// Call once at the end of the body. Marks the result as failed unless the body has matched.
void wf_body_search_finish(struct wf_body_search *s, struct wf_check_result *r);

#endif
