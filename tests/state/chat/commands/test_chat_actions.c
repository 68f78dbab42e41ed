// SPDX-License-Identifier: Apache-2.0
// The commands in an alert's menu, those about shifts, and what the Home tab lists.
#include "paging_rig.h"

#include <stdlib.h>
#include <string.h>

#include "domain/pager/delivery/chat_command.h"
#include "query/chat/chat_status.h"
#include "state/chat/forms/chat_fields.h"
#include "state/chat/commands/chat_verbs.h"
#include "state/core/machine.h"
#include "state/paging.h"
#include "query/chat/chat_home.h"
#include "query/chat/chat_reply.h"
#include "query/wording/delivery_wording.h"

enum { HOUR = 3600 };

static struct wf_arena arena;
static Wf__AnswerResult *answer;

static void assert_has(const char *text, const char *passage)
{
    if (!strstr(text, passage))
        fail_msg("no \"%s\" in \"%s\"", passage, text);
}

// A member's ID is "U" and the first letter of their name. Slack pages nobody within a test.
static int open_slack(void **state)
{
    rig_open(state);
    wf_arena_init_sure(&arena);
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    for (const char *const *user = (const char *const[]){"sam", "tia", "chris", NULL}; *user;
         user++)
        contact(*user, "SLACK", AFTER(3000));
    return 0;
}

static int close_slack(void **state)
{
    while (next_message())
        continue;
    wf_arena_free(&arena);
    return rig_close(state);
}

// The outcomes of the messages that a command sends would replace its result.
static int keep_answer(struct wf_bytes command)
{
    int rc = world_apply(&rig.w, command.data, command.len);
    const ProtobufCBinaryData *response = &rig.w.result->response;
    if (rc == WF_OK)
        answer =
            wf_arena_unpack(&arena, &wf__answer_result__descriptor, response->len, response->data);
    return rc;
}

// Returns the reply as its user reads it, or the refusal.
static const char *send(const char *user, const char *text, const char *more)
{
    static unsigned id;

    answer = NULL;
    rig.elsewhere = keep_answer;
    if (ask(NULL, "chat", "'provider':'slack','member':'U%c','id':'%u','text':'%s'%s", *user, ++id,
            text, more) != WF_OK)
        return wf_arena_printf(&arena, "refused: %s", rig.w.result->messages[0]);
    wf_state_complete_chat_reply(rig.w.r, &arena, (struct wf_time_zone){0}, rig.w.now, answer);
    return answer->text;
}

#define type(user, text)  send(user, text, "")
#define press(user, text) send(user, text, ",'pressed':true")

// Four turns of two hours: 1 is sam, 2 tia, 3 chris, 0 nobody.
static void schedule(const char *name, const char *more, const char *turns)
{
    int first = (int)(rig.began / 60000);

    ok("ada", "create_schedule",
       "'schedule':{'name':'%s','time_zone':'UTC','layers':[{'users':['sam','tia','chris'],"
       "'unit':1,'first_handover':'2012-01-01T00:18'}]%s}},'plan':{'time_zones':'2026a',"
       "'starts':%d,'ends':%d,'layers':[{'minutes':[120,120,120,120],'users':[%s]}]",
       name, more, first, first + 480, turns);
}

static void declare_private(void)
{
    ok("sam", "declare_restricted",
       "'request':{'title':'Leak','services':['web']},'visibility':'INCIDENT_VISIBILITY_PRIVATE','"
       "salt':" KEY);
}

