// SPDX-License-Identifier: Apache-2.0
// The connection to the node: JSON objects on standard input, which is a SOCK_SEQPACKET socket.
// A package upgrade may replace watchfire-sip under a running node, so only add to these messages.
//
// From the node:
//   first the request, with the fields below
//   {"command": "cancel"}                  stop ringing
//   {"command": "confirm", "text": "..."}  a key press was stored; without text, it was not
// To the node:
//   {"status": "rejected", "code": 486}    "calling", then one result (delivery/notify/sip/outcome.c)
//                                          also "reason", "cause" and "retry_after"
//   {"key": "acknowledge"}                 or escalate, resolve, stop
#ifndef WF_SIP_CONTROL_H
#define WF_SIP_CONTROL_H

#include <jansson.h>
#include <stdbool.h>

struct wf_sip_request {
    bool check; // a health check instead of a call
    const char *host, *address, *transport, *system_cas, *ca_file;
    int port, response_ms;
    bool srtp, registers;
    const char *domain, *user, *extension, *password, *from, *to;
    const char *title, *language, *voice; // the alert, and how to read it
    const char *help;                     // in English
    bool keys, needs_key;                 // the menu is offered; only a key press proves delivery
    bool tests_keys;                      // any key ends the call
};

// Why the server has refused a request.
struct wf_sip_reason {
    char text[81];  // needs no escaping in JSON
    unsigned cause; // of Q.850, or 0
    unsigned retry_after_seconds;
};

// Returns the next message, which the caller frees, or NULL if the node has gone.
json_t *wf_sip_control_receive(void);
// The result borrows the message's strings. Missing strings are empty.
struct wf_sip_request wf_sip_request_of(const json_t *message);

// The node ignores every status after the first result.
void wf_sip_report_status(const char *status, int code);
// Sets the reason of the statuses that follow.
void wf_sip_set_reason(struct wf_sip_reason r);
void wf_sip_report_key(const char *action);

#endif
