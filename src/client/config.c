// SPDX-License-Identifier: Apache-2.0
#include "client/config.h"

#include <cyaml/cyaml.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/address.h"
#include "base/buf.h"
#include "base/file.h"
#include "base/text/bom.h"
#include "base/text/yaml_error.h"

enum { TEXT_MAX = 4096, ENDPOINTS_MAX = 64 };

// --- the file ------------------------------------------------------------------------------------

static const cyaml_schema_value_t text_value = {
    CYAML_VALUE_STRING(CYAML_FLAG_POINTER, char *, 1, TEXT_MAX)};

#define TEXT(key, member)                                                                          \
    CYAML_FIELD_STRING_PTR(key, CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL, struct wf_client_config, \
                           member, 1, TEXT_MAX)

static const cyaml_schema_field_t file_fields[] = {
    CYAML_FIELD_SEQUENCE_COUNT("endpoints", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL,
                               struct wf_client_config, endpoints, n_endpoints, &text_value, 1,
                               ENDPOINTS_MAX),
    TEXT("ca", ca),
    TEXT("cert", cert),
    TEXT("key", key),
    TEXT("token", token),
    TEXT("timeout", timeout),
    CYAML_FIELD_END};

static const cyaml_schema_value_t file_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct wf_client_config, file_fields)};

static void first_complaint(cyaml_log_t level, void *ctx, const char *fmt, va_list args)
{
    if (level >= CYAML_LOG_ERROR)
        wf_yaml_error_add(ctx, fmt, args);
}

// Sets *to, unless a source of higher rank has. A relative path starts at the folder of file, if
// file is not NULL; an "@" stays in front of it. False if memory runs out.
static bool set(char **to, const char *value, const char *file)
{
    if (*to || !value || !value[0])
        return true;
    int at = value[0] == '@';
    const char *slash = file ? strrchr(file, '/') : NULL;
    if (!file || value[at] == '/')
        *to = strdup(value);
    else if (asprintf(to, "%.*s%.*s/%s", at, "@", slash ? (int)(slash - file) : 1,
                      slash ? file : ".", value + at) < 0)
        *to = NULL;
    return *to != NULL;
}

bool wf_client_config_fill(struct wf_client_config *c, const struct wf_client_source *from)
{
    bool has_pair = c->cert || c->key; // a certificate and its key come from one source
    return set(&c->ca, from->ca, from->file) &&
           (has_pair ||
            (set(&c->cert, from->cert, from->file) && set(&c->key, from->key, from->file))) &&
           set(&c->token, from->token, from->token && from->token[0] == '@' ? from->file : NULL) &&
           set(&c->timeout, from->timeout, NULL);
}

// Fills c from the content f of the file at path, and frees f.
static bool take_file(struct wf_client_config *c, struct wf_client_config *f, const char *path)
{
    const struct wf_client_source from = {f->ca, f->cert, f->key, f->token, f->timeout, path};
    bool ok = wf_client_config_fill(c, &from);
    if (c->n_endpoints == 0) {
        c->endpoints = f->endpoints;
        c->n_endpoints = f->n_endpoints;
        f->endpoints = NULL;
        f->n_endpoints = 0;
    }
    wf_client_config_free(f);
    free(f);
    return ok;
}

static int read_file(struct wf_client_config *c, const char *path, struct wf_err *err)
{
    WF_SCOPED_BUF(text, 64 * 1024);
    int rc = wf_file_load(path, &text, err);
    struct wf_client_config *f = NULL;
    char hint[WF_YAML_HINT_SIZE];
    struct wf_yaml_error complaint = {0};
    const cyaml_config_t settings = {.log_fn = first_complaint,
                                     .log_ctx = &complaint,
                                     .log_level = CYAML_LOG_ERROR,
                                     .mem_fn = cyaml_mem};
    if (rc == WF_OK && text.len > 0) {
        cyaml_err_t bad = cyaml_load_data(text.data, text.len, &settings, &file_schema,
                                          (cyaml_data_t **)&f, NULL);
        if (bad != CYAML_OK)
            rc = wf_fail(err, WF_INVALID_ARGUMENT, "%s: %s%s%s", path,
                         *complaint.what ? complaint.what : cyaml_strerror(bad), complaint.where,
                         wf_yaml_hint(text.data, text.len, hint));
    }
    if (rc == WF_OK && f && !take_file(c, f, path))
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    if (rc == WF_OK && !(c->path = strdup(path)))
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    return rc;
}

// Returns the path of the default configuration file, or NULL if there is no home directory.
static char *default_path(char *(*getenv_fn)(const char *))
{
    const char *xdg = getenv_fn("XDG_CONFIG_HOME"), *home = getenv_fn("HOME");
    char *path = NULL;
    int n = xdg && xdg[0] ? asprintf(&path, "%s/watchfire/config.yaml", xdg)
            : home        ? asprintf(&path, "%s/.config/watchfire/config.yaml", home)
                          : -1;
    return n < 0 ? NULL : path;
}

