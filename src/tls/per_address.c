// SPDX-License-Identifier: Apache-2.0
#include "tls/per_address.h"

#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#include "base/assert.h"
#include "tls/neighbours.h"

enum { BUCKETS = 1024 }; // about 20 addresses each if every connection has its own address

struct wf_per_address {
    unsigned max, all;
    unsigned n;
    uint64_t seed; // odd and random, so that nobody can fill one bucket on purpose
    LIST_HEAD(guests, wf_guest) buckets[BUCKETS];
};

struct wf_per_address *wf_per_address_new(unsigned max, unsigned all)
{
    WF_ASSERT(max > 0);
    struct wf_per_address *p = calloc(1, sizeof *p);
    if (!p)
        return NULL;
    p->max = max;
    p->all = all;
    ssize_t n = getrandom(&p->seed, sizeof p->seed, GRND_NONBLOCK);
    WF_ASSERT(n == sizeof p->seed || n < 0); // early in the boot there may be no random bytes
    p->seed |= 1;
    return p;
}

void wf_per_address_set_max(struct wf_per_address *p, unsigned max)
{
    p->max = max;
}

void wf_per_address_free(struct wf_per_address *p)
{
    for (unsigned i = 0; p && i < BUCKETS; i++)
        WF_ASSERT(LIST_EMPTY(&p->buckets[i]));
    free(p);
}

// The keys of IPv4 addresses and of /48s begin so. No client can have such a /64.
static const uint64_t v4 = 0x0000ffff00000000, site = 0xffff000000000000;

uint64_t wf_per_address_subnet(const struct sockaddr *from)
{
    uint64_t key = 0;
    if (from->sa_family == AF_INET)
        return v4 | ntohl(((const struct sockaddr_in *)from)->sin_addr.s_addr);
    WF_ASSERT(from->sa_family == AF_INET6);
    const uint8_t *a = ((const struct sockaddr_in6 *)from)->sin6_addr.s6_addr;
    bool mapped = IN6_IS_ADDR_V4MAPPED(&((const struct sockaddr_in6 *)from)->sin6_addr);
    for (int i = mapped ? 12 : 0; i < (mapped ? 16 : 8); i++)
        key = key << 8 | a[i];
    return mapped ? v4 | key : key;
}

uint64_t wf_per_address_key(const struct sockaddr *from)
{
    uint64_t subnet = wf_per_address_subnet(from);
    return subnet >> 32 == v4 >> 32 || wf_neighbours_has(subnet) ? subnet : site | subnet >> 16;
}

static struct guests *bucket_of(struct wf_per_address *p, uint64_t key)
{
    return &p->buckets[(key * p->seed) >> 54];
}

static struct wf_guest *find(struct guests *bucket, uint64_t key)
{
    struct wf_guest *g = LIST_FIRST(bucket);
    while (g && g->key != key)
        g = LIST_NEXT(g, others);
    return g;
}

// Returns how many connections one address may have now, including the next one.
static unsigned share(const struct wf_per_address *p)
{
    enum { SHARES = 256 };
    unsigned left = p->n < p->all ? p->all - p->n - 1 : 0;
    if (left < p->all / 4) // by halves, sixteen addresses would take all
        left = (left + SHARES - 1) / SHARES;
    return p->all > 0 && left < p->max ? left : p->max;
}

struct wf_guest *wf_per_address_enter(struct wf_per_address *p, uint64_t key, unsigned extra)
{
    struct guests *bucket = bucket_of(p, key);
    struct wf_guest *g = find(bucket, key);
    unsigned may = share(p) + extra;
    if (may == 0)
        return NULL;
    if (!g) {
        g = calloc(1, sizeof *g);
        if (!g)
            return NULL;
        g->key = g->holdings.address = key;
        LIST_INSERT_HEAD(bucket, g, others);
        wf_line_lane_init(&g->lane, false);
        wf_line_lane_init(&g->fast_lane, true);
        wf_line_lane_init(&g->readers[false], false);
        wf_line_lane_init(&g->readers[true], true);
    }
    if (g->n >= may)
        return NULL;
    g->n++;
    p->n++;
    return g;
}

bool wf_per_address_is_full(struct wf_per_address *p, uint64_t key)
{
    const struct wf_guest *g = find(bucket_of(p, key), key);
    return (g ? g->n : 0) >= share(p);
}

void wf_per_address_leave(struct wf_per_address *p, struct wf_guest *g)
{
    WF_ASSERT(g->n > 0 && p->n > 0);
    p->n--;
    if (--g->n > 0)
        return;
    WF_ASSERT(g->holdings.request_bytes == 0 && g->holdings.response_bytes == 0 &&
              g->holdings.health_watches == 0);
    LIST_REMOVE(g, others);
    free(g);
}
