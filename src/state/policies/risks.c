// SPDX-License-Identifier: Apache-2.0
#include "state/policies/risks.h"

#include <glib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/schedules.h"
#include "base/limits/reports.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/match/matcher_syntax.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/core/resources/ownership.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/queries/team_filter.h"
#include "state/core/resources/things.h"
#include "state/oncall/shifts.h"
#include "state/alerts/ledger.h"
#include "state/responders/muster.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/low_urgency.h"
#include "domain/wording/problems.h"
#include "state/forecast/outlook.h"

static const wf_unix_ms DAY = 86400000, AHEAD = 28 * 86400000LL;
enum { PEOPLE_EACH = 5 }; // the work that a page of risks allows for a schedule or policy

struct survey {
    struct wf_db *db;
    struct wf_arena *a;
    const char *where;
    struct wf_chosen seen;        // there
    GHashTable *checked;          // the users on this page of ListRisks; NULL for other surveys
    struct wf_team_filter *teams; // of ListRisks
    struct wf_outlook *outlook;   // likewise
    struct wf_forecaster *forecaster;
    Wf__Risk **risks;
    size_t n;
    bool skip_advice;
    size_t work; // people whose contacts were read, and what takes as long
};

#define SURVEY(name, db_, arena)                                                                   \
    WF_SCOPED_FORECASTER(forecaster, db_);                                                         \
    struct survey name = {.db = (db_), .a = (arena), .forecaster = &forecaster}

// Returns the risk, for its details. A write's response is stored, so it has those and the code only
// from schema 5.
static Wf__Risk *add(struct survey *s, enum wf_problem_code code, const char *user,
                     Google__Protobuf__Timestamp *at, const char *text)
{
    Wf__Risk *r = WF_NEW(s->a, Wf__Risk, wf__risk__init);

    r->kind = wf_problems[code].risk.kind;
    r->where = s->where ? s->where : "";
    r->user = user;
    r->starts_at = at;
    r->text = text;
    s->risks = wf_arena_grow(s->a, s->risks, s->n++, r);
    if (!s->outlook && wf_schema_version(s->db) < WF_SCHEMA_5)
        return WF_NEW(s->a, Wf__Risk, wf__risk__init); // its details are dropped
    r->code = wf_problems[code].code;
    return r;
}

// Counts the providers that send on these channels (bit 1 for channel 1), and names one of them.
static int count_providers(struct survey *s, int64_t channels, const char **name)
{
    sqlite3_stmt *q = wf_db_query(
        s->db, "SELECT name FROM providers WHERE ? >> channel & 1 ORDER BY name LIMIT 2", "i",
        channels);
    int n = 0;

    for (; wf_db_next(s->db, q); n++)
        *name = wf_arena_text(s->a, wf_db_text(q, 0));
    return n;
}

// How schemas 2 to 5 judge a person. The responses of their writes store it, so it must not change.
static struct wf_reachability released_reach(struct survey *s, const char *user)
{
    struct wf_reachability r = {0};
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_of(s->db, s->a, user, all);
    int64_t channels = 0;

    if (!wf_contacts_have_rule((const Wf__Contact *const *)all, n, WF__URGENCY__HIGH))
        return (struct wf_reachability){.obstacle = wf_user_responds(s->db, user)
                                                        ? WF_OBSTACLE_NO_CONTACT
                                                        : WF_OBSTACLE_NO_ROLE};
    for (size_t i = 0; i < n; i++)
        channels |= INT64_C(1) << all[i]->channel;
    int providers = count_providers(s, channels & ~wf_channels_quiet(), &r.provider);
    if (providers == 0)
        providers =
            count_providers(s, channels & ~wf_low_only_channels(s->db, s->a, user), &r.provider);
    r.level = WF_REACH_WOKEN;
    r.has_fallback = providers > 1;
    return providers > 0 ? r : (struct wf_reachability){.obstacle = WF_OBSTACLE_NO_PROVIDER};
}

