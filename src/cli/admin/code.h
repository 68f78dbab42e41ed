// SPDX-License-Identifier: Apache-2.0
// Configuration as code: the commands, and what they share. Each function reports its failure and
// returns an exit code.
#ifndef WF_CLI_CODE_H
#define WF_CLI_CODE_H

#include "cli/core/cli.h"

struct wf_apply_plan;
struct wf_setup;
struct wf_section;

int wf_cli_run_apply(struct wf_cli *cli);
int wf_cli_run_export_setup(struct wf_cli *cli);
// Exports for Terraform or calls wf_cli_run_export_setup(), as --format says.
int wf_cli_run_export_format(struct wf_cli *cli);
int wf_cli_run_import(struct wf_cli *cli);
// Imports the argument FILE, with --keys and --backup. Returns a wf_code and reports nothing.
int wf_cli_read_dump(struct wf_cli *cli, const char *pager, struct wf_setup *s, unsigned *agreeing,
                     struct wf_err *err);
void wf_cli_put_notes(FILE *out, const struct wf_setup *s, unsigned width);
// Shows a plan with its consequences and contacts, asks, and applies its diff.
int wf_cli_carry_out(struct wf_cli *cli, struct wf_apply_plan *plan);
// Adds the file of --keys to the dump, as its last line.
int wf_cli_add_keys(struct wf_cli *cli, const char *file, struct wf_buf *dump, struct wf_err *err);

// False if the caller's token is from before this section existed, and cannot read it. Reports nothing.
// Requires a successful wf_cli_client().
bool wf_cli_is_supported(struct wf_cli *cli, struct wf_setup *s, const struct wf_section *section);

// Reads the files of the argument DIR. Mistakes in them become remarks, and are no failure here.
int wf_cli_read_files(struct wf_cli *cli, struct wf_setup *s);
// Prints the remarks as errors. False if there are none.
bool wf_cli_print_remarks(struct wf_cli *cli, const struct wf_setup *s);

// Adds the cluster's things of a section that has a list_method.
int wf_cli_fetch(struct wf_cli *cli, struct wf_setup *s, const struct wf_section *section);

// Proposes the contact methods of the section "contacts". One user's failure does not stop the others.
int wf_cli_propose_contacts(struct wf_cli *cli, const struct wf_setup *files, bool confirmed);

// Starts a progress bar, which only a terminal shows.
void wf_cli_progress(struct wf_cli *cli, struct wf_progress *bar, const char *what);

#endif
