// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_incident.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/text/words.h"
#include "domain/pager/bulletin.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_command.h"
#include "proto/post_label.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/chat/commands/chat_brief.h"
#include "state/chat/commands/chat_names.h"
#include "state/chat/commands/chat_stale.h"
#include "state/chat/commands/chat_follow_ups.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/incident/sitrep.h"
#include "state/status_page/components.h"
#include "state/status_page/site.h"
#include "state/status_page/status.h"
#include "state/status_page/stories.h"

#define DIGITS "0123456789"

enum {
    TASKS_SHOWN = 20,
    FINDINGS_SHOWN = 4,
    PREFILL_MAX = 1000, // Slack sends a form's first values back with the new ones
    SAME_POST_MS = 5 * 60000,
};

static const char *severity_name(Wf__Severity s)
{
    return wf_enum_name(&wf__severity__descriptor, (int)s);
}

static Wf__Severity severity_named(const char *word)
{
    return (Wf__Severity)wf_word_among(word, "sev1 sev2 sev3 sev4");
}

static bool names_alert(const char *word)
{
    return strncasecmp(word, "ALT-", 4) == 0;
}

static const char *take_alert(struct wf_typed *t)
{
    return wf_arena_printf(t->op->arena, "ALT-%s", wf_typed_word(t) + 4);
}

static bool is_number(const char *word)
{
    return *word && !word[strspn(word, DIGITS)];
}

// --- declaring ----------------------------------------------------------------------------------

static void open_declaration(struct wf_typed *t, Wf__Severity severity)
{
    static const char *const values[] = {"sev3", "sev1", "sev2", "sev3", "sev4"};
    struct wf_op *op = t->op;
    const char *name = "";
    Wf__ChatForm *form =
        wf_need_role(op, wf_role_to_hold(op, WF__INCIDENT_ROLE__COMMANDER))
            ? wf_typed_form(t, "declare", NULL, "give a title, as in: declare sev2 Checkout fails")
            : NULL;

    if (!form)
        return;
    wf_typed_prefill(t, "severity", values[severity]);
    while ((name = wf_thing_after(&op->s->db, op->arena, &wf_kind_service, name))) {
        const Wf__Service *s = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_service, name);
        if (!s || !wf_typed_choice(t, &form->choices, &form->n_choices, name,
                                   wf_text_or(s->display_name, name)))
            break;
    }
}

// A command that is typed again after an unknown outcome has a new ID, so the title identifies it.
static bool declared_before(struct wf_typed *t, const char *title)
{
    enum { NEWEST = 20 };
    struct wf_op *op = t->op;
    struct wf_db *db = &op->s->db;
    int64_t open[NEWEST];
    size_t n = wf_rows_numbers(
        db, wf_db_query(db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC", ""), open,
        NEWEST);

    for (size_t i = 0; i < n; i++) {
        const Wf__Incident *inc = wf_incident_read(db, op->arena, (uint64_t)open[i], false);
        if (inc && inc->declared_by && wf_is(op, inc->declared_by->name) &&
            strcmp(inc->title, title) == 0) {
            wf_typed_say(
                t, "You have already declared this as %s. A second incident needs another title.",
                inc->id);
            return true;
        }
    }
    return false;
}

void wf_verb_declare(struct wf_typed *t)
{
    Wf__DeclareIncidentRequest r = WF__DECLARE_INCIDENT_REQUEST__INIT;

    r.severity = severity_named(wf_typed_value(t, "severity"));
    for (int i = 0; i < 2; i++)
        if (!*r.alert_id && names_alert(t->rest))
            r.alert_id = take_alert(t);
        else if (!r.severity && severity_named(wf_typed_peek(t)))
            r.severity = severity_named(wf_typed_word(t));
    r.title = wf_typed_prose(t, wf_text_or(wf_typed_value(t, "title"), t->rest));
    r.call_url = wf_typed_prose(t, wf_typed_value(t, "call_url"));
    r.services = wf_typed_values(t, "services", &r.n_services);
    if (!*r.title && !*r.alert_id) {
        open_declaration(t, r.severity);
        return;
    }
    if (wf_has_schema(t->op, WF_SCHEMA_5) && !*r.alert_id && !wf_accepted_post(t->op) &&
        declared_before(t, r.title))
        return;
    const Wf__DeclareIncidentResponse *done =
        wf_typed_ask(t, WF__COMMAND__REQUEST_DECLARE_INCIDENT, &r);
    if (done)
        wf_typed_say(t, "%s is declared as %s: %s. You are its commander.", done->incident->id,
                     severity_name(done->incident->severity), done->incident->title);
}

void wf_verb_brief(struct wf_typed *t)
{
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc)
        return;
    wf_typed_say(t, "%s: %s", inc->id, inc->title);
    t->reply->brief = wf_incident_number(inc->id);
}

