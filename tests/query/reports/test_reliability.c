// SPDX-License-Identifier: Apache-2.0
// The reliability report. Two scripted quarters are compared with a separate calculation, which counts minutes from
// the script and never reads the state.
#include "review_rig.h"

#include <stdlib.h>

#include "domain/pager/time/dates.h"

#define FIGURE(name) WF__RELIABILITY_FIGURE__##name

// Minutes since the rig began. The quarters are those of Berlin, whose summer time ends in Q4.
#define MINUTE_OF(unix_s) (((unix_s)-1341026280) / 60)
enum {
    Q3 = MINUTE_OF(1341093600),
    Q4 = MINUTE_OF(1349042400),
    Q1 = MINUTE_OF(1356994800),
    DAY_MINUTES = 24 * 60,
    END = Q1 + 20 * DAY_MINUTES,
    REORGANISED = Q4 + 30 * DAY_MINUTES, // db goes from ops to data
    INCIDENTS = 60,
};

static int berlin(const char *name, wf_unix_ms from, wf_unix_ms to, struct wf_zone *out,
                  struct wf_err *err)
{
    if (strcmp(name, "Europe/Berlin") != 0)
        return zone(name, from, to, out, err);
    *out = (struct wf_zone){2, {{0, 2 * HOUR * 1000L}, {1351386000000, HOUR * 1000L}}};
    return WF_OK;
}

static const void *answer(const ProtobufCMessage *request)
{
    const struct wf_report_ask in_berlin = {"ada", rig.w.now, {never, NULL}, berlin};
    ProtobufCMessage *response;

    return wf_state_report(rig.w.r, &in_berlin, request, &response, &rig.w.err) == WF_OK ? response
                                                                                         : NULL;
}

static const Wf__GetReliabilityReportResponse *reliability(const char *period, const char *team)
{
    Wf__GetReliabilityReportRequest q = WF__GET_RELIABILITY_REPORT_REQUEST__INIT;

    q.period = period;
    q.teams = &team;
    q.n_teams = team != NULL;
    q.time_zone = "Europe/Berlin";
    q.csv = true;
    return answer(&q.base);
}

static const Wf__ListReportIncidentsResponse *behind(Wf__ListReportIncidentsRequest q)
{
    q.base =
        (ProtobufCMessage)PROTOBUF_C_MESSAGE_INIT(&wf__list_report_incidents_request__descriptor);
    q.subject = q.subject ? q.subject : "";
    q.page_token = q.page_token ? q.page_token : "";
    q.time_zone = "Europe/Berlin";
    return answer(&q.base);
}
#define BEHIND(...) behind((Wf__ListReportIncidentsRequest){__VA_ARGS__})

static void go_to(int64_t minute)
{
    until(minute * MINUTE);
    while (next_message())
        continue;
}

static void declare_outage(int severity, const char *more)
{
    ok("ricardo", "declare_incident", "'title':'Down','severity':%d%s", severity, more);
}

static void set_state(int incident, const char *state)
{
    ok("ricardo", "change_incident_state",
       "'incident_id':'INC-%d','command_epoch':%d,'to':'INCIDENT_STATE_%s','reason':'x'", incident,
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT epoch FROM incidents WHERE id = ?", "i",
                      (int64_t)incident),
       state);
}

static void set_severity(int incident, int severity)
{
    ok("ricardo", "update_incident", "'incident':{'id':'INC-%d','severity':%d},'command_epoch':1",
       incident, severity);
}

// --- the script ---------------------------------------------------------------------------------

enum kind { ORDINARY, DRILL, MERGED, PRIVATE };
enum step { ALERT, DECLARE, CHANGE, PAUSE, REOPEN, RESOLVE, PUBLISH, REPUBLISH, CLOSE, STEPS };

static struct scripted {
    enum kind kind;
    const char *service; // NULL: none
    int at[STEPS];       // 0: the step is left out
    int severity, later_severity;
    int alert;
    const char *closed_as, *action_team;
} script[INCIDENTS];

