// SPDX-License-Identifier: Apache-2.0
// The table of channels agrees with the enum and with the drivers.
#include <string.h>

#include "check.h"
#include "delivery/notify/provider.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/provider_forms.h"
#include "domain/pager/delivery/throttle.h"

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

static void every_channel_has_forms_with_all_its_fields(void **state)
{
    struct wf_arena a;
    uint64_t covered = 0;
    (void)state;
    wf_arena_init_sure(&a);
    const Wf__ListProviderKindsResponse *r = wf_provider_forms(&a);
    for (size_t i = 0; i < r->n_kinds; i++) {
        Wf__Provider p = WF__PROVIDER__INIT;
        size_t fields = 0;
        p.channel = r->kinds[i]->channel;
        p.vendor = r->kinds[i]->vendor;
        covered |= UINT64_C(1) << p.channel;
        for (unsigned k = 0; k < wf__provider__descriptor.n_fields; k++)
            fields += wf_provider_accepts(&p, wf__provider__descriptor.fields[k].name);
        assert_int_equal(r->kinds[i]->n_fields + wf_provider_accepts(&p, "vendor"), fields);
    }
    assert_int_equal(r->n_channels, wf__channel__descriptor.n_values - 1);
    for (size_t i = 0; i < r->n_channels; i++) {
        const Wf__ChannelKind *k = r->channels[i];
        assert_true(covered >> k->channel & 1);
        assert_true(*k->address_label && *k->address_hint);
        assert_true(wf_channel_of(k->channel)->valid(k->address_example));
    }
    wf_arena_free(&a);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_channel_has_a_row_and_a_driver),
        cmocka_unit_test(every_channel_has_forms_with_all_its_fields),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
