// SPDX-License-Identifier: Apache-2.0
// The values from which Watchfire's own messages are worded when they are sent or read (src/domain/wording).
// They are stored from schema 5. Callers fill a Wf__MessageFacts with designated initializers only.
#ifndef WF_STATE_FACTS_H
#define WF_STATE_FACTS_H

#include "state/core/machine.h"

// A message to a person that is no page about an alert. pager.proto lists the facts of each kind.
struct wf_notice {
    Wf__NoticeKind kind;
    const char *text; // released wording: all that older schemas store, so it must not change
    Wf__MessageFacts facts;
};

#define WF_NOTICE(kind, text, ...)                                                                 \
    (&(struct wf_notice){WF__NOTICE_KIND__##kind, text, {__VA_ARGS__}})
#define WF_FACTS(...) (&(Wf__MessageFacts){__VA_ARGS__})

// Each returns a complete message in the arena; the second NULL before schema 5. given may be NULL.
Wf__MessageFacts *wf_facts_complete(struct wf_arena *a, const Wf__MessageFacts *given);
Wf__MessageFacts *wf_facts_to_store(struct wf_op *op, const Wf__MessageFacts *given);
// Sets user to the caller, or user_label if the command's sentences do not use their display name.
void wf_facts_set_caller(struct wf_op *op, Wf__MessageFacts *facts);
// Makes the page that notice.
void wf_page_set_notice(struct wf_op *op, Wf__Page *page, const struct wf_notice *notice);

#endif
