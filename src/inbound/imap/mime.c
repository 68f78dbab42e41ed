// SPDX-License-Identifier: Apache-2.0
#include "inbound/imap/mime.h"

#include <glib.h>

#include "base/text/host.h"
#include "inbound/imap/rules.h"

enum { CHEAP_BYTES = 16384 }; // the worst HTML of this size takes a tenth of a second

const char *wf_mime_raw_sender(struct wf_arena *a, struct wf_bytes raw)
{
#define ADDRESS "([^\\s<>()\",;:@]{1,64}+@[^\\s<>()\",;:@]{1,180}+)"
#define FOLD    "\\n[ \\t]"
#define QUOTED  "\"(?:[^\"\\\\\\n]|\\\\.|" FOLD ")*+\""
#define NAME    "(?:" QUOTED "|\\([^()\\n]*+\\)|[^<\\n]|" FOLD ")*+"
    g_autoptr(GRegex) from =
        g_regex_new("\\A(?:(?!From:)[^\\r\\n][^\\n]*+\\n)*+From:"
                    "(?|" NAME "< *" ADDRESS "|(?:[ \\t\\r]|" FOLD ")*+" ADDRESS ")",
                    G_REGEX_CASELESS | G_REGEX_RAW, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;

    if (!from || raw.len == 0 ||
        !g_regex_match_full(from, (const char *)raw.data, (gssize)raw.len, 0, 0, &match, NULL))
        return "";
    g_autofree char *found = g_match_info_fetch(match, 1);
    g_autofree char *valid = g_utf8_make_valid(found, -1);
    g_autofree char *lower = g_ascii_strdown(WF_HOST_ASCII(valid), -1);
    return wf_arena_text(a, lower);
}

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
    const char *address = parsed ? mail->address : wf_mime_raw_sender(a, raw);
    return (struct wf_imap_email){
        mail->subject, parsed ? mail->from : address, mail->text, parsed, address, mail->thread};
}
