// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/transport/whereabouts.h"

#include <string.h>

#include "base/address.h"

enum { PLACES = 4 };

// Returns true if place i has an address that no earlier place has.
static bool counts(const char *const all[PLACES], unsigned i)
{
    for (unsigned j = 0; j < i; j++)
        if (strcmp(all[i], all[j]) == 0)
            return false;
    return *all[i];
}

const char *wf_whereabouts_next(struct wf_whereabouts *w, const struct wf_peer *is)
{
    const char *all[PLACES] = {is->address, w->told, is->former, w->ip};
    unsigned i = w->next % PLACES;
    while (i > 0 && !counts(all, i))
        i = (i + 1) % PLACES;
    w->next = i + 1;
    strcpy(w->at, all[i] == w->ip && *w->ip_of ? w->ip_of : all[i]);
    return all[i];
}

bool wf_whereabouts_met(struct wf_whereabouts *w, const char *ip)
{
    if (!*ip || strcmp(w->ip, ip) == 0)
        return false;
    strcpy(w->ip, ip);
    strcpy(w->ip_of, w->at);
    return true;
}

bool wf_whereabouts_tell(struct wf_whereabouts *w, const struct wf_peer *is, const char *address)
{
    bool news = strcmp(w->told, address) != 0 && strcmp(is->address, address) != 0;
    if (!wf_address_ok(address, 1))
        return false;
    strcpy(w->told, address);
    if (news)
        w->next = 1;
    return news;
}