static void take_updates(const char *user)
{
    (void)ask(
        user, "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
        (int)wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM contacts WHERE user = ?", "s", user));
}

static const Wf__Delivery *next_delivery(const char *beginning)
{
    const struct message *m = next_message();
    const Wf__Delivery *d;

    assert_non_null(m);
    assert_has(m->line, beginning);
    assert_int_equal(wf_state_delivery(rig.w.r, m->page, &d, NULL), WF_OK);
    return wf_state_word_delivery(rig.w.r, d, (struct wf_time_zone){0}, rig.w.now);
}

// Returns the ID in the button of the last reply, after that verb.
static const char *with_request(const char *verb)
{
    return wf_arena_printf(&arena, "%s%s", verb, strchr(answer->card->buttons[0]->command, ' '));
}

// --- alerts -------------------------------------------------------------------------------------

static void durations_are_read_as_people_type_them(void **state)
{
    const char *rest;

    (void)state;
    assert_int_equal(wf_typed_duration("1h30m", NULL), 90 * 60000);
    assert_int_equal(wf_typed_duration("2 Hours 5 min because", &rest), 125 * 60000);
    assert_string_equal(rest, "because");
    assert_int_equal(wf_typed_duration("30", NULL), 0);
    assert_int_equal(wf_typed_duration("1.5h", NULL), 0);
    assert_int_equal(wf_typed_duration("99999999999999999999d", NULL), 0);
}

static void every_entry_of_the_menu_opens_its_form_or_acts(void **state)
{
    const struct wf_verb *v;
    unsigned entries = 0;

    (void)state;
    steps(STEP("sam", 600) "," STEP("tia", 600));
    fire("a");
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    for (size_t i = 0; (v = wf_verb_at(i)); i++) {
        if (!v->label)
            continue;
        const char *command = wf_arena_printf(&arena, "%s ALT-1", v->name);
        entries++;
        assert_ptr_equal(wf_verb_find(command, WF_SCHEMA_9), v);
        press("sam", command);
        assert_int_equal(answer && answer->form, v->form != NULL);
    }
    assert_int_equal(entries, 10);
    act("sam", "resolve", 1);
    for (size_t i = 0; (v = wf_verb_at(i)); i++)
        if (v->label && strcmp(v->name, "cause") != 0 &&
            v->run != wf_verb_find("note ALT-1", WF_SCHEMA_9)->run)
            assert_has(press("tia", wf_arena_printf(&arena, "%s ALT-1", v->name)),
                       "already resolved by sam");
}

static void a_form_offers_only_what_its_command_accepts(void **)
{
    steps(STEP("sam", 600));
    ok("ada", "create_team", "'team':{'name':'sec','members':['tia'],'restricted':true}");
    ok("ada", "create_team", "'team':{'name':'unreached','members':['ricardo']}");
    ok("ada", "create_service", "'service':{'name':'vault','policy':'p','team':'sec'}");
    ok("ada", "create_service", "'service':{'name':'trial','policy':'p','shadow':true}");
    fire("a");
    press("sam", "reassign ALT-1");
    assert_int_equal(answer->form->n_choices, 1);
    assert_string_equal(answer->form->choices[0]->value, "team:sec");
    press("sam", "move ALT-1");
    assert_int_equal(answer->form->n_choices, 1);
    assert_string_equal(answer->form->choices[0]->value, "vault");
    assert_has(type("sam", "move ALT-1 vault"), "ALT-1 vault");
    assert_has(press("chris", "snooze ALT-1"), "you cannot snooze");
    assert_has(press("chris", "reassign ALT-1"), "you cannot reassign");
    assert_has(press("chris", "move ALT-1"), "you cannot move");
    type("tia", "snooze ALT-1 1h");
    assert_has(type("tia", "move ALT-1 vault"), "snoozed by tia");
}

static void snooze_takes_an_alert_and_a_duration_or_neither(void **state)
{
    (void)state;
    steps(STEP("sam", 600));
    fire("a");
    assert_has(type("sam", "snooze 30"), "say which: snooze ALT-30, or snooze 30m");
    assert_has(type("sam", "snooze ALT-1 until lunch"), "\"until\" is not understood");
    assert_has(type("sam", "snooze 20 min"), "ALT-1 is snoozed until");
    assert_int_equal(wf_timestamp_ms(alert(1)->ack_ends_at), rig.w.now + 20 * 60000);
    type("tia", "snooze alt-1 for 2h");
    assert_int_equal(wf_timestamp_ms(alert(1)->ack_ends_at), rig.w.now + 2 * HOUR * 1000);
    assert_has(type("sam", "snooze 1 8d"), "refused");
}

static void a_second_or_late_press_escalates_no_further(void **state)
{
    (void)state;
    steps(STEP("sam", 600) "," STEP("tia", 600) "," STEP("chris", 600));
    fire("a");
    assert_string_equal(press("sam", "escalate ALT-1"), "ALT-1 is escalated.\ntia is paged");
    assert_has(press("sam", "escalate ALT-1"), "you have already escalated ALT-1.\ntia is paged");
    assert_int_equal(alert(1)->step, 2);
    act("tia", "acknowledge", 1);
    assert_has(press("sam", "escalate ALT-1"), "ALT-1 is acknowledged by tia");
    assert_has(type("sam", "escalate ALT-1 to chris"), "reassign ALT-1 WHO");
    assert_int_equal(alert(1)->step, 2);
    assert_has(press("tia", "escalate ALT-1"), "chris is paged");
}

static void a_restricted_team_keeps_outsiders_from_its_alerts(void **state)
{
    (void)state;
    steps(STEP("sam", 600));
    ok("ada", "create_team", "'team':{'name':'t','members':['tia'],'restricted':true}");
    ok("ada", "update_service", "'service':{'name':'web','team':'t'}");
    fire("a");
    assert_has(type("chris", "snooze ALT-1"), "the team t restricts");
    assert_has(type("chris", "reassign ALT-1 me"), "the team t restricts");
    assert_has(type("chris", "silence ALT-1"), "the team t restricts");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    assert_has(type("tia", "reassign ALT-1 to <@Uc|chris>"), "chris is paged");
}

static void a_repeated_silence_is_one_silence(void **state)
{
    (void)state;
    steps(STEP("sam", 600));
    fire("a");
    assert_has(type("sam", "silence ALT-1 because of the deploy"), "are silenced until");
    until(60);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__SILENCED);
    assert_has(type("tia", "silence ALT-1"), "are already silenced until");
    assert_has(press("sam", with_request("unsilence")), "has ended");
    until(61);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
}

