// SPDX-License-Identifier: Apache-2.0
#include "imap/rules.h"

#include <glib.h>
#include <string.h>

#include "base/hash.h"
#include "base/text/words.h"
#include "state/paging/rules/monitor_labels.h"

static bool accepts_sender(const Wf__Mailbox *m, const char *address)
{
    const char *domain = strrchr(address, '@');

    for (size_t i = 0; domain && i < m->n_senders; i++)
        if (g_ascii_strcasecmp(m->senders[i], *m->senders[i] == '@' ? domain : address) == 0)
            return true;
    return m->n_senders == 0;
}

bool wf_imap_ignores_sender(const Wf__Mailbox *m, const char *address)
{
    return *address && !accepts_sender(m, address);
}

// Returns the first group with text, or else the match, or "". The state machine has checked the
// expression with pager/match/pattern.h, whose syntax PCRE includes, but which captures nothing.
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
    bool accepted = accepts_sender(m, address);
    c->ignored = wf_imap_ignores_sender(m, address);
    if (c->ignored)
        return;
    c->resolve = accepted && *found && *find(a, m->resolve_if, e->subject);
    if (m->alert_per_email || !e->parsed || !*e->subject)
        found = wf_arena_printf(a, "%u.%u", c->to->validity, c->to->uid);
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
