// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/told_oustings.h"

// A name that is revoked again is told with the later index.
static bool has_told(const struct wf_told_oustings *t, uint64_t teller, const Wf__Ousting *what)
{
    for (const Wf__Ousting *o = t->all; o < t->all + t->n; o++)
        if (o->teller == teller && o->bits == what->bits && o->index >= what->index)
            return true;
    return false;
}

bool wf_told_add(struct wf_told_oustings *t, const Wf__Ousting *o)
{
    size_t by_teller = 0;
    bool known = false;

    for (const Wf__Ousting *k = t->all; k < t->all + t->n; k++) {
        by_teller += k->teller == o->teller;
        known |= k->bits == o->bits && k->index == o->index && k->until_ms == o->until_ms &&
                 k->at_ms == o->at_ms;
    }
    if (by_teller == WF_OUSTINGS_TOLD || t->n == sizeof t->all / sizeof *t->all ||
        has_told(t, o->teller, o))
        return false;
    t->distinct += !known;
    t->all[t->n] = *o;
    t->all[t->n++].base.n_unknown_fields = 0;
    return true;
}

static bool is_by_ousted(struct wf_state_reader *r, const Wf__Ousting *o)
{
    Wf__SpoolItem word = WF__SPOOL_ITEM__INIT;

    word.givers = o->teller;
    word.good_at = o->teller_good_at;
    word.issued_ms = o->teller_issued_ms;
    return wf_state_ousts_giver(r, &word);
}

bool wf_told_forget(struct wf_told_oustings *t, uint64_t index, uint64_t incarnation,
                    struct wf_state_reader *r)
{
    size_t before = t->n;

    t->n = 0;
    for (const Wf__Ousting *o = t->all; o < t->all + before; o++)
        if (o->index > index && (incarnation == 0 || o->incarnation == incarnation) &&
            !(r && is_by_ousted(r, o)))
            t->all[t->n++] = *o;
    t->distinct = t->n > 0 ? t->distinct : 0;
    return t->n < before;
}

bool wf_told_names(const struct wf_told_oustings *t, uint64_t givers, wf_unix_ms issued)
{
    for (size_t i = 0; i < t->n; i++)
        if (wf_ousting_names(&t->all[i], givers, issued))
            return true;
    return false;
}

bool wf_told_names_undisputed(const struct wf_told_oustings *t, uint64_t givers, wf_unix_ms issued)
{
    for (const Wf__Ousting *o = t->all; o < t->all + t->n; o++)
        if (wf_ousting_names(o, givers, issued) &&
            !wf_told_names(t, o->teller, o->teller_issued_ms))
            return true;
    return false;
}

bool wf_told_all_by(const struct wf_told_oustings *t, uint64_t teller)
{
    for (size_t i = 0; i < t->n; i++)
        if (!has_told(t, teller, &t->all[i]))
            return false;
    return true;
}

bool wf_told_by_maker(const struct wf_told_oustings *t, const Wf__SpoolItem *item)
{
    for (size_t i = 0; i < t->n && item->judged_at != 0; i++)
        if (t->all[i].index > item->judged_at)
            return false;
    return wf_told_all_by(t, item->givers);
}
