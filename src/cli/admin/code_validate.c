// SPDX-License-Identifier: Apache-2.0
#include "cli/admin/code_validate.h"

#include "base/text/words.h"
#include "cli/admin/code.h"
#include "cli/core/output/json_output.h"
#include "cli/core/output/wrap.h"
#include "code/check.h"
#include "code/json_schema.h"
#include "proto/fields.h"

// --- unknown keys ----------------------------------------------------------------------------------

// Compares without case, dashes and underscores.
static bool same_letters(const char *a, const char *b)
{
    for (;; a++, b++) {
        a += strspn(a, "-_");
        b += strspn(b, "-_");
        if (!*a || g_ascii_tolower(*a) != g_ascii_tolower(*b))
            return !*a && !*b;
    }
}

// Returns the part of a request's field path that lies inside a message of that type, or NULL.
static const char *path_within(const ProtobufCMessageDescriptor *request, const char *path,
                               const ProtobufCMessageDescriptor *type)
{
    for (const char *dot; request != type && (dot = strchr(path, '.')); path = dot + 1) {
        g_autofree char *name = g_strndup(path, (size_t)(dot - path));
        request = protobuf_c_message_descriptor_get_field_by_name(request, name)->descriptor;
    }
    return request == type ? path : NULL;
}

static const char *advise_from_command(struct wf_arena *a, const struct wf_cli_command *c,
                                       const ProtobufCMessageDescriptor *type, const char *key)
{
    bool secret = wf_word_among(key, "secret token password credentials") != 0;
    for (const struct wf_cli_param *p = c->params; p->name; p++) {
        const char *path = p->field ? path_within(wf_cli_request_type(c), p->field, type) : NULL;
        if (!path)
            continue;
        if (secret && wf_cli_command_find(c->noun, "secret", NULL))
            return wf_arena_printf(a, "secrets stay out of the files; use `watchfire %s secret`",
                                   c->noun);
        if (same_letters(key, p->name) || same_letters(key, wf_cli_flag_name(p)))
            return wf_arena_printf(a, "write \"%s%s\"", path, p->off ? ": false" : "");
    }
    return NULL;
}

const char *wf_cli_advise_on_key(struct wf_arena *a, const ProtobufCMessageDescriptor *type,
                                 const char *key)
{
    const struct wf_cli_command *c;
    const char *advice = NULL;
    for (unsigned i = 0; i < type->n_fields; i++)
        if (same_letters(key, type->fields[i].name))
            return wf_arena_printf(a, "write \"%s\"", type->fields[i].name);
    for (size_t i = 0; !advice && (c = wf_cli_command_at(i)); i++)
        advice = advise_from_command(a, c, type, key);
    return advice;
}

// --- offline ---------------------------------------------------------------------------------------

static bool has(const struct wf_setup *s, const struct wf_reference *r)
{
    return g_hash_table_contains(wf_setup_kind(s, r->kind)->named, r->name);
}

// Returns the number of resources.
static unsigned check_files(struct wf_setup *s, bool strict, GPtrArray *warnings)
{
    g_autoptr(GArray) references = g_array_new(false, false, sizeof(struct wf_reference));
    bool complete = s->remarks->len == 0; // an entry that could not be read would look missing
    unsigned count = 0;
    for (const struct wf_section *c = s->sections; c < s->sections + s->n; c++)
        for (unsigned i = 0; i < c->items->len; i++, count++)
            wf_check_item(s, c->items->pdata[i], NULL, references);
    for (unsigned i = 0; complete && i < references->len; i++) {
        const struct wf_reference *r = &g_array_index(references, struct wf_reference, i);
        if (wf_setup_kind(s, r->kind)->given && !has(s, r))
            g_ptr_array_add(strict ? s->remarks : warnings,
                            wf_item_problem(r->from, r->line, "the files have no %s \"%.80s\"",
                                            r->kind, r->name));
    }
    return count;
}

static json_t *json_of_lines(const GPtrArray *lines)
{
    json_t *list = json_array();
    for (unsigned i = 0; i < lines->len; i++)
        json_array_append_new(list, wf_cli_json_text(lines->pdata[i]));
    return list;
}

static int validate(struct wf_cli *cli, struct wf_setup *s)
{
    g_autoptr(GPtrArray) warnings = g_ptr_array_new_with_free_func(g_free);
    unsigned count = check_files(s, wf_cli_args_get(&cli->args, "strict") != NULL, warnings);
    for (unsigned i = 0; i < warnings->len; i++)
        wf_cli_put_clean(cli->err, "Warning: ", warnings->pdata[i], cli->width_err);
    bool valid = !wf_cli_print_remarks(cli, s);
    int code = WF_CLI_EXIT_OK;
    if (cli->printer.format != WF_PRINT_HUMAN)
        code = wf_cli_print_json(cli, json_pack("{sb si so so}", "valid", valid, "resources",
                                                (int)count, "errors", json_of_lines(s->remarks),
                                                "warnings", json_of_lines(warnings)));
    else if (valid && !cli->quiet)
        fprintf(cli->out, "The offline checks found no errors in %u resource%s.\n", count,
                count == 1 ? "" : "s");
    return valid ? code : WF_CLI_EXIT_USAGE;
}