char *wf_client_server_dir(char *(*getenv_fn)(const char *))
{
    const char *dir = getenv_fn("WATCHFIRED_DIR");
    const char *xdg = getenv_fn("XDG_DATA_HOME"), *home = getenv_fn("HOME");
    char *path = NULL;
    int n = dir && *dir     ? asprintf(&path, "%s", dir)
            : xdg && *xdg   ? asprintf(&path, "%s/watchfire", xdg)
            : home && *home ? asprintf(&path, "%s/.local/share/watchfire", home)
                            : asprintf(&path, WF_SYSTEM_SERVER_DIR);
    return n < 0 ? NULL : path;
}

// Falls back on the admin of a local server. A caller who names endpoints or credentials never gets
// the admin's certificate by accident.
static int load_local_admin(struct wf_client_config *c, char *(*getenv_fn)(const char *),
                            struct wf_err *err)
{
    char path[TEXT_MAX];
    char *dir = c->n_endpoints == 0 ? wf_client_server_dir(getenv_fn) : NULL;
    if (!dir)
        return WF_OK;
    snprintf(path, sizeof path, "%s/admin/config.yaml", dir);
    free(dir);
    const char *chosen = getenv_fn("WATCHFIRED_DIR");
    if (!(chosen && *chosen) && access(path, F_OK) != 0)
        snprintf(path, sizeof path, WF_SYSTEM_SERVER_DIR "/admin/config.yaml");
    bool token_only = c->token && !c->cert && !c->key;
    int rc = access(path, R_OK) == 0 ? read_file(c, path, err) : WF_OK;
    if (token_only) {
        free(c->cert);
        free(c->key);
        c->cert = c->key = NULL;
    }
    return rc;
}

static int load_file(struct wf_client_config *c, const char *named,
                     char *(*getenv_fn)(const char *), struct wf_err *err)
{
    if (!named)
        named = getenv_fn("WATCHFIRE_CONFIG");
    if (named && named[0])
        return read_file(c, named, err);
    char *path = default_path(getenv_fn);
    int rc = path && access(path, F_OK) == 0 ? read_file(c, path, err)
                                             : load_local_admin(c, getenv_fn, err);
    free(path);
    return rc;
}

// --- the environment -----------------------------------------------------------------------------

bool wf_client_config_endpoints(struct wf_client_config *c, const char *text)
{
    while (text && *text) {
        size_t len = strcspn(text, ", ");
        char **grown = len ? realloc(c->endpoints, (c->n_endpoints + 1) * sizeof *grown) : NULL;
        if (len && !grown)
            return false;
        if (len) {
            c->endpoints = grown;
            if (!(grown[c->n_endpoints] = strndup(text, len)))
                return false;
            c->n_endpoints++;
        }
        text += len + (text[len] != '\0');
    }
    return true;
}

static bool load_environment(struct wf_client_config *c, char *(*getenv_fn)(const char *))
{
    if (c->n_endpoints == 0 && !wf_client_config_endpoints(c, getenv_fn("WATCHFIRE_ENDPOINTS")))
        return false;
    const struct wf_client_source from = {
        getenv_fn("WATCHFIRE_CA"),    getenv_fn("WATCHFIRE_CERT"),    getenv_fn("WATCHFIRE_KEY"),
        getenv_fn("WATCHFIRE_TOKEN"), getenv_fn("WATCHFIRE_TIMEOUT"), NULL};
    return wf_client_config_fill(c, &from);
}

// Replace a token "@FILE" by the first line of the file. This keeps the secret off the command
// line.
static int resolve_token(struct wf_client_config *c, struct wf_err *err)
{
    if (!c->token || c->token[0] != '@')
        return WF_OK;
    WF_SCOPED_BUF(text, 4096);
    int rc = wf_text_file_read(c->token + 1, NULL, &text, err);
    const char *s = rc == WF_OK ? wf_buf_cstr(&text) : NULL;
    char *token = s ? strndup(s, strcspn(s, " \r\n")) : NULL;
    if (rc == WF_OK && !token)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    free(c->token);
    c->token = token;
    return rc;
}

int wf_client_endpoint_check(const char *endpoint, struct wf_err *err)
{
    if (wf_address_ok(endpoint, 1))
        return WF_OK;
    return wf_fail(err, WF_INVALID_ARGUMENT,
                   "\"%s\" is not an endpoint: it must be HOST:PORT, such as fra.example.org:7411",
                   endpoint);
}

int wf_client_config_find(struct wf_client_config *c, const char *file,
                          char *(*getenv_fn)(const char *), struct wf_err *err)
{
    if (!load_environment(c, getenv_fn))
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    int rc = load_file(c, file, getenv_fn, err);
    if (rc != WF_OK)
        return rc;
    if (!c->cert != !c->key)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "a certificate needs its key, and a key its "
                       "certificate: give both or none");
    for (unsigned i = 0; rc == WF_OK && i < c->n_endpoints; i++)
        rc = wf_client_endpoint_check(c->endpoints[i], err);
    return rc == WF_OK ? resolve_token(c, err) : rc;
}

void wf_client_config_free(struct wf_client_config *c)
{
    for (unsigned i = 0; i < c->n_endpoints; i++)
        free(c->endpoints[i]);
    free(c->endpoints);
    free(c->ca);
    free(c->cert);
    free(c->key);
    free(c->token);
    free(c->timeout);
    free(c->path);
    *c = (struct wf_client_config){0};
}
