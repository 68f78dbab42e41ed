// SPDX-License-Identifier: Apache-2.0
#include "state/integrations/mailbox_check.h"

#include <string.h>

#include "base/limits/mailboxes.h"
#include "base/loopback.h"
#include "domain/pager/match/pattern.h"
#include "state/auth/grants.h"
#include "state/core/refuse.h"
#include "state/alert_rules/monitor_labels.h"

// Returns what follows the prefix, or NULL.
static const char *after(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

static void check_url(struct wf_op *op, const char *url)
{
    const char *host = after(url, "imaps://") ? after(url, "imaps://") : after(url, "imap://");
    size_t n = host ? strcspn(host, "/@?#;\\ ") : 0;

    if (wf_need_line(op, "url", url, 1, WF_MAILBOX_TEXT_MAX) &&
        (n == 0 || *host == ':' || (host[n] && strcmp(host + n, "/") != 0)))
        wf_refuse_field(op, WF_WHY_BAD_URL, "url", 0,
                        "write the server as imaps://HOST[:PORT], or imap://HOST[:PORT] for "
                        "STARTTLS, without account, password or folder");
}

static void check_oauth(struct wf_op *op, const Wf__Mailbox *m)
{
    const char *plain = after(m->oauth_token_url, "http://");
    bool oauth = *m->oauth_token_url || *m->oauth_client_id || *m->oauth_scope;

    wf_need_line(op, "oauth_client_id", m->oauth_client_id, oauth, WF_MAILBOX_TEXT_MAX);
    wf_need_line(op, "oauth_scope", m->oauth_scope, 0, WF_MAILBOX_TEXT_MAX);
    if (oauth && wf_need_url(op, "oauth_token_url", m->oauth_token_url, 1) &&
        !after(m->oauth_token_url, "https://") &&
        !(plain && wf_is_loopback(wf_arena_copy(op->arena, plain, strcspn(plain, "/")))))
        wf_refuse_field(op, WF_WHY_BAD_URL, "oauth_token_url", 0,
                        "the OAuth2 token URL receives the secret, so it must begin with https://");
}

// True for a class such as [\w-.], which matchers accept and the pollers' PCRE does not.
static bool has_ambiguous_range(const char *s)
{
    for (bool in_class = false; *s; s++) {
        if (*s == '[' || *s == ']')
            in_class = *s == '[';
        if (*s != '\\' || !s[1])
            continue;
        s++;
        if (in_class && strchr("dDsSwW", *s) && s[1] == '-' && s[2] != ']')
            return true;
    }
    return false;
}

static void check_expression(struct wf_op *op, const char *field, const char *expression)
{
    if (!*expression || !wf_need_line(op, field, expression, 0, WF_MAILBOX_TEXT_MAX))
        return;
    const char *fault = wf_pattern_fault(expression);
    if (!fault && has_ambiguous_range(expression))
        fault = "put the hyphen last in its class, as in [\\w.-]";
    if (fault)
        wf_refuse_field(op, WF_WHY_MALFORMED, field, 0, "%s is not a valid regular expression: %s",
                        field, fault);
}

static void check_rules(struct wf_op *op, const Wf__Mailbox *m)
{
    check_expression(op, "dedup_from", m->dedup_from);
    check_expression(op, "resolve_if", m->resolve_if);
    if (*m->resolve_if && !*m->dedup_from)
        wf_refuse_field(op, WF_WHY_REQUIRED, "dedup_from", 0,
                        "to resolve alerts, also give an expression for the part of the subject "
                        "that a problem and its recovery share");
    if (m->alert_per_email && *m->dedup_from)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "alert_per_email", 0,
                        "an alert per email excludes a deduplication expression: remove one");
    if (!wf_need_names(op, "senders", m->senders, m->n_senders))
        return;
    for (size_t i = 0; i < m->n_senders; i++) {
        const char *at = strchr(m->senders[i], '@');
        if (!at || !at[1] || strchr(at + 1, '@') || strpbrk(m->senders[i], " <>*,;\""))
            wf_refuse_field(op, WF_WHY_MALFORMED, "senders", 0,
                            "invalid sender \"%s\": write ups@example.com, or @example.com for a "
                            "whole domain",
                            m->senders[i]);
    }
}

void wf_mailbox_check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__Mailbox *m = (Wf__Mailbox *)thing;
    int64_t ms;

    if (!wf_need_all_scopes(op, "a mailbox"))
        return;
    if (wf_db_int(&op->s->db, 0, "SELECT count(*) FROM things WHERE kind = ? AND name <> ?", "is",
                  (int64_t)WF__CONFIG_CHANGED__THING_MAILBOX, m->name) >= WF_MAILBOXES_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "name", WF_MAILBOXES_MAX,
                        "a cluster can have at most %d mailboxes: share one by means of routes",
                        WF_MAILBOXES_MAX);
    wf_need_line(op, "service", m->service, 1, WF_USER_NAME_MAX);
    check_url(op, m->url);
    wf_need_line(op, "account", m->account, 1, WF_MAILBOX_TEXT_MAX);
    wf_need_line(op, "folder", m->folder, 0, WF_MAILBOX_TEXT_MAX);
    check_oauth(op, m);
    check_rules(op, m);
    wf_need_monitor_labels(op, "mailbox", m->labels, m->n_labels);
    wf_need_duration(op, "every", m->every, WF_MAILBOX_EVERY_S, 1, WF_MAILBOX_REPORT_S, &ms);
    wf_need_duration(op, "grace", m->grace, WF_MAILBOX_GRACE_S, 1, 86400, &ms);
}
