// SPDX-License-Identifier: Apache-2.0
// Guarantee H. From the commands and the messages, this works out two times for each alert: until when somebody may be
// working on it, and until when somebody surely is. No alert may wait for it after the first, and none of its symptoms may
// page before the second.
#include <string.h>

#include "../facts.h"
#include "causes.h"
#include "watchfire/v1/incident.pb-c.h"

#define WINDOW   (15 * MINUTE)
#define SENDING  (30 * SECOND)
#define WOKEN    (10 * MINUTE)
#define ANSWERED (30 * MINUTE)
#define GRACE    (10 * MINUTE)
#define KEPT     (30 * MINUTE)
#define PLANNER  (2 * HOUR)
#define LONE     (30 * MINUTE)
#define RECEIPT  (3 * SECOND)

enum phase { IDLE, PAGING, HAS_ANSWER, PLANNED, ENDED };

// What is known of an alert, also after it has ended.
struct record {
    Wf__Alert *alert; // as it was last seen
    const struct track *track;
    int64_t seen_until;
    // As a cause.
    enum phase phase;
    int64_t phase_since;
    int64_t may_work_until, works_until;
    int64_t sending_since; // an alert waits for it, although no page has arrived
    int64_t inherited_at;  // the last answer to the leader of its group
    int64_t named_at;
    bool has_grace;
    bool needs_others; // it is acknowledged, and its step goes on for other people
    bool had_others;   // that has been so
    bool was_planned;
    int64_t kept_at; // a commander last kept its symptoms waiting
    // Each service_and_place() that a person may have put behind it. The value is not NULL if they surely have.
    GHashTable *named;
    GHashTable *holding; // the services of its urgent symptoms, each with the time of the first
    // As a symptom.
    GPtrArray *causes; // that have held it
    bool waits, has_waited, waited_for_place, was_quiet, released;
};

struct incident {
    const char *commander;
    user_set may_command;
    int64_t noted_at; // by the commander
};

static struct {
    GHashTable *records;   // by the alert's name
    GHashTable *incidents; // by ID
    int64_t called_at[USERS_MAX];
    int64_t services_changed_at;
} known;

// --- memory ---

static void free_record(void *record)
{
    struct record *r = record;

    wf__alert__free_unpacked(r->alert, NULL);
    g_hash_table_unref(r->named);
    g_hash_table_unref(r->holding);
    g_ptr_array_unref(r->causes);
    g_free(r);
}

void causes_open(void)
{
    memset(&known, 0, sizeof known);
    places_open();
    known.records = g_hash_table_new_full(NULL, NULL, NULL, free_record);
    known.incidents = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
}

void causes_close(void)
{
    places_close();
    g_hash_table_unref(known.records);
    g_hash_table_unref(known.incidents);
}

