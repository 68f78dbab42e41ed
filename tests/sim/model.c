// SPDX-License-Identifier: Apache-2.0
#include "model.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gossip.h"
#include "dark.h"
#include "probes.h"
#include "proto/time.h"
#include "sim.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"

static void *more(void *items, unsigned n, unsigned *cap, size_t size)
{
    if (n < *cap)
        return items;
    *cap = *cap != 0 ? 2 * *cap : 16;
    items = realloc(items, *cap * size);
    if (!items)
        abort();
    return items;
}

struct model *model_new(struct sim *s)
{
    struct model *m = calloc(1, sizeof *m);

    if (!m)
        abort();
    m->sim = s;
    return m;
}

void model_free(struct model *m)
{
    for (unsigned i = 0; i < m->n; i++)
        free(m->incidents[i].versions);
    for (unsigned i = 0; i < MODEL_PEOPLE; i++)
        free(m->requests[i]);
    free(m->incidents);
    free(m->rights);
    free(m);
}

// --- requests ----------------------------------------------------------------------------------

unsigned model_ask(struct model *m, unsigned person, int what, int action, uint64_t epoch)
{
    unsigned n = m->n_requests[person]++;

    m->requests[person] =
        more(m->requests[person], n, &m->requests_cap[person], sizeof *m->requests[person]);
    m->requests[person][n] = (struct model_request){.what = what, .action = action, .epoch = epoch};
    return n;
}

// The request that an event names; NULL when it is no client's.
static struct model_request *request_of(struct model *m, const char *id)
{
    unsigned person, number;

    if (sscanf(id, "u%u-%u", &person, &number) != 2 || person >= MODEL_PEOPLE ||
        number >= m->n_requests[person])
        return NULL;
    return &m->requests[person][number];
}

static void note_request(struct model *m, const Wf__Event *e)
{
    struct model_request *r = request_of(m, e->request_id);

    if (!r || (int)e->what_case != r->what ||
        (e->what_case == WF__EVENT__WHAT_ROLE && (int)e->role->action != r->action &&
         !(r->action == WF__ROLE_ACTION__CLAIMED &&
           e->role->action == WF__ROLE_ACTION__TAKEN))) // at once
        return;
    if (r->seq != 0)
        sim_fail(m->sim, "request %s was carried out twice, as events %llu and %llu", e->request_id,
                 (unsigned long long)r->seq, (unsigned long long)e->seq);
    r->seq = e->seq;
    r->index = m->index;
}

// Who may not write any more is not told again what came of an old request: true if that person had
// lost the right by the end of that index, or if the model cannot tell.
static bool had_no_right(const struct model *m, unsigned person, uint64_t index)
{
    for (unsigned i = m->n_rights; i > 0; i--) {
        const struct model_right *r = &m->rights[i - 1];

        if (r->person != person || r->index > index)
            continue;
        if (r->role < WF__ROLE__RESPONDER)
            return true;
        if (r->index < index) // else it held for a part of the index only
            break;
    }
    return index <= m->gap;
}

void model_answer(struct model *m, struct life *l, unsigned person, unsigned number,
                  uint64_t before, uint64_t index, const Wf__Result *r)
{
    struct model_request *q = &m->requests[person][number];
    unsigned long long seq = r->seq;

    if (index <= before)
        sim_fail(m->sim, "u%u-%u is at index %llu, but was asked when %llu was acknowledged",
                 person, number, (unsigned long long)index, (unsigned long long)before);
    // (A leader whose state was damaged may have given the answer that another node passes on.)
    if (m->sim->flips > 0 || m->index < index)
        return;
    if (r->code != 0) { // a refusal is not remembered: the request may have fared better later
        if (q->seq != 0 && index > q->index &&
            !(r->code == WF_PERMISSION_DENIED && had_no_right(m, person, index)))
            sim_fail(m->sim, "%s refuses u%u-%u, which is event %llu", l->server->name, person,
                     number, (unsigned long long)q->seq);
        return;
    }
    if (q->answer_seq != 0 && q->answer_seq != r->seq)
        sim_fail(m->sim, "%s answers u%u-%u with event %llu; before it was %llu", l->server->name,
                 person, number, seq, (unsigned long long)q->answer_seq);
    if (q->seq == 0 || q->seq > r->seq || r->seq > m->seq)
        sim_fail(m->sim, "%s acknowledges u%u-%u as event %llu, and the record has it at %llu",
                 l->server->name, person, number, seq, (unsigned long long)q->seq);
    q->answer_seq = r->seq;
}

// --- incidents ---------------------------------------------------------------------------------

static struct model_incident *incident_of(struct model *m, const char *id)
{
    uint64_t n = wf_incident_number(id);

