// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of the path from an alert to a person. They use the public list queries.
#include <glib.h>
#include <string.h>

#include "api/doctor/diagnosis.h"
#include "api/services/teams_app/checks.h"
#include "base/limits/schedules.h"
#include "cluster/port/settings.h"
#include "domain/pager/finding_groups.h"
#include "domain/pager/silenced_text.h"
#include "domain/pager/time/dates.h"
#include "proto/time.h"
#include "state/policies/conflicts.h"
#include "state/maintenance/maintenance_status.h"
#include "query/wording/descriptions.h"
#include "state/members/problem_alerts.h"
#include "query/forecast/pageable.h"
#include "state/services/runbook.h"
#include "state/probes/silenced.h"
#include "query/reports/go_live.h"
#include "watchfire/v1/provider.pb-c.h"
#include "watchfire/v1/schedule.pb-c.h"
#include "watchfire/v1/service.pb-c.h"
#include "watchfire/v1/silence.pb-c.h"

// Returns the response, which is valid until the next query, or NULL with *err filled.
static const void *query(struct wf_diagnosis *d, const ProtobufCMessage *request,
                         struct wf_err *err)
{
    ProtobufCMessage *response;
    if (wf_state_query(d->reader, request, &response, err) != WF_OK)
        return NULL;
    wf_state_describe(d->reader, NULL, response, (struct wf_time_zone){0});
    return response;
}

struct provider_health {
    Wf__MessageFacts failure; // other_id says what fails; NULL: nothing
    bool down;                // not only from some regions
    bool untested;
    const char *failing_nodes; // if the check passes on others
    bool refused;              // the check was, as for a wrong secret
    Wf__DoctorFinding *finding;
};

static struct provider_health health_of(struct wf_diagnosis *d, const Wf__ListProvidersResponse *r,
                                        const Wf__Provider *p)
{
    const char *name = p->name;
    const Wf__Sounding *failed = NULL;
    const char *regions = NULL, *nodes = NULL; // from which it fails
    bool passed = false, has_node = p->n_nodes == 0 || p->unprobed;
    for (size_t i = 0; i < r->n_soundings; i++) {
        const Wf__Sounding *s = r->soundings[i];
        if (strcmp(s->provider, name) != 0)
            continue;
        has_node = true;
        passed |= s->state == WF__SOUNDING_STATE__GOOD;
        if (s->state != WF__SOUNDING_STATE__FAILING && s->state != WF__SOUNDING_STATE__REFUSED)
            continue;
        if (!failed || strcmp(failed->region, s->region) != 0) // they are sorted by region
            regions = regions ? WF_DOCTOR_TEXT(d, "%s, %s", regions, s->region) : s->region;
        nodes = nodes ? WF_DOCTOR_TEXT(d, "%s, %s", nodes, s->node) : s->node;
        failed = s;
    }
    bool refused = failed && failed->state == WF__SOUNDING_STATE__REFUSED;
    for (size_t i = 0; i < r->n_conditions; i++)
        if (r->conditions[i]->failing && strcmp(r->conditions[i]->provider, name) == 0)
            return (struct provider_health){
                {.other_id = "message", .detail = r->conditions[i]->failure},
                .down = true,
                .refused = refused};
    if (!has_node)
        return (struct provider_health){{.other_id = "servers"}, .down = true};
    if (!failed)
        return (struct provider_health){.untested = !passed};
    return (struct provider_health){
        {.other_id = "check", .text = regions, .detail = failed->failure},
        .down = !passed,
        .refused = refused,
        .failing_nodes = passed ? nodes : NULL};
}

static const char *provider_fix(struct wf_diagnosis *d, const char *name,
                                const struct provider_health *health)
{
    if (health->failing_nodes)
        return WF_DOCTOR_TEXT(
            d,
            "other servers reach the provider, so check the firewall, proxy and DNS of %s, "
            "the trusted CAs, and any list of allowed addresses at the provider",
            health->failing_nodes);
    if (!health->refused)
        return WF_DOCTOR_TEXT(
            d,
            "correct what the error names, at the provider or in the settings that `watchfire "
            "provider show %s` lists, and send a test; see docs/runbooks/undeliverable.md",
            name);
    return WF_DOCTOR_TEXT(
        d,
        "check its settings with `watchfire provider show %s`, and replace a revoked secret with "
        "`watchfire provider secret %s`; see docs/runbooks/undeliverable.md",
        name, name);
}