enum wf_problem_code wf_obstacle_problem(enum wf_obstacle obstacle)
{
    static const enum wf_problem_code codes[] = {
        [WF_OBSTACLE_NONE] = WF_PROBLEM_CODES,
        [WF_OBSTACLE_NO_ROLE] = WF_PROBLEM_NOT_A_RESPONDER,
        [WF_OBSTACLE_NO_CONTACT] = WF_PROBLEM_NO_CONTACT_METHOD,
        [WF_OBSTACLE_NO_PROVIDER] = WF_PROBLEM_NO_PROVIDER_FOR_USER,
        [WF_OBSTACLE_FAILING] = WF_PROBLEM_PROVIDERS_FAIL_FOR_USER,
    };
    return codes[obstacle];
}

enum wf_problem_code wf_reach_problem(const struct wf_reachability *r)
{
    switch (r->level) {
    case WF_REACH_WOKEN:
        return r->has_fallback ? WF_PROBLEM_CODES : WF_PROBLEM_ONE_PROVIDER;
    case WF_REACH_QUIET:
        return WF_PROBLEM_ONLY_EMAIL;
    case WF_REACH_EMAIL_LEFT:
        return WF_PROBLEM_ONLY_EMAIL_LEFT;
    default:
        return wf_obstacle_problem(r->obstacle);
    }
}

static const char *stored_text(struct wf_arena *a, enum wf_problem_code code, const char *user,
                               const char *provider)
{
    static const char *const predicates[WF_PROBLEM_CODES] = {
        [WF_PROBLEM_NO_CONTACT_METHOD] = "has no contact for urgent pages",
        [WF_PROBLEM_NOT_A_RESPONDER] = "has left, or is no responder",
        [WF_PROBLEM_PROVIDERS_FAIL_FOR_USER] = "has only providers that fail",
        [WF_PROBLEM_ONLY_EMAIL_LEFT] = "can no longer be woken: only email is left",
        [WF_PROBLEM_ONLY_EMAIL] = "gets urgent pages only by email",
    };
    if (code == WF_PROBLEM_NO_PROVIDER_FOR_USER)
        return wf_arena_printf(a, "no provider sends to the contacts of %s", user);
    if (code == WF_PROBLEM_ONE_PROVIDER)
        return wf_arena_printf(a, "%s depends on one provider, %s", user, provider);
    return wf_arena_printf(a, "%s %s", user, predicates[code]);
}

static void add_for_user(struct survey *s, enum wf_problem_code code, const char *user,
                         Google__Protobuf__Timestamp *at, const struct wf_reachability *r)
{
    const char *provider = code == WF_PROBLEM_ONE_PROVIDER ? r->provider : r->failing_provider;

    provider = provider ? wf_arena_text(s->a, provider) : "";
    add(s, code, user, at, stored_text(s->a, code, user, provider))->provider = provider;
}

// Returns true if the user is due for a check.
static bool note_user(struct survey *s, const char *user)
{
    size_t known = s->seen.n;

    if (known < WF_PAGED_MAX)
        wf_choose(s->a, &s->seen, &user, 1, NULL);
    // Further members of a large team are reported once a page, and only if they are unreachable.
    bool first_time = s->checked && g_hash_table_add(s->checked, g_strdup(user));
    return s->seen.n > known || first_time;
}

static void of_user(struct survey *s, const char *user, Google__Protobuf__Timestamp *at)
{
    size_t known = s->seen.n;

    if (!note_user(s, user))
        return;
    s->work++;
    struct wf_reachability r = s->outlook || wf_schema_version(s->db) >= WF_SCHEMA_6
                                   ? *wf_reach_of(s->forecaster, user, WF__URGENCY__HIGH)
                                   : released_reach(s, user);
    enum wf_problem_code code = wf_reach_problem(&r);
    if (code == WF_PROBLEM_CODES || (wf_can_be_paged(&r) && s->seen.n == known))
        return;
    if (code == WF_PROBLEM_ONLY_EMAIL && !r.has_fallback)
        add_for_user(s, WF_PROBLEM_ONE_PROVIDER, user, at, &r);
    if (code != WF_PROBLEM_ONLY_EMAIL || !s->skip_advice)
        add_for_user(s, code, user, at, &r);
}

