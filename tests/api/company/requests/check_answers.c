// SPDX-License-Identifier: Apache-2.0
// Guarantee G. Whatever happens to a request is a piece of news, which a message must bring to the person who asked.
// The checker reads messages as that person does: it looks for the name, the outcome and the subject.
#include <string.h>

#include "proto/fields.h"
#include "requests.h"

#define ANSWER_WITHIN (5 * MINUTE)
#define PROMPTLY      MINUTE        // if nothing fails
#define EVENTUALLY    (10 * MINUTE) // while one of the asker's contact methods works

enum { WRITTEN_CHANNELS = 3, ATTEMPTS = 24 }; // docs/reference/delivery.md
static const char *const providers[WRITTEN_CHANNELS] = {"ntfy", "sms", "email"};
enum { BY_SMS = 2 }; // its bit in a set of those

struct news {
    const char *asker;
    const char *name, *outcome, *subject; // passages of the message
    int64_t happened_at;
    bool owed;      // false: it is true, but it was told or is outdated
    bool quiet;     // it goes by SMS only to somebody who has nothing else
    bool disturbed; // since then, the quorum or one of the asker's providers has failed
    int64_t working[WRITTEN_CHANNELS]; // for so long
    struct news *replaced;
    bool replaced_was_owed;
};

struct message {
    const char *user, *text, *provider;
    int64_t created_at;
    enum health health;
};

// An offer of a role, as it was last seen.
struct offer {
    const char *by, *to;
    int64_t expires_at;
};

static struct {
    GPtrArray *violations, *news;
    GArray *messages;
    guint n_judged;
    GHashTable *channels;  // by user: a bit for each of providers[]
    GHashTable *latest;    // by request and person: their newest news
    GHashTable *offers;    // by incident and role
    GHashTable *times;     // by cover request: when it was first seen
    GHashTable *declining; // users whose calls since the last look can have declined an offer
    GHashTable *answers;   // by request and person: the last one that a call has returned
    GStringChunk *strings;
    const char *last_user;
} g;

static const char *G_GNUC_PRINTF(1, 2) text_of(const char *format, ...)
{
    va_list args;

    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    return g_string_chunk_insert_const(g.strings, text);
}

void answers_violate(const char *kind, const char *text)
{
    for (guint i = 0; i < g.violations->len; i++)
        if (((struct violation *)g.violations->pdata[i])->kind == kind)
            return;
    g_ptr_array_add(g.violations,
                    g_memdup2(&(struct violation){kind, g_strdup(text)}, sizeof(struct violation)));
}

void answers_open(GPtrArray *violations)
{
    g = (__typeof__(g)){.violations = violations,
                        .news = g_ptr_array_new_with_free_func(g_free),
                        .messages = g_array_new(FALSE, FALSE, sizeof(struct message)),
                        .channels = g_hash_table_new(g_str_hash, g_str_equal),
                        .latest = g_hash_table_new(NULL, NULL),
                        .offers = g_hash_table_new_full(NULL, NULL, NULL, g_free),
                        .times = g_hash_table_new_full(NULL, NULL, NULL, g_free),
                        .strings = g_string_chunk_new(4096),
                        .declining = g_hash_table_new(g_str_hash, g_str_equal),
                        .answers = g_hash_table_new(NULL, NULL),
                        .last_user = ""};
}

void answers_close(void)
{
    g_ptr_array_unref(g.news);
    g_array_unref(g.messages);
    g_hash_table_unref(g.channels);
    g_hash_table_unref(g.latest);
    g_hash_table_unref(g.offers);
    g_hash_table_unref(g.times);
    g_hash_table_unref(g.answers);
    g_hash_table_unref(g.declining);
    g_string_chunk_free(g.strings);
}

void answers_note_contact(const char *user, Wf__Channel channel)
{
    int bit = channel == WF__CHANNEL__NTFY    ? 1
              : channel == WF__CHANNEL__SMS   ? BY_SMS
              : channel == WF__CHANNEL__EMAIL ? 4
                                              : 0;

    bit |= GPOINTER_TO_INT(g_hash_table_lookup(g.channels, user));
    g_hash_table_insert(g.channels, (void *)text_of("%s", user), GINT_TO_POINTER(bit));
}

// --- news ---

static bool says(const struct message *m, const struct news *n);

static bool was_sent(const struct news *n)
{
    for (guint i = 0; i < g.messages->len; i++)
        if (says(&g_array_index(g.messages, struct message, i), n))
            return true;
    return false;
}

