// SPDX-License-Identifier: Apache-2.0
// A loaded alert (state/alerts/alerts.h). It is defined here because an incident that is declared from an
// alert holds it between two hooks.
#ifndef WF_STATE_ALERT_ROW_H
#define WF_STATE_ALERT_ROW_H

#include "state/core/machine.h"

// An alert that a command works on. Everything is in the command's arena.
struct wf_alert {
    int64_t number;
    Wf__Alert *m;
    const char *owner;          // the service's name; "@ada" for a call that ada made
    int64_t print;              // of the steps that it follows: wf_policy_print()
    const Wf__Service *service; // NULL for a call
    bool moved;                 // its times differ from the stored ones, since time was set back
    const char *escalated_by;   // the user who is escalating it in this command, or NULL
};

#endif
