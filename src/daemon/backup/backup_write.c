// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_write.h"

#include <string.h>
#include <unistd.h>

#include "base/version.h"

// The release that has the backup's schema version must be able to restore it, and 0.1.0 cannot decompress.
bool wf_backup_compresses(const struct wf_config_backup *config, const struct wf_backup_moment *at)
{
    const char *method = config->compression;
    return at->schema >= WF_SCHEMA_3 && !(method && strcmp(method, "none") == 0);
}

struct wf_backup_label wf_backup_state_label(const struct wf_config_backup *config,
                                             const struct wf_state_image *pin,
                                             const struct wf_backup_moment *at)
{
    struct wf_backup_label label = {.kind = WF_BACKUP_STATE,
                                    .time = at->time,
                                    .incarnation = at->incarnation,
                                    .from.index = wf_state_image_index(pin),
                                    .last = at->last,
                                    .compressed = wf_backup_compresses(config, at)};
    wf_state_image_digest(pin, label.from.digest);
    label.to = label.from;
    return label;
}

struct wf_backup_label wf_backup_log_label(const struct wf_config_backup *config,
                                           const struct wf_backup_run *run)
{
    return (struct wf_backup_label){.kind = WF_BACKUP_LOG,
                                    .time = run->at.time,
                                    .incarnation = run->at.incarnation,
                                    .from = run->from,
                                    .to = run->to,
                                    .last = run->at.last,
                                    .compressed = wf_backup_compresses(config, &run->at)};
}

int wf_backup_write_checked(const char *path, const char *public_key, struct wf_tls *tls,
                            const struct wf_backup_label *label, const struct wf_backup_body *body,
                            struct wf_err *err)
{
    struct wf_backup_proof proof;
    struct wf_backup_file *file;
    int rc = wf_backup_file_write(path, public_key, tls, label, body, &proof, err);
    if (rc != WF_OK)
        return rc;
    rc = wf_backup_file_reopen(&file, path, &proof, tls, err);
    if (rc == WF_OK) {
        rc = wf_backup_file_body(file, -1, NULL, err);
        wf_backup_file_close(file);
    }
    wf_seal_end(&proof.seal);
    if (rc != WF_OK)
        unlink(path);
    return rc;
}