// --- notes --------------------------------------------------------------------------------------

static void add_incident_choice(struct wf_typed *t, const Wf__Incident *inc)
{
    Wf__ChatForm *form = t->reply->form;

    wf_typed_choice(t, &form->choices, &form->n_choices, inc->id,
                    wf_arena_printf(t->op->arena, "%s: %s", inc->id, inc->title));
}

// A message may be anywhere, so the form lets its user choose among the open incidents.
static void open_note(struct wf_typed *t, const char *text)
{
    struct wf_db *db = &t->op->s->db;
    int64_t open[WF_CHAT_CHOICES_MAX];
    size_t n = wf_rows_numbers(
        db, wf_db_query(db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC", ""), open,
        WF_CHAT_CHOICES_MAX);
    bool determined = wf_typed_names_incident(t) || t->own_channel || n == 0;
    const Wf__Incident *meant = determined ? wf_typed_incident(t) : wf_typed_incident_here(t);

    if (!wf_fits(t->op) ||
        !wf_typed_form(t, "note", NULL, "give a text, as in: note The failover has started"))
        return;
    if (meant)
        add_incident_choice(t, meant);
    for (size_t i = 0; i < n; i++) {
        const Wf__Incident *inc = wf_incident_read(db, t->op->arena, (uint64_t)open[i], false);
        if (inc && (!meant || strcmp(inc->id, meant->id) != 0))
            add_incident_choice(t, inc);
    }
    if (meant || t->reply->form->n_choices == 1)
        wf_typed_prefill(t, "incident", t->reply->form->choices[0]->value);
    wf_typed_prefill(t, "text", text);
}

void wf_verb_note(struct wf_typed *t)
{
    Wf__AddNoteRequest r = WF__ADD_NOTE_REQUEST__INIT;
    const char *given = wf_typed_value(t, "text");
    const char *typed = t->rest + (wf_typed_names_incident(t) ? strcspn(t->rest, WF_BLANKS) : 0);
    bool from_shortcut =
        *given && wf_channel_of(t->chat)->message_shortcuts && !t->command->from_form;

    r.text = wf_typed_prose(t, wf_text_or(given, typed + strspn(typed, WF_BLANKS)));
    if (from_shortcut || !*r.text) {
        open_note(t, r.text);
        return;
    }
    const Wf__Incident *inc = wf_typed_incident(t);
    if (!inc)
        return;
    r.incident_id = inc->id;
    if (wf_typed_ask(t, WF__COMMAND__REQUEST_ADD_NOTE, &r))
        wf_typed_say(t, "The %s is added to the timeline of %s.",
                     *given && !t->command->from_form ? "message" : "note", inc->id);
}

void wf_verb_sitrep_form(struct wf_typed *t, const Wf__Incident *inc)
{
    static const char *const names[] = {"broken", "impact", "doing", "who"};
    const Wf__Sitrep *s =
        wf_sitrep_read(&t->op->s->db, t->op->arena, wf_incident_number(inc->id), 0);

    if (!wf_typed_form(t, "sitrep", inc,
                       "give all four parts: sitrep broken: ... impact: ... doing: ... who: ..."))
        return;
    wf_typed_prefill_read_seq(t);
    if (!s)
        return;
    const char *const parts[] = {s->what_is_broken, s->impact, s->being_done, s->who};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (strlen(parts[i]) <= PREFILL_MAX)
            wf_typed_prefill(t, names[i], parts[i]);
}

// --- severity and state -------------------------------------------------------------------------

void wf_verb_severity(struct wf_typed *t)
{
    Wf__UpdateIncidentRequest r = WF__UPDATE_INCIDENT_REQUEST__INIT;
    Wf__Incident change = WF__INCIDENT__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc)
        return;
    const char *word = wf_typed_word(t);
    change.id = inc->id;
    change.severity =
        is_number(word) ? (Wf__Severity)wf_word_among(word, "1 2 3 4") : severity_named(word);
    r.incident = &change;
    if (!change.severity)
        wf_typed_refuse(t, "give sev1, sev2, sev3 or sev4, as in: severity sev2");
    else if (wf_typed_ask(t, WF__COMMAND__REQUEST_UPDATE_INCIDENT, &r))
        wf_typed_say(t, "%s is now %s.", inc->id, severity_name(change.severity));
}

