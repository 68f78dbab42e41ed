// SPDX-License-Identifier: Apache-2.0
// Jira Cloud (REST API 3) and Jira Data Center (REST API 2). A ticket's ID is its number, which survives a move to
// another project. The marker is in the description, because a project's screen may lack labels.
#include <glib.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/limits.h"
#include "base/text/date.h"
#include "base/text/words.h"
#include "delivery/notify/provider_internal.h"
#include "delivery/notify/trackers/jira_workflow.h"
#include "delivery/notify/trackers/ticket_text.h"
#include "delivery/notify/trackers/vendors.h"
#include "domain/pager/due_date.h"
#include "domain/pager/tracker.h"

enum {
    ID_DIGITS_MAX = 18,
    SCREEN_FIELDS_MAX = 1000,
    SCREEN_PAGE = 200, // fields; the most that Jira Cloud returns at once
    MARKED_MAX = 10,   // a ticket and its clones
    // So many unused keys in a row mean the end of a project. Data Center needs a request for each.
    CLOUD_GAP = WF_JIRA_BATCH / 2,
    DATA_CENTER_GAP = 10,
};

static wf_tracker_step on_issue, on_walked, on_create_screen;
static void update(struct wf_tracker_exchange *x);

static bool is_cloud(const struct wf_tracker_exchange *x)
{
    return x->tracker->type == WF__TRACKER_TYPE__JIRA_CLOUD;
}

static bool is_id(const char *text)
{
    size_t n = strspn(text, "0123456789");

    return n > 0 && n <= ID_DIGITS_MAX && text[n] == '\0';
}

static bool read_names(struct wf_tracker_exchange *x, const json_t *issue,
                       struct wf_ticket_facts *out)
{
    out->remote = wf_arena_text(x->arena, wf_provider_text(issue, "id"));
    out->key = wf_arena_text(x->arena, wf_provider_text(issue, "key"));
    return is_id(out->remote) && wf_ticket_is_key(x->tracker, out->key);
}

static bool read_issue(struct wf_tracker_exchange *x, const json_t *issue,
                       struct wf_ticket_facts *out)
{
    const json_t *fields = json_object_get(issue, "fields");
    const json_t *status = json_object_get(fields, "status");
    const json_t *resolution = json_object_get(fields, "resolution");

    out->state = wf_jira_state(x->tracker, status, resolution);
    // The status "Done" beside a dropped action item would look like a mistake.
    bool by_resolution = out->state != wf_jira_state(x->tracker, status, NULL);
    out->status = wf_arena_cut(
        x->arena, wf_provider_text(by_resolution ? resolution : status, "name"), WF_NAME_MAX);
    return read_names(x, issue, out) && out->state != WF__ACTION_STATE__UNSPECIFIED;
}

// Returns the issues of a search or a bulk fetch, or NULL after ending the exchange.
static const json_t *issues_of(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    const json_t *issues = json_object_get(body, "issues");

    if (!wf_tracker_accepted(x, status, body, "search for tickets"))
        return NULL;
    if (json_array_size(json_object_get(body, "issueErrors")) > 0)
        wf_tracker_give_up(x, false, "Jira could not read some of the tickets");
    else if (!json_is_array(issues))
        wf_tracker_misunderstood(x);
    else
        return issues;
    return NULL;
}

// Takes the list of fields. Without validation, Data Center accepts the IDs of deleted issues.
static void search(struct wf_tracker_exchange *x, wf_tracker_step *then, const char *jql,
                   json_t *fields, int max)
{
    json_t *body = json_pack("{ss so si}", "jql", jql, "fields", fields, "maxResults", max);

    if (!is_cloud(x))
        json_object_set_new(body, "validateQuery", json_false());
    wf_tracker_ask(x, then, "POST", body, "%s", is_cloud(x) ? "/search/jql" : "/search");
}

// Takes both lists.
static void fetch(struct wf_tracker_exchange *x, wf_tracker_step *then, json_t *ids, json_t *fields)
{
    wf_tracker_ask(x, then, "POST", json_pack("{so so}", "issueIdsOrKeys", ids, "fields", fields),
                   "/issue/bulkfetch");
}

// --- the token and the project -------------------------------------------------------------------

static const char *issue_type(const struct wf_tracker_exchange *x)
{
    return wf_text_or(x->tracker->issue_type, "Task");
}

static void add_to_list(struct wf_tracker_exchange *x, const char **list, const char *item)
{
    *list =
        *list ? wf_arena_printf(x->arena, "%s, %s", *list, item) : wf_arena_text(x->arena, item);
}

