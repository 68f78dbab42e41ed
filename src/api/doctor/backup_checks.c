// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of this node's backups.
#include "api/doctor/diagnosis.h"

void wf_doctor_check_backups(struct wf_diagnosis *d, const char *node)
{
    const struct wf_backup_ages *b = d->api->o.backups;
    if (!b) {
        wf_doctor_add(d, WF_PROBLEM_BACKUPS_UNSAFE, node, "it makes no backups",
                      "add a \"backup\" section to its configuration; see docs/operate/backups.md")
            ->alerting = WF__DOCTOR_ALERTING__ADVICE;
        return;
    }
    wf_unix_ms log = b->log;
    pthread_mutex_t *lock = (pthread_mutex_t *)&b->lock;
    pthread_mutex_lock(lock);
    const char *bucket_error = wf_arena_text(&d->arena, b->bucket_error);
    pthread_mutex_unlock(lock);
    if (*bucket_error)
        wf_doctor_add(d, WF_PROBLEM_BACKUPS_UNSAFE, node,
                      WF_DOCTOR_TEXT(d, "its backups are failing: %s", bucket_error),
                      "check the S3 server, and the values in `watchfire settings`; see "
                      "docs/runbooks/backup-failure.md");
    else if (b->migration_fails || b->migration_lost)
        wf_doctor_add(d, WF_PROBLEM_BACKUPS_UNSAFE, node,
                      "its backup from before the schema migration is missing", NULL);
    else if (b->state_fails || b->log_fails ||
             wf_clock_unix_ms() - (log ? log : b->since) > WF_BACKUP_LATE_MS)
        wf_doctor_add(d, WF_PROBLEM_BACKUPS_UNSAFE, node, "its backups are failing", NULL);
    else if (!log && !b->state)
        wf_doctor_skip(d, WF__DOCTOR_CHECK__BACKUPS, node, "it has written no backup yet");
    else if (b->bucket_status == WF_BUCKET_DENIED)
        wf_doctor_skip(d, WF__DOCTOR_CHECK__BACKUPS, node,
                       "its credentials may not list the bucket; allow s3:ListBucket");
    if (b->own_disk && !b->bucket)
        wf_doctor_add(d, WF_PROBLEM_BACKUPS_UNSAFE, node,
                      "its backups are on its own disk, and would be lost with it",
                      "run `watchfire settings set --s3-url s3://BUCKET/PREFIX`; see "
                      "docs/operate/backups.md")
            ->alerting = WF__DOCTOR_ALERTING__ADVICE;
    else if (b->bundle_fails)
        wf_doctor_add(d, WF_PROBLEM_BACKUPS_UNSAFE, node,
                      "it cannot store the recovery bundle, which a restore on a new machine needs",
                      NULL);
    else if (b->bucket && !b->bundles)
        wf_doctor_add(d, WF_PROBLEM_BACKUPS_UNSAFE, node,
                      "its bucket lacks the encryption key and the CA certificate, which a restore "
                      "needs",
                      "run `watchfired recovery-key`, and set backup.recovery_key")
            ->alerting = WF__DOCTOR_ALERTING__ADVICE;
}