static void add_failing(struct wf_diagnosis *d, const char *name, struct provider_health *health,
                        bool critical)
{
    Wf__DoctorFinding *f =
        wf_doctor_report(d, WF_PROBLEM_PROVIDER_FAILING, WF_DOCTOR_TEXT(d, "provider %s", name),
                         &health->failure, provider_fix(d, name, health));
    f->cause = wf_doctor_cause(d, WF_PROBLEM_PROVIDER_FAILING, name);
    if (health->failing_nodes)
        f->description = WF_DOCTOR_TEXT(d, "%s. It passes from other servers", f->description);
    health->finding = wf_doctor_critical_if(critical, f);
}

static const struct wf_problem_alert *alert_for(struct wf_diagnosis *d, const char *cause)
{
    return wf_doctor_alert(d, WF_DOCTOR_TEXT(d, WF_PROBLEM_KEY "%s", cause));
}

// Gives one cause to the providers that fail from the same servers as health[0], and clears their
// failing_nodes. An open alert keeps its key while providers fail and recover one after another. Several
// further providers get an alert of their own, because the open one may be about an earlier fault.
static void share_cause(struct wf_diagnosis *d, struct provider_health *health, size_t n)
{
    const char *nodes = health->failing_nodes, *open = NULL;
    Wf__DoctorFinding **group = NULL;
    size_t count = 0;
    for (struct provider_health *h = health; h < health + n; h++) {
        if (g_strcmp0(h->failing_nodes, nodes) != 0)
            continue;
        h->failing_nodes = NULL;
        const struct wf_problem_alert *own = alert_for(d, h->finding->cause);
        if (!own)
            group = wf_arena_grow(&d->arena, group, count++, h->finding);
        else if (!own->accepted_until)
            open = h->finding->cause;
    }
    g_autoptr(GString) shared = g_string_new(NULL);
    g_string_printf(shared, "providers-failing-from/%.400s", nodes);
    g_string_replace(shared, ", ", "+", 0);
    if (alert_for(d, shared->str) || count > 1)
        open = wf_arena_text(&d->arena, shared->str);
    for (size_t i = 0; open && i < count; i++)
        group[i]->cause = open;
    if (count > 1)
        group[0]->description =
            WF_DOCTOR_TEXT(d, "%s. %zu more %s only from %s", group[0]->description, count - 1,
                           count == 2 ? "provider fails" : "providers fail", nodes);
}

static void check_buttons(struct wf_diagnosis *d, const Wf__ListProvidersResponse *r,
                          const Wf__Provider *p)
{
    const char *nodes = NULL, *failure = NULL;
    for (size_t i = 0; i < r->n_soundings; i++) {
        const Wf__Sounding *s = r->soundings[i];
        if (s->state != WF__SOUNDING_STATE__GOOD || !*s->failure ||
            strcmp(s->provider, p->name) != 0)
            continue;
        nodes = nodes ? WF_DOCTOR_TEXT(d, "%s, %s", nodes, s->node) : s->node;
        failure = s->failure;
    }
    if (!failure)
        return;
    const char *fix =
        p->vendor == WF__VENDOR__GAMMU
            ? "stop other programs that use the modem, and try `gammu getallsms` on that server"
        : p->channel == WF__CHANNEL__SLACK
            ? WF_DOCTOR_TEXT(d,
                             "enable Socket Mode in the Slack app, set its app-level token with "
                             "`watchfire provider secret %s`, and allow WebSocket connections "
                             "to *.slack.com",
                             p->name)
            : WF_DOCTOR_TEXT(d,
                             "use a bot that has no webhook and serves nothing else, "
                             "or run `watchfire provider update %s --one-way`",
                             p->name);
    wf_doctor_report(d, WF_PROBLEM_BUTTONS_FAILING, WF_DOCTOR_TEXT(d, "provider %s", p->name),
                     WF_FACTS(.detail = failure, .text = nodes), fix);
}

static void check_compliance(struct wf_diagnosis *d, const Wf__ListProvidersResponse *r)
{
    for (size_t i = 0; i < r->n_conditions; i++)
        if (r->conditions[i]->no_compliance_profile)
            wf_doctor_report(d, WF_PROBLEM_NO_COMPLIANCE_PROFILE,
                             WF_DOCTOR_TEXT(d, "provider %s", r->conditions[i]->provider), NULL,
                             "submit a primary compliance profile in Twilio's Trust Hub");
}

