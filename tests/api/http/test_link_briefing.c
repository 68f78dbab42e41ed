// SPDX-License-Identifier: Apache-2.0
// What a link tells its reader about the incident and about earlier occurrences, and what needs a login.
#include <stdio.h>
#include <string.h>

#include "api/core/context.h"
#include "base/limits.h"
#include "check.h"
#include "outside.h"
#include "state/paging.h"

#define ONE      "'incidentId':'INC-1'"
#define STANDING "https://meet.test/standing"
#define BUTTON   "go huge\" rel=\"noreferrer\" href=\""

static char path[100], html[32000];

// Opens the newest link, or posts the form there.
static int visit(struct world *w, const char *query, const char *form)
{
    char url[200];
    snprintf(url, sizeof url, "%s%s", path, query);
    struct wf_exchange *ex =
        outside_send(w, fake_new(form ? "POST" : "GET", url, 20), form ? form : "");
    for (int i = 0; !ex->status && i < 100; i++)
        world_step(w);
    int status = ex->status;
    snprintf(html, sizeof html, "%s", status == 303 ? fake_answer(ex, "location") : fake_text(ex));
    fake_close(ex, WF_OK);
    return status;
}

static bool shows(const char *words)
{
    return strstr(html, words) != NULL;
}

static void open_newest_page(struct world *w)
{
    char token[WF_PAGE_TOKEN_SIZE];
    const Wf__Delivery *d;
    struct wf_err err;

    world_pass(w, 61000); // a phone gets one message a minute
    for (uint64_t n = 1; wf_state_delivery(w->api->reader, n, &d, &err) == WF_OK; n++)
        if (d->page->kind == WF__PAGE_KIND__ALERT)
            snprintf(path, sizeof path, "/a/%s",
                     wf_page_token(w->api->o.pager_key, n, d->page->key, token));
    assert_int_equal(visit(w, "", NULL), 200);
}

static void post_sitrep(struct world *w)
{
    outside_call(w, "IncidentService/PostSitrep",
                 "{" ONE
                 ",'whatIsBroken':'Payments <all>','impact':'Portugal','beingDone':'Failing "
                 "over','who':'Ada'}");
    outside_call(w, "IncidentService/UpdateImpact", "{" ONE ",'impact':{'customersAffected':120}}");
}

// method: how the incident is declared. fields: more of the declaration.
static void declare_with_sitrep(struct world *w, const char *method, const char *fields)
{
    outside_page(w, "CHANNEL_SMS");
    outside_call(w, "AlertService/ResolveAlert", "{'alertId':'ALT-1'}");
    outside_call(w, "SettingsService/UpdateSettings",
                 "{'settings':{'incidentCallUrl':'" STANDING "'}}");
    outside_call(w, method, "{'title':'Cards fail'%s}", fields);
    post_sitrep(w);
}

static void ask_ricardo_to_join(struct world *w, const char *method, const char *fields)
{
    declare_with_sitrep(w, method, fields);
    outside_call(w, "AlertService/CallPeople", "{" ONE ",'targets':['ricardo'],'why':'Help'}");
    open_newest_page(w);
}

static void a_request_shows_the_incident_and_accepting_leads_to_the_call(void **state)
{
    struct world *w = *state;
    ask_ricardo_to_join(w, "IncidentService/DeclareIncident", "");
    assert_true(shows("Payments &lt;all&gt;") && shows("Failing over") && shows("120 customers"));
    assert_true(shows("<dt>Commander<dd>") && shows(STANDING) && shows("Accept</button>"));
    assert_int_equal(visit(w, "?sitrep", NULL), 200);
    assert_true(shows("Failing over") && !shows("<button"));
    assert_int_equal(visit(w, "", "do=ack"), 200);
    assert_true(shows(BUTTON STANDING) && shows("/i/INC-1\">Open incident<"));
    outside_call(w, "IncidentService/UpdateIncident",
                 "{'incident':{'id':'INC-1','callUrl':'https://meet.test/moved'}}");
    visit(w, "", NULL);
    assert_true(shows(BUTTON "https://meet.test/moved") && !shows(STANDING));
    outside_call(w, "IncidentService/ChangeIncidentState",
                 "{" ONE ",'to':'INCIDENT_STATE_RESOLVED'}");
    world_pass(w, 1000);
    visit(w, "", NULL);
    assert_true(shows("INC-1 is resolved.") && !shows("go huge") && !shows("Join the"));
}

