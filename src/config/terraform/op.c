// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/op.h"

#include <stdarg.h>
#include <string.h>

#include "base/assert.h"
#include "base/hash.h"
#include "base/text/value.h"
#include "client/change_reason.h"
#include "client/config.h"
#include "client/watchfire.h"
#include "config/code/contexts.h"
#include "proto/previewable.h"

enum { SEVERITY_ERROR = 1, SEVERITY_WARNING = 2 };
// The cluster remembers a request ID for at least ten minutes, so retries are safe for that long.
enum { TIMEOUT_MIN_MS = 1000, TIMEOUT_MS = 60000, TIMEOUT_MAX_MS = 600000 };

void wf_tf_op_begin(struct wf_tf_op *op, struct wf_tf_provider *provider)
{
    *op = (struct wf_tf_op){
        .provider = provider, .type = &provider->catalog->provider, .values = json_array()};
    wf_arena_init_sure(&op->arena);
}

void wf_tf_op_end(struct wf_tf_op *op)
{
    json_decref(op->values);
    wf_arena_free(&op->arena);
}

json_t *wf_tf_keep(struct wf_tf_op *op, json_t *value)
{
    int rc = value ? json_array_append_new(op->values, value) : 0;
    WF_ASSERT(rc == 0);
    return value;
}

// --- diagnostics ---

Tf__Path *wf_tf_path(struct wf_tf_op *op, const char *attribute)
{
    Tf__Path *path = wf_arena_message(&op->arena, &tf__path__descriptor);
    Tf__PathStep *step = wf_arena_message(&op->arena, &tf__path_step__descriptor);
    step->attribute = attribute;
    path->steps = wf_arena_grow(&op->arena, NULL, path->n_steps++, step);
    return path;
}

static Tf__Diagnostic *diagnose(struct wf_tf_op *op, unsigned severity, const char *summary,
                                const char *detail)
{
    Tf__Diagnostic *d = wf_arena_message(&op->arena, &tf__diagnostic__descriptor);
    g_autofree char *valid = g_utf8_make_valid(detail, -1);
    d->severity = severity;
    d->summary = wf_arena_text(&op->arena, summary);
    d->detail = wf_arena_text(&op->arena, valid);
    op->diagnostics = wf_arena_grow(&op->arena, op->diagnostics, op->n_diagnostics++, d);
    return d;
}

static const struct wf_tf_attribute *first_attribute(const struct wf_tf_op *op, const char *path)
{
    g_autofree char *name = g_strndup(path, strcspn(path, ".["));
    return wf_tf_find_attribute(op->type->attributes, wf_tf_attribute_name(name));
}

void wf_tf_error(struct wf_tf_op *op, const char *field, const char *fmt, ...)
{
    va_list ap;
    va_start(ap, fmt);
    g_autofree char *detail = g_strdup_vprintf(fmt, ap);
    va_end(ap);
    const struct wf_tf_attribute *a = first_attribute(op, field);
    if (strchr(field, '.') &&
        !(a && a->nested)) { // it begins with the request's field for the resource
        field = strchr(field, '.') + 1;
        a = first_attribute(op, field);
    }
    const char *summary = a ? wf_arena_printf(&op->arena, "Invalid value for %s%s", a->name,
                                              field + strcspn(field, ".["))
                            : "Watchfire request failed";
    diagnose(op, SEVERITY_ERROR, summary, detail)->path = a ? wf_tf_path(op, a->name) : NULL;
    op->failed = true;
    op->last_error = wf_arena_text(&op->arena, detail);
}

void wf_tf_refuse(struct wf_tf_op *op, const char *summary, const char *detail)
{
    diagnose(op, SEVERITY_ERROR, summary, detail);
    op->failed = true;
    op->last_error = wf_arena_text(&op->arena, detail);
}

void wf_tf_warn(struct wf_tf_op *op, const char *summary, const char *detail)
{
    diagnose(op, SEVERITY_WARNING, summary, detail);
}

void *wf_tf_message(struct wf_tf_op *op, const ProtobufCMessageDescriptor *type, json_t *object)
{
    json_auto_t *problems = json_object();
    void *m = wf_tf_to_message(&op->arena, type, object, problems);
    for (void *it = json_object_iter(problems); it; it = json_object_iter_next(problems, it))
        wf_tf_error(op, json_object_iter_key(it), "Expected %s.",
                    json_string_value(json_object_iter_value(it)));
    return m;
}