static void check_slack_apps(struct wf_diagnosis *d, const Wf__ListProvidersResponse *r)
{
    for (size_t i = 0; i < r->n_conditions; i++)
        if (r->conditions[i]->cannot_match_members)
            wf_doctor_report(d, WF_PROBLEM_SLACK_APP_OUTDATED,
                             WF_DOCTOR_TEXT(d, "provider %s", r->conditions[i]->provider), NULL,
                             wf_problems[WF_PROBLEM_SLACK_APP_OUTDATED].step);
}

static void check_secret_expiry(struct wf_diagnosis *d, const Wf__Provider *p)
{
    enum { WARNING_DAYS = 14 };
    int64_t day, today = d->now / WF_DAY_MS;
    if (!wf_date_parse(p->secret_expires_on, &day) || day - today > WARNING_DAYS)
        return;
    wf_doctor_report(d, WF_PROBLEM_PROVIDER_SECRET_EXPIRING,
                     WF_DOCTOR_TEXT(d, "provider %s", p->name),
                     WF_FACTS(.text = p->secret_expires_on, .number = day < today),
                     WF_DOCTOR_TEXT(d,
                                    "create a new secret, store it with `watchfire provider secret "
                                    "%s`, and enter its date with `watchfire provider update %s "
                                    "--secret-expires-on DATE`",
                                    p->name, p->name));
}

static void check_teams_bot(struct wf_diagnosis *d, const Wf__Provider *p,
                            const Wf__ProviderCondition *condition)
{
    if (p->channel != WF__CHANNEL__TEAMS_BOT)
        return;
    const Wf__SetupCheck *missing =
        wf_teams_missing_step(&d->arena, p, condition, wf_settings_now()->public_url);
    if (missing)
        wf_doctor_report(d, WF_PROBLEM_TEAMS_BOT_INCOMPLETE,
                         WF_DOCTOR_TEXT(d, "provider %s", p->name),
                         WF_FACTS(.text = missing->summary),
                         WF_DOCTOR_TEXT(d, "run `watchfire provider setup %s`", p->name));
}

int wf_doctor_check_providers(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    Wf__ListProvidersRequest request = WF__LIST_PROVIDERS_REQUEST__INIT;
    request.page_size = WF_PAGE_SIZE_MAX;
    request.page_token = *token;
    const Wf__ListProvidersResponse *r = query(d, &request.base, err);
    if (!r)
        return (int)err->code;
    struct provider_health *health = wf_arena_calloc(&d->arena, r->n_providers + 1, sizeof *health);
    uint64_t working = 0; // one bit for each channel
    bool any = **token || *r->next_page_token;
    for (size_t i = 0; i < r->n_providers; i++) {
        if (r->providers[i]->disabled)
            continue;
        any = true;
        health[i] = health_of(d, r, r->providers[i]);
        working |= (uint64_t)!health[i].down << r->providers[i]->channel;
    }
    for (size_t i = 0; i < r->n_providers; i++) {
        const Wf__Provider *p = r->providers[i];
        if (health[i].untested)
            wf_doctor_skip(d, WF__DOCTOR_CHECK__PROVIDERS,
                           WF_DOCTOR_TEXT(d, "provider %s", p->name),
                           "no health check has a result; send a test with `watchfire contact "
                           "test CONTACT`");
        if (health[i].failure.other_id)
            add_failing(d, p->name, &health[i], !(working >> p->channel & 1));
        check_buttons(d, r, p);
        if (p->disabled)
            continue;
        check_secret_expiry(d, p);
        check_teams_bot(d, p, r->conditions[i]);
    }
    for (size_t i = 0; i < r->n_providers; i++)
        if (health[i].failing_nodes)
            share_cause(d, &health[i], r->n_providers - i);
    check_compliance(d, r);
    check_slack_apps(d, r);
    d->no_provider = !any;
    if (!any) {
        Wf__DoctorFinding *f = wf_doctor_add(
            d, WF_PROBLEM_NO_PROVIDER, "", "no provider is enabled, so no page can be sent",
            r->n_providers ? "run `watchfire provider enable NAME`"
                           : "run `watchfire provider create NAME CHANNEL`");
        f->cause = WF_CAUSE_NO_PROVIDER;
        if (!wf_state_has_worked(d->reader, WF_SUBJECT_OPERATORS))
            f->alerting = WF__DOCTOR_ALERTING__ADVICE;
    }
    *token = r->next_page_token;
    return WF_OK;
}