static void a_call_link_of_its_own_wins(void **state)
{
    struct world *w = *state;
    declare_with_sitrep(w, "IncidentService/DeclareIncident", ",'callUrl':'https://meet.test/own'");
    outside_call(w, "AlertService/CallPeople",
                 "{" ONE ",'targets':['ricardo'],'why':'DB','url':'https://meet.test/db'}");
    open_newest_page(w);
    visit(w, "", "do=ack");
    assert_true(shows(BUTTON "https://meet.test/db") && shows("https://meet.test/own"));
    assert_false(shows(STANDING));
}

static void a_merged_incidents_link_shows_the_one_that_was_kept(void **state)
{
    struct world *w = *state;
    ask_ricardo_to_join(w, "IncidentService/DeclareIncident", "");
    outside_call(w, "IncidentService/DeclareIncident", "{'title':'Database down'}");
    outside_call(w, "IncidentService/MergeIncident", "{" ONE ",'into':'INC-2'}");
    visit(w, "", "do=ack");
    assert_true(shows("Database down") && !shows("INC-1") && shows("/i/INC-2\">Open"));
}

static void a_link_shows_the_readers_own_open_tasks(void **state)
{
    struct world *w = *state;
    ask_ricardo_to_join(w, "IncidentService/DeclareIncident", "");
    assert_false(shows("Your task"));
    outside_call(w, "IncidentService/AddTask", "{" ONE ",'title':'Drain <eu>','owner':'ricardo'}");
    outside_call(w, "IncidentService/AddTask", "{" ONE ",'title':'For anybody'}");
    visit(w, "", NULL);
    assert_true(shows("Your task<") && shows("Drain &lt;eu&gt;") && !shows("For anybody"));
    outside_call(w, "IncidentService/UpdateTask", "{" ONE ",'task':{'number':1,'closed':true}}");
    visit(w, "", NULL);
    assert_false(shows("Your task"));
}

static void a_private_incident_needs_a_login_until_it_is_opened(void **state)
{
    struct world *w = *state;
    ask_ricardo_to_join(w, "IncidentService/DeclareRestrictedIncident",
                        ",'visibility':'INCIDENT_VISIBILITY_PRIVATE'");
    outside_call(w, "IncidentService/AddTask", "{" ONE ",'title':'Cards','owner':'ricardo'}");
    const char *const requests[][2] = {{"", NULL}, {"?sitrep", NULL}, {"", "do=ack"}};
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal(visit(w, requests[i][0], requests[i][1]), 200);
        assert_true(shows("Log in to read"));
        assert_false(shows("Cards") || shows("Failing") || shows("120 cust") || shows("meet.test"));
    }
    assert_true(shows("go huge\" href=\"/i/INC-1\">Open incident<"));
    outside_call(w, "IncidentService/DiscloseIncident", "{" ONE "}");
    visit(w, "", NULL);
    assert_true(shows("Failing over") && !shows(STANDING));
}

static void an_expired_link_shows_no_sitrep(void **state)
{
    struct world *w = *state;
    ask_ricardo_to_join(w, "IncidentService/DeclareIncident", "");
    world_pass(w, WF_ANSWER_MS);
    assert_int_equal(visit(w, "?sitrep", NULL), 410);
    assert_false(shows("Failing"));
}

static void trigger(struct world *w, const char *summary)
{
    outside_call(w, "AlertService/TriggerAlert", "{'service':'runtime','signal':{'summary':'%s'}}",
                 summary);
}

static void note_and_resolve(struct world *w, int alert, const char *text)
{
    if (text)
        outside_call(w, "AlertService/AddAlertNote", "{'alertId':'ALT-%d','text':'%s'}", alert,
                     text);
    outside_call(w, "AlertService/ResolveAlert", "{'alertId':'ALT-%d'}", alert);
}

