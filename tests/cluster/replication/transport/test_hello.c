// SPDX-License-Identifier: Apache-2.0
// Whom nodes let in and whom they refuse, by what the HELLO says.
#include "cluster/replication/transport/hello.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "check.h"
#include "nets.h"
#include "open_letter.h"
#include "cluster/replication/transport/frame.h"

// iad-1 differs in one thing from what fra-1 believes: neither direction may come up.
static void expect_refused(struct world *w)
{
    nets_start_all(w);
    board_turn(w->board, 5000);
    assert_false(w->nodes[0].up[2]);
    assert_false(w->nodes[1].up[1]);
    assert_int_equal(nets_send_number(w, 1, 1, 1), WF_UNAVAILABLE);
    assert_int_equal(w->nodes[0].n_seen, 0);
    assert_true(w->nodes[0].up[3]); // the others go on
}

static void another_cluster_is_refused(void **state)
{
    struct world *w = *state;
    w->nodes[1].id.cluster_id[0] ^= 1;
    expect_refused(w);
}

static void founders_with_different_lists_do_not_meet(void **state)
{
    struct world *w = *state;
    w->nodes[1].id.origin[0] = 1;
    expect_refused(w);
}

static void an_older_incarnation_is_refused_and_learns_why(void **state)
{
    struct world *w = *state;
    w->nodes[1].id.incarnation = 1;
    expect_refused(w);
    assert_true(w->nodes[1].recovered_by == 1 || w->nodes[1].recovered_by == 3);
    assert_int_equal(w->nodes[0].recovered_by, 0);
}

static void nobody_ends_another_with_the_incarnation_of_a_hello(void **state)
{
    struct world *w = *state;
    w->nodes[1].id.incarnation = 3;
    w->nodes[1].host.dialer.show_recovery = NULL; // it has no proof
    nets_start(w, 0);
    nets_start(w, 1);
    nets_meet(w, 0);
    nets_meet(w, 1);
    board_turn(w->board, 3000);
    assert_int_equal(w->nodes[0].recovered_by, 0);
    assert_false(w->nodes[1].up[1]);
}

static void another_id_than_the_membership_s_is_refused(void **state)
{
    struct world *w = *state;
    w->nodes[1].id.node_id = 7;
    w->nodes[1].up[7] = false;
    nets_start(w, 0);
    nets_start(w, 1);
    nets_meet(w, 0);
    nets_meet(w, 1 + 0);
    board_turn(w->board, 3000);
    assert_false(w->nodes[0].up[2]);
    assert_false(w->nodes[0].up[7]);
}

static void a_name_that_is_not_the_certificate_s_is_refused(void **state)
{
    struct world *w = *state;
    strcpy(w->nodes[1].id.name, "iad-2");
    expect_refused(w);
}

static void a_wiped_node_under_its_old_id_is_refused(void **state)
{
    struct world *w = *state;
    nets_start_all(w);
    assert_true(w->nodes[0].up[2]);
    nets_stop(w, 1);
    memset(w->nodes[1].id.disk_id, 0x77, WF_UUID_SIZE);
    nets_start(w, 1);
    nets_meet(w, 1);
    board_turn(w->board, 5000);
    assert_false(w->nodes[0].up[2]);
    assert_false(w->nodes[1].up[1]);
}