static void of_shifts(struct survey *s, Wf__Shift *const *shifts, size_t n)
{
    enum { SEEN = 1021 };
    const char *seen[SEEN] = {0}; // shifts share their names: most need no comparison

    for (size_t i = 0; i < n; i++)
        for (size_t u = 0; u < shifts[i]->n_users; u++) {
            const char *user = shifts[i]->users[u];
            if (seen[(uintptr_t)user % SEEN] != user)
                of_user(s, user, shifts[i]->starts_at);
            seen[(uintptr_t)user % SEEN] = user;
        }
}

static void of_hours(struct survey *s, const char *schedule, wf_unix_ms from, wf_unix_ms until)
{
    const struct wf_shifts_asked q = {.from = from, .until = until, .max = WF_SHIFTS_SHOWN_MAX};
    Wf__Shift **shifts;
    size_t n = wf_shifts_find(s->db, s->a, schedule, &q, &shifts);

    s->work += n / 8;
    of_shifts(s, shifts, n);
}

bool wf_schedule_only_tests(struct wf_db *db, const char *schedule)
{
    return wf_db_int(db, 0, "SELECT min(kind = ?) FROM named WHERE user = 'schedule/' || ?", "is",
                     (int64_t)WF__CONFIG_CHANGED__THING_PROVIDER, schedule);
}

// A single gap that is months away can wait. One that repeats, as after a change of summer time, cannot
// be closed with an override.
static void of_gaps(struct survey *s, const char *name, wf_unix_ms at)
{
    const struct wf_shifts_asked q = {
        .from = at, .until = s->outlook->period.until, .max = 1, .which = WF_SHIFTS_GAPS};
    struct wf_arena_mark mark = wf_arena_here(s->a);
    Wf__Shift **first;
    wf_unix_ms began = wf_shifts_find(s->db, s->a, name, &q, &first) > 0
                           ? wf_timestamp_ms(first[0]->starts_at)
                           : INT64_MAX;

    wf_arena_back(s->a, mark);
    if (began == INT64_MAX)
        return;
    struct wf_periods gaps = wf_periods_of(s->a, wf_outlook_gaps(s->outlook, name));
    if (gaps.n > 1 || (gaps.n == 1 && gaps.first.from < at + AHEAD))
        add(s, WF_PROBLEM_GAP, "",
            wf_arena_time(s->a, gaps.first.from > at ? gaps.first.from : MIN(began, at)),
            "nobody is on call")
            ->recurrence = gaps.recurrence;
}

static void of_schedule(struct survey *s, const char *name, wf_unix_ms at)
{
    wf_unix_ms ends =
        wf_db_int(s->db, 0, "SELECT ends_at FROM plans WHERE schedule = ?", "s", name);

    if (wf_schedule_only_tests(s->db, name))
        return;
    of_gaps(s, name, at);
    if (ends < at + WF_SHIFTS_DAYS_LOW * DAY)
        add(s, WF_PROBLEM_SHIFTS_END, "", wf_arena_time(s->a, ends), "no later shifts are known");
    of_hours(s, name, at, at + AHEAD);
}

// Of its schedules only who is on call at that time counts. They have their own weeks ahead.
// An earlier page has reported the steps before `first`. Returns the step for the next page, or 0.
static size_t of_policy(struct survey *s, const Wf__Policy *p, size_t first, wf_unix_ms at)
{
    if (p && p->n_steps == 0)
        add(s, WF_PROBLEM_NO_STEPS, "", NULL, "the policy has no steps, and pages nobody");
    for (size_t i = 0; p && i < p->n_steps; i++) {
        if (s->outlook && i > first && s->n >= WF_RISKS_PAGE_MAX)
            return i;
        struct wf_chosen c = {0};
        wf_step_people(s->db, s->a, p->steps[i], at, &c);
        s->work += 1 + c.n / 8;
        if (c.n == 0 && i >= first &&
            (!s->outlook || p->steps[i]->n_schedules == 0 ||
             wf_value_at(wf_outlook_needed(s->outlook, p->name), at, &(wf_unix_ms){0}))) {
            Wf__Risk *r = add(s, WF_PROBLEM_EMPTY_STEP, "", NULL,
                              wf_arena_printf(s->a, "step %zu: %s", i + 1, c.lacks));
            r->step = (uint32_t)i + 1;
            r->cause = c.lacks;
        }
        for (size_t k = 0; k < c.n; k++)
            if (i < first)
                note_user(s, c.user[k]);
            else
                of_user(s, c.user[k], NULL);
    }
    return 0;
}

