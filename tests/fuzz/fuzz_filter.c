// SPDX-License-Identifier: Apache-2.0
// The filter for secrets learns from the input, and filters it as text and as a link. The result must be
// UTF-8, and no text before a named secret or an outsider's email address may keep it from being hidden.
// links: wf_wording
#include <string.h>

#include "base/assert.h"
#include "base/text/utf8.h"
#include "base/text/words.h"
#include "domain/wording/email_addresses.h"
#include "domain/wording/filter.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_text(const char *text)
{
    WF_ASSERT(wf_utf8_valid(text, strlen(text)));
}

static bool is_outsider(void *, const char *address)
{
    const char *at = strchr(address, '@');

    check_text(address);
    WF_ASSERT(at && at > address && at[1] && at == strrchr(address, '@'));
    return !wf_domain_is_within(at + 1, "example.org") || wf_is_public_mail_domain(at + 1);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_arena a;
    struct wf_filter f = {.arena = &a, .is_outsider = is_outsider};

    wf_arena_init_sure(&a);
    const char *text = wf_text_of_bytes(&a, data, size);
    const char *more = wf_arena_printf(&a, "%s\n.\napi_key=p4711\n.\nm4711@shop.example", text);
    WF_ASSERT(strstr(text, "4711") || !strstr(wf_filter_text(&f, more), "4711"));
    wf_filter_learn(&f, text);
    check_text(wf_filter_text(&f, text));
    check_text(wf_filter_link(&f, text));
    wf_arena_free(&a);
    return 0;
}
