// SPDX-License-Identifier: Apache-2.0
// Which messages count as reaching somebody with an urgent alert (docs/start/guarantees.md). Email wakes nobody, so from
// schema 7 it counts only among people who have never had anything else. From schema 8, the same holds for workplace
// chat, which counts only among people who have never had more than chat and email.
#ifndef WF_STATE_PAGING_DELIVERY_WAKING_H
#define WF_STATE_PAGING_DELIVERY_WAKING_H

#include "state/core/machine.h"

// The doctor's subject "waking NAME" has worked once that user has had more than email.
#define WF_SUBJECT_WAKING "waking"

// Before schema 8, chat counts as a phone.
enum wf_loudness { WF_BY_EMAIL, WF_BY_CHAT, WF_BY_PHONE, WF_LOUDNESSES };

// Whether a person still has a contact method as loud as their loudest. NEVER: they have only ever had email.
enum wf_waking { WF_WAKING_NEVER, WF_WAKING_LOST, WF_WAKING_PRESENT };

// Only usable contact methods with an urgent rule count.
struct wf_ways {
    enum wf_loudness loudest; // that the person has ever had
    enum wf_waking waking;
    int64_t
        too_quiet; // the channels, as bits, that do not wake this person. Email is always among them
};
struct wf_ways wf_ways_of(struct wf_db *db, struct wf_arena *a, const char *user);
// The same, if the caller has read the user's usable contact methods.
struct wf_ways wf_ways_among(struct wf_db *db, struct wf_arena *a, const char *user,
                             const Wf__Contact *const *all, size_t n);

static inline bool wf_ways_wake(struct wf_ways ways, Wf__Channel channel)
{
    return !(ways.too_quiet >> channel & 1);
}

// Call before a new or changed contact method is stored.
void wf_waking_note(struct wf_op *op, const Wf__Contact *c);

// Returns the loudest way of those whom the alert cannot page. People with quieter ways do not stand in for them.
// Unless `with` is NULL, only those count whom the same step paged together with that person.
enum wf_loudness wf_waking_needed(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                                  const Wf__PagedPerson *with);

// True if the alert has reached somebody, or will.
bool wf_alert_reaches_somebody(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);

// True if a page for the alert waits or is being sent, other than by email or workplace chat.
bool wf_alert_is_waking(struct wf_db *db, int64_t alert);
// Returns when the first such page between those times was created that has arrived, or 0.
wf_unix_ms wf_alert_woke_at(struct wf_db *db, struct wf_arena *a, int64_t alert, wf_unix_ms since,
                            wf_unix_ms until);

#endif