static void an_alert_shows_what_fixed_it_last_time(void **state)
{
    struct world *w = *state;
    outside_page(w, "CHANNEL_SMS");
    note_and_resolve(w, 1, "Deleted the <old> logs");
    trigger(w, "another problem");
    note_and_resolve(w, 2, "Restarted it");
    trigger(w, "disk <full>");
    note_and_resolve(w, 3, NULL);
    trigger(w, "disk <full>");
    open_newest_page(w);
    assert_true(shows("Deleted the &lt;old&gt; logs") && shows(">ALT-1</a>") &&
                !shows("Restarted"));
    outside_call(w, "ServiceService/UpdateService",
                 "{'service':{'name':'runtime','runbooksNeedLogin':true}}");
    visit(w, "", NULL);
    assert_false(shows("Deleted the"));
}

// --- handovers ---

static bool alert_has(struct world *w, const char *json)
{
    return strstr(outside_call(w, "AlertService/GetAlert", "{'alertId':'ALT-1'}"), json) != NULL;
}

static void a_link_shows_and_adds_the_alerts_notes(void **state)
{
    static char too_long[WF_BODY_MAX + 100] = "do=note&text=";
    struct world *w = *state;
    outside_page(w, "CHANNEL_SMS");
    outside_call(w, "AlertService/AddAlertNote", "{'alertId':'ALT-1','text':'Rolled back <v2>'}");
    open_newest_page(w);
    assert_true(shows("Rolled back &lt;v2&gt;") && shows("Add a note"));
    for (int taps = 0; taps < 2; taps++)
        assert_int_equal(visit(w, "", "page=1&do=note&alert=ALT-1&text=Z%C3%BCrich%0D%0Atoo"), 303);
    const char *notes = outside_call(w, "AlertService/ListAlertNotes", "{'alertId':'ALT-1'}");
    assert_non_null(strstr(notes, "Zürich\\ntoo"));
    assert_null(strstr(strstr(notes, "Zürich") + 1, "Zürich"));
    assert_true(alert_has(w, "TRIGGERED"));

    trigger(w, "another problem");
    assert_int_equal(visit(w, "", "do=note&alert=ALT-2&text=Not+mine"), 404);
    assert_true(shows("Nothing was done") && shows(">Not mine</textarea>"));
    assert_int_equal(visit(w, "", "do=note&text=+"), 400);
    memset(too_long + strlen(too_long), 'x', WF_BODY_MAX + 1);
    assert_int_equal(visit(w, "", too_long), 400);
    assert_true(shows("shorten it") && shows(too_long + strlen("do=note&text=")));

    for (int i = 0; i < 12; i++)
        outside_call(w, "AlertService/AddAlertNote", "{'alertId':'ALT-1','text':'Step %d.'}", i);
    visit(w, "", NULL);
    assert_true(shows("Step 11.") && !shows("Step 8.") && shows("?notes"));
    visit(w, "?notes", NULL);
    assert_true(shows("Step 2.") && shows("4 earlier in the console"));
    outside_call(w, "ServiceService/UpdateService",
                 "{'service':{'name':'runtime','runbooksNeedLogin':true}}");
    visit(w, "?notes", NULL);
    assert_true(!shows("Step 11.") && shows("14 notes"));
}

static void a_link_snoozes_for_the_chosen_time(void **state)
{
    struct world *w = *state;
    outside_page(w, "CHANNEL_SMS");
    open_newest_page(w);
    assert_int_equal(visit(w, "", "do=snooze&seconds=9999999"), 400);
    assert_int_equal(visit(w, "", "do=snooze&seconds=14400"), 200);
    assert_true(shows("You snoozed this") && !shows("4 hours"));
    world_pass(w, 3 * 3600 * 1000);
    assert_true(alert_has(w, "ACKNOWLEDGED"));
    world_pass(w, 3601 * 1000);
    assert_true(alert_has(w, "TRIGGERED"));
}

static void an_old_link_takes_a_moved_alert_back_only_on_purpose(void **state)
{
    struct world *w = *state;
    outside_page(w, "CHANNEL_SMS");
    open_newest_page(w);
    outside_call(w, "AccessService/GrantRole",
                 "{'name':'cy','kind':'ACTOR_KIND_USER','role':'ROLE_RESPONDER'}");
    outside_call(w, "PolicyService/CreatePolicy",
                 "{'policy':{'name':'db','steps':[{'users':['cy']}]}}");
    outside_call(w, "ServiceService/CreateService",
                 "{'service':{'name':'db','displayName':'Postgres','policy':'db'}}");
    outside_call(w, "AlertService/MoveAlert", "{'alertId':'ALT-1','service':'db'}");
    visit(w, "", NULL);
    assert_true(shows("You</bdi> moved this alert to <bdi>Postgres") && shows("Take it back"));
    assert_false(shows("go huge") || shows("Snooze"));
    assert_int_equal(visit(w, "/ack", ""), 409);
    assert_int_equal(visit(w, "", "do=ack"), 409);
    assert_int_equal(visit(w, "", "do=snooze"), 409);
    assert_true(alert_has(w, "TRIGGERED"));
    assert_int_equal(visit(w, "", "do=back"), 200);
    assert_true(shows("You acknowledged") && alert_has(w, "ACKNOWLEDGED"));
}

