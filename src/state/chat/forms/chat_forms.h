// SPDX-License-Identifier: Apache-2.0
// The fields of the commands in state/chat/commands/chat_verbs.c that have any.
#ifndef WF_STATE_CHAT_FORMS_H
#define WF_STATE_CHAT_FORMS_H

#include "domain/pager/delivery/chat_form.h"

// About an incident.
extern const struct wf_chat_form wf_form_declare, wf_form_note, wf_form_sitrep, wf_form_update;
// About an alert.
extern const struct wf_chat_form wf_form_snooze, wf_form_reassign, wf_form_move, wf_form_alert_note,
    wf_form_silence, wf_form_alert_declare, wf_form_attach;
// About shifts.
extern const struct wf_chat_form wf_form_cover, wf_form_swap, wf_form_away, wf_form_takeover,
    wf_form_handoff;

#endif
