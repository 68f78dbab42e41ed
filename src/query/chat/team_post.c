// SPDX-License-Identifier: Apache-2.0
#include "query/chat/team_post.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/alerts.h"
#include "domain/pager/delivery/chat_command.h"
#include "proto/time.h"
#include "state/chat/commands/chat_brief.h"
#include "state/core/db/rows.h"
#include "state/core/resources/display_names.h"
#include "state/integrations/sources.h"
#include "state/outages/outage_counts.h"
#include "state/outages/symptoms.h"

enum { MINUTE_MS = 60000, LABEL_NAME_MAX = 40 };

static const char *plural(unsigned n)
{
    return n == 1 ? "" : "s";
}

// Returns what has become of a cause that has ended: "postgres has recovered (ALT-9)".
static const char *ending_of(struct wf_db *db, struct wf_arena *a,
                             const struct wf_cause_facts *cause)
{
    if (!cause->alert)
        return wf_arena_printf(a, "the hold of %s has ended", cause->service);
    if (*cause->alert->merged_into)
        return wf_arena_printf(a, "%s was merged into %s", cause->title, cause->alert->merged_into);
    return wf_arena_printf(a,
                           wf_alert_has_recovered(db, a, cause->alert)
                               ? "%s has recovered (%s)"
                               : "the alert of %s (%s) has ended without a sign of recovery",
                           cause->service, cause->id);
}

// Returns why the alerts wait, while the cause lasts.
static const char *reason_of(struct wf_db *db, struct wf_arena *a,
                             const struct wf_cause_facts *cause)
{
    const char *in = *cause->incident_id ? wf_arena_printf(a, " in %s", cause->incident_id) : "";
    const char *worker = *cause->worker ? wf_display_name_of(db, a, "user", cause->worker) : "";

    if (cause->place_hold)
        return wf_arena_printf(a,
                               "%s, and %s commands that outage%s. New alerts from there wait too, "
                               "and other places still page.",
                               cause->title, worker, in);
    if (!*worker)
        return wf_arena_printf(a, "%s, and its %s being paged.", cause->title,
                               *cause->maintenance ? "planner is" : "responders are");
    return wf_arena_printf(a, "%s, and %s is working on it%s.", cause->title, worker, in);
}

static const char *while_waiting(struct wf_db *db, struct wf_arena *a,
                                 const struct wf_cause_facts *cause, const char *services,
                                 unsigned n)
{
    const char *alerts = wf_arena_printf(a, "%u alert%s in %s %s not paging", n, plural(n),
                                         services, n == 1 ? "is" : "are");

    if (!cause->ended)
        return wf_arena_printf(a, "%s: %s", alerts, reason_of(db, a, cause));
    if (cause->row.extended_at != 0)
        return wf_arena_printf(a,
                               "%s yet: %s. The commander keeps them waiting. Whatever does not "
                               "recover pages within %d minutes.",
                               alerts, ending_of(db, a, cause), WF_KEEP_WAITING_MS / MINUTE_MS);
    if (cause->alert && *cause->alert->merged_into)
        return wf_arena_printf(a, "%s: %s. What still waits for %s pages within %d minutes.",
                               alerts, ending_of(db, a, cause), cause->id,
                               WF_CAUSE_GRACE_MS / MINUTE_MS);
    bool recovered = cause->alert && wf_alert_has_recovered(db, a, cause->alert);
    return wf_arena_printf(a, "%s yet: %s. Whatever does not recover%s pages within %d minutes.",
                           alerts, ending_of(db, a, cause), recovered ? " too" : "",
                           WF_CAUSE_GRACE_MS / MINUTE_MS);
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
                 {sum->elsewhere, "did not page for another reason"}};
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
    const char *label = cause->ended        ? "Page us now"
                        : cause->place_hold ? "Not that outage: page us"
                        : *cause->maintenance
                            ? "Not the maintenance: page us"
                            : wf_arena_printf(a, "Not %s: page us",
                                              wf_arena_cut(a, cause->service, LABEL_NAME_MAX));

    wf_chat_button(a, card, label, "release %s behind %s", what, cause->id);
}

// It always has a card, so that an edit removes the button.
void wf_team_post_complete(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d)
{
    const Wf__ChatPost *post = d->page->post;
    int64_t number = (int64_t)post->cause;
    Wf__MessageFacts *facts = d->page->facts = WF_NEW(a, Wf__MessageFacts, wf__message_facts__init);
    struct wf_cause_facts cause;

    d->card = WF_NEW(a, Wf__ChatCard, wf__chat_card__init);
    facts->id = wf_cause_id(a, number);
    if (!wf_cause_facts(db, a, number, &cause)) {
        d->page->text = wf_arena_printf(a, "Nothing waits for %s any more.", facts->id);
        return;
    }
    facts->other_id = cause.incident_id;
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

void wf_team_post_offer_services(struct wf_arena *a, Wf__ChatCard *card,
                                 const struct wf_cause_facts *cause, const char *const *services,
                                 size_t n)
{
    enum { REST_OF_COMMAND = 50 };
    const char *names = services[0];

    for (size_t i = 1; i < n; i++)
        names = wf_arena_printf(a, "%s %s", names, services[i]);
    if (strlen(names) <= WF_CHAT_BUTTON_MAX - REST_OF_COMMAND)
        offer_release(a, card, cause, names);
}