// Looks at who has a contact on a channel that has no provider to spare.
static void of_providers(struct survey *s)
{
    sqlite3_stmt *q =
        wf_db_query(s->db,
                    "SELECT DISTINCT user FROM contacts WHERE code = 0 AND channel NOT IN"
                    " (SELECT channel FROM providers GROUP BY channel HAVING count(*) > 1)"
                    " ORDER BY user LIMIT ?",
                    "i", (int64_t)WF_PAGED_MAX);

    while (wf_db_next(s->db, q))
        of_user(s, wf_arena_text(s->a, wf_db_text(q, 0)), NULL);
}

size_t wf_risks_of_user(struct wf_forecaster *f, struct wf_arena *a, const char *user,
                        Wf__Risk ***out)
{
    struct survey s = {.db = f->db, .a = a, .forecaster = f};

    of_user(&s, user, NULL);
    *out = s.risks;
    return s.n;
}

bool wf_user_unreachable(struct wf_forecaster *f, struct wf_arena *a, const char *user)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    Wf__Risk **risks;
    bool unreachable =
        wf_risks_of_user(f, a, user, &risks) > 0 && risks[0]->kind == WF__RISK_KIND__UNREACHABLE;

    wf_arena_back(a, mark);
    return unreachable;
}

size_t wf_risks_of_shifts(struct wf_db *db, struct wf_arena *a, Wf__Shift *const *shifts, size_t n,
                          Wf__Risk ***out)
{
    SURVEY(s, db, a);

    of_shifts(&s, shifts, n);
    *out = s.risks;
    return s.n;
}

size_t wf_risks_of_override(struct wf_op *op, const Wf__Override *o, Wf__Risk ***out)
{
    SURVEY(s, &op->s->db, op->arena);
    wf_unix_ms from = wf_timestamp_ms(o->starts_at);

    of_hours(&s, o->schedule, from > op->time ? from : op->time, wf_timestamp_ms(o->ends_at));
    *out = s.risks;
    return s.n;
}

void wf_risks_answer(struct wf_op *op)
{
    ProtobufCMessage *answer = (ProtobufCMessage *)(uintptr_t)op->response;
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(answer->descriptor, "risks");

    if (!f)
        return;
    SURVEY(s, &op->s->db, op->arena);
    const Wf__Schedule *schedule = (const void *)wf_field_message(answer, "schedule");
    const Wf__Policy *policy = (const void *)wf_field_message(answer, "policy");
    const Wf__Contact *contact = (const void *)wf_field_message(answer, "contact");
    if (schedule)
        of_hours(&s, schedule->name, op->time, op->time + AHEAD);
    else if (policy)
        of_policy(&s, policy, 0, op->time);
    else if (contact)
        of_user(&s, contact->user, NULL);
    else if (op->cmd->request_case == WF__COMMAND__REQUEST_UPDATE_PROVIDER ||
             op->cmd->request_case == WF__COMMAND__REQUEST_DELETE_PROVIDER)
        of_providers(&s);
    else
        return; // its rule has done it
    *(Wf__Risk ***)((char *)answer + f->offset) = s.risks;
    *(size_t *)((char *)answer + f->quantifier_offset) = s.n;
}

