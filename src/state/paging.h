// SPDX-License-Identifier: Apache-2.0
// What senders of pages, and the routes for outsiders, read of the state. For a reader's thread.
// Messages belong to the reader, and stay until its next call.
#ifndef WF_STATE_PAGING_H
#define WF_STATE_PAGING_H

#include "domain/pager/time/ical.h"
#include "proto/arena.h"
#include "state/state.h"

// Calls each for every attempt that is in that node's hands, oldest page first. awaited is false
// while the attempt has no outcome, and true while it waits for its receipt. Those are listed for
// every node, since their sender may die. An attempt that is no longer listed is over, or not wanted
// any more. each must not use the reader.
typedef void wf_attempt_fn(void *ctx, uint64_t page, uint32_t attempt, bool awaited);
int wf_state_outbox(struct wf_state_reader *r, const char *node, wf_attempt_fn *each, void *ctx,
                    struct wf_err *err);

// Reads a page, also one that is over. NOT_FOUND if there is none.
int wf_state_delivery(struct wf_state_reader *r, uint64_t page, const Wf__Delivery **out,
                      struct wf_err *err);
// Reads only the page, its recipient and its provider. Its alert has only an ID and a service.
int wf_state_envelope(struct wf_state_reader *r, uint64_t page, const Wf__Delivery **out,
                      struct wf_err *err);
// Returns the delivery of a page that is in the reader's memory. The reader's messages stay.
const Wf__Delivery *wf_state_delivery_of(struct wf_state_reader *r, Wf__Page *page);

// Reads what a link shows beside a delivery, which must have an alert, and marks the alert's people who
// are not notified. The reader's messages stay.
struct wf_beside;
int wf_state_beside(struct wf_state_reader *r, const Wf__Delivery *d, wf_unix_ms now,
                    struct wf_beside *out, struct wf_err *err);

// Reads a provider and its sealed secret, which may be empty. NOT_FOUND if there is none.
int wf_state_provider(struct wf_state_reader *r, const char *name, const Wf__Provider **out,
                      struct wf_bytes *sealed, struct wf_err *err);

// Returns what is known of that node and the first enabled provider behind after; NULL: there is no
// such provider, or the node sends no pages.
const Wf__Sounding *wf_state_next_sounding(struct wf_state_reader *r, const char *node,
                                           const char *after);

// True if the cluster has recorded that the node is down. name may be in the reader's memory.
bool wf_state_node_is_down(struct wf_state_reader *r, const char *name);

// True if nothing that was due before that time still waits. False if the state cannot be read.
bool wf_state_settled(struct wf_state_reader *r, wf_unix_ms before);

// Finds the calendar feed whose address has that hash. NOT_FOUND if there is none. Reads its shifts
// unless out is NULL. owner may be NULL.
int wf_state_calendar(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE], wf_unix_ms now,
                      const char **owner, struct wf_ical *out, struct wf_err *err);

// Leaves of a key's triggers with leases, and its resolves, those that change something. Triggers of
// leased alerts become renewals.
int wf_state_news(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE], wf_unix_ms now,
                  Wf__IntakeItem **items, size_t *n, struct wf_err *err);

// True if the silence counts at that time. The reader's messages stay.
bool wf_state_silence_counts(struct wf_state_reader *r, const Wf__Silence *s, wf_unix_ms at);

// Returns the first time zone behind after whose clock is a year old, or of a database before that
// version. NULL: there is none.
const char *wf_state_clock_wanted(struct wf_state_reader *r, const char *after, const char *version,
                                  wf_unix_ms now);

// Checks a routing key, so that what would be refused does not enter the log. NOT_FOUND with reason
// UNKNOWN_KEY; RESOURCE_EXHAUSTED with reason DAY_WRITTEN.
int wf_state_routing_key(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE],
                         wf_unix_ms now, bool *spent, struct wf_err *err);
// Returns who has made or adopted the key, in the arena; "" for an admin, or if that is not known.
const char *wf_state_key_maker(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE],
                               struct wf_arena *a);
// Checks that a key that is spent for today only resolves; else DAY_WRITTEN.
int wf_spent_key_takes(Wf__IntakeItem *const *items, size_t n, struct wf_err *err);

#endif
