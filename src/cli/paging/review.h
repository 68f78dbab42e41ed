// SPDX-License-Identifier: Apache-2.0
// Prints the answer to `watchfire report review`.
#ifndef WF_CLI_PAGING_REVIEW_H
#define WF_CLI_PAGING_REVIEW_H

#include "cli/core/cli.h"

int wf_cli_show_review(struct wf_cli *cli, const ProtobufCMessage *response);

#endif