static void a_private_incident_takes_no_alert_and_no_duplicate(void **state)
{
    (void)state;
    steps(STEP("sam", 600));
    fire("a");
    declare_private();
    assert_has(press("sam", "attach ALT-1"), "no incident is open");
    assert_has(type("sam", "attach ALT-1 to INC-1"), "INC-1 is private");
    assert_int_equal(declare(&rig.w, "sam", "Down"), WF_OK);
    assert_has(type("sam", "merge INC-2"), "No other incident is open");
    assert_has(type("sam", "merge INC-2 into INC-1"), "INC-1 is private");
    assert_has(type("sam", "merge INC-1 into INC-2"), "INC-1 is private");
    assert_string_equal(type("sam", "attach ALT-1 2"), "ALT-1 is attached to INC-2.");
}

// --- shifts -------------------------------------------------------------------------------------

static void who_takes_a_team_a_service_or_a_part_of_a_name(void **state)
{
    (void)state;
    ok("ada", "create_team", "'team':{'name':'core-platform','members':['sam','tia']}");
    assert_has(type("sam", "who Core Platform"),
               "has no schedule, so a page goes to every member: sam, tia");
    for (int i = 10; i < 50; i++)
        schedule(wf_arena_printf(&arena, "rota-%d", i),
                 i == 49 ? ",'owner_team':'core-platform'" : "", "2,1,2,1");
    assert_string_equal(type("sam", "who core-platform"),
                        "The team core-platform:\nOn call in rota-49: tia");
    assert_has(type("sam", "who web"), "pages NOBODY");
    steps("{'schedules':['rota-10'],'wait':'300s'}," STEP("chris", 600));
    assert_has(type("sam", "who web"), "pages:\nStep 1: tia\nStep 2: Chris Stolt");
    assert_has(type("sam", "who"), "rota-48: tia\nOn call in rota-49: tia");
    assert_string_equal(type("sam", "who 17"), "On call in rota-17: tia");
    assert_has(type("sam", "who dev"), "there is no team, service or schedule \"dev\"");
}

