// SPDX-License-Identifier: Apache-2.0
// A stakeholder's link: what its page shows, and everything that ends it.
#include <stdio.h>
#include <string.h>

#include "api/core/context.h"
#include "base/clock.h"
#include "check.h"
#include "documents/commonmark/render.h"
#include "documents/markdown/markdown.h"
#include "delivery/notify/outbound/update_token.h"
#include "outside.h"
#include "html/standalone/updates_page.h"
#include "../../state/outbound/next_job.h"
#include "delivery/notify/outbound/request.h"

#define CALL(...)      outside_call(w, __VA_ARGS__)
#define UPDATE(fields) CALL("StakeholderService/UpdateStakeholder", fields)
#define SWITCH(field, value)                                                                       \
    UPDATE("{'stakeholder':{'name':'company','" field "':" value "},'updateMask':'" field "'}")

static const int64_t DAY_MS = 86400000;
static struct world *w;
static char link_path[100];

static void create(void)
{
    CALL("StakeholderService/CreateStakeholder",
         "{'stakeholder':{'name':'company','emails':['staff@example.com'],"
         "'timeZone':'Asia/Tokyo'}}");
}

// Takes the link of the oldest update in the queue, as the sender does.
static void take_link(void)
{
    struct wf_outbound_job job;
    struct wf_arena a;

    world_pass(w, 1000);
    // Without an email provider, the update waits for a retry.
    wf_unix_ms now = wf_clock_unix_ms() + w->ahead_ms + WF_OUTBOUND_PAUSE_MAX_MS;
    assert_true(outbound_next_job(w->api->reader, WF_LANE_EMAIL, now, &job));
    assert_int_not_equal(job.link_holder, 0);
    wf_arena_init_sure(&a);
    snprintf(link_path, sizeof link_path, "/u/%s",
             wf_update_token(&a, w->api->o.pager_key, job.link_holder, job.stakeholder,
                             job.row.address, job.about.event));
    wf_arena_free(&a);
}

static void post_sitrep(const char *text)
{
    CALL("IncidentService/PostSitrep",
         "{'incidentId':'INC-1','whatIsBroken':'%s','impact':'Europe','beingDone':'Rollback',"
         "'who':'Ada'}",
         text);
}

static int make(void **state)
{
    outside_make(state);
    w = *state;
    create();
    CALL("IncidentService/DeclareIncident", "{'title':'Checkout <fails>','severity':1}");
    take_link();
    return 0;
}

static struct wf_exchange *get(const char *path)
{
    return outside_send(w, fake_new("GET", path, 20), "");
}

static void expect(int status, const char *words)
{
    outside_expect(w, get(link_path), status, words);
}

static void the_page_shows_one_incidents_state_and_sitreps(void **state)
{
    (void)state;
    expect(200, "There is no sitrep yet");
    CALL("UserService/UpdateUser", "{'user':{'name':'ricardo','displayName':'Ricardo Silva'}}");
    CALL("IncidentService/AddNote", "{'incidentId':'INC-1','text':'confidential note'}");
    CALL("IncidentService/DeclareIncident", "{'title':'confidential incident'}");
    post_sitrep("The **gateway** <script>");
    post_sitrep("Second");
    w->proposed = 0;
    struct wf_exchange *ex = get(link_path);
    world_turn(w);
    const char *html = fake_text(ex);
    assert_has(html, ">Checkout &lt;fails&gt;</h1>");
    assert_has(html, ">SEV1<");
    assert_has(html, "Commander<dd>Ricardo Silva");
    assert_has(html, " JST");
    assert_has(strstr(html, "Second"), "The <strong>gateway</strong> &lt;script&gt;");
    assert_null(strstr(html, "confidential"));
    assert_null(strstr(html, "staff@"));
    assert_string_equal(fake_answer(ex, "cache-control"), "no-store");
    assert_string_equal(fake_answer(ex, "referrer-policy"), "no-referrer");
    assert_string_equal(fake_answer(ex, "x-robots-tag"), "noindex");
    assert_has(fake_answer(ex, "content-security-policy"), "default-src 'none'");
    outside_expect(w, ex, 200, "Next sitrep");
    assert_int_equal(w->proposed, 0);
}

static void after_a_merge_the_page_shows_the_incident_that_was_kept(void **state)
{
    (void)state;
    UPDATE("{'stakeholder':{'name':'company','minSeverity':'SEVERITY_SEV1'}}");
    CALL("IncidentService/DeclareIncident", "{'title':'Database down'}");
    CALL("IncidentService/PostSitrep", "{'incidentId':'INC-2','whatIsBroken':'The primary',"
                                       "'impact':'-','beingDone':'-','who':'-'}");
    CALL("IncidentService/MergeIncident", "{'incidentId':'INC-1','into':'INC-2'}");
    expect(200, "INC-1 was merged into this incident: <bdi>Checkout &lt;fails&gt;");
    expect(200, "The primary");
    CALL("IncidentService/ChangeIncidentState",
         "{'incidentId':'INC-2','to':'INCIDENT_STATE_RESOLVED'}");
    expect(200, ">Resolved<");
    CALL("IncidentService/ChangeIncidentState",
         "{'incidentId':'INC-1','to':'INCIDENT_STATE_INVESTIGATING'}");
    expect(200, ">Checkout &lt;fails&gt;</h1>");
}

