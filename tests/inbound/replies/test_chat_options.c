// SPDX-License-Identifier: Apache-2.0
#include <glib.h>
#include <string.h>

#include "check.h"
#include "inbound/replies/chat_options.h"
#include "proto/arena.h"

static struct wf_arena arena;

// Returns the refusal, or "".
static const char *check_body(Wf__Channel chat, const char *body)
{
    struct wf_chat_input in;
    struct wf_err err;

    assert_int_equal(wf_chat_input_read(&in, &arena, chat, body, NULL), WF_OK);
    return wf_chat_check_options(&in, &arena, &err) == WF_OK ? "" : wf_arena_text(&arena, err.msg);
}

static void expect(const char *text, const char *passage)
{
    static const Wf__Channel chats[] = {WF__CHANNEL__SLACK, WF__CHANNEL__MATTERMOST};
    g_autofree char *escaped = g_uri_escape_string(text, NULL, FALSE);

    for (size_t i = 0; i < G_N_ELEMENTS(chats); i++) {
        const char *refusal = check_body(
            chats[i],
            wf_arena_printf(&arena, "user_id=U1&user_name=ada&trigger_id=1&text=%s", escaped));
        if (*passage ? !strstr(refusal, passage) : *refusal)
            fail_msg("\"%s\" gets \"%s\"", text, refusal);
    }
}

static void a_restricted_declaration_is_sent_to_the_console(void **state)
{
    static const char *const commands[] = {
        "declare --private The key has leaked",    "declare --private",
        "declare sev2 The key has leaked --quiet", "declare ALT-4 --no-announce",
        "DECLARE —private The key has leaked",     "declare –Private The key has leaked",
        "declare sev1 -private The key",           "declare The key\u00a0−−private",
        "declare --visibility=private The key",    "without-quorum declare --private The key",
        "declare A 5\" disk is lost --private"};

    (void)state;
    for (size_t i = 0; i < G_N_ELEMENTS(commands); i++)
        expect(commands[i], "in the console");
}

static void no_verb_takes_an_option_as_text(void **state)
{
    static const char *const commands[] = {"declare The key -q has leaked",
                                           "note INC-1 -p It was bo",
                                           "note It was bo --secret",
                                           "note It was `bo` -private",
                                           "page bo —silent look at this",
                                           "update identified --draft: It is down",
                                           "update identified:--draft It is down",
                                           "update identified: It is down -n",
                                           "sitrep broken: a impact: b doing: c who: d --internal",
                                           "resolve INC-1 --quiet",
                                           "major --no-announce",
                                           "severity sev1 --quiet",
                                           "task --private Call the lawyer",
                                           "take ic --force",
                                           "answer\n--private yes"};

    (void)state;
    for (size_t i = 0; i < G_N_ELEMENTS(commands); i++)
        expect(commands[i], "put it in backticks");
    expect("note It is down --without-quorum", "Type without-quorum before the command");
    expect("note It is down —dry-run", "—dry-run looks like an option");
}

static void dashes_and_quoted_options_are_text(void **state)
{
    static const char *const commands[] = {"declare Checkout is down — we are looking",
                                           "declare Sign-in is slow—very slow -- since 10:00",
                                           "declare sev2 - Error -5 in the private network",
                                           "declare `rsync --delete` wiped the disk",
                                           "note I ran ls -la and rm -rf",
                                           "note I ran \"drain --force\" and “undo --all”",
                                           "note ```\nmake --keep-going\n```",
                                           "note See https://example.org/a/--/b--c --> later",
                                           "--without-quorum note It is down",
                                           "ack ALT-4 --now",
                                           "status --all",
                                           "--help",
                                           ""};

    (void)state;
    for (size_t i = 0; i < G_N_ELEMENTS(commands); i++)
        expect(commands[i], "");
}

static const char *submit(const char *form, const char *field, const char *value)
{
    char *json = wf_arena_printf(
        &arena,
        "{'type':'view_submission','user':{'id':'U1'},'view':{'id':'V1','callback_id':'%s',"
        "'state':{'values':{'%s':{'value':{'value':'%s'}}}}}}",
        form, field, value);

    return check_body(WF__CHANNEL__SLACK, g_strdelimit(json, "'", '"'));
}

static void of_a_form_only_the_title_is_checked(void **state)
{
    (void)state;
    assert_non_null(strstr(submit("declare", "title", "--private The key"), "in the console"));
    assert_string_equal(submit("declare", "title", "The key"), "");
    assert_string_equal(submit("note", "text", "I ran drain --force"), "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_restricted_declaration_is_sent_to_the_console),
        cmocka_unit_test(no_verb_takes_an_option_as_text),
        cmocka_unit_test(dashes_and_quoted_options_are_text),
        cmocka_unit_test(of_a_form_only_the_title_is_checked),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
