// SPDX-License-Identifier: Apache-2.0
#include "state/incident/private_writes.h"

#include <inttypes.h>

#include "base/limits/alerts.h"
#include "base/limits/state.h"
#include "base/text/words.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/events/events.h"
#include "state/core/methods.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"
#include "state/incident/notes.h"

enum { TEXTS_MAX = 1024 }; // in one request: several times those of a whole incident

// IDs, names of users and teams, and field masks. All other strings of a request are hidden.
#define VISIBLE_FIELDS                                                                             \
    "request_id incident_id alert_id id first_responder to owner user users paths"
// What an update can change without replacing a text.
#define VISIBLE_PATHS "severity closed owner support_tickets customers_affected"

// Begins the note that takes the text of a page.
#define PAGE_NOTE_PREFIX "Paged responders: "

static bool has_trait(const Wf__Command *c, uint32_t traits)
{
    return wf_command_is((int)c->request_case, traits);
}

static ProtobufCMessage *request_of(const Wf__Command *c)
{
    return (ProtobufCMessage *)c->add_note; // any member of the oneof
}

static uint64_t incident_of(const Wf__Command *c)
{
    const ProtobufCMessage *wrapped = wf_field_message(request_of(c), "request");
    const char *id = wf_field_text(wrapped ? wrapped : request_of(c), "incident_id");

    if (c->request_case == WF__COMMAND__REQUEST_UPDATE_INCIDENT && c->update_incident->incident)
        id = c->update_incident->incident->id;
    return wf_incident_number(id);
}

static bool supports_privacy(const Wf__Command *c)
{
    return has_trait(c, WF_TRAIT_PRIVATE_HIDDEN | WF_TRAIT_PRIVATE_PAGE | WF_TRAIT_PRIVATE_PUBLIC);
}

static uint64_t supported_incident_of(const Wf__Command *c)
{
    return supports_privacy(c) ? incident_of(c) : 0;
}

uint64_t wf_private_incident_of(struct wf_db *db, const Wf__Command *c)
{
    uint64_t incident = supported_incident_of(c);

    return wf_incident_is_private(db, incident) ? incident : 0;
}

bool wf_need_no_assistant_in_private(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    struct wf_err why;

    return *wf_member_name(op->who) ||
           wf_check_incident_member(db, wf_private_incident_of(db, op->cmd), op->who, &why) ==
               WF_OK ||
           wf_refuse_err(op, &why);
}

bool wf_need_incident_member(struct wf_op *op, uint64_t incident)
{
    struct wf_err why;

    return wf_check_incident_member(&op->s->db, incident, op->who, &why) == WF_OK ||
           wf_refuse_err(op, &why);
}

bool wf_need_not_private(struct wf_op *op, const char *field, uint64_t incident)
{
    if (incident == op->private_incident || !wf_state_incident_is_private(op->s, incident))
        return true;
    return wf_refuse_at(
        op, WF_FAILED_PRECONDITION, WF_WHY_PRIVATE_INCIDENT, field, 0,
        "INC-%" PRIu64 " is private, and %s", incident,
        op->contact ? "chat commands would copy its text to the chat: use the console or the CLI"
                    : "this would put its text where everyone can read it: its commander must open "
                      "it to everyone first");
}

// --- requests with texts ------------------------------------------------------------------------

// NOLINTNEXTLINE(misc-no-recursion): requests do not contain themselves
static void hide_fields(struct wf_op *op, ProtobufCMessage *m, size_t *texts)
{
    for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);)
        if (!it.text)
            hide_fields(op, it.nested, texts);
        else if (!wf_word_among(it.field->name, VISIBLE_FIELDS) && ++*texts <= TEXTS_MAX)
            *it.text = wf_private_hide(op, *it.text);
}

bool wf_hide_request(struct wf_op *op, ProtobufCMessage *request)
{
    size_t texts = 0;

    hide_fields(op, request, &texts);
    return texts <= TEXTS_MAX ||
           wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_TOO_MANY,
                     "the request has %zu texts, at most %d: shorten its lists", texts, TEXTS_MAX);
}

