// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/webhook_body.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/limits/outbound.h"
#include "base/memory.h"
#include "base/text/bom.h"
#include "base/text/date.h"
#include "base/version.h"
#include "domain/pager/due_date.h"
#include "domain/pager/match/labels.h"
#include "domain/pager/match/signal.h"
#include "proto/arena.h"
#include "proto/names.h"
#include "proto/time.h"

#define LABELS       "alert.labels."
#define LABEL_VALUES "alert.label_values."

// --- the default body, whose members are also the variables ---------------------------------------

static const char *lower(struct wf_arena *a, const ProtobufCEnumDescriptor *type, unsigned value)
{
    char *name = wf_arena_text(a, wf_enum_name(type, (int)value));

    for (char *c = name; *c; c++)
        if (*c >= 'A' && *c <= 'Z')
            *c += 'a' - 'A';
    return name;
}

static json_t *alert_json(struct wf_arena *a, const Wf__Alert *m)
{
    Wf__Signal s = wf_signal_current(m);
    json_t *labels = json_object(), *label_values = json_object();

    for (size_t i = 0; i < s.n_labels; i++) {
        const Wf__Label *l = s.labels[i];
        json_t *values = json_array();
        for (size_t k = wf_label_first_shown(l); k <= l->n_more_values; k++)
            json_array_append_new(values, json_string(wf_label_value(l, k)));
        json_object_set_new(labels, l->name, json_string(l->value));
        json_object_set_new(label_values, l->name, values);
    }
    return json_pack("{ss ss ss ss ss ss ss ss ss ss ss so so}", "id", m->id, "service", m->service,
                     "state", lower(a, &wf__alert_state__descriptor, m->state), "severity",
                     lower(a, &wf__alert_severity__descriptor, s.severity), "summary", s.summary,
                     "details", s.details, "source", s.source, "key", s.key, "source_url", s.url,
                     "runbook_url", s.runbook_url, "incident_id", m->incident_id, "labels", labels,
                     "label_values", label_values);
}

static json_t *incident_json(struct wf_arena *a, const Wf__Incident *inc)
{
    json_t *services = json_array(),
           *provisional = inc->n_provisional_ids > 0 ? json_array() : NULL;

    for (size_t i = 0; i < inc->n_provisional_ids; i++)
        json_array_append_new(provisional, json_string(inc->provisional_ids[i]));
    for (size_t i = 0; i < inc->n_services; i++)
        json_array_append_new(services, json_string(inc->services[i]));
    return json_pack("{ss ss ss ss ss so so*}", "id", inc->id, "title", inc->title, "state",
                     lower(a, &wf__incident_state__descriptor, inc->state), "severity",
                     lower(a, &wf__severity__descriptor, inc->severity), "commander",
                     inc->commander, "services", services, "provisional_ids", provisional);
}

static json_t *sitrep_json(const Wf__Sitrep *s)
{
    return json_pack("{si ss ss ss ss}", "number", (int)s->number, "what_is_broken",
                     s->what_is_broken, "impact", s->impact, "being_done", s->being_done, "who",
                     s->who);
}

static json_t *action_json(struct wf_arena *a, const Wf__Action *x)
{
    char due[WF_RFC3339_SIZE];

    return json_pack(
        "{si ss ss ss ss ss ss ss ss}", "number", (int)x->number, "title", x->title, "state",
        lower(a, &wf__action_state__descriptor, x->state), "owner", x->owner, "team", x->team,
        "due_at", x->due_at ? wf_rfc3339(wf_timestamp_ms(x->due_at), due) : "", "due_date",
        x->due_at ? WF_UTC_TEXT(wf_due_date_of(x), WF_DUE_DATE_FORMAT) : "", "ticket",
        x->ticket ? x->ticket->key : "", "ticket_url", x->ticket ? x->ticket->url : "");
}

// Without its text, which may be a draft.
static json_t *postmortem_json(struct wf_arena *a, const Wf__Postmortem *p)
{
    return json_pack("{ss ss}", "state", lower(a, &wf__postmortem_state__descriptor, p->state),
                     "owner", p->owner);
}

static json_t *default_body(struct wf_arena *a, const struct wf_outbound_event *e)
{
    const Wf__Event *event = e->event;
    char at[WF_RFC3339_SIZE];

    return json_pack(
        "{ss ss ss ss ss ss ss so* so* so* so* so* so* ss*}", "id", e->id, "type", e->type, "at",
        wf_rfc3339(wf_timestamp_ms(event->no_quorum ? event->no_quorum->accepted_at : event->at),
                   at),
        "actor", event->actor ? event->actor->name : "", "text", event->text, "description",
        event->description, "url", e->url, "alert", e->alert ? alert_json(a, e->alert) : NULL,
        "incident", e->incident ? incident_json(a, e->incident) : NULL, "sitrep",
        event->what_case == WF__EVENT__WHAT_SITREP ? sitrep_json(event->sitrep) : NULL, "action",
        event->what_case == WF__EVENT__WHAT_ACTION ? action_json(a, event->action) : NULL,
        "postmortem",
        event->what_case == WF__EVENT__WHAT_POSTMORTEM
            ? postmortem_json(a, event->postmortem->postmortem)
            : NULL,
        "repeat", e->repeat ? json_true() : NULL, "no_quorum", e->no_quorum);
}

