// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <string.h>

#include "delivery/notify/refresh_tokens.h"

static struct wf_oauth_secret s;

static const char *latest(bool of_mailbox, const char *stored)
{
    wf_oauth_secret_parse(of_mailbox, "m", stored, &s);
    wf_refresh_tokens_update(&s);
    return s.text;
}

static void a_rotation_replaces_only_its_own_secret(void **state)
{
    char stored[WF_SECRET_MAX + 1];

    (void)state;
    latest(true, "client one");
    wf_refresh_tokens_add(&s, "two");
    assert_string_equal(latest(false, "client one"), "client one");
    assert_string_equal(latest(true, "client other"), "client other");
    assert_string_equal(latest(true, "client one"), "client two");
    assert_true(wf_oauth_secret_format(&s, stored));
    wf_refresh_tokens_add(&s, "three");
    wf_refresh_tokens_remove(&s);
    assert_string_equal(latest(true, stored), "client three");
    wf_refresh_tokens_remove(&s);
    assert_string_equal(latest(true, stored), "client two");
}

static void useless_tokens_are_not_kept(void **state)
{
    char huge[2 * WF_SECRET_MAX] = "";

    (void)state;
    latest(true, "client");
    wf_refresh_tokens_add(&s, "unasked");
    latest(true, "client one");
    wf_refresh_tokens_add(&s, "one");
    wf_refresh_tokens_add(&s, memset(huge, 'x', sizeof huge - 1));
    assert_false(wf_refresh_tokens_get(0, &s));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_rotation_replaces_only_its_own_secret),
                                       cmocka_unit_test(useless_tokens_are_not_kept)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
