// SPDX-License-Identifier: Apache-2.0
// Who may read a message besides its recipient.
#ifndef WF_PAGER_DELIVERY_READERS_H
#define WF_PAGER_DELIVERY_READERS_H

#include <stdbool.h>

#include "watchfire/v1/provider.pb-c.h"

// True if a message to this address may appear in a shared channel. That includes every Slack address: an incoming
// webhook posts to its own channel, and only the provider's encrypted secret tells it from a bot.
bool wf_others_may_read(Wf__Channel channel, const char *address);

#endif
