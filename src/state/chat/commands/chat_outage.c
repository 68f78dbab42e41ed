// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_outage.h"

#include <glib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/limits/alerts.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/outage_text.h"
#include "proto/time.h"
#include "state/chat/commands/chat_brief.h"
#include "state/chat/commands/chat_names.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/refuse.h"
#include "state/core/resources/display_names.h"
#include "state/chat/messages/chat.h"
#include "state/integrations/sources.h"
#include "state/outages/cause_tables.h"
#include "state/outages/outage_counts.h"
#include "state/outages/cause_facts.h"

enum { TEAMS_SHOWN = 12, SKIPPED_SHOWN = 5 };

static const char *plural(unsigned n)
{
    return n == 1 ? "" : "s";
}

// --- the brief ----------------------------------------------------------------------------------

static Wf__ChatFact *add_fact(struct wf_arena *a, Wf__ChatCard *card, const char *name,
                              const char *value)
{
    Wf__ChatFact *fact = WF_NEW(a, Wf__ChatFact, wf__chat_fact__init);

    fact->name = name;
    fact->value = value;
    card->facts = wf_arena_grow(a, card->facts, card->n_facts++, fact);
    return fact;
}

// Returns "Payments: cart and checkout (3 alerts wait)" for n services of one team.
static const char *team_line(struct wf_db *db, struct wf_arena *a,
                             Wf__OutageService *const *services, size_t n)
{
    const char **names = wf_arena_calloc(a, n, sizeof *names), *team = services[0]->team;
    unsigned waiting = 0;

    for (size_t i = 0; i < n; i++) {
        names[i] = services[i]->service;
        waiting += services[i]->waiting;
    }
    return wf_arena_printf(a, "%s: %s%s",
                           *team ? wf_display_name_of(db, a, "team", team) : "No team",
                           wf_service_list(db, a, names, n),
                           waiting == 0 ? ""
                                        : wf_arena_printf(a, " (%u alert%s)", waiting,
                                                          waiting == 1 ? " waits" : "s wait"));
}

static const char *group_text(struct wf_db *db, struct wf_arena *a,
                              const struct wf_outage_line *line)
{
    const Wf__OutageGroup *g = line->group;
    const char *text = line->text;
    size_t first = 0, teams = 0;

    for (size_t i = 1; i <= g->n_services; i++) {
        if (i < g->n_services && strcmp(g->services[i]->team, g->services[first]->team) == 0)
            continue;
        if (teams++ < TEAMS_SHOWN)
            text = wf_arena_printf(a, "%s\n%s", text,
                                   team_line(db, a, g->services + first, i - first));
        first = i;
    }
    return teams > TEAMS_SHOWN ? wf_arena_printf(a, "%s\nand %zu more", text, teams - TEAMS_SHOWN)
                               : text;
}

void wf_chat_add_summary(struct wf_db *db, struct wf_arena *a, Wf__ChatCard *card,
                         const Wf__OutageSummary *summary, bool pinned)
{
    struct wf_outage_line lines[WF_OUTAGE_GROUPS];
    wf_unix_ms first = INT64_MAX;

    if (!summary || summary->ended_at)
        return;
    for (size_t i = 0, n = wf_outage_lines(summary, lines); i < n; i++) {
        add_fact(a, card, lines[i].name, group_text(db, a, &lines[i]));
        for (size_t k = 0; k < lines[i].group->n_services; k++)
            if (lines[i].group->services[k]->pages_at)
                first = MIN(first, wf_timestamp_ms(lines[i].group->services[k]->pages_at));
    }
    if (pinned && summary->n_sources > 0 && !summary->sources[0]->returned_at)
        add_fact(a, card, wf_arena_printf(a, "Last ping of %s", summary->sources[0]->title), "")
            ->at_ms = wf_timestamp_ms(summary->sources[0]->silent_since);
    if (first != INT64_MAX)
        add_fact(a, card, "If nobody acts, the first pages", "")->at_ms = first;
}

// --- commands -----------------------------------------------------------------------------------

// An incident stands for its place holds.
static bool is_place_hold(const char *word)
{
    return strncasecmp(word, "HOLD-", strlen("HOLD-")) == 0 ||
           strncasecmp(word, "INC-", strlen("INC-")) == 0;
}

