// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/s3_reply.h"

#include "check.h"

// Parses a listing with n times open, and then n times close, between head and tail. Returns the
// number of keys, or -1 if the listing is refused.
static int parse(const char *head, const char *open, const char *close, const char *tail, int n)
{
    struct wf_s3_reply reply;
    g_autoptr(GString) xml = g_string_new("<ListBucketResult>");
    g_string_append(xml, head);
    for (int i = 0; i < 2 * n; i++)
        g_string_append(xml, i < n ? open : close);
    g_string_append_printf(xml, "%s</ListBucketResult>", tail);
    bool parsed = wf_s3_reply_parse((struct wf_bytes){(const uint8_t *)xml->str, xml->len}, &reply);
    int keys = parsed ? (int)reply.keys->len : -1;
    wf_s3_reply_free(&reply);
    return keys;
}

static void a_full_page_of_long_keys_is_read(void **state)
{
    (void)state;
    g_autoptr(GString) entry = g_string_new("<Contents><Owner><ID>1</ID></Owner><Key>");
    for (int i = 0; i < 256; i++)
        g_string_append(entry, "€&quot;");
    g_string_append(entry, "</Key></Contents>");
    assert_int_equal(parse("", entry->str, "", "", 1000), 1000);
}

static void costly_replies_are_refused(void **state)
{
    static const char *const shapes[][4] = {{"", "<a>", "</a>", ""},
                                            {"<a", " b=''", "", "/>"},
                                            {"<Contents>", "<Key/>", "", "</Contents>"},
                                            {"<Contents><Key>", "k", "", "</Key></Contents>"}};
    (void)state;
    for (size_t i = 0; i < G_N_ELEMENTS(shapes); i++) {
        const char *const *s = shapes[i];
        assert_true(parse(s[0], s[1], s[2], s[3], 5) >= 0);
        assert_int_equal(parse(s[0], s[1], s[2], s[3], 300000), -1);
    }
    assert_int_equal(parse("", "<a>", "</a>", "", 20), -1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_full_page_of_long_keys_is_read),
        cmocka_unit_test(costly_replies_are_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
