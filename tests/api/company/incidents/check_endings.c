// SPDX-License-Identifier: Apache-2.0
// Guarantee E: whoever was told that an incident began is told how it ended. If a post was rejected or its server
// was removed, the operators are paged instead, with what was said to whom.
#include <string.h>

#include "history.h"

// What one receiver believes.
struct beliefs {
    const struct message *open[INCIDENTS_MAX]; // the last that said so; NULL: unknown, or ended
    incident_set moved_to[INCIDENTS_MAX];      // the entries to which a subscriber was sent on
    bool knows_end[INCIDENTS_MAX];
    Wf__Severity highest[INCIDENTS_MAX];
};
static GHashTable *receivers;

void endings_open(void)
{
    receivers = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);
}

void endings_close(void)
{
    g_hash_table_unref(receivers);
}

static struct beliefs *beliefs_of(const char *receiver)
{
    if (!g_hash_table_contains(receivers, receiver))
        g_hash_table_insert(receivers, (void *)receiver, g_new0(struct beliefs, 1));
    return g_hash_table_lookup(receivers, receiver);
}

static bool says(const struct message *m, const char *words)
{
    return g_regex_match_simple(words, m->headline, G_REGEX_CASELESS, 0);
}

static incident_set subject_of(const struct message *m)
{
    const char *id = strstr(m->headline, "INC-");

    if (m->audience == SUBSCRIBER)
        return incidents_posted_in(m->text);
    EACH_ACTION (a) // an email's subject has only the title
        if (a->incident >= 0 && !a->before && strstr(m->headline, a->marker))
            return BIT(a->incident);
    g_autofree char *whole = id ? g_strndup(id, strspn(id, "INC-0123456789")) : NULL;
    return whole && incident_named(whole) >= 0 ? BIT(incident_named(whole)) : 0;
}

// To a webhook, every merge is the event incident.resolved. That is the end only if the other incident has ended.
static bool ends_incident(const struct message *m, incident_set subject)
{
    if (m->audience == SUBSCRIBER)
        return !m->open && !says(m, "moved");
    const Wf__Incident *survivor = survivor_of(g_bit_nth_lsf(subject, -1));
    return says(m, "resolved") ||
           (m->audience == WEBHOOK && says(m, "merged") && survivor && survivor->resolved_at);
}

// A server that is cut off sends what the cluster had queued, and labels it. That is no second beginning.
static bool is_repeated_beginning(const struct message *m)
{
    return says(m, "declared|announced") && says(m, "may be a repeat");
}

// Returns the incidents that have posted to the entry where, as a subscriber is told, the updates go on.
static incident_set new_entry_in(const struct message *m)
{
    const char *body =
        m->audience == SUBSCRIBER && says(m, "moved") ? strstr(m->text, "\"body\":") : NULL;
    const char *link = body ? strstr(body, "https://") : NULL;
    g_autofree char *url = link ? g_strndup(link, strcspn(link, "\"") + 1) : NULL;

    return url ? incidents_posted_in(url) : 0;
}

void note_message(const struct message *m)
{
    g_ptr_array_add(history.messages, (void *)m);
    check_public_text(m->to, m->text);
    if (m->audience == PERSON || m->audience == NOBODY)
        return;
    struct beliefs *b = beliefs_of(m->to);
    incident_set subject = subject_of(m);
    const char *severity = strstr(m->headline, "SEV");
    bool ends = ends_incident(m, subject);
    incident_set new_entry = new_entry_in(m);
    bool goes_on = m->audience == SUBSCRIBER
                       ? m->open
                       : says(m, "declared|announced|reopened|sitrep|confirmed|major|is open");

    for (int i = 0; i < history.n_incidents; i++) {
        if ((BIT(i) | b->moved_to[i]) & subject)
            b->moved_to[i] |= new_entry;
        if (ends && ((history.incidents[i].leads_to | b->moved_to[i]) & subject)) {
            b->open[i] = NULL;
            b->knows_end[i] = true;
        } else if (goes_on && (subject & BIT(i)) &&
                   !(b->knows_end[i] && is_repeated_beginning(m))) {
            b->open[i] = m;
        }
        if (severity && (history.incidents[i].leads_to & subject))
            b->highest[i] = MIN(b->highest[i] ? b->highest[i] : 9, (unsigned)severity[3] - '0');
    }
}

static bool quotes_spooled_post(const struct message *m)
{
    EACH_ACTION (a)
        if (a->known_at[CLUSTER] == NEVER && !a->lost && *a->marker && strstr(m->text, a->marker))
            return true;
    return false;
}

