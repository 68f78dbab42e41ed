// SPDX-License-Identifier: Apache-2.0
// The commander's loop at a terminal, a post-mortem in an editor, and scenarios of drills.
#include "check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/exit.h"
#include "proto/time.h"
#include "run_cli.h"
#include "watchfire/v1/drill.pb-c.h"
#include "watchfire/v1/postmortem.pb-c.h"

static char heard[1000]; // what the node was asked to do
static unsigned answers;
static uint64_t revision;
static const char *remedy;
static const char *meanwhile; // someone else saves this remedy just before the next update

#define HEAR(...) snprintf(heard + strlen(heard), sizeof heard - strlen(heard), __VA_ARGS__)

// Two prompts, and then somebody else commands.
static void get_prompt(struct wf_call *call)
{
    Wf__GetPromptResponse a = WF__GET_PROMPT_RESPONSE__INIT;
    Wf__Prompt p = WF__PROMPT__INIT;
    p.kind = answers == 0 ? WF__PROMPT_KIND__SUPPORT : WF__PROMPT_KIND__SITREP_DUE;
    p.text = answers == 0 ? "Does a group need support?" : "Sitrep 1 is due in 4 min";
    a.prompt = &p;
    a.commander = answers < 2 ? "ada" : "bob";
    a.command_epoch = answers < 2 ? 3 : 4;
    wf_call_reply(call, &a.base);
}

static void answer_prompt(struct wf_call *call, const Wf__AnswerPromptRequest *r)
{
    Wf__AnswerPromptResponse a = WF__ANSWER_PROMPT_RESPONSE__INIT;
    HEAR("%s %d/%d %s;", r->incident_id, (int)r->kind, (int)r->command_epoch,
         r->later ? "(later)" : r->answer);
    answers++;
    wf_call_reply(call, &a.base);
}

static void get_postmortem(struct wf_call *call)
{
    Wf__GetPostmortemResponse a = WF__GET_POSTMORTEM_RESPONSE__INIT;
    Wf__Postmortem p = WF__POSTMORTEM__INIT;
    p.revision = revision;
    p.remedy = remedy;
    p.timeline_seqs = (uint64_t[]){10, 20};
    p.n_timeline_seqs = 2;
    a.postmortem = &p;
    wf_call_reply(call, &a.base);
}

static void update_postmortem(struct wf_call *call, const Wf__UpdatePostmortemRequest *r)
{
    Wf__UpdatePostmortemResponse a = WF__UPDATE_POSTMORTEM_RESPONSE__INIT;
    struct wf_err err;
    HEAR("%s@%d:%s", r->update_mask->paths[0], (int)r->postmortem->revision, r->postmortem->remedy);
    for (size_t i = 0; i < r->postmortem->n_timeline_seqs; i++)
        HEAR(" %d", (int)r->postmortem->timeline_seqs[i]);
    a.postmortem = r->postmortem;
    wf_fail_reason(&err, WF_ABORTED, WF_WHY_STALE_REVISION, "somebody has changed it");
    if (meanwhile) {
        remedy = meanwhile;
        meanwhile = NULL;
        revision++;
    }
    if (r->postmortem->revision != revision)
        wf_call_fail(call, &err, NULL);
    else
        wf_call_reply(call, &a.base);
}

static void start_drill(struct wf_call *call, const Wf__StartDrillRequest *r)
{
    Wf__StartDrillResponse a = WF__START_DRILL_RESPONSE__INIT;
    const Wf__Scenario *s = r->scenario;
    HEAR("%s sev%d, %zu cues in %d s, speed %u", s->name, (int)s->severity, s->n_cues,
         (int)(wf_duration_ms(s->cues[s->n_cues - 1]->at) / 1000), r->speed);
    wf_call_reply(call, &a.base);
}

static void on_call(void *ctx, struct wf_call *call)
{
    const char *name = wf_call_method(call)->name;
    const void *request = wf_call_request(call);
    (void)ctx;
    if (strcmp(name, "GetPrompt") == 0)
        get_prompt(call);
    else if (strcmp(name, "AnswerPrompt") == 0)
        answer_prompt(call, request);
    else if (strcmp(name, "GetPostmortem") == 0)
        get_postmortem(call);
    else if (strcmp(name, "UpdatePostmortem") == 0)
        update_postmortem(call, request);
    else
        start_drill(call, request);
}

static void was_heard(const char *what)
{
    assert_string_equal(heard, what);
    heard[0] = '\0';
}

static void the_loop_asks_one_at_a_time_until_the_command_is_handed_over(void **state)
{
    static const char *const script[][2] = {
        {"Enter for later: ", "a second DBA\r"}, {"Enter for later: ", "\r"}, {NULL, NULL}};
    (void)state;
    assert_int_equal(RUN(NULL, "ic", "loop", "4"), WF_CLI_EXIT_OK);
    assert_string_equal(out, "To ada: Does a group need support?\n");
    assert_int_equal(run_at_terminal((const char *const[]){"ic", "loop", "4", NULL}, script),
                     WF_CLI_EXIT_OK);
    was_heard("INC-4 1/3 a second DBA;INC-4 7/3 (later);");
    assert_non_null(strstr(screen, "watchfire sitrep post INC-4"));
    assert_non_null(strstr(screen, "bob commands INC-4 now."));
}

