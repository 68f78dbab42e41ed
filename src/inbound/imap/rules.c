// SPDX-License-Identifier: Apache-2.0
#include "inbound/imap/rules.h"

#include <glib.h>
#include <string.h>

#include "base/hash.h"
#include "base/telemetry/log.h"
#include "base/text/host.h"
#include "base/text/words.h"
#include "proto/arena.h"
#include "state/alert_rules/monitor_labels.h"

bool wf_imap_accepts_sender(const Wf__Mailbox *m, const char *address)
{
    const char *domain = strrchr(address, '@');

    for (size_t i = 0; domain && i < m->n_senders; i++)
        if (g_ascii_strcasecmp(WF_HOST_ASCII(m->senders[i]),
                               *m->senders[i] == '@' ? domain : address) == 0)
            return true;
    return m->n_senders == 0;
}

// True if a From header that cannot be read has addresses, but none that could be allowed.
static bool names_only_others(const Wf__Mailbox *m, const char *from)
{
    g_autofree char *lower = g_ascii_strdown(from, -1);
    const char *at = strchr(lower, '@');
    bool may_be_cut = strlen(from) + 4 >= sizeof((struct wf_mail *)NULL)->from;

    if (!at || may_be_cut || !g_str_is_ascii(at))
        return false;
    for (size_t i = 0; i < m->n_senders; i++) {
        g_autofree char *allowed = g_ascii_strdown(WF_HOST_ASCII(m->senders[i]), -1);
        const char *domain = strrchr(allowed, '@');
        if (strstr(lower, domain ? domain + 1 : allowed))
            return false;
    }
    return true;
}

// A mailbox gets the bounces of a mail server whose address is among its allowed senders.
static bool is_auto_reply(const Wf__Mailbox *m, const struct wf_imap_email *e)
{
    bool daemon = g_str_has_prefix(e->address, "mailer-daemon@");
    bool server = daemon || g_str_has_prefix(e->address, "postmaster@");

    for (size_t i = 0; server && i < m->n_senders; i++)
        if (g_ascii_strcasecmp(WF_HOST_ASCII(m->senders[i]), e->address) == 0)
            return false;
    return daemon || e->thread.origin == WF_MAIL_AUTO_REPLY;
}

