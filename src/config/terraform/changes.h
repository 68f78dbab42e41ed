// SPDX-License-Identifier: Apache-2.0
// The changes of a plan, as far as Terraform has revealed them, and the choice of those that a dry run
// needs. The caller serializes access to a list. Changes live as long as the process.
//
// Updates and deletions are carried into all later dry runs, because they can be harmful together.
// Most creations matter only to the changes that name them, which keeps a large first plan linear.
#ifndef WF_TERRAFORM_CHANGES_H
#define WF_TERRAFORM_CHANGES_H

#include "config/terraform/dry_run.h"

enum { WF_TF_CARRIED_MAX = 200 };

// A replacement is a deletion and a creation.
struct wf_tf_change {
    const struct wf_tf_type *type;
    enum wf_tf_action { WF_TF_CREATE, WF_TF_UPDATE, WF_TF_DELETE } action;
    json_t *value;                 // as planned; for a deletion, the state
    json_t *unknown;               // the names of the attributes that only the apply will know
    json_t *calls;                 // see wf_tf_record()
    char *driver_error;            // likewise
    json_t *dependents;            // from ListDependents; NULL until needed
    struct wf_tf_change *replaces; // the deletion that belongs to this creation
    struct wf_tf_op *op;           // waits for the result; NULL afterwards
    bool carried;
    bool incomplete; // a creation with unknown values: its consequences would be wrong
    bool refused;    // by the latest dry run that included it
    bool warned, failed;
    unsigned selection; // the latest that included it
};

struct wf_tf_changes {
    GPtrArray *all;
    GHashTable *by_name; // of GSList
    unsigned selection;
    bool truncated; // the plan is too large, so earlier changes are no longer carried
};

// config is NULL for a deletion. Unknown values are taken from prior, where there is one.
struct wf_tf_change *wf_tf_change_new(struct wf_tf_op *op, enum wf_tf_action action, json_t *prior,
                                      json_t *config, json_t *planned);

void wf_tf_changes_init(struct wf_tf_changes *list);
void wf_tf_changes_add(struct wf_tf_changes *list, struct wf_tf_change *c);

// Replaces the contents of out with the waiting changes that are (or are not) incomplete, the carried
// changes, and all that they name. Deletions come first, as in an apply.
void wf_tf_changes_select(struct wf_tf_changes *list, bool incomplete, GPtrArray *out);

// Returns the first change of a resource of a kind such as "policy", or NULL.
const struct wf_tf_change *wf_tf_changes_find(const struct wf_tf_changes *list, const char *kind,
                                              const char *name);

// True if c names a resource that the plan creates, but the dry run could not.
bool wf_tf_changes_lack(const struct wf_tf_changes *list, const struct wf_tf_change *c);

#endif
