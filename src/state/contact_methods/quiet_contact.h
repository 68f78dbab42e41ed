// SPDX-License-Identifier: Apache-2.0
// Chooses the contact method for a message that its recipient needs, but that should not wake them.
#ifndef WF_STATE_PAGING_DELIVERY_QUIET_CONTACT_H
#define WF_STATE_PAGING_DELIVERY_QUIET_CONTACT_H

#include "state/core/machine.h"

// Returns the user's quietest usable contact method, in op's arena, or NULL. It is never a phone call, nor a
// method for urgent pages, other than email, whose updates are turned off. A method with a rule for low urgency comes
// first, because the user has chosen it for what can wait. Then enum wf_low_urgency_fit decides, so an SMS is last.
const Wf__Contact *wf_quiet_contact(struct wf_op *op, const char *user);
// The same, but NULL instead of a method that would ring.
const Wf__Contact *wf_silent_contact(struct wf_op *op, const char *user);
// Returns the next such method behind `after`, or the first if that is NULL.
const Wf__Contact *wf_next_silent_contact(struct wf_op *op, const char *user,
                                          const Wf__Contact *after);
// Like wf_silent_contact(), but also NULL if no enabled provider sends on that method's channel.
const Wf__Contact *wf_silent_contact_with_provider(struct wf_op *op, const char *user);
// Returns the method that gets the message after that page has failed, or NULL. It is never one that would ring.
const Wf__Contact *wf_next_quiet_contact(struct wf_op *op, const Wf__Page *failed);
// Returns the user's matched chat account (chat_matches.h), or NULL. It gets notices, and never a page. A match outlives
// its provider, so a service that has one comes first.
const Wf__Contact *wf_matched_contact(struct wf_op *op, const char *user);

#endif
