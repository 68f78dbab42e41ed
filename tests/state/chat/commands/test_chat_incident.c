// SPDX-License-Identifier: Apache-2.0
// An incident that is run from a chat, and the channel that Slack creates for it.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "domain/pager/delivery/chat_command.h"
#include "state/core/machine.h"
#include "state/status_page/public_states.h"

#define CREATES ",'create_incident_channels':true"
#define UPDATE(kind, body)                                                                         \
    ",'values':[{'name':'kind','value':'" kind "'},{'name':'body','value':'" body "'}]"

static const char *const *script; // Slack's next outcomes; the last one repeats

static const char *outcome(const char *node, const char *provider)
{
    (void)node;
    if (strcmp(provider, "slack") != 0)
        return "SENT";
    return script[1] ? *script++ : *script;
}

static void slack(const char *more)
{
    static const char *const sent[] = {"SENT", NULL};

    script = sent;
    rig.outcome = outcome;
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'%s}", more);
    contact("sam", "SLACK", AFTER(3000));
    contact("ricardo", "SLACK", AFTER(3000));
}

// A member's ID is "U" and the first letter of their name. more: further fields of the command.
static int send(const char *user, const char *text, const char *more)
{
    static unsigned id;

    return ask(NULL, "chat", "'provider':'slack','member':'U%c','id':'%u','text':'%s'%s", *user,
               ++id, text, more);
}

static const char *reply_to(const char *user, const char *text, const char *more)
{
    if (send(user, text, more) != WF_OK)
        fail_msg("%s", rig.w.result->messages[0]);
    return answered();
}

#define type(user, text)  send(user, text, "")
#define reply(user, text) reply_to(user, text, "")

static void a_repeated_declaration_is_not_a_second_incident(void **state)
{
    (void)state;
    slack("");
    reply("ricardo", "declare The API is down");
    assert_non_null(
        strstr(reply("ricardo", "declare sev1 The API is down"), "already declared this as INC-1"));
    reply("ricardo", "resolve INC-1");
    assert_non_null(strstr(reply("ricardo", "declare The API is down"), "INC-2 is declared"));
}

static void resolving_offers_the_open_tasks_as_action_items(void **state)
{
    (void)state;
    slack("");
    reply("ricardo", "declare The API is down");
    reply("ricardo", "task Add a disk alert");
    reply("ricardo", "task Call the vendor");
    assert_string_equal(
        reply("ricardo", "resolve INC-1"),
        "INC-1 is resolved.\n2 tasks stay open as follow-ups:\n1. Add a disk alert\n"
        "2. Call the vendor\n"
        "To make them due in 14 days, with reminders: keep INC-1");
    type("sam", "keep INC-1 all");
    refused(&rig.w, "REQUIRED", "the numbers of the tasks");
    assert_string_equal(reply("ricardo", "keep INC-1 2"),
                        "Task 2 of INC-1 is due on 2012-07-14: Call the vendor");
    assert_string_equal(reply("ricardo", "keep INC-1"),
                        "Task 1 of INC-1 is due on 2012-07-14: Add a disk alert");
}

static void a_number_alone_closes_no_task_if_the_users_own_has_it_too(void **state)
{
    (void)state;
    slack("");
    reply("ricardo", "declare The API is down");
    ok("ricardo", "add_task", "'incident_id':'INC-1','title':'Mine','owner':'sam'");
    reply("ricardo", "resolve INC-1");
    reply("ricardo", "declare The shop is down");
    reply("ricardo", "task Theirs");
    type("sam", "task done 1");
    refused(&rig.w, "REQUIRED", "task INC-1 done 1");
    assert_string_equal(reply("sam", "task INC-1 done 1"), "Task 1 of INC-1 is done: Mine");
    assert_int_equal(incident(&rig.w, "INC-2")->open_tasks, 1);
}

