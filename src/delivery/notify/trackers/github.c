// SPDX-License-Identifier: Apache-2.0
// GitHub Issues. A ticket's ID is its key, "example/shop#12". The marker is in the body, because GitHub drops labels
// without an error if the token may not push.
#include <inttypes.h>
#include <string.h>

#include "base/text/date.h"
#include "delivery/notify/provider_internal.h"
#include "delivery/notify/trackers/ticket_text.h"
#include "delivery/notify/trackers/vendors.h"
#include "domain/pager/tracker.h"
#include "proto/time.h"

#define ISO_TIME "%Y-%m-%dT%H:%M:%SZ"

enum { PAGE_SIZE = 50, PAGES_MAX = 100, CLOCK_SKEW_MS = 600000, REDIRECTS_MAX = 4 };

static wf_tracker_step on_issue, on_changed_issues, on_new_issues;

// False for anything but an issue, also for a pull request.
static bool read_issue(struct wf_tracker_exchange *x, const json_t *issue,
                       struct wf_ticket_facts *out)
{
    const char *repository = strstr(wf_provider_text(issue, "repository_url"), "/repos/");
    const char *state = wf_provider_text(issue, "state");
    const char *closed_as = wf_provider_text(issue, "state_reason");
    bool open = strcmp(state, "open") == 0, duplicate = strcmp(closed_as, "duplicate") == 0;

    if (!repository || json_object_get(issue, "pull_request") ||
        (!open && strcmp(state, "closed") != 0))
        return false;
    out->remote = out->key = wf_arena_printf(x->arena, "%s#%lld", repository + strlen("/repos/"),
                                             json_integer_value(json_object_get(issue, "number")));
    out->state = open                                                 ? WF__ACTION_STATE__OPEN
                 : duplicate || strcmp(closed_as, "not_planned") == 0 ? WF__ACTION_STATE__DROPPED
                                                                      : WF__ACTION_STATE__DONE;
    out->status = open                                   ? "Open"
                  : out->state == WF__ACTION_STATE__DONE ? "Closed"
                  : duplicate                            ? "Duplicate"
                                                         : "Not planned";
    return wf_ticket_is_key(x->tracker, out->key);
}

static void ask_issue(struct wf_tracker_exchange *x, wf_tracker_step *then, const char *method,
                      json_t *body, const char *key)
{
    size_t n = strcspn(key, "#");

    wf_tracker_ask(x, then, method, body, "/repos/%.*s/issues/%s", (int)n, key,
                   key + n + (key[n] != '\0'));
}

static bool is_list(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (!wf_tracker_accepted(
            x, status, body,
            wf_arena_printf(x->arena, "list the issues of %s", x->tracker->project)))
        return false;
    if (!json_is_array(body))
        wf_tracker_misunderstood(x);
    return json_is_array(body);
}

// --- the repository ------------------------------------------------------------------------------

static void on_repository(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    const char *name = x->tracker->project;

    if (!wf_tracker_accepted(x, status, body,
                             wf_arena_printf(x->arena, "show the repository %s", name)))
        return;
    if (!json_is_boolean(json_object_get(body, "has_issues"))) {
        wf_tracker_misunderstood(x);
    } else if (json_is_false(json_object_get(body, "has_issues")) ||
               (x->testing && json_is_true(json_object_get(body, "archived")))) {
        wf_tracker_give_up(
            x, true, wf_arena_printf(x->arena, "%s is archived, or has Issues turned off", name));
    } else {
        if (x->testing)
            x->report.detail =
                wf_arena_printf(x->arena, "the token can read %s%s", name,
                                json_is_true(json_object_get(body, "private"))
                                    ? ""
                                    : ". It is public, so everybody can read its tickets");
        wf_tracker_finish(x, WF__TRACKER_OUTCOME__NO_TICKET);
    }
}

// A ticket counts as missing only if the token can still read the repository.
static void check_access(struct wf_tracker_exchange *x)
{
    wf_tracker_ask(x, on_repository, "GET", NULL, "/repos/%s", x->tracker->project);
}

static void on_test_list(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (is_list(x, status, body))
        check_access(x);
}

// Every token of a repository can read its settings, so the list shows more.
static void test(struct wf_tracker_exchange *x)
{
    wf_tracker_ask(x, on_test_list, "GET", NULL, "/repos/%s/issues?per_page=1",
                   x->tracker->project);
}

// --- one ticket ----------------------------------------------------------------------------------

static void on_updated(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (status / 100 == 2) {
        on_issue(x, status, body);
        return;
    }
    x->report.detail = wf_arena_printf(x->arena, "GitHub refused to change the ticket (%s)",
                                       wf_tracker_reason(x, status, body));
    ask_issue(x, on_issue, "GET", NULL, x->found);
}

static void update_or_finish(struct wf_tracker_exchange *x, const struct wf_ticket_facts *ticket)
{
    static const char *const reasons[] = {[WF__ACTION_STATE__OPEN] = "reopened",
                                          [WF__ACTION_STATE__DONE] = "completed",
                                          [WF__ACTION_STATE__DROPPED] = "not_planned"};
    const Wf__Action *action = x->job->action;
    bool state = wf_tracker_take_push(x, WF_PUSH_STATE, ticket->state);
    bool title = wf_tracker_take_push(x, WF_PUSH_TITLE, ticket->state);

    if (!state && !title) {
        wf_tracker_found(x, ticket);
        return;
    }
    json_t *change = state ? json_pack("{ssss}", "state",
                                       action->state == WF__ACTION_STATE__OPEN ? "open" : "closed",
                                       "state_reason", reasons[action->state])
                           : json_object();
    if (title)
        json_object_set_new(change, "title", wf_ticket_github_title(action->title));
    x->found = ticket->key;
    ask_issue(x, on_updated, "PATCH", change, ticket->key);
}

