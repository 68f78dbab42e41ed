// SPDX-License-Identifier: Apache-2.0
// links: wf_code
// The alert history of another pager. Every alert of a valid file is in one batch.
#include "base/assert.h"
#include "base/limits/replay.h"
#include "config/code/history.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const Wf__ImportReport report = WF__IMPORT_REPORT__INIT;
    static struct wf_schema *schema;
    const struct wf_schema_source source = wf_schema_embedded();
    struct wf_old_history h;
    struct wf_err err;

    if (!schema && wf_schema_new(&source, &schema, NULL) != WF_OK)
        return 0;
    wf_old_history_init(&h);
    if (wf_old_history_read(&h, schema, (struct wf_bytes){data, size}, &err) == WF_OK) {
        wf_old_history_name(&h, &report);
        for (size_t sent = 0, n; sent < h.alerts->len; sent += n) {
            n = wf_old_history_batch(&h, sent).n_alerts;
            WF_ASSERT(n > 0 && n <= WF_REPLAY_ALERTS_MAX && sent + n <= h.alerts->len);
        }
    }
    wf_old_history_free(&h);
    return 0;
}
