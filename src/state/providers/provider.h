// SPDX-License-Identifier: Apache-2.0
// Providers of messages: a kind of thing (state/core/resources/things.h) that only admins change. Their secrets
// stand sealed in a table of their own, and in no event.
#ifndef WF_STATE_PROVIDER_H
#define WF_STATE_PROVIDER_H

#include "base/limits/delivery.h"
#include "domain/pager/delivery/way.h"
#include "state/core/machine.h"

void wf_provider_secret_set(struct wf_op *op, const Wf__SetProviderSecretCommand *c);
// Checks that the command's signer, if it has one, is there and enabled, and has the secret that
// has signed. Refuses with PROVIDER_CHANGED.
bool wf_need_signature(struct wf_op *op);

// Returns the provider's sealed secret, in the arena; empty if it has none.
struct wf_bytes wf_provider_secret(struct wf_db *db, struct wf_arena *a, const char *name);

// Returns the channel's first enabled provider whose name sorts behind after, or NULL.
const Wf__Provider *wf_provider_next(struct wf_db *db, struct wf_arena *a, Wf__Channel channel,
                                     const char *after);

// Lists the providers that send on a channel, by name. Returns how many there are.
size_t wf_providers_of(struct wf_op *op, Wf__Channel channel,
                       struct wf_way_provider out[WF_PROVIDERS_MAX]);

// True if the time of a mark (state/core/db/marks.h) is less than WF_FAILED_MS ago.
bool wf_failed_lately(const struct wf_op *op, wf_unix_ms mark);

#endif
