// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_report.h"

#include <string.h>
#include <strings.h>

#include "base/hash.h"
#include "base/text/words.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/match/signal.h"
#include "state/chat/commands/chat_brief.h"
#include "state/core/actors.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/alerts/alerts.h"
#include "state/escalation/person_state.h"
#include "state/alert_rules/route.h"
#include "state/degraded/spooled.h"

#define CONFIRMED "now:"

enum { SUMMARY_BYTES = 200 };

// The same words from the same person are one alert, so a repeated command pages nobody twice.
static const char *key_of(struct wf_arena *a, const char *member, const char *text)
{
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(member, strlen(member) + 1, text, strlen(text), hash);
    struct wf_reader r = wf_reader_of(hash, sizeof hash);
    return wf_arena_printf(a, "report/%llx", (unsigned long long)wf_get_u64(&r));
}

static void say_result(struct wf_typed *t, const Wf__Alert *m)
{
    bool reached = false;

    for (size_t i = 0; i < m->n_people; i++)
        reached |= wf_person_is(m->people[i], WF_PERSON_REACHED);
    if (m->state == WF__ALERT_STATE__ACKNOWLEDGED)
        wf_typed_say(t, "You have already reported this as %s, and somebody is working on it.",
                     m->id);
    else if (m->hold || !reached)
        wf_typed_say(t,
                     "Your report is saved as %s, but NOBODY is being paged for it now. If it is "
                     "urgent, reach an engineer in another way.",
                     m->id);
    else if (m->urgency == WF__URGENCY__LOW)
        wf_typed_say(t,
                     "Your report is %s. Whoever is on call is told, but not woken. If it is "
                     "urgent, reach an engineer in another way.",
                     m->id);
    else
        wf_typed_say(t, "Thank you. Your report is %s, and whoever is on call is being paged.",
                     m->id);
}

// Takes the confirmation from the text. A report that a server has accepted without a quorum needs none at the merge.
static bool take_confirmation(struct wf_typed *t)
{
    if (!wf_has_schema(t->op, WF_SCHEMA_10))
        return true;
    if (strncasecmp(t->rest, CONFIRMED, strlen(CONFIRMED)) != 0)
        return t->op->spooled && !t->op->s->alone;
    t->rest += strlen(CONFIRMED);
    t->rest += strspn(t->rest, WF_BLANKS);
    return true;
}

// The answer is a command of its own, so any server can take it, also without a quorum.
static void ask_first(struct wf_typed *t, const Wf__Service *service, const char *text)
{
    struct wf_arena *a = t->op->arena;

    t->reply->rejected = true;
    wf_typed_say(t,
                 "Nothing was sent yet. This pages whoever is on call for %s, and may wake them.",
                 wf_text_or(service->display_name, service->name));
    t->reply->text =
        wf_arena_printf(a, "%s\nTo page them, type: report " CONFIRMED " %s", t->reply->text, text);
    if (sizeof "report " CONFIRMED + strlen(text) <= WF_CHAT_BUTTON_MAX)
        wf_chat_button(a, wf_typed_card(t), "Page on-call", "report " CONFIRMED " %s", text)
            ->primary = true;
}

void wf_chat_report(struct wf_typed *t, const char *reporter)
{
    struct wf_op *op = t->op;
    struct wf_db *db = &op->s->db;
    const Wf__Provider *p =
        (const void *)wf_thing_find(db, op->arena, &wf_kind_provider, t->command->provider);
    const Wf__Service *service =
        (const void *)wf_thing_find(db, op->arena, &wf_kind_service, p->report_service);
    bool confirmed = take_confirmation(t);
    const char *text = wf_typed_prose(t, t->rest);
    Wf__Signal s = WF__SIGNAL__INIT;

    if (!service) {
        wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME,
                  "no service takes reports from this chat, so reach an engineer in another way. "
                  "An admin can name that service in the provider's settings");
        return;
    }
    if (!*text) {
        wf_typed_refuse(t, "describe the problem, as in: report customers cannot pay by card");
        return;
    }
    if (!confirmed) {
        ask_first(t, service, text);
        return;
    }
    s.key = key_of(op->arena, t->command->member, text);
    s.summary = wf_arena_printf(op->arena, "%s reports: %s", reporter,
                                wf_signal_line(op->arena, text, SUMMARY_BYTES));
    s.details = wf_arena_printf(op->arena, "Reported in %s by %s (%s):\n%s",
                                wf_channel_of(t->chat)->label, reporter, t->command->member, text);
    s.severity = WF__ALERT_SEVERITY__CRITICAL;
    if (!wf_need_alert_room(op, service->name, wf_alert_open(db, service->name, s.key) == 0))
        return;
    const Wf__Alert *m = wf_route_signal(op, &wf_the_pager, service, &s);
    wf_spooled_names(op, wf_alert_number(m->id));
    t->changed = true;
    say_result(t, m);
}

void wf_verb_report(struct wf_typed *t)
{
    wf_chat_report(t, t->op->display);
}
