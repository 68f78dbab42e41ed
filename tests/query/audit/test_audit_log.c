// SPDX-License-Identifier: Apache-2.0
// Who may read the audit log, its filters, and the values before and after a change.
#include "state/paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/text/date.h"
#include "query/wording/descriptions.h"
#include "state/core/methods.h"

#define HASH(first) "'" first "QEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
#define AUDITOR(who, user, value)                                                                  \
    ask(who, "update_user",                                                                        \
        "'user':{'name':'" user "','auditor':" value "},'update_mask':'auditor'")

// Returns the changes of the newest entry about the target.
static const char *changes_of(const char *target)
{
    static char text[1024];
    Wf__ListAuditEntriesRequest r = WF__LIST_AUDIT_ENTRIES_REQUEST__INIT;

    r.target = target;
    const Wf__ListAuditEntriesResponse *answer = query(&rig.w, &r.base);
    assert_true(answer && answer->n_entries > 0);
    *text = '\0';
    for (size_t i = 0; i < answer->entries[0]->n_changes; i++)
        (void)snprintf(text + strlen(text), sizeof text - strlen(text), "%s%s", i > 0 ? " | " : "",
                       answer->entries[0]->changes[i]->description);
    return text;
}

static bool may_read(const struct wf_principal *who)
{
    struct wf_err err;
    int log = wf_check_call(who, WF_METHOD_PATH(Access, ListAuditEntries), WF__ROLE__ADMIN, &err);

    assert_int_equal(wf_check_call(who, WF_METHOD_PATH(Access, GetEvidence), WF__ROLE__ADMIN, &err),
                     log);
    assert_int_equal(wf_check_call(who, WF_METHOD_PATH(Session, GetOidc), WF__ROLE__ADMIN, &err),
                     WF_PERMISSION_DENIED);
    return log == WF_OK;
}

static bool user_may_read(const char *name)
{
    struct wf_principal who;

    assert_int_equal(wf_state_certificate(rig.w.r, name, WF__ACTOR_KIND__USER, &who, NULL), WF_OK);
    return may_read(&who);
}

// The token's hash begins with that byte.
static bool token_may_read(uint8_t first)
{
    struct wf_principal who;
    uint8_t hash[WF_HASH_SIZE];

    memset(hash, 1, sizeof hash);
    hash[0] = first;
    assert_int_equal(wf_state_token(rig.w.r, hash, rig.w.now, &who, NULL), WF_OK);
    return may_read(&who);
}

static void only_an_admin_makes_an_auditor(void **state)
{
    (void)state;
    assert_int_equal(AUDITOR("vic", "vic", "true"), WF_PERMISSION_DENIED);
    ok("ada", "create_token",
       "'secret_hash':" HASH("B") ",'request':{'name':'t','scopes':['UserService']}");
    rig.w.token = 1;
    assert_int_equal(AUDITOR("ada", "vic", "true"), WF_PERMISSION_DENIED);
    assert_false(user_may_read("vic"));

    assert_int_equal(AUDITOR("ada", "vic", "true"), WF_OK);
    assert_string_equal(changes_of("vic"), "turned on \"auditor permission\"");
    ok("vic", "update_user", "'user':{'name':'vic','time_zone':'UTC'}");
    ok("ada", "grant_role", "'name':'vic','role':'ROLE_RESPONDER'");
    assert_true(user_may_read("vic"));
    ok("vic", "create_token", "'secret_hash':" HASH("C") ",'request':{'name':'full'}");
    ok("vic", "create_token",
       "'secret_hash':" HASH("D") ",'request':{'name':'wall','role':'ROLE_VIEWER'}");
    assert_true(token_may_read(9));
    assert_false(token_may_read(13));

    ok("ada", "revoke_role", "'name':'vic'");
    ok("ada", "grant_role", "'name':'vic','role':'ROLE_VIEWER','returning':true");
    assert_false(user_may_read("vic"));
}

