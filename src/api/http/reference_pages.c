// SPDX-License-Identifier: Apache-2.0
// Names come from the .proto files and need no escaping. Descriptions and examples are escaped.
#include "api/http/reference_pages.h"

#include <glib.h>
#include <string.h>

#include "api/core/rule.h"
#include "base/limits/api.h"
#include "base/text/markup.h"
#include "base/version.h"
#include "proto/names.h"
#include "net/rpc/descriptions.h"
#include "net/rpc/openapi.h"

#define INDEX     "API reference"
#define OTHER     "Other"
#define TABLE     "<div class=\"table\" tabindex=\"0\"><table>"
#define TABLE_END "</table></div>\n"

static const struct {
    const char *task, *service, *method;
} common_tasks[] = {
    {"Trigger an alert", "AlertService", "TriggerAlert"},
    {"Acknowledge an alert", "AlertService", "AcknowledgeAlert"},
    {"Resolve an alert", "AlertService", "ResolveAlert"},
    {"List open alerts", "AlertService", "ListAlerts"},
    {"See who is on call", "ScheduleService", "GetOnCall"},
    {"Override a shift", "ScheduleService", "CreateOverride"},
    {"Silence alerts", "SilenceService", "CreateSilence"},
    {"Declare an incident", "IncidentService", "DeclareIncident"},
    {"Post a status update", "StatusService", "PostStatus"},
    {"Report a deploy", "ChangeService", "ReportChange"},
};

static const char introduction[] =
    "<h2>Making a request</h2><p>Call a method at any server with a POST request and a JSON body. "
    "The examples need the "
    "server's address and an API token from your profile:</p>"
    "<pre tabindex=\"0\"><code>URL=https://watchfire.example.org\nTOKEN=wf_...</code></pre>"
    "<p>If the server's certificate comes from the cluster's CA, add <code>--cacert ca.pem</code>. "
    "Responses omit fields that have their default value. A failed call returns an "
    "<a href=\"/docs/api/ApiError\">ApiError</a> with a "
    "<a href=\"/docs/reference/errors.md\">reason</a>.</p>"
    "<p><a href=\"/docs/reference/api-clients.md\">Writing an API client</a> covers retries, "
    "streams, gRPC and the OpenAPI document.</p>";

struct writer {
    json_t *document, *pages;
    struct wf_buf out; // the current page
    bool failed;
};

// Text between backticks becomes code, and each line of a list becomes a line.
static void put_description(struct wf_buf *out, const json_t *described)
{
    WF_SCOPED_BUF(text, WF_JSON_MAX);
    bool code = false;
    wf_markup_text(&text, wf_json_text_at(described, "description"), WF_JSON_MAX);
    for (const char *at = wf_buf_text(&text); *at; at++) {
        if (*at == '`' && (code || strchr(at + 1, '`'))) {
            wf_buf_puts(out, code ? "</code>" : "<code>");
            code = !code;
        } else if (*at == '\n') {
            wf_buf_puts(out, "<br>");
            at += strspn(at + 1, "- ");
        } else {
            wf_buf_putc(out, *at);
        }
    }
}

static void put_paragraph(struct wf_buf *out, const json_t *described)
{
    wf_buf_puts(out, "<p>");
    put_description(out, described);
    wf_buf_puts(out, "</p>\n");
}

static void put_type(struct wf_buf *out, const json_t *schema)
{
    const json_t *items = json_object_get(schema, "items");
    const json_t *values = json_object_get(schema, "additionalProperties");
    if (items || values) {
        wf_buf_puts(out, items ? "list of " : "map of ");
        schema = items ? items : values;
    }
    const char *name = wf_openapi_type_name(schema), *format = wf_json_text_at(schema, "format");
    if (name)
        wf_buf_printf(out, "<a href=\"/docs/api/%s\">%s</a>", name, name);
    else if (strcmp(format, "date-time") == 0)
        wf_buf_puts(out, "RFC 3339 time");
    else if (strcmp(format, "byte") == 0)
        wf_buf_puts(out, "base64 string");
    else if (json_object_get(schema, "pattern"))
        wf_buf_puts(out, "integer as string");
    else if (json_object_get(schema, "example"))
        wf_buf_printf(out, "string like \"%s\"", wf_json_text_at(schema, "example"));
    else
        wf_buf_puts(out, wf_json_text_at(schema, "type"));
}

