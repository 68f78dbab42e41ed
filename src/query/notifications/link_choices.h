// SPDX-License-Identifier: Apache-2.0
// Lists what the forms of a page's link offer: to whom an alert can be reassigned, and to which services it can move.
#ifndef WF_QUERY_LINK_CHOICES_H
#define WF_QUERY_LINK_CHOICES_H

#include "domain/pager/delivery/chat_form.h"
#include "state/state.h"
#include "watchfire/internal/v1/pager.pb-c.h"

// Gives each field of the form its options, sorted by label. d must have an alert. The options last as long as the
// reader's other messages, which stay valid.
int wf_state_link_choices(struct wf_state_reader *r, const Wf__Delivery *d,
                          struct wf_chat_form *form, struct wf_err *err);

#endif
