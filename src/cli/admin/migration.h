// SPDX-License-Identifier: Apache-2.0
// The import commands that compare a dump with the cluster. Each function that returns an exit code
// reports its own failure.
#ifndef WF_CLI_ADMIN_MIGRATION_H
#define WF_CLI_ADMIN_MIGRATION_H

#include "cli/core/cli.h"
#include "config/code/merge/merge.h"

int wf_cli_run_import_apply(struct wf_cli *cli);
int wf_cli_run_import_replay(struct wf_cli *cli);

// Reads the dump in the argument FILE, compares it with the cluster, and returns the result of then().
int wf_cli_with_merge(struct wf_cli *cli, const char *pager,
                      int (*then)(struct wf_cli *cli, struct wf_import_merge *m, void *ctx),
                      void *ctx);
void wf_cli_put_schedule_comparison(struct wf_cli *cli, const struct wf_import_merge *m);

// The file with an import's notes. It also tells `apply` that the folder came from a dump.
#define WF_IMPORT_NOTES_FILE "not-carried-over.txt"

#endif
