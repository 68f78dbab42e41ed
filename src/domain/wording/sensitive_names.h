// SPDX-License-Identifier: Apache-2.0
// Which names of labels, fields and parameters announce a secret or personal value, and how
// well-known tokens begin. domain/wording/filter.h finds them in text. Pure functions, any thread.
#ifndef WF_WORDING_SENSITIVE_NAMES_H
#define WF_WORDING_SENSITIVE_NAMES_H

#include <stdbool.h>
#include <stddef.h>

enum wf_name_kind {
    WF_NAME_ORDINARY, // "host", "keyspace", "secret_name"
    WF_NAME_SECRET,
    WF_NAME_COOKIE,  // a secret that is a list: "a=1; b=2"
    WF_NAME_PERSON,  // "user", "last_name"
    WF_NAME_CONTACT, // "email", "phone"
};

struct wf_name_class {
    enum wf_name_kind kind;
    bool ambiguous; // it is also an ordinary word or a service's name: "auth", but not "api_key"
    bool plural;    // a number beside it is a count: "sessions"
};

// Reads "api_key", "apiKey", "X-Api-Key", "API key" and "APIKEY" alike. name need not end with a NUL.
struct wf_name_class wf_classify_name(const char *name, size_t length);
bool wf_name_is_sensitive(const char *name);

// Lists of words for wf_word_among().

// These say that there is no value.
extern const char wf_no_values[];
// Accounts that every system has.
extern const char wf_system_accounts[];
// After "token: ", these begin an error message.
extern const char wf_error_words[];
// These stand between "Authorization: " and the secret.
extern const char wf_auth_schemes[];
// Before a colon, these name what follows, as in "node:rabbit@mq-1". They are no user with a password.
extern const char wf_address_tags[];

// A secret or personal value follows these, as in PostgreSQL's "Key (email)=(...)". Ends with NULL.
extern const char *const wf_secret_phrases[];

struct wf_token_format {
    const char *prefix;
    size_t length;   // of the rest, if the prefix also begins ordinary names; otherwise 0
    bool dotted;     // it has a dot. Graph links have JSON in base64, which also begins like a JWT
    bool plain;      // a letter or a digit follows the prefix, unlike in "ASIA-PACIFIC"
    bool is_address; // the prefix says where, and is no part of the secret
};
// Ends with an empty row.
extern const struct wf_token_format wf_token_formats[];

#endif
