// SPDX-License-Identifier: Apache-2.0
// Telnyx's webhooks. Those of calls are forms like Twilio's (inbound/replies/callback.h); those of messages are
// JSON. Pure functions, any thread; the arena must not fail.
#ifndef WF_NOTIFY_TELNYX_H
#define WF_NOTIFY_TELNYX_H

#include "delivery/notify/provider.h"

// True if the body has an Ed25519 signature by that key, made within five minutes of now. Key and
// signature are in base64. The two headers may be NULL.
bool wf_telnyx_signed(struct wf_arena *a, struct wf_bytes body, const char *public_key,
                      const char *timestamp, const char *signature, wf_unix_ms now);

// Reads a delivery report. False for other events, and while the message is under way.
bool wf_telnyx_report(struct wf_arena *a, struct wf_bytes body, Wf__OutcomeCommand *out);
// Reads an inbound SMS. False for other events.
bool wf_telnyx_reply(struct wf_arena *a, struct wf_bytes body, Wf__ReplyCommand *out);

// Requests the recording whose ID is the letter's receipt.
void wf_telnyx_recording(const struct wf_letter *l, struct wf_dispatch *e);
// Returns the temporary link to the audio in the response, or "".
const char *wf_telnyx_recording_url(struct wf_arena *a, struct wf_bytes body);

#endif
