// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <string.h>

#include "base/limits.h"
#include "base/limits/alerts.h"
#include "domain/pager/match/signal.h"

static void b34_a_signal_of_any_size_fits(void **state)
{
    (void)state;
    static char text[20001], url[WF_URL_MAX + 1] = "https://";
    Wf__Label label = WF__LABEL__INIT, *labels[40];
    Wf__Signal s = WF__SIGNAL__INIT;
    struct wf_arena a;

    for (size_t i = 0; i + 2 < sizeof text; i += 2)
        memcpy(text + i, "\xc3\xa4", 2);
    memset(url + 8, 'x', WF_URL_MAX - 8);
    s.summary = s.source = s.details = label.name = label.value = text;
    s.url = s.runbook_url = url;
    for (s.labels = labels; s.n_labels < 40; s.n_labels++)
        labels[s.n_labels] = &label;
    wf_arena_init_sure(&a);
    const Wf__Signal *fit = wf_signal_fit_v2(&a, &s);
    assert_true(wf__signal__get_packed_size(fit) + WF_ALERT_KEY_MAX <= 28 * 1024);
    assert_int_equal(strlen(fit->source), 254); // between two characters
    assert_string_equal(fit->url, url);
    s.url = "javascript:alert(1)";
    assert_string_equal(wf_signal_fit_v2(&a, &s)->url, "");
    assert_string_equal(wf_signal_line(&a, "\n a\r\nb\x1b", 99), "a  b ");
    wf_arena_free(&a);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(b34_a_signal_of_any_size_fits),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
