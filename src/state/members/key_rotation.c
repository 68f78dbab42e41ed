// SPDX-License-Identifier: Apache-2.0
#include "state/members/key_rotation.h"

#include <glib.h>
#include <string.h>

#include "base/limits/keys.h"
#include "state/auth/grants.h"
#include "state/core/events/audit.h"
#include "state/core/key_marks.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/schema.h"
#include "state/members/old_keys.h"

static int64_t get(struct wf_db *db, const char *name, const char *of)
{
    return wf_mark(db, WF_MARK_KEY, name, of);
}

static void set(struct wf_op *op, const char *name, const char *of, int64_t value)
{
    wf_mark_set(&op->s->db, WF_MARK_KEY, name, of, value);
}

static void drop(struct wf_op *op, const char *name)
{
    wf_marks_drop(&op->s->db, WF_MARK_KEY, name);
}

// Returns the ID of the key with the highest value under that name, or "".
static const char *id_of(struct wf_db *db, struct wf_arena *a, const char *name)
{
    const char *id = wf_rows_text(
        db, a,
        wf_db_query(db, "SELECT part FROM marks WHERE kind = ? AND name = ? ORDER BY n DESC, part",
                    "is", (int64_t)WF_MARK_KEY, name));
    return id ? id : "";
}

static Wf__KeyRotationPhase phase_of(struct wf_db *db)
{
    if (get(db, "rotation", "") == 0)
        return WF__KEY_ROTATION_PHASE__UNSPECIFIED;
    if (get(db, "switched", "") == 0)
        return WF__KEY_ROTATION_PHASE__DISTRIBUTING;
    return get(db, "finished", "") == 0 ? WF__KEY_ROTATION_PHASE__REENCRYPTING
                                        : WF__KEY_ROTATION_PHASE__FINISHED;
}

static bool holds(struct wf_db *db, const char *node, const char *id)
{
    return wf_mark(db, WF_MARK_KEY_HELD, node, id) != 0;
}

// Spares receive no log, so they learn of the key when they are promoted.
static sqlite3_stmt *list_members(struct wf_db *db)
{
    return wf_db_query(db, "SELECT name, role FROM members WHERE role > ? ORDER BY name", "i",
                       (int64_t)WF__MEMBER_ROLE__SPARE);
}

static bool may_switch(struct wf_db *db, const char *next, wf_unix_ms now)
{
    unsigned voters = 0, voters_with_key = 0, awaited = 0;
    sqlite3_stmt *q = list_members(db);

    while (wf_db_next(db, q)) {
        bool votes = sqlite3_column_int(q, 1) == WF__MEMBER_ROLE__VOTER;
        bool has_key = holds(db, wf_db_text(q, 0), next);
        voters += votes;
        voters_with_key += votes && has_key;
        awaited += !has_key && !wf_liveness_is_down(db, wf_db_text(q, 0));
    }
    return voters_with_key > voters / 2 &&
           (awaited == 0 || now - get(db, "next", next) >= WF_KEY_WAIT_MS);
}

// --- commands ------------------------------------------------------------------------------------

void wf_key_rotation_start(struct wf_op *op, const Wf__RotateKeyRequest *r)
{
    int64_t number = get(&op->s->db, "rotation", "") + 1;

    (void)r;
    if (!wf_need_all_scopes(op, "the encryption key"))
        return;
    if (number > WF_ROTATIONS_MAX) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_TOO_MANY,
                  "the encryption key can be rotated at most %d times", WF_ROTATIONS_MAX);
        return;
    }
    set(op, "rotation", "", number);
    set(op, "started", "", op->time);
    drop(op, "next");
    drop(op, "switched");
    drop(op, "finished");
    wf_cluster_event(
        op, WF__CLUSTER_ACTION__KEY_ROTATION_STARTED, "", "",
        wf_arena_printf(op->arena, "%s started a rotation of the encryption key", op->display));
    WF_ANSWER(op, Wf__RotateKeyResponse, wf__rotate_key_response__init)->rotation =
        (uint64_t)number;
}

static bool need_id(struct wf_op *op, const char *field, const char *id)
{
    size_t digits = WF_HASH_HEX_SIZE - 1;

    return (strlen(id) == digits && strspn(id, "0123456789abcdef") == digits) ||
           wf_refuse_field(op, WF_WHY_MALFORMED, field, 0, "a key's ID has %zu hexadecimal digits",
                           digits);
}

static void offer(struct wf_op *op, const Wf__KeyOffer *o)
{
    struct wf_db *db = &op->s->db;

    if (!need_id(op, "offer.id", o->id) || phase_of(db) != WF__KEY_ROTATION_PHASE__DISTRIBUTING ||
        strcmp(o->replaces, id_of(db, op->arena, "next")) != 0 || get(db, "current", o->id) ||
        get(db, "retired", o->id))
        return;
    drop(op, "next");
    drop(op, "vote");
    set(op, "next", o->id, op->time);
}