    return n > 0 && n <= m->n ? &m->incidents[n - 1] : NULL;
}

static struct model_version *newest(struct model_incident *inc)
{
    return &inc->versions[inc->n - 1];
}

static struct model_version *add_version(struct model *m, struct model_incident *inc, uint64_t seq)
{
    struct model_version v = inc->n > 0 ? *newest(inc) : (struct model_version){0};

    inc->versions = more(inc->versions, inc->n, &inc->cap, sizeof v);
    v.index = m->index;
    v.seq = seq;
    inc->versions[inc->n++] = v;
    return newest(inc);
}

static void declared(struct model *m, const Wf__Event *e)
{
    const Wf__Incident *doc = e->declared;
    struct model_version *v;

    m->incidents = more(m->incidents, m->n, &m->cap, sizeof *m->incidents);
    m->incidents[m->n++] = (struct model_incident){0};
    v = add_version(m, &m->incidents[m->n - 1], e->seq);
    v->state = (int)doc->state;
    v->epoch = doc->command_epoch;
    snprintf(v->commander, sizeof v->commander, "%s", doc->commander);
    if (wf_incident_number(e->incident_id) != m->n ||
        v->state != WF__INCIDENT_STATE__INVESTIGATING || v->epoch != 1 || v->commander[0] == '\0')
        sim_fail(m->sim, "event %llu declares %s in state %d, commanded by \"%s\", epoch %llu",
                 (unsigned long long)e->seq, e->incident_id, v->state, v->commander,
                 (unsigned long long)v->epoch);
}

static bool legal(int from, int to)
{
    switch (from) {
    case WF__INCIDENT_STATE__INVESTIGATING:
        return to == WF__INCIDENT_STATE__CONFIRMED || to == WF__INCIDENT_STATE__MAJOR ||
               to == WF__INCIDENT_STATE__RESOLVED;
    case WF__INCIDENT_STATE__CONFIRMED:
        return to == WF__INCIDENT_STATE__INVESTIGATING || to == WF__INCIDENT_STATE__MAJOR ||
               to == WF__INCIDENT_STATE__RESOLVED;
    case WF__INCIDENT_STATE__MAJOR:
        return to == WF__INCIDENT_STATE__CONFIRMED || to == WF__INCIDENT_STATE__RESOLVED;
    case WF__INCIDENT_STATE__RESOLVED:
        return to == WF__INCIDENT_STATE__INVESTIGATING;
    default:
        return false;
    }
}

static void state_changed(struct model *m, const Wf__Event *e, struct model_incident *inc)
{
    struct model_version *v = newest(inc);
    const Wf__StateChanged *c = e->state_changed;

    if ((int)c->from != v->state || !legal((int)c->from, (int)c->to))
        sim_fail(m->sim, "event %llu takes %s from state %d, which is %d, to %d",
                 (unsigned long long)e->seq, e->incident_id, (int)c->from, v->state, (int)c->to);
    bool commands = strcmp(e->actor->name, v->commander) == 0;
    if (!commands && !c->by_admin && c->from == WF__INCIDENT_STATE__RESOLVED)
        snprintf(inc->reopened_by, sizeof inc->reopened_by, "%s", e->actor->name);
    else if (c->by_admin ? e->actor->role != WF__ROLE__ADMIN : !commands)
        sim_fail(m->sim, "event %llu: %s changes the state of %s, which %s commands",
                 (unsigned long long)e->seq, e->actor->name, e->incident_id, v->commander);
    v->state = (int)c->to;
}

