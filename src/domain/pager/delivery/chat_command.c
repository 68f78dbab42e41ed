// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/delivery/chat_command.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/arena.h"

#define TIME_OPEN  "⟦"
#define TIME_CLOSE "⟧"

enum { MENTION_MAX = 200, MENTIONS_MAX = 100, MINUTE_MS = 60000, MINUTE_DIGITS_MAX = 9 };

const char *wf_chat_value(Wf__ChatValue *const *values, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(values[i]->name, name) == 0)
            return values[i]->value;
    return "";
}

void wf_chat_value_add(struct wf_arena *a, Wf__ChatValue ***values, size_t *n, const char *name,
                       const char *value)
{
    if (!*value)
        return;
    Wf__ChatValue *v = wf_arena_message(a, &wf__chat_value__descriptor);
    v->name = name;
    v->value = value;
    *values = wf_arena_grow(a, *values, (*n)++, v);
}

// Returns the length of the mention that begins at s, or 0.
static size_t mention_length(const char *s)
{
    if (strncmp(s, "<@", 2) != 0)
        return 0;
    size_t n = 2 + strcspn(s + 2, "<> \t\r\n");
    return s[n] == '>' && n > 2 && n < MENTION_MAX ? n + 1 : 0;
}

static const char *member_of(struct wf_arena *a, const char *mention)
{
    return wf_arena_copy(a, mention + 2, strcspn(mention + 2, "|>"));
}

const char *wf_mention_member(struct wf_arena *a, const char *word)
{
    size_t n = mention_length(word);
    return n > 0 && !word[n] ? member_of(a, word) : NULL;
}

static const char *label_of(struct wf_arena *a, const char *mention, size_t n)
{
    const char *bar = memchr(mention, '|', n);
    return bar ? wf_arena_printf(a, "@%.*s", (int)(mention + n - bar - 2), bar + 1) : "someone";
}

char *wf_mentions_replace(struct wf_arena *a, const char *text, wf_mention_name *name_of, void *ctx)
{
    const char *done = "", *rest = text;
    int left = MENTIONS_MAX;

    for (const char *p = text; left > 0 && (p = strchr(p, '<')); p++) {
        size_t n = mention_length(p);
        if (n == 0)
            continue;
        const char *name = name_of ? name_of(ctx, member_of(a, p)) : NULL;
        done = wf_arena_printf(a, "%s%.*s%s", done, (int)(p - rest), rest,
                               name ? name : label_of(a, p, n));
        rest = p + n;
        left--;
    }
    return wf_arena_printf(a, "%s%s", done, rest);
}

const char *wf_chat_menu_command(struct wf_arena *a, const char *command, const char *choice)
{
    if (strncmp(command, "ALT-", strlen("ALT-")) != 0)
        return wf_arena_printf(a, "%s%s%s", command, *choice ? " " : "", choice);
    return *choice && !choice[strspn(choice, "abcdefghijklmnopqrstuvwxyz")]
               ? wf_arena_printf(a, "%s %s", choice, command)
               : "";
}

const char *wf_chat_time(struct wf_arena *a, wf_unix_ms at)
{
    return wf_arena_printf(a, TIME_OPEN "%lld" TIME_CLOSE, (long long)(at / MINUTE_MS));
}

const char *wf_chat_times_replace(struct wf_arena *a, const char *text,
                                  const char *(*word)(void *ctx, wf_unix_ms at), void *ctx)
{
    const char *done = "", *rest = text;

    for (const char *p = text; (p = strstr(p, TIME_OPEN)); p++) {
        const char *minutes = p + strlen(TIME_OPEN);
        size_t n = strspn(minutes, "0123456789");
        if (n == 0 || n > MINUTE_DIGITS_MAX ||
            strncmp(minutes + n, TIME_CLOSE, strlen(TIME_CLOSE)) != 0)
            continue;
        done = wf_arena_printf(a, "%s%.*s%s", done, (int)(p - rest), rest,
                               word(ctx, strtoll(minutes, NULL, 10) * MINUTE_MS));
        rest = minutes + n + strlen(TIME_CLOSE);
    }
    return wf_arena_printf(a, "%s%s", done, rest);
}

// The value's name has the length of the rest, which marks the place.
#define PERIOD_NAME "period %zu"

void wf_chat_period_add(struct wf_arena *a, Wf__ChatValue ***values, size_t *n, const char *rest,
                        size_t length, struct wf_chat_period period)
{
    wf_chat_value_add(a, values, n, wf_arena_printf(a, PERIOD_NAME, strlen(rest)),
                      wf_arena_printf(a, "%zu %lld %lld %d", length, (long long)period.from,
                                      (long long)period.until, period.has_end));
}

size_t wf_chat_period_at(Wf__ChatValue *const *values, size_t n, const char *rest,
                         struct wf_chat_period *out)
{
    const wf_unix_ms year_10000 = 253402300800000;
    char name[sizeof PERIOD_NAME + 20], *p;

    (void)snprintf(name, sizeof name, PERIOD_NAME, strlen(rest));
    size_t length = strtoull(wf_chat_value(values, n, name), &p, 10);
    wf_unix_ms from = strtoll(p, &p, 10), until = strtoll(p, &p, 10);
    if (length == 0 || length > strlen(rest) ||
        (rest[length] && !strchr(", \t\r\n", rest[length - 1])) || from <= 0 ||
        from >= year_10000 || until <= 0 || until >= year_10000)
        return 0;
    *out = (struct wf_chat_period){from, until, strtoll(p, NULL, 10) != 0};
    return length;
}
