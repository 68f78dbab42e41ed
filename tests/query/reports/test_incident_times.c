// SPDX-License-Identifier: Apache-2.0
// An incident has one start and one end in the reliability report, in its post-mortem and on the status page.
#include "review_rig.h"

#define shown stories_shown // both rigs have this name
#include "state/status_page/site_rig.h"

#include "base/clock.h"
#include "domain/pager/outage_times.h"
#include "state/core/db/schema.h"

#define ONE "'incident_id':'INC-1'"
enum { BEGIN = 5 * DAY, STORIES = 150, EDITS = 6 }; // in July

struct times {
    int64_t start, end; // in seconds of the test; 0: none
};

// Returns the JSON fields of the times that are set, each after a comma.
static const char *fields(struct times t)
{
    static char text[128];
    char start[WF_RFC3339_SIZE], end[WF_RFC3339_SIZE];
    WF_SCOPED_BUF(b, sizeof text);

    if (t.start != 0)
        wf_buf_printf(&b, ",'started_at':'%s'", wf_rfc3339(rig.began + t.start * 1000, start));
    if (t.end != 0)
        wf_buf_printf(&b, ",'ended_at':'%s'", wf_rfc3339(rig.began + t.end * 1000, end));
    (void)snprintf(text, sizeof text, "%s", wf_buf_text(&b));
    return text;
}

// A time of 0 undoes its correction if the mask names it.
static int correct(struct times t, const char *mask)
{
    return ask("ricardo", "update_incident", "'incident':{'id':'INC-1'%s},'update_mask':'%s'",
               fields(t), mask);
}

static int edit_outage(int post, struct times t)
{
    return ask("ricardo", "edit_status_post", "'request':{" ONE ",'number':%d,'outage':{%s}}", post,
               fields(t) + 1);
}

static int64_t second(wf_unix_ms t)
{
    return (t - rig.began) / 1000;
}

static const Wf__GetReliabilityReportResponse *reliability(const char *period, const char *team)
{
    Wf__GetReliabilityReportRequest q = WF__GET_RELIABILITY_REPORT_REQUEST__INIT;

    q.period = period;
    q.teams = &team;
    q.n_teams = team != NULL;
    return report(&q.base);
}

static int64_t figure(const Wf__GetReliabilityReportResponse *r, Wf__ReliabilityFigure wanted,
                      const char *subject)
{
    for (size_t i = 0; i < r->n_rows; i++)
        if (r->rows[i]->figure == wanted && strcmp(r->rows[i]->subject, subject) == 0)
            return (int64_t)r->rows[i]->current->value;
    return -1;
}

static int64_t incident_seconds(const char *period)
{
    return figure(reliability(period, NULL), WF__RELIABILITY_FIGURE__INCIDENT_TIME, "");
}

static bool report_explains(void)
{
    const Wf__GetReliabilityReportResponse *r = reliability("2012-07", NULL);

    for (size_t i = 0; i < r->n_notes; i++)
        if (g_str_has_prefix(r->notes[i], "INC-1 lasted"))
            return true;
    return false;
}

static struct times on_the_page(void)
{
    assert_int_equal(wf_state_site(rig.w.r, &facts, NULL), WF_OK);
    assert_int_equal(facts.n_stories, 1);
    return (struct times){second(wf_story_began(facts.stories)),
                          second(wf_story_ended(facts.stories))};
}

static struct times in_the_postmortem(void)
{
    Wf__GetPostmortemRequest q = WF__GET_POSTMORTEM_REQUEST__INIT;

    q.incident_id = "INC-1";
    const Wf__Postmortem *p = ((Wf__GetPostmortemResponse *)query(&rig.w, &q.base))->postmortem;
    return (struct times){second(wf_timestamp_ms(p->started_at)),
                          second(wf_timestamp_ms(p->ended_at))};
}

static void assert_times(struct times got_times, struct times wanted)
{
    assert_int_equal(got_times.start, wanted.start);
    assert_int_equal(got_times.end, wanted.end);
}

