// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/chat_message.h"

#include <ctype.h>
#include <string.h>

#include "domain/pager/match/signal.h"

static const char everybody[] = "@all: ";

// Returns the part of the first URL in s that follows its host, or the end of s.
static const char *find_url_path(const char *s)
{
    for (const char *p = s; (p = strstr(p, "http")); p++)
        if (strncmp(p, "http://", 7) == 0 || strncmp(p, "https://", 8) == 0) {
            const char *host = strchr(p, '/') + 2;
            return host + strcspn(host, "/?# \n");
        }
    return s + strlen(s);
}

const char *wf_chat_escape(const struct wf_letter *l, const char *s, const char *signs,
                           const char *const *by)
{
    size_t longest = strlen("%00");
    for (size_t i = 0; signs[i]; i++)
        longest = strlen(by[i]) > longest ? strlen(by[i]) : longest;
    char *out = wf_arena_calloc(l->arena, strlen(s) + 1, longest), *to = out;
    for (const char *p = s, *path = s, *path_end = s; *p; p++) {
        if (p >= path_end) {
            path = find_url_path(p);
            path_end = path + strcspn(path, " \n");
        }
        const char *sign = strchr(signs, *p);
        if (!sign ||
            (*p == '_' && p > s && isalnum((unsigned char)p[-1]) && isalnum((unsigned char)p[1])))
            *to++ = *p;
        else if (p >= path)
            to += snprintf(to, sizeof "%00", "%%%02X", (unsigned char)*p);
        else
            to = stpcpy(to, by[sign - signs]);
    }
    return out;
}

// Headings, lists and quotes work only at the start of a line.
const char *wf_chat_markdown(const struct wf_letter *l, const char *s, const char *less_than)
{
    const char *const by[] = {"\\\\", "\\`", "\\*", "\\_",     "\\~",
                              "\\|",  "\\[", "\\]", less_than, WF_INERT_AT};
    const char *rest = wf_chat_escape(l, s, "\\`*_~|[]<@", by);
    char *out = wf_arena_calloc(l->arena, strlen(rest) + 1, 2), *to = out;
    for (bool at_start = true; *rest; rest++) {
        if (at_start && strchr("#->", *rest))
            *to++ = '\\';
        at_start = *rest == '\n' || (at_start && *rest == ' ');
        *to++ = *rest;
    }
    return out;
}

const char *wf_chat_plain(const struct wf_letter *l, const char *s)
{
    return wf_chat_escape(l, s, "@", (const char *const[]){WF_INERT_AT});
}

bool wf_chat_is_announcement(const struct wf_letter *l)
{
    const Wf__ChatPost *post = l->delivery->page->post;
    return post && !post->card &&
           strncmp(l->delivery->page->text, everybody, strlen(everybody)) == 0;
}

// Labels such as "(may be a repeat)" precede the page's text in the title.
const char *wf_chat_title(const struct wf_letter *l)
{
    const char *title = l->words.title;
    const char *mention = wf_chat_is_announcement(l) ? strstr(title, everybody) : NULL;
    return mention ? wf_arena_printf(l->arena, "%.*s%s", (int)(mention - title), title,
                                     mention + strlen(everybody))
                   : title;
}

const char *wf_chat_text(const struct wf_letter *l, const char *mention,
                         const char *(*escape)(const struct wf_letter *, const char *),
                         enum wf_link_syntax links, size_t max)
{
    const char *title =
        wf_arena_cut(l->arena, escape(l, wf_chat_title(l)), *l->words.text ? max / 2 : max);
    size_t taken = strlen(mention) + strlen(title) + 1;
    const char *text = wf_chat_lines(l, 0, escape, links, max > taken ? max - taken : 0);
    return wf_arena_cut(
        l->arena, wf_arena_printf(l->arena, "%s%s%s%s", mention, title, *text ? "\n" : "", text),
        max);
}

const char *wf_chat_edited(const struct wf_letter *l)
{
    const Wf__ChatPost *post = l->delivery->page->post;
    return wf_post_is_editable(post) && *post->message ? post->message : NULL;
}

const char *wf_chat_replied_to(const struct wf_letter *l)
{
    const Wf__ChatPost *post = l->delivery->page->post;
    return post && !wf_post_is_editable(post) && *post->message ? post->message : NULL;
}

void wf_fate_message(struct wf_fate *f, const char *id)
{
    size_t n = strspn(id, WF_ID_CHARACTERS "$:.+/=@;");
    if (!*id)
        wf_fate_doubt(f);
    else if (f->outcome == WF__OUTCOME__SENT && !id[n] && n < sizeof f->message)
        memcpy(f->message, id, n + 1);
}

void wf_fate_error_code(struct wf_fate *f, const char *code)
{
    enum { CODE_MAX = 40 };
    size_t n = strspn(code, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_");
    if (n > 0 && n <= CODE_MAX && !code[n])
        wf_fate_note(f, "%s", code);
}

const char *wf_chat_user(const struct wf_letter *l)
{
    const char *address = l->delivery->address, *colon = strchr(address, ':');
    if (l->delivery->page->post || strcmp(address, l->provider->name) == 0)
        return "";
    return colon ? colon + 1 : address;
}

const char *wf_chat_user_id(const struct wf_letter *l)
{
    const char *user = wf_chat_user(l);
    return user[strspn(user, "0123456789")] ? "" : user;
}

const char *wf_chat_webhook(const struct wf_letter *l, const char *path, const char *query,
                            struct wf_fate *f)
{
    const char *url = wf_secret_first(l), *own_query = url + strcspn(url, "?");
    const char *joint = !*query ? "" : *own_query ? "&" : "?";
    if (!wf_is_web_url(url))
        wf_fate_set(f, WF__OUTCOME__REFUSED, "set the provider's secret to the whole webhook URL");
    return wf_arena_printf(l->arena, "%.*s%s%s%s%s", (int)(own_query - url), url, path, own_query,
                           joint, query);
}

void wf_chat_webhook_check(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    *e = (struct wf_dispatch){.knock = true, .url = wf_chat_webhook(l, "", "", f)};
}
