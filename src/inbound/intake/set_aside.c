// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/set_aside.h"

#include <string.h>

#include "inbound/intake/body.h"
#include "inbound/intake/reading.h"

// A sender gets one alert in this time: repeats cause no flood, and an acknowledgement hides little.
enum { ALERT_PERIOD_MS = 10 * 60 * 1000 };

static int stop_at_key(void *unused, const char *key, struct wf_err *err)
{
    (void)unused, (void)key;
    return wf_fail(err, WF_CANCELLED, "only the key is needed");
}

const char *wf_intake_peek_key(const struct wf_protocol *protocol, const struct wf_intake *in)
{
    struct wf_intake head = *in;
    struct wf_err err;
    size_t len;
    const char *key =
        protocol->key_member ? wf_body_scan_member(in->arena, in->body, protocol->key_member) : "";

    if (*key)
        return key;
    head.body = (struct wf_bytes){(const uint8_t *)"", 0};
    head.admit = stop_at_key;
    (void)protocol->read(&head, &err);
    if (head.routing_key)
        return head.routing_key;
    if (!protocol->key_member || in->body.len == 0)
        return "";
    key = wf_body_next_routing_key(wf_arena_copy(in->arena, in->body.data, in->body.len), &len);
    return key ? wf_arena_copy(in->arena, key, len) : "";
}

Wf__Signal wf_set_aside_signal(const char *alert_key)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    s.key = alert_key;
    s.severity = WF__ALERT_SEVERITY__CRITICAL;
    s.summary =
        "An incoming alert was set aside, because it crashes Watchfire: check your monitoring";
    s.details = "Watchfire did not read the request, so this alert has none of its text. Resolve "
                "it by hand. `watchfire doctor` shows what is set aside.";
    return s;
}

int wf_intake_read_set_aside(struct wf_intake *in, const char *key, uint32_t sender,
                             struct wf_err *err)
{
    int rc = wf_intake_admit(in, key, err);
    if (rc != WF_OK)
        return rc;
    in->key = wf_arena_printf(in->arena, "watchfire/set-aside/%08x/%lld", sender,
                              (long long)(in->now / ALERT_PERIOD_MS));
    Wf__Signal s = wf_set_aside_signal(in->key);
    wf_intake_labels_unread(&s);
    wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    return WF_OK;
}
