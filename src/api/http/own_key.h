// SPDX-License-Identifier: Apache-2.0
// Keeps a request's own integration key out of the commands that it causes, and therefore out of the
// log, the spool and the state (inbound/intake/key_mask.h). Any thread, with that thread's reader.
//
// Deduplication keys and heartbeat names are looked up, so they are not masked in two cases:
// - An open alert or a heartbeat has that name. It is stored already, and must still be found.
// - A deduplication key arrives before schema 4. An older node may receive the alert's resolve.
#ifndef WF_API_HTTP_OWN_KEY_H
#define WF_API_HTTP_OWN_KEY_H

#include "inbound/intake/intake.h"
#include "watchfire/internal/v1/alert_edit.pb-c.h"

struct wf_state_reader;

// Masks in->items. in->key stays, because the answer repeats what the sender has sent.
void wf_own_key_mask_items(struct wf_intake *in, struct wf_state_reader *r, int schema);

void wf_own_key_mask_edit(const struct wf_intake *in, struct wf_state_reader *r, int schema,
                          Wf__AlertEditCommand *c);

// Masks the message, which is stored as the key's last rejected request.
void wf_own_key_mask_error(const struct wf_intake *in, struct wf_err *err);

#endif
