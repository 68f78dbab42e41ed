// SPDX-License-Identifier: Apache-2.0
// Reads the responses of Grafana OnCall's HTTP API. Each integration becomes a service.
#include <string.h>

#include "base/limits/delivery.h"
#include "config/code/grafana_filter.h"
#include "config/code/import_contacts.h"
#include "config/code/import_routes.h"

enum { DAY_S = 86400, WEEK_S = 7 * DAY_S, REPEATS = 5, DEFAULT_WAIT_S = 300 };

// Groups a collection's items by a field, each group ordered by position. The caller releases it.
static json_t *group_by(struct wf_importer *im, const char *collection, const char *field)
{
    json_t *groups = json_object();
    WF_DUMP_EACH (
        v, wf_dump_sorted(im, wf_dump_all(im, "results", "/api/v1/%s/", collection), "position")) {
        const char *key = wf_dump_text(v, field);
        if (!json_object_get(groups, key))
            json_object_set_new(groups, key, json_array());
        json_array_append(json_object_get(groups, key), v);
    }
    return groups;
}

// --- people --------------------------------------------------------------------------------------

static Wf__Channel channel_of(json_t *rule)
{
    static const struct {
        const char *type;
        Wf__Channel channel;
    } channels[] = {
        {"notify_by_sms", WF__CHANNEL__SMS},
        {"notify_by_phone_call", WF__CHANNEL__VOICE},
        {"notify_by_email", WF__CHANNEL__EMAIL},
        {"notify_by_slack", WF__CHANNEL__SLACK},
        {"notify_by_telegram", WF__CHANNEL__TELEGRAM},
        {"notify_by_msteams", WF__CHANNEL__TEAMS},
        {"notify_by_webhook", WF__CHANNEL__WEBHOOK},
        {"notify_by_mobile_app", WF__CHANNEL__WEB_PUSH},
        {"notify_by_mobile_app_critical", WF__CHANNEL__WEB_PUSH},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(channels); i++)
        if (wf_dump_is(rule, "type", channels[i].type))
            return channels[i].channel;
    return WF__CHANNEL__UNSPECIFIED;
}

static int64_t delay_of(const Wf__DefaultRule *r)
{
    return r->after ? r->after->seconds : 0;
}

static void set_delay(struct wf_importer *im, Wf__DefaultRule *r, int64_t seconds)
{
    r->after = seconds > 0 ? wf_import_seconds(im, "a notification rule's delay", seconds, 1, DAY_S)
                           : NULL;
}

static void add_default_rule(struct wf_importer *im, Wf__User *u, json_t *v, int64_t after)
{
    Wf__DefaultRule *r = wf_arena_message(im->a, &wf__default_rule__descriptor);
    r->channel = channel_of(v);
    r->urgency = WF__URGENCY__HIGH;
    set_delay(im, r, after);
    for (size_t i = 0; i < u->n_default_rules; i++) {
        const Wf__DefaultRule *known = u->default_rules[i];
        if (known->channel == r->channel && delay_of(known) == delay_of(r))
            return;
    }
    if (!r->channel || u->n_default_rules == WF_RULES_MAX)
        wf_import_remark(im, "a notification rule \"%s\" is left out", wf_dump_text(v, "type"));
    else
        u->default_rules = wf_arena_grow(im->a, u->default_rules, u->n_default_rules++, r);
}

// Ranks channels by how well they wake a person. Web push does not ring through silent mode, and
// nobody has such a device after an import.
static int loudness_of(Wf__Channel channel)
{
    switch (channel) {
    case WF__CHANNEL__SMS:
    case WF__CHANNEL__VOICE:
        return 3;
    case WF__CHANNEL__EMAIL:
        return 1;
    case WF__CHANNEL__WEB_PUSH:
    case WF__CHANNEL__UNSPECIFIED:
        return 0;
    default:
        return 2;
    }
}

// Moves the first of the loudest rules to the time at which the mobile app rang.
static void replace_app(struct wf_importer *im, Wf__User *u, int64_t after)
{
    Wf__DefaultRule *best = NULL;
    for (size_t i = 0; i < u->n_default_rules; i++)
        if (loudness_of(u->default_rules[i]->channel) > (best ? loudness_of(best->channel) : 0))
            best = u->default_rules[i];
    if (!best || delay_of(best) <= after)
        return;
    set_delay(im, best, after);
    wf_import_remark(im, "the first SMS, call or other notification comes earlier, to replace "
                         "the mobile app or a notification rule that is left out");
}