static void put_fields(struct wf_buf *out, const json_t *schema, const char *heading)
{
    json_t *properties = json_object_get(schema, "properties"), *field;
    const char *name;
    if (json_object_size(properties) == 0) {
        wf_buf_printf(out, "<p>%ss: none.</p>", heading);
        return;
    }
    wf_buf_printf(out, TABLE "<tr><th width=\"36%%\">%s<th>Description", heading);
    json_object_foreach(properties, name, field)
    {
        wf_buf_printf(out, "\n<tr><td><code>%s</code> <small>", name);
        put_type(out, field);
        wf_buf_puts(out, "</small><td>");
        if (wf_openapi_requires(schema, name) &&
            !strstr(wf_json_text_at(field, "description"), "Required."))
            wf_buf_puts(out, "<b>Required.</b> ");
        if (json_object_get(field, "readOnly"))
            wf_buf_puts(out, "<b>Output only.</b> ");
        put_description(out, field);
    }
    wf_buf_puts(out, TABLE_END);
}

static void put_curl(struct writer *w, const char *path, const json_t *example, bool stream)
{
    g_autofree char *json = json_dumps(example, stream ? JSON_COMPACT : JSON_INDENT(2));
    WF_SCOPED_BUF(command, WF_JSON_MAX);
    if (!json) {
        w->failed = true;
        return;
    }
    g_autofree char *quoted = g_shell_quote(json);
    if (stream) // a message begins with flags and its length
        wf_buf_printf(&command, "printf '\\0\\0\\0\\%zo\\%zo%%s' %s |\n", strlen(json) / 256,
                      strlen(json) % 256, quoted);
    wf_buf_printf(&command,
                  "curl \"$URL%s\" \\\n  -H \"Authorization: Bearer $TOKEN\" "
                  "-H 'Content-Type: application/%sjson' \\\n  ",
                  path, stream ? "connect+" : "");
    if (stream)
        wf_buf_puts(&command, "--data-binary @- --no-buffer --output -");
    else
        wf_buf_printf(&command, "-d %s", quoted);
    wf_buf_puts(&w->out, "<pre tabindex=\"0\"><code>");
    wf_markup_text(&w->out, wf_buf_text(&command), WF_JSON_MAX);
    wf_buf_puts(&w->out, "</code></pre>\n");
}

static void put_method(struct writer *w, const char *path, const json_t *method)
{
    const char *name = wf_json_text_at(method, "summary");
    const struct wf_rule *rule = wf_rule_find(path);
    json_t *request = WF_JSON_AT(method, "requestBody", "content", "application/json");
    json_t *response = WF_JSON_AT(method, "responses", "200", "content", "application/json");
    bool stream = json_object_get(method, "x-stream") != NULL;
    wf_buf_printf(&w->out, "<h2 id=\"%s\">%s</h2>", name, name);
    put_paragraph(&w->out, method);
    if (rule && rule->role != WF__ROLE__UNSPECIFIED) {
        g_autofree char *role =
            g_ascii_strdown(wf_enum_name(&wf__role__descriptor, rule->role), -1);
        wf_buf_printf(&w->out, "<p class=\"dim\">Minimum role: %s</p>", role);
    }
    if (stream)
        wf_buf_puts(&w->out, "<p>The response is a <a href=\"/docs/reference/api-clients.md"
                             "#following-events\">stream of messages</a>.</p>");
    put_curl(w, path, json_object_get(request, "example"), stream);
    put_fields(&w->out, wf_openapi_resolve(w->document, json_object_get(request, "schema")),
               "Request field");
    put_fields(&w->out, wf_openapi_resolve(w->document, json_object_get(response, "schema")),
               "Response field");
}