static void an_incident_goes_from_its_declaration_to_its_end(void **state)
{
    (void)state;
    slack("");
    assert_string_equal(reply("ricardo", "declare SEV2 The API is down "),
                        "INC-1 is declared as SEV2: The API is down. You are its commander.");
    reply("sam", "note ask <@Ur|r> and <@Ux|xavier>");
    assert_string_equal(newest_event(&rig.w)->note->text, "ask Ricardo and @xavier");
    assert_string_equal(newest_event(&rig.w)->actor->name, "sam");
    reply("ricardo", "severity 1");
    reply("ricardo", "major everybody is affected");
    assert_int_equal(incident(&rig.w, INC)->severity, WF__SEVERITY__SEV1);
    assert_int_equal(incident(&rig.w, INC)->state, WF__INCIDENT_STATE__MAJOR);
    assert_string_equal(reply("sam", "task <@Ur> Restart it"),
                        "Task 1 of INC-1 is added for Ricardo: Restart it\n"
                        "Ricardo could not be notified: tell them yourself.");
    assert_string_equal(reply("sam", "task"), "Open tasks of INC-1:\n1: Restart it (Ricardo)");
    reply("sam", "task done 1");
    assert_string_equal(reply("sam", "task"), "INC-1 has no open tasks.");
    assert_non_null(strstr(reply("ricardo", "resolve"), "Do you mean INC-1"));
    type("ricardo", "resolve 1");
    refused(&rig.w, "REQUIRED", "resolve ALT-42");
    assert_null(incident(&rig.w, INC)->resolved_at);
    assert_string_equal(reply("ricardo", "resolve inc-1"), "INC-1 is resolved.");
    reply("sam", "reopen INC-1");
    assert_string_equal(incident(&rig.w, INC)->commander, "sam");
}

static void roles_are_offered_and_accepted(void **state)
{
    (void)state;
    slack("");
    reply("ricardo", "declare Down");
    type("sam", "accept");
    refused(&rig.w, "NO_OFFER", "no role of INC-1");
    type("sam", "offer ic @sam");
    refused(&rig.w, "NOT_COMMANDER", "");
    ok("ricardo", "offer_role", "'incident_id':'INC-1','role':2,'group':'data base','to':'sam'");
    reply("ricardo", "ic offer INC-1 <@Us|s>");
    type("sam", "accept");
    refused(&rig.w, "REQUIRED", "several roles");
    type("ricardo", "accept INC-1 ic");
    refused(&rig.w, "NO_OFFER", "not to you");
    assert_string_equal(reply("sam", "decline ops/data base too tired"),
                        "You have declined the role Operations (data base) of INC-1.");
    assert_string_equal(newest_event(&rig.w)->role->reason, "too tired");
    reply("sam", "accept");
    assert_string_equal(incident(&rig.w, INC)->commander, "sam");
    assert_string_equal(reply("ricardo", "take comms"),
                        "You now have the role Communications of INC-1.");
}

static void each_command_has_its_users_rights(void **state)
{
    static const char *const commanders[] = {"major", "severity sev1", "resolve INC-1"};
    static const char *const responders[] = {"declare",  "declare x",    "note",   "note x",
                                             "task x",   "offer",        "update", "sitrep new",
                                             "take ops", "resolve ALT-1"};
    (void)state;
    slack("");
    contact("ada", "SLACK", AFTER(3000));
    reply("ricardo", "declare Down");
    for (size_t i = 0; i < sizeof commanders / sizeof *commanders; i++) {
        type("ada", commanders[i]); // an admin
        refused(&rig.w, "NOT_COMMANDER", "Ricardo commands");
    }
    send("sam", "update", UPDATE("progress", "We are working on it."));
    refused(&rig.w, "NOT_COMMANDER", "communications");
    assert_int_equal(set_user(&rig.w, "ada", "sam", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER), WF_OK);
    assert_string_equal(reply("sam", "brief"), "INC-1: Down");
    for (size_t i = 0; i < sizeof responders / sizeof *responders; i++) {
        type("sam", responders[i]);
        refused(&rig.w, "ROLE_TOO_LOW", "");
    }
}

static void a_restricted_team_keeps_its_alerts(void **state)
{
    (void)state;
    slack("");
    steps(STEP("sam", 86400));
    ok("ada", "create_team", "'team':{'name':'t','members':['sam'],'restricted':true}");
    ok("ada", "update_service", "'service':{'name':'web','team':'t'}");
    fire("a");
    type("ricardo", "declare ALT-1");
    refused(&rig.w, "TEAM_RESTRICTED", "");
    type("ricardo", "resolve ALT-1");
    refused(&rig.w, "TEAM_RESTRICTED", "");
    assert_non_null(strstr(reply("sam", "declare alt-1 sev4"), "INC-1 is declared as SEV4: down"));
    assert_string_equal(reply("sam", "resolve ALT-1"), "ALT-1 is resolved.");
    assert_null(incident(&rig.w, INC)->resolved_at);
}

