// SPDX-License-Identifier: Apache-2.0
// Behaviour 23: opening a link does nothing; its button acts, once, until the link expires.
#include <stdio.h>
#include <string.h>

#include "api/core/context.h"
#include "check.h"
#include "outside.h"

static struct wf_exchange *visit(struct world *w, const char *token, const char *more,
                                 const char *form)
{
    char path[100];
    snprintf(path, sizeof path, "/a/%s%s", token, more);
    return outside_send(w, fake_new(form ? "POST" : "GET", path, 20), form ? form : "");
}

static void get_shows_and_post_acts_once(void **state)
{
    struct world *w = *state;
    const char *token = outside_page(w, "CHANNEL_SMS");
    struct wf_exchange *ex = visit(w, token, "?do=ack", NULL);
    world_turn(w);
    assert_has(fake_answer(ex, "content-security-policy"),
               "default-src 'none'; style-src 'sha256-");
    assert_string_equal(fake_answer(ex, "referrer-policy"), "no-referrer");
    assert_string_equal(fake_answer(ex, "cache-control"), "no-store");
    outside_expect(w, ex, 200, ">disk &lt;full&gt;</h1>");
    outside_expect(w, visit(w, token, "/ack", NULL), 405, "use POST");
    outside_expect(w, visit(w, token, "", "do=dance"), 400, "Nothing was done");
    assert_int_equal(w->proposed, 0);
    outside_expect(w, visit(w, token, "/ack", ""), 200, "You acknowledged at ");
    outside_expect(w, visit(w, token, "", "do=ack"), 200, "You acknowledged at ");
    assert_int_equal(w->proposed, 1);
    world_pass(w, 31 * 60 * 1000); // the acknowledgement ends
    outside_expect(w, visit(w, token, "/ack", ""), 409, "a newer page");
    outside_expect(w, visit(w, token, "", "do=resolve"), 200, "You resolved this at ");
}

static void a_wrong_or_old_link_shows_nothing(void **state)
{
    struct world *w = *state;
    const char *token = outside_page(w, "CHANNEL_SMS");
    outside_expect(w, visit(w, token, "x", NULL), 404, "not known");
    outside_expect(w, visit(w, "1", token + 1, "do=ack"), 404, "not known");
    outside_expect(w, visit(w, "9", token + 1, "do=ack"), 404, "not known");
    world_pass(w, WF_ANSWER_MS + 1000);
    outside_expect(w, visit(w, token, "", NULL), 410, "has expired");
    outside_expect(w, visit(w, token, "", "do=ack"), 410, "has expired");
    assert_int_equal(w->proposed, 0);
}

static void a_link_ends_with_its_persons_access(void **state)
{
    struct world *w = *state;
    const char *token = outside_page(w, "CHANNEL_SMS");
    outside_call(w, "AccessService/GrantRole", "{'name':'jo','role':'ROLE_ADMIN'}");
    outside_call(w, "AccessService/RevokeRole", "{'name':'ricardo'}");
    outside_expect(w, visit(w, token, "", NULL), 410, "has expired");
}

static void a_link_rests_while_its_contact_is_disabled(void **state)
{
    struct world *w = *state;
    const char *token = outside_page(w, "CHANNEL_SMS");
    char contact[32];
    world_value(outside_call(w, "ContactService/ListContacts", "{}"), "id", contact,
                sizeof contact);
    outside_call(w, "ContactService/UpdateContact", "{'contact':{'id':'%s','disabled':true}}",
                 contact);
    outside_expect(w, visit(w, token, "", NULL), 410, "has expired");
    outside_expect(w, visit(w, token, "", "do=resolve"), 410, "has expired");
}

static void a_node_in_trouble_says_what_it_cannot_know(void **state)
{
    struct world *w = *state;
    const char *token = outside_page(w, "CHANNEL_SMS");
    w->failing = "NO_LEADER";
    w->failing_code = WF_UNAVAILABLE;
    outside_expect(w, visit(w, token, "", NULL), 200, "may be old");
    outside_expect(w, visit(w, token, "", "do=ack"), 503, "not confirmed");
    outside_expect(w, visit(w, "9", token + 1, NULL), 503, "Try again");
    w->failing = NULL;
    w->api->o.pager_key = NULL;
    outside_expect(w, visit(w, token, "", NULL), 503, "Try again");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_link_ends_with_its_persons_access, outside_make,
                                        outside_end),
        cmocka_unit_test_setup_teardown(a_link_rests_while_its_contact_is_disabled, outside_make,
                                        outside_end),
        cmocka_unit_test_setup_teardown(get_shows_and_post_acts_once, outside_make, outside_end),
        cmocka_unit_test_setup_teardown(a_wrong_or_old_link_shows_nothing, outside_make,
                                        outside_end),
        cmocka_unit_test_setup_teardown(a_node_in_trouble_says_what_it_cannot_know, outside_make,
                                        outside_end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
