// SPDX-License-Identifier: Apache-2.0
// A connection to an IMAP server. libcurl does TLS and the login. The commands are sent directly,
// because libcurl's own open the folder for writing and mark emails as read. Blocks; one thread.
#ifndef WF_IMAP_CONNECTION_H
#define WF_IMAP_CONNECTION_H

#include <curl/curl.h>
#include <stdatomic.h>

#include "inbound/imap/syntax.h"

#define WF_IMAP_BUSY_TEXT                                                                          \
    "the mail server is throttling this account, or is busy: its emails wait there"

struct wf_imap_login {
    const char *url, *account;
    const char *password, *token; // one of them is NULL
    const char *ca;               // a file of more CAs, or NULL
    struct curl_slist *addresses; // for CURLOPT_RESOLVE, or NULL
    atomic_bool aborted;          // any thread may set it; calls then fail within a second
};

struct wf_imap {
    struct wf_imap_login *login;
    CURL *curl;
    curl_socket_t socket;
    struct wf_buf input;
    size_t used;              // the bytes of input that belong to the last command
    bool rejected;            // the server has seen the credentials, and not accepted them
    bool refused;             // it has answered the last command with NO or BAD
    enum wf_imap_cause cause; // that it has given in that answer
    uint32_t backoff_ms;      // the pause for which it has asked there, or 0
    const char *failure;      // a constant text, after a call has returned false
};

// Call wf_imap_close() also after a failure.
bool wf_imap_open(struct wf_imap *c, struct wf_imap_login *login);
void wf_imap_close(struct wf_imap *c);

// Runs a command. *responses is for wf_imap_next(), and valid until the next call.
bool wf_imap_run(struct wf_imap *c, const char *command, struct wf_bytes *responses);

#endif
