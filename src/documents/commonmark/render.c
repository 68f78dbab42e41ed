// SPDX-License-Identifier: Apache-2.0
#include "documents/commonmark/render.h"

#include <cmark-gfm-core-extensions.h>
#include <cmark-gfm.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

// Without CMARK_OPT_UNSAFE the library omits raw HTML and script links, should one be left.
enum {
    OPTIONS = CMARK_OPT_HARDBREAKS | CMARK_OPT_VALIDATE_UTF8 | CMARK_OPT_STRIKETHROUGH_DOUBLE_TILDE,
    HEADING_LEVELS = 6,
};

struct conversion {
    bool plain;
    int open_headings[HEADING_LEVELS]; // the typed levels of the enclosing headings
    int depth;
    size_t address_room; // a reference's address is copied into each link that uses it
};

static cmark_node *parse(const char *text)
{
    static const char *const extensions[] = {"autolink", "strikethrough", "table"};

    cmark_gfm_core_extensions_ensure_registered();
    cmark_parser *parser = cmark_parser_new(OPTIONS);
    for (size_t i = 0; i < sizeof extensions / sizeof *extensions; i++)
        cmark_parser_attach_syntax_extension(parser, cmark_find_syntax_extension(extensions[i]));
    cmark_parser_feed(parser, text, strlen(text));
    cmark_node *document = cmark_parser_finish(parser);
    cmark_parser_free(parser);
    return document;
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

static const char *skip_separators(const char *text)
{
    while (*text == ' ' || ispunct((unsigned char)*text))
        text++;
    return text;
}

// True if only case and punctuation tell the two apart, as in [Free some space](#free-some-space).
static bool has_same_words(const char *a, const char *b)
{
    for (;; a++, b++) {
        a = skip_separators(a);
        b = skip_separators(b);
        if (!*a || strncasecmp(a, b, 1) != 0)
            return !*a && !*b;
    }
}

// True for a link to a section or to a document beside the text's source. It would lead nowhere here, so the reader
// gets its target as text. A top-level path, such as /login, names no document.
static bool needs_target_shown(cmark_node *link, const char *address)
{
    const char *text = cmark_node_get_literal(cmark_node_first_child(link));

    return *skip_separators(address) && address[strcspn(address, ":/?#")] != ':' &&
           (*address != '/' || strpbrk(address + 1, "/.")) &&
           !(text && has_same_words(text, address));
}

// Replaces a link or image with a link without a title, or with its text.
static void convert_link(struct conversion *c, cmark_node *node)
{
    const char *address = cmark_node_get_url(node);
    size_t length = strlen(address);
    bool linked = length <= c->address_room && is_linkable(node, address);
    bool shown = linked || (length <= c->address_room && needs_target_shown(node, address));
    cmark_node *link = NULL, *child;

    if (shown) {
        c->address_room -= length;
        if (!cmark_node_first_child(node))
            cmark_node_append_child(node, text_node(address));
    }
    if (linked && !c->plain) {
        link = cmark_node_new(CMARK_NODE_LINK);
        cmark_node_set_url(link, address);
        cmark_node_insert_before(node, link);
    } else if (shown && !shows_address(node, address)) {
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
    c->open_headings[c->depth++] = typed;
    cmark_node_set_heading_level(node, c->depth);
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

static void render(const char *text, bool plain, struct wf_buf *out)
{
    struct conversion c = {.plain = plain, .address_room = 4 * strlen(text) + sizeof "mailto:"};
    cmark_node *document = parse(text);

    convert(&c, document);
    char *result = plain ? cmark_render_plaintext(document, OPTIONS, 0)
                         : cmark_render_html(document, OPTIONS, NULL);
    cmark_node_free(document);
    wf_buf_append(out, result, strlen(result) + 1);
    free(result);
}

void wf_commonmark_render(const char *text, struct wf_buf *out)
{
    render(text, false, out);
    render(text, true, out);
}
