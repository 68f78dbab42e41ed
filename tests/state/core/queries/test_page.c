// SPDX-License-Identifier: Apache-2.0
#include <stdlib.h>
#include <string.h>

#include "world.h"

#include "base/limits/state.h"

// Sitreps as long as they may be.
static void post_long_ones(struct world *w, unsigned n)
{
    Wf__PostSitrepRequest r = WF__POST_SITREP_REQUEST__INIT;
    char *text = malloc(WF_BODY_MAX + 1);

    assert_non_null(text);
    memset(text, 'x', WF_BODY_MAX);
    text[WF_BODY_MAX] = '\0';
    r.incident_id = INC;
    r.what_is_broken = r.impact = r.being_done = r.who = text;
    for (unsigned i = 0; i < n; i++)
        assert_int_equal(world_do(w, "ricardo", &r.base), WF_OK);
    free(text);
}

// 130 of them are more than one answer may be long.
static void long_rows_make_short_pages(void **state)
{
    struct world w;
    Wf__ListSitrepsRequest r = WF__LIST_SITREPS_REQUEST__INIT;
    char token[32] = "";
    unsigned next = 130, pages = 0;

    (void)state;
    world_open(&w);
    assert_int_equal(declare(&w, "ricardo", "x"), WF_OK);
    post_long_ones(&w, next);
    r.incident_id = INC;
    r.page_size = WF_PAGE_SIZE_MAX;
    r.page_token = token;
    do {
        Wf__ListSitrepsResponse *a = query(&w, &r.base);
        assert_non_null(a);
        assert_true(a->n_sitreps > 0);
        assert_true(protobuf_c_message_get_packed_size(&a->base) <= WF_PAGE_BYTES + 100);
        for (size_t i = 0; i < a->n_sitreps; i++)
            assert_int_equal(a->sitreps[i]->number, next--);
        strcpy(token, a->next_page_token);
        pages++;
    } while (token[0] != '\0');
    assert_int_equal(next, 0);
    assert_true(pages > 4);
    r.number = 3;
    Wf__ListSitrepsResponse *a = query(&w, &r.base);
    assert_int_equal(a->n_sitreps, 1);
    assert_int_equal(a->sitreps[0]->number, 3);
    world_close(&w);
}

// Two versions of a sitrep may be on two pages.
static void each_version_comes_once(void **state)
{
    struct world w;
    Wf__ListSitrepsRequest r = WF__LIST_SITREPS_REQUEST__INIT;
    Wf__AmendSitrepRequest amend = WF__AMEND_SITREP_REQUEST__INIT;
    Wf__Sitrep to = WF__SITREP__INIT;
    static const unsigned expected[][2] = {{2, 1}, {1, 3}, {1, 2}, {1, 1}};
    char token[32] = "";

    (void)state;
    world_open(&w);
    assert_int_equal(declare(&w, "ricardo", "x"), WF_OK);
    assert_int_equal(sitrep(&w, "ricardo", "one"), WF_OK);
    assert_int_equal(sitrep(&w, "ricardo", "two"), WF_OK);
    amend.incident_id = r.incident_id = INC;
    amend.sitrep = &to;
    to.number = 1;
    to.impact = "worse";
    assert_int_equal(world_do(&w, "ricardo", &amend.base), WF_OK);
    to.impact = "better";
    assert_int_equal(world_do(&w, "ricardo", &amend.base), WF_OK);
    r.all_versions = true;
    r.page_size = 1;
    r.page_token = token;
    for (size_t i = 0; i < 4; i++) {
        Wf__ListSitrepsResponse *a = query(&w, &r.base);
        assert_int_equal(a->n_sitreps, 1);
        assert_int_equal(a->sitreps[0]->number, expected[i][0]);
        assert_int_equal(a->sitreps[0]->version, expected[i][1]);
        strcpy(token, a->next_page_token);
        assert_int_equal(token[0] != '\0', i < 3);
    }
    world_close(&w);
}

static void users_come_by_name(void **state)
{
    struct world w;
    Wf__ListUsersRequest r = WF__LIST_USERS_REQUEST__INIT;
    char last[64] = "", token[64] = "";
    unsigned n = 0;

    (void)state;
    world_open(&w);
    r.page_size = 2;
    r.page_token = token;
    do {
        Wf__ListUsersResponse *a = query(&w, &r.base);
        for (size_t i = 0; i < a->n_users; i++, n++) {
            assert_true(strcmp(a->users[i]->name, last) > 0);
            strcpy(last, a->users[i]->name);
        }
        strcpy(token, a->next_page_token);
    } while (token[0] != '\0');
    r.page_size = 0;
    assert_int_equal(((Wf__ListUsersResponse *)query(&w, &r.base))->n_users, n);
    assert_true(n > 2);
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(long_rows_make_short_pages),
        cmocka_unit_test(each_version_comes_once),
        cmocka_unit_test(users_come_by_name),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
