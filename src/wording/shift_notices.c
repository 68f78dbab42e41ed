// SPDX-License-Identifier: Apache-2.0
// Messages about cover, overrides and changed shifts. They are stored with the schedule's local times:
//
//     HEAD, 2027-01-14 09:00 to 2027-01-18 09:00 (Europe/Prague).REST
//     HEAD, starting 2027-01-14 09:00 (Europe/Prague).
#include <ctype.h>
#include <string.h>

#include "base/result.h"
#include "wording/notices.h"
#include "wording/rules.h"
#include "wording/times.h"

#define STAMP "0000-00-00 00:00"
enum { STAMP_LENGTH = sizeof STAMP - 1 };

// In each format, {1} is who acted.
static const struct head {
    const char *stored, *label, *subject, *subject_end, *heading, *schedule, *button;
} heads[] = {
    {"* asks $ to cover * in *", "Cover request", "Can you cover for {1}", "?",
     "{1} needs cover for {3}", "{4}", "Review request"},
    {"* asks $ to swap * in *", "Swap request", "Can you swap with {1}", "?",
     "{1} asks you to swap {3}", "{4}", "Review request"},
    {"* accepted your $ request in *", "Accepted", "{1} covers for you", "",
     "{1} accepted your {2} request", "{3}", "Open the schedule"},
    {"* declined your $ request in *", "Declined", "{1} cannot cover for you", "",
     "{1} declined your {2} request", "{3}", "Open the schedule"},
    {"* cancelled a $ request in *", "Cancelled", "{1} cancelled a {2} request", "",
     "{1} cancelled a {2} request", "{3}", "Open the schedule"},
    {"* $ an override (*) in *", "Override", "Override {2} in {4}", "", "{1} {2} an override ({3})",
     "{4}", "Open the schedule"},
    {"* found shifts during your time off in *", "Conflict", "On call during your time off", "",
     "You are on call during your time off", "{2}", "Open the schedule"},
    {"* gave you new shifts in *", "Shifts", "New shifts in {2}", "", "{1} gave you new shifts",
     "{2}", "Open the schedule"},
    {"* removed shifts of yours in *", "Shifts", "Fewer shifts in {2}", "",
     "{1} removed some of your shifts", "{2}", "Open the schedule"},
    {"* changed your shifts in *", "Shifts", "Your shifts in {2} have changed", "",
     "{1} changed your shifts", "{2}", "Open the schedule"},
};

struct message {
    const char *head, *rest;
    const char *zone;
    wf_unix_ms from, until; // until is 0 for "starting"
};

// Returns what follows the pattern, in which 0 is any digit; or NULL. text may be NULL.
static const char *skip(const char *text, const char *pattern)
{
    for (; text && *pattern; text++, pattern++)
        if (*pattern == '0' ? !isdigit((unsigned char)*text) : *text != *pattern)
            return NULL;
    return text;
}

// A local time that occurs twice is taken as one of the two.
static bool read_stamp(struct wf_audience *to, const char *zone, const char *stamp, wf_unix_ms *at)
{
    const char *utc = wf_arena_printf(to->arena, "%.10sT%.5s:00Z", stamp, stamp + 11);
    char abbreviation[WF_ZONE_ABBREVIATION_SIZE];
    int64_t offset = 0;
    wf_unix_ms local;

    if (wf_rfc3339_parse(utc, &local) != WF_OK)
        return false;
    for (int pass = 0; pass < 2 && strcmp(zone, "UTC") != 0; pass++)
        if (!to->zone.lookup(zone, local - offset, &offset, abbreviation))
            return false;
    *at = local - offset;
    return true;
}

