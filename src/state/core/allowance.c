// SPDX-License-Identifier: Apache-2.0
#include "state/core/allowance.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/state.h"
#include "base/text/span.h"
#include "state/core/methods.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"

static const wf_unix_ms day = 24 * 3600 * 1000;
// An event of n bytes counts as STEP bytes with a probability of n / STEP, and otherwise as
// nothing. Over a day the sum is the same, but only one write in fifty changes the user's row. A hash
// decides, which is the same on every node. Who knows the state can dodge that, so viewers are counted exactly.
enum { STEP = 16 * 1024 };
enum { GRACE = 1024 * 1024 }; // beyond the allowance, for commands that end something

static int64_t of_a_day(int role)
{
    return role == WF__ROLE__VIEWER ? WF_DAY_BYTES_VIEWER : WF_DAY_BYTES;
}

wf_unix_ms wf_allowance_back(const struct wf_user_row *u)
{
    int64_t most = of_a_day(u->role), over = u->written - most;

    return over < 0 ? 0 : u->written_at + (over + 1) * day / most + 1;
}

// The marks of a role's account: its bytes, and when they were counted.
static const char *part_of(int role, bool time, char out[16])
{
    snprintf(out, 16, "%d%s", role, time ? " at" : "");
    return out;
}

struct wf_user_row wf_allowance_of_lesser(struct wf_db *db, const char *owner, int role)
{
    struct wf_user_row u = {.role = role};
    char part[16];

    u.written = wf_mark(db, WF_MARK_WRITTEN, owner, part_of(u.role, false, part));
    u.written_at = wf_mark(db, WF_MARK_WRITTEN, owner, part_of(u.role, true, part));
    return u;
}

int64_t wf_allowance_grace(int command_case)
{
    return wf_command_is(command_case, WF_TRAIT_ENDS) ? GRACE : 0;
}

int wf_check_allowance(const struct wf_principal *who, int command_case, wf_unix_ms now,
                       struct wf_err *err)
{
    wf_unix_ms wait = who->held_until - now;

    if (wait <= 0 || who->role == WF__ROLE__ADMIN ||
        wait < wf_allowance_grace(command_case) * day / of_a_day(who->role))
        return WF_OK;
    return wf_fail_reason(
        err, WF_RESOURCE_EXHAUSTED, WF_WHY_DAY_WRITTEN,
        "%s%s has reached the daily write limit: nothing was done; stop "
        "the client that writes so much, and try again in %s. An admin resets the limit with "
        "watchfire user set",
        who->lesser ? "with restricted tokens, " : "", who->name,
        WF_SPAN((wait + 999) / 1000 * 1000));
}

bool wf_need_allowance(struct wf_op *op)
{
    struct wf_err why;

    if (wf_check_allowance(op->who, (int)op->cmd->request_case, op->time, &why) == WF_OK)
        return true;
    if (wf_has_schema(op, WF_SCHEMA_3)) // see state/core/released_wording.h
        return wf_refuse_err(op, &why);
    return wf_refuse(op, why.code, WF_WHY_DAY_WRITTEN,
                     "%s%s has written as much as one user may in a day: nothing was done; stop "
                     "what writes so much, and try again in %lld s. An admin ends the wait with "
                     "watchfire user set",
                     op->who->lesser ? "with tokens of fewer rights, " : "", op->who->name,
                     (long long)(op->who->held_until - op->time + 999) / 1000);
}

static void store(struct wf_op *op, const char *name, const struct wf_user_row *u, bool lesser)
{
    struct wf_db *db = &op->s->db;
    char part[16];

    if (!lesser) {
        wf_db_run(db, "UPDATE users SET written = ?, written_at = ? WHERE name = ?", "iis",
                  u->written, u->written_at, name);
        return;
    }
    wf_mark_set(db, WF_MARK_WRITTEN, name, part_of(u->role, false, part), u->written);
    wf_mark_set(db, WF_MARK_WRITTEN, name, part_of(u->role, true, part), u->written_at);
}

// lesser: the role of such a token, or 0.
static void charge(struct wf_op *op, const char *name, int lesser, size_t bytes)
{
    struct wf_user_row u;

    if (!wf_user_find(&op->s->db, name, &u) || (lesser ? lesser : u.role) == WF__ROLE__ADMIN)
        return;
    if (lesser)
        u = wf_allowance_of_lesser(&op->s->db, name, lesser);
    wf_unix_ms since = op->time - u.written_at;
    // At most twice the allowance is used up, and three days refill that.
    since = since < 0 ? 0 : since < 3 * day ? since : 3 * day;
    int64_t left = u.written - since * of_a_day(u.role) / day;
    u.written = (left > 0 ? left : 0) + (int64_t)bytes;
    u.written_at = op->time;
    store(op, name, &u, lesser);
    if (wf_allowance_back(&u) != 0)
        op->s->access++; // forces a new lookup of callers
}

static void spend(struct wf_op *op, size_t len, size_t random)
{
    const Wf__Actor *by = op->actor;
    size_t bytes = by->role == WF__ROLE__VIEWER ? len : (len + random % STEP) / STEP * STEP;
    bool lesser = op->who && op->who->lesser && by == &op->self;

    if (bytes > 0 && by->role != WF__ROLE__ADMIN && by->role != WF__ROLE__UNSPECIFIED &&
        by->kind != WF__ACTOR_KIND__NODE)
        charge(op, by->name, lesser ? op->who->role : 0, bytes);
}

void wf_allowance_spend(struct wf_op *op, size_t len)
{
    const uint8_t *hash = op->s->meta.head;

    op->spent += len;
    spend(op, len, (size_t)(hash[0] << 8 | hash[1]));
}

// Distinguishes a command from the others of its entry. From schema 3 on, this does not depend on
// the wording of refusals.
static uint32_t command_seed(const struct wf_op *op)
{
    uint32_t seed = (uint32_t)op->s->meta.last_seq;

    if (!wf_has_schema(op, WF_SCHEMA_3))
        return (uint32_t)op->s->results.len;
    for (const char *p = op->cmd->request_id; *p; p++)
        seed = seed * 131 + (uint8_t)*p;
    return seed;
}

// The head may have stayed as it was, so this uses the digest of the previous entry.
void wf_allowance_spend_rest(struct wf_op *op, size_t len)
{
    const Wf__Caller *c = op->cmd->caller;
    uint32_t h;

    memcpy(&h, op->s->meta.digest, sizeof h);
    if (!op->who && c && c->token != 0)
        charge(op, c->payer, (int)c->lesser, len);
    else if (len > op->spent)
        spend(op, len - op->spent, (h ^ command_seed(op)) * 2654435761u >> 8);
}

void wf_allowance_set_back(struct wf_op *op, int64_t by)
{
    wf_db_run(&op->s->db, "UPDATE users SET written_at = written_at - ? WHERE written_at > ?", "ii",
              by, op->time);
    wf_db_run(&op->s->db, "UPDATE marks SET n = n - ? WHERE kind = ? AND n > ?", "iii", by,
              (int64_t)WF_MARK_WRITTEN, op->time);
}
