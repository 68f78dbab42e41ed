// SPDX-License-Identifier: Apache-2.0
// A shell variable that is not set selects nothing, and --quiet announces nothing.
#include "check.h"

#include <glib.h>
#include <string.h>

#include "base/text/words.h"
#include "cli/core/commands/empty_values.h"
#include "cli/core/input/request.h"
#include "watchfire/v1/silence.pb-c.h"

static struct wf_err err;

static int parse(struct wf_cli_args *args, const char *line)
{
    g_autofree char *whole = g_strconcat("watchfire ", line, NULL);
    g_auto(GStrv) argv = NULL;
    int argc;

    assert_true(g_shell_parse_argv(whole, &argc, &argv, NULL));
    return wf_cli_args_parse(args, argc, argv, &err);
}

// An empty passage: the line is accepted.
static void expect(const char *line, const char *passage)
{
    struct wf_cli_args args;
    int rc = parse(&args, line);

    wf_cli_args_free(&args);
    if (*passage ? rc == WF_OK || !strstr(err.msg, passage) : rc != WF_OK)
        fail_msg("%s: %s", line, rc == WF_OK ? "accepted" : err.msg);
}

static void an_empty_selection_is_refused(void **state)
{
    (void)state;
    expect("silence create s --service '' --match a=b",
           "--service is empty: give a value, or leave");
    expect("silence update s --service ' '", "\"none\" to clear it");
    expect("silence create s --service web --match host=", "write 'host=\"\"'");
    expect("incident hold 1 --match 'region!= '", "has no value");
    expect("alert release --behind 1 --service ''", "--service is empty");
    expect("alert release --behind 1 --service ,", "--service is empty");
    expect("alert release --behind 1 --team=", "--team is empty");
    expect("alert resolve --service ''", "use --all");
    expect("subscriber add a@b.test --group ''", "--group is empty");
    expect("subscriber list ''", "TEXT is empty");
    expect("status post 1 update Text --operational ''", "--operational is empty");
    expect("service update web --policy ''", "--policy is empty");
    expect("--context '' alert list", "--context is empty");
}

static void free_text_and_alerts_may_be_empty(void **state)
{
    (void)state;
    expect("silence update s --comment '' --display ''", "");
    expect("silence create s --service web --match 'host=\"\"' --match token=YQ==", "");
    expect("service update web --runbook ''", "");
    expect("alert list --page ''", "");
    expect("alert trigger web Down --dedup '' --details '' --url ''", "");
    expect("event --summary '' --dedup '' --severity '' --action ''", "");
    expect("silence create s --service '' --help", "");
}

// Covers the commands that are added later too.
static void no_list_or_selecting_parameter_takes_an_empty_value(void **state)
{
    const struct wf_cli_command *c;

    (void)state;
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++)
        for (const struct wf_cli_param *p = c->params; p && p->name; p++) {
            bool of_alert = p->field && g_str_has_prefix(p->field, "signal.");
            bool is_top_level = !p->field || !strchr(p->field, '.');
            bool selects = p->filter || p->key || p->kind == WF_PARAM_LIST ||
                           (p->flag && wf_word_among(p->name, "service match search")) ||
                           (is_top_level && wf_word_among(p->name, "team user owner schedule"));
            struct wf_cli_args args = {
                .command = c, .values = &(struct wf_cli_value){p, (char[]){""}}, .n = 1};
            if (selects && !of_alert && wf_cli_check_empty_values(&args, &err) == WF_OK)
                fail_msg("%s %s takes an empty %s", c->noun, c->verb ? c->verb : "", p->name);
        }
}

static void none_clears_a_selection_only_in_an_update(void **state)
{
    struct wf_cli_args args;
    ProtobufCMessage *m;

    (void)state;
    assert_int_equal(parse(&args, "silence update s --service none"), WF_OK);
    assert_int_equal(wf_cli_request_build(&args, NULL, &m, &err), WF_OK);
    assert_string_equal(((Wf__UpdateSilenceRequest *)m)->silence->service, "");
    assert_string_equal(((Wf__UpdateSilenceRequest *)m)->update_mask->paths[0], "service");
    protobuf_c_message_free_unpacked(m, NULL);
    wf_cli_args_free(&args);
    assert_int_equal(parse(&args, "silence create s --service none"), WF_OK);
    assert_int_equal(wf_cli_request_build(&args, NULL, &m, &err), WF_OK);
    assert_string_equal(((Wf__CreateSilenceRequest *)m)->silence->service, "none");
    protobuf_c_message_free_unpacked(m, NULL);
    wf_cli_args_free(&args);
}

static void a_declaration_refuses_the_word_quiet(void **state)
{
    (void)state;
    expect("incident declare The key has leaked --quiet", "--no-announce");
    expect("--quiet incident new The key has leaked", "--no-announce");
    expect("alert declare 4 --quiet", "--no-announce");
    expect("incident declare The key has leaked --quiet --no-announce", "");
    expect("alert declare 4 --quiet --private", "");
    expect("incident declare Down -q", "");
    expect("incident list --quiet", "");
}

static void each_command_that_declares_has_the_guard(void **state)
{
    const struct wf_cli_command *c;

    (void)state;
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++) {
        bool has_flag = false;
        for (const struct wf_cli_param *p = c->params; p && p->name; p++)
            has_flag |= strcmp(p->name, "no-announce") == 0;
        assert_true(has_flag || g_strcmp0(c->method, "DeclareIncident") != 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_empty_selection_is_refused),
        cmocka_unit_test(free_text_and_alerts_may_be_empty),
        cmocka_unit_test(no_list_or_selecting_parameter_takes_an_empty_value),
        cmocka_unit_test(none_clears_a_selection_only_in_an_update),
        cmocka_unit_test(a_declaration_refuses_the_word_quiet),
        cmocka_unit_test(each_command_that_declares_has_the_guard),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
