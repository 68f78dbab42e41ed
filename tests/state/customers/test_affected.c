// SPDX-License-Identifier: Apache-2.0
// Key customers: who is affected, their account owners, and the commander's prompt.
#include "customers_rig.h"

#include "base/limits/delivery.h"
#include "proto/names.h"

#define CUSTOMER(name, shown, owner, components)                                                   \
    ok("ada", "create_customer",                                                                   \
       "'customer':{'name':'" name "','display_name':'" shown "','manager':'" owner                \
       "','components':[" components "]}")
#define RECORD(who, name, how)                                                                     \
    ok(who, "record_outreach", ONE ",'customer':'" name "','outreach':'OUTREACH_" how "'")

// Asserts the list: "alder:waiting lumen:called".
static const Wf__ListAffectedCustomersResponse *listed(const char *incident_id, const char *wanted)
{
    Wf__ListAffectedCustomersRequest q = WF__LIST_AFFECTED_CUSTOMERS_REQUEST__INIT;
    WF_SCOPED_BUF(b, 4096);

    q.incident_id = incident_id;
    const Wf__ListAffectedCustomersResponse *r = query(&rig.w, &q.base);
    for (size_t i = 0; i < r->n_customers; i++)
        wf_buf_printf(&b, "%s%s:%s", i > 0 ? " " : "", r->customers[i]->name,
                      wf_enum_name(&wf__outreach__descriptor, (int)r->customers[i]->outreach));
    assert_string_equal(wf_buf_text(&b), wanted);
    return r;
}

static void begin(void)
{
    reachable("sam");
    ok("ada", "create_site",
       "'site':{'name':'s','url':'https://s.example','groups':['Pay','Web']}");
    CUSTOMER("alder", "Alder Hotels", "sam", "'Pay'");
    CUSTOMER("kestrel", "Kestrel", "tia", "'Web'");
    CUSTOMER("lumen", "Lumen Books", "sam", "");
    ok("ricardo", "declare_incident", "'title':'Down','severity':2,'component_groups':['pay']");
    until(10);
}

static void confirm(void)
{
    TURN(1, "CONFIRMED");
    until(20);
    told("10 sam NTFY INC-1 affects your key customers: Alder Hotels and Lumen Books. Incident: "
         "Down");
}

static void an_owner_gets_one_message_on_confirmation_and_one_at_the_end(void **state)
{
    (void)state;
    begin();
    listed(INC, "alder:WAITING lumen:WAITING");
    assert_null(next_message());
    confirm();
    TURN(1, "MAJOR");
    RECORD("tia", "alder", "CALLED");
    RECORD("tia", "lumen", "UNAFFECTED");
    assert_string_equal(listed(INC, "alder:CALLED lumen:UNAFFECTED")->customers[0]->recorded_by,
                        "tia");
    assert_true(summary(INC)->key_customers == 1 && summary(INC)->waiting == 0);
    until(100);
    TURN(1, "RESOLVED");
    until(200);
    told("100 sam NTFY INC-1 is resolved. Please tell your key customers: Alder Hotels. ");
    ok("ada", "update_incident", "'incident':{'id':'INC-1','title':'Was down'}");
    CUSTOMER("late", "Late", "sam", "");
    until(300);
    listed(INC, "alder:CALLED lumen:UNAFFECTED");
}

static void the_list_follows_components_posts_and_renames(void **state)
{
    (void)state;
    begin();
    ok("ada", "rename_component", "'name':'Web','new_name':'Shop'");
    ok("ricardo", "update_incident", "'incident':{'id':'INC-1','component_groups':['Shop']}");
    until(20);
    listed(INC, "kestrel:WAITING lumen:WAITING");
    ok("ricardo", "post_status",
       "'request':{" ONE ",'kind':'STATUS_KIND_ISSUE','body':'Slow.','component_groups':['Pay']}");
    until(30);
    told("20 sam NTFY INC-1 affects your key customers: Alder Hotels and Lumen Books.");
    const Wf__AffectedCustomer *kestrel =
        listed(INC, "alder:WAITING kestrel:WAITING lumen:WAITING")->customers[1];
    assert_true(kestrel->owner_unreachable && !kestrel->owner_notified_at);
}

static void a_record_outlives_the_customer_and_its_components(void **state)
{
    (void)state;
    begin();
    RECORD("sam", "alder", "EMAILED");
    RECORD("sam", "kestrel", "WAITING"); // added by hand
    ok("ada", "delete_customer", "'name':'alder'");
    ok("ada", "delete_customer", "'name':'lumen'");
    until(20);
    const Wf__AffectedCustomer *alder = listed(INC, "alder:EMAILED kestrel:WAITING")->customers[0];
    assert_string_equal(alder->display_name, "Alder Hotels");
    assert_null(alder->customer);
}