static void cover_is_asked_for_and_accepted_once(void **state)
{
    (void)state;
    schedule("ops", "", "1,2,1,3");
    contact("tia", "NTFY", "");
    take_updates("tia");
    ok("tia", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT min(id) FROM contacts WHERE user = 'tia'", ""));
    assert_has(type("sam", "cover ops tomorrow"), "\"tomorrow\" is not understood");
    type("sam", "cover me");
    assert_non_null(answer->form);
    assert_has(type("sam", "cover next 1h @tia because dentist"),
               "You have asked tia to cover ops from");
    const char *accept = with_request("accept"), *cancel = with_request("cancel");
    const Wf__Delivery *d = next_delivery("tia SLACK");
    assert_has(d->page->text,
               "Accept or decline here, or under On-call in the console. Reason: dentist");
    assert_string_equal(d->card->buttons[0]->command, accept);
    assert_has(press("chris", accept), "refused");
    assert_has(press("tia", accept), "You cover for sam in ops from");
    assert_has(press("tia", accept), "you already cover ops");
    assert_has(press("sam", cancel), "Nothing was done: tia has accepted");
    until(4 * HOUR + 60);
    assert_string_equal(type("sam", "who ops"), "On call in ops: tia");
    until(5 * HOUR + 60);
    assert_has(press("tia", accept), "its shift is over");
}

static void a_takeover_lasts_an_hour_and_warns_of_its_conflicts(void **state)
{
    (void)state;
    schedule("ops", "", "1,2,1,3");
    schedule("backup", "", "2,1,2,1");
    steps("{'schedules':['ops'],'wait':'300s'},{'schedules':['backup'],'wait':'300s'}");
    assert_has(type("tia", "takeover ops"), "instead of sam.");
    assert_has(answer->text, "\nWarning: tia ");
    const char *cancel = with_request("cancel");
    until(30);
    assert_has(type("tia", "takeover ops"), "You are already on call in ops until");
    assert_has(press("tia", cancel), "is cancelled");
    assert_has(press("tia", cancel), "already declined or cancelled");
    type("tia", "takeover ops");
    until(HOUR + 31);
    assert_string_equal(type("sam", "who ops"), "On call in ops: sam");
}

static void only_a_real_handoff_is_announced_and_only_in_chat(void **state)
{
    (void)state;
    take_updates("sam");
    schedule("ops", "", "1,0,1,2");
    steps("{'schedules':['ops'],'wait':'300s'}");
    ok("ricardo", "declare_incident", "'title':'Down','services':['web']");
    ok("ricardo", "declare_incident", "'title':'Elsewhere'");
    declare_private();
    until(5 * HOUR + 1799 - 60);
    while (next_message())
        continue;
    until(5 * HOUR + 1800);
    const Wf__Delivery *d = next_delivery("sam SLACK Your shift in ops ends");
    assert_has(d->page->text, "Next: tia. You hand over 1 open incident.");
    assert_string_equal(d->notice->sections[0]->value, "INC-1 SEV3: Down (commander: Ricardo)");
    assert_string_equal(d->card->buttons[0]->command, "handoff ops note");
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM pages WHERE kind = ?", "i",
                               (int64_t)WF__PAGE_KIND__ON_CALL),
                     2); // the other told sam of the new schedule
    assert_has(type("sam", "handoff"), "1 open incident.\n\nOpen incidents:\nINC-1");
    assert_has(type("sam", "handoff note Mind the gap"), "Your note is saved for tia");
    press("sam", "handoff ops note");
    assert_string_equal(answer->form->values[0]->value, "Mind the gap");
    assert_has(type("chris", "handoff ops note Hello"), "you cannot leave a note");
}