// Skips one prefix that mail clients give a reply or a forwarded email, and a gateway's tag before it.
static const char *without_reply_prefix(const char *subject)
{
    g_autoptr(GRegex) prefixes = g_regex_new(
        "^(?:(?:\\[[^]]*] "
        "*)?(?:re|aw|sv|vs|antw|antwort|odp|res|rif|r|ynt|отв|回复|回覆|答复|fwd?|wg|tr|rv|"
        "automatic reply|auto(?:-? ?reply)?|out of office|automatische antwort|réponse automatique|"
        "respuesta automática|undeliverable)(?:\\[\\d+])?\\s*[:：]\\s*)",
        G_REGEX_CASELESS, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    int end = 0;

    if (prefixes && g_regex_match(prefixes, subject, 0, &match))
        g_match_info_fetch_pos(match, 0, NULL, &end);
    return subject + end;
}

// The state machine decides by this whether the email is a reply.
static void describe_thread(struct wf_arena *a, const Wf__Mailbox *m, const struct wf_imap_email *e,
                            Wf__MailboxCommand *c)
{
    enum { PREFIXES_MAX = 8 };
    const char *subject = e->subject, *quoted = without_reply_prefix(subject);

    c->email = wf_arena_message(a, &wf__email_identity__descriptor);
    c->email->message_id = e->thread.id;
    c->email->subject = wf_mail_hash(subject);
    c->email->sender = wf_mail_hash(e->address);
    c->reply_prefix = quoted != subject;
    if (e->thread.origin == WF_MAIL_GENERATED && !c->reply_prefix)
        return;
    c->references = wf_arena_calloc(a, WF_MAIL_REFERENCES + PREFIXES_MAX, sizeof *c->references);
    for (size_t i = 0; i < WF_MAIL_REFERENCES; i++)
        if (e->thread.references[i] && e->thread.references[i] != e->thread.id)
            c->references[c->n_references++] = e->thread.references[i];
    // "FW:" may be a firewall, so a reply must add its prefix to an earlier email's whole subject.
    for (int i = 0; i < PREFIXES_MAX && quoted != subject && !m->alert_per_email; i++) {
        c->references[c->n_references++] = wf_mail_hash(quoted);
        subject = quoted;
        quoted = without_reply_prefix(subject);
    }
}

// Returns the first group with text, or else the match, or "". The state machine has checked the
// expression with domain/pager/match/pattern.h, whose syntax PCRE includes, but which captures nothing.
static const char *find(struct wf_arena *a, const char *expression, const char *subject)
{
    g_autoptr(GRegex) regex = *expression ? g_regex_new(expression, 0, 0, NULL) : NULL;
    g_autoptr(GMatchInfo) match = NULL;

    if (!regex || !g_regex_match(regex, subject, 0, &match))
        return "";
    for (int i = 1; i < g_match_info_get_match_count(match); i++) {
        g_autofree char *group = g_match_info_fetch(match, i);
        if (group && *group)
            return wf_arena_text(a, group);
    }
    g_autofree char *whole = g_match_info_fetch(match, 0);
    return wf_arena_text(a, whole);
}

// The prefix keeps an email from resolving the alerts of other sources.
static const char *key_of(struct wf_arena *a, const Wf__Mailbox *m, const char *text)
{
    const char *key = wf_arena_printf(a, "mailbox/%s/%s", m->name, text);
    uint8_t hash[WF_HASH_SIZE];
    char hex[WF_HASH_HEX_SIZE];

    if (strlen(key) <= WF_ALERT_KEY_MAX)
        return key;
    wf_hash_pair(text, strlen(text), "", 0, hash);
    return wf_arena_printf(a, "mailbox/%s/%s", m->name, wf_hex(hash, sizeof hash, hex));
}

void wf_imap_apply_rules(struct wf_arena *a, const Wf__Mailbox *m, const struct wf_imap_email *e,
                         Wf__MailboxCommand *c)
{
    const char *address = e->address;
    const char *found = e->parsed ? find(a, m->dedup_from, e->subject) : "";
    Wf__Signal s = WF__SIGNAL__INIT;
    Wf__Label from = WF__LABEL__INIT;

    // An email whose sender cannot be read opens an alert, but resolves none.
    bool accepted = wf_imap_accepts_sender(m, address);
    c->ignored = !accepted && (*address || names_only_others(m, e->from));
    if (c->ignored)
        return;
    if (is_auto_reply(m, e)) {
        wf_log(WF_LOG_INFO, "skipped an automatic reply or a bounce", "mailbox", m->name, "uid",
               wf_arena_printf(a, "%u", c->to->uid), NULL);
        return;
    }
    if (e->parsed && accepted)
        describe_thread(a, m, e, c);
    c->resolve = accepted && *found && *find(a, m->resolve_if, e->subject);
    if (m->alert_per_email || !e->parsed || !*e->subject)
        found = wf_arena_printf(a, "%u.%u", c->to->validity, c->to->uid);
    else
        c->sender_key =
            key_of(a, m,
                   wf_arena_printf(a, *address ? "%s <%s>" : "%s (%s)",
                                   wf_text_or(found, e->subject), wf_text_or(address, e->from)));
    c->per_sender = !*found;
    s.key = key_of(a, m, wf_text_or(found, e->subject));
    s.summary = wf_text_or(e->subject, "An email without a subject");
    s.source = e->from;
    s.details = e->text;
    s.severity = m->severity;
    wf_monitor_labels_set(a, &s, "mailbox", m->name, m->labels, m->n_labels);
    from.name = "from";
    from.value = address;
    if (*address)
        s.labels = (Wf__Label **)wf_arena_grow(a, (void *)s.labels, s.n_labels++, &from);
    c->signal = wf_arena_clone(a, &s.base);
}
