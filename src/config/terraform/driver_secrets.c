// SPDX-License-Identifier: Apache-2.0
// Integration keys, and the secrets that the cluster stores but never returns.
#include <openssl/rand.h>
#include <string.h>

#include "base/hash.h"
#include "domain/pager/integration_key.h"
#include "domain/pager/secret_loss.h"
#include "proto/traits.h"
#include "config/terraform/drivers.h"
#include "config/terraform/suspension.h"

enum { KEY_BYTES = 16 };

// --- integration keys ---

#define SCOPE_SEND "alerts:send"

static json_t *get_key(struct wf_tf_op *op, json_t *state)
{
    return json_object_get(
        wf_tf_call_if_found(op, "ServiceService/GetRoutingKey", json_incref(state)), "key");
}

static bool lists_send(const json_t *key)
{
    return wf_tf_contains(json_object_get(key, "scopes"), SCOPE_SEND);
}

// A scope that the cluster has added is no drift. The configuration takes it over by listing it.
static json_t *read_key(struct wf_tf_op *op, json_t *state)
{
    json_t *key = get_key(op, state), *scopes = json_object_get(key, "scopes");
    bool hides = wf_tf_flag(key, "scope_added") && !lists_send(state);
    for (size_t i = 0; hides && i < json_array_size(scopes); i++)
        if (strcmp(json_string_value(json_array_get(scopes, i)), SCOPE_SEND) == 0)
            json_array_remove(scopes, i);
    return key;
}

// The provider draws the secret. If the node did, a retry after a lost response could not learn it.
static json_t *create_key(struct wf_tf_op *op, json_t *planned)
{
    json_t *request = wf_tf_keep(op, json_copy(planned));
    uint8_t random[KEY_BYTES];
    char hex[2 * KEY_BYTES + 1];
    if (RAND_bytes(random, sizeof random) != 1)
        wf_tf_error(op, "", "The system provides no random numbers for the key.");
    else if (!*wf_tf_text(request, "secret"))
        json_object_set_new(request, "secret", json_string(wf_hex(random, sizeof random, hex)));
    json_t *key = json_object_get(
        wf_tf_call(op, "ServiceService/CreateRoutingKey", json_incref(request)), "key");
    wf_tf_set(key, "secret", json_object_get(request, "secret"));
    return key;
}

static void remove_key(struct wf_tf_op *op, json_t *state)
{
    wf_tf_call_if_found(op, "ServiceService/DeleteRoutingKey", json_incref(state));
}

// A secret can exist only once, so the old key must go first. A trial key with a random secret shows
// beforehand that the cluster will accept the new one.
static json_t *move_key(struct wf_tf_op *op, json_t *prior, json_t *planned)
{
    if (!*wf_tf_text(planned, "secret"))
        wf_tf_error(op, "service",
                    "An imported key cannot move, because its secret is unknown. Create a new key "
                    "with -replace.");
    if (wf_tf_flag(get_key(op, prior), "scope_added") && !lists_send(planned) &&
        wf_tf_contains(json_object_get(planned, "scopes"), "changes:write"))
        wf_tf_error(op, "scopes",
                    "After the move, the key could not send alerts any more. Add \"" SCOPE_SEND
                    "\", or first remove that scope with `watchfire key update`.");
    json_t *trial = wf_tf_keep(op, json_copy(planned));
    json_object_del(trial, "secret");
    if (!(trial = create_key(op, trial)))
        return NULL;
    remove_key(op, trial);
    remove_key(op, prior);
    return create_key(op, planned);
}

// If the service was only renamed, the key has followed it. A plan cannot tell that yet.
static json_t *update_key(struct wf_tf_op *op, json_t *prior, json_t *planned, json_t *fields)
{
    json_t *paths = wf_tf_keep(op, json_array()), *key = wf_tf_keep(op, json_copy(planned));
    for (size_t i = 0; i < json_array_size(fields); i++)
        if (strcmp(json_string_value(json_array_get(fields, i)), "service") != 0)
            json_array_append(paths, json_array_get(fields, i));
        else if (!op->recorded && strcmp(wf_tf_text(read_key(op, prior), "service"),
                                         wf_tf_text(planned, "service")) != 0)
            return move_key(op, prior, planned);
    wf_tf_set(key, "id", json_object_get(prior, "id"));
    bool keeps = wf_tf_contains(paths, "scopes") && !lists_send(prior) &&
                 wf_tf_flag(get_key(op, prior), "scope_added");
    if (json_array_size(paths) > 0)
        wf_tf_call(op, "ServiceService/UpdateRoutingKey",
                   json_pack("{sOs{sO}sb}", "key", key, "update_mask", "paths", paths,
                             "keep_added_scope", keeps));
    return key;
}

static bool differs(const json_t *prior, const json_t *planned, const char *name)
{
    return wf_tf_is_unknown(json_object_get(planned, name)) ||
           strcmp(wf_tf_text(prior, name), wf_tf_text(planned, name)) != 0;
}

// A dry run cannot try a key whose service is unknown, and Terraform deletes the working key first.
static void validate_key(struct wf_tf_op *op, const json_t *config)
{
    const char *secret = wf_tf_text(config, "secret");
    if (*secret && !wf_is_integration_key(secret))
        wf_tf_error(op, "secret", "Expected %d to %d letters, digits, \"-\" and \"_\".",
                    WF_INTEGRATION_KEY_MIN, WF_INTEGRATION_KEY_MAX);
}