static void the_home_tab_is_the_users_own(void **state)
{
    (void)state;
    schedule("ops", "", "1,2,1,3");
    steps(STEP("sam", 600));
    fire("a");
    type("sam", "cover ops");
    type("tia", "home");
    assert_string_equal(answer->home, "tia");
    const Wf__ChatHome *home = wf_state_chat_home(rig.w.r, &arena, "tia", rig.w.now);
    assert_int_equal(home->sections[0]->n_items, 0);
    assert_string_equal(home->sections[1]->items[0]->title, "sam needs cover in ops");
    home = wf_state_chat_home(rig.w.r, &arena, "sam", rig.w.now);
    assert_string_equal(home->sections[0]->items[0]->card->buttons[0]->command, "ack ALT-1");
    assert_int_equal(home->sections[2]->n_items, 2);
    press("sam", home->sections[2]->items[1]->card->buttons[0]->command);
    assert_int_equal(strtoll(answer->form->values[0]->value, NULL, 10),
                     rig.began / 60000 * 60 + 4 * HOUR);
    home = wf_state_chat_home(rig.w.r, &arena, "vic", rig.w.now);
    assert_int_equal(home->n_sections, 1);
}

static size_t incident_buttons(const char *user)
{
    const Wf__ChatHome *home = wf_state_chat_home(rig.w.r, &arena, user, rig.w.now);

    return home->sections[home->n_sections - 1]->items[0]->card->n_buttons;
}

static void an_incident_offers_what_its_rules_accept(void **state)
{
    (void)state;
    assert_int_equal(declare(&rig.w, "sam", "Down"), WF_OK);
    assert_int_equal(claim(&rig.w, "tia", WF__INCIDENT_ROLE__SCRIBE, "", ""), WF_OK);
    assert_int_equal(incident_buttons("sam"), 3);
    assert_int_equal(incident_buttons("tia"), 2); // a note and a sitrep
    assert_int_equal(incident_buttons("ada"), 1); // chat gives no admin rights
    assert_int_equal(incident_buttons("vic"), 0);
    ok("sam", "declare_restricted", "'request':{'title':'Quiet'},'visibility':1,'salt':" KEY);
    assert_has(type("sam", "merge INC-1"), "No open incident can take this one over");
    assert_has(type("sam", "merge INC-2"), "merge INC-2 into INC-1");
    assert_has(type("tia", "merge INC-2"), "commands INC-2");
}

// --- names --------------------------------------------------------------------------------------

static void several_mentions_page_several_people(void **state)
{
    static const char *const lists[] = {
        "<@Ut|tia> <@Uc|chris>", "<@Ut><@Uc>,", "<@Ut>\u00a0<@Uc>",       "<@Ut> and <@Uc> <@Ut>",
        "@tia @chris",           "tia,chris",   "Tia, and Chris  Stolt:", "tia user:chris"};

    (void)state;
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
        assert_string_equal(
            type("sam", wf_arena_printf(&arena, "page %s the replica is gone", lists[i])),
            "Responders are paged: the replica is gone\ntia is paged\nchris is paged");
    assert_has(type("sam", "page <@Ut> <@Uc>"), "say whom and why");
    assert_has(type("sam", "page tia, chirs help"),
               "no person, team, schedule or service \"chirs\"");
    assert_has(type("sam", "page tia chris help"), "Warning: Chris Stolt is NOT paged");
    assert_has(type("sam", "page <@Ut> help, and ask <@Uc>"), "Warning: Chris Stolt is NOT paged");
}