// The first key is what most nodes have in pager.key_file, so a node with a wrong file cannot change the
// key of web push.
static void switch_to(struct wf_op *op, const char *next)
{
    struct wf_db *db = &op->s->db;
    const char *previous = id_of(db, op->arena, "current");

    if (!*previous) {
        previous = id_of(db, op->arena, "vote");
        set(op, "first", previous, 1);
    }
    set(op, "retired", previous, op->time);
    drop(op, "current");
    drop(op, "next");
    drop(op, "vote");
    drop(op, "same");
    set(op, "current", next, 1);
    set(op, "switched", "", op->time);
    wf_db_run(db, "DELETE FROM marks WHERE kind = ? AND part <> ?", "is", (int64_t)WF_MARK_KEY_HELD,
              next);
}

static void note_receipt(struct wf_op *op, const Wf__KeyReceipt *r)
{
    struct wf_db *db = &op->s->db;

    if (!need_id(op, "receipt.id", r->id) || !need_id(op, "receipt.first", r->first))
        return;
    bool is_next = get(db, "next", r->id) != 0;
    if (is_next && !holds(db, op->actor->name, r->id))
        set(op, "vote", r->first, get(db, "vote", r->first) + 1);
    if (is_next || get(db, "current", r->id))
        wf_mark_set(db, WF_MARK_KEY_HELD, op->actor->name, r->id, 1);
    if (is_next && may_switch(db, r->id, op->time))
        switch_to(op, r->id);
}

// For wf_same_secret().
static void note_same_secret(struct wf_op *op, const Wf__ReencryptedValue *v)
{
    uint8_t before[WF_HASH_SIZE], after[WF_HASH_SIZE];

    wf_hash_pair(v->before.data, v->before.len, "", 0, before);
    wf_hash_pair(v->after.data, v->after.len, "", 0, after);
    set(op, "same", wf_hash_couple(op->arena, before, after), 1);
}

static void reencrypt(struct wf_op *op, const Wf__Reencryption *r)
{
    const char *current = id_of(&op->s->db, op->arena, "current");

    if (!wf_need_range(op, "reencryption.values", r->n_values, 0, WF_REENCRYPT_BATCH) || !*current)
        return;
    for (size_t i = 0; i < r->n_values; i++) {
        const Wf__ReencryptedValue *v = r->values[i];
        bool fits = v->after.len == 0 ||
                    wf_sealed_with((struct wf_bytes){v->after.data, v->after.len}, current);
        if (fits && wf_sealed_value_replace(op, v) && strcmp(v->place, "provider") == 0)
            note_same_secret(op, v);
    }
    if (!r->last || phase_of(&op->s->db) != WF__KEY_ROTATION_PHASE__REENCRYPTING)
        return;
    const char *fingerprint = wf_arena_cut(op->arena, current, WF_KEY_FINGERPRINT);
    set(op, "finished", "", op->time);
    wf_old_keys_replaced(op, WF_OLD_ENCRYPTION_KEY, get(&op->s->db, "rotation", ""));
    wf_cluster_event(op, WF__CLUSTER_ACTION__KEY_ROTATED, "", fingerprint,
                     wf_arena_printf(op->arena,
                                     "The encryption key was rotated; its fingerprint is %s",
                                     fingerprint));
}

static void encrypt_headers(struct wf_op *op, const Wf__Reencryption *r)
{
    if (wf_need_range(op, "probe_headers.values", r->n_values, 0, WF_REENCRYPT_BATCH))
        for (size_t i = 0; i < r->n_values; i++)
            wf_plain_header_replace(op, r->values[i]);
}

void wf_key_rotation_step(struct wf_op *op, const Wf__KeyRotationCommand *c)
{
    if (c->rotation != (uint64_t)get(&op->s->db, "rotation", ""))
        return;
    if (c->step_case == WF__KEY_ROTATION_COMMAND__STEP_OFFER)
        offer(op, c->offer);
    else if (c->step_case == WF__KEY_ROTATION_COMMAND__STEP_RECEIPT)
        note_receipt(op, c->receipt);
    else if (c->step_case == WF__KEY_ROTATION_COMMAND__STEP_REENCRYPTION)
        reencrypt(op, c->reencryption);
    else if (c->step_case == WF__KEY_ROTATION_COMMAND__STEP_PROBE_HEADERS &&
             wf_has_schema(op, WF_SCHEMA_10))
        encrypt_headers(op, c->probe_headers);
}

// --- reads ---------------------------------------------------------------------------------------

static void list_keys(struct wf_db *db, struct wf_arena *a, struct wf_key_rotation *out)
{
    size_t room = out->number + 1; // a rotation lists one key at a time
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT part, iif(name = 'retired', n, 0) FROM marks"
                                  " WHERE kind = ? AND name IN ('current', 'next', 'retired')"
                                  " ORDER BY name <> 'retired', name, n",
                                  "i", (int64_t)WF_MARK_KEY);

    out->keys = wf_arena_calloc(a, room, sizeof *out->keys);
    while (out->n_keys < room && wf_db_next(db, q)) {
        struct wf_listed_key *key = &out->keys[out->n_keys++];
        key->id = wf_arena_text(a, wf_db_text(q, 0));
        key->retired_at = sqlite3_column_int64(q, 1);
        out->switched_at = MAX(out->switched_at, key->retired_at);
    }
    wf_db_done(q);
}