// True unless the value chooses, by ID or name, something that the field does not offer.
static bool is_offered(const json_t *offered, const json_t *value)
{
    static const char *const names[] = {"id", "name", "value"};
    bool chooses = false;

    for (size_t n = 0; n < G_N_ELEMENTS(names); n++) {
        const char *wanted = wf_provider_text(value, names[n]);
        chooses |= *wanted != '\0';
        for (size_t i = 0; *wanted && i < json_array_size(offered); i++)
            if (strcasecmp(wf_provider_text(json_array_get(offered, i), names[n]), wanted) == 0)
                return true;
    }
    return !chooses || json_array_size(offered) == 0;
}

static void read_screen_field(struct wf_tracker_exchange *x, const json_t *field,
                              const json_t *given)
{
    const char *id = wf_provider_text(field, "fieldId");
    const char *name = wf_arena_printf(x->arena, "%s (%s)", wf_provider_text(field, "name"), id);
    const json_t *value = json_object_get(given, id);
    const json_t *offered = json_object_get(field, "allowedValues");
    bool required = json_is_true(json_object_get(field, "required")) &&
                    !json_is_true(json_object_get(field, "hasDefaultValue"));
    bool valid = is_offered(offered, value);

    for (size_t i = 0; i < json_array_size(value); i++)
        valid = valid && is_offered(offered, json_array_get(value, i));
    x->screen = wf_arena_printf(x->arena, "%s %s", x->screen, id);
    x->needs_due_date |= required && strcmp(id, "duedate") == 0;
    if (required && !value &&
        !wf_word_among(id, "project issuetype summary description reporter duedate"))
        add_to_list(x, &x->missing, name);
    if (!valid)
        add_to_list(x, &x->invalid, name);
}

static void fail_test(struct wf_tracker_exchange *x, const char *why, const char *fields)
{
    wf_tracker_give_up(
        x, true,
        wf_arena_printf(x->arena, "%s: %s", why, wf_arena_cut(x->arena, fields, WF_TITLE_MAX)));
}

// Jira refuses a ticket with a field that the create screen lacks.
static void finish_test(struct wf_tracker_exchange *x, json_t *given)
{
    const char *absent = NULL;

    json_object_set_new(given, "description", json_null());
    for (void *it = json_object_iter(given); it; it = json_object_iter_next(given, it))
        if (!wf_word_among(json_object_iter_key(it), x->screen))
            add_to_list(x, &absent, json_object_iter_key(it));
    if (x->missing) {
        fail_test(x, "the project requires more fields. Add them to the tracker's extra fields",
                  x->missing);
    } else if (absent) {
        fail_test(
            x,
            "the project's create screen lacks fields that a ticket has. Add them in Jira, or "
            "remove them from the tracker's labels and extra fields",
            absent);
    } else if (x->invalid) {
        fail_test(x, "the project does not offer the values of these extra fields. Correct them",
                  x->invalid);
    } else {
        x->report.detail = wf_arena_printf(x->arena, "the token can open tickets of type %s in %s",
                                           issue_type(x), x->tracker->project);
        wf_tracker_finish(x, WF__TRACKER_OUTCOME__TESTED);
    }
}

static void ask_create_screen(struct wf_tracker_exchange *x)
{
    wf_tracker_ask(x, on_create_screen, "GET", NULL,
                   "/issue/createmeta/%s/issuetypes/%s?startAt=%" PRIu64 "&maxResults=%d",
                   x->tracker->project, x->issue_type, x->page, SCREEN_PAGE);
    x->dispensable = !x->testing;
}

// Before a creation, it only tells whether the due date is required.
static void on_create_screen(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    const json_t *fields = json_object_get(body, is_cloud(x) ? "fields" : "values");

    if (x->testing && !wf_tracker_accepted(x, status, body, "show what a new ticket needs"))
        return;
    json_t *given = wf_tracker_new_fields(x);
    for (size_t i = 0; i < json_array_size(fields) && i < SCREEN_PAGE; i++, x->page++)
        read_screen_field(x, json_array_get(fields, i), given);
    if (json_array_size(fields) > 0 && x->page < SCREEN_FIELDS_MAX &&
        json_integer_value(json_object_get(body, "total")) > (json_int_t)x->page)
        ask_create_screen(x);
    else if (x->testing)
        finish_test(x, given);
    else
        wf_tracker_finish(x, WF__TRACKER_OUTCOME__NO_TICKET);
    json_decref(given);
}

