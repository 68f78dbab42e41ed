// SPDX-License-Identifier: Apache-2.0
#include "markdown/markdown.h"

#include <cmark-gfm-core-extensions.h>
#include <cmark-gfm.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/text/markup.h"
#include "base/text/utf8.h"

// Without CMARK_OPT_UNSAFE the library omits raw HTML and script links, should one be left.
enum {
    OPTIONS = CMARK_OPT_HARDBREAKS | CMARK_OPT_VALIDATE_UTF8 | CMARK_OPT_STRIKETHROUGH_DOUBLE_TILDE,
    HEADING_LEVELS = 6,
    // The library fills short rows with empty cells, so a small text can describe a huge table.
    TABLE_CELLS_MAX = 20000,
    // The library's time is quadratic in the markup characters of one paragraph, and in nesting.
    MARKS_MAX = 4000,
    NESTING_MAX = 32,
};

struct conversion {
    bool plain;
    int top_heading;
    int open_headings[HEADING_LEVELS]; // the typed levels of the enclosing headings
    int depth;
    size_t address_room; // a reference's address is copied into each link that uses it
};

// What limits the work on a text.
struct complexity {
    size_t cells, marks;
};

static struct complexity measure(const char *text)
{
    struct complexity most = {0};
    size_t columns = 0, marks = 0;
    while (*text) {
        size_t length = strcspn(text, "\r\n"), bars = 0;
        if (strspn(text, " \t") >= length) // a blank line ends a table and a paragraph
            columns = marks = 0;
        for (size_t i = 0; i < length; i++) {
            bars += text[i] == '|';
            marks += strchr("*_~[]<>`@", text[i]) != NULL;
        }
        columns = bars > columns ? bars : columns;
        most.cells += columns;
        most.marks = marks > most.marks ? marks : most.marks;
        text += length;
        text += text[0] == '\r' && text[1] == '\n' ? 2 : *text != '\0';
    }
    return most;
}

static bool nests_too_deeply(cmark_node *node)
{
    for (int depth = 0; depth <= NESTING_MAX;) {
        if (cmark_node_first_child(node)) {
            node = cmark_node_first_child(node);
            depth++;
            continue;
        }
        for (; node && !cmark_node_next(node); depth--)
            node = cmark_node_parent(node);
        if (!node)
            return false;
        node = cmark_node_next(node);
    }
    return true;
}

// Returns NULL if the text is too large or complex.
static cmark_node *parse(const char *text)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    size_t length = strlen(text);
    struct complexity size = measure(text);
    if (length > (size_t)WF_MARKDOWN_MAX || size.marks > MARKS_MAX)
        return NULL;

    pthread_once(&once, cmark_gfm_core_extensions_ensure_registered);
    cmark_parser *parser = cmark_parser_new(OPTIONS);
    cmark_parser_attach_syntax_extension(parser, cmark_find_syntax_extension("autolink"));
    cmark_parser_attach_syntax_extension(parser, cmark_find_syntax_extension("strikethrough"));
    if (size.cells <= TABLE_CELLS_MAX)
        cmark_parser_attach_syntax_extension(parser, cmark_find_syntax_extension("table"));
    cmark_parser_feed(parser, text, length);
    cmark_node *document = cmark_parser_finish(parser);
    cmark_parser_free(parser);
    if (!nests_too_deeply(document))
        return document;
    cmark_node_free(document);
    return NULL;
}

static cmark_node *text_node(const char *text)
{
    cmark_node *node = cmark_node_new(CMARK_NODE_TEXT);
    cmark_node_set_literal(node, text);
    return node;
}

static void replace(cmark_node *old, cmark_node *new)
{
    cmark_node_insert_before(old, new);
    cmark_node_free(old);
}

static void show_html_block(cmark_node *node)
{
    cmark_node *code = cmark_node_new(CMARK_NODE_CODE_BLOCK);
    cmark_node_set_literal(code, cmark_node_get_literal(node));
    replace(node, code);
}

static bool is_linkable(cmark_node *node, const char *address)
{
    for (cmark_node *above = cmark_node_parent(node); above; above = cmark_node_parent(above))
        if (cmark_node_get_type(above) == CMARK_NODE_LINK)
            return false;
    return strncasecmp(address, "https://", 8) == 0 || strncasecmp(address, "http://", 7) == 0 ||
           strncasecmp(address, "mailto:", 7) == 0;
}

// True if the link's text already says where it leads, as in a bare link.
static bool shows_address(cmark_node *link, const char *address)
{
    const char *text = cmark_node_get_literal(cmark_node_first_child(link));
    size_t length = text ? strlen(text) : 0, whole = strlen(address);
    return length > 0 && length <= whole && whole - length <= strlen("mailto:") &&
           strcmp(address + whole - length, text) == 0;
}

