// SPDX-License-Identifier: Apache-2.0
#include "api/doctor/lasting_problems.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "base/text/words.h"
#include "domain/pager/finding_groups.h"
#include "domain/pager/match/signal.h"
#include "state/members/problem_alerts.h"

enum {
    EFFECTS_SHOWN = 10,
    ALERTS_MAX = 100, // low-urgency problems then wait; urgent ones at twice as many
};

// What the findings of one cause add up to.
struct cause {
    bool fault, urgent, waits_longer, has_own_alert;
    const Wf__DoctorFinding *first_urgent;
    const char *subjects[WF_PROBLEM_SUBJECTS_MAX];
    size_t n_subjects;
};

struct decision {
    struct wf_diagnosis *d;
    GHashTable *before, *streaks; // a change -> since when it is needed
    GHashTable *causes;           // by name
    GHashTable *keys;             // of the alerts whose problems exist
    uint64_t now_ms, lasting_ms;
    size_t n_alerts;
    Wf__ProblemsCommand command;
};

static void add_subject(struct cause *c, const char *subject)
{
    if (*subject && c->n_subjects < WF_PROBLEM_SUBJECTS_MAX)
        c->subjects[c->n_subjects++] = subject;
}

static void add_finding(struct decision *x, const Wf__DoctorFinding *f)
{
    const struct wf_problem *row = wf_problem_by_code(f->code);
    struct cause *c = g_hash_table_lookup(x->causes, f->cause);
    if (!c) {
        c = wf_arena_calloc(&x->d->arena, 1, sizeof *c);
        g_hash_table_insert(x->causes, g_strdup(f->cause), c);
    }
    c->has_own_alert |= f->alerting == WF__DOCTOR_ALERTING__OWN_ALERT;
    c->fault |= f->alerting != WF__DOCTOR_ALERTING__OWN_ALERT;
    c->urgent |= f->alerting == WF__DOCTOR_ALERTING__URGENT;
    if (c->urgent && !c->first_urgent)
        c->first_urgent = f;
    add_subject(c, f->subject);
    if (*f->user)
        add_subject(c, WF_DOCTOR_TEXT(x->d, "user %s", f->user));
    c->waits_longer |= row && row->waits_longer;
}

static bool has_lasted(struct decision *x, const char *change, const char *name, bool longer)
{
    char *key = g_strconcat(change, " ", name, NULL);
    const uint64_t *before = x->before ? g_hash_table_lookup(x->before, key) : NULL;
    uint64_t since = before ? *before : x->now_ms;
    g_hash_table_replace(x->streaks, key, g_memdup2(&since, sizeof since));
    // By default 158 s: an alert whose page keeps being retried counts as undeliverable after 155 s.
    return x->now_ms - since >= (longer ? x->lasting_ms * 7 / 3 : x->lasting_ms);
}

// Capitalises the text, unless it begins with a user's, server's or host's name.
static const char *as_sentence(struct wf_arena *a, const Wf__DoctorFinding *f, const char *text)
{
    const char *name = wf_text_or(f->user, wf_subject_name(f->subject));
    char *copy = wf_arena_text(a, text);
    size_t word = strspn(copy, "abcdefghijklmnopqrstuvwxyz");
    if (copy[word] == ' ' && !(word == strlen(name) && g_str_has_prefix(copy, name)))
        copy[0] = g_ascii_toupper(copy[0]);
    return copy;
}

// The cause, and for an urgent problem also why it is urgent.
static const char *summary_of(struct wf_arena *a, const Wf__DoctorGroup *g, const struct cause *c)
{
    const Wf__DoctorFinding *f = g->finding;
    const char *name = wf_arena_printf(a, "%s ", wf_subject_name(f->subject));
    const char *text =
        as_sentence(a, f, g_str_has_prefix(f->description, name) ? f->description : g->summary);
    char when[WF_RFC3339_SIZE];
    if (g->starts_at)
        text =
            wf_arena_printf(a, "%s from %s", text, wf_rfc3339(g->starts_at->seconds * 1000, when));
    if (c->urgent && f->alerting != WF__DOCTOR_ALERTING__URGENT)
        text = wf_arena_printf(a, "%s. %s", text,
                               as_sentence(a, c->first_urgent, c->first_urgent->description));
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    return wf_signal_line(a, valid, WF_SUMMARY_MAX);
}

