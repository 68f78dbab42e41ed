// SPDX-License-Identifier: Apache-2.0
// The table of API tokens. Their creation is an event, and state/auth/token_history.h has their scopes and ends.
#include <string.h>

#include "domain/wording/value_text.h"
#include "domain/wording/filter.h"
#include "proto/names.h"
#include "query/audit/accounts.h"
#include "query/audit/tables.h"
#include "state/auth/token_history.h"
#include "state/core/methods.h"
#include "state/core/queries/read_time.h"

enum { PARENTS_MAX = 16, SKIPPED_WORK = 1024 };

struct token {
    const char *name, *owner;
};

// The stored sentence is "Ada made token tok-3 (NAME) for OWNER", and may go on " with tok-2". Tokens are deleted some
// time after they end, so nothing else has the name and the owner.
static struct token parse_creation(struct wf_arena *a, const Wf__Event *e)
{
    const char *opening = wf_arena_printf(a, " made token %s (", e->access->name);
    const char *name = strstr(e->text, opening), *end = NULL;

    for (const char *p = name; p && (p = strstr(p, ") for ")); p++)
        end = p;
    if (!name || !end) // it was redacted
        return (struct token){"", ""};
    name += strlen(opening);
    const char *owner = end + strlen(") for ");
    return (struct token){wf_arena_copy(a, name, (size_t)(end - name)),
                          wf_arena_copy(a, owner, strcspn(owner, " "))};
}

// For a token that ended before schema 9: finds the revocation of the token, or of one with which it was created.
static bool find_revocation(struct wf_audit_history *h, const char *id, struct wf_access_edge *out)
{
    for (int depth = 0; *id && depth < PARENTS_MAX; depth++) {
        const char *parent = "";
        for (struct wf_past_change c = {0}; wf_audit_history_next(h, id, &c);) {
            const Wf__AccessChanged *token = wf_access_in(c.event, WF__ACCESS_OBJECT__TOKEN);
            if (token && token->action == WF__ACCESS_ACTION__REVOKED) {
                *out = wf_access_edge_of(h, &c, "revoked");
                return true;
            }
            parent = token ? wf_audit_history_credential(h, &c) : parent;
        }
        id = parent;
    }
    return false;
}

// Returns the time of the migration to schema 9, by which the tokens without a record had ended.
static wf_unix_ms migration_time(struct wf_audit_history *h)
{
    return wf_db_int(h->db, 0,
                     "SELECT at FROM audit INDEXED BY audit_methods WHERE method = 'node/migrate'"
                     " AND code = 0 AND id > ? ORDER BY id LIMIT 1",
                     "i", wf_token_history_start(h->db));
}

// Returns the token's revocation, or its expiry if that comes first, also in the future.
static struct wf_access_edge end_of(struct wf_audit_history *h, const char *id,
                                    const struct wf_token_record *record)
{
    struct wf_access_edge end = {
        .at = record->expires_at, .by = "", .reason = "", .how = "expired"};
    struct wf_access_edge revoked = {.by = "", .reason = "", .how = "ended by then"};

    if (record->revoked_by > 0) {
        struct wf_past_change c = wf_audit_history_entry(h, record->revoked_by);
        if (c.entry)
            revoked = wf_access_edge_of(h, &c, "revoked");
    } else if (record->revoked_by == WF_TOKEN_ENDED_EARLIER && !find_revocation(h, id, &revoked)) {
        revoked.at = migration_time(h);
    }
    return revoked.at != 0 && (end.at == 0 || revoked.at < end.at) ? revoked : end;
}

static void add_token(struct wf_sheet *s, const struct wf_past_change *c,
                      const struct wf_token_record *record)
{
    struct wf_audit_history *h = s->history;
    const Wf__AccessChanged *created = c->event->access;
    struct token t = parse_creation(&h->scratch, c->event);
    struct wf_access_span life = {"", wf_access_edge_of(h, c, ""),
                                  end_of(h, created->name, record)};
    struct wf_access_span always = {.from = life.from}, span, *unknown_owner = &always;
    struct wf_access_spans active = *t.owner ? wf_account_history_of(h, t.owner).active
                                             : (struct wf_access_spans){&unknown_owner, 1};

    // A token does not work while its owner is deactivated, and never again after a removal.
    for (size_t i = 0; i < active.n; i++) {
        if (!wf_access_span_within(&life, active.all[i], &span))
            continue;
        bool lasts = span.until.at > wf_reader_now(h->reader) && span.until.seq == 0;
        if (wf_sheet_covers(s, span.from.at, span.until.at))
            WF_SHEET_ADD(s, created->name, wf_text_without_secrets(&h->scratch, t.name), t.owner,
                         wf_enum_words(&h->scratch, &wf__role__descriptor, (int)created->role),
                         record->scopes, wf_sheet_time(s, span.from.at), span.from.by,
                         wf_audit_history_credential(h, c), wf_sheet_number(s, span.from.seq),
                         wf_sheet_time(s, record->expires_at),
                         wf_sheet_time(s, lasts ? 0 : span.until.at), lasts ? "" : span.until.how,
                         span.until.by, wf_sheet_number(s, span.until.seq));
        if (span.until.seq != 0 && strcmp(span.until.how, WF_USER_REMOVED) == 0)
            break;
    }
}

static void fill_tokens(struct wf_sheet *s)
{
    struct wf_audit_history *h = s->history;
    struct wf_arena_mark mark = wf_arena_here(&h->scratch);
    sqlite3_stmt *q = wf_db_query(h->db,
                                  "SELECT id, target, at FROM audit INDEXED BY audit_methods"
                                  " WHERE method = '" WF_METHOD_PATH(
                                      Access, CreateToken) "'"
                                                           " AND code = 0 AND id > ? ORDER BY id",
                                  "i", wf_sheet_position(s));

    while (!*s->next && wf_db_next(h->db, q)) {
        int64_t id = sqlite3_column_int64(q, 0);
        struct wf_token_record record =
            wf_token_record_of(h->db, &h->scratch, wf_id_number("tok-", wf_db_text(q, 1)));
        h->work += SKIPPED_WORK;
        if (wf_sheet_covers(s, sqlite3_column_int64(q, 2), record.expires_at)) {
            struct wf_past_change c = wf_audit_history_entry(h, id);
            if (wf_access_in(c.event, WF__ACCESS_OBJECT__TOKEN))
                add_token(s, &c, &record);
        }
        wf_audit_history_discard(h, mark);
        if (wf_sheet_is_full(s))
            wf_sheet_continue_after(s, id);
    }
    wf_db_done(q);
}

static const struct wf_sheet_column columns[] = {
    {"token", .before = ""},
    {"name", .before = " (", .after = ")"},
    {"owner", .before = " of "},
    {"role", .before = ": "},
    {"scopes", .before = ", only "},
    {"from", .before = "\n    From:    "},
    {"granted_by", .before = ", by "},
    {"created_with", .before = " with "},
    {"granted_event", .before = ", event ", .is_number = true},
    {"expires", .before = "\n    Expiry:  "},
    {"until", .before = "\n    Until:   "},
    {"ended", .before = ", "},
    {"ended_by", .before = " by "},
    {"ended_event", .before = ", event ", .is_number = true},
    {0}};

const struct wf_evidence_source wf_evidence_tokens = {
    "tokens", "API tokens",
    "Every API token that was valid at any time in the period. A token never has a higher "
    "access level than its owner.",
    columns, fill_tokens};