// The command passes to somebody who was offered it, or takes it, and its epoch rises by one.
static void command_changed(struct model *m, const Wf__Event *e, struct model_incident *inc)
{
    struct model_version *v = newest(inc);
    const Wf__RoleChanged *c = e->role;
    const char *holder = c->role->holder;
    bool moved = strcmp(holder, v->commander) != 0;
    bool first = c->action == WF__ROLE_ACTION__TAKEN && inc->n == 2; // who declared it

    if (moved != (c->action == WF__ROLE_ACTION__ACCEPTED ||
                  (c->action == WF__ROLE_ACTION__TAKEN && !first)) ||
        holder[0] == '\0' || c->role->epoch != v->epoch + moved)
        sim_fail(m->sim,
                 "event %llu: %s is commanded by \"%s\", epoch %llu, after \"%s\", epoch %llu",
                 (unsigned long long)e->seq, e->incident_id, holder,
                 (unsigned long long)c->role->epoch, v->commander, (unsigned long long)v->epoch);
    if (c->action == WF__ROLE_ACTION__ACCEPTED && strcmp(inc->offered_to, holder) != 0)
        sim_fail(m->sim, "event %llu: %s accepts the command of %s, which was offered to \"%s\"",
                 (unsigned long long)e->seq, holder, e->incident_id, inc->offered_to);
    if (c->action == WF__ROLE_ACTION__ACCEPTED && wf_timestamp_ms(e->at) >= inc->offered_until)
        sim_fail(m->sim, "event %llu: %s accepts the command of %s %lld ms after the offer lapsed",
                 (unsigned long long)e->seq, holder, e->incident_id,
                 (long long)(wf_timestamp_ms(e->at) - inc->offered_until));
    if (moved && c->action == WF__ROLE_ACTION__ACCEPTED && strcmp(c->from, v->commander) != 0)
        sim_fail(m->sim, "event %llu: the command of %s comes from %s, and %s had it",
                 (unsigned long long)e->seq, e->incident_id, c->from, v->commander);
    snprintf(inc->offered_to, sizeof inc->offered_to, "%s",
             c->role->offer ? c->role->offer->to : "");
    inc->offered_until = c->role->offer ? wf_timestamp_ms(c->role->offer->expires_at) : 0;
    snprintf(v->commander, sizeof v->commander, "%s", holder);
    v->epoch = c->role->epoch;
}

// Who reopens an incident that another one commanded takes command of it.
static void check_reopened(struct model *m, const Wf__Event *e, struct model_incident *inc)
{
    if (inc->reopened_by[0] != '\0' && strcmp(inc->reopened_by, newest(inc)->commander) != 0)
        sim_fail(m->sim, "event %llu: %s reopened %s, and %s commands it",
                 (unsigned long long)e->seq, inc->reopened_by, e->incident_id,
                 newest(inc)->commander);
    inc->reopened_by[0] = '\0';
}

// A request under an epoch that is past must not happen.
static void check_epoch(struct model *m, const Wf__Event *e, struct model_incident *inc)
{
    const struct model_request *r = request_of(m, e->request_id);

    if (r && r->seq == e->seq && r->epoch != 0 && r->epoch != newest(inc)->epoch)
        sim_fail(m->sim, "event %llu is of %s in epoch %llu; %s asked for it in epoch %llu",
                 (unsigned long long)e->seq, e->incident_id, (unsigned long long)newest(inc)->epoch,
                 e->request_id, (unsigned long long)r->epoch);
}

// --- rights ------------------------------------------------------------------------------------

static int *role_of(struct model *m, const char *name)
{
    unsigned person;

    return sscanf(name, "u%u", &person) == 1 && person < MODEL_PEOPLE ? &m->roles[person] : NULL;
}

// Who acts has the right to at that index, whatever the node knew that let them in.
static void check_rights(struct model *m, const Wf__Event *e)
{
    int least = e->what_case == WF__EVENT__WHAT_ACCESS ? WF__ROLE__ADMIN : WF__ROLE__RESPONDER;
    int *role = e->actor->kind == WF__ACTOR_KIND__USER ? role_of(m, e->actor->name) : NULL;

    if (role && (*role < least || (int)e->actor->role != *role))
        sim_fail(m->sim, "event %llu is of %s as role %d; they have role %d, and it needs %d",
                 (unsigned long long)e->seq, e->actor->name, (int)e->actor->role, *role, least);
    if (e->what_case != WF__EVENT__WHAT_ACCESS || !(role = role_of(m, e->access->name)))
        return;
    *role = (int)e->access->role;
    m->rights = more(m->rights, m->n_rights, &m->rights_cap, sizeof *m->rights);
    m->rights[m->n_rights++] = (struct model_right){
        .index = m->index, .person = (unsigned)(role - m->roles), .role = *role};
}

// --- events ------------------------------------------------------------------------------------

// Offers keep the time that they had left.
static void set_back(struct model *m, const Wf__Event *e)
{
    wf_unix_ms now = wf_timestamp_ms(e->at), before = now + atoll(e->cluster->detail);

    for (unsigned i = 0; i < m->n; i++) {
        wf_unix_ms *until = &m->incidents[i].offered_until;

        if (*until > now)
            *until = *until > before ? now + (*until - before) : now;
    }
    m->at = now;
}

