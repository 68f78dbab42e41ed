// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "base/limits.h"
#include "base/limits/delivery.h"
#include "base/limits/intake.h"
#include "base/limits/runbooks.h"
#include "check.h"
#include "documents/commonmark/render.h"
#include "documents/markdown/markdown.h"
#include "inbound/replies/link_page.h"

static Wf__Signal says;
static Wf__Alert alert;
static Wf__Page page;
static struct wf_beside beside;
static struct wf_briefing briefing;
static struct wf_buf out;
static Wf__PageExtent *extent_shown;
static bool no_quorum;

static int make(void **state)
{
    (void)state;
    wf__signal__init(&says);
    wf__alert__init(&alert);
    wf__page__init(&page);
    beside = (struct wf_beside){0};
    briefing = (struct wf_briefing){.personal = true, .severity = WF__SEVERITY__SEV2};
    extent_shown = NULL;
    no_quorum = false;
    alert.signal = &says;
    alert.service = "runtime";
    page.kind = WF__PAGE_KIND__ALERT;
    wf_buf_init(&out, WF_LINK_PAGE_MAX);
    return 0;
}

static int end(void **state)
{
    (void)state;
    wf_buf_free(&out);
    return 0;
}

static bool shows(const char *words)
{
    Wf__Delivery d = WF__DELIVERY__INIT;
    d.extent = extent_shown;
    d.page = &page;
    d.alert = &alert;
    d.commander_callable =
        alert.state == WF__ALERT_STATE__ACKNOWLEDGED && !*alert.commander_call_id;
    wf_buf_reset(&out);
    wf_link_page(&out, &(struct wf_link_view){.delivery = &d,
                                              .beside = &beside,
                                              .briefing = briefing,
                                              .clock.now = 420000,
                                              .console = page.text,
                                              .notice = page.text,
                                              .no_quorum = no_quorum});
    const char *html = wf_buf_cstr(&out);
    assert_non_null(html);
    return html && strstr(html, words);
}

static void buttons_follow_the_alert(void **state)
{
    (void)state;
    assert_true(shows("Triggered<dd>00:00 UTC, 7 min ago") && shows(">Acknowledge<") &&
                !shows(">Resolve<"));
    assert_true(shows("href=\"/alerts/") && shows("Open in console"));
    assert_true(!shows("Runbook") && shows(">Escalate now<"));
    beside.escalates_to = "Blake Turner";
    assert_true(shows(">Escalate to Blake Turner now<"));
    Google__Protobuf__Timestamp soon = GOOGLE__PROTOBUF__TIMESTAMP__INIT;
    alert.escalates_at = &soon;
    beside.unreachable = "Bob";
    assert_true(!shows("Escalates to") && shows(". Bob cannot be paged."));
    alert.escalates_at = NULL;
    beside.cannot_escalate = true;
    assert_true(!shows(">Escalate"));
    beside.cannot_escalate = false;
    page.answers = 1 << WF__ANSWER__ACKNOWLEDGE;
    assert_true(!shows(">Acknowledge<") && shows("use a newer notification"));
    alert.state = WF__ALERT_STATE__ACKNOWLEDGED;
    page.answers = 1 << WF__ANSWER__ESCALATE;
    assert_true(!shows(">Acknowledge<") && shows(">Resolve<") && !shows(">Escalate"));
    alert.state = WF__ALERT_STATE__RESOLVED;
    alert.resolved_by = "blake";
    beside.responder = "Blake Turner";
    assert_true(shows("Resolved by Blake Turner") && !shows("<button"));
    page.alerts = 4;
    assert_true(shows("the worst of 4 alerts") && shows(">Acknowledge all 4<"));
}

