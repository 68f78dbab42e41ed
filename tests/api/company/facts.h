// SPDX-License-Identifier: Apache-2.0
// The terms of the guarantees, as questions about the observations. For the checker's files.
#ifndef WF_TESTS_API_COMPANY_FACTS_H
#define WF_TESTS_API_COMPANY_FACTS_H

#include "checker.h"

// A set of users.
typedef unsigned user_set;
enum { USERS_MAX = 8 };
unsigned user_index(const char *user);
user_set user_bit(const char *user);

enum { ASSIGNMENTS_KEPT = 16 };

// What the checker remembers of an alert.
struct track {
    const char *name;
    const Wf__Alert *alert; // in this period
    struct {
        Wf__AlertState state;
        uint32_t step, round;
        int64_t escalates_at, quiet_until, until;
        struct assignment {
            int64_t at;
            int32_t step;
        } paged[USERS_MAX];
        user_set failing;
        Wf__Urgency urgency;
        const char *service, *policy; // interned
        guint steps;                  // a hash of the policy's
    } was;                            // in the period before
    user_set step_people;             // whom its present step has paged
    bool step_holds;                  // they had been woken, or were still to be
    bool step_is_silent;              // a rate limit held all their messages
    bool limited;                     // a rate limit has held one of its messages
    bool operators_told;
    int64_t urgent_since, last_step_since, failed_at;
    int64_t low_urgency_until;
    int64_t returned_at; // when it last went from its last step back to an earlier one
    struct {
        user_set holders; // who have the alert, if the checker is sure of that
        int64_t until;    // when a person's answer runs out at the earliest; 0: it has none
        Wf__AlertSeverity severity;
        bool was_ticket;
        int64_t worse_at;           // when that last rose
        const struct track *leader; // of its group, in the period before
        int64_t group_until;        // that leader's `until`
    } answer;
    struct {
        int64_t begins[ASSIGNMENTS_KEPT]; // of their notification rules, newest first
    } assigned[USERS_MAX];
    const char *key;
    bool may_vanish; // without a command
};
struct track *track_of(const Wf__Alert *a);
// True if the steps of its policy were edited in this period, and its own step is still there.
bool keeps_place_after_edit(const struct track *t);
// Checks what an edit of its policy, or a move to another service, has done to it.
void check_changes(const struct track *t);
void remember_configuration(struct track *t);

// What the accepted commands have done to the alerts with one key.
struct commands {
    int64_t last_at, answered_at, resolved_at, asked_to_page_at;
    int64_t quiet_until; // by an acknowledgement or snooze
};
struct commands *commands_on(const char *key);

void facts_open(GPtrArray *violations);
void facts_close(void);
GList *all_tracks(void);
void violate(const char *kind, const char *format, ...) G_GNUC_PRINTF(2, 3);
#define REQUIRE(condition, kind, ...) ((condition) ? (void)0 : violate(kind, __VA_ARGS__))
// Returns "10:05:00", valid until the checker closes.
const char *clock_of(int64_t time);

// --- time ---

// Returns when the outage began that lasted at that time, or had just been merged. 0: there was none.
int64_t outage_around(int64_t at);
bool near_outage(int64_t at);
// True if near_outage() holds for any time from then on.
bool had_outage_since(int64_t since);
// True if the last outage has just been merged.
bool follows_merge(void);
// How far "at once" may be off.
int64_t tolerance(void);
bool is_overdue(int64_t deadline);
bool in_hours(Wf__Hours *const *hours, size_t n, int64_t at);

// --- configuration ---

const Wf__Service *service_named(const char *name);
// NULL: the alert has no steps.
const Wf__Policy *policy_of(const Wf__Alert *a);
user_set members_of(const Wf__PolicyStep *step);
bool is_live(const Wf__Service *s);

// --- people ---

// Visits the user's verified and enabled contact methods, if the user may be paged.
#define EACH_WAY(contact, name)                                                                    \
    EACH (contact, seen.config.contacts, contacts)                                                 \
        if (is_way(contact, name))
bool is_way(const Wf__Contact *c, const char *user);
bool wakes(Wf__Channel channel);
// Returns since when the contact method, its rules and its channel's providers have been as they are; or all a user's.
int64_t way_changed_at(const Wf__Contact *c);
int64_t ways_changed_for(const char *user);
// Returns when the user last responded to an alert; or, without `surely`, when they may have.
int64_t responded_at(const char *user, bool surely);
// Returns the delay of the first urgent rule of a contact method, or of all a user's. NEVER: there is none.
int64_t first_delay(const Wf__Contact *c);
int64_t first_delay_of(const char *user);
// Returns when the delays of the person's rules begin.
int64_t rules_begin(const Wf__PagedPerson *p);
bool has_provider(Wf__Channel channel, bool working);
// True if an urgent page would arrive; by_email: or only by email.
bool can_be_woken(const char *user, bool or_emailed);
bool are_email_only(user_set users);
// Returns the users for whom the product cannot know how a provider will treat their next message.
user_set unpredictable_users(void);

// --- messages ---

// NOLINTBEGIN(bugprone-macro-parentheses): item is a declarator
#define EACH_ATTEMPT(item, list)                                                                   \
    for (guint item##_at = 0; item##_at < (list)->len; item##_at++)                                \
        for (const struct attempt *item = (list)->pdata[item##_at]; item; item = NULL)
// NOLINTEND(bugprone-macro-parentheses)
const GPtrArray *attempts_for(const struct track *t);
const GPtrArray *attempts_to(const char *contact);
// Returns the time in which SMS or voice get at most n messages; 0 if there is no such limit.
int64_t long_window(Wf__Channel channel, int n);
// True if a message for the alert has reached one of the users since then.
bool has_reached(const struct track *t, user_set users, int64_t since, bool or_emailed);
// Returns until when the documented rate limits may hold an urgent page. With count_all, the messages that
// must not count do.
int64_t limit_ends(const Wf__Contact *c, bool count_all);

// True if the limit of ten failed messages a minute holds the person. Without a provider, none of them is seen.
bool is_held_without_provider(const Wf__PagedPerson *p);

// --- the checker's parts ---

void check_waking(struct track *t);
// True if the alert was at its last step, and may go back because it has woken nobody.
bool may_return_to_earlier_step(const struct track *t);
void merges_open(void);
void merges_close(void);
void check_merge(const struct track *t);
void check_statements(struct track *t);
void reasons_open(void);
void check_answer(struct track *t);
void remember_group(struct track *t);
void check_messages(struct track *t);
void check_rate_limits(void);
void forecasts_open(void);
void forecasts_close(void);
void check_forecasts(struct track *t);
// Returns the people to whom the alert has come in this period.
user_set newly_paged(const struct track *t);
bool has_moved(const struct track *t);

#endif