// Newer news of the same request and person replaces what was not told yet. The same news counts once, also if the
// person has said something else in between that the asker never heard.
static struct news *add_news(const char *request, const char *asker, const char *name,
                             const char *outcome, const char *subject, int64_t at)
{
    void *key = (void *)text_of("%s %s", request, name);
    struct news *n = g_hash_table_lookup(g.latest, key);

    if (n && g_str_equal(n->outcome, outcome))
        return n;
    struct news *replaced = n;
    bool was_owed = n && n->owed;
    if (n)
        n->owed = false;
    for (; n && n->replaced && !was_sent(n); n = n->replaced)
        if (g_str_equal(n->replaced->outcome, outcome)) {
            n->replaced->owed = n->replaced_was_owed;
            g_hash_table_insert(g.latest, key, n->replaced);
            return n->replaced;
        }
    n = g_new0(struct news, 1);
    *n = (struct news){text_of("%s", asker),
                       text_of("%s", name),
                       outcome,
                       subject,
                       .happened_at = at,
                       .owed = true,
                       .replaced = replaced,
                       .replaced_was_owed = was_owed};
    g_hash_table_insert(g.latest, key, n);
    g_ptr_array_add(g.news, n);
    return n;
}

void answers_expect_ending(const char *user, const char *incident, const char *outcome, int64_t at)
{
    add_news(text_of("end %s %" G_GINT64_FORMAT, user, at), user, incident, outcome,
             text_of("%s", incident), at)
        ->quiet = true;
}

static void *answer_key(const Wf__Alert *m, const Wf__PagedPerson *p)
{
    return (void *)text_of("%s %s", alert_name(m), p->user);
}

static void keep_answers(const ProtobufCMessage *response)
{
    for (struct wf_field_iter it = wf_fields_of(response); wf_field_next(&it);) {
        const Wf__Alert *m = (const void *)it.nested;
        if (!m || m->base.descriptor != &wf__alert__descriptor)
            continue;
        EACH (p, m, people)
            if (p->answer != WF__ANSWER__RESOLVE)
                g_hash_table_insert(g.answers, answer_key(m, p), GINT_TO_POINTER(p->answer));
    }
}

static void see_person(const Wf__Alert *m, const Wf__PagedPerson *p, const char *subject)
{
    static const char *const outcomes[] = {[WF__ANSWER__ACKNOWLEDGE] = " accepted ",
                                           [WF__ANSWER__ESCALATE] = " declined ",
                                           [WF__ANSWER__SNOOZE] = " will join later"};
    // Closing a request replaces the person's answer. A spool brings both at once.
    int answer = p->answer == WF__ANSWER__RESOLVE
                     ? GPOINTER_TO_INT(g_hash_table_lookup(g.answers, answer_key(m, p)))
                     : (int)p->answer;
    const char *asker = m->signal->source, *outcome = outcomes[answer];
    int64_t deadline = p->paged_at ? time_of(p->paged_at) + ANSWER_WITHIN : NEVER;
    int64_t waited_until = outcome ? time_of(p->answered_at) : seen.now;
    // One commander is enough, and one member of a team. A request ends with its alert or incident.
    bool spared = p->relieved || (m->for_commander && *m->acknowledged_by);
    bool moot = m->resolved_at || spared;
    const struct news *last = g_hash_table_lookup(g.latest, text_of("%s %s", m->id, p->user));

    if (waited_until >= deadline && !last)
        add_news(m->id, asker, p->user, " did not answer ", subject, deadline);
    struct news *known = g_hash_table_lookup(g.latest, text_of("%s %s", m->id, p->user));
    if (known && p->relieved)
        known->owed = false;
    if (outcome)
        add_news(m->id, asker, p->user, outcome, subject, time_of(p->answered_at));
    else if (known && m->resolved_at &&
             g_str_equal(known->outcome, " did not answer ")) // both are true
        add_news(m->id, asker, p->user, " had not accepted ", subject, time_of(m->resolved_at))
            ->owed = false;
    else if (known && moot)
        known->owed = false;
    else if (m->resolved_at && p->paged_at && !spared)
        add_news(m->id, asker, p->user, " had not accepted ", subject, time_of(m->resolved_at))
            ->owed &=
            !g_str_equal(m->resolved_by, asker) && !g_str_equal(m->resolved_by, "watchfire");
}