static Wf__LastingProblem *describe(struct wf_arena *a, const Wf__DoctorGroup *g, struct cause *c)
{
    Wf__LastingProblem *p = wf_arena_message(a, &wf__lasting_problem__descriptor);
    const char *details = wf_arena_printf(a, "Next step: %s\n", g->fix);
    for (size_t i = 0; i < MIN(g->n_effects, EFFECTS_SHOWN); i++)
        details = wf_arena_printf(a, "%s\n- %s", details, g->effects[i]);
    if (g->n_effects > EFFECTS_SHOWN)
        details = wf_arena_printf(a, "%s\n- and %zu more", details, g->n_effects - EFFECTS_SHOWN);
    g_autofree char *valid_details = g_strchomp(g_utf8_make_valid(details, -1));
    p->summary = summary_of(a, g, c);
    p->details = wf_arena_text(a, valid_details);
    p->urgent = c->urgent;
    p->runbook = g->finding->runbook;
    p->subjects = c->subjects;
    p->n_subjects = c->n_subjects;
    return p;
}

static void decide(struct decision *x, const Wf__DoctorGroup *g)
{
    struct cause *c = g_hash_table_lookup(x->causes, g->cause);
    Wf__ProblemsCommand *command = &x->command;
    if (!c->fault)
        return;
    const char *key = wf_doctor_alert_key(x->d, g->finding);
    const struct wf_problem_alert *p = wf_doctor_alert(x->d, key);
    if (!g_hash_table_add(x->keys, g_strdup(key)) || c->has_own_alert)
        return;
    if (p && (c->urgent != p->alert->signal->ticket || (p->accepted_until && !c->urgent)))
        return; // its alert has the right urgency
    if (!has_lasted(x, p ? "change" : "open", g->cause, c->waits_longer) ||
        command->n_lasting == WF_PROBLEMS_BATCH ||
        (!p && x->n_alerts + command->n_lasting >= (c->urgent ? 2 * ALERTS_MAX : ALERTS_MAX)))
        return;
    Wf__LastingProblem *problem = describe(&x->d->arena, g, c);
    problem->key = key;
    command->lasting = wf_arena_grow(&x->d->arena, command->lasting, command->n_lasting++, problem);
}

Wf__ProblemsCommand wf_lasting_problems(GHashTable **streaks, struct wf_diagnosis *d,
                                        uint64_t now_ms, uint64_t lasting_ms)
{
    g_autoptr(GHashTable) before = *streaks;
    g_autoptr(GHashTable) causes = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GHashTable) keys = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    *streaks = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    struct decision x = {
        d, before, *streaks, causes, keys, now_ms, lasting_ms, 0, WF__PROBLEMS_COMMAND__INIT};
    Wf__ProblemsCommand *c = &x.command;

    for (const struct wf_problem_alert *p = d->alerts; p; p = p->next)
        x.n_alerts += wf_alert_follows_findings(p->alert->signal->key);
    for (size_t i = 0; i < d->response.n_findings; i++)
        add_finding(&x, d->response.findings[i]);
    wf_group_findings(&d->arena, &d->response);
    for (size_t i = 0; i < d->response.n_groups; i++)
        decide(&x, d->response.groups[i]);
    for (const struct wf_problem_alert *p = d->alerts; p; p = p->next) {
        const char *key = p->alert->signal->key;
        if (wf_alert_follows_findings(key) && !g_hash_table_contains(keys, key) &&
            !g_hash_table_contains(causes, key) && has_lasted(&x, "resolve", key, false) &&
            c->n_ended < WF_PROBLEMS_BATCH)
            c->ended =
                wf_arena_grow(&d->arena, c->ended, c->n_ended++, wf_arena_text(&d->arena, key));
    }
    c->working = d->working;
    c->n_working = d->n_working;
    return *c;
}
