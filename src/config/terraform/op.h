// SPDX-License-Identifier: Apache-2.0
// One request from Terraform: its memory, its diagnostics and its calls to the cluster. An operation
// stays on one thread, which has its own connection and blocks during a call.
#ifndef WF_TERRAFORM_OP_H
#define WF_TERRAFORM_OP_H

#include "plugin.pb-c.h"
#include "config/terraform/catalog.h"

enum { WF_TF_PARALLELISM = 10 }; // Terraform's default

// What all operations share.
struct wf_tf_provider {
    const struct wf_tf_catalog *catalog;
    json_t *_Atomic config; // the provider block; set once
    GMutex proposals;       // held while a user's list of proposed contact methods is rewritten
    _Atomic int64_t last_request_us; // when a request last began or ended, on the monotonic clock
    _Atomic bool applying;           // Terraform has begun to apply
    _Atomic bool failed;             // a request has failed, or the user has interrupted Terraform
};

struct wf_tf_op {
    struct wf_tf_provider *provider;
    const struct wf_tf_type *type;
    struct wf_arena arena;
    json_t *values; // released at the end
    Tf__Diagnostic **diagnostics;
    size_t n_diagnostics;
    bool failed;
    const char *last_error; // also of wf_tf_try()
    json_t *recorded;       // if set, writes are appended to this list instead of being sent
    // Terraform's private state: the set of personal attributes that the configuration leaves alone.
    // NULL for a new resource, and in a state from 0.3.0.
    json_t *unmanaged;
};

void wf_tf_op_begin(struct wf_tf_op *op, struct wf_tf_provider *provider);
void wf_tf_op_end(struct wf_tf_op *op);

// Takes a reference, which may be NULL, and returns it. It stays valid until the operation ends.
json_t *wf_tf_keep(struct wf_tf_op *op, json_t *value);

// field is a path such as "steps[0].wait" or "policy.steps", or "" for the whole resource.
void wf_tf_error(struct wf_tf_op *op, const char *field, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
// An error about the whole resource, which is no failure of a request.
void wf_tf_refuse(struct wf_tf_op *op, const char *summary, const char *detail);
void wf_tf_warn(struct wf_tf_op *op, const char *summary, const char *detail);
// Returns "", or a paragraph to append to a refusal with this reason.
const char *wf_tf_advice(const char *reason);
Tf__Path *wf_tf_path(struct wf_tf_op *op, const char *attribute);

// Like wf_tf_to_message(), and reports each invalid value as an error.
void *wf_tf_message(struct wf_tf_op *op, const ProtobufCMessageDescriptor *type, json_t *object);

// Validates and stores the provider block. The first call to the cluster connects.
void wf_tf_configure(struct wf_tf_op *op, json_t *config);

// Calls a method such as "TeamService/GetTeam", or one with its full path, and takes the reference
// to request. Returns the response, which is empty if there was nothing to change, or reports an
// error and returns NULL. After an error, the operation makes no more calls.
json_t *wf_tf_call(struct wf_tf_op *op, const char *method, json_t *request);
// The same, but NOT_FOUND returns NULL without an error.
json_t *wf_tf_call_if_found(struct wf_tf_op *op, const char *method, json_t *request);
// The same, but any failure only returns NULL, and sets last_error.
json_t *wf_tf_try(struct wf_tf_op *op, const char *method, json_t *request);

#endif
