// SPDX-License-Identifier: Apache-2.0
// The chat command with which anybody in the company reports a problem. Schema 9.
#ifndef WF_STATE_CHAT_REPORT_H
#define WF_STATE_CHAT_REPORT_H

#include "state/chat/commands/chat_typed.h"

void wf_verb_report(struct wf_typed *t);
// The same for a reporter who need not be a user.
void wf_chat_report(struct wf_typed *t, const char *reporter);

#endif
