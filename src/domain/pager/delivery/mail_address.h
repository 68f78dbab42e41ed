// SPDX-License-Identifier: Apache-2.0
// Email addresses with an optional display name (RFC 5322, section 3.4). Pure functions, any thread.
#ifndef WF_PAGER_MAIL_ADDRESS_H
#define WF_PAGER_MAIL_ADDRESS_H

#include <stdbool.h>

#include "base/arena.h"

struct wf_mail_address {
    const char *name; // unquoted; may be empty
    const char *address;
};

// Splits "Name <address>". Any other text is returned as the address. The arena must not fail.
struct wf_mail_address wf_mail_address_parse(struct wf_arena *a, const char *text);

// True if a bare address can be used in an SMTP command and in a header without quoting.
bool wf_mail_address_ok(const char *address);

#endif
