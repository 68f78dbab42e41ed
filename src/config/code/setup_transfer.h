// SPDX-License-Identifier: Apache-2.0
// Carries the result of an import from the parser process to the node. One thread.
#ifndef WF_CODE_SETUP_TRANSFER_H
#define WF_CODE_SETUP_TRANSFER_H

#include "config/code/setup.h"

// agreeing is the count from wf_import().
void wf_setup_encode(const struct wf_setup *s, unsigned agreeing, struct wf_buf *out);

// Fills an empty setup from untrusted bytes. Its messages go into the arena, which should have a limit
// and must outlive the setup. False if the bytes are malformed or the arena is full.
bool wf_setup_decode(struct wf_setup *s, struct wf_reader *r, struct wf_arena *a,
                     unsigned *agreeing);

// The same for s->report, which comes before the setup.
void wf_report_encode(const struct wf_setup *s, struct wf_buf *out);
bool wf_report_decode(struct wf_setup *s, struct wf_reader *r, struct wf_arena *a);

#endif
