// SPDX-License-Identifier: Apache-2.0
// Hides a request's integration key in the texts that come from the request. Pure functions, any thread.
//
// The mask is "masked_key_" and digits of a hash, and is as long as the key. Texts therefore keep
// their limits, and texts that differ only in the key remain different. Letter case is ignored. In a
// long text, a key is also found if the text was cut in the middle of it.
#ifndef WF_INTAKE_KEY_MASK_H
#define WF_INTAKE_KEY_MASK_H

#include <protobuf-c/protobuf-c.h>

#include "base/arena.h"

// Returns text itself if it does not contain the key, or else a masked copy.
const char *wf_key_mask_text(struct wf_arena *a, const char *key, const char *text);

// Masks every string of the message and of its nested messages.
void wf_key_mask_message(struct wf_arena *a, const char *key, ProtobufCMessage *m);

#endif
