// SPDX-License-Identifier: Apache-2.0
// Which messages may use the requests that a provider keeps for urgent pages.
#include <stdbool.h>

#include "check.h"
#include "delivery/notify/traffic.h"

static void only_urgent_alerts_count_as_pages(void **state)
{
    Wf__Delivery d = WF__DELIVERY__INIT;
    Wf__Page page = WF__PAGE__INIT;

    (void)state;
    d.page = &page;
    page.kind = WF__PAGE_KIND__ALERT;
    assert_int_equal(wf_traffic_of(&d), WF_TRAFFIC_PAGES);
    page.low_priority = true;
    assert_int_equal(wf_traffic_of(&d), WF_TRAFFIC_NOTICES);
    page.low_priority = false;
    page.kind = WF__PAGE_KIND__TEST;
    assert_int_equal(wf_traffic_of(&d), WF_TRAFFIC_NOTICES);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_urgent_alerts_count_as_pages)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
