// SPDX-License-Identifier: Apache-2.0
#include "cli/core/commands/command.h"

#include <string.h>

#include "base/assert.h"
#include "cli/core/commands/aliases.h"
#include "cli/core/commands/command_params.h"
#include "cli/core/commands/topics.h"
#include "proto/previewable.h"

const struct wf_cli_param wf_cli_global_flags[] = {
    FLAG("json", 'j', NULL, BOOL, "print the result as JSON"),
    FLAG("yaml", 0, NULL, BOOL, "print the result as YAML"),
    FLAG("quiet", 'q', NULL, BOOL, "print only the id"),
    FLAG("yes", 'y', NULL, BOOL, "do not ask for confirmation"),
    FLAG("endpoint", 'e', NULL, LIST, "host:port of a server; may be repeated"),
    FLAG("token", 0, NULL, STRING, "bearer token; @FILE reads it from a file"),
    FLAG("ca", 0, NULL, STRING, "the cluster's CA certificate"),
    FLAG("cert", 0, NULL, STRING, "your certificate"),
    FLAG("key", 0, NULL, STRING, "its key"),
    FLAG("timeout", 0, NULL, SECONDS, "total timeout, including retries (30s)"),
    FLAG("config", 0, NULL, STRING, "configuration file (~/.config/watchfire/config.yaml)"),
    FLAG("context", 0, NULL, STRING,
         "a context from `watchfire context list` (the current context)"),
    FLAG("request-id", 0, NULL, STRING, "idempotency key: a retry with the same id applies once"),
    FLAG("help", 'h', NULL, BOOL, "show help for the command"),
    {0},
};

const struct wf_cli_command *wf_cli_command_at(size_t i)
{
    for (int p = 0; wf_cli_parts[p]; p++)
        for (const struct wf_cli_command *c = wf_cli_parts[p]->commands; c->noun; c++)
            if (i-- == 0)
                return c;
    return NULL;
}

const struct wf_column *wf_columns_of(const ProtobufCMessageDescriptor *type)
{
    for (int p = 0; wf_cli_parts[p]; p++)
        for (const struct wf_cli_table *t = wf_cli_parts[p]->tables; t->type; t++)
            if (t->type == type)
                return t->columns;
    return NULL;
}

static const struct wf_cli_noun *find_noun(const char *name)
{
    for (int p = 0; wf_cli_parts[p]; p++)
        for (const struct wf_cli_noun *n = wf_cli_parts[p]->nouns; n->name; n++)
            if (strcmp(n->name, name) == 0 || (n->alias && strcmp(n->alias, name) == 0))
                return n;
    return NULL;
}

const char *wf_cli_noun_summary(const char *noun)
{
    const struct wf_cli_noun *n = find_noun(noun);
    return n ? n->summary : NULL;
}

const char *wf_cli_noun_alias(const char *noun)
{
    const struct wf_cli_noun *n = find_noun(noun);
    return n ? n->alias : NULL;
}

static bool has_word(const char *words, const char *word)
{
    size_t n = strlen(word);
    for (const char *p = words; p && *p;) {
        size_t len = strcspn(p, " ");
        if (len == n && memcmp(p, word, n) == 0)
            return true;
        p += len + strspn(p + len, " ");
    }
    return false;
}

static bool verb_is(const struct wf_cli_command *c, const char *verb)
{
    if (!c->verb || !verb)
        return !c->verb && !verb;
    return strcmp(c->verb, verb) == 0 || has_word(c->alias, verb);
}

const char *wf_cli_flag_name(const struct wf_cli_param *p)
{
    static const char *const preferred[][2] = {
        {"zone", "timezone"}, {"display", "display-name"}, {"rank", "priority"}};
    if (strcmp(p->name, "since") == 0 && p->field && strstr(p->field, "first_handover"))
        return "start";
    for (size_t i = 0; i < sizeof preferred / sizeof *preferred; i++)
        if (strcmp(p->name, preferred[i][0]) == 0)
            return preferred[i][1];
    return p->name;
}

static const struct wf_cli_command *find_listed(const char *noun, const char *verb)
{
    const struct wf_cli_command *c;
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++)
        if (strcmp(c->noun, noun) == 0 && verb_is(c, verb))
            return c;
    return NULL;
}

// Each noun that has a list also works in the plural.
static const char *singular_of(const char *word)
{
    const struct wf_cli_command *c;
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++) {
        size_t n = strlen(c->noun);
        if (strncmp(word, c->noun, n) == 0 && has_word("s es", word + n) && verb_is(c, "list"))
            return c->noun;
    }
    return NULL;
}

const char *wf_cli_noun_of(const char *word)
{
    const struct wf_cli_noun *n = find_noun(word);
    const struct wf_cli_command *c;
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++)
        if (strcmp(c->noun, n ? n->name : word) == 0)
            return c->noun;
    const struct wf_cli_topic *topic = wf_cli_topic_find(word);
    return topic ? topic->noun : singular_of(word);
}

const struct wf_cli_command *wf_cli_command_find(const char *noun, const char *verb,
                                                 bool *noun_known)
{
    const char *name = wf_cli_noun_of(noun);
    if (noun_known)
        *noun_known = name != NULL;
    if (!name)
        return NULL;
    const struct wf_cli_command *c = find_listed(name, verb);
    for (const char *const *other = wf_cli_verb_synonyms(name, verb); !c && *other; other++)
        c = find_listed(name, *other);
    return c;
}

static const ProtobufCMethodDescriptor *method_of(const struct wf_cli_command *command)
{
    WF_ASSERT(command->service && command->method);
    const ProtobufCMethodDescriptor *m =
        protobuf_c_service_descriptor_get_method_by_name(command->service, command->method);
    WF_ASSERT(m);
    return m;
}

const ProtobufCMessageDescriptor *wf_cli_request_type(const struct wf_cli_command *command)
{
    return method_of(command)->input;
}

const ProtobufCMessageDescriptor *wf_cli_response_type(const struct wf_cli_command *command)
{
    return method_of(command)->output;
}

bool wf_cli_changes_configuration(const struct wf_cli_command *command)
{
    return command->service && command->method &&
           wf_previewable_request(wf_cli_request_type(command));
}

const struct wf_cli_param *wf_cli_implied_flags(const struct wf_cli_command *command)
{
    static const struct wf_cli_param flags[] = {
        FLAG("dry-run", 0, NULL, BOOL, "only check the change and list its consequences"), {0}};
    bool implied = wf_cli_changes_configuration(command);
    for (const struct wf_cli_param *p = command->params; implied && p->name; p++)
        implied = strcmp(p->name, flags->name) != 0;
    return implied ? flags : flags + 1;
}
