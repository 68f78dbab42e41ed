// SPDX-License-Identifier: Apache-2.0
// Lists what the forms of a page's link offer: to whom an alert can be reassigned, and to which services it can move.
#ifndef WF_QUERY_LINK_CHOICES_H
#define WF_QUERY_LINK_CHOICES_H

#include "domain/pager/delivery/chat_form.h"
#include "state/state.h"
#include "watchfire/internal/v1/pager.pb-c.h"
#include "watchfire/v1/action.pb-c.h"

// Returns what the reader of a personal link can do with its alert, or NULL. The reader's other messages stay valid.
const Wf__ObjectActions *wf_state_link_actions(struct wf_state_reader *r, const Wf__Delivery *d);

// Gives each field of that action's form its options, sorted by label. d must have an alert. The options last as long as
// the reader's other messages, which stay valid.
int wf_state_link_choices(struct wf_state_reader *r, const Wf__Delivery *d, const char *action,
                          struct wf_chat_form *form, struct wf_err *err);

#endif
