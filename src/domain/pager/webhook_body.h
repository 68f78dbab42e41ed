// SPDX-License-Identifier: Apache-2.0
// The body of an outgoing webhook. A template is parsed as JSON first, and variables are then replaced
// inside its strings, so no value can change the structure. Pure functions, any thread. Arenas must
// be those that do not fail.
#ifndef WF_PAGER_WEBHOOK_BODY_H
#define WF_PAGER_WEBHOOK_BODY_H

#include <jansson.h>

#include "base/arena.h"
#include "watchfire/v1/log.pb-c.h"

struct wf_outbound_event {
    const char *id;               // the same for every attempt
    const char *type;             // see domain/pager/event_type.h; or "test"
    const char *url;              // of the alert or incident in the console, or ""
    const Wf__Event *event;       // with its description
    const Wf__Alert *alert;       // or NULL
    const Wf__Incident *incident; // or NULL
    const char *no_quorum;        // the region that accepted or sent it without a quorum, or NULL
    bool repeat;                  // an earlier attempt may have arrived
};

// Returns an event of type "test" with an example value for every variable.
struct wf_outbound_event wf_outbound_example(struct wf_arena *a);

// Returns what is wrong with a template, or NULL. The schema version decides which variables exist.
const char *wf_webhook_template_fault(struct wf_arena *a, const char *template, int schema);

// Returns the body, which the caller frees. An empty template gives the default body. NULL: out of
// memory, or the template is invalid.
json_t *wf_webhook_body(struct wf_arena *a, const char *template,
                        const struct wf_outbound_event *e);

#endif