static void alerts_that_the_buttons_leave_out_are_listed(void **state)
{
    (void)state;
    assert_false(shows("Not included") || shows("Also triggered"));
    for (int i = 1; i <= WF_BESIDE_UNCOVERED; i++)
        beside.uncovered[beside.n_uncovered++] =
            (struct wf_uncovered_alert){.number = i, .text = "db: <full>"};
    assert_true(shows("Not included: 200 other") && shows("ALT-1</span> db: &lt;full"));
    assert_true(shows("ALT-200 ") && !shows("cut short"));
    beside.more_uncovered = true;
    assert_true(shows("200+ other") && shows("cut short"));
}

static void a_reminder_has_one_button(void **state)
{
    (void)state;
    alert.state = WF__ALERT_STATE__ACKNOWLEDGED;
    page.kind = WF__PAGE_KIND__UPDATE;
    page.reminder = true;
    assert_true(shows(">Page a commander<") && !shows(">Resolve<"));
    assert_non_null(strstr(strstr(wf_buf_cstr(&out), "class=\"dock\""), ">Page a commander<"));
    page.paged_commander = true;
    assert_false(shows(">Page a commander<"));
    alert.commander_call_id = "ALT-2";
    assert_true(shows("commander was paged") && !shows("<button"));
}

static void a_call_by_hand_has_its_own_answers(void **state)
{
    (void)state;
    alert.service = "";
    says.url = "https://meet/?a=\"&b";
    assert_true(shows(">Accept<") && shows("\"snooze\">Join later") &&
                shows("\"escalate\">Decline"));
    assert_true(shows("href=\"https://meet/?a=&quot;&amp;b\""));
    says.url = "javascript:alert(1)";
    assert_false(shows("noreferrer"));
}

static void watchfires_own_pages_look_like_what_they_are(void **state)
{
    (void)state;
    says.severity = WF__ALERT_SEVERITY__CRITICAL;
    says.summary = "A sitrep is due: watchfire sitrep post INC-1";
    alert.service = "";
    alert.incident_id = "INC-1";
    alert.title = "A sitrep is due for INC-1";
    alert.kind = WF__ALERT_KIND__SITREP_DUE;
    alert.kind_label = "Sitrep due";
    assert_true(shows(">Sitrep due<") && shows("href=\"/i/INC-1\">Post sitrep<"));
    assert_false(shows("watchfire sitrep") || shows("Critical") || shows("\"escalate\""));
    alert.kind = WF__ALERT_KIND__HANDOFF;
    assert_true(shows("href=\"/i/INC-1\">Review handoff<") && shows("\"ack\">Acknowledge"));
    alert.kind = WF__ALERT_KIND__REGION_LOST;
    alert.kind_label = "Region lost";
    says.runbook_text = "docs/runbooks/node-down.md";
    assert_true(shows(">Region lost<") && shows(">Acknowledge<") && !shows("Decline"));
    assert_true(shows("href=\"/docs/runbooks/node-down.md\">Runbook<"));
}

static void a_large_but_usual_alert_is_shown_whole(void **state)
{
    static char details[1001], url[801] = "https://";
    (void)state;
    memset(details, 'd', sizeof details - 1);
    memset(url + strlen(url), 'u', sizeof url - 1 - strlen(url));
    says.details = details;
    says.url = says.runbook_url = url;
    assert_true(shows(details) && shows(">Runbook<") && shows(">View source<"));
}

static void a_runbook_opens_after_acknowledging_and_is_never_cut(void **state)
{
    static char text[WF_LINK_RUNBOOK_PAGE_MAX];
    Wf__Runbook runbook = WF__RUNBOOK__INIT;
    (void)state;
    out.max = WF_LINK_RUNBOOK_PAGE_MAX;
    beside.runbook = &runbook;
    runbook.body = "**Roll back**";
    assert_true(shows("<strong>Roll back") && !shows(" open>"));
    runbook.body = memset(text, 'r', 8000);
    assert_true(shows("href=\"?runbook\"") && !shows("rrr") && out.len <= WF_LINK_PAGE_MAX);
    alert.state = WF__ALERT_STATE__ACKNOWLEDGED;
    assert_true(shows(text) && shows(" open>"));
    memset(text, 'r', sizeof text - 1);
    assert_true(shows("href=\"?runbook\"") && !shows("rrr") && out.len <= WF_LINK_PAGE_MAX);
}

