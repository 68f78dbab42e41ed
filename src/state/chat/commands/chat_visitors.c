// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_visitors.h"

#include <glib.h>
#include <string.h>

#include "base/text/words.h"
#include "proto/names.h"
#include "state/alerts/answers.h"
#include "state/auth/grants.h"
#include "state/chat/commands/chat_customers.h"
#include "state/chat/commands/chat_help.h"
#include "state/chat/commands/chat_overview.h"
#include "state/chat/commands/chat_report.h"
#include "state/chat/commands/chat_sitrep.h"
#include "state/chat/messages/chat_places.h"
#include "state/core/db/rows.h"
#include "state/core/incident_ids.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/incident/sitrep.h"
#include "state/outbound/queue.h"
#include "state/outbound/stakeholder.h"
#include "state/chat/messages/chat_matches.h"

enum { SHOWN = 10 };

// The stakeholders that post to the command's channel.
struct audience {
    struct wf_typed *t;
    const Wf__Stakeholder **all;
    size_t n;
};

static bool posts_here(struct wf_typed *t, const Wf__Stakeholder *s)
{
    const Wf__ChatCommand *c = t->command;
    struct wf_op *op = t->op;
    const char *name = s->chat_channel + (*s->chat_channel == '#');

    if (!*name || s->disabled ||
        (strcmp(name, c->channel_name) != 0 &&
         !wf_chat_channel_is(&op->s->db, op->arena, t->chat, s->chat_channel, c->channel_id)))
        return false;
    const struct wf_subscription of = {WF_STAKEHOLDER, s->name};
    return wf_db_int(&op->s->db, 0, "SELECT channel FROM providers WHERE name = ?", "s",
                     s->chat_provider) == t->chat &&
           !wf_orphaned(&op->s->db, wf_subscription_id(op->arena, of));
}

static struct audience audience_of(struct wf_typed *t)
{
    struct wf_db *db = &t->op->s->db;
    struct audience found = {.t = t};
    sqlite3_stmt *q = wf_db_query(db, "SELECT doc FROM things WHERE kind = ? ORDER BY name", "i",
                                  (int64_t)WF_STAKEHOLDER);

    while (wf_db_next(db, q)) {
        Wf__Stakeholder *s = wf_row_doc(db, t->op->arena, &wf__stakeholder__descriptor, q);
        if (s && posts_here(t, s))
            found.all = wf_arena_grow(t->op->arena, found.all, found.n++, s);
    }
    return found;
}

static bool receives(const struct audience *to, const Wf__Incident *inc, bool customer_updates)
{
    for (size_t i = 0; inc && i < to->n; i++)
        if ((!customer_updates || to->all[i]->customer_updates) &&
            wf_stakeholder_follows(&to->t->op->s->db, to->all[i], inc))
            return true;
    return false;
}

// --- what a visitor can ask for ---

static void say_status(const struct audience *to, const Wf__Incident *inc)
{
    wf_typed_say_incident(to->t, inc);
}

static void say_sitrep(const struct audience *to, const Wf__Incident *inc)
{
    struct wf_typed *t = to->t;
    const Wf__Sitrep *s =
        wf_sitrep_read(&t->op->s->db, t->op->arena, wf_incident_number(inc->id), 0);

    if (s)
        wf_typed_say_sitrep(t, inc, s);
    else
        wf_typed_say(t, "%s has no sitrep yet: %s", inc->id, inc->title);
}

static void say_brief(const struct audience *to, const Wf__Incident *inc)
{
    say_status(to, inc);
    say_sitrep(to, inc);
}

static void say_customers(const struct audience *to, const Wf__Incident *inc)
{
    if (receives(to, inc, true))
        wf_typed_say_customer_update(to->t, inc);
    else
        wf_typed_say(to->t,
                     "This channel does not receive the customer updates of %s. The stakeholder's "
                     "owner can turn on \"Send customer updates\".",
                     inc->id);
}

static const struct question {
    const char *name;
    void (*say)(const struct audience *to, const Wf__Incident *inc);
} questions[] = {{"status", say_status},
                 {"who", say_status},
                 {"sitrep", say_sitrep},
                 {"brief", say_brief},
                 {"customers", say_customers}};

