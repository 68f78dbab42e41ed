// SPDX-License-Identifier: Apache-2.0
// links: wf_cli
// A mail on the standard input of watchfire event --mail.
#include <string.h>

#include "base/assert.h"
#include "base/text/utf8.h"
#include "cli/event/mail.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_mail m;
    wf_mail_read_headers((struct wf_bytes){data, size}, &m);
    wf_mail_read((struct wf_bytes){data, size}, &m);
    WF_ASSERT(wf_utf8_valid(m.subject, strlen(m.subject)) &&
              wf_utf8_valid(m.from, strlen(m.from)) && wf_utf8_valid(m.text, strlen(m.text)));
    return 0;
}
