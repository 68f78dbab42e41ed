// SPDX-License-Identifier: Apache-2.0
// The released sentences for why a person is paged, and their conversion to typed values.
#include <string.h>

#include "check.h"
#include "proto/fields.h"
#include "proto/page_reason.h"

static struct wf_arena arena;

static void check_sentence(const Wf__PageReason *reason, const char *sentence)
{
    struct wf_page_reason_buffer buffer;

    assert_string_equal(wf_page_reason_sentence(&arena, reason), sentence);
    const Wf__PageReason *converted = wf_page_reason_convert(sentence, &buffer);
    assert_non_null(converted);
    assert_true(wf_messages_equal(&converted->base, &reason->base));
}

static void sentences_stay_as_released(void **state)
{
    (void)state;
    check_sentence(WF_PAGE_REASON(&arena, NAMED, .step = 1), "step 1, by name");
    check_sentence(WF_PAGE_REASON(&arena, ON_CALL, .name = "ops", .step = 12, .round_robin = true),
                   "step 12, on call in ops, by turns");
    check_sentence(WF_PAGE_REASON(&arena, SERVICE_OWNER, .name = "web"),
                   "nobody came, manager of web");
    check_sentence(WF_PAGE_REASON(&arena, TEAM_MEMBER, .name = "db", .requested_by = "step"),
                   "step calls, in team db");
    check_sentence(WF_PAGE_REASON(&arena, SERVICE_RESPONDER, .name = "web", .reassigned_by = "ada"),
                   "ada reassigned it, for web");
    check_sentence(WF_PAGE_REASON(&arena, UNSPECIFIED, .reassigned_by = "key-3"),
                   "key-3 reassigned it");
    check_sentence(WF_PAGE_REASON(&arena, ON_CALL, .name = "db", .step = 1, .round_robin = true,
                                  .moved_by = "bo", .returned = true),
                   "step 1, on call in db, by turns, moved by bo, still has it");
    check_sentence(WF_PAGE_REASON(&arena, ROLE_OFFERED, .role = "Ops (db, cache)"),
                   "offered Ops (db, cache)");
}

static void every_kind_has_a_sentence_of_its_own(void **state)
{
    const ProtobufCEnumDescriptor *kinds = &wf__page_reason_kind__descriptor;
    struct wf_page_reason_buffer buffer;

    (void)state;
    for (unsigned i = 1; i < kinds->n_values; i++) {
        Wf__PageReason *reason = WF_PAGE_REASON(&arena, UNSPECIFIED);
        reason->kind = (Wf__PageReasonKind)kinds->values[i].value;
        const char *bare = wf_page_reason_sentence(&arena, reason);
        assert_true(*bare);
        reason->name = bare[strlen(bare) - 1] == ' ' ? "x" : "";
        const Wf__PageReason *converted =
            wf_page_reason_convert(wf_page_reason_sentence(&arena, reason), &buffer);
        assert_non_null(converted);
        assert_int_equal(converted->kind, reason->kind);
    }
}

static void other_texts_are_not_converted(void **state)
{
    static const char *const texts[] = {
        "", " ", ", by turns", "its provider has changed", "in team ", "ALT-4: ada calls, by name"};
    struct wf_page_reason_buffer buffer;

    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        assert_null(wf_page_reason_convert(texts[i], &buffer));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(sentences_stay_as_released),
        cmocka_unit_test(every_kind_has_a_sentence_of_its_own),
        cmocka_unit_test(other_texts_are_not_converted),
    };

    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