// --- personal and shared links ---

struct recipient {
    const char *channel, *address, *secret, *settings;
    bool personal;
};

#define HOOK "https://hooks.test/1"
static const struct recipient recipients[] = {
    {"TEAMS", "ricardo@example.test", HOOK, "", false},
    {"DISCORD", "80351110224678912", HOOK, "", false},
    {"GOOGLE_CHAT", "123456789", HOOK, "", false},
    {"MATRIX", "!ops:example.test", "token", ",'url':'https://matrix.test'", false},
    {"TELEGRAM", "-1001234", "1:token", "", false},
    {"TELEGRAM", "1234", "1:token", "", true},
    {"SLACK", "#ops", "xoxb-1", "", false},
    {"SLACK", "C012AB3CD", "xoxb-1", "", false},
    {"SLACK", "U012AB3CD", HOOK, "", false},
    {"SLACK", "U012AB3CD", "xoxb-1 signing", "", true},
    {"MATTERMOST", "ops", HOOK, "", false},
    {"MATTERMOST", "@ricardo", HOOK, "", true},
    {"WEBHOOK", "#ops", "key", ",'url':'" HOOK "'", false},
    {"WEBHOOK", "ricardo", "key", ",'url':'" HOOK "'", true},
    {"NTFY", "ricardo-8f3a", "token", "", true},
};

static void add_contact(struct world *w, const struct recipient *to)
{
    char contact[32];
    const Wf__Delivery *d;
    struct wf_err err;

    outside_call(w, "ProviderService/CreateProvider",
                 "{'provider':{'name':'chat','channel':'CHANNEL_%s'%s}}", to->channel,
                 to->settings);
    outside_call(w, "ProviderService/SetProviderSecret", "{'name':'chat','secret':'%s'}",
                 to->secret);
    world_value(outside_call(w, "ContactService/CreateContact",
                             "{'contact':{'channel':'CHANNEL_%s','address':'%s'}}", to->channel,
                             to->address),
                "id", contact, sizeof contact);
    world_pass(w, 1);
    assert_int_equal(wf_state_delivery(w->api->reader, 1, &d, &err), WF_OK);
    outside_call(w, "ContactService/VerifyContact", "{'contactId':'%s','code':'%06u'}", contact,
                 d->verification_code);
}

static void expect_text(const struct recipient *to, const char *words, bool shown)
{
    if (shows(words) != shown)
        fail_msg("%s %s: \"%s\" is %s: %s", to->channel, to->address, words,
                 shown ? "missing" : "shown", strstr(html, "</style>"));
}

static void check_link_of(struct world *w, const struct recipient *to)
{
    static const char *const texts[] = {"Drain the node", "Deleted the logs", "Failing over",
                                        "Cards fail",     "120 customers",    "meet.test"};

    outside_call(w, "RunbookService/CreateRunbook",
                 "{'runbook':{'name':'disk','service':'runtime','body':'Drain the node'}}");
    trigger(w, "disk full");
    note_and_resolve(w, 1, "Deleted the logs");
    add_contact(w, to);
    trigger(w, "disk full");
    outside_call(w, "IncidentService/DeclareRestrictedIncident",
                 "{'title':'Cards fail','callUrl':'" STANDING
                 "','visibility':'INCIDENT_VISIBILITY_QUIET'}");
    post_sitrep(w);
    open_newest_page(w);
    outside_call(w, "AlertService/AttachAlert", "{" ONE ",'alertId':'ALT-2'}");
    const char *const requests[][2] = {
        {"", NULL}, {"?sitrep", NULL}, {"?runbook", NULL}, {"", "do=ack"}};
    for (size_t i = 0; i < 4; i++) {
        assert_int_equal(visit(w, requests[i][0], requests[i][1]), 200);
        for (size_t k = 0; k < 6 && (!to->personal || !*requests[i][0]); k++)
            expect_text(to, texts[k], to->personal);
        expect_text(to, "Log in to read", !to->personal);
    }
    expect_text(to, "You acknowledged", true);
    expect_text(to, "Add a note", to->personal);
    expect_text(to, "Reassign…", to->personal);
    assert_int_equal(visit(w, "", "do=reassign"), to->personal ? 400 : 403);
    assert_int_equal(visit(w, "", "do=note&text=Restarted"), to->personal ? 200 : 403);
    outside_call(w, "AlertService/AddAlertNote", "{'alertId':'ALT-2','text':'Rolled back'}");
    visit(w, "?notes", NULL);
    expect_text(to, "Rolled back", to->personal);
}