// replaces: the request's texts take the place of stored texts.
// NOLINTNEXTLINE(misc-no-recursion): requests do not contain themselves
static bool overwrites_text(const ProtobufCMessage *m, bool replaces)
{
    bool found = false;

    for (struct wf_field_iter it = wf_fields_of(m); !found && wf_field_next(&it);)
        if (!it.text)
            found = overwrites_text(it.nested, replaces);
        else if (strcmp(it.field->name, "paths") == 0)
            found = !wf_word_among(*it.text, VISIBLE_PATHS);
        else if (!wf_word_among(it.field->name, VISIBLE_FIELDS))
            found = replaces || strcmp(*it.text, WF_PRIVATE_TEXT) == 0;
    return found;
}

// Clients before 0.5.0 read "Private incident" for every text. Their editors send that back, also in a new sitrep.
static bool need_no_blind_overwrite(struct wf_op *op)
{
    const ProtobufCMessage *request = request_of(op->cmd);
    int client = wf_client_schema(op);
    bool replaces =
        op->cmd->request_case == WF__COMMAND__REQUEST_CORRECT_EVENT ||
        protobuf_c_message_descriptor_get_field_by_name(request->descriptor, "update_mask");

    return !wf_has_schema(op, WF_SCHEMA_7) || client == 0 || client >= WF_SCHEMA_6 ||
           !overwrites_text(request, replaces) ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_PRIVATE_INCIDENT,
                     "INC-%" PRIu64 " is private, and this client is too old to read the texts "
                     "that it would replace: upgrade the client, or use the console",
                     op->private_incident);
}

static void run_hidden(struct wf_op *op, void (*rule)(struct wf_op *op))
{
    if (op->spooled) { // a post that is rejected at the merge is quoted in the event log
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_PRIVATE_INCIDENT,
                  "INC-%" PRIu64
                  " is private, so %s need a quorum: post this when the quorum is back",
                  op->private_incident,
                  wf_has_schema(op, WF_SCHEMA_7) ? "notes, sitreps and all other changes"
                                                 : "notes and sitreps");
        return;
    }
    if (need_no_blind_overwrite(op) && wf_hide_request(op, request_of(op->cmd)))
        rule(op);
}

bool wf_hides_request(const struct wf_op *op)
{
    return op->private_incident != 0 && has_trait(op->cmd, WF_TRAIT_PRIVATE_HIDDEN);
}

// --- pages --------------------------------------------------------------------------------------

static const char *join_lines(struct wf_arena *a, const char *first, const char *second)
{
    return wf_arena_printf(a, "%s%s%s", first, *first && *second ? "\n\n" : "", second);
}

// Removes the text from a page, and returns it. An alert keeps what routes and deduplicates it.
static const char *take_page_text(struct wf_arena *a, const Wf__Command *c)
{
    if (c->request_case == WF__COMMAND__REQUEST_CALL_PEOPLE) {
        Wf__CallPeopleRequest *r = c->call_people;
        const char *text = join_lines(a, r->why, r->url);
        r->why = WF_PRIVATE_TEXT;
        r->url = "";
        return text;
    }
    Wf__Signal *s = c->trigger_alert->signal;
    if (!s)
        return "";
    const char **fields[] = {&s->summary,     &s->details,      &s->source, &s->url,
                             &s->runbook_url, &s->runbook_text, &s->values};
    const char *text = "";
    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++) {
        text = join_lines(a, text, *fields[i]);
        *fields[i] = "";
    }
    return text;
}

// Returns 0 if there is no such incident.
static wf_unix_ms time_declared(struct wf_db *db, struct wf_arena *a, uint64_t incident)
{
    const Wf__Incident *inc = wf_incident_read(db, a, incident, false);

    return inc ? wf_timestamp_ms(inc->declared_at) : 0;
}

Wf__PrivatePage *wf_private_page_split(struct wf_db *db, struct wf_arena *a, const Wf__Command *c)
{
    uint64_t incident = has_trait(c, WF_TRAIT_PRIVATE_PAGE) ? wf_private_incident_of(db, c) : 0;

    if (incident == 0)
        return NULL;
    Wf__PrivatePage *page = WF_NEW(a, Wf__PrivatePage, wf__private_page__init);
    page->text = take_page_text(a, c);
    page->declared_ms = time_declared(db, a, incident);
    return page;
}

