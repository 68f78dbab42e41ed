// SPDX-License-Identifier: Apache-2.0
// A provider's own error message, for the admin who tests it. It may name the recipient, so it must
// not be logged or stored. Pure, any thread.
#ifndef WF_NOTIFY_ERROR_TEXT_H
#define WF_NOTIFY_ERROR_TEXT_H

#include "base/arena.h"
#include "base/buf.h"

// Returns the message in a JSON error as one short line without any part of the secret, or "". The
// arena must not fail.
const char *wf_provider_error_text(struct wf_arena *a, struct wf_bytes body, const char *secret);

#endif
