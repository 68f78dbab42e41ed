// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_typed.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_command.h"
#include "state/chat/commands/chat_verbs.h"
#include "state/chat/forms/chat_confirm.h"
#include "state/core/allowance.h"
#include "state/core/hooks.h"
#include "state/core/incident_ids.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/incident/private_writes.h"
#include "state/chat/messages/chat.h"
#include "state/contact_methods/contacts.h"
#include "state/degraded/posts.h"
#include "state/degraded/spooled.h"

enum { REPLY_MAX = 3500 }; // Slack splits what is longer than 4000

// --- the reply ----------------------------------------------------------------------------------

void wf_typed_say(struct wf_typed *t, const char *fmt, ...)
{
    const char *before = t->reply->text;
    char line[1024];
    va_list ap;

    va_start(ap, fmt);
    vsnprintf(line, sizeof line, fmt, ap);
    va_end(ap);
    if (strlen(before) < REPLY_MAX)
        t->reply->text = wf_arena_printf(t->op->arena, "%s%s%s", before, *before ? "\n" : "",
                                         wf_arena_cut(t->op->arena, line, sizeof line));
}

Wf__ChatCard *wf_typed_card(struct wf_typed *t)
{
    if (!t->reply->card)
        t->reply->card = WF_NEW(t->op->arena, Wf__ChatCard, wf__chat_card__init);
    return t->reply->card;
}

void wf_typed_refuse(struct wf_typed *t, const char *usage)
{
    wf_refuse(t->op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED, "%s", usage);
}

// True if the command is spooled, and may be a post.
static bool may_post(const struct wf_typed *t)
{
    return t->op->spooled && t->op->spooled->post;
}

bool wf_typed_need_quorum(struct wf_typed *t)
{
    return !t->op->spooled ||
           wf_refuse(t->op, WF_UNAVAILABLE, WF_WHY_NO_QUORUM, "this command needs a quorum");
}

bool wf_typed_brief_instead(struct wf_typed *t, const Wf__Incident *inc)
{
    if (!t->op->s->alone)
        return false;
    wf_typed_say(t, "%s: %s", inc->id, inc->title);
    t->reply->brief = wf_incident_number(inc->id);
    return true;
}

bool wf_typed_has_forms(const struct wf_typed *t)
{
    return wf_channel_of(t->chat)->forms;
}

Wf__ChatForm *wf_typed_form(struct wf_typed *t, const char *name, const Wf__Incident *inc,
                            const char *usage)
{
    if (!wf_need_role(t->op, WF__ROLE__RESPONDER) || (!may_post(t) && !wf_typed_need_quorum(t)))
        return NULL;
    if (!wf_typed_has_forms(t) || t->command->from_form) {
        wf_typed_refuse(t, usage);
        return NULL;
    }
    Wf__ChatForm *form = t->reply->form = WF_NEW(t->op->arena, Wf__ChatForm, wf__chat_form__init);
    form->name = name;
    form->subject = inc ? inc->id : "";
    form->subject_title = inc ? inc->title : "";
    wf_typed_say(t, "Instead, %s", usage);
    return form;
}

void wf_typed_prefill(struct wf_typed *t, const char *name, const char *value)
{
    wf_chat_value_add(t->op->arena, &t->reply->form->values, &t->reply->form->n_values, name,
                      value);
}

bool wf_typed_choice(struct wf_typed *t, Wf__ChatChoice ***choices, size_t *n, const char *value,
                     const char *label)
{
    if (*n == WF_CHAT_CHOICES_MAX)
        return false;
    Wf__ChatChoice *choice = WF_NEW(t->op->arena, Wf__ChatChoice, wf__chat_choice__init);
    choice->value = value;
    choice->label = label;
    *choices = wf_arena_grow(t->op->arena, *choices, (*n)++, choice);
    return true;
}

// --- the text -----------------------------------------------------------------------------------

static const char *skip_word(const char *text)
{
    text += strspn(text, WF_BLANKS);
    return text + strcspn(text, WF_BLANKS);
}