// Warns of a period without pages if it overlaps the next 24 hours. Either time may be absent.
static void check_suppression(struct wf_diagnosis *d, const Google__Protobuf__Timestamp *start,
                              const Google__Protobuf__Timestamp *end, enum wf_problem_code code,
                              bool critical, const char *subject, const Wf__MessageFacts *values,
                              const char *fix)
{
    wf_unix_ms from = start ? wf_timestamp_ms(start) : 0;
    if (from > d->now + WF_DOCTOR_HORIZON_MS || (end && wf_timestamp_ms(end) <= d->now))
        return;
    Wf__DoctorFinding *f =
        wf_doctor_critical_if(critical, wf_doctor_report(d, code, subject, values, fix));
    if (from > d->now)
        f->starts_at = wf_arena_time(&d->arena, from);
}

static void check_service(struct wf_diagnosis *d, const Wf__Service *s)
{
    const char *subject = WF_DOCTOR_TEXT(d, "service %s", s->name);
    bool unreleased = s->stage == WF__STAGE__PROTOTYPE || s->stage == WF__STAGE__DEVELOPMENT;
    if (s->stage == WF__STAGE__DEACTIVATED || s->stage == WF__STAGE__SUNSET)
        return;
    enum wf_routed_alerts routed =
        *s->policy ? WF_ROUTED_NONE : wf_state_routed_alerts(d->reader, s, d->now);
    if (!*s->policy && routed != WF_ROUTED_ALL)
        wf_doctor_critical_if(
            !unreleased && routed == WF_ROUTED_NONE,
            wf_doctor_report(
                d, WF_PROBLEM_NO_POLICY, subject, WF_FACTS(.number = routed == WF_ROUTED_SOME),
                WF_DOCTOR_TEXT(d, "run `watchfire service update %s --policy POLICY`", s->name)));
    if (s->shadow)
        wf_doctor_report(d, WF_PROBLEM_SHADOW_MODE, subject, NULL,
                         WF_DOCTOR_TEXT(d, "run `watchfire service live %s`", s->name));
    const char *live = s->shadow ? wf_state_live_source(d->reader, s) : NULL;
    if (live)
        wf_doctor_report(d, WF_PROBLEM_ROUTED_TO_SHADOW, WF_DOCTOR_TEXT(d, "service %s", live),
                         WF_FACTS(.id = s->name),
                         WF_DOCTOR_TEXT(d, "run `watchfire service live %s`", s->name));
    const Wf__MaintenanceWindow *w = wf_state_unusual_maintenance(d->reader, s, d->now);
    if (w)
        check_suppression(
            d, w->starts_at, w->ends_at, WF_PROBLEM_IN_MAINTENANCE, false, subject, NULL,
            w->running || !*w->maintenance
                ? WF_DOCTOR_TEXT(d, "if that is not intended, run `watchfire service resume %s`",
                                 s->name)
                : WF_DOCTOR_TEXT(d,
                                 "if that is not intended, run `watchfire maintenance cancel %s`",
                                 w->maintenance));
}

static int check_runbook(struct wf_diagnosis *d, const Wf__Service *s, struct wf_err *err)
{
    bool has = s->stage != WF__STAGE__PRODUCTION || *s->runbook_url;
    int rc = has ? WF_OK : wf_state_has_runbook(d->reader, s->name, &has, err);
    if (rc == WF_OK && !has)
        wf_doctor_report(d, WF_PROBLEM_NO_RUNBOOK, WF_DOCTOR_TEXT(d, "service %s", s->name), NULL,
                         NULL);
    return rc;
}

int wf_doctor_check_services(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    Wf__ListServicesRequest request = WF__LIST_SERVICES_REQUEST__INIT;
    request.page_size = WF_PAGE_SIZE_MAX;
    request.page_token = *token;
    const Wf__ListServicesResponse *r = query(d, &request.base, err);
    if (!r)
        return (int)err->code;
    if (r->n_services == 0 && !**token)
        wf_doctor_add(d, WF_PROBLEM_NO_SERVICE, "", "there is no service to receive alerts", NULL);
    int rc = WF_OK;
    for (size_t i = 0; i < r->n_services && rc == WF_OK; i++) {
        check_service(d, r->services[i]);
        rc = check_runbook(d, r->services[i], err);
    }
    *token = r->next_page_token;
    return rc;
}

