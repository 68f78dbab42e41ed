// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/trackers/exchange.h"

#include <glib.h>
#include <stdarg.h>
#include <string.h>

#include "base/limits/trackers.h"
#include "delivery/notify/error_text.h"
#include "delivery/notify/provider_internal.h"
#include "delivery/notify/trackers/vendors.h"
#include "domain/pager/tracker.h"

enum {
    ANSWER_MAX = 16 * 1024 * 1024, // 50 issues of GitHub's largest size
    REQUESTS_MAX = 300,
    REDIRECTS_MAX = 3,       // they end within WF_TICKET_SETTLE_MS
    DISPENSABLE_RETRIES = 3, // after a server error
    MESSAGES_MAX = 8,
    REASON_MAX = WF_TRACKER_DETAIL_MAX - 100, // the rest is for Watchfire's words
    RATE_LIMIT_PAUSE_S = 60,                  // GitHub asks for this, if it names no other time
};

static const struct wf_tracker_vendor *vendor_of(const struct wf_tracker_exchange *x)
{
    return wf_tracker_is_github(x->tracker) ? &wf_github : &wf_jira;
}

static const char *vendor_name(const struct wf_tracker_exchange *x)
{
    return wf_tracker_is_github(x->tracker) ? "GitHub" : "Jira";
}

// --- results -------------------------------------------------------------------------------------

void wf_tracker_finish(struct wf_tracker_exchange *x, Wf__TrackerOutcome outcome)
{
    x->then = NULL;
    x->report.outcome = x->testing ? WF__TRACKER_OUTCOME__TESTED : outcome;
}

void wf_tracker_give_up(struct wf_tracker_exchange *x, bool refused, const char *why)
{
    wf_tracker_finish(x, WF__TRACKER_OUTCOME__FAILED);
    x->report.refused = refused || x->testing;
    x->report.detail = why;
    x->tracker_fails = true;
}

void wf_tracker_misunderstood(struct wf_tracker_exchange *x)
{
    wf_tracker_give_up(x, false,
                       wf_arena_printf(x->arena,
                                       "the answer is not from %s's API: check the tracker's URL "
                                       "and type",
                                       vendor_name(x)));
}

void wf_tracker_found(struct wf_tracker_exchange *x, const struct wf_ticket_facts *ticket)
{
    wf_tracker_finish(x, WF__TRACKER_OUTCOME__TICKET);
    x->report.ticket_id = ticket->remote;
    x->report.key = ticket->key;
    x->report.url = wf_ticket_url(x->arena, x->tracker, ticket->key);
    x->report.status = ticket->status;
    x->report.state = ticket->state;
}

void wf_tracker_add_seen(struct wf_tracker_exchange *x, const struct wf_ticket_facts *ticket)
{
    struct wf_seen_ticket *seen = wf_arena_alloc(x->arena, sizeof *seen);

    seen->remote = ticket->remote;
    seen->snapshot = wf_ticket_snapshot(x->arena, ticket->state, ticket->key, ticket->status);
    x->seen = (struct wf_seen_ticket **)wf_arena_grow(x->arena, (void *)x->seen, x->n_seen++, seen);
}

// --- errors --------------------------------------------------------------------------------------

static void add_message(GString *out, const char *field, const char *message)
{
    if (message && *message)
        g_string_append_printf(out, "%s%s%s%s", out->len > 0 ? "; " : "", field, *field ? ": " : "",
                               message);
}

// Jira has "errorMessages", and "errors" by field. GitHub has "message", and a list of "errors".
static const char *messages_of(struct wf_arena *a, const json_t *body)
{
    g_autoptr(GString) out = g_string_new("");
    json_t *errors = json_object_get(body, "errors");
    void *field = json_object_iter(errors);

    add_message(out, "", wf_provider_text(body, "message"));
    for (size_t i = 0; i < MESSAGES_MAX; i++) {
        const json_t *e = json_array_get(errors, i);
        const char *message = wf_provider_text(e, "message");
        add_message(out, "",
                    json_string_value(json_array_get(json_object_get(body, "errorMessages"), i)));
        add_message(out, wf_provider_text(e, "field"),
                    *message ? message : wf_provider_text(e, "code"));
        if (!field)
            continue;
        add_message(out, json_object_iter_key(field),
                    json_string_value(json_object_iter_value(field)));
        field = json_object_iter_next(errors, field);
    }
    return wf_arena_text(a, out->str);
}