static void take_event(struct model *m, const Wf__Event *e)
{
    struct model_incident *inc;

    if (e->what_case == WF__EVENT__WHAT_CLUSTER)
        m->genesis = true;
    if (e->what_case == WF__EVENT__WHAT_CLUSTER &&
        e->cluster->action == WF__CLUSTER_ACTION__CLOCK_SET_BACK)
        set_back(m, e);
    if (e->what_case == WF__EVENT__WHAT_CLUSTER && m->sim->opts.gossip)
        sim_regions_event(m->sim, e);
    if (wf_timestamp_ms(e->at) < m->at)
        sim_fail(m->sim, "event %llu is older than the one before", (unsigned long long)e->seq);
    m->at = wf_timestamp_ms(e->at);
    note_request(m, e);
    check_rights(m, e);
    if (m->sim->dark)
        sim_dark_event(m->sim, e);
    if (m->sim->probes)
        sim_probes_event(m->sim, e);
    if (m->sim->pager)
        sim_pages_event(m->sim, e);
    if (e->what_case == WF__EVENT__WHAT_DECLARED) {
        declared(m, e);
        return;
    }
    if (e->incident_id[0] == '\0')
        return;
    inc = incident_of(m, e->incident_id);
    if (!inc) {
        sim_fail(m->sim, "event %llu is about %s, which nobody declared",
                 (unsigned long long)e->seq, e->incident_id);
        return;
    }
    check_epoch(m, e, inc);
    add_version(m, inc, e->seq);
    if (e->what_case == WF__EVENT__WHAT_ROLE && e->role->role->role == WF__INCIDENT_ROLE__COMMANDER)
        command_changed(m, e, inc);
    check_reopened(m, e, inc);
    if (e->what_case == WF__EVENT__WHAT_STATE_CHANGED)
        state_changed(m, e, inc);
}

static bool each_event(void *ctx, uint64_t seq, const uint8_t *canonical, size_t len,
                       const uint8_t hash[WF_HASH_SIZE])
{
    struct model *m = ctx;
    Wf__Event *e;

    wf_hash_pair(m->head, WF_HASH_SIZE, canonical, len, m->head);
    if (seq != m->seq + 1 || memcmp(m->head, hash, WF_HASH_SIZE) != 0) {
        sim_fail(m->sim, "the chain of events does not hold at %llu", (unsigned long long)seq);
        return false;
    }
    m->seq = seq;
    e = wf__event__unpack(NULL, len, canonical);
    if (!e || e->seq != seq)
        sim_fail(m->sim, "event %llu cannot be read", (unsigned long long)seq);
    else
        take_event(m, e);
    if (e)
        wf__event__free_unpacked(e, NULL);
    return true;
}

void model_take(struct model *m, struct life *l)
{
    uint64_t applied = wf_state_applied(l->state);
    struct wf_err err;

    if (applied <= m->index)
        return;
    if (applied > m->index + 1)
        m->gap = applied;
    m->index = applied;
    if (wf_state_last_seq(l->state) == m->seq)
        return;
    if (!sim_state_reader(l))
        return;
    if (wf_state_events(l->reader, "", m->seq, UINT32_MAX, each_event, m, &err) != WF_OK)
        sim_fail(m->sim, "%s: the events cannot be read: %s", l->server->name, err.msg);
    else if (m->seq != wf_state_last_seq(l->state))
        sim_fail(m->sim, "%s: its events end at %llu, and it speaks of %llu", l->server->name,
                 (unsigned long long)m->seq, (unsigned long long)wf_state_last_seq(l->state));
}

// --- answers to reads --------------------------------------------------------------------------

bool model_declared(struct model *m, const char *id, uint64_t index)
{
    const struct model_incident *known = incident_of(m, id);

    return known && known->n > 0 && known->versions[0].index <= index;
}

void model_shown(struct model *m, struct life *l, uint64_t index, const Wf__Incident *inc)
{
    struct model_incident *known = incident_of(m, inc->id);
    const struct model_version *v = NULL;

    if (l->tainted || index > m->index || index <= m->gap)
        return;
    for (unsigned i = known ? known->n : 0; i > 0 && !v; i--) {
        if (known->versions[i - 1].index <= index)
            v = &known->versions[i - 1];
    }
    if (!v)
        sim_fail(m->sim, "%s shows %s as of %llu, when it was not declared yet", l->server->name,
                 inc->id, (unsigned long long)index);
    else if (v->seq != inc->last_seq || v->state != (int)inc->state ||
             v->epoch != inc->command_epoch || strcmp(v->commander, inc->commander) != 0)
        sim_fail(m->sim,
                 "%s shows %s as of %llu in state %d, commanded by %s (%llu), up to event %llu; it "
                 "was %d, %s (%llu), %llu",
                 l->server->name, inc->id, (unsigned long long)index, (int)inc->state,
                 inc->commander, (unsigned long long)inc->command_epoch,
                 (unsigned long long)inc->last_seq, v->state, v->commander,
                 (unsigned long long)v->epoch, (unsigned long long)v->seq);
}