static const char *in_capitals(const struct wf_typed *t, const char *word)
{
    g_autofree char *capitals = g_ascii_strup(word, -1);

    return wf_arena_text(t->op->arena, capitals);
}

// Reads "WORD... behind ALT-42", and returns the cause; or NULL after refusing.
static const char *read_words(struct wf_typed *t, const char ***words, size_t *n, const char *usage)
{
    const char *word;

    while (*(word = wf_typed_word(t)) && strcasecmp(word, "behind") != 0)
        *words = wf_arena_grow(t->op->arena, *words, (*n)++, wf_arena_text(t->op->arena, word));
    word = wf_typed_word(t);
    if (*word && !*t->rest)
        return wf_has_schema(t->op, WF_SCHEMA_10) && is_place_hold(word)
                   ? in_capitals(t, word)
                   : wf_typed_alert_id(t, word);
    wf_typed_refuse(t, usage);
    return NULL;
}

// True if the command is about a place: it has no "behind", and nothing but an incident and matchers.
static bool names_place(const struct wf_typed *t)
{
    g_auto(GStrv) words = g_strsplit_set(t->rest, WF_BLANKS, 0);

    for (size_t i = wf_typed_names_incident(t) ? 1 : 0; words[i]; i++)
        if (*words[i] && !strpbrk(words[i], "=~"))
            return false;
    return wf_has_schema(t->op, WF_SCHEMA_10);
}

static const char **read_matchers(struct wf_typed *t, size_t *n)
{
    const char **matchers = NULL;

    for (const char *word; *(word = wf_typed_word(t));)
        matchers = wf_arena_grow(t->op->arena, matchers, (*n)++, wf_arena_text(t->op->arena, word));
    return matchers;
}

// The API worker words the replies about places.
static void hold_place(struct wf_typed *t)
{
    Wf__HoldPlaceRequest r = WF__HOLD_PLACE_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc)
        return;
    r.incident_id = inc->id;
    r.matchers = read_matchers(t, &r.n_matchers);
    t->reply->held_place = (void *)wf_typed_ask(t, WF__COMMAND__REQUEST_HOLD_PLACE, &r);
}

static void release_place(struct wf_typed *t)
{
    Wf__ReleasePlaceRequest r = WF__RELEASE_PLACE_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc)
        return;
    r.incident_id = inc->id;
    r.matchers = read_matchers(t, &r.n_matchers);
    t->reply->released_places = (void *)wf_typed_ask(t, WF__COMMAND__REQUEST_RELEASE_PLACE, &r);
}

void wf_verb_hold(struct wf_typed *t)
{
    Wf__HoldAlertsRequest r = WF__HOLD_ALERTS_REQUEST__INIT;
    struct wf_op *op = t->op;
    const Wf__HoldAlertsResponse *done;
    bool has_places = wf_has_schema(op, WF_SCHEMA_10);

    if (strpbrk(t->rest, "=~") && names_place(t)) {
        hold_place(t);
        return;
    }
    r.behind = read_words(t, &r.alert_ids, &r.n_alert_ids,
                          has_places ? "name the cause last, as in: hold behind ALT-42. Or name a "
                                       "place, as in: hold region=eu-west-1"
                                     : "name the cause last, as in: hold behind ALT-42");
    for (size_t i = 0; i < r.n_alert_ids; i++)
        r.alert_ids[i] = wf_typed_alert_id(t, r.alert_ids[i]);
    if (!r.behind || !(done = wf_typed_ask(t, WF__COMMAND__REQUEST_HOLD_ALERTS, &r)))
        return;
    const char *id = done->cause->id;
    t->reply->held_alerts = has_places ? (void *)done : NULL;
    if (done->waits_until)
        return;
    if (done->n_services == 0)
        wf_typed_say(t, "Nothing was done: no other alert can wait for %s.", id);
    else
        wf_typed_say(t, "The alerts of %s wait while somebody works on %s.",
                     wf_service_list(&op->s->db, op->arena, done->services, done->n_services), id);
    if (done->unattended)
        wf_typed_say(t, "Nobody works on %s, so they keep paging until somebody acknowledges it.",
                     id);
    for (size_t i = 0; i < done->n_skipped && i < SKIPPED_SHOWN; i++)
        wf_typed_say(t, "Skipped: %s (%s) %s.", done->skipped[i]->alert_id,
                     done->skipped[i]->service, done->skipped[i]->reason);
    if (done->n_skipped > SKIPPED_SHOWN)
        wf_typed_say(t, "More alerts were skipped.");
    if (done->n_services > 0 && !has_places)
        wf_typed_say(t, "To page them after all: release behind %s", id);
}

