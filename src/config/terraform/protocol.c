// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/protocol.h"

#include <string.h>

#include "proto/fields.h"
#include "proto/wire.h"
#include "config/terraform/consequences.h"
#include "config/terraform/in_use.h"
#include "config/terraform/lifecycle.h"
#include "config/terraform/msgpack.h"
#include "config/terraform/refusals.h"
#include "config/terraform/removal.h"
#include "config/terraform/suspension.h"

#define SERVICE "/tfplugin6.Provider/"

enum { NESTING_OBJECT = 1, NESTING_LIST = 2 };

// Returns an object, or NULL for null and after an error.
static json_t *decode(struct wf_tf_op *op, const Tf__Value *v)
{
    json_t *value = v ? wf_tf_keep(op, wf_tf_decode(v->msgpack.data, v->msgpack.len)) : NULL;
    if (!json_is_object(value) && !json_is_null(value))
        wf_tf_error(op, "", "Terraform sent a value that is not a MessagePack object.");
    return json_is_object(value) ? value : NULL;
}

static Tf__Value *encode(struct wf_tf_op *op, const json_t *object)
{
    Tf__Value *v = wf_arena_message(&op->arena, &tf__value__descriptor);
    g_autoptr(GString) bytes = g_string_new("");
    wf_tf_encode(bytes, op->type->attributes, object);
    v->msgpack =
        (ProtobufCBinaryData){bytes->len, wf_arena_copy(&op->arena, bytes->str, bytes->len)};
    return v;
}

static void decode_private(struct wf_tf_op *op, ProtobufCBinaryData bytes)
{
    op->unmanaged = wf_tf_keep(op, json_loadb((const char *)bytes.data, bytes.len, 0, NULL));
}

static ProtobufCBinaryData encode_private(struct wf_tf_op *op)
{
    size_t len = json_dumpb(op->unmanaged, NULL, 0, JSON_COMPACT);
    char *text = wf_arena_alloc(&op->arena, len + 1);
    return (ProtobufCBinaryData){json_dumpb(op->unmanaged, text, len, JSON_COMPACT),
                                 (uint8_t *)text};
}

// --- schemas ---

// A resource's optional attributes are also computed: only then may a plan keep "" for an omitted one.
static Tf__Attribute **describe_attributes(struct wf_arena *arena,
                                           const struct wf_tf_attribute *list, bool resource,
                                           size_t *n)
{
    Tf__Attribute **all = NULL;
    for (const struct wf_tf_attribute *a = list; a; a = a->next) {
        Tf__Attribute *out = wf_arena_message(arena, &tf__attribute__descriptor);
        out->name = a->name;
        out->description = a->description;
        out->required = (a->flags & WF_TF_REQUIRED) != 0;
        out->optional = !(a->flags & (WF_TF_REQUIRED | WF_TF_READ_ONLY));
        out->computed = a->flags & WF_TF_READ_ONLY || (resource && out->optional);
        out->sensitive = (a->flags & WF_TF_SENSITIVE) != 0;
        if (a->nested) {
            out->nested = wf_arena_message(arena, &tf__nested__descriptor);
            out->nested->nesting = a->list ? NESTING_LIST : NESTING_OBJECT;
            out->nested->attributes =
                describe_attributes(arena, a->nested, false, &out->nested->n_attributes);
        } else {
            out->type = wf_arena_printf(arena, a->list ? "[\"list\",\"%s\"]" : "\"%s\"",
                                        wf_tf_shape_name(a->shape));
        }
        all = wf_arena_grow(arena, all, (*n)++, out);
    }
    return all;
}

static Tf__Schema *describe_type(struct wf_arena *arena, const struct wf_tf_type *t, bool resource)
{
    Tf__Schema *s = wf_arena_message(arena, &tf__schema__descriptor);
    s->block = wf_arena_message(arena, &tf__block__descriptor);
    s->block->description = t->description;
    s->block->attributes =
        describe_attributes(arena, t->attributes, resource, &s->block->n_attributes);
    return s;
}

static Tf__NamedSchema **describe_types(struct wf_arena *arena, const struct wf_tf_type *list,
                                        bool resources, size_t *n)
{
    Tf__NamedSchema **all = NULL;
    for (const struct wf_tf_type *t = list; t; t = t->next) {
        Tf__NamedSchema *s = wf_arena_message(arena, &tf__named_schema__descriptor);
        s->name = t->name;
        s->schema = describe_type(arena, t, resources);
        all = wf_arena_grow(arena, all, (*n)++, s);
    }
    return all;
}