// False after refusing.
static bool change_state(struct wf_typed *t, const Wf__Incident *inc, Wf__IncidentState from,
                         Wf__IncidentState to, const char *done)
{
    Wf__ChangeIncidentStateRequest r = WF__CHANGE_INCIDENT_STATE_REQUEST__INIT;

    if (!inc)
        return false;
    r.incident_id = inc->id;
    r.from = from;
    r.to = to;
    r.reason = wf_typed_prose(t, t->rest);
    if (!wf_typed_ask(t, WF__COMMAND__REQUEST_CHANGE_INCIDENT_STATE, &r))
        return false;
    wf_typed_say(t, "%s is %s.", inc->id, done);
    return true;
}

void wf_verb_confirm(struct wf_typed *t)
{
    change_state(t, wf_typed_incident(t), WF__INCIDENT_STATE__UNSPECIFIED,
                 WF__INCIDENT_STATE__CONFIRMED, "now a confirmed incident");
}

void wf_verb_major(struct wf_typed *t)
{
    change_state(t, wf_typed_incident(t), WF__INCIDENT_STATE__UNSPECIFIED,
                 WF__INCIDENT_STATE__MAJOR, "now a major incident");
}

void wf_verb_unconfirm(struct wf_typed *t)
{
    change_state(t, wf_typed_incident(t), WF__INCIDENT_STATE__CONFIRMED,
                 WF__INCIDENT_STATE__INVESTIGATING, "being investigated again");
}

void wf_verb_reopen(struct wf_typed *t)
{
    change_state(t, wf_typed_incident(t), WF__INCIDENT_STATE__RESOLVED,
                 WF__INCIDENT_STATE__INVESTIGATING, "reopened. You are its commander");
}

static void resolve_alert(struct wf_typed *t)
{
    Wf__ResolveAlertRequest r = WF__RESOLVE_ALERT_REQUEST__INIT;

    r.alert_id = take_alert(t);
    if (wf_typed_ask(t, WF__COMMAND__REQUEST_RESOLVE_ALERT, &r))
        wf_typed_say(t, "%s is resolved.", r.alert_id);
}

static void remind_of_customers(struct wf_typed *t, const Wf__Incident *inc)
{
    struct wf_arena *a = t->op->arena;
    const Wf__StatusPost *post = wf_status_newest(&t->op->s->db, a, wf_incident_number(inc->id));
    const Wf__Bulletin *shown = wf_story_newest(&t->op->s->db, a, inc->id); // may be a duplicate's
    bool open = shown && shown->level != 0 && wf_has_schema(t->op, WF_SCHEMA_7);

    if ((!open && (!post || post->kind == WF__STATUS_KIND__RESOLVED)) ||
        (inc->drill && wf_has_schema(t->op, WF_SCHEMA_9))) // its posts were never published
        return;
    wf_typed_say(
        t, "The status page still shows it as open. Tell customers with: update %s resolved: TEXT",
        inc->id);
    if (wf_typed_has_forms(t))
        wf_chat_button(a, wf_typed_card(t), "Update status page", "update %s", inc->id)->primary =
            true;
}

