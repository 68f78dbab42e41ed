// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/low_urgency.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "state/auth/access.h"
#include "state/core/db/schema.h"
#include "state/self_monitoring/owners.h"
#include "state/contact_methods/contacts.h"

bool wf_low_fallback_enabled(struct wf_db *db, struct wf_arena *a, const char *user)
{
    const Wf__User *u = wf_schema_version(db) >= WF_SCHEMA_5 ? wf_user_read(db, a, user) : NULL;

    return u && !u->no_low_urgency_fallback;
}

static void add_implied_rule(struct wf_arena *a, Wf__Contact *c)
{
    Wf__ContactRule **rules = wf_arena_calloc(a, c->n_rules + 1, sizeof(Wf__ContactRule *));

    for (size_t i = 0; i < c->n_rules; i++)
        rules[i] = c->rules[i];
    rules[c->n_rules] = WF_NEW(a, Wf__ContactRule, wf__contact_rule__init);
    rules[c->n_rules++]->urgency = WF__URGENCY__LOW;
    c->rules = rules;
}

// best: the fit that a fallback must exceed.
static size_t with_fallback(struct wf_db *db, struct wf_arena *a, const char *user,
                            enum wf_low_urgency_fit best, Wf__Contact *out[WF_CONTACTS_MAX])
{
    size_t n = wf_contacts_of(db, a, user, out);
    Wf__Contact *chosen = NULL;

    if (wf_contacts_have_rule((const Wf__Contact *const *)out, n, WF__URGENCY__LOW))
        return n;
    for (size_t i = 0; i < n; i++) {
        enum wf_low_urgency_fit fit = wf_channel_of(out[i]->channel)->low_urgency;
        if (fit > best) {
            best = fit;
            chosen = out[i];
        }
    }
    if (chosen && wf_low_fallback_enabled(db, a, user))
        add_implied_rule(a, chosen);
    return n;
}

size_t wf_contacts_with_fallback(struct wf_db *db, struct wf_arena *a, const char *user,
                                 Wf__Contact *out[WF_CONTACTS_MAX])
{
    return with_fallback(db, a, user, WF_LOW_PROGRAM, out);
}

size_t wf_operator_contacts(struct wf_db *db, struct wf_arena *a, const char *user,
                            Wf__Contact *out[WF_CONTACTS_MAX])
{
    return with_fallback(db, a, user, WF_LOW_UNFIT, out);
}

bool wf_low_is_for_operators(const Wf__Alert *m)
{
    return m->urgency == WF__URGENCY__LOW &&
           (strcmp(m->service, WF_OWNERS_SERVICE) == 0 || wf_is_self_alert(m));
}

const struct wf_memo_contacts *wf_contacts_for_alert(struct wf_op *op, const Wf__Alert *m,
                                                     const char *user)
{
    if (!wf_low_is_for_operators(m))
        return wf_memo_contacts(op, user);
    struct wf_memo_contacts *own = wf_arena_alloc(op->arena, sizeof *own);
    own->n = wf_operator_contacts(&op->s->db, op->arena, user, (Wf__Contact **)own->all);
    return own;
}

bool wf_low_is_fallback(const struct wf_op *op, const Wf__Contact *c)
{
    return c && wf_has_schema(op, WF_SCHEMA_5) && !wf_contacts_have_rule(&c, 1, WF__URGENCY__LOW);
}

int64_t wf_low_only_among(Wf__Contact *const *all, size_t n)
{
    int64_t owned = 0, urgent = 0;

    for (size_t i = 0; i < n; i++) {
        const Wf__Contact *c = all[i];
        owned |= INT64_C(1) << c->channel;
        urgent |= (int64_t)wf_contacts_have_rule(&c, 1, WF__URGENCY__HIGH) << c->channel;
    }
    return owned & ~urgent & wf_channels_quiet();
}

int64_t wf_low_only_channels(struct wf_db *db, struct wf_arena *a, const char *user)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    int64_t channels = wf_low_only_among(all, wf_contacts_of(db, a, user, all));

    return channels != 0 && wf_schema_version(db) >= WF_SCHEMA_5 ? channels : 0;
}
