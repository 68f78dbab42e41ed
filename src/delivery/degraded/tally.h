// SPDX-License-Identifier: Apache-2.0
// Running sums and lists over the items of a backlog, so that a new item is not compared with every other.
// For backlog.c only.
#ifndef WF_GASP_TALLY_H
#define WF_GASP_TALLY_H

#include "delivery/degraded/backlog.h"

// Each sum is over the items that resemble a given item in some way. "Paging bytes" leave out posts, receipts and
// ousted items. "On its side" means the node's own items if the given item is its own, and otherwise the rest.
enum wf_tally_kind {
    WF_TALLY_SOURCE,       // paging bytes on its side, with its sender and answerer
    WF_TALLY_MAKER,        // paging bytes on its side, with its maker, in the reserve
    WF_TALLY_RELAYED,      // paging bytes of its kind from other nodes
    WF_TALLY_ANSWERS,      // paging bytes of all answers
    WF_TALLY_PAGING,       // all paging bytes
    WF_TALLY_OUSTED,       // bytes of all ousted items
    WF_TALLY_OUSTED_GIVER, // bytes of ousted items that came the same way
    WF_TALLY_KIND,         // bytes of its kind, for posts and receipts
    WF_TALLY_AUTHOR,       // bytes of its author's posts
    WF_TALLY_COPIES,       // how many items are the same as it, and as much ousted
    WF_TALLIES,
};

enum wf_item_kind { WF_ITEM_ALERT, WF_ITEM_ANSWER, WF_ITEM_PAGE, WF_ITEM_POST, WF_ITEM_RECEIPTS };
enum wf_item_kind wf_item_kind_of(const struct wf_backlog_item *i);
size_t wf_item_bytes(const struct wf_backlog_item *i);

struct wf_tallies *wf_tallies_new(void);
void wf_tallies_free(struct wf_tallies *t);
// Add items in the order of their places. An item's fields that a sum depends on must not change until it is removed.
void wf_tallies_add(struct wf_tallies *t, struct wf_backlog_item *i);
void wf_tallies_remove(struct wf_tallies *t, struct wf_backlog_item *i);

size_t wf_tally(const struct wf_tallies *t, enum wf_tally_kind which,
                const struct wf_backlog_item *like);
// Returns the newest item with that subject, or NULL. Its field `earlier` leads to the others.
struct wf_backlog_item *wf_tallies_newest(const struct wf_tallies *t, uint64_t subject);

#endif
