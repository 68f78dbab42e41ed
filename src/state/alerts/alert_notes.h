// SPDX-License-Identifier: Apache-2.0
// Notes on alerts, and an alert's earlier occurrences with their notes. Notes have their own table,
// so that the alert's row, which every repeat rewrites, does not grow.
#ifndef WF_STATE_ALERT_NOTES_H
#define WF_STATE_ALERT_NOTES_H

#include "state/alerts/alerts.h"

void wf_alert_note_add(struct wf_op *op, const Wf__AddAlertNoteRequest *r);

// Refuses with TOO_MANY if the alert has WF_ALERT_NOTES_MAX notes.
bool wf_need_note_room(struct wf_op *op, const struct wf_alert *a);
// Stores a note, cut to fit. Returns NULL if the text is empty or the alert has no room.
Wf__AlertNote *wf_alert_note_store(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by,
                                   const char *on_behalf_of, const char *text);

int wf_query_alert_notes(struct wf_state_reader *r, const Wf__ListAlertNotesRequest *q,
                         ProtobufCMessage **out, struct wf_err *err);
int wf_query_occurrences(struct wf_state_reader *r, const Wf__ListAlertOccurrencesRequest *q,
                         ProtobufCMessage **out, struct wf_err *err);

// Lists what people have noted on the alert's earlier occurrences, newest first, without the authors' names.
// Returns their number.
struct wf_earlier_note;
size_t wf_earlier_notes(struct wf_state_reader *r, const Wf__Alert *m, struct wf_earlier_note *out,
                        size_t max);
// The same for all notes of the alert itself. *all is how many it has.
size_t wf_own_notes(struct wf_state_reader *r, const Wf__Alert *m, struct wf_earlier_note *out,
                    size_t max, size_t *all);

#endif
