// SPDX-License-Identifier: Apache-2.0
#include "cli/incident/text_merge.h"

#include <glib.h>
#include <glib/gstdio.h>
#include <stdint.h>
#include <string.h>
#include <sys/wait.h>

#define MINE_MARKER   "<<<<<<< your text"
#define THEIRS_MARKER ">>>>>>> saved by someone else"

enum { MINE, BASE, THEIRS, SIDES }; // in the order of diff3's arguments and output

// Lines as diff3 gets them: each begins with a space, so that none looks like a marker.
struct lines {
    char **at;
    size_t n;
};

static char *indented(const char *text)
{
    GString *s = g_string_new(text);

    g_string_replace(s, "\n", "\n ", 0);
    return g_string_free(g_string_append_c(g_string_prepend_c(s, ' '), '\n'), false);
}

// Returns the output of `diff3 --merge`, or NULL.
static char *run_diff3(const char *const texts[SIDES])
{
    const char *argv[] = {"diff3", "--merge", "--text", "mine", "base", "theirs", NULL};
    g_autofree char *dir = g_dir_make_tmp("watchfire-merge-XXXXXX", NULL);
    char *paths[SIDES], *out = NULL;
    bool ok = true;
    int status = 0;

    if (!dir)
        return NULL;
    for (int i = 0; i < SIDES; i++) {
        g_autofree char *text = indented(texts[i]);
        paths[i] = g_build_filename(dir, argv[3 + i], NULL);
        ok = ok && g_file_set_contents_full(paths[i], text, -1, 0, 0600, NULL);
    }
    ok = ok && g_spawn_sync(dir, (char **)(uintptr_t)argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL,
                            &out, NULL, &status, NULL);
    for (int i = 0; i < SIDES; i++) {
        g_unlink(paths[i]);
        g_free(paths[i]);
    }
    g_rmdir(dir);
    if (!ok || !WIFEXITED(status) || WEXITSTATUS(status) > 1 || !*out) // 1: it has found conflicts
        g_clear_pointer(&out, g_free);
    return out;
}

static void put_lines(GString *out, struct lines l, size_t from, size_t to)
{
    for (size_t i = from; i < to; i++)
        g_string_append_printf(out, "%s\n", l.at[i] + 1);
}

// One side has replaced the base's lines from `from` to `to` with its own from `from` to `end`.
struct changed_lines {
    struct lines side;
    size_t from, to, end;
};

static struct changed_lines change_of(struct lines base, struct lines side)
{
    struct changed_lines c = {side, 0, base.n, side.n};

    while (c.from < MIN(c.to, c.end) && g_str_equal(base.at[c.from], side.at[c.from]))
        c.from++;
    for (; c.from < MIN(c.to, c.end) && g_str_equal(base.at[c.to - 1], side.at[c.end - 1]); c.to--)
        c.end--;
    return c;
}

// diff3 also reports changes that only touch, such as two new paragraphs at the end. Both are kept.
static void put_conflict(GString *out, const struct lines l[SIDES])
{
    struct changed_lines mine = change_of(l[BASE], l[MINE]), theirs = change_of(l[BASE], l[THEIRS]);
    struct changed_lines first = theirs.to <= mine.from ? theirs : mine;
    struct changed_lines second = theirs.to <= mine.from ? mine : theirs;

    if (first.to <= second.from) {
        put_lines(out, first.side, 0, first.end);
        put_lines(out, l[BASE], first.to, second.from);
        put_lines(out, second.side, second.from, second.side.n);
        return;
    }
    g_string_append(out, MINE_MARKER "\n");
    put_lines(out, l[MINE], 0, l[MINE].n);
    g_string_append(out, "=======\n");
    put_lines(out, l[THEIRS], 0, l[THEIRS].n);
    g_string_append(out, THEIRS_MARKER "\n");
}

// Takes the lines up to the next marker, or the end.
static struct lines take_lines(char ***next)
{
    struct lines l = {*next, 0};

    while (l.at[l.n] && l.at[l.n][0] == ' ')
        l.n++;
    *next += l.n;
    return l;
}

static bool take_marker(char ***next, char sign)
{
    bool found = **next && ***next == sign;

    *next += found;
    return found;
}

static char *resolve(const char *output)
{
    g_auto(GStrv) all = g_strsplit(output, "\n", -1);
    GString *out = g_string_new("");

    for (char **next = all;;) {
        struct lines l[SIDES] = {0}, same = take_lines(&next);
        put_lines(out, same, 0, same.n);
        if (!take_marker(&next, '<'))
            break;
        l[MINE] = take_lines(&next);
        bool differ = take_marker(&next, '|'); // or else both have made the same change
        l[BASE] = take_lines(&next);
        take_marker(&next, '=');
        l[THEIRS] = take_lines(&next);
        take_marker(&next, '>');
        if (differ)
            put_conflict(out, l);
        else
            put_lines(out, l[THEIRS], 0, l[THEIRS].n);
    }
    return g_string_free(g_string_truncate(out, MAX(out->len, 1) - 1), false);
}

char *wf_text_merge(const char *base, const char *mine, const char *theirs)
{
    if (g_str_equal(base, theirs) || g_str_equal(mine, theirs))
        return g_strdup(mine);
    if (g_str_equal(base, mine))
        return g_strdup(theirs);
    if (!*base)
        return g_strconcat(theirs, "\n\n", mine, NULL);
    g_autofree char *output = run_diff3((const char *const[]){mine, base, theirs});
    return output ? resolve(output)
                  : g_strconcat(MINE_MARKER "\n", mine, "\n=======\n", theirs, "\n" THEIRS_MARKER,
                                NULL);
}

bool wf_text_has_conflict(const char *text)
{
    return strstr(text, MINE_MARKER) || strstr(text, THEIRS_MARKER);
}