// The API has no phone numbers, so the rules become defaults for contact methods added later.
static void read_notification_rules(struct wf_importer *im, Wf__User *u, json_t *rules)
{
    bool important = false;
    int64_t after = 0, app_after = INT64_MAX;
    WF_DUMP_EACH (v, rules)
        important = important || wf_dump_is(v, "important", "true");
    WF_DUMP_EACH (v, rules) {
        if (wf_dump_is(v, "important", "true") != important)
            continue;
        if (wf_dump_is(v, "type", "wait")) {
            after += wf_dump_number(v, "duration"); // unlike in a chain, there is no default
            continue;
        }
        add_default_rule(im, u, v, after);
        if (loudness_of(channel_of(v)) == 0)
            app_after = MIN(app_after, after);
    }
    replace_app(im, u, app_after);
}

static void read_user(struct wf_importer *im, json_t *v, json_t *rules)
{
    const char *id = wf_dump_text(v, "id"), *email = wf_dump_text(v, "email");
    Wf__User *u = wf_import_user(im, id, *email ? email : wf_dump_text(v, "username"), "");
    json_t *slack = wf_dump_at(v, "slack");
    const char *member =
        wf_dump_text(json_is_array(slack) ? json_array_get(slack, 0) : slack, "user_id");
    if (*wf_dump_text(v, "timezone"))
        u->time_zone = wf_import_zone(im, wf_dump_text(v, "timezone"));
    if (wf_dump_is(v, "role", "admin"))
        wf_import_detail(im, "the role admin is left out: add it if they run this cluster");
    if (wf_dump_is(v, "is_phone_number_verified", "true"))
        wf_import_to_do(im, "the API does not reveal phone numbers: add yours in Profile");
    read_notification_rules(im, u, rules);
    struct wf_imported_person p = wf_person_begin(im, u, email);
    if (*email)
        wf_person_contact(&p, WF__CHANNEL__EMAIL, email);
    if (*member)
        wf_person_contact(&p, WF__CHANNEL__SLACK, member);
    WF_DUMP_EACH (team, wf_dump_at(v, "teams")) {
        Wf__Team *t = wf_import_find(im, &wf__team__descriptor, wf_dump_string(team));
        if (t)
            wf_import_member(im, t, id, false);
    }
    wf_person_finish(&p);
}

// --- escalation chains ---------------------------------------------------------------------------

static void add_targets(struct wf_importer *im, Wf__PolicyStep *s, json_t *v)
{
    const char *schedule = wf_dump_text(v, "notify_on_call_from_schedule"),
               *team = wf_dump_text(v, "team_to_notify");
    bool rotates = wf_dump_is(v, "type", "notify_person_next_each_time");
    bool alone = s->n_users + s->n_schedules + s->n_teams == 0;
    if (!alone && (rotates || s->round_robin))
        wf_import_remark(
            im, "a round robin shares its step with other targets, so all its people are paged");
    s->round_robin = rotates && alone;
    if (*schedule && wf_import_has_room(im, s))
        wf_import_list(im, &s->schedules, &s->n_schedules,
                       wf_import_name(im, &wf__schedule__descriptor, schedule));
    if (*team && wf_import_has_room(im, s))
        wf_import_list(im, &s->teams, &s->n_teams, wf_import_name(im, &wf__team__descriptor, team));
    WF_DUMP_EACH (id,
                  wf_dump_at(v, rotates ? "persons_to_notify_next_each_time" : "persons_to_notify"))
        if (wf_import_has_room(im, s))
            wf_import_list(im, &s->users, &s->n_users, wf_import_responder(im, wf_dump_string(id)));
}

// Returns the seconds that a step waits; 0 for other steps.
static int64_t wait_of(json_t *v)
{
    int64_t seconds = wf_dump_number(v, "duration");
    return !wf_dump_is(v, "type", "wait") ? 0 : seconds > 0 ? seconds : DEFAULT_WAIT_S;
}

static bool is_paging(json_t *v)
{
    static const char *const paging[] = {"notify_persons", "notify_person_next_each_time",
                                         "notify_on_call_from_schedule", "notify_team_members",
                                         NULL};
    return g_strv_contains(paging, wf_dump_text(v, "type"));
}

