// SPDX-License-Identifier: Apache-2.0
// Outgoing webhooks: a kind of resource (state/core/resources/things.h). Their secrets are encrypted, in a table
// of their own. A secret's slot is the name of its header, or one of the two below.
#ifndef WF_STATE_OUTBOUND_WEBHOOK_H
#define WF_STATE_OUTBOUND_WEBHOOK_H

#include "state/core/machine.h"

#define WF_SLOT_SIGNING_KEY ""
#define WF_SLOT_URL_SUFFIX  "/"
// The format of the name under which a secret is encrypted, given the webhook's name.
#define WF_WEBHOOK_SEAL "webhook/%s"

// Queues the event if it passes the webhook's filters. Exactly one of alert and inc is NULL.
void wf_webhook_offer(struct wf_op *op, const char *name, const Wf__Event *e,
                      const Wf__Alert *alert, const Wf__Incident *inc);

void wf_webhook_test(struct wf_op *op, const Wf__TestWebhookRequest *r);
void wf_webhook_secret_set(struct wf_op *op, const Wf__SetWebhookSecretCommand *c);

// True if the webhook gets the incident's events of that type.
bool wf_webhook_wants(struct wf_db *db, const Wf__Webhook *w, const Wf__Incident *inc,
                      const char *type);

#endif