const char *wf_tf_advice(const char *reason)
{
    if (wf_reason_is(reason, WF_WHY_NAME_EXISTS))
        return "\n\nTo manage the existing resource, add an import block.";
    if (wf_reason_is(reason, WF_WHY_STILL_USED))
        return "\n\nTerraform deletes before it updates, unless the deleted resource has "
               "lifecycle.create_before_destroy. Without that, remove the references in an earlier "
               "apply.";
    if (wf_reason_is(reason, WF_WHY_CREDENTIALS_NEEDED))
        return "\n\nTerraform sets the credentials again if a watchfire_probe_credentials has the "
               "probe's id as its name. A secret header needs its value in the configuration.";
    return "";
}

static const char *advice_for(const struct wf_client_error *err)
{
    if (err->code == WF_CLIENT_UNAVAILABLE || err->code == WF_CLIENT_DEADLINE_EXCEEDED)
        return "\n\nCheck the endpoints and `watchfire cluster status`. A change may still take "
               "effect.";
    return wf_tf_advice(err->reason);
}

static void report_failure(struct wf_tf_op *op, const struct wf_client_error *err)
{
    size_t n = err->detail ? err->detail->n_violations : 0;
    for (size_t i = 0; i < n; i++) {
        const Wf__Violation *v = err->detail->violations[i];
        wf_tf_error(op, v->field, "%s%s", *v->message ? v->message : err->message, advice_for(err));
    }
    if (n == 0)
        wf_tf_error(op, "", "%s (%s)%s", err->message,
                    *err->reason ? err->reason : wf_client_code_name(err->code), advice_for(err));
}

static void report_warnings(struct wf_tf_op *op, const json_t *response)
{
    if (*wf_tf_text(response, "near_limit"))
        wf_tf_warn(op, "Close to a limit", wf_tf_text(response, "near_limit"));
    if (json_object_size(json_object_get(response, "silenced")) > 0)
        wf_tf_warn(op, "A silence covers monitors",
                   "Alerts of probes, heartbeats or health metrics match a silence. See `watchfire "
                   "silence "
                   "list`.");
}

// --- calls ---

// Returns 0 if the timeout is invalid.
static unsigned timeout_ms(const json_t *config)
{
    const char *text = wf_tf_text(config, "timeout");
    int64_t ms = TIMEOUT_MS;
    return (!*text || wf_parse_duration(text, &ms)) && ms >= TIMEOUT_MIN_MS && ms <= TIMEOUT_MAX_MS
               ? (unsigned)ms
               : 0;
}

void wf_tf_configure(struct wf_tf_op *op, json_t *config)
{
    if (timeout_ms(config) == 0)
        wf_tf_error(op, "timeout", "Expected a duration from 1s to 10m.");
    else if (op->provider->config)
        wf_tf_error(op, "", "The provider is already configured.");
    else
        op->provider->config = json_incref(config);
}

static int find_settings(const json_t *config, struct wf_client_config *out, struct wf_err *err)
{
    const json_t *endpoints = json_object_get(config, "endpoints");
    const struct wf_client_source given = {.ca = wf_tf_text(config, "ca_file"),
                                           .cert = wf_tf_text(config, "cert_file"),
                                           .key = wf_tf_text(config, "key_file"),
                                           .token = wf_tf_text(config, "token")};
    bool ok = wf_client_config_fill(out, &given);
    for (size_t i = 0; ok && i < json_array_size(endpoints); i++)
        ok = wf_client_config_endpoints(out, json_string_value(json_array_get(endpoints, i)));
    if (!ok)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    g_autofree char *file = NULL;
    int rc = wf_contexts_choose(json_string_value(json_object_get(config, "config_file")), NULL,
                                out->n_endpoints == 0, getenv, &file, err);
    if (rc == WF_OK)
        rc = wf_client_config_find(out, file, getenv, err);
    if (rc == WF_OK && (out->n_endpoints == 0 || !out->ca))
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "No cluster is configured. Set endpoints and ca_file in the provider block, "
                       "or WATCHFIRE_ENDPOINTS and WATCHFIRE_CA.");
    return rc;
}

