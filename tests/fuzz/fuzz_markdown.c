// SPDX-License-Identifier: Apache-2.0
// links: wf_markdown wf_commonmark
// Users' Markdown, and the same bytes as a parser process's response. The HTML must be bounded, and have
// only harmless elements and attributes.
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/assert.h"
#include "documents/commonmark/render.h"
#include "documents/markdown/markdown.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool starts_with(const char *text, const char *start)
{
    return strncasecmp(text, start, strlen(start)) == 0;
}

// The tag starts after its "<".
static void check_tag(const char *tag)
{
    static const char names[] = " a blockquote br code del em h2 h3 h4 h5 h6 hr li ol p pre strong "
                                "table tbody td th thead tr ul ";
    static const char *const attributes[] = {" href=\"http://", " href=\"https://",
                                             " href=\"mailto:", " align=\"", " start=\""};
    char name[16] = " ";
    tag += *tag == '/';
    size_t length = strcspn(tag, " >");
    WF_ASSERT(length > 0 && length < sizeof name - 2);
    memcpy(name + 1, tag, length);
    name[length + 1] = ' ';
    WF_ASSERT(strstr(names, name));

    const char *rest = tag + length;
    for (size_t i = 0; i < sizeof attributes / sizeof *attributes; i++)
        if (starts_with(rest, attributes[i])) {
            rest += strlen(attributes[i]);
            rest += strcspn(rest, "\"<>");
            WF_ASSERT(*rest == '"');
            rest++;
            break;
        }
    WF_ASSERT(starts_with(rest, ">") || starts_with(rest, " />"));
}

static struct wf_bytes response;

static void respond(const char *text, struct wf_buf *out)
{
    (void)text;
    wf_buf_append(out, response.data, response.len);
    wf_buf_append(out, "\0", 2);
}

static void check(const char *text, size_t size)
{
    WF_SCOPED_BUF(html, WF_MARKDOWN_OUTPUT_MAX(size) + 1);
    WF_SCOPED_BUF(plain, WF_MARKDOWN_OUTPUT_MAX(size) + 1);
    WF_ASSERT(text);

    wf_markdown_html(&html, text, 2);
    wf_markdown_plain(&plain, text);
    WF_ASSERT(wf_buf_cstr(&html) && wf_buf_cstr(&plain));
    for (const char *at = wf_buf_text(&html); (at = strchr(at, '<')); at++)
        check_tag(at + 1);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = strndup(size ? (const char *)data : "", size);

    wf_markdown_render_with(wf_commonmark_render);
    check(text, size);
    response = (struct wf_bytes){data, size};
    wf_markdown_render_with(respond);
    check(text, size);
    free(text);
    return 0;
}
