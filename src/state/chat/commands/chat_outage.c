// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_outage.h"

#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/limits/alerts.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/outage_text.h"
#include "proto/time.h"
#include "state/chat/commands/chat_brief.h"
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

enum { TEAMS_SHOWN = 12, SKIPPED_SHOWN = 5, OTHER_SERVICES_MIN = 2 };

static const char *plural(unsigned n)
{
    return n == 1 ? "" : "s";
}

// --- a team's post ------------------------------------------------------------------------------

static const char *while_waiting(struct wf_db *db, struct wf_arena *a,
                                 const struct wf_cause_facts *cause, const char *services,
                                 unsigned n)
{
    const char *alerts = wf_arena_printf(a, "%u alert%s in %s %s not paging", n, plural(n),
                                         services, n == 1 ? "is" : "are");
    const char *in = *cause->incident_id ? wf_arena_printf(a, " in %s", cause->incident_id) : "";

    if (cause->place_hold && cause->ended)
        return wf_arena_printf(a,
                               "%s yet: the outage of %s is over. Whatever does not recover pages "
                               "within %d minutes.",
                               alerts, cause->service, WF_CAUSE_GRACE_MS / 60000);
    if (cause->row.extended_at != 0)
        return wf_arena_printf(a,
                               "%s yet: %s has ended, and the commander gives them %d minutes "
                               "to recover%s.",
                               alerts, cause->title, WF_KEEP_WAITING_MS / 60000, in);
    if (cause->alert && *cause->alert->merged_into)
        return wf_arena_printf(a,
                               "%s: %s was merged into %s. What still waits for %s pages within "
                               "%d minutes.",
                               alerts, cause->title, cause->alert->merged_into, cause->alert->id,
                               WF_CAUSE_GRACE_MS / 60000);
    if (cause->ended && !wf_alert_has_recovered(db, a, cause->alert))
        return wf_arena_printf(a,
                               "%s yet: the alert of %s (%s) has ended without a sign of recovery. "
                               "Whatever is still open pages within %d minutes.",
                               alerts, cause->service, cause->id, WF_CAUSE_GRACE_MS / 60000);
    if (cause->ended)
        return wf_arena_printf(a,
                               "%s yet: %s has recovered (%s). Whatever does not recover too pages "
                               "within %d minutes.",
                               alerts, cause->service, cause->alert->id, WF_CAUSE_GRACE_MS / 60000);
    if (!*cause->worker)
        return wf_arena_printf(a, "%s: %s, and its responders are being paged.", alerts,
                               cause->title);
    return wf_arena_printf(a, "%s: %s, and %s is working on it%s.", alerts, cause->title,
                           wf_display_name_of(db, a, "user", cause->worker), in);
}

// Counts the team's alerts that ended while they waited, but have not recovered.
static unsigned count_doubtful(struct wf_db *db, struct wf_arena *a, int64_t cause,
                               const char *team)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    unsigned n = 0;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT doc, ended_at FROM symptom_counts c CROSS JOIN symptoms s"
                    " ON s.cause = c.cause AND urgent IN (0, 1) AND s.service = c.service"
                    " CROSS JOIN alerts ON id = alert WHERE c.cause = ? AND team = ?"
                    " AND recovered > 0 LIMIT ?",
                    "isi", cause, team, (int64_t)WF_ALERTS_OPEN_MAX);

    for (; wf_db_next(db, q); wf_arena_back(a, mark)) {
        const Wf__Alert *m = wf_row_doc(db, a, &wf__alert__descriptor, q);
        n += m && m->resolved_at && !*m->merged_into &&
             wf_timestamp_ms(m->resolved_at) <= sqlite3_column_int64(q, 1) &&
             !wf_alert_has_recovered(db, a, m);
    }
    return n;
}