static void agree_on(struct times t)
{
    assert_times(in_the_postmortem(), t);
    assert_times(on_the_page(), t);
    assert_int_equal(incident_seconds("2012-07"), t.end - t.start);
    assert_false(report_explains());
}

// It is declared and posted at BEGIN, and resolved three days later.
static void resolved_late(void)
{
    SITE("");
    until(BEGIN);
    DECLARE();
    POST(1, "ISSUE", "Down.", "");
    until(BEGIN + 3 * DAY);
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over.", "");
    until(BEGIN + 4 * DAY);
}

// --- random corrections -------------------------------------------------------------------------

static int64_t first_of(int64_t a, int64_t b, int64_t c)
{
    return a != 0 ? a : b != 0 ? b : c;
}

// Starts and ends are drawn from both sides of BEGIN + DAY, so each pair is possible.
static void correct_at_random(GRand *dice, struct times *of_incident, struct times *of_outage)
{
    const struct times drawn = {BEGIN + DAY - g_rand_int_range(dice, 1, 48) * HOUR -
                                    g_rand_int_range(dice, 1, 30) * MINUTE,
                                BEGIN + DAY + g_rand_int_range(dice, 1, 60) * HOUR +
                                    g_rand_int_range(dice, 1, 30) * MINUTE};
    bool is_start = g_rand_boolean(dice);
    int kind = g_rand_int_range(dice, 0, 4);
    struct times *own = kind == 0 ? of_outage : of_incident, t = {};

    if (kind != 1)
        *(is_start ? &t.start : &t.end) = is_start ? drawn.start : drawn.end;
    if ((kind == 0 ? edit_outage(g_rand_int_range(dice, 1, 3), t)
                   : correct(t, is_start ? "startedAt" : "endedAt")) == WF_OK)
        *(is_start ? &own->start : &own->end) = t.start + t.end;
    else
        refused(&rig.w, "NOTHING_TO_CHANGE", "INC-1");
}

static void corrections_keep_all_three_in_agreement(void **state)
{
    (void)state;
    for (guint32 seed = 0; seed < STORIES; seed++) {
        g_autoptr(GRand) dice = g_rand_new_with_seed(seed);
        struct times own = {}, outage = {};
        rig_open_in_memory();
        resolved_late();
        for (int i = 0; i < EDITS; i++) {
            correct_at_random(dice, &own, &outage);
            const struct times lasted = {first_of(own.start, outage.start, BEGIN),
                                         first_of(own.end, outage.end, BEGIN + 3 * DAY)};
            const struct times posted = {first_of(outage.start, own.start, BEGIN),
                                         first_of(outage.end, own.end, BEGIN + 3 * DAY)};
            assert_times(in_the_postmortem(), lasted);
            assert_int_equal(incident_seconds("2012-07"), lasted.end - lasted.start);
            assert_times(on_the_page(), posted);
            assert_int_equal(report_explains(),
                             lasted.start != posted.start || lasted.end != posted.end);
        }
        rig_discard();
    }
}

// --- examples -----------------------------------------------------------------------------------

static void impossible_times_are_refused(void **state)
{
    (void)state;
    until(BEGIN);
    DECLARE();
    until(BEGIN + HOUR);
    assert_int_not_equal(correct((struct times){0, BEGIN + 60}, "endedAt"), WF_OK);
    refused(&rig.w, "NOT_RESOLVED", "still open");
    assert_int_not_equal(correct((struct times){BEGIN + DAY, 0}, "startedAt"), WF_OK);
    refused(&rig.w, "OUT_OF_RANGE", "in the future");
    assert_int_not_equal(correct((struct times){BEGIN - 200 * DAY, 0}, "startedAt"), WF_OK);
    refused(&rig.w, "OUT_OF_RANGE", "180 days");
    TURN(1, "RESOLVED");
    assert_int_not_equal(correct((struct times){0, BEGIN - 60}, "endedAt"), WF_OK);
    refused(&rig.w, "OUT_OF_RANGE", "not after its start");
    assert_int_not_equal(ask("tia", "update_incident", "'incident':{'id':'INC-1'%s}",
                             fields((struct times){BEGIN - 60, 0})),
                         WF_OK);
    refused(&rig.w, "NOT_COMMANDER", "commands");
}

