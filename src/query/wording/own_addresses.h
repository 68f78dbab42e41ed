// SPDX-License-Identifier: Apache-2.0
// Decides which email addresses are the company's own, and so stay readable in a filtered message.
// It reads only tables that a server also has without a quorum. For a reader's thread.
#ifndef WF_QUERY_WORDING_OWN_ADDRESSES_H
#define WF_QUERY_WORDING_OWN_ADDRESSES_H

#include "base/arena.h"
#include "state/core/db/db.h"

// Set db, and leave the rest zero. It must not move, and needs wf_own_addresses_free().
struct wf_own_addresses {
    struct wf_db *db;
    bool loaded; // the domains are read for the first address, because most messages have none
    struct wf_arena arena;
    const char **domains;
    size_t n_domains;
};

// As wf_filter.is_outsider, with a struct wf_own_addresses as the context.
bool wf_address_is_outsiders(void *own, const char *address);
void wf_own_addresses_free(struct wf_own_addresses *own);

#endif