static void save_page(struct writer *w, const char *name, struct wf_buf *html)
{
    w->failed |= json_object_set_new(w->pages, name, json_string(wf_buf_cstr(html))) != 0;
    wf_buf_reset(html);
}

static void add_service(struct writer *w, const json_t *tag)
{
    const char *service = wf_json_text_at(tag, "name"), *path;
    WF_SCOPED_BUF(contents, WF_JSON_MAX);
    json_t *item;
    put_paragraph(&w->out, tag);
    json_object_foreach(json_object_get(w->document, "paths"), path, item)
    {
        const json_t *method = json_object_get(item, "post");
        const char *name = wf_json_text_at(method, "summary");
        if (!json_equal(json_array_get(WF_JSON_AT(method, "tags"), 0), WF_JSON_AT(tag, "name")))
            continue;
        put_method(w, path, method);
        wf_buf_printf(&contents, "<li><a href=\"#%s\">%s</a>", name, name);
    }
    wf_buf_printf(&w->out,
                  "</main><nav id=\"manual-headings\" aria-label=\"Methods\"><p>Methods</p>"
                  "<ul>%s</ul></nav>",
                  wf_buf_text(&contents));
    save_page(w, service, &w->out);
}

static void put_method_link(struct wf_buf *out, const char *service, const char *method)
{
    wf_buf_printf(out, "<a href=\"/docs/api/%s#%s\">%s</a>", service, method, method);
}

static const char *service_of(const json_t *method)
{
    return json_string_value(json_array_get(json_object_get(method, "tags"), 0));
}

static void put_index_row(struct wf_buf *out, const json_t *method)
{
    if (!method)
        return;
    wf_buf_puts(out, "\n<tr><td>");
    put_method_link(out, service_of(method), wf_json_text_at(method, "summary"));
    wf_buf_puts(out, "<td>");
    put_description(out, method);
}

// A method without a command goes with its service's last command. NULL if it has a command.
static const char *fallback_group(const json_t *method)
{
    const char *group = OTHER, *service = service_of(method);
    for (const struct wf_cli_method *m = wf_cli_methods; m->name; m++) {
        if (strcmp(m->service, service) != 0)
            continue;
        if (strcmp(m->name, wf_json_text_at(method, "summary")) == 0)
            return NULL;
        group = m->group;
    }
    return group;
}

static void put_group(struct writer *w, const char *group, struct wf_buf *contents)
{
    g_autofree char *id = g_strdelimit(g_ascii_strdown(group, -1), " ", '-');
    json_t *paths = json_object_get(w->document, "paths"), *item;
    const char *key;

    wf_buf_printf(contents, "<li><a href=\"#%s\">%s</a>", id, group);
    wf_buf_printf(&w->out,
                  "<h2 id=\"%s\">%s</h2>" TABLE "<tr><th width=\"36%%\">Method<th>Description", id,
                  group);
    for (const struct wf_cli_method *m = wf_cli_methods; m->name; m++) {
        if (strcmp(m->group, group) != 0)
            continue;
        g_autofree char *path = g_strdup_printf("/watchfire.v1.%s/%s", m->service, m->name);
        put_index_row(&w->out, WF_JSON_AT(paths, path, "post"));
    }
    json_object_foreach(paths, key, item)
    {
        if (g_strcmp0(fallback_group(json_object_get(item, "post")), group) == 0)
            put_index_row(&w->out, json_object_get(item, "post"));
    }
    wf_buf_puts(&w->out, TABLE_END);
}

