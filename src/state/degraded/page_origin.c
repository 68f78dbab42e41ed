// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/page_origin.h"

#include <inttypes.h>
#include <string.h>
#include <strings.h>

#include "state/core/queries/reader.h"
#include "state/degraded/spooled.h"

char *wf_provisional_page_key(struct wf_arena *a, const char *node, uint64_t page)
{
    enum { KEY_BYTES = 12 };
    const char *number = wf_arena_printf(a, " %" PRIu64, page);
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(node, strlen(node), number, strlen(number), hash);
    return wf_hex(hash, KEY_BYTES, wf_arena_alloc(a, 2 * KEY_BYTES + 1));
}

size_t wf_state_member_urls(struct wf_state_reader *r, struct wf_arena *a,
                            struct wf_member_url out[WF_MEMBERS_MAX])
{
    sqlite3_stmt *q =
        wf_db_query(r->db, "SELECT name, address FROM members WHERE role ORDER BY name", "");
    size_t n = 0;

    while (n < WF_MEMBERS_MAX && wf_db_next(r->db, q))
        out[n++] = (struct wf_member_url){wf_arena_text(a, wf_db_text(q, 0)),
                                          wf_arena_printf(a, "https://%s", wf_db_text(q, 1))};
    wf_db_done(q);
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK ? n : 0;
}

const char *wf_state_link_base(struct wf_state_reader *r, struct wf_arena *a, const char *node,
                               uint64_t page, const char *base)
{
    struct wf_member_url members[WF_MEMBERS_MAX];
    size_t n = base && page >= WF_PROVISIONAL ? wf_state_member_urls(r, a, members) : 0;
    const char *own = base;
    bool names_other = false;

    for (size_t i = 0; i < n; i++) {
        if (strcmp(members[i].name, node) == 0)
            own = members[i].url;
        else
            names_other |= strcasecmp(members[i].url, base) == 0 ||
                           strcasecmp(members[i].url, wf_arena_printf(a, "%s:443", base)) == 0;
    }
    return names_other ? own : base;
}
