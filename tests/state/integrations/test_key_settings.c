// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <stdio.h>

// The hash is all zeros.
#define NEW_KEY        "'service':'a','secret_hash':'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA='"
#define UPDATE(fields) "update_routing_key", "'key':{'id':'%s'," fields "}", key_id

static char key_id[32];

static void create_key(void)
{
    Wf__ListRoutingKeysRequest q = WF__LIST_ROUTING_KEYS_REQUEST__INIT;
    ok("sam", "create_service", "'service':{'name':'a'}");
    ok("sam", "create_routing_key", NEW_KEY ",'type':'zabbix'");
    const Wf__ListRoutingKeysResponse *list = query(&rig.w, &q.base);
    snprintf(key_id, sizeof key_id, "%s", list->keys[0]->id);
}

static const Wf__RoutingKey *stored_key(void)
{
    Wf__GetRoutingKeyRequest q = WF__GET_ROUTING_KEY_REQUEST__INIT;
    q.id = key_id;
    return ((Wf__GetRoutingKeyResponse *)query(&rig.w, &q.base))->key;
}

static void owners_edit_keys_and_only_admins_set_scopes(void **state)
{
    (void)state;
    create_key();
    ask("tia", UPDATE("'name':'mine'"));
    refused(&rig.w, "NOT_MANAGER", "");
    ask("sam", UPDATE("'scopes':['alerts:read']"));
    refused(&rig.w, "ROLE_TOO_LOW", "only an admin");
    ask("sam", "create_routing_key", NEW_KEY ",'scopes':['alerts:read']");
    refused(&rig.w, "ROLE_TOO_LOW", "only an admin");
    ok("ada", UPDATE("'scopes':['alerts:read']"));
    ask("sam", UPDATE("'name':'old','revision':1"));
    refused(&rig.w, "STALE_REVISION", "");
    ok("sam", UPDATE("'name':'new'"));
    assert_string_equal(stored_key()->name, "new");
    assert_string_equal(stored_key()->type, "zabbix");
    assert_int_equal(stored_key()->n_scopes, 1);
}

static void reject(uint64_t prefix, wf_unix_ms at, const char *message)
{
    Wf__RejectionsCommand command = WF__REJECTIONS_COMMAND__INIT;
    Wf__KeyRejection one = WF__KEY_REJECTION__INIT, *list = &one;
    Wf__RejectedRequest request = WF__REJECTED_REQUEST__INIT;
    Google__Protobuf__Timestamp time;
    wf_timestamp_init(&time, at);
    request.at = &time;
    request.message = message;
    one.request = &request;
    one.hash_prefix = (ProtobufCBinaryData){sizeof prefix, (uint8_t *)&prefix};
    command.rejections = &list;
    command.n_rejections = 1;
    assert_int_equal(world_node(&rig.w, &command.base), WF_OK);
}

static void a_key_keeps_its_own_newest_rejection(void **state)
{
    (void)state;
    create_key();
    uint64_t events = count_events(&rig.w);
    reject(0, 1000, "first");
    reject(0, 3000, "newest");
    reject(0, 2000, "reported late");
    reject(1, 4000, "of a deleted key");
    assert_string_equal(stored_key()->last_rejection->message, "newest");
    assert_int_equal(count_events(&rig.w), events);
}

static void dependents_are_paged_across_kinds(void **state)
{
    Wf__ListDependentsRequest q = WF__LIST_DEPENDENTS_REQUEST__INIT;
    char token[80] = "", found[200];
    size_t n = 0;
    (void)state;
    ok("sam", "create_service", "'service':{'name':'a'}");
    ok("sam", "create_service", "'service':{'name':'y','depends_on':['a']}");
    ok("sam", "create_service", "'service':{'name':'z','depends_on':['a']}");
    ok("sam", "create_route", "'route':{'name':'b','service':'z','to_service':'a'}");
    q.kind = "service";
    q.name = "a";
    q.page_size = 1;
    q.page_token = token;
    do {
        const Wf__ListDependentsResponse *page = query(&rig.w, &q.base);
        assert_int_equal(page->n_dependents, 1);
        n += (size_t)snprintf(found + n, sizeof found - n, "%s %s;", page->dependents[0]->kind,
                              page->dependents[0]->name);
        snprintf(token, sizeof token, "%s", page->next_page_token);
    } while (*token && n < sizeof found);
    assert_string_equal(found, "service y;service z;route b;");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(owners_edit_keys_and_only_admins_set_scopes),
        PAGING_TEST(a_key_keeps_its_own_newest_rejection),
        PAGING_TEST(dependents_are_paged_across_kinds),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
