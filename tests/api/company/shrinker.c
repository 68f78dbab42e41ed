// SPDX-License-Identifier: Apache-2.0
#include "shrinker.h"

#include "story.h"

#define PASSES "time passes "

struct shrinker {
    GPtrArray *story;
    bool (*fails)(const GPtrArray *story, const void *ctx);
    const void *ctx;
};

// Replaces n commands by a line, or by nothing, if the story still fails then.
static bool try_replacing(struct shrinker *s, guint from, guint n, const char *line)
{
    GPtrArray *shorter = story_new();

    for (guint i = 0; i < s->story->len; i++)
        if (i < from || i >= from + n || (i == from && line))
            g_ptr_array_add(shorter, g_strdup(i == from ? line : s->story->pdata[i]));
    bool fails = s->fails(shorter, s->ctx);
    g_ptr_array_unref(fails ? s->story : shorter);
    s->story = fails ? shorter : s->story;
    return fails;
}

// Returns the seconds that pass in n commands, and counts the commands that let them pass.
static int64_t seconds_in(const GPtrArray *story, guint from, guint n, guint *passes)
{
    int64_t seconds = 0;

    *passes = 0;
    for (guint i = from; i < from + n; i++)
        if (g_str_has_prefix(story->pdata[i], PASSES)) {
            seconds += g_ascii_strtoll((char *)story->pdata[i] + sizeof PASSES - 1, NULL, 10);
            ++*passes;
        }
    return seconds;
}

// Many failures depend on the time of day, so the time of the removed commands may have to stay.
static bool try_removing(struct shrinker *s, guint from, guint n)
{
    guint passes;
    g_autofree char *line =
        g_strdup_printf(PASSES "%" G_GINT64_FORMAT, seconds_in(s->story, from, n, &passes));

    return try_replacing(s, from, n, NULL) ||
           (passes > 0 && n > 1 && try_replacing(s, from, n, line));
}

// Works from the end, because later commands need earlier ones.
static bool remove_runs(struct shrinker *s, guint length)
{
    bool removed = false;

    for (guint end = s->story->len; end > 0;) {
        guint n = MIN(length, end);
        end -= n;
        removed |= try_removing(s, end, n);
    }
    return removed;
}

GPtrArray *shrink_story(const GPtrArray *story,
                        bool (*fails)(const GPtrArray *story, const void *ctx), const void *ctx)
{
    struct shrinker s = {story_new(), fails, ctx};

    for (guint i = 0; i < story->len; i++) { // dry runs take long, and few failures need them
        g_auto(GStrv) parts = g_strsplit(story->pdata[i], " changes ", 2);
        g_ptr_array_add(s.story, g_strjoinv(" calls ", parts));
    }
    if (!fails(s.story, ctx)) {
        g_ptr_array_set_size(s.story, 0);
        for (guint i = 0; i < story->len; i++)
            g_ptr_array_add(s.story, g_strdup(story->pdata[i]));
    }
    for (guint length = story->len / 2; length > 2; length /= 2)
        remove_runs(&s, length);
    do
        remove_runs(&s, 2);
    while (remove_runs(&s, 1));
    return s.story;
}