static const struct question *question_of(const char *word)
{
    for (size_t i = 0; i < sizeof questions / sizeof *questions; i++)
        if (g_ascii_strcasecmp(word, questions[i].name) == 0)
            return &questions[i];
    return NULL;
}

// The answer is the same for an incident that does not exist.
static void answer_for_named(const struct audience *to, const struct question *q)
{
    struct wf_typed *t = to->t;
    struct wf_db *db = &t->op->s->db;
    const char *id = wf_arena_printf(t->op->arena, "INC-%s", wf_typed_word(t) + strlen("INC-"));
    const Wf__Incident *inc =
        wf_incident_read(db, t->op->arena, wf_incident_resolve(db, wf_incident_number(id)), false);

    if (!receives(to, inc, false)) {
        wf_typed_say(t, "This channel receives no updates about %s.",
                     wf_arena_cut(t->op->arena, id, WF_ID_SIZE));
        return;
    }
    const Wf__Incident *kept = wf_incident_survivor(db, t->op->arena, inc);
    if (*inc->duplicate_of && receives(to, kept, false)) {
        wf_typed_say(t, "%s continues as %s.", inc->id, kept->id);
        inc = kept;
    }
    q->say(to, inc);
}

static void answer_for_open(const struct audience *to, const struct question *q)
{
    struct wf_typed *t = to->t;
    struct wf_db *db = &t->op->s->db;
    sqlite3_stmt *open =
        wf_db_query(db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC", "");
    size_t n = 0;

    while (n <= SHOWN && wf_db_next(db, open)) {
        const Wf__Incident *inc =
            wf_incident_read(db, t->op->arena, (uint64_t)sqlite3_column_int64(open, 0), false);
        if (receives(to, inc, false) && n++ < SHOWN)
            q->say(to, inc);
    }
    wf_db_done(open);
    if (n == 0)
        wf_typed_say(t, "None of the incidents that this channel follows is open.");
    else if (n > SHOWN)
        wf_typed_say(t, "More are open. Name one, as in: %s INC-42", q->name);
}

static void say_help(const struct audience *to, bool may_report)
{
    struct wf_typed *t = to->t;

    wf_typed_say(t, "Without an account, you can type here:");
    if (to->n > 0) {
        wf_typed_say(t, "status [INC-42]: the open incidents, and who commands them");
        wf_typed_say(t, "sitrep [INC-42]: the newest situation report");
        wf_typed_say(t, "customers [INC-42]: what customers were told");
    }
    if (may_report)
        wf_typed_say(t, "report TEXT: tell whoever is on call about a problem");
    wf_chat_say_how_to_type(t);
}

// A repeated request would page again if the alert has been resolved since.
static void report_once(struct wf_typed *t, const char *reporter)
{
    enum { NO_CONTACT = 0 };

    if (wf_has_schema(t->op, WF_SCHEMA_10) &&
        wf_answer_came_before(t->op, NO_CONTACT, t->command->id))
        wf_typed_say(t, "Nothing was done: this command has had its answer");
    else
        wf_chat_report(t, reporter);
}

void wf_chat_serve_visitor(struct wf_typed *t, const Wf__Provider *p)
{
    const Wf__ChatMember *sender = t->command->sender;
    const struct audience to = audience_of(t);
    const char *word = wf_typed_word(t);
    const struct question *q = question_of(word);
    bool is_colleague = sender && sender->full, may_report = is_colleague && *p->report_service;
    const char *why = wf_chat_why_unknown(t->op, p->channel, t->command->member, sender);

    t->reply->for_visitor = true;
    if (is_colleague && g_ascii_strcasecmp(word, "report") == 0) {
        report_once(t, wf_text_or(sender->name, sender->id));
    } else if (to.n > 0 && q && wf_typed_names_incident(t) && !strpbrk(t->rest, ":")) {
        answer_for_named(&to, q);
    } else if (to.n > 0 && q && !*t->rest) {
        answer_for_open(&to, q);
    } else if (to.n > 0 || may_report) {
        t->reply->rejected = *word && g_ascii_strcasecmp(word, "help") != 0;
        if (t->reply->rejected)
            wf_typed_say(t, "Nothing was done: %s.", why);
        say_help(&to, may_report);
    } else {
        wf_refuse(t->op, WF_FAILED_PRECONDITION, WF_WHY_UNKNOWN_CONTACT, "%s", why);
    }
}