// Every user can read the result, so the filter removes secrets and addresses.
const char *wf_tracker_reason(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    const struct wf_quote_filter filter = {x->token, "", x->tracker->account};
    json_t *messages = json_pack("{ss}", "message", messages_of(x->arena, body));
    g_autofree char *text = json_dumps(messages, JSON_COMPACT);
    const char *quote =
        text ? wf_provider_error_quote(x->arena, (struct wf_bytes){(uint8_t *)text, strlen(text)},
                                       &filter, REASON_MAX)
             : "";

    json_decref(messages);
    return wf_arena_printf(x->arena, "HTTP %d%s%s", status, *quote ? ": " : "", quote);
}

bool wf_tracker_accepted(struct wf_tracker_exchange *x, int status, const json_t *body,
                         const char *doing)
{
    bool moved = status / 100 == 3;

    if (status / 100 == 2)
        return true;
    wf_tracker_give_up(x, true,
                       wf_arena_printf(x->arena, "%s refused to %s (%s)%s", vendor_name(x), doing,
                                       wf_tracker_reason(x, status, body),
                                       moved ? ": check the tracker's URL and project" : ""));
    x->report.not_created = x->creating;
    x->tracker_fails = !x->creating;
    return false;
}

static bool is_rate_limit(const struct wf_dispatch_end *end, const json_t *body)
{
    return end->status == 429 ||
           (end->status == 403 && (end->retry_after_seconds > 0 ||
                                   strstr(wf_provider_text(body, "message"), "rate limit")));
}

// Ends the exchange if the answer means that no other request would succeed either.
static bool is_general_failure(struct wf_tracker_exchange *x, const struct wf_dispatch_end *end,
                               const json_t *body)
{
    bool limited = is_rate_limit(end, body), denied = end->status == 401;

    if (wf_tracker_is_github(x->tracker))
        x->retry_after_seconds = end->quota_reset_seconds;
    if (end->failure) {
        wf_tracker_give_up(x, false,
                           wf_arena_printf(x->arena, "%s did not answer (%s)", vendor_name(x),
                                           end->timed_out ? "timeout" : end->failure));
        x->report.not_created = x->creating && !end->left;
        return true;
    }
    if (!limited && !denied && end->status != 408 && end->status < 500)
        return false;
    // Jira Data Center answers 401 to a caller who may not assign tickets.
    if (x->dispensable && !limited && (denied || x->job->row.failures >= DISPENSABLE_RETRIES))
        return false;
    wf_tracker_give_up(x, denied,
                       wf_arena_printf(x->arena, "%s %s (%s)%s", vendor_name(x),
                                       limited  ? "limits the rate of requests"
                                       : denied ? "rejected the API token"
                                                : "has failed",
                                       wf_tracker_reason(x, end->status, body),
                                       denied ? ": set a new token" : ""));
    x->report.not_created = x->creating && (limited || denied);
    x->retry_after_seconds = MAX(x->retry_after_seconds, end->retry_after_seconds);
    if (limited && x->retry_after_seconds == 0)
        x->retry_after_seconds = RATE_LIMIT_PAUSE_S;
    return true;
}

// --- requests ------------------------------------------------------------------------------------

void wf_tracker_ask(struct wf_tracker_exchange *x, wf_tracker_step *then, const char *method,
                    json_t *body, const char *path, ...)
{
    g_autofree char *text = body ? json_dumps(body, JSON_COMPACT) : NULL;
    va_list arguments;

    va_start(arguments, path);
    g_autofree char *rest = g_strdup_vprintf(path, arguments);
    va_end(arguments);
    json_decref(body);
    x->then = then;
    x->dispensable = false;
    x->redirects = 0;
    x->method = method;
    x->url = wf_arena_printf(x->arena, "%s%s", wf_tracker_api(x->arena, x->tracker), rest);
    x->body = text ? wf_arena_text(x->arena, text) : NULL;
    if (++x->requests > REQUESTS_MAX)
        wf_tracker_give_up(x, false, "the tracker has too many recent tickets to read them all");
}

static const char *authorization(const struct wf_tracker_exchange *x)
{
    if (x->tracker->type != WF__TRACKER_TYPE__JIRA_CLOUD)
        return wf_arena_printf(x->arena, "Authorization: Bearer %s", x->token);
    const char *login = wf_arena_printf(x->arena, "%s:%s", x->tracker->account, x->token);
    g_autofree char *encoded = g_base64_encode((const guchar *)login, strlen(login));
    return wf_arena_printf(x->arena, "Authorization: Basic %s", encoded);
}

