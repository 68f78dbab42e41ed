// SPDX-License-Identifier: Apache-2.0
// Draws random companies and their stories (story.h). It never looks at the product, so a seed always gives
// the same story. test_company_coverage.c checks that it draws all that can affect paging.
#ifndef WF_TESTS_API_COMPANY_GENERATOR_H
#define WF_TESTS_API_COMPANY_GENERATOR_H

#include <stdbool.h>

#include "story.h"

// Returns the seed's story, which the caller unrefs.
GPtrArray *generate_story(unsigned seed);

// --- The parts, for the generator's own files and for api.agreement ---

// Each seed turns on a random subset of these.
enum company_feature {
    WITH_EMAIL,
    WITH_RULE_DELAYS,
    WITH_LOW_RULES,
    WITH_SEVERAL_RULES,
    WITH_DEFAULT_RULES,
    WITH_SECOND_PROVIDERS,
    WITH_REFUSALS,
    WITH_LATE_FAILURES,
    WITH_FLAKY_PROVIDERS,
    WITH_REGIONS,
    WITH_OUTAGES,
    WITH_STORMS,
    WITH_SCHEDULES,
    WITH_ROTATIONS,
    WITH_OVERRIDES,
    WITH_TEAMS,
    WITH_ROUND_ROBIN,
    WITH_VARIED_STEPS,
    WITH_REPEATS,
    WITH_ROUTES,
    WITH_INBOX,
    WITH_WAITS,
    WITH_GROUPS,
    WITH_DEPENDENCIES,
    WITH_SILENCES,
    WITH_MAINTENANCE,
    WITH_SUPPORT_HOURS,
    WITH_LOW_URGENCY,
    WITH_TIMEOUTS,
    WITH_STAGES,
    WITH_OPERATORS,
    WITH_NOTICES,
    WITH_TESTS,
    WITH_DRILLS,
    WITH_ANSWERS,
    WITH_TRIAGE,
    WITH_INCIDENTS,
    WITH_INTEGRATIONS,
    WITH_EDITS,
    WITH_DELETIONS,
    WITH_TURNOVER,
    WITH_EMAIL_ONLY,
    WITH_PAIRS,
    WITH_LOST_PHONES,
    WITH_CHAT,
    COMPANY_FEATURES
};
#define FEATURE(f) (UINT64_C(1) << (f))

enum { COMPANY_USERS = 4, COMPANY_SCHEDULES = 2, COMPANY_CONTACTS_MAX = 64 };
extern const char *const company_users[COMPANY_USERS]; // the first is the admin

// The generator's state. There is one generator at a time.
extern struct generator {
    GRand *dice;
    GStringChunk *strings; // holds every text that the functions below return
    uint64_t features;
    int64_t now_ms;
    GPtrArray *story;
    const char *providers, *services; // as choices for one_of()
    const char *focus;                // if not NULL, some_service() returns it
    const char *keyed_service;        // the one with the integration key
    const char *contact_owners[COMPANY_CONTACTS_MAX];
    bool is_phone[COMPANY_CONTACTS_MAX];
    int contacts, alerts, overrides, incidents; // labels and keys given out
    unsigned routes, silences, maintenances;    // a bit for each that exists
    int resolved, closed;                       // alerts and incidents that were ended on purpose
} generator;

void generator_open(unsigned seed, uint64_t features);
void generator_close(void);

bool has_feature(enum company_feature f);
int below(int n);
// Returns one of the texts between the bars.
const char *one_of(const char *choices);
const char *drawn_text(const char *format, ...) G_GNUC_PRINTF(1, 2);
// Appends a command to the story.
#define TELL(...) g_ptr_array_add(generator.story, g_strdup_printf(__VA_ARGS__))

// One of several things that may happen, with its weight among them.
struct option {
    enum company_feature needs; // ALWAYS: nothing
    int weight;
    void (*tell)(void);
};
#define ALWAYS COMPANY_FEATURES
void tell_one_of(const struct option *options, size_t n);

// These return parts of requests.
#define MORNING "{'starts':'00:00','ends':'12:00'}"
#define EVENING "{'starts':'12:00','ends':'00:00'}"
const char *some_user(void);
const char *some_service(void);
const char *some_rules(void);
const char *some_schedule(int number);
const char *some_policy(const char *name);

// These append commands.
// Resolves the older alerts.
void resolve_all_but(int newest);
void tell_setup(void);
void tell_edit(void);
// An edit of when a service's alerts page, or of their urgency.
void tell_timing_edit(void);
// Gives a service support hours of 20 hours that begin in so many minutes, which may be negative.
void tell_support_hours_in(int minutes);
// Suppresses a service's alerts for so long, or ends that if seconds is 0. A group has no time of its own.
enum company_pause {
    PAUSE_BY_SILENCE,
    PAUSE_BY_MAINTENANCE,
    PAUSE_BY_WAIT,
    PAUSE_BY_GROUP,
    COMPANY_PAUSES
};
void tell_pause(enum company_pause pause, int seconds);
// Takes away all of a user's contact methods but email and chat, or gives back those that were only disabled.
void tell_lost_phones(const char *user, bool lost);

#endif
