// SPDX-License-Identifier: Apache-2.0
// The pager's key. All nodes have the same one in a file; it is in no log, backup or export. It
// seals the secrets of providers, and signs the links of pages and web push. A plain value; any thread.
#ifndef WF_NOTIFY_KEY_H
#define WF_NOTIFY_KEY_H

#include "base/buf.h"
#include "base/hash.h"
#include "base/limits.h"
#include "base/result.h"

enum {
    WF_SEALED_SECRET_MAX = WF_SECRET_MAX + 36,
    WF_PAGE_TOKEN_SIZE = 38, // "17-" and 16 letters and digits, for any number
};

struct wf_pager_key {
    uint8_t seal[WF_HASH_SIZE], nonce[WF_HASH_SIZE], link[WF_HASH_SIZE]; // one for each purpose
    uint8_t push[WF_HASH_SIZE]; // a private key of P-256 (decision 0119)
    char fingerprint[9];        // no secret
};

void wf_pager_key_init(struct wf_pager_key *k, const uint8_t random[WF_HASH_SIZE]);
// Reads a file of 64 hexadecimal digits. One that everybody can read is refused.
int wf_pager_key_load(struct wf_pager_key *k, const char *path, struct wf_err *err);
// Returns the fingerprint as a number; 0 for NULL.
uint32_t wf_pager_key_number(const struct wf_pager_key *k);

// Seals a secret of 1 to WF_SECRET_MAX bytes for the provider of that name. The same input gives
// the same bytes, so a retry is the same command. Returns their number; 0: out of memory.
size_t wf_pager_key_seal(const struct wf_pager_key *k, const char *provider, const char *secret,
                         uint8_t out[WF_SEALED_SECRET_MAX]);
// Nothing sealed gives "", also if k is NULL. Returns FAILED_PRECONDITION if k is NULL or another
// key, DATA_LOSS if the bytes were changed. The caller erases out.
int wf_pager_key_unseal(const struct wf_pager_key *k, const char *provider, struct wf_bytes sealed,
                        char out[WF_SECRET_MAX + 1], struct wf_err *err);

// Makes the token of a page's link from Page.number and Page.key. Returns out.
char *wf_page_token(const struct wf_pager_key *k, uint64_t page, const char *page_key,
                    char out[WF_PAGE_TOKEN_SIZE]);
// Returns the number of the page that a text claims to be the token of, or 0.
uint64_t wf_page_token_number(const char *token);
// True if it is the token of that page, whose Page.key is page_key. False if k is NULL.
bool wf_page_token_ok(const struct wf_pager_key *k, const char *token, const char *page_key);

#endif
