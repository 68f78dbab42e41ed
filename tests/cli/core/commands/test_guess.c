// SPDX-License-Identifier: Apache-2.0
// First guesses, as people who do not know the commands have made them, get the line to paste.
#include "check.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/cli.h"

// What is said about a command line.
static const char *told(const char *line)
{
    static char errors[4096];
    char words[200], *argv[20] = {(char *)"watchfire"};
    int argc = 1;
    snprintf(words, sizeof words, "%s", line);
    for (char *word = strtok(words, " "); word; word = strtok(NULL, " "))
        argv[argc++] = word;
    FILE *in = fopen("/dev/null", "r"), *out = fopen("/dev/null", "w");
    FILE *err = fmemopen(errors, sizeof errors, "w");
    assert_int_equal(wf_cli_main(argc, argv, in, out, err), WF_CLI_EXIT_USAGE);
    fclose(in);
    fclose(out);
    fclose(err);
    return errors;
}

static void assert_meant(const char *line, const char *meant)
{
    char wanted[300];
    const char *errors = told(line);
    snprintf(wanted, sizeof wanted, "Did you mean:\n%s", meant);
    if (!strstr(errors, wanted) || strlen(strstr(errors, wanted)) != strlen(wanted))
        fail_msg("%s: %s", line, errors);
}

static void first_guesses_get_the_line_to_paste(void **state)
{
    (void)state;
    assert_meant("declare Routing down -s sev1",
                 "  watchfire incident declare Routing down -s sev1\n");
    assert_meant("resolve 2", "  watchfire incident resolve 2\n"
                              "  watchfire alert resolve 2\n");
    assert_meant("resolve ALT-2", "  watchfire alert resolve ALT-2\n");
    assert_non_null(strstr(told("revoke tok-1"), "  watchfire token revoke tok-1\n"));
    assert_meant("snooze 4", "  watchfire alert snooze 4\n");
    assert_meant("alert 4", "  watchfire alert show 4\n");
    assert_meant("prove 4", "  watchfire page prove 4\n");
    assert_meant("accept 2", "  watchfire ic accept 2\n  watchfire oncall accept 2\n");
    assert_meant("2", "  watchfire brief 2\n");
    assert_meant("add user dana", "  watchfire user add dana\n");
    assert_meant("list incidents", "  watchfire incident list\n");
    assert_meant("show incident 2", "  watchfire incident show 2\n");
    assert_meant("handover 2 blake", "  watchfire ic handover 2 blake\n");
    assert_meant("start Routing down", "  watchfire incident start Routing down\n");
    assert_meant("note 2 it is back", "  watchfire note add 2 it is back\n");
    assert_meant("inc INC-2", "  watchfire inc show INC-2\n");
    assert_meant("sitrep 2", "  watchfire sitrep list 2\n"
                             "  watchfire sitrep show 2\n"
                             "  watchfire sitrep post 2\n");
    assert_meant("task 2 restart it", "  watchfire task add 2 restart it\n");
    assert_meant("oncall ops", "  watchfire oncall now ops\n");
    assert_meant("oncall giv", "  watchfire oncall give\n");
    assert_meant("incidnet list", "  watchfire incident list\n");
    assert_meant("incident lst", "  watchfire incident list\n");
    assert_meant("--timeout 5s resolve", "  watchfire --timeout 5s incident resolve\n"
                                         "  watchfire --timeout 5s alert resolve\n");
}

static void who_cannot_be_understood_is_shown_the_help(void **state)
{
    (void)state;
    assert_non_null(strstr(told("frobnicate 2"), "See: watchfire help"));
    assert_non_null(strstr(told("incident frobnicate"), "choose from: declare"));
}

// What is given by flags has no place behind the incident.
static void a_word_too_many_is_told_where_it_belongs(void **state)
{
    (void)state;
    const char *errors = told("sitrep post INC-2 text");
    assert_non_null(strstr(errors, "\"text\" needs a flag"));
    assert_non_null(strstr(errors, "  watchfire sitrep post INC-2 --broken text "));
    assert_non_null(strstr(errors, "--broken"));
    assert_non_null(strstr(errors, "--who"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(first_guesses_get_the_line_to_paste),
        cmocka_unit_test(who_cannot_be_understood_is_shown_the_help),
        cmocka_unit_test(a_word_too_many_is_told_where_it_belongs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