static void a_status_update_passes_the_wording_check_and_is_posted_once(void **state)
{
#define FINDING ",'findings':[{'kind':1,'text':'by noon','advice':'Do not.'}]"
    (void)state;
    slack("");
    reply("ricardo", "declare Down");
    assert_non_null(
        strstr(reply_to("ricardo", "update", UPDATE("identified", "Fixed by noon") FINDING),
               "Nothing was posted.\n\"by noon\": Do not."));
    assert_non_null(strstr(reply("ricardo", "update identified: not checked"), "Instead, "));
    assert_null(strstr(newest_event(&rig.w)->text, "Status post"));
    for (int i = 0; i < 2; i++)
        reply_to(
            "ricardo", "update",
            ",'values':[{'name':'kind','value':'issue'},{'name':'body','value':'Fixed by noon'},"
            "{'name':'anyway','value':'yes'},{'name':'next','value':'2h'}]" FINDING);
    assert_string_equal(answered(), "This is already posted, as status update 1 of INC-1.");
    const Wf__StatusPost *post = newest_event(&rig.w)->status;
    assert_int_equal(post->n_overridden, 1);
    assert_int_equal(post->next_update_at->seconds - post->posted_at->seconds, 7200);
}

static int submit(void)
{
    return ask(NULL, "chat",
               "'provider':'slack','member':'Us','id':'view','text':'declare','from_form':true,"
               "'values':[{'name':'title','value':'Down'},{'name':'services','value':'web'}]");
}

static void a_form_counts_once_but_can_follow_its_refusal(void **state)
{
    (void)state;
    slack("");
    assert_int_equal(set_user(&rig.w, "ada", "sam", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER), WF_OK);
    assert_int_equal(submit(), WF_PERMISSION_DENIED);
    assert_int_equal(set_user(&rig.w, "ada", "sam", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER),
                     WF_OK);
    assert_int_equal(submit(), WF_OK);
    assert_int_equal(submit(), WF_OK);
    assert_int_equal(rig.w.s->meta.incidents, 1);
    assert_string_equal(incident(&rig.w, INC)->services[0], "web");
}

static char read_seq[24]; // the hidden value of the last form
static bool rejected;

static int keep_answer(struct wf_bytes command)
{
    int rc = world_apply(&rig.w, command.data, command.len);
    const ProtobufCBinaryData *response = &rig.w.result->response;
    Wf__AnswerResult *answer = wf__answer_result__unpack(NULL, response->len, response->data);

    rejected = answer->rejected;
    if (answer->form)
        (void)snprintf(read_seq, sizeof read_seq, "%s",
                       wf_chat_value(answer->form->values, answer->form->n_values, "read_seq"));
    wf__answer_result__free_unpacked(answer, NULL);
    return rc;
}

static void open_form(const char *text)
{
    *read_seq = '\0';
    rig.elsewhere = keep_answer;
    reply("ricardo", text);
    assert_string_not_equal(read_seq, "");
}

static const char *submit_post(const char *verb, const char *text)
{
    rig.elsewhere = keep_answer;
    ok(NULL, "chat",
       "'provider':'slack','member':'Ur','id':'%s','text':'%s','from_form':true,'values':["
       "{'name':'incident','value':'INC-1'},{'name':'read_seq','value':'%s'},"
       "{'name':'broken','value':'%s'},{'name':'impact','value':'b'},{'name':'doing','value':'c'},"
       "{'name':'who','value':'d'},{'name':'kind','value':'progress'},{'name':'body','value':'%s'}"
       "]",
       text, verb, read_seq, text, text);
    return answered();
}

static void a_stale_sitrep_form_is_rejected_once_for_each_newer_sitrep(void **state)
{
    (void)state;
    slack("");
    reply("ricardo", "declare Down");
    open_form("sitrep new");
    reply("sam", "note A note changes no sitrep");
    assert_non_null(strstr(submit_post("sitrep", "First"), "Sitrep 1 of INC-1"));

    reply("ricardo", "offer ic @sam");
    reply("sam", "accept");
    open_form("sitrep new");
    reply("sam", "sitrep broken: Newer impact: b doing: c who: d");
    assert_non_null(strstr(submit_post("sitrep", "Old"), "sam posted a sitrep after you opened"));
    assert_non_null(strstr(answered(), "\"Newer\""));
    assert_true(rejected);
    reply("sam", "sitrep broken: Newest impact: b doing: c who: d");
    reply("sam", "offer ic @ricardo");
    reply("ricardo", "accept");
    assert_non_null(strstr(submit_post("sitrep", "Old"), "\"Newest\""));
    assert_non_null(strstr(submit_post("sitrep", "Rewritten"), "Sitrep 4 of INC-1"));
}

