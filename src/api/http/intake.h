// SPDX-License-Identifier: Apache-2.0
// The routes of monitoring systems. A row's `with` is its struct wf_protocol. Front thread.
#ifndef WF_API_INTAKE_H
#define WF_API_INTAKE_H

#include "api/core/visit.h"
#include "inbound/intake/intake.h"
#include "state/core/streaks.h"

// What a front keeps for these routes; free() it. NULL: out of memory.
struct wf_intakes *wf_intakes_new(void);
// Records the rejected requests. Call it once a second.
void wf_intakes_tick(struct wf_api *api);

// Keeps a refusal as the last rejected request of a key. sender is the start of the key's hash.
void wf_intake_note_rejection(struct wf_api *api, struct wf_request *r, uint64_t sender, int status,
                              const struct wf_err *err);

// Call it once for a request whose key's lookup has failed with err. Reports the request if the key was deleted.
// alerts is the unread request, or NULL if its route opens no alerts.
void wf_intake_note_refused_key(struct wf_api *api, struct wf_request *r,
                                const uint8_t hash[WF_HASH_SIZE], const struct wf_intake *alerts,
                                const struct wf_err *err);

// Counts a refused request for a streak. The name must be that of a resource.
void wf_intake_count_refusal(struct wf_api *api, enum wf_streak_kind kind, const char *name);

// Returns the earlier public hostname to which the request was sent, or NULL.
const char *wf_intake_old_hostname(struct wf_api *api, const struct wf_request *r);
// Call it for an authenticated request. Reports it if it was sent to such a hostname.
void wf_intake_note_hostname(struct wf_api *api, const struct wf_request *r);

// The function of such a row.
void wf_take_in(void *api, struct wf_request *r, const char *const *parts);
// Answers a request for such a row with an error, as its protocol has it.
void wf_intake_refuse(struct wf_api *api, struct wf_request *r, const struct wf_err *err);

// Returns the request as the protocols read it. The caller adds the time and the callbacks.
struct wf_intake wf_intake_of(const struct wf_request *r, const char *const *parts,
                              struct wf_visit_head head, struct wf_arena *arena);

#endif
