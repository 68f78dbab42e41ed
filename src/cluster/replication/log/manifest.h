// SPDX-License-Identifier: Apache-2.0
// The data of a raft snapshot: it names a state image and does not hold the state.
//
// Bytes: u8 version 1, i64 time, then struct wf_image_info: u64 index, u64 size, hash, digest.
#ifndef WF_REPLICATION_MANIFEST_H
#define WF_REPLICATION_MANIFEST_H

#include <stdbool.h>

#include "base/clock.h"
#include "cluster/replication/io/env.h"
#include "cluster/replication/io/fsm.h"
#include "cluster/replication/log/log_store.h"

enum { WF_MANIFEST_SIZE = 1 + 8 + 8 + 8 + 2 * WF_HASH_SIZE };

void wf_manifest_encode(uint8_t out[WF_MANIFEST_SIZE], wf_unix_ms time,
                        const struct wf_image_info *info);

// Returns WF_OK or WF_DATA_LOSS.
int wf_manifest_decode(struct wf_bytes in, wf_unix_ms *time, struct wf_image_info *info);

// Copies a manifest together with its bytes. Returns WF_RESOURCE_EXHAUSTED and leaves *to empty if
// memory runs out. wf_manifest_free() also leaves the manifest empty.
int wf_manifest_copy(const struct wf_manifest *from, struct wf_manifest *to);
void wf_manifest_free(struct wf_manifest *m);

// Writes "<dir>/<hex of hash><suffix>". Returns WF_OK, or WF_INVALID_ARGUMENT if the path is too
// long.
enum { WF_IMAGE_PATH_MAX = 512 };
int wf_image_path(char out[WF_IMAGE_PATH_MAX], const char *dir, const struct wf_image_info *info,
                  const char *suffix);

// Checks that the file holds that image. Any thread. Returns WF_DATA_LOSS for other bytes.
// Only an error of the file itself is written to err.
int wf_image_check(const struct wf_files *files, const char *path, const struct wf_image_info *info,
                   struct wf_err *err);

// Up to this size, the previous snapshot is kept to be overwritten by the next. That saves writes,
// but takes as much disk space as the state.
enum { WF_IMAGE_SPARE_MAX = 256 * 1024 * 1024 };

#endif
