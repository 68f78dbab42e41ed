// SPDX-License-Identifier: Apache-2.0
// Erases a former user's personal data.
#include <string.h>

#include "state/auth/access.h"
#include "state/auth/identifiers.h"
#include "state/auth/former_users.h"
#include "state/auth/scim_links.h"
#include "state/core/actors.h"
#include "state/core/db/marks.h"
#include "state/core/events/events.h"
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

static bool is_actor(const Wf__Event *e, const char *user)
{
    return e->actor && e->actor->kind == WF__ACTOR_KIND__USER &&
           e->actor->role != WF__ROLE__INGEST && strcmp(e->actor->name, user) == 0;
}

// A job before schema 4 collects what it learns in the table.
static struct wf_identifiers collector(const struct wf_sweep_batch *b)
{
    return (struct wf_identifiers){b->db, b->arena, b->schema, b->sweep->user,
                                   b->op && b->schema < WF_SCHEMA_4 ? NULL : b->sweep};
}

// Each name that an event shows makes the one before it a former name.
static void learn_name(const struct wf_identifiers *to, const char *name)
{
    if (to->schema >= WF_SCHEMA_4)
        to->sweep->n_names = 0;
    wf_identifiers_add_name(to, name, WF_REACH_DISTINCTIVE);
}

// Release 8e970c2b kept nothing about a removed user, so its sentences are the only source.
static void learn(const struct wf_identifiers *to, const Wf__Event *e)
{
    const Wf__User *profile = profile_in(e, to->user);
    const char *message = provider_message(e, to->user), *arrow = strstr(e->announcement, " -> ");
    const char *subject = is_actor(e, to->user) ? subject_of(to->arena, e) : "";

    if (profile)
        learn_name(to, profile->display_name);
    if (*subject)
        learn_name(to, subject);
    if (profile && *subject) // the sentence has the name from before the change
        learn_name(to, profile->display_name);
    if (arrow && e->what_case == WF__EVENT__WHAT_ROLE && e->role->role &&
        strcmp(e->role->role->holder, to->user) == 0 && !strchr(arrow, '('))
        learn_name(to, arrow + strlen(" -> "));
    // Only pages about alerts are sure to have gone to a verified address.
    for (char *rest = message ? wf_arena_text(to->arena, message) : NULL, *word;
         (word = strsep(&rest, " ()<>\"',;:"));)
        if (*word == '+' || strchr(word, '@'))
            wf_identifiers_add_address(to, word,
                                       *e->pager->alert_id ? WF_REACH_DISTINCTIVE : WF_REACH_OWN);
}

void wf_erasure_begin_learning(struct wf_sweep_batch *b)
{
    wf_identifiers_reserve(&(struct wf_identifiers){.arena = b->arena, .sweep = b->sweep});
}

void wf_erasure_learn(struct wf_sweep_batch *b, uint64_t seq)
{
    struct wf_identifiers to = collector(b);
    struct wf_arena_mark mark = wf_arena_here(b->arena);
    const Wf__Event *e = wf_event_read_with(&b->archive, b->arena, seq);

    b->redactor.steps += WF_SWEEP_READ + (e ? wf__event__get_packed_size(e) : 0);
    if (e && seq < b->job->id)
        learn(&to, e);
    wf_arena_back(b->arena, mark);
}

void wf_erasure_end_learning(struct wf_sweep_batch *b)
{
    struct wf_identifiers to = collector(b);

    to.sweep = b->sweep;
    wf_identifiers_add_stored(&to);
    if (b->op) {
        wf_identifiers_forget(b->op, to.user);
        wf_scim_erase_user(b->op, to.user);
    }
}

// Watchfire writes these about the user, with the display name of that time.
static bool is_about_user(const struct wf_sweep_batch *b, const Wf__Event *e,
                          const struct wf_text_field *f)
{
    return b->redactor.name == b->sweep->user && e->what_case != WF__EVENT__WHAT_PAGER &&
           wf_text_field_in(f, " Event.text announcement ");
}

// A call for responders has the caller's display name as its source.
static bool is_users_call(const Wf__Sweep *w, const Wf__Alert *m)
{
    return !*m->service && m->signal &&
           wf_fingerprint_in(w->own_names, w->n_own_names,
                             wf_name_fingerprint(m->signal->source, strlen(m->signal->source)));
}

// An alert does not become the user's own by paging them, nor an incident by having them as its commander.
enum wf_record_kind wf_erasure_record_of(const struct wf_sweep_batch *b, const ProtobufCMessage *m,
                                         const struct wf_text_field *f)
{
    const char *user = b->sweep->user;
    bool own = false, note = wf_text_field_in(f, " PagedPerson.why ");

    if (m->descriptor == &wf__event__descriptor) {
        const Wf__Event *e = (const Wf__Event *)m;
        own = is_actor(e, user) || is_about_user(b, e, f);
        note =
            e->what_case == WF__EVENT__WHAT_NOTE ||
            (e->what_case == WF__EVENT__WHAT_PAGER && e->pager->action == WF__PAGER_ACTION__NOTED);
    } else if (m->descriptor == &wf__alert_note__descriptor) {
        own = strcmp(((const Wf__AlertNote *)m)->author, user) == 0;
        note = true;
    } else if (m->descriptor == &wf__page__descriptor) {
        own = strcmp(((const Wf__Page *)m)->user, user) == 0;
    } else if (m->descriptor == &wf__alert__descriptor) {
        own = wf_text_field_in(f, " Signal.source PagedPerson.why ") &&
              is_users_call(b->sweep, (const Wf__Alert *)m);
    } else if (f->message->descriptor == &wf__timeline_line__descriptor) {
        own = strcmp(((const Wf__TimelineLine *)f->message)->actor, user) == 0;
    }
    return own ? WF_RECORD_OWN : note ? WF_RECORD_NOTE : WF_RECORD_OTHER;
}

