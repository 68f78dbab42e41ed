// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/settings.h"

#include <string.h>

#include "check.h"

static void a_snapshot_stays_valid_and_is_replaced_only_by_a_change(void **state)
{
    char url[] = "https://a.example.org";
    (void)state;
    assert_null(wf_settings_now()->public_url);
    assert_true(wf_settings_publish(&(struct wf_settings){.public_url = url}));
    const struct wf_settings *first = wf_settings_now();
    assert_false(wf_settings_publish(&(struct wf_settings){.public_url = url}));
    assert_ptr_equal(wf_settings_now(), first);
    url[strlen("https://")] = 'b';
    assert_true(wf_settings_publish(&(struct wf_settings){.public_url = url}));
    assert_string_equal(first->public_url, "https://a.example.org");
    assert_string_equal(wf_settings_now()->public_url, "https://b.example.org");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_snapshot_stays_valid_and_is_replaced_only_by_a_change),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
