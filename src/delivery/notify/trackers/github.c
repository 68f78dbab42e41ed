// SPDX-License-Identifier: Apache-2.0
// GitHub Issues. A ticket's ID is its key, "example/shop#12". The marker is in the body, because GitHub drops labels
// without an error if the token may not push.
#include <glib.h>
#include <inttypes.h>
#include <string.h>
#include <strings.h>

#include "base/text/date.h"
#include "delivery/notify/provider_internal.h"
#include "delivery/notify/trackers/ticket_text.h"
#include "delivery/notify/trackers/vendors.h"
#include "domain/pager/tracker.h"
#include "proto/time.h"

#define ISO_TIME "%Y-%m-%dT%H:%M:%SZ"

enum { PAGE_SIZE = 50, PAGES_MAX = 100, CLOCK_SKEW_MS = 600000 };

static wf_tracker_step on_issue, on_changed_issues, on_new_issues, on_extra_field;

// A test asks for the configured name, so that it notices a new repository with that name.
static const char *repository(const struct wf_tracker_exchange *x)
{
    return x->renamed_to && *x->renamed_to && !x->testing ? x->renamed_to : x->tracker->project;
}

// False for anything but an issue, also for a pull request.
static bool read_issue(struct wf_tracker_exchange *x, const json_t *issue,
                       struct wf_ticket_facts *out)
{
    const char *path = strstr(wf_provider_text(issue, "repository_url"), "/repos/");
    const char *state = wf_provider_text(issue, "state");
    const char *closed_as = wf_provider_text(issue, "state_reason");
    bool open = strcmp(state, "open") == 0, duplicate = strcmp(closed_as, "duplicate") == 0;