// Returns the message that was split from a spooled page, or NULL.
static const Wf__PrivatePage *spooled_message(const struct wf_op *op)
{
    return op->spooled && has_trait(op->cmd, WF_TRAIT_PRIVATE_PAGE) ? op->spooled->private_page
                                                                    : NULL;
}

// An alert that is triggered again keeps the note of its first page.
static void link_page_to_note(struct wf_op *op, uint64_t incident, uint64_t seq)
{
    const ProtobufCMessage *alert = wf_field_message(op->response, "alert");
    const char *id = wf_arena_printf(op->arena, "INC-%" PRIu64, incident);

    if (wf_has_schema(op, WF_SCHEMA_8) && alert &&
        wf_mark(&op->s->db, WF_MARK_PAGE_NOTE, id, wf_field_text(alert, "id")) == 0)
        wf_mark_set(&op->s->db, WF_MARK_PAGE_NOTE, id, wf_field_text(alert, "id"), (int64_t)seq);
}

// The incident of a spooled page may have been opened since, or lost in a restore.
static void run_page(struct wf_op *op, void (*rule)(struct wf_op *op))
{
    const Wf__PrivatePage *spooled = spooled_message(op);
    uint64_t incident = incident_of(op->cmd);

    if (op->cmd->request_case == WF__COMMAND__REQUEST_CALL_PEOPLE) {
        wf_need_line(op, "why", op->cmd->call_people->why, 1, WF_SUMMARY_MAX);
        wf_need_url(op, "url", op->cmd->call_people->url, 0);
    }
    if (wf_fits(op) && spooled &&
        spooled->declared_ms != time_declared(&op->s->db, op->arena, incident))
        wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_INCIDENT,
                  "a restore has lost the private incident INC-%" PRIu64, incident);
    const char *text = spooled ? spooled->text : take_page_text(op->arena, op->cmd);
    if (wf_fits(op))
        rule(op);
    if (!wf_fits(op) || !*text)
        return;
    text = wf_arena_printf(op->arena, PAGE_NOTE_PREFIX "%s", text);
    text = wf_arena_cut(op->arena, text, WF_BODY_MAX);
    uint64_t seq =
        wf_note_append(op, incident, op->private_incident ? wf_private_hide(op, text) : text);
    link_page_to_note(op, incident, seq);
}

const char *wf_private_page_message(struct wf_db *db, struct wf_arena *a, const Wf__Alert *page)
{
    uint64_t incident = wf_incident_number(page->incident_id);
    int64_t seq = wf_mark(db, WF_MARK_PAGE_NOTE, page->incident_id, page->id);
    Wf__Event *e = seq != 0 && !wf_incident_is_private(db, incident)
                       ? wf_event_read(db, a, (uint64_t)seq)
                       : NULL;

    if (!e || e->what_case != WF__EVENT__WHAT_NOTE)
        return NULL;
    wf_private_reveal(db, a, "", incident, &e->base); // the opening may not have reached it yet
    size_t prefix = strlen(PAGE_NOTE_PREFIX);
    return e->note->text + (strncmp(e->note->text, PAGE_NOTE_PREFIX, prefix) == 0 ? prefix : 0);
}

// --- all commands -------------------------------------------------------------------------------

bool wf_check_privacy(struct wf_op *op, uint64_t incident)
{
    op->private_incident =
        supports_privacy(op->cmd) && wf_state_incident_is_private(op->s, incident) ? incident : 0;
    return op->private_incident != 0 ? wf_need_incident_member(op, incident)
                                     : wf_need_not_private(op, "incident_id", incident);
}

void wf_run_with_privacy(struct wf_op *op, void (*rule)(struct wf_op *op))
{
    uint64_t incident = supported_incident_of(op->cmd);

    op->private_incident = wf_state_incident_is_private(op->s, incident) ? incident : 0;
    if (op->private_incident == 0) {
        if (spooled_message(op))
            run_page(op, rule);
        else
            rule(op);
        return;
    }
    wf_private_salt_digest(op);
    if (!wf_need_incident_member(op, op->private_incident))
        return;
    if (has_trait(op->cmd, WF_TRAIT_PRIVATE_PUBLIC))
        rule(op);
    else if (has_trait(op->cmd, WF_TRAIT_PRIVATE_PAGE))
        run_page(op, rule);
    else
        run_hidden(op, rule);
}