void wf_risks_alarm(struct wf_op *op, const char *schedule, wf_unix_ms ends, const char *sentence)
{
    struct wf_db *db = &op->s->db;
    const Wf__Schedule *s = (void *)wf_thing_find(db, op->arena, &wf_kind_schedule, schedule);
    struct wf_muster_call call = {
        .by = &wf_the_pager,
        .whose = "Schedules",
        .summary = sentence,
        .kind = WF__ALERT_KIND__SELF_MONITORING,
        .facts = WF_FACTS(.id = schedule, .ends_at = wf_arena_time(op->arena, ends))};

    if (!s)
        return;
    const char *owner = wf_owner_person(db, op->arena, &s->base);
    call.low = wf_contacts_reach(db, op->arena, owner, WF__URGENCY__LOW);
    if (call.low || wf_contacts_reach(db, op->arena, owner, WF__URGENCY__HIGH))
        wf_muster_call(op, &call, &WF_ONE_CHOSEN(owner, WF_PAGE_REASON(op->arena, SCHEDULE_OWNER)));
}

// Returns the first name of that kind behind another one, or NULL.
static const char *next_thing(struct survey *s, bool policy, const char *after)
{
    int64_t kind = policy ? WF__CONFIG_CHANGED__THING_POLICY : WF__CONFIG_CHANGED__THING_SCHEDULE;

    return wf_rows_text(
        s->db, s->a,
        wf_db_query(s->db, "SELECT name FROM things WHERE kind = ? AND name > ? ORDER BY name",
                    "is", kind, after));
}

static void of_matchers(struct survey *s, const char *const *matchers, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const char *warning = wf_matcher_warning(s->a, matchers[i]);
        if (warning)
            add(s, WF_PROBLEM_MATCHER, "", NULL, wf_arena_cut(s->a, warning, WF_SUMMARY_MAX));
    }
}

// Checks the routes, the silences that have not ended, and the status page, after the token
// "matchers/KIND/NAME" or from the start. Returns the next token, or "".
static const char *of_rules(struct survey *s, const char *token, wf_unix_ms at)
{
    enum { RULES_STEP = 200, RISKS_STEP = 100 };
    static const struct {
        int64_t kind;
        const char *word;
        const ProtobufCMessageDescriptor *type;
    } kinds[] = {{WF__CONFIG_CHANGED__THING_ROUTE, "route", &wf__route__descriptor},
                 {WF__CONFIG_CHANGED__THING_SILENCE, "silence", &wf__silence__descriptor},
                 {WF__CONFIG_CHANGED__THING_SITE, "site", &wf__site__descriptor}};
    const char *after = *token ? strrchr(token, '/') + 1 : "";
    size_t k = strstr(token, "/site/") ? 2 : strstr(token, "/silence/") ? 1 : 0;

    for (int read = 0; k < sizeof kinds / sizeof *kinds; read++) {
        if (read == RULES_STEP || (read > 0 && s->n >= RISKS_STEP))
            return wf_arena_printf(s->a, "matchers/%s/%s", kinds[k].word, after);
        const void *rule = wf_rows_doc(
            s->db, s->a, kinds[k].type,
            wf_db_query(s->db, "SELECT doc FROM things WHERE kind = ? AND name > ? ORDER BY name",
                        "is", kinds[k].kind, after));
        const Wf__Route *route = rule;
        const Wf__Silence *silence = rule;
        const Wf__Site *site = rule;
        after = rule ? wf_field_text(rule, "name") : "";
        s->where = wf_arena_printf(s->a, "%s %s", kinds[k].word, after);
        if (!rule)
            k++;
        else if (!wf_team_filter_passes(s->teams, rule))
            continue;
        else if (kinds[k].type == &wf__route__descriptor)
            of_matchers(s, route->matchers, route->n_matchers);
        else if (kinds[k].type == &wf__site__descriptor)
            of_matchers(s, site->auto_post, site->n_auto_post);
        else if (!silence->ends_at || wf_timestamp_ms(silence->ends_at) > at)
            of_matchers(s, silence->matchers, silence->n_matchers);
    }
    return "";
}