static void a_merge_shows_no_incident_that_the_stakeholder_never_hears_from(void **state)
{
    (void)state;
    UPDATE("{'stakeholder':{'name':'company','minSeverity':'SEVERITY_SEV1'}}");
    CALL("IncidentService/DeclareIncident", "{'title':'Database down'}");
    CALL("IncidentService/ChangeIncidentState",
         "{'incidentId':'INC-2','to':'INCIDENT_STATE_RESOLVED'}");
    world_pass(w, 1000);
    CALL("IncidentService/MergeIncident", "{'incidentId':'INC-1','into':'INC-2'}");
    expect(200, "This incident was merged into INC-2.");
    expect(200, ">Checkout &lt;fails&gt;</h1>");
}

static void a_sitrep_that_is_sent_after_the_resolution_promises_no_next_one(void **state)
{
    Wf__Provider slack = WF__PROVIDER__INIT;
    Wf__Sitrep sitrep = WF__SITREP__INIT;
    struct wf_outbound_job job;
    struct wf_arena a;

    (void)state;
    wf_unix_ms now = wf_clock_unix_ms() + w->ahead_ms + WF_OUTBOUND_PAUSE_MAX_MS;
    assert_true(outbound_next_job(w->api->reader, WF_LANE_EMAIL, now, &job));
    wf_arena_init_sure(&a);
    Wf__Incident inc = *job.about.incident;
    Wf__Event event = *job.about.event;
    sitrep.number = sitrep.version = 1;
    sitrep.posted_at = sitrep.next_due_at = inc.declared_at;
    event.what_case = WF__EVENT__WHAT_SITREP;
    event.sitrep = &sitrep;
    slack.channel = WF__CHANNEL__SLACK;
    job.about.incident = &inc;
    job.about.event = &event;
    job.provider = &slack;
    for (int resolved = 0; resolved <= 1; resolved++) {
        struct wf_letter letter = {.arena = &a, .provider = &slack, .secret = "token"};
        struct wf_dispatch request = {0};
        struct wf_fate fate = {0};
        inc.state = resolved ? WF__INCIDENT_STATE__RESOLVED : WF__INCIDENT_STATE__CONFIRMED;
        wf_stakeholder_request(letter, &job, &(Wf__Delivery)WF__DELIVERY__INIT, &request, &fate);
        assert_has(request.body, resolved ? "State: Resolved" : "State: Confirmed");
        assert_int_equal(strstr(request.body, "Next sitrep by") == NULL, resolved);
    }
    wf_arena_free(&a);
}

static void older_sitreps_are_left_out(void **state)
{
    (void)state;
    for (int i = 0; i <= WF_UPDATE_LINK_SITREPS; i++)
        post_sitrep("Payments");
    expect(200, "Earlier sitreps are not shown");
}

static void a_link_cannot_be_moved_to_another_event_or_stakeholder(void **state)
{
    uint64_t holder = 0;
    uint64_t seq = 0;
    char path[100];

    (void)state;
    CALL("StakeholderService/CreateStakeholder",
         "{'stakeholder':{'name':'other','emails':['staff@example.com']}}");
    CALL("IncidentService/DeclareIncident", "{'title':'Another'}");
    assert_true(wf_update_token_parse(link_path + strlen("/u/"), &holder, &seq));
    for (int i = 1; i < 8; i++) {
        snprintf(path, sizeof path, "/u/%d-%d%s", (int)holder + i % 2, (int)seq + i / 2,
                 strrchr(link_path, '-'));
        outside_expect(w, get(path), 404, "does not work");
    }
    link_path[strlen(link_path) - 1] = '\0';
    expect(404, "incomplete");
}

static void a_link_expires(void **state)
{
    (void)state;
    world_pass(w, WF_UPDATE_LINK_DAYS * DAY_MS - 600000);
    expect(200, "Checkout");
    world_pass(w, 600000);
    expect(410, "has expired");
}

static void links_that_were_turned_off_stay_ended(void **state)
{
    (void)state;
    SWITCH("noLinks", "true");
    expect(410, "turned off");
    SWITCH("noLinks", "false");
    expect(410, "turned off");
}

static void disabling_ends_links_and_later_updates_have_new_ones(void **state)
{
    (void)state;
    SWITCH("disabled", "true");
    expect(410, "turned off");
    SWITCH("disabled", "false");
    expect(410, "turned off");
    post_sitrep("Payments");
    take_link();
    expect(200, "Payments");
}