static void a_stale_status_form_is_posted_when_it_is_submitted_again(void **state)
{
    (void)state;
    slack("");
    reply("ricardo", "declare Down");
    reply("sam", "take comms");
    open_form("update");
    reply_to("sam", "update", UPDATE("identified", "It is the database."));
    assert_non_null(strstr(submit_post("update", "We are looking."), "sam posted a status update"));
    assert_int_equal(newest_event(&rig.w)->status->number, 1);
    assert_non_null(
        strstr(submit_post("update", "We are looking."), "Status update 2 of INC-1 is posted"));
}

static void the_verbs_wait_for_the_migration(void **state)
{
    world_schema = 3;
    rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    slack("");
    assert_non_null(strstr(reply("ricardo", "declare Down"), "there is no \"declare\""));
    assert_null(strstr(answered(), "brief"));
    rig_close(state);
}

// --- a channel for each incident ----------------------------------------------------------------

static void a_duplicates_responders_are_invited_to_the_kept_channel(void **state)
{
    static const char *const outcomes[] = {"SENT','message':'C9", "SENT','message':'C9 1.5", NULL};
    bool invited = false;
    (void)state;
    assert_int_equal(declare(&rig.w, "sam", "Search fails"), WF_OK);
    slack(CREATES);
    script = outcomes;
    reply("ricardo", "declare Checkout fails");
    until(20);
    while (next_message())
        continue;
    ok("sam", "merge_incident", "'incident_id':'INC-1','into':'INC-2'");
    until(40);
    for (const struct message *m; (m = next_message());)
        invited |= strstr(m->line, "C9 invite Us") != NULL;
    assert_true(invited);
}

static void a_created_channel_has_its_responders_and_a_pinned_brief(void **state)
{
    static const char *const outcomes[] = {"BUSY", "SENT','message':'C9", "SENT','message':'C9 1.5",
                                           NULL};
    (void)state;
    slack(CREATES ",'incident_channel_prefix':'sev','incident_channels':['#a']");
    script = outcomes;
    reply("ricardo", "declare sev1 The API, in Zürich, is DOWN!");
    ok("ricardo", "call_people", "'targets':['sam'],'why':'come','incident_id':'INC-1'");
    until(20);
    assert_int_equal(recorded("cannot take it now"), 1);
    got("0 INC-1 create sev-1-the-api-in-is-down");
    got("2 INC-1 create sev-1-the-api-in-is-down-2");
    assert_non_null(strstr(next_message()->line, "2 C9 New: Ricardo declared INC-1"));
    got("3 C9 @all: Ricardo is now the incident commander in INC-1");
    got("4 C9 invite Ur,Us");
    got("5 C9 brief INC-1: The API, in Zürich, is DOWN!");
    got("6 C9 card ALT-1");
    got("7 C9 pin C9 1.5");

    reply_to("sam", "task Restart it", ",'channel_id':'C9'");
    until(30);
    got("20 C9 sam added task 1: Restart it (INC-1)");
    got("20 C9 edit ALT-1"); // his work has accepted the request
    assert_non_null(strstr(next_message()->line, "21 C9 brief "));

    reply_to("ricardo", "resolve", ",'channel_id':'C9'");
    ok("ada", "update_provider",
       "'provider':{'name':'slack'},'update_mask':'createIncidentChannels,incidentChannels'");
    reply("ricardo", "declare Another");
    reply_to("sam", "note late", ",'channel_id':'C9'");
    assert_string_equal(newest_event(&rig.w)->incident_id, "INC-1");
}

static void a_prepared_channel_serves_if_slack_refuses(void **state)
{
    static const char *const outcomes[] = {"REFUSED','detail':'restricted_action", "SENT", NULL};
    (void)state;
    slack(CREATES ",'incident_channels':['#a']");
    script = outcomes;
    reply("ricardo", "declare Down");
    ok("ricardo", "call_people", "'targets':['sam'],'why':'come','incident_id':'INC-1'");
    until(20);
    assert_int_equal(recorded("has failed (restricted_action)") + recorded("no provider is left"),
                     2);
    got("0 INC-1 create inc-1-down");
    assert_non_null(strstr(next_message()->line, "0 #a New: "));
    got("1 #a @all: Ricardo is now the incident commander in INC-1");
    got("2 #a Slack did not create a channel for INC-1: restricted_action. Its channel is #a");
    got("3 #a card ALT-1");
    assert_string_equal(reply_to("ricardo", "resolve", ",'channel_name':'a'"),
                        "INC-1 is resolved.");
}

