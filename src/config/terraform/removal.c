// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/removal.h"

#include <stdio.h>
#include <string.h>

#include "config/terraform/drivers.h"
#include "config/terraform/dry_run.h"
#include "config/terraform/in_use.h"
#include "config/terraform/lifecycle.h"

// How long an apply waits, once, for the other half of a renamed block.
enum { RENAME_WAIT_US = 1000000 };

static struct {
    GMutex lock; // also held during each write of a value that has an identity
    GCond changed;
    json_t *created, *deleted; // sets of identities
    json_t *postponed;         // {type, state} by identity
    json_t *keys;              // the deleted keys, in the same form
} ledger;

static void lock(void)
{
    g_mutex_lock(&ledger.lock);
    if (ledger.created)
        return;
    ledger.created = json_object();
    ledger.deleted = json_object();
    ledger.postponed = json_object();
    ledger.keys = json_object();
}

static void unlock(void)
{
    g_cond_broadcast(&ledger.changed);
    g_mutex_unlock(&ledger.lock);
}

static void wait_for(const json_t *set, const char *identity, int64_t *deadline)
{
    if (*deadline == 0)
        *deadline = g_get_monotonic_time() + RENAME_WAIT_US;
    while (!wf_tf_flag(set, identity) &&
           g_cond_wait_until(&ledger.changed, &ledger.lock, *deadline))
        continue;
}

static bool is_key(const struct wf_tf_type *t)
{
    return t->driver == &wf_tf_key_driver;
}

// Equal for two blocks that address the same value. An imported key has only its ID.
static const char *identity_of(struct wf_tf_op *op, json_t *value)
{
    const json_t *canonical = wf_tf_canonical(op, value);
    g_autoptr(GString) text = g_string_new(op->type->name);
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next)
        if (a->flags & WF_TF_REPLACES)
            g_string_append_printf(text, "\n%d%s", wf_tf_flag(canonical, a->name),
                                   wf_tf_text(canonical, a->name));
    if (is_key(op->type) && !*wf_tf_text(value, "secret"))
        g_string_append(text, wf_tf_text(value, "id"));
    if (op->type->setter) // header names ignore case
        g_string_ascii_down(text);
    return wf_arena_text(&op->arena, text->str);
}

// The cluster accepts a key's secret only once.
static void wait_for_old_key(const char *identity)
{
    static int64_t deadline;
    lock();
    wait_for(ledger.deleted, identity, &deadline);
    unlock();
}

json_t *wf_tf_create(struct wf_tf_op *op, json_t *planned)
{
    if (!op->recorded && is_key(op->type) && *wf_tf_text(planned, "secret"))
        wait_for_old_key(identity_of(op, planned));
    if (op->recorded || !op->type->driver->overwrites)
        return op->type->driver->create(op, planned);
    const char *identity = identity_of(op, planned);
    lock();
    json_t *stored = op->type->driver->create(op, planned);
    json_object_set_new(ledger.created, identity, json_true());
    json_object_del(ledger.postponed, identity);
    unlock();
    return stored;
}

static bool is_owner_in_use(struct wf_tf_op *op, const json_t *state)
{
    const struct wf_tf_type *owner = op->type->owner;
    const char *name = wf_tf_text(state, op->type->owner_attribute);
    if (owner->driver == &wf_tf_user_driver)
        return wf_tf_duty_of(op, name) != NULL;
    const json_t *used = wf_tf_try(
        op, "ConfigService/ListDependents",
        json_pack("{sssssi}", "kind", owner->section->word, "name", name, "page_size", 1));
    return json_object_get(used, "dependents") != NULL;
}

// False if the resource's own deletion would fail: Terraform must get that error.
static bool should_postpone(struct wf_tf_op *op, const json_t *state)
{
    json_t *calls = wf_tf_keep(op, json_array());
    struct wf_tf_refusal refusal;
    if (!is_owner_in_use(op, state) || wf_tf_record(op, op->type, state, NULL, calls) ||
        json_array_size(calls) == 0)
        return false;
    const json_t *all = wf_tf_dry_run(op, calls, false); // refusals come first
    return all && !wf_tf_refusal_of(json_array_get(all, 0), &refusal);
}

static json_t *entry_of(const struct wf_tf_op *op, const json_t *state)
{
    return json_pack("{ssso}", "type", op->type->name, "state", json_deep_copy(state));
}

static void postpone(struct wf_tf_op *op, const char *identity, const json_t *state)
{
    json_object_set_new(ledger.postponed, identity, entry_of(op, state));
    wf_tf_warn(
        op, "A deletion takes effect when the apply ends",
        wf_arena_printf(&op->arena,
                        "%s \"%s\" belongs to %s %s, which may still be in use. It stays in the "
                        "cluster if the apply fails or is interrupted, or if the cluster is "
                        "unreachable when the apply ends.",
                        op->type->name, wf_tf_text(state, "id"), op->type->owner->section->word,
                        wf_tf_text(state, op->type->owner_attribute)));
}