static void a_later_post_takes_the_corrected_end(void **state)
{
    (void)state;
    SITE("");
    until(BEGIN);
    DECLARE();
    until(BEGIN + 30 * MINUTE); // the first post comes after the end
    POST(1, "ISSUE", "Down.", "");
    until(BEGIN + 3 * DAY);
    ok("ricardo", "resolve_incident", "'request':{" ONE "%s}",
       fields((struct times){0, BEGIN + 20 * MINUTE}));
    until(BEGIN + 4 * DAY);
    POST(1, "RESOLVED", "Over.", "");
    agree_on((struct times){BEGIN, BEGIN + 20 * MINUTE});
}

static void a_corrected_end_leaves_the_public_start_alone(void **state)
{
    (void)state;
    SITE("");
    until(BEGIN);
    DECLARE();
    until(BEGIN + DAY);
    POST(1, "ISSUE", "Down.", "");
    until(BEGIN + 2 * DAY);
    ok("ricardo", "resolve_incident", "'request':{" ONE ",'status_body':'Over.'%s}",
       fields((struct times){0, BEGIN + DAY + HOUR}));
    assert_times(on_the_page(), (struct times){BEGIN + DAY, BEGIN + DAY + HOUR});
    assert_true(report_explains());
}

static void a_duplicates_entry_ends_with_the_kept_incident(void **state)
{
    (void)state;
    SITE("");
    until(BEGIN);
    for (int i = 1; i <= 2; i++) {
        DECLARE();
        POST(i, "ISSUE", "Down.", "");
    }
    until(BEGIN + DAY);
    ok("ricardo", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    ok("ricardo", "resolve_incident", "'request':{" ONE ",'status_body':'Over.'%s}",
       fields((struct times){0, BEGIN + HOUR}));
    assert_int_equal(wf_state_site(rig.w.r, &facts, NULL), WF_OK);
    assert_int_equal(facts.n_stories, 2);
    for (size_t i = 0; i < facts.n_stories; i++)
        assert_int_equal(second(wf_story_ended(&facts.stories[i])), BEGIN + HOUR);
}

static void an_end_before_a_reopening_counts_only_if_nothing_was_posted_since(void **state)
{
    (void)state;
    resolved_late();
    TURN(1, "INVESTIGATING");
    until(BEGIN + 5 * DAY);
    TURN(1, "RESOLVED");
    assert_int_equal(correct((struct times){0, BEGIN + HOUR}, "endedAt"), WF_OK);
    agree_on((struct times){BEGIN, BEGIN + HOUR});
    TURN(1, "INVESTIGATING");
    POST(1, "ISSUE", "Down again.", "");
    until(BEGIN + 6 * DAY);
    TURN(1, "RESOLVED");
    assert_int_not_equal(correct((struct times){0, BEGIN + DAY}, "endedAt"), WF_OK);
    refused(&rig.w, "OUT_OF_RANGE", "posted again");
}

static void an_incident_that_ended_before_its_declaration_counts_at_its_worst(void **state)
{
    const struct times t = {BEGIN - 3 * HOUR, BEGIN - HOUR};

    (void)state;
    SITE("");
    until(BEGIN);
    ok("ricardo", "declare_incident", "'title':'Slow','component_groups':['Prod']");
    POST(1, "INVESTIGATING", "Slow.", "");
    until(BEGIN + MINUTE);
    ok("ricardo", "update_incident", "'incident':{'id':'INC-1','severity':1%s}",
       fields((struct times){t.start, 0}));
    POST(1, "ISSUE", "Down.", ",'states':{'major_outage':['Prod','Dev']}");
    until(BEGIN + 2 * MINUTE);
    ok("ricardo", "resolve_incident", "'request':{" ONE ",'status_body':'Over.'%s}",
       fields((struct times){0, t.end}));
    agree_on(t);
    const Wf__GetReliabilityReportResponse *r = reliability("2012-07", NULL);
    assert_int_equal(figure(r, WF__RELIABILITY_FIGURE__UPTIME, ""), 97);
    assert_int_equal(figure(r, WF__RELIABILITY_FIGURE__COMPONENT_UPTIME, "Dev"), 97);
}

static void a_post_that_repeats_the_incidents_times_goes_on_following_them(void **state)
{
    struct times t = {BEGIN, BEGIN + HOUR};

    (void)state;
    SITE("");
    until(BEGIN + DAY);
    ok("ricardo", "record_incident", "'title':'Down','component_groups':['Prod']%s", fields(t));
    ok("ricardo", "post_status",
       "'request':{" ONE ",'kind':'STATUS_KIND_RESOLVED','body':'B.','outage':{%s}}",
       fields(t) + 1);
    t.end += HOUR;
    assert_int_equal(correct(t, "endedAt"), WF_OK);
    agree_on(t);
}

static void a_withdrawn_post_takes_its_times_along(void **state)
{
    (void)state;
    resolved_late();
    ok("ricardo", "post_status",
       "'request':{" ONE ",'kind':'STATUS_KIND_UPDATE','body':'B.','outage':{%s}}",
       fields((struct times){0, BEGIN + HOUR}) + 1);
    agree_on((struct times){BEGIN, BEGIN + HOUR});
    ok("ricardo", "withdraw_status_post", ONE ",'number':3");
    agree_on((struct times){BEGIN, BEGIN + 3 * DAY});
}

static void a_reopening_keeps_the_first_corrected_end(void **state)
{
    (void)state;
    resolved_late();
    assert_int_equal(correct((struct times){0, BEGIN + HOUR}, "endedAt"), WF_OK);
    TURN(1, "INVESTIGATING");
    assert_null(incident(&rig.w, "INC-1")->ended_at);
    POST(1, "ISSUE", "Down again.", "");
    until(BEGIN + 4 * DAY + HOUR);
    TURN(1, "RESOLVED");
    POST(1, "RESOLVED", "Over again.", "");
    until(BEGIN + 5 * DAY);
    assert_int_equal(incident_seconds("2012-07"), 2 * HOUR);
    struct wf_outage_period *periods;
    struct wf_arena a;
    wf_arena_init_sure(&a);
    on_the_page();
    assert_int_equal(wf_story_periods(&a, facts.stories, &periods), 2);
    assert_int_equal(periods[0].to - periods[0].from + periods[1].to - periods[1].from,
                     2 * HOUR * 1000);
    wf_arena_free(&a);
}

static void a_recorded_incident_counts_when_it_happened_and_tells_nobody(void **state)
{
    const struct times t = {BEGIN, BEGIN + 90 * MINUTE};

    (void)state;
    rig.sends_outbound = true;
    contact("ricardo", "NTFY", "");
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://"
       "m','sender':'s@s.example'}");
    SITE(",'mail_provider':'mail'");
    ADD("a@x.example", "");
    ok("ada", "create_webhook", "'webhook':{'name':'all','url':'https://hook.example'}");
    until(40 * DAY);
    ok("sam", "record_incident",
       "'title':'Down','severity':2,'commander':'ricardo','component_groups':['Prod']%s",
       fields(t));
    assert_int_equal(incident(&rig.w, "INC-1")->visibility, 0);
    until(40 * DAY + HOUR);
    got("nothing");
    POST(1, "RESOLVED", "We were down.", "");
    until(40 * DAY + 2 * HOUR);
    for (const struct message *m; (m = next_message());)
        assert_null(strstr(m->line, "a@x.example"));
    agree_on(t);
    assert_int_equal(incident_seconds("2012-08"), 0);
    assert_int_equal(figure(reliability("2012-07", NULL), WF__RELIABILITY_FIGURE__INCIDENTS, ""),
                     1);
}