// A project shows translated names, which a creation does not accept. So a ticket gets the type's ID. If the project
// does not show the name, the creation still tries it, because it may be the untranslated one.
static void check_issue_type(struct wf_tracker_exchange *x, const json_t *types)
{
    const char *names = NULL;

    for (size_t i = 0; i < json_array_size(types); i++) {
        const char *name = wf_provider_text(json_array_get(types, i), "name");
        const char *id = wf_provider_text(json_array_get(types, i), "id");
        if (strcasecmp(name, issue_type(x)) == 0 && is_id(id)) {
            x->issue_type = wf_arena_text(x->arena, id);
            x->screen = "summary";
            ask_create_screen(x);
            return;
        }
        if (i < SCREEN_PAGE)
            add_to_list(x, &names, name);
    }
    if (x->testing)
        fail_test(x,
                  wf_arena_printf(x->arena, "%s has no issue type %s. Choose one of",
                                  x->tracker->project, issue_type(x)),
                  names ? names : "");
    else
        wf_tracker_finish(x, WF__TRACKER_OUTCOME__NO_TICKET);
}

static void on_project(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (!wf_tracker_accepted(x, status, body,
                             wf_arena_printf(x->arena, "show the project %s", x->tracker->project)))
        return;
    if (!*wf_provider_text(body, "key"))
        wf_tracker_misunderstood(x);
    else if (x->testing || x->job->row.stage == WF_TICKET_TO_CREATE)
        check_issue_type(x, json_object_get(body, "issueTypes"));
    else
        wf_tracker_finish(x, WF__TRACKER_OUTCOME__NO_TICKET);
}

static void on_myself(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (wf_tracker_accepted(x, status, body, "show the token's account"))
        wf_tracker_ask(x, on_project, "GET", NULL, "/project/%s", x->tracker->project);
}

// Jira treats a wrong token like an anonymous caller, who sees no tickets. So absence counts only after this check.
static void check_access(struct wf_tracker_exchange *x)
{
    wf_tracker_ask(x, on_myself, "GET", NULL, "/myself");
}

// --- the assignee --------------------------------------------------------------------------------

static const char *account_field(const struct wf_tracker_exchange *x)
{
    return is_cloud(x) ? "accountId" : "name";
}

static void on_assigned(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (wf_tracker_assigning_accepted(x, status, body))
        update(x);
}

// Unlike an edit, this needs no screen with the field.
static void assign(struct wf_tracker_exchange *x, const char *account)
{
    wf_tracker_ask(x, on_assigned, "PUT", json_pack("{ss?}", account_field(x), account),
                   "/issue/%s/assignee", x->ticket.remote);
    x->dispensable = true;
}

// The search also matches the beginning of an address. A profile may hide its address, so a single result without one
// counts too.
static void on_users(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (!wf_tracker_assigning_accepted(x, status, body))
        return;
    for (size_t i = 0; i < json_array_size(body); i++) {
        const char *email = wf_provider_text(json_array_get(body, i), "emailAddress");
        const char *account = wf_provider_text(json_array_get(body, i), account_field(x));
        if (*account && (*email ? strcasecmp(email, x->email) == 0 : json_array_size(body) == 1)) {
            assign(x, account);
            return;
        }
    }
    wf_tracker_assign_owner(x);
}

static void find_account(struct wf_tracker_exchange *x)
{
    g_autofree char *email = g_uri_escape_string(x->email, NULL, false);

    wf_tracker_ask(x, on_users, "GET", NULL, "/user/assignable/search?issueKey=%s&%s=%s",
                   x->ticket.key, is_cloud(x) ? "query" : "username", email);
    x->dispensable = true;
}

// --- one ticket ----------------------------------------------------------------------------------

// Unlike a search, this never lags behind a write.
static void read_ticket(struct wf_tracker_exchange *x, const char *remote)
{
    wf_tracker_ask(x, on_issue, "GET", NULL, "/issue/%s?fields=status,resolution", remote);
}

static void on_changed(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (status == 409) { // somebody else is changing it
        wf_tracker_give_up(x, false, wf_tracker_reason(x, status, body));
        return;
    }
    if (status / 100 != 2)
        x->report.detail = wf_arena_printf(x->arena, "Jira refused to change the ticket (%s)",
                                           wf_tracker_reason(x, status, body));
    read_ticket(x, x->ticket.remote);
}

static json_t *due_date(const struct wf_tracker_exchange *x)
{
    return json_string(WF_UTC_TEXT(wf_due_date_of(x->job->action), WF_DUE_DATE_FORMAT));
}

// A project that has no due dates is no problem.
static void on_due_date(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (status / 100 == 2 || json_object_get(json_object_get(body, "errors"), "duedate"))
        update(x);
    else
        on_changed(x, status, body);
}

