// SPDX-License-Identifier: Apache-2.0
// The SIP calls of this node. Each call and each health check is one watchfire-sip process
// (delivery/sip/control.h describes the messages). The table belongs to the whole process, so that a call
// continues when the node enters or leaves degraded mode. Any thread.
#ifndef WF_NOTIFY_SIP_CALLS_H
#define WF_NOTIFY_SIP_CALLS_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "base/limits.h"

enum { WF_SIP_ID_SIZE = 33, WF_SIP_WORD_SIZE = 24, WF_SIP_REASON_SIZE = 81 };

struct wf_sip_status {
    char word[WF_SIP_WORD_SIZE];     // empty until the process reports
    int code;                        // of the SIP response, or 0
    bool accepted;                   // the status is or was "calling"
    char reason[WF_SIP_REASON_SIZE]; // the response's reason phrase, not yet cleaned
    int cause;                       // of Q.850, or 0
    int retry_after_seconds;
    bool other_calls; // of the same provider were in progress on this node
};

// Reads a message of watchfire-sip, or the result of wf_sip_status_json(), which the caller frees.
struct wf_sip_status wf_sip_status_of(const json_t *j);
json_t *wf_sip_status_json(const struct wf_sip_status *s);

// Starts a process, and writes the call's ID. Returns NULL, or the status word of the failure.
// The request's "provider", "max_calls", "page" and "attempt" are for the table.
const char *wf_sip_call_start(const json_t *request, char id[WF_SIP_ID_SIZE]);
// The status of an unknown call is "lost". It stays "calling" while a key press is being stored.
struct wf_sip_status wf_sip_call_status(const char *id);
// Ends the call unless somebody has picked up.
void wf_sip_call_cancel(const char *id);

// A key press or the result of a page's call, which has to be stored.
struct wf_sip_event {
    char id[WF_SIP_ID_SIZE], provider[WF_NAME_MAX + 1];
    uint64_t page;
    uint32_t attempt;
    char key[WF_SIP_WORD_SIZE]; // its action; empty for a result
    struct wf_sip_status status;
};

// Takes the next event, if there is any, and reaps processes. Call it regularly. After a key press,
// that call has no further event until wf_sip_call_confirm().
bool wf_sip_next_event(struct wf_sip_event *out);
// Says the text and hangs up. With NULL, the person is asked to press the key again.
void wf_sip_call_confirm(const char *id, const char *text);

#endif