// A transferred issue, or one of a renamed repository, names its new address. The token goes only to the same API.
static void follow_redirect(struct wf_tracker_exchange *x, const json_t *body)
{
    const char *api = wf_tracker_api(x->arena, x->tracker), *url = wf_provider_text(body, "url");
    size_t n = strlen(api);

    if (strncmp(url, api, n) == 0 && url[n] == '/' && ++x->page <= REDIRECTS_MAX)
        wf_tracker_ask(x, on_issue, "GET", NULL, "%s", url + n);
    else
        check_access(x);
}

static void on_issue(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    struct wf_ticket_facts ticket;

    if (status == 301)
        follow_redirect(x, body);
    else if (status == 403 || status == 404 || status == 410 ||
             json_object_get(body, "pull_request"))
        check_access(x);
    else if (!wf_tracker_accepted(x, status, body, "show the ticket"))
        return;
    else if (read_issue(x, body, &ticket))
        update_or_finish(x, &ticket);
    else
        wf_tracker_misunderstood(x);
}

static void read_ticket(struct wf_tracker_exchange *x, const char *remote)
{
    ask_issue(x, on_issue, "GET", NULL, remote);
}

static void on_created(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    struct wf_ticket_facts ticket;

    if (!wf_tracker_accepted(x, status, body, "open the ticket"))
        return;
    if (read_issue(x, body, &ticket))
        wf_tracker_found(x, &ticket);
    else
        wf_tracker_misunderstood(x);
}

static void create(struct wf_tracker_exchange *x)
{
    json_t *fields = wf_tracker_new_fields(x);

    json_object_set_new(fields, "title", wf_ticket_github_title(x->job->action->title));
    json_object_set_new(fields, "body", wf_ticket_markdown(x->arena, x->job, x->console_url));
    wf_tracker_ask(x, on_created, "POST", fields, "/repos/%s/issues", x->tracker->project);
}

// --- lists ---------------------------------------------------------------------------------------

// Unlike GitHub's search, the list has each issue as soon as it exists.
static void look_up(struct wf_tracker_exchange *x)
{
    wf_tracker_ask(x, on_new_issues, "GET", NULL,
                   "/repos/%s/issues?state=all&sort=created&direction=desc&per_page=%d"
                   "&page=%" PRIu64,
                   x->tracker->project, PAGE_SIZE, ++x->page);
}

// Reads back to the time of the earlier attempt. Without one, it reads back to the action item's creation, because a
// restore may have lost the attempt. An item from 0.7.0 or earlier has no such time, so only PAGES_MAX ends its search.
static void on_new_issues(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    wf_unix_ms attempted_at = x->job->row.attempted_at;
    wf_unix_ms since = attempted_at ? attempted_at : wf_timestamp_ms(x->job->action->created_at);
    size_t n = json_array_size(body);
    struct wf_ticket_facts ticket;

    if (!is_list(x, status, body))
        return;
    for (size_t i = 0; i < n; i++) { // the oldest wins, because others may quote it
        const json_t *issue = json_array_get(body, i);
        if (strstr(wf_provider_text(issue, "body"), x->job->marker) &&
            read_issue(x, issue, &ticket))
            x->found = ticket.key;
    }
    if ((attempted_at != 0 || x->page < PAGES_MAX) && n >= PAGE_SIZE &&
        strcmp(wf_provider_text(json_array_get(body, n - 1), "created_at"),
               WF_UTC_TEXT(since - CLOCK_SKEW_MS, ISO_TIME)) >= 0)
        look_up(x);
    else if (x->found)
        read_ticket(x, x->found);
    else
        wf_tracker_finish(x, WF__TRACKER_OUTCOME__NO_TICKET);
}

// The newest change comes first, so an issue that changes meanwhile pushes no other issue to an earlier page.
static void ask_changes(struct wf_tracker_exchange *x)
{
    wf_tracker_ask(x, on_changed_issues, "GET", NULL,
                   "/repos/%s/issues?state=all&sort=updated&direction=desc&since=%s&per_page=%d"
                   "&page=%" PRIu64,
                   x->tracker->project, WF_UTC_TEXT(x->since - CLOCK_SKEW_MS, ISO_TIME), PAGE_SIZE,
                   ++x->page);
}

// After a long pause, the job's rounds of single tickets find what lies beyond the last page.
static void on_changed_issues(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    struct wf_ticket_facts ticket;

    if (!is_list(x, status, body))
        return;
    for (size_t i = 0; i < json_array_size(body) && i < PAGE_SIZE; i++)
        if (read_issue(x, json_array_get(body, i), &ticket))
            wf_tracker_add_seen(x, &ticket);
    if (json_array_size(body) >= PAGE_SIZE && x->page < PAGES_MAX)
        ask_changes(x);
    else
        wf_tracker_finish(x, WF__TRACKER_OUTCOME__POLLED);
}

void wf_github_begin_poll(struct wf_tracker_exchange *x, wf_unix_ms since)
{
    wf__tracker_report_command__init(&x->report);
    x->since = since;
    ask_changes(x);
}

const struct wf_tracker_vendor wf_github = {test, look_up, read_ticket, create};
