// SPDX-License-Identifier: Apache-2.0
// The cryptography of web push: a message that only its browser can read (RFC 8291), and the
// signature by which a push service knows the sender (RFC 8292). Any thread.
#ifndef WF_NOTIFY_WEB_PUSH_H
#define WF_NOTIFY_WEB_PUSH_H

#include "base/arena.h"
#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "domain/pager/delivery/contact.h"

enum {
    WF_PUSH_PRIVATE_SIZE = 32,
    WF_PUSH_SALT_SIZE = 16,
    WF_PUSH_BODY_MAX = 4096, // every push service takes so much
    WF_PUSH_TEXT_MAX = 3993, // the rest is header, delimiter and tag
};

// What is drawn at random for each message.
struct wf_push_draw {
    uint8_t private_key[WF_PUSH_PRIVATE_SIZE], salt[WF_PUSH_SALT_SIZE];
};

// Writes the public key of a private one. False: out of memory.
bool wf_push_public_key(const uint8_t private_key[WF_PUSH_PRIVATE_SIZE],
                        uint8_t out[WF_PUSH_KEY_SIZE]);

// Encrypts a text of at most WF_PUSH_TEXT_MAX bytes as the body of a request, and returns its length.
// 0: the subscription's keys are no keys, or out of memory.
size_t wf_push_encrypt(const Wf__PushSubscription *to, const struct wf_push_draw *draw,
                       const char *text, uint8_t out[WF_PUSH_BODY_MAX]);

// Returns the value of the header Authorization for the push service at origin. mail is where that
// may write to; neither has a character that JSON escapes. The arena must be one that does not fail.
// NULL: out of memory.
const char *wf_push_authorization(struct wf_arena *a,
                                  const uint8_t private_key[WF_PUSH_PRIVATE_SIZE],
                                  const char *origin, const char *mail, wf_unix_ms now);

// Recent results of wf_push_authorization() for one private key: Apple asks for at most one new token
// an hour. All zeros is an empty cache. One thread at a time.
struct wf_push_tokens {
    struct wf_push_token {
        uint8_t id[WF_HASH_SIZE];
        wf_unix_ms made;
        char header[1024];
    } slots[16];
};

// Like wf_push_authorization(), but reuses a recent result. cache may be NULL.
const char *wf_push_cached_authorization(struct wf_push_tokens *cache, struct wf_arena *a,
                                         const uint8_t private_key[WF_PUSH_PRIVATE_SIZE],
                                         const char *origin, const char *mail, wf_unix_ms now);

#endif
