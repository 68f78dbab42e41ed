// SPDX-License-Identifier: Apache-2.0
// Hides secrets and personal data in text that goes to a push service, a carrier or a chat.
// docs/spec/page-text.md has the rules, and query/wording/filtered.h applies them to whole messages.
//
// A value is recognised by its name ("api_key: ..."), by its place in a URL, or by its format. A filter
// also learns such values, and then hides them where other text quotes them without a name.
// Pure functions, any thread. The arena must not fail, and holds the results.
#ifndef WF_WORDING_FILTER_H
#define WF_WORDING_FILTER_H

#include "base/arena.h"
#include "watchfire/v1/alert.pb-c.h"

#define WF_HIDDEN "[hidden]"

// Set the arena, and perhaps is_outsider and its context. Leave the rest zero.
struct wf_filter {
    struct wf_arena *arena;
    // True if the local part of that email address is to be hidden. It must not allocate in the arena.
    // NULL: an address is hidden only as the value of a personal name.
    bool (*is_outsider)(void *context, const char *address);
    void *context;
    struct wf_known_value **known;
    size_t n_known;
    const char **kept;
    size_t n_kept;
};

// Learn the sensitive values in a text, and in the labels and texts of an alert.
void wf_filter_learn(struct wf_filter *f, const char *text);
void wf_filter_learn_alert(struct wf_filter *f, const Wf__Alert *m);
// Exempts a text that is meant to be shared, such as the link to a call with its passcode. Borrows it.
void wf_filter_keep(struct wf_filter *f, const char *text);

// Returns the text with WF_HIDDEN for each sensitive value, or text itself if it has none.
const char *wf_filter_text(const struct wf_filter *f, const char *text);
// The same with a filter that has learned nothing, and that leaves email addresses.
const char *wf_text_without_secrets(struct wf_arena *a, const char *text);
// Like wf_filter_text(), for a URL that must remain one: it loses its credentials and sensitive parameters.
const char *wf_filter_link(const struct wf_filter *f, const char *url);

#endif
