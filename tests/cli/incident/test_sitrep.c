// SPDX-License-Identifier: Apache-2.0
// watchfire sitrep post as somebody at a terminal meets it, who is tired and types in a hurry.
#include "check.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "cli/core/cli.h"
#include "run_cli.h"
#include "watchfire/v1/incident.pb-c.h"

#define LEFT   "\033[D"
#define PASTE  "\033[200~first\rWho: me\033[201~"
#define CTRL_C "\003"

static char work[64];
static char posted[400]; // the parts of the last sitrep, with '|' between
static const char *refusal;
static bool lost;         // it is posted, and the answer does not arrive
static char request[64];  // the id of the last one
static const char *given; // on the command line, of what is broken
static const char *stored_impact = "old", *stored_who = "old";
static uint64_t read_seq; // of the last amendment

static void list(struct wf_call *call)
{
    Wf__ListSitrepsResponse a = WF__LIST_SITREPS_RESPONSE__INIT;
    Wf__Sitrep s = WF__SITREP__INIT, *one = &s;
    s.number = ((const Wf__ListSitrepsRequest *)wf_call_request(call))->number;
    s.what_is_broken = "the databse";
    s.impact = stored_impact;
    s.being_done = "old";
    s.who = stored_who;
    Wf__ReadInfo info = WF__READ_INFO__INIT;
    info.seq = 77;
    a.read = &info;
    a.n_sitreps = 1;
    a.sitreps = &one;
    wf_call_reply(call, &a.base);
}

static void amend(struct wf_call *call)
{
    const Wf__AmendSitrepRequest *r = (const void *)wf_call_request(call);
    const Wf__Sitrep *s = r->sitrep;
    Wf__AmendSitrepResponse a = WF__AMEND_SITREP_RESPONSE__INIT;
    read_seq = r->read_seq;
    snprintf(posted, sizeof posted, "%u|%s|%s|%s|%s", (unsigned)s->number, s->what_is_broken,
             s->impact, s->being_done, s->who);
    wf_call_reply(call, &a.base);
}

static void get(struct wf_call *call)
{
    const Wf__GetIncidentRequest *r = (const void *)wf_call_request(call);
    Wf__GetIncidentResponse a = WF__GET_INCIDENT_RESPONSE__INIT;
    struct wf_err err;
    if (strcmp(r->incident_id, "INC-2") == 0) {
        wf_call_reply(call, &a.base);
        return;
    }
    wf_fail_reason(&err, WF_NOT_FOUND, WF_WHY_UNKNOWN_INCIDENT, "there is no incident");
    wf_call_fail(call, &err, NULL);
}

static void on_call(void *ctx, struct wf_call *call)
{
    (void)ctx;
    const char *name = wf_call_method(call)->name;
    if (strcmp(name, "GetIncident") == 0) {
        get(call);
        return;
    }
    if (strcmp(name, "PostSitrep") != 0) {
        (strcmp(name, "ListSitreps") == 0 ? list : amend)(call);
        return;
    }
    const Wf__PostSitrepRequest *r = (const void *)wf_call_request(call);
    Wf__PostSitrepResponse a = WF__POST_SITREP_RESPONSE__INIT;
    snprintf(request, sizeof request, "%s", r->request_id);
    if (lost) {
        struct wf_err err;
        wf_fail(&err, WF_UNAVAILABLE, "the outcome is not known");
        wf_call_fail(call, &err, NULL);
        return;
    }
    if (refusal) {
        struct wf_err err;
        wf_fail_reason(&err, WF_PERMISSION_DENIED, wf_reason_of(refusal), "not now");
        wf_call_fail(call, &err, NULL);
        return;
    }
    snprintf(posted, sizeof posted, "%s|%s|%s|%s", r->what_is_broken, r->impact, r->being_done,
             r->who);
    wf_call_reply(call, &a.base);
}

#define CONSENT                                                                                    \
    {                                                                                              \
        "Post? [Y/n/e] ", "\r"                                                                     \
    }
#define PERSON(...)                                                                                \
    run_at_terminal((const char *const[]){"sitrep", "post", "2", "--timeout", lost ? "1s" : "30s", \
                                          given ? "--broken" : NULL, given, NULL},                 \
                    (const char *const[][2]){__VA_ARGS__, {NULL, NULL}})