static void things_are_found_by_the_names_that_are_shown(void **state)
{
    (void)state;
    schedule("night", ",'display_name':'Night shift'", "1,2,1,3");
    steps(STEP("tia", 600));
    ok("ada", "update_policy",
       "'policy':{'name':'p','display_name':'Shop hours'},'update_mask':'displayName'");
    ok("ada", "create_service",
       "'service':{'name':'db','display_name':'Online Shop','policy':'p'}");
    ok("ada", "create_team",
       "'team':{'name':'t1','display_name':'Core & Data','members':['chris']}");
    assert_has(type("sam", "who online  shop"), "service Online Shop pages:\nStep 1: tia");
    assert_has(type("sam", "who Shop hours"), "policy Shop hours pages:\nStep 1: tia");
    assert_string_equal(type("sam", "who shift"), "On call in night: sam");
    assert_has(type("sam", "who <@Uc>"), "Chris Stolt is on call in Night shift from");
    assert_has(type("sam", "page “Online Shop” is down"), ": is down\ntia is paged");
    assert_has(type("sam", "page all:Core & Data help"), "Core & Data is paged: Chris");
    fire("a");
    assert_has(type("tia", "move ALT-3 to Online Shop"), "ALT-3 db");
    assert_has(type("tia", "reassign ALT-3 to Chris Stolt and Night shift"),
               "chris is paged\nsam is paged");
    assert_has(send("sam", "reassign ALT-3",
                    ",'from_form':true,'values':[{'name':'person','value':'Ti A'}]"),
               "there is no person \"Ti A\"");
    assert_has(type("sam", "cover Night shift next @Chris Stolt"),
               "asked Chris Stolt to cover Night shift");
    press("sam", wf_arena_printf(&arena, "cover night shift %lld", (long long)(rig.began / 1000)));
    assert_has(answer->form->text, "Your shift in Night shift.");
    assert_null(strstr(answer->form->text, "not understood"));
    assert_has(type("tia", "takeover night shift 30m"), "You are on call in Night shift");
    assert_int_equal(declare(&rig.w, "sam", "Down"), WF_OK);
    assert_has(type("sam", "offer comms to Chris Stolt"), "You have offered Chris Stolt");
    assert_has(type("sam", "task @Chris Stolt Call the bank"), "for Chris Stolt: Call the bank");
    assert_has(type("sam", "release team Core & Data behind ALT-3"), "no such alert waits");
    assert_has(type("sam", "release web Online Shop behind ALT-3"), "no such alert waits");
}

static void an_ambiguous_name_asks(void **state)
{
    (void)state;
    steps(STEP("tia", 600));
    ok("ada", "create_service", "'service':{'name':'shop','display_name':'Shop','policy':'p'}");
    ok("ada", "create_service", "'service':{'name':'shop-us','display_name':'Shop','policy':'p'}");
    ok("ada", "create_service",
       "'service':{'name':'edge','display_name':'Web cache','policy':'p'}");
    assert_has(type("sam", "page <@Uc>, Shop is down"), "Which \"Shop\" do you mean?");
    assert_true(answer->rejected);
    assert_int_equal(recorded("is down"), 0);
    assert_string_equal(answer->card->buttons[1]->command, "page <@Uc>, service:shop-us is down");
    assert_has(press("sam", answer->card->buttons[1]->command), "chris is paged\ntia is paged");
    assert_has(type("sam", "page shop is down"), "tia is paged"); // an exact ID
    assert_has(type("sam", "page web cache is cold"), "• service:web for the service web");
    assert_string_equal(answer->card->buttons[1]->command, "page service:web cache is cold");
    assert_has(press("sam", answer->card->buttons[1]->command), ": cache is cold");
    assert_has(type("sam", "who SHOP"), "Which \"SHOP\"");
    fire("a");
    type("tia", "move ALT-4 Shop");
    assert_has(press("tia", answer->card->buttons[1]->command), "ALT-4 shop-us");
    assert_has(
        send("tia", "move ALT-4", ",'from_form':true,'values':[{'name':'service','value':'Shop'}]"),
        "such as service:shop or service:shop-us");
}

// In Teams, the reply is a direct message, so its buttons are pressed outside the incident's thread.
static void a_repeated_command_names_the_channels_incident(void **state)
{
    (void)state;
    ok("ada", "update_provider",
       "'provider':{'name':'slack','incident_channels':['CWAR']},'update_mask':'incidentChannels'");
    ok("ada", "create_team", "'team':{'name':'web','members':['tia']}");
    assert_int_equal(declare(&rig.w, "sam", "Down"), WF_OK);
    send("sam", "page web help", ",'channel_id':'CWAR'");
    assert_string_equal(answer->card->buttons[0]->command, "page INC-1 team:web help");
    assert_has(press("sam", answer->card->buttons[0]->command), "INC-1");
    send("sam", "page INC-1 web help", ",'channel_id':'CWAR'");
    assert_string_equal(answer->card->buttons[0]->command, "page INC-1 team:web help");
}

