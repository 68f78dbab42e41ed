// SPDX-License-Identifier: Apache-2.0
// The settings and secrets of primary pagers: the PagerDuty or Opsgenie accounts that Watchfire backs up.
#ifndef WF_STATE_PRIMARY_PAGER_H
#define WF_STATE_PRIMARY_PAGER_H

#include "base/limits/primary.h"
#include "state/outbound/queue.h"

#define WF_PRIMARY_SEAL "primary_pager/%s" // the label of its encrypted secrets
// Other slots are names of services.
#define WF_PRIMARY_SLOT_WEBHOOK ""
#define WF_PRIMARY_SLOT_DEFAULT "*"

static inline struct wf_subscription wf_primary_subscription(const char *name)
{
    return (struct wf_subscription){WF_PRIMARY_PAGER, name};
}

// Returns "PagerDuty" or "Opsgenie". It acts under this name, which no user can have.
const char *wf_primary_vendor(const Wf__PrimaryPager *p);
bool wf_primary_is_suspended(struct wf_op *op, const Wf__PrimaryPager *p);

// Returns the enabled primary pager of that name, or NULL. It is shared: see state/services/memo.h.
const Wf__PrimaryPager *wf_primary_find(struct wf_op *op, const char *name);
// The same for a service's primary pager.
const Wf__PrimaryPager *wf_primary_of(struct wf_op *op, const char *service);
bool wf_primary_any(struct wf_op *op);

// Both return an encrypted secret in the arena, or no bytes.
struct wf_bytes wf_primary_secret(struct wf_db *db, struct wf_arena *a, const char *name,
                                  const char *slot);
struct wf_bytes wf_primary_key(struct wf_db *db, struct wf_arena *a, const char *name,
                               const char *service);

void wf_primary_secret_set(struct wf_op *op, const Wf__SetPrimaryPagerSecretCommand *c);

// Reads what authenticates a webhook. The bytes are valid until the reader's next query.
int wf_primary_webhook_secret(struct wf_state_reader *r, const char *name,
                              Wf__PrimaryPagerType *type, struct wf_bytes *sealed,
                              struct wf_err *err);
// True if no authentic webhook has arrived since the secret was set. For an unknown name, true if that holds
// for all primary pagers.
bool wf_primary_is_in_setup(struct wf_state_reader *r, const char *name);

#endif
