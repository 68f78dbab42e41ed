// SPDX-License-Identifier: Apache-2.0
#include "cluster/pki/cluster_file.h"

#include <cyaml/cyaml.h>
#include <stdio.h>
#include <string.h>

#include "base/address.h"
#include "base/text/host.h"
#include "base/text/name.h"
#include "base/file_write.h"

static const cyaml_schema_field_t member_fields[] = {
    CYAML_FIELD_STRING("name", CYAML_FLAG_DEFAULT, struct wf_cluster_member, name, 1),
    CYAML_FIELD_STRING("region", CYAML_FLAG_DEFAULT, struct wf_cluster_member, region, 1),
    CYAML_FIELD_STRING("address", CYAML_FLAG_DEFAULT, struct wf_cluster_member, address, 1),
    CYAML_FIELD_END};

static const cyaml_schema_value_t member_value = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct wf_cluster_member, member_fields)};

static const cyaml_schema_field_t fields[] = {
    CYAML_FIELD_STRING("name", CYAML_FLAG_DEFAULT, struct wf_cluster_file, name, 1),
    CYAML_FIELD_STRING("id", CYAML_FLAG_DEFAULT, struct wf_cluster_file, id, 32),
    CYAML_FIELD_STRING("backup_key", CYAML_FLAG_DEFAULT, struct wf_cluster_file, backup_key, 1),
    CYAML_FIELD_SEQUENCE_COUNT("members", CYAML_FLAG_DEFAULT, struct wf_cluster_file, members,
                               n_members, &member_value, 0, WF_MEMBERS_MAX),
    CYAML_FIELD_END};

static const cyaml_schema_value_t schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct wf_cluster_file, fields)};

int wf_cluster_file_load(struct wf_cluster_file *out, const char *path, struct wf_err *err)
{
    static const cyaml_config_t settings = {.mem_fn = cyaml_mem};
    WF_SCOPED_BUF(text, 64 * 1024);
    struct wf_cluster_file *loaded = NULL;
    int rc = wf_file_read(path, NULL, &text, err);
    if (rc == WF_OK && text.len == 0)
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "%s is empty", path);
    if (rc == WF_OK) {
        cyaml_err_t bad = cyaml_load_data(text.data, text.len, &settings, &schema,
                                          (cyaml_data_t **)&loaded, NULL);
        if (bad != CYAML_OK)
            rc = wf_fail(err, WF_INVALID_ARGUMENT,
                         "%s is not a cluster.yaml of `watchfire init`: %s", path,
                         cyaml_strerror(bad));
    }
    if (rc == WF_OK && !loaded) // only comments
        return wf_fail(err, WF_INVALID_ARGUMENT, "%s is empty", path);
    if (rc == WF_OK) {
        *out = *loaded;
        cyaml_free(&settings, &schema, loaded, 0);
    }
    return rc;
}

void wf_cluster_file_write(const struct wf_cluster_file *c, struct wf_buf *out)
{
    wf_buf_printf(out,
                  "# Made by `watchfire init`, for `watchfire init --ca`.\n"
                  "name: \"%s\"\nid: \"%s\"\nbackup_key: \"%s\"\nmembers:\n",
                  c->name, c->id, c->backup_key);
    for (unsigned i = 0; i < c->n_members; i++)
        wf_buf_printf(out, "  - {name: \"%s\", region: \"%s\", address: \"%s\"}\n",
                      c->members[i].name, c->members[i].region, c->members[i].address);
}

int wf_cluster_file_add(struct wf_cluster_file *c, const struct wf_cluster_member *m, bool replace,
                        struct wf_err *err)
{
    unsigned n = 0;
    for (unsigned i = 0; i < c->n_members; i++) {
        const struct wf_cluster_member *old = &c->members[i];
        bool same_name = strcmp(old->name, m->name) == 0;
        if (same_name && !replace)
            return wf_fail(err, WF_ALREADY_EXISTS, "there is a node %s at %s already", old->name,
                           old->address);
        if (!same_name && strcmp(old->address, m->address) == 0)
            return wf_fail(err, WF_ALREADY_EXISTS,
                           "there is a node %s at %s already; if %s takes its place, add "
                           "--remove-node %s",
                           old->name, old->address, m->name, old->name);
        if (!same_name)
            c->members[n++] = *old;
    }
    if (n >= WF_MEMBERS_MAX)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "a cluster has at most %d members",
                       WF_MEMBERS_MAX);
    c->members[n++] = *m;
    c->n_members = n;
    return WF_OK;
}

const struct wf_cluster_member *wf_cluster_file_find(const struct wf_cluster_file *c,
                                                     const char *name)
{
    for (unsigned i = 0; i < c->n_members; i++)
        if (strcmp(c->members[i].name, name) == 0)
            return &c->members[i];
    return NULL;
}

int wf_cluster_file_remove(struct wf_cluster_file *c, const char *name, struct wf_err *err)
{
    const struct wf_cluster_member *m = wf_cluster_file_find(c, name);
    if (!m)
        return wf_fail(err, WF_NOT_FOUND, "cluster.yaml has no node %s", name);
    unsigned at = (unsigned)(m - c->members);
    c->n_members--;
    memmove(&c->members[at], &c->members[at + 1], (c->n_members - at) * sizeof *m);
    return WF_OK;
}

// --- names and addresses -------------------------------------------------------------------------

int wf_cluster_check_name(const char *what, const char *name, struct wf_err *err)
{
    if (wf_name_ok(name))
        return WF_OK;
    return wf_fail(err, WF_INVALID_ARGUMENT, "\"%s\" is not a valid name for a %s: " WF_NAME_RULE,
                   name, what);
}

int wf_cluster_host(const char *address, char host[WF_ADDRESS_MAX + 1], struct wf_err *err)
{
    if (!wf_address_ok(address, 1) || !wf_host_converts(address) || strpbrk(address, "\"'\\#,{}"))
        return wf_fail(err, WF_INVALID_ARGUMENT, "\"%s\" is not an address HOST:PORT", address);
    bool bracketed = address[0] == '[';
    int len = (int)(strrchr(address, ':') - address);
    snprintf(host, WF_ADDRESS_MAX + 1, "%.*s", bracketed ? len - 2 : len, address + bracketed);
    return WF_OK;
}

int wf_cluster_member_parse(const char *text, struct wf_cluster_member *m, struct wf_err *err)
{
    const char *at = strchr(text, '@'), *equals = at ? strchr(at, '=') : NULL;
    char host[WF_ADDRESS_MAX + 1];
    if (!equals || equals - at > WF_NODE_NAME_MAX + 1 || at - text > WF_NODE_NAME_MAX)
        return wf_fail(err, WF_INVALID_ARGUMENT, "\"%s\" is not NAME@REGION=HOST:PORT", text);
    snprintf(m->name, sizeof m->name, "%.*s", (int)(at - text), text);
    snprintf(m->region, sizeof m->region, "%.*s", (int)(equals - at - 1), at + 1);
    const char *address = WF_HOST_ASCII(equals + 1);
    int rc = wf_cluster_host(address, host, err);
    if (rc == WF_OK)
        rc = wf_cluster_check_name("node", m->name, err);
    if (rc == WF_OK)
        rc = wf_cluster_check_name("region", m->region, err);
    if (rc == WF_OK)
        snprintf(m->address, sizeof m->address, "%s", address);
    return rc;
}
