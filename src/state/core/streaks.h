// SPDX-License-Identifier: Apache-2.0
// Streaks count the failures of real traffic since its last success, over all nodes. The doctor reports them
// (api/doctor/traffic_checks.c). They are stored in marks, from schema 5 on; before that, nothing is stored.
//
// A streak is a problem once it has enough failures. The problem ends with a success, or after a quiet time.
#ifndef WF_STATE_STREAKS_H
#define WF_STATE_STREAKS_H

#include "state/core/machine.h"

// The numbers are stored. Each comment gives the streak's name.
enum wf_streak_kind {
    WF_STREAK_DELETED_KEY = 1,   // the key's ID
    WF_STREAK_HEARTBEAT = 2,     // a heartbeat that was deleted, or moved to another service
    WF_STREAK_HOTLINE = 3,       // a hotline whose calls have a wrong signature
    WF_STREAK_WEBHOOK = 4,       // a primary pager whose webhooks have a wrong secret
    WF_STREAK_TAKEOVER = 5,      // a primary pager that has sent no webhook about an alert
    WF_STREAK_HOSTNAME = 6,      // an earlier public hostname; its requests still succeed
    WF_STREAK_MAILBOX = 7,       // a mailbox that ignores emails because of their senders
    WF_STREAK_OLD_CA = 8,        // "": failed TLS handshakes after a CA was dropped
    WF_STREAK_CHAT = 9,          // a chat channel, such as "slack:#ops"
    WF_STREAK_HOTLINE_URL = 10,  // a hotline whose calls are authentic, but signed for another URL
    WF_STREAK_ABSENCE = 11,      // a member that has returned from an unplanned absence
    WF_STREAK_TOKEN_ALERTS = 12, // an expired API token's ID, for requests that would page
    WF_STREAK_TOKEN_OTHER = 13,  // the same, for a sender's other requests
    WF_STREAK_CHAT_GROUP = 14,   // a Slack user group's ID
    WF_STREAK_KINDS
};

// Streaks of one kind. The oldest makes room for a new streak.
enum { WF_STREAKS_MAX = 200 };

// Records that the traffic has worked until now, which ends its streak.
void wf_streak_reset(struct wf_op *op, enum wf_streak_kind kind, const char *name);
// Adds failures. The kinds that anybody can cause count only after wf_streak_reset().
void wf_streak_add(struct wf_op *op, enum wf_streak_kind kind, const char *name, uint32_t count);
// Adds one failure, whose cause is in the last attempt of that page.
void wf_streak_add_page(struct wf_op *op, enum wf_streak_kind kind, const char *name, int64_t page);
// Call before wf_streak_add(). A streak is harmless until its first failure that is not, which makes it fresh again.
void wf_streak_note_harm(struct wf_op *op, enum wf_streak_kind kind, const char *name,
                         bool harmless);
// Forgets a streak, and that its traffic has worked. A name of NULL forgets all of that kind.
void wf_streak_forget(struct wf_op *op, enum wf_streak_kind kind, const char *name);
int64_t wf_streak_count(struct wf_db *db, enum wf_streak_kind kind, const char *name);

struct wf_streak_clock {
    wf_unix_ms now;
    int64_t interval_ms; // checks.interval_seconds
};

// True if another failure is worth a command. That bounds what unauthenticated clients add to the log.
// The reader's messages stay valid.
bool wf_state_streak_needs_report(struct wf_state_reader *r, enum wf_streak_kind kind,
                                  const char *name, struct wf_streak_clock clock);

struct wf_streak {
    const char *name;
    int64_t page; // or 0
    bool harmless;
    bool fresh; // it became a problem within the last day, and has been one ever since
};

// Lists the streaks that are problems now, and returns their number. The names are in the arena.
size_t wf_state_streaks(struct wf_state_reader *r, struct wf_arena *a, enum wf_streak_kind kind,
                        struct wf_streak_clock clock, struct wf_streak out[WF_STREAKS_MAX]);

#endif
