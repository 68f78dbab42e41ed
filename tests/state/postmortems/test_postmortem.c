// SPDX-License-Identifier: Apache-2.0
// Post-mortems and their actions.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/state.h"
#include "query/wording/descriptions.h"
#include "state/status_page/stories.h"

#define ONE   "'incident_id':'INC-1'"
#define PARTS "'apology':'Sorry.','what_happened':'A region went.','remedy':'Three regions.'"
#define DAY   86400

static void resolved(void)
{
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
}

static const Wf__Postmortem *postmortem(const char *id)
{
    Wf__GetPostmortemRequest q = WF__GET_POSTMORTEM_REQUEST__INIT;

    q.incident_id = id;
    const Wf__GetPostmortemResponse *r = query(&rig.w, &q.base);
    return r ? r->postmortem : NULL;
}

static const Wf__GetOverviewResponse *overview(void)
{
    Wf__GetOverviewRequest q = WF__GET_OVERVIEW_REQUEST__INIT;

    return query(&rig.w, &q.base);
}

// What customers read of INC-1's remedy; "": they have no post-mortem.
static const char *on_site(void)
{
    const Wf__Bulletin *b = wf_story_newest(&rig.w.s->db, &rig.w.s->arena, "INC-1");

    return b && b->kind == WF__BULLETIN_KIND__POST_MORTEM ? strrchr(b->body, '\n') + 1 : "";
}

static void reminded(int day, const char *who, const char *words)
{
    const struct message *m = next_message();
    char line[200];

    snprintf(line, sizeof line, "%d %s SLACK ", day * DAY, who);
    assert_non_null(m);
    assert_memory_equal(m->line, line, strlen(line));
    assert_non_null(strstr(m->line, words));
}

// Gives the user a contact that takes updates.
static void reachable(const char *user)
{
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    ok(user, "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact(user, "SLACK", ""));
}

static void resolving_gives_it_an_owner_who_is_asked_until_it_is_published(void **state)
{
    (void)state;
    reachable("ricardo");
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    assert_null(postmortem(INC));
    assert_string_equal(rig.w.err.reason, "NO_POSTMORTEM");
    ask("ricardo", "update_postmortem", "'postmortem':{" ONE "," PARTS "}");
    refused(&rig.w, "NO_POSTMORTEM", "when it is resolved");
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    assert_string_equal(postmortem(INC)->owner, "ricardo");
    assert_int_equal(overview()->postmortems_owed, 1);
    until(23 * DAY);
    static const int days[] = {1, 2, 4, 8, 15, 22};
    for (size_t i = 0; i < sizeof days / sizeof *days; i++)
        reminded(days[i], "ricardo", "post-mortem of INC-1");
    ok("sam", "update_postmortem", "'postmortem':{" ONE "," PARTS "}");
    ok("ricardo", "publish_postmortem", ONE);
    assert_int_equal(overview()->postmortems_owed, 0);
    until(60 * DAY);
}

static void it_is_published_with_three_parts_by_its_owner(void **state)
{
    (void)state;
    resolved();
    ok("sam", "update_postmortem", "'postmortem':{" ONE ",'apology':'Sorry.','remedy':' '}");
    ask("ricardo", "publish_postmortem", ONE);
    refused(&rig.w, "PARTS_MISSING", "postmortem happened INC-1");
    blamed(&rig.w, 1, "remedy", 0);
    ask("sam", "update_postmortem", "'postmortem':{" ONE ",'revision':1," PARTS "}");
    refused(&rig.w, "STALE_REVISION", "");
    ok("sam", "update_postmortem", "'postmortem':{" ONE ",'revision':2," PARTS "}");
    assert_string_equal(newest_event(&rig.w)->postmortem->postmortem->apology, "");
    ask("sam", "publish_postmortem", ONE);
    refused(&rig.w, "NOT_OWNER", "Ricardo owns");
    ask("sam", "update_postmortem", "'postmortem':{" ONE ",'owner':'sam'}");
    refused(&rig.w, "NOT_OWNER", "");
    ask("ricardo", "update_postmortem", "'postmortem':{" ONE ",'owner':'vic'}");
    refused(&rig.w, "RECIPIENT_ROLE", "");
    ok("ricardo", "update_postmortem", "'postmortem':{" ONE ",'owner':'sam'}");
    ok("sam", "publish_postmortem", ONE);
    assert_int_equal(postmortem(INC)->state, WF__POSTMORTEM_STATE__PUBLISHED);
    ask("sam", "publish_postmortem", ONE);
    refused(&rig.w, "NOTHING_TO_CHANGE", "");
}

// --- two versions -------------------------------------------------------------------------------

#define SECRETS "'what_happened':'Bob did it.','remedy':'Blame Bob.'"
#define PUBLIC_PARTS                                                                               \
    "'apology':'Sorry.','public_what_happened':'A disk.','public_remedy':'Two disks.'"
#define INTERNAL     ONE ",'version':'POSTMORTEM_VERSION_INTERNAL'"
#define PUBLIC       ONE ",'version':'POSTMORTEM_VERSION_PUBLIC'"
#define BOTH         ONE ",'on_status_site':true"
#define WRITE(parts) ok("sam", "update_postmortem", "'postmortem':{" ONE "," parts "}")

static int64_t bulletins_with(const char *words)
{
    return wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM bulletins WHERE instr(doc, ?)", "b",
                     words, strlen(words));
}

