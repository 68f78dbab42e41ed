// SPDX-License-Identifier: Apache-2.0
// Writes an edition of the status site into the folder "site" of the data directory, and runs the
// operator's program on it (docs/guides/status-page.md). Each run has a thread of its own, since disks and
// programs hang. The functions are for the owner's thread, and only wf_publisher_close() waits.
#ifndef WF_DAEMON_PUBLISHER_H
#define WF_DAEMON_PUBLISHER_H

#include "base/clock.h"
#include "base/limits.h"
#include "base/result.h"
#include "base/work/task.h"
#include "html/site/edition.h"

// The owner makes it with zeros, and sets the first two.
struct wf_publisher {
    const char *programs; // the folder, or NULL
    const char *data_dir;
    bool running; // until wf_publisher_ended() has said so

    struct wf_task task;
    atomic_bool stop;
    atomic_bool current; // the folder holds nothing older than the last run's edition
    // The run's, while it lasts.
    char program[WF_NAME_MAX + 1];
    wf_mono_ns deadline;
    struct wf_edition *edition;
    struct wf_edition *there; // what the second home has; NULL: not known
    struct wf_err failure;
};

// Begins a run, and takes the caller's reference. Requires that none is running.
// Without an edition, the run only deletes the folder, and its failure means nothing.
void wf_publisher_start(struct wf_publisher *p, struct wf_edition *e, const char *program);
// True once for each run, when it has ended. *failure is "" if it went well.
bool wf_publisher_ended(struct wf_publisher *p, const char **failure);
// Has a run ended, and takes nothing for granted in the next one. Call it again until none is running.
void wf_publisher_forget(struct wf_publisher *p);
void wf_publisher_close(struct wf_publisher *p);

extern const struct wf_work wf_publisher_work;

#endif
