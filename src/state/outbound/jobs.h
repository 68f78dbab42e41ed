// SPDX-License-Identifier: Apache-2.0
// Reads the outbound queue for the sender. Requires schema 3. Results are valid until the reader's
// next query.
#ifndef WF_STATE_OUTBOUND_JOBS_H
#define WF_STATE_OUTBOUND_JOBS_H

#include "base/limits/outbound.h"
#include "domain/pager/webhook_body.h"
#include "state/outbound/queue.h"

enum { WF_LANE_SIZE = WF_USER_NAME_MAX + 24, WF_WEBHOOK_SECRETS = WF_WEBHOOK_HEADERS_MAX + 2 };

// A delivery with everything that is needed to send it.
struct wf_outbound_job {
    struct wf_outbound_row row;
    struct wf_outbound_event about; // without a url
    bool suspended;
    const Wf__Webhook *webhook;   // NULL for a stakeholder
    const Wf__Provider *provider; // for a stakeholder; NULL: none is enabled
    const char *commander;        // the display name, or NULL

    const Wf__Stakeholder *stakeholder; // NULL for a webhook
    uint64_t link_holder; // see state/outbound/update_link.h; 0: the update links to the console

    const char *actor, *services; // for a stakeholder: display names, or ""

    struct wf_outbound_secret {
        const char *slot; // see state/outbound/webhook.h
        struct wf_bytes sealed;
    } secrets[WF_WEBHOOK_SECRETS]; // the webhook's, or the provider's one secret
    size_t n_secrets;
};

// Reads the delivery of an OUTBOUND page, for an attempt through that provider. False if it was cancelled.
bool wf_outbound_job(struct wf_state_reader *r, int64_t id, const char *provider,
                     struct wf_outbound_job *out);

#endif
