// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/founders.h"

#include <stdio.h>
#include <string.h>

#include "daemon/admin/ask_peer.h"
#include "daemon/admin/begin.h"
#include "state/core/methods.h"

// Returns true if name is one of the words, which are separated by commas.
static bool lists(const char *words, const char *name)
{
    size_t n = strlen(name);
    for (const char *w = words; w; w = strchr(w, ',')) {
        w += *w == ',';
        if (strncmp(w, name, n) == 0 && (w[n] == ',' || w[n] == '\0'))
            return true;
    }
    return false;
}

static unsigned count_words(const char *words)
{
    unsigned n = words != NULL;
    for (const char *w = words; w && (w = strchr(w, ',')); w++)
        n++;
    return n;
}

static void add(void *ctx, const Wf__Member *m)
{
    struct wf_founders *f = ctx;
    unsigned i = f->list.members_count;
    if (m->role != WF__MEMBER_ROLE__VOTER || i == WF_MEMBERS_MAX)
        return;
    if (lists(f->without, m->name)) {
        f->left_out++;
        return;
    }
    struct wf_member *to = &f->members[i];
    snprintf(to->name, sizeof to->name, "%s", m->name);
    snprintf(to->region, sizeof to->region, "%s", m->region);
    snprintf(to->address, sizeof to->address, "%s", m->address);
    f->names[i] = (struct wf_config_member){to->name, to->region, to->address};
    f->list.members_count++;
}

void wf_founders_text(const struct wf_config_bootstrap *b, char out[WF_FOUNDERS_TEXT])
{
    size_t n = 0;
    out[0] = '\0';
    for (unsigned i = 0; i < b->members_count && n < WF_FOUNDERS_TEXT; i++)
        n += (size_t)snprintf(out + n, WF_FOUNDERS_TEXT - n, "%s%s", i ? ", " : "",
                              b->members[i].name);
}

int wf_founders_find(struct wf_founders *f, const struct wf_config *config, struct wf_state *backup,
                     const char *without, struct wf_err *err)
{
    char text[WF_FOUNDERS_TEXT];
    *f = (struct wf_founders){.config = *config, .without = without, .list.members = f->names};
    f->config.bootstrap = &f->list;
    int rc = wf_state_each_member(backup, add, f, err);
    if (rc != WF_OK)
        return rc;
    wf_founders_text(&f->list, text);
    if (f->left_out != count_words(without))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_CONFIG,
                              "--without %s: not all of these are voters in the backup; the others "
                              "there are %s",
                              without, text);
    for (unsigned i = 0; i < f->list.members_count; i++)
        if (strcmp(f->members[i].name, config->node.name) == 0)
            return WF_OK;
    return wf_fail_reason(
        err, WF_INVALID_ARGUMENT, WF_WHY_CONFIG,
        "%s would not be an initial member: %s. To restore onto different machines, list all of "
        "them in bootstrap.members of each, and add --bootstrap",
        config->node.name, text[0] ? text : "the backup names no voters");
}

struct rest {
    const struct wf_config_bootstrap *founders;
    bool any;
};

static void tell_of(void *ctx, const Wf__Member *m)
{
    struct rest *r = ctx;
    for (unsigned i = 0; i < r->founders->members_count; i++)
        if (strcmp(r->founders->members[i].name, m->name) == 0)
            return;
    printf("No longer a member: %s at %s\n", m->name, m->address);
    r->any = true;
}

void wf_founders_tell_of_rest(const struct wf_config_bootstrap *b, struct wf_state *backup)
{
    struct rest r = {b, false};
    (void)wf_state_each_member(backup, tell_of, &r, &(struct wf_err){0}); // it was read before
    if (r.any)
        printf("Old servers that come back can run as a second cluster. Remove them from\n"
               "clients' endpoints, monitoring, DNS and load balancers now. For each:\n"
               "  watchfire init --ca DIR --remove-node OLD   # where the CA is\n"
               "Later, add others in their place:\n"
               "  watchfire init --ca DIR --add-node NEW@REGION=HOST:PORT\n"
               "  watchfire cluster add NEW REGION HOST:PORT   # then start it\n"
               "  watchfire cluster promote NEW\n");
}

struct others {
    const struct wf_config_bootstrap *asked; // these were asked already; may be NULL
    unsigned n;
    char at[WF_MEMBERS_MAX][WF_ADDRESS_MAX + 1];
};

static void add_other(void *ctx, const Wf__Member *m)
{
    struct others *o = ctx;
    bool asked = o->n == WF_MEMBERS_MAX;
    for (unsigned i = 0; o->asked && i < o->asked->members_count; i++)
        asked |= strcmp(o->asked->members[i].address, m->address) == 0;
    if (!asked)
        snprintf(o->at[o->n++], sizeof o->at[0], "%s", m->address);
}

// The request is refused, but the handshake shows that a node of the old cluster is there.
static int check_silent(struct wf_tls *tls, const char *address, struct wf_err *err)
{
    struct wf_peer_call call = {.address = address,
                                .path = WF_METHOD_PATH(Cluster, GetClusterStatus),
                                .response_type = &wf__get_cluster_status_response__descriptor,
                                .timeout_ms = 3000};
    (void)wf_ask_peer(tls, &call, &(struct wf_err){0});
    protobuf_c_message_free_unpacked(call.response, NULL);
    if (call.peer.kind != WF_ID_NODE)
        return WF_OK;
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_CLUSTER_RUNNING,
                          "the cluster is running: %s answers at %s. Recovering from a surviving "
                          "server loses less (docs/runbooks/lost-quorum.md). To restore anyway, "
                          "stop it first. If that machine is not yours, add --set refuse_nodes=%s. "
                          "To test the backups, add --check",
                          call.peer.name, address, call.peer.name);
}

int wf_founders_check_others(const struct wf_config *config, struct wf_tls *tls,
                             struct wf_state *backup, struct wf_err *err)
{
    bool anonymous = wf_tls_identity(tls)->kind == WF_ID_NONE;
    struct others o = {.asked = anonymous ? NULL : config->bootstrap};
    int rc = wf_state_each_member(backup, add_other, &o, err);
    for (unsigned i = 0; rc == WF_OK && i < o.n; i++)
        rc = anonymous ? check_silent(tls, o.at[i], err)
                       : wf_begin_check_gone(config, tls, o.at[i], err);
    return rc;
}

void wf_founders_revive(const struct wf_config_bootstrap *b, struct wf_state *backup)
{
    for (unsigned i = 0; i < b->members_count; i++)
        if (wf_state_revive(backup, b->members[i].name))
            printf("%s was removed before the backup, and is a member again. So is whoever\n"
                   "has an old certificate of it, unless that was revoked.\n",
                   b->members[i].name);
}

void wf_founders_warn_of_revoked(const struct wf_config_bootstrap *b, struct wf_revoked *revoked)
{
    wf_unix_ms until;
    for (unsigned i = 0; i < b->members_count; i++)
        if (wf_revoked_has_node(revoked, b->members[i].name, &until))
            printf("Certificates of %s were revoked. %s the others\n"
                   "wait for it forever: then restore again with --without %s.\n",
                   b->members[i].name,
                   until > wf_clock_unix_ms() ? "A new one does not help, so"
                                              : "Unless it has a newer one,",
                   b->members[i].name);
}
