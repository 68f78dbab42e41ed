// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/tally.h"

#include <glib.h>
#include <string.h>

#include "base/limits/spool.h"

enum { KEY_WORDS = 4 };

struct sum {
    uint64_t key[KEY_WORDS];
    size_t value; // never 0
};

struct wf_tallies {
    GHashTable *sums;   // a set of struct sum
    GHashTable *newest; // an item's subject, in the item, to that item
};

enum wf_item_kind wf_item_kind_of(const struct wf_backlog_item *i)
{
    if (i->author || i->receipts)
        return i->author ? WF_ITEM_POST : WF_ITEM_RECEIPTS;
    return i->sender ? WF_ITEM_ALERT : i->answerer ? WF_ITEM_ANSWER : WF_ITEM_PAGE;
}

size_t wf_item_bytes(const struct wf_backlog_item *i)
{
    return i->len + WF_SPOOL_ITEM_BYTES;
}

// Returns the key of the sum, and what the item adds to it.
static struct sum share_of(enum wf_tally_kind which, const struct wf_backlog_item *i)
{
    enum wf_item_kind kind = wf_item_kind_of(i);
    size_t bytes = wf_item_bytes(i), paging = kind < WF_ITEM_POST && !i->ousted ? bytes : 0;

    switch (which) {
    case WF_TALLY_SOURCE:
        return (struct sum){{which, i->own, i->sender, i->answerer}, paging};
    case WF_TALLY_MAKER:
        return (struct sum){{which, i->own, i->maker}, i->maker && i->reserved ? paging : 0};
    case WF_TALLY_RELAYED:
        return (struct sum){{which, kind}, i->own ? 0 : paging};
    case WF_TALLY_ANSWERS:
        return (struct sum){{which}, i->answerer ? paging : 0};
    case WF_TALLY_PAGING:
        return (struct sum){{which}, paging};
    case WF_TALLY_OUSTED:
        return (struct sum){{which}, i->ousted ? bytes : 0};
    case WF_TALLY_OUSTED_GIVER:
        return (struct sum){{which, i->giver, i->direct}, i->ousted ? bytes : 0};
    case WF_TALLY_KIND:
        return (struct sum){{which, kind}, kind >= WF_ITEM_POST ? bytes : 0};
    case WF_TALLY_AUTHOR:
        return (struct sum){{which, i->author}, i->author ? bytes : 0};
    default:
        return (struct sum){{which + (uint64_t)i->ousted, i->id, (uint64_t)i->at, i->words}, 1};
    }
}

static guint hash_sum(gconstpointer sum)
{
    uint64_t hash = 0;

    for (size_t k = 0; k < KEY_WORDS; k++)
        hash = (hash ^ ((const struct sum *)sum)->key[k]) * UINT64_C(0x9e3779b97f4a7c15);
    return (guint)(hash >> 32);
}

static gboolean is_same_sum(gconstpointer a, gconstpointer b)
{
    return memcmp(a, b, KEY_WORDS * sizeof(uint64_t)) == 0;
}

struct wf_tallies *wf_tallies_new(void)
{
    struct wf_tallies *t = g_new(struct wf_tallies, 1);

    t->sums = g_hash_table_new_full(hash_sum, is_same_sum, g_free, NULL);
    t->newest = g_hash_table_new(g_int64_hash, g_int64_equal);
    return t;
}

void wf_tallies_free(struct wf_tallies *t)
{
    g_hash_table_destroy(t->sums);
    g_hash_table_destroy(t->newest);
    g_free(t);
}

void wf_tallies_add(struct wf_tallies *t, struct wf_backlog_item *i)
{
    for (enum wf_tally_kind which = 0; which < WF_TALLIES; which++) {
        struct sum share = share_of(which, i);
        if (share.value == 0)
            continue;
        struct sum *sum = g_hash_table_lookup(t->sums, &share);
        if (sum)
            sum->value += share.value;
        else
            g_hash_table_add(t->sums, g_memdup2(&share, sizeof share));
    }
    i->later = NULL;
    i->earlier = wf_tallies_newest(t, i->subject);
    if (i->earlier)
        i->earlier->later = i;
    if (i->subject)
        g_hash_table_replace(t->newest, &i->subject, i);
}

void wf_tallies_remove(struct wf_tallies *t, struct wf_backlog_item *i)
{
    for (enum wf_tally_kind which = 0; which < WF_TALLIES; which++) {
        struct sum share = share_of(which, i);
        struct sum *sum = share.value > 0 ? g_hash_table_lookup(t->sums, &share) : NULL;
        if (sum && (sum->value -= share.value) == 0)
            g_hash_table_remove(t->sums, &share);
    }
    if (i->earlier)
        i->earlier->later = i->later;
    if (i->later)
        i->later->earlier = i->earlier;
    else if (i->earlier)
        g_hash_table_replace(t->newest, &i->earlier->subject, i->earlier);
    else if (i->subject)
        g_hash_table_remove(t->newest, &i->subject);
}

size_t wf_tally(const struct wf_tallies *t, enum wf_tally_kind which,
                const struct wf_backlog_item *like)
{
    struct sum share = share_of(which, like);
    const struct sum *sum = g_hash_table_lookup(t->sums, &share);

    return sum ? sum->value : 0;
}

struct wf_backlog_item *wf_tallies_newest(const struct wf_tallies *t, uint64_t subject)
{
    return g_hash_table_lookup(t->newest, &subject);
}
