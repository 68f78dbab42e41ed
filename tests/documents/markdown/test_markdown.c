// SPDX-License-Identifier: Apache-2.0
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "documents/commonmark/render.h"
#include "documents/markdown/markdown.h"

enum { ROOM = 4 << 20 };

static void expect_html(const char *text, const char *expected)
{
    WF_SCOPED_BUF(out, ROOM);
    wf_markdown_html(&out, text, 3);
    assert_string_equal(wf_buf_text(&out), expected);
}

static void expect_plain(const char *text, const char *expected)
{
    WF_SCOPED_BUF(out, ROOM);
    wf_markdown_plain(&out, text);
    assert_string_equal(wf_buf_text(&out), expected);
}

static void repeat(struct wf_buf *out, const char *text, int times)
{
    for (int i = 0; i < times; i++)
        wf_buf_puts(out, text);
}

static void formats_text(void **state)
{
    (void)state;
    expect_html("", "");
    expect_html("The **card gateway**\nfailed",
                "<p>The <strong>card gateway</strong><br />\nfailed</p>");
    expect_html("~5 min, ~10 min, ~~never~~", "<p>~5 min, ~10 min, <del>never</del></p>");
    expect_html("db_pool_size", "<p>db_pool_size</p>");
    expect_html("```go x\na<b\n```", "<pre><code>a&lt;b\n</code></pre>");
    expect_html("|a|\n|-|", "<table>\n<thead>\n<tr>\n<th>a</th>\n</tr>\n</thead>\n</table>");
}

static void fits_headings_into_the_page(void **state)
{
    (void)state;
    expect_html("## a\n##### b\n## c\n# d", "<h3>a</h3>\n<h4>b</h4>\n<h3>c</h3>\n<h3>d</h3>");
}

static void shows_html_as_text(void **state)
{
    (void)state;
    expect_html("a List<String> b", "<p>a List&lt;String&gt; b</p>");
    expect_html("<script>alert(1)</script>",
                "<pre><code>&lt;script&gt;alert(1)&lt;/script&gt;\n</code></pre>");
    expect_html("a&#x202e;b\x1b", "<p>a b </p>");
}

static void links_only_to_the_web_and_email(void **state)
{
    (void)state;
    expect_html("[a](https://example.com/?x=\"y)",
                "<p><a href=\"https://example.com/?x=%22y\">a</a></p>");
    expect_html("https://example.com.",
                "<p><a href=\"https://example.com\">https://example.com</a>.</p>");
    expect_html("[a](javascript:alert(1)) [b](/logout) [c](data:text/html,x)", "<p>a b c</p>");
    expect_html("![chart](https://example.com/c.png)",
                "<p><a href=\"https://example.com/c.png\">chart</a></p>");
    expect_html("[![a](https://b.example)](https://c.example)",
                "<p><a href=\"https://c.example\">a</a></p>");
}

static void writes_plain_text(void **state)
{
    (void)state;
    expect_plain("## Cause\nThe **gateway**\nfailed <b>", "Cause\n\nThe gateway\nfailed <b>");
    expect_plain("[docs](https://example.com) https://example.org",
                 "docs (https://example.com) https://example.org");
    expect_plain("- a\n- b", "  - a\n  - b");
}

static void bounds_its_output(void **state)
{
    WF_SCOPED_BUF(text, ROOM);
    WF_SCOPED_BUF(out, ROOM);
    (void)state;

    repeat(&text, "|a", 100);
    wf_buf_puts(&text, "\n");
    repeat(&text, "|-", 100);
    repeat(&text, "\nx", 200);
    wf_markdown_html(&out, wf_buf_text(&text), 1);
    assert_null(strstr(wf_buf_text(&out), "<table>"));

    wf_buf_reset(&text);
    wf_buf_reset(&out);
    wf_buf_puts(&text, "[a]: https://example.com/");
    repeat(&text, "x", 4000);
    repeat(&text, "\n\n[a]", 800);
    wf_markdown_html(&out, wf_buf_text(&text), 1);
    assert_non_null(strstr(wf_buf_text(&out), "<a href"));
    assert_true(out.len <= WF_MARKDOWN_OUTPUT_MAX(text.len));

    wf_buf_reset(&text);
    wf_buf_reset(&out);
    repeat(&text, ">", 100);
    wf_markdown_html(&out, wf_buf_text(&text), 1);
    assert_memory_equal(wf_buf_text(&out), "<pre>&gt;", 9);

    wf_buf_reset(&text);
    repeat(&text, "- ", 4000);
    wf_buf_puts(&text, "x");
    expect_plain(wf_buf_text(&text), wf_buf_text(&text));
}

static const char *forged;

static void forge(const char *text, struct wf_buf *out)
{
    (void)text;
    wf_buf_puts(out, forged);
    wf_buf_append(out, "\0", 2);
}

static void distrusts_the_parser(void **state)
{
    static const char *const responses[] = {"<script>a</script>",
                                            "<p onclick=\"a\">a</p>",
                                            "<a href=\"javascript:a\">a</a>",
                                            "<a href=\"https://a\" id=\"b\">a</a>",
                                            "<a href=\"https://a>a</a>",
                                            "<p>a",
                                            "</p>",
                                            "<p><em></p></em>",
                                            "<!--",
                                            "<",
                                            "</"};
    (void)state;

    wf_markdown_render_with(forge);
    for (size_t i = 0; i < sizeof responses / sizeof *responses; i++) {
        forged = responses[i];
        expect_html("*a*", "<pre>*a*</pre>");
    }
    forged = "<h6>a\xff\x1b</h6>";
    expect_html("*a*", "<h6>a  </h6>");
    wf_markdown_render_with(wf_commonmark_render);
}

static void a_relative_link_shows_its_target(void **state)
{
    (void)state;
    expect_html("[this](../disk.md) [that](/docs/disk)",
                "<p>this (../disk.md) that (/docs/disk)</p>");
    expect_html("[below](#free-space) [Free space](#free-space)",
                "<p>below (#free-space) Free space</p>");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_relative_link_shows_its_target),
        cmocka_unit_test(formats_text),
        cmocka_unit_test(fits_headings_into_the_page),
        cmocka_unit_test(shows_html_as_text),
        cmocka_unit_test(links_only_to_the_web_and_email),
        cmocka_unit_test(writes_plain_text),
        cmocka_unit_test(bounds_its_output),
        cmocka_unit_test(distrusts_the_parser),
    };
    wf_markdown_render_with(wf_commonmark_render);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
