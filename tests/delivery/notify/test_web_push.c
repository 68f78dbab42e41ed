// SPDX-License-Identifier: Apache-2.0
// tests/web/test_push.mjs checks signatures and messages with another implementation.
#include "delivery/notify/web_push.h"

#include <glib.h>
#include <string.h>

#include "check.h"
#include "sample.h"

static struct wf_arena a;
static struct sample s;
static struct wf_dispatch e;
static struct wf_pager_key key;
static uint8_t push_key[WF_HASH_SIZE];
static Wf__PushSubscription to;

static ProtobufCBinaryData bytes(const char *base64url)
{
    char *text = wf_arena_printf(&a, "%s%.*s", base64url, (int)(-strlen(base64url) % 4), "==");
    gsize n;
    g_base64_decode_inplace(g_strdelimit(g_strdelimit(text, "-", '+'), "_", '/'), &n);
    return (ProtobufCBinaryData){n, (uint8_t *)text};
}

// The browser is that of RFC 8291, section 5.
static int begin(void **state)
{
    (void)state;
    wf_arena_init_sure(&a);
    wf_pager_key_init(&key, (const uint8_t[WF_HASH_SIZE]){1});
    wf_pager_key_push(&key, push_key);
    wf__push_subscription__init(&to);
    to.endpoint = "https://push.example.net/push/JzLQ3raZJfFBR0aqvOMsLrt54w4rJUsV";
    to.p256dh = bytes(
        "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4");
    to.auth = bytes("BTBZMqHH6r4Tts7J_aSIgg");
    sample_init(&s, WF__CHANNEL__WEB_PUSH);
    s.d.subscription = &to;
    return 0;
}

static int end(void **state)
{
    (void)state;
    wf_arena_free(&a);
    return 0;
}

static Wf__Outcome compose(const struct wf_pager_key *k, const char *link)
{
    struct wf_letter l = sample_letter(&s, &a);
    struct wf_fate f = {0};
    e = (struct wf_dispatch){0};
    l.key = k;
    l.words.link = link;
    wf_carrier_of(WF__CHANNEL__WEB_PUSH)->send(&l, &e, &f);
    return f.outcome;
}

static void the_example_of_rfc_8291(void **state)
{
    ProtobufCBinaryData body =
        bytes("DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27ml"
              "mlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPT"
              "pK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN");
    struct wf_push_draw draw;
    uint8_t out[WF_PUSH_BODY_MAX];
    (void)state;
    memcpy(draw.private_key, bytes("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw").data,
           sizeof draw.private_key);
    memcpy(draw.salt, bytes("DGv6ra1nlYgDCS1FRnbzlw").data, sizeof draw.salt);
    assert_int_equal(wf_push_encrypt(&to, &draw, "When I grow up, I want to be a watermelon", out),
                     body.len);
    assert_memory_equal(out, body.data, body.len);
}

static void each_message_has_its_own_salt_and_key(void **state)
{
    (void)state;
    assert_int_equal(compose(&key, ""), 0);
    const char *first = e.body;
    assert_int_equal(compose(&key, ""), 0);
    assert_memory_not_equal(first, e.body, WF_PUSH_SALT_SIZE);
    assert_memory_not_equal(first + 21, e.body + 21, WF_PUSH_KEY_SIZE);
}

static void nothing_is_sent_without_good_keys(void **state)
{
    (void)state;
    assert_int_equal(compose(NULL, ""), WF__OUTCOME__UNREACHABLE);
    to.p256dh.data[64] ^= 1; // off the curve
    assert_int_equal(compose(&key, ""), WF__OUTCOME__REFUSED);
    s.d.subscription = NULL;
    assert_int_equal(compose(&key, ""), WF__OUTCOME__REFUSED);
}

static void the_longest_page_fits(void **state)
{
    char *quotes = memset(wf_arena_calloc(&a, 5001, 1), '"', 5000);
    (void)state;
    s.signal.summary = s.page.text = quotes;
    for (size_t n = 0; n <= 5000; n += 500) {
        assert_int_equal(compose(&key, quotes + n), 0);
        assert_in_range(e.body_len, 2200, WF_PUSH_BODY_MAX);
    }
}

static void only_the_providers_own_server_may_be_inside(void **state)
{
    static const struct {
        const char *url;
        bool inside;
    } rows[] = {{"https://push.example.net", true},       {"https://push.example.net/", true},
                {"https://push.example.net:8443", false}, {"https://push.example.network", false},
                {"https://push.example", false},          {"", false}};
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        s.provider.url = rows[i].url;
        assert_int_equal(compose(&key, ""), 0);
        assert_int_equal(e.outside_only, !rows[i].inside);
    }
}

static void only_404_and_410_end_a_subscription(void **state)
{
    (void)state;
    for (int status = 200; status < 600; status++) {
        struct wf_fate f = {0};
        wf_carrier_of(WF__CHANNEL__WEB_PUSH)->sent(&(struct wf_dispatch_end){.status = status}, &f);
        assert_int_equal(f.gone, status == 404 || status == 410);
        assert_int_equal(f.outcome == WF__OUTCOME__SENT, status < 300);
    }
}

static void a_token_is_reused_for_hours(void **state)
{
    static struct wf_push_tokens cache;
    (void)state;
#define TOKEN(origin, hour)                                                                        \
    wf_push_cached_authorization(&cache, &a, push_key, origin, "a@b", (hour)*3600000)
    const char *first = TOKEN("https://a.test", 1);
    assert_string_not_equal(TOKEN("https://b.test", 1), first);
    assert_string_equal(TOKEN("https://a.test", 3), first);
    assert_string_not_equal(TOKEN("https://a.test", 12), first);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_example_of_rfc_8291, begin, end),
        cmocka_unit_test_setup_teardown(each_message_has_its_own_salt_and_key, begin, end),
        cmocka_unit_test_setup_teardown(nothing_is_sent_without_good_keys, begin, end),
        cmocka_unit_test_setup_teardown(the_longest_page_fits, begin, end),
        cmocka_unit_test_setup_teardown(only_the_providers_own_server_may_be_inside, begin, end),
        cmocka_unit_test_setup_teardown(only_404_and_410_end_a_subscription, begin, end),
        cmocka_unit_test_setup_teardown(a_token_is_reused_for_hours, begin, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
