// SPDX-License-Identifier: Apache-2.0
// An integration's update opens no alert, but can raise the severity of an open alert.
#include "paging_rig.h"

static void update(const char *severity, const char *raises)
{
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_UPDATE','raises_severity':%s,"
       "'signal':{'key':'a','summary':'down','severity':'ALERT_SEVERITY_%s'}}]",
       raises, severity);
}

static void an_update_raises_only_an_open_alert(void **state)
{
    (void)state;
    steps(STEP("sam", 86400));
    contact("sam", "SMS", "");
    fire("a");
    got("0 sam SMS ALT-1");
    update("INFO", "true");
    update("CRITICAL", "false");
    assert_int_equal(alert(1)->signal->severity, WF__ALERT_SEVERITY__ERROR);
    update("CRITICAL", "true");
    assert_int_equal(alert(1)->signal->severity, WF__ALERT_SEVERITY__CRITICAL);
    act("sam", "resolve", 1);
    update("CRITICAL", "true");
    assert_int_equal(recorded("ALT-2"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_update_raises_only_an_open_alert),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
