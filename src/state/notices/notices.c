// SPDX-License-Identifier: Apache-2.0
#include "state/notices/notices.h"

#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/delivery/channel.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/oncall/shifts.h"
#include "state/alerts/ledger.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_groups.h"
#include "state/contact_methods/contacts.h"
#include "state/notices/handoff_notes.h"
#include "state/outbox/outbox.h"
#include "state/contact_methods/quiet_contact.h"
#include "state/chat/messages/shift_chat.h"
#include "state/notices/shift_news.h"
#include "state/notices/shift_reminders.h"
#include "state/notices/shift_warnings.h"
#include "state/outages/stand_down.h"

static bool announces(const Wf__Schedule *s)
{
    return s->notices || s->chat_channel[0] != '\0' || s->chat_group[0] != '\0';
}

// Returns the next provider that the schedule tests, or NULL.
static const char *tested(struct wf_op *op, const Wf__Schedule *s, const char *after)
{
    return wf_thing_named_by(op, &wf_kind_schedule, s->name, &wf_kind_provider, after);
}

// True if the schedule's handoffs need a timer.
static bool watched(struct wf_op *op, const Wf__Schedule *s)
{
    return announces(s) || tested(op, s, "") || wf_handoff_notes_exist(op, s->name);
}

static void forget(struct wf_op *op, const char *schedule)
{
    wf_db_run(&op->s->db, "DELETE FROM noticed WHERE schedule = ?", "s", schedule);
}

// The bot can rewrite any group, and a group may give rights in the chat.
void wf_notices_check(struct wf_op *op, const Wf__Schedule *old, const Wf__Schedule *s)
{
    wf_need_line(op, "chat_channel", s->chat_channel, 0, WF_CHANNEL_MAX);
    wf_need_line(op, "chat_group", s->chat_group, 0, WF_CHANNEL_MAX);
    if (s->chat_group[0] != '\0' && strcmp(s->chat_group, old ? old->chat_group : "") != 0 &&
        op->actor->role != WF__ROLE__ADMIN)
        wf_refuse_at(op, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW, "chat_group", 0,
                     "chat_group replaces the members of a group: ask an admin to set it");
}

void wf_notices_look(struct wf_op *op, const Wf__Schedule *s)
{
    if (watched(op, s))
        wf_due_by(op, WF_DUE_ON_CALL, s->name, op->time);
    wf_shift_reminders_look(op, s->name);
    wf_shift_ending_look(op, s->name);
    wf_shift_warnings_watch(op, s);
}

void wf_notices_changed(struct wf_op *op, const Wf__Schedule *old, const Wf__Schedule *s)
{
    if (old &&
        (!s || !announces(old) != !announces(s) || strcmp(old->chat_group, s->chat_group) != 0))
        forget(op, old->name);
    wf_chat_groups_schedule_changed(op, old, s);
    if (s)
        wf_notices_look(op, s);
    else if (old)
        wf_handoff_notes_drop(op, old->name);
}

// Returns the people of a who are not in b.
static Wf__Shift without(struct wf_op *op, const Wf__Shift *a, const Wf__Shift *b)
{
    Wf__Shift out = WF__SHIFT__INIT;

    out.users = wf_arena_calloc(op->arena, a->n_users + 1, sizeof *out.users);
    for (size_t i = 0; i < a->n_users; i++)
        if (!wf_shift_has(b, a->users[i]))
            out.users[out.n_users++] = a->users[i];
    return out;
}

static const char *names(struct wf_op *op, const Wf__Shift *s, const char *between)
{
    const char *text = s->n_users > 0 ? s->users[0] : "nobody";

    for (size_t i = 1; i < s->n_users; i++)
        text = wf_arena_printf(op->arena, "%s%s%s", text, between, s->users[i]);
    return text;
}

const Wf__Contact *wf_notices_contact(struct wf_op *op, const char *user)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_of(&op->s->db, op->arena, user, all), i = 0;

    while (i < n && (all[i]->no_updates || wf_channel_of(all[i]->channel)->spoken))
        i++;
    return i < n ? all[i] : NULL;
}

bool wf_notice_is_lasting(Wf__NoticeKind kind)
{
    return kind == WF__NOTICE_KIND__INVITATION || kind == WF__NOTICE_KIND__OWN_SHIFT_UNREACHABLE ||
           kind == WF__NOTICE_KIND__SHIFT_UNREACHABLE || kind == WF__NOTICE_KIND__TOKEN_EXPIRING ||
           kind == WF__NOTICE_KIND__CERTIFICATE_EXPIRING ||
           kind == WF__NOTICE_KIND__LOGIN_ADDRESS_CHANGED;
}

