// SPDX-License-Identifier: Apache-2.0
// The labels and hints of the providers' forms. domain/pager/delivery/channel_table.h decides which fields a form has.
// Any thread.
#ifndef WF_PAGER_PROVIDER_FORMS_H
#define WF_PAGER_PROVIDER_FORMS_H

#include "base/arena.h"
#include "watchfire/v1/provider.pb-c.h"

// Describes all kinds of providers and contact methods. The arena must not fail.
Wf__ListProviderKindsResponse *wf_provider_forms(struct wf_arena *a);

// True if such a provider cannot send without a secret. Without a vendor: the channel's default.
bool wf_provider_needs_secret(Wf__Channel channel, Wf__Vendor vendor);

#endif
