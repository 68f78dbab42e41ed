// SPDX-License-Identifier: Apache-2.0
// Words events, audit entries, pages and findings for people, when they are read.
//
// The sentences that the state machine stores are hashed or replicated, so they never change. This
// module builds today's sentence from the typed fields, with display names and in the reader's time
// zone. What only the stored sentence holds is parsed out of it, by its whole format. Where no rule
// applies, or memory runs out, the result is the stored text.
//
// Pure functions, any thread. Results are in the audience's arena, or point into the arguments.
#ifndef WF_WORDING_DESCRIBE_H
#define WF_WORDING_DESCRIBE_H

#include "base/arena.h"
#include "base/clock.h"
#include "watchfire/internal/v1/pager.pb-c.h"
#include "watchfire/v1/access.pb-c.h"
#include "watchfire/v1/doctor.pb-c.h"
#include "watchfire/v1/log.pb-c.h"

enum { WF_ZONE_ABBREVIATION_SIZE = 16 };

struct wf_time_zone {
    const char *name; // "Europe/Prague"
    // Finds the UTC offset and its abbreviation at a time. False, or a NULL function, means UTC.
    bool (*lookup)(const char *name, wf_unix_ms at, int64_t *offset_ms,
                   char abbreviation[WF_ZONE_ABBREVIATION_SIZE]);
};

enum wf_medium {
    WF_MEDIUM_API,
    WF_MEDIUM_PERSON,  // a notification, or the page behind its link
    WF_MEDIUM_PROGRAM, // a script or webhook provider
};

// Who reads the text. Only the arena is required.
struct wf_audience {
    struct wf_arena *arena;
    // Returns the display name, which is valid until the next call, or NULL if there is no such user.
    const char *(*display_name)(void *ctx, const char *user);
    // The same for a resource. kind is a filter of domain/wording/rules.h, such as "service".
    const char *(*resource_name)(void *ctx, const char *kind, const char *id);
    void *ctx;
    uint64_t seq; // for display_name: the event being worded, or 0. A user name can be reused
    struct wf_time_zone zone;
    enum wf_medium medium;
    bool has_time; // set when a result contains a time, and so depends on the zone
};

enum wf_medium wf_medium_of(const Wf__Page *page);

// Sets e->description and e->short_description.
void wf_describe_event(struct wf_audience *to, Wf__Event *e);
// These take the event that the entry or line refers to, after wf_describe_event(), or NULL.
void wf_describe_audit_entry(struct wf_audience *to, Wf__AuditEntry *entry, const Wf__Event *e);
void wf_describe_timeline_line(struct wf_audience *to, Wf__TimelineLine *line, const Wf__Event *e);

// Words PagedPerson.reason.
const char *wf_describe_page_reason(struct wf_audience *to, const Wf__PageReason *reason);
// The same for a record that has only the sentence, as in PagedPerson.why.
const char *wf_describe_reason(struct wf_audience *to, const char *why);
// Words PagedPerson.not_notified.
const char *wf_describe_not_notified(struct wf_audience *to, const Wf__NotNotified *n);
// Words Page.text: the reason in an alert's page, and the whole message in any other page.
const char *wf_describe_page(struct wf_audience *to, const Wf__Page *page);
// Words AnswerResult.text, the reply to an acknowledgement by link, button or key.
const char *wf_describe_reply(struct wf_audience *to, const char *text);
// Words Contact.last_result.
const char *wf_describe_delivery(struct wf_audience *to, const char *result);

// Sets the description. The first one also sets the code.
void wf_describe_risk(struct wf_audience *to, Wf__Risk *risk);
void wf_describe_conflict(struct wf_audience *to, Wf__Conflict *conflict);
void wf_describe_expected_page(struct wf_audience *to, Wf__ExpectedPage *page);
void wf_describe_grant(struct wf_audience *to, Wf__Grant *grant);

#endif
