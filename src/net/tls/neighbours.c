// SPDX-License-Identifier: Apache-2.0
#include "net/tls/neighbours.h"

#include <stdatomic.h>

#include "base/limits/api.h"

static _Atomic uint64_t known[WF_NEIGHBOURS_MAX]; // 0: free
static atomic_uint next;

bool wf_neighbours_has(uint64_t key)
{
    for (unsigned i = 0; i < WF_NEIGHBOURS_MAX; i++)
        if (atomic_load_explicit(&known[i], memory_order_relaxed) == key)
            return true;
    return false;
}

void wf_neighbours_add(uint64_t key)
{
    if (!wf_neighbours_has(key))
        atomic_store_explicit(&known[atomic_fetch_add(&next, 1) % WF_NEIGHBOURS_MAX], key,
                              memory_order_relaxed);
}