static bool has_post_merged_since(int incident, int64_t since)
{
    EACH_ACTION (a)
        if (a->incident == incident && a->at <= since && a->known_at[CLUSTER] > since &&
            a->known_at[CLUSTER] != NEVER)
            return true;
    return false;
}

// A restored cluster cannot know what has reached its log since the backup. A spool still knows its own posts.
void forget_statements(int64_t since)
{
    g_autoptr(GList) all = g_hash_table_get_values(receivers);

    for (GList *r = all; r; r = r->next)
        for (int i = 0; i < history.n_incidents; i++) {
            const struct message **m = &((struct beliefs *)r->data)->open[i];
            if (*m && ((*m)->at > since || has_post_merged_since(i, since)) &&
                !quotes_spooled_post(*m))
                *m = NULL;
        }
}

// A page for several alerts names only one of them, and leads to the others.
static bool is_page_about_posts(const struct message *m)
{
    return m->urgent && g_str_equal(m->to, OPERATOR) &&
           (strstr(m->text, " post") || strstr(m->text, " unacknowledged"));
}

static bool quotes_lost_post(const char *text, int incident)
{
    EACH_ACTION (a)
        if (a->incident >= 0 && (history.incidents[incident].leads_to & BIT(a->incident)) &&
            a->side != CLUSTER &&
            (a->lost || history.incidents[a->incident].lost || a->at < history.restored_at) &&
            strstr(text, *a->marker ? a->marker : a->before->id))
            return true;
    return false;
}

// One page cannot hold every post. It leads to the rest: the other alerts, or the log of the removed server.
static bool operators_were_told(const struct message *last, int incident)
{
    const char *whom = last->audience == SUBSCRIBER ? "subscriber"
                       : last->audience == CHAT     ? "channel"
                                                    : last->to;
    bool paged = false, quoted = false;

    EACH_IN (struct message, m, history.messages) {
        bool is_page = is_page_about_posts(m);
        if (m->at < last->at ||
            !(is_page || g_str_equal(m->to, "alerts") || g_str_equal(m->to, "log")))
            continue;
        paged |= is_page;
        quoted |= strstr(m->text, whom) && quotes_lost_post(m->text, incident);
    }
    return paged && quoted;
}

// True if the post is in the message, or in a later one to the same receiver about the same incident.
static bool follows_post(const struct message *last, int incident, const struct action *post)
{
    bool follows = strstr(last->text, post->marker);

    EACH_IN (struct message, m, history.messages)
        follows |=
            m->at > last->at && g_str_equal(m->to, last->to) && strstr(m->text, post->marker) &&
            g_strcmp0(history.incidents[incident].id, history.incidents[post->incident].id) == 0;
    return follows;
}

// A withdrawal sends nothing. Declarations for one alert on both sides of a partition have become one incident by then.
static bool was_withdrawn(const struct message *m, int incident)
{
    EACH_ACTION (a) {
        const Wf__WithdrawStatusPostRequest *r = AS(a, WithdrawStatusPost, withdraw_status_post);
        EACH_ACTION (post)
            if (r && post->incident >= 0 && post->number == r->number &&
                g_strcmp0(history.incidents[post->incident].id,
                          history.incidents[a->incident].id) == 0 &&
                follows_post(m, incident, post))
                return m->audience == SUBSCRIBER;
    }
    return false;
}

void check_endings(void)
{
    static const char *const kinds[] = {[STAKEHOLDER] = "E/stakeholder-left",
                                        [CHAT] = "E/chat-left",
                                        [WEBHOOK] = "E/webhook-left",
                                        [SUBSCRIBER] = "E/subscriber-left"};

    EACH_IN (struct message, m, history.messages)
        for (int i = 0; i < history.n_incidents && g_hash_table_contains(receivers, m->to); i++)
            if (beliefs_of(m->to)->open[i] == m && !was_withdrawn(m, i) &&
                !operators_were_told(m, i))
                violate(history.incidents[i].now ? kinds[m->audience] : "E/lost-unreported",
                        "the last that %s heard of %s was at %s: %s", m->to,
                        history.incidents[i].label, clock_of(m->at), m->headline);
}

bool was_told_severity(const char *to, int incident, Wf__Severity severity)
{
    return beliefs_of(to)->highest[incident] != 0 && beliefs_of(to)->highest[incident] <= severity;
}
