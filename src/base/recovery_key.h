// SPDX-License-Identifier: Apache-2.0
// The recovery key, which authenticates recovery bundles. It is derived from the secret backup key, and
// begins with the fingerprint of the public backup key. Pure; any thread.
#ifndef WF_BASE_RECOVERY_KEY_H
#define WF_BASE_RECOVERY_KEY_H

#include "base/seal.h"

enum { WF_RECOVERY_KEY_SIZE = 8 + 1 + 64 + 1 }; // the fingerprint, "-", the key, NUL

// Derives the values of backup.key and backup.recovery_key. Reason: WRONG_KEY.
int wf_recovery_key_derive(const char *secret_key, char public_key[WF_BECH32_MAX],
                           char recovery_key[WF_RECOVERY_KEY_SIZE], struct wf_err *err);

// True if recovery_key is well-formed, and has the fingerprint of public_key.
bool wf_recovery_key_matches(const char *recovery_key, const char *public_key);

#endif