static void on_transitions(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    static const char *const wishes[] = {[WF__ACTION_STATE__OPEN] = "reopen it",
                                         [WF__ACTION_STATE__DONE] = "close it as done",
                                         [WF__ACTION_STATE__DROPPED] = "close it as Won't Do"};
    Wf__ActionState state = x->job->state;
    json_t *change = wf_jira_transition_to(x->tracker, json_object_get(body, "transitions"), state);

    if (change) {
        wf_tracker_ask(x, on_changed, "POST", change, "/issue/%s/transitions", x->ticket.remote);
        return;
    }
    x->report.detail = wf_arena_printf(
        x->arena, "the ticket's workflow does not let Watchfire %s: change it in Jira",
        wishes[state]);
    on_changed(x, status, body);
}

// A closed ticket may refuse edits, so a ticket is reopened first, and closed last.
static void update(struct wf_tracker_exchange *x)
{
    const char *id = x->ticket.remote;
    bool state_next = x->ticket.state != WF__ACTION_STATE__OPEN ||
                      !(x->job->row.push & ~x->pushed & WF_PUSH_CONTENT);

    if (state_next && wf_tracker_take_push(x, WF_PUSH_STATE)) {
        wf_tracker_ask(x, on_transitions, "GET", NULL,
                       "/issue/%s/transitions?expand=transitions.fields", id);
    } else if (wf_tracker_take_push(x, WF_PUSH_TITLE)) {
        wf_tracker_ask(x, on_changed, "PUT",
                       json_pack("{s{ss}}", "fields", "summary", x->job->action->title),
                       "/issue/%s", id);
    } else if (wf_tracker_take_push(x, WF_PUSH_DUE_DATE)) {
        wf_tracker_ask(x, on_due_date, "PUT",
                       json_pack("{s{so}}", "fields", "duedate", due_date(x)), "/issue/%s", id);
        x->dispensable = true;
    } else if (wf_tracker_take_push(x, WF_PUSH_OWNER)) {
        wf_tracker_assign_owner(x);
    } else {
        wf_tracker_found(x, &x->ticket);
    }
}

static void on_issue(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (status == 403 || status == 404)
        check_access(x);
    else if (!wf_tracker_accepted(x, status, body, "show the ticket"))
        return;
    else if (read_issue(x, body, &x->ticket))
        update(x);
    else
        wf_tracker_misunderstood(x);
}

// The answer has no status. The next poll reads it.
static void on_created(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    struct wf_ticket_facts ticket = {.status = "", .state = WF__ACTION_STATE__OPEN};

    if (!wf_tracker_accepted(x, status, body, "open the ticket"))
        return;
    if (read_names(x, body, &ticket))
        wf_tracker_found(x, &ticket);
    else
        wf_tracker_misunderstood(x);
}

static void create(struct wf_tracker_exchange *x)
{
    json_t *fields = wf_tracker_new_fields(x);

    json_object_set_new(fields, "project", json_pack("{ss}", "key", x->tracker->project));
    json_object_set_new(fields, "issuetype",
                        x->issue_type ? json_pack("{ss}", "id", x->issue_type)
                                      : json_pack("{ss}", "name", issue_type(x)));
    if (x->needs_due_date)
        json_object_set_new(fields, "duedate", due_date(x));
    json_object_set_new(fields, "summary", json_string(x->job->action->title));
    json_object_set_new(
        fields, "description",
        (is_cloud(x) ? wf_ticket_adf : wf_ticket_wiki)(x->arena, x->job, x->console_url));
    wf_tracker_ask(x, on_created, "POST", json_pack("{so}", "fields", fields), "/issue");
}

// --- looking for the marker ----------------------------------------------------------------------
//
// The search lags behind writes by an unknown time. But keys are consecutive, and reading by key does not lag. So after an
// attempt with an unknown outcome, the lookup asks the search for the project's highest key, reads the keys around and after
// that directly, and only then searches for the marker among the older tickets.

// Returns the number in the issue's key; 0 if it has moved to another project.
static uint64_t number_in_project(const struct wf_tracker_exchange *x, const json_t *issue)
{
    const char *key = wf_provider_text(issue, "key"), *project = x->tracker->project;
    size_t n = strlen(project);

    return wf_ticket_is_key(x->tracker, key) && strncmp(key, project, n) == 0 && key[n] == '-'
               ? strtoull(key + n + 1, NULL, 10)
               : 0;
}