static int check_silenced_monitors(struct wf_diagnosis *d, const Wf__Silence *s, int64_t *work,
                                   struct wf_err *err)
{
    Wf__SilencedMonitors *found;
    int rc = wf_state_silenced(d->reader, s, &found, work, err);
    if (rc != WF_OK || !found)
        return rc;
    const char *monitors =
        wf_silenced_list(&d->arena, found->monitors, found->n_monitors, found->total);
    Wf__DoctorFinding *f = wf_doctor_report(
        d, WF_PROBLEM_MONITORS_SILENCED, WF_DOCTOR_TEXT(d, "silence %s", s->name),
        WF_FACTS(.text = monitors, .number = found->incomplete),
        WF_DOCTOR_TEXT(
            d,
            "if that is not intended, label them, as in `watchfire heartbeat update NAME "
            "--label env=prod`, or narrow the silence with `watchfire silence update %s "
            "--match MATCHER`",
            s->name));
    if (wf_timestamp_ms(s->starts_at) > d->now)
        f->starts_at = wf_arena_time(&d->arena, wf_timestamp_ms(s->starts_at));
    return WF_OK;
}

static int check_silenced_services(struct wf_diagnosis *d, const Wf__Silence *s, int64_t *work,
                                   struct wf_err *err)
{
    struct wf_silenced_services found;
    int rc = wf_state_silenced_services(d->reader, s, &found, work, err);
    if (rc != WF_OK || found.n == 0)
        return rc;
    const char *all =
        s->condition && s->condition->skipped ? "all unrestricted services" : "all services";
    check_suppression(
        d, s->starts_at, s->ends_at, WF_PROBLEM_SERVICE_SILENCED, found.any_name,
        WF_DOCTOR_TEXT(d, "silence %s", s->name),
        WF_FACTS(.id = found.any_name ? NULL : found.first,
                 .text = found.any_name ? all
                         : found.n > 1  ? " and other services"
                                        : NULL,
                 .number = s->n_matchers > 0, .other_number = s->n_hours || *s->monthly),
        WF_DOCTOR_TEXT(d, "if that is not intended, run `watchfire silence delete %s`", s->name));
    return WF_OK;
}

int wf_doctor_check_silences(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    Wf__ListSilencesRequest request = WF__LIST_SILENCES_REQUEST__INIT;
    request.page_size = WF_PAGE_SIZE_MAX;
    request.page_token = *token;
    const Wf__ListSilencesResponse *r = query(d, &request.base, err);
    if (!r)
        return (int)err->code;
    int64_t work = 0;
    for (size_t i = 0; i < r->n_silences; i++) {
        const Wf__Silence *s = r->silences[i];
        if (work >= WF_SILENCED_READ_WORK) {
            *token = r->silences[i - 1]->name;
            return WF_OK;
        }
        int rc = check_silenced_monitors(d, s, &work, err);
        if (rc == WF_OK)
            rc = check_silenced_services(d, s, &work, err);
        if (rc != WF_OK)
            return rc;
    }
    *token = r->next_page_token;
    return WF_OK;
}

int wf_doctor_check_holidays(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    Wf__ListHolidayCalendarsRequest request = WF__LIST_HOLIDAY_CALENDARS_REQUEST__INIT;
    request.page_size = WF_PAGE_SIZE_MAX;
    request.page_token = *token;
    const Wf__ListHolidayCalendarsResponse *r = query(d, &request.base, err);
    if (!r)
        return (int)err->code;
    int needed = wf_date_year(d->now / WF_DAY_MS + WF_HOLIDAYS_DAYS_LOW);
    for (size_t i = 0; i < r->n_holiday_calendars; i++) {
        const Wf__HolidayCalendar *c = r->holiday_calendars[i];
        int last = (int)c->condition->last_year;
        if (c->n_teams > 0 && last != 0 && last < needed)
            wf_doctor_report(
                d, WF_PROBLEM_HOLIDAYS_END, WF_DOCTOR_TEXT(d, "holiday_calendar %s", c->name),
                WF_FACTS(.number = last),
                WF_DOCTOR_TEXT(d, "run `watchfire holidays import %s FILE` with the next years",
                               c->name));
    }
    *token = r->next_page_token;
    return WF_OK;
}