static int no_draft(void)
{
    char command[200];
    snprintf(command, sizeof command, "test -z \"$(ls %s/watchfire)\"", work);
    return system(command);
}

// --- what they meet ------------------------------------------------------------------------------

static void an_empty_answer_is_asked_for_again(void **state)
{
    (void)state;
    assert_int_equal(PERSON({"broken? ", "the database\r"}, {"impact? ", "all apps\r"},
                            {"done? ", "restoring\r"}, {"on it? ", "\r"}, {"on it? ", "us\r"},
                            CONSENT),
                     0);
    assert_string_equal(posted, "the database|all apps|restoring|us");
    assert_int_equal(no_draft(), 0);
}

static void keys_move_and_text_is_text(void **state)
{
    (void)state;
    assert_int_equal(PERSON({"broken? ", "databas" LEFT LEFT "\033[3~X\r"}, {"impact? ", "Köln\r"},
                            {"done? ", PASTE "\r"}, {"on it? ", "us\r"}, CONSENT),
                     0);
    assert_string_equal(posted, "databXs|Köln|first\nWho: me|us");
}

static void what_was_typed_is_kept_until_it_is_posted(void **state)
{
    (void)state;
    assert_int_equal(PERSON({"broken? ", PASTE "\r"}, {"impact? ", "all apps\r"},
                            {"done? ", "half a sent" CTRL_C}),
                     130);
    assert_non_null(strstr(screen, "watchfire sitrep post INC-2"));
    refusal = "NOT_COMMANDER";
    assert_int_equal(PERSON({"broken? ", "\r"}, {"impact? ", "\r"}, {"done? ", "ence\r"},
                            {"on it? ", "us\r"}, CONSENT),
                     WF_CLI_EXIT_PERMISSION);
    assert_non_null(strstr(screen, "(resuming your draft; Enter keeps an answer as it is)"));
    refusal = NULL;
    assert_int_equal(PERSON({"broken? ", "\r"}, {"impact? ", "\r"}, {"done? ", "\r"},
                            {"on it? ", "\r"}, CONSENT),
                     0);
    assert_string_equal(posted, "first\nWho: me|all apps|half a sentence|us");
    assert_int_equal(no_draft(), 0);
}

// It may stand there already: posted again, it is the same request until its text is another.
static void a_lost_answer_posts_nothing_twice(void **state)
{
    (void)state;
    char first[sizeof request];
    lost = true;
    int code = PERSON({"broken? ", "a\r"}, {"impact? ", "b\r"}, {"done? ", "c\r"},
                      {"on it? ", "d\r"}, CONSENT);
    lost = false;
    assert_int_equal(code, WF_CLI_EXIT_UNREACHABLE);
    assert_null(strstr(screen, "--request-id"));
    assert_non_null(strstr(screen, "watchfire sitrep post INC-2"));
    strcpy(first, request);
    refusal = "NOT_COMMANDER";
    PERSON({"broken? ", "\r"}, {"impact? ", "\r"}, {"done? ", "\r"}, {"on it? ", "more\r"},
           CONSENT);
    refusal = NULL;
    assert_string_not_equal(request, first);
    assert_int_equal(PERSON({"broken? ", "\r"}, {"impact? ", "\r"}, {"done? ", "\r"},
                            {"on it? ", "\b\b\b\b\r"}, CONSENT),
                     0);
    assert_string_equal(posted, "a|b|c|d");
    assert_string_equal(request, first);
    assert_int_equal(no_draft(), 0);
    assert_int_equal(PERSON({"broken? ", "a\r"}, {"impact? ", "b\r"}, {"done? ", "c\r"},
                            {"on it? ", "d\r"}, CONSENT),
                     0);
    assert_string_not_equal(request, first);
}

static void a_key_without_a_meaning_types_nothing(void **state)
{
    (void)state;
    assert_int_equal(
        PERSON({"broken? ", "a b\033[1;5DX\033[1;3DY\033[1;5CZ\r"},
               {"impact? ", "\033[5~\033[15~\033[1;2D\033[[A\033\033[Dall\033[H_\033[F.\r"},
               {"done? ", "\033OPc\033OD_\r"}, {"on it? ", "us\r"}, CONSENT),
        0);
    assert_string_equal(posted, "a YXbZ|_all.|_c|us");
}