// --- methods ---

static void get_schema(struct wf_tf_op *op, const void *request, void *response)
{
    const struct wf_tf_catalog *c = op->provider->catalog;
    Tf__SchemaResponse *out = response;
    (void)request;
    out->provider = describe_type(&op->arena, &c->provider, false);
    out->resources = describe_types(&op->arena, c->resources, true, &out->n_resources);
    out->data_sources = describe_types(&op->arena, c->data_sources, false, &out->n_data_sources);
    out->capabilities = wf_arena_message(&op->arena, &tf__capabilities__descriptor);
    out->capabilities->plan_destroy = true;
    out->capabilities->schema_is_cacheable = true;
}

static void configure(struct wf_tf_op *op, const void *request, void *response)
{
    (void)response;
    wf_tf_configure(op, decode(op, ((const Tf__ConfigureRequest *)request)->config));
}

static void validate(struct wf_tf_op *op, const void *request, void *response)
{
    json_t *config = decode(op, ((const Tf__ValueRequest *)request)->value);
    (void)response;
    wf_tf_validate(op, config);
    wf_tf_validate_filters(op, config);
}

// Attributes are only ever added, and encode() fills them with null.
static void upgrade(struct wf_tf_op *op, const void *request, void *response)
{
    const Tf__StoredState *s = ((const Tf__UpgradeRequest *)request)->stored;
    json_auto_t *state = s ? json_loadb((const char *)s->json.data, s->json.len, 0, NULL) : NULL;
    if (!json_is_object(state))
        wf_tf_error(op, "",
                    "The resource's state is not a JSON object. Import the resource again.");
    wf_tf_note_managed(op, state);
    ((Tf__StateResponse *)response)->state = encode(op, state);
}

static void refresh(struct wf_tf_op *op, const void *request, void *response)
{
    const Tf__ValueRequest *in = request;
    Tf__StateResponse *out = response;
    decode_private(op, in->private_state);
    const json_t *state = wf_tf_refresh(op, decode(op, in->value));
    out->state = encode(op, state);
    if (state)
        out->private_state = encode_private(op);
}

static void read_data(struct wf_tf_op *op, const void *request, void *response)
{
    json_t *config = decode(op, ((const Tf__ValueRequest *)request)->value);
    ((Tf__StateResponse *)response)->state =
        encode(op, config ? wf_tf_read_data(op, config) : NULL);
}

static void plan(struct wf_tf_op *op, const void *request, void *response)
{
    const Tf__ChangeRequest *in = request;
    Tf__PlanResponse *out = response;
    json_t *replace = wf_tf_keep(op, json_array());
    json_t *prior = decode(op, in->prior), *config = decode(op, in->config);
    decode_private(op, in->private_state);
    // Terraform plans a replacement again without the prior state, and every change during the apply.
    bool repeated = (!prior && op->unmanaged) || op->provider->applying;
    json_t *planned = wf_tf_plan(op, prior, config, replace);
    if (!repeated && prior && (!config || json_array_size(replace) > 0))
        wf_tf_check_in_use(op, prior);
    if (!repeated)
        wf_tf_show_consequences(op, prior, config, planned, json_array_size(replace) > 0);
    out->state = encode(op, planned);
    out->private_state = encode_private(op);
    for (size_t i = 0; i < json_array_size(replace); i++)
        out->replace = wf_arena_grow(&op->arena, out->replace, out->n_replace++,
                                     wf_tf_path(op, json_string_value(json_array_get(replace, i))));
}

static void apply(struct wf_tf_op *op, const void *request, void *response)
{
    const Tf__ChangeRequest *in = request;
    json_t *prior = decode(op, in->prior), *planned = decode(op, in->planned);
    Tf__ApplyResponse *out = response;
    op->provider->applying = true;
    const json_t *state = op->failed ? prior : wf_tf_apply(op, prior, planned);
    wf_tf_resume(op, prior, decode(op, in->config), state);
    if (op->failed || op->provider->failed)
        wf_tf_cancel_removals(op);
    out->state = encode(op, state);
    out->private_state = in->private_state;
}