static void only_the_public_version_needs_an_apology(void **state)
{
    (void)state;
    resolved();
    WRITE(SECRETS);
    ask("ricardo", "publish_postmortem", BOTH);
    refused(&rig.w, "PARTS_MISSING", "postmortem apology INC-1");
    ok("ricardo", "publish_postmortem", ONE);
    assert_int_equal(postmortem(INC)->state, WF__POSTMORTEM_STATE__PUBLISHED);
    WRITE("'apology':'Sorry.'");
    assert_false(postmortem(INC)->edited);
    ask("ricardo", "publish_postmortem", BOTH); // what was published as internal stays internal
    refused(&rig.w, "PARTS_MISSING", "public-happened");
}

static void no_request_publishes_internal_text(void **state)
{
    (void)state;
    resolved();
    WRITE("'apology':'Sorry.'," SECRETS);
    ask("ricardo", "publish_postmortem", BOTH);
    refused(&rig.w, "PARTS_MISSING", "");
    ask("ricardo", "publish_postmortem", PUBLIC);
    refused(&rig.w, "PARTS_MISSING", "");
    ask("ricardo", "publish_postmortem", INTERNAL ",'on_status_site':true");
    refused(&rig.w, "OUT_OF_RANGE", "never goes to the status page");
    ask("ricardo", "publish_postmortem", PUBLIC ",'withdraw':true");
    refused(&rig.w, "OUT_OF_RANGE", "withdraw publishes nothing");
    ask("sam", "update_postmortem", "'postmortem':{" ONE "},'update_mask':'separateVersions'");
    refused(&rig.w, "NOT_CHANGEABLE", "");
    ask("sam", "update_postmortem", "'postmortem':{" ONE ",'public_title':'a\\nb'}");
    blamed(&rig.w, 0, "postmortem.public_title", 0);
    WRITE(PUBLIC_PARTS ",'public_title':'Why we were down'");
    ok("ricardo", "publish_postmortem", BOTH);
    assert_string_equal(on_site(), "Two disks.");
    assert_int_equal(bulletins_with("Why we were down"), 1);
    assert_int_equal(bulletins_with("Bob") + bulletins_with("Down"), 0);
}

