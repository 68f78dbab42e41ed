// SPDX-License-Identifier: Apache-2.0
#include "net/tls/per_address.h"

#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#include "base/assert.h"
#include "base/hash.h"
#include "net/tls/neighbours.h"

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

void wf_per_address_set_all(struct wf_per_address *p, unsigned all)
{
    p->all = all;
}

void wf_per_address_free(struct wf_per_address *p)
{
    for (unsigned i = 0; p && i < BUCKETS; i++)
        WF_ASSERT(LIST_EMPTY(&p->buckets[i]));
    free(p);
}

// The keys of IPv4 addresses, of /48s and of longer IPv6 prefixes begin so.
static const uint64_t v4 = 0x0000ffff00000000, site = 0x0001000000000000,
                      hashed = 0x8000000000000000;
enum { SITE = 6, SUBNET = 8, HOST = 16 }; // bytes of a prefix

static uint64_t number(const uint8_t *bytes, int n)
{
    uint64_t value = 0;
    for (int i = 0; i < n; i++)
        value = value << 8 | bytes[i];
    return value;
}

// Returns the key of an IPv4 address, or of so many bytes of an IPv6 address.
static uint64_t key_of(const struct sockaddr *from, size_t bytes)
{
    uint8_t hash[WF_HASH_SIZE];
    if (from->sa_family == AF_INET)
        return v4 | ntohl(((const struct sockaddr_in *)from)->sin_addr.s_addr);
    WF_ASSERT(from->sa_family == AF_INET6);
    const struct in6_addr *a = &((const struct sockaddr_in6 *)from)->sin6_addr;
    if (IN6_IS_ADDR_V4MAPPED(a))
        return v4 | number(a->s6_addr + 12, 4);
    if (bytes == SITE)
        return site | number(a->s6_addr, SITE);
    wf_hash_pair(a, bytes, "", 0, hash);
    return hashed | number(hash, 8);
}

uint64_t wf_per_address_host(const struct sockaddr *from)
{
    return key_of(from, HOST);
}

void wf_per_address_meet(const struct sockaddr *member)
{
    wf_neighbours_add(key_of(member, HOST));
    wf_neighbours_add(key_of(member, SUBNET));
}

uint64_t wf_per_address_key(const struct sockaddr *from)
{
    uint64_t key = key_of(from, HOST);
    if (!(key & hashed) || wf_neighbours_has(key))
        return key;
    key = key_of(from, SUBNET);
    return wf_neighbours_has(key) ? key : key_of(from, SITE);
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