static void a_prepared_channel_never_guesses_between_incidents(void **state)
{
#define IN(channel) ",'channel_name':'" channel "'"
    (void)state;
    slack(",'incident_channels':['#a','#b']");
    reply("ricardo", "declare One");
    reply("ricardo", "declare Two");
    assert_string_equal(reply_to("ricardo", "brief", IN("a")), "INC-1: One");
    reply("ricardo", "declare Three"); // shares #a
    send("ricardo", "resolve", IN("a"));
    refused(&rig.w, "REQUIRED", "INC-1 shares this channel");
    assert_null(incident(&rig.w, INC)->resolved_at);
    assert_string_equal(reply_to("ricardo", "resolve INC-3", IN("a")), "INC-3 is resolved.");
    assert_string_equal(reply_to("ricardo", "resolve", IN("b")), "INC-2 is resolved.");
    send("ricardo", "update", IN("b") UPDATE("progress", "It works again."));
    refused(&rig.w, "REQUIRED", "INC-2 is resolved, and INC-1 is open");
    assert_string_equal(reply_to("ricardo", "resolve", IN("a")), "INC-1 is resolved.");
    assert_string_equal(reply_to("ricardo", "brief", IN("b")), "INC-2: Two");
}

#define MERGED "This channel's INC-1 was merged into INC-2, so commands here apply to INC-2.\n"

// INC-1 is merged into INC-2. in: the field that names the channel of INC-1.
static void commands_follow_the_merge(const char *in)
{
    ok("ricardo", "merge_incident", "'incident_id':'INC-1','into':'INC-2'");
    assert_string_equal(reply_to("sam", "note late", in),
                        MERGED "The note is added to the timeline of INC-2.");
    assert_string_equal(newest_event(&rig.w)->incident_id, "INC-2");
    assert_string_equal(reply_to("sam", "brief INC-1", in), "INC-1: One");
    assert_non_null(strstr(reply_to("sam", "page ricardo come", in), "calls to INC-2"));
    assert_non_null(strstr(reply_to("ricardo", "resolve", in),
                           MERGED "Nothing was done yet. Do you mean INC-2"));
    assert_null(incident(&rig.w, "INC-2")->resolved_at);
    reply("ricardo", "reopen INC-1");
    assert_string_equal(reply_to("sam", "brief", in), "INC-1: One");
}

static void a_duplicates_channel_serves_the_kept_incident(void **state)
{
    static const char *const first[] = {"SENT','message':'C1", "SENT','message':'C2", NULL};
    (void)state;
    slack(CREATES);
    script = first;
    reply("ricardo", "declare One");
    until(20);
    reply("ricardo", "declare Two");
    until(40);
    commands_follow_the_merge(",'channel_id':'C1'");
    while (next_message())
        continue;
}

static void a_duplicates_prepared_channel_serves_the_kept_incident(void **state)
{
    (void)state;
    slack(",'incident_channels':['#a','#b']");
    reply("ricardo", "declare One");
    reply("ricardo", "declare Two");
    commands_follow_the_merge(IN("a"));
    while (next_message())
        continue;
}

static void the_kept_incident_has_its_duplicates_customer_update(void **state)
{
    (void)state;
    slack("");
    ok("ada", "create_stakeholder",
       "'stakeholder':{'name':'support','chat_provider':'slack','chat_channel':'#support','"
       "customer_updates':true}");
    reply("ricardo", "declare sev1 One");
    reply("ricardo", "declare sev1 Two");
    reply_to("ricardo", "update INC-1", UPDATE("investigating", "Payments fail."));
    until(10); // the stakeholder hears of both
    ok("ricardo", "merge_incident", "'incident_id':'INC-1','into':'INC-2'");
    assert_non_null(strstr(reply("sam", "customers INC-1"),
                           "INC-1 continues as INC-2.\nCustomers were told this"));
    assert_non_null(strstr(reply("sam", "customers INC-2"), "Payments fail."));
    assert_non_null(strstr(reply_to("x", "customers INC-1", IN("support")), "Payments fail."));
    reply("ricardo", "reopen INC-1");
    assert_non_null(strstr(reply("sam", "customers INC-2"), "have not been told"));
    ok("ricardo", "merge_incident", "'incident_id':'INC-1','into':'INC-2'");
    reply_to("ricardo", "update INC-2", UPDATE("progress", "Most payments work."));
    assert_non_null(strstr(reply("sam", "customers INC-1"), "Most payments work."));
    while (next_message())
        continue;
}

