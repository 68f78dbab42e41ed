// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/node/bootstrap.h"

#include "base/assert.h"
#include "cluster/replication/raft/configuration.h"

int wf_bootstrap_encode(const struct wf_member *members, unsigned n, struct wf_bytes *out,
                        struct wf_err *err)
{
    WF_ASSERT(n > 0);
    return wf_configuration_encode(members, n, out, err);
}

void wf_bootstrap_free(struct wf_bytes configuration)
{
    raft_free((void *)configuration.data);
}

int wf_bootstrap(struct wf_log_store *store, const struct wf_member *members, unsigned n,
                 struct wf_err *err)
{
    struct wf_bytes configuration;
    int rc = wf_bootstrap_encode(members, n, &configuration, err);
    if (rc != WF_OK)
        return rc;
    rc = store->bootstrap(store->ctx, configuration, err);
    wf_bootstrap_free(configuration);
    return rc;
}

int wf_check_not_ended(struct wf_log_store *store, struct wf_err *err)
{
    struct wf_fence fence;
    store->fence(store->ctx, &fence);
    if (fence.ended[0] == '\0')
        return WF_OK;
    if (wf_reason_is(fence.ended, WF_WHY_MISLED))
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_MISLED,
                              "%s. Its data may be forged: keep its disk, and replace it under "
                              "a new name (docs/runbooks/quarantined-node.md)",
                              fence.why);
    return wf_fail_reason(
        err, WF_FAILED_PRECONDITION, wf_reason_of(fence.ended),
        "%s. To use the machine again, empty its data directory and add it under a new name. "
        "Its data is intact: only if the others are gone, or this is wrong, \"watchfired recover "
        "--config FILE --force --leave-behind\" makes it a cluster of its own",
        fence.why);
}

int wf_recover(struct wf_log_store *store, const struct wf_member *self, uint64_t incarnation,
               struct wf_err *err)
{
    struct wf_bytes configuration;
    WF_ASSERT(self->role == WF_VOTER);
    int rc = wf_bootstrap_encode(self, 1, &configuration, err);
    if (rc != WF_OK)
        return rc;
    rc = store->recover(store->ctx, incarnation, configuration, err);
    wf_bootstrap_free(configuration);
    return rc;
}