bool wf_notice_is_answer(const struct wf_op *op, Wf__NoticeKind kind)
{
    switch (kind) {
    case WF__NOTICE_KIND__REQUEST_ACCEPTED ... WF__NOTICE_KIND__COMMANDER_DECLARED:
    case WF__NOTICE_KIND__INCIDENT_RESOLVED ... WF__NOTICE_KIND__INCIDENT_MERGED:
    case WF__NOTICE_KIND__ALERT_ALREADY_RESOLVED ... WF__NOTICE_KIND__ALERT_ALREADY_ACKNOWLEDGED:
    case WF__NOTICE_KIND__ALERTS_STOPPED:
    case WF__NOTICE_KIND__PLACE_ALERTS_STOPPED:
    case WF__NOTICE_KIND__ALL_CLEAR:
    case WF__NOTICE_KIND__COVER_ACCEPTED:
    case WF__NOTICE_KIND__COVER_DECLINED:
    case WF__NOTICE_KIND__COVER_ALL_DECLINED:
    case WF__NOTICE_KIND__COVER_UNANSWERED:
    case WF__NOTICE_KIND__COVER_UNAVAILABLE:
    case WF__NOTICE_KIND__COVER_NOT_NEEDED:
    case WF__NOTICE_KIND__SWAP_IMPOSSIBLE:
    case WF__NOTICE_KIND__SWAP_ENDED:
        return wf_has_schema(op, WF_SCHEMA_7);
    default:
        return false;
    }
}

// Returns the user's contact method for an answer that comes after the one with that number, or else the first.
// NULL after the last. Email comes last, unless the answer is about shifts.
static const Wf__Contact *answer_contact(struct wf_op *op, const char *user, Wf__PageKind kind,
                                         int64_t after)
{
    Wf__Contact *all[WF_CONTACTS_MAX], *order[WF_CONTACTS_MAX + 1] = {NULL};
    size_t n = wf_contacts_of(&op->s->db, op->arena, user, all), found = 0, next = 0;

    for (size_t i = 0; i < 2 * n; i++) {
        Wf__Contact *c = all[i < n ? i : i - n];
        bool last = wf_channel_of(c->channel)->quiet && kind != WF__PAGE_KIND__ON_CALL;
        if (last != (i >= n) || c->no_updates || wf_channel_of(c->channel)->spoken)
            continue;
        order[found++] = c;
        next = wf_contact_number(c->id) == after ? found : next;
    }
    return order[next];
}

void wf_notices_pass_on(struct wf_op *op, const Wf__Page *p)
{
    const Wf__Contact *tried = wf_contact_read(&op->s->db, op->arena, (int64_t)p->contact);

    if (tried && tried->matched) // the contact methods have had their own copy
        return;
    const Wf__Contact *c = wf_is_stand_down(p->notice_kind)
                               ? wf_next_quiet_contact(op, p)
                               : answer_contact(op, p->user, p->kind, (int64_t)p->contact);

    if (c)
        wf_outbox_notice(op, c, p->kind, p->schedule,
                         &(struct wf_notice){p->notice_kind, p->text, *p->facts});
}

static bool tell_user(struct wf_op *op, const char *user, Wf__PageKind kind, const char *about,
                      const struct wf_notice *notice)
{
    const Wf__Contact *c = wf_notice_is_answer(op, notice->kind) ? answer_contact(op, user, kind, 0)
                                                                 : wf_notices_contact(op, user);
    bool sent = c && wf_outbox_notice(op, c, kind, about, notice);

    op->work++;
    return sent;
}

bool wf_notices_tell(struct wf_op *op, const char *user, Wf__PageKind kind,
                     const struct wf_notice *notice)
{
    return wf_shift_news_hold(op, user, "", notice) || tell_user(op, user, kind, "", notice);
}

void wf_notices_tell_of_shifts(struct wf_op *op, const char *user, const char *schedule,
                               const struct wf_notice *notice)
{
    if (wf_shift_news_hold(op, user, schedule, notice))
        return;
    const Wf__Contact *match =
        wf_has_schema(op, WF_SCHEMA_9) && wf_notice_is_answer(op, notice->kind)
            ? wf_matched_contact(op, user)
            : NULL;

    tell_user(op, user, WF__PAGE_KIND__ON_CALL, schedule, notice);
    if (match)
        wf_outbox_notice(op, match, WF__PAGE_KIND__ON_CALL, schedule, notice);
    wf_cover_request_to_chat(op, user, schedule, notice);
}

void wf_notices_warn(struct wf_op *op, const char *user, const struct wf_notice *notice)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_of(&op->s->db, op->arena, user, all), calls = 0;

    for (size_t i = 0; i < n; i++)
        if (!wf_channel_of(all[i]->channel)->spoken || ++calls == n)
            wf_outbox_notice(op, all[i], WF__PAGE_KIND__REMINDER, "", notice);
}