static void write_script(void)
{
    static const char *const services[] = {"web", "db", "db", NULL};
    g_autoptr(GRand) dice = g_rand_new_with_seed(138);
#define ROLL(n) g_rand_int_range(dice, 0, n)

    for (int i = 0; i < INCIDENTS; i++) {
        struct scripted *s = &script[i];
        // Two incidents span an edge. Each of the others may last into the next one.
        int t = i == 30   ? Q4 - 30
                : i == 59 ? Q1 - 30
                          : Q3 + 100 + i * 3 * DAY_MINUTES + ROLL(2 * DAY_MINUTES);
        *s = (struct scripted){.kind = i % 10 == 3   ? DRILL
                                       : i % 10 == 5 ? MERGED
                                       : i % 20 == 7 ? PRIVATE
                                                     : ORDINARY,
                               .service = services[ROLL(4)],
                               .severity = 1 + ROLL(4),
                               .at[DECLARE] = t};
        s->later_severity = s->severity % 4 + 1;
        bool ordinary = s->kind == ORDINARY;
        if (ordinary && s->service && ROLL(4))
            s->at[ALERT] = t - 1 - ROLL(90);
        if (ordinary && ROLL(2))
            s->at[CHANGE] = t += 1 + ROLL(100);
        if (ordinary && !ROLL(3)) {
            s->at[PAUSE] = t += 1 + ROLL(300);
            s->at[REOPEN] = t += 1 + ROLL(DAY_MINUTES);
        }
        s->at[RESOLVE] = t += 40 + ROLL(ordinary && !ROLL(3) ? 5 * DAY_MINUTES : 200);
        if (ordinary && ROLL(3)) {
            s->at[PUBLISH] = t + 1 + ROLL(10 * DAY_MINUTES);
            s->at[REPUBLISH] = s->at[PUBLISH] < Q4 ? s->at[PUBLISH] + 95 * DAY_MINUTES : 0;
        }
        s->closed_as = ROLL(3) ? "DONE" : "DROPPED";
        s->action_team = ROLL(3) ? "" : "data";
        if (ordinary && ROLL(4))
            s->at[CLOSE] = t + 1 + ROLL(i < 5 ? 120 * DAY_MINUTES : 12 * DAY_MINUTES);
    }
}

static void play_declaration(const struct scripted *s)
{
    g_autofree char *services = g_strdup_printf(",'services':['%s']", s->service ? s->service : "");
    g_autofree char *alert = g_strdup_printf(",'alert_id':'ALT-%d'", s->alert);

    if (s->kind == DRILL)
        ok("ricardo", "start_drill",
           "'scenario':{'name':'f','title':'Down','cues':[{'at':'3000s','fact':'x'}]},"
           "'participants':['ricardo']");
    else if (s->kind == PRIVATE)
        ok("ricardo", "declare_restricted",
           "'request':{'title':'Leak','severity':%d,'services':['web']},'visibility':%d,'salt'"
           ":" KEY,
           s->severity, WF__INCIDENT_VISIBILITY__PRIVATE);
    else
        declare_outage(s->severity, s->alert ? alert : s->service ? services : "");
    if (s->alert)
        act("sam", "resolve", s->alert);
}

static void play_resolution(const struct scripted *s, int number)
{
    char due[WF_RFC3339_SIZE];

    if (s->kind == MERGED) {
        ok("ricardo", "merge_incident", "'incident_id':'INC-%d','into':'INC-1','command_epoch':1",
           number);
        return;
    }
    set_state(number, "RESOLVED");
    if (s->kind != PRIVATE)
        ok("ricardo", "add_action",
           "'incident_id':'INC-%d','action':{'title':'Fix','owner':'tia','team':'%s','due_at':'%s'"
           "}",
           number, s->action_team, wf_rfc3339(rig.w.now + 300 * WF_DAY_MS, due));
}

static void play_step(struct scripted *s, enum step step)
{
    int number = (int)(s - script) + 1;

    if (step == ALERT) {
        ok("ada", "trigger_alert", "'service':'%s','signal':{'summary':'Down'}", s->service);
        s->alert = newest_alert();
        while (next_message())
            continue;
        act("sam", "acknowledge", s->alert);
    } else if (step == DECLARE) {
        play_declaration(s);
    } else if (step == CHANGE) {
        set_severity(number, s->later_severity);
    } else if (step == PAUSE || step == REOPEN) {
        set_state(number, step == PAUSE ? "RESOLVED" : "INVESTIGATING");
    } else if (step == RESOLVE) {
        play_resolution(s, number);
    } else if (step == CLOSE) {
        ok("ricardo", "update_action",
           "'incident_id':'INC-%d','action':{'number':1,'state':'ACTION_STATE_%s'}", number,
           s->closed_as);
    } else {
        ok("ricardo", "update_postmortem",
           "'postmortem':{'incident_id':'INC-%d','what_happened':'a','remedy':'b%d'}", number,
           step);
        ok("ricardo", "publish_postmortem", "'incident_id':'INC-%d','version':1", number);
    }
}