static const struct wf_tf_type *type_of(const struct wf_tf_provider *p, const json_t *entry)
{
    return wf_tf_find_type(p->catalog->resources, wf_tf_text(entry, "type"));
}

static void restore_key(struct wf_tf_op *op, const json_t *entry)
{
    json_t *state = json_object_get(entry, "state");
    struct wf_tf_op own;
    wf_tf_op_begin(&own, op->provider);
    own.type = type_of(op->provider, entry);
    bool restored = *wf_tf_text(state, "secret") && own.type->driver->create(&own, state);
    wf_tf_warn(op,
               wf_arena_printf(&op->arena, "%s \"%s\" %s", own.type->name, wf_tf_text(state, "id"),
                               restored ? "keeps working" : "no longer works for this service"),
               restored ? "It was restored under a new ID, because its service stays. Terraform no "
                          "longer manages it: see `watchfire key list`."
                        : "It was deleted before its service, and cannot be restored.");
    wf_tf_op_end(&own);
}

static bool belongs_to(const struct wf_tf_op *op, const json_t *entry, const json_t *owner)
{
    const struct wf_tf_type *t = type_of(op->provider, entry);
    return t->owner == op->type &&
           strcmp(wf_tf_text(json_object_get(entry, "state"), t->owner_attribute),
                  wf_tf_text(owner, "name")) == 0;
}

// What belongs to a resource goes with it, or stays with it.
static void remove_owner(struct wf_tf_op *op, json_t *owner)
{
    const char *identity;
    json_t *entry;
    void *next;
    if (!wf_tf_has_postponed(op, owner))
        wf_tf_check_credentials(op, owner);
    op->type->driver->remove(op, owner);
    lock();
    json_object_foreach_safe(op->failed ? ledger.keys : ledger.postponed, next, identity, entry)
    {
        if (!belongs_to(op, entry, owner))
            continue;
        if (op->failed)
            restore_key(op, entry);
        else
            json_object_del(ledger.postponed, identity);
    }
    unlock();
}

void wf_tf_remove(struct wf_tf_op *op, json_t *state)
{
    static int64_t deadline;
    if (op->recorded) {
        op->type->driver->remove(op, state);
        return;
    }
    wf_tf_check_in_use(op, state); // after an error, the operation makes no more calls
    if (!op->type->owner && !op->type->driver->overwrites) {
        remove_owner(op, state);
        return;
    }
    const char *identity = identity_of(op, state);
    bool later = op->type->owner && !is_key(op->type) && should_postpone(op, state);
    lock();
    if (op->type->driver->overwrites && !later)
        wait_for(ledger.created, identity, &deadline);
    if (!wf_tf_flag(ledger.created, identity)) {
        if (later)
            postpone(op, identity, state);
        else
            op->type->driver->remove(op, state);
    }
    if (is_key(op->type) && !op->failed)
        json_object_set_new(ledger.keys, identity, entry_of(op, state));
    json_object_set_new(ledger.deleted, identity, json_true());
    unlock();
}

bool wf_tf_has_postponed(const struct wf_tf_op *op, const json_t *owner)
{
    const char *identity;
    json_t *entry;
    bool found = false;
    lock();
    json_object_foreach(ledger.postponed, identity, entry) found |= belongs_to(op, entry, owner);
    unlock();
    return found;
}

// After a failure, Terraform may skip the owner, which then needs its secrets and contact methods.
void wf_tf_cancel_removals(struct wf_tf_op *op)
{
    const char *identity;
    json_t *entry;
    op->provider->failed = true;
    lock();
    json_object_foreach(ledger.postponed, identity, entry)
    {
        const struct wf_tf_type *t = type_of(op->provider, entry);
        const json_t *state = json_object_get(entry, "state");
        wf_tf_warn(op,
                   wf_arena_printf(&op->arena, "%s \"%s\" was not deleted, and keeps working",
                                   t->name, wf_tf_text(state, "id")),
                   wf_arena_printf(
                       &op->arena,
                       "The apply has failed, and %s %s may still need it. Terraform no longer "
                       "manages it: delete it with the CLI or the console, or delete its owner.",
                       t->owner->section->word, wf_tf_text(state, t->owner_attribute)));
    }
    json_object_clear(ledger.postponed);
    unlock();
}

void wf_tf_finish_removals(struct wf_tf_provider *provider)
{
    const char *identity;
    json_t *entry;
    lock();
    json_object_foreach(ledger.postponed, identity, entry)
    {
        json_t *state = json_object_get(entry, "state");
        struct wf_tf_op op;
        wf_tf_op_begin(&op, provider);
        op.type = type_of(provider, entry);
        if (!provider->failed)
            op.type->driver->remove(&op, state);
        if (op.failed)
            fprintf(stderr, "[ERROR] cannot delete %s \"%s\": %s\n", op.type->name,
                    wf_tf_text(state, "id"), op.last_error);
        wf_tf_op_end(&op);
    }
    json_object_clear(ledger.postponed);
    unlock();
}
