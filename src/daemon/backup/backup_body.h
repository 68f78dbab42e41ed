// SPDX-License-Identifier: Apache-2.0
// Prepares the body of a backup for encryption. Both functions compress if label->compressed is
// set, and fill in the label's size and hash. Calls block.
#ifndef WF_DAEMON_BACKUP_BODY_H
#define WF_DAEMON_BACKUP_BODY_H

#include "daemon/backup/backup_format.h"
#include "state/state.h"

// The file at path from offset to its end, or data if path is NULL.
struct wf_backup_body {
    const char *path;
    uint64_t offset;
    const uint8_t *data;
    uint64_t size;
};

// Checks a pinned state and writes it to a temporary file, which the caller removes, also after a
// failure. The label precedes the body and contains its hash, so the body cannot go straight into
// the backup. Compression needs no uncompressed copy.
int wf_backup_body_of_state(struct wf_state_image *pin, const char *path,
                            struct wf_backup_label *label, struct wf_backup_body *out,
                            struct wf_err *err);

// The same, always compressed, but without the slow check of the state's structure. The file begins
// with a hole of at least WF_BACKUP_BODY_HOLE_MIN bytes.
enum { WF_BACKUP_BODY_HOLE_MIN = 16 };
int wf_backup_body_of_pages(struct wf_state_image *pin, const char *path,
                            struct wf_backup_label *label, struct wf_backup_body *out,
                            struct wf_err *err);

// Returns the free space with which it is worth trying to compress a state. Most shrink to a third.
// Compression fails with NO_ROOM before it fills the disk.
static inline uint64_t wf_backup_body_room(uint64_t state_size)
{
    return state_size / 2;
}

// *out points into records or into buffer, which must be empty.
int wf_backup_body_of_log(struct wf_bytes records, struct wf_buf *buffer,
                          struct wf_backup_label *label, struct wf_backup_body *out,
                          struct wf_err *err);

#endif