static bool overwrite(struct wf_sweep_batch *b, const char *name, const char **field,
                      const char *text)
{
    if (!**field || strcmp(*field, text) == 0)
        return false;
    wf_preview_match(b, name, *field, text);
    *field = text;
    return true;
}

static bool clear_event(struct wf_sweep_batch *b, Wf__Event *e)
{
    Wf__User *profile = profile_in(e, b->sweep->user);
    const char *message = provider_message(e, b->sweep->user);
    bool changed = false;

    if (profile) {
        changed |= overwrite(b, "display_name", &profile->display_name, "");
        changed |= overwrite(b, "time_zone", &profile->time_zone, "");
    }
    if (message)
        changed |= overwrite(
            b, "text", &e->text,
            wf_arena_printf(b->arena, "%.*s (" WF_REDACTED ")", (int)(message - e->text), e->text));
    return changed;
}

bool wf_erasure_clear(struct wf_sweep_batch *b, ProtobufCMessage *m)
{
    if (m->descriptor == &wf__event__descriptor)
        return clear_event(b, (Wf__Event *)m);
    Wf__Page *page = m->descriptor == &wf__page__descriptor ? (Wf__Page *)m : NULL;
    if (!page || strcmp(page->user, b->sweep->user) != 0)
        return false;
    bool changed = overwrite(b, "login_email", &page->login_email, WF_REDACTED);
    for (size_t i = 0; i < page->n_attempts; i++)
        changed |= overwrite(b, "detail", &page->attempts[i]->detail, WF_REDACTED);
    return changed;
}

// True if text[0..len) is a user name, or begins a current user's display name that text spells out.
// In the erased user's own record, an identical display name does not count.
static bool begins_name(struct wf_sweep_batch *b, const char *text, size_t len, bool own_record)
{
    const char *match = wf_arena_copy(b->arena, text, len);

    b->redactor.steps += WF_SWEEP_READ;
    return strcmp(match, b->sweep->user) == 0 ||
           wf_db_int(b->db, 0,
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

static bool need_former_user(struct wf_op *op, struct wf_db *db, const char *name)
{
    struct wf_user_row row;

    if (!wf_need_user_name(op, "name", name))
        return false;
    if (wf_user_find(db, name, &row))
        return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_USER_ACTIVE, "name", 0,
                            "%s is still a user: remove the user first", name);
    return wf_db_int(db, 0,
                     "SELECT 1 FROM removed_users WHERE name = ?1 UNION ALL SELECT 1 FROM audit"
                     " WHERE target = ?1 AND method = '/watchfire.v1.AccessService/RevokeRole'"
                     " AND code = 0",
                     "s", name) ||
           wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "name", 0,
                        "no user \"%s\" was removed: give the user name, not the display name",
                        name);
}

bool wf_erasure_plan(struct wf_op *op, struct wf_sweep_batch *b, const Wf__EraseUserCommand *c)
{
    if (!need_former_user(op, b->db, c->name) ||
        !wf_need_range(op, "also", c->n_fingerprints, 0, WF_REDACT_TEXTS) ||
        (b->op && !wf_need_no_redaction(op)))
        return false;
    b->job = WF_NEW(b->arena, Wf__RedactionJob, wf__redaction_job__init);
    b->job->target = wf_arena_printf(b->arena, "user %s", c->name);
    b->job->everywhere = true;
    b->sweep = WF_NEW(b->arena, Wf__Sweep, wf__sweep__init);
    b->sweep->phase = WF_SWEEP_LEARN;
    b->sweep->user = c->name;
    b->sweep->addresses = c->fingerprints;
    b->sweep->n_addresses = c->n_fingerprints;
    wf_erasure_begin_learning(b);
    struct wf_identifiers to = collector(b);
    wf_identifiers_add_profile(&to);
    return true;
}

void wf_user_erase(struct wf_op *op, const Wf__EraseUserCommand *c)
{
    struct wf_sweep_batch b = wf_sweep_batch_of(op);

    if (!wf_erasure_plan(op, &b, c))
        return;
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_run(b.db, "UPDATE removed_users SET display_name = '' WHERE name = ?", "s", c->name);
    if (wf_has_schema(op, WF_SCHEMA_4)) // their former time zones
        wf_db_run(b.db, "DELETE FROM past_settings WHERE kind = ? AND name = ?", "is",
                  (int64_t)WF__CONFIG_CHANGED__THING_USER, c->name);
    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_mark_set(b.db, WF_MARK_NAME_RESERVED, c->name, "", 1);
    wf_former_user_drop_record(op, c->name);
    wf_redaction_start(&b);
    WF_ANSWER(op, Wf__EraseUserResponse, wf__erase_user_response__init)->job = b.job;
}
