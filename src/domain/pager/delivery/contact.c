// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/delivery/contact.h"

#include <stdbool.h>
#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "proto/time.h"

#define PLAIN "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-"

const char *wf_contact_fault(Wf__Channel channel, const char *s)
{
    const struct wf_channel_info *c = wf_channel_of(channel);

    return c->valid(s) ? NULL : c->example;
}

size_t wf_push_origin(const char *endpoint)
{
    static const char scheme[] = "https://";
    size_t n = strlen(scheme);

    if (strncmp(endpoint, scheme, n) != 0)
        return 0;
    size_t host = strspn(endpoint + n, PLAIN ".:[]");
    const char *path = endpoint + n + host;
    return host > 0 && *path == '/' && !path[strspn(path, PLAIN ".~/?%:@!$&'()*+,;=")] ? n + host
                                                                                       : 0;
}

wf_unix_ms wf_contact_next(const Wf__Contact *c, Wf__Urgency urgency, wf_unix_ms paged_at,
                           wf_unix_ms after, wf_unix_ms now)
{
    wf_unix_ms next = INT64_MAX;

    for (size_t i = 0; i < c->n_rules; i++) {
        const Wf__ContactRule *r = c->rules[i];
        wf_unix_ms at = paged_at + wf_duration_ms(r->after), added = wf_timestamp_ms(r->added_at);
        // A rule from the future was added while the cluster's time was ahead.
        if (r->urgency == urgency && at > after && at < next && (at >= added || added > now))
            next = at;
    }
    return next;
}