static void plan_key(struct wf_tf_op *op, json_t *prior, json_t *planned)
{
    (void)op;
    if (differs(prior, planned, "service"))
        json_object_set_new(planned, "id", wf_tf_unknown());
}

const struct wf_tf_driver wf_tf_key_driver = {.read = read_key,
                                              .create = create_key,
                                              .update = update_key,
                                              .remove = remove_key,
                                              .validate = validate_key,
                                              .plan = plan_key,
                                              .import_id = "id"};

// --- stored secrets ---

bool wf_tf_loses_secrets(struct wf_tf_op *op, json_t *prior, json_t *planned)
{
    const ProtobufCMessageDescriptor *type = op->type->message;
    if (type == &wf__probe__descriptor && !wf_tf_flag(prior, "authenticated"))
        return false;
    // Terraform rejects an apply that changes more than was planned, so an unknown value counts.
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next)
        if (a->field && wf_field_has(type, a->field, WF_LOSES_SECRETS) &&
            wf_tf_has_unknown(json_object_get(planned, a->name)))
            return true;
    json_auto_t *problems = json_object(); // validation has reported them
    return wf_loses_secrets(wf_tf_to_message(&op->arena, type, prior, problems),
                            wf_tf_to_message(&op->arena, type, planned, problems));
}

static bool has_header(const json_t *condition, const char *header)
{
    const json_t *all = json_object_get(condition, "secret_headers");
    for (size_t i = 0; i < json_array_size(all); i++)
        if (g_ascii_strcasecmp(json_string_value(json_array_get(all, i)), header) == 0)
            return true;
    return false;
}

// True also if the owner does not report whether it has the secret.
static bool is_stored(const ProtobufCMessageDescriptor *type, const json_t *owner,
                      const json_t *secret)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(type, "condition");
    const json_t *condition = json_object_get(owner, "condition");
    if (type == &wf__provider__descriptor) // owner is the whole response
        return !wf_tf_flag(owner, "no_secret");
    if (type == &wf__cluster_settings__descriptor)
        return wf_tf_flag(owner, "has_s3_secret");
    if (type == &wf__probe__descriptor)
        return *wf_tf_text(condition, "credentials") != '\0';
    if (type == &wf__webhook__descriptor && *wf_tf_text(secret, "header"))
        return has_header(condition, wf_tf_text(secret, "header"));
    if (type == &wf__webhook__descriptor)
        return wf_tf_flag(condition,
                          wf_tf_flag(secret, "url_suffix") ? "has_url_suffix" : "has_signing_key");
    if (type == &wf__primary_pager__descriptor && *wf_tf_text(secret, "service"))
        return !wf_tf_contains(json_object_get(condition, "services_without_key"),
                               wf_tf_text(secret, "service"));
    if (type == &wf__primary_pager__descriptor)
        return wf_tf_flag(condition,
                          wf_tf_flag(secret, "key") ? "has_default_key" : "has_webhook_secret");
    return !f || !protobuf_c_message_descriptor_get_field_by_name(f->descriptor, "has_secret") ||
           wf_tf_flag(condition, "has_secret");
}

// A revoked credential may have overwritten the secret, so it must be set again.
static bool is_suspect(struct wf_tf_op *op, const char *name)
{
    const struct wf_tf_type *owner = op->type->owner;
    if (owner->section->single)
        return wf_tf_is_suspended(op, owner->grant_prefix, "s3_secret");
    return (owner->grant_prefix && wf_tf_is_suspended(op, owner->grant_prefix, name)) ||
           (owner->message == &wf__provider__descriptor && wf_tf_is_suspended(op, "secret/", name));
}

static json_t *read_secret(struct wf_tf_op *op, json_t *state)
{
    const char *name = wf_tf_text(state, "name");
    if (!op->type->section)
        return state;
    const ProtobufCMessageDescriptor *type = op->type->section->type;
    const json_t *owner = type == &wf__provider__descriptor
                              ? wf_tf_call_if_found(op, "ProviderService/GetProvider",
                                                    json_pack("{ss}", "name", name))
                              : wf_tf_named_driver.read(op, state);
    return owner && is_stored(type, owner, state) && !is_suspect(op, name) ? state : NULL;
}

static json_t *set_secret(struct wf_tf_op *op, json_t *planned)
{
    const char *name = wf_tf_text(planned, "name");
    if (!wf_tf_call(op, op->type->setter->path, json_incref(planned)))
        return NULL;
    return wf_tf_keep(op, json_pack("{ss}", "id", *name ? name : "cluster"));
}

static json_t *update_secret(struct wf_tf_op *op, json_t *prior, json_t *planned, json_t *fields)
{
    (void)prior, (void)fields;
    return set_secret(op, planned);
}

static void remove_secret(struct wf_tf_op *op, json_t *state)
{
    json_t *request = json_copy(state);
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next)
        if (a->flags & WF_TF_SENSITIVE)
            json_object_del(request, a->name);
    wf_tf_call_if_found(op, op->type->setter->path, request);
}

const struct wf_tf_driver wf_tf_secret_driver = {.read = read_secret,
                                                 .create = set_secret,
                                                 .update = update_secret,
                                                 .remove = remove_secret,
                                                 .overwrites = true};
