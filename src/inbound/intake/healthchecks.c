// SPDX-License-Identifier: Apache-2.0
// Heartbeat pings: the addresses of healthchecks, and the parameters of Uptime Kuma, Cronitor and Gatus.
#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/intake.h"
#include "base/text/name.h"
#include "inbound/intake/body.h"
#include "inbound/intake/reading.h"

#define STATUS_FIELDS "status state success status_code exit_code exit_status exit"

// If a ping says several of these, the last one in this list counts.
enum outcome { SUCCEEDED, LOGGED, STARTED, FAILED };

struct report {
    enum outcome outcome;
    const char *cause, *message; // lines of the details, or ""
};

// Only a word that is known to be harmless is not a failure.
static enum outcome outcome_of(const char *word)
{
    char *end;
    if ((strtoll(word, &end, 0) == 0 && *end == '\0') ||
        wf_word_among(word, "up ok success successful succeeded complete completed done finish "
                            "finished pass passed healthy alive true"))
        return SUCCEEDED;
    if (wf_word_among(word, "start started run"))
        return STARTED;
    return wf_word_among(word, "log") ? LOGGED : FAILED;
}

static void read_word(struct wf_intake *in, struct report *r, const char *word)
{
    const char *digits = word + (*word == '-');
    bool number = digits[strspn(digits, "0123456789")] == '\0';
    r->outcome = outcome_of(word);
    if (r->outcome == FAILED && !wf_word_among(word, "fail"))
        r->cause = wf_arena_printf(in->arena, "%s %s\n", number ? "Exit code" : "Status",
                                   wf_text_of_bytes(in->arena, word, strnlen(word, WF_NAME_MAX)));
}

static void read_query(struct wf_intake *in, struct report *r)
{
    const char *rest = in->query, *name, *value;
    while (wf_body_next_field(in->arena, &rest, &name, &value)) {
        enum outcome said = outcome_of(value);
        value = wf_arena_cut(in->arena, value, WF_SUMMARY_MAX);
        if (wf_word_among(name, "msg message error") && *value)
            r->message = wf_arena_printf(in->arena, "%s\n", value);
        if (wf_word_among(name, "success") && *value)
            said = wf_word_among(value, "true yes 1") ? SUCCEEDED : FAILED;
        if (wf_word_among(name, STATUS_FIELDS) && said > r->outcome) {
            r->outcome = said;
            r->cause = wf_arena_printf(in->arena, "%s=%s\n", name, value);
        }
    }
}

// A body is usually the job's output, so only a clear failure in a form or in JSON counts.
static enum outcome outcome_of_body(struct wf_intake *in)
{
    const char *text =
        wf_text_of_bytes(in->arena, in->body.data, MIN(in->body.len, (size_t)WF_FORM_BYTES_MAX));
    const char *form = wf_body_form(in->arena, text, in->content_type);
    text = form ? form : text + strspn(text, " \t\r\n");
    if (*text == '{') // of JSON lines, the first one counts
        text = strchr(wf_body_repair_json(in->arena, text), '{');
    struct wf_bytes json = {(const uint8_t *)text, *text == '{' ? strlen(text) : 0};
    const char *status = wf_text_or(wf_body_scan_member(in->arena, json, "status"),
                                    wf_body_scan_member(in->arena, json, "state"));
    // Alertmanager resolves its Watchdog alert when Prometheus has died.
    if (wf_word_among(status, "resolved") && strstr(text, "\"alerts\""))
        return LOGGED;
    return wf_word_among(status, "down fail failed failure error") ? FAILED : SUCCEEDED;
}

static bool is_from_alertmanager(struct wf_intake *in)
{
    const char *text =
        wf_text_of_bytes(in->arena, in->body.data, MIN(in->body.len, (size_t)WF_FORM_BYTES_MAX));
    return text[strspn(text, " \t\r\n")] == '{' && strstr(text, "\"alerts\"") &&
           strstr(text, "\"labels\"");
}

// The end of a job's output says why it failed.
static const char *details_of(struct wf_intake *in, const struct report *r)
{
    size_t n = MIN(in->body.len, WF_BODY_MAX - strlen(r->cause) - strlen(r->message));
    const char *tail = n ? wf_text_of_bytes(in->arena, in->body.data + in->body.len - n, n) : "";
    return wf_arena_printf(in->arena, "%s%s%s", r->cause, r->message, tail);
}

int wf_intake_ping(struct wf_intake *in, const char *name, const char *word, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    struct report r = {SUCCEEDED, "", ""};
    struct wf_err unread;
    char *lower = wf_arena_text(in->arena, name); // other services allow capitals in names
    for (char *p = lower; *p; p++)
        *p = g_ascii_tolower(*p);
    name = lower;
    if (wf_body_decode(in, &unread) != WF_OK) {
        const char *text =
            wf_arena_printf(in->arena, "[Watchfire: output not kept: %s]", unread.msg);
        in->body = (struct wf_bytes){(const uint8_t *)text, strlen(text)};
    }
    if (word)
        read_word(in, &r, word);
    else
        r.outcome = outcome_of_body(in);
    read_query(in, &r);
    if (r.outcome == LOGGED || (r.outcome == STARTED && !wf_name_ok(name)))
        return WF_OK;
    if (!wf_name_ok(name))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME,
                              "there is no such heartbeat: a name has " WF_NAME_RULE);
    s.key = name;
    s.details = r.outcome == FAILED ? details_of(in, &r) : "";
    wf_intake_add(in,
                  r.outcome == FAILED    ? WF__INTAKE_ACTION__PING_FAILED
                  : r.outcome == STARTED ? WF__INTAKE_ACTION__PING_STARTED
                                         : WF__INTAKE_ACTION__PING,
                  &s);
    in->items[in->n_items - 1]->from_prometheus =
        r.outcome == SUCCEEDED && is_from_alertmanager(in);
    return WF_OK;
}

static int read_ping(struct wf_intake *in, struct wf_err *err)
{
    int rc = wf_intake_admit(in, in->parts[0], err);
    return rc == WF_OK ? wf_intake_ping(in, in->parts[1], in->parts[2], err) : rc;
}

static int answer(const char *key, const struct wf_err *err, struct wf_buf *out)
{
    (void)key;
    wf_buf_puts(out, err ? err->msg : "OK");
    return err ? wf_intake_status(err, (struct wf_intake_statuses){404, 400, 429}) : 200;
}

const struct wf_protocol wf_healthchecks_ping = {read_ping, answer, "text/plain; charset=utf-8",
                                                 NULL};