static void list_many_problems(const char *service_name)
{
    static Wf__Alert *examples[] = {&alert};
    static Wf__AlertProblem problem = WF__ALERT_PROBLEM__INIT, *problems[9];
    static Wf__PageExtent extent = WF__PAGE_EXTENT__INIT;

    problem.examples = examples;
    problem.n_examples = problem.alerts = 1;
    problem.service_name = service_name;
    while (extent.n_problems < 9)
        problems[extent.n_problems++] = &problem;
    extent.problems = problems;
    extent.problem_count = 20;
    extent_shown = &extent;
}

static void the_worst_alert_is_escaped_and_fits(void **state)
{
    static char evil[WF_BODY_MAX + 1], url[WF_URL_MAX + 1] = "http://";
    Wf__PagedPerson person = WF__PAGED_PERSON__INIT, *people[WF_PAGED_MAX];
    Wf__Label label = WF__LABEL__INIT, *labels[WF_LABELS_MAX];
    (void)state;
    for (int i = 0; i < WF_BODY_MAX; i++)
        evil[i] = "<x\"\x1b"[i % 4];
    for (int i = 7; i < WF_URL_MAX; i++)
        url[i] = i < 145 ? '&' : 'a';
    for (int i = 0; i < WF_PAGED_MAX; i++) {
        people[i] = &person;
        beside.people[i] = evil;
    }
    for (int i = 0; i < WF_LABELS_MAX; i++)
        labels[i] = &label;
    says.summary = says.source = says.details = label.name = label.value = person.user = evil;
    alert.id = alert.service = alert.incident_id = alert.acknowledged_by = page.text = evil;
    says.url = says.runbook_url = url;
    says.runbook_text = evil;
    says.labels = labels;
    says.n_labels = WF_LABELS_MAX;
    alert.people = people;
    alert.n_people = WF_PAGED_MAX;
    alert.state = WF__ALERT_STATE__ACKNOWLEDGED;
    list_many_problems(evil);
    while (beside.n_uncovered < WF_BESIDE_UNCOVERED)
        memcpy(beside.uncovered[beside.n_uncovered++].text, evil, 99);
    Wf__Runbook runbook = WF__RUNBOOK__INIT;
    Wf__ServiceChange change = WF__SERVICE_CHANGE__INIT, *changes[] = {&change, &change, &change};
    runbook.display_name = runbook.body = evil;
    change.summary = change.author_name = change.service_name = change.url = evil;
    change.dependency = true;
    beside.runbook = &runbook;
    beside.changes = changes;
    beside.n_changes = 3;
    Wf__Incident incident = WF__INCIDENT__INIT;
    Google__Protobuf__Timestamp soon = GOOGLE__PROTOBUF__TIMESTAMP__INIT;
    incident.id = incident.title = incident.commander = evil;
    alert.escalates_at = alert.ack_ends_at = &soon;
    beside.incident = &incident;
    beside.pager = beside.next = beside.escalates_to = beside.unreachable = evil;
    beside.reader = beside.responder = beside.commander = evil;
    Wf__VitalReading vital = WF__VITAL_READING__INIT;
    vital.display_name = vital.value = vital.unit = evil;
    vital.level = WF__VITAL_LEVEL__WARNING;
    while (beside.n_health < WF_VITALS_MAX)
        beside.health[beside.n_health++] = &vital;
    Wf__Sitrep sitrep = WF__SITREP__INIT;
    Wf__AlertNote note = WF__ALERT_NOTE__INIT;
    Wf__RoleAssignment role = WF__ROLE_ASSIGNMENT__INIT, *roles[] = {&role, &role, &role, &role};
    sitrep.what_is_broken = sitrep.impact = sitrep.being_done = sitrep.who = note.text = evil;
    role.holder = role.group = evil;
    incident.roles = roles;
    incident.n_roles = 4;
    incident.call_url = url;
    briefing.incident = &incident;
    briefing.holders = beside.people;
    briefing.sitrep = &sitrep;
    while (briefing.n_notes < WF_BRIEFING_NOTES)
        briefing.notes[briefing.n_notes++] = (struct wf_earlier_note){&note, evil, evil};
    page.alerts = page.services = WF_BUNDLE_MAX;
    assert_true(shows("&lt;x&quot; ") && !shows("<x") && !shows("\x1b"));
    assert_true(shows("Runbook<dd>&lt;x") && shows(">Acknowledge all 20000<") && shows("</html>"));
}

