// SPDX-License-Identifier: Apache-2.0
// The rules of a key rotation. The rig's commands come from its leader.
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/keys.h"
#include "paging_rig.h"
#include "proto/command.h"
#include "state/members/key_rotation.h"

#define DIGITS "00000000000000000000000000000000000000000000000000000000"
#define FIRST  "aaaaaaaa" DIGITS
#define NEXT   "bbbbbbbb" DIGITS
#define OTHER  "cccccccc" DIGITS

static struct wf_key_rotation rotation(void)
{
    struct wf_key_rotation r;
    assert_int_equal(wf_state_key_rotation(rig.w.r, "fra", rig.w.now, &r, NULL), WF_OK);
    return r;
}

static void step(int number, Wf__KeyRotationCommand *c, const char *node)
{
    struct wf_command command;
    WF_SCOPED_BUF(packed, WF_COMMAND_MAX);
    c->rotation = (uint64_t)number;
    wf_command_by_node(&command, node, "", WF__COMMAND__REQUEST_KEY_ROTATION, c);
    assert_int_equal(wf_command_append(&command, &packed), WF_OK);
    assert_int_equal(world_apply(&rig.w, packed.data, packed.len), WF_OK);
}

static void confirm(int number, const char *node, const char *id, const char *first)
{
    Wf__KeyRotationCommand c = WF__KEY_ROTATION_COMMAND__INIT;
    Wf__KeyReceipt receipt = WF__KEY_RECEIPT__INIT;
    receipt.id = id;
    receipt.first = first;
    c.step_case = WF__KEY_ROTATION_COMMAND__STEP_RECEIPT;
    c.receipt = &receipt;
    step(number, &c, node);
}

static void start_and_offer(void)
{
    ok("ada", "rotate_key", "%s", "");
    ok(NULL, "key_rotation", "'rotation':1,'offer':{'id':'" NEXT "'}");
}

static void only_admins_start_and_only_nodes_take_steps(void **state)
{
    (void)state;
    assert_int_equal(ask("sam", "rotate_key", "%s", ""), WF_PERMISSION_DENIED);
    assert_int_equal(ask("ada", "key_rotation", "'rotation':0"), WF_PERMISSION_DENIED);
}

static void the_switch_waits_for_every_running_member(void **state)
{
    (void)state;
    start_and_offer();
    ok(NULL, "key_rotation", "'rotation':1,'offer':{'id':'" OTHER "'}");
    confirm(1, "fra", NEXT, OTHER); // it has a wrong pager.key
    confirm(1, "iad", NEXT, FIRST);
    assert_string_equal(rotation().current, "");
    confirm(1, "syd", NEXT, FIRST);
    assert_string_equal(rotation().current, NEXT);
    assert_string_equal(rotation().first, FIRST);
    assert_int_equal(rotation().phase, WF__KEY_ROTATION_PHASE__REENCRYPTING);
}

static void a_majority_is_enough_after_the_wait_but_a_minority_is_not(void **state)
{
    (void)state;
    start_and_offer();
    until(WF_KEY_WAIT_MS / 1000 + 1);
    confirm(1, "iad", NEXT, FIRST);
    assert_string_equal(rotation().current, "");
    confirm(1, "syd", NEXT, FIRST);
    assert_string_equal(rotation().current, NEXT);
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 600));
    fire("disk");
    const struct message *page = next_message();
    assert_non_null(page);
    assert_null(strstr(page->way, "fra")); // the leader, which lacks the key
}

static void a_new_rotation_discards_the_offered_key(void **state)
{
    (void)state;
    start_and_offer();
    ok("ada", "rotate_key", "%s", "");
    ok(NULL, "key_rotation", "'rotation':1,'offer':{'id':'" NEXT "'}");
    confirm(2, "fra", NEXT, FIRST);
    assert_int_equal(rotation().n_keys, 0);
}

static bool copy_secret(void *out, const struct wf_sealed_value *v)
{
    snprintf(out, 16, "%.*s", (int)v->sealed.len, (const char *)v->sealed.data);
    return true;
}

// The values are "aaaaaaaa1", "aaaaaaaa2", "bbbbbbbb1" and "bbbbbbbb2" in base64.
static void reencryption_keeps_a_secret_that_was_set_meanwhile(void **state)
{
    char stored[16] = "";
    (void)state;
    start_and_offer();
    confirm(1, "fra", NEXT, FIRST);
    confirm(1, "iad", NEXT, FIRST);
    confirm(1, "syd", NEXT, FIRST);
    ok("ada", "set_provider_secret", "'name':'sms','sealed':'YWFhYWFhYWEy'");
#define REPLACE "'rotation':1,'reencryption':{'values':[{'place':'provider','row':'sms',%s}]}"
    ok(NULL, "key_rotation", REPLACE, "'before':'YWFhYWFhYWEx','after':'YmJiYmJiYmIx'");
    assert_int_equal(wf_state_sealed_values(rig.w.r, copy_secret, stored, NULL), WF_OK);
    assert_string_equal(stored, "aaaaaaaa2");
    ok(NULL, "key_rotation", REPLACE, "'before':'YWFhYWFhYWEy','after':'YmJiYmJiYmIy'");
    assert_int_equal(wf_state_sealed_values(rig.w.r, copy_secret, stored, NULL), WF_OK);
    assert_string_equal(stored, "bbbbbbbb2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(only_admins_start_and_only_nodes_take_steps),
        PAGING_TEST(the_switch_waits_for_every_running_member),
        PAGING_TEST(a_majority_is_enough_after_the_wait_but_a_minority_is_not),
        PAGING_TEST(a_new_rotation_discards_the_offered_key),
        PAGING_TEST(reencryption_keeps_a_secret_that_was_set_meanwhile),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
