// SPDX-License-Identifier: Apache-2.0
// Has a parser process read an email. Blocks; any thread.
#ifndef WF_PARSER_EMAIL_H
#define WF_PARSER_EMAIL_H

#include "base/limits.h"
#include "base/limits/alerts.h"
#include "documents/parser/process.h"

enum wf_mail_origin {
    WF_MAIL_ORDINARY,
    WF_MAIL_GENERATED,  // by a program such as cron
    WF_MAIL_AUTO_REPLY, // also a bounce or a read receipt
};

enum { WF_MAIL_REFERENCES = 8 }; // the parent, and the beginning of the thread

// How an email relates to others. Message IDs are results of wf_mail_hash(), or 0 if absent.
struct wf_mail_thread {
    enum wf_mail_origin origin;
    uint64_t id, references[WF_MAIL_REFERENCES];
};

// Ignores white space, which mail clients change when they fold a header.
uint64_t wf_mail_hash(const char *text);

// Valid UTF-8, cut to fit. The text can be longer than an alert's, so that the node records the cut.
struct wf_mail {
    char subject[WF_SUMMARY_MAX + 1], from[256], text[WF_BODY_MAX + 8];
    char address[256]; // the sender's, in lower case; "" if it cannot be read
    struct wf_mail_thread thread;
};

// Reads only the headers, and sets the text to the email's raw beginning. After a
// failure, the sender is empty and the subject says that the email could not be parsed.
enum wf_parse_outcome wf_parse_email_headers(struct wf_parser *p, struct wf_bytes raw,
                                             struct wf_mail *out);
// Reads the whole email. After a failure, *out is unchanged.
void wf_parse_email_body(struct wf_parser *p, struct wf_bytes raw, struct wf_mail *out);

// The process's response. If it is malformed, decoding returns false and changes nothing.
void wf_mail_encode(const struct wf_mail *m, struct wf_buf *out);
bool wf_mail_decode(struct wf_bytes response, struct wf_mail *out);

#endif