static const char *after_waiting(struct wf_arena *a, const struct wf_cause_facts *cause,
                                 const char *services, const struct wf_symptom_sum *sum,
                                 unsigned doubtful)
{
    const struct {
        unsigned n;
        const char *fate;
    } parts[] = {{sum->recovered - doubtful, "recovered"},
                 {doubtful, "ended without a sign of recovery"},
                 {sum->released, "went back to the team"},
                 {sum->elsewhere, "stayed suppressed for another reason"}};
    const char *fates = "";

    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (parts[i].n > 0)
            fates = wf_arena_printf(a, "%s%s %u alert%s %s", fates, *fates ? "," : ":", parts[i].n,
                                    plural(parts[i].n), parts[i].fate);
    return wf_arena_printf(a, "Nothing in %s waits for %s%s any more%s.", services, cause->service,
                           cause->alert ? wf_arena_printf(a, " (%s)", cause->id) : "", fates);
}

static void offer_release(struct wf_arena *a, Wf__ChatCard *card,
                          const struct wf_cause_facts *cause, const char *what)
{
    wf_chat_button(a, card, wf_arena_printf(a, "Not %s: page us", cause->service),
                   "release %s behind %s", what, cause->id);
}

// It always has a card, so that an edit removes the button.
static void complete_post(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d)
{
    const Wf__ChatPost *post = d->page->post;
    int64_t number = (int64_t)post->cause;
    struct wf_cause_facts cause;

    d->card = WF_NEW(a, Wf__ChatCard, wf__chat_card__init);
    if (!wf_cause_facts(db, a, number, &cause)) {
        d->page->text =
            wf_arena_printf(a, "Nothing waits for %s any more.", wf_cause_id(a, number));
        return;
    }
    const struct wf_symptom_sum sum = wf_symptom_sum(db, number, post->team);
    const char *services = wf_symptom_services(db, a, number, post->team);
    if (sum.waiting == 0) {
        unsigned doubtful = count_doubtful(db, a, number, post->team);
        d->page->text = after_waiting(a, &cause, services, &sum, MIN(doubtful, sum.recovered));
        return;
    }
    d->page->text = while_waiting(db, a, &cause, services, sum.waiting);
    d->card->tone = WF__CHAT_TONE__AT_RISK;
    offer_release(a, d->card, &cause, wf_arena_printf(a, "team %s", post->team));
}

static void complete_notice(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d)
{
    enum { REST_OF_COMMAND = 50 };
    const Wf__Page *p = d->page;
    const char *services = p->held_services[0];
    struct wf_cause_facts cause;

    for (size_t i = 1; i < p->n_held_services; i++)
        services = wf_arena_printf(a, "%s %s", services, p->held_services[i]);
    if (strlen(services) > WF_CHAT_BUTTON_MAX - REST_OF_COMMAND ||
        !wf_cause_facts(db, a, wf_cause_number(p->facts->id), &cause))
        return;
    d->card = WF_NEW(a, Wf__ChatCard, wf__chat_card__init);
    offer_release(a, d->card, &cause, services);
}

// --- naming the cause ---------------------------------------------------------------------------

static bool may_be_the_cause(struct wf_db *db, const Wf__Alert *m)
{
    return m->signal && !m->resolved_at && !*m->merged_into && m->urgency == WF__URGENCY__HIGH &&
           !m->shadow && wf_is_ordinary_alert(db, m->signal, m) &&
           wf_schema_version(db) >= WF_SCHEMA_9 &&
           wf_symptom_cause(db, wf_alert_number(m->id)) == 0 &&
           wf_alerting_beside(db, m, wf_db_int(db, 0, "SELECT time FROM meta", "")) >=
               OTHER_SERVICES_MIN;
}

