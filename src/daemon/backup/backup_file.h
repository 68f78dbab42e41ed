// SPDX-License-Identifier: Apache-2.0
// One backup file on a disk, in the format of backup_format.h. A node writes the file and reads it
// back as a check. Later, the holder of the secret key can read it. All functions block; one thread
// at a time.
#ifndef WF_DAEMON_BACKUP_FILE_H
#define WF_DAEMON_BACKUP_FILE_H

#include "base/seal.h"
#include "daemon/backup/backup_body.h"
#include "net/tls/tls.h"

// The data needed to read back a file that was just written. Erase it with wf_seal_end().
struct wf_backup_proof {
    uint8_t head[WF_SEAL_HEAD];
    struct wf_seal seal;
};

// Write a new file at path, which is durable on return. tls signs the label. After a failure there is
// no file.
int wf_backup_file_write(const char *path, const char *public_key, struct wf_tls *tls,
                         const struct wf_backup_label *label, const struct wf_backup_body *body,
                         struct wf_backup_proof *proof, struct wf_err *err);

struct wf_backup_file; // an open backup file

// Open a file and read its label. A node of the cluster that tls belongs to must have signed the
// label. Reasons: WRONG_KEY, BACKUP_UNSIGNED. DATA_LOSS if the file is damaged.
int wf_backup_file_open(struct wf_backup_file **out, const char *path, const char *secret_key,
                        struct wf_tls *tls, struct wf_err *err);
// Open a file that the caller has just written.
int wf_backup_file_reopen(struct wf_backup_file **out, const char *path,
                          const struct wf_backup_proof *proof, struct wf_tls *tls,
                          struct wf_err *err);
void wf_backup_file_close(struct wf_backup_file *f);

const struct wf_backup_label *wf_backup_file_label(const struct wf_backup_file *f);
const char *wf_backup_file_by(const struct wf_backup_file *f); // the node that signed it

// Read and decompress the body, once. It is written to the file fd, or appended to out if fd is negative and
// out is not NULL. WF_OK means that the body is the one that was written.
int wf_backup_file_body(struct wf_backup_file *f, int fd, struct wf_buf *out, struct wf_err *err);
// After wf_backup_file_body() has failed: true if fd or out was at fault, and not the backup.
bool wf_backup_file_unwritten(const struct wf_backup_file *f);

#endif
