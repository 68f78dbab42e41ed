// SPDX-License-Identifier: Apache-2.0
// The file that `log export` writes, read and written through stdio. One thread.
//
// An export begins with the eight bytes "WFLOG\0\0\1". Then each record has the length of its
// canonical bytes (four bytes, little-endian), these bytes, and the 32 bytes of its hash. Nothing
// follows the last record.
#ifndef WF_CLI_RECORD_H
#define WF_CLI_RECORD_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "proto/event_chain.h"

int wf_record_write_head(FILE *f, struct wf_err *err);
int wf_record_write(FILE *f, const uint8_t *canonical, size_t len, const uint8_t hash[WF_HASH_SIZE],
                    struct wf_err *err);

// Check a whole export. progress(ctx, bytes) is called from time to time; it may be NULL.
// Initialises *chain, which the caller frees in any case.
int wf_record_verify_file(FILE *f, struct wf_event_chain *chain,
                          void (*progress)(void *ctx, uint64_t bytes), void *ctx,
                          struct wf_err *err);

#endif
