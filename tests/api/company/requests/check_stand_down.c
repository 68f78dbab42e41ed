// SPDX-License-Identifier: Apache-2.0
// Guarantee E, for responders: whoever has joined an incident, had a role or task in it, or has an unanswered request hears
// once and quietly how it ended. The person who ended it does not, and neither does anybody who had no part in it.
#include <string.h>

#include "requests.h"

// Keys and values are interned strings.
static struct {
    GHashTable *
        parts; // by incident, then by "USER CAUSE": the user, while the cause makes them a responder
    GHashTable
        *involved; // "INCIDENT USER": it has asked the user for something, or they have acted in it
    GHashTable *ended_by;  // by incident
    GHashTable *merged;    // by incident: its survivor
    GHashTable *announced; // incidents whose ending is expected
    GHashTable *arrived;   // by "INCIDENT USER": the message that has told the ending
    GPtrArray *unjudged;   // "INCIDENT USER" of the messages since the last look
    bool failures;         // a provider has failed, so a notice may come by two contact methods
} s;

static const char *pair(const char *first, const char *second)
{
    g_autofree char *both = g_strdup_printf("%s %s", first, second);

    return g_intern_string(both);
}

static void put(GHashTable *table, const char *key, const char *value)
{
    g_hash_table_insert(table, (void *)g_intern_string(key), (void *)g_intern_string(value));
}

static GHashTable *new_table(void)
{
    return g_hash_table_new(g_str_hash, g_str_equal);
}

void stand_down_open(void)
{
    s = (__typeof__(s)){
        .parts = g_hash_table_new_full(g_str_hash, g_str_equal, NULL,
                                       (GDestroyNotify)g_hash_table_unref),
        .involved = new_table(),
        .ended_by = new_table(),
        .merged = new_table(),
        .announced = new_table(),
        .arrived = new_table(),
        .unjudged = g_ptr_array_new(),
    };
}

void stand_down_close(void)
{
    g_hash_table_unref(s.parts);
    g_hash_table_unref(s.involved);
    g_hash_table_unref(s.ended_by);
    g_hash_table_unref(s.merged);
    g_hash_table_unref(s.announced);
    g_hash_table_unref(s.arrived);
    g_ptr_array_unref(s.unjudged);
}

static void report(const char *kind, const char *about, const char *what)
{
    g_autofree char *text = g_strdup_printf("%s: %s", about, what);

    answers_violate(kind, text);
}

// --- who has a part ---

static GHashTable *parts_in(const char *incident)
{
    if (!g_hash_table_contains(s.parts, incident))
        g_hash_table_insert(s.parts, (void *)g_intern_string(incident), new_table());
    return g_hash_table_lookup(s.parts, incident);
}

static void note_part(const char *incident, const char *user, const char *cause, bool responds)
{
    put(s.involved, pair(incident, user), user);
    if (responds)
        put(parts_in(incident), pair(user, cause), user);
    else
        g_hash_table_remove(parts_in(incident), pair(user, cause));
}

void stand_down_see_alert(const Wf__Alert *m)
{
    // Watchfire's own requests end with their cause. The offers among them are seen in the incident.
    bool is_request = !*m->service && !g_str_equal(m->signal->source, "Watchfire");

    if (!*m->incident_id)
        return;
    EACH (p, m, people)
        note_part(m->incident_id, p->user, m->id,
                  is_request ? p->paged_at && p->answer != WF__ANSWER__ESCALATE && !p->relieved
                             : *m->service && p->answer == WF__ANSWER__ACKNOWLEDGE);
}

static void see_roles(const Wf__Incident *inc)
{
    EACH (role, inc, roles) {
        if (*role->holder)
            note_part(inc->id, role->holder, "role", true);
        if (role->offer)
            note_part(inc->id, role->offer->to, "offer", true);
    }
}

