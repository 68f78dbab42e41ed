// SPDX-License-Identifier: Apache-2.0
#include "inbound/imap/mime.h"

#include "inbound/imap/rules.h"

enum { CHEAP_BYTES = 16384 }; // the worst HTML of this size takes a tenth of a second

struct wf_imap_email wf_mime_parse(struct wf_arena *a, const Wf__Mailbox *m, struct wf_bytes raw,
                                   const atomic_bool *aborted)
{
    struct wf_parser parser = {.kind = WF_DOCUMENT_EMAIL, .stop = aborted};
    struct wf_mail *mail = wf_arena_alloc(a, sizeof *mail);
    bool parsed = wf_parse_email_headers(&parser, raw, mail) == WF_PARSE_OK;

    if (parsed &&
        (wf_imap_accepts_sender(m, mail->address) || (!*mail->address && raw.len <= CHEAP_BYTES)))
        wf_parse_email_body(&parser, raw, mail);
    wf_parser_close(&parser);
    return (struct wf_imap_email){mail->subject, mail->from,    mail->text,
                                  parsed,        mail->address, mail->thread};
}
