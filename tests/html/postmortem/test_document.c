// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "check.h"
#include "documents/commonmark/render.h"
#include "documents/markdown/markdown.h"
#include "html/postmortem/document.h"
#include "proto/time.h"

#define HOSTILE "<b>[x](y)|\n# \033\xe2\x80\xae&"

static bool in_tokyo(const char *name, wf_unix_ms at, int64_t *offset_ms,
                     char abbreviation[WF_ZONE_ABBREVIATION_SIZE])
{
    (void)name, (void)at;
    *offset_ms = INT64_C(9) * 3600000;
    memcpy(abbreviation, "JST", sizeof "JST");
    return true;
}

// The text is also that of an alert's line in the timeline.
static void write_one(struct wf_buf *out, Wf__DocumentFormat format, const char *text, bool edited)
{
    Wf__Postmortem p = WF__POSTMORTEM__INIT;
    Wf__TimelineLine line = WF__TIMELINE_LINE__INIT, *lines = &line;
    Wf__Action action = WF__ACTION__INIT, *actions = &action;
    Google__Protobuf__Timestamp at;
    wf_timestamp_init(&at, 1341026280000);
    p.incident_id = "INC-4";
    p.owner = line.actor = action.owner = "ada";
    p.title = p.apology = p.what_happened = line.text = action.title = text;
    p.started_at = p.ended_at = p.published_at = line.at = action.due_at = &at;
    p.state = WF__POSTMORTEM_STATE__PUBLISHED;
    p.edited = edited;
    action.overdue = true;
    line.alert_id = "ALT-1";
    p.timeline = &lines;
    p.actions = &actions;
    p.n_timeline = p.n_actions = 1;
    wf_document_write(out, &p,
                      &(struct wf_document_options){.format = format, .zone = {"", in_tokyo}});
}

static void markdown_has_the_parts_in_their_order(void **state)
{
    WF_SCOPED_BUF(out, 10000);
    (void)state;
    write_one(&out, WF__DOCUMENT_FORMAT__UNSPECIFIED, "Down", false);
    assert_string_equal(wf_buf_text(&out),
                        "# Down\n\nPost-mortem of INC-4, from 2012-06-30 03:18 to 2012-06-30 03:18 "
                        "UTC. Owner: ada. Published 2012-06-30.\n\n"
                        "Down\n\n## What happened\n\nDown\n\n"
                        "## Timeline\n\n| UTC | Who | What |\n|---|---|---|\n"
                        "| 2012-06-30 03:18 | ada | Down |\n\n"
                        "## What we are changing\n\n(not written yet)\n\n"
                        "## Actions\n\n| State | Owner | By | Action |\n|---|---|---|---|\n"
                        "| OVERDUE | ada | 2012-06-30 | Down |\n\n");
}

static void html_titles_and_timelines_are_escaped(void **state)
{
    WF_SCOPED_BUF(md, 10000);
    WF_SCOPED_BUF(html, 30000);
    (void)state;
    write_one(&md, WF__DOCUMENT_FORMAT__MARKDOWN, HOSTILE, true);
    write_one(&html, WF__DOCUMENT_FORMAT__HTML, HOSTILE, true);
    assert_non_null(strstr(wf_buf_text(&md), "| ada | \\<b>\\[x\\](y)\\| #   \\& |\n"));
    assert_non_null(strstr(wf_buf_text(&md), "# \\<b\\>\\[x\\](y)\\| \\#   \\&\n\nPost-mortem"));
    assert_null(strpbrk(wf_buf_text(&md), "\033\xe2"));
    assert_null(strstr(wf_buf_text(&html), "<b>"));
    assert_null(strpbrk(wf_buf_text(&html), "\033\xe2"));
    assert_non_null(strstr(wf_buf_text(&html), "DRAFT, not published"));
}