static int edit_remedy(const char *editor, const char *others)
{
    static const char *const nothing[][2] = {{NULL, NULL}};
    revision = 7;
    remedy = "Two regions.\n\nDrills.";
    meanwhile = others;
    setenv("VISUAL", editor, 1);
    return run_at_terminal((const char *const[]){"postmortem", "remedy", "4", NULL}, nothing);
}

static const char *kept_text(void)
{
    static char kept[200];
    char path[300];
    assert_non_null(strstr(screen, "is kept in "));
    assert_int_equal(sscanf(strstr(screen, "is kept in "), "is kept in %299[^\r]", path), 1);
    FILE *f = fopen(path, "r");
    assert_non_null(f);
    kept[fread(kept, 1, sizeof kept - 1, f)] = '\0';
    fclose(f);
    unlink(path);
    return kept;
}

static void a_part_is_edited_and_merged_with_other_changes(void **state)
{
    (void)state;
    assert_int_equal(RUN(NULL, "postmortem", "remedy", "4"), WF_CLI_EXIT_USAGE);
    assert_int_equal(edit_remedy("true", NULL), WF_CLI_EXIT_OK);
    was_heard("");
    assert_int_equal(edit_remedy("sed -i s/Two/Three/", NULL), WF_CLI_EXIT_OK);
    was_heard("remedy@7:Three regions.\n\nDrills.");
    assert_int_equal(edit_remedy("sed -i s/Two/Three/", "Two regions.\n\nMore drills."),
                     WF_CLI_EXIT_OK);
    was_heard("remedy@7:Three regions.\n\nDrills.remedy@8:Three regions.\n\nMore drills.");
}

static void a_conflict_opens_the_editor_again_and_no_text_is_lost(void **state)
{
    (void)state;
    assert_int_equal(edit_remedy("sed -i -e s/Two/Four/ -e '/^[<=>]/d'", "Five regions."),
                     WF_CLI_EXIT_OK);
    was_heard("remedy@7:Four regions.\n\nDrills.remedy@8:Four regions.\n\nDrills.\nFive regions.");
    assert_int_equal(edit_remedy("sed -i s/Two/Four/", "Five regions.\n\nDrills."),
                     WF_CLI_EXIT_CONFLICT);
    was_heard("remedy@7:Four regions.\n\nDrills.");
    assert_non_null(strstr(screen, "--revision 8"));
    assert_non_null(strstr(kept_text(), "Four regions.\n=======\nFive regions."));
    assert_int_equal(edit_remedy("sed -i 's/Two/Six/;$q1'", NULL), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(kept_text(), "Six regions."));
}

static void picking_adds_to_the_timeline_or_takes_out(void **state)
{
    (void)state;
    revision = 6;
    remedy = meanwhile = "";
    assert_int_equal(RUN(NULL, "postmortem", "pick", "4", "15,20"), WF_CLI_EXIT_OK);
    was_heard("timeline_seqs@6: 10 20 15timeline_seqs@7: 10 20 15");
    assert_int_equal(RUN(NULL, "postmortem", "pick", "4", "10", "--drop"), WF_CLI_EXIT_OK);
    was_heard("timeline_seqs@7: 20");
}

static void the_scenario_that_is_printed_is_the_one_that_is_played(void **state)
{
    (void)state;
    assert_int_equal(RUN(NULL, "drill", "start", "outage-2012", "--speed", "10"), WF_CLI_EXIT_OK);
    was_heard("outage-2012 sev1, 16 cues in 28800 s, speed 10");
    assert_int_equal(RUN(NULL, "drill", "scenario"), WF_CLI_EXIT_OK);
    char *text = strdup(out);
    assert_int_equal(RUN(text, "drill", "start", "-"), WF_CLI_EXIT_OK);
    free(text);
    was_heard("outage-2012 sev1, 16 cues in 28800 s, speed 0");
}

static void a_wrong_scenario_is_told_by_its_lines(void **state)
{
    (void)state;
    assert_int_equal(RUN("name: a\ncues:\n  - at: soon\n    alarm: x\n", "drill", "start", "-"),
                     WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(errors, "-:3: "));
    assert_non_null(strstr(errors, "-:4: there is no field \"alarm\""));
    assert_int_equal(RUN("name: a\n---\nname: b\n", "drill", "start", "-"), WF_CLI_EXIT_USAGE);
    assert_int_equal(RUN("\n", "drill", "start", "-"), WF_CLI_EXIT_USAGE);
    assert_int_not_equal(RUN(NULL, "drill", "start", "outage-2013"), WF_CLI_EXIT_OK);
    assert_non_null(strstr(errors, "outage-2012"));
    was_heard("");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_loop_asks_one_at_a_time_until_the_command_is_handed_over),
        cmocka_unit_test(a_part_is_edited_and_merged_with_other_changes),
        cmocka_unit_test(a_conflict_opens_the_editor_again_and_no_text_is_lost),
        cmocka_unit_test(picking_adds_to_the_timeline_or_takes_out),
        cmocka_unit_test(the_scenario_that_is_printed_is_the_one_that_is_played),
        cmocka_unit_test(a_wrong_scenario_is_told_by_its_lines),
    };
    run_cli_begin(on_call);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    run_cli_end();
    return failed;
}
