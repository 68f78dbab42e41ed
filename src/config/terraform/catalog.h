// SPDX-License-Identifier: Apache-2.0
// The provider's resource types and data sources, derived from the protobuf descriptors and from the
// sections of `watchfire apply`. Immutable once it is built; any thread.
#ifndef WF_TERRAFORM_CATALOG_H
#define WF_TERRAFORM_CATALOG_H

#include "config/code/setup.h"
#include "net/rpc/method.h"
#include "config/terraform/value.h"

// No registry can serve this address, so the provider always comes from a mirror.
#define WF_TF_SOURCE "watchfire.internal/watchfire/watchfire"

enum {
    WF_TF_REQUIRED = 1,
    WF_TF_READ_ONLY = 2,
    WF_TF_KEPT = 4,     // if the configuration omits it, the cluster's value stays
    WF_TF_REPLACES = 8, // a change replaces the resource
    WF_TF_SENSITIVE = 16,
    WF_TF_LOCAL = 32, // the cluster never returns it, so only Terraform's state has it
    WF_TF_NOT_EXPORTED = 64,
    // The ID of a resource whose deletion also deletes this one. It is unknown when that resource is
    // created again, and this one is then replaced.
    WF_TF_PARENT = 128,
    // People set it for themselves. It is kept unless the configuration sets it, or stops setting it.
    WF_TF_PERSONAL = 256,
    WF_TF_DEFAULT = 512, // a new resource gets the default of config/code/defaults.h. Also kept
};

enum wf_tf_shape { WF_TF_STRING, WF_TF_NUMBER, WF_TF_BOOL, WF_TF_OBJECT };

struct wf_tf_attribute {
    const char *name, *description;
    const ProtobufCFieldDescriptor *field; // NULL if the provider adds the attribute
    enum wf_tf_shape shape;
    bool list;
    unsigned flags;
    const char *kept_with; // it is kept only if the configuration also omits that attribute
    struct wf_tf_attribute *nested, *next;
};

struct wf_tf_op;

// Connects a type to the API. Values belong to the operation, which also collects the errors.
// The functions return the resource as the cluster has it, with its "id", or NULL.
struct wf_tf_driver {
    json_t *(*read)(struct wf_tf_op *op, json_t *state); // NULL without an error: it does not exist
    json_t *(*create)(struct wf_tf_op *op, json_t *planned);
    // fields lists the names of the protobuf fields that have changed, and may be empty.
    json_t *(*update)(struct wf_tf_op *op, json_t *prior, json_t *planned, json_t *fields);
    void (*remove)(struct wf_tf_op *op, json_t *state);
    void (*validate)(struct wf_tf_op *op, const json_t *config); // optional
    // Optional. Amends the plan of an update.
    void (*plan)(struct wf_tf_op *op, json_t *prior, json_t *planned);
    // The attributes in an import ID, such as "schedule/id". NULL: it cannot be imported.
    const char *import_id;
    bool overwrites; // create() takes over a value that exists
};

struct wf_tf_type {
    const char *name, *description;
    const ProtobufCMessageDescriptor *message;
    const struct wf_section *section; // for a secret, that of its owner; may be NULL
    const struct wf_method *setter;   // of a secret
    const struct wf_tf_type *owner;   // its deletion also deletes this resource; may be NULL
    const char *owner_attribute;      // has the owner's name
    const char *grant_prefix;         // of its Grant's ID, if the cluster can suspend it
    const struct wf_tf_driver *driver;
    struct wf_tf_attribute *attributes;
    struct wf_tf_type *next;
};

struct wf_tf_catalog {
    struct wf_setup *setup; // its arena holds the types
    struct wf_method_table *methods;
    json_t *comments;
    struct wf_tf_type provider, *resources, *data_sources;
};

// The schema must outlive the catalog. If memory runs out, the process ends.
struct wf_tf_catalog *wf_tf_catalog_new(const struct wf_schema *schema);
void wf_tf_catalog_free(struct wf_tf_catalog *c);

// Return NULL if the list has no such name.
const struct wf_tf_type *wf_tf_find_type(const struct wf_tf_type *list, const char *name);
struct wf_tf_attribute *wf_tf_find_attribute(struct wf_tf_attribute *list, const char *name);

// Returns a new "", 0, false or [].
json_t *wf_tf_zero(const struct wf_tf_attribute *a);

// Returns Terraform's word for it, such as "string".
const char *wf_tf_shape_name(enum wf_tf_shape shape);

#endif
