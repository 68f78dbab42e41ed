// SPDX-License-Identifier: Apache-2.0
// The chat commands that run an incident, from schema 4 on. Each builds the same request as the console
// and the CLI, so the request's rule checks the user's rights.
#ifndef WF_STATE_CHAT_INCIDENT_H
#define WF_STATE_CHAT_INCIDENT_H

#include "state/chat/commands/chat_typed.h"

// chat_incident.c
void wf_verb_declare(struct wf_typed *t);
void wf_verb_brief(struct wf_typed *t);
void wf_verb_note(struct wf_typed *t);
void wf_verb_severity(struct wf_typed *t);
void wf_verb_confirm(struct wf_typed *t);
void wf_verb_major(struct wf_typed *t);
void wf_verb_unconfirm(struct wf_typed *t);
void wf_verb_reopen(struct wf_typed *t);
void wf_verb_resolve(struct wf_typed *t);
void wf_verb_task(struct wf_typed *t);
void wf_verb_update(struct wf_typed *t);
// Answers "sitrep new".
void wf_verb_sitrep_form(struct wf_typed *t, const Wf__Incident *inc);

// chat_roles.c
void wf_verb_offer(struct wf_typed *t);
void wf_verb_accept(struct wf_typed *t);
void wf_verb_decline(struct wf_typed *t);
void wf_verb_take(struct wf_typed *t);
void wf_verb_ic(struct wf_typed *t);

#endif
