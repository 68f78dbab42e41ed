// SPDX-License-Identifier: Apache-2.0
// watchfire api: calls any method of the API, with the CLI's credentials, failover and retries.
#include <glib.h>

#include "base/file_write.h"
#include "base/limits/api.h"
#include "base/text/bom.h"
#include "base/text/value.h"
#include "cli/core/commands/command_params.h"
#include "cli/core/output/json_output.h"
#include "domain/pager/normalize.h"
#include "proto/fields.h"
#include "net/rpc/json.h"

#define PACKAGE "watchfire.v1"

struct api_method {
    const char *path; // "/watchfire.v1.TeamService/ListTeams"
    const Google__Protobuf__MethodDescriptorProto *proto;
};

static GArray *all_methods(const struct wf_schema *schema, struct wf_arena *a)
{
    GArray *methods = g_array_new(false, false, sizeof(struct api_method));
    const Google__Protobuf__FileDescriptorProto *file;
    for (size_t i = 0; (file = wf_schema_file(schema, i)); i++)
        for (size_t s = 0; g_strcmp0(file->package, PACKAGE) == 0 && s < file->n_service; s++)
            for (size_t k = 0; k < file->service[s]->n_method; k++) {
                struct api_method m = {.proto = file->service[s]->method[k]};
                m.path =
                    wf_arena_printf(a, "/" PACKAGE ".%s/%s", file->service[s]->name, m.proto->name);
                g_array_append_val(methods, m);
            }
    return methods;
}

static const char *short_path(const struct api_method *m)
{
    return m->path + strlen("/" PACKAGE ".");
}

// Returns a name in lower case, with a dot before each of its parts.
static char *folded(const char *name)
{
    g_autofree char *dotted = g_strconcat(*name == '/' ? "" : ".", name, NULL);
    return g_ascii_strdown(g_strdelimit(dotted, "/", '.'), -1);
}

// The package and the service may be omitted.
static const struct api_method *find_method(const GArray *methods, const char *name,
                                            struct wf_err *err)
{
    g_autofree char *wanted = folded(name);
    const struct api_method *found = NULL;
    for (unsigned i = 0; i < methods->len; i++) {
        const struct api_method *m = &g_array_index(methods, struct api_method, i);
        g_autofree char *path = folded(m->path);
        if (!g_str_has_suffix(path, wanted))
            continue;
        if (found) {
            wf_fail(err, WF_INVALID_ARGUMENT, "%s is ambiguous: write %s or %s", name,
                    short_path(found), short_path(m));
            return NULL;
        }
        found = m;
    }
    if (!found)
        wf_fail(err, WF_INVALID_ARGUMENT,
                "there is no method \"%.100s\": `watchfire api` lists them", name);
    return found;
}

static int list_methods(struct wf_cli *cli, const GArray *methods)
{
    bool plain = cli->quiet || cli->printer.format == WF_PRINT_HUMAN;
    json_auto_t *names = json_array();
    for (unsigned i = 0; i < methods->len; i++) {
        const char *name = short_path(&g_array_index(methods, struct api_method, i));
        if (plain)
            fprintf(cli->out, "%s\n", name);
        json_array_append_new(names, json_string(name));
    }
    return plain ? WF_CLI_EXIT_OK : wf_cli_print_json(cli, json_pack("{sO}", "methods", names));
}

// --- the request -----------------------------------------------------------------------------------

// A value that does not fit stays a string, and the JSON reader reports it. That also reads numbers from strings.
static json_t *typed_value(const struct wf_field *f, const char *text)
{
    json_t *object =
        f->type && !f->type->well_known ? json_loads(text, JSON_REJECT_DUPLICATES, NULL) : NULL;
    int number = f->c->type == PROTOBUF_C_TYPE_ENUM ? wf_parse_enum(f->c->descriptor, text) : -1;
    bool flag;
    if (f->c->type == PROTOBUF_C_TYPE_BOOL && wf_parse_bool(text, &flag))
        return json_boolean(flag);
    return object ? object : number >= 0 ? json_integer(number) : json_string(text);
}

static int unknown_field(const struct wf_type *type, const char *name, struct wf_err *err)
{
    g_autoptr(GString) all = g_string_new("");
    for (unsigned i = 0; i < type->c->n_fields; i++)
        g_string_append_printf(all, "%s%s", i ? ", " : "", type->c->fields[i].name);
    return wf_fail(err, WF_INVALID_ARGUMENT, "%s has no field \"%.60s\"; its fields: %s",
                   type->c->short_name, name, all->len ? all->str : "none");
}