static bool in_channel_of_duplicate(struct wf_typed *t)
{
    const Wf__Incident *inc = wf_incident_read(&t->op->s->db, t->op->arena, t->channel, false);

    return inc && *inc->duplicate_of && wf_has_schema(t->op, WF_SCHEMA_9);
}

// Outside the incident's channel, the user may mean an alert. In a duplicate's channel, they may mean the duplicate.
void wf_verb_resolve(struct wf_typed *t)
{
    struct wf_arena *a = t->op->arena;
    bool certain = wf_typed_names_incident(t) ||
                   (!in_channel_of_duplicate(t) && (t->own_channel || wf_typed_incident_here(t)));

    if (names_alert(t->rest)) {
        resolve_alert(t);
        return;
    }
    if (is_number(wf_typed_peek(t))) {
        wf_typed_refuse(t, "say which, as in: resolve INC-42, or resolve ALT-42");
        return;
    }
    const Wf__Incident *inc = wf_typed_incident(t);
    if (inc && !certain) {
        t->reply->rejected = true;
        wf_typed_say(t, "Nothing was done yet. Do you mean %s: %s?", inc->id, inc->title);
        wf_typed_say(t, "Name the incident or the alert, as in: resolve %s", inc->id);
        wf_chat_button(a, wf_typed_card(t), wf_arena_printf(a, "Resolve %s", inc->id),
                       "resolve %s %s", inc->id, t->rest);
    } else if (change_state(t, inc, WF__INCIDENT_STATE__UNSPECIFIED, WF__INCIDENT_STATE__RESOLVED,
                            "resolved")) {
        remind_of_customers(t, inc);
        wf_chat_offer_tasks(t, inc);
    }
}

// --- tasks --------------------------------------------------------------------------------------

// Tasks outlive their incidents, so a number alone may mean the user's own task in another incident.
static bool need_clear_task(struct wf_typed *t, const Wf__Incident *inc, uint32_t number)
{
    int64_t own =
        wf_db_int(&t->op->s->db, 0,
                  "SELECT incident FROM tasks INDEXED BY tasks_assigned WHERE owner = ?"
                  " AND closed = 0 AND number = ? AND incident <> ? ORDER BY incident DESC",
                  "sii", t->op->actor->name, (int64_t)number, (int64_t)wf_incident_number(inc->id));

    if (own == 0)
        return true;
    wf_typed_refuse(
        t, wf_arena_printf(
               t->op->arena,
               "you have task %u in INC-%lld: name the incident, as in: task INC-%lld done %u",
               number, (long long)own, (long long)own, number));
    return false;
}

static void close_task(struct wf_typed *t, const Wf__Incident *inc, bool is_certain)
{
    enum { DIGITS_MAX = 9 };
    Wf__UpdateTaskRequest r = WF__UPDATE_TASK_REQUEST__INIT;
    Wf__Task change = WF__TASK__INIT;
    const char *number = wf_typed_word(t);

    if (!is_number(number) || strlen(number) > DIGITS_MAX) {
        wf_typed_refuse(t, "give the task's number, as in: task done 3");
        return;
    }
    change.number = (uint32_t)strtoul(number, NULL, 10);
    change.closed = true;
    if (!is_certain && !need_clear_task(t, inc, change.number))
        return;
    r.incident_id = inc->id;
    r.task = &change;
    const Wf__UpdateTaskResponse *done = wf_typed_ask(t, WF__COMMAND__REQUEST_UPDATE_TASK, &r);
    if (done)
        wf_typed_say(t, "Task %u of %s is done: %s", change.number, inc->id, done->task->title);
}

