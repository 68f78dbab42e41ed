// SPDX-License-Identifier: Apache-2.0
// A search for alerts as users type it. The quick test on packed bytes must never reject an alert that matches.
// links: wf_query
#include <stdint.h>

#include "base/assert.h"
#include "base/text/utf8.h"
#include "query/alerts/alert_words.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void search(const struct wf_alert_words *words, struct wf_arena *a)
{
    Wf__Label label = WF__LABEL__INIT, *labels[] = {&label};
    Wf__Signal signal = WF__SIGNAL__INIT;
    Wf__Alert alert = WF__ALERT__INIT;
    WF_SCOPED_BUF(text, 4096);
    uint8_t packed[256];

    label.name = "pod";
    label.value = "Web-7";
    signal.summary = "Error: disk \"data\" is full at 10:30, see x?a=1";
    signal.labels = labels;
    signal.n_labels = 1;
    alert.signal = &signal;
    size_t length = wf__alert__pack(&alert, packed);
    bool may_match = wf_alert_words_may_match(words, a, packed, length);
    bool matches = wf_alert_words_match(words, a, &text, &alert);
    WF_ASSERT(may_match || !matches);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_alert_words words;
    struct wf_arena a;
    struct wf_err err;

    if (size == 0 || !wf_utf8_valid((const char *)data, size))
        return 0;
    wf_arena_init_sure(&a);
    if (wf_alert_words_parse(&words, &a, wf_arena_copy(&a, (const char *)data, size), &err) ==
        WF_OK)
        search(&words, &a);
    wf_arena_free(&a);
    return 0;
}