static bool parse(struct wf_audience *to, const char *text, struct message *m)
{
    for (const char *p = text; (p = strstr(p, ", ")); p++) {
        const char *after_period = skip(p, ", " STAMP " to " STAMP " (");
        const char *zone = after_period ? after_period : skip(p, ", starting " STAMP " (");
        const char *end = zone ? strstr(zone, ").") : NULL;
        if (!end)
            continue;
        const char *last = zone - strlen(" (") - STAMP_LENGTH;
        *m = (struct message){.head = wf_arena_copy(to->arena, text, (size_t)(p - text)),
                              .rest = end + strlen(")."),
                              .zone = wf_arena_copy(to->arena, zone, (size_t)(end - zone))};
        return after_period ? read_stamp(to, m->zone, p + strlen(", "), &m->from) &&
                                  read_stamp(to, m->zone, last, &m->until)
                            : read_stamp(to, m->zone, last, &m->from);
    }
    return false;
}

// Takes " In return, they take T to T." off the rest, and returns it in the reader's zone; or "".
static const char *take_return(struct wf_audience *to, struct message *m, Wf__Notice *n)
{
    const char *theirs = skip(m->rest, " In return, they take ");
    const char *period = theirs ? theirs : skip(m->rest, " In return, you take ");
    const char *end = skip(period, STAMP " to " STAMP ".");
    wf_unix_ms from, until;

    if (!end || !read_stamp(to, m->zone, period, &from) ||
        !read_stamp(to, m->zone, period + strlen(STAMP " to "), &until))
        return "";
    m->rest = end;
    const char *text = wf_arena_printf(to->arena, "%s take %s to %s", theirs ? "They" : "You",
                                       wf_describe_time(to, from, WF_TIME_FULL),
                                       wf_describe_time(to, until, WF_TIME_FULL));
    wf_notice_add(to->arena, n, "In return", text);
    return wf_arena_printf(to->arena, " In return, %c%s.", theirs ? 't' : 'y', text + 1);
}

static const char *part(struct wf_audience *to, const struct head *h, const char *shown,
                        const struct message *m)
{
    const char *text = wf_phrase_apply(to, h->stored, shown, m->head);
    return text ? text : "";
}

const char *wf_describe_shift_notice(struct wf_audience *to, const Wf__Page *page, Wf__Notice *n)
{
    const struct head *h = heads, *end = heads + sizeof heads / sizeof *heads;
    struct wf_arena *a = to->arena;
    struct message m;

    if (page->kind != WF__PAGE_KIND__ON_CALL || !to->zone.lookup || !parse(to, page->text, &m))
        return NULL;
    while (h < end && !*part(to, h, h->heading, &m))
        h++;
    if (h == end)
        return NULL;
    const char *from = wf_describe_time(to, m.from, WF_TIME_FULL);
    const char *until = m.until ? wf_describe_time(to, m.until, WF_TIME_FULL) : "";
    const char *reason = strstr(m.rest, " Reason: ");

    n->label = h->label;
    n->heading = part(to, h, h->heading, &m);
    n->subject = part(to, h, h->subject, &m);
    if (m.until)
        n->subject = wf_arena_printf(a, "%s, %s%s", n->subject,
                                     wf_describe_days(to, m.from, m.until), h->subject_end);
    n->sender = part(to, h, "{1}", &m);
    n->button = h->button;
    n->path = *page->schedule ? wf_arena_printf(a, "/oncall/%s", page->schedule) : "/oncall";
    if (reason)
        n->lead = wf_arena_printf(a, "“%s”", reason + strlen(" Reason: "));
    else if (strstr(m.rest, "The shift is still yours."))
        n->lead = "The shift is still yours.";
    else if (strcmp(h->label, "Conflict") == 0)
        n->lead = m.rest + strspn(m.rest, " ");
    if (wf_phrase_apply(to, "* asks someone to *", "{1}", m.head))
        n->why = "Everybody in the schedule was asked. The first to accept takes the shift.";
    wf_notice_add(a, n, "Schedule", part(to, h, h->schedule, &m));
    wf_notice_add(a, n, "From", from);
    wf_notice_add(a, n, "Until", until);
    const char *in_return = take_return(to, &m, n);
    return wf_arena_printf(a, "%s, %s%s%s%s.%s%s", m.head, m.until ? "" : "starting ", from,
                           m.until ? " to " : "", until, in_return, m.rest);
}
