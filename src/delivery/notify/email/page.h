// SPDX-License-Identifier: Apache-2.0
// The email for a page to a user. Pure, any thread.
#ifndef WF_NOTIFY_EMAIL_PAGE_H
#define WF_NOTIFY_EMAIL_PAGE_H

#include "delivery/notify/email/email.h"
#include "delivery/notify/provider.h"

// Needs neither the delivery's notice nor any of the letter's URLs.
struct wf_email wf_page_email(const struct wf_letter *l);

#endif