static void import(struct wf_tf_op *op, const void *request, void *response)
{
    const json_t *state = wf_tf_import(op, ((const Tf__ImportRequest *)request)->id);
    Tf__ImportResponse *out = response;
    if (!state)
        return;
    out->imported = wf_arena_message(&op->arena, &tf__imported__descriptor);
    out->imported->type_name = op->type->name;
    out->imported->state = encode(op, state);
    out->imported->private_state = encode_private(op);
}

static void interrupt(struct wf_tf_op *op, const void *request, void *response)
{
    (void)request, (void)response;
    op->provider->failed = true;
}

static void shut_down(struct wf_tf_op *op, const void *request, void *response)
{
    (void)request, (void)response;
    wf_tf_finish_removals(op->provider);
}

#define MESSAGES(request, response) &tf__##request##__descriptor, &tf__##response##__descriptor

static const struct method {
    const char *path;
    enum { PROVIDER, RESOURCE, DATA_SOURCE } subject;
    const ProtobufCMessageDescriptor *request, *response;
    void (*run)(struct wf_tf_op *op, const void *request, void *response);
} methods[] = {
    {SERVICE "GetProviderSchema", PROVIDER, MESSAGES(empty, schema_response), get_schema},
    {SERVICE "ValidateProviderConfig", PROVIDER, MESSAGES(empty, empty), NULL},
    {SERVICE "ConfigureProvider", PROVIDER, MESSAGES(configure_request, check_response), configure},
    // Running calls finish, so that the state records their outcome.
    {SERVICE "StopProvider", PROVIDER, MESSAGES(empty, empty), interrupt},
    {WF_TF_SHUTDOWN, PROVIDER, MESSAGES(empty, empty), shut_down},
    {SERVICE "ValidateResourceConfig", RESOURCE, MESSAGES(value_request, check_response), validate},
    {SERVICE "UpgradeResourceState", RESOURCE, MESSAGES(upgrade_request, state_response), upgrade},
    {SERVICE "ReadResource", RESOURCE, MESSAGES(value_request, state_response), refresh},
    {SERVICE "PlanResourceChange", RESOURCE, MESSAGES(change_request, plan_response), plan},
    {SERVICE "ApplyResourceChange", RESOURCE, MESSAGES(change_request, apply_response), apply},
    {SERVICE "ImportResourceState", RESOURCE, MESSAGES(import_request, import_response), import},
    {SERVICE "ValidateDataResourceConfig", DATA_SOURCE, MESSAGES(value_request, check_response),
     validate},
    {SERVICE "ReadDataSource", DATA_SOURCE, MESSAGES(value_request, state_response), read_data},
};

static int run(struct wf_tf_op *op, const struct method *m, struct wf_bytes packed,
               struct wf_buf *out)
{
    const struct wf_tf_catalog *c = op->provider->catalog;
    const ProtobufCMessage *request =
        wf_arena_unpack(&op->arena, m->request, packed.len, packed.data);
    if (!request)
        return WF_INVALID_ARGUMENT;
    if (m->subject != PROVIDER)
        op->type = wf_tf_find_type(m->subject == RESOURCE ? c->resources : c->data_sources,
                                   wf_field_text(request, "type_name"));
    if (!op->type)
        return WF_NOT_FOUND;
    ProtobufCMessage *response = wf_arena_message(&op->arena, m->response);
    if (m->run)
        m->run(op, request, response);
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(m->response, "diagnostics");
    if (f) {
        G_STRUCT_MEMBER(void *, response, f->offset) = op->diagnostics;
        G_STRUCT_MEMBER(size_t, response, f->quantifier_offset) = op->n_diagnostics;
    }
    return wf_wire_pack(out, response);
}

int wf_tf_handle(struct wf_tf_provider *provider, const char *path, struct wf_bytes request,
                 struct wf_buf *response)
{
    for (size_t i = 0; i < G_N_ELEMENTS(methods); i++) {
        if (strcmp(path, methods[i].path) != 0)
            continue;
        struct wf_tf_op op;
        wf_tf_op_begin(&op, provider);
        provider->last_request_us = g_get_monotonic_time();
        int rc = run(&op, &methods[i], request, response);
        provider->last_request_us = g_get_monotonic_time();
        if (op.failed)
            provider->failed = true;
        wf_tf_op_end(&op);
        return rc;
    }
    return WF_UNIMPLEMENTED;
}
