// SPDX-License-Identifier: Apache-2.0
// The table of channels agrees with the enum and with the drivers.
#include <string.h>

#include "check.h"
#include "notify/provider.h"
#include "pager/channel.h"
#include "pager/throttle.h"

static unsigned count_words(const char *s)
{
    unsigned n = 0;
    for (; s; s = strchr(s + 1, ' '))
        n++;
    return n;
}

static void every_channel_has_a_row_and_a_driver(void **state)
{
    (void)state;
    for (unsigned i = 1; i < wf__channel__descriptor.n_values; i++) {
        Wf__Channel channel = (Wf__Channel)wf__channel__descriptor.values[i].value;
        const struct wf_channel_info *row = wf_channel_of(channel);
        const struct wf_carrier *driver = wf_carrier_of(channel);
        unsigned fields = 0;
        assert_true(driver && driver->send && driver->sent &&
                    (driver->poll && driver->polled) == (row->receipt != WF_RECEIPT_NONE));
        assert_true(*row->address && *row->example && !row->valid("") && !row->valid("a\r\nb"));
        for (int w = 1; row->throttle[0] && w < WF_THROTTLE_WINDOWS; w++)
            assert_in_range(row->throttle[w], row->throttle[w - 1] + 1, WF_THROTTLE_KEPT);
        for (unsigned k = 0; k < wf__provider__descriptor.n_fields; k++)
            fields += wf_channel_accepts(channel, wf__provider__descriptor.fields[k].name);
        assert_int_equal(fields, count_words(row->required) + count_words(row->optional));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_channel_has_a_row_and_a_driver),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