// Turns the words in r->services into the IDs of a team or of services. False after refusing or asking.
static bool find_released(struct wf_typed *t, Wf__ReleaseAlertsRequest *r)
{
    enum { WORDS_MAX = 200 }; // each name costs a search
    bool by_name = wf_has_schema(t->op, WF_SCHEMA_10) && r->n_services <= WORDS_MAX;
    bool is_team = (by_name ? r->n_services >= 2 : r->n_services == 2) &&
                   strcasecmp(r->services[0], "team") == 0;
    size_t words = r->n_services;

    if (!by_name && !is_team)
        return true;
    for (size_t i = is_team; i < words; i++)
        t->rest =
            wf_arena_printf(t->op->arena, "%s%s%s", t->rest, *t->rest ? " " : "", r->services[i]);
    r->n_services = 0;
    if (is_team)
        return (r->team = wf_typed_need_id(t, t->rest, WF_FIND_TEAMS)) != NULL;
    while (*t->rest) {
        const char *id =
            wf_typed_need_id(t, wf_typed_take_name(t, WF_FIND_SERVICES), WF_FIND_SERVICES);
        if (!id)
            return false;
        r->services = wf_arena_grow(t->op->arena, r->n_services > 0 ? r->services : NULL,
                                    r->n_services, wf_arena_text(t->op->arena, id));
        r->n_services++;
    }
    return true;
}

void wf_verb_release(struct wf_typed *t)
{
    Wf__ReleaseAlertsRequest r = WF__RELEASE_ALERTS_REQUEST__INIT;
    struct wf_op *op = t->op;
    const Wf__ReleaseAlertsResponse *done;

    if (names_place(t)) {
        release_place(t);
        return;
    }
    r.behind = read_words(t, &r.services, &r.n_services,
                          wf_has_schema(op, WF_SCHEMA_10)
                              ? "name the cause last, as in: release team payments behind ALT-42. "
                                "Or name a held place, as in: release region=eu-west-1"
                              : "name the cause last, as in: release team payments behind ALT-42");
    if (!r.behind || !find_released(t, &r) ||
        !(done = wf_typed_ask(t, WF__COMMAND__REQUEST_RELEASE_ALERTS, &r)))
        return;
    if (done->released == 0)
        wf_typed_say(t, "Nothing was done: no such alert waits for %s.", r.behind);
    else
        wf_typed_say(t, "Released %u alert%s in %s from waiting for %s. Paging starts now.",
                     done->released, plural(done->released),
                     wf_service_list(&op->s->db, op->arena, done->services, done->n_services),
                     r.behind);
}

void wf_verb_undo(struct wf_typed *t)
{
    Wf__ReleaseAlertsRequest r = WF__RELEASE_ALERTS_REQUEST__INIT;
    const char *word = wf_typed_word(t);
    struct wf_op *op = t->op;

    if (!*word || *t->rest || is_place_hold(word)) {
        wf_typed_refuse(
            t, "name the cause, as in: undo ALT-42. To end the hold of a place, type: release");
        return;
    }
    r.behind = wf_typed_alert_id(t, word);
    r.undo = true;
    const Wf__ReleaseAlertsResponse *done =
        wf_typed_ask(t, WF__COMMAND__REQUEST_RELEASE_ALERTS, &r);
    if (done && done->n_services == 0)
        wf_typed_say(t, "Nothing was done: %s is not named as a cause.", r.behind);
    else if (done)
        wf_typed_say(t, "%s is no longer named as the cause. The alerts of %s page again.",
                     r.behind,
                     wf_service_list(&op->s->db, op->arena, done->services, done->n_services));
}
