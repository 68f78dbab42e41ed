// SPDX-License-Identifier: Apache-2.0
// The requests and updates of Telegram's Bot API. No I/O, any thread; arenas must not fail.
#ifndef WF_NOTIFY_TELEGRAM_H
#define WF_NOTIFY_TELEGRAM_H

#include <jansson.h>

#include "delivery/notify/provider.h"

enum { WF_TELEGRAM_BATCH = 50 };

// Describes a call of a method, and frees its parameters. If that fails, f has an outcome.
void wf_telegram_call(const struct wf_letter *l, const char *method, json_t *parameters,
                      struct wf_dispatch *e, struct wf_fate *f);

struct wf_telegram_update {
    long long id;
    long long asking_chat; // a chat that wants to know its ID, or 0
    // A button press, unless query is NULL.
    const char *query, *user, *token;
    Wf__Answer answer; // UNSPECIFIED: the button is not ours
};

// Parses the answer to getUpdates. Returns the number of updates, or -1.
int wf_telegram_updates(struct wf_arena *a, struct wf_bytes body,
                        struct wf_telegram_update out[WF_TELEGRAM_BATCH]);
// Returns the first update's ID in an answer that does not parse, or 0.
long long wf_telegram_first_id(struct wf_arena *a, struct wf_bytes body);

#endif
