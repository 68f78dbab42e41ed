// SPDX-License-Identifier: Apache-2.0
// The part of IMAP's syntax (RFC 3501) that reading a folder needs. No I/O; any thread.
#ifndef WF_IMAP_SYNTAX_H
#define WF_IMAP_SYNTAX_H

#include "base/arena.h"
#include "base/buf.h"

// The tag of every command. Only one command is under way at a time.
#define WF_IMAP_TAG "wf"

enum wf_imap_kind {
    WF_IMAP_OTHER,
    WF_IMAP_DONE,     // the command has succeeded
    WF_IMAP_REFUSED,  // it has failed
    WF_IMAP_EXISTS,   // number: the emails in the folder
    WF_IMAP_VALIDITY, // number: the folder's UIDVALIDITY
    WF_IMAP_SEARCH,   // number: the lowest UID found, or 0
    WF_IMAP_FETCH,    // number: the UID, or 0
};

// Why a command has failed, or has returned less than it should.
enum wf_imap_cause {
    WF_IMAP_UNEXPLAINED,
    WF_IMAP_BUSY,    // the server throttles the account, or has a temporary fault
    WF_IMAP_DAMAGED, // the email is damaged or gone
};

struct wf_imap_response {
    enum wf_imap_kind kind;
    uint32_t number;
    int64_t arrived;          // INTERNALDATE in Unix seconds; 0: absent or invalid
    struct wf_bytes body;     // points into the input; data is NULL if absent
    enum wf_imap_cause cause; // of WF_IMAP_DONE and WF_IMAP_REFUSED
    uint32_t backoff_ms;      // the pause for which the server asks, or 0
};

// Takes one response, with its literals, off the input. False if it is incomplete.
bool wf_imap_next(struct wf_bytes *input, struct wf_imap_response *out);

// Returns a folder's name, which must be valid UTF-8, as a quoted string in modified UTF-7.
const char *wf_imap_folder(struct wf_arena *a, const char *name);

#endif