bool wf_tracker_next_request(struct wf_tracker_exchange *x, struct wf_dispatch *out)
{
    size_t n = 0;

    if (x->then && x->retry_after_seconds > 0) {
        wf_tracker_give_up(x, false, "the token has used up its quota of requests at GitHub");
        x->report.not_created = x->creating;
    }
    if (!x->then)
        return false;
    *out = (struct wf_dispatch){.url = x->url,
                                .method = x->method,
                                .body = x->body,
                                .answer_max = ANSWER_MAX,
                                .ordered = true};
    out->headers[n++] = authorization(x);
    if (wf_tracker_is_github(x->tracker)) {
        out->headers[n++] = "Accept: application/vnd.github+json";
    } else { // Jira translates the names of statuses and resolutions
        out->headers[n++] = "Accept: application/json";
        out->headers[n++] = "Accept-Language: en";
        out->headers[n++] = "X-Force-Accept-Language: true";
    }
    if (x->body)
        out->headers[n] = "Content-Type: application/json";
    return true;
}

// A renamed repository, or a transferred issue, names its new address. The token goes only to the same API.
static bool follow_redirect(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    const char *api = wf_tracker_api(x->arena, x->tracker), *url = wf_provider_text(body, "url");
    size_t n = strlen(api);

    if (!wf_tracker_is_github(x->tracker) || status / 100 != 3 || strncmp(url, api, n) != 0 ||
        url[n] != '/' || strstr(url + n, "/../") || ++x->redirects > REDIRECTS_MAX)
        return false;
    x->url = wf_arena_printf(x->arena, "%s%s", url,
                             strchr(url, '?') ? "" : x->url + strcspn(x->url, "?"));
    return true;
}

void wf_tracker_take_answer(struct wf_tracker_exchange *x, const struct wf_dispatch_end *end)
{
    json_t *body = end->failure ? NULL : wf_dispatch_end_json(end);

    if (!is_general_failure(x, end, body) && !follow_redirect(x, end->status, body))
        x->then(x, end->status, body);
    json_decref(body);
}

// --- tickets -------------------------------------------------------------------------------------

bool wf_tracker_take_push(struct wf_tracker_exchange *x, enum wf_ticket_push push)
{
    const struct wf_ticket_job *job = x->job;
    bool waits = job->row.stage >= WF_TICKET_LINKED && (job->row.push & ~x->pushed & push);

    x->pushed |= push;
    if (push != WF_PUSH_STATE)
        return waits;
    return waits && job->state != WF__ACTION_STATE__UNSPECIFIED &&
           (x->ticket.state == WF__ACTION_STATE__OPEN) != (job->state == WF__ACTION_STATE__OPEN);
}

void wf_tracker_assign_owner(struct wf_tracker_exchange *x)
{
    const char *user = x->job->action->owner;
    const char *account = *user ? wf_tracker_account_of(x->tracker, user) : NULL;

    if (!*user || account) {
        vendor_of(x)->assign(x, account);
    } else if ((x->email = x->job->emails[x->emails_tried++])) {
        vendor_of(x)->find_account(x);
    } else {
        x->report.assignee_problem = wf_arena_printf(x->arena,
                                                     "no %s account was found for %s: an admin can "
                                                     "add %s=ACCOUNT to the tracker's assignees",
                                                     vendor_name(x), x->job->owner, user);
        vendor_of(x)->update(x);
    }
}

bool wf_tracker_assigning_accepted(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (status / 100 == 2)
        return true;
    x->report.assignee_problem =
        wf_arena_printf(x->arena, "%s refused to change the assignee (%s)", vendor_name(x),
                        wf_tracker_reason(x, status, body));
    vendor_of(x)->update(x);
    return false;
}

json_t *wf_tracker_new_fields(const struct wf_tracker_exchange *x)
{
    const Wf__Tracker *t = x->tracker;
    json_t *fields = *t->extra_fields ? json_loads(t->extra_fields, 0, NULL) : json_object();

    if (t->n_labels > 0 && !json_is_array(json_object_get(fields, "labels")))
        json_object_set_new(fields, "labels", json_array());
    for (size_t i = 0; i < t->n_labels; i++)
        json_array_append_new(json_object_get(fields, "labels"), json_string(t->labels[i]));
    return fields;
}

void wf_tracker_begin_test(struct wf_tracker_exchange *x)
{
    wf__tracker_report_command__init(&x->report);
    x->testing = true;
    vendor_of(x)->test(x);
}

void wf_tracker_begin_ticket(struct wf_tracker_exchange *x)
{
    wf__tracker_report_command__init(&x->report);
    if (x->job->row.stage == WF_TICKET_TO_CREATE)
        vendor_of(x)->look_up(x);
    else
        vendor_of(x)->read(x, x->job->row.remote);
}

void wf_tracker_begin_creation(struct wf_tracker_exchange *x)
{
    wf__tracker_report_command__init(&x->report);
    x->requests = 0;
    x->creating = true;
    vendor_of(x)->create(x);
}