static void a_busy_slack_delays_the_channel_only_by_seconds(void **state)
{
    static const char *const outcomes[] = {"BUSY','retry_after_seconds':60,'detail':'limit", "SENT",
                                           NULL};
    (void)state;
    slack(CREATES ",'incident_channels':['#a']");
    script = outcomes;
    reply("ricardo", "declare Down");
    until(1);
    assert_int_equal(recorded("cannot take it now") + recorded("no provider is left"), 2);
    got("0 INC-1 create inc-1-down");
    assert_non_null(strstr(next_message()->line, "0 #a New: "));
}

static void only_slack_creates_channels_and_with_a_valid_prefix(void **state)
{
    (void)state;
    ask("ada", "create_provider",
        "'provider':{'name':'m','channel':'CHANNEL_MATTERMOST'" CREATES "}");
    refused(&rig.w, "OUT_OF_RANGE", "only Slack");
    ask("ada", "create_provider",
        "'provider':{'name':'s','channel':'CHANNEL_SLACK','incident_channel_prefix':'#Inc'}");
    refused(&rig.w, "OUT_OF_RANGE", "lower-case");
}

static void a_form_improves_only_what_it_calls_operational(void **state)
{
#define FORM(body, name, component)                                                                \
    ",'values':[{'name':'kind','value':'issue'},{'name':'body','value':'" body "'},"               \
    "{'name':'components','value':'Web'},{'name':'" name "','value':'" component "'}]"
    (void)state;
    slack("");
    ok("ada", "create_site",
       "'site':{'name':'s','url':'https://s.example','groups':['API','Web']}");
    reply("ricardo", "declare Down");
    ok("ricardo", "post_status",
       "'request':{'incident_id':'INC-1','kind':2,'body':'Down.','component_groups':['API']}");
    assert_non_null(strstr(reply_to("ricardo", "update", FORM("More.", "next", "30m")),
                           "Still affected: API."));
    PAGE_SHOWS("API partial, Web partial");
    reply_to("ricardo", "update", FORM("Better.", "operational", "API"));
    PAGE_SHOWS("Web partial");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_repeated_declaration_is_not_a_second_incident),
        PAGING_TEST(resolving_offers_the_open_tasks_as_action_items),
        PAGING_TEST(a_number_alone_closes_no_task_if_the_users_own_has_it_too),
        PAGING_TEST(an_incident_goes_from_its_declaration_to_its_end),
        PAGING_TEST(roles_are_offered_and_accepted),
        PAGING_TEST(each_command_has_its_users_rights),
        PAGING_TEST(a_restricted_team_keeps_its_alerts),
        PAGING_TEST(a_status_update_passes_the_wording_check_and_is_posted_once),
        PAGING_TEST(a_form_counts_once_but_can_follow_its_refusal),
        PAGING_TEST(a_stale_sitrep_form_is_rejected_once_for_each_newer_sitrep),
        PAGING_TEST(a_stale_status_form_is_posted_when_it_is_submitted_again),
        cmocka_unit_test(the_verbs_wait_for_the_migration),
        PAGING_TEST(a_duplicates_responders_are_invited_to_the_kept_channel),
        PAGING_TEST(a_created_channel_has_its_responders_and_a_pinned_brief),
        PAGING_TEST(a_prepared_channel_serves_if_slack_refuses),
        PAGING_TEST(a_prepared_channel_never_guesses_between_incidents),
        PAGING_TEST(a_duplicates_channel_serves_the_kept_incident),
        PAGING_TEST(a_duplicates_prepared_channel_serves_the_kept_incident),
        PAGING_TEST(the_kept_incident_has_its_duplicates_customer_update),
        PAGING_TEST(a_busy_slack_delays_the_channel_only_by_seconds),
        PAGING_TEST(only_slack_creates_channels_and_with_a_valid_prefix),
        PAGING_TEST(a_form_improves_only_what_it_calls_operational),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
