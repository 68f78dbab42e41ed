// SPDX-License-Identifier: Apache-2.0
#include "state/contact_methods/quiet_contact.h"

#include "domain/pager/delivery/channel.h"
#include "state/auth/grants.h"
#include "state/chat/messages/chat_matches.h"
#include "state/contact_methods/contacts.h"

static bool is_only_for_low_urgency(const Wf__Contact *c)
{
    return wf_contacts_have_rule(&c, 1, WF__URGENCY__LOW) &&
           !wf_contacts_have_rule(&c, 1, WF__URGENCY__HIGH);
}

// The email address of an invitation has its updates turned off, and is all that many people have beside a call.
static bool takes_quiet_messages(const Wf__Contact *c)
{
    const struct wf_channel_info *channel = wf_channel_of(c->channel);

    return !channel->spoken && (!c->no_updates || channel->quiet || is_only_for_low_urgency(c));
}

// A rule for low urgency counts for a channel that rings, such as SMS, only if the method has no urgent rule.
static int quietness(const Wf__Contact *c)
{
    enum { CHOSEN = WF_LOW_EMAIL + 1 };
    int fit = (int)wf_channel_of(c->channel)->low_urgency;
    bool takes_low = wf_contacts_have_rule(&c, 1, WF__URGENCY__LOW);

    return is_only_for_low_urgency(c) || (takes_low && fit != WF_LOW_UNFIT) ? CHOSEN + fit : fit;
}

// Of two equally quiet methods, the older comes first.
static bool comes_before(const Wf__Contact *a, const Wf__Contact *b)
{
    return quietness(a) != quietness(b) ? quietness(a) > quietness(b)
                                        : wf_contact_number(a->id) < wf_contact_number(b->id);
}

// Returns the first method in that order, or the first behind `after` unless that is NULL.
static const Wf__Contact *first_after(struct wf_op *op, const char *user, const Wf__Contact *after)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_of(&op->s->db, op->arena, user, all);
    const Wf__Contact *best = NULL;

    for (size_t i = 0; i < n; i++) {
        const Wf__Contact *c = all[i];
        if (takes_quiet_messages(c) && (!after || comes_before(after, c)) &&
            (!best || comes_before(c, best)) && !wf_orphaned(&op->s->db, c->id))
            best = c;
    }
    return best;
}

const Wf__Contact *wf_quiet_contact(struct wf_op *op, const char *user)
{
    return first_after(op, user, NULL);
}

const Wf__Contact *wf_next_silent_contact(struct wf_op *op, const char *user,
                                          const Wf__Contact *after)
{
    const Wf__Contact *c = first_after(op, user, after);

    return c && quietness(c) > WF_LOW_UNFIT ? c : NULL;
}

const Wf__Contact *wf_silent_contact(struct wf_op *op, const char *user)
{
    return wf_next_silent_contact(op, user, NULL);
}

const Wf__Contact *wf_silent_contact_with_provider(struct wf_op *op, const char *user)
{
    const Wf__Contact *c = wf_silent_contact(op, user);

    return c && wf_db_int(&op->s->db, 0, "SELECT 1 FROM providers WHERE channel = ?", "i",
                          (int64_t)c->channel)
               ? c
               : NULL;
}

const Wf__Contact *wf_next_quiet_contact(struct wf_op *op, const Wf__Page *failed)
{
    const Wf__Contact *tried = wf_contact_read(&op->s->db, op->arena, (int64_t)failed->contact);

    return wf_next_silent_contact(op, failed->user, tried);
}

const Wf__Contact *wf_matched_contact(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    const Wf__Contact *unserved = NULL;

    WF_EACH_CHAT (chat) {
        const Wf__Contact *account = wf_chat_account_of(db, op->arena, chat, user);
        if (!account || !account->matched)
            continue;
        if (wf_db_int(db, 0, "SELECT 1 FROM providers WHERE channel = ?", "i", (int64_t)chat))
            return account;
        unserved = unserved ? unserved : account;
    }
    return unserved;
}
