// SPDX-License-Identifier: Apache-2.0
// `watchfired restore` without --config: builds the directory of a one-server cluster from a bucket or
// backup folder, and the backup key. Main thread; prints on stdout.
#ifndef WF_DAEMON_SERVE_RESTORE_H
#define WF_DAEMON_SERVE_RESTORE_H

#include "daemon/serve/options.h"

struct wf_serve_restore_options {
    struct wf_serve_options serve;
    char *from, *key_file, *s3_endpoint, *s3_region;
    gboolean check, expired;
};

// argv starts at "restore". With --help, prints the flags and exits. The caller frees o, also after a failure.
int wf_serve_restore_parse(struct wf_serve_restore_options *o, char **argv, struct wf_err *err);
void wf_serve_restore_options_free(struct wf_serve_restore_options *o);

// A failure leaves the directory empty. With o->check, uses a temporary directory and contacts no server.
int wf_serve_restore(struct wf_serve_restore_options *o, struct wf_err *err);

// `watchfired recovery-key`: reads the backup key, and prints the value of backup.recovery_key.
int wf_serve_print_recovery_key(struct wf_err *err);

#endif