static int set_field(json_t *object, const struct wf_type *type, char *const *path,
                     const char *text, struct wf_err *err)
{
    const struct wf_field *f = wf_type_field(type, path[0]);
    if (!f)
        return unknown_field(type, path[0], err);
    const char *key = json_object_get(object, f->c->name) ? f->c->name : f->json;
    json_t *value = json_object_get(object, key);
    bool repeated = f->c->label == PROTOBUF_C_LABEL_REPEATED;
    if (path[1] && (repeated || !f->type || f->type->well_known))
        return wf_fail(err, WF_INVALID_ARGUMENT, "%s takes a whole value: write %s=%s", path[0],
                       path[0], f->type && !f->type->well_known ? "JSON" : "VALUE");
    if (path[1]) {
        if (!json_is_object(value))
            json_object_set_new(object, key, value = json_object());
        return set_field(value, f->type, path + 1, text, err);
    }
    if (!repeated || f->map)
        json_object_set_new(object, key, typed_value(f, text));
    else if (json_is_array(value))
        json_array_append_new(value, typed_value(f, text));
    else
        json_object_set_new(object, key, json_pack("[o]", typed_value(f, text)));
    return WF_OK;
}

static int set_fields(const struct wf_cli *cli, json_t *body, const struct wf_type *type,
                      struct wf_err *err)
{
    const char *pair;
    int rc = WF_OK;
    for (size_t i = 0; rc == WF_OK && (pair = wf_cli_args_at(&cli->args, "field", i)); i++) {
        const char *equals = strchr(pair, '=');
        if (!equals || equals == pair || !g_utf8_validate(pair, -1, NULL))
            return wf_fail(err, WF_INVALID_ARGUMENT,
                           "--field takes NAME=VALUE in UTF-8, such as team.name=web");
        g_autofree char *name = g_strndup(pair, (size_t)(equals - pair));
        if (g_str_has_suffix(name, "[]")) // as gh writes lists
            name[strlen(name) - 2] = '\0';
        g_auto(GStrv) path = g_strsplit(name, ".", -1);
        rc = *path ? set_field(body, type, path, equals + 1, err) : unknown_field(type, "", err);
    }
    return rc;
}

static int read_body(struct wf_cli *cli, json_t **body, struct wf_err *err)
{
    const char *file = wf_cli_args_get(&cli->args, "input"),
               *data = wf_cli_args_get(&cli->args, "data");
    WF_SCOPED_BUF(text, WF_MESSAGE_MAX);
    json_error_t problem;
    if (file && data)
        return wf_fail(err, WF_INVALID_ARGUMENT, "give --input or --data, not both");
    int rc = file ? wf_text_file_read(file, cli->in, &text, err) : WF_OK;
    if (rc != WF_OK)
        return rc;
    const char *json = file ? wf_buf_text(&text) : data ? data : "{}";
    struct wf_bytes bytes =
        wf_bom_skip((struct wf_bytes){(const uint8_t *)json, file ? text.len : strlen(json)});
    *body = json_loadb((const char *)bytes.data, bytes.len, JSON_REJECT_DUPLICATES, &problem);
    if (!*body)
        return wf_fail(err, WF_INVALID_ARGUMENT, "%s: invalid JSON in line %d: %s",
                       file ? file : "--data", problem.line, problem.text);
    return json_is_object(*body)
               ? WF_OK
               : wf_fail(err, WF_INVALID_ARGUMENT, "the request must be a JSON object");
}

static int build_request(struct wf_cli *cli, const struct wf_type *type, struct wf_arena *a,
                         ProtobufCMessage **request, struct wf_err *err)
{
    json_auto_t *body = NULL;
    int rc = read_body(cli, &body, err);
    if (rc != WF_OK || (rc = set_fields(cli, body, type, err)) != WF_OK)
        return rc;
    g_autofree char *json = json_dumps(body, JSON_COMPACT);
    if (!json)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    rc = wf_json_read(cli->schema, type->c, json, strlen(json), a, request, err);
    if (rc != WF_OK || !wf_type_field(type, "request_id"))
        return rc;
    // The library would add an ID too, but an error could then not say which ID to retry with.
    const char **id = wf_field_at(*request, "request_id"),
               *given = wf_cli_args_get(&cli->args, "request-id");
    g_autofree char *random = g_uuid_string_random();
    if (given || !**id)
        *id = wf_arena_text(a, given ? given : random);
    return WF_OK;
}

// --- the call --------------------------------------------------------------------------------------

