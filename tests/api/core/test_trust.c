// SPDX-License-Identifier: Apache-2.0
#include "api/core/trust.h"

#include <string.h>

#include "check.h"
#include "cluster/replication/log/source_list.h"

// Two nodes with an empty state, so that each name is unknown. The judge has met the sender's disk.
struct pair {
    struct wf_board sender, judge;
    struct wf_state *state;
    struct wf_state_reader *reader;
    char shown[WF_TRUST_SHOWN_SIZE];
};

static int begin(void **state)
{
    static struct pair p;
    wf_board_init(&p.sender);
    wf_board_init(&p.judge);
    wf_board_set_acquaintance(&p.sender, &(struct wf_acquaintance){1000, 1, 0, {{2}}, {""}});
    wf_board_set_acquaintance(&p.judge,
                              &(struct wf_acquaintance){1000, 2, 1, {{1}, {2}}, {"syd-1"}});
    *state = &p;
    return wf_state_open(&p.state, NULL, NULL) || wf_state_reader_open(&p.reader, p.state, NULL);
}

static int end(void **state)
{
    struct pair *p = *state;
    wf_state_reader_close(p->reader);
    wf_state_close(p->state);
    wf_board_destroy(&p->sender);
    wf_board_destroy(&p->judge);
    return 0;
}

static const char *doubt(struct pair *p, const char *member)
{
    return wf_trust_doubt(&p->judge, p->reader, member, wf_trust_show(&p->sender, p->shown));
}

static void believe_the_longest_list(struct wf_board *board)
{
    struct wf_source_list list = {0};
    struct wf_node_key key = {0};
    WF_SCOPED_BUF(packed, WF_SOURCE_LIST_BYTES);
    memset(key.name, 'n', WF_NODE_NAME_MAX);
    memset(key.serial, 'a', WF_SERIAL_MAX);
    for (key.issued = 1; key.issued <= WF_SOURCES_MAX; key.issued++)
        (void)wf_source_note(&list, &key, 5);
    wf_source_list_pack(&list, &packed);
    assert_int_equal(packed.len, WF_SOURCE_LIST_BYTES);
    wf_board_set_believed(board, (struct wf_bytes){packed.data, packed.len});
}

static void an_unknown_key_counts_only_if_the_judge_rests_on_it(void **state)
{
    struct pair *p = *state;
    assert_null(doubt(p, "iad-1"));
    believe_the_longest_list(&p->sender);
    assert_non_null(strstr(doubt(p, "iad-1"), "accepted data from a"));
    believe_the_longest_list(&p->judge);
    assert_null(doubt(p, "iad-1"));
    assert_string_equal(doubt(p, "syd-1"), "it is quarantined");
}

static void another_disk_is_doubted(void **state)
{
    struct pair *p = *state;
    wf_board_set_acquaintance(&p->sender, &(struct wf_acquaintance){1000, 1, 0, {{3}}, {""}});
    assert_non_null(strstr(doubt(p, "iad-1"), "does not know its disk"));
}

static void who_shows_nothing_or_nonsense_is_doubted(void **state)
{
    static char too_long[2 * WF_TRUST_SHOWN_SIZE];
    const char *const bad[] = {NULL,    "", "AgAA", "not base64!", "AgAAAAAAAAAAAAAAAAAAAAAA",
                               too_long};
    struct pair *p = *state;
    memset(too_long, 'A', sizeof too_long - 1);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_non_null(strstr(wf_trust_doubt(&p->judge, p->reader, "iad-1", bad[i]), "not list"));
    wf_board_set_acquaintance(&p->sender, &(struct wf_acquaintance){0});
    assert_non_null(strstr(doubt(p, "iad-1"), "not list"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(an_unknown_key_counts_only_if_the_judge_rests_on_it, begin,
                                        end),
        cmocka_unit_test_setup_teardown(another_disk_is_doubted, begin, end),
        cmocka_unit_test_setup_teardown(who_shows_nothing_or_nonsense_is_doubted, begin, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
