// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/slash.h"

#include <openssl/crypto.h>
#include <string.h>

#include "base/assert.h"
#include "base/hash.h"
#include "base/text/utf8.h"
#include "net/http/url.h"

const char *wf_slash_field(struct wf_arena *a, const char *body, const char *name)
{
    char *value = NULL;
    size_t len = 0;
    int rc = wf_url_param(body, name, a, &value, &len, NULL);
    return rc == WF_OK && value && wf_utf8_valid(value, len) ? value : "";
}

const char *wf_slash_id(struct wf_arena *a, const char *trigger)
{
    uint8_t hash[WF_HASH_SIZE];
    wf_hash_pair(trigger, strlen(trigger), NULL, 0, hash);
    return wf_hex(hash, 16, wf_arena_alloc(a, WF_HASH_HEX_SIZE));
}

// Slack writes &, < and > as in HTML.
static const char *unescaped(struct wf_arena *a, const char *text)
{
    static const char *const names[] = {"&amp;", "&lt;", "&gt;"};
    char *out = wf_arena_text(a, text), *to = out;
    while (*text) {
        int i = 0;
        while (i < 3 && strncmp(text, names[i], strlen(names[i])) != 0)
            i++;
        *to++ = i < 3 ? "&<>"[i] : *text;
        text += i < 3 ? strlen(names[i]) : 1;
    }
    *to = '\0';
    return out;
}

// Returns the text for "<TARGET|LABEL>", of which markup is the inside. It is at most one byte longer.
static const char *without_brackets(struct wf_arena *a, char *markup)
{
    const char *target = strsep(&markup, "|"), *label = markup ? markup : "";
    if (*target == '@')
        return wf_arena_printf(a, "<%s%s%.*s>", target, *label ? "|" : "", (int)strcspn(label, " "),
                               label);
    if (*target == '#')
        return *label ? wf_arena_printf(a, "#%s", label) : target;
    if (*target == '!')
        return *label ? label : wf_arena_printf(a, "@%s", target + 1);
    const char *address = strchr(target, ':');
    if (!*label || strcmp(label, target) == 0)
        return target;
    // Slack has made a link of a host name or an email address.
    if (address && strcmp(address + strspn(address, ":/"), label) == 0)
        return label;
    return wf_arena_printf(a, "%s (%s)", label, target);
}

const char *wf_slack_text(struct wf_arena *a, const char *text)
{
    char *out = wf_arena_calloc(a, strlen(text) + 1, 2), *to = out;
    while (*text) {
        size_t n = *text == '<' ? strcspn(text + 1, "<>") : 0;
        if (n > 0 && text[n + 1] == '>') {
            to = stpcpy(to, without_brackets(a, wf_arena_copy(a, text + 1, n)));
            bool mention = text[1] == '@';
            text += n + 2;
            // A mention is one word, also before another mention or a no-break space.
            bool no_break = strncmp(text, "\u00a0", strlen("\u00a0")) == 0;
            if (mention && (no_break || strncmp(text, "<@", 2) == 0)) {
                *to++ = ' ';
                text += no_break ? strlen("\u00a0") : 0;
            }
        } else {
            *to++ = *text++;
        }
    }
    return unescaped(a, out);
}

// How a service with slash commands differs from the others.
struct dialect {
    Wf__Channel chat;
    const char *member_field, *member_prefix;
    bool has_markup;                       // in a command's text, and for &, < and > in an answer
    const char *typed_head, *pressed_head; // of an answer, up to the name of its text
};

static const struct dialect *dialect_of(Wf__Channel chat)
{
    static const struct dialect all[] = {{WF__CHANNEL__SLACK, "user_id", "", true, "\"text\"",
                                          "\"replace_original\":false,\"text\""},
                                         {WF__CHANNEL__MATTERMOST, "user_name", "@", false,
                                          "\"skip_slack_parsing\":true,\"text\"",
                                          "\"skip_slack_parsing\":true,\"ephemeral_text\""}};
    size_t i = 0;
    while (i < sizeof all / sizeof *all && all[i].chat != chat)
        i++;
    WF_ASSERT(i < sizeof all / sizeof *all);
    return &all[i];
}

int wf_slash_read(Wf__ChatCommand *c, struct wf_arena *a, Wf__Channel chat, const char *body,
                  struct wf_err *err)
{
    const struct dialect *d = dialect_of(chat);
    const char *who = wf_slash_field(a, body, d->member_field),
               *text = wf_slash_field(a, body, "text");
    const char *trigger =
        wf_slash_field(a, body, "trigger_id"); // both chats make one for each command
    if (!*who || !*trigger)
        return wf_fail(err, WF_INVALID_ARGUMENT, "this is no slash command");
    c->id = wf_slash_id(a, trigger);
    c->member = wf_arena_printf(a, "%s%s", d->member_prefix, who);
    c->channel_id = wf_slash_field(a, body, "channel_id");
    c->channel_name = wf_slash_field(a, body, "channel_name");
    c->text = d->has_markup ? wf_slack_text(a, text) : text;
    return WF_OK;
}

bool wf_slash_has_token(struct wf_arena *a, const char *body, const char *token)
{
    const char *shown = wf_slash_field(a, body, "token");
    size_t n = strlen(token);
    return n > 0 && strlen(shown) == n && CRYPTO_memcmp(shown, token, n) == 0;
}

static int append(const char *bytes, size_t n, void *out)
{
    return wf_buf_append(out, bytes, n) == WF_OK ? 0 : -1;
}

void wf_chat_put_json(struct wf_buf *out, const json_t *value)
{
    out->failed |= json_dump_callback(value, append, out, JSON_COMPACT) != 0;
}

// In a block of code nothing is markup but its end, and in Slack the three signs.
void wf_slash_answer(struct wf_buf *out, Wf__Channel chat, const char *text, bool pressed,
                     const json_t *attachments)
{
    const struct dialect *d = dialect_of(chat);
    uint32_t c;
    wf_buf_printf(out, "{\"response_type\":\"ephemeral\",%s:\"```\\n",
                  pressed ? d->pressed_head : d->typed_head);
    for (size_t n, left = strlen(text); left > 0; text += n, left -= n) {
        n = wf_utf8_next(text, left, &c);
        if (c == '\n')
            wf_buf_puts(out, "\\n");
        else if (c == '"' || c == '\\')
            wf_buf_printf(out, "\\%c", *text);
        else if (d->has_markup && (c == '&' || c == '<' || c == '>'))
            wf_buf_puts(out, c == '&' ? "&amp;" : c == '<' ? "&lt;" : "&gt;");
        else if (c == '`' || c == 0xfffd || wf_utf8_is_control(c))
            wf_buf_putc(out, c == '`' ? '\'' : ' ');
        else
            wf_buf_append(out, text, n);
    }
    wf_buf_puts(out, "\\n```\"");
    if (json_array_size(attachments) > 0) {
        wf_buf_puts(out, ",\"attachments\":");
        wf_chat_put_json(out, attachments);
    }
    wf_buf_putc(out, '}');
}