static void play_script(void)
{
    bool reorganised = false;

    for (int now = 0, next; now < END; now = next) {
        next = reorganised ? END : REORGANISED;
        for (int i = 0; i < INCIDENTS * STEPS; i++) {
            int at = script[i / STEPS].at[i % STEPS];
            if (at == now && now > 0)
                play_step(&script[i / STEPS], i % STEPS);
            next = at > now ? MIN(next, at) : next;
        }
        go_to(next);
        if (next == REORGANISED) {
            ok("ada", "update_service", "'service':{'name':'db','team':'data'}");
            reorganised = true;
        }
    }
}

// --- the separate calculation -------------------------------------------------------------------

struct expected {
    double value[FIGURE(SERVICE_TIME) + 1][5]; // by severity; for a service, web is 1 and db is 2
    int declare[INCIDENTS], resolve[INCIDENTS], n_declare, n_resolve;
};

static bool service_is_of(const char *service, int at, const char *team)
{
    return !team ||
           (service && !strcmp(team, !strcmp(service, "db") && at >= REORGANISED ? "data" : "ops"));
}

static bool counts_for(const struct scripted *s, const char *team)
{
    return s->kind == PRIVATE
               ? !team
               : s->kind == ORDINARY && service_is_of(s->service, s->at[DECLARE], team);
}

static int service_column(const struct scripted *s)
{
    return s->kind == PRIVATE || !s->service ? 0 : !strcmp(s->service, "web") ? 1 : 2;
}

// INC-1 also has the services of the duplicates that were merged into it.
static void add_to_services(double *by_service, const struct scripted *s, double amount)
{
    bool affects[3] = {};

    affects[service_column(s)] = true;
    for (int i = 0; s == script && i < INCIDENTS; i++)
        affects[service_column(&script[i])] |= script[i].kind == MERGED;
    for (size_t i = 0; i < G_N_ELEMENTS(affects); i++)
        by_service[i] += affects[i] * amount;
}

// 0: the incident is not open in that minute.
static int severity_in(const struct scripted *s, int minute)
{
    if (minute < s->at[DECLARE] || minute >= s->at[RESOLVE] ||
        (minute >= s->at[PAUSE] && minute < s->at[REOPEN]))
        return 0;
    return s->at[CHANGE] && minute >= s->at[CHANGE] ? s->later_severity : s->severity;
}

static int ascending(const void *a, const void *b)
{
    return *(const int *)a - *(const int *)b;
}

static double median(int *minutes, int n)
{
    qsort(minutes, (size_t)n, sizeof *minutes, ascending);
    if (n == 0)
        return -1;
    int below = minutes[(n - 1) / 2], above = minutes[n / 2];
    return (below + above) * 30.0;
}

#define IN(minute) ((minute) >= from && (minute) < to)

static void count_steps(const struct scripted *s, int from, int to, const char *team,
                        struct expected *x)
{
    if (s->at[ALERT] && IN(s->at[ALERT]) && service_is_of(s->service, s->at[ALERT], team)) {
        int hour = (s->at[ALERT] + 3 * 60 + 18) / 60 % 24; // sam lives in UTC
        x->value[FIGURE(DISTURBED_NIGHTS)][0] += hour >= 22 || hour < 7;
    }
    if (s->kind == ORDINARY &&
        (*s->action_team && team ? !strcmp(team, s->action_team) : counts_for(s, team))) {
        x->value[strcmp(s->closed_as, "DONE") == 0 ? FIGURE(ACTIONS_DONE) : FIGURE(ACTIONS_DROPPED)]
                [0] += IN(s->at[CLOSE]);
        x->value[FIGURE(ACTIONS_OPEN)][0] += !s->at[CLOSE] && IN(s->at[RESOLVE]);
    }
    if (!counts_for(s, team))
        return;
    if (IN(s->at[DECLARE])) {
        x->value[FIGURE(INCIDENTS)][0]++;
        x->value[FIGURE(INCIDENTS)]
                [s->at[CHANGE] ? MIN(s->severity, s->later_severity) : s->severity]++;
        add_to_services(x->value[FIGURE(SERVICE_INCIDENTS)], s, 1);
        if (s->at[ALERT])
            x->declare[x->n_declare++] = s->at[DECLARE] - s->at[ALERT];
    }
    if (IN(s->at[RESOLVE])) {
        x->resolve[x->n_resolve++] =
            s->at[RESOLVE] - s->at[DECLARE] - (s->at[REOPEN] - s->at[PAUSE]);
        x->value[FIGURE(POSTMORTEMS_DUE)][0] += s->kind == ORDINARY && !s->at[PUBLISH];
    }
    x->value[FIGURE(POSTMORTEMS_PUBLISHED)][0] += IN(s->at[PUBLISH]);
}

