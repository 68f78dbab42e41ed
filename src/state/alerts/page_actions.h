// SPDX-License-Identifier: Apache-2.0
// Carries out an AnswerCommand: what a page's person asks for by its link, a key in its call, or its button in an app.
#ifndef WF_STATE_PAGE_ACTIONS_H
#define WF_STATE_PAGE_ACTIONS_H

#include "state/contact_methods/contact_requests.h"

// Returns the page that the command is about, and sets who acts. NULL after refusing a page that cannot be answered.
Wf__Page *wf_need_answerable(struct wf_op *op, const Wf__AnswerCommand *c, struct wf_answerer *by);

// Carries out everything but c->action (state/chat/commands/link_commands.h).
void wf_answer_page(struct wf_op *op, const Wf__AnswerCommand *c);

// For logs before schema 10, where these actions were no requests. Returns what to say, or NULL if the command is an
// ordinary answer. It may refuse.
const char *wf_page_action_v9(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by,
                              const Wf__AnswerCommand *c);

// Returns what to tell somebody who has paged a commander with that request, and notes it in the page.
const char *wf_page_called_commander(struct wf_op *op, Wf__Page *p, const struct wf_answerer *by,
                                     const Wf__Alert *request);

#endif
