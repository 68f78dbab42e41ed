// SPDX-License-Identifier: Apache-2.0
// What the readers of both formats have found in a file. Only src/documents/holidays includes this.
#ifndef WF_HOLIDAYS_FOUND_H
#define WF_HOLIDAYS_FOUND_H

#include <glib.h>

#include "documents/holidays/file.h"

struct wf_found {
    struct wf_arena *arena;
    struct wf_holidays_limit limit;
    int64_t today;
    GPtrArray *holidays;            // Wf__Holiday, with valid dates
    Wf__ParseHolidaysResponse *out; // for warnings and the title
    struct wf_err *err;
    unsigned before_1970; // lines of a list, which a calendar cannot store
};

// Returns a name as one line of at most WF_NAME_MAX bytes, in the arena. text may be NULL.
const char *wf_found_name(struct wf_found *f, const char *text);

// Adds a holiday, and borrows the name. Returns NULL, or what is wrong with its dates.
const char *wf_found_add(struct wf_found *f, const char *date, const char *last, const char *name);

// True if a name, category or label says that people work on the day: "Working Day on Weekend".
bool wf_found_says_work(const char *text);

// Warns that n entries were left out, if there are any.
void wf_found_left_out(struct wf_found *f, const char *reason, const char *example, unsigned n);
#define WF_FOUND_WORKDAYS "Working days are not holidays: left out"

void wf_found_warn(struct wf_found *f, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

// Refuses the file with that message, and returns INVALID_ARGUMENT.
#define WF_FOUND_FAIL(f, ...)                                                                      \
    wf_fail_reason((f)->err, WF_INVALID_ARGUMENT, WF_WHY_BAD_RULE, __VA_ARGS__)

// The text is UTF-8, and its lines end with "\n".
int wf_found_in_ical(struct wf_found *f, const char *text);
int wf_found_in_list(struct wf_found *f, char *text);

#endif