static void a_report_asks_before_it_pages(void **state)
{
    (void)state;
    steps(STEP("tia", 600));
    ok("ada", "update_provider",
       "'provider':{'name':'slack','report_service':'web'},'update_mask':'reportService'");
    assert_has(type("sam", "report reliability"), "To page them, type: report now: reliability");
    assert_int_equal(recorded("reliability"), 0);
    const char *confirmation = answer->card->buttons[0]->command;
    assert_has(press("sam", confirmation), "ALT-1");
    assert_string_equal(alert(1)->signal->summary, "sam reports: reliability");
    assert_has(press("sam", confirmation), "ALT-1");
    assert_has(type("sam", "report now:"), "describe the problem");
}

static void a_visitors_repeated_request_reports_once(void **state)
{
    (void)state;
    steps(STEP("tia", 600));
    ok("ada", "update_provider",
       "'provider':{'name':'slack','report_service':'web'},'update_mask':'reportService'");
    for (int i = 0; i < 2; i++) {
        ok(NULL, "chat",
           "'provider':'slack','member':'UKIM','id':'same','text':'report now: no shop',"
           "'sender':{'id':'UKIM','full':true,'name':'Kim'}");
        if (i == 0)
            act("tia", "resolve", 1);
    }
    assert_has(answered(), "has had its answer");
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM open_alerts", ""), 0);
}

static void own_alerts_are_labelled_watchfire(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    ok(NULL, "problems", "'lasting':[{'key':'problem/x','urgent':true,'summary':'Backups fail'}]");
    assert_has(wf_state_with_open_alerts(rig.w.r, &arena, type("sam", "status"), NULL),
               "ALT-1 Watchfire, ");
    assert_has(type("sam", "ack 1"), "ALT-1 Watchfire, acknowledged by sam");
}

// --- swaps and time off -------------------------------------------------------------------------

static wf_unix_ms hour(int n)
{
    return rig.began / 60000 * 60000 + n * 1000LL * HOUR;
}

// Types a command that ends with a period, which the API worker has read as those hours.
static const char *type_with_period(const char *user, const char *words, int from, int until,
                                    bool has_end)
{
    const struct wf_chat_period period = {hour(from), hour(until), has_end};
    Wf__ChatValue **values = NULL;
    size_t n = 0;

    wf_chat_period_add(&arena, &values, &n, "then", strlen("then"), period);
    return send(user, wf_arena_printf(&arena, "%s then", words),
                wf_arena_printf(&arena, ",'values':[{'name':'%s','value':'%s'}]", values[0]->name,
                                values[0]->value));
}

static void a_swap_trades_the_next_shifts_or_those_of_a_day(void **state)
{
    (void)state;
    schedule("ops", "", "1,2,1,3");
    assert_has(type("sam", "swap sam"), "cannot swap with yourself");
    assert_has(type("sam", "swap Ricardo"),
               "Ricardo has no shift in ops that begins in the next 100 days");
    assert_has(type_with_period("sam", "swap @tia for", 5, 6, false),
               "tia has no shift in ops from");
    assert_has(type_with_period("sam", "swap @tia for", 3, 4, false),
               "You have asked tia"); // running then
    assert_has(press("sam", with_request("cancel")), "is cancelled");
    assert_has(type("sam", "swap with <@Uc> because wedding"),
               "You have asked Chris Stolt to take ops");
    assert_has(press("chris", with_request("accept")), "In return, they take your shift");
    until(4 * HOUR + 60);
    assert_string_equal(type("sam", "who ops"), "On call in ops: chris");
    until(6 * HOUR + 60);
    assert_string_equal(type("sam", "who ops"), "On call in ops: sam");
}