static void add_index(struct writer *w)
{
    WF_SCOPED_BUF(contents, WF_JSON_MAX);

    wf_buf_puts(&w->out, "<h2>Common tasks</h2>" TABLE "<tr><th width=\"36%\">Task<th>Method");
    for (size_t i = 0; i < G_N_ELEMENTS(common_tasks); i++) {
        wf_buf_printf(&w->out, "\n<tr><td>%s<td>", common_tasks[i].task);
        put_method_link(&w->out, common_tasks[i].service, common_tasks[i].method);
    }
    wf_buf_printf(&w->out, TABLE_END "%s", introduction);
    for (const struct wf_cli_method *m = wf_cli_methods; m->name; m++)
        if (m == wf_cli_methods || strcmp(m->group, m[-1].group) != 0)
            put_group(w, m->group, &contents);
    put_group(w, OTHER, &contents);
    wf_buf_printf(&w->out,
                  "</main><nav id=\"manual-headings\" aria-label=\"Groups\"><p>Groups</p>"
                  "<ul>%s</ul></nav>",
                  wf_buf_text(&contents));
    save_page(w, INDEX, &w->out);
}

static void add_type(struct writer *w, const char *name, const json_t *schema)
{
    put_paragraph(&w->out, schema);
    if (json_object_get(schema, "enum"))
        wf_buf_puts(&w->out, "<p>Requests may omit the prefix and use lower case.</p>");
    else
        put_fields(&w->out, schema, "Field");
    wf_buf_puts(&w->out, "</main>");
    save_page(w, name, &w->out);
}

json_t *wf_reference_build(void)
{
    json_auto_t *document = wf_openapi_document(true);
    json_auto_t *pages = json_object();
    struct writer w = {document, pages, {.max = WF_RESPONSE_MAX}, !document};
    json_t *tags = json_object_get(document, "tags"), *schema;
    const char *name;

    add_index(&w);
    for (size_t i = 0; i < json_array_size(tags); i++)
        add_service(&w, json_array_get(tags, i));
    json_t *types = WF_JSON_AT(document, "components", "schemas");
    json_object_foreach(types, name, schema)
    {
        add_type(&w, name, schema);
    }
    wf_buf_free(&w.out);
    return w.failed ? NULL : json_pack("{s:O, s:O}", "pages", pages, "services", tags);
}

bool wf_reference_page(const json_t *reference, const char *name, struct wf_buf *out)
{
    const char *title = name ? name : INDEX;
    const char *body = json_string_value(WF_JSON_AT(reference, "pages", title));
    const json_t *services = json_object_get(reference, "services");
    if (!body)
        return false;
    wf_buf_printf(
        out,
        "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\">"
        "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">"
        "<title>%s · Watchfire</title><link rel=\"icon\" href=\"/docs/icon.svg\">"
        "<link rel=\"stylesheet\" href=\"/docs/manual.css\">\n"
        "<header><a class=\"brand\" href=\"/docs\"><img class=\"logo\" src=\"/docs/icon.svg\" "
        "alt=\"\">Watchfire <span class=\"dim\">" WF_VERSION "</span></a>"
        "<a class=\"button\" href=\"#manual-pages\">Contents</a></header>\n"
        "<main class=\"prose\"><h1>%s</h1>%s\n<nav id=\"manual-pages\" aria-label=\"Services\">"
        "<div class=\"parts\"><a class=\"part\" href=\"/docs\">Manual</a>"
        "<a class=\"part you\" href=\"/docs/api\">" INDEX "</a></div><p>Services</p><ul>",
        title, title, body);
    for (size_t i = 0; i < json_array_size(services); i++) {
        const char *service = wf_json_text_at(json_array_get(services, i), "name");
        wf_buf_printf(out, "<li><a href=\"/docs/api/%s\"%s>%s</a>", service,
                      strcmp(service, title) == 0 ? " aria-current=\"page\"" : "", service);
    }
    wf_buf_puts(out, "</ul></nav></html>\n");
    return true;
}
