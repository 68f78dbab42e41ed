// SPDX-License-Identifier: Apache-2.0
// A source's resolve or acknowledgement can reach the log while its alert still waits in a spool.
// The state remembers the answer by service and key, and the merge applies it (decision 0145).
// Nothing is remembered or applied before schema 3.
#ifndef WF_STATE_EARLY_ANSWERS_H
#define WF_STATE_EARLY_ANSWERS_H

#include "state/core/machine.h"

// Remembers the item if it is a resolve, or acknowledges no open alert. Call it before the item is
// carried out. by is the routing key, and service is that key's.
void wf_early_answer_note(struct wf_op *op, const Wf__Actor *by, const char *service,
                          const Wf__IntakeItem *item);
// True if a resolve that finds no open alert should go into the log. False for a recent duplicate.
bool wf_early_resolve_is_news(struct wf_db *db, const char *service, const char *key,
                              wf_unix_ms now);

// op->spooled is a merged trigger with that key. Applies later answers to its alert, if that is open.
void wf_early_answers_apply(struct wf_op *op, const char *service, const char *key);
// The same for a merged failure of that heartbeat, and a later good ping.
void wf_early_ping_apply(struct wf_op *op, const char *heartbeat);
// Returns the alert that a spool has last opened with that key, wherever it was routed, or 0.
int64_t wf_early_alert(struct wf_op *op, const char *service, const char *key);

// From schema 10. Remembers an alert that a person has resolved.
struct wf_alert;
void wf_early_note_closed(struct wf_op *op, const struct wf_alert *a);
// Returns the newest remembered alert with that key for which a person or its source has sent a resolve, or 0.
int64_t wf_early_resolved(struct wf_op *op, const char *service, const char *key);

// The last firing of a key that its source has resolved, for state/integrations/late_firing.h.
struct wf_ended_firing {
    int64_t alert; // 0: none is remembered
    wf_unix_ms began, resolved_at;
};
struct wf_ended_firing wf_ended_firing_of(struct wf_db *db, const char *service, const char *key);
void wf_ended_firing_note(struct wf_op *op, const char *service, const char *key,
                          struct wf_ended_firing firing);

// The cluster's time was set back. Forgets the answers that now lie in the future.
void wf_early_answers_set_back(struct wf_op *op);

#endif
