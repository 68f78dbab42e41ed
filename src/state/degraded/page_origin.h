// SPDX-License-Identifier: Apache-2.0
// A page that was sent without a quorum is known only to its sender until the spool is merged. These
// functions lead its link to that server.
#ifndef WF_STATE_PAGE_ORIGIN_H
#define WF_STATE_PAGE_ORIGIN_H

#include "proto/arena.h"
#include "state/state.h"

// Returns Page.key for a provisional page. Links are signed over that key, so any member can check
// such a link and find its sender, without having the page.
char *wf_provisional_page_key(struct wf_arena *a, const char *node, uint64_t page);

struct wf_member_url {
    const char *name, *url; // "https://" and the advertised address
};
// Lists all members, in the arena. The reader's last result stays valid.
size_t wf_state_member_urls(struct wf_state_reader *r, struct wf_arena *a,
                            struct wf_member_url out[WF_MEMBERS_MAX]);

// Returns the base of links in a page that this node sends. That is base, which may be NULL, unless
// the page is provisional and base is the address of another member. A shared hostname stays,
// because a phone may be unable to reach the members' own addresses.
const char *wf_state_link_base(struct wf_state_reader *r, struct wf_arena *a, const char *node,
                               uint64_t page, const char *base);

#endif
