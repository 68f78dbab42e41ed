// SPDX-License-Identifier: Apache-2.0
// What a mail says, for an alert. GMime reads it (decision 0076). One thread.
// Its time and stack are unbounded, so it runs in the parser process.
#ifndef WF_CLI_MAIL_H
#define WF_CLI_MAIL_H

#include "documents/parser/email.h"

// Takes the email's own text, or else that of what it encloses. Plain text wins among alternatives.
// Bytes that are no mail become the text: they still page.
void wf_mail_read(struct wf_bytes bytes, struct wf_mail *out);
// Reads only the headers, so that no other part can keep them from being read.
void wf_mail_read_headers(struct wf_bytes bytes, struct wf_mail *out);

#endif
