// SPDX-License-Identifier: Apache-2.0
// Limits of the encryption keys and their rotation.
#ifndef WF_BASE_LIMITS_KEYS_H
#define WF_BASE_LIMITS_KEYS_H

// Hexadecimal digits of a key's fingerprint, with which every encrypted value begins.
#define WF_KEY_FINGERPRINT 8
// Nodes keep every key, because older backups need them. A rotation adds one key, and another when the
// node that generated the first is lost. Monthly rotations reach the limit after 33 years.
#define WF_KEYRING_MAX   512
#define WF_ROTATIONS_MAX 400
// How long a rotation waits for a member that is not marked as down, and yet does not store the key.
#define WF_KEY_WAIT_MS 60000
// Values per command. Each may take 4 KiB, and WF_COMMAND_MAX is 64 KiB.
#define WF_REENCRYPT_BATCH 12

#endif
