// SPDX-License-Identifier: Apache-2.0
// What a message about an alert says, in order. Every medium takes its words from here, and declares
// only which facts it shows and how much room it has. docs/spec/page-text.md has the rules.
//
// Each text is one line. It may contain what outsiders wrote, and is escaped for no format. Pure
// functions, any thread. Results are in the arena, which must not fail, or point into the delivery.
#ifndef WF_WORDING_PAGE_FACTS_H
#define WF_WORDING_PAGE_FACTS_H

#include "domain/wording/subject.h"
#include "watchfire/internal/v1/pager.pb-c.h"

// Bits, so that a set of kinds is their sum. The order is the page's, but a reason that is news
// precedes the answer.
enum wf_fact_kind {
    WF_FACT_NEWS = 1 << 0,    // of a notice: "Ada resolved ALT-4"
    WF_FACT_PROBLEM = 1 << 1, // absent if the page has several problems
    WF_FACT_SUBJECT = 1 << 2, // where it is
    WF_FACT_EXTENT = 1 << 3,  // "40 alerts, 3 problems"; in a notice "1 more is open"
    WF_FACT_LISTED =
        1 << 4, // one of several problems, with its count and subject. Its name is its first alert
    WF_FACT_UNLISTED = 1 << 5, // "+2 other problems"
    WF_FACT_LEAD = 1 << 6,     // the start of the details
    WF_FACT_VALUES = 1 << 7,   // what the sender has measured
    WF_FACT_CONTEXT = 1 << 8,  // "ALT-4 Runtime, critical". Its name is the severity
    WF_FACT_STATUS = 1 << 9,   // who has answered, and who was paged
    WF_FACT_ANSWER = 1 << 10,
    WF_FACT_RECORD = 1 << 11, // the service, the incident and the time, which only an email has
    WF_FACT_RUNBOOK = 1 << 12,
    WF_FACT_CHANGE = 1 << 13,
    WF_FACT_SOURCE = 1 << 14,
    WF_FACT_LINK = 1 << 15, // the sender's link, or an incident's call
    WF_FACT_REASON = 1 << 16,
    WF_FACT_CONSOLE = 1 << 17, // a link that the medium has added
    // These two follow the heading, and for a program the rest.
    WF_FACT_WAITING = 1 << 18,   // the alerts that wait for this one
    WF_FACT_SITUATION = 1 << 19, // sentences about what else is going on. It has no name
};

// The facts that say what is broken.
#define WF_FACTS_HEADING                                                                           \
    (WF_FACT_NEWS | WF_FACT_PROBLEM | WF_FACT_SUBJECT | WF_FACT_EXTENT | WF_FACT_LISTED |          \
     WF_FACT_UNLISTED | WF_FACT_CONTEXT)
// How the alert relates to others.
#define WF_FACTS_OUTAGE (WF_FACT_WAITING | WF_FACT_SITUATION)
// What to look at and to do.
#define WF_FACTS_GUIDANCE (WF_FACT_RUNBOOK | WF_FACT_CHANGE | WF_FACT_SOURCE | WF_FACT_LINK)

struct wf_page_medium {
    unsigned kinds;
    size_t title_room; // characters of the problem that the reader sees at once; 0: all
    size_t problems;   // how many it lists
    bool on_server;    // no provider carries it, so Provider.summary_only does not apply
    // Programs have always got the reason first, the source, and "Runbook: none".
    bool fixed_lines;
};

struct wf_fact {
    enum wf_fact_kind kind;
    const char *name; // "Runbook"; "" if the text needs none
    const char *text;
    const char *url; // a web address that the fact consists of, or ""
    // For PROBLEM and LISTED:
    const char *problem;            // without count or subject
    const struct wf_subject *where; // has no values if the medium takes no subject
    const Wf__AlertProblem *alerts; // NULL if the page is about one alert
};

struct wf_facts {
    struct wf_fact *at;
    size_t n;
    unsigned alerts; // how many an answer applies to
    bool asks;       // it is one request or duty, whose context comes first: "Please join INC-4"
    bool news_reason;
};

// link is the page's own, or "". There are no facts if the page is not about an alert.
struct wf_facts wf_page_facts(struct wf_arena *a, const Wf__Delivery *d, const char *link,
                              const struct wf_page_medium *medium);
// Returns the first fact of that kind, or NULL; and its text, or "".
const struct wf_fact *wf_fact_find(const struct wf_facts *facts, enum wf_fact_kind kind);
const char *wf_fact_text(const struct wf_facts *facts, enum wf_fact_kind kind);
// Appends a fact, unless its text is empty. Returns it, or NULL.
struct wf_fact *wf_fact_add(struct wf_arena *a, struct wf_facts *facts, enum wf_fact_kind kind,
                            const char *name, const char *text);

// Returns "A pod keeps restarting: payments api-7d9f" for a PROBLEM or LISTED fact, in at most `room`
// characters. It shortens the problem to WF_PROBLEM_MIN characters before it drops a value.
enum { WF_PROBLEM_MIN = 30 };
const char *wf_fact_headline(struct wf_arena *a, const struct wf_fact *f, size_t room);
// Returns the whole headline, or the extent of a page with several problems.
const char *wf_facts_heading(struct wf_arena *a, const struct wf_facts *facts);
// Returns " all 40" for the label of a button or key, or "" if it answers for one alert.
const char *wf_facts_scope(struct wf_arena *a, const struct wf_facts *facts);

// True if the page shows an alert in a chat channel.
bool wf_page_is_card(const Wf__Delivery *d);
// Returns the alert's title for a message, which is never empty.
const char *wf_page_summary(const Wf__Alert *m);
const char *wf_severity_word(Wf__AlertSeverity s); // "critical"
// Returns the service's display name, shortened, or "Watchfire".
const char *wf_page_service(struct wf_arena *a, const Wf__Delivery *d);
// Returns "ALT-4 Runtime, critical" or "Please join INC-2" for the page's own alert.
const char *wf_page_alert_context(struct wf_arena *a, const Wf__Delivery *d);
// Returns "Please join INC-2" for a request.
const char *wf_page_invitation(struct wf_arena *a, const Wf__Alert *m);
// Returns the runbook of an alert or a CLUSTER page, or "". Watchfire's own are served beside link.
const char *wf_page_runbook(struct wf_arena *a, const Wf__Delivery *d, const char *link);

// Returns s with a space for whatever could begin a line or turn the text around, and for the two
// characters that XML forbids.
char *wf_one_line(struct wf_arena *a, const char *s);
// Returns at most `room` characters of s. Dots show a cut.
const char *wf_shorten(struct wf_arena *a, const char *s, size_t room);

#endif