const char *wf_typed_repeated(const struct wf_typed *t)
{
    const char *text = t->command->text, *end = skip_word(text);

    if (!t->implied || !wf_has_schema(t->op, WF_SCHEMA_10))
        return text;
    if (strcmp(t->verb->name, "ic") == 0) // "ic offer INC-4 ada"
        end = skip_word(end);
    if (strncasecmp(end + strspn(end, WF_BLANKS), "INC-", strlen("INC-")) == 0)
        return text;
    return wf_arena_printf(t->op->arena, "%.*s %s%s", (int)(end - text), text, t->implied, end);
}

char *wf_typed_word(struct wf_typed *t)
{
    char *w = t->rest + strspn(t->rest, WF_BLANKS), *end = w + strcspn(w, WF_BLANKS);

    t->rest = end + strspn(end, WF_BLANKS);
    *end = '\0';
    return w;
}

const char *wf_typed_peek(const struct wf_typed *t)
{
    return wf_arena_copy(t->op->arena, t->rest, strcspn(t->rest, WF_BLANKS));
}

static const char *display_name_of(void *typed, const char *member)
{
    struct wf_typed *t = typed;
    const Wf__Contact *c = wf_contact_at(t->op, t->chat, member);

    return c ? wf_display_name(t->op, c->user) : NULL;
}

char *wf_typed_prose(struct wf_typed *t, const char *text)
{
    if (!wf_has_schema(t->op, WF_SCHEMA_4))
        return wf_arena_text(t->op->arena, text);
    char *prose = wf_mentions_replace(t->op->arena, text, display_name_of, t);
    for (size_t n = strlen(prose); n > 0 && strchr(WF_BLANKS, prose[n - 1]);)
        prose[--n] = '\0';
    return prose;
}

const char *wf_typed_alert_id(struct wf_typed *t, const char *word)
{
    return wf_arena_printf(t->op->arena, "ALT-%s", word + (strncasecmp(word, "ALT-", 4) ? 0 : 4));
}

const char *wf_typed_user(struct wf_typed *t, const char *word)
{
    const char *member = wf_mention_member(t->op->arena, word);
    bool mentioned = wf_has_schema(t->op, WF_SCHEMA_4) && (member || *word == '@');
    const Wf__Contact *c = mentioned ? wf_contact_at(t->op, t->chat, member ? member : word) : NULL;

    if (c)
        return c->user;
    // Somebody without this chat as a contact method may have the same name in both places.
    if (mentioned && member)
        word = wf_mentions_replace(t->op->arena, word, NULL, NULL);
    return word + (*word == '@');
}

const char *wf_typed_need_user(struct wf_typed *t, const char *word)
{
    const char *member = wf_mention_member(t->op->arena, word);

    if (!member || strchr(word, '|') || wf_contact_at(t->op, t->chat, member))
        return wf_typed_user(t, word);
    wf_refuse(t->op, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER,
              "Watchfire knows no user with that person's chat account: choose somebody else");
    return NULL;
}

const char *wf_typed_incident_id(struct wf_typed *t, const char *word)
{
    return wf_arena_printf(t->op->arena, "INC-%s", word + (strncasecmp(word, "INC-", 4) ? 0 : 4));
}

const char *wf_typed_value(const struct wf_typed *t, const char *name)
{
    return wf_chat_value(t->command->values, t->command->n_values, name);
}

const char **wf_typed_values(const struct wf_typed *t, const char *name, size_t *n)
{
    const char **found = wf_arena_calloc(t->op->arena, t->command->n_values + 1, sizeof *found);

    *n = 0;
    for (size_t i = 0; i < t->command->n_values; i++)
        if (strcmp(t->command->values[i]->name, name) == 0)
            found[(*n)++] = t->command->values[i]->value;
    return found;
}