static void changes_from_before_the_upgrade_have_their_values(void **state)
{
    int newest = world_schema;

    (void)state;
    world_schema = 8;
    rig_open_in_memory();
    world_schema = newest;
    steps(STEP("sam", 60) "," STEP("tia", 60) "," STEP("ada", 60));
    ok("ada", "create_team", "'team':{'name':'p'}"); // another resource with that name
    steps(STEP("sam", 60));
    ok("ada", "grant_role", "'name':'sam','role':'ROLE_ADMIN'");
    ok("ada", "set_retention", "'days':400");
    ok("ada", "set_retention", "'days':30");
    Wf__ListAuditEntriesRequest r = WF__LIST_AUDIT_ENTRIES_REQUEST__INIT;
    assert_non_null(query(&rig.w, &r.base));
    r.target = "p";
    assert_null(query(&rig.w, &r.base));
    assert_string_equal(rig.w.err.reason, "UPGRADE_PENDING");

    ok(NULL, "migrate", "'schema':9");
    assert_string_equal(changes_of("p"), "removed two escalation steps");
    assert_string_equal(changes_of("sam"), "changed the access level from responder to admin");
    assert_string_equal(changes_of("retention"),
                        "changed the age for deleting resolved alerts from 400 days to 30 days");
    rig_discard();
}

static void a_renaming_is_not_blamed_on_the_next_editor(void **state)
{
    (void)state;
    ok("ada", "create_service", "'service':{'name':'shop','policy':'p','depends_on':['web']}");
    ok("ada", "rename_service", "'name':'web','new_name':'www'");
    assert_string_equal(changes_of("www"), "changed the name from web to www");
    ok("ada", "update_service", "'service':{'name':'shop','display_name':'Shop'}");
    assert_string_equal(changes_of("shop"), "set the display name to Shop");
}

static void a_period_has_each_entry_once(void **state)
{
    Wf__ListAuditEntriesRequest r = WF__LIST_AUDIT_ENTRIES_REQUEST__INIT;
    Google__Protobuf__Timestamp starts, ends;
    char targets[64] = "", token[32] = "";

    (void)state;
    for (int i = 0; i < 8; i++) {
        until(100 + 100 * (i / 2)); // two changes at each time
        ok("ada", "create_team", "'team':{'name':'%c'}", 'a' + i);
    }
    wf_timestamp_init(&starts, rig.began + 200000);
    wf_timestamp_init(&ends, rig.began + 400000);
    ok(NULL, "refusals", "'entries':[{'at':'%s','target':'x','code':7}]", // reported late
       WF_UTC_TEXT(rig.began + 250000, "%Y-%m-%dT%H:%M:%SZ"));
    r.starts_at = &starts;
    r.ends_at = &ends;
    r.page_size = 1;
    r.page_token = token;
    do {
        const Wf__ListAuditEntriesResponse *page = query(&rig.w, &r.base);
        assert_int_equal(page->n_entries, 1);
        targets[strlen(targets)] = *page->entries[0]->target;
        (void)snprintf(token, sizeof token, "%s", page->next_page_token);
    } while (*token && strlen(targets) < 10);
    assert_string_equal(targets, "fexdc");
}

static void secrets_are_hidden_in_every_text(void **)
{
    Wf__ListAuditEntriesRequest r = WF__LIST_AUDIT_ENTRIES_REQUEST__INIT;

    ok("ada", "create_token", "'secret_hash':" HASH("B") ",'request':{'name':'token=quince-41'}");
    rig.w.token = 1;
    rig.change_reason = "Rotate postgres://app:quince-42@db"; // as 0.8.0 stored it
    ok("ada", "create_routing_key",
       "'service':'web','name':'password=quince-43','secret_hash':" HASH("C"));
    r.page_size = 2;
    Wf__ListAuditEntriesResponse *page = (void *)(uintptr_t)query(&rig.w, &r.base);
    wf_state_describe(rig.w.r, NULL, &page->base, (struct wf_time_zone){0});
    const Wf__AuditEntry *e = page->entries[0];
    assert_true(strstr(e->description, "password=[hidden]") && strstr(e->description, " [tok-1]"));
    assert_non_null(strstr(page->entries[1]->message, "token=[hidden]"));
    assert_string_equal(e->reason, "Rotate postgres://[hidden]@db");

    r.page_size = 0;
    r.csv = true;
    const char *csv = ((const Wf__ListAuditEntriesResponse *)query(&rig.w, &r.base))->csv;
    assert_true(strstr(csv, "tok-1") && !strstr(csv, "quince"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(only_an_admin_makes_an_auditor),
        cmocka_unit_test(changes_from_before_the_upgrade_have_their_values),
        PAGING_TEST(a_renaming_is_not_blamed_on_the_next_editor),
        PAGING_TEST(secrets_are_hidden_in_every_text),
        PAGING_TEST(a_period_has_each_entry_once),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
