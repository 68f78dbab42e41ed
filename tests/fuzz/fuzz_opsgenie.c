// SPDX-License-Identifier: Apache-2.0
// links: wf_intake
// Each input is read as an Opsgenie query, as every kind of edit, and by every legacy protocol.
#include <jansson.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/limits/intake.h"
#include "base/text/words.h"
#include "inbound/intake/legacy.h"
#include "inbound/intake/opsgenie/output.h"
#include "inbound/intake/opsgenie/query.h"
#include "inbound/intake/opsgenie/request.h"
#include "proto/arena.h"
#include "proto/validate.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static int admit(void *admitted, const char *key, struct wf_err *err)
{
    *(bool *)admitted = *key == 'K';
    return *key == 'K' ? WF_OK : wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_KEY, "unknown");
}

static void check_json(const struct wf_buf *out)
{
    json_t *parsed = json_loadb((const char *)out->data, out->len, 0, NULL);
    WF_ASSERT(parsed);
    json_decref(parsed);
}

static void check_command(struct wf_arena *a, const ProtobufCMessage *m, Wf__Signal *s)
{
    WF_SCOPED_BUF(out, WF_HOOK_BYTES_MAX);
    Wf__Alert alert = WF__ALERT__INIT;
    struct wf_bytes packed = wf_arena_pack(a, m);
    struct wf_err err;
    WF_ASSERT(wf_proto_check(m->descriptor, packed.data, packed.len, WF_COMMAND_MAX, &err) ==
              WF_OK);
    alert.signal = s;
    wf_og_put_alert(&out, &alert, true);
    check_json(&out);
}

static void search(struct wf_arena *a, const char *text)
{
    WF_SCOPED_BUF(out, WF_COMMAND_MAX);
    Wf__Alert alert = WF__ALERT__INIT;
    Wf__Signal s = WF__SIGNAL__INIT;
    Wf__Label tag = WF__LABEL__INIT, *labels = &tag;
    const struct wf_og_query *q;
    struct wf_err err;
    if (wf_og_query_parse(a, text, &q, &err) != WF_OK) {
        WF_ASSERT(wf_opsgenie_create.answer("", &err, &out) == 422);
        check_json(&out);
        return;
    }
    tag.name = "tags";
    tag.value = s.summary = text;
    s.labels = &labels;
    s.n_labels = 1;
    alert.signal = &s;
    alert.state = WF__ALERT_STATE__RESOLVED;
    bool matches = wf_og_query_matches(q, &alert);
    WF_ASSERT(!matches || !wf_og_query_is_open(q));
}

static void take(const struct wf_protocol *p, struct wf_intake in)
{
    WF_SCOPED_BUF(out, WF_COMMAND_MAX);
    struct wf_err err;
    bool admitted = false;
    in.ctx = &admitted;
    bool ok = p->read(&in, &err) == WF_OK;
    if (ok || wf_intake_report_refusal(&in, &err))
        WF_ASSERT(admitted);
    int status = p->answer(ok && in.key ? in.key : "", ok ? NULL : &err, &out);
    WF_ASSERT(status / 100 == (ok ? 2 : 4));
    check_json(&out);
    for (size_t i = 0; i < in.n_items; i++)
        check_command(in.arena, &in.items[i]->base, in.items[i]->signal);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_arena arena;
    wf_arena_init_sure(&arena);
    // The first line is the URL's query, and also the alert's identifier.
    char *line = wf_arena_copy(&arena, data, size);
    size_t n = strcspn(line, "\n");
    line[n] = '\0';
    const char *parts[3] = {line};
    struct wf_intake in = {.arena = &arena,
                           .parts = parts,
                           .query = line,
                           .body = {data + n, size - n},
                           .authorization = "GenieKey K",
                           .fresh = "fresh",
                           .admit = admit};
    search(&arena, wf_text_of_bytes(&arena, data, size));
    take(&wf_events_v1, in);
    take(&wf_prometheus_v1, in);
    take(&wf_opsgenie_netdata, in);
    take(&wf_opsgenie_icinga, in);
    take(&wf_opsgenie_close, in);
    for (int edit = WF__ALERT_EDIT__NOTE; edit <= WF__ALERT_EDIT__REMOVE_LABELS; edit++) {
        Wf__AlertEditCommand c;
        struct wf_err err;
        if (wf_og_read_edit(&in, (Wf__AlertEdit)edit, &c, &err) == WF_OK)
            check_command(&arena, &c.base, c.signal);
    }
    wf_arena_free(&arena);
    return 0;
}
