// SPDX-License-Identifier: Apache-2.0
#include "pager/contact.h"

#include <stdbool.h>
#include <string.h>

#include "proto/time.h"

#define DIGITS "0123456789"
#define PLAIN  DIGITS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-"

static bool made_of(const char *s, const char *characters)
{
    return s[0] != '\0' && s[0] != '-' && s[strspn(s, characters)] == '\0';
}

const char *wf_contact_fault(Wf__Channel channel, const char *s)
{
    size_t n = strlen(s), local = strspn(s, PLAIN ".+'=");

    switch (channel) {
    case WF__CHANNEL__SMS:
    case WF__CHANNEL__VOICE: // E.164
        return n >= 8 && n <= 16 && s[0] == '+' && s[1] != '0' && made_of(s + 1, DIGITS)
                   ? NULL
                   : "+15551230100";
    case WF__CHANNEL__EMAIL:
        return local > 0 && s[local] == '@' && made_of(s + local + 1, PLAIN ".")
                   ? NULL
                   : "ada@example.com";
    case WF__CHANNEL__NTFY:
    case WF__CHANNEL__PUSHOVER:
        return made_of(s, PLAIN) ? NULL : "letters-digits_123";
    case WF__CHANNEL__WEB_PUSH:
        return made_of(s, PLAIN " ") ? NULL : "Work phone";
    default:
        return made_of(s, PLAIN ".@#+:") ? NULL : "ada, @ada or #ops";
    }
}

size_t wf_push_origin(const char *endpoint)
{
    static const char scheme[] = "https://";
    size_t n = strlen(scheme);

    if (strncmp(endpoint, scheme, n) != 0)
        return 0;
    size_t host = strspn(endpoint + n, PLAIN ".:[]");
    const char *path = endpoint + n + host;
    return host > 0 && *path == '/' && made_of(path, PLAIN ".~/?%:@!$&'()*+,;=") ? n + host : 0;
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
