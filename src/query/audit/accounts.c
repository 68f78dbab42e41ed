// SPDX-License-Identifier: Apache-2.0
#include "query/audit/accounts.h"

#include <string.h>

#include "domain/wording/value_text.h"
#include "proto/time.h"

struct wf_access_edge wf_access_edge_of(struct wf_audit_history *h, const struct wf_past_change *c,
                                        const char *how)
{
    return (struct wf_access_edge){.at = wf_timestamp_ms(c->entry->at),
                                   .seq = c->entry->seq,
                                   .by = wf_arena_text(h->arena, wf_audit_history_author(c)),
                                   .reason = wf_arena_text(h->arena, wf_audit_history_reason(h, c)),
                                   .how = how};
}

struct wf_access_span *wf_access_span_begin(struct wf_audit_history *h,
                                            struct wf_access_spans *spans, const char *what,
                                            struct wf_access_edge from)
{
    struct wf_access_span *span = wf_arena_alloc(h->arena, sizeof *span);

    *span = (struct wf_access_span){what, from, {.by = "", .reason = "", .how = ""}};
    spans->all = wf_arena_grow(h->arena, spans->all, spans->n++, span);
    return span;
}

// Changes in one command have the same time, so their events give the order. An expiry has no event.
static bool is_before(const struct wf_access_edge *a, const struct wf_access_edge *b)
{
    return a->seq != 0 && b->seq != 0 ? a->seq < b->seq : a->at < b->at;
}

bool wf_access_span_within(const struct wf_access_span *span, const struct wf_access_span *other,
                           struct wf_access_span *out)
{
    *out = *span;
    if (is_before(&span->from, &other->from))
        out->from = other->from;
    if (other->until.at != 0 && (span->until.at == 0 || is_before(&other->until, &span->until)))
        out->until = other->until;
    return out->until.at == 0 || is_before(&out->from, &out->until);
}

// The account while its changes are replayed.
struct account {
    struct wf_audit_history *history;
    struct wf_account_history spans;
    Wf__Role role;
    bool auditor, deactivated;
    struct wf_access_span *active, *role_span, *auditor_span; // NULL: there is no such access now
};

// Ends the span if it is no longer `what`, and begins one if that is not NULL.
static void follow(struct account *u, struct wf_access_spans *spans, struct wf_access_span **span,
                   const char *what, const struct wf_access_edge *edge)
{
    if (*span && (!what || strcmp((*span)->what, what) != 0)) {
        (*span)->until = *edge;
        *span = NULL;
    }
    if (what && !*span)
        *span = wf_access_span_begin(u->history, spans, what, *edge);
}

// Returns how the change ends what it replaces.
static const char *apply_access(struct account *u, const Wf__AccessChanged *change)
{
    switch (change->action) {
    case WF__ACCESS_ACTION__CREATED:
    case WF__ACCESS_ACTION__ROLE_CHANGED:
        u->role = change->role;
        return "role changed";
    case WF__ACCESS_ACTION__DEACTIVATED:
    case WF__ACCESS_ACTION__REACTIVATED:
        u->deactivated = change->action == WF__ACCESS_ACTION__DEACTIVATED;
        return "user deactivated";
    case WF__ACCESS_ACTION__REVOKED:
        u->role = WF__ROLE__UNSPECIFIED;
        u->auditor = u->deactivated = false;
        return WF_USER_REMOVED;
    default:
        return "";
    }
}

static void replay(struct account *u, const struct wf_past_change *c)
{
    const Wf__AccessChanged *access = wf_access_in(c->event, WF__ACCESS_OBJECT__USER);
    const Wf__ConfigChanged *profile = wf_config_in(c->event, WF__CONFIG_CHANGED__THING_USER);

    if (!access && (!profile || (bool)profile->user->auditor == u->auditor))
        return;
    if (profile)
        u->auditor = profile->user->auditor;
    struct wf_access_edge edge =
        wf_access_edge_of(u->history, c, access ? apply_access(u, access) : "revoked");
    bool active = u->role != WF__ROLE__UNSPECIFIED && !u->deactivated;
    const char *role = wf_enum_words(u->history->arena, &wf__role__descriptor, (int)u->role);

    follow(u, &u->spans.active, &u->active, active ? "" : NULL, &edge);
    follow(u, &u->spans.roles, &u->role_span, active ? role : NULL, &edge);
    follow(u, &u->spans.roles, &u->auditor_span, active && u->auditor ? "auditor permission" : NULL,
           &edge);
}

struct wf_account_history wf_account_history_of(struct wf_audit_history *h, const char *user)
{
    struct wf_arena_mark mark = wf_arena_here(&h->scratch);
    struct account u = {.history = h};

    for (struct wf_past_change c = {0}; wf_audit_history_next(h, user, &c);) {
        replay(&u, &c);
        wf_audit_history_discard(h, mark);
    }
    return u.spans;
}
