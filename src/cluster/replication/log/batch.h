// SPDX-License-Identifier: Apache-2.0
// The data of a raft entry: all commands that waited in one turn, and the index that the entry must
// get. Pure.
//
// Bytes: u8 version 1, u64 index, i64 time, u32 count; then for each command the u64 id of the
// member that received it from a client, u32 length and the bytes.
#ifndef WF_REPLICATION_BATCH_H
#define WF_REPLICATION_BATCH_H

#include <stddef.h>
#include <stdint.h>

#include "base/clock.h"
#include "base/result.h"
#include "cluster/replication/io/fsm.h"

enum { WF_BATCH_HEADER = 21, WF_BATCH_PER_COMMAND = 12 };

// Writes the header. out has WF_BATCH_HEADER bytes.
void wf_batch_put_header(uint8_t *out, uint64_t index, wf_unix_ms time, uint32_t n);

// Writes one command at out, which must have room for it. Returns the position for the next
// command.
uint8_t *wf_batch_put_command(uint8_t *out, uint64_t via, struct wf_bytes command);

// Decodes an entry. out->commands and out->via are set to commands and via, which have room for
// WF_ENTRY_COMMANDS_MAX each. out->term is not changed. Returns WF_DATA_LOSS if the bytes are not a
// batch.
int wf_batch_decode(struct wf_bytes in, struct wf_bytes *commands, uint64_t *via,
                    struct wf_batch *out);

#endif