int wf_state_key_rotation(struct wf_state_reader *r, const char *node, wf_unix_ms now,
                          struct wf_key_rotation *out, struct wf_err *err)
{
    struct wf_db *db = r->db;
    bool begun = wf_reader_begin(r);

    wf_arena_reset(&r->arena);
    *out = (struct wf_key_rotation){
        .number = (uint64_t)get(db, "rotation", ""), .first = "", .current = "", .next = ""};
    if (out->number > 0) {
        out->phase = phase_of(db);
        out->first = id_of(db, &r->arena, "first");
        out->current = id_of(db, &r->arena, "current");
        out->next = id_of(db, &r->arena, "next");
        out->confirmed_current = holds(db, node, out->current);
        out->confirmed_next = holds(db, node, out->next);
        out->may_switch = *out->next && may_switch(db, out->next, now);
        list_keys(db, &r->arena, out);
    }
    return wf_reader_end(r, begun, WF_OK, err);
}

int wf_state_sealed_values(struct wf_state_reader *r, wf_sealed_value_fn *each, void *ctx,
                           struct wf_err *err)
{
    struct wf_arena scratch;
    bool begun = wf_reader_begin(r);

    wf_arena_init_sure(&scratch);
    wf_sealed_values_each(r->db, &scratch, each, ctx);
    wf_arena_free(&scratch);
    return wf_reader_end(r, begun, WF_OK, err);
}

struct listing {
    struct wf_arena *arena;
    Wf__GetKeyRotationResponse *answer;
    const char *current;
    GPtrArray *secrets;
};

// A probe's credentials consist of several values, and are listed once.
static bool list_secret(void *ctx, const struct wf_sealed_value *v)
{
    struct listing *l = ctx;
    bool left = *l->current && !wf_sealed_with(v->sealed, l->current);
    Wf__StoredSecret *s = l->secrets->len > 0 ? l->secrets->pdata[l->secrets->len - 1] : NULL;

    l->answer->values_left += left;
    if (!*v->command)
        return true;
    if (!s || strcmp(s->command, v->command) != 0) {
        s = WF_NEW(l->arena, Wf__StoredSecret, wf__stored_secret__init);
        s->kind = v->place;
        s->name = wf_arena_text(l->arena, v->name);
        s->command = wf_arena_text(l->arena, v->command);
        g_ptr_array_add(l->secrets, s);
    }
    s->unreadable |= left && l->answer->phase == WF__KEY_ROTATION_PHASE__FINISHED;
    return true;
}

static void list_secrets(struct wf_state_reader *r, Wf__GetKeyRotationResponse *answer,
                         const char *current)
{
    g_autoptr(GPtrArray) secrets = g_ptr_array_new();
    struct listing l = {&r->arena, answer, current, secrets};
    struct wf_arena scratch;

    wf_arena_init_sure(&scratch);
    wf_sealed_values_each(r->db, &scratch, list_secret, &l);
    wf_arena_free(&scratch);
    answer->secrets = wf_reader_rows(r, secrets->len + 1);
    for (; answer->n_secrets < secrets->len; answer->n_secrets++)
        answer->secrets[answer->n_secrets] = secrets->pdata[answer->n_secrets];
}

static Google__Protobuf__Timestamp *time_of(struct wf_state_reader *r, const char *name)
{
    wf_unix_ms at = get(r->db, name, "");

    return at != 0 ? wf_arena_time(&r->arena, at) : NULL;
}

int wf_query_key_rotation(struct wf_state_reader *r, const Wf__GetKeyRotationRequest *q,
                          ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetKeyRotationResponse *answer =
        WF_NEW(&r->arena, Wf__GetKeyRotationResponse, wf__get_key_rotation_response__init);
    const char *current = id_of(r->db, &r->arena, "current");

    (void)q, (void)err;
    answer->rotation = (uint64_t)get(r->db, "rotation", "");
    answer->phase = phase_of(r->db);
    answer->fingerprint = wf_arena_cut(&r->arena, current, WF_KEY_FINGERPRINT);
    answer->started_at = time_of(r, "started");
    answer->finished_at = time_of(r, "finished");
    const char *newest = answer->phase == WF__KEY_ROTATION_PHASE__DISTRIBUTING
                             ? id_of(r->db, &r->arena, "next")
                             : current;
    answer->members_without_key = wf_reader_rows(r, WF_MEMBERS_MAX);
    sqlite3_stmt *member = list_members(r->db);
    while (answer->rotation > 0 && answer->n_members_without_key < WF_MEMBERS_MAX &&
           wf_db_next(r->db, member))
        if (!holds(r->db, wf_db_text(member, 0), newest))
            answer->members_without_key[answer->n_members_without_key++] =
                wf_arena_text(&r->arena, wf_db_text(member, 0));
    wf_db_done(member);
    if (wf_schema_version(r->db) >= WF_SCHEMA_3) // which adds some of the tables
        list_secrets(r, answer, current);
    *out = &answer->base;
    return WF_OK;
}