static void add_task(struct wf_typed *t, const Wf__Incident *inc)
{
    Wf__AddTaskRequest r = WF__ADD_TASK_REQUEST__INIT;

    r.incident_id = inc->id;
    if ((*t->rest == '@' || wf_mention_member(t->op->arena, wf_typed_peek(t)) ||
         wf_typed_answers_which(t)) &&
        !(r.owner = wf_typed_take_user(t)))
        return;
    r.title = wf_typed_prose(t, t->rest);
    const Wf__AddTaskResponse *done = wf_typed_ask(t, WF__COMMAND__REQUEST_ADD_TASK, &r);
    if (done)
        wf_typed_say(t, "Task %u of %s is added%s%s: %s", done->task->number, inc->id,
                     *r.owner ? " for " : "", wf_display_name(t->op, r.owner), r.title);
    if (done && done->assignee_not_notified)
        wf_typed_say(t, "%s could not be notified: tell them yourself.",
                     wf_display_name(t->op, r.owner));
}

void wf_verb_task(struct wf_typed *t)
{
    bool is_certain =
        !wf_has_schema(t->op, WF_SCHEMA_10) || wf_typed_names_incident(t) || t->own_channel;
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc)
        return;
    if (strcasecmp(wf_typed_peek(t), "done") == 0) {
        wf_typed_word(t);
        close_task(t, inc, is_certain);
    } else if (*t->rest) {
        add_task(t, inc);
    } else if (!wf_typed_brief_instead(t, inc)) {
        char *tasks = wf_chat_tasks(&t->op->s->db, t->op->arena, inc, TASKS_SHOWN);
        wf_typed_say(t, *tasks ? "Open tasks of %s:" : "%s has no open tasks.", inc->id);
        for (const char *line; (line = strsep(&tasks, "\n")) && *line;)
            wf_typed_say(t, "%s", line);
    }
}

// --- status updates -----------------------------------------------------------------------------

static const char *const kind_words[] = {[WF__STATUS_KIND__INVESTIGATING] = "investigating",
                                         [WF__STATUS_KIND__ISSUE] = "identified",
                                         [WF__STATUS_KIND__UPDATE] = "progress",
                                         [WF__STATUS_KIND__RESOLVED] = "resolved"};

static Wf__StatusKind kind_named(const char *word)
{
    int kind = wf_word_among(word, "investigating identified progress resolved");

    return (Wf__StatusKind)(kind ? kind : wf_word_among(word, "investigating issue update"));
}

static Wf__StatusKind likely_kind(const struct wf_op *op, const Wf__Incident *inc,
                                  const Wf__StatusPost *last)
{
    if (inc->resolved_at && (!last || last->kind != WF__STATUS_KIND__RESOLVED))
        return WF__STATUS_KIND__RESOLVED;
    if (last)
        return WF__STATUS_KIND__UPDATE;
    return wf_has_schema(op, WF_SCHEMA_5) || inc->state == WF__INCIDENT_STATE__INVESTIGATING
               ? WF__STATUS_KIND__INVESTIGATING
               : WF__STATUS_KIND__ISSUE;
}

// Lists the components of an update that names none, as far as the status page has them.
static const char **usual_components(struct wf_typed *t, const Wf__Site *site,
                                     const Wf__Incident *inc, const Wf__StatusPost *last, size_t *n)
{
    bool own = inc->n_component_groups > 0 || !last;
    const char **names = own ? inc->component_groups : last->component_groups;
    size_t all = own ? inc->n_component_groups : last->n_component_groups;

    if (wf_has_schema(t->op, WF_SCHEMA_5))
        names = wf_components_kept(&t->op->s->db, t->op->arena, inc, &all);
    const char **found = wf_arena_calloc(t->op->arena, all + 1, sizeof *found);
    *n = 0;
    for (size_t i = 0; site && i < all; i++) {
        const char *name = wf_site_component(site, names[i]);
        for (size_t k = 0; name && k < *n; k++)
            name = strcmp(found[k], name) == 0 ? NULL : name; // two were merged
        if (name)
            found[(*n)++] = name;
    }
    return found;
}