static const char *schedule_paging(struct survey *s, const char *user, wf_unix_ms at)
{
    const struct wf_shifts_asked q = {at, at + AHEAD, 1, WF_SHIFTS_WITH, user};
    const char **schedules;
    Wf__Shift **shifts;

    for (size_t i = 0, n = wf_schedules_of_user(s->db, s->a, user, at, &schedules); i < n; i++) {
        struct wf_arena_mark mark = wf_arena_here(s->a);
        bool on_call = wf_shifts_find(s->db, s->a, schedules[i], &q, &shifts) > 0;
        wf_arena_back(s->a, mark);
        if (on_call && !wf_schedule_only_tests(s->db, schedules[i]))
            return wf_arena_printf(s->a, "schedule %s", schedules[i]);
    }
    return NULL;
}

static bool has_name(const char *const *names, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(names[i], name) == 0)
            return true;
    return false;
}

// Finds a policy that pages the user through the team, or directly if team is NULL.
static const char *policy_paging(struct survey *s, const char *user, const Wf__Team *team)
{
    bool member = team && (has_name(team->members, team->n_members, user) ||
                           has_name(team->synced_members, team->n_synced_members, user));
    bool manager = team && strcmp(team->manager, user) == 0;
    const char *found = NULL;
    sqlite3_stmt *q = wf_db_query(s->db,
                                  "SELECT t.doc FROM named n CROSS JOIN things t ON t.kind = n.kind"
                                  " AND t.name = n.thing WHERE n.kind = ? AND n.user = ?",
                                  "is", (int64_t)WF__CONFIG_CHANGED__THING_POLICY,
                                  team ? wf_arena_printf(s->a, "team/%s", team->name) : user);

    while (!found && wf_db_next(s->db, q)) {
        const Wf__Policy *p = wf_row_doc(s->db, s->a, &wf__policy__descriptor, q);
        for (size_t i = 0; p && i < p->n_steps; i++) {
            const Wf__PolicyStep *step = p->steps[i];
            if (has_name(step->users, step->n_users, user) ||
                (member && has_name(step->teams, step->n_teams, team->name)) ||
                (manager && has_name(step->managers_of, step->n_managers_of, team->name)))
                found = wf_arena_printf(s->a, "policy %s", p->name);
        }
    }
    wf_db_done(q);
    return found;
}

// Returns a schedule or policy that pages the user, such as "policy web", or NULL.
static const char *duty_of(struct survey *s, const char *user, wf_unix_ms at)
{
    const char *found = schedule_paging(s, user, at);

    if (found || (found = policy_paging(s, user, NULL)))
        return found;
    sqlite3_stmt *q = wf_db_query(s->db, "SELECT thing FROM named WHERE kind = ? AND user = ?",
                                  "is", (int64_t)WF__CONFIG_CHANGED__THING_TEAM, user);
    while (!found && wf_db_next(s->db, q))
        found = policy_paging(s, user,
                              (void *)wf_thing_find(s->db, s->a, &wf_kind_team, wf_db_text(q, 0)));
    wf_db_done(q);
    return found;
}

static int of_named_users(struct survey *s, const Wf__ListRisksRequest *q, struct wf_err *err)
{
    if (q->n_users > WF_RISKS_PAGE_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_MANY,
                              "users has %zu names: check at most %d at once", q->n_users,
                              WF_RISKS_PAGE_MAX);
    for (size_t i = 0; i < q->n_users; i++) {
        struct wf_arena_mark mark = wf_arena_here(s->a);
        if (!wf_team_filter_passes_user(s->teams, q->users[i]) ||
            wf_can_be_paged(wf_reach_of(s->forecaster, q->users[i], WF__URGENCY__HIGH)))
            continue;
        g_autofree char *duty = g_strdup(duty_of(s, q->users[i], wf_timestamp_ms(q->at)));
        wf_arena_back(s->a, mark);
        if (!duty)
            continue;
        s->where = wf_arena_text(s->a, duty);
        s->seen.n = 0;
        of_user(s, wf_arena_text(s->a, q->users[i]), NULL);
    }
    return WF_OK;
}