struct wf_outbound_event wf_outbound_example(struct wf_arena *a)
{
    Wf__Event *e = (void *)wf_arena_message(a, &wf__event__descriptor);
    Wf__Alert *alert = (void *)wf_arena_message(a, &wf__alert__descriptor);
    Wf__Incident *inc = (void *)wf_arena_message(a, &wf__incident__descriptor);
    Wf__Signal *s = alert->signal = (void *)wf_arena_message(a, &wf__signal__descriptor);
    Wf__Sitrep *sitrep = e->sitrep = (void *)wf_arena_message(a, &wf__sitrep__descriptor);

    e->what_case = WF__EVENT__WHAT_SITREP;
    e->text = e->description = s->summary = inc->title = "Test from Watchfire";
    s->details = sitrep->what_is_broken = sitrep->impact = sitrep->being_done =
        "This is a test. No action is needed.";
    s->source = s->key = alert->service = inc->commander = sitrep->who = "example";
    s->severity = WF__ALERT_SEVERITY__INFO;
    alert->id = "ALT-0";
    alert->state = WF__ALERT_STATE__TRIGGERED;
    inc->id = "INC-0";
    inc->severity = WF__SEVERITY__SEV4;
    inc->state = WF__INCIDENT_STATE__INVESTIGATING;
    return (struct wf_outbound_event){
        .id = "", .type = "test", .url = "", .event = e, .alert = alert, .incident = inc};
}

// --- templates -----------------------------------------------------------------------------------

struct expansion {
    struct wf_arena *arena;
    json_t *variables;
    bool strict;       // a missing variable is a fault; otherwise it is empty
    int schema;        // in strict mode: later variables are unknown
    size_t room;       // for further values
    const char *fault; // or NULL
};

static char *trim(char *s)
{
    s += strspn(s, " ");
    for (size_t n = strlen(s); n > 0 && s[n - 1] == ' '; n--)
        s[n - 1] = '\0';
    return s;
}

static const char *variable(struct expansion *x, const char *name)
{
    bool label =
        strncmp(name, LABELS, strlen(LABELS)) == 0 ||
        (x->schema >= WF_SCHEMA_4 && strncmp(name, LABEL_VALUES, strlen(LABEL_VALUES)) == 0);
    const json_t *v = x->variables;
    char *rest = wf_arena_text(x->arena, name);
    const char *list = "";

    for (int level = 0; rest && level < 2; level++)
        v = json_object_get(v, strsep(&rest, "."));
    if (rest) // a label's name may contain dots
        v = json_object_get(v, rest);
    if (x->strict && !label && (!v || json_is_object(v)))
        x->fault = wf_arena_printf(
            x->arena, "{{%s}} is not a variable; try {{alert.summary}} or {{incident.title}}",
            wf_arena_cut(x->arena, name, 60));
    if (json_is_integer(v))
        return wf_arena_printf(x->arena, "%lld", json_integer_value(v));
    for (size_t i = 0; i < json_array_size(v); i++)
        list = wf_arena_printf(x->arena, "%s%s%s", list, i > 0 ? ", " : "",
                               json_string_value(json_array_get(v, i)));
    return json_is_string(v) ? json_string_value(v) : list;
}

// Indents every line by four spaces. Markdown shows such a block without links, images or mentions.
static const char *code_block(struct wf_arena *a, const char *s)
{
    char *out = wf_arena_calloc(a, strlen(s) + 2, 5), *to = stpcpy(out, "\n\n    ");

    for (; *s; s++)
        if (*s == '\n')
            to = stpcpy(to, "\n    ");
        else if (*s != '\r')
            *to++ = *s;
    memcpy(to, "\n\n", 3);
    return out;
}

// Evaluates "alert.details | truncate:200 | codeblock".
static const char *evaluate(struct expansion *x, char *expression)
{
    static const char truncate[] = "truncate:";
    const char *value = variable(x, trim(strsep(&expression, "|")));
    size_t max = x->room;
    bool block = false;

    while (expression) {
        char *filter = trim(strsep(&expression, "|")), *end = filter;
        long n = strncmp(filter, truncate, strlen(truncate)) == 0
                     ? strtol(filter + strlen(truncate), &end, 10)
                     : 0;
        if (n > 0 && *end == '\0')
            max = (size_t)n < max ? (size_t)n : max;
        else if (strcmp(filter, "codeblock") == 0)
            block = true;
        else
            x->fault =
                wf_arena_printf(x->arena, "\"%s\" is not a filter; use truncate:200 or codeblock",
                                wf_arena_cut(x->arena, filter, 60));
    }
    value = wf_arena_cut(x->arena, value, max);
    x->room -= strlen(value);
    return block ? code_block(x->arena, value) : value;
}

