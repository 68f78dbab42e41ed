// SPDX-License-Identifier: Apache-2.0
// YAML files, and the dumps of other pagers. Whatever is read is written, and read back the same.
// links: wf_code
#include <string.h>

#include "base/assert.h"
#include "config/code/check.h"
#include "config/code/diff.h"
#include "config/code/import.h"
#include "watchfire/v1/drill.pb-c.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const wf_unix_ms NOW = 1798178400000; // the seeds are of this day

static GString *written(const struct wf_setup *s)
{
    GString *text = g_string_new("");
    for (size_t i = 0; i < s->n; i++)
        wf_setup_write(s, &s->sections[i], text);
    return text;
}

static void read_back(struct wf_setup *s)
{
    struct wf_setup *again = wf_setup_like(s);
    g_autoptr(GString) text = written(s);
    struct wf_diff d;
    wf_setup_read(again, "again", (const uint8_t *)text->str, text->len);
    g_autoptr(GString) second = written(again);
    WF_ASSERT(again->remarks->len == 0 && g_string_equal(text, second));
    wf_diff_make(&d, s, again, true, NOW);
    WF_ASSERT(d.made == 0 && d.deleted == 0);
    wf_diff_free(&d);
    wf_setup_free(again);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct wf_schema *schema;
    static struct wf_setup *model;
    unsigned agreeing;
    if (!model) {
        struct wf_schema_source source = wf_schema_embedded();
        int rc = wf_schema_new(&source, &schema, NULL);
        WF_ASSERT(rc == WF_OK);
        model = wf_setup_new(schema);
    }
    struct wf_setup *s = wf_setup_like(model);
    const char *pager = size > 0 && memmem(data, size, "/v2/users", 9) ? "opsgenie" : "pagerduty";
    if (size > 0 && memmem(data, size, "/api/v1/users/", 14))
        pager = "grafana-oncall";
    bool dump = wf_import(s, pager, (struct wf_bytes){data, size}, NOW, &agreeing, NULL) == WF_OK;
    if (!dump)
        wf_setup_read(s, "file", data, size);
    if (dump || s->remarks->len == 0)
        read_back(s);
    g_autoptr(GArray) references = g_array_new(false, false, sizeof(struct wf_reference));
    for (size_t i = 0; i < s->n; i++)
        for (unsigned k = 0; k < s->sections[i].items->len; k++)
            wf_check_item(s, s->sections[i].items->pdata[k], NULL, references);
    if (!dump)
        wf_setup_read_one(s, "scenario", data, size, &wf__scenario__descriptor);
    wf_setup_free(s);
    return 0;
}
