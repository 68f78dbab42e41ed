// SPDX-License-Identifier: Apache-2.0
// Finds text to redact in a string, and replaces it. It also finds the copies that Watchfire makes,
// which may be truncated or joined into one line. Pure functions, any thread.
#ifndef WF_PAGER_REDACTOR_H
#define WF_PAGER_REDACTOR_H

#include "base/arena.h"
#include "base/result.h"
#include "watchfire/internal/v1/sweep.pb-c.h"

#define WF_REDACTED "[redacted]"

enum {
    WF_REDACT_MIN = 4,       // bytes of a search text: shorter texts occur by chance
    WF_REDACT_TEXTS = 16,    // searched for in the whole history at once
    WF_REDACT_CONTEXT = 64,  // every truncated copy keeps at least this many bytes
    WF_IDENTIFIER_MAX = 255, // bytes of a name or an address
};

// Whose record an erasure is searching. It decides which fingerprints of the sweep count:
//
//     only in names or addresses            everywhere
//     only in own_names or own_addresses    in the user's own records
//     in both                               also elsewhere, unless the match could be an ordinary word
enum wf_record_kind {
    WF_RECORD_OTHER,
    WF_RECORD_NOTE, // somebody else's, in which a single capitalised word is likely to mean a person
    WF_RECORD_OWN,
};

struct wf_redactor {
    const Wf__Sweep *sweep;
    const char *name; // replaces a display name
    enum wf_record_kind record;
    bool
        short_ends; // also find the first WF_REDACT_MIN or more bytes of a text where a field was cut
    // May veto the match of a fingerprint at text[at..at + len). NULL: none.
    bool (*spare)(void *ctx, const char *text, size_t at, size_t len);
    void *ctx;
    bool keeps_placeholders; // of private texts (proto/placeholder.h)
    size_t steps;            // about one per byte compared
    size_t longest_identifier;
    bool starts[256]; // the first bytes of the texts
};

void wf_redactor_init(struct wf_redactor *r, const Wf__Sweep *sweep);

// Returns s with all matches replaced, or NULL if there is none. A long string never grows, so that it
// stays within its limit: its matches become asterisks instead.
const char *wf_redactor_replace(struct wf_redactor *r, struct wf_arena *a, const char *s);

// Moves *at to the next match in s, and returns its length and its replacement; 0 at the end of s.
size_t wf_redactor_next(struct wf_redactor *r, const char *s, size_t *at, const char **replacement);

// Overwrites the matches in a packed message of unknown type with asterisks. False if there is none.
bool wf_redactor_mask_message(struct wf_redactor *r, struct wf_arena *a, uint8_t *data, size_t len);

// True if the string looks like a result of wf_redactor_replace().
bool wf_is_redacted(const char *s);

// Returns the length and a hash of 1 to WF_IDENTIFIER_MAX bytes. A redactor finds them as whole words.
// The hash is not cryptographic, and names and phone numbers could be guessed from any hash.
uint64_t wf_name_fingerprint(const char *s, size_t len);
// Likewise, but ignores the case of ASCII letters.
uint64_t wf_address_fingerprint(const char *s, size_t len);

// Checks EraseUserRequest.also, and writes its fingerprints.
int wf_also_fingerprints(const char *const *also, size_t n, uint64_t out[WF_REDACT_TEXTS],
                         struct wf_err *err);

bool wf_fingerprint_in(const uint64_t *list, size_t n, uint64_t fingerprint);

#endif
