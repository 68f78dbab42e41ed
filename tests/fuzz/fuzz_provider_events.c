// SPDX-License-Identifier: Apache-2.0
// links: wf_notify
// The input as Telegram's updates, as a Telnyx webhook with its headers, as a modem's inbox, and as a
// provider's error.
#include <string.h>

#include "base/assert.h"
#include "delivery/notify/drivers/gammu.h"
#include "delivery/notify/error_text.h"
#include "delivery/notify/telegram.h"
#include "delivery/notify/telnyx.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char public_key[] = "11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo="; // RFC 8032
    const struct wf_bytes body = {data, size};
    struct wf_telegram_update updates[WF_TELEGRAM_BATCH];
    Wf__OutcomeCommand outcome = WF__OUTCOME_COMMAND__INIT;
    Wf__ReplyCommand reply = WF__REPLY_COMMAND__INIT;
    struct wf_arena a;
    wf_arena_init_sure(&a);
    const char *text = wf_arena_copy(&a, data, size);
    for (int i = wf_telegram_updates(&a, body, updates); i-- > 0;)
        WF_ASSERT(updates[i].id >= 0 && (!updates[i].query || *updates[i].user));
    WF_ASSERT(wf_telegram_first_id(&a, body) >= 0);
    struct wf_modem_sms inbox[WF_MODEM_BATCH];
    for (int i = wf_gammu_inbox(&a, body, inbox); i-- > 0;)
        WF_ASSERT(strlen(inbox[i].id) == WF_MODEM_ID_LEN &&
                  strlen(inbox[i].text) <= WF_SMS_SEPTETS);
    WF_ASSERT(!wf_telnyx_signed(&a, body, public_key, text, text, 0));
    WF_ASSERT(strlen(wf_telnyx_recording_url(&a, body)) <= size);
    if (wf_telnyx_report(&a, body, &outcome))
        WF_ASSERT(outcome.outcome == WF__OUTCOME__DELIVERED ||
                  outcome.outcome == WF__OUTCOME__REFUSED);
    if (wf_telnyx_reply(&a, body, &reply))
        WF_ASSERT(strlen(reply.text) <= WF_SMS_SEPTETS);
    WF_ASSERT(!strpbrk(wf_provider_error_text(&a, body, "https://h/?sig=opensesame"), "\r\n"));
    wf_arena_free(&a);
    return 0;
}
