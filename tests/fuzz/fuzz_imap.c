// SPDX-License-Identifier: Apache-2.0
// links: wf_imap
// An IMAP server's responses, and the same bytes as an email's sender and subject and as a folder name.
#include <string.h>

#include "base/assert.h"
#include "base/text/words.h"
#include "inbound/imap/rules.h"
#include "inbound/imap/syntax.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    Wf__MailboxCommand c = WF__MAILBOX_COMMAND__INIT;
    Wf__MailboxCursor cursor = WF__MAILBOX_CURSOR__INIT;
    Wf__Mailbox m = WF__MAILBOX__INIT;
    struct wf_bytes input = {data, size};
    struct wf_imap_response r;
    struct wf_arena a;

    if (size == 0)
        return 0;
    for (const uint8_t *start = data; wf_imap_next(&input, &r); start = input.data) {
        WF_ASSERT(input.data > start && input.data + input.len == data + size);
        WF_ASSERT(!r.body.data || (r.body.data > start && r.body.data + r.body.len < input.data));
    }
    wf_arena_init_sure(&a);
    WF_ASSERT(!strpbrk(wf_mime_raw_sender(&a, (struct wf_bytes){data, size}), "\r\n"));
    const char *text = wf_text_of_bytes(&a, data, size < WF_SUMMARY_MAX ? size : WF_SUMMARY_MAX);
    WF_ASSERT(!strpbrk(wf_imap_folder(&a, text), "\r\n"));
    m.dedup_from = ": (.*)";
    c.to = &cursor;
    wf_imap_apply_rules(&a, &m, &(struct wf_imap_email){text, text, "", true, text, {0}}, &c);
    WF_ASSERT(c.signal || strncmp(text, "mailer-daemon", strlen("mailer-daemon")) == 0);
    if (c.signal)
        WF_ASSERT(strlen(c.signal->key) <= WF_ALERT_KEY_MAX &&
                  strlen(c.sender_key) <= WF_ALERT_KEY_MAX);
    wf_arena_free(&a);
    return 0;
}