void wf_chat_offer_cause(struct wf_db *db, struct wf_arena *a, Wf__ChatCard *card,
                         const Wf__Incident *inc)
{
    const Wf__Alert *m =
        wf_alert_read(db, a,
                      wf_db_int(db, 0,
                                "SELECT min(n) FROM marks CROSS JOIN open_alerts ON id = n"
                                " WHERE kind = ? AND name = ?",
                                "is", (int64_t)WF_MARK_ALERTS, inc->id));

    if (m && may_be_the_cause(db, m))
        wf_chat_button(a, card, wf_arena_printf(a, "%s is the cause: hold the others", m->id),
                       "hold behind %s", m->id);
}

void wf_chat_complete_outage(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d)
{
    const Wf__Page *p = d->page;

    if (p->post && p->post->action == WF__CHAT_ACTION__SYMPTOMS) {
        complete_post(db, a, d);
    } else if (!wf_is_chat(p->channel)) {
        return;
    } else if (p->n_held_services > 0 && p->facts) {
        complete_notice(db, a, d);
    } else if (p->post && p->post->card && d->alert &&
               d->alert->state == WF__ALERT_STATE__ACKNOWLEDGED && may_be_the_cause(db, d->alert)) {
        d->card = WF_NEW(a, Wf__ChatCard, wf__chat_card__init);
        wf_chat_button(a, d->card, "This is the cause: hold the others", "hold behind %s",
                       d->alert->id);
    }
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

// Reads "WORD... behind ALT-42", and returns the cause; or NULL after refusing.
static const char *read_words(struct wf_typed *t, const char ***words, size_t *n, const char *usage)
{
    const char *word;

    while (*(word = wf_typed_word(t)) && strcasecmp(word, "behind") != 0)
        *words = wf_arena_grow(t->op->arena, *words, (*n)++, wf_arena_text(t->op->arena, word));
    word = wf_typed_word(t);
    if (*word && !*t->rest)
        return wf_has_schema(t->op, WF_SCHEMA_10) && wf_cause_is_place(wf_cause_number(word))
                   ? wf_arena_text(t->op->arena, word)
                   : wf_typed_alert_id(t, word);
    wf_typed_refuse(t, usage);
    return NULL;
}

void wf_verb_hold(struct wf_typed *t)
{
    Wf__HoldAlertsRequest r = WF__HOLD_ALERTS_REQUEST__INIT;
    struct wf_op *op = t->op;
    const Wf__HoldAlertsResponse *done;

    r.behind = read_words(t, &r.alert_ids, &r.n_alert_ids,
                          "name the cause last, as in: hold behind ALT-42");
    for (size_t i = 0; i < r.n_alert_ids; i++)
        r.alert_ids[i] = wf_typed_alert_id(t, r.alert_ids[i]);
    if (!r.behind || !(done = wf_typed_ask(t, WF__COMMAND__REQUEST_HOLD_ALERTS, &r)))
        return;
    const char *id = done->cause->id;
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
    if (done->n_services > 0)
        wf_typed_say(t, "To page them after all: release behind %s", id);
}

void wf_verb_release(struct wf_typed *t)
{
    Wf__ReleaseAlertsRequest r = WF__RELEASE_ALERTS_REQUEST__INIT;
    struct wf_op *op = t->op;
    const Wf__ReleaseAlertsResponse *done;

    r.behind = read_words(t, &r.services, &r.n_services,
                          "name the cause last, as in: release team payments behind ALT-42");
    if (r.n_services == 2 && strcasecmp(r.services[0], "team") == 0) {
        r.team = r.services[1];
        r.n_services = 0;
    }
    if (!r.behind || !(done = wf_typed_ask(t, WF__COMMAND__REQUEST_RELEASE_ALERTS, &r)))
        return;
    if (done->released == 0)
        wf_typed_say(t, "Nothing was done: no such alert waits for %s.", r.behind);
    else
        wf_typed_say(t, "Released %u alert%s in %s from waiting for %s. Paging starts now.",
                     done->released, plural(done->released),
                     wf_service_list(&op->s->db, op->arena, done->services, done->n_services),
                     r.behind);
}
