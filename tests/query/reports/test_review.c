// SPDX-License-Identifier: Apache-2.0
// The weekly review. Each proposal is applied, and the real pager must then send the predicted pages.
#include "review_rig.h"

// Last week's pages, as the released report counts them.
static uint32_t pages_of(const char *summary)
{
    Wf__GetPagerReportRequest q = WF__GET_PAGER_REPORT_REQUEST__INIT;
    Google__Protobuf__Timestamp start;

    wf_timestamp_init(&start, rig.w.now - WEEK * 1000LL);
    q.starts_at = &start;
    q.noisiest = 10;
    const Wf__GetPagerReportResponse *r = report(&q.base);
    for (size_t i = 0; summary && i < r->n_noisiest; i++)
        if (g_str_has_prefix(r->noisiest[i]->summary, summary))
            return r->noisiest[i]->pages;
    return summary ? 0 : r->total->pages;
}

static void apply_as_ada(Wf__Command *c)
{
    Wf__Caller caller = WF__CALLER__INIT;
    Wf__ZoneClock clock = WF__ZONE_CLOCK__INIT;
    uint8_t packed[1000];

    caller.name = "ada";
    caller.kind = WF__ACTOR_KIND__USER;
    clock.name = clock.time_zones = "UTC";
    clock.starts = (uint32_t[]){0};
    clock.offsets = (int32_t[]){0};
    clock.n_starts = clock.n_offsets = 1;
    c->caller = &caller;
    c->clock = &clock;
    assert_int_equal(world_apply(&rig.w, packed, wf__command__pack(c, packed)), WF_OK);
}

// Compares last week with `before`, plays the week again, and compares that with `after`.
static void assert_outcomes(const char *summary, Wf__ProposalOutcome before,
                            Wf__ProposalOutcome after, void (*play)(int64_t monday))
{
    assert_int_equal(pages_of(summary), before.pages);
    assert_int_equal(pages_of(NULL), before.service_pages);

    play((rig.w.now - rig.began) / 1000);
    assert_int_equal(pages_of(summary), after.pages);
    assert_int_equal(pages_of(NULL), after.service_pages);
    const Wf__GetPagerReviewResponse *r = REVIEW();
    uint32_t nights = 0;
    for (size_t i = 0; i < r->n_alerts; i++)
        if (g_str_has_prefix(r->alerts[i]->summary, summary))
            nights = r->alerts[i]->figures->disturbed_nights;
    assert_int_equal(nights, after.disturbed_nights);
}

// Applies the proposal of last week's alert at that rank, plays the week again, and compares.
static void assert_prediction_holds(size_t rank, const char *summary, void (*play)(int64_t monday))
{
    const Wf__ReviewedAlert *a = REVIEW()->alerts[rank];
    Wf__UpdateServiceRequest change = WF__UPDATE_SERVICE_REQUEST__INIT;
    Wf__Command c = WF__COMMAND__INIT;

    assert_true(g_str_has_prefix(a->summary, summary));
    assert_non_null(a->proposal);
    const Wf__ProposalOutcome before = *a->proposal->before, after = *a->proposal->after;
    change.service = a->proposal->service;
    change.update_mask = a->proposal->update_mask;
    c.request_case = WF__COMMAND__REQUEST_UPDATE_SERVICE;
    c.update_service = &change;
    apply_as_ada(&c);
    assert_outcomes(summary, before, after, play);
}

// The same for the route that is proposed for last week's first alert.
static void assert_route_works(const char *summary, void (*play)(int64_t monday))
{
    const Wf__RouteProposal *x = REVIEW()->alerts[0]->route_proposal;
    Wf__CreateRouteRequest create = WF__CREATE_ROUTE_REQUEST__INIT;
    Wf__Command c = WF__COMMAND__INIT;

    assert_non_null(x);
    const Wf__ProposalOutcome before = *x->before, after = *x->after;
    assert_int_equal(before.service_pages - after.service_pages, before.pages - after.pages);
    create.route = x->route;
    c.request_case = WF__COMMAND__REQUEST_CREATE_ROUTE;
    c.create_route = &create;
    apply_as_ada(&c);
    assert_null(REVIEW()->alerts[0]->route_proposal);
    assert_outcomes(summary, before, after, play);
}