static void open_update(struct wf_typed *t, const Wf__Incident *inc, const Wf__StatusPost *last,
                        Wf__StatusKind kind)
{
    const Wf__Site *site = wf_site_read(&t->op->s->db, t->op->arena);
    Wf__ChatForm *form =
        wf_typed_form(t, "update", inc,
                      "begin with investigating, identified, progress or resolved, and a colon, as "
                      "in: update identified next 30m: Checkout fails for some customers.");
    size_t n;

    if (!form)
        return;
    wf_typed_prefill_read_seq(t);
    wf_typed_prefill(t, "kind", kind_words[kind ? kind : likely_kind(t->op, inc, last)]);
    wf_typed_prefill(t, "body", wf_typed_value(t, "body"));
    for (size_t i = 0; site && i < site->n_groups; i++)
        wf_typed_choice(t, &form->choices, &form->n_choices, site->groups[i], site->groups[i]);
    const char **chosen = usual_components(t, site, inc, last, &n);
    for (size_t i = 0; i < n; i++)
        wf_typed_prefill(t, "components", chosen[i]);
}

// Reads "30m" or "2h". False after refusing.
static bool read_promise(struct wf_typed *t, Wf__PostStatusRequest *r)
{
    enum { DIGITS_MAX = 5, MINUTE_MS = 60000 };
    const char *next = wf_typed_value(t, "next");
    size_t digits = strspn(next, DIGITS);
    int unit = digits > 0 && digits <= DIGITS_MAX ? wf_word_among(next + digits, "m h") : 0;

    if (unit)
        r->next_update_at =
            wf_arena_time(t->op->arena, wf_when(t->op) + strtoll(next, NULL, 10) * MINUTE_MS *
                                                             (unit == 1 ? 1 : 60));
    else if (*next)
        wf_typed_refuse(t, "give the time to the next update in minutes or hours, as in: next 30m");
    return wf_fits(t->op);
}

static void show_findings(struct wf_typed *t, const Wf__PostStatusRequest *r)
{
    enum { PASSAGE_MAX = 80 };
    const Wf__ChatCommand *c = t->command;
    const char *next = wf_typed_value(t, "next");
    const char *anyway = wf_arena_printf(t->op->arena, "update %s %s%s%s anyway:", r->incident_id,
                                         kind_words[r->kind], *next ? " next " : "", next);

    t->reply->rejected = true;
    wf_typed_say(t, "Nothing was posted.");
    for (size_t i = 0; i < c->n_findings && i < FINDINGS_SHOWN; i++)
        wf_typed_say(t, "\"%s\": %s", wf_arena_cut(t->op->arena, c->findings[i]->text, PASSAGE_MAX),
                     c->findings[i]->advice);
    if (c->from_form) {
        wf_typed_say(t, "Rewrite the message, or tick the box under Wording check.");
        return;
    }
    wf_typed_say(t, "Rewrite the message, or post it as it is with: %s TEXT", anyway);
    if (strlen(anyway) + 1 + strlen(r->body) <= WF_CHAT_BUTTON_MAX)
        wf_chat_button(t->op->arena, wf_typed_card(t), "Post anyway", "%s %s", anyway, r->body);
}

// Names the components that the author has deselected, but not called operational.
static void say_still_affected(struct wf_typed *t, const Wf__Site *site,
                               const Wf__PostStatusRequest *r, const Wf__StatusPost *post)
{
    const char **kept = wf_arena_calloc(t->op->arena, post->n_component_groups + 1, sizeof *kept);
    size_t n = 0;

    for (size_t i = 0; i < post->n_component_groups; i++)
        if (!wf_component_is_listed(site, r->component_groups, r->n_component_groups,
                                    post->component_groups[i]))
            kept[n++] = post->component_groups[i];
    if (n > 0 && r->n_component_groups > 0 && r->kind != WF__STATUS_KIND__RESOLVED)
        wf_typed_say(t, "Still affected: %s. To report a recovery, use Operational again.",
                     wf_bulletin_list(t->op->arena, kept, n));
}