static void markdown_keeps_the_authors_markdown(void **state)
{
    WF_SCOPED_BUF(md, 10000);
    (void)state;
    write_one(&md, WF__DOCUMENT_FORMAT__MARKDOWN, "* **a** `b|c`\r\n\t* [d](e)", false);
    assert_non_null(strstr(wf_buf_text(&md), "## What happened\n\n* **a** `b|c`\n\t* [d](e)\n\n"));
    assert_non_null(strstr(wf_buf_text(&md), "| 2012-06-30 | * **a** `b\\|c`  * [d](e) |\n"));
}

static void html_renders_the_parts_in_the_readers_zone(void **state)
{
    WF_SCOPED_BUF(html, 30000);
    (void)state;
    write_one(&html, WF__DOCUMENT_FORMAT__HTML, "## Cause\n**gateway**", false);
    assert_non_null(strstr(wf_buf_text(&html), "<h3>Cause</h3>"));
    assert_non_null(strstr(wf_buf_text(&html), "<strong>gateway</strong>"));
    assert_non_null(strstr(wf_buf_text(&html), ">## Cause **gateway**</td>")); // the alert's
    assert_non_null(strstr(wf_buf_text(&html), "<dd>2012-06-30, 12:18 JST</dd>"));
    assert_non_null(strstr(wf_buf_text(&html), "--paper:"));
}

static void each_version_has_only_its_own_text(void **state)
{
    Wf__Postmortem p = WF__POSTMORTEM__INIT;
    Wf__TimelineLine line = WF__TIMELINE_LINE__INIT, *lines = &line;
    Wf__Action action = WF__ACTION__INIT, *actions = &action;
    (void)state;
    p.separate_versions = true;
    p.incident_id = p.title = p.owner = p.what_happened = p.remedy = action.title = "secret";
    p.public_title = p.apology = p.public_what_happened = p.public_remedy = "customers";
    line.text = "a **secret** note";
    p.timeline = &lines;
    p.actions = &actions;
    p.n_timeline = p.n_actions = 1;
    for (int i = 0; i < 4; i++) {
        WF_SCOPED_BUF(out, 30000);
        bool is_public = i % 2;
        struct wf_document_options options = {
            .format = i < 2 ? WF__DOCUMENT_FORMAT__MARKDOWN : WF__DOCUMENT_FORMAT__HTML,
            .version = is_public ? WF__POSTMORTEM_VERSION__PUBLIC : 0};
        wf_document_write(&out, &p, &options);
        assert_non_null(strstr(wf_buf_text(&out), is_public ? "customers" : "secret"));
        assert_null(strstr(wf_buf_text(&out), is_public ? "secret" : "customers"));
        assert_null(strstr(wf_buf_text(&out), "*secret"));
        assert_null(strstr(wf_buf_text(&out), "secret\\*"));
    }
}

static void announcements_mention_nobody(void **state)
{
    Wf__Postmortem p = WF__POSTMORTEM__INIT;
    Wf__TimelineLine line = WF__TIMELINE_LINE__INIT, *lines = &line;
    (void)state;
    line.text = "@all: Incident Resolved";
    line.description = "Incident Resolved: queue #2 -> 0";
    p.timeline = &lines;
    p.n_timeline = 1;
    for (int i = 0; i < 2; i++) {
        WF_SCOPED_BUF(out, 30000);
        struct wf_document_options options = {.format = i == 0 ? WF__DOCUMENT_FORMAT__MARKDOWN
                                                               : WF__DOCUMENT_FORMAT__HTML};
        wf_document_write(&out, &p, &options);
        assert_non_null(strstr(wf_buf_text(&out), "Incident Resolved"));
        assert_null(strstr(wf_buf_text(&out), "@all"));
        assert_null(strchr(strstr(wf_buf_text(&out), "Incident Resolved"), '\\'));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(markdown_has_the_parts_in_their_order),
        cmocka_unit_test(markdown_keeps_the_authors_markdown),
        cmocka_unit_test(html_titles_and_timelines_are_escaped),
        cmocka_unit_test(html_renders_the_parts_in_the_readers_zone),
        cmocka_unit_test(each_version_has_only_its_own_text),
        cmocka_unit_test(announcements_mention_nobody),
    };
    wf_markdown_render_with(wf_commonmark_render);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
