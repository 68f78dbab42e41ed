// SPDX-License-Identifier: Apache-2.0
// Chat commands have no options, but people type those of the CLI. Taken as text, "--private" would be sent to
// the very audience that it was to exclude. Pure, any thread.
#ifndef WF_REPLIES_CHAT_OPTIONS_H
#define WF_REPLIES_CHAT_OPTIONS_H

#include "inbound/replies/chat_input.h"

// Fails with UNKNOWN_FIELD if a typed command that can send or store text has an option, or if the title in a
// declaration's form has one. The message says what to do instead.
int wf_chat_check_options(const struct wf_chat_input *in, struct wf_arena *a, struct wf_err *err);

#endif