const void *wf_typed_ask(struct wf_typed *t, Wf__Command__RequestCase which, const void *request)
{
    const ProtobufCMessage *m = request;
    // Servers of earlier releases cannot merge a chat command.
    bool spoolable =
        wf_spooled_takes((int)which) &&
        wf_has_schema(t->op,
                      which == WF__COMMAND__REQUEST_RELEASE_ALERTS ? WF_SCHEMA_10 : WF_SCHEMA_5);
    bool posts = may_post(t) && wf_is_post_at((int)which, t->op->s->schema);

    if (!spoolable && !posts && !wf_typed_need_quorum(t))
        return NULL;
    t->cmd->request_case = which;
    t->cmd->add_note = wf_arena_clone(t->op->arena, m); // any member of the oneof
    if (posts && !wf_typed_confirms_post(t))
        return NULL;
    if (wf_need_allowance(t->op))
        t->op->s->hooks->apply_part(t->op);
    return wf_fits(t->op) ? t->op->response : NULL;
}

// --- which incident -----------------------------------------------------------------------------

static const Wf__Incident *incident_at(struct wf_typed *t, uint64_t number)
{
    return wf_incident_read(&t->op->s->db, t->op->arena, number, false);
}

bool wf_typed_names_incident(const struct wf_typed *t)
{
    return strncasecmp(t->rest, "INC-", 4) == 0;
}

// Returns the channel's incident, or NULL. From schema 9, the channel of a duplicate serves the incident that was
// kept, unless that is private, and the reply begins by saying so.
static const Wf__Incident *incident_of_channel(struct wf_typed *t, bool only_open)
{
    const Wf__Incident *own = incident_at(t, t->channel), *inc = own;

    if (own && wf_has_schema(t->op, WF_SCHEMA_9))
        inc = wf_incident_survivor(&t->op->s->db, t->op->arena, own);
    if (inc != own && wf_is_private(inc))
        inc = own;
    if (!inc || (only_open && inc->resolved_at))
        return NULL;
    if (inc != own && !*t->reply->text)
        wf_typed_say(t, "This channel's %s was merged into %s, so commands here apply to %s.",
                     own->id, inc->id, inc->id);
    t->implied = inc->id;
    return inc;
}

const Wf__Incident *wf_typed_incident_here(struct wf_typed *t)
{
    return incident_of_channel(t, true);
}

const Wf__Incident *wf_typed_incident(struct wf_typed *t)
{
    struct wf_op *op = t->op;
    const char *in_form = wf_typed_value(t, "incident");
    const Wf__Incident *inc;
    int64_t open[2];
    bool prepared = t->channel != 0 && !t->own_channel && wf_has_schema(op, WF_SCHEMA_4);

    if (*in_form)
        return incident_at(t, wf_need_incident(op, in_form));
    if (wf_typed_names_incident(t))
        return incident_at(
            t, wf_need_incident(op, wf_arena_printf(op->arena, "INC-%s", wf_typed_word(t) + 4)));
    if (wf_accepted_post(op)) // by the merge, the channel may belong to another incident
        return incident_at(t, wf_incident_resolve(&op->s->db, op->spooled->post->incident));
    inc = incident_of_channel(t, !t->own_channel);
    if (inc && prepared && wf_chat_is_shared(op, t->chat, t->channel)) {
        wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                  "%s shares this channel with another incident: name the incident after the "
                  "command's first word, as in: brief %s",
                  inc->id, inc->id);
        return NULL;
    }
    if (inc)
        return inc;
    size_t n = wf_rows_numbers(&op->s->db,
                               wf_db_query(&op->s->db,
                                           "SELECT id FROM incidents WHERE state <> 4"
                                           " AND id NOT IN (SELECT incident FROM drills)",
                                           ""),
                               open, 2);
    if (n == 1 && prepared) {
        wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                  "this channel's INC-%llu is resolved, and INC-%lld is open: name the incident "
                  "after the command's first word, as in: brief INC-%lld",
                  (unsigned long long)t->channel, (long long)open[0], (long long)open[0]);
        return NULL;
    }
    if (n == 1)
        return wf_need_not_private(op, "incident_id", (uint64_t)open[0])
                   ? incident_at(t, (uint64_t)open[0])
                   : NULL;
    if (n == 0 && wf_has_schema(op, WF_SCHEMA_4) && (inc = incident_of_channel(t, false)))
        return inc;
    wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED, "%s: name one behind the verb, like INC-42",
              n == 0 ? "no real incident is open" : "several incidents are open");
    return NULL;
}
