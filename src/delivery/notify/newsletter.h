// SPDX-License-Identifier: Apache-2.0
// What subscribers of the status site get. Pure functions, any thread. All require a letter whose
// delivery has a newsletter, and whose token is the subscriber's.
#ifndef WF_NOTIFY_NEWSLETTER_H
#define WF_NOTIFY_NEWSLETTER_H

#include "delivery/notify/email/email.h"
#include "delivery/notify/provider.h"

struct wf_email wf_newsletter_email(const struct wf_letter *l);
// Returns the link that ends the subscription; "": the page only asks for its confirmation.
const char *wf_newsletter_way_out(const struct wf_letter *l);
// Describes the request to a webhook.
void wf_newsletter_webhook(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f);

#endif
