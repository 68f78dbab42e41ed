// SPDX-License-Identifier: Apache-2.0
#include "query/wording/filtered.h"

#include <stdlib.h>
#include <string.h>

#include "base/text/words.h"
#include "domain/wording/filter.h"
#include "proto/arena.h"
#include "proto/fields.h"
#include "proto/traits.h"
#include "query/wording/own_addresses.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/queries/reader.h"
#include "state/incident/incident.h"
#include "state/alerts/alerts.h"

// A handoff or a chat's status names about 20 alerts. An incident's title quotes its first.
enum { READ_MAX = 100, INCIDENT_ALERTS = 8 };

// These address a message, or come back as a command or as a form's input. Nothing in them is changed.
static const struct {
    const char *message, *fields;
} unfiltered[] = {
    {"Delivery", "address provider members incident_channel subscription"},
    {"ChatCard", "path"},
    {"ChatButton", "command"},
    {"ChatChoice", "value"},
    {"ChatForm", "name subject values"},
    {"ChatItem", "channel"},
};

struct pass {
    struct wf_db *db;
    struct wf_arena *a;
    struct wf_filter filter;
    int64_t read[READ_MAX]; // the numbers of alerts, and those of incidents negated
    size_t n_read;
};

bool wf_channel_is_filtered(Wf__Channel channel)
{
    return channel != WF__CHANNEL__EMAIL && channel != WF__CHANNEL__WEBHOOK &&
           channel != WF__CHANNEL__EXEC;
}

static bool is_unfiltered(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *field)
{
    for (size_t i = 0; i < sizeof unfiltered / sizeof *unfiltered; i++)
        if (strcmp(unfiltered[i].message, m->descriptor->short_name) == 0)
            return wf_word_among(field->name, unfiltered[i].fields) > 0;
    return false;
}

// --- learning -----------------------------------------------------------------------------------

// True the first time for each number, while there is room.
static bool is_new(struct pass *p, int64_t number)
{
    for (size_t i = 0; i < p->n_read; i++)
        if (p->read[i] == number)
            return false;
    if (p->n_read == READ_MAX)
        return false;
    p->read[p->n_read++] = number;
    return true;
}

// Whoever is asked to join a call needs its link whole, with the passcode.
static void learn_alert(struct pass *p, const Wf__Alert *m)
{
    if (m->signal && !*m->service)
        wf_filter_keep(&p->filter, m->signal->url);
    wf_filter_learn_alert(&p->filter, m);
}

static void read_alert(struct pass *p, int64_t number)
{
    const Wf__Alert *m =
        number > 0 && is_new(p, number) ? wf_alert_read(p->db, p->a, number) : NULL;

    if (m)
        learn_alert(p, m);
}

static void read_incident(struct pass *p, int64_t number)
{
    const Wf__Incident *inc = number > 0 && is_new(p, -number)
                                  ? wf_incident_read(p->db, p->a, (uint64_t)number, false)
                                  : NULL;
    int64_t alerts[INCIDENT_ALERTS];

    if (!inc)
        return;
    wf_filter_keep(&p->filter, inc->call_url);
    size_t n = wf_rows_numbers(
        p->db,
        wf_db_query(p->db, "SELECT n FROM marks WHERE kind = ? AND name = ? ORDER BY n", "is",
                    (int64_t)WF_MARK_ALERTS, inc->id),
        alerts, INCIDENT_ALERTS);
    for (size_t i = 0; i < n; i++)
        read_alert(p, alerts[i]);
}

static void learn_text(struct pass *p, const char *text)
{
    for (const char *id = text; (id = strstr(id, "INC-")); id++)
        read_incident(p, strtoll(id + strlen("INC-"), NULL, 10));
    for (const char *id = text; (id = strstr(id, "ALT-")); id++)
        read_alert(p, strtoll(id + strlen("ALT-"), NULL, 10));
    wf_filter_learn(&p->filter, text);
}

// A choice between namesakes has labels such as "user:ada". The button's command shows that word to the chat anyway.
static void keep_choice(struct pass *p, const Wf__ChatButton *b)
{
    if (strncmp(b->label, "user:", strlen("user:")) == 0 && !strchr(b->label, ' ') &&
        strstr(b->command, b->label))
        wf_filter_keep(&p->filter, b->label);
}

// NOLINTNEXTLINE(misc-no-recursion): as deep as the message's type
static void learn(struct pass *p, const ProtobufCMessage *m)
{
    if (m->descriptor == &wf__alert__descriptor) {
        const Wf__Alert *alert = (const Wf__Alert *)m;
        (void)is_new(p, wf_alert_number(alert->id));
        learn_alert(p, alert);
        learn_text(p, alert->incident_id);
        if (alert->signal && !*alert->service) // a request quotes the alert that it is about
            learn_text(p, alert->signal->summary);
        return;
    }
    if (m->descriptor == &wf__chat_post__descriptor)
        read_incident(p, (int64_t)((const Wf__ChatPost *)m)->incident);
    if (m->descriptor == &wf__chat_button__descriptor)
        keep_choice(p, (const Wf__ChatButton *)m);
    if (m->descriptor == &wf__chat_card__descriptor)
        learn_text(p, ((const Wf__ChatCard *)m)->path);
    for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);) {
        if (is_unfiltered(m, it.field))
            continue;
        if (it.nested)
            learn(p, it.nested);
        else
            learn_text(p, *it.text);
    }
}

// --- hiding -------------------------------------------------------------------------------------

static const char *filtered_field(const struct pass *p, const ProtobufCMessage *m,
                                  const ProtobufCFieldDescriptor *field, const char *text)
{
    const char *filtered = wf_filter_text(&p->filter, text);

    if (filtered == text)
        return text;
    struct wf_field_row row = wf_field_properties(m->descriptor, field->name);
    if (row.text == WF_TEXT_NAME)
        return text;
    return row.address == WF_ADDRESS_LINK ? wf_filter_link(&p->filter, text) : filtered;
}

// NOLINTNEXTLINE(misc-no-recursion): as deep as the message's type
static void hide(const struct pass *p, ProtobufCMessage *m)
{
    for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);) {
        if (is_unfiltered(m, it.field))
            continue;
        if (it.nested)
            hide(p, it.nested);
        else
            *it.text = filtered_field(p, m, it.field, *it.text);
    }
}

void *wf_state_filtered(struct wf_state_reader *r, struct wf_arena *a, const ProtobufCMessage *m)
{
    struct wf_own_addresses own = {.db = r->db};
    struct pass p = {
        .db = r->db,
        .a = a,
        .filter = {.arena = a, .is_outsider = wf_address_is_outsiders, .context = &own}};
    ProtobufCMessage *copy = m ? wf_arena_clone(a, m) : NULL;

    if (copy) {
        learn(&p, copy);
        hide(&p, copy);
    }
    wf_own_addresses_free(&own);
    return copy;
}

void wf_state_filter_update(struct wf_state_reader *r, struct wf_arena *a,
                            struct wf_outbound_job *job)
{
    if (!job->provider || !wf_channel_is_filtered(job->provider->channel))
        return;
    job->about.incident = wf_state_filtered(r, a, (const ProtobufCMessage *)job->about.incident);
    job->about.event = wf_state_filtered(r, a, (const ProtobufCMessage *)job->about.event);
}
