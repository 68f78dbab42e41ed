// SPDX-License-Identifier: Apache-2.0
#include "rpc/field_docs.h"

#include <fnmatch.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

// fields and comments hold shell patterns, separated by "|".
static const struct {
    const char *fields, *comments, *text;
} shorthand[] = {
    {"request_id", "The same on a retry.",
     "A unique ID of your choice. Send the same ID with a retry, and the write is applied once."},
    {"read", "How to read.", "Consistency and time zone. By default, the read is linearizable."},
    {"read", "How it was read.", "Which node answered, and how current its data was."},
    {"dry_run", "Only check.", "Validate the request without changing anything."},
    {"page_size", "1 to 1000; 0: 100.", "Results per page, from 1 to 1000. The default is 100."},
    {"page_token", "next_page_token of the * the first.|next_page_token of the * the first page.",
     "The `nextPageToken` of the previous response. Omit it for the first page."},
    {"next_page_token",
     "Empty: the end.|Empty on the last page.|Empty: the end. A page may be short.",
     "Send this as `pageToken` to get the next page. Absent on the last page."},
    {"update_mask", "Fields to change.", "The fields to change, separated by commas."},
    {"revision", "0: not checked.",
     "If set, the request fails unless this is the current revision."},
    {"revision", "Set by the cluster.",
     "Changes with every update. Send it with an update to detect concurrent changes."},
    {"updated_at", "Set by the cluster.", "When the resource was last changed."},
    {"near_limit", "A limit of which four fifths*", "A warning if a limit is at least 80% used."},
    {"incident_id", "\"INC-42\".", "The incident's ID, such as \"INC-42\"."},
    {"alert_id", "\"ALT-42\".", "The alert's ID, such as \"ALT-42\"."},
    {"name", "Which.", "The resource's name."},
    {"*", "Which.", "The resource's ID."},
    {"*", "As it is.", "The current state."},
    {"*", "As it is now.|As it stands now.", "The state after the request."},
    {"*", "By name.", "Sorted by name."},
    {"*", "Its name, and what changes.", "The resource's name, and the new values."},
    {"*", "Answer.", "The method's response."},
    {"*", "Ask for one.|Ask for many.|Ask to create.|Ask to update.|Ask to delete.",
     "The method's request."},
};

static bool matches(const char *patterns, const char *text)
{
    char pattern[128];
    for (const char *at = patterns; *at; at += *at == '|') {
        size_t n = strcspn(at, "|");
        snprintf(pattern, sizeof pattern, "%.*s", (int)n, at);
        if (fnmatch(pattern, text, 0) == 0)
            return true;
        at += n;
    }
    return false;
}

const char *wf_expand_comment(const char *field, const char *comment)
{
    for (size_t i = 0; i < sizeof shorthand / sizeof *shorthand; i++)
        if (matches(shorthand[i].fields, field) && matches(shorthand[i].comments, comment))
            return shorthand[i].text;
    return comment;
}