int wf_doctor_check_mailboxes(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    Wf__ListMailboxesRequest request = WF__LIST_MAILBOXES_REQUEST__INIT;
    request.page_size = WF_PAGE_SIZE_MAX;
    request.page_token = *token;
    const Wf__ListMailboxesResponse *r = query(d, &request.base, err);
    if (!r)
        return (int)err->code;
    for (size_t i = 0; i < r->n_mailboxes; i++) {
        const Wf__Mailbox *m = r->mailboxes[i];
        const char *subject = WF_DOCTOR_TEXT(d, "mailbox %s", m->name);
        if (m->condition->polled_at)
            wf_doctor_works(d, subject);
        if (m->condition->state == WF__MAILBOX_STATE__NO_SECRET)
            wf_doctor_report(d, WF_PROBLEM_MAILBOX_NO_SECRET, subject, NULL,
                             WF_DOCTOR_TEXT(d, "run `watchfire mailbox secret %s`", m->name));
        else if (m->condition->state == WF__MAILBOX_STATE__FAILING)
            wf_doctor_add(d, WF_PROBLEM_MAILBOX_UNREADABLE, subject, m->condition->failure,
                          WF_DOCTOR_TEXT(d, "check `watchfire mailbox show %s`", m->name));
    }
    *token = r->next_page_token;
    return WF_OK;
}

static bool same_conflict(const Wf__Conflict *a, const Wf__Conflict *b)
{
    return a->kind == b->kind && strcmp(a->user, b->user) == 0 &&
           strcmp(a->schedule, b->schedule) == 0;
}

static void add_conflict(struct wf_diagnosis *d, const Wf__Conflict *c)
{
    bool away = c->kind == WF__CONFLICT_KIND__TIME_OFF;
    wf_unix_ms from = wf_timestamp_ms(c->starts_at);
    char starts[WF_RFC3339_SIZE], ends[WF_RFC3339_SIZE];
    const char *fix = WF_DOCTOR_TEXT(
        d, "%srun `watchfire oncall override %s USER --instead-of %s --from %s --until %s`",
        c->cover_requested ? "get someone to accept the pending cover request, or " : "",
        c->schedule, c->user, wf_rfc3339(from / 1000 * 1000, starts),
        wf_rfc3339(wf_timestamp_ms(c->ends_at) / 1000 * 1000, ends));
    Wf__DoctorFinding *f = wf_doctor_critical_if(
        away && from < d->now + WF_DOCTOR_HORIZON_MS,
        wf_doctor_add_worded(d, away ? WF_PROBLEM_TIME_OFF : WF_PROBLEM_OWN_BACKUP,
                             WF_DOCTOR_TEXT(d, "schedule %s", c->schedule), c->description, fix));
    f->user = wf_arena_text(&d->arena, c->user);
    if (from > d->now)
        f->starts_at = wf_arena_time(&d->arena, from);
}

// Reports a user's first conflict of each kind in a schedule. The risks have those who cannot be paged.
int wf_doctor_check_conflicts(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    Wf__ListConflictsRequest request = WF__LIST_CONFLICTS_REQUEST__INIT;
    request.page_size = WF_PAGE_SIZE_MAX;
    request.page_token = *token;
    request.starts_at = wf_arena_time(&d->arena, d->now);
    request.ends_at = wf_arena_time(&d->arena, d->now + 28 * INT64_C(86400000));
    ProtobufCMessage *response;
    int rc = wf_state_shift_conflicts(d->reader, &request, &response, err);
    if (rc != WF_OK)
        return rc;
    const Wf__ListConflictsResponse *r = (const void *)response;
    for (size_t i = 0; i < r->n_conflicts; i++) {
        size_t first = 0;
        while (!same_conflict(r->conflicts[first], r->conflicts[i]))
            first++;
        if (first < i)
            continue;
        wf_state_describe(d->reader, NULL, &r->conflicts[i]->base, (struct wf_time_zone){0});
        add_conflict(d, r->conflicts[i]);
    }
    *token = r->next_page_token;
    return WF_OK;
}

