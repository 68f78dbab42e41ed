// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/intake.h"

#include <glib.h>
#include <string.h>

#include "base/hash.h"
#include "base/limits.h"
#include "inbound/intake/body.h"
#include "inbound/intake/reading.h"

// Returns the start of the body without the integration key, which Events v2 has in the body.
static const char *body_excerpt(struct wf_intake *in)
{
    size_t n = strlen(in->routing_key);
    char *text =
        wf_text_of_bytes(in->arena, in->body.data, MIN(in->body.len, 2 * (size_t)WF_BODY_MAX));
    for (char *p = text; (p = strstr(p, in->routing_key)); p += n)
        memset(p, '*', n);
    for (char *p = text; (p = wf_body_next_routing_key(p, &n)); p += n)
        memset(p, '*', n);
    return text;
}

// Only a repeat of the same body is deduplicated, so that an acknowledgement hides no other alert.
static const char *refusal_key(struct wf_intake *in)
{
    uint8_t hash[WF_HASH_SIZE];
    char hex[WF_HASH_HEX_SIZE];
    const char *id = in->fresh;
    if (!in->body_skipped) {
        wf_hash_pair(in->body.data, in->body.len, "", 0, hash);
        id = wf_hex(hash, sizeof hash, hex);
    }
    return wf_arena_printf(in->arena, "watchfire/unreadable-request/%.16s", id);
}

bool wf_intake_report_refusal(struct wf_intake *in, const struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    if (!in->alerting || err->code != WF_INVALID_ARGUMENT ||
        (in->body.len == 0 && !in->body_skipped))
        return false;
    s.key = refusal_key(in);
    wf_intake_labels_unread(&s);
    s.summary = wf_arena_printf(in->arena, "An incoming alert could not be read: %s", err->msg);
    s.details = in->decoded ? body_excerpt(in) : "";
    in->n_items = 0;
    in->repeats = false;
    wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    return true;
}

void wf_intake_json_error(const char *path, const char *message, struct wf_buf *out)
{
    static const struct {
        const char *prefix;
        const struct wf_protocol *protocol;
    } vendors[] = {{"v2/enqueue", &wf_events_alert},  {"v2/change", &wf_events_alert},
                   {"generic", &wf_events_alert},     {"integration", &wf_events_alert},
                   {"v1", &wf_opsgenie_create},       {"v2", &wf_opsgenie_create},
                   {"v3", &wf_opsgenie_create},       {"opsgenie", &wf_opsgenie_create},
                   {"api/v2", &wf_prometheus_alerts}, {"api/v1", &wf_hook_json},
                   {"hooks", &wf_hook_json}};
    struct wf_err err;
    wf_fail(&err, WF_INVALID_ARGUMENT, "%s", message);
    path += strspn(path, "/");
    for (size_t i = 0; i < G_N_ELEMENTS(vendors); i++) {
        size_t n = strlen(vendors[i].prefix);
        if (strncmp(path, vendors[i].prefix, n) == 0 && (path[n] == '/' || path[n] == '\0')) {
            vendors[i].protocol->answer("", &err, out);
            return;
        }
    }
}

size_t wf_intake_batch(Wf__IntakeItem *const *items, size_t n)
{
    enum { HEAD = 1024, FRAME = 4 }; // bytes of the rest of a command, and around an item
    size_t bytes = HEAD, i;
    for (i = 0; i < n && i < WF_INTAKE_MAX; i++) {
        bytes += FRAME + wf__intake_item__get_packed_size(items[i]);
        if (bytes > WF_COMMAND_MAX)
            break;
    }
    return i;
}
