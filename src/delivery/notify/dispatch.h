// SPDX-License-Identifier: Apache-2.0
// One exchange with the outside, as plain data. A provider describes it, the courier carries it out.
#ifndef WF_NOTIFY_DISPATCH_H
#define WF_NOTIFY_DISPATCH_H

#include "base/buf.h"

enum wf_dispatch_kind { WF_DISPATCH_HTTP, WF_DISPATCH_MAIL, WF_DISPATCH_PROGRAM, WF_DISPATCH_SIP };
enum { WF_DISPATCH_LIST = 24 };

// What a quotation of the vendor's error must hide, and the one address that it may show.
struct wf_quote_filter {
    const char *secret; // NULL: errors are not quoted
    const char *recipient, *sender;
};

// What is not needed is NULL, and NULL ends each list.
struct wf_dispatch {
    enum wf_dispatch_kind kind;
    const char *url, *user, *password;
    const char *body;   // HTTP without one is a GET
    size_t body_len;    // of an HTTP body that is no text
    const char *method; // in place of POST
    size_t answer_max;  // of an HTTP answer; 0: WF_PROVIDER_ANSWER_MAX
    const char *headers[WF_DISPATCH_LIST];
    const char *from, *to;                                      // of a mail
    const char *argv[WF_DISPATCH_LIST], *env[WF_DISPATCH_LIST]; // of a program
    bool stop_when_connected; // HTTP or mail: end before the message leaves, and set `stopped`
    bool knock;               // only connect, or look whether the program is there
    bool
        outside_only; // HTTP to a stranger's url: only addresses of delivery/notify/outside.h, and no proxy
    bool no_tls;  // send a mail without STARTTLS
    bool capture; // run the program even for a knock, and return its output as the body
    bool ordered; // must not arrive after it was given up, because later messages follow
    // A mail is abandoned if the server has not asked for its text after this time. 0: no limit.
    unsigned transmit_within_ms;
    // HTTP: the courier starts its next request that has a pace this much later at the earliest. 0: no limit.
    unsigned pace_ms;
    // For a mail or HTTP, instead of a password: where to get an OAuth2 access token, and the form to post.
    const char *token_url, *token_form;
    const struct wf_oauth_secret *token_secret; // from which that form was made
    // For HTTP with such a token, to a chat's direct conversation: the JSON that opens the conversation when it is posted
    // to url. The message then goes to url, a slash, the response's "id", and this path.
    const char *conversation, *conversation_path;
    struct wf_quote_filter filter;
};

struct wf_dispatch_end {
    bool left;                     // the message may have got there
    const char *failure;           // a constant text; NULL: there is a status
    int status;                    // of HTTP or SMTP, or an exit code
    struct wf_bytes body;          // the beginning of an HTTP answer, or of an SMTP error
    bool timed_out;                // the failure took seconds to show
    unsigned retry_after_seconds;  // at most WF_RETRY_AFTER_MAX_S
    unsigned quota_reset_seconds;  // the same, from GitHub's headers; 0: requests are left
    bool at_recipient;             // the SMTP error is the reply to RCPT TO
    struct wf_quote_filter filter; // the dispatch's
    bool stopped;                  // by stop_when_connected; there is a failure too
};

#endif