    if (!path || json_object_get(issue, "pull_request") || (!open && strcmp(state, "closed") != 0))
        return false;
    out->remote = out->key = wf_arena_printf(x->arena, "%s#%lld", path + strlen("/repos/"),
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
    if (!wf_tracker_accepted(x, status, body,
                             wf_arena_printf(x->arena, "list the issues of %s", repository(x))))
        return false;
    if (!json_is_array(body))
        wf_tracker_misunderstood(x);
    return json_is_array(body);
}

// --- the repository ------------------------------------------------------------------------------

// True unless the answer says that it is private, as it does for an internal repository.
static bool is_forbidden(const struct wf_tracker_exchange *x, const json_t *repository)
{
    return !x->tracker->allow_public && !json_is_true(json_object_get(repository, "private"));
}

static const char *why_forbidden(struct wf_tracker_exchange *x, const char *name)
{
    return wf_arena_printf(
        x->arena,
        "%s is public, so everybody could read the ticket. An admin can choose "
        "a private repository, or run: watchfire tracker update %s --allow-public",
        name, x->tracker->name);
}

// False if the exchange has ended.
static bool read_repository(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    const char *name = wf_provider_text(body, "full_name");

    if (!wf_tracker_accepted(x, status, body,
                             wf_arena_printf(x->arena, "show the repository %s", repository(x))))
        return false;
    if (!json_is_boolean(json_object_get(body, "has_issues")) ||
        !wf_tracker_is_project(x->tracker, name, strlen(name))) {
        wf_tracker_misunderstood(x);
        return false;
    }
    if (!x->job && strcasecmp(name, x->tracker->project) != 0)
        x->report.renamed_to = wf_arena_text(x->arena, name);
    return true;
}

// GitHub refuses a ticket whose milestone or assignee does not exist. Checks the next of those, or passes the test.
static void test_extra_fields(struct wf_tracker_exchange *x)
{
    json_t *fields = wf_tracker_new_fields(x);
    json_int_t milestone = json_integer_value(json_object_get(fields, "milestone"));

    x->next += x->next == 0 && milestone == 0;
    const char *login = json_string_value(
        json_array_get(json_object_get(fields, "assignees"), (size_t)x->next - 1));
    if (x->next++ == 0) {
        x->invalid = wf_arena_printf(x->arena, "milestone %lld", milestone);
        wf_tracker_ask(x, on_extra_field, "GET", NULL, "/repos/%s/milestones/%lld", repository(x),
                       milestone);
    } else if (login) {
        g_autofree char *escaped = g_uri_escape_string(login, NULL, false);
        x->invalid = wf_arena_printf(x->arena, "assignee %.100s", escaped);
        wf_tracker_ask(x, on_extra_field, "GET", NULL, "/repos/%s/assignees/%s", repository(x),
                       escaped);
    } else {
        wf_tracker_finish(x, WF__TRACKER_OUTCOME__TESTED);
    }
    json_decref(fields);
}

static void on_extra_field(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (status == 404)
        wf_tracker_give_up(x, true,
                           wf_arena_printf(x->arena,
                                           "%s has no %s: correct the tracker's extra fields",
                                           repository(x), x->invalid));
    else if (wf_tracker_accepted(x, status, body, "check the extra fields"))
        test_extra_fields(x);
}

static void on_test_creation(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (status == 422)
        test_extra_fields(x);
    else if (wf_tracker_accepted(x, status, body, "let the token open tickets"))
        wf_tracker_misunderstood(x);
}

// GitHub shows no token's permissions. But it checks them before it refuses a request without a title.
static void test_creation(struct wf_tracker_exchange *x, const json_t *repository)
{
    const char *renamed_to = x->report.renamed_to;

    x->report.detail =
        wf_arena_printf(x->arena, "the token can open tickets in %s%s%s%s", x->tracker->project,
                        *renamed_to ? ", which is now " : "", renamed_to,
                        json_is_true(json_object_get(repository, "private"))
                            ? ""
                            : ". It is public, so everybody can read its tickets");
    wf_tracker_ask(x, on_test_creation, "POST", json_object(), "/repos/%s/issues",
                   x->tracker->project);
}

// This is the last request before each creation, because a repository can become public at any time.
static void on_repository(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    bool opens = x->testing || (x->job->row.stage == WF_TICKET_TO_CREATE &&
                                x->job->action->state == WF__ACTION_STATE__OPEN);

    if (!read_repository(x, status, body))
        return;
    if (json_is_false(json_object_get(body, "has_issues")) ||
        (opens && json_is_true(json_object_get(body, "archived")))) {
        wf_tracker_give_up(
            x, true,
            wf_arena_printf(x->arena, "%s is archived, or has Issues turned off", repository(x)));
    } else if (opens && is_forbidden(x, body)) {
        wf_tracker_give_up(x, true, why_forbidden(x, wf_provider_text(body, "full_name")));
        x->tracker_fails = false; // existing tickets are still followed
    } else if (x->testing) {
        test_creation(x, body);
    } else {
        wf_tracker_finish(x, WF__TRACKER_OUTCOME__NO_TICKET);
    }
}

// A ticket counts as missing only if the token can still read the repository.
static void check_access(struct wf_tracker_exchange *x)
{
    wf_tracker_ask(x, on_repository, "GET", NULL, "/repos/%s", repository(x));
}

static void on_test_list(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (is_list(x, status, body))
        check_access(x);
}

// Every token of a repository can read its settings, so the list shows more.
static void test(struct wf_tracker_exchange *x)
{
    wf_tracker_ask(x, on_test_list, "GET", NULL, "/repos/%s/issues?per_page=1", repository(x));
}

// --- the assignee --------------------------------------------------------------------------------

static void update(struct wf_tracker_exchange *x);

// GitHub ignores the assignees of a token that may not push.
static void on_assigned(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    const json_t *first = json_array_get(json_object_get(body, "assignees"), 0);

    if (!wf_tracker_assigning_accepted(x, status, body))
        return;
    if (strcasecmp(wf_provider_text(first, "login"), x->account ? x->account : "") != 0)
        x->report.assignee_problem = "GitHub ignored the assignee: give the token's account write "
                                     "access to the repository";
    update(x);
}

static void assign(struct wf_tracker_exchange *x, const char *account)
{
    x->account = account;
    ask_issue(x, on_assigned, "PATCH", json_pack("{s[s*]}", "assignees", account), x->ticket.key);
    x->dispensable = true;
}

static void on_user(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (status == 200 && strcasecmp(wf_provider_text(body, "email"), x->email) == 0)
        assign(x, x->account);
    else
        wf_tracker_assign_owner(x);
}

// The search also matches parts of an address, and its results do not show it.
static void on_users(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    const json_t *user = json_array_get(json_object_get(body, "items"), 0);
    g_autofree char *login = g_uri_escape_string(wf_provider_text(user, "login"), NULL, false);

    if (status != 200 || !g_ascii_isalnum(*login)) {
        wf_tracker_assign_owner(x);
        return;
    }
    x->account = wf_arena_text(x->arena, login);
    wf_tracker_ask(x, on_user, "GET", NULL, "/users/%s", login);
    x->dispensable = true;
}

// It finds only the address in a public profile.
static void find_account(struct wf_tracker_exchange *x)
{
    g_autofree char *email = g_uri_escape_string(x->email, NULL, false);

    wf_tracker_ask(x, on_users, "GET", NULL, "/search/users?q=%s+in:email+type:user&per_page=1",
                   email);
    x->dispensable = true;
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
    ask_issue(x, on_issue, "GET", NULL, x->ticket.key);
}

static const char *repository_of_ticket(struct wf_tracker_exchange *x)
{
    return wf_arena_copy(x->arena, x->ticket.key, strcspn(x->ticket.key, "#"));
}

// Closing or reopening a public ticket reveals nothing, so only that is sent.
static void on_visibility(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (is_forbidden(x, body)) {
        x->report.detail = wf_arena_printf(
            x->arena, "the change was not sent: %s",
            status == 200 ? why_forbidden(x, repository_of_ticket(x))
                          : wf_arena_printf(x->arena, "GitHub refused to show the repository (%s)",
                                            wf_tracker_reason(x, status, body)));
        if (wf_tracker_take_push(x, WF_PUSH_OWNER))
            x->report.assignee_problem = "the repository is not known to be private";
        x->pushed |= WF_PUSH_CONTENT;
    }
    x->visibility_known = true;
    update(x);
}

// Returns a new object with the changes that wait, except for the assignee.
static json_t *take_changes(struct wf_tracker_exchange *x)
{
    static const char *const reasons[] = {[WF__ACTION_STATE__OPEN] = "reopened",
                                          [WF__ACTION_STATE__DONE] = "completed",
                                          [WF__ACTION_STATE__DROPPED] = "not_planned"};
    const struct wf_ticket_job *job = x->job;
    bool new_owner =
        job->row.stage >= WF_TICKET_LINKED && (job->row.push & ~x->pushed & WF_PUSH_OWNER);
    json_t *change =
        wf_tracker_take_push(x, WF_PUSH_STATE)
            ? json_pack("{ssss}", "state", job->state == WF__ACTION_STATE__OPEN ? "open" : "closed",
                        "state_reason", reasons[job->state])
            : json_object();

    if (wf_tracker_take_push(x, WF_PUSH_TITLE))
        json_object_set_new(change, "title", wf_ticket_github_title(job->action->title));
    bool first = !(x->pushed & WF_PUSH_DUE_DATE);
    json_t *description = wf_tracker_take_push(x, WF_PUSH_DUE_DATE) || (first && new_owner)
                              ? wf_ticket_markdown_updated(x->arena, job, x->description)
                              : NULL;
    if (description)
        json_object_set_new(change, "body", description);
    return change;
}

static void update(struct wf_tracker_exchange *x)
{
    const struct wf_ticket_row *row = &x->job->row;

    if (row->stage >= WF_TICKET_LINKED && (row->push & WF_PUSH_CONTENT) &&
        !x->tracker->allow_public && !x->visibility_known) {
        wf_tracker_ask(x, on_visibility, "GET", NULL, "/repos/%s", repository_of_ticket(x));
        return;
    }
    json_t *change = take_changes(x);
    if (json_object_size(change) > 0)
        ask_issue(x, on_updated, "PATCH", json_incref(change), x->ticket.key);
    else if (wf_tracker_take_push(x, WF_PUSH_OWNER))
        wf_tracker_assign_owner(x);
    else
        wf_tracker_found(x, &x->ticket);
    json_decref(change);
}

static void on_issue(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    x->description = wf_arena_text(x->arena, wf_provider_text(body, "body"));
    if (status == 301 || status == 403 || status == 404 || status == 410 ||
        json_object_get(body, "pull_request"))
        check_access(x);
    else if (!wf_tracker_accepted(x, status, body, "show the ticket"))
        return;
    else if (read_issue(x, body, &x->ticket))
        update(x);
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
    wf_tracker_ask(x, on_created, "POST", fields, "/repos/%s/issues", repository(x));
}

// --- lists ---------------------------------------------------------------------------------------

// Unlike GitHub's search, the list has each issue as soon as it exists.
static void look_up(struct wf_tracker_exchange *x)
{
    wf_tracker_ask(x, on_new_issues, "GET", NULL,
                   "/repos/%s/issues?state=all&sort=created&direction=desc&per_page=%d"
                   "&page=%" PRIu64,
                   repository(x), PAGE_SIZE, ++x->page);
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
        check_access(x);
}

// The newest change comes first, so an issue that changes meanwhile pushes no other issue to an earlier page.
static void ask_changes(struct wf_tracker_exchange *x)
{
    wf_tracker_ask(x, on_changed_issues, "GET", NULL,
                   "/repos/%s/issues?state=all&sort=updated&direction=desc&since=%s&per_page=%d"
                   "&page=%" PRIu64,
                   repository(x), WF_UTC_TEXT(x->since - CLOCK_SKEW_MS, ISO_TIME), PAGE_SIZE,
                   ++x->page);
}

static void on_renamed(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    x->report.renamed_to = "";
    if (read_repository(x, status, body))
        wf_tracker_finish(x, WF__TRACKER_OUTCOME__POLLED);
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
    else if (x->redirects > 0)
        wf_tracker_ask(x, on_renamed, "GET", NULL, "/repos/%s", repository(x));
    else
        wf_tracker_finish(x, WF__TRACKER_OUTCOME__POLLED);
}

void wf_github_begin_poll(struct wf_tracker_exchange *x, wf_unix_ms since)
{
    wf__tracker_report_command__init(&x->report);
    x->report.renamed_to = x->renamed_to ? x->renamed_to : "";
    x->since = since;
    ask_changes(x);
}

const struct wf_tracker_vendor wf_github = {test,   look_up,      read_ticket, create,
                                            update, find_account, assign};
