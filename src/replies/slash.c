// SPDX-License-Identifier: Apache-2.0
#include "replies/slash.h"

#include <openssl/crypto.h>
#include <string.h>

#include "base/hash.h"
#include "base/text/utf8.h"
#include "http/url.h"

// Returns "" for a field that is missing or no text.
static const char *field(struct wf_arena *a, const char *body, const char *name)
{
    char *value = NULL;
    size_t len = 0;
    int rc = wf_url_param(body, name, a, &value, &len, NULL);
    return rc == WF_OK && value && wf_utf8_valid(value, len) ? value : "";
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

int wf_slash_read(Wf__ChatCommand *c, struct wf_arena *a, Wf__Channel chat, const char *body,
                  struct wf_err *err)
{
    bool slack = chat == WF__CHANNEL__SLACK;
    const char *who = field(a, body, slack ? "user_id" : "user_name");
    const char *trigger = field(a, body, "trigger_id"); // both chats make one for each command
    uint8_t hash[WF_HASH_SIZE];
    if (!*who || !*trigger)
        return wf_fail(err, WF_INVALID_ARGUMENT, "this is no slash command");
    wf_hash_pair(trigger, strlen(trigger), NULL, 0, hash);
    c->id = wf_hex(hash, 16, wf_arena_alloc(a, WF_HASH_HEX_SIZE));
    c->member = slack ? who : wf_arena_printf(a, "@%s", who);
    c->channel_id = field(a, body, "channel_id");
    c->channel_name = field(a, body, "channel_name");
    c->text = slack ? unescaped(a, field(a, body, "text")) : field(a, body, "text");
    return WF_OK;
}

bool wf_slash_has_token(struct wf_arena *a, const char *body, const char *token)
{
    const char *shown = field(a, body, "token");
    size_t n = strlen(token);
    return n > 0 && strlen(shown) == n && CRYPTO_memcmp(shown, token, n) == 0;
}

// In a block of code nothing is markup but its end, and in Slack the three signs.
void wf_slash_answer(struct wf_buf *out, Wf__Channel chat, const char *text)
{
    uint32_t c;
    wf_buf_puts(out, "{\"response_type\":\"ephemeral\",\"text\":\"```\\n");
    for (size_t n, left = strlen(text); left > 0; text += n, left -= n) {
        n = wf_utf8_next(text, left, &c);
        if (c == '\n')
            wf_buf_puts(out, "\\n");
        else if (c == '"' || c == '\\')
            wf_buf_printf(out, "\\%c", *text);
        else if (chat == WF__CHANNEL__SLACK && (c == '&' || c == '<' || c == '>'))
            wf_buf_puts(out, c == '&' ? "&amp;" : c == '<' ? "&lt;" : "&gt;");
        else if (c == '`' || c == 0xfffd || wf_utf8_is_control(c))
            wf_buf_putc(out, c == '`' ? '\'' : ' ');
        else
            wf_buf_append(out, text, n);
    }
    wf_buf_puts(out, "\\n```\"}");
}