static bool takes_assignments(const Wf__Contact *c)
{
    const struct wf_channel_info *channel = wf_channel_of(c->channel);

    return !c->no_updates && !channel->spoken &&
           (!channel->reply_codes || wf_contacts_have_rule(&c, 1, WF__URGENCY__LOW));
}

bool wf_notices_assigned(struct wf_op *op, const char *user, const struct wf_notice *notice)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    const Wf__Contact *to = NULL;

    if (!wf_has_schema(op, WF_SCHEMA_4) || strcmp(user, op->actor->name) == 0)
        return false;
    size_t n = wf_contacts_of(&op->s->db, op->arena, user, all);
    for (size_t i = 0; i < n && !to; i++)
        to = wf_channel_of(all[i]->channel)->quiet ? all[i] : NULL;
    for (size_t i = 0; i < n && !to; i++)
        to = takes_assignments(all[i]) ? all[i] : NULL;
    return to && wf_outbox_notice(op, to, WF__PAGE_KIND__REMINDER, "", notice);
}

static void tell(struct wf_op *op, const Wf__Shift *people, bool come,
                 const struct wf_notice *notice)
{
    for (size_t u = 0; u < people->n_users; u++)
        if (!wf_shift_news_had_handoff(op, notice->facts.id, people->users[u], come))
            wf_notices_tell(op, people->users[u], WF__PAGE_KIND__ON_CALL, notice);
}

static void announce(struct wf_op *op, const Wf__Schedule *s, const Wf__Shift *now,
                     const Wf__Shift *come, const Wf__Shift *go)
{
    Wf__PagerRecord *r = wf_ledger_record(op, WF__PAGER_ACTION__ON_CALL, op->due_at);
    const char *text =
        wf_arena_printf(op->arena, "On call in %s now: %s", s->name, names(op, now, ", "));

    if (go->n_users > 0)
        text = wf_arena_printf(op->arena, "%s. No longer: %s", text, names(op, go, ", "));
    r->users = now->users;
    r->n_users = now->n_users;
    wf_ledger_put(op, &wf_the_pager, 0, r, text);
    wf_chat_say(op, s->chat_channel, text);
    if (now->n_users > 0 && !wf_has_schema(op, WF_SCHEMA_9)) // Slack has no empty groups
        wf_chat_group_before_schema_9(op, s->chat_group, names(op, now, " "));
    if (s->notices) {
        const struct wf_notice *change = WF_NOTICE(
            SHIFT_CHANGE, text, .id = s->name, .to_users = now->users, .n_to_users = now->n_users,
            .from_users = go->users, .n_from_users = go->n_users);
        tell(op, come, true, change);
        tell(op, go, false, change);
    }
}

void wf_notices_fall_due(struct wf_op *op, const char *name)
{
    static const Wf__Shift nobody = WF__SHIFT__INIT;
    const struct wf_shifts_asked asked = {.from = op->time, .until = INT64_MAX, .max = 2};
    struct wf_db *db = &op->s->db;
    const Wf__Schedule *s = (void *)wf_thing_find(db, op->arena, &wf_kind_schedule, name);
    Wf__Shift **shifts;

    if (!s || !watched(op, s)) {
        forget(op, name);
        wf_shift_news_forget_handoff(op, name);
        return;
    }
    size_t n = wf_shifts_find(db, op->arena, name, &asked, &shifts);
    const Wf__Shift *now = n > 0 ? shifts[0] : &nobody;
    const Wf__Shift *was =
        wf_rows_doc(db, op->arena, &wf__shift__descriptor,
                    wf_db_query(db, "SELECT doc FROM noticed WHERE schedule = ?", "s", name));
    was = was ? was : &nobody;
    Wf__Shift come = without(op, now, was), go = without(op, was, now);
    struct wf_bytes doc = wf_row_pack(op->arena, &now->base);
    if (n > 0)
        wf_db_run(db, "REPLACE INTO noticed VALUES(?, ?)", "sb", name, doc.data, doc.len);
    else
        forget(op, name);
    wf_due_set(op, WF_DUE_ON_CALL, name, wf_timestamp_ms(now->ends_at));
    if (announces(s) && come.n_users + go.n_users > 0)
        announce(op, s, now, &come, &go);
    wf_shift_news_forget_handoff(op, name);
    wf_chat_groups_look_at(op, s);
    wf_handoff_notes_settle(op, name, s->notices ? &come : NULL);
    // Tests must not end in silence when nobody will ever come. Shifts are looked at each day.
    for (const char *p = ""; (come.n_users > 0 || n < 2) && (p = tested(op, s, p)); op->work++)
        wf_due_by(op, WF_DUE_SYNTHETIC, p, op->time);
}