// The route for last week's first alert: "NAME@POSITION SERVICE>SERVICE/POLICY MATCHER...", or "none".
static const char *proposed_route(void)
{
    static char text[512];
    const Wf__RouteProposal *x = REVIEW()->alerts[0]->route_proposal;

    if (!x)
        return "none";
    const Wf__Route *r = x->route;
    int n = snprintf(text, sizeof text, "%s@%u %s>%s/%s", r->name, r->position, r->service,
                     r->to_service, r->policy);
    for (size_t i = 0; i < r->n_matchers; i++)
        n += snprintf(text + n, sizeof text - (size_t)n, " %s", r->matchers[i]);
    return text;
}

static void the_nightly_job_ranks_first_and_its_wait_works_as_predicted(void **state)
{
    (void)state;
    set_up();
    play_week(MONDAY);
    play_week(MONDAY + WEEK);
    assert_int_equal(pages_of("Replica"), 12);

    const Wf__GetPagerReviewResponse *r = REVIEW();
    assert_string_equal(r->description, "On-call had 5 disturbed nights (unchanged) and 11 "
                                        "interruptions (unchanged).");
    assert_int_equal(r->n_people, 1);
    assert_string_equal(shown(r->people[0]), "5/11 after 5/11");
    assert_string_equal(shown(r->teams[0]), "5/11 after 5/11");
    assert_int_equal(r->n_alerts, 3);
    assert_string_equal(shown(r->alerts[0]->figures), "4/4 after 4/4");
    assert_string_equal(shown(r->alerts[1]->figures), "1/1 after 1/1");
    assert_string_equal(shown(r->alerts[2]->figures), "0/6 after 0/6");
    assert_string_equal(r->alerts[0]->description,
                        "woke sam on 4 nights, and resolved itself within 3 minutes each time.");
    assert_string_equal(r->alerts[0]->advice,
                        "Waiting 5 minutes before paging would have avoided all 4 nights, and "
                        "delayed 17 other alerts. 1 other alert would have paged nobody.");
    assert_prediction_holds(0, "Backup job late", play_week);
    assert_int_equal(pages_of("Backup"), 0);
    assert_int_equal(pages_of(NULL), 17);
}

static void a_storm_is_grouped_as_predicted(void **state)
{
    (void)state;
    set_up();
    play_week(MONDAY);
    assert_string_equal(REVIEW()->alerts[1]->advice,
                        "Grouping alerts by \"alertname\" would have avoided 10 of its 12 pages, "
                        "and affected no other alert.");
    assert_prediction_holds(1, "Replica lag", play_week);
}

static void a_flapper_needs_a_wait_that_outlasts_its_balance(void **state)
{
    (void)state;
    set_up();
    play_week(MONDAY);
    assert_int_equal(wf_duration_ms(REVIEW()->alerts[2]->proposal->service->wait_before_paging),
                     15 * MINUTE * 1000);
    assert_prediction_holds(2, "Checkout is slow", play_week);
}

// The alert lasts for 90 minutes, so that it also escalates. An outage on Friday night is critical.
static void play_long_nights(int64_t monday)
{
    for (int day = 0; day < 3; day++)
        fires(monday + day * DAY + 2 * HOUR, 90 * MINUTE, "Report queue is long");
    fires(monday + 3 * DAY + 6 * HOUR + 30 * MINUTE, HOUR - 1, "Report queue is long");
    signal_at(monday + 4 * DAY + HOUR, "TRIGGER", "down", "Down", ",'severity':1");
    act("sam", "resolve", newest_alert());
    until(monday + WEEK);
}

static void low_urgency_at_night_works_as_predicted(void **state)
{
    (void)state;
    set_up();
    play_long_nights(MONDAY);
    const Wf__ReviewedAlert *a = REVIEW()->alerts[0];
    assert_string_equal(a->description, "cost sam and tia a total of 7 nights.");
    assert_string_equal(a->advice,
                        "Low urgency from 22:00 to 07:00 (UTC) for all but critical alerts of web "
                        "would have avoided all 7 nights, and affected no other alert.");
    assert_int_equal(a->proposal->delayed, 1);
    assert_prediction_holds(0, "Report queue", play_long_nights);
    assert_int_equal(pages_of("Down"), 1);
}