static void a_new_owner_is_notified(void **state)
{
    (void)state;
    begin();
    confirm();
    reachable("tia");
    ok("ada", "update_customer", "'customer':{'name':'alder','manager':'tia'}");
    until(30);
    told("20 tia NTFY INC-1 affects your key customers: Alder Hotels. ");
}

static void a_successor_and_a_teams_new_owner_are_notified(void **state)
{
    (void)state;
    begin();
    confirm();
    reachable("tia");
    reachable("chris");
    ok("ada", "revoke_role", "'name':'sam','successor':'tia'");
    until(30);
    assert_string_equal(listed(INC, "alder:WAITING lumen:WAITING")->customers[0]->owner, "tia");
    assert_non_null(listed(INC, "alder:WAITING lumen:WAITING")->customers[0]->owner_notified_at);
    ok("ada", "create_team", "'team':{'name':'sales','manager':'tia'}");
    ok("ada", "create_customer", "'customer':{'name':'zeta','owner_team':'sales'}");
    until(40);
    ok("ada", "update_team", "'team':{'name':'sales','manager':'chris'}");
    until(50);
    const Wf__AffectedCustomer *zeta =
        listed(INC, "alder:WAITING lumen:WAITING zeta:WAITING")->customers[2];
    assert_string_equal(zeta->owner, "chris");
    assert_non_null(zeta->owner_notified_at);
    const struct message *last = NULL;
    for (const struct message *m; (m = next_message());)
        last = m;
    assert_true(last && strstr(last->line, "chris NTFY INC-1 affects your key customers: zeta."));
}

static void a_message_beyond_the_hourly_limit_comes_later(void **state)
{
    (void)state;
    begin();
    confirm();
    for (int i = 1; i <= WF_NOTICES_HOURLY; i++) {
        ok("ada", "create_customer", "'customer':{'name':'z%02d','manager':'sam'}", i);
        until(20 + 10 * i);
        assert_int_equal(next_message() != NULL, i < WF_NOTICES_HOURLY);
    }
    Wf__ListAffectedCustomersRequest q = WF__LIST_AFFECTED_CUSTOMERS_REQUEST__INIT;
    q.incident_id = INC;
    q.page_token = "z19";
    const Wf__ListAffectedCustomersResponse *r = query(&rig.w, &q.base);
    assert_int_equal(r->n_customers, 1);
    assert_true(!r->customers[0]->owner_notified_at && !r->customers[0]->owner_unreachable);
    until(4000);
    bool late = false;
    for (const struct message *m; (m = next_message());)
        late |= strstr(m->line, "sam NTFY INC-1 affects your key customers: z20.") != NULL;
    assert_true(late);
}

static const char *outcome;

static const char *report_outcome(const char *node, const char *provider)
{
    (void)node;
    (void)provider;
    return outcome;
}

static const Wf__AffectedCustomer *alder_now(void)
{
    return listed(INC, "alder:WAITING lumen:WAITING")->customers[0];
}

static void an_owner_is_notified_only_when_a_provider_accepts_the_message(void **state)
{
    (void)state;
    begin();
    rig.outcome = report_outcome;
    outcome = "REFUSED";
    confirm();
    assert_true(!alder_now()->owner_notified_at && alder_now()->owner_delivery_failed);
    assert_int_equal(recorded("1 account owner notified"), 0);
    assert_int_equal(recorded("1 account owner not reached"), 1);
    outcome = "SENT";
    until(1000);
    told("610 sam NTFY INC-1 affects your key customers: Alder Hotels and Lumen Books.");
    assert_int_equal(wf_timestamp_ms(alder_now()->owner_notified_at), rig.began + 610000);
    assert_int_equal(recorded("1 account owner notified"), 1);

    outcome = "REFUSED";
    TURN(1, "RESOLVED");
    until(1100);
    told("1000 sam NTFY INC-1 is resolved.");
    assert_false(alder_now()->owner_knows_resolution);
    outcome = "SENT";
    until(3000);
    told("1600 sam NTFY INC-1 is resolved.");
    assert_true(alder_now()->owner_knows_resolution);
    assert_true(recorded("push has failed") == 2 && recorded("no provider is left") == 2);
}

static void the_prompt_names_those_still_waiting(void **state)
{
    (void)state;
    begin();
    confirm();
    until(310);
    assert_string_equal(prompt_now()->text, "2 key customers have not been contacted");
    assert_string_equal(prompt_now()->detail, "Still waiting: Alder Hotels and Lumen Books.");
    ok("ricardo", "answer_prompt", ONE ",'kind':'PROMPT_KIND_KEY_CUSTOMERS','answer':'Sam calls'");
    RECORD("sam", "lumen", "CALLED");
    until(1209);
    assert_int_equal(prompt_now()->kind, WF__PROMPT_KIND__SUPPORT);
    until(1210);
    assert_string_equal(prompt_now()->detail, "Still waiting: Alder Hotels.");
    RECORD("sam", "alder", "CALLED");
    assert_int_equal(prompt_now()->kind, WF__PROMPT_KIND__SUPPORT);
    ask("ricardo", "answer_prompt", ONE ",'kind':'PROMPT_KIND_KEY_CUSTOMERS','later':true");
    refused(&rig.w, "NO_PROMPT", "");
}