// The lowest ID wins, because a clone has the marker too.
static void consider(struct wf_tracker_exchange *x, const json_t *issue)
{
    const json_t *description = json_object_get(json_object_get(issue, "fields"), "description");
    g_autofree char *text = description ? json_dumps(description, JSON_ENCODE_ANY) : NULL;
    const char *id = wf_provider_text(issue, "id");

    x->highest = MAX(x->highest, number_in_project(x, issue));
    if (text && strstr(text, x->job->marker) && is_id(id) &&
        (!x->found || strtoull(id, NULL, 10) < strtoull(x->found, NULL, 10)))
        x->found = wf_arena_text(x->arena, id);
}

// False if the exchange has ended.
static bool consider_all(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    const json_t *issues = issues_of(x, status, body);

    for (size_t i = 0; i < json_array_size(issues); i++)
        consider(x, json_array_get(issues, i));
    return issues != NULL;
}

static void on_marked(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (!consider_all(x, status, body))
        return;
    if (x->found)
        read_ticket(x, x->found);
    else
        check_access(x);
}

static void search_marker(struct wf_tracker_exchange *x)
{
    search(x, on_marked,
           wf_arena_printf(x->arena, "description ~ \"%s\" ORDER BY created ASC", x->job->marker),
           json_pack("[s]", "description"), MARKED_MAX);
}

static uint64_t gap(const struct wf_tracker_exchange *x)
{
    return is_cloud(x) ? CLOUD_GAP : DATA_CENTER_GAP;
}

static void walk(struct wf_tracker_exchange *x)
{
    const char *project = x->tracker->project;

    if (x->found || x->next > x->highest + gap(x)) {
        search_marker(x);
    } else if (is_cloud(x)) {
        json_t *keys = json_array();
        for (int i = 0; i < WF_JIRA_BATCH; i++)
            json_array_append_new(keys, json_sprintf("%s-%" PRIu64, project, x->next++));
        fetch(x, on_walked, keys, json_pack("[s]", "description"));
    } else {
        wf_tracker_ask(x, on_walked, "GET", NULL, "/issue/%s-%" PRIu64 "?fields=description",
                       project, x->next++);
    }
}

static void on_walked(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (is_cloud(x)) {
        if (!consider_all(x, status, body))
            return;
    } else if (status == 403) { // the key is in use, by a ticket that is not ours
        x->highest = MAX(x->highest, x->next - 1);
    } else if (status != 404) {
        if (!wf_tracker_accepted(x, status, body, "show a recent ticket"))
            return;
        consider(x, body);
    }
    walk(x);
}

static void on_highest(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    if (!consider_all(x, status, body))
        return;
    x->next = x->highest < gap(x) ? 1 : x->highest - gap(x) + 1;
    walk(x);
}

// Without an earlier attempt, the search covers a restore from a backup.
static void look_up(struct wf_tracker_exchange *x)
{
    if (x->job->row.attempted_at == 0)
        search_marker(x);
    else
        search(x, on_highest,
               wf_arena_printf(x->arena, "project = \"%s\" ORDER BY key DESC", x->tracker->project),
               json_pack("[s]", "description"), 1);
}

// --- polling -------------------------------------------------------------------------------------

static void on_polled(struct wf_tracker_exchange *x, int status, const json_t *body)
{
    const json_t *issues = issues_of(x, status, body);
    struct wf_ticket_facts ticket;

    for (size_t i = 0; i < json_array_size(issues) && i < WF_JIRA_BATCH; i++)
        if (read_issue(x, json_array_get(issues, i), &ticket))
            wf_tracker_add_seen(x, &ticket);
    if (issues)
        wf_tracker_finish(x, WF__TRACKER_OUTCOME__POLLED);
}

void wf_jira_begin_poll(struct wf_tracker_exchange *x, const struct wf_known_ticket *tickets,
                        size_t n)
{
    json_t *fields = json_pack("[ss]", "status", "resolution");

    wf__tracker_report_command__init(&x->report);
    if (is_cloud(x)) {
        json_t *ids = json_array();
        for (size_t i = 0; i < n; i++)
            json_array_append_new(ids, json_string(tickets[i].remote));
        fetch(x, on_polled, ids, fields);
        return;
    }
    g_autoptr(GString) jql = g_string_new("id in (");
    for (size_t i = 0; i < n; i++)
        g_string_append_printf(jql, "\"%s\"%s", tickets[i].remote, i + 1 < n ? "," : ")");
    search(x, on_polled, jql->str, fields, WF_JIRA_BATCH);
}

const struct wf_tracker_vendor wf_jira = {check_access, look_up,      read_ticket, create,
                                          update,       find_account, assign};
