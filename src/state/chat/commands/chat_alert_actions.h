// SPDX-License-Identifier: Apache-2.0
// The chat commands in an alert's menu. Each builds the same request as the console and the CLI.
#ifndef WF_STATE_CHAT_ALERT_ACTIONS_H
#define WF_STATE_CHAT_ALERT_ACTIONS_H

#include "state/chat/commands/chat_typed.h"

void wf_verb_snooze(struct wf_typed *t);
void wf_verb_escalate(struct wf_typed *t);
void wf_verb_reassign(struct wf_typed *t);
void wf_verb_move(struct wf_typed *t);
void wf_verb_alert_note(struct wf_typed *t);
void wf_verb_silence(struct wf_typed *t);
void wf_verb_unsilence(struct wf_typed *t);
void wf_verb_alert_declare(struct wf_typed *t);
void wf_verb_attach(struct wf_typed *t);
void wf_verb_cause(struct wf_typed *t);

// The conditions of the menu's entries.
bool wf_alert_lacks_incident(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);
bool wf_alert_can_be_cause(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);

#endif
