// SPDX-License-Identifier: Apache-2.0
// links: wf_notify
// The bytes as a message of Slack's Socket Mode, and as the response of apps.connections.open. An
// acknowledgement is always JSON with the envelope's ID, and a URL always has TLS.
#include <jansson.h>
#include <string.h>

#include "base/assert.h"
#include "delivery/notify/socket/slack.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct wf_dispatch_end end = {.status = 200, .body = {data, size}};
    struct wf_fate f = {0};
    struct wf_arena a;
    wf_arena_init_sure(&a);

    const char *url = wf_slack_url_of(&a, &end, false, &f);
    WF_ASSERT(url ? strncmp(url, "https://", 8) == 0 : *f.detail != '\0');

    const struct wf_slack_message m = wf_slack_message_read(&a, end.body);
    if (m.type == WF_SLACK_ENVELOPE) {
        const char *payload = m.payload ? m.payload : "";
        const struct wf_bytes response = {(const uint8_t *)payload, strlen(payload)};
        json_t *j = json_loads(wf_slack_acknowledgement(&a, m.envelope, response), 0, NULL);
        const char *id = json_string_value(json_object_get(j, "envelope_id"));
        WF_ASSERT(id && strcmp(id, m.envelope) == 0);
        WF_ASSERT(json_is_object(json_object_get(j, "payload")) == (m.payload != NULL));
        json_decref(j);
    }
    wf_arena_free(&a);
    return 0;
}