static void a_line_outlives_its_terminal(void **state)
{
    (void)state;
    PERSON({"broken? ", "half a sent"}, {"sent", HANG_UP});
    assert_int_equal(PERSON({"broken? ", "ence\r"}, {"impact? ", "b\r"}, {"done? ", "c\r"},
                            {"on it? ", "d\r"}, CONSENT),
                     0);
    assert_string_equal(posted, "half a sentence|b|c|d");
}

static void an_amendment_begins_with_the_old_text(void **state)
{
    (void)state;
    const char *const words[] = {"sitrep", "amend", "2", "3", NULL};
    assert_int_equal(run_at_terminal(words, (const char *const[][2]){{"broken? ", LEFT LEFT "a\r"},
                                                                     {"impact? ", "er\r"},
                                                                     {"done? ", CTRL_C},
                                                                     {NULL, NULL}}),
                     130);
    assert_non_null(strstr(screen, "watchfire sitrep amend INC-2 3"));
    assert_int_equal(run_at_terminal(words, (const char *const[][2]){{"broken? ", "\r"},
                                                                     {"impact? ", "\r"},
                                                                     {"done? ", "\r"},
                                                                     {"on it? ", "\r"},
                                                                     CONSENT,
                                                                     {NULL, NULL}}),
                     0);
    assert_string_equal(posted, "3|the database|older||");
    assert_int_equal(no_draft(), 0);
    assert_int_equal(RUN(NULL, "sitrep", "amend", "2", "3"), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(errors, "--broken TEXT"));
}

#define AMEND(...)                                                                                 \
    run_at_terminal((const char *const[]){"sitrep", "amend", "2", "3", NULL},                      \
                    (const char *const[][2]){__VA_ARGS__, {NULL, NULL}})
#define KEEP_ALL                                                                                   \
    {"broken? ", "\r"}, {"impact? ", "\r"}, {"done? ", "\r"},                                      \
    {                                                                                              \
        "on it? ", "\r"                                                                            \
    }

static void an_amendment_replaces_nobody_elses_unseen(void **state)
{
    (void)state;
    posted[0] = '\0';
    assert_int_equal(AMEND({"broken? ", "\r"}, {"impact? ", "er\r"}, {"done? ", CTRL_C}), 130);
    stored_impact = "all of Europe";
    stored_who = "Sam";
    assert_int_equal(AMEND(KEEP_ALL, CONSENT), WF_CLI_EXIT_CONFLICT);
    assert_non_null(strstr(screen, "Someone else has changed \"Impact\""));
    assert_non_null(strstr(screen, "all of Europe"));
    assert_null(strstr(screen, "changed \"Who\""));
    assert_string_equal(posted, "");
    assert_int_equal(AMEND(KEEP_ALL, CONSENT), 0);
    assert_string_equal(posted, "3||older||");
    assert_int_equal(read_seq, 77);
    assert_int_equal(no_draft(), 0);
    stored_impact = stored_who = "old";
}

static void what_was_given_is_not_asked_for(void **state)
{
    (void)state;
    given = "the database";
    int code =
        PERSON({"impact? ", "all apps\r"}, {"done? ", "restoring\r"}, {"on it? ", "us\r"}, CONSENT);
    given = NULL;
    assert_int_equal(code, 0);
    assert_string_equal(posted, "the database|all apps|restoring|us");
    assert_null(strstr(screen, "broken?"));
}

static void nobody_writes_what_cannot_be_posted(void **state)
{
    (void)state;
    const char *const bad[] = {"sitrep", "post", "2", "--next-due", "soon", "--epoch", "x", NULL};
    const char *const other[] = {"sitrep", "post", "99", NULL};
    const char *const nothing[][2] = {{NULL, NULL}};
    assert_int_equal(run_at_terminal(bad, nothing), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(screen, "watchfire: --next-due: \"soon\""));
    assert_non_null(strstr(screen, "watchfire: --epoch: \"x\""));
    assert_null(strstr(screen, "broken?"));
    assert_int_equal(run_at_terminal(other, nothing), WF_CLI_EXIT_NOT_FOUND);
    assert_null(strstr(screen, "broken?"));
    assert_int_equal(no_draft(), 0);
}

