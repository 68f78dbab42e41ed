// SPDX-License-Identifier: Apache-2.0
// Pages and their attempts. The rules:
//
// - An attempt is made here, at an index of the log, and names its provider and its node. That entry
//   is the committed intent: nodes send nothing else (state/paging.h).
// - An attempt that fails, or has no outcome after WF_ATTEMPT_MS, is followed by another
//   (domain/pager/delivery/way.h). It is labelled as a repeat if an earlier one may have arrived.
// - An alert's page goes to the next provider as well after WF_NEXT_PROVIDER_MS without an outcome.
// - When every provider has had its turn, the person's next contact gets the alerts, too.
// - A page that nobody needs any more is cancelled. What is reported of it later is still recorded.
// - Bulk messages follow state/outbox/bulk.h as well.
#ifndef WF_STATE_OUTBOX_H
#define WF_STATE_OUTBOX_H

#include "state/core/facts.h"
#include "state/core/machine.h"

// Makes the next page, in the arena. Complete it, and send it before another one is made.
Wf__Page *wf_outbox_new(struct wf_op *op, const Wf__Contact *c, Wf__PageKind kind);
// subject: the service that it is about, or "". meant: when it could have left.
void wf_outbox_send(struct wf_op *op, Wf__Page *p, const char *subject, wf_unix_ms meant);

// Sends a message that is about no alert.
void wf_outbox_say(struct wf_op *op, const Wf__Contact *c, Wf__PageKind kind,
                   const struct wf_notice *notice);
// The same for what its owner has not asked for: nothing beyond WF_NOTICES_HOURLY of a kind.
// about: for ON_CALL its schedule, otherwise the only provider that may send it; or "". False beyond the limit.
bool wf_outbox_notice(struct wf_op *op, const Wf__Contact *c, Wf__PageKind kind, const char *about,
                      const struct wf_notice *notice);
// Sends a page from wf_outbox_new() under the same limit.
bool wf_outbox_send_notice(struct wf_op *op, Wf__Page *p);
// True while the page waits for an outcome, a receipt or another attempt.
bool wf_outbox_pending(struct wf_op *op, const Wf__Page *p);
// Counts the codes and tests that were sent to a user since then.
int64_t wf_outbox_tests(struct wf_op *op, const char *user, wf_unix_ms since);

// Cancel a page, or the pages of a contact, unless they are still needed.
void wf_outbox_look(struct wf_op *op, int64_t page);
void wf_outbox_look_at_contact(struct wf_op *op, int64_t contact);

// Returns a page in the arena, or NULL. wf_outbox_store() writes one that was read and changed.
Wf__Page *wf_outbox_read(struct wf_db *db, struct wf_arena *a, int64_t page);
void wf_outbox_store(struct wf_op *op, const Wf__Page *p);
// Returns the time until which the page can be answered.
wf_unix_ms wf_outbox_answerable(struct wf_db *db, const Wf__Page *p);

// Records the attempts that a node has made without a quorum, at least one, and stores the page. It
// makes none. repeat: the contact has had another page for the same.
void wf_outbox_learn(struct wf_op *op, Wf__Page *p, const Wf__Page *told, bool repeat);

void wf_outbox_outcome(struct wf_op *op, const Wf__OutcomeCommand *c);
void wf_outbox_fall_due(struct wf_op *op, const char *page);

// What a page in the table outbox waits for. Pages that are over have no row there.
enum wf_awaits { WF_AWAITS_NOTHING, WF_AWAITS_OUTCOME, WF_AWAITS_RECEIPT, WF_AWAITS_PAUSE };

// What pages to webhooks have in place of a provider.
extern const Wf__Provider wf_news_webhook;

#endif