static void a_link_ends_with_its_recipient_or_stakeholder(void **state)
{
    (void)state;
    SWITCH("emails", "['board@example.com','staff@example.com']");
    expect(200, "Checkout");
    SWITCH("emails", "['board@example.com']");
    expect(404, "does not work");
    CALL("StakeholderService/DeleteStakeholder", "{'name':'company'}");
    expect(404, "does not work");
    create();
    expect(410, "turned off");
}

static void a_retired_key_signs_only_for_earlier_updates(void **state)
{
    struct wf_pager_key *key = (struct wf_pager_key *)w->api->o.pager_key;

    (void)state;
    wf_pager_key_add(key, (const uint8_t *)OUTSIDE_OTHER_KEY);
    key->current = 1;
    key->keys[1].verifies_pages = true;
    key->keys[0].verifies_pages = false;
    key->keys[0].retired_at = wf_api_time(w->api);
    expect(200, "Checkout");
    key->keys[0].retired_at -= DAY_MS;
    expect(404, "does not work");
    key->behind = true;
    expect(503, "Try again");
}

static void a_node_without_a_quorum_serves_the_page_with_a_warning(void **state)
{
    (void)state;
    w->failing = "NO_LEADER";
    w->failing_code = WF_UNAVAILABLE;
    expect(200, "may be out of date");
    outside_expect(w, get("/u/99-99-0123456789abcdef"), 503, "Try again");
}

static void wrong_links_and_floods_are_limited(void **state)
{
    (void)state;
    // Buckets refill by the real clock, so they are emptied here and not by requests.
    outside_expect(w, get("/u/99-99-0123456789abcdef"), 404, "does not work");
    for (int i = 0; i < WF_UPDATE_LINK_BUCKETS; i++)
        wf_ratelimit_charge(&w->api->update_misses[i], UINT32_MAX);
    outside_expect(w, get("/u/99-99-0123456789abcdef"), 429, "Too many requests");
    expect(200, "Checkout");
    assert_true(w->api->updates.used > 0);
    for (int i = 0; i < WF_UPDATE_LINK_BUCKETS; i++)
        wf_ratelimit_charge(&w->api->updates_of[i], UINT64_C(1) << 40);
    expect(429, "Too many requests");
}

static void a_signed_link_to_a_drill_shows_nothing(void **state)
{
    Wf__ListEventsRequest list = WF__LIST_EVENTS_REQUEST__INIT;
    Wf__Stakeholder s = WF__STAKEHOLDER__INIT;
    ProtobufCMessage *found = NULL;
    uint64_t holder = 0;
    uint64_t seq = 0;
    struct wf_arena a;

    (void)state;
    CALL("DrillService/StartDrill",
         "{'scenario':{'name':'practice','title':'Practice','cues':[{'fact':'Begin'}]}}");
    assert_true(wf_update_token_parse(link_path + strlen("/u/"), &holder, &seq));
    s.name = "company";
    wf_arena_init_sure(&a);
    for (int drill = 0; drill < 2; drill++) {
        list.incident_id = drill ? "INC-2" : "INC-1";
        assert_int_equal(wf_state_query(w->api->reader, &list.base, &found, NULL), WF_OK);
        snprintf(link_path, sizeof link_path, "/u/%s",
                 wf_update_token(&a, w->api->o.pager_key, holder, &s, "staff@example.com",
                                 ((Wf__ListEventsResponse *)found)->events[0]));
        expect(drill ? 404 : 200, drill ? "does not work" : "Checkout");
    }
    wf_arena_free(&a);
}

static void a_time_zone_must_exist(void **state)
{
    int status = 0;

    (void)state;
    assert_has(world_text(w, "StakeholderService/UpdateStakeholder", NULL,
                          "{\"stakeholder\":{\"name\":\"company\",\"timeZone\":\"Mars/Olympus\"}}",
                          &status),
               "there is no time zone");
    assert_int_equal(status, 400);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, make, outside_end)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_page_shows_one_incidents_state_and_sitreps),
        TEST(a_merge_shows_no_incident_that_the_stakeholder_never_hears_from),
        TEST(after_a_merge_the_page_shows_the_incident_that_was_kept),
        TEST(older_sitreps_are_left_out),
        TEST(a_sitrep_that_is_sent_after_the_resolution_promises_no_next_one),
        TEST(a_link_cannot_be_moved_to_another_event_or_stakeholder),
        TEST(a_link_expires),
        TEST(links_that_were_turned_off_stay_ended),
        TEST(disabling_ends_links_and_later_updates_have_new_ones),
        TEST(a_link_ends_with_its_recipient_or_stakeholder),
        TEST(a_retired_key_signs_only_for_earlier_updates),
        TEST(a_node_without_a_quorum_serves_the_page_with_a_warning),
        TEST(wrong_links_and_floods_are_limited),
        TEST(a_signed_link_to_a_drill_shows_nothing),
        TEST(a_time_zone_must_exist),
    };
    wf_markdown_render_with(wf_commonmark_render);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