// Returns the index of the first step of that type, or the number of steps.
static size_t find_step(json_t *steps, const char *type)
{
    size_t i = 0;
    while (i < json_array_size(steps) && !wf_dump_is(json_array_get(steps, i), "type", type))
        i++;
    return i;
}

struct chain {
    struct wf_importer *im;
    json_t *steps;
    Wf__Policy *policy;
    Wf__PolicyStep *last; // NULL: none yet
    int64_t waited;       // since the last notification
};

// Returns how many steps of a policy that part of the chain needs.
static size_t count_steps(const struct chain *c, size_t from, size_t until)
{
    size_t n = 0;
    for (bool waited = true; from < until; from++) {
        json_t *v = json_array_get(c->steps, from);
        n += waited && is_paging(v);
        waited = wait_of(v) > 0 || (waited && !is_paging(v));
    }
    return n;
}

// A leading wait moves to the chain's services.
static void add_wait(struct chain *c, int64_t seconds)
{
    if (seconds == 0)
        return;
    c->waited += seconds;
    if (c->last)
        c->last->wait = wf_import_seconds(c->im, "wait", c->waited, 1, DAY_S);
    else
        wf_import_set_delay(c->im, c->policy->name, c->waited);
}

// The notifications between two waits form one step.
static void add_steps(struct chain *c, size_t from, size_t until, bool only_waits)
{
    for (size_t i = from; i < until; i++) {
        json_t *v = json_array_get(c->steps, i);
        add_wait(c, wait_of(v));
        if (only_waits || !is_paging(v))
            continue;
        Wf__PolicyStep *step =
            c->last && c->waited == 0 ? c->last : wf_import_step(c->im, c->policy);
        if (!step)
            return;
        c->last = step;
        c->waited = 0;
        add_targets(c->im, step, v);
    }
}

// OnCall reaches the steps after a repeat only after the last round, whereas a policy repeats all
// its steps. So the rounds become steps, as far as they fit, and the others only take their time.
static void unroll_repeat(struct chain *c, size_t repeat, size_t end)
{
    size_t needed = count_steps(c, 0, repeat) + count_steps(c, repeat, end);
    int skipped = 0;
    for (int round = 0; round < REPEATS; round++) {
        bool fits = c->policy->n_steps + needed <= WF_STEPS_MAX;
        skipped += !fits;
        add_steps(c, 0, repeat, !fits);
    }
    add_steps(c, repeat, end, false);
    wf_import_detail(c->im, "steps follow its repeat, so each round has steps of its own");
    if (skipped > 0)
        wf_import_remark(c->im,
                         "its last %d repeats notify nobody, because a policy has at most %d "
                         "steps. The steps after the repeat keep their time",
                         skipped, WF_STEPS_MAX);
    if (find_step(c->steps, "notify_person_next_each_time") < repeat)
        wf_import_remark(c->im, "its round robin may page the same person in each repeat");
}

static void read_chain(struct wf_importer *im, json_t *chain, json_t *steps)
{
    struct chain c = {im, steps,
                      .policy =
                          wf_import_new(im, &wf__policy__descriptor, wf_dump_text(chain, "id"),
                                        wf_dump_text(chain, "name"))};
    c.policy->owner_team = wf_import_team(im, chain, "team_id");
    size_t end = find_step(steps, "resolve"); // OnCall goes no further
    size_t repeat = MIN(end, find_step(steps, "repeat_escalation"));
    for (size_t i = 0; i < json_array_size(steps); i++) {
        json_t *v = json_array_get(steps, i);
        if (i >= end || (i != repeat && !is_paging(v) && wait_of(v) == 0))
            wf_import_remark(im, "the step \"%s\" is left out%s", wf_dump_text(v, "type"),
                             i > end ? ": it follows \"resolve\"" : "");
    }
    add_steps(&c, 0, repeat, false);
    if (count_steps(&c, repeat, end) > 0) {
        unroll_repeat(&c, repeat, end);
    } else if (repeat < end && c.last) {
        c.policy->repeats = REPEATS;
        add_wait(&c, wf_import_delay(im, c.policy->name)); // it is part of every round
    }
}

// --- integrations and routes ---------------------------------------------------------------------

