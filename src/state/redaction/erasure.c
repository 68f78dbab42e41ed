// SPDX-License-Identifier: Apache-2.0
// Erases a former user's personal data.
#include <string.h>

#include "state/auth/access.h"
#include "state/auth/identifiers.h"
#include "state/core/actors.h"
#include "state/core/events.h"
#include "state/core/refuse.h"
#include "state/redaction/batch.h"
#include "state/redaction/redaction.h"

// Returns the provider's message in an event about a page to the user, from its " (" on; or NULL.
static const char *provider_message(const Wf__Event *e, const char *user)
{
    const Wf__PagerRecord *r = e->what_case == WF__EVENT__WHAT_PAGER ? e->pager : NULL;

    if (!r || r->action != WF__PAGER_ACTION__FAILED || r->n_users != 1 ||
        strcmp(r->users[0], user) != 0)
        return NULL;
    const char *colon = strstr(e->text, ": ");
    return colon ? strstr(colon, " (") : NULL;
}

static Wf__User *profile_in(const Wf__Event *e, const char *user)
{
    return e->what_case == WF__EVENT__WHAT_CONFIG &&
                   e->config->thing_case == WF__CONFIG_CHANGED__THING_USER &&
                   strcmp(e->config->user->name, user) == 0
               ? e->config->user
               : NULL;
}

// Returns the display name with which the actor's sentence begins, or "".
static const char *subject_of(struct wf_arena *a, const Wf__Event *e)
{
    static const char *const verbs[] = {
        " acknowledged ALT-", " resolved ALT-", " declared INC-",           " added the contact ",
        " logged in with ",   " added task ",   " changed the profile of ", " made token tok-"};

    for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++) {
        const char *verb = strstr(e->text, verbs[i]);
        if (verb && (size_t)(verb - e->text) <= strcspn(e->text, ":(\"")) // not in a quotation
            return wf_arena_copy(a, e->text, (size_t)(verb - e->text));
    }
    return "";
}

// Release 8e970c2b kept nothing about a removed user, so its sentences are the only source.
static void learn(struct wf_op *op, const char *user, const Wf__Event *e)
{
    const Wf__User *profile = profile_in(e, user);
    const char *message = provider_message(e, user), *arrow = strstr(e->announcement, " -> ");

    if (profile)
        wf_identifiers_keep_name(op, user, profile->display_name);
    if (e->actor && e->actor->kind == WF__ACTOR_KIND__USER && e->actor->role != WF__ROLE__INGEST &&
        strcmp(e->actor->name, user) == 0)
        wf_identifiers_keep_name(op, user, subject_of(op->arena, e));
    if (arrow && e->what_case == WF__EVENT__WHAT_ROLE && e->role->role &&
        strcmp(e->role->role->holder, user) == 0 && !strchr(arrow, '('))
        wf_identifiers_keep_name(op, user, arrow + strlen(" -> "));
    for (char *rest = message ? wf_arena_text(op->arena, message) : NULL, *word;
         (word = strsep(&rest, " ()<>\"',;:"));)
        if (*word == '+' || strchr(word, '@'))
            wf_identifiers_keep_address(op, user, word);
}

void wf_erasure_learn(struct wf_sweep_batch *b, uint64_t seq)
{
    struct wf_op *op = b->op;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const Wf__Event *e = wf_event_read_with(&b->archive, op->arena, seq);

    b->redactor.steps += WF_SWEEP_READ + (e ? wf__event__get_packed_size(e) : 0);
    if (e && seq < b->job->id)
        learn(op, b->sweep->user, e);
    wf_arena_back(op->arena, mark);
}

static bool overwrite(const char **field, const char *text)
{
    bool changes = **field && strcmp(*field, text) != 0;

    if (changes)
        *field = text;
    return changes;
}

static bool clear_event(struct wf_arena *a, Wf__Event *e, const char *user)
{
    Wf__User *profile = profile_in(e, user);
    const char *message = provider_message(e, user);
    bool changed = false;

    if (profile) {
        changed |= overwrite(&profile->display_name, "");
        changed |= overwrite(&profile->time_zone, "");
    }
    if (message)
        changed |= overwrite(&e->text, wf_arena_printf(a, "%.*s (" WF_REDACTED ")",
                                                       (int)(message - e->text), e->text));
    return changed;
}

