// SPDX-License-Identifier: Apache-2.0
// What the record says of alerts and pages, held against the policy and against the receiver:
//
// - Each step is meant for its time, and each page ends as sent or cancelled. pager.c sees to it that
//   neither waits for anything but a leader.
// - No request is made without a committed intent, and no intent is used twice.
// - A page arrives again only after an attempt without an outcome, and says so.
// - What the record calls sent has arrived, and what it calls not sent has not.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "pager.h"
#include "proto/time.h"
#include "state/core/db/schema.h"

#define NEED(condition, what)                                                                      \
    do {                                                                                           \
        if (!(condition)) {                                                                        \
            sim_fail(s, "%s: %s", what, e->text);                                                  \
            return;                                                                                \
        }                                                                                          \
    } while (0)

static void alert_event(struct sim *s, const Wf__Event *e)
{
    const Wf__PagerRecord *r = e->pager;
    unsigned i = (unsigned)atoi(r->service + 1);
    struct sim_alert *a = &s->pager->alerts[i];
    struct sim_page *pages = &s->pager->pages[i * STEPS];
    wf_unix_ms at = wf_timestamp_ms(e->at);

    if (r->action == WF__PAGER_ACTION__TRIGGERED) {
        NEED(!a->id[0], "one key opens two alerts");
        snprintf(a->id, sizeof a->id, "%s", r->alert_id);
        a->due = at;
    } else if (r->action == WF__PAGER_ACTION__ESCALATED) {
        NEED(a->due != 0 && r->step == a->step + 1, "a step is out of turn");
        NEED(wf_timestamp_ms(r->meant_at) == a->due && at >= a->due, "a step has lost its time");
        pages[a->step++].due = at;
        int64_t late = at - a->due;
        bool calm = s->profile.schema >= WF_SCHEMA_6 || s->pager->migrated_to >= WF_SCHEMA_6;
        if (calm && (late > 45000 || (late > 10000 && late > a->wait_s * 500)))
            a->due = at; // a very late step has its whole wait
        a->due = a->step < STEPS ? a->due + a->wait_s * 1000 : 0;
    } else if (r->action == WF__PAGER_ACTION__NOT_NOTIFIED) {
        NEED(a->acknowledged, "an alert stops paging by itself");
        for (size_t u = 0; u < r->n_users; u++) {
            const struct sim_page *p = &s->pager->pages[atoi(r->users[u] + 1)];
            for (unsigned k = 0; k < p->n; k++)
                NEED(!p->attempts[k].sent, "a person whose page was sent is called not notified");
        }
    } else {
        NEED(r->action == WF__PAGER_ACTION__ACKNOWLEDGED, "nothing has asked for this");
        a->acknowledged = true;
        a->due = 0;
        for (unsigned k = 0; k < STEPS; k++)
            pages[k].due = 0;
    }
}

static void outcome(struct sim *s, const Wf__Event *e, struct sim_page *p)
{
    NEED(e->pager->attempt >= 1 && e->pager->attempt <= p->n, "an outcome has no attempt");
    struct wf_trip *t = &p->attempts[e->pager->attempt - 1];

    if (e->pager->action == WF__PAGER_ACTION__SENT) {
        t->sent = true;
        p->due = 0;
        return;
    }
    *(strstr(e->text, "may have it") ? &t->doubted : &t->denied) = true;
    if (e->pager->attempt < p->n || p->due == 0)
        return;
    p->failed = true; // the pause doubles with each round of the two providers
    p->due = wf_timestamp_ms(e->at) + (p->n < 2 ? 0 : 1000 << p->n / 2);
}