static void an_incident_from_before_the_cluster_counts(void **state)
{
    (void)state;
    until(MINUTE);
    ok("sam", "record_incident", "'title':'Down'%s", fields((struct times){-2 * DAY, -DAY}));
    until(HOUR);
    assert_int_equal(incident_seconds("2012-06"), DAY);
}

static void an_incident_begins_with_its_earliest_duplicate(void **state)
{
    (void)state;
    until(BEGIN);
    ok("ricardo", "declare_incident", "'title':'Kept'");
    ok("ricardo", "declare_incident", "'title':'The same'");
    ok("ricardo", "update_incident", "'incident':{'id':'INC-2'%s}",
       fields((struct times){BEGIN - HOUR, 0}));
    ok("ricardo", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    until(BEGIN + HOUR);
    TURN(1, "RESOLVED");
    until(BEGIN + DAY);
    assert_times(in_the_postmortem(), (struct times){BEGIN - HOUR, BEGIN + HOUR});
    assert_int_equal(incident_seconds("2012-07"), 2 * HOUR);
}

static void a_service_whose_alert_waited_is_affected(void **state)
{
    (void)state;
    contact("sam", "NTFY", "");
    steps(STEP("sam", 86400));
    ok("ada", "create_team", "'team':{'name':'shop'}");
    ok("ada", "create_service",
       "'service':{'name':'catalog','policy':'p','team':'shop','depends_on':['web']}");
    until(BEGIN);
    ok("ada", "trigger_alert",
       "'service':'web','signal':{'summary':'Down','severity':'ALERT_SEVERITY_CRITICAL'}");
    act("sam", "acknowledge", 1);
    ok("sam", "declare_incident", "'title':'Down','severity':1,'alert_id':'ALT-1'");
    ok("ada", "trigger_alert",
       "'service':'catalog','signal':{'key':'k','summary':'Fails','severity':'ALERT_SEVERITY_"
       "CRITICAL'}");
    until(BEGIN + 10 * MINUTE);
    ok("sam", "resolve_incident", "'request':{" ONE ",'resolve_alerts':true}");
    act("sam", "resolve", 2);
    until(BEGIN + HOUR);
    const Wf__GetReliabilityReportResponse *r = reliability("2012-07", "shop");
    assert_int_equal(figure(r, WF__RELIABILITY_FIGURE__INCIDENTS, ""), 1);
    assert_int_equal(figure(r, WF__RELIABILITY_FIGURE__SERVICE_TIME, "catalog"), 10 * MINUTE);
}

static void the_upgrade_gives_incidents_the_times_of_their_outages(void **state)
{
    world_schema = WF_SCHEMA_9;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    resolved_late();
    assert_int_equal(edit_outage(2, (struct times){0, BEGIN + 20 * MINUTE}), WF_OK);
    assert_int_equal(incident_seconds("2012-07"), 3 * DAY);
    ok(NULL, "migrate", "'schema':%d", WF_SCHEMA_VERSION);
    agree_on((struct times){BEGIN, BEGIN + 20 * MINUTE});
    rig_close(state);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(corrections_keep_all_three_in_agreement),
        PAGING_TEST(impossible_times_are_refused),
        PAGING_TEST(a_later_post_takes_the_corrected_end),
        PAGING_TEST(a_corrected_end_leaves_the_public_start_alone),
        PAGING_TEST(a_duplicates_entry_ends_with_the_kept_incident),
        PAGING_TEST(an_end_before_a_reopening_counts_only_if_nothing_was_posted_since),
        PAGING_TEST(an_incident_that_ended_before_its_declaration_counts_at_its_worst),
        PAGING_TEST(a_post_that_repeats_the_incidents_times_goes_on_following_them),
        PAGING_TEST(a_withdrawn_post_takes_its_times_along),
        PAGING_TEST(a_reopening_keeps_the_first_corrected_end),
        PAGING_TEST(a_recorded_incident_counts_when_it_happened_and_tells_nobody),
        PAGING_TEST(an_incident_from_before_the_cluster_counts),
        PAGING_TEST(an_incident_begins_with_its_earliest_duplicate),
        PAGING_TEST(a_service_whose_alert_waited_is_affected),
        cmocka_unit_test(the_upgrade_gives_incidents_the_times_of_their_outages),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
