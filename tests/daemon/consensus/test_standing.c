// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/standing.h"

#include <string.h>

#include "check.h"

static struct wf_view judged(const struct wf_standing *st, int64_t age, bool begun)
{
    struct wf_view v = {0};
    wf_standing_judge(st, age, begun, &v);
    assert_int_equal(v.ready, v.reason[0] == '\0');
    return v;
}

static void a_node_is_ready_or_says_why_not(void **state)
{
    struct wf_disk_watch disk = {.hung = false};
    static struct wf_standing st;
    (void)state;
    st.disk = &disk;
    st.status.serving = true;
    st.status.state = WF_STATE_FOLLOWER;
    assert_string_equal(judged(&st, 0, true).reason, "no leader is known");
    st.status.n = 2;
    st.status.members[1].is_leader = true;
    strcpy(st.status.members[1].member.name, "iad-1");
    strcpy(st.status.members[1].member.address, "iad:1");
    struct wf_view v = judged(&st, 0, true);
    assert_true(v.ready && v.current && v.begun && !v.leading && !v.fenced);
    assert_string_equal(v.leader, "iad-1");
    assert_string_equal(v.leader_address, "iad:1");
    assert_string_equal(judged(&st, 0, false).reason, "the cluster is not bootstrapped yet");
    assert_string_equal(judged(&st, -1, true).reason, "it is catching up with the leader");
    assert_string_equal(judged(&st, 12000, true).reason, "its state is 12s old");
    strcpy(st.status.missing, "syd-1");
    assert_non_null(strstr(judged(&st, 0, true).reason, "waiting for all initial members"));
    assert_null(strstr(judged(&st, 0, true).reason, "syd-1")); // anybody can read it
    disk.hung = true;
    assert_string_equal(judged(&st, 0, true).reason, "its log's disk is hung");
    st.status.serving = false;
    strcpy(st.status.fence_reason, "another digest");
    v = judged(&st, 0, true);
    assert_true(v.fenced);
    assert_string_equal(v.reason, "fenced: another digest");
    st.stepping_down = true;
    assert_string_equal(judged(&st, 0, true).reason, "the node is stopping");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_node_is_ready_or_says_why_not)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