static struct expected calculate(int from, int to, const char *team)
{
    g_autofree bool *down = g_new0(bool, END);
    struct expected x = {0};
    int64_t up = 0;

    for (const struct scripted *s = script; s < script + INCIDENTS; s++) {
        count_steps(s, from, to, team, &x);
        for (int minute = s->at[DECLARE]; counts_for(s, team) && minute < s->at[RESOLVE];
             minute++) {
            int severity = IN(minute) ? severity_in(s, minute) : 0;
            if (severity == 0)
                continue;
            x.value[FIGURE(INCIDENT_TIME)][0] += 60;
            x.value[FIGURE(INCIDENT_TIME)][severity] += 60;
            add_to_services(x.value[FIGURE(SERVICE_TIME)], s, 60);
            down[minute] |= severity <= 2;
        }
    }
    for (int minute = from; minute < to; minute++)
        up += !down[minute];
    int64_t hundredths = up * 10000 / (to - from);
    x.value[FIGURE(UPTIME)][0] = (double)hundredths / 100;
    x.value[FIGURE(TIME_TO_DECLARE)][0] = median(x.declare, x.n_declare);
    x.value[FIGURE(TIME_TO_RESOLVE)][0] = median(x.resolve, x.n_resolve);
    return x;
}

static void check_value(const Wf__ReliabilityRow *row, const Wf__ReliabilityValue *value,
                        const struct expected *x)
{
    int column = !*row->subject ? (int)row->severity : !strcmp(row->subject, "web") ? 1 : 2;
    double found = value ? value->value : -1, wanted = x->value[row->figure][column];

    if (found != wanted)
        fail_msg("figure %d, %s: %f, not %f", row->figure, row->label, found, wanted);
}

// The list has as many incidents as the value says, and their parts add up to a sum.
static void check_list(const char *period, const char *team, const Wf__ReliabilityRow *row,
                       bool previous)
{
    const Wf__ReliabilityValue *value = previous ? row->previous : row->current;
    double sum = 0;

    if (!value || row->figure == FIGURE(DISTURBED_NIGHTS))
        return;
    const Wf__ListReportIncidentsResponse *list =
        BEHIND(.period = period, .teams = &team, .n_teams = team != NULL, .figure = row->figure,
               .severity = row->severity, .subject = row->subject, .previous = previous);
    assert_int_equal(list->n_incidents, value->incidents);
    assert_string_equal(list->row->current->text, value->text);
    for (size_t i = 0; i < list->n_incidents; i++)
        sum += list->incidents[i]->value;
    if (row->figure < FIGURE(TIME_TO_DECLARE) || row->figure > FIGURE(UPTIME))
        assert_true(sum == value->value);
}

static void check_report(const char *period, const char *team, const int edges[4])
{
    const struct expected before = calculate(edges[0], edges[1], team);
    const struct expected now = calculate(edges[2], edges[3], team);
    const Wf__GetReliabilityReportResponse *shared = reliability(period, team);

    assert_non_null(shared);
    size_t len = protobuf_c_message_get_packed_size(&shared->base);
    g_autofree uint8_t *packed = g_malloc(len);
    protobuf_c_message_pack(&shared->base, packed);
    Wf__GetReliabilityReportResponse *r =
        wf__get_reliability_report_response__unpack(NULL, len, packed);
    assert_in_range(r->n_rows, 19, 23);
    for (size_t i = 0; i < r->n_rows; i++) {
        const Wf__ReliabilityRow *row = r->rows[i];
        double sum = 0;
        check_value(row, row->current, &now);
        check_value(row, row->previous, &before);
        check_list(period, team, row, false);
        check_list(period, team, row, true);
        for (size_t k = 0; k < row->n_columns; k++)
            sum += row->columns[k];
        assert_true(row->n_columns == 0 || sum == row->current->value);
    }
    wf__get_reliability_report_response__free_unpacked(r, NULL);
}