static void a_link_in_a_shared_channel_shows_no_sitrep_notes_or_runbook(void **state)
{
    for (size_t i = 0; i < sizeof recipients / sizeof *recipients; i++) {
        check_link_of(*state, &recipients[i]);
        outside_end(state);
        outside_make(state);
    }
}

// --- outages ---

// ricardo has a page for ALT-1 of runtime. ALT-2 of db and ALT-3 of shop page him afterwards.
static void three_services_alert(struct world *w, const struct recipient *to)
{
    add_contact(w, to);
    outside_call(w, "TeamService/CreateTeam", "{'team':{'name':'sales','displayName':'Sales'}}");
    trigger(w, "errors");
    open_newest_page(w);
    for (int i = 0; i < 2; i++) {
        outside_call(w, "ServiceService/CreateService", "{'service':{'name':'%s','policy':'p'%s}}",
                     i == 0 ? "db" : "shop", i == 0 ? "" : ",'team':'sales'");
        outside_call(w, "AlertService/TriggerAlert",
                     "{'service':'%s','signal':{'summary':'<down>'}}", i == 0 ? "db" : "shop");
    }
    assert_int_equal(visit(w, "", NULL), 200);
}

static bool is_silenced(struct world *w, int number)
{
    world_pass(w, 10);
    return strstr(outside_call(w, "AlertService/GetAlert", "{'alertId':'ALT-%d'}", number),
                  "ALERT_STATE_SILENCED") != NULL;
}

static const struct recipient *const personal =
    &recipients[sizeof recipients / sizeof *recipients - 1];

static void a_link_names_a_cause_and_pages_a_team(void **state)
{
    struct world *w = *state;
    three_services_alert(w, personal);
    assert_true(shows("Is this the cause of 2 other alerts?") && !shows("type=\"checkbox"));
    visit(w, "?cause=ALT-2", NULL);
    assert_true(shows("&lt;down&gt;</h1>") && shows("Stop paging for 2 alerts of 1 team<"));
    visit(w, "", "do=hold&behind=ALT-9&s0=ALT-1");
    assert_true(shows("Nothing was done"));
    visit(w, "", "do=hold&behind=ALT-2"); // an empty list would stand for all alerts
    assert_true(shows("Count the ticked alerts") && !shows("Stop paging"));
    visit(w, "", "do=hold&behind=ALT-2&s0=ALT-1&counted=0");
    assert_true(shows("Stop paging for 1 alert<") && !is_silenced(w, 1));
    assert_int_equal(visit(w, "", "do=hold&behind=ALT-2&s2=ALT-3"), 403); // without his own alert
    assert_true(shows("Triggered</span>"));
    assert_int_equal(visit(w, "", "do=hold&behind=ALT-2&s0=ALT-1&s1=ALT-3"), 200);
    assert_true(shows("You acknowledged") && shows("The alerts of runtime and shop"));
    outside_call(w, "AlertService/AcknowledgeAlert", "{'alertId':'ALT-2'}");
    assert_true(is_silenced(w, 3));
    visit(w, "?outage", NULL);
    assert_true(shows("2 alerts of 1 team wait for db") && shows("<b>Sales</b> shop"));
    assert_true(strstr(html, "Page us") < strstr(html, "Page them"));
    visit(w, "?cause", NULL); // his alert is a symptom now
    assert_true(shows("Waiting for db") && !shows("type=\"checkbox") && !shows("Page them"));
    visit(w, "", "do=release&behind=ALT-2");
    assert_true(shows("Nothing was done") && is_silenced(w, 3));
    assert_int_equal(visit(w, "", "do=release&behind=ALT-2&team=sales"), 200);
    assert_false(is_silenced(w, 3));
}

