// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/teams_text.h"

#include <glib.h>
#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "inbound/replies/chat_payload.h"

#define NO_BREAK_SPACE "\u00a0"

// A whole mention must be shorter than 200 bytes.
enum { ENTITIES_MAX = 100, MEMBER_MAX = 160, MEMBER_AND_LABEL_MAX = 195 };

struct reader {
    struct wf_arena *arena;
    const json_t *entities;
    bool used[ENTITIES_MAX];
    const char *bot;
    bool mentions_bot;
    GString *out;
    // The mention that has been read but not written, because its name may go on. NULL: there is none.
    const char *member, *name;
};

// Decodes the character references that Teams writes, and turns no-break spaces into blanks.
static const char *decoded(struct wf_arena *a, const char *text, size_t len)
{
    static const char *const codes[][2] = {{"&nbsp;", " "}, {NO_BREAK_SPACE, " "}, {"&amp;", "&"},
                                           {"&lt;", "<"},   {"&gt;", ">"},         {"&quot;", "\""},
                                           {"&#39;", "'"},  {"\r\n", "\n"}};
    char *copy = wf_arena_copy(a, text, len), *to = copy;

    for (const char *p = copy; *p;) {
        size_t i = 0;
        while (i < G_N_ELEMENTS(codes) && strncmp(p, codes[i][0], strlen(codes[i][0])) != 0)
            i++;
        const char *next = p + (i < G_N_ELEMENTS(codes) ? strlen(codes[i][0]) : 1);
        *to++ = *(i < G_N_ELEMENTS(codes) ? codes[i][1] : p);
        p = next;
    }
    *to = '\0';
    return copy;
}

// Returns the ID that "<at>Ada</at>" stands for, or "". Namesakes have their entities in the order of the text.
static const char *mentioned(struct reader *r, const char *markup, size_t len)
{
    const json_t *found = NULL;

    for (size_t i = 0; i < MIN(json_array_size(r->entities), ENTITIES_MAX); i++) {
        const json_t *entity = json_array_get(r->entities, i),
                     *text = json_object_get(entity, "text");
        if (json_string_length(text) != len || memcmp(json_string_value(text), markup, len) != 0)
            continue;
        found = entity;
        if (!r->used[i]) {
            r->used[i] = true;
            break;
        }
    }
    return wf_payload_name(r->arena, json_object_get(found, "mentioned"), "id");
}

// A label is part of one word. It has the whole name, because a first name alone could be taken for another user's
// name. For the same reason it begins with a capital: anybody can choose a display name that is a user's ID.
static const char *label_of(struct reader *r)
{
    g_autoptr(GString) label = g_string_new(NULL);

    for (const char *p = r->name; *p; p++) {
        if (g_ascii_isspace(*p))
            g_string_append(label, NO_BREAK_SPACE);
        else if (!strchr("<>|", *p))
            g_string_append_c(label, label->len ? *p : g_ascii_toupper(*p));
    }
    return wf_arena_cut(r->arena, label->str, MEMBER_AND_LABEL_MAX - strlen(r->member));
}

// next is the text that follows. A mention is a word of its own.
static void write_mention(struct reader *r, const char *next)
{
    if (!r->member)
        return;
    const char *before = r->out->len > 0 ? &r->out->str[r->out->len - 1] : " ";
    if (*r->bot && strcmp(r->member, r->bot) == 0) {
        r->mentions_bot = true;
    } else {
        if (g_ascii_isalnum(*before) || *before == '>')
            g_string_append_c(r->out, ' ');
        if (wf_channel_of(WF__CHANNEL__TEAMS_BOT)->is_member(r->member) &&
            strlen(r->member) <= MEMBER_MAX)
            g_string_append_printf(r->out, "<@%s|%s>", r->member, label_of(r));
        else
            g_string_append_printf(r->out, "@%s", r->name);
    }
    if (g_ascii_isalnum(*next))
        g_string_append_c(r->out, ' ');
    r->member = NULL;
}

// Teams may send a mention of "Ada Lovelace" as one mention for each word.
static void add_mention(struct reader *r, const char *before, const char *member, const char *name)
{
    name += *name == '@';
    if (r->member && *member && strcmp(r->member, member) == 0 && !before[strspn(before, " ")]) {
        if (strlen(r->name) < MEMBER_AND_LABEL_MAX)
            r->name = wf_arena_printf(r->arena, "%s %s", r->name, name);
        return;
    }
    write_mention(r, before);
    g_string_append(r->out, before);
    r->member = member;
    r->name = name;
}

// A reply begins with a placeholder for the message that it quotes.
static const char *skip_quotations(const char *text)
{
    for (;;) {
        const char *start = text + strspn(text, " \r\n");
        const char *end = g_str_has_prefix(start, "<quoted ") ? strchr(start, '>') : NULL;
        if (!end)
            return text;
        text = end + 1;
    }
}

const char *wf_teams_command_text(struct wf_arena *a, const json_t *activity, bool *mentions_bot)
{
    g_autoptr(GString) out = g_string_new(NULL);
    struct reader r = {.arena = a,
                       .entities = json_object_get(activity, "entities"),
                       .bot = wf_payload_name(a, json_object_get(activity, "recipient"), "id"),
                       .out = out};
    const char *text = skip_quotations(wf_payload_text(a, activity, "text"));

    for (int n = 0; n < ENTITIES_MAX; n++) {
        const char *start = strstr(text, "<at>"), *end = start ? strstr(start, "</at>") : NULL;
        if (!end)
            break;
        const char *name = start + strlen("<at>"), *next = end + strlen("</at>");
        add_mention(&r, decoded(a, text, (size_t)(start - text)),
                    mentioned(&r, start, (size_t)(next - start)),
                    decoded(a, name, (size_t)(end - name)));
        text = next;
    }
    text = decoded(a, text, strlen(text));
    write_mention(&r, text);
    g_string_append(out, text);
    *mentions_bot = r.mentions_bot;
    return wf_arena_text(a, g_strstrip(out->str));
}
