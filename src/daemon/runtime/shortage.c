// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/shortage.h"

#include <errno.h>
#include <sys/eventfd.h>
#include <sys/resource.h>
#include <unistd.h>

#include "base/disk.h"
#include "base/node_condition.h"
#include "net/tls/listener.h"

static bool lacks_descriptors(void)
{
    enum { NEEDED = 8 };
    int fds[NEEDED], n = 0;
    while (n < NEEDED && (fds[n] = eventfd(0, EFD_CLOEXEC)) >= 0)
        n++;
    bool lacks = n < NEEDED && (errno == EMFILE || errno == ENFILE);
    while (n > 0)
        close(fds[--n]);
    return lacks;
}

bool wf_has_used_up_descriptors(void)
{
    struct rlimit files;
    return getrlimit(RLIMIT_NOFILE, &files) == 0 &&
           wf_listeners_connections() < files.rlim_cur / 8 && lacks_descriptors();
}

unsigned wf_shortage_check(struct wf_shortage *s, const struct wf_config *config,
                           struct wf_metrics *metrics, uint64_t now_ms)
{
    // Outlasts the pause between two tests of a failing path, which is a quarter of the interval.
    uint64_t hold_ms = config->checks.interval_seconds * UINT64_C(250) + 5000;
    if (!s->listeners.over_limit)
        wf_listener_metrics_init(&s->listeners, metrics, NULL);
    uint64_t dropped =
        wf_metric_count(s->listeners.over_limit) + wf_metric_count(s->listeners.over_address);
    if (dropped > s->dropped || lacks_descriptors())
        s->until_ms = now_ms + hold_ms;
    s->dropped = dropped;
    return (now_ms < s->until_ms ? WF_NODE_NO_DESCRIPTORS : 0) |
           (wf_disk_lacks_inodes(config->data_dir) ? WF_NODE_NO_INODES : 0);
}
