// SPDX-License-Identifier: Apache-2.0
// An incident rings only the phones that it needs, and all of those: for teams, offers of roles, and sitreps.
#include <string.h>

#include "proto/fields.h"
#include "requests.h"

#define TEAM_WAIT   (5 * MINUTE)
#define QUIET_OFFER (2 * MINUTE)
#define ACTIVE      (30 * MINUTE)
#define SLACK       MINUTE // the checker looks only now and then

const struct drawn_team drawn_teams[DRAWN_TEAMS] = {{"core", {"bo", "cy", "di"}, "ops"},
                                                    {"crew", {"di", "ricardo"}, NULL}};

// A request to a team. Users are bits, in the order of the team's members.
struct team_request {
    const char *message, *asker, *named;
    const struct drawn_team *team;
    unsigned first; // who must be paged at once
    bool alone;     // no other team is asked
    bool disturbed; // somebody has backed out or declined, or a provider has failed
};

static struct {
    GArray *requests;
    GHashTable *acted;   // by "INCIDENT USER": the times of their calls about the incident
    GHashTable *offered; // by "INCIDENT USER": the time of the newest offer by a person
    GHashTable *quiet;   // users with a contact method that can be quiet
    GHashTable *sitreps; // by "INCIDENT USER": when they were last paged for one
    bool failures;
} w;

static const char *key_of(const char *incident, const char *user)
{
    g_autofree char *both = g_strdup_printf("%s %s", incident, user);

    return g_intern_string(both);
}

static void put_time(GHashTable *table, const char *key, int64_t at)
{
    g_hash_table_insert(table, (void *)key, g_memdup2(&at, sizeof at));
}

static int64_t time_in(GHashTable *table, const char *key)
{
    const int64_t *at = g_hash_table_lookup(table, key);

    return at ? *at : 0;
}

static void report(const char *kind, const char *about, const char *user, const char *what)
{
    g_autofree char *text = g_strdup_printf("%s: %s %s", about, user, what);

    answers_violate(kind, text);
}

void ringing_open(void)
{
    w = (__typeof__(w)){.requests = g_array_new(FALSE, FALSE, sizeof(struct team_request)),
                        .acted = g_hash_table_new_full(NULL, NULL, NULL, g_free),
                        .offered = g_hash_table_new_full(NULL, NULL, NULL, g_free),
                        .sitreps = g_hash_table_new_full(NULL, NULL, NULL, g_free),
                        .quiet = g_hash_table_new(NULL, NULL)};
}

void ringing_close(void)
{
    g_array_unref(w.requests);
    g_hash_table_unref(w.acted);
    g_hash_table_unref(w.offered);
    g_hash_table_unref(w.sitreps);
    g_hash_table_unref(w.quiet);
}

void ringing_note_contact(const char *user, Wf__Channel channel)
{
    if (channel == WF__CHANNEL__NTFY || channel == WF__CHANNEL__EMAIL)
        g_hash_table_add(w.quiet, (void *)g_intern_string(user));
}

void ringing_note_message(const struct attempt *a)
{
    w.failures |= a->health != WORKING;
}

// --- teams ---

static const Wf__PagedPerson *person_in(const Wf__Alert *m, const char *user)
{
    EACH (p, m, people)
        if (g_str_equal(p->user, user))
            return p;
    return NULL;
}

static unsigned first_to_page(const struct team_request *r, bool everybody, const Wf__OnCall *now)
{
    unsigned members = 0, on_call = 0;

    for (unsigned i = 0; r->team->members[i]; i++) {
        if (g_str_equal(r->team->members[i], r->asker))
            continue;
        members |= 1u << i;
        for (size_t k = 0; r->team->rotation && k < now->n_users; k++)
            on_call |= (unsigned)g_str_equal(now->users[k], r->team->members[i]) << i;
    }
    return everybody || on_call == 0 ? members : on_call;
}

static void note_request(const char *user, const Wf__CallPeopleRequest *q, const Wf__OnCall *now)
{
    const char *named = "";
    size_t n_teams = 0;

    for (size_t i = 0; i < q->n_targets; i++)
        if (strchr(q->targets[i], ':'))
            n_teams++;
        else
            named = g_intern_string(q->targets[i]);
    for (size_t i = 0; i < q->n_targets; i++)
        for (const struct drawn_team *t = drawn_teams; t < drawn_teams + DRAWN_TEAMS; t++) {
            if (!g_str_has_suffix(q->targets[i], t->name))
                continue;
            struct team_request r = {g_intern_string(q->why), g_intern_string(user), named, t,
                                     .alone = n_teams == 1};
            r.first = first_to_page(&r, g_str_has_prefix(q->targets[i], "all:"), now);
            g_array_append_val(w.requests, r);
        }
}

