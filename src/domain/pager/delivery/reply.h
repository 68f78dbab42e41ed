// SPDX-License-Identifier: Apache-2.0
// Reads what somebody half asleep has typed in answer to an SMS. A pure function, any thread.
#ifndef WF_PAGER_REPLY_H
#define WF_PAGER_REPLY_H

#include <stdbool.h>

#include "watchfire/v1/alert.pb-c.h"

struct wf_sms_reply {
    enum { WF_REPLY_NONSENSE, WF_REPLY_ANSWER, WF_REPLY_STOP, WF_REPLY_START } kind;
    Wf__Answer answer;
    int64_t number; // 0: none
    bool code;      // the number came first, as in "3a": it is a reply code, and no alert's number
    bool named;     // as in "ALT-3": it is an alert's number, and no reply code
};

// Understands "1a", "1 a", "'1c'", "ack198", "close ALT-4", "Ack", "STOP" and the like.
struct wf_sms_reply wf_reply_parse(const char *text);

// True for "YES", with which carriers let a number opt in again after STOP.
bool wf_reply_is_yes(const char *text);

// For carriers that lift a STOP only for exactly START or UNSTOP. Returns "" for any other text that
// would enable a contact method, such as "YES" or "start!", and otherwise the text.
const char *wf_reply_without_false_start(const char *text);

#endif
