// SPDX-License-Identifier: Apache-2.0
// Encrypted files. Anybody with the public key can write one; only the owner of the secret key can
// read it. The format is that of the program age (c2sp.org/age, version 1, one X25519 recipient),
// which can open them, too. Pure except for random numbers; a value belongs to one thread.
//
// A file has a head of WF_SEAL_HEAD bytes, then chunks of WF_SEAL_CHUNK bytes, each followed by a
// tag. The last chunk may be shorter and is marked, so that a truncated file is detected.
#ifndef WF_BASE_SEAL_H
#define WF_BASE_SEAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/result.h"
#include "base/text/bech32.h"

enum { WF_SEAL_HEAD = 184, WF_SEAL_CHUNK = 64 * 1024, WF_SEAL_TAG = 16 };

// Creates a pair of keys as text: "age1..." and "AGE-SECRET-KEY-1...".
int wf_seal_new_keys(char public_key[WF_BECH32_MAX], char secret_key[WF_BECH32_MAX],
                     struct wf_err *err);

// Returns INVALID_ARGUMENT if the text is no public key.
int wf_seal_check_key(const char *public_key);

// Computes the public key of a secret key, and another secret for that purpose, which does not reveal the
// secret key. INVALID_ARGUMENT with reason WRONG_KEY: the text is no secret key.
int wf_seal_derive(const char *secret_key, const char *purpose, char public_key[WF_BECH32_MAX],
                   uint8_t out[32], struct wf_err *err);

// The state of one file while it is written or read. wf_seal_end() erases the key.
struct wf_seal {
    uint8_t key[32];
    uint64_t chunk; // number of the next chunk
};

// Begins a file that the owner of public_key can read.
int wf_seal_begin(struct wf_seal *s, const char *public_key, uint8_t head[WF_SEAL_HEAD],
                  struct wf_err *err);

// Begins to read a file. PERMISSION_DENIED with reason WRONG_KEY: the file needs another key.
// INVALID_ARGUMENT with reason WRONG_KEY: the text is no secret key. DATA_LOSS: the file is damaged
// or not an encrypted file.
int wf_seal_open(struct wf_seal *s, const char *secret_key, const uint8_t head[WF_SEAL_HEAD],
                 struct wf_err *err);

// Returns to the first chunk. The writer of a file can then read it back without the secret key.
void wf_seal_rewind(struct wf_seal *s);

// Encrypts the next chunk of n bytes. All chunks but the last have WF_SEAL_CHUNK bytes; the last is
// empty only if the file is empty. out has room for n + WF_SEAL_TAG bytes.
int wf_seal_put(struct wf_seal *s, const uint8_t *in, size_t n, bool last, uint8_t *out,
                struct wf_err *err);

// Decrypts the next chunk. n includes the tag; out receives n - WF_SEAL_TAG bytes. DATA_LOSS: the
// chunk is damaged or the file was cut.
int wf_seal_get(struct wf_seal *s, const uint8_t *in, size_t n, bool last, uint8_t *out,
                struct wf_err *err);

void wf_seal_end(struct wf_seal *s);

#endif
