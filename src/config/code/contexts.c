// SPDX-License-Identifier: Apache-2.0
#include "config/code/contexts.h"

#include <cyaml/cyaml.h>
#include <limits.h>
#include <unistd.h>

#include "base/file.h"
#include "base/file_write.h"
#include "base/text/name.h"
#include "base/text/yaml_error.h"

#define FILE_NAME "contexts.yaml"
enum { FILE_BYTES_MAX = 1024 * 1024 };

static const cyaml_schema_field_t context_fields[] = {
    CYAML_FIELD_STRING_PTR("name", CYAML_FLAG_POINTER, struct wf_context, name, 1, PATH_MAX),
    CYAML_FIELD_STRING_PTR("config", CYAML_FLAG_POINTER, struct wf_context, config, 1, PATH_MAX),
    CYAML_FIELD_END};
static const cyaml_schema_value_t context_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct wf_context, context_fields)};
static const cyaml_schema_field_t file_fields[] = {
    CYAML_FIELD_STRING_PTR("current", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL, struct wf_contexts,
                           current, 1, PATH_MAX),
    CYAML_FIELD_SEQUENCE_COUNT("contexts", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL,
                               struct wf_contexts, list, n, &context_schema, 0, CYAML_UNLIMITED),
    CYAML_FIELD_END};
static const cyaml_schema_value_t file_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct wf_contexts, file_fields)};

void wf_contexts_clear(struct wf_contexts *c)
{
    for (unsigned i = 0; i < c->n; i++) {
        g_free(c->list[i].name);
        g_free(c->list[i].config);
    }
    g_free(c->list);
    g_free(c->current);
    g_free(c->dir);
    *c = (struct wf_contexts){0};
}

struct wf_context *wf_contexts_find(const struct wf_contexts *c, const char *name,
                                    struct wf_err *err)
{
    for (unsigned i = 0; i < c->n; i++)
        if (g_str_equal(c->list[i].name, name))
            return &c->list[i];
    wf_fail(err, WF_INVALID_ARGUMENT,
            "there is no context \"%.80s\": see `watchfire context list`, "
            "or create it with `watchfire context add`",
            name);
    return NULL;
}

int wf_contexts_check_name(const struct wf_contexts *c, const char *name, struct wf_err *err)
{
    if (!wf_name_ok(name))
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "\"%.80s\" is not a context name: use " WF_NAME_RULE, name);
    if (g_str_equal(name, WF_DEFAULT_CONTEXT) || wf_contexts_find(c, name, NULL))
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "the context \"%s\" already exists: choose another name", name);
    return WF_OK;
}

__attribute__((format(printf, 3, 0))) static void log_error(cyaml_log_t level, void *ctx,
                                                            const char *fmt, va_list args)
{
    (void)level;
    wf_yaml_error_add(ctx, fmt, args);
}

int wf_contexts_parse(struct wf_contexts *c, struct wf_bytes yaml, struct wf_err *err)
{
    struct wf_yaml_error problem = {0};
    const cyaml_config_t settings = {.log_fn = log_error,
                                     .log_ctx = &problem,
                                     .log_level = CYAML_LOG_ERROR,
                                     .mem_fn = cyaml_mem,
                                     .flags = CYAML_CFG_NO_ALIAS};
    g_autofree struct wf_contexts *loaded = NULL;
    char hint[WF_YAML_HINT_SIZE];
    if (yaml.len == 0)
        return WF_OK;
    cyaml_err_t result = cyaml_load_data(yaml.data, yaml.len, &settings, &file_schema,
                                         (cyaml_data_t **)&loaded, NULL);
    if (result != CYAML_OK)
        return wf_fail(err, WF_INVALID_ARGUMENT, "%s%s%s",
                       *problem.what ? problem.what : cyaml_strerror(result), problem.where,
                       wf_yaml_hint(yaml.data, yaml.len, hint));
    if (loaded)
        *c = (struct wf_contexts){loaded->current, loaded->list, loaded->n, c->dir};
    int rc = WF_OK;
    for (unsigned i = 0; i < c->n && rc == WF_OK; i++)
        rc = wf_contexts_check_name(&(struct wf_contexts){.list = c->list, .n = i}, c->list[i].name,
                                    err);
    return rc;
}

static const char *nonempty(const char *text)
{
    return text && *text ? text : NULL;
}

int wf_contexts_load(struct wf_contexts *c, char *(*getenv_fn)(const char *), struct wf_err *err)
{
    const char *xdg = nonempty(getenv_fn("XDG_CONFIG_HOME")), *home = nonempty(getenv_fn("HOME"));
    if (!xdg && !home)
        return WF_OK;
    g_autofree char *dir =
        g_build_filename(xdg ? xdg : home, xdg ? "" : ".config", "watchfire", NULL);
    g_autofree char *path = g_build_filename(dir, FILE_NAME, NULL);
    WF_SCOPED_BUF(text, FILE_BYTES_MAX);
    c->dir = g_canonicalize_filename(dir, NULL);
    int rc = access(path, F_OK) == 0 ? wf_file_load(path, &text, err) : WF_OK;
    if (rc != WF_OK)
        return rc;
    rc = wf_contexts_parse(c, (struct wf_bytes){text.data, text.len}, err);
    return rc == WF_OK ? rc : wf_wrap(err, rc, "%s", path);
}

int wf_contexts_save(const struct wf_contexts *c, struct wf_err *err)
{
    const cyaml_config_t settings = {.mem_fn = cyaml_mem, .flags = CYAML_CFG_STYLE_BLOCK};
    g_autofree char *path = g_build_filename(c->dir, FILE_NAME, NULL);
    g_autofree char *text = NULL;
    size_t len = 0;
    cyaml_err_t result = cyaml_save_data(&text, &len, &settings, &file_schema, c, 0);
    if (result != CYAML_OK)
        return wf_fail(err, WF_INVALID_ARGUMENT, "cannot write %s: %s", path,
                       cyaml_strerror(result));
    return wf_file_write(path, text, len, 0600, true, err);
}

char *wf_contexts_file(const struct wf_contexts *c, const struct wf_context *context)
{
    return g_str_has_prefix(context->config, "~/")
               ? g_build_filename(g_get_home_dir(), context->config + 2, NULL)
               : g_canonicalize_filename(context->config, c->dir);
}

int wf_contexts_choose(const char *file, const char *name, bool use_current,
                       char *(*getenv_fn)(const char *), char **path, struct wf_err *err)
{
    bool flags = file || name;
    if (!flags) {
        file = nonempty(getenv_fn("WATCHFIRE_CONFIG"));
        name = nonempty(getenv_fn("WATCHFIRE_CONTEXT"));
    }
    *path = g_strdup(file);
    if (file && name)
        return wf_fail(err, WF_INVALID_ARGUMENT, "%s, not both",
                       flags ? "give --config or --context"
                             : "set WATCHFIRE_CONFIG or WATCHFIRE_CONTEXT");
    if (file || (name ? g_str_equal(name, WF_DEFAULT_CONTEXT) : !use_current))
        return WF_OK;
    WF_SCOPED_CONTEXTS(c);
    int rc = wf_contexts_load(&c, getenv_fn, err);
    name = name ? name : c.current;
    if (rc != WF_OK || !name || g_str_equal(name, WF_DEFAULT_CONTEXT))
        return rc;
    const struct wf_context *context = wf_contexts_find(&c, name, err);
    if (!context)
        return WF_INVALID_ARGUMENT;
    *path = wf_contexts_file(&c, context);
    return WF_OK;
}
