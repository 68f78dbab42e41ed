// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <glib.h>
#include <stdio.h>

#include "cli/core/commands/args.h"
#include "cli/core/commands/help.h"
#include "cli/core/input/request.h"
#include "cli/core/commands/topics.h"

// Parses "watchfire NOUN ARGUMENTS" and builds its request. Returns the command's own noun.
static const char *accepted(const char *noun, const char *arguments)
{
    g_autofree char *line = g_strdup_printf("watchfire %s %s", noun, arguments);
    g_auto(GStrv) argv = NULL;
    ProtobufCMessage *request = NULL;
    struct wf_cli_args args;
    struct wf_err err;
    int argc;

    assert_true(g_shell_parse_argv(line, &argc, &argv, NULL));
    bool ok =
        wf_cli_args_parse(&args, argc, argv, &err) == WF_OK &&
        (!args.command->service || wf_cli_request_build(&args, stdin, &request, &err) == WF_OK);
    if (!ok)
        print_error("%s: %s\n", line, err.msg);
    noun = ok ? args.command->noun : "";
    protobuf_c_message_free_unpacked(request, NULL);
    wf_cli_args_free(&args);
    return noun;
}

static void every_command_is_in_a_group(void **state)
{
    const struct wf_cli_command *c;
    (void)state;
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++) {
        const struct wf_cli_topic *t = wf_cli_topic_find(c->noun);
        assert_string_equal(t ? t->noun : "no row in cli/core/commands/topics.c", c->noun);
    }
}

static void every_example_is_a_valid_command(void **state)
{
    int invalid = 0;
    (void)state;
    for (const struct wf_cli_group *g = wf_cli_groups; g->title; g++)
        for (const struct wf_cli_topic *t = g->topics; t->noun; t++) {
            g_auto(GStrv) examples = g_strsplit(*t->examples ? t->examples : " ", "\n", 0);
            for (char **example = examples; *example; example++)
                invalid += !g_str_equal(accepted(t->noun, *example), t->noun);
        }
    assert_int_equal(invalid, 0);
}

static void names_from_other_tools_work(void **state)
{
    (void)state;
    assert_string_equal(accepted("escalation", "list"), "policy");
    assert_string_equal(accepted("rotation", "list"), "schedule");
    assert_string_equal(accepted("statuspage", "list"), "site");
    assert_string_equal(accepted("monitor", "list"), "probe");
    assert_string_equal(accepted("integration", "list"), "key");
    assert_string_equal(accepted("provider", "update sms --priority=2 --display SMS"), "provider");
}

static void every_noun_with_list_has_show(void **state)
{
    const struct wf_cli_command *c;
    (void)state;
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++)
        if (wf_cli_command_find(c->noun, "list", NULL) &&
            !wf_cli_command_find(c->noun, "show", NULL))
            fail_msg("%s has list, but no show", c->noun);
}

static void every_configuration_change_has_a_dry_run(void **state)
{
    const struct wf_cli_command *c;
    int found = 0;
    (void)state;
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++) {
        const char *argv[] = {"watchfire", c->noun, c->verb, "--dry-run", "--help"};
        struct wf_cli_args args;
        struct wf_err err;
        if (!wf_cli_changes_configuration(c))
            continue;
        assert_int_equal(wf_cli_args_parse(&args, G_N_ELEMENTS(argv), (char *const *)argv, &err),
                         WF_OK);
        wf_cli_args_free(&args);
        found++;
    }
    assert_true(found > 80);
    assert_string_equal(accepted("alert", "resolve 4 --dry-run"), ""); // it would resolve the alert
}

static void the_daily_commands_fit_one_screen(void **state)
{
    g_autofree char *text = NULL;
    size_t len;
    FILE *out = open_memstream(&text, &len);
    (void)state;
    wf_help_print_daily(out);
    assert_int_equal(fclose(out), 0);
    g_auto(GStrv) lines = g_strsplit(text, "\n", 0);
    assert_in_range(g_strv_length(lines), 12, 23);
    for (char **line = lines; *line; line++)
        assert_in_range(strlen(*line), 0, 80);
}

// Counts a text with a word that "Preferred names" in the glossary rules out. Flags and keys may have it.
static int misnamed(const char *text)
{
    bool found = text && g_regex_match_simple(
                             "(?<![-\\w./`{])([Nn]odes?|IC|paging readiness|self-monitoring policy|"
                             "(outside|outgoing) heartbeat|hand-overs?)(?![-\\w/`}]|\\.\\w)",
                             text, 0, 0);
    if (found)
        print_error("use the glossary's word: %s\n", text);
    return found;
}

static void help_and_problems_use_the_words_of_the_glossary(void **state)
{
    const struct wf_cli_command *c;
    int n = 0;
    (void)state;
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++) {
        n += misnamed(c->summary) + misnamed(c->warning) + misnamed(wf_cli_noun_summary(c->noun));
        for (const struct wf_cli_param *p = c->params; p && p->name; p++)
            n += misnamed(p->help);
    }
#define HEADING(text)
#define PROBLEM(code, check, severity, alerting, runbook, cause, step, ...)                        \
    n += misnamed(cause) + misnamed(step);
#include "domain/wording/problem_table.inc"
    assert_int_equal(n, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_command_is_in_a_group),
        cmocka_unit_test(every_example_is_a_valid_command),
        cmocka_unit_test(names_from_other_tools_work),
        cmocka_unit_test(help_and_problems_use_the_words_of_the_glossary),
        cmocka_unit_test(every_noun_with_list_has_show),
        cmocka_unit_test(every_configuration_change_has_a_dry_run),
        cmocka_unit_test(the_daily_commands_fit_one_screen),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