bool wf_erasure_clear(struct wf_sweep_batch *b, ProtobufCMessage *m)
{
    if (m->descriptor == &wf__event__descriptor)
        return clear_event(b->op->arena, (Wf__Event *)m, b->sweep->user);
    Wf__Page *page = m->descriptor == &wf__page__descriptor ? (Wf__Page *)m : NULL;
    if (!page || strcmp(page->user, b->sweep->user) != 0)
        return false;
    bool changed = overwrite(&page->login_email, WF_REDACTED);
    for (size_t i = 0; i < page->n_attempts; i++)
        changed |= overwrite(&page->attempts[i]->detail, WF_REDACTED);
    return changed;
}

// True if text[0..len) is a user name, or begins a current user's display name that text spells out.
// In the erased user's own record, an identical display name does not count.
static bool begins_name(struct wf_sweep_batch *b, const char *text, size_t len, bool own_record)
{
    const char *match = wf_arena_copy(b->op->arena, text, len);

    b->redactor.steps += WF_SWEEP_READ;
    return strcmp(match, b->sweep->user) == 0 ||
           wf_db_int(&b->op->s->db, 0,
                     "SELECT 1 FROM users WHERE display_name COLLATE NOCASE"
                     " BETWEEN ?1 AND ?1 || char(1114111) AND (display_name <> ?1 OR NOT ?3)"
                     " AND display_name = substr(?2, 1, length(display_name))"
                     " UNION ALL SELECT 1 FROM users WHERE name = ?1",
                     "ssi", match, text, (int64_t)own_record);
}

// Erasing "Ada" must leave "Ada Lovelace" and "Augusta Ada" alone while they are users.
bool wf_erasure_spares(void *batch, const char *text, size_t at, size_t len)
{
    enum { WORDS_BEFORE = 3, BYTES_BEFORE = 64 };
    struct wf_sweep_batch *b = batch;

    for (size_t back = 1, words = 0; back <= at && back <= BYTES_BEFORE && words < WORDS_BEFORE;
         back++) {
        const char *start = text + at - back;
        if (start > text && !strchr(" \n(\"@", start[-1]))
            continue;
        if (begins_name(b, start, back + len, false))
            return true;
        words++;
    }
    return begins_name(b, text + at, len, b->redactor.name == b->sweep->user);
}

static bool need_former_user(struct wf_op *op, const char *name)
{
    struct wf_user_row row;

    if (!wf_need_user_name(op, "name", name))
        return false;
    if (wf_user_find(&op->s->db, name, &row))
        return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_USER_ACTIVE, "name", 0,
                            "%s is still a user: remove the user first", name);
    return wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM removed_users WHERE name = ?1 UNION ALL SELECT 1 FROM audit"
                     " WHERE target = ?1 AND method = '/watchfire.v1.AccessService/RevokeRole'"
                     " AND code = 0",
                     "s", name) ||
           wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "name", 0,
                        "no user \"%s\" was removed: give the user name, not the display name",
                        name);
}

void wf_user_erase(struct wf_op *op, const Wf__EraseUserCommand *c)
{
    if (!need_former_user(op, c->name) ||
        !wf_need_range(op, "also", c->n_fingerprints, 0, WF_REDACT_TEXTS) ||
        !wf_need_no_redaction(op))
        return;
    Wf__RedactionJob *job = WF_NEW(op->arena, Wf__RedactionJob, wf__redaction_job__init);
    Wf__Sweep *sweep = WF_NEW(op->arena, Wf__Sweep, wf__sweep__init);
    job->target = wf_arena_printf(op->arena, "user %s", c->name);
    job->everywhere = true;
    sweep->user = c->name;
    sweep->addresses = c->fingerprints;
    sweep->n_addresses = c->n_fingerprints;
    wf_identifiers_keep_profile(op, c->name);
    wf_redaction_start(op, job, sweep);
    WF_ANSWER(op, Wf__EraseUserResponse, wf__erase_user_response__init)->job = job;
}
