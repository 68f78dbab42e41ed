// SPDX-License-Identifier: Apache-2.0
// The text search of ListAlerts. An alert must match every term, and case is ignored:
//
//     disk  "disk full"    occurs anywhere in its text
//     pod=web-7            it has that label, so web-70 does not match. pod=web-7* matches both
//     pod: web-7           the same, as the console displays a label; or else two ordinary words
//     -TERM                it does not match the term
//     pod!=web-7           the same as -pod=web-7
#ifndef WF_STATE_PAGING_TRIAGE_ALERT_WORDS_H
#define WF_STATE_PAGING_TRIAGE_ALERT_WORDS_H

#include "base/buf.h"
#include "base/result.h"
#include "proto/arena.h"
#include "watchfire/v1/alert.pb-c.h"

enum { WF_SEARCH_TERMS_MAX = 16 };

// Its strings are case-folded.
struct wf_search_term {
    const char *text;         // as typed, without the minus and quotes
    const char *name, *value; // NULL unless the term can mean a label
    const char *label;        // with name: "name=value"
    char separator;           // with name: '=' or ':'
    bool prefix;              // the value ended with '*'
    bool excluded;
};

struct wf_alert_words {
    struct wf_search_term terms[WF_SEARCH_TERMS_MAX];
    size_t n;
    bool ascii;
};

// The terms point into the arena. Fails with INVALID_ARGUMENT if the query is too long.
int wf_alert_words_parse(struct wf_alert_words *w, struct wf_arena *a, const char *query,
                         struct wf_err *err);

// False if the packed alert cannot match. Most alerts lack a word in their bytes, and need not be unpacked.
bool wf_alert_words_may_match(const struct wf_alert_words *w, struct wf_arena *a,
                              const uint8_t *doc, size_t length);
// scratch is overwritten with the alert's text.
bool wf_alert_words_match(const struct wf_alert_words *w, struct wf_arena *a,
                          struct wf_buf *scratch, const Wf__Alert *m);

#endif