static void check_all_reports(void)
{
    static const char *const teams[] = {NULL, "ops", "data"};
    enum { SEPTEMBER = Q4 - 30 * DAY_MINUTES, NOVEMBER = Q4 + 31 * DAY_MINUTES + 60 };

    for (size_t i = 0; i < G_N_ELEMENTS(teams); i++) {
        check_report("2012-Q4", teams[i], (int[]){Q3, Q4, Q4, Q1});
        check_report("2012-10", teams[i], (int[]){SEPTEMBER, Q4, Q4, NOVEMBER});
        check_report("", teams[i], (int[]){Q4, Q4 + END - Q1, Q1, END});
    }
}

static void two_quarters_match_a_separate_calculation(void **state)
{
    (void)state;
    write_script();
    play_script();
    const struct expected q4 = calculate(Q4, Q1, NULL);
    for (int figure = FIGURE(INCIDENTS); figure <= FIGURE(ACTIONS_OPEN); figure++)
        assert_true(q4.value[figure][0] > 0 || figure == FIGURE(COMPONENT_UPTIME) ||
                    figure == FIGURE(UNPOSTED_INCIDENTS));
    check_all_reports();

    ok("ada", "set_retention", "'days':8");
    until((int64_t)END * MINUTE + 5);
    assert_null(alert(1));
    check_report("2012-Q4", NULL, (int[]){Q3, Q4, Q4, Q1});
    check_report("2012-Q4", "data", (int[]){Q3, Q4, Q4, Q1});
}

// --- single rules -------------------------------------------------------------------------------

static void assert_csv_has(const char *period, const char *line)
{
    const char *csv = reliability(period, NULL)->csv;

    if (!strstr(csv, line))
        fail_msg("no %s in %s", line, csv);
}

static void an_unposted_outage_lowers_the_uptime_and_is_named(void **state)
{
    (void)state;
    ok("ada", "create_site", "'site':{'name':'s','url':'https://s.example','groups':['=Shop']}");
    go_to(Q3 + DAY_MINUTES);
    declare_outage(1, "");
    go_to(Q3 + DAY_MINUTES + 48);
    set_state(1, "RESOLVED");
    go_to(Q3 + 40 * DAY_MINUTES);
    assert_csv_has("2012-07", "\nuptime,,,percent,99.89,100,2012-07-01,2012-07-31,2012-06-30,");
    assert_csv_has("2012-07", "\ncomponent_uptime,,'=Shop,percent,100,");
    assert_csv_has("2012-07", "\nunposted_incidents,,,count,1,");

    declare_outage(2, "");
    ok("ricardo", "post_status",
       "'request':{'incident_id':'INC-2','command_epoch':1,'kind':1,'override_findings':true,"
       "'body':'The shop is down.','component_groups':['=Shop']}");
    go_to(Q3 + 50 * DAY_MINUTES); // it is still open, after 10 of the month's 19 days
    assert_csv_has("2012-08", "\nuptime,,,percent,47.36,");
    assert_csv_has("2012-08", "\ncomponent_uptime,,'=Shop,percent,47.36,100,");
    assert_csv_has("2012-08", "\nunposted_incidents,,,count,0,1,");
    assert_csv_has("2012-08", "\ntime_to_resolve,,,seconds,,2880,");
    assert_string_equal(
        BEHIND(.period = "2012-08", .figure = FIGURE(COMPONENT_UPTIME), .subject = "=shop")
            ->incidents[0]
            ->text,
        "240 h");
}

static void a_severity_that_is_changed_after_the_resolution_is_a_correction(void **state)
{
    (void)state;
    go_to(Q3);
    declare_outage(1, "");
    go_to(Q3 + 10);
    set_severity(1, 3);
    go_to(Q3 + 30);
    set_state(1, "RESOLVED");
    assert_csv_has("", "\nincidents,sev1,,count,1,");
    assert_csv_has("", "\nincident_time,sev3,,seconds,1200,");
    set_severity(1, 4);
    assert_csv_has("", "\nincidents,sev4,,count,1,");
    assert_csv_has("", "\nincident_time,sev4,,seconds,1800,");
}

static void merge(int duplicate, int into)
{
    ok("ricardo", "merge_incident", "'incident_id':'INC-%d','into':'INC-%d','command_epoch':1",
       duplicate, into);
}