// With a second team or a named person, an acceptance may be meant for those.
static void check_team(const Wf__Alert *m, struct team_request *r)
{
    int64_t asked = time_of(m->triggered_at), accepted = NEVER;
    bool all_declined = true, anybody_accepted = false;

    for (unsigned i = 0; r->team->members[i]; i++) {
        const Wf__PagedPerson *p = person_in(m, r->team->members[i]);
        bool first = r->first >> i & 1, accepts = p && p->answer == WF__ANSWER__ACKNOWLEDGE;
        if (first && !(p && p->paged_at))
            report("T/not-paged", m->id, r->team->members[i], "is not paged at first");
        if (first && p)
            all_declined &=
                p->answer == WF__ANSWER__ESCALATE && time_of(p->answered_at) + SLACK < seen.now;
        r->disturbed |= p && p->answer && !accepts;
        anybody_accepted |= accepts;
        if (accepts && first)
            accepted = MIN(accepted, time_of(p->answered_at));
    }
    for (unsigned i = 0; r->team->members[i]; i++) {
        const char *user = r->team->members[i];
        const Wf__PagedPerson *p = person_in(m, user);
        bool only_member = r->alone && !g_str_equal(user, r->named);
        if (g_str_equal(user, r->asker))
            continue;
        if (p && p->paged_at && !(r->first >> i & 1) && only_member && !r->disturbed &&
            !w.failures && time_of(p->paged_at) < asked + TEAM_WAIT)
            report("T/woken-early", m->id, user, "is paged while somebody on call may answer");
        if (m->resolved_at)
            continue;
        if (!anybody_accepted && (all_declined || seen.now > asked + TEAM_WAIT + SLACK) &&
            !(p && (p->answer || p->needed)))
            report("T/rest-not-paged", m->id, user, "is not paged, and nobody has accepted");
        if (accepted < seen.now - SLACK && only_member && p && p->rules_done_at)
            report("T/not-stood-down", m->id, user, "is still paged after an acceptance");
    }
}

// --- offers and sitreps ---

void ringing_note_call(const char *user, const ProtobufCMessage *request, const Wf__OnCall *now)
{
    const ProtobufCMessageDescriptor *type = request->descriptor;
    const char *incident = wf_field_text(request, "incident_id");

    if (type == &wf__call_people_request__descriptor && now)
        note_request(user, (const void *)request, now);
    if (*incident && now)
        put_time(w.acted, key_of(incident, user), seen.now);
    if (type == &wf__offer_role_request__descriptor)
        put_time(w.offered, key_of(incident, ((const Wf__OfferRoleRequest *)request)->to),
                 seen.now);
}

static void check_own_page(const Wf__Alert *m)
{
    const char *user = m->people[0]->user, *key = key_of(m->incident_id, user);
    int64_t paged = time_of(m->triggered_at), acted = time_in(w.acted, key);
    int64_t offered = time_in(w.offered, key);

    if (m->kind == WF__ALERT_KIND__SITREP_DUE) {
        put_time(w.sitreps, key, paged);
        if (acted < paged && paged < acted + ACTIVE)
            report("T/sitrep-rings", m->id, user, "is paged for a sitrep while active");
    }
    if (m->kind == WF__ALERT_KIND__HANDOFF && paged == offered && acted < paged &&
        paged < acted + ACTIVE && g_hash_table_contains(w.quiet, g_intern_string(user)))
        report("T/offer-rings", m->id, user, "is paged for an offer at once while active");
}

void ringing_see_alert(const Wf__Alert *m)
{
    if (*m->service || m->n_people == 0)
        return;
    if (g_str_equal(m->signal->source, "Watchfire") && m->urgency == WF__URGENCY__HIGH)
        check_own_page(m);
    // Watchfire's own offer follows a request that the commander has accepted, and gets no second page.
    bool by_person = time_in(w.offered, key_of(m->incident_id, m->people[0]->user)) != 0;
    if (by_person && m->kind == WF__ALERT_KIND__HANDOFF && m->urgency == WF__URGENCY__LOW &&
        !m->resolved_at && !m->people[0]->answer &&
        seen.now > time_of(m->triggered_at) + QUIET_OFFER + SLACK)
        report("T/offer-silent", m->id, m->people[0]->user, "is not paged for a missed offer");
    for (guint i = 0; i < w.requests->len; i++) {
        struct team_request *r = &g_array_index(w.requests, struct team_request, i);
        if (g_str_equal(r->message, m->signal->summary))
            check_team(m, r);
    }
}

void ringing_see_incident(const Wf__Incident *inc)
{
    const char *key = key_of(inc->id, inc->commander);
    int64_t active = inc->commander_active_at ? time_of(inc->commander_active_at) : 0;

    if (inc->resolved_at)
        return;
    if (active < time_in(w.acted, key))
        report("T/activity-lost", inc->id, inc->commander,
               "has acted later than the incident says");
    if (seen.now > MAX(time_of(inc->next_sitrep_due_at), active + ACTIVE) + SLACK &&
        time_in(w.sitreps, key) == 0)
        report("T/sitrep-silent", inc->id, inc->commander, "is silent, and not paged for a sitrep");
}
