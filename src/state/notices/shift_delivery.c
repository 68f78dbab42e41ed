// SPDX-License-Identifier: Apache-2.0
#include "state/notices/shift_delivery.h"

#include "base/limits/delivery.h"
#include "domain/pager/delivery/channel.h"
#include "state/contact_methods/contacts.h"
#include "state/contact_methods/login_address.h"
#include "state/contact_methods/quiet_contact.h"
#include "state/core/actors.h"
#include "state/notices/notices.h"
#include "state/outbox/outbox.h"

static bool is_news(Wf__NoticeKind kind, const Wf__MessageFacts *facts)
{
    return kind == WF__NOTICE_KIND__SHIFT_DIFFERENCES_OMITTED ||
           (facts && facts->n_changed_periods > 0);
}

bool wf_page_has_shift_news(const Wf__Page *p)
{
    return is_news(p->notice_kind, p->facts);
}

static bool takes_news(struct wf_db *db, const Wf__Contact *c)
{
    struct wf_user_row u;

    return c && c->verified && !c->disabled && wf_user_find(db, c->user, &u) &&
           u.role != WF__ROLE__UNSPECIFIED;
}

bool wf_shift_news_may_use(struct wf_db *db, const Wf__Page *p, const Wf__Contact *c)
{
    return wf_page_has_shift_news(p) && takes_news(db, c);
}

// Somebody who has never verified a contact method may only have been imported, and may not know Watchfire yet.
static const Wf__Contact *last_resort(struct wf_op *op, const char *user)
{
    Wf__Contact *all[WF_CONTACTS_MAX];

    for (size_t n = wf_contacts_all(&op->s->db, op->arena, user, all); n-- > 0;)
        if (all[n]->verified)
            return wf_login_address(&op->s->db, op->arena, user);
    return NULL;
}

// Returns the address that follows the contact method with that number, or else the first. NULL after the last.
static const Wf__Contact *next_address(struct wf_op *op, const char *user,
                                       const struct wf_notice *notice, int64_t after)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    const Wf__Contact *order[WF_CONTACTS_MAX + 2] = {NULL};
    size_t n = 0, next = 0;
    bool has_email = false, news = is_news(notice->kind, &notice->facts);
    size_t count = (news ? wf_contacts_all : wf_contacts_of)(&op->s->db, op->arena, user, all);

    for (size_t i = 0; i < count; i++)
        if (!all[i]->no_updates && !wf_channel_of(all[i]->channel)->spoken &&
            takes_news(&op->s->db, all[i]))
            order[n++] = all[i];
    if (!wf_notice_is_answer(op, notice->kind) && (order[n] = wf_matched_contact(op, user)))
        n++;
    for (size_t i = 0; i < n; i++) {
        next = wf_contact_number(order[i]->id) == after ? i + 1 : next;
        has_email |= order[i]->channel == WF__CHANNEL__EMAIL;
    }
    if (next == n && !has_email && news)
        return last_resort(op, user);
    return order[next];
}

static void send_to(struct wf_op *op, const Wf__Contact *to, const char *schedule,
                    const char *subject, const struct wf_notice *notice)
{
    if (*to->id && wf_notice_is_answer(op, notice->kind)) { // it uses up no limit
        wf_outbox_notice(op, to, WF__PAGE_KIND__ON_CALL, schedule, notice);
        return;
    }
    Wf__Page *p = wf_outbox_new_for_address(op, to, WF__PAGE_KIND__ON_CALL);
    p->schedule = schedule;
    wf_page_set_notice(op, p, notice);
    wf_outbox_send(op, p, subject, op->time);
    op->work++;
}

bool wf_shift_message_send(struct wf_op *op, const char *user, const char *schedule,
                           const char *subject, const struct wf_notice *notice)
{
    const Wf__Contact *to = next_address(op, user, notice, 0);
    // Requests are made in the chat, so their answers appear there too.
    const Wf__Contact *match =
        wf_notice_is_answer(op, notice->kind) ? wf_matched_contact(op, user) : NULL;

    if (to && (*to->id || !match))
        send_to(op, to, schedule, subject, notice);
    if (match)
        send_to(op, match, schedule, subject, notice);
    return to || match;
}

bool wf_shift_message_falls_back(const struct wf_op *op, const Wf__Page *p)
{
    switch (p->notice_kind) {
    case WF__NOTICE_KIND__UNSPECIFIED:
    case WF__NOTICE_KIND__SHIFT_ENDING:    // only for a chat
    case WF__NOTICE_KIND__COVER_REQUESTED: // these two have a copy in the chat
    case WF__NOTICE_KIND__COVER_REMINDER:
        return false;
    default:
        return p->kind == WF__PAGE_KIND__ON_CALL && p->facts && wf_has_schema(op, WF_SCHEMA_10);
    }
}

void wf_shift_message_pass_on(struct wf_op *op, const Wf__Page *p)
{
    const struct wf_notice notice = {p->notice_kind, p->text, *p->facts};
    const Wf__Contact *tried = wf_contact_read(&op->s->db, op->arena, (int64_t)p->contact);

    if (*p->login_email || (tried && tried->matched && wf_notice_is_answer(op, notice.kind)))
        return;
    const Wf__Contact *to = next_address(op, p->user, &notice, (int64_t)p->contact);
    if (to)
        send_to(op, to, p->schedule, "", &notice);
}
