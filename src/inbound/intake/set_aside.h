// SPDX-License-Identifier: Apache-2.0
// Handles an alert request without parsing its body, because that may crash the node. Pure functions.
#ifndef WF_INTAKE_SET_ASIDE_H
#define WF_INTAKE_SET_ASIDE_H

#include "inbound/intake/intake.h"

// Returns the integration key in the URL, a header or the uncompressed body, or "".
const char *wf_intake_peek_key(const struct wf_protocol *protocol, const struct wf_intake *in);

// Returns the alert that says that a request was set aside.
Wf__Signal wf_set_aside_signal(const char *alert_key);
// Like protocol->read(), but the only item is that alert. sender tells integration keys apart.
int wf_intake_read_set_aside(struct wf_intake *in, const char *key, uint32_t sender,
                             struct wf_err *err);

#endif