static void nothing_is_proposed_without_evidence(void **state)
{
    (void)state;
    set_up();
    for (int day = 0; day < 3; day++) { // a person fixes it each time
        signal_at(MONDAY + day * DAY + 3 * HOUR, "TRIGGER", "disk", "Disk is full", "");
        until(MONDAY + day * DAY + 3 * HOUR + 30);
        act("sam", "resolve", newest_alert());
    }
    fires(MONDAY + 4 * DAY + 3 * HOUR, 30, "A single blip");
    for (int day = 5; day < 7; day++) // low urgency would also hide the full disks
        fires(MONDAY + day * DAY + 3 * HOUR, 30 * MINUTE, "Report queue is long");
    until(MONDAY + WEEK);
    const Wf__GetPagerReviewResponse *r = REVIEW();
    assert_int_equal(r->n_alerts, 3);
    for (size_t i = 0; i < r->n_alerts; i++) {
        assert_null(r->alerts[i]->proposal);
        assert_string_equal(r->alerts[i]->advice, "");
    }
}

static void no_wait_is_proposed_that_would_have_delayed_an_incident(void **state)
{
    (void)state;
    set_up();
    for (int day = 0; day < 3; day++)
        fires(MONDAY + day * DAY + 12 * HOUR, 30, "Blip");
    signal_at(MONDAY + 4 * DAY + 12 * HOUR, "TRIGGER", "down", "Down", "");
    act("sam", "acknowledge", 4);
    ok("ricardo", "declare_incident", "'title':'Down','alert_id':'ALT-4'");
    act("sam", "resolve", 4);
    Google__Protobuf__Timestamp start, wednesday;
    wf_timestamp_init(&start, rig.began + MONDAY * 1000LL);
    wf_timestamp_init(&wednesday, rig.began + (MONDAY + 3 * DAY) * 1000LL);
    assert_non_null(REVIEW(q.starts_at = &start, q.ends_at = &wednesday)->alerts[0]->proposal);
    assert_null(REVIEW(q.starts_at = &start)->alerts[0]->proposal);
}

static void an_applied_change_is_not_proposed_again(void **state)
{
    (void)state;
    set_up();
    play_week(MONDAY);
    ok("ada", "update_service", "'service':{'name':'web','wait_before_paging':'300s'}");
    const Wf__ReviewedAlert *a = REVIEW()->alerts[0];
    assert_null(a->proposal);
    assert_string_equal(a->advice, "The current settings of web would have avoided all 4 pages.");
}

// --- routes for one alert -----------------------------------------------------------------------

#define LABEL(name, value) "{'name':'" name "','value':'" value "'}"
#define BACKUP_LABELS      ",'labels':[" LABEL("alertname", "BackupLate") "," LABEL("team", "db") "]"
#define BACKUP_SUMMARY     "summary=\"Backup job late\" severity=\"error\""

static void play_backups(int64_t monday)
{
    for (int day = 0; day < 4; day++) {
        signal_at(monday + day * DAY + 3 * HOUR, "TRIGGER", "b", "Backup job late", BACKUP_LABELS);
        signal_at(monday + day * DAY + 3 * HOUR + 150, "RESOLVE", "b", "", "");
    }
    signal_at(monday + 4 * DAY + 12 * HOUR, "TRIGGER", "down", "Primary is down",
              ",'labels':[" LABEL("alertname", "Down") "," LABEL("team", "db") "]");
    signal_at(monday + 4 * DAY + 12 * HOUR + 1000, "RESOLVE", "down", "", "");
    until(monday + WEEK);
}

// Sends an alert, and returns "SERVICE/POLICY", followed by " waits" if it does not page at once.
static const char *fate_of(const char *summary, const char *more)
{
    static char text[128];
    struct wf_arena arena;
    int64_t now = (rig.w.now - rig.began) / 1000;

    signal_at(now + HOUR, "TRIGGER", "fate", summary, more);
    wf_arena_init_sure(&arena);
    const Wf__Alert *m = wf_alert_read(&rig.w.s->db, &arena, newest_alert());
    snprintf(text, sizeof text, "%s/%s%s", m->service, m->policy, m->hold ? " waits" : "");
    wf_arena_free(&arena);
    signal_at(now + HOUR + 1, "RESOLVE", "fate", "", "");
    while (next_message())
        continue;
    return text;
}

static void a_route_cures_the_nightly_job_and_delays_no_other_alert(void **state)
{
    (void)state;
    set_up();
    play_week(MONDAY);
    const Wf__ReviewedAlert *a = REVIEW()->alerts[0];
    assert_string_equal(a->route_proposal->advice, "Waiting 5 minutes before paging for this alert "
                                                   "alone would have avoided all 4 nights.");
    assert_string_equal(a->proposal->scope,
                        "The wait applies to all alerts of web, even critical ones. It would also "
                        "have delayed \"Checkout is slow\" and \"Replica lag on db-11\".");
    assert_null(REVIEW()->alerts[1]->route_proposal); // the storm outlasts every wait
    assert_string_equal(proposed_route(), "wait-backup-job-late@1000 web>/ "
                                          "summary=\"Backup job late\" severity=\"error\"");
    assert_route_works("Backup job late", play_week);
    assert_int_equal(pages_of(NULL), 18);
    assert_string_equal(fate_of("Replica lag on db-1", ""), "web/");

    int before = newest_alert(); // the service's first route must not split an alert
    fate_of("Two teams", ",'labels':[" LABEL("responder", "a") "," LABEL("responder", "b") "]");
    assert_int_equal(newest_alert(), before + 1);
}