static const char *fix_for(struct wf_diagnosis *d, const Wf__Risk *r)
{
    int kind_length = (int)strcspn(r->where, " "); // "schedule ops"
    const char *name = r->where + kind_length + (r->where[kind_length] == ' ');
    switch (r->kind) {
    case WF__RISK_KIND__GAP:
        if (r->starts_at)
            return WF_DOCTOR_TEXT(d,
                                  "extend the rotation, or run `watchfire oncall override %s USER "
                                  "--from TIME --until TIME`",
                                  name);
        return WF_DOCTOR_TEXT(
            d, "put someone on call, or run `watchfire policy update %s --step USER`", name);
    case WF__RISK_KIND__UNREACHABLE:
        if (*r->provider || strcmp(r->code, wf_problems[WF_PROBLEM_NOT_A_RESPONDER].code) == 0)
            return NULL;
        return WF_DOCTOR_TEXT(d,
                              "run `watchfire contact add CHANNEL ADDRESS --user %s` for a channel "
                              "that has a provider and verify it, or replace the user",
                              r->user);
    case WF__RISK_KIND__ONE_PROVIDER:
        return WF_DOCTOR_TEXT(d,
                              "add a second provider, or another channel with `watchfire contact "
                              "add CHANNEL ADDRESS --user %s`",
                              r->user);
    case WF__RISK_KIND__ONLY_EMAIL:
    case WF__RISK_KIND__SHIFTS_END:
        return NULL;
    default:
        return WF_DOCTOR_TEXT(d, "correct the matcher with `watchfire %.*s update`", kind_length,
                              r->where);
    }
}

// Returns "" if the fix tells the cause.
static const char *cause_for(struct wf_diagnosis *d, const Wf__Risk *r)
{
    bool email_left = strcmp(r->code, wf_problems[WF_PROBLEM_ONLY_EMAIL_LEFT].code) == 0;
    if (r->kind == WF__RISK_KIND__UNREACHABLE && (*r->provider || email_left)) {
        struct wf_reachability reach = wf_state_user_reach(d->reader, r->user);
        return reach.obstacle ? wf_doctor_person_cause(d, &reach) : "";
    }
    if (r->kind == WF__RISK_KIND__ONE_PROVIDER)
        return WF_DOCTOR_TEXT(d, WF_CAUSE_ONE_PROVIDER "%s", r->provider);
    if (r->kind == WF__RISK_KIND__MATCHER)
        return WF_DOCTOR_TEXT(d, "matcher/%s", r->where);
    return d->no_provider && strcmp(r->code, "NO_PROVIDER_FOR_USER") == 0 ? WF_CAUSE_NO_PROVIDER
                                                                          : "";
}

int wf_doctor_check_risks(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    Wf__ListRisksRequest request = WF__LIST_RISKS_REQUEST__INIT;
    request.page_size = WF_PAGE_SIZE_MAX;
    request.page_token = *token;
    request.at = wf_arena_time(&d->arena, d->now);
    const Wf__ListRisksResponse *r = query(d, &request.base, err);
    if (!r)
        return (int)err->code;
    const char *provider = "", *provider_name = ""; // most risks name the same one
    for (size_t i = 0; i < r->n_risks; i++) {
        const Wf__Risk *risk = r->risks[i];
        wf_unix_ms from = risk->starts_at ? wf_timestamp_ms(risk->starts_at) : 0;
        const struct wf_problem *row = wf_problem_by_code(risk->code);
        auto add = *risk->user ? wf_doctor_add_worded : wf_doctor_add;
        Wf__DoctorFinding *f = wf_doctor_critical_if(
            row->severity == WF__DOCTOR_SEVERITY__CRITICAL && from < d->now + WF_DOCTOR_HORIZON_MS,
            add(d, (enum wf_problem_code)(row - wf_problems), risk->where, risk->description,
                fix_for(d, risk)));
        f->problem = wf_arena_text(&d->arena, risk->text);
        if (strcmp(risk->provider, provider) != 0)
            provider_name = wf_state_provider_title(d->reader, &d->arena, risk->provider);
        provider = risk->provider;
        f->provider_name = provider_name;
        f->recurrence =
            risk->recurrence ? wf_arena_clone(&d->arena, &risk->recurrence->base) : NULL;
        f->not_live = risk->not_live;
        f->user = wf_arena_text(&d->arena, risk->user);
        f->cause = cause_for(d, risk);
        // A provider that fails has an alert of its own.
        if (*risk->provider || (row == &wf_problems[WF_PROBLEM_GAP] &&
                                wf_state_is_part_time(d->reader, wf_subject_name(risk->where))))
            f->alerting = WF__DOCTOR_ALERTING__ADVICE;
        if (from > d->now)
            f->starts_at = wf_arena_time(&d->arena, from);
    }
    *token = r->next_page_token;
    return WF_OK;
}