static void each_version_is_published_on_its_own(void **state)
{
    (void)state;
    resolved();
    WRITE(PUBLIC_PARTS "," SECRETS);
    ask("sam", "publish_postmortem", PUBLIC);
    refused(&rig.w, "NOT_OWNER", "");
    ok("ricardo", "publish_postmortem", PUBLIC);
    assert_string_equal(newest_event(&rig.w)->postmortem->postmortem->remedy, "");
    assert_int_equal(postmortem(INC)->state, WF__POSTMORTEM_STATE__DRAFT);
    WRITE("'public_remedy':'Three disks.'");
    ok("ricardo", "publish_postmortem", INTERNAL);
    assert_string_equal(on_site(), "Two disks.");
    assert_true(postmortem(INC)->public_edited && !postmortem(INC)->edited);
    ok("ricardo", "publish_postmortem", PUBLIC);
    assert_string_equal(on_site(), "Three disks.");
    ask("ricardo", "publish_postmortem", PUBLIC);
    refused(&rig.w, "NOTHING_TO_CHANGE", "");
    WRITE("'remedy':'Thank Bob.'");
    ok("ricardo", "publish_postmortem", ONE ",'withdraw':true");
    assert_string_equal(on_site(), "");
    assert_true(postmortem(INC)->edited);
    ask("ricardo", "publish_postmortem", ONE ",'withdraw':true");
    refused(&rig.w, "NOTHING_TO_CHANGE", "not on the status page");
}

static void publishing_the_internal_version_leaves_the_public_one(void **state)
{
    (void)state;
    resolved();
    WRITE(PUBLIC_PARTS "," SECRETS);
    ok("ricardo", "publish_postmortem", PUBLIC);
    ok("ricardo", "publish_postmortem", ONE);
    assert_string_equal(on_site(), "Two disks.");
    ask("ricardo", "publish_postmortem", ONE);
    refused(&rig.w, "NOTHING_TO_CHANGE", "");
}

// --- text that was shared before schema 9 -------------------------------------------------------

