// SPDX-License-Identifier: Apache-2.0
// `watchfired recover` without --inspect or --force (docs/reference/recovery.md). It surveys the cluster
// while the server keeps paging, asks once, and pauses the server only to rewrite its membership. Main
// thread; prints on stdout, and reads the answer from stdin.
#ifndef WF_DAEMON_RECOVERY_H
#define WF_DAEMON_RECOVERY_H

#include "daemon/runtime/config.h"

struct wf_recovery_options {
    bool yes;
    bool leave_behind; // continue although a member may run, or this machine's clock is behind
    const char
        *cli_args; // what `watchfire` needs to find this server, for the commands that are printed
};

// A refusal, and any answer but yes, has the reason CLUSTER_RUNNING.
int wf_recovery_run(const struct wf_config *config, const struct wf_recovery_options *o,
                    struct wf_err *err);

#endif
