// SPDX-License-Identifier: Apache-2.0
// A cluster's state with three nodes that send what it tells them to, and a clock that is moved on.
//
// It has the people of world.h, a provider for each of SMS ("sms"), VOICE ("voice") and NTFY ("push"),
// and the service "web" with a routing key. ada manages that, and its policy "p" has no steps yet.
// Requests are JSON with ' for ". Times are seconds since the test began.
//
// Every test ends by asserting that nothing else was sent, that the record has no failure that was
// not named, and that each message has its attempt on the record, except those to subscribers.
#ifndef WF_TESTS_STATE_PAGING_RIG_H
#define WF_TESTS_STATE_PAGING_RIG_H

#include "world.h"

struct message {
    char line[200]; // "120 sam SMS ALT-1"; "ALT-1+3" for four alerts; the text of other kinds
    char way[80];   // "fra sms", and " repeat" if it says so
    char key[40];
    unsigned page, attempt, code;
    bool about_symptoms; // a quiet notice or a post that says which alerts wait for a cause
    bool about_shifts;   // it only says that the recipient's shifts have changed
    bool routine;        // it repeats the last update of a user group
};

struct rig {
    struct world w;
    wf_unix_ms began;
    // What a node reports of an attempt: an Outcome's name, "RECEIPT" for SENT with a receipt due in
    // 90 s, or NULL for nothing. Without this function: SENT.
    const char *(*outcome)(const char *node, const char *provider);
    const char *leader;
    // The nodes also send to stakeholders, webhooks and primary pagers: "2 ADDRESS incident.sitrep".
    bool sends_outbound;
    bool shows_symptom_news;                   // otherwise next_message() skips those messages
    bool shows_routine;                        // likewise
    const struct message *sending;             // the message whose outcome is asked for
    const char *outcome_fields;                // more JSON for each failed outcome, or NULL
    const char *request_id;                    // of the next command, which is then remembered
    const char *change_reason;                 // of the next command
    wf_unix_ms said;                           // of the next command
    uint32_t waited, queued;                   // likewise
    int (*elsewhere)(struct wf_bytes command); // takes the next command in place of the state
};
extern struct rig rig;

int rig_open(void **state);
int rig_close(void **state);
#define PAGING_TEST(name) cmocka_unit_test_setup_teardown(name, rig_open, rig_close)
// For many short runs: a state in memory, and an end without assertions.
void rig_open_in_memory(void);
void rig_discard(void);

// Applies a command, named as in command.proto, and returns its code. who NULL: a node.
int ask(const char *who, const char *command, const char *json, ...)
    __attribute__((format(printf, 3, 4)));
#define ok(...)                                                                                    \
    do {                                                                                           \
        if (ask(__VA_ARGS__) != WF_OK)                                                             \
            fail_msg("%s", rig.w.result->messages[0]);                                             \
    } while (0)
// The sentence with which the last AnswerCommand was answered.
const char *answered(void);

// The hash of web's routing key.
#define KEY "'AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
int intake(const char *action, const char *key);
#define fire(key)         assert_int_equal(intake("TRIGGER", key), WF_OK)
#define act(who, verb, n) ok(who, verb "_alert", "'alert_id':'ALT-%d'", n)
#define AFTER(s)          "{'urgency':'URGENCY_HIGH','after':'" #s "s'}"
#define STEP(user, s)     "{'users':['" user "'],'wait':'" #s "s'}"
void steps(const char *json);
// Adds a verified contact, and returns its number. A user's phone is phone_of(). rules may be "".
int contact(const char *user, const char *channel, const char *rules);
const char *phone_of(const char *user);
void sms_from(const char *user, const char *text);

// Moves the clock on to that time, with a tick whenever one is due; stall_until() has none before.
void until(int64_t s);
void stall_until(int64_t s);

// Takes the next message; NULL: there is none. got() asserts that its line is that.
const struct message *next_message(void);
const struct message *got(const char *line);
// Takes the next messages for as long as they only say that somebody's shifts have changed.
void skip_shift_news(void);
// Counts the events that have this passage. Failures among them are named by that.
unsigned recorded(const char *passage);
Wf__Alert *alert(int number);

#endif
