// SPDX-License-Identifier: Apache-2.0
// A node's spool in memory: items in the order in which they came. The first ones are merged, which
// means that a quorum has them. An item that the node has handed over is only lent: the
// other node may be a thief. One thread.
#ifndef WF_GASP_BACKLOG_H
#define WF_GASP_BACKLOG_H

#include <sys/queue.h>

#include "base/buf.h"
#include "base/limits.h"
#include "proto/arena.h"
#include "watchfire/internal/v1/command.pb-c.h"

enum { WF_PART_BYTES = WF_COMMAND_MAX - 1024 }; // the rest is for the command around the items

// The node that has said "committed": see wf_ousting_names().
struct wf_holder {
    uint64_t bits;
    wf_unix_ms issued;
};

struct wf_backlog_item {
    TAILQ_ENTRY(wf_backlog_item) others;
    struct wf_backlog_item *earlier, *later; // with the same subject
    uint64_t place, id;                      // places count from 1 on
    wf_unix_ms at, merged_at;
    uint64_t words;    // a hash of its command
    uint64_t sender;   // of an alert; 0: the item is a page or an answer
    uint64_t answerer; // who gives an answer, or the page that it is to; 0: the item is none
    uint64_t author;   // of a post; 0: the item is none
    bool receipts;     // it lists updates that were delivered
    uint64_t subject;  // the sender's alert or heartbeat
    uint64_t maker;    // of the routing key, if its keys have one share; else 0
    bool reserved;     // it came when only the room for senders with few alerts was left
    int action;        // what a routing key says of it
    bool repeats;      // its source says the same again and again
    wf_unix_ms began;  // since when it fires, if the source says so
    uint64_t page;     // the alias of the page that it is, or 0
    // What a person has acknowledged, snoozed or resolved with it, or 0.
    uint64_t answered_alert, answered_page;
    bool source_answers; // a routing key acknowledges or resolves its subject
    // A node's own finding, which may be its network's fault. A quorum judges for itself, and gets it
    // only if somebody was paged for it.
    bool doubtful;
    bool own, lent;
    uint64_t giver;          // the last one
    bool direct;             // that one has made it
    struct wf_holder holder; // if it is lent; zeros after a restart
    // One of its givers was ousted. It has no say in others' items, and each giver a room for such.
    bool ousted;
    bool undated; // the node's time has jumped since
    size_t len;
    uint8_t packed[];
};

struct wf_backlog {
    TAILQ_HEAD(wf_backlog_items, wf_backlog_item) items;
    struct wf_backlog_item *unmerged; // the first, or NULL
    uint64_t last, last_deed;         // places: of any item, and of a page or an answer
    uint64_t last_answer;             // likewise
    size_t bytes;                     // without posts and receipts
    size_t doubtful;                  // how many items are
    struct wf_tallies *tallies;       // of the list
    wf_unix_ms latest;                // no item's time is after it
    wf_unix_ms posts_merged_to;       // the time of the node's newest own post that is merged
    // Lent items that have left the list: the newest WF_SPOOL_LENT_BYTES. Pages go first, then others' items.
    struct wf_backlog_items aside;
    size_t aside_bytes;
    size_t lent; // how many are, in both lists
};

void wf_backlog_init(struct wf_backlog *b);
void wf_backlog_free(struct wf_backlog *b);
// Takes the first item out. A lent one is set aside, unless the node has seen it committed.
void wf_backlog_drop(struct wf_backlog *b, bool committed);
// Takes lent items out, oldest first, and appends them to *out for the caller to free(). wanted NULL: all that
// were set aside.
void wf_backlog_reclaim(struct wf_backlog *b,
                        bool (*wanted)(void *ctx, const struct wf_backlog_item *i), void *ctx,
                        struct wf_backlog_items *out);

// False if no state would take the item.
bool wf_backlog_fits(const Wf__SpoolItem *item);
// Returns ALREADY_EXISTS if another node's item is there, or an own one only repeats what its source has said
// last to this node.
// RESOURCE_EXHAUSTED if there is no room for it: alerts leave a quarter for pages and answers, and a
// sender gets no more than is left for the others. Answers share half of that quarter in the same
// way. Other nodes' items never take all of any room. Posts and receipts have rooms of their own.
// INVALID_ARGUMENT if it does not fit.
int wf_backlog_check(const struct wf_backlog *b, struct wf_arena *a, const Wf__SpoolItem *item,
                     bool ousted);
// Moves a new item's time up to that of its source's last word on the same alert. A clock may be
// behind, and the merge would take the item for outdated. Another node may be a thief: if its time is
// far ahead, the item only says that its own is in doubt.
void wf_backlog_date(const struct wf_backlog *b, struct wf_arena *a, Wf__SpoolItem *item);
// Returns NULL if out of memory.
const struct wf_backlog_item *wf_backlog_add(struct wf_backlog *b, struct wf_arena *a,
                                             const Wf__SpoolItem *item, bool ousted);
// Asks anew of each item of other nodes whether a giver was ousted. Drops those that then have no room.
void wf_backlog_review(struct wf_backlog *b, struct wf_arena *a,
                       bool (*is_ousted)(void *ctx, const Wf__SpoolItem *item), void *ctx);

// Returns the first item behind that place, or NULL.
const struct wf_backlog_item *wf_backlog_after(const struct wf_backlog *b, uint64_t place);

struct wf_part_limits {
    uint64_t dated_up_to; // the part ends before an alert or an answer behind this place
    size_t spare_bytes;   // it leaves so many free, unless it has only one item
};
// Returns a command's worth of the unmerged items behind *place, and moves that to the last of them.
Wf__SpoolCommand *wf_backlog_part(const struct wf_backlog *b, struct wf_arena *a, bool share,
                                  struct wf_part_limits limits, uint64_t *place);
// holder: by that node's word; NULL: by the own log.
void wf_backlog_merged(struct wf_backlog *b, uint64_t place, wf_unix_ms now,
                       const struct wf_holder *holder);

// Unpacks outside bytes after checking them; NULL: they are no such message.
void *wf_backlog_unpack(struct wf_arena *a, const ProtobufCMessageDescriptor *d, const void *data,
                        size_t len);

#endif
