// SPDX-License-Identifier: Apache-2.0
// The folder or bucket that a restore reads. It is never changed, and a bucket's files are downloaded only when
// they are needed. Calls block; one thread.
#ifndef WF_DAEMON_BACKUP_SOURCE_H
#define WF_DAEMON_BACKUP_SOURCE_H

#include "daemon/backup/backup_shelf.h"
#include "daemon/backup/s3.h"

struct wf_backup_source {
    char *location;       // the folder, or s3://BUCKET/PREFIX
    char *state;          // the name of one state or log that was asked for; NULL: the newest
    GPtrArray *names;     // of the files; for a bucket, only of backups, markers and bundles
    struct wf_s3 *s3;     // NULL: a folder
    GPtrArray *downloads; // their paths
    wf_unix_ms listed_at;
};

// True if from ends like the name of a state or a log.
bool wf_backup_source_names_file(const char *from);

// Lists from, which is a folder or an S3 URL, and may end with the name of a file. settings has the endpoint,
// region and credentials. The caller closes the source, also after a failure.
int wf_backup_source_open(struct wf_backup_source *s, const char *from,
                          const struct wf_settings *settings, struct wf_err *err);
// Removes the downloads. s may be all zeros.
void wf_backup_source_close(struct wf_backup_source *s);

// Writes the local path of a file, which it first downloads into dir if necessary. A file that exists but
// cannot be downloaded has the reason DISK_FAILED, like an unreadable file in a folder.
int wf_backup_source_fetch(struct wf_backup_source *s, const char *name, const char *dir,
                           char *path, size_t size, struct wf_err *err);

// Fills an empty shelf with those names that are backups. The caller frees it, also after a failure.
int wf_backup_shelf_of_names(struct wf_backup_shelf *shelf, const GPtrArray *names,
                             struct wf_err *err);

// Finds the folder, reads its list of backups, and prints how new they are. If *folder is NULL, it is set to
// the one in the configuration. bucket is required if it is an S3 URL.
int wf_backup_source_survey(struct wf_backup_shelf *shelf, const struct wf_config *config,
                            const struct wf_backup_source *bucket, const char **folder,
                            struct wf_err *err);

enum wf_backup_source_kind { WF_SOURCE_PLAIN, WF_SOURCE_SEALED, WF_SOURCE_FOLDER };
// Tells an unencrypted file, an encrypted file and a folder apart. NULL and an S3 URL count as folders.
int wf_backup_source_kind(const char *from, enum wf_backup_source_kind *out, struct wf_err *err);

#endif
