// SPDX-License-Identifier: Apache-2.0
// The top-level commands as `watchfire help` presents them: grouped by task, with examples, and with
// the names that other tools use for them. Every noun of the command tables needs a row.
#ifndef WF_CLI_TOPICS_H
#define WF_CLI_TOPICS_H

struct wf_cli_topic {
    const char *noun;
    const char *examples; // the arguments after "watchfire NOUN", one example per line
    const char *synonyms; // further accepted names, separated by spaces; may be NULL
};

struct wf_cli_group {
    const char *title;
    const struct wf_cli_topic *topics; // ends with a NULL noun
};

extern const struct wf_cli_group wf_cli_groups[]; // ends with a NULL title

// Finds a topic by its noun or by a synonym. Returns NULL if there is none.
const struct wf_cli_topic *wf_cli_topic_find(const char *word);

#endif
