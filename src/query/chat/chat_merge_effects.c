// SPDX-License-Identifier: Apache-2.0
#include "query/chat/chat_merge_effects.h"

#include <string.h>
#include <strings.h>

#include "domain/pager/delivery/chat_command.h"
#include "state/chat/commands/chat_typed.h"

enum { SENTENCES_MAX = 20 };

static void add_sentences(struct wf_arena *a, Wf__ChatCommand *c, const char *const *all, size_t n)
{
    for (size_t i = 0; i < n && c->n_values < SENTENCES_MAX; i++)
        wf_chat_value_add(a, &c->values, &c->n_values, "effect", wf_arena_text(a, all[i]));
}

// Returns the next word as an incident's ID, and skips an "into" before it.
static const char *next_incident(struct wf_arena *a, char **rest)
{
    const char *word = strtok_r(NULL, WF_BLANKS, rest);

    if (word && strcasecmp(word, "into") == 0)
        word = strtok_r(NULL, WF_BLANKS, rest);
    if (!word)
        return "";
    return wf_arena_printf(a, "INC-%s", word + (strncasecmp(word, "INC-", 4) ? 0 : 4));
}

void wf_state_add_merge_effects(struct wf_state_reader *r, struct wf_arena *a, Wf__ChatCommand *c)
{
    Wf__PreviewMergeRequest q = WF__PREVIEW_MERGE_REQUEST__INIT;
    char *rest = NULL;
    const char *verb = strtok_r(wf_arena_text(a, c->text), WF_BLANKS, &rest);
    ProtobufCMessage *response;
    struct wf_err err;

    if (!verb || strcasecmp(verb, "merge") != 0)
        return;
    q.incident_id = next_incident(a, &rest);
    q.into = next_incident(a, &rest);
    if (wf_state_query(r, &q.base, &response, &err) != WF_OK)
        return; // the merge says what is wrong
    const Wf__PreviewMergeResponse *preview = (const void *)response;
    add_sentences(a, c, preview->moves, preview->n_moves);
    add_sentences(a, c, preview->effects, preview->n_effects);
}