static void an_outage_begins_with_its_earliest_duplicate(void **state)
{
    (void)state;
    go_to(Q3);
    ok("ada", "trigger_alert", "'service':'db','signal':{'summary':'Down'}");
    go_to(Q3 + 20);
    play_declaration(&(struct scripted){.severity = 1, .alert = newest_alert()});
    go_to(Q3 + 30);
    declare_outage(2, "");
    go_to(Q3 + 60);
    declare_outage(2, "");
    merge(1, 2);
    merge(2, 3);
    go_to(Q3 + 70);
    assert_csv_has("", "\nincidents,,,count,1,");
    assert_csv_has("", "\ntime_to_declare,,,seconds,1200,");
    assert_csv_has("", "\nincident_time,,,seconds,3000,");
    assert_csv_has("", "\nincident_time,sev1,,seconds,2400,");

    set_state(1, "INVESTIGATING"); // no longer a duplicate, but its alert stays with INC-3
    assert_csv_has("", "\ntime_to_declare,,,seconds,1800,");
}

static void a_private_incident_counts_without_its_texts(void **state)
{
    (void)state;
    go_to(Q3);
    play_declaration(&(struct scripted){.kind = PRIVATE, .severity = 2});
    declare_outage(3, ",'services':['web']");
    const Wf__ListReportIncidentsResponse *list = BEHIND(.period = "", .page_size = 1);
    assert_string_equal(list->incidents[0]->incident_id, "INC-2");
    g_autofree char *token = g_strdup(list->next_page_token);
    list = BEHIND(.period = "", .page_token = token);
    assert_int_equal(list->n_incidents, 1);
    assert_string_equal(list->incidents[0]->title, "Private incident");
    assert_string_equal(list->incidents[0]->service, "");
    const Wf__GetReliabilityReportResponse *r = reliability("", "ops");
    assert_string_equal(r->rows[0]->current->text, "1");
    assert_null(r->rows[0]->previous); // the cluster did not exist
    assert_non_null(strstr(r->notes[r->n_notes - 1], "leaves out 1 incident"));
}

static void bad_requests_say_what_is_wrong(void **state)
{
    static const char *const periods[] = {"2012",    "2012-Q5",   "2012-13", "2012-1",
                                          "1969-Q1", "2012-06\n", "2012-Q4"};

    (void)state;
    for (size_t i = 0; i < G_N_ELEMENTS(periods); i++) {
        assert_null(reliability(periods[i], NULL));
        assert_non_null(strstr(rig.w.err.msg, "period: "));
    }
    assert_null(reliability("", "opps"));
    assert_null(reliability("2000-q1", NULL)->rows[0]->current);
    assert_null(BEHIND(.period = "", .figure = FIGURE(DISTURBED_NIGHTS)));
    assert_null(BEHIND(.period = "", .figure = 99));
    assert_null(BEHIND(.period = "", .figure = FIGURE(UPTIME), .severity = WF__SEVERITY__SEV1));
    assert_null(BEHIND(.period = "", .figure = FIGURE(SERVICE_TIME)));
    assert_null(BEHIND(.period = "", .figure = FIGURE(COMPONENT_UPTIME), .subject = "Shop"));
}

static int open_company(void **state)
{
    (void)state;
    rig_open_in_memory();
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 3600));
    ok("ada", "create_team", "'team':{'name':'ops'}");
    ok("ada", "create_team", "'team':{'name':'data'}");
    ok("ada", "update_service", "'service':{'name':'web','team':'ops','ack_timeout':'7200s'}");
    ok("ada", "create_service",
       "'service':{'name':'db','policy':'p','team':'ops','ack_timeout':'7200s'}");
    return 0;
}

static int close_company(void **state)
{
    (void)state;
    rig_discard();
    return 0;
}

int main(void)
{
#define COMPANY_TEST(name) cmocka_unit_test_setup_teardown(name, open_company, close_company)
    const struct CMUnitTest tests[] = {
        COMPANY_TEST(two_quarters_match_a_separate_calculation),
        COMPANY_TEST(an_unposted_outage_lowers_the_uptime_and_is_named),
        COMPANY_TEST(a_severity_that_is_changed_after_the_resolution_is_a_correction),
        COMPANY_TEST(an_outage_begins_with_its_earliest_duplicate),
        COMPANY_TEST(a_private_incident_counts_without_its_texts),
        COMPANY_TEST(bad_requests_say_what_is_wrong),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