static void the_form_of_a_swap_lists_the_colleagues_shifts(void **state)
{
    (void)state;
    schedule("ops", "", "1,2,1,3");
    const Wf__ChatHome *home = wf_state_chat_home(rig.w.r, &arena, "sam", rig.w.now);
    press("sam", home->sections[1]->items[0]->card->buttons[1]->command); // of the running shift
    const Wf__ChatForm *form = answer->form;
    assert_int_equal(strtoll(form->values[1]->value, NULL, 10), hour(2) / 1000);
    assert_int_equal(form->n_choices, 2);
    assert_has(form->choices[1]->label, "Chris Stolt: ");
    assert_has(form->choices[1]->label, " UTC to ");
    const char *fields =
        wf_arena_printf(&arena,
                        ",'from_form':true,'values':[{'name':'from','value':'%s'},{'name':'until','"
                        "value':'%s'},{'name':'theirs','value':'%s'}]",
                        form->values[0]->value, form->values[1]->value, form->choices[0]->value);
    assert_has(send("sam", "swap ops", fields), "You have asked tia to take ops");
    assert_has(send("sam", "swap ops", ",'from_form':true"), "choose a shift in return");
}

static void time_off_asks_for_cover_and_warns_of_conflicts(void **state)
{
    (void)state;
    schedule("ops", "", "1,2,1,3");
    assert_has(type_with_period("chris", "away", 3, 6, true), "No new cover request was needed");
    const char *others = with_request("cancel");
    assert_has(type("sam", others), "refused");
    assert_has(type("sam", "swap @chris"), "Warning: if it is accepted, Chris Stolt");
    assert_has(type("tia", "away 5h Chris Stolt because ill"),
               "You have asked Chris Stolt to cover these shifts");
    assert_has(answer->text, "\n• ops from");
    assert_has(answer->text, "Warning: if it is accepted, Chris Stolt");
    const char *own = with_request("cancel");
    assert_has(press("tia", own), "is deleted, with its open cover requests");
    assert_has(press("tia", own), "already deleted");
    assert_has(type_with_period("tia", "away", 6, 3, true),
               "must end in the future, and after it starts");
    type("tia", "away over Easter");
    assert_has(answer->form->text, "\"over\" is not understood");
}

#define SLACK_TEST(name) cmocka_unit_test_setup_teardown(name, open_slack, close_slack)

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(durations_are_read_as_people_type_them),
        SLACK_TEST(a_form_offers_only_what_its_command_accepts),
        SLACK_TEST(every_entry_of_the_menu_opens_its_form_or_acts),
        SLACK_TEST(snooze_takes_an_alert_and_a_duration_or_neither),
        SLACK_TEST(a_second_or_late_press_escalates_no_further),
        SLACK_TEST(a_restricted_team_keeps_outsiders_from_its_alerts),
        SLACK_TEST(a_repeated_silence_is_one_silence),
        SLACK_TEST(a_private_incident_takes_no_alert_and_no_duplicate),
        SLACK_TEST(who_takes_a_team_a_service_or_a_part_of_a_name),
        SLACK_TEST(cover_is_asked_for_and_accepted_once),
        SLACK_TEST(a_takeover_lasts_an_hour_and_warns_of_its_conflicts),
        SLACK_TEST(only_a_real_handoff_is_announced_and_only_in_chat),
        SLACK_TEST(the_home_tab_is_the_users_own),
        SLACK_TEST(several_mentions_page_several_people),
        SLACK_TEST(things_are_found_by_the_names_that_are_shown),
        SLACK_TEST(an_ambiguous_name_asks),
        SLACK_TEST(a_visitors_repeated_request_reports_once),
        SLACK_TEST(a_repeated_command_names_the_channels_incident),
        SLACK_TEST(a_report_asks_before_it_pages),
        SLACK_TEST(a_swap_trades_the_next_shifts_or_those_of_a_day),
        SLACK_TEST(the_form_of_a_swap_lists_the_colleagues_shifts),
        SLACK_TEST(time_off_asks_for_cover_and_warns_of_conflicts),
        SLACK_TEST(own_alerts_are_labelled_watchfire),
        SLACK_TEST(an_incident_offers_what_its_rules_accept),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
