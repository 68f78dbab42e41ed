// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_merge.h"

#include <string.h>
#include <strings.h>

#include "domain/pager/delivery/chat_command.h"
#include "state/chat/commands/chat_brief.h"
#include "state/chat/forms/chat_fields.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/incident_ids.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/incident/incident.h"

#define CONFIRMED "confirmed" // ends the command of the button that merges

bool wf_chat_can_merge(struct wf_db *db, const Wf__Incident *inc)
{
    return wf_schema_version(db) >= WF_SCHEMA_9 && !inc->drill &&
           wf_db_int(db, 0,
                     "SELECT 1 FROM incidents WHERE state <> 4 AND id <> ?"
                     " AND id NOT IN (SELECT incident FROM drills)",
                     "i", (int64_t)wf_incident_number(inc->id)) != 0;
}

void wf_typed_incident_choices(struct wf_typed *t, uint64_t except, Wf__ChatChoice ***choices,
                               size_t *n)
{
    struct wf_db *db = &t->op->s->db;
    int64_t open[WF_CHAT_CHOICES_MAX];
    size_t found = wf_rows_numbers(
        db, wf_db_query(db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC", ""), open,
        WF_CHAT_CHOICES_MAX);

    for (size_t i = 0; i < found; i++) {
        const Wf__Incident *inc = wf_incident_read(db, t->op->arena, (uint64_t)open[i], false);
        if (inc && (uint64_t)open[i] != except && !inc->drill && !wf_is_private(inc))
            wf_typed_choice(t, choices, n, inc->id,
                            wf_arena_printf(t->op->arena, "%s: %s", inc->id, inc->title));
    }
}

static void keep_merge_targets(const struct wf_op *op, const Wf__Incident *inc, Wf__ChatCard *card)
{
    size_t kept = 0;

    for (size_t i = 0; i < card->n_choices; i++) {
        struct wf_op trial = *op; // takes the refusal
        if (wf_check_incident_merge(&trial, inc, card->choices[i]->value, 0))
            card->choices[kept++] = card->choices[i];
    }
    card->n_choices = kept;
}

static void ask_for_target(struct wf_typed *t, const Wf__Incident *inc)
{
    Wf__ChatCard *card = wf_typed_card(t);

    wf_typed_incident_choices(t, wf_incident_number(inc->id), &card->choices, &card->n_choices);
    size_t open = card->n_choices;
    if (wf_has_schema(t->op, WF_SCHEMA_10))
        keep_merge_targets(t->op, inc, card);
    if (card->n_choices == 0) {
        wf_typed_say(t,
                     "%s. To merge %s into a resolved one, type: merge %s "
                     "into INC-42",
                     open == 0 ? "No other incident is open"
                               : "No open incident can take this one over",
                     inc->id, inc->id);
        return;
    }
    wf_typed_say(t, "Choose the incident that %s duplicates, or type: merge %s into %s", inc->id,
                 inc->id, card->choices[0]->value);
    wf_chat_button(t->op->arena, card, "The incident to keep", "merge %s into", inc->id)->menu =
        true;
}

static void say_effects(struct wf_typed *t)
{
    size_t n;
    const char **effects = wf_typed_values(t, "effect", &n);

    for (size_t i = 0; i < n; i++)
        wf_typed_say(t, "%s", effects[i]);
}

// A slip in a menu must not merge, so a choice is confirmed. Whoever types both IDs means them.
void wf_verb_merge(struct wf_typed *t)
{
    Wf__MergeIncidentRequest r = WF__MERGE_INCIDENT_REQUEST__INIT;
    struct wf_op *op = t->op;

    if (*t->rest && !wf_typed_names_incident(t)) {
        wf_typed_refuse(t, "name the duplicate first, as in: merge INC-43 into INC-42");
        return;
    }
    const Wf__Incident *inc = wf_typed_incident(t);
    if (!inc || !wf_need_role(op, WF__ROLE__RESPONDER))
        return;
    if (*inc->duplicate_of) {
        wf_typed_say(t, "Nothing was done: %s is already merged into %s.", inc->id,
                     inc->duplicate_of);
        return;
    }
    wf_typed_skip_fillers(t);
    if (!*t->rest) {
        if (wf_has_schema(op, WF_SCHEMA_10) ? wf_check_incident_merge_source(op, inc)
                                            : wf_need_open(op, inc, "merge it"))
            ask_for_target(t, inc);
        return;
    }
    r.incident_id = inc->id;
    r.into = wf_typed_incident_id(t, wf_typed_word(t));
    r.reason = t->command->pressed ? "" : wf_typed_prose(t, t->rest);
    if (t->command->pressed && strcmp(t->rest, CONFIRMED) != 0) {
        t->reply->rejected = true;
        wf_typed_say(t, "Nothing was done yet. This ends %s as a duplicate of %s.", inc->id,
                     r.into);
        say_effects(t);
        wf_chat_button(op->arena, wf_typed_card(t), wf_arena_printf(op->arena, "Merge %s", inc->id),
                       "merge %s into %s " CONFIRMED, inc->id, r.into)
            ->primary = true;
    } else if (wf_typed_ask(t, WF__COMMAND__REQUEST_MERGE_INCIDENT, &r)) {
        wf_typed_say(t, "%s is merged into %s.", inc->id, r.into);
        say_effects(t);
    }
}