void answers_see_alert(const Wf__Alert *m)
{
    if (*m->service || g_str_equal(m->signal->source, "Watchfire"))
        return;
    const char *subject =
        m->for_commander ? text_of("for %s", m->worded_from->id) : text_of("request %s", m->id);
    EACH (p, m, people)
        if (!g_str_equal(p->user, m->signal->source))
            see_person(m, p, subject);
}

static void end_offer(const Wf__Incident *inc, const struct offer *o, const char *holder)
{
    bool declined = g_hash_table_contains(g.declining, o->to);
    bool expired = seen.now >= o->expires_at;
    const char *outcome = g_str_equal(holder, o->to) ? " accepted "
                          : expired                  ? " did not answer "
                          : declined                 ? " declined "
                                                     : " had not accepted ";
    struct news *n =
        add_news(text_of("offer %" G_GINT64_FORMAT, o->expires_at), o->by, o->to, outcome,
                 text_of("in %s", inc->id), MIN(o->expires_at, seen.now - SECOND));

    n->owed = !inc->resolved_at && (expired || !g_str_equal(g.last_user, o->by));
}

void answers_see_incident(const Wf__Incident *inc)
{
    for (int role = WF__INCIDENT_ROLE__COMMANDER; role <= WF__INCIDENT_ROLE__LIAISON; role++) {
        void *key = (void *)text_of("%s %d", inc->id, role);
        const struct offer *was = g_hash_table_lookup(g.offers, key);
        const Wf__RoleOffer *is = NULL;
        const char *holder = "";
        EACH (r, inc, roles)
            if ((int)r->role == role) {
                is = r->offer;
                holder = r->holder;
            }
        // A spool can bring a decline together with an acceptance, which is followed by a new offer.
        if (was && (!is || !g_str_equal(is->to, was->to) ||
                    (time_of(is->expires_at) != was->expires_at &&
                     g_hash_table_contains(g.declining, was->to))))
            end_offer(inc, was, holder);
        g_hash_table_remove(g.offers, key);
        if (is)
            g_hash_table_insert(
                g.offers, key,
                g_memdup2(&(struct offer){text_of("%s", is->by), text_of("%s", is->to),
                                          time_of(is->expires_at)},
                          sizeof(struct offer)));
    }
}

static bool is_on_call(const char *user, const Wf__OnCall *now)
{
    for (size_t i = 0; i < now->n_users; i++)
        if (g_str_equal(now->users[i], user))
            return true;
    return false;
}

// The requester must know by the time that a shift begins, or five minutes after asking if it is still running then.
void answers_see_cover_request(const Wf__Override *o, const Wf__OnCall *now)
{
    void *key = (void *)text_of("%s", *o->time_off ? o->time_off : o->id);
    int64_t *asked = g_hash_table_lookup(g.times, key);

    if (!asked)
        g_hash_table_insert(g.times, key, asked = g_memdup2(&seen.now, sizeof seen.now));
    if (o->shifts->count > 0 && is_on_call(o->instead_of, now) &&
        seen.now >= MAX(time_of(o->shifts->starts_at), *asked + ANSWER_WITHIN))
        add_news(key, o->instead_of, "you",
                 o->in_return && !*o->time_off ? "Nobody has agreed to swap with"
                                               : "Nobody has agreed to cover",
                 "in ops", *asked - SECOND);
}

void answers_note_call(const char *user, const char *method, const ProtobufCMessage *request,
                       const ProtobufCMessage *response)
{
    const Wf__AcceptShiftResponse *accepted = (const void *)response;
    const Wf__DeclineShiftResponse *declined = (const void *)response;
    const Wf__RequestTimeOffResponse *away = (const void *)response;

    g.last_user = text_of("%s", user);
    keep_answers(response);
    // Declining or postponing a request for a commander also declines the command that was offered for it.
    if (strstr(method, "/DeclineRole") || strstr(method, "/WithdrawOffer") ||
        strstr(method, "/EscalateAlert") || strstr(method, "/SnoozeAlert"))
        g_hash_table_add(g.declining, (void *)g.last_user);
    // Time off that grows is a new request, and colleagues get their five minutes again.
    if (request->descriptor == &wf__request_time_off_request__descriptor && away->time_off &&
        time_of(away->time_off->updated_at) >= seen.now)
        g_hash_table_remove(g.times, text_of("%s", away->time_off->id));
    if (request->descriptor == &wf__accept_shift_request__descriptor)
        add_news(text_of("%s accepted", accepted->override->id), accepted->override->instead_of,
                 user, " accepted your ", " request in ", seen.now);
    if (request->descriptor == &wf__decline_shift_request__descriptor)
        add_news(declined->override->id, declined->override->instead_of, user, " declined your ",
                 " request in ", seen.now)
            ->owed &= time_of(declined->override->updated_at) >= seen.now;
}

