// SPDX-License-Identifier: Apache-2.0
// watchfire context: names for the clusters and accounts that a person works with.
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include "base/file_write.h"
#include "cli/core/commands/command_params.h"
#include "config/code/contexts.h"
#include "cli/core/output/json_output.h"
#include "cli/core/output/wrap.h"

static const char *const SETTINGS[] = {"endpoint", "ca", "cert", "key", "token", "timeout"};

static char *no_environment(const char *name)
{
    (void)name;
    return NULL;
}

static void warn_if_set(struct wf_cli *cli, const char *variable)
{
    if (g_strcmp0(getenv(variable), "") > 0)
        fprintf(cli->err, "Warning: %s is set, and overrides the current context.\n", variable);
}

static void warn_of_connection_variables(struct wf_cli *cli)
{
    warn_if_set(cli, "WATCHFIRE_ENDPOINTS");
    warn_if_set(cli, "WATCHFIRE_TOKEN");
    warn_if_set(cli, "WATCHFIRE_CERT");
}

// --- reading ---------------------------------------------------------------------------------------

// Returns the context that commands use now, or "" if they are given a file instead.
static const char *active_name(const struct wf_cli *cli, const struct wf_contexts *c)
{
    const char *flag = wf_cli_args_get(&cli->args, "context");
    const char *name = getenv("WATCHFIRE_CONTEXT"), *file = getenv("WATCHFIRE_CONFIG");
    if (flag)
        return flag;
    if (wf_cli_args_get(&cli->args, "config") || (file && *file))
        return "";
    return name && *name ? name : c->current ? c->current : WF_DEFAULT_CONTEXT;
}

static json_t *describe(const char *name, bool active)
{
    static const struct wf_cli_param flag = {.name = "context"};
    const struct wf_cli_args args = {.values = &(struct wf_cli_value){&flag, (char *)name}, .n = 1};
    struct wf_client_config config;
    struct wf_err err;
    int rc = wf_cli_config_load(&config, &args, getenv, &err);
    json_t *endpoints = json_array();
    json_t *row = json_pack("{so sb so}", "name", wf_cli_json_text(name), "current", active,
                            "endpoints", endpoints);
    for (unsigned i = 0; i < config.n_endpoints; i++)
        json_array_append_new(endpoints, wf_cli_json_text(config.endpoints[i]));
    if (config.path)
        json_object_set_new(row, "config", wf_cli_json_text(config.path));
    if (rc != WF_OK)
        json_object_set_new(row, "error", wf_cli_json_text(err.msg));
    wf_client_config_free(&config);
    return row;
}

static const char *text_or(const json_t *value, const char *otherwise)
{
    return value ? json_string_value(value) : otherwise;
}

static void print_rows(struct wf_cli *cli, const json_t *rows)
{
    int names = (int)strlen("NAME"), servers = (int)strlen("SERVER");
    const json_t *row;
    for (size_t i = 0; (row = json_array_get(rows, i)); i++) {
        names = MAX(names, (int)json_string_length(json_object_get(row, "name")));
        servers = MAX(
            servers, (int)json_string_length(json_array_get(json_object_get(row, "endpoints"), 0)));
    }
    if (!cli->quiet)
        fprintf(cli->out, "CURRENT  %-*s  %-*s  FILE\n", names, "NAME", servers, "SERVER");
    for (size_t i = 0; (row = json_array_get(rows, i)); i++) {
        const char *name = text_or(json_object_get(row, "name"), "");
        if (cli->quiet) {
            fprintf(cli->out, "%s\n", name);
            continue;
        }
        fprintf(cli->out, "%-7s  %-*s  %-*s  ",
                json_is_true(json_object_get(row, "current")) ? "*" : "", names, name, servers,
                text_or(json_array_get(json_object_get(row, "endpoints"), 0), "-"));
        wf_cli_put_clean(
            cli->out, "",
            text_or(json_object_get(row, "error"), text_or(json_object_get(row, "config"), "-")),
            0);
    }
}