// What was typed too early is no consent, and what is not right yet is written again.
static void nothing_is_posted_unseen(void **state)
{
    (void)state;
    posted[0] = '\0';
    assert_int_equal(PERSON({"broken? ", "a\r"}, {"impact? ", "b\r"}, {"done? ", "c\r"},
                            {"on it? ", "d\r"}, {"Post? [Y/n/e] ", "n\r"}),
                     WF_CLI_EXIT_USAGE);
    assert_string_equal(posted, "");
    assert_non_null(strstr(screen, "  What is broken  a\r\n  Impact          b\r\n"
                                   "  Being done      c\r\n  Who             d\r\n"));
    assert_non_null(strstr(screen, "Not posted."));
    assert_int_equal(PERSON({"broken? ", "\r"}, {"impact? ", "\r"}, {"done? ", "\r"},
                            {"on it? ", "\r"}, {"Post? [Y/n/e] ", "e\r"}, {"broken? ", "b\r"},
                            {"impact? ", "\r"}, {"done? ", "\r"}, {"on it? ", "\r"}, CONSENT),
                     0);
    assert_string_equal(posted, "ab|b|c|d");
    assert_int_equal(no_draft(), 0);
}

static void with_yes_nobody_is_asked(void **state)
{
    (void)state;
    const char *const words[] = {"sitrep", "post", "2", "-y", NULL};
    assert_int_equal(run_at_terminal(words, (const char *const[][2]){{"broken? ", "a\r"},
                                                                     {"impact? ", "b\r"},
                                                                     {"done? ", "c\r"},
                                                                     {"on it? ", "d\r"},
                                                                     {NULL, NULL}}),
                     0);
    assert_string_equal(posted, "a|b|c|d");
}

// What the editor left out is asked for.
static void an_editor_is_used_where_there_is_one(void **state)
{
    (void)state;
    char path[100];
    snprintf(path, sizeof path, "%s/editor", work);
    FILE *f = fopen(path, "w");
    assert_non_null(f);
    fputs("#!/bin/sh\n"
          "grep -q '^impact: $' \"$2\" || exit 1\n" // it finds what is to be filled in
          "printf 'broken: a\\n\\nb\\nimpact: all\\ndoing: \\nwho: us\\n' >\"$2\"\n",
          f);
    fclose(f);
    assert_int_equal(chmod(path, 0700), 0);
    strcat(path, " -w");
    setenv("EDITOR", path, 1);
    int code = PERSON({"done? ", "restoring\r"}, CONSENT);
    unsetenv("EDITOR");
    assert_int_equal(code, 0);
    assert_string_equal(posted, "a\n\nb|all|restoring|us");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_empty_answer_is_asked_for_again),
        cmocka_unit_test(keys_move_and_text_is_text),
        cmocka_unit_test(what_was_typed_is_kept_until_it_is_posted),
        cmocka_unit_test(a_lost_answer_posts_nothing_twice),
        cmocka_unit_test(a_key_without_a_meaning_types_nothing),
        cmocka_unit_test(a_line_outlives_its_terminal),
        cmocka_unit_test(an_amendment_begins_with_the_old_text),
        cmocka_unit_test(an_amendment_replaces_nobody_elses_unseen),
        cmocka_unit_test(what_was_given_is_not_asked_for),
        cmocka_unit_test(nobody_writes_what_cannot_be_posted),
        cmocka_unit_test(nothing_is_posted_unseen),
        cmocka_unit_test(with_yes_nobody_is_asked),
        cmocka_unit_test(an_editor_is_used_where_there_is_one),
    };
    strcpy(work, "/tmp/wf-sitrep-XXXXXX");
    if (!mkdtemp(work))
        return 1;
    setenv("XDG_STATE_HOME", work, 1);
    unsetenv("EDITOR");
    unsetenv("VISUAL");
    run_cli_begin(on_call);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    run_cli_end();
    char command[100];
    snprintf(command, sizeof command, "rm -rf '%s'", work);
    return system(command) != 0 || failed;
}