// --- messages ---

// "bo, cy accepted your request for a commander for ALT-1". ALT-1 is not ALT-12.
static bool says(const struct message *m, const struct news *n)
{
    const char *outcome = strstr(m->text, n->outcome), *name = strstr(m->text, n->name);
    const char *subject = strstr(m->text, n->subject);
    // A commander who has declared the incident has accepted.
    if (!outcome && g_str_equal(n->outcome, " accepted "))
        outcome = strstr(m->text, " declared ");
    return g_str_equal(m->user, n->asker) && m->created_at >= n->happened_at && outcome && name &&
           (name < outcome || g_str_equal(n->name, "you")) && subject &&
           !g_ascii_isdigit(subject[strlen(n->subject)]) &&
           !strstr(m->text, " had not ") == !strstr(n->outcome, " had not ");
}

static bool is_answer(const char *text)
{
    return strstr(text, " your re") || strstr(text, " your offer ") || strstr(text, " declared ");
}

void answers_note_message(const struct attempt *a, const char *text)
{
    const struct message m = {text_of("%s", a->user), text_of("%s", text),
                              text_of("%s", a->provider), a->created_at, a->health};

    if (a->channel == WF__CHANNEL__VOICE && (is_answer(text) || strstr(text, " cover")))
        answers_violate("G/call", text_of("%s is called to hear: %s", a->user, text));
    g_array_append_val(g.messages, m);
}

// The news may be seen up to a minute after its message.
static void check_truth(void)
{
    for (; g.n_judged < g.messages->len; g.n_judged++) {
        const struct message *m = &g_array_index(g.messages, struct message, g.n_judged);
        bool founded = !is_answer(m->text);
        if (m->created_at + PROMPTLY > seen.now)
            return;
        for (guint i = 0; i < g.news->len && !founded; i++)
            founded = says(m, g.news->pdata[i]);
        if (!founded)
            answers_violate("G/untrue", text_of("%s is told: %s", m->user, m->text));
    }
}

static bool has_arrived(const struct news *n)
{
    for (guint i = g.messages->len; i-- > 0;) {
        const struct message *m = &g_array_index(g.messages, struct message, i);
        if (m->health == WORKING && says(m, n))
            return true;
    }
    return false;
}

// Returns how many of a message's attempts the provider has used up. A refusal uses up all.
static int failed_attempts(const struct news *n, const char *provider)
{
    int failed = 0;

    for (guint i = 0; i < g.messages->len; i++) {
        const struct message *m = &g_array_index(g.messages, struct message, i);
        if (m->health != WORKING && g_str_equal(m->provider, provider) && says(m, n))
            failed += m->health < UNREACHABLE ? ATTEMPTS : 1;
    }
    return failed;
}

// Returns for how long the best of the asker's contact methods has worked. One without attempts left does not count.
static int64_t add_time(struct news *n, int64_t ms, bool quorum)
{
    int channels = GPOINTER_TO_INT(g_hash_table_lookup(g.channels, n->asker));
    int64_t best = 0;

    if (n->quiet && channels != BY_SMS)
        channels &= ~BY_SMS;
    for (int i = 0; i < WRITTEN_CHANNELS; i++) {
        enum health health = health_of(providers[i]);
        if (!(channels & 1 << i))
            continue;
        int failed = failed_attempts(n, providers[i]);
        n->disturbed |= !quorum || health != WORKING || failed > 0;
        n->working[i] = quorum && health == WORKING ? n->working[i] + ms : 0;
        best = MAX(best, failed < ATTEMPTS ? n->working[i] : 0);
    }
    return best;
}

void answers_check_until(int64_t until, bool quorum)
{
    if (quorum) {
        check_truth();
        g_hash_table_remove_all(g.declining);
    }
    for (guint i = 0; i < g.news->len; i++) {
        struct news *n = g.news->pdata[i];
        if (!n->owed || !(n->owed = !has_arrived(n)))
            continue;
        if (add_time(n, until - seen.now, quorum) > (n->disturbed ? EVENTUALLY : PROMPTLY))
            answers_violate(n->quiet       ? "E/responder-left"
                            : n->disturbed ? "G/lost"
                                           : "G/untold",
                            text_of("%s is not told \"%s\" of %s, \"%s\"", n->asker, n->outcome,
                                    n->name, n->subject));
    }
}
