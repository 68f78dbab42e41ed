// SPDX-License-Identifier: Apache-2.0
#include "cli/event/html_text.h"

#include <glib.h>
#include <gumbo.h>
#include <setjmp.h>
#include <stdbool.h>
#include <string.h>

#include "base/arena.h"
#include "base/limits/intake.h"
#include "base/text/utf8.h"

// Misnested tags multiply the nodes.
enum { TREE_BYTES_MAX = 64 * 1024 * 1024 };

struct memory {
    struct wf_arena arena;
    jmp_buf full;
};

struct writer {
    GString *text;
    unsigned preformatted; // open <pre> elements
};

// Gumbo does not check allocations. All of its memory is in the arena, so the jump leaks nothing.
static void *allocate(void *ctx, size_t size)
{
    struct memory *memory = ctx;
    void *p = wf_arena_alloc(&memory->arena, size);
    if (!p)
        longjmp(memory->full, 1);
    return p;
}

static void release(void *ctx, void *p)
{
    (void)ctx, (void)p;
}

static const GumboNode *parse(struct memory *memory, const char *html)
{
    GumboOptions options = kGumboDefaultOptions;
    options.allocator = allocate;
    options.deallocator = release;
    options.userdata = memory;
    options.max_errors = 0;
    if (setjmp(memory->full))
        return NULL;
    return gumbo_parse_with_options(&options, html, strlen(html))->root;
}

// Gumbo can abort on misnested foreign content, which an alert does not need, so those tags become
// unknown ones.
static void rename_foreign_tags(char *html)
{
    static const char *const foreign[] = {"svg", "math"};
    for (char *p = html; (p = strchr(p, '<')); p++) {
        char *name = p + 1 + (p[1] == '/');
        for (size_t i = 0; i < G_N_ELEMENTS(foreign); i++)
            if (g_ascii_strncasecmp(name, foreign[i], strlen(foreign[i])) == 0)
                *name = 'x';
    }
}

// Appends a space or a line break, unless the text ends with one.
static void separate(GString *text, char with)
{
    if (text->len == 0 || text->str[text->len - 1] == '\n')
        return;
    if (text->str[text->len - 1] == ' ')
        g_string_truncate(text, text->len - 1);
    g_string_append_c(text, with);
}

static void put_text(struct writer *w, const char *s)
{
    for (const char *end = s + strlen(s); s < end;) {
        uint32_t c;
        s += wf_utf8_next(s, (size_t)(end - s), &c); // an entity out of range can give any byte
        if (g_unichar_isspace(c) && !w->preformatted)
            separate(w->text, ' ');
        else
            g_string_append_unichar(w->text, c);
    }
}

// names is " one two ".
static bool is_among(const GumboElement *e, const char *names)
{
    char word[32];
    g_snprintf(word, sizeof word, " %s ", gumbo_normalized_tagname(e->tag));
    return strstr(names, word) != NULL;
}

static const char *attribute(const GumboElement *e, const char *name)
{
    const GumboAttribute *a = gumbo_get_attribute(&e->attributes, name);
    return a ? a->value : "";
}

static void put_boundary(struct writer *w, const GumboElement *e)
{
    if (is_among(e,
                 " address article aside blockquote br caption center dd details div dt fieldset "
                 "figure footer h1 h2 h3 h4 h5 h6 header hr li main nav p pre section summary "
                 "table tr "))
        separate(w->text, '\n');
    else if (is_among(e, " td th img option "))
        separate(w->text, ' ');
}

// Writes what precedes the node's children. Returns the first child to visit, or NULL.
static const GumboNode *enter(struct writer *w, const GumboNode *node)
{
    const GumboElement *e = &node->v.element;
    if (node->type == GUMBO_NODE_TEXT || node->type == GUMBO_NODE_WHITESPACE)
        put_text(w, node->v.text.text);
    if (node->type != GUMBO_NODE_ELEMENT || is_among(e, " head script style title "))
        return NULL;
    put_boundary(w, e);
    w->preformatted += e->tag == GUMBO_TAG_PRE;
    if (e->tag == GUMBO_TAG_LI)
        put_text(w, "- ");
    if (e->tag == GUMBO_TAG_IMG)
        put_text(w, attribute(e, "alt"));
    return e->children.length > 0 ? e->children.data[0] : NULL;
}

// Writes what follows the node's children. Returns its next sibling, or NULL.
static const GumboNode *leave(struct writer *w, const GumboNode *node)
{
    const GumboVector *siblings = &node->parent->v.element.children;
    size_t next = node->index_within_parent + 1;
    if (node->type == GUMBO_NODE_ELEMENT) {
        const GumboElement *e = &node->v.element;
        const char *href = e->tag == GUMBO_TAG_A ? attribute(e, "href") : "";
        if (g_ascii_strncasecmp(href, "http", 4) == 0 && !strstr(w->text->str, href)) {
            separate(w->text, ' ');
            g_string_append_printf(w->text, "(%s)", href);
        }
        w->preformatted -= e->tag == GUMBO_TAG_PRE;
        put_boundary(w, e);
    }
    return next < siblings->length ? siblings->data[next] : NULL;
}

// The tree can be deeper than the stack allows, so this does not recurse.
static void put_tree(struct writer *w, const GumboNode *root)
{
    for (const GumboNode *node = root; node && w->text->len < WF_MAIL_BYTES_MAX;) {
        const GumboNode *next = enter(w, node);
        for (; !next && node != root; node = node->parent)
            next = leave(w, node);
        node = next;
    }
}

char *wf_html_text(const char *html)
{
    struct writer w = {.text = g_string_new("")};
    struct memory memory;
    char *renamed = g_strdup(html);
    rename_foreign_tags(renamed);
    wf_arena_init(&memory.arena, TREE_BYTES_MAX);
    const GumboNode *root = parse(&memory, renamed);
    if (root)
        put_tree(&w, root);
    else
        g_string_append(w.text, html);
    wf_arena_reset(&memory.arena);
    g_free(renamed);
    return g_string_free(w.text, FALSE);
}