static void expand_string(struct expansion *x, json_t *string)
{
    WF_SCOPED_BUF(out, SIZE_MAX / 2);
    const char *s = json_string_value(string);

    for (const char *open; !x->fault && (open = strstr(s, "{{"));) {
        struct wf_arena_mark mark = wf_arena_here(x->arena);
        const char *close = strstr(open, "}}");
        if (!close) {
            x->fault = "a {{ has no closing }}";
            return;
        }
        wf_buf_append(&out, s, (size_t)(open - s));
        wf_buf_puts(&out,
                    evaluate(x, wf_arena_copy(x->arena, open + 2, (size_t)(close - open - 2))));
        if (!x->fault)
            wf_arena_back(x->arena, mark);
        s = close + 2;
    }
    wf_buf_puts(&out, s);
    if (!x->strict && json_string_set(string, wf_buf_cstr(&out)) != 0)
        x->fault = "out of memory";
}

// NOLINTNEXTLINE(misc-no-recursion): at most WF_WEBHOOK_DEPTH_MAX levels
static void expand(struct expansion *x, json_t *v, int depth)
{
    if (depth > WF_WEBHOOK_DEPTH_MAX) {
        x->fault = wf_arena_printf(x->arena, "it is nested more than %d levels deep",
                                   WF_WEBHOOK_DEPTH_MAX);
        return;
    }
    if (json_is_string(v))
        expand_string(x, v);
    for (size_t i = 0; i < json_array_size(v); i++)
        expand(x, json_array_get(v, i), depth + 1);
    for (void *i = json_object_iter(v); i; i = json_object_iter_next(v, i)) {
        if (strstr(json_object_iter_key(i), "{{"))
            x->fault = "variables are allowed in values, but not in keys";
        expand(x, json_object_iter_value(i), depth + 1);
    }
}

// The example event is a sitrep, and cannot hold these too.
static void add_follow_up_examples(struct expansion *x, const struct wf_outbound_event *example)
{
    Wf__Action action = WF__ACTION__INIT;
    Wf__Postmortem postmortem = WF__POSTMORTEM__INIT;

    action.title = example->incident->title;
    action.owner = action.team = postmortem.owner = example->incident->commander;
    action.state = WF__ACTION_STATE__OPEN;
    action.due_at = example->event->at;
    postmortem.state = WF__POSTMORTEM_STATE__DRAFT;
    if ((json_object_set_new(x->variables, "action", action_json(x->arena, &action)) != 0 ||
         json_object_set_new(x->variables, "postmortem", postmortem_json(x->arena, &postmortem)) !=
             0) &&
        x->strict)
        wf_out_of_memory("a webhook's template");
}

static json_t *render(struct expansion *x, const char *template, const struct wf_outbound_event *e)
{
    struct wf_bytes text =
        wf_bom_skip((struct wf_bytes){(const uint8_t *)template, strlen(template)});
    json_error_t error;
    json_t *body = json_loads((const char *)text.data, JSON_REJECT_DUPLICATES, &error);

    x->room = WF_WEBHOOK_VALUES_MAX;
    x->variables = default_body(x->arena, e);
    if (!x->variables && x->strict) // every node must come to the same verdict
        wf_out_of_memory("a webhook's template");
    if (x->strict && x->schema < WF_SCHEMA_4)
        json_object_del(x->variables, "description");
    if (strcmp(e->type, "test") == 0 && (!x->strict || x->schema >= WF_SCHEMA_9))
        add_follow_up_examples(x, e);
    if (!body)
        x->fault = wf_arena_printf(x->arena,
                                   "invalid JSON at line %d, column %d; variables go inside "
                                   "quotes, as in {\"title\": \"{{alert.summary}}\"}",
                                   error.line, error.column);
    else if (!x->variables)
        x->fault = "out of memory";
    else
        expand(x, body, 0);
    json_decref(x->variables);
    if (!x->fault)
        return body;
    json_decref(body);
    return NULL;
}

const char *wf_webhook_template_fault(struct wf_arena *a, const char *template, int schema)
{
    struct wf_outbound_event example = wf_outbound_example(a);
    struct expansion x = {.arena = a, .strict = true, .schema = schema};

    if (*template)
        json_decref(render(&x, template, &example));
    return x.fault;
}

json_t *wf_webhook_body(struct wf_arena *a, const char *template, const struct wf_outbound_event *e)
{
    return *template ? render(&(struct expansion){.arena = a}, template, e) : default_body(a, e);
}