int wf_cli_run_validate(struct wf_cli *cli)
{
    struct wf_setup *s = wf_setup_new(cli->schema);
    int code = wf_cli_read_files(cli, s);
    if (code == WF_CLI_EXIT_OK)
        code = validate(cli, s);
    wf_setup_free(s);
    return code;
}

int wf_cli_run_schema(struct wf_cli *cli)
{
    return wf_cli_print_json(cli, wf_setup_json_schema(cli->schema));
}

// --- against a cluster -----------------------------------------------------------------------------

struct plan_check {
    struct wf_cli *cli;
    struct wf_apply_plan *plan;
    GHashTable *actions; // Wf__ConfigAction by "KIND NAME"
};

static Wf__ConfigAction action_on(const struct plan_check *c, const char *kind, const char *name)
{
    g_autofree char *key = g_strconcat(kind, " ", name, NULL);
    return (Wf__ConfigAction)GPOINTER_TO_INT(g_hash_table_lookup(c->actions, key));
}

static int check_reference(const struct plan_check *c, const struct wf_reference *r)
{
    struct wf_setup *files = c->plan->files, *cluster = c->plan->cluster;
    struct wf_section *section = wf_setup_kind(cluster, r->kind);
    int code = section->given ? WF_CLI_EXIT_OK : wf_cli_fetch(c->cli, cluster, section);
    bool deleted = action_on(c, r->kind, r->name) == WF__CONFIG_ACTION__DELETED;
    section->given = true;
    if (deleted || !(has(files, r) || has(cluster, r)))
        g_ptr_array_add(files->remarks,
                        wf_item_problem(r->from, r->line, "%s \"%.80s\" %s", r->kind, r->name,
                                        deleted ? "would be pruned"
                                                : "is neither in the files nor in the cluster"));
    return code;
}

// check_reference() covers the dependents that the plan changes.
static int check_deletion(const struct plan_check *c, const struct wf_item *item)
{
    Wf__ListDependentsRequest request = WF__LIST_DEPENDENTS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    request.kind = item->section->word;
    request.name = item->name;
    int code = wf_cli_call_pages(c->cli, "/watchfire.v1.ConfigService/ListDependents",
                                 &request.base, "dependents", &response);
    const Wf__ListDependentsResponse *all = (const void *)response;
    for (size_t i = 0; all && i < all->n_dependents; i++) {
        const Wf__Dependent *d = all->dependents[i];
        if (action_on(c, d->kind, d->name) == WF__CONFIG_ACTION__UNSPECIFIED)
            g_ptr_array_add(c->plan->files->remarks,
                            wf_item_problem(item, 0, "cannot be pruned while %s %s refers to it",
                                            d->kind, d->name));
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_check_plan(struct wf_cli *cli, struct wf_apply_plan *p)
{
    g_autoptr(GHashTable) actions = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GArray) references = g_array_new(false, false, sizeof(struct wf_reference));
    const struct plan_check c = {cli, p, actions};
    const GPtrArray *items = p->diff.items;
    int code = WF_CLI_EXIT_OK;
    p->checked_locally = true;
    for (unsigned i = 0; i < items->len; i++) {
        const struct wf_item *item = items->pdata[i];
        const ProtobufCMessage *stored = wf_apply_plan_stored(p, i);
        Wf__ConfigAction action = wf_apply_plan_action(p, i);
        if (stored)
            g_hash_table_insert(
                actions, g_strconcat(item->section->word, " ", wf_field_text(stored, "name"), NULL),
                GINT_TO_POINTER(action));
        if (action == WF__CONFIG_ACTION__CREATED || action == WF__CONFIG_ACTION__UPDATED)
            wf_check_item(p->files, item, stored, references);
    }
    bool invalid = p->files->remarks->len > 0;
    for (unsigned i = 0; i < references->len && code == WF_CLI_EXIT_OK; i++)
        code = check_reference(&c, &g_array_index(references, struct wf_reference, i));
    bool missing = !invalid && p->files->remarks->len > 0;
    for (unsigned i = 0; i < items->len && code == WF_CLI_EXIT_OK; i++)
        if (wf_apply_plan_action(p, i) == WF__CONFIG_ACTION__DELETED)
            code = check_deletion(&c, items->pdata[i]);
    if (code != WF_CLI_EXIT_OK || !wf_cli_print_remarks(cli, p->files))
        return code;
    return missing ? WF_CLI_EXIT_NOT_FOUND : WF_CLI_EXIT_REFUSED; // as after the cluster's refusal
}
