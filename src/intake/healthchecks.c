// SPDX-License-Identifier: Apache-2.0
// The ping addresses of healthchecks.
#include <stdlib.h>
#include <string.h>

#include "intake/reading.h"

static int read_ping(struct wf_intake *in, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    const char *word = in->parts[2] ? in->parts[2] : "0";
    unsigned long code = strtoul(word, NULL, 10);
    bool exited = word[strspn(word, "0123456789")] == '\0' && code <= 255;
    int rc = wf_intake_admit(in, in->parts[0], err);
    if (rc != WF_OK || wf_intake_among(word, "start log")) // neither says how the job has ended
        return rc;
    if (!exited && !wf_intake_among(word, "fail"))
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "invalid url format: after the name comes fail, start, log or 0 to 255");
    s.key = in->parts[1];
    if (exited && code == 0)
        return wf_intake_beat(in, WF__INTAKE_ACTION__PING, &s, err);
    // A job's last words say why it failed.
    const char *head = exited ? wf_arena_printf(in->arena, "Exit code %lu\n", code) : "";
    size_t room = WF_BODY_MAX - strlen(head), n = in->body.len < room ? in->body.len : room;
    const char *tail = n ? wf_intake_mend(in->arena, in->body.data + in->body.len - n, n) : "";
    s.details = wf_arena_printf(in->arena, "%s%s", head, tail);
    return wf_intake_beat(in, WF__INTAKE_ACTION__PING_FAILED, &s, err);
}

static int answer(const char *key, const struct wf_err *err, struct wf_buf *out)
{
    (void)key;
    wf_buf_puts(out, err ? err->msg : "OK");
    return err ? wf_intake_status(err, (struct wf_intake_statuses){404, 400, 429}) : 200;
}

const struct wf_protocol wf_healthchecks_ping = {read_ping, answer, "text/plain; charset=utf-8"};
