// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "domain/pager/delivery/throttle.h"

enum { N = 100, MINUTE = 60000 };

// Sends as fast as allowed, and returns the most messages in any window of that length.
static int most(Wf__Channel channel, bool storm, int minutes)
{
    wf_unix_ms at[N] = {0};
    int found = 0;

    for (int i = N - 2; i >= 0; i--) {
        at[i] = wf_throttle(WF__PAGE_KIND__ALERT, channel, storm,
                            (struct wf_sent){at + i + 1, (size_t)(N - 1 - i)});
        assert_in_range(at[i] - at[i + 1], MINUTE, 15 * MINUTE);
        int n = 0;
        while (i + n < N && at[i] - at[i + n] < minutes * MINUTE)
            n++;
        found = n > found ? n : found;
    }
    return found;
}

static void each_window_has_its_limit_and_no_silence_is_long(void **state)
{
    (void)state;
    assert_int_equal(most(WF__CHANNEL__VOICE, false, 15), 3);
    assert_int_equal(most(WF__CHANNEL__VOICE, false, 60), 7);
    assert_int_equal(most(WF__CHANNEL__VOICE, false, 180), 15);
    assert_int_equal(most(WF__CHANNEL__SMS, false, 15), 5);
    assert_int_equal(most(WF__CHANNEL__SMS, false, 60), 11);
    assert_int_equal(most(WF__CHANNEL__SMS, false, 180), 21);
    assert_int_equal(most(WF__CHANNEL__NTFY, false, 10), 10);
    assert_int_equal(most(WF__CHANNEL__NTFY, true, 10), 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_window_has_its_limit_and_no_silence_is_long),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