// Replaces a link or image with a link without a title, or with its text.
static void convert_link(struct conversion *c, cmark_node *node)
{
    const char *address = cmark_node_get_url(node);
    size_t length = strlen(address);
    bool linked = length <= c->address_room && is_linkable(node, address);
    cmark_node *link = NULL, *child;

    if (linked) {
        c->address_room -= length;
        if (!cmark_node_first_child(node))
            cmark_node_append_child(node, text_node(address));
    }
    if (linked && !c->plain) {
        link = cmark_node_new(CMARK_NODE_LINK);
        cmark_node_set_url(link, address);
        cmark_node_insert_before(node, link);
    } else if (linked && !shows_address(node, address)) {
        cmark_node_append_child(node, text_node(" ("));
        cmark_node_append_child(node, text_node(address));
        cmark_node_append_child(node, text_node(")"));
    }
    while ((child = cmark_node_first_child(node)))
        (void)(link ? cmark_node_append_child(link, child) : cmark_node_insert_before(node, child));
    cmark_node_free(node);
}

static void convert_heading(struct conversion *c, cmark_node *node)
{
    int typed = cmark_node_get_heading_level(node);
    while (c->depth > 0 && c->open_headings[c->depth - 1] >= typed)
        c->depth--;
    int level = c->top_heading + c->depth;
    c->open_headings[c->depth++] = typed;
    cmark_node_set_heading_level(node, level < HEADING_LEVELS ? level : HEADING_LEVELS);
}

// The iterator allows changing a leaf when it is entered, and any other node when it is left.
static void convert(struct conversion *c, cmark_node *document)
{
    cmark_iter *iterator = cmark_iter_new(document);
    for (cmark_event_type event; (event = cmark_iter_next(iterator)) != CMARK_EVENT_DONE;) {
        cmark_node *node = cmark_iter_get_node(iterator);
        cmark_node_type type = cmark_node_get_type(node);
        bool left = event == CMARK_EVENT_EXIT;
        if (type == CMARK_NODE_HTML_INLINE)
            replace(node, text_node(cmark_node_get_literal(node)));
        else if (type == CMARK_NODE_HTML_BLOCK)
            show_html_block(node);
        else if (type == CMARK_NODE_CODE_BLOCK)
            cmark_node_set_fence_info(node, ""); // it would become a class
        else if (left && (type == CMARK_NODE_LINK || type == CMARK_NODE_IMAGE))
            convert_link(c, node);
        else if (left && type == CMARK_NODE_HEADING)
            convert_heading(c, node);
    }
    cmark_iter_free(iterator);
}

// Returns the result from malloc(), or NULL if the text has to be shown as it was typed.
static char *render(struct conversion *c, const char *text)
{
    cmark_node *document = parse(text);
    if (!document)
        return NULL;
    c->address_room = 4 * strlen(text) + sizeof "mailto:";
    convert(c, document);
    char *result = c->plain ? cmark_render_plaintext(document, OPTIONS, 0)
                            : cmark_render_html(document, OPTIONS, NULL);
    cmark_node_free(document);
    if (strlen(result) <= WF_MARKDOWN_OUTPUT_MAX(strlen(text)))
        return result;
    free(result);
    return NULL;
}

// Appends the text without its last line feeds, and with a space for each other control character.
static void put_visible(struct wf_buf *out, const char *text)
{
    size_t left = strlen(text);
    while (left > 0 && text[left - 1] == '\n')
        left--;
    for (size_t n; left > 0; text += n, left -= n) {
        uint32_t code;
        n = wf_utf8_next(text, left, &code);
        if ((wf_utf8_is_control(code) && code != '\n') || (code >= 0xfffd && code <= 0xffff))
            wf_buf_putc(out, ' ');
        else
            wf_buf_append(out, text, n);
    }
}

void wf_markdown_html(struct wf_buf *out, const char *text, int top_heading)
{
    char *html = render(&(struct conversion){.top_heading = top_heading}, text);
    if (html) {
        put_visible(out, html);
    } else {
        wf_buf_puts(out, "<pre>");
        wf_markup_text(out, text, SIZE_MAX);
        wf_buf_puts(out, "</pre>");
    }
    free(html);
}

void wf_markdown_plain(struct wf_buf *out, const char *text)
{
    char *plain = render(&(struct conversion){.plain = true, .top_heading = 1}, text);
    put_visible(out, plain ? plain : text);
    free(plain);
}