void stand_down_note_call(const char *user, const ProtobufCMessage *request)
{
    const ProtobufCMessageDescriptor *type = request->descriptor;

    if (type == &wf__change_incident_state_request__descriptor)
        put(s.ended_by, ((const Wf__ChangeIncidentStateRequest *)request)->incident_id, user);
    if (type == &wf__merge_incident_request__descriptor)
        put(s.ended_by, ((const Wf__MergeIncidentRequest *)request)->incident_id, user);
    if (type == &wf__add_task_request__descriptor)
        note_part(((const Wf__AddTaskRequest *)request)->incident_id,
                  ((const Wf__AddTaskRequest *)request)->owner, "task", true);
    if (type == &wf__decline_role_request__descriptor)
        note_part(((const Wf__DeclineRoleRequest *)request)->incident_id, user, "offer", false);
    if (type != &wf__escalate_alert_request__descriptor &&
        type != &wf__snooze_alert_request__descriptor)
        return;
    // Backing out of a request for a commander also declines the command that was offered for it.
    g_autoptr(GList) all = g_hash_table_get_values(s.parts);
    for (const GList *parts = all; parts; parts = parts->next)
        g_hash_table_remove(parts->data, pair(user, "offer"));
}

// --- endings ---

static bool leads_to(const char *incident, const char *other)
{
    while (incident && !g_str_equal(incident, other))
        incident = g_hash_table_lookup(s.merged, incident);
    return incident != NULL;
}

static void expect_ending(const Wf__Incident *inc, const Wf__ListIncidentsResponse *all)
{
    const char *by = g_hash_table_lookup(s.ended_by, inc->id);
    bool goes_on = false;

    EACH (other, all, incidents)
        goes_on |= !other->resolved_at && leads_to(inc->id, other->id);
    EACH (other, all, incidents) {
        g_autoptr(GList) users = g_hash_table_get_values(parts_in(other->id));
        for (const GList *user = users; user && leads_to(other->id, inc->id); user = user->next)
            if (g_strcmp0(user->data, by) != 0)
                answers_expect_ending(user->data, inc->id,
                                      goes_on ? " was merged into " : " is resolved",
                                      time_of(inc->resolved_at));
    }
}

static void judge_recipient(const char *told, const Wf__ListIncidentsResponse *all)
{
    g_autofree char *incident = g_strndup(told, strcspn(told, " "));
    const char *user = told + strlen(incident) + 1;
    bool involved = false;

    EACH (other, all, incidents)
        involved |= leads_to(other->id, incident) &&
                    g_hash_table_contains(s.involved, pair(other->id, user));
    if (!g_hash_table_contains(s.announced, incident))
        report("E/responder-misled", told, "is told of an ending that has not happened");
    else if (!involved || g_strcmp0(g_hash_table_lookup(s.ended_by, incident), user) == 0)
        report("E/responder-bothered", told, "is told the ending, and has no need to be");
}

void stand_down_see_incidents(const Wf__ListIncidentsResponse *all)
{
    EACH (inc, all, incidents) {
        see_roles(inc);
        if (*inc->duplicate_of)
            put(s.merged, inc->id, inc->duplicate_of);
    }
    EACH (inc, all, incidents)
        if (inc->resolved_at && !g_hash_table_contains(s.announced, inc->id)) {
            put(s.announced, inc->id, "");
            expect_ending(inc, all);
        }
    for (guint i = 0; i < s.unjudged->len; i++)
        judge_recipient(s.unjudged->pdata[i], all);
    g_ptr_array_set_size(s.unjudged, 0);
}

void stand_down_note_message(const struct attempt *a, const char *text)
{
    s.failures |= a->health != WORKING;
    if (!g_regex_match_simple("^INC-\\d+ (is resolved|was merged)", text, 0, 0))
        return;
    g_autofree char *incident = g_strndup(text, strcspn(text, " "));
    const char *told = pair(incident, a->user);
    const char *earlier = g_hash_table_lookup(s.arrived, told);

    if (a->channel == WF__CHANNEL__VOICE || a->urgent)
        report("E/responder-woken", told, text);
    if (earlier && !g_str_equal(earlier, a->message) && !s.failures)
        report("E/responder-told-twice", told, text);
    put(s.arrived, told, a->message);
    g_ptr_array_add(s.unjudged, (void *)told);
}