static const char *other_way_to_choose(struct wf_typed *t, const Wf__Incident *inc)
{
    if (!wf_has_schema(t->op, WF_SCHEMA_10))
        return ", or in the form in Slack";
    return wf_typed_has_forms(t)
               ? wf_arena_printf(t->op->arena, ", or in the form of: update %s", inc->id)
               : "";
}

static void post_update(struct wf_typed *t, const Wf__Incident *inc, Wf__PostStatusRequest *r)
{
    Wf__PostStatusCommand c = WF__POST_STATUS_COMMAND__INIT;

    c.request = r;
    c.findings = t->command->findings;
    c.n_findings = t->command->n_findings;
    const Wf__PostStatusResponse *done = wf_typed_ask(t, WF__COMMAND__REQUEST_POST_STATUS, &c);
    if (!done)
        return;
    wf_typed_say(t, "%s of %s is posted.",
                 wf_numbered(t->op->arena, "Status update", done->post->number), inc->id);
    if (inc->drill)
        wf_typed_say(t, "This is a drill, so customers do not see it.");
    else
        wf_typed_say(
            t, "%s",
            wf_text_or(done->post->url, "The status page is off, so customers do not see it."));
    const Wf__Site *site = wf_site_read(&t->op->s->db, t->op->arena);
    if (wf_has_schema(t->op, WF_SCHEMA_10))
        say_still_affected(t, site, r, done->post);
    if (!inc->drill && site && site->n_groups > 0 && done->post->n_component_groups == 0 &&
        !r->states && r->kind != WF__STATUS_KIND__RESOLVED)
        wf_typed_say(t,
                     "It names no component, so it marks none as affected. Choose components in "
                     "the console%s.",
                     other_way_to_choose(t, inc));
}

// The text is only ever the value "body", which the front has checked.
void wf_verb_update(struct wf_typed *t)
{
    Wf__PostStatusRequest r = WF__POST_STATUS_REQUEST__INIT;
    Wf__ComponentStates states = WF__COMPONENT_STATES__INIT;
    struct wf_op *op = t->op;
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc || !wf_need_role(op, WF__ROLE__RESPONDER))
        return;
    const Wf__StatusPost *last =
        wf_status_newest(&op->s->db, op->arena, wf_incident_number(inc->id));
    r.incident_id = inc->id;
    r.kind = kind_named(wf_typed_value(t, "kind"));
    r.body = wf_typed_value(t, "body");
    r.override_findings = *wf_typed_value(t, "anyway") != '\0';
    r.component_groups = wf_typed_values(t, "components", &r.n_component_groups);
    states.operational = wf_typed_values(t, "operational", &states.n_operational);
    if (states.n_operational > 0 && wf_has_schema(op, WF_SCHEMA_10))
        r.states = &states;
    if (r.n_component_groups == 0 && inc->n_component_groups == 0 &&
        !wf_has_schema(op, WF_SCHEMA_5))
        r.component_groups = usual_components(t, wf_site_read(&op->s->db, op->arena), inc, last,
                                              &r.n_component_groups);
    if (!r.kind || !*r.body)
        open_update(t, inc, last, r.kind);
    else if (!read_promise(t, &r))
        return;
    // A second press of "Post anyway" has a new ID, and subscribers would be notified twice.
    else if (last && !wf_accepted_post(op) && last->kind == r.kind &&
             strcmp(last->body, r.body) == 0 &&
             op->time - wf_timestamp_ms(last->posted_at) < SAME_POST_MS)
        wf_typed_say(t, "This is already posted, as %s of %s.",
                     wf_numbered(op->arena, "status update", last->number), inc->id);
    else if (t->command->n_findings > 0 && !r.override_findings)
        show_findings(t, &r);
    else if (wf_typed_need_current_form(t, inc, &r.base))
        post_update(t, inc, &r);
}