// NOLINTBEGIN(bugprone-macro-parentheses): item is a declarator
#define EACH_RECORD(item, list)                                                                    \
    for (const GList *item##_at = (list); item##_at; item##_at = item##_at->next)                  \
        for (struct record *item = item##_at->data; item; item = NULL)
// NOLINTEND(bugprone-macro-parentheses)

static struct record *record_with_id(const char *id)
{
    g_autoptr(GList) all = g_hash_table_get_values(known.records);
    struct record *found = NULL;

    EACH_RECORD(r, all) // a merge of spools gives out numbers anew
    if (g_str_equal(r->alert->id, id) && (!found || r->seen_until > found->seen_until))
        found = r;
    return found;
}

static struct record *see(const Wf__Alert *a)
{
    struct record *r = g_hash_table_lookup(known.records, alert_name(a));
    g_autofree uint8_t *packed = g_malloc(wf__alert__get_packed_size(a));

    if (r) {
        r->was_quiet = r->waits && r->alert->state == WF__ALERT_STATE__SILENCED;
        wf__alert__free_unpacked(r->alert, NULL);
    } else {
        r = g_new(struct record, 1);
        *r = (struct record){.track = track_of(a),
                             .seen_until = time_of(a->triggered_at) - 1,
                             .named = g_hash_table_new(NULL, NULL),
                             .holding = g_hash_table_new_full(NULL, NULL, NULL, g_free),
                             .causes = g_ptr_array_new(),
                             .was_quiet = true};
        g_hash_table_insert(known.records, (void *)alert_name(a), r);
    }
    r->alert = wf__alert__unpack(NULL, wf__alert__pack(a, packed), packed);
    return r;
}

static const Wf__Hold *cause_hold_of(const Wf__Alert *a)
{
    const Wf__Hold *h = a->hold ? a->hold : a->ack_hold;

    return h && h->kind == WF__HOLD_KIND__DEPENDENCY ? h : NULL;
}

// --- commands ---

static bool is_among(const char *text, const char *const *list, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (g_str_equal(list[i], text))
            return true;
    return false;
}

// A link ticks its own rows, so its request is NULL. A listed alert is surely held unless the response has skipped it.
static void note_naming(const char *user, const char *cause_id, const char *service,
                        const Wf__HoldAlertsRequest *request,
                        const Wf__HoldAlertsResponse *response)
{
    struct record *cause = record_with_id(cause_id);

    known.called_at[user_index(user)] = cause->named_at = seen.now;
    cause->released |= cause->has_waited; // a symptom that is named as the cause pages
    EACH (a, seen.alerts, alerts) {
        void *group = (void *)service_and_place(a);
        bool listed = request && is_among(a->id, request->alert_ids, request->n_alert_ids);
        if (!g_str_equal(a->service, service) ||
            !(listed || ((!request || request->n_alert_ids == 0) && !are_apart(a, cause->alert))))
            continue;
        bool sure = request && a->urgency == WF__URGENCY__HIGH &&
                    ABS(time_of(a->triggered_at) - time_of(cause->alert->triggered_at)) < WINDOW;
        if (response)
            EACH (skipped, response, skipped)
                sure &= !g_str_equal(skipped->alert_id, a->id);
        if (sure || !g_hash_table_contains(cause->named, group))
            g_hash_table_insert(cause->named, group, sure ? group : NULL);
    }
}

void causes_note_naming(const char *user, const char *cause_id, const char *service)
{
    note_naming(user, cause_id, service, NULL, NULL);
}

static gboolean is_of_service(void *group, void *unused, void *service)
{
    (void)unused;
    return g_str_has_prefix(group, service) && ((char *)group)[strlen(service)] == '/';
}

static void note_longer_wait(const char *user, const char *cause_id)
{
    struct record *cause = record_with_id(cause_id);

    known.called_at[user_index(user)] = cause->kept_at = seen.now;
}

void causes_note_release(const char *behind, const char *service)
{
    EACH (a, seen.alerts, alerts) {
        const Wf__Hold *h = cause_hold_of(a);
        if (h && g_str_equal(a->service, service) &&
            (g_str_equal(h->alert_id, behind) || g_str_equal(h->place_hold_id, behind) ||
             is_hold_of(h->place_hold_id, behind)))
            see(a)->released = true;
    }
}

static void note_way_out(const ProtobufCMessage *request)
{
    const Wf__EscalateAlertRequest *escalate =
        AS(escalate_alert_request, Wf__EscalateAlertRequest, request);
    const Wf__ReassignAlertRequest *reassign =
        AS(reassign_alert_request, Wf__ReassignAlertRequest, request);
    const Wf__MoveAlertRequest *move = AS(move_alert_request, Wf__MoveAlertRequest, request);
    const Wf__UnacknowledgeAlertRequest *withdraw =
        AS(unacknowledge_alert_request, Wf__UnacknowledgeAlertRequest, request);
    struct record *r = record_with_id(escalate   ? escalate->alert_id
                                      : reassign ? reassign->alert_id
                                      : move     ? move->alert_id
                                      : withdraw ? withdraw->alert_id
                                                 : "");

    if (r && r->has_waited)
        r->released |= move       ? !g_str_equal(move->service, r->alert->service)
                       : withdraw ? r->alert->state == WF__ALERT_STATE__ACKNOWLEDGED
                                  : true;
}

static void note_incident(const char *user, const ProtobufCMessage *request,
                          const ProtobufCMessage *response)
{
    const Wf__DeclareIncidentResponse *declared =
        AS(declare_incident_response, Wf__DeclareIncidentResponse, response);
    const Wf__OfferRoleRequest *offer = AS(offer_role_request, Wf__OfferRoleRequest, request);
    const Wf__AddNoteRequest *note = AS(add_note_request, Wf__AddNoteRequest, request);
    struct incident *inc = g_hash_table_lookup(known.incidents, offer  ? offer->incident_id
                                                                : note ? note->incident_id
                                                                       : "");

    if (declared) {
        inc = g_new0(struct incident, 1);
        inc->commander = g_intern_string(declared->incident->commander);
        inc->may_command = user_bit(inc->commander);
        g_hash_table_insert(known.incidents, g_strdup(declared->incident->id), inc);
    } else if (inc && offer) {
        inc->may_command |= user_bit(offer->to);
    } else if (inc && inc->may_command == user_bit(user)) {
        inc->noted_at = seen.now;
    }
}

void causes_note_call(const char *user, const ProtobufCMessage *request,
                      const ProtobufCMessage *response)
{
    const Wf__HoldAlertsResponse *held = AS(hold_alerts_response, Wf__HoldAlertsResponse, response);
    const Wf__ReleaseAlertsResponse *released =
        AS(release_alerts_response, Wf__ReleaseAlertsResponse, response);

    if (strstr(request->descriptor->short_name, "Service") ||
        strstr(request->descriptor->short_name, "Team"))
        known.services_changed_at = seen.now;
    else if (request->descriptor != &wf__trigger_alert_request__descriptor ||
             *((const Wf__TriggerAlertRequest *)request)->incident_id)
        known.called_at[user_index(user)] = seen.now;
    note_way_out(request);
    note_incident(user, request, response);
    places_note_call(request, response);
    if (held && held->waits_until)
        note_longer_wait(user, held->cause->id);
    else if (held)
        EACH (service, held, services)
            note_naming(user, held->cause->id, service, (const void *)request, held);
    if (!released)
        return;
    const Wf__ReleaseAlertsRequest *release = (const void *)request;
    EACH (service, released, services) {
        if (release->undo)
            g_hash_table_foreach_remove(record_with_id(release->behind)->named, is_of_service,
                                        (void *)service);
        else
            causes_note_release(release->behind, service);
    }
}

struct activity commander_activity(const char *incident)
{
    const struct incident *inc = g_hash_table_lookup(known.incidents, incident);
    struct activity activity = {inc ? inc->commander : "", 0, inc ? inc->noted_at : 0};

    EACH (u, seen.config.users, users)
        if (inc && (inc->may_command & user_bit(u->name)))
            activity.maybe_at = MAX(activity.maybe_at, MAX(known.called_at[user_index(u->name)],
                                                           responded_at(u->name, false)));
    return activity;
}

// --- who works on an alert ---

static bool is_ordinary(const Wf__Alert *a)
{
    return *a->service && !a->kind && !a->drill && !a->signal->test;
}

static const Wf__PagedPerson *holder_of(const Wf__Alert *a)
{
    EACH (p, a, people)
        if (a->state == WF__ALERT_STATE__ACKNOWLEDGED && g_str_equal(p->user, a->acknowledged_by))
            return p;
    return NULL;
}

static void follow_answer(struct record *r)
{
    const struct incident *inc = g_hash_table_lookup(known.incidents, r->alert->incident_id);
    const Wf__PagedPerson *holder = holder_of(r->alert);
    int64_t may = MAX(MAX(commands_on(r->track->key)->answered_at, r->inherited_at), r->named_at);

    may = MAX(may, commander_activity(r->alert->incident_id).maybe_at);
    r->may_work_until = r->alert->shadow ? NEVER : may + ANSWERED + SENDING;
    r->works_until = holder ? time_of(holder->answered_at) + ANSWERED : 0;
    if (inc && r->alert->ack_hold && r->alert->ack_hold->kind == WF__HOLD_KIND__INCIDENT)
        r->works_until = MAX(r->works_until, inc->noted_at + ANSWERED);
}

// Further pages count only if a person or a change may have started the alert again.
static void follow_pages(struct record *r)
{
    const GPtrArray *attempts = attempts_for(r->track);
    int64_t disturbed = MAX(MAX(seen.changed_at, r->named_at), commands_on(r->track->key)->last_at);
    bool restarted = disturbed > r->phase_since + SECOND || r->had_others;

    r->may_work_until = r->works_until = 0;
    EACH_ATTEMPT (a, attempts) {
        if (a->health != WORKING || !wakes(a->channel) || a->created_at < r->phase_since)
            continue;
        if (r->may_work_until == 0 || restarted)
            r->may_work_until = MAX(r->may_work_until, a->sent_at + RECEIPT + WOKEN);
        bool has_arrived = a->ends_at == a->sent_at || (a->has_receipt && a->ends_at < seen.since);
        if (has_arrived && (r->works_until == 0 || a->created_at + WOKEN < r->works_until))
            r->works_until = a->created_at + WOKEN;
    }
}

static bool is_planned(const Wf__Alert *a)
{
    const Wf__Hold *h = a->hold || a->ack_ends_at ? a->hold : a->ack_hold;

    return h && h->kind == WF__HOLD_KIND__MAINTENANCE && !a->shadow;
}

// Returns until when the request to a planner may count as work. One that has ended may have had an answer just before.
static int64_t request_counts_until(struct record *request)
{
    int64_t asked = time_of(request->alert->triggered_at), answered = 0;

    EACH (p, request->alert, people)
        answered =
            MAX(answered, p->answer == WF__ANSWER__ACKNOWLEDGE ? time_of(p->answered_at) : 0);
    EACH (u, seen.config.users, users)
        if (request->seen_until != seen.now && responded_at(u->name, false) >= request->seen_until)
            answered = MAX(answered, request->seen_until + 1);
    if (answered != 0)
        return answered + PLANNER;
    if (request->seen_until == seen.now)
        follow_pages(request);
    return MAX(request->may_work_until, asked + SENDING);
}

static void follow_plan(struct record *r, const GList *all)
{
    r->may_work_until = r->works_until = 0;
    EACH_RECORD(request, all)
    {
        if (request->alert->kind != WF__ALERT_KIND__MAINTENANCE_CAUSE)
            continue;
        r->may_work_until = MAX(r->may_work_until, request_counts_until(request));
        const Wf__PagedPerson *planner = holder_of(request->alert);
        if (planner && planner->answer == WF__ANSWER__ACKNOWLEDGE &&
            request->seen_until == seen.now && r->alert->hold &&
            g_str_equal(request->alert->worded_from->id, r->alert->id) &&
            seen.changed_at < time_of(request->alert->triggered_at))
            r->works_until = time_of(planner->answered_at) + PLANNER;
    }
}

static void follow_end(struct record *r)
{
    bool by_person = *r->alert->merged_into ||
                     commands_on(r->track->key)->resolved_at >= r->seen_until ||
                     r->phase == HAS_ANSWER;

    r->has_grace = r->phase == HAS_ANSWER && r->works_until > seen.since;
    if (r->has_grace)
        r->works_until = r->seen_until + GRACE;
    if (r->phase == PLANNED)
        r->works_until = 0;
    if (r->phase == HAS_ANSWER || r->phase == PLANNED || (r->phase == PAGING && by_person))
        r->may_work_until = seen.since + GRACE;
    else if (r->phase == PAGING && r->may_work_until == 0)
        r->may_work_until = seen.since + SENDING;
    r->phase = ENDED;
    r->phase_since = r->seen_until;
}

static void follow(struct record *r)
{
    const Wf__Alert *a = r->alert;
    const struct track *leader = r->track->answer.leader;
    enum phase phase = !is_ordinary(a) || a->urgency != WF__URGENCY__HIGH ? IDLE
                       : is_planned(a) && !*a->merged_into                ? PLANNED
                       : a->hold                                          ? IDLE
                       : *a->merged_into                                  ? ENDED
                       : a->shadow || holder_of(a)                        ? HAS_ANSWER
                                                                          : PAGING;

    if (leader) {
        const struct record *of_leader = g_hash_table_lookup(known.records, leader->name);
        r->inherited_at =
            MAX(commands_on(leader->key)->answered_at, of_leader ? of_leader->inherited_at : 0);
    }
    if (r->has_waited && r->track->answer.worse_at > r->seen_until)
        r->released = true;
    if (phase == ENDED && r->phase != ENDED) {
        follow_end(r);
    } else if (phase != r->phase ||
               (phase == PAGING && r->track->answer.worse_at > r->seen_until)) {
        if (phase != PAGING || !r->needs_others) // otherwise their pages still count
            r->phase_since = r->seen_until + 1;
        r->phase = phase;
        r->may_work_until = r->works_until = r->sending_since = 0;
        r->has_grace = false;
    }
    if (phase == HAS_ANSWER)
        follow_answer(r);
    else if (phase == PAGING)
        follow_pages(r);
    r->needs_others = phase == HAS_ANSWER && a->escalates_at;
    r->had_others |= r->needs_others;
    r->was_planned |= phase == PLANNED;
    r->waits = cause_hold_of(a) != NULL;
    r->has_waited |= r->waits;
    r->waited_for_place |= r->waits && *cause_hold_of(a)->place_hold_id;
    r->seen_until = seen.now;
}

// --- which alerts belong together ---

static bool depends_on(const char *name, const char *other)
{
    const Wf__Service *s = service_named(name);

    if (s)
        EACH (needed, s, depends_on)
            if (g_str_equal(needed, other) || depends_on(needed, other))
                return true;
    return false;
}

static const char *label_of(const Wf__Alert *a, const char *name)
{
    EACH (label, a->signal, labels)
        if (g_str_equal(label->name, name))
            return label->value;
    return "";
}

static bool has_same_labels(const Wf__Alert *a, const Wf__Alert *cause)
{
    const Wf__Service *s = service_named(cause->service);

    if (s)
        EACH (name, s, inhibit_equal)
            if (g_str_equal(name, "env")
                    ? !*environment_of(a) != !*environment_of(cause)
                    : !*label_of(a, name) || !g_str_equal(label_of(a, name), label_of(cause, name)))
                return false;
    return s != NULL;
}

static bool began_together(const Wf__Alert *a, const struct record *cause, int64_t window)
{
    int64_t opened = time_of(a->triggered_at), worse = cause->track->answer.worse_at;

    return (cause->phase == PLANNED && opened >= time_of(cause->alert->triggered_at)) ||
           ABS(opened - time_of(cause->alert->triggered_at)) <= window ||
           (worse != 0 && ABS(opened - worse) <= window);
}

static bool is_named(const Wf__Alert *a, const struct record *cause)
{
    return g_hash_table_contains(cause->named, service_and_place(a)) &&
           !g_str_equal(a->service, cause->alert->service) &&
           !depends_on(cause->alert->service, a->service);
}

static bool is_dependent(const Wf__Alert *a, const struct record *cause)
{
    return depends_on(a->service, cause->alert->service) &&
           cause->alert->signal->severity <= a->signal->severity && !are_apart(a, cause->alert);
}

// True if the cause had held urgent alerts of another service before that time.
static bool was_widespread(const struct record *cause, const char *service, int64_t before)
{
    GHashTableIter services;
    void *name, *since;

    g_hash_table_iter_init(&services, cause->holding);
    while (g_hash_table_iter_next(&services, &name, &since))
        if (!g_str_equal(name, service) && *(int64_t *)since < before)
            return true;
    return false;
}

// --- an alert that waits ---

static void note_hold(struct record *r, struct record *cause)
{
    void *service = (void *)g_intern_string(r->alert->service);

    if (!g_ptr_array_find(r->causes, cause, NULL))
        g_ptr_array_add(r->causes, cause);
    if (r->alert->urgency == WF__URGENCY__HIGH && !g_hash_table_contains(cause->holding, service))
        g_hash_table_insert(cause->holding, service, g_memdup2(&seen.since, sizeof seen.since));
}

static bool may_be_sending(struct record *cause)
{
    bool has_phone = false;

    EACH (p, cause->alert, people)
        EACH_WAY (c, p->user)
            has_phone |= wakes(c->channel);
    if (cause->sending_since == 0)
        cause->sending_since = MAX(seen.since, cause->phase_since);
    return cause->phase == PAGING && (has_phone || seen.ways_changed_at > cause->phase_since) &&
           (cause->may_work_until == 0 || seen.changed_at > cause->phase_since) &&
           seen.now <= cause->sending_since + SENDING + tolerance();
}

static void check_match(const struct record *r, const struct record *cause)
{
    const Wf__Alert *a = r->alert;
    const Wf__Service *s = service_named(a->service);
    bool in_time = began_together(a, cause, WINDOW + SECOND) || cause->was_planned;
    bool widespread = cause->was_planned || cause->kept_at != 0;

    for (guint i = 0; i < r->causes->len; i++) {
        const struct record *earlier = r->causes->pdata[i];
        in_time |= earlier != cause && g_str_equal(earlier->alert->service, cause->alert->service);
        widespread |= was_widespread(earlier, a->service, NEVER);
    }
    g_autoptr(GList) all = g_hash_table_get_values(known.records);
    EACH_RECORD(other, all) // a cause that holds it need not be the one that it shows
    widespread |= (other->phase == PAGING || other->may_work_until > seen.since) &&
                  (is_named(a, other) || other->was_planned || other->kept_at != 0 ||
                   was_widespread(other, a->service, NEVER));
    // A recovered cause keeps the symptoms that it had under the earlier settings.
    REQUIRE((is_ordinary(a) && in_time && (is_named(a, cause) || is_dependent(a, cause)) &&
             has_same_labels(a, cause->alert)) ||
                (cause->phase == ENDED && known.services_changed_at > cause->phase_since),
            "H/no-symptom", "%s waits for %s", r->track->name, cause->track->name);
    int64_t limit =
        time_of(a->triggered_at) + length_of(s->inhibit_for, widespread ? 24 * HOUR : LONE);
    REQUIRE(!is_overdue(MAX(limit, time_of(a->ack_ends_at))), "H/waits-too-long",
            "%s was to wait until %s at most", r->track->name, clock_of(limit));
}

static void check_waiting(struct record *r)
{
    const char *name = r->track->name, *id = cause_hold_of(r->alert)->alert_id;
    struct record *cause = record_with_id(id);

    if (*cause_hold_of(r->alert)->place_hold_id)
        check_place_wait(r->alert, cause_hold_of(r->alert)->place_hold_id);
    if (near_outage(seen.since))
        return;
    REQUIRE(!r->released, "H/released-alert-waits", "%s waits for %s", name,
            cause_hold_of(r->alert)->cause);
    if (!*id)
        return;
    if (!cause) {
        violate("H/no-cause", "%s waits for %s, which nobody has seen", name, id);
        return;
    }
    // Before a merge, the cluster may have paged for a cause that a person had resolved.
    if (cause->phase == ENDED && near_outage(cause->phase_since))
        cause->may_work_until = MAX(cause->may_work_until, seen.outage_ended + GRACE);
    REQUIRE(seen.now <= cause->may_work_until + tolerance() || may_be_sending(cause),
            "H/waits-for-nobody", "%s waits for %s, on which nobody has worked since %s", name,
            cause->track->name, clock_of(cause->may_work_until));
    check_match(r, cause);
}

// --- an alert that pages ---

static bool is_restricted(const Wf__Service *s)
{
    EACH (team, seen.config.teams, teams)
        if (team->restricted &&
            (g_str_equal(team->name, s->team) || g_str_equal(team->name, s->owner_team)))
            return true;
    return false;
}

static bool must_hold(const struct record *cause, const struct record *r)
{
    const Wf__Alert *a = r->alert;
    int64_t opened = time_of(a->triggered_at);
    bool named = is_named(a, cause) && g_hash_table_lookup(cause->named, service_and_place(a)) &&
                 (!r->has_waited ||
                  (r->causes->len == 1 && r->causes->pdata[0] == cause && !r->waited_for_place));
    bool stops_pages = cause->phase == HAS_ANSWER || cause->phase == PLANNED || cause->has_grace;

    if (cause == r || cause->works_until <= seen.since + tolerance() || cause->alert->shadow ||
        cause->alert->doubted || (cause->phase == ENDED && opened >= cause->phase_since) ||
        known.services_changed_at >= MIN(opened, time_of(cause->alert->triggered_at)))
        return false;
    // Escalating a cause does not restart its ten minutes, and a partial acknowledgement voids earlier pages.
    if (!stops_pages &&
        (commands_on(cause->track->key)->asked_to_page_at != 0 || cause->had_others))
        return false;
    // A server without a quorum may have seen other pages and answers, or have paged first.
    if (cause->phase != HAS_ANSWER && had_outage_since(MIN(opened, cause->phase_since)))
        return false;
    int64_t limit = length_of(service_named(a->service)->inhibit_for,
                              named || cause->phase == PLANNED ||
                                      was_widespread(cause, a->service, opened + LONE)
                                  ? 24 * HOUR
                                  : LONE);
    return (stops_pages || r->was_quiet) && (named || is_dependent(a, cause)) &&
           began_together(a, cause, WINDOW - SECOND) && has_same_labels(a, cause->alert) &&
           seen.since + tolerance() < opened + limit;
}

static void check_paging(const struct record *r, const GList *all)
{
    const Wf__Alert *a = r->alert;

    if (a->state != WF__ALERT_STATE__TRIGGERED || a->urgency != WF__URGENCY__HIGH ||
        !is_ordinary(a) || r->released || r->track->answer.worse_at != 0 || a->moved ||
        *a->incident_id || commands_on(r->track->key)->asked_to_page_at != 0 ||
        near_outage(seen.since) || is_restricted(service_named(a->service)))
        return;
    check_place_pages(a);
    EACH_RECORD(cause, all)
    REQUIRE(!must_hold(cause, r), "H/symptom-pages",
            "%s pages, although somebody works on %s until %s", r->track->name, cause->track->name,
            clock_of(cause->works_until));
}

void check_causes(void)
{
    EACH (a, seen.alerts, alerts)
        follow(see(a));
    g_autoptr(GList) all = g_hash_table_get_values(known.records);
    EACH_RECORD(r, all)
    if (r->seen_until != seen.now) {
        r->waits = false;
        places_note_resolved(r->alert);
        if (r->phase != ENDED)
            follow_end(r);
    }
    EACH_RECORD(r, all)
    if (r->phase == PLANNED)
        follow_plan(r, all);
    else if (r->kept_at != 0)
        r->may_work_until = r->works_until = r->kept_at + KEPT;
    EACH_RECORD(r, all) // first of all, because it shows which outages are widespread
    if (r->waits && record_with_id(cause_hold_of(r->alert)->alert_id))
        note_hold(r, record_with_id(cause_hold_of(r->alert)->alert_id));
    EACH_RECORD(r, all)
    if (r->waits)
        check_waiting(r);
    else if (r->seen_until == seen.now)
        check_paging(r, all);
}
