// SPDX-License-Identifier: Apache-2.0
// Keeps a request's own integration key out of the commands that it causes, and therefore out of the
// log, the spool and the state (inbound/intake/key_mask.h). Any thread, with that thread's reader.
//
// A deduplication key or a heartbeat's name is not masked if an open alert or a heartbeat has that name.
// It is stored already, and must still be found.
#ifndef WF_API_HTTP_OWN_KEY_H
#define WF_API_HTTP_OWN_KEY_H

#include "inbound/intake/intake.h"
#include "watchfire/internal/v1/alert_edit.pb-c.h"

struct wf_state_reader;

// Masks in->items. in->key stays, because the answer repeats what the sender has sent.
void wf_own_key_mask_items(struct wf_intake *in, struct wf_state_reader *r);

void wf_own_key_mask_edit(const struct wf_intake *in, struct wf_state_reader *r,
                          Wf__AlertEditCommand *c);

// Masks the message, which is stored as the key's last rejected request.
void wf_own_key_mask_error(const struct wf_intake *in, struct wf_err *err);

#endif