static void page_event(struct sim *s, const Wf__Event *e)
{
    const Wf__PagerRecord *r = e->pager;
    unsigned person = (unsigned)atoi(r->users[0] + 1);
    bool code = !r->alert_id[0];
    struct sim_page *p = &s->pager->pages[code * PEOPLE + person];

    if (p->n == 0) {
        snprintf(p->key, sizeof p->key, "%s", r->page_key);
        snprintf(p->contact, sizeof p->contact, "%s", r->contact_id);
    }
    NEED(strcmp(p->key, r->page_key) == 0, "one step makes two pages");
    if (r->action == WF__PAGER_ACTION__ATTEMPT) {
        NEED(p->due != 0 || (code && p->n == 0), "a page is sent that nobody needs");
        NEED(r->attempt == p->n + 1 && p->n < WF_ATTEMPTS_MAX && (p->n == 0 || p->failed),
             "an attempt follows one that has not failed");
        snprintf(p->attempts[p->n++].node, sizeof p->attempts[0].node, "%s", r->node);
        p->failed = false;
        p->due = wf_timestamp_ms(e->at) + WF_ATTEMPT_MS;
    } else if (r->action == WF__PAGER_ACTION__CANCELLED ||
               r->action == WF__PAGER_ACTION__GIVEN_UP) {
        NEED(code || s->pager->alerts[person / STEPS].acknowledged, "a page is dropped");
        p->due = 0;
    } else {
        outcome(s, e, p);
    }
}

// What is due keeps the time that it had left.
static void set_back(struct sim_pager *p, int64_t by)
{
    for (unsigned i = 0; i < ALERTS; i++)
        p->alerts[i].due -= p->alerts[i].due != 0 ? by : 0;
}

void sim_pages_event(struct sim *s, const Wf__Event *e)
{
    if (e->what_case == WF__EVENT__WHAT_CLUSTER &&
        e->cluster->action == WF__CLUSTER_ACTION__CLOCK_SET_BACK)
        set_back(s->pager, atoll(e->cluster->detail));
    if (e->what_case == WF__EVENT__WHAT_CLUSTER &&
        e->cluster->action == WF__CLUSTER_ACTION__MIGRATED)
        s->pager->migrated_to = atoi(e->cluster->detail);
    if (e->what_case != WF__EVENT__WHAT_PAGER)
        return;
    sim_trace(s, "PAGER %s", e->text);
    if (e->pager->page_key[0] && e->pager->n_users == 1 && e->pager->users[0][0] == 'p')
        page_event(s, e);
    else if (e->pager->service[0] == 's') // not what the clients' incidents bring about
        alert_event(s, e);
}

struct wf_trip *sim_pages_intent(struct life *l, const char *body)
{
    struct sim_page *pages = l->sim->pager->pages;
    unsigned n = (unsigned)atoi(strstr(body, "\"attempt\":") + strlen("\"attempt\":"));

    for (struct sim_page *p = pages; p < pages + 2 * PEOPLE; p++) {
        if (n == 0 || n > p->n || !strstr(body, p->key) ||
            strcmp(p->attempts[n - 1].node, l->server->name) != 0)
            continue;
        if (!p->attempts[n - 1].from)
            return &p->attempts[n - 1];
        sim_fail(l->sim, "%s uses an intent twice: %.60s", l->server->name, body);
    }
    sim_fail(l->sim, "%s sends without a committed intent: %.60s", l->server->name, body);
    return NULL;
}

wf_unix_ms sim_pages_due(const struct sim_pager *p)
{
    wf_unix_ms first = INT64_MAX;

    for (unsigned i = 0; i < ALERTS + 2 * PEOPLE; i++) {
        wf_unix_ms due = i < ALERTS ? p->alerts[i].due : p->pages[i - ALERTS].due;
        first = due != 0 && due < first ? due : first;
    }
    return first;
}

// before: the page's last attempt ahead of t that has arrived, or NULL.
static const char *fault_of(const struct wf_trip *t, const struct wf_trip *before)
{
    if (!t->arrived)
        return t->sent ? "is on the record as sent, and has not arrived" : NULL;
    if (t->denied)
        return "is on the record as not sent, and has arrived";
    if (before && !before->doubted)
        return "repeats one that had its outcome";
    return before && !t->labelled ? "is a repeat, and does not say so" : NULL;
}

void sim_pages_check_end(struct sim *s)
{
    for (const struct sim_page *p = s->pager->pages; p < s->pager->pages + 2 * PEOPLE; p++) {
        const struct wf_trip *before = NULL;

        for (unsigned i = 0; i < p->n; i++) {
            const struct wf_trip *t = &p->attempts[i];
            const char *fault = fault_of(t, before);

            if (fault)
                sim_fail(s, "attempt %u of page %s %s", i + 1, p->key, fault);
            s->pages += t->arrived;
            s->repeats += t->arrived && before;
            before = t->arrived ? t : before;
        }
    }
}