static struct wf_rule_action action_of(struct wf_importer *im, json_t *route)
{
    const char *chain = wf_dump_text(route, "escalation_chain_id");
    const char *policy = *chain ? wf_import_name(im, &wf__policy__descriptor, chain) : "";
    return (struct wf_rule_action){
        .policy = policy, .suppress = !*chain, .wait_s = wf_import_delay(im, policy)};
}

static void read_integration(struct wf_importer *im, json_t *v, json_t *routes)
{
    Wf__Service *s = wf_import_service(im, wf_dump_text(v, "id"), wf_dump_text(v, "name"));
    struct wf_rule_list rules = {.im = im, .service = s};
    struct wf_rule_action rest = action_of(im, wf_dump_at(v, "default_route"));
    s->team = s->owner_team = wf_import_team(im, v, "team_id");
    s->policy = rest.policy;
    s->ack_timeout = wf_import_seconds(im, "ack_timeout", WEEK_S, 1, WEEK_S);
    rest.policy = NULL;
    WF_DUMP_EACH (route, routes)
        if (!wf_dump_is(route, "is_the_last_route", "true"))
            wf_rule_list_add(&rules, wf_dump_text(route, "id"), wf_grafana_filter(im, route),
                             action_of(im, route));
    wf_rule_list_finish(&rules, rest);
    if (!wf_dump_is(v, "type", "direct_paging"))
        wf_import_to_do(im, "create an integration, and give its URL to the sender");
}

// With role-based access control, a Grafana viewer can be on call. The others stay read-only.
static void restrict_viewer(struct wf_importer *im, json_t *v)
{
    const char *id = wf_dump_text(v, "id");
    Wf__User *u = wf_import_find(im, &wf__user__descriptor, id);
    if (!u || wf_dump_is(v, "role", "admin") || wf_dump_is(v, "role", "editor") ||
        wf_dump_is(v, "role", "user") ||
        g_hash_table_contains(im->things, wf_arena_printf(im->a, "paged/%s", id)))
        return;
    struct wf_item *contacts = g_hash_table_lookup(
        wf_setup_section(im->s, &wf__user_contacts__descriptor)->named, u->name);
    u->role = WF__ROLE__VIEWER;
    im->about = wf_arena_printf(im->a, "user %s", u->name);
    if (json_array_size(wf_dump_at(v, "teams")) > 0)
        wf_import_remark(im, "a viewer is not paged with their team");
    if (contacts)
        ((Wf__UserContacts *)contacts->m)->n_methods = 0;
}

void wf_import_grafana(struct wf_importer *im)
{
    json_auto_t *rules = group_by(im, "personal_notification_rules", "user_id");
    json_auto_t *shifts = group_by(im, "on_call_shifts", "id");
    json_auto_t *steps = group_by(im, "escalation_policies", "escalation_chain_id");
    json_auto_t *routes = group_by(im, "routes", "integration_id");
    json_t *users = wf_dump_all(im, "results", "/api/v1/users/");
    wf_import_remark(im,
                     "every step uses a person's important notification rules if there are any");
    if (!wf_dump_optional(im, "results", "/api/v1/personal_notification_rules/"))
        wf_import_remark(im, "notification rules are left out. OnCall does not show them to a "
                             "service account: create the dump with an OnCall API token");
    WF_DUMP_EACH (v, wf_dump_all(im, "results", "/api/v1/teams/"))
        wf_import_new(im, &wf__team__descriptor, wf_dump_text(v, "id"), wf_dump_text(v, "name"));
    WF_DUMP_EACH (v, users)
        read_user(im, v, json_object_get(rules, wf_dump_text(v, "id")));
    WF_DUMP_EACH (v, wf_dump_all(im, "results", "/api/v1/schedules/"))
        wf_grafana_schedule(im, v, shifts);
    WF_DUMP_EACH (v, wf_dump_all(im, "results", "/api/v1/escalation_chains/"))
        read_chain(im, v, json_object_get(steps, wf_dump_text(v, "id")));
    WF_DUMP_EACH (v, wf_dump_all(im, "results", "/api/v1/integrations/"))
        read_integration(im, v, json_object_get(routes, wf_dump_text(v, "id")));
    WF_DUMP_EACH (v, users)
        restrict_viewer(im, v);
}