static int open_at(void **state, int schema)
{
    int newest = world_schema;

    world_schema = schema;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

static int open_at_schema_8(void **state)
{
    return open_at(state, 8);
}

static void before_schema_9_publishing_shares_the_text_or_withdraws_it(void **state)
{
    (void)state;
    resolved();
    ok("ricardo", "update_postmortem", "'postmortem':{" ONE "," PARTS "}");
    ok("ricardo", "publish_postmortem", ONE);
    assert_string_equal(on_site(), "");
    ok("ricardo", "publish_postmortem", ONE ",'on_status_site':true");
    ok("sam", "update_postmortem", "'postmortem':{" ONE ",'remedy':'Blame Bob.'}");
    assert_true(postmortem(INC)->edited);
    assert_string_equal(on_site(), "Three regions.");
    ok("sam", "update_postmortem", "'postmortem':{" ONE "},'update_mask':'remedy'");
    ok("ricardo", "publish_postmortem", ONE);
    assert_string_equal(on_site(), "");
    assert_int_equal(recorded("took it off the status site"), 1);
    assert_true(postmortem(INC)->edited); // without a remedy it was not published
}

static void an_upgrade_makes_a_shared_draft_internal(void **state)
{
    (void)state;
    resolved();
    WRITE("'apology':'Sorry.'," SECRETS);
    ok(NULL, "migrate", "'schema':9");
    ask("ricardo", "publish_postmortem", BOTH);
    refused(&rig.w, "PARTS_MISSING", "public-happened");
    assert_string_equal(postmortem(INC)->remedy, "Blame Bob.");
}

static void an_upgrade_keeps_published_text_and_later_edits_are_internal(void **state)
{
    (void)state;
    resolved();
    WRITE(PARTS);
    ok("ricardo", "publish_postmortem", BOTH);
    ok(NULL, "migrate", "'schema':9");
    ok("ricardo", "update_postmortem", "'postmortem':{" ONE ",'owner':'sam'}");
    assert_false(postmortem(INC)->separate_versions); // so its export still has the apology
    WRITE(SECRETS);
    assert_string_equal(postmortem(INC)->public_what_happened, "A region went.");
    assert_false(postmortem(INC)->public_edited);
    ok("ricardo", "publish_postmortem", ONE);
    assert_string_equal(on_site(), "Three regions.");
    WRITE("'apology':'We are sorry.'");
    ok("ricardo", "publish_postmortem", BOTH);
    assert_string_equal(on_site(), "Three regions.");
    assert_int_equal(bulletins_with("Bob"), 0);
}

static void an_edit_from_before_the_upgrade_stays_internal(void **state)
{
    (void)state;
    resolved();
    WRITE(PARTS);
    ok("ricardo", "publish_postmortem", BOTH);
    WRITE(SECRETS);
    ok(NULL, "migrate", "'schema':9");
    ok("ricardo", "publish_postmortem", BOTH);
    assert_string_equal(on_site(), "Three regions.");
    assert_int_equal(bulletins_with("Bob"), 0);
}

static void shared_text_on_the_status_page_becomes_the_public_version(void **state)
{
    (void)state;
    resolved();
    WRITE(PARTS);
    ok("ricardo", "publish_postmortem", BOTH);
    WRITE("'separate_versions':true," SECRETS);
    assert_string_equal(postmortem(INC)->public_what_happened, "A region went.");
    assert_false(postmortem(INC)->public_edited);
    ok("ricardo", "publish_postmortem", BOTH);
    assert_string_equal(on_site(), "Three regions.");
    assert_int_equal(bulletins_with("Bob"), 0);
}

static void unpublished_edits_do_not_become_the_public_version(void **state)
{
    (void)state;
    resolved();
    WRITE(PARTS);
    ok("ricardo", "publish_postmortem", BOTH);
    WRITE(SECRETS);
    WRITE("'separate_versions':true");
    assert_string_equal(postmortem(INC)->public_what_happened, "A region went.");
    ok("ricardo", "publish_postmortem", BOTH);
    assert_int_equal(bulletins_with("Bob"), 0);
}

static int open_at_schema_3(void **state)
{
    return open_at(state, 3);
}

static void until_the_migration_the_old_rules_apply(void **state)
{
    (void)state;
    reachable("sam");
    resolved();
    WRITE(SECRETS);
    ask("ricardo", "publish_postmortem", ONE);
    refused(&rig.w, "PARTS_MISSING", "apology");
    WRITE("'apology':'Sorry.'");
    ok("ricardo", "update_postmortem", "'postmortem':{" ONE ",'owner':'sam'}");
    ok("sam", "publish_postmortem", ONE);
    assert_int_equal(newest_event(&rig.w)->postmortem->stakeholders_get, 0);
    assert_false(postmortem(INC)->separate_versions);
    until(1);
    assert_null(next_message());
}

static void its_timeline_is_picked_from_its_own_events(void **state)
{
    (void)state;
    resolved();
    assert_int_equal(postmortem(INC)->n_timeline, 2);
    unsigned first = (unsigned)postmortem(INC)->timeline_seqs[0];
    assert_int_equal(note(&rig.w, "sam", "the disk"), WF_OK);
    unsigned seq = (unsigned)newest_event(&rig.w)->seq;
    ok("sam", "correct_event", ONE ",'seq':%u,'text':'the switch'", seq);
    ask("sam", "update_postmortem", "'postmortem':{" ONE ",'timeline_seqs':[1]}");
    refused(&rig.w, "UNKNOWN_EVENT", "INC-1 has no event 1");
    ok("sam", "update_postmortem", "'postmortem':{" ONE ",'timeline_seqs':[%u,%u,%u]}", seq, first,
       seq);
    const Wf__Postmortem *p = postmortem(INC);
    assert_int_equal(p->n_timeline, 2);
    assert_int_equal(p->timeline[0]->seq, first);
    assert_string_equal(p->timeline[1]->text, "the disk (Corrected: the switch)");
}

static void a_picked_attachment_names_the_service(void **state)
{
    Wf__GetPostmortemRequest q = WF__GET_POSTMORTEM_REQUEST__INIT;

    (void)state;
    ok("ada", "update_service", "'service':{'name':'web','display_name':'Shop'}");
    resolved();
    assert_int_equal(note(&rig.w, "sam", "ALT-3 of web belongs to this: 5xx"), WF_OK);
    ok("sam", "update_postmortem", "'postmortem':{" ONE ",'timeline_seqs':[%u]}",
       (unsigned)newest_event(&rig.w)->seq);
    q.incident_id = INC;
    Wf__GetPostmortemResponse *r = query(&rig.w, &q.base);
    wf_state_describe(rig.w.r, NULL, &r->base, (struct wf_time_zone){0});
    assert_non_null(strstr(r->postmortem->timeline[0]->description, "attached ALT-3 on Shop: 5xx"));
}

static void none_is_owed_when_waived_or_for_a_duplicate(void **state)
{
    (void)state;
    reachable("ricardo");
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    assert_int_equal(declare(&rig.w, "ricardo", "Down, too"), WF_OK);
    ok("ricardo", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    assert_string_equal(postmortem("INC-2")->waived_because, "it goes on as INC-1");
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    ask("sam", "waive_postmortem", ONE ",'reason':'boring'");
    refused(&rig.w, "NOT_OWNER", "");
    ok("ricardo", "waive_postmortem", ONE ",'reason':'a false alarm'");
    until(30 * DAY);
    assert_int_equal(change(&rig.w, "chris", WF__INCIDENT_STATE__INVESTIGATING), WF_OK);
    ok("chris", "update_postmortem", "'postmortem':{" ONE "," PARTS "}");
    ask("chris", "publish_postmortem", ONE);
    refused(&rig.w, "NOT_RESOLVED", "");
    assert_int_equal(change(&rig.w, "chris", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    assert_int_equal(postmortem(INC)->state, WF__POSTMORTEM_STATE__DRAFT);
}

// --- actions ------------------------------------------------------------------------------------

static const char *day(int n)
{
    static char text[WF_RFC3339_SIZE];

    return wf_rfc3339(rig.began + (int64_t)n * DAY * 1000, text);
}

static int add(const char *owner, int by)
{
    return ask("tia", "add_action", ONE ",'action':{'title':'Mend','owner':'%s','due_at':'%s'}",
               owner, day(by));
}

static void an_action_is_tracked_to_done(void **state)
{
    (void)state;
    reachable("sam");
    resolved();
    ask("tia", "add_action", ONE ",'action':{'title':'Mend'}");
    blamed(&rig.w, 0, "action.owner", 0);
    blamed(&rig.w, 1, "action.due_at", 0);
    assert_int_equal(add("sam", -1), WF_INVALID_ARGUMENT);
    refused(&rig.w, "OUT_OF_RANGE", "the due date is in the past");
    assert_int_equal(add("sam", 800), WF_INVALID_ARGUMENT);
    refused(&rig.w, "OUT_OF_RANGE", "more than two years away");
    assert_int_equal(add("sam", 3), WF_OK);
    until(3 * DAY - 1);
    assert_false(postmortem(INC)->actions[0]->overdue);
    until(11 * DAY);
    assert_true(postmortem(INC)->actions[0]->overdue);
    assert_int_equal(overview()->actions_overdue, 1);
    assert_int_equal(recorded("Overdue: action 1"), 1);
    reminded(0, "sam", "Mend");
    reminded(3, "sam", "overdue");
    reminded(10, "sam", "overdue");
    ok("sam", "update_action", ONE ",'action':{'number':1,'due_at':'%s'}", day(20));
    assert_int_equal(overview()->actions_overdue, 0);
    ok("sam", "update_action", ONE ",'action':{'number':1,'state':2}");
    until(60 * DAY);
    assert_non_null(postmortem(INC)->actions[0]->closed_at);
    ask("sam", "update_action", ONE ",'action':{'number':1001,'state':2}");
    refused(&rig.w, "UNKNOWN_ACTION", "");
}

// Asserts the start of the next message's line, after the time.
static void assigned(const char *to, const char *words)
{
    const struct message *m = next_message();

    assert_non_null(m);
    assert_memory_equal(strchr(m->line, ' ') + 1, to, strlen(to));
    assert_non_null(strstr(m->line, words));
}

static void an_assignment_notifies_its_owner_without_waking_them(void **state)
{
    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://mail.example',"
       "'sender':'pager@example.com'}");
    reachable("sam");
    contact("sam", "EMAIL", "");
    contact("ricardo", "VOICE", "");
    int sms = contact("ricardo", "SMS", AFTER(0));
    ok("ricardo", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'", sms);
    resolved();
    assert_int_equal(add("sam", 9), WF_OK);
    until(1);
    assigned("sam EMAIL", "Mend");
    ok("tia", "update_action", ONE ",'action':{'number':1,'title':'Fix'}");
    ok("tia", "update_action", ONE ",'action':{'number':1,'owner':'ricardo'}");
    ok("sam", "update_action", ONE ",'action':{'number':1,'owner':'sam'}");
    ok("tia", "update_action", ONE ",'action':{'number':1,'state':2}");
    until(2);
    assert_null(next_message());
    ok("ricardo", "update_contact",
       "'contact':{'id':'con-%d','rules':[{'urgency':'URGENCY_LOW'}]},'update_mask':'rules'", sms);
    ok("tia", "update_action", ONE ",'action':{'number':1,'owner':'ricardo','state':1}");
    until(3);
    assigned("ricardo SMS", "Fix");
    ok("ricardo", "update_postmortem", "'postmortem':{" ONE ",'owner':'sam'}");
    until(4);
    assigned("sam EMAIL", "post-mortem of INC-1");
}

// Returns the numbers of the actions, read in pages of one.
static const char *listed(bool all, bool overdue, const char *owner)
{
    static char numbers[16];
    char token[32] = "";
    size_t n = 0;

    do {
        Wf__ListActionsRequest q = WF__LIST_ACTIONS_REQUEST__INIT;
        q.all = all;
        q.overdue = overdue;
        q.owner = owner;
        q.page_size = 1;
        q.page_token = token;
        const Wf__ListActionsResponse *r = query(&rig.w, &q.base);
        assert_true(r->n_actions == 1 && n + 1 < sizeof numbers);
        numbers[n++] = (char)('0' + r->actions[0]->number);
        snprintf(token, sizeof token, "%s", r->next_page_token);
    } while (*token);
    numbers[n] = '\0';
    return numbers;
}

static void actions_are_listed_by_date_and_limited(void **state)
{
    (void)state;
    resolved();
    assert_true(!add("sam", 9) && !add("tia", 2) && !add("sam", 9) && !add("sam", 1));
    ok("sam", "update_action", ONE ",'action':{'number':4,'state':3}");
    until(5 * DAY);
    assert_string_equal(listed(false, false, ""), "213");
    assert_string_equal(listed(true, false, "sam"), "413");
    assert_string_equal(listed(false, true, ""), "2");
    for (int i = 4; i < WF_ACTIONS_MAX; i++)
        assert_int_equal(add("sam", 9), WF_OK);
    add("sam", 9);
    refused(&rig.w, "TOO_MANY", "");
}

int main(void)
{
#define AT_SCHEMA_8(name) cmocka_unit_test_setup_teardown(name, open_at_schema_8, rig_close)
    const struct CMUnitTest tests[] = {
        PAGING_TEST(resolving_gives_it_an_owner_who_is_asked_until_it_is_published),
        PAGING_TEST(it_is_published_with_three_parts_by_its_owner),
        PAGING_TEST(only_the_public_version_needs_an_apology),
        PAGING_TEST(no_request_publishes_internal_text),
        PAGING_TEST(each_version_is_published_on_its_own),
        PAGING_TEST(publishing_the_internal_version_leaves_the_public_one),
        AT_SCHEMA_8(before_schema_9_publishing_shares_the_text_or_withdraws_it),
        AT_SCHEMA_8(an_upgrade_makes_a_shared_draft_internal),
        AT_SCHEMA_8(an_upgrade_keeps_published_text_and_later_edits_are_internal),
        AT_SCHEMA_8(an_edit_from_before_the_upgrade_stays_internal),
        AT_SCHEMA_8(shared_text_on_the_status_page_becomes_the_public_version),
        AT_SCHEMA_8(unpublished_edits_do_not_become_the_public_version),
        cmocka_unit_test_setup_teardown(until_the_migration_the_old_rules_apply, open_at_schema_3,
                                        rig_close),
        PAGING_TEST(an_assignment_notifies_its_owner_without_waking_them),
        PAGING_TEST(its_timeline_is_picked_from_its_own_events),
        PAGING_TEST(a_picked_attachment_names_the_service),
        PAGING_TEST(none_is_owed_when_waived_or_for_a_duplicate),
        PAGING_TEST(an_action_is_tracked_to_done),
        PAGING_TEST(actions_are_listed_by_date_and_limited),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
