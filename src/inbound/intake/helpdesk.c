// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/helpdesk.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/customers.h"
#include "inbound/intake/body.h"
#include "inbound/intake/key_mask.h"
#include "inbound/intake/reading.h"
#include "domain/pager/match/signal.h"
#include "proto/arena.h"

enum { TREE_BYTES = 128 * WF_TICKET_BODY_MAX, DIGITS_MAX = 9 };

static char *trimmed(struct wf_intake *in, const char *text, size_t max)
{
    return g_strstrip(wf_signal_line(in->arena, text, max));
}

// Returns the number in "inc-31", "INC_31" or "inc31"; 0 for other words.
static unsigned long incident_number(const char *word, size_t len, bool needs_prefix)
{
    size_t at = len > 3 && g_ascii_strncasecmp(word, "inc", 3) == 0 ? 3 : 0;

    if (at == 0 && needs_prefix)
        return 0;
    at += at > 0 && (word[at] == '-' || word[at] == '_');
    if (len - at > DIGITS_MAX || strspn(word + at, "0123456789") != len - at)
        return 0;
    return len > at ? strtoul(word + at, NULL, 10) : 0;
}

// Returns the newest incident among the tags, which may be JSON or a list with any separator.
static unsigned long tagged_incident(const char *tags)
{
    static const char separators[] = " \t\r\n,;\"'[]";
    unsigned long newest = 0;

    while (*(tags += strspn(tags, separators))) {
        size_t len = strcspn(tags, separators);
        unsigned long number = incident_number(tags, len, true);
        newest = MAX(newest, number);
        tags += len;
    }
    return newest;
}

static int read_incident(struct wf_intake *in, const json_t *root, Wf__HelpdeskCommand *c,
                         struct wf_err *err)
{
    const char *param = wf_intake_param(in, "incident");
    const char *named = trimmed(
        in, wf_text_or(wf_intake_member(in, root, "incident"), param ? param : ""), WF_NAME_MAX);
    unsigned long number = *named ? incident_number(named, strlen(named), false)
                                  : tagged_incident(wf_intake_member(in, root, "tags"));

    if (*named && number == 0)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "\"incident\" must look like INC-42, or be empty");
    c->incident_id = number != 0 ? wf_arena_printf(in->arena, "INC-%lu", number) : "";
    return WF_OK;
}

// Some helpdesks leave out the scheme. A ticket counts even if its link is useless.
static const char *read_url(struct wf_intake *in, const json_t *root)
{
    const char *url = trimmed(in, wf_intake_member(in, root, "url"), WF_URL_MAX + 1);

    if (*url && !strchr(url, ':') && strchr(url, '.') && !strchr(url, '{'))
        url = wf_arena_printf(in->arena, "https://%s", url);
    return wf_is_web_url(url) ? url : "";
}

static int read_body(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__HelpdeskCommand *c = in->ctx;
    Wf__SupportTicket *t = c->ticket = wf_arena_message(in->arena, &wf__support_ticket__descriptor);
    const json_t *id = json_object_get(root, "ticket_id");

    t->id = trimmed(in, wf_intake_text(in, id), 2 * (size_t)WF_NAME_MAX);
    if (!(json_is_string(id) || json_is_integer(id)) || !*t->id || strlen(t->id) > WF_NAME_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                              "the body needs \"ticket_id\": the helpdesk's ID of the ticket, in "
                              "at most %d bytes",
                              WF_NAME_MAX);
    if (strchr(t->id, '{'))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "\"ticket_id\" is a placeholder that the helpdesk has not replaced");
    t->subject = trimmed(in, wf_intake_member(in, root, "subject"), WF_TITLE_MAX);
    t->url = read_url(in, root);
    t->answered = wf_word_among(trimmed(in, wf_intake_member(in, root, "status"), WF_NAME_MAX),
                                "solved resolved closed merged answered") != 0;
    return read_incident(in, root, c, err);
}

int wf_helpdesk_read(struct wf_intake *in, Wf__HelpdeskCommand *out, struct wf_err *err)
{
    int rc = wf_intake_admit(in, in->parts[0], err);
    struct wf_intake body = *in;

    wf__helpdesk_command__init(out);
    if (rc != WF_OK)
        return rc;
    body.ctx = out;
    body.body_max = WF_TICKET_BODY_MAX;
    rc = wf_intake_alert_body(&body, TREE_BYTES, read_body, err);
    if (rc == WF_OK)
        wf_key_mask_message(in->arena, in->routing_key, &out->base);
    return rc;
}

// Helpdesks send a request again after 429 and 503.
static int status_of(const struct wf_err *err)
{
    if (err->code == WF_PERMISSION_DENIED || wf_reason_is(err->reason, WF_WHY_ORPHANED))
        return 403;
    if (wf_reason_is(err->reason, WF_WHY_UNKNOWN_INCIDENT) ||
        wf_reason_is(err->reason, WF_WHY_TOO_MANY))
        return 422;
    return wf_intake_status(err, (struct wf_intake_statuses){401, 400, 429});
}

int wf_helpdesk_answer(const Wf__ReportSupportTicketResponse *result, const struct wf_err *err,
                       struct wf_buf *out)
{
    if (err) {
        wf_intake_quote(out, "{\"status\":\"error\",\"error\":", err->msg, "}\n");
        return status_of(err);
    }
    if (!*result->incident_id)
        wf_buf_puts(out, "{\"status\":\"ignored\",\"reason\":\"no incident is open\"}\n");
    else
        wf_intake_quote(out,
                        result->duplicate ? "{\"status\":\"duplicate\",\"incident\":"
                                          : "{\"status\":\"counted\",\"incident\":",
                        result->incident_id, "}\n");
    return 200;
}
