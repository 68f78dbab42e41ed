// SPDX-License-Identifier: Apache-2.0
// What a form shows, in any chat service. Pure functions, any thread.
#ifndef WF_REPLIES_FORM_FIELDS_H
#define WF_REPLIES_FORM_FIELDS_H

#include "base/arena.h"
#include "domain/pager/delivery/chat_form.h"
#include "watchfire/internal/v1/chat.pb-c.h"

// Returns "INC-4: Checkout fails", or "".
const char *wf_form_subject_line(struct wf_arena *a, const Wf__ChatForm *form);

// False for a field that can only be typed, and for an optional menu without options.
bool wf_field_is_shown(const Wf__ChatForm *form, const struct wf_chat_field *f);
// True for a menu with options. A required menu has none if there are too many to show, and is a text box then.
bool wf_field_has_options(const Wf__ChatForm *form, const struct wf_chat_field *f);
// Reads a menu's options in order. False after the last one.
bool wf_field_option(const Wf__ChatForm *form, const struct wf_chat_field *f, size_t i,
                     struct wf_chat_option *out);
bool wf_field_is_chosen(const Wf__ChatForm *form, const struct wf_chat_field *f, const char *value);

#endif