static void a_route_spares_the_critical_form_of_its_alert(void **state)
{
    (void)state;
    set_up();
    play_backups(MONDAY);
    assert_route_works("Backup job late", play_backups);
    assert_string_equal(fate_of("Backup job late", BACKUP_LABELS), "web/ waits");
    assert_string_equal(fate_of("Backup job late", BACKUP_LABELS ",'severity':1"), "web/");

    int64_t now = (rig.w.now - rig.began) / 1000;
    signal_at(now + DAY, "TRIGGER", "b", "Backup job late", BACKUP_LABELS);
    while (next_message())
        continue;
    signal_at(now + DAY + 10, "TRIGGER", "b", "Backup job late", BACKUP_LABELS ",'severity':1");
    until(now + DAY + 12);
    assert_non_null(next_message());
}

static void an_applied_route_is_reported_as_the_current_setting(void **state)
{
    (void)state;
    set_up();
    play_backups(MONDAY);
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','matchers':['alertname=BackupLate'],"
       "'wait_before_paging':'300s'}");
    const Wf__ReviewedAlert *a = REVIEW()->alerts[0];
    assert_null(a->proposal);
    assert_null(a->route_proposal);
    assert_string_equal(a->advice, "The current settings of web would have avoided all 4 pages.");
}

static void add_route(const char *name, const char *rest)
{
    ok("ada", "create_route", "'route':{'name':'%s','service':'web',%s}", name, rest);
}

static void a_route_by_label_gets_a_narrower_route_before_it(void **state)
{
    (void)state;
    set_up();
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    ok("ada", "create_service", "'service':{'name':'lab','policy':'p'}");
    add_route("a-staging", "'matchers':['env=staging'],'to_service':'lab'");
    add_route("by-team", "'to_label':'team'");
    play_backups(MONDAY);
    assert_string_equal(proposed_route(), "a-staging-wait-backuplate@0 web>db/ team=\"db\" "
                                          "alertname=\"BackupLate\" " BACKUP_SUMMARY);
    assert_route_works("Backup job late", play_backups);
#define BACKUP_WITH(labels) ",'labels':[" LABEL("alertname", "BackupLate") labels "]"
    assert_string_equal(fate_of("Backup job late", BACKUP_LABELS), "db/ waits");
    assert_string_equal(fate_of("Backup job late", BACKUP_WITH("," LABEL("team", "lab"))), "lab/");
    assert_string_equal(fate_of("Backup job late", BACKUP_WITH("")), "web/");
    assert_string_equal(fate_of("Backup job late",
                                BACKUP_WITH("," LABEL("team", "db") "," LABEL("env", "staging"))),
                        "lab/");
}

static void a_proposed_route_keeps_the_policy_of_todays_route(void **state)
{
    (void)state;
    set_up();
    ok("ada", "create_policy", "'policy':{'name':'dba','steps':[" STEP("tia", 3600) "]}");
    add_route("databases", "'matchers':['team=db'],'policy':'dba'");
    play_backups(MONDAY);
    assert_string_equal(proposed_route(), "0-wait-backuplate@0 web>/dba team=db "
                                          "alertname=\"BackupLate\" team=\"db\" " BACKUP_SUMMARY);
    assert_route_works("Backup job late", play_backups);
    assert_string_equal(fate_of("Backup job late", BACKUP_LABELS), "web/dba waits");
}

static void a_service_whose_own_routes_apply_gets_the_route_last(void **state)
{
    (void)state;
    set_up();
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    add_route("by-team", "'to_label':'team','use_target_routes':true");
    ok("ada", "create_route",
       "'route':{'name':'z','service':'db','matchers':['a=b'],'policy':'p','position':2000}");
    play_backups(MONDAY);
    assert_string_equal(
        proposed_route(),
        "wait-backuplate@2001 db>/ alertname=\"BackupLate\" team=\"db\" " BACKUP_SUMMARY);
    assert_route_works("Backup job late", play_backups);
}

