// SPDX-License-Identifier: Apache-2.0
// The methods that set a secret share one validator, and keep their released reasons.
#include <stdio.h>
#include <string.h>

#include "api/core/context.h"
#include "check.h"
#include "delivery/notify/key.h"
#include "world_call.h"

static const struct {
    const char *method, *fields, *too_long;
    const char *line_break; // NULL: accepted
} setters[] = {
    {"ProviderService/SetProviderSecret", "\"name\":\"x\",", "TOO_LONG", NULL},
    {"SessionService/SetOidc", "\"oidc\":{\"issuer\":\"https://a.example\",\"clientId\":\"c\"},",
     "TOO_LONG", NULL},
    {"WebhookService/SetWebhookSecret", "\"name\":\"x\",", "TOO_LONG", "NOT_ONE_LINE"},
    {"MailboxService/SetMailboxSecret", "\"name\":\"x\",", "TOO_LONG", "NOT_ONE_LINE"},
    {"PrimaryPagerService/SetPrimaryPagerSecret", "\"name\":\"x\",", "TOO_LONG", "NOT_ONE_LINE"},
    {"SettingsService/SetS3Secret", "", "OUT_OF_RANGE", "OUT_OF_RANGE"},
};

// Without a refusal, the secret must reach the log.
static void expect(struct world *w, size_t i, const char *secret, const char *refusal)
{
    char body[2 * WF_SECRET_MAX];
    unsigned proposed = w->proposed;
    snprintf(body, sizeof body, "{%s\"secret\":\"%s\"}", setters[i].fields, secret);
    const char *text = world_text(w, setters[i].method, NULL, body, NULL);
    if (refusal)
        assert_has(text, refusal);
    if (w->proposed != proposed + !refusal)
        fail_msg("%s: %s", setters[i].method, text);
}

static void each_method_checks_length_lines_and_key(void **state)
{
    static struct wf_pager_key key;
    char text[WF_SECRET_MAX + 2] = "";
    struct world *w = world_new();
    (void)state;
    memset(text, 'x', WF_SECRET_MAX + 1);
    wf_pager_key_init(&key, (const uint8_t *)text);
    for (size_t i = 0; i < sizeof setters / sizeof *setters; i++) {
        w->api->o.pager_key = &key;
        expect(w, i, text, setters[i].too_long);
        expect(w, i, text + 1, NULL);
        expect(w, i, "the-first-of-two-lines\\nsecond", setters[i].line_break);
        w->api->o.pager_key = NULL;
        expect(w, i, text + 1, "has no encryption key");
        expect(w, i, "", NULL);
    }
    world_free(w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_method_checks_length_lines_and_key),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