static int run_list(struct wf_cli *cli)
{
    WF_SCOPED_CONTEXTS(c);
    struct wf_err err;
    if (wf_contexts_load(&c, getenv, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    warn_of_connection_variables(cli);
    const char *active = active_name(cli, &c);
    if (*active && !g_str_equal(active, WF_DEFAULT_CONTEXT) && !wf_contexts_find(&c, active, NULL))
        wf_cli_aside(cli,
                     "the current context \"%.80s\" does not exist: run `watchfire context use`",
                     active);
    json_auto_t *rows = json_array();
    for (unsigned i = 0; i <= c.n; i++) {
        const char *name = i == 0 ? WF_DEFAULT_CONTEXT : c.list[i - 1].name;
        json_array_append_new(rows, describe(name, g_str_equal(name, active)));
    }
    if (cli->printer.format != WF_PRINT_HUMAN && !cli->quiet)
        return wf_cli_print_json(cli, json_pack("{sO}", "contexts", rows));
    print_rows(cli, rows);
    return WF_CLI_EXIT_OK;
}

static int run_show(struct wf_cli *cli)
{
    WF_SCOPED_CONTEXTS(c);
    struct wf_err err;
    if (wf_contexts_load(&c, getenv, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    warn_of_connection_variables(cli);
    const char *name = active_name(cli, &c);
    if (!*name) {
        wf_cli_say(
            cli, "watchfire: ", "no context is in use: --config or WATCHFIRE_CONFIG names a file");
        return WF_CLI_EXIT_NOT_FOUND;
    }
    if (!g_str_equal(name, WF_DEFAULT_CONTEXT) && !wf_contexts_find(&c, name, &err))
        return wf_cli_report_local(cli, &err);
    if (cli->printer.format != WF_PRINT_HUMAN && !cli->quiet)
        return wf_cli_print_json(cli, describe(name, true));
    fprintf(cli->out, "%s\n", name);
    return WF_CLI_EXIT_OK;
}

// --- changing --------------------------------------------------------------------------------------

// Returns a connection flag's value as a configuration file needs it, with absolute paths.
static json_t *setting_value(const char *flag, const char *text)
{
    bool token_file = g_str_equal(flag, "token") && *text == '@';
    if (!token_file && (g_str_equal(flag, "token") || g_str_equal(flag, "timeout")))
        return wf_cli_json_text(text);
    g_autofree char *path = g_canonicalize_filename(text + token_file, NULL);
    g_autofree char *value = g_strconcat(token_file ? "@" : "", path, NULL);
    return wf_cli_json_text(value);
}

static GString *settings_yaml(const struct wf_cli_args *args)
{
    GString *yaml = g_string_new("");
    struct wf_client_config given = {0};
    json_auto_t *endpoints = json_array();
    const char *text;
    for (size_t i = 0; (text = wf_cli_args_at(args, "endpoint", i)); i++)
        (void)wf_client_config_endpoints(&given, text);
    for (unsigned i = 0; i < given.n_endpoints; i++)
        json_array_append_new(endpoints, wf_cli_json_text(given.endpoints[i]));
    wf_client_config_free(&given);
    for (size_t i = 0; i < G_N_ELEMENTS(SETTINGS); i++) {
        if (!(text = wf_cli_args_get(args, SETTINGS[i])))
            continue;
        bool list = g_str_equal(SETTINGS[i], "endpoint");
        json_auto_t *value = list ? json_incref(endpoints) : setting_value(SETTINGS[i], text);
        g_autofree char *quoted = json_dumps(value, JSON_ENCODE_ANY);
        g_string_append_printf(yaml, "%s: %s\n", list ? "endpoints" : SETTINGS[i], quoted);
    }
    return yaml;
}

// Never replaces a file, which may belong to a renamed context.
static int create_file(const struct wf_contexts *c, struct wf_context *context, const GString *yaml,
                       struct wf_err *err)
{
    int rc = WF_ALREADY_EXISTS;
    for (unsigned i = 1; rc == WF_ALREADY_EXISTS; i++) {
        g_free(context->config);
        context->config = i == 1 ? g_strdup_printf("config-%s.yaml", context->name)
                                 : g_strdup_printf("config-%s-%u.yaml", context->name, i);
        g_autofree char *path = wf_contexts_file(c, context);
        rc = wf_file_write(path, yaml->str, yaml->len, 0600, false, err);
    }
    return rc;
}

static int add_context(struct wf_cli *cli, struct wf_contexts *c, struct wf_err *err)
{
    const char *name = wf_cli_args_get(&cli->args, "NAME"),
               *file = wf_cli_args_get(&cli->args, "FILE");
    g_autoptr(GString) yaml = settings_yaml(&cli->args);
    int rc = wf_contexts_check_name(c, name, err);
    if (rc != WF_OK)
        return rc;
    file = file ? file : wf_cli_args_get(&cli->args, "config");
    if (file && yaml->len > 0)
        return wf_fail(err, WF_INVALID_ARGUMENT, "give a file or connection flags, not both");
    c->list = g_renew(struct wf_context, c->list, c->n + 1);
    struct wf_context *context = &c->list[c->n++];
    *context =
        (struct wf_context){g_strdup(name), file ? g_canonicalize_filename(file, NULL) : NULL};
    if (!file && (rc = create_file(c, context, yaml, err)) != WF_OK)
        return rc;
    g_autofree char *path = wf_contexts_file(c, context);
    rc = wf_client_config_find(&cli->config, path, no_environment, err);
    if (rc != WF_OK && !file)
        unlink(path);
    return rc;
}

static void set_text(char **member, const char *text)
{
    g_free(*member);
    *member = g_strdup(text);
}

static int use_context(struct wf_cli *cli, struct wf_contexts *c, struct wf_err *err)
{
    const char *name = wf_cli_args_get(&cli->args, "CONTEXT");
    if (!g_str_equal(name, WF_DEFAULT_CONTEXT) && !wf_contexts_find(c, name, err))
        return WF_INVALID_ARGUMENT;
    set_text(&c->current, name);
    warn_if_set(cli, "WATCHFIRE_CONTEXT");
    warn_if_set(cli, "WATCHFIRE_CONFIG");
    warn_of_connection_variables(cli);
    return WF_OK;
}

static struct wf_context *find_editable(struct wf_cli *cli, struct wf_contexts *c,
                                        struct wf_err *err)
{
    const char *name = wf_cli_args_get(&cli->args, "CONTEXT");
    if (!g_str_equal(name, WF_DEFAULT_CONTEXT))
        return wf_contexts_find(c, name, err);
    wf_fail(
        err, WF_INVALID_ARGUMENT,
        "the default context is built in: to give its file a name, use `watchfire context add`");
    return NULL;
}

static int rename_context(struct wf_cli *cli, struct wf_contexts *c, struct wf_err *err)
{
    const char *name = wf_cli_args_get(&cli->args, "NAME");
    struct wf_context *context = find_editable(cli, c, err);
    if (!context || wf_contexts_check_name(c, name, err) != WF_OK)
        return WF_INVALID_ARGUMENT;
    if (g_strcmp0(c->current, context->name) == 0)
        set_text(&c->current, name);
    set_text(&context->name, name);
    return WF_OK;
}

static int delete_context(struct wf_cli *cli, struct wf_contexts *c, struct wf_err *err)
{
    struct wf_context *context = find_editable(cli, c, err);
    if (!context)
        return WF_INVALID_ARGUMENT;
    if (g_strcmp0(c->current, context->name) == 0)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "%s is the current context: first switch with `watchfire context use`",
                       context->name);
    g_autofree char *path = wf_contexts_file(c, context);
    wf_cli_aside(cli, "%s and its credentials are not deleted", path);
    g_free(context->name);
    g_free(context->config);
    c->n--;
    memmove(context, context + 1, (size_t)(c->list + c->n - context) * sizeof *context);
    return WF_OK;
}

// Locks the directory, so that concurrent commands lose no change. The caller closes *fd.
static int lock_directory(int *fd, struct wf_err *err)
{
    WF_SCOPED_CONTEXTS(c);
    int rc = wf_contexts_load(&c, getenv, err);
    if (!c.dir)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "contexts need a directory: set HOME or XDG_CONFIG_HOME");
    if (rc != WF_OK || (rc = wf_file_mkdirs(c.dir, 0700, err)) != WF_OK)
        return rc;
    if ((*fd = open(c.dir, O_RDONLY | O_CLOEXEC)) < 0)
        return wf_fail_errno(err, errno, "cannot open %s", c.dir);
    (void)flock(*fd, LOCK_EX); // NFS may refuse; the file is still replaced atomically
    return WF_OK;
}

static int edit(struct wf_cli *cli,
                int (*change)(struct wf_cli *, struct wf_contexts *, struct wf_err *))
{
    struct wf_contexts c = {0};
    struct wf_err err;
    int lock = -1;
    bool saved = lock_directory(&lock, &err) == WF_OK &&
                 wf_contexts_load(&c, getenv, &err) == WF_OK && change(cli, &c, &err) == WF_OK &&
                 wf_contexts_save(&c, &err) == WF_OK;
    wf_contexts_clear(&c);
    if (lock >= 0)
        close(lock);
    if (!saved)
        return wf_cli_report_local(cli, &err);
    if (cli->quiet)
        return WF_CLI_EXIT_OK;
    if (cli->printer.format != WF_PRINT_HUMAN)
        return run_list(cli);
    wf_cli_line(cli, cli->args.command->done, NULL);
    return WF_CLI_EXIT_OK;
}

static int run_add(struct wf_cli *cli)
{
    int code = edit(cli, add_context);
    if (code == WF_CLI_EXIT_OK)
        wf_cli_hint(cli,
                    cli->config.n_endpoints > 0 ? "watchfire context use {NAME}"
                                                : "watchfire login URL --context {NAME}",
                    NULL);
    return code;
}

static int run_use(struct wf_cli *cli)
{
    return edit(cli, use_context);
}

static int run_rename(struct wf_cli *cli)
{
    return edit(cli, rename_context);
}

static int run_delete(struct wf_cli *cli)
{
    return edit(cli, delete_context);
}

#define CONTEXT_ARG ARG("CONTEXT", NULL, STRING, "its name")

static const struct wf_cli_command commands[] = {
    {.noun = "context",
     .verb = "list",
     .summary = "List contexts",
     .params = PARAMS({0}),
     .run = run_list},
    {.noun = "context",
     .verb = "show",
     .alias = "current",
     .summary = "Print the name of the context in use",
     .params = PARAMS({0}),
     .run = run_show},
    {.noun = "context",
     .verb = "add",
     .summary = "Add a context from a file, from connection flags, or for a login",
     .params =
         PARAMS(ARG("NAME", NULL, STRING, "its name: \"prod\""),
                OPT_ARG("FILE", NULL, STRING, "an existing config.yaml, which stays where it is")),
     .done = "Added the context {NAME}",
     .run = run_add},
    {.noun = "context",
     .verb = "use",
     .alias = "switch",
     .summary = "Set the current context",
     .params = PARAMS(CONTEXT_ARG),
     .done = "The current context is {CONTEXT}",
     .run = run_use},
    {.noun = "context",
     .verb = "rename",
     .summary = "Rename a context",
     .params = PARAMS(CONTEXT_ARG, ARG("NAME", NULL, STRING, "its new name")),
     .done = "{CONTEXT} is now {NAME}",
     .run = run_rename},
    {.noun = "context",
     .verb = "delete",
     .summary = "Delete a context, but not its file",
     .params = PARAMS(CONTEXT_ARG),
     .done = "Deleted the context {CONTEXT}",
     .run = run_delete},
    {0},
};

const struct wf_cli_part wf_cli_context = {
    .nouns = NOUNS({"context", "ctx", "Switch between clusters and accounts"}),
    .commands = commands,
    .tables = (const struct wf_cli_table[]){{0}}};