// One rule sends two alerts, so only the summary can tell them apart.
static void play_disks(int64_t monday)
{
    char summary[64];

    for (int day = 0; day < 4; day++) {
        snprintf(summary, sizeof summary, "Disk C:\\\\ (\\'sys\\') 9%d.5%% full", day);
        signal_at(monday + day * DAY + 3 * HOUR, "TRIGGER", "c", summary,
                  ",'labels':[" LABEL("alertname", "Disk") "]");
        signal_at(monday + day * DAY + 3 * HOUR + 100, "RESOLVE", "c", "", "");
    }
    signal_at(monday + 4 * DAY + 12 * HOUR, "TRIGGER", "d", "Data disk is full",
              ",'labels':[" LABEL("alertname", "Disk") "]");
    signal_at(monday + 4 * DAY + 12 * HOUR + 1000, "RESOLVE", "d", "", "");
    until(monday + WEEK);
}

static void a_summary_is_matched_as_text_with_any_numbers(void **state)
{
    (void)state;
    set_up();
    play_disks(MONDAY);
    assert_non_null(strstr(proposed_route(), " summary=~"));
    assert_route_works("Disk C:\\ (\"sys\")", play_disks);
    assert_int_equal(pages_of("Data disk"), 1);
}

// Plays a week in which one alert clears quickly every night, and creates its route. # is the day's number.
static void play_nights(const char *summary_format, const char *more_format)
{
    for (int day = 0; day < 4; day++) {
        char digit[] = {(char)('0' + day), '\0'};
        g_autoptr(GString) summary = g_string_new(summary_format);
        g_autoptr(GString) more = g_string_new(more_format);
        g_string_replace(summary, "#", digit, 0);
        g_string_replace(more, "#", digit, 0);
        signal_at(MONDAY + day * DAY + 3 * HOUR, "TRIGGER", "n", summary->str, more->str);
        signal_at(MONDAY + day * DAY + 3 * HOUR + 100, "RESOLVE", "n", "", "");
    }
    until(MONDAY + WEEK);
    Wf__CreateRouteRequest create = WF__CREATE_ROUTE_REQUEST__INIT;
    Wf__Command c = WF__COMMAND__INIT;
    assert_non_null(REVIEW()->alerts[0]->route_proposal);
    create.route = REVIEW()->alerts[0]->route_proposal->route;
    c.request_case = WF__COMMAND__REQUEST_CREATE_ROUTE;
    c.create_route = &create;
    apply_as_ada(&c);
}

#define RULE_ON(host, value)                                                                       \
    ",'labels':[" LABEL("alertname", "Errors") "," LABEL("instance", host) "," LABEL("value",      \
                                                                                     value) "]"

static void a_route_spares_the_same_rule_for_other_hosts(void **state)
{
    (void)state;
    set_up();
    play_nights("High error rate", RULE_ON("web-#:9100", "1#.5"));
    assert_string_equal(fate_of("High error rate", RULE_ON("web-1:9100", "70")), "web/ waits");
    assert_string_equal(fate_of("High error rate", RULE_ON("web-7:9100", "11.5")), "web/");
    assert_string_equal(fate_of("High error rate", RULE_ON("payments", "11.5")), "web/");
}

static void a_route_spares_other_hosts_in_the_summary_and_the_source(void **state)
{
    (void)state;
    set_up();
    play_nights("Disk 2 on db# is 9#% full", ",'source':'10.0.0.#'");
    assert_string_equal(fate_of("Disk 2 on db1 is 85% full", ",'source':'10.0.0.1'"), "web/ waits");
    assert_string_equal(fate_of("Disk 2 on db7 is 91% full", ",'source':'10.0.0.1'"), "web/");
    assert_string_equal(fate_of("Disk 3 on db1 is 91% full", ",'source':'10.0.0.1'"), "web/");
    assert_string_equal(fate_of("Disk 2 on db1 is 91% full", ",'source':'10.0.0.7'"), "web/");
}

static const char *whom_to_ask(const char *user)
{
    Wf__GetPagerReviewRequest q = WF__GET_PAGER_REVIEW_REQUEST__INIT;
    struct wf_report_ask as = *ASK;
    ProtobufCMessage *response;

    as.user = user;
    while (next_message())
        continue;
    assert_int_equal(wf_state_report(rig.w.r, &as, &q.base, &response, &rig.w.err), WF_OK);
    return ((const Wf__GetPagerReviewResponse *)response)->alerts[0]->whom_to_ask;
}

