// SPDX-License-Identifier: Apache-2.0
// The exported record and its hash chain: hash[n] = SHA-256(hash[n-1] || canonical[n]), hash[0] =
// 32 zero bytes. The check itself does no I/O; the file is read and written through stdio. One
// thread.
//
// An export begins with the eight bytes "WFLOG\0\0\1". Then each record has the length of its
// canonical bytes (four bytes, little-endian), these bytes, and the 32 bytes of its hash. Nothing
// follows the last record.
#ifndef WF_CLI_RECORD_H
#define WF_CLI_RECORD_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "base/hash.h"
#include "base/result.h"

struct wf_record_chain {
    uint64_t seq;               // of the last valid record; 0: none yet
    uint8_t head[WF_HASH_SIZE]; // its hash
};

void wf_record_begin(struct wf_record_chain *chain);

// Check the next record. Returns DATA_LOSS, with the seq in the message, if the record does not
// continue the chain: records are missing, the bytes are not an event, or the hash is wrong.
int wf_record_next(struct wf_record_chain *chain, const uint8_t *canonical, size_t len,
                   const uint8_t *hash, size_t hash_len, struct wf_err *err);

int wf_record_write_head(FILE *f, struct wf_err *err);
int wf_record_write(FILE *f, const uint8_t *canonical, size_t len, const uint8_t hash[WF_HASH_SIZE],
                    struct wf_err *err);

// Check a whole export. progress(ctx, bytes) is called from time to time; it may be NULL.
int wf_record_verify_file(FILE *f, struct wf_record_chain *chain,
                          void (*progress)(void *ctx, uint64_t bytes), void *ctx,
                          struct wf_err *err);

#endif