static void the_link_of_a_moved_alert_names_no_cause(void **state)
{
    struct world *w = *state;
    three_services_alert(w, personal);
    outside_call(w, "AccessService/GrantRole", "{'name':'hal','role':'ROLE_RESPONDER'}");
    outside_call(w, "PolicyService/CreatePolicy",
                 "{'policy':{'name':'h','steps':[{'users':['hal']}]}}");
    outside_call(w, "ServiceService/CreateService", "{'service':{'name':'mail','policy':'h'}}");
    outside_call(w, "AlertService/MoveAlert", "{'alertId':'ALT-1','service':'mail'}");
    visit(w, "?cause", NULL);
    assert_false(shows("type=\"checkbox") || shows("Is this the cause"));
    assert_int_equal(visit(w, "", "do=hold&behind=ALT-1&s0=ALT-2&s1=ALT-3"), 409);
    assert_true(alert_has(w, "TRIGGERED") && !is_silenced(w, 3));
}

// Points the link at the newest message of that kind.
static void open_notice(struct world *w, Wf__NoticeKind kind)
{
    char token[WF_PAGE_TOKEN_SIZE];
    const Wf__Delivery *d;
    struct wf_err err;

    *path = '\0';
    for (int i = 0; i < 3; i++)
        world_pass(w, 6000);
    for (uint64_t n = 1; wf_state_delivery(w->api->reader, n, &d, &err) == WF_OK; n++)
        if (d->page->notice_kind == kind)
            snprintf(path, sizeof path, "/a/%s",
                     wf_page_token(w->api->o.pager_key, n, d->page->key, token));
    assert_string_not_equal(path, "");
    assert_int_equal(visit(w, "", NULL), 200);
}

// ricardo commands INC-1, which holds the region of ALT-1.
static void hold_a_place(struct world *w, const struct recipient *to)
{
    add_contact(w, to);
    outside_call(w, "IncidentService/DeclareIncident", "{'title':'Down'}");
    outside_call(w, "IncidentService/HoldPlace", "{" ONE ",'matchers':['region=eu<1>']}");
    outside_call(w, "AlertService/TriggerAlert",
                 "{'service':'runtime','signal':{'summary':'errors','labels':[{'name':'region',"
                 "'value':'eu<1>'}]}}");
    assert_true(is_silenced(w, 1));
    open_notice(w, WF__NOTICE_KIND__PLACE_NEWS);
}

static void a_commander_keeps_holding_from_the_page_that_asks(void **state)
{
    struct world *w = *state;
    hold_a_place(w, personal);
    assert_true(shows("INC-1 holds eu&lt;1&gt;.") && shows("End the hold: page them"));
    visit(w, "", "do=hold-place&place=region%3Dus"); // it was not offered
    assert_true(shows("Nothing was done"));
    world_pass(w, 30 * 60000);
    open_newest_page(w);
    assert_true(shows("Keep holding</button>") && shows("End the hold") && !shows("Escalate"));
    assert_int_equal(visit(w, "", "do=ack"), 200);
    assert_true(shows("You chose \"Keep holding\""));
    world_pass(w, 15 * 60000);
    assert_true(is_silenced(w, 1));
    visit(w, "", "do=end-hold&behind=HOLD-1");
    assert_true(shows("INC-1 no longer holds") && !is_silenced(w, 1));
}

static void a_notice_in_a_shared_channel_shows_and_does_nothing(void **state)
{
    struct world *w = *state;
    hold_a_place(w, &recipients[0]);
    assert_true(shows("Log in to see") && !shows("eu&lt;1&gt;") && !shows("<button"));
    assert_int_equal(visit(w, "", "do=end-hold&behind=HOLD-1"), 403);
    assert_int_equal(visit(w, "", "do=release&behind=HOLD-1&service=runtime"), 403);
    assert_true(is_silenced(w, 1));
}

