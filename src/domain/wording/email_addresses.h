// SPDX-License-Identifier: Apache-2.0
// Tells people's email addresses from the other names with an "@", such as "rabbit@mq-1.example.org",
// "getty@tty1.service" or "pkg@1.2.3". docs/spec/page-text.md has the rules. Pure functions, any thread.
#ifndef WF_WORDING_EMAIL_ADDRESSES_H
#define WF_WORDING_EMAIL_ADDRESSES_H

#include <stddef.h>

// Positions in a text: the address's first byte, its "@", and the byte after its domain.
struct wf_found_address {
    size_t from, at, to;
};

// Advances *found, which is zero at first, to the text's next email address. False if there is none.
bool wf_next_email_address(const char *text, struct wf_found_address *found);

// True if anybody can get an address in that domain, as in gmail.com.
bool wf_is_public_mail_domain(const char *domain);
// True if the domain is that parent or lies below it, in any case.
bool wf_domain_is_within(const char *domain, const char *parent);

#endif