// What the rules say, one by one, with the reason and what to do.
static void each_rule_names_itself(void **state)
{
    struct world *w = *state;
    struct node *n = &w->nodes[0];
    struct wf_peer peers[2] = {{.id = 2, .name = "iad-1"}, {.id = 3, .name = "syd-1"}};
    struct wf_hello_rules r = {&n->id, "iad-1", peers, 2, 0, &n->store, NULL};
    struct wf_msg good;
    wf_hello_make(&good, &w->nodes[1].id, "iad:1", 1);
    struct wf_err err;
    assert_int_equal(wf_hello_check(&r, &good.hello, &err), WF_OK);
    struct wf_msg_hello h;
#define REFUSED(change, why)                                                                       \
    do {                                                                                           \
        h = good.hello;                                                                            \
        change;                                                                                    \
        assert_int_not_equal(wf_hello_check(&r, &h, &err), WF_OK);                                 \
        assert_string_equal(err.reason, why);                                                      \
        assert_true(strlen(err.msg) > 20);                                                         \
    } while (0)
    REFUSED(h.version = 2, "WIRE_VERSION");
    REFUSED(h.cluster_id[3] = 0, "OTHER_CLUSTER");
    REFUSED(h.incarnation = 1, "OLD_INCARNATION");
    REFUSED(h.origin[0] = 1, "OTHER_ORIGIN");
    // An old founder meets a restored node: the advice is not to replace that one.
    REFUSED((h.origin[0] = 1, h.disk_id[0] ^= 1, h.incarnation = 3), "OTHER_ORIGIN");
    assert_null(strstr(err.msg, "cluster re"));
    REFUSED(h.incarnation = 3, "NEWER_INCARNATION");
    REFUSED(h.to_id = 9, "NOT_FOR_US");
    REFUSED(h.node_id = 0, "WRONG_ID");
    REFUSED(h.node_id = 1, "WRONG_ID");
    REFUSED(h.node_id = 3, "WRONG_NAME");
    REFUSED(strcpy(h.name, "syd-1"), "WRONG_NAME");
    REFUSED(h.disk_id[0] ^= 1, "DISK_CHANGED");
    h = good.hello;
    h.node_id = 8; // of an earlier member of that name, maybe: a stranger, whose disk is not noted
    assert_int_equal(wf_hello_check(&r, &h, &err), WF_OK);
    assert_false(wf_hello_is_member(&r, &h));
    assert_true(wf_hello_is_member(&r, &good.hello));
    r.dialled = 3;
    REFUSED((void)0, "WRONG_ID");
#undef REFUSED
}

static const char *read_letter(struct world *w, uint64_t incarnation, const char *name,
                               bool *recovery)
{
    static struct wf_err err;
    const struct wf_dialer dialer = {.read_signed = open_letter_read};
    struct node *n = &w->nodes[0];
    struct wf_hello_rules r = {&n->id, "syd-1", NULL, 0, 3, &n->store, &dialer};
    struct wf_node_identity by = w->nodes[1].id;
    struct wf_msg hello, out, letter = {.kind = WF_MSG_SIGNED_HELLO};
    struct wf_buf words, message;
    bool member;
    by.incarnation = incarnation;
    strcpy(by.name, name);
    wf_hello_make(&hello, &by, "iad:1", 0);
    wf_buf_init(&words, WF_SIGNED_MAX);
    wf_buf_init(&message, WF_PEER_FRAME_MAX);
    assert_int_equal(wf_msg_encode(&hello, &words), WF_OK);
    letter.signed_hello.letter = (struct wf_bytes){words.data, words.len};
    assert_int_equal(wf_msg_encode(&letter, &message), WF_OK);
    err = (struct wf_err){0};
    assert_int_equal(
        wf_hello_read(&r, (struct wf_bytes){message.data, message.len}, &out, &member, &err),
        WF_PERMISSION_DENIED);
    *recovery = wf_hello_is_recovery(&err);
    if (*recovery)
        assert_string_equal(out.hello.name, name);
    wf_buf_free(&words);
    wf_buf_free(&message);
    return err.reason;
}

// Whoever shows it, and on whatever link.
static void a_signed_hello_tells_of_a_recovery_and_opens_no_link(void **state)
{
    struct world *w = *state;
    bool recovery;
    assert_string_equal(read_letter(w, 3, "iad-1", &recovery), "LEFT_BEHIND");
    assert_true(recovery);
    assert_string_equal(read_letter(w, 1, "iad-1", &recovery), "RECOVERED_EARLIER");
    assert_true(recovery);
    assert_string_equal(read_letter(w, 2, "iad-1", &recovery), "");
    assert_false(recovery);
    w->nodes[1].id.cluster_id[0] ^= 1;
    assert_string_equal(read_letter(w, 3, "iad-1", &recovery), "OTHER_CLUSTER");
    assert_false(recovery);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, nets_setup, nets_teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(another_cluster_is_refused),
        TEST(founders_with_different_lists_do_not_meet),
        TEST(an_older_incarnation_is_refused_and_learns_why),
        TEST(nobody_ends_another_with_the_incarnation_of_a_hello),
        TEST(another_id_than_the_membership_s_is_refused),
        TEST(a_name_that_is_not_the_certificate_s_is_refused),
        TEST(a_wiped_node_under_its_old_id_is_refused),
        TEST(each_rule_names_itself),
        TEST(a_signed_hello_tells_of_a_recovery_and_opens_no_link),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
