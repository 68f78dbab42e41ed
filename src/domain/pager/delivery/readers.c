// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/delivery/readers.h"

#include "domain/pager/delivery/channel.h"

bool wf_others_may_read(Wf__Channel channel, const char *address)
{
    const struct wf_channel_info *info = wf_channel_of(channel);

    return info->webhook_ignores_address || (info->is_shared && info->is_shared(address));
}
