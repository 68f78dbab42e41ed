// SPDX-License-Identifier: Apache-2.0
#include "cli/admin/code_validate.h"

#include "base/limits/resources.h"
#include "base/text/words.h"
#include "cli/admin/code.h"
#include "cli/core/output/json_output.h"
#include "cli/core/output/wrap.h"
#include "config/code/check.h"
#include "config/code/count_limits.h"
#include "config/code/json_schema.h"
#include "proto/fields.h"
#include "query/preview/offline_check.h"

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

struct checked_item {
    struct wf_setup *setup;
    const struct wf_item *item;
};

static void add_violation(void *ctx, const char *field, const char *message)
{
    const struct checked_item *c = ctx;
    g_ptr_array_add(c->setup->remarks,
                    wf_item_problem(c->item, wf_item_line(c->item, field, message), "%s", message));
}

// The server's rules come second, because they would repeat a syntax error.
static void check_item(struct wf_state *rules, struct wf_setup *s, const struct wf_item *item,
                       const ProtobufCMessage *stored, GArray *references)
{
    unsigned before = s->remarks->len, first_reference = references->len;
    wf_check_item(s, item, stored, references);
    if (rules && s->remarks->len == before)
        wf_offline_check(rules, item->m, add_violation, &(struct checked_item){s, item});
    // A warning for each name of an oversized list would bury its error.
    if (s->remarks->len > before && references->len - first_reference > WF_TEAM_MEMBERS_MAX)
        g_array_set_size(references, first_reference);
}

static void check_files(struct wf_state *rules, struct wf_setup *s, bool strict,
                        GPtrArray *warnings)
{
    g_autoptr(GArray) references = g_array_new(false, false, sizeof(struct wf_reference));
    bool complete = s->remarks->len == 0; // an entry that could not be read would look missing
    for (const struct wf_section *c = s->sections; c < s->sections + s->n; c++)
        for (unsigned i = 0; i < c->items->len; i++)
            check_item(complete ? rules : NULL, s, c->items->pdata[i], NULL, references);
    for (unsigned i = 0; complete && i < references->len; i++) {
        const struct wf_reference *r = &g_array_index(references, struct wf_reference, i);
        if (wf_setup_kind(s, r->kind)->given && !has(s, r))
            g_ptr_array_add(strict ? s->remarks : warnings,
                            wf_item_problem(r->from, r->line, "the files have no %s \"%.80s\"",
                                            r->kind, r->name));
    }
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
    struct wf_state *rules;
    struct wf_err err;
    if (wf_offline_open(&rules, cli->printer.now, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    unsigned count = 0;
    for (size_t i = 0; i < s->n; i++)
        count += s->sections[i].items->len;
    if (wf_setup_check_counts(s, cli->printer.now))
        check_files(rules, s, wf_cli_args_get(&cli->args, "strict") != NULL, warnings);
    wf_state_close(rules);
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

int wf_cli_validate_plan(struct wf_cli *cli, struct wf_apply_plan *p)
{
    g_autoptr(GArray) references = g_array_new(false, false, sizeof(struct wf_reference));
    struct wf_state *rules;
    struct wf_err err;
    if (wf_offline_open(&rules, cli->printer.now, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    for (unsigned i = 0; i < p->diff.items->len; i++) {
        Wf__ConfigAction action = wf_apply_plan_action(p, i);
        if (action == WF__CONFIG_ACTION__CREATED || action == WF__CONFIG_ACTION__UPDATED)
            check_item(rules, p->files, p->diff.items->pdata[i], wf_apply_plan_stored(p, i),
                       references);
    }
    wf_state_close(rules);
    if (wf_cli_print_remarks(cli, p->files))
        return WF_CLI_EXIT_REFUSED; // as after the server's refusal
    int code = WF_CLI_EXIT_OK;
    for (unsigned i = 0; i < references->len && code == WF_CLI_EXIT_OK; i++) {
        const struct wf_reference *r = &g_array_index(references, struct wf_reference, i);
        struct wf_section *section = wf_setup_kind(p->cluster, r->kind);
        code = section->given ? WF_CLI_EXIT_OK : wf_cli_fetch(cli, p->cluster, section);
        section->given = true;
        if (!has(p->files, r) && !has(p->cluster, r))
            g_ptr_array_add(
                p->files->remarks,
                wf_item_problem(r->from, r->line, "there is no %s \"%.80s\"", r->kind, r->name));
    }
    return code == WF_CLI_EXIT_OK && wf_cli_print_remarks(cli, p->files) ? WF_CLI_EXIT_NOT_FOUND
                                                                         : code;
}
