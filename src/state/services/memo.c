// SPDX-License-Identifier: Apache-2.0
#include "state/services/memo.h"

#include <string.h>

#include "base/assert.h"
#include "state/core/due.h"
#include "state/core/resources/things.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/low_urgency.h"
#include "state/policies/policy.h"

// A thousand services with their policies and people fit. More are read again and again.
enum { BYTES_MAX = 4 * 1024 * 1024 };

typedef const void *read_fn(struct wf_db *db, struct wf_arena *a, const char *name);

struct wf_memo_entry {
    struct wf_memo_entry *next; // in its slot
    read_fn *read;
    const char *name;
    const void *value;
};

void wf_memo_init(struct wf_memo *m)
{
    *m = (struct wf_memo){0};
    wf_arena_init(&m->arena, SIZE_MAX);
}

void wf_memo_watch(struct wf_db *db)
{
    static const char *const tables[] = {"things", "users", "contacts", NULL};

    wf_db_watch(db, tables);
}

void wf_memo_free(struct wf_memo *m)
{
    wf_arena_free(&m->arena);
}

// The command at hand may still use the entries, so their memory stays.
static void forget(struct wf_memo *m, const struct wf_db *db)
{
    memset(m->slots, 0, sizeof m->slots);
    m->edits = db->edits;
    m->wasted = true;
}

void wf_memo_tidy(struct wf_memo *m, const struct wf_db *db)
{
    if (!m->wasted && m->edits == db->edits && m->arena.total < BYTES_MAX)
        return;
    forget(m, db);
    wf_arena_reset(&m->arena);
    m->wasted = false;
}

static const void *recall(struct wf_op *op, read_fn *read, const char *name)
{
    struct wf_memo *m = &op->s->memo;
    struct wf_db *db = &op->s->db;
    uint32_t hash = 2166136261u;

    if (m->edits != db->edits)
        forget(m, db);
    for (const char *p = name; *p != '\0'; p++)
        hash = (hash ^ (uint8_t)*p) * 16777619u;
    struct wf_memo_entry **slot = &m->slots[hash % WF_MEMO_SLOTS], *e;
    for (e = *slot; e; e = e->next)
        if (e->read == read && strcmp(e->name, name) == 0)
            return e->value;
    if (m->arena.total >= BYTES_MAX)
        return read(db, op->arena, name);
    uint64_t strays = db->strays;
    e = wf_arena_alloc(&m->arena, sizeof *e);
    *e = (struct wf_memo_entry){*slot, read, wf_arena_text(&m->arena, name), NULL};
    e->value = read(db, &m->arena, name);
    WF_ASSERT(db->strays == strays); // else it has read a table that wf_memo_watch() must name
    *slot = e;
    return e->value;
}

// --- what is kept -------------------------------------------------------------------------------

static const void *read_service(struct wf_db *db, struct wf_arena *a, const char *name)
{
    return wf_thing_find(db, a, &wf_kind_service, name);
}

const Wf__Service *wf_memo_service(struct wf_op *op, const char *name)
{
    return recall(op, read_service, name);
}

static const void *read_policy(struct wf_db *db, struct wf_arena *a, const char *name)
{
    struct wf_memo_policy *p = wf_arena_alloc(a, sizeof *p);

    p->m = wf_policy_of(db, a, &(Wf__Service){.policy = name});
    p->print = wf_policy_print(a, p->m);
    return p;
}

const struct wf_memo_policy *wf_memo_policy(struct wf_op *op, const Wf__Service *service)
{
    return recall(op, read_policy, service ? service->policy : "");
}

static const void *read_contacts(struct wf_db *db, struct wf_arena *a, const char *user)
{
    struct wf_memo_contacts *c = wf_arena_alloc(a, sizeof *c);

    c->n = wf_contacts_with_fallback(db, a, user, (Wf__Contact **)c->all);
    return c;
}

const struct wf_memo_contacts *wf_memo_contacts(struct wf_op *op, const char *user)
{
    return recall(op, read_contacts, user);
}

static const void *read_contact(struct wf_db *db, struct wf_arena *a, const char *number)
{
    const Wf__Contact *c = wf_contact_read(db, a, wf_due_number(number));

    return wf_contact_usable(db, c) ? c : NULL;
}

const void *wf_memo_value(struct wf_op *op, read_fn *read)
{
    return recall(op, read, "");
}

const Wf__Contact *wf_memo_contact(struct wf_op *op, const char *number)
{
    return recall(op, read_contact, number);
}
