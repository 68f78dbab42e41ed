// SPDX-License-Identifier: Apache-2.0
// Names the work that a thread is doing, so that a crash, a hang or a runaway allocation can be
// blamed on it (decision 0181). Any thread.
//
//     struct wf_work work = wf_work_of(WF_WORK_PROBE, "", probe->name, probe->revision);
//     if (wf_is_set_aside(&work))
//         return;
//     WF_WORKING_ON(&work); // until the end of the block
//
// Whatever continues work later, in a callback or on another thread, stores wf_work_current() and
// enters it again. Requests, asks, pool jobs, transfers and lookups do that for their users.
#ifndef WF_BASE_WORK_H
#define WF_BASE_WORK_H

#include <stdbool.h>
#include <stdint.h>

enum wf_work_kind {
    WF_WORK_UNKNOWN,       // never set aside
    WF_WORK_PROBE,         // subject: the probe
    WF_WORK_PROVIDER,      // name: the provider
    WF_WORK_HEALTH_CHECK,  // subject: the provider
    WF_WORK_PAGE_TEXT,     // subject: the service
    WF_WORK_MESSAGE,       // name: the kind of a page that is not about an alert
    WF_WORK_WEBHOOK,       // subject: the outgoing webhook
    WF_WORK_STAKEHOLDER,   // subject: the stakeholder
    WF_WORK_PRIMARY_PAGER, // name: the primary pager
    WF_WORK_MAILBOX,       // subject: the mailbox
    WF_WORK_MARKDOWN,      // subject: a hash of the text
    WF_WORK_STATUS_PAGE,
    WF_WORK_JOB,           // name: the job
    WF_WORK_SNAPSHOT,      // name: "snapshot"
    WF_WORK_CALL,          // name: the API method; subject: the caller
    WF_WORK_ROUTE,         // name: the HTTP route; subject: the client's address
    WF_WORK_ALERT_REQUEST, // name: the sender; subject: a checksum of the body
    WF_WORK_SETTINGS,      // subject: "current" or "previous"
    WF_WORK_PAGE,          // subject: the number of a page that is being read
    WF_WORK_PRIVATE_COPY,  // subject: "usual" or "fallback"
    WF_WORK_KINDS,
};

enum { WF_WORK_TEXT_SIZE = 64, WF_WORK_DESCRIPTION_SIZE = 256 };

// The subject that stands for all subjects of a kind and name.
#define WF_WORK_ALL "*"

struct wf_work {
    enum wf_work_kind kind;
    char name[WF_WORK_TEXT_SIZE];    // appears in support bundles
    char subject[WF_WORK_TEXT_SIZE]; // may be private
    uint64_t version;                // changes when somebody edits the resource; 0: not known
};

struct wf_work_traits {
    const char *code;        // in alert keys and crash reports
    const char *one, *all;   // descriptions, with $n for the name and $s for the subject
    const char *consequence; // of setting it aside
    unsigned subjects;       // so many different subjects that crash set all subjects aside
};

const struct wf_work_traits *wf_work_traits_of(enum wf_work_kind kind);

// Texts that are too long are cut.
struct wf_work wf_work_of(enum wf_work_kind kind, const char *name, const char *subject,
                          uint64_t version);
// Writes a phrase such as "probe shop", and returns out.
const char *wf_work_describe(const struct wf_work *work, char out[WF_WORK_DESCRIPTION_SIZE]);

// How many seconds without progress are a hang.
enum wf_hang_limit {
    WF_HANG_NEVER = 0,   // for work that takes as long as its data needs, and blocks nothing else
    WF_HANG_LOOP = 10,   // on an event loop, where work takes milliseconds
    WF_HANG_THREAD = 30, // on a thread that may block
    WF_HANG_SLOW = 90,   // for work that limits itself to a minute
};

struct wf_work_scope {
    struct wf_work work;
    enum wf_hang_limit limit;
};

// Copies the work, and returns the scope that wf_work_leave() restores.
struct wf_work_scope wf_work_enter(const struct wf_work *work, enum wf_hang_limit limit);
void wf_work_leave(const struct wf_work_scope *outer);

#define WF_WORK_SCOPE_NAME_(line) wf_outer_work_##line
#define WF_WORK_SCOPE_NAME(line)  WF_WORK_SCOPE_NAME_(line)
#define WF_WORKING_WITHIN(work, limit)                                                             \
    __attribute__((cleanup(wf_work_leave), unused)) const struct wf_work_scope WF_WORK_SCOPE_NAME( \
        __LINE__) = wf_work_enter(work, limit)
#define WF_WORKING_ON(work) WF_WORKING_WITHIN(work, WF_HANG_LOOP)

// Returns this thread's work, or WF_WORK_UNKNOWN. Safe in a signal handler.
struct wf_work wf_work_current(void);
// Says that this thread does not hang, although its work goes on.
void wf_work_progress(void);

#endif
