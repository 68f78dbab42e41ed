// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/tracker.h"

#include <string.h>
#include <strings.h>

#include "base/limits/trackers.h"
#include "domain/pager/origin.h"

#define DIGITS "0123456789"
#define UPPER  "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define GITHUB DIGITS UPPER "abcdefghijklmnopqrstuvwxyz-_."

enum { NUMBER_DIGITS_MAX = 12 };

static const char *without_slash(struct wf_arena *a, const char *url)
{
    size_t n = strlen(url);

    while (n > 0 && url[n - 1] == '/')
        n--;
    return wf_arena_copy(a, url, n);
}

const char *wf_tracker_site(struct wf_arena *a, const Wf__Tracker *t)
{
    return without_slash(a, t->url);
}

const char *wf_tracker_api(struct wf_arena *a, const Wf__Tracker *t)
{
    const char *base = without_slash(a, *t->api_url ? t->api_url : t->url);

    if (!wf_tracker_is_github(t))
        return wf_arena_printf(a, "%s/rest/api/%d", base,
                               t->type == WF__TRACKER_TYPE__JIRA_CLOUD ? 3 : 2);
    if (*t->api_url)
        return base;
    return wf_same_origin(base, "https://github.com") ? "https://api.github.com"
                                                      : wf_arena_printf(a, "%s/api/v3", base);
}

// Returns the length of the owner or repository that the text begins with. Dots alone would be a relative path.
static size_t github_name(const char *text)
{
    size_t n = strspn(text, GITHUB);

    return n > strspn(text, ".") ? n : 0;
}

bool wf_tracker_is_project(const Wf__Tracker *t, const char *text, size_t len)
{
    if (len > WF_TICKET_KEY_MAX - NUMBER_DIGITS_MAX - 1)
        return false;
    if (!wf_tracker_is_github(t))
        return strspn(text, UPPER) > 0 && strspn(text, UPPER DIGITS "_") == len;
    size_t owner = github_name(text);
    return owner > 0 && text[owner] == '/' && len > owner + 1 &&
           github_name(text + owner + 1) == len - owner - 1;
}

static char separator(const Wf__Tracker *t)
{
    return wf_tracker_is_github(t) ? '#' : '-';
}

static bool is_number(const char *text, size_t len)
{
    return len > 0 && len <= NUMBER_DIGITS_MAX && *text != '0' && strspn(text, DIGITS) == len;
}

bool wf_ticket_is_key(const Wf__Tracker *t, const char *key)
{
    const char *end = strrchr(key, separator(t));

    return end && wf_tracker_is_project(t, key, (size_t)(end - key)) &&
           is_number(end + 1, strlen(end + 1));
}

// Returns what follows the prefix, whatever its case, or NULL.
static const char *after(const char *text, const char *prefix)
{
    return strncasecmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

// Returns what precedes a ticket's number in its URL.
static const char *url_prefix(struct wf_arena *a, const Wf__Tracker *t, const char *project)
{
    const char *site = wf_tracker_site(a, t);

    return wf_tracker_is_github(t) ? wf_arena_printf(a, "%s/%s/issues/", site, project)
                                   : wf_arena_printf(a, "%s/browse/%s-", site, project);
}

const char *wf_ticket_key_of(struct wf_arena *a, const Wf__Tracker *t, const char *text)
{
    const char *prefix = wf_arena_printf(a, "%s%c", t->project, separator(t));
    const char *number = after(text, url_prefix(a, t, t->project));
    size_t len = number ? strcspn(number, "/?#") : 0;

    if (!number) {
        number = after(text, prefix);
        number = number ? number : text + (*text == '#');
        len = strlen(number);
    }
    return is_number(number, len) ? wf_arena_printf(a, "%s%.*s", prefix, (int)len, number) : NULL;
}

// Returns the value of a parameter in the URL's query, or NULL.
static const char *parameter(struct wf_arena *a, const char *url, const char *name)
{
    for (const char *at = url + strcspn(url, "?#"); *at && *at != '#';
         at += 1 + strcspn(at + 1, "&#")) {
        const char *value = after(at + 1, name);
        if (value && *value++ == '=')
            return wf_arena_copy(a, value, strcspn(value, "&#"));
    }
    return NULL;
}

// Returns what follows the name that the text begins with and a "|", or NULL.
static const char *after_bar(const char *text)
{
    text += github_name(text);
    return *text == '|' ? text + 1 : after(text, "%7C");
}

// A project's side panel has "issue=OWNER|REPOSITORY|NUMBER".
static const char *selected_in_github(struct wf_arena *a, const char *url)
{
    const char *owner = parameter(a, url, "issue");
    const char *name = owner ? after_bar(owner) : NULL, *number = name ? after_bar(name) : NULL;

    return number ? wf_arena_printf(a, "%.*s/%.*s#%s", (int)github_name(owner), owner,
                                    (int)github_name(name), name, number)
                  : NULL;
}

// Boards, backlogs and searches name the ticket in the query. Lists, queues and portals end their path with it.
static const char *selected_in_jira(struct wf_arena *a, const char *url)
{
    const char *key = parameter(a, url, "selectedIssue");

    if (key || (key = parameter(a, url, "issueKey")))
        return key;
    return strrchr(without_slash(a, wf_arena_copy(a, url, strcspn(url, "?#"))), '/') + 1;
}

const char *wf_ticket_selected_in(struct wf_arena *a, const Wf__Tracker *t, const char *text)
{
    if (!after(text, wf_arena_printf(a, "%s/", wf_tracker_site(a, t))))
        return text;
    const char *key = (wf_tracker_is_github(t) ? selected_in_github : selected_in_jira)(a, text);
    return key && strchr(key, separator(t)) ? key : text; // a bare number is a board's
}

const char *wf_ticket_url(struct wf_arena *a, const Wf__Tracker *t, const char *key)
{
    const char *end = strrchr(key, separator(t));

    return wf_arena_printf(a, "%s%s", url_prefix(a, t, wf_arena_copy(a, key, (size_t)(end - key))),
                           end + 1);
}

const char *wf_tracker_account_of(const Wf__Tracker *t, const char *user)
{
    size_t n = strlen(user);

    for (size_t i = 0; i < t->n_assignees; i++)
        if (strncmp(t->assignees[i], user, n) == 0 && t->assignees[i][n] == '=')
            return t->assignees[i] + n + 1;
    return NULL;
}

const char *wf_ticket_snapshot(struct wf_arena *a, Wf__ActionState state, const char *key,
                               const char *status)
{
    return wf_arena_printf(a, "%d %s %s", (int)state, key, status);
}