static int print_stream(struct wf_cli *cli, const char *path, const ProtobufCMessage *request)
{
    struct wf_client_error why = WF_CLIENT_ERROR_INIT;
    struct wf_client_reader *reader;
    ProtobufCMessage *message = NULL;
    struct wf_err err;
    int code = WF_CLI_EXIT_OK, rc = WF_OK;
    bool yaml = cli->printer.format == WF_PRINT_YAML;
    if (wf_cli_client(cli, &code) &&
        wf_client_read_open(&reader, cli->client, path, request, NULL, &why) == WF_CLIENT_OK) {
        while (rc == WF_OK && fflush(cli->out) == 0 && !ferror(cli->out) &&
               wf_client_read(reader, &message, 0, &why) == WF_CLIENT_OK && message) {
            fputs(yaml ? "---\n" : "", cli->out);
            rc = yaml ? wf_print(&cli->printer, message, NULL, &err)
                      : wf_print_json_line(&cli->printer, message, &err);
            protobuf_c_message_free_unpacked(message, NULL);
        }
        wf_client_read_close(reader);
    }
    if (why.code != WF_CLIENT_OK)
        code = wf_cli_report_call(cli, &why, NULL);
    wf_client_error_clear(&why);
    return rc == WF_OK ? code : wf_cli_report_local(cli, &err);
}

// Extends the lists of all. Its other fields keep their first value.
static void join_page(json_t *all, json_t *page)
{
    for (void *it = json_object_iter(page); it; it = json_object_iter_next(page, it)) {
        json_t *list = json_object_get(all, json_object_iter_key(it));
        if (json_is_array(list))
            json_array_extend(list, json_object_iter_value(it));
    }
    json_object_update_missing(all, page);
}

static int print_response(struct wf_cli *cli, const char *path, ProtobufCMessage *request,
                          struct wf_arena *a)
{
    bool paginate =
        wf_cli_args_get(&cli->args, "paginate") &&
        protobuf_c_message_descriptor_get_field_by_name(request->descriptor, "page_token");
    json_auto_t *all = json_object();
    for (bool more = true; more;) {
        ProtobufCMessage *response = NULL;
        int code = wf_cli_call_unless(cli, path, request, &response, WF_WHY_NONE);
        if (code != WF_CLI_EXIT_OK)
            return code;
        json_auto_t *page = wf_cli_json_of(cli, response);
        const char *token = wf_arena_text(a, wf_field_text(response, "next_page_token"));
        protobuf_c_message_free_unpacked(response, NULL);
        if ((more = paginate && *token)) {
            *(const char **)wf_field_at(request, "page_token") = token;
            json_object_del(page, "nextPageToken");
        }
        join_page(all, page);
    }
    return cli->quiet ? WF_CLI_EXIT_OK : wf_cli_print_json(cli, json_incref(all));
}

static int call_method(struct wf_cli *cli, const GArray *methods, const char *name,
                       struct wf_arena *a)
{
    ProtobufCMessage *request = NULL;
    struct wf_err err;
    const struct api_method *m = find_method(methods, name, &err);
    if (!m ||
        build_request(cli, wf_schema_find(cli->schema, m->proto->input_type + 1), a, &request,
                      &err) != WF_OK ||
        !request || wf_cli_config_load(&cli->config, &cli->args, getenv, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    return m->proto->server_streaming ? print_stream(cli, m->path, request)
                                      : print_response(cli, m->path, request, a);
}

static int run_api(struct wf_cli *cli)
{
    const char *name = wf_cli_args_get(&cli->args, "METHOD");
    struct wf_arena arena;
    wf_arena_init_sure(&arena);
    g_autoptr(GArray) methods = all_methods(cli->schema, &arena);
    int code = name ? call_method(cli, methods, name, &arena) : list_methods(cli, methods);
    wf_arena_free(&arena);
    return code;
}

static const struct wf_cli_command commands[] = {
    {.noun = "api",
     .summary = "Call any API method and print its response as JSON",
     .params = PARAMS(
         OPT_ARG("METHOD", NULL, STRING,
                 "\"ListTeams\" or \"TeamService/ListTeams\" (list all methods)"),
         FLAG("field", 'f', NULL, FORM,
              "set a request field: team.name=web; repeat it to fill a list"),
         FLAG("data", 'd', NULL, STRING, "the request as JSON"),
         FLAG("input", 0, NULL, STRING, "a file with the request as JSON (\"-\": standard input)"),
         FLAG("paginate", 0, NULL, BOOL, "fetch all pages and join their lists")),
     .run = run_api},
    {0},
};

const struct wf_cli_part wf_cli_api = {.nouns = (const struct wf_cli_noun[]){{0}},
                                       .commands = commands,
                                       .tables = (const struct wf_cli_table[]){{0}}};
