// SPDX-License-Identifier: Apache-2.0
// What people say to a page from a phone: by its link, a key in its call, or an SMS. The rules:
//
// - An answer counts for the person whom the page went to, if at this index they still have the
//   contact, enabled, and may act on alerts. A page takes each answer once, for WF_ANSWER_MS.
// - It counts for all alerts of the page: some at once, the others with the next ticks.
//   Of several alerts, those that were reassigned to others are left out.
// - From schema 10, each alert's answer is an ordinary request, and a former holder's changes nothing.
// - "I can't" does not undo what somebody else has acknowledged meanwhile.
// - An SMS from an unknown number gets no reply. Nor do SMS that change nothing, after
//   WF_IDLE_REPLIES_MAX of them.
#ifndef WF_STATE_ANSWERS_H
#define WF_STATE_ANSWERS_H

#include "state/contact_methods/contact_requests.h"

// Returns the user as an actor; NULL: they may not answer pages.
const Wf__Actor *wf_answering_actor(struct wf_op *op, const char *user);
// Refuses a page that a provider may have shown to somebody who is revoked.
bool wf_need_no_leak(struct wf_op *op, const Wf__Page *p);
// Returns the page's only alert if that has gone from the person to others (state/alerts/former_holder.h), or NULL.
const Wf__Alert *wf_page_given_away(struct wf_op *op, const Wf__Page *p,
                                    const struct wf_answerer *by);

// Answers a page. True if that has changed an alert, or more are to come. Adds the reassigned alerts to *left.
bool wf_answer_all(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by, Wf__Answer answer,
                   uint32_t *left);
// The same, but returns what to say.
const char *wf_answer_and_tell(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by,
                               Wf__Answer answer, bool *changed);
// Acknowledges one alert of a bundle that has gone from the person to others. Returns the reply.
const char *wf_answer_take_back(struct wf_op *op, const Wf__Page *p, const struct wf_answerer *by,
                                uint64_t number);

void wf_answer_sms(struct wf_op *op, const Wf__ReplyCommand *c);
void wf_answer_fall_due(struct wf_op *op, const char *page);

// The person has acknowledged the page in its provider's app. Refuses nothing.
void wf_answer_tap(struct wf_op *op, Wf__Page *p);

// A button in a chat channel acts for whoever has the member as a verified contact.
void wf_answer_button(struct wf_op *op, const Wf__ButtonCommand *c);

// True if a provider has brought the contact's message with that id in the last WF_UPDATES_MS. From
// now on it has. "" is no id.
bool wf_answer_came_before(struct wf_op *op, int64_t contact, const char *id);

// True if the user can still escalate the service's alert from one of their pages.
bool wf_page_may_escalate(const Wf__Alert *m, const char *user);

#endif
