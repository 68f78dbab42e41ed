// SPDX-License-Identifier: Apache-2.0
// The keyring: the encryption keys that this node has. They encrypt stored secrets, and sign links and
// web push. No log, state or export has a key. delivery/notify/key_files.h stores them.
//
// The keyring only grows. One thread may add keys and assign their roles while any thread uses them.
#ifndef WF_NOTIFY_KEY_H
#define WF_NOTIFY_KEY_H

#include <stdatomic.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/limits/delivery.h"
#include "base/limits/keys.h"
#include "base/result.h"

enum {
    WF_SEALED_SECRET_MAX = WF_SECRET_MAX + 36,
    WF_PAGE_TOKEN_SIZE = 38, // "17-" and 16 letters and digits, for any number
};

struct wf_key {
    uint8_t secret[WF_HASH_SIZE];
    char
        id[WF_HASH_HEX_SIZE]; // not secret; its first WF_KEY_FINGERPRINT digits are the fingerprint
    atomic_bool verifies_pages; // the links that it has signed are still accepted
    _Atomic int64_t retired_at; // when a rotation replaced it, in milliseconds since 1970; or 0
};

struct wf_pager_key {
    struct wf_key keys[WF_KEYRING_MAX];
    _Atomic unsigned n;
    _Atomic unsigned current; // encrypts and signs
    _Atomic unsigned first;   // the cluster's first key, to which browsers bind web push
    atomic_bool behind;       // the cluster uses a key that this node has yet to fetch
};

// Makes a keyring of one key, which has all roles.
void wf_pager_key_init(struct wf_pager_key *k, const uint8_t random[WF_HASH_SIZE]);
// Adds a key without a role, unless it is present. Returns NULL if the keyring is full.
const struct wf_key *wf_pager_key_add(struct wf_pager_key *k, const uint8_t random[WF_HASH_SIZE]);
// Returns the index of the key with that ID, or -1.
int wf_pager_key_find(const struct wf_pager_key *k, const char *id);
// Returns the current key's fingerprint as a number; 0 for NULL.
uint32_t wf_pager_key_number(const struct wf_pager_key *k);
// Returns the same for a key's ID; 0 for "".
uint32_t wf_key_number(const char *id);

// Seals a secret of 1 to WF_SECRET_MAX bytes for the provider of that name, with the current key. The
// same input gives the same bytes. Returns their number; 0: out of memory.
// Each place that stores such bytes needs a row in state/members/sealed_values.c.
size_t wf_pager_key_seal(const struct wf_pager_key *k, const char *provider, const char *secret,
                         uint8_t out[WF_SEALED_SECRET_MAX]);
// Nothing sealed gives "", also if k is NULL. Returns FAILED_PRECONDITION if k is NULL or lacks the
// key, DATA_LOSS if the bytes were changed. The caller erases out.
int wf_pager_key_unseal(const struct wf_pager_key *k, const char *provider, struct wf_bytes sealed,
                        char out[WF_SECRET_MAX + 1], struct wf_err *err);
// True if the bytes are empty, or the keyring has the key that sealed them.
bool wf_pager_key_opens(const struct wf_pager_key *k, struct wf_bytes sealed);

// Derives the private P-256 key for web push (decision 0119). A rotation does not change it. The
// caller erases out.
void wf_pager_key_push(const struct wf_pager_key *k, uint8_t out[WF_HASH_SIZE]);

// Signs the hash of a request that contains a secret, so that the result allows no guessing of the
// secret. The check accepts every key of the keyring.
void wf_request_signature(const struct wf_pager_key *k, const uint8_t hash[WF_HASH_SIZE],
                          uint8_t out[WF_HASH_SIZE]);
bool wf_request_signature_ok(const struct wf_pager_key *k, const uint8_t hash[WF_HASH_SIZE],
                             const uint8_t signature[WF_HASH_SIZE]);

// Makes the token of a page's link from Page.number and Page.key. Returns out.
char *wf_page_token(const struct wf_pager_key *k, uint64_t page, const char *page_key,
                    char out[WF_PAGE_TOKEN_SIZE]);
// Replaces the last characters of a page's token or a link's secret with a signature over the rest. A node that
// lacks the page or link can then tell that the cluster has issued it. Does nothing if k is NULL.
void wf_token_stamp(const struct wf_pager_key *k, char *token);
// True if the text has that signature. This shows nothing about what it may do. False if k is NULL.
bool wf_token_is_stamped(const struct wf_pager_key *k, const char *token);
// Returns the number of the page that a text claims to be the token of, or 0.
uint64_t wf_page_token_number(const char *token);
// True if it is the token of that page, whose Page.key is page_key, stamped or not. False if k is NULL.
bool wf_page_token_ok(const struct wf_pager_key *k, const char *token, const char *page_key);
// The same with every key of the keyring, for tokens that never expire, such as unsubscribe links.
bool wf_lasting_token_ok(const struct wf_pager_key *k, const char *token, const char *page_key);
// The same for tokens that outlast those of pages. A retired key is accepted only if the token is about
// something that happened, at the time about, before the key was retired.
bool wf_dated_token_ok(const struct wf_pager_key *k, const char *token, const char *page_key,
                       int64_t about);

#endif