static void drills_and_sev4_notify_no_owner(void **state)
{
    (void)state;
    begin();
    ok("ricardo", "update_incident", "'incident':{'id':'INC-1','severity':4}");
    TURN(1, "CONFIRMED");
    start_drill("sam");
    TURN(2, "CONFIRMED");
    until(400);
    listed("INC-2", "lumen:WAITING");
    assert_int_equal(prompt_now()->kind, WF__PROMPT_KIND__SUPPORT);
    assert_null(next_message());
}

static void a_merge_keeps_who_was_contacted(void **state)
{
    (void)state;
    begin();
    RECORD("sam", "alder", "CALLED");
    assert_int_equal(declare(&rig.w, "chris", "Also down"), WF_OK);
    ok("ricardo", "merge_incident", ONE ",'into':'INC-2'");
    until(20);
    RECORD("sam", "lumen", "EMAILED");
    listed("INC-2", "alder:CALLED lumen:EMAILED");
}

static void many_owners_are_notified_over_several_ticks(void **state)
{
    enum { OWNERS = 30 };

    (void)state;
    for (int i = 0; i < OWNERS; i++) {
        char user[16];
        snprintf(user, sizeof user, "owner%d", i);
        set_user(&rig.w, "ada", user, WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER);
        reachable(user);
        ok("ada", "create_customer", "'customer':{'name':'c%02d','manager':'%s'}", i, user);
    }
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    TURN(1, "CONFIRMED");
    until(100);
    for (int i = 0; i < OWNERS; i++)
        assert_non_null(next_message());
    assert_string_equal(summary(INC)->waiting_names, "c00, c01, c02, c03, c04 and 25 more");
}

static void a_customer_with_a_redacted_address_can_be_edited(void **state)
{
    (void)state;
    ok("ada", "create_customer", "'customer':{'name':'x','contact_email':'jane.doe@x.example'}");
    Wf__GetRedactableTextRequest q = WF__GET_REDACTABLE_TEXT_REQUEST__INIT;
    q.seq = count_events(&rig.w);
    const Wf__GetRedactableTextResponse *r = query(&rig.w, &q.base);
    assert_string_equal(r->fields[0]->text, "jane.doe@x.example");
    ok("ada", "redact_text",
       "'seq':%d,'everywhere':true,'selections':[{'path':'%s','checksum':%u}]", (int)q.seq,
       r->fields[0]->path, r->fields[0]->checksum);
    until(10);
    ok("ada", "update_customer", "'customer':{'name':'x','notes':'Call first'}");
}

static void bad_input_is_refused(void **state)
{
    (void)state;
    begin();
    ask("sam", "create_customer", "'customer':{'name':'x','components':['Pya']}");
    refused(&rig.w, "UNKNOWN_NAME", "no component \"Pya\"");
    ask("sam", "create_customer", "'customer':{'name':'x','contact_email':'sam at x'}");
    refused(&rig.w, "BAD_CONTACT", "not an email address");
    ask("sam", "create_customer", "'customer':{'name':'x','manager':'vic'}");
    refused(&rig.w, "RECIPIENT_ROLE", "");
    ask("tia", "delete_customer", "'name':'alder'");
    refused(&rig.w, "NOT_MANAGER", "");
    ask("vic", "record_outreach", ONE ",'customer':'alder'");
    refused(&rig.w, "ROLE_TOO_LOW", "");
    ask("sam", "record_outreach", ONE ",'customer':'nobody'");
    refused(&rig.w, "UNKNOWN_NAME", "no customer");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_owner_gets_one_message_on_confirmation_and_one_at_the_end),
        PAGING_TEST(the_list_follows_components_posts_and_renames),
        PAGING_TEST(a_record_outlives_the_customer_and_its_components),
        PAGING_TEST(a_new_owner_is_notified),
        PAGING_TEST(a_successor_and_a_teams_new_owner_are_notified),
        PAGING_TEST(a_message_beyond_the_hourly_limit_comes_later),
        PAGING_TEST(an_owner_is_notified_only_when_a_provider_accepts_the_message),
        PAGING_TEST(the_prompt_names_those_still_waiting),
        PAGING_TEST(drills_and_sev4_notify_no_owner),
        PAGING_TEST(a_merge_keeps_who_was_contacted),
        PAGING_TEST(many_owners_are_notified_over_several_ticks),
        PAGING_TEST(a_customer_with_a_redacted_address_can_be_edited),
        PAGING_TEST(bad_input_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
