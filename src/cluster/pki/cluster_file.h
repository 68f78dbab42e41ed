// SPDX-License-Identifier: Apache-2.0
// cluster.yaml of `watchfire init`: the data that later changes need. A plain value; one thread.
#ifndef WF_PKI_CLUSTER_FILE_H
#define WF_PKI_CLUSTER_FILE_H

#include <stdbool.h>

#include "base/buf.h"
#include "base/limits.h"
#include "base/result.h"
#include "base/seal.h"

struct wf_cluster_member {
    char name[WF_NODE_NAME_MAX + 1];
    char region[WF_NODE_NAME_MAX + 1];
    char address[WF_ADDRESS_MAX + 1];
};

struct wf_cluster_file {
    char name[WF_NODE_NAME_MAX + 1];
    char id[33];                    // 32 hexadecimal digits
    char backup_key[WF_BECH32_MAX]; // the public key
    struct wf_cluster_member members[WF_MEMBERS_MAX];
    unsigned n_members;
};

int wf_cluster_file_load(struct wf_cluster_file *out, const char *path, struct wf_err *err);
void wf_cluster_file_write(const struct wf_cluster_file *c, struct wf_buf *out);

// Add a member at the end. Returns ALREADY_EXISTS if the name or the address is taken. With
// replace, a member of the same name is removed first. Returns RESOURCE_EXHAUSTED if there are
// already WF_MEMBERS_MAX members.
int wf_cluster_file_add(struct wf_cluster_file *c, const struct wf_cluster_member *m, bool replace,
                        struct wf_err *err);

// Returns the member with that name, or NULL.
const struct wf_cluster_member *wf_cluster_file_find(const struct wf_cluster_file *c,
                                                     const char *name);
// Remove a member. The others keep their order. Returns NOT_FOUND if no member has that name.
int wf_cluster_file_remove(struct wf_cluster_file *c, const char *name, struct wf_err *err);

// Parse "NAME@REGION=HOST:PORT" into a member.
int wf_cluster_member_parse(const char *text, struct wf_cluster_member *m, struct wf_err *err);
// Copy the host from "HOST:PORT" or "[V6]:PORT", without brackets.
int wf_cluster_host(const char *address, char host[WF_ADDRESS_MAX + 1], struct wf_err *err);
// Check a name. what says what has the name, such as "user", for the error message.
int wf_cluster_check_name(const char *what, const char *name, struct wf_err *err);

#endif
