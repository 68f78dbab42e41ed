// SPDX-License-Identifier: Apache-2.0
#include "cli/core/commands/aliases.h"

#include <glib.h>

#include "base/text/words.h"

const char *const *wf_cli_verb_synonyms(const char *noun, const char *verb)
{
    static const char *const none[] = {NULL};
    static const char *const groups[][5] = {
        {"list", "ls"},
        {"show", "get", "view", "describe"},
        {"create", "new", "add"},
        {"update", "set", "edit"},
        {"delete", "rm", "remove"},
    };
    // `cluster remove` removes a node, which `cluster delete` would not say.
    bool only_reads = wf_word_among(noun, "cluster ca") != 0;
    for (size_t i = 0; verb && i < (only_reads ? 2 : G_N_ELEMENTS(groups)); i++)
        if (g_strv_contains(groups[i], verb))
            return groups[i];
    return none;
}

const char *wf_cli_field_name(const struct wf_cli_param *p)
{
    const char *dot = p->field ? strrchr(p->field, '.') : NULL;
    return dot ? dot + 1 : p->field ? p->field : "";
}

static bool is_argument(const struct wf_cli_param *p, const char *name)
{
    return !p->flag && g_ascii_strcasecmp(p->name, name) == 0;
}

// Only a field of the request or of its resource: "schedule.time_zone", not "schedule.layers.time_zone".
static bool sets_field(const struct wf_cli_param *p, const char *name)
{
    return p->field && strchr(p->field, '.') == strrchr(p->field, '.') && !p->off &&
           g_str_equal(wf_cli_field_name(p), name);
}

static bool names_person(const struct wf_cli_param *p, const char *name)
{
    return wf_word_among(name, "user owner") && p->field &&
           wf_word_among(wf_cli_field_name(p), "user owner of actor");
}

const struct wf_cli_param *wf_cli_flag_alias(const struct wf_cli_command *c, const char *name,
                                             size_t len)
{
    static bool (*const rules[])(const struct wf_cli_param *,
                                 const char *) = {is_argument, sets_field, names_person};
    g_autofree char *word = g_strdelimit(g_strndup(name, len), "-", '_');
    for (size_t i = 0; *word && i < G_N_ELEMENTS(rules); i++) {
        const struct wf_cli_param *found = NULL;
        for (const struct wf_cli_param *p = c->params; p->name; p++) {
            if (p->many || p->kind == WF_PARAM_REST || !rules[i](p, word))
                continue;
            if (found)
                return NULL; // ambiguous
            found = p;
        }
        if (found)
            return found;
    }
    return NULL;
}