static void a_long_sitrep_gives_way_to_the_accept_button(void **state)
{
    static char text[WF_BODY_MAX];
    Wf__Incident incident = WF__INCIDENT__INIT;
    Wf__Sitrep sitrep = WF__SITREP__INIT;

    (void)state;
    alert.service = "";
    beside.incident = briefing.incident = &incident;
    briefing.sitrep = &sitrep;
    sitrep.being_done = "**Failing over**";
    assert_true(shows("<strong>Failing over") && !shows("?sitrep"));
    sitrep.what_is_broken = memset(text, 's', sizeof text - 1);
    assert_true(shows("sss…") && shows("Failing over") && shows("href=\"?sitrep\""));
    assert_true(shows(">Accept<") && out.len <= WF_LINK_PAGE_MAX);
}

static void there_is_one_banner_whatever_has_happened(void **state)
{
    Google__Protobuf__Timestamp soon = GOOGLE__PROTOBUF__TIMESTAMP__INIT;

    (void)state;
    alert.state = WF__ALERT_STATE__ACKNOWLEDGED;
    alert.commander_status = "Lena is coming.";
    alert.escalates_at = &soon;
    page.text = "A notice";
    assert_true(shows("Lena is coming.") && shows("You acknowledged") && shows("Escalates"));
    const char *banner = strstr(wf_buf_cstr(&out), "role=\"status\"");
    assert_non_null(banner);
    assert_null(strstr(banner + 1, "role=\"status\""));
}

static void without_a_quorum_a_commander_is_sent_to_the_console(void **state)
{
    Wf__PagedPerson you = WF__PAGED_PERSON__INIT, *people = &you;

    (void)state;
    you.answer = WF__ANSWER__ACKNOWLEDGE;
    alert.people = &people;
    alert.n_people = 1;
    alert.id = "ALT-2";
    alert.service = "";
    alert.for_commander = true;
    alert.requested_by = "sam";
    assert_true(shows(">Declare incident (SEV2)</button>"));
    no_quorum = true;
    assert_false(shows("value=\"take\""));
    assert_true(shows("no quorum") && shows("href=\"/alerts/ALT-2\">Declare in the console<"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(buttons_follow_the_alert, make, end),
        cmocka_unit_test_setup_teardown(alerts_that_the_buttons_leave_out_are_listed, make, end),
        cmocka_unit_test_setup_teardown(a_reminder_has_one_button, make, end),
        cmocka_unit_test_setup_teardown(without_a_quorum_a_commander_is_sent_to_the_console, make,
                                        end),
        cmocka_unit_test_setup_teardown(a_long_sitrep_gives_way_to_the_accept_button, make, end),
        cmocka_unit_test_setup_teardown(there_is_one_banner_whatever_has_happened, make, end),
        cmocka_unit_test_setup_teardown(a_call_by_hand_has_its_own_answers, make, end),
        cmocka_unit_test_setup_teardown(watchfires_own_pages_look_like_what_they_are, make, end),
        cmocka_unit_test_setup_teardown(a_large_but_usual_alert_is_shown_whole, make, end),
        cmocka_unit_test_setup_teardown(a_runbook_opens_after_acknowledging_and_is_never_cut, make,
                                        end),
        cmocka_unit_test_setup_teardown(the_worst_alert_is_escaped_and_fits, make, end),
    };
    wf_markdown_render_with(wf_commonmark_render);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
