// SPDX-License-Identifier: Apache-2.0
PROBLEM(BACKUP_KEYS_DIFFER, BACKUPS, WARNING, LOW, "runbooks/backup-failure",
    "The servers encrypt their backups to different keys",
    "run `watchfire settings backup-key`, which sets one key on all servers")
PROBLEM(BACKUP_KEY_SUSPENDED, BACKUPS, WARNING, LOW, "runbooks/backup-failure",
    "A revoked credential has set the backup key",
    "replace it with `watchfire settings backup-key`. If you have the key and trust it, run `watchfire grant adopt setting/backup_key`")
PROBLEM(REMOVED_SERVER_HAS_KEYS, CERTIFICATES, WARNING, LOW, "runbooks/old-keys",
    "A server that had the CA key was removed, and the CA or the encryption key was not rotated since",
    "run `watchfire cluster rotate-key`, then `watchfire ca add` and `watchfire ca drop`")
PROBLEM(ROTATION_UNDONE, CERTIFICATES, WARNING, LOW, "runbooks/old-keys",
    "A restore has undone a rotation of the CA or the encryption key",
    "run `watchfire cluster rotate-key`, then `watchfire ca add` and `watchfire ca drop`")