static void only_those_who_may_apply_a_proposal_are_offered_it(void **state)
{
    (void)state;
    set_up();
    ok("ada", "create_team", "'team':{'name':'dbs','members':['sam']}");
    ok("ada", "update_service", "'service':{'name':'web','team':'dbs'}");
    play_backups(MONDAY);
    assert_string_equal(whom_to_ask("ada"), "");
    assert_non_null(strstr(whom_to_ask("sam"), " or an admin to make this change."));
    ok("ada", "update_service", "'service':{'name':'web','owner_team':'dbs'}");
    assert_string_equal(whom_to_ask("sam"), "");
    assert_string_equal(whom_to_ask("tia"), "Ask team dbs or an admin to make this change.");
}

static void no_route_is_proposed_that_could_change_or_miss_the_alerts_way(void **state)
{
    (void)state;
    set_up();
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    add_route("databases", "'matchers':['team=db'],'to_service':'db'");
    for (int day = 0; day < 4; day++) { // without an integration, the first service is not known
        until(MONDAY + day * DAY + 3 * HOUR);
        ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'Late'" BACKUP_LABELS "}");
        until(MONDAY + day * DAY + 3 * HOUR + 20);
        ok("ada", "update_service", "'service':{'name':'db','idle_timeout':'%ds'}", 60 + day);
    }
    until(MONDAY + WEEK);
    assert_non_null(REVIEW()->alerts[0]->proposal);
    assert_string_equal(proposed_route(), "none");

    play_backups(MONDAY + WEEK);
    assert_string_not_equal(proposed_route(), "none");
    ok("ada", "delete_route", "'name':'databases'"); // the alert goes elsewhere now
    assert_string_equal(proposed_route(), "none");
}

static void play_late_pings(int64_t monday)
{
    for (int day = 0; day < 7; day++) {
        until(monday + 3 * HOUR + day * (DAY + 200));
        ok(NULL, "intake",
           "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_PING','signal':{'key':'cron'}}]");
    }
    until(monday + WEEK);
}

static void a_heartbeat_gets_a_route_only_if_it_uses_routes(void **state)
{
    (void)state;
    set_up();
    until(MONDAY);
    ok("ada", "create_heartbeat",
       "'heartbeat':{'name':'cron','service':'web','every':'86400s','grace':'60s'}");
    play_late_pings(MONDAY);
    assert_string_equal(proposed_route(), "none");
    assert_string_equal(REVIEW()->alerts[0]->proposal->scope,
                        "The wait applies to all alerts of web, even critical ones. To delay only "
                        "this alert, give its heartbeat more grace time.");
    ok("ada", "update_heartbeat", "'heartbeat':{'name':'cron','use_routes':true}");
    assert_non_null(strstr(proposed_route(), "wait-cron@1000 web>/ heartbeat=\"cron\""));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_nightly_job_ranks_first_and_its_wait_works_as_predicted),
        PAGING_TEST(a_storm_is_grouped_as_predicted),
        PAGING_TEST(a_flapper_needs_a_wait_that_outlasts_its_balance),
        PAGING_TEST(low_urgency_at_night_works_as_predicted),
        PAGING_TEST(nothing_is_proposed_without_evidence),
        PAGING_TEST(no_wait_is_proposed_that_would_have_delayed_an_incident),
        PAGING_TEST(an_applied_change_is_not_proposed_again),
        PAGING_TEST(a_route_cures_the_nightly_job_and_delays_no_other_alert),
        PAGING_TEST(a_route_spares_the_critical_form_of_its_alert),
        PAGING_TEST(a_route_spares_the_same_rule_for_other_hosts),
        PAGING_TEST(a_route_spares_other_hosts_in_the_summary_and_the_source),
        PAGING_TEST(only_those_who_may_apply_a_proposal_are_offered_it),
        PAGING_TEST(an_applied_route_is_reported_as_the_current_setting),
        PAGING_TEST(a_route_by_label_gets_a_narrower_route_before_it),
        PAGING_TEST(a_proposed_route_keeps_the_policy_of_todays_route),
        PAGING_TEST(a_service_whose_own_routes_apply_gets_the_route_last),
        PAGING_TEST(a_summary_is_matched_as_text_with_any_numbers),
        PAGING_TEST(no_route_is_proposed_that_could_change_or_miss_the_alerts_way),
        PAGING_TEST(a_heartbeat_gets_a_route_only_if_it_uses_routes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
