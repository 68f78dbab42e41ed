// SPDX-License-Identifier: Apache-2.0
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "inbound/imap/syntax.h"

static struct wf_imap_response parse(const char *text)
{
    struct wf_bytes input = {(const uint8_t *)text, 0};
    struct wf_imap_response r;

    while (text[input.len]) {
        assert_false(wf_imap_next(&input, &r));
        input.len++;
    }
    assert_true(wf_imap_next(&input, &r));
    assert_int_equal(input.len, 0);
    return r;
}

static void items_come_in_any_order_and_literals_are_data(void **state)
{
    (void)state;
    struct wf_imap_response r =
        parse("* 1 FETCH (BODY[]<0> {9}\r\n\r\nwf OK\r\n UID 4294967295 FLAGS (UID 3) "
              "internaldate \" 2-Jan-1970 01:00:00 +0100\")\r\n");
    assert_int_equal(r.kind, WF_IMAP_FETCH);
    assert_int_equal(r.number, UINT32_MAX);
    assert_int_equal(r.arrived, 86400);
    assert_int_equal(r.body.len, 9);
    assert_null(parse("* 1 FETCH (UID 1 BODY[]<0> NIL)\r\n").body.data);
    assert_non_null(parse("* 1 FETCH (UID 1 BODY[] \"\")\r\n").body.data);
}

static void other_responses(void **state)
{
    (void)state;
    assert_int_equal(parse("* SEARCH 9 4 7\r\n").number, 4);
    assert_int_equal(parse("* SEARCH\r\n").number, 0);
    assert_int_equal(parse("* OK [UIDVALIDITY 4294967296] {3}\r\n").kind, WF_IMAP_OTHER);
    assert_int_equal(parse("wf BAD no\r\n").kind, WF_IMAP_REFUSED);
}

static void folders_are_encoded(void **state)
{
    struct wf_arena a;

    (void)state;
    wf_arena_init_sure(&a);
    assert_string_equal(wf_imap_folder(&a, "台北/a&\"\\\r\n"), "\"&U,BTFw-/a&-\\\"\\\\&AA0ACg-\"");
    wf_arena_free(&a);
}

static void a_refusal_has_a_cause(void **state)
{
    struct wf_imap_response r =
        parse("wf BAD Request is throttled. Suggested Backoff Time: 178755 milliseconds\r\n");

    (void)state;
    assert_int_equal(r.cause, WF_IMAP_BUSY);
    assert_int_equal(r.backoff_ms, 178755);
    assert_int_equal(parse("wf OK Success [THROTTLED]\r\n").cause, WF_IMAP_BUSY);
    assert_int_equal(parse("wf NO [CORRUPTION] no\r\n").cause, WF_IMAP_DAMAGED);
    assert_int_equal(parse("wf NO no\r\n").cause, WF_IMAP_UNEXPLAINED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_refusal_has_a_cause),
        cmocka_unit_test(items_come_in_any_order_and_literals_are_data),
        cmocka_unit_test(other_responses),
        cmocka_unit_test(folders_are_encoded),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