static void a_link_in_a_shared_channel_names_no_cause(void **state)
{
    struct world *w = *state;
    three_services_alert(w, &recipients[0]);
    assert_false(shows("Is this the cause"));
    visit(w, "?cause", NULL);
    assert_false(shows("type=\"checkbox"));
    assert_int_equal(visit(w, "", "do=hold&behind=ALT-1&s1=ALT-2&s2=ALT-3"), 403);
    assert_false(is_silenced(w, 3));
    outside_call(w, "AlertService/AcknowledgeAlert", "{'alertId':'ALT-1'}");
    outside_call(w, "AlertService/HoldAlerts", "{'behind':'ALT-1'}");
    assert_int_equal(visit(w, "", "do=release&behind=ALT-1"), 403);
    assert_true(is_silenced(w, 3) && !shows("Page them"));
}

// --- bundles and buttons ---

static void a_bundles_link_shows_an_alert_that_still_needs_an_answer(void **state)
{
    struct world *w = *state;
    outside_page(w, "CHANNEL_SMS");
    trigger(w, "certificate expires");
    trigger(w, "no primary");
    trigger(w, "queue is long");
    open_newest_page(w);
    assert_true(shows("Acknowledge all 3<"));
    note_and_resolve(w, 2, NULL);
    visit(w, "", NULL);
    assert_true(shows("2 alerts, 2 problems") && shows("Acknowledge all 2<"));
    assert_false(shows("Resolved by") || shows("certificate"));
    outside_call(w, "AlertService/AcknowledgeAlert", "{'alertId':'ALT-3'}");
    visit(w, "", NULL);
    assert_true(shows("Triggered</span>") && !shows("Acknowledged by"));
    assert_int_equal(visit(w, "", "do=ack"), 200);
    assert_true(shows("no action needed for all 2<") && !shows("Triggered</span>"));
    note_and_resolve(w, 3, NULL);
    visit(w, "", NULL);
    assert_true(shows("queue is long</h1>") && shows(">ALT-4<") && shows("Resolve</button>"));
}

static void a_browser_is_redirected_after_a_button_and_a_query_does_nothing(void **state)
{
    struct world *w = *state;
    outside_page(w, "CHANNEL_SMS");
    open_newest_page(w);
    w->proposed = 0;
    visit(w, "?done=escalate&do=ack&page=1", NULL);
    assert_true(w->proposed == 0 && shows("Acknowledge</button>") && !shows("You escalated"));
    assert_int_equal(visit(w, "", "page=1&do=%0d%0ax"), 400);
    assert_int_equal(visit(w, "", "page=1&do=ack"), 303);
    assert_string_equal(html, "?done=ack");
    assert_int_equal(visit(w, "?done=ack", NULL), 200);
    assert_true(shows("You acknowledged at") && shows("solo tapped"));
    // The next request could not repeat this warning.
    assert_int_equal(visit(w, "", "page=1&do=escalate"), 200);
    assert_true(shows("NOBODY else was paged"));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, outside_make, outside_end)
    const struct CMUnitTest tests[] = {
        TEST(a_request_shows_the_incident_and_accepting_leads_to_the_call),
        TEST(a_call_link_of_its_own_wins),
        TEST(a_merged_incidents_link_shows_the_one_that_was_kept),
        TEST(a_link_shows_the_readers_own_open_tasks),
        TEST(a_private_incident_needs_a_login_until_it_is_opened),
        TEST(an_expired_link_shows_no_sitrep),
        TEST(an_alert_shows_what_fixed_it_last_time),
        TEST(a_link_shows_and_adds_the_alerts_notes),
        TEST(a_link_snoozes_for_the_chosen_time),
        TEST(an_old_link_takes_a_moved_alert_back_only_on_purpose),
        TEST(a_link_in_a_shared_channel_shows_no_sitrep_notes_or_runbook),
        TEST(a_link_names_a_cause_and_pages_a_team),
        TEST(the_link_of_a_moved_alert_names_no_cause),
        TEST(a_commander_keeps_holding_from_the_page_that_asks),
        TEST(a_notice_in_a_shared_channel_shows_and_does_nothing),
        TEST(a_link_in_a_shared_channel_names_no_cause),
        TEST(a_bundles_link_shows_an_alert_that_still_needs_an_answer),
        TEST(a_browser_is_redirected_after_a_button_and_a_query_does_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