// step and the result are those of of_policy().
static size_t of_resource(struct survey *s, bool policy, const char *name, size_t step,
                          wf_unix_ms at)
{
    enum { SHIFTS_PER_PERSON = 32 }; // take as long to check
    size_t first = s->n, work = s->outlook->work;

    s->seen.n = 0;
    if (policy)
        step = of_policy(s, (void *)wf_thing_find(s->db, s->a, &wf_kind_policy, name), step, at);
    else
        of_schedule(s, name, at);
    if (s->n > first && (policy ? wf_policy_is_trial : wf_schedule_is_trial)(s->outlook, name))
        for (size_t i = first; i < s->n; i++)
            s->risks[i]->not_live = true;
    s->work += (s->outlook->work - work) / SHIFTS_PER_PERSON;
    return step;
}

// The token of a page that ends within a policy. A server of 0.5.0 reads it as "policy/AFTER", and
// repeats the policy.
static const char *step_token(struct survey *s, const char *after, const char *name, size_t step)
{
    return wf_arena_printf(s->a, "policy:%zu:%s/%s", step, name, after);
}

// Returns the step at which the token resumes this policy, or 0.
static size_t resumed_step(struct survey *s, const char *token, const char *after, const char *name)
{
    const char *colon = strchr(token, ':');
    size_t step = colon ? g_ascii_strtoull(colon + 1, NULL, 10) : 0;

    return step > 0 && strcmp(token, step_token(s, after, name, step)) == 0 ? step : 0;
}

// A page's token is the last thing that it has looked at: "schedule/ops", or a step_token().
int wf_query_risks(struct wf_state_reader *r, const Wf__ListRisksRequest *q, ProtobufCMessage **out,
                   struct wf_err *err)
{
    Wf__ListRisksResponse *answer =
        WF_NEW(&r->arena, Wf__ListRisksResponse, wf__list_risks_response__init);
    g_autoptr(GHashTable) checked = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    WF_SCOPED_TEAM_FILTER(teams);
    WF_SCOPED_OUTLOOK(outlook);
    struct survey s = {.db = r->db,
                       .a = &r->arena,
                       .checked = checked,
                       .teams = &teams,
                       .outlook = &outlook,
                       .forecaster = &outlook.forecaster,
                       .skip_advice = q->skip_advice};
    const char *slash = strchr(q->page_token, '/'), *name = slash ? slash + 1 : "";
    bool policy = q->page_token[0] == 'p', rules = q->page_token[0] == 'm';
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, slash ? "" : q->page_token, err);
    size_t size = q->page_size ? MIN(q->page_size, WF_RISKS_PAGE_MAX) : WF_RISKS_STEP;
    size_t budget = PEOPLE_EACH * MAX(size, WF_RISKS_STEP);

    wf_outlook_open(&outlook, r->db, wf_timestamp_ms(q->at), WF_SHIFTS_DAYS);
    if (rc == WF_OK)
        rc = wf_team_filter_begin(&teams, r, &q->base, err);
    if (rc == WF_OK && q->n_users > 0)
        rc = of_named_users(&s, q, err);
    bool all = rc == WF_OK && q->n_users == 0;
    for (size_t i = 0;
         all && !rules && i < size && s.work < budget && !wf_team_filter_exhausted(&teams);) {
        const char *after = name;
        if (!(name = next_thing(&s, policy, after)) && !policy) {
            policy = true;
            after = "";
            name = next_thing(&s, policy, after);
        }
        const char *kind = policy ? "policy" : "schedule";
        answer->next_page_token = name ? wf_arena_printf(s.a, "%s/%s", kind, name) : "";
        if (!name)
            break;
        if (!wf_team_filter_passes_name(&teams, policy ? &wf_kind_policy : &wf_kind_schedule, name))
            continue;
        i++;
        s.where = wf_arena_printf(s.a, "%s %s", kind, name);
        size_t step = policy ? resumed_step(&s, q->page_token, after, name) : 0;
        if ((step = of_resource(&s, policy, name, step, wf_timestamp_ms(q->at))) > 0) {
            answer->next_page_token = step_token(&s, after, name, step);
            break;
        }
    }
    if (all && (rules || !name))
        answer->next_page_token = of_rules(&s, rules ? q->page_token : "", wf_timestamp_ms(q->at));
    answer->risks = s.risks;
    answer->n_risks = s.n;
    *out = &answer->base;
    return rc;
}