static struct wf_client *new_client(struct wf_tf_op *op)
{
    json_t *config = op->provider->config;
    struct wf_client_config found = {0};
    struct wf_client *client = NULL;
    struct wf_err err;
    if (!config || wf_tf_has_unknown(config)) { // the defaults might name another cluster
        wf_tf_error(op, "",
                    "The provider block depends on values that are not known yet. Create those "
                    "first, with -target.");
    } else if (find_settings(config, &found, &err) != WF_OK) {
        wf_tf_error(op, "", "%s", err.msg);
    } else {
        struct wf_client_error failure = WF_CLIENT_ERROR_INIT;
        const struct wf_client_options options = {.size = sizeof options,
                                                  .endpoints = (const char *const *)found.endpoints,
                                                  .n_endpoints = found.n_endpoints,
                                                  .ca_file = found.ca,
                                                  .cert_file = found.cert,
                                                  .key_file = found.key,
                                                  .token = found.token,
                                                  .timeout_ms = timeout_ms(config)};
        if (wf_client_new(&client, NULL, &options, &failure) != WF_CLIENT_OK)
            report_failure(op, &failure);
        wf_client_error_clear(&failure);
    }
    if (client && wf_set_change_reason(client, wf_tf_text(config, "reason"), &err) != WF_OK) {
        wf_tf_error(op, "reason", "%s", err.msg);
        wf_client_free(client);
        client = NULL;
    }
    wf_client_config_free(&found);
    return client;
}

static json_t *record(struct wf_tf_op *op, const ProtobufCMessage *request)
{
    const struct wf_previewable *p = wf_previewable_request(request->descriptor);
    struct wf_bytes packed = wf_arena_pack(&op->arena, request);
    char *hex = wf_arena_alloc(&op->arena, 2 * packed.len + 1);
    if (p)
        json_array_append_new(op->recorded, json_pack("{ssss}", "method", p->method, "request",
                                                      wf_hex(packed.data, packed.len, hex)));
    return wf_tf_keep(op, json_object());
}

static json_t *call(struct wf_tf_op *op, const char *method, json_t *request, bool may_be_missing)
{
    static _Thread_local struct wf_client *client; // lives as long as the process
    const char *path =
        *method == '/' ? method : wf_arena_printf(&op->arena, "/watchfire.v1.%s", method);
    const struct wf_method *m = wf_method_find(op->provider->catalog->methods, path);
    WF_ASSERT(m && request);
    const ProtobufCMessage *message = wf_tf_message(op, m->request, wf_tf_keep(op, request));
    if (op->failed || (!client && !(client = new_client(op))))
        return NULL;
    if (op->recorded && !m->no_side_effects)
        return record(op, message);
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *response = NULL;
    json_t *result = NULL;
    int rc = wf_client_call(client, path, message, &response, NULL, &err);
    if (rc == WF_CLIENT_OK)
        result = wf_tf_from_message(response);
    else if (wf_reason_is(err.reason, WF_WHY_NOTHING_TO_CHANGE))
        result = json_object();
    else if (rc != WF_CLIENT_NOT_FOUND || !may_be_missing)
        report_failure(op, &err);
    if (!m->no_side_effects)
        report_warnings(op, result);
    protobuf_c_message_free_unpacked(response, NULL);
    wf_client_error_clear(&err);
    return wf_tf_keep(op, result);
}

json_t *wf_tf_call(struct wf_tf_op *op, const char *method, json_t *request)
{
    return call(op, method, request, false);
}

json_t *wf_tf_call_if_found(struct wf_tf_op *op, const char *method, json_t *request)
{
    return call(op, method, request, true);
}

json_t *wf_tf_try(struct wf_tf_op *op, const char *method, json_t *request)
{
    struct wf_tf_op attempt;
    wf_tf_op_begin(&attempt, op->provider);
    json_t *response = wf_tf_keep(op, json_incref(call(&attempt, method, request, false)));
    if (attempt.failed)
        op->last_error = wf_arena_text(&op->arena, attempt.last_error);
    wf_tf_op_end(&attempt);
    return response;
}
