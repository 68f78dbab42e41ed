// SPDX-License-Identifier: Apache-2.0
#include "state/wording/handoff_wording.h"

#include <string.h>
#include <sys/param.h>

#include "proto/time.h"
#include "state/core/display_names.h"
#include "state/core/things.h"
#include "state/oncall/shifts.h"
#include "state/paging/triage/handoff.h"
#include "wording/notices.h"
#include "wording/rules.h"
#include "wording/times.h"

enum { LINES_SHOWN = 5, TITLE_SHOWN = 80 }; // a push notification has about 4,000 bytes

struct wording {
    struct wf_db *db;
    struct wf_arena *a;
    struct wf_audience *to;
    wf_unix_ms now;
    const char *stored;
    Wf__Page *page;
    Wf__Notice *n;
};

static const char *name_of(const struct wording *w, const char *kind, const char *id)
{
    return wf_display_name_of(w->db, w->a, kind, id);
}

// Returns "" for 0.
static const char *time_of(const struct wording *w, wf_unix_ms at)
{
    return at ? wf_describe_time(w->to, at, WF_TIME_FULL) : "";
}

// Returns lead and text together, or "" if the text is empty.
static const char *optional(const struct wording *w, const char *lead, const char *text)
{
    return *text ? wf_arena_printf(w->a, "%s%s", lead, text) : "";
}

static void add_section(const struct wording *w, const char *label, const char *text)
{
    if (!*text)
        return;
    Wf__NoticeFact *section = WF_NEW(w->a, Wf__NoticeFact, wf__notice_fact__init);
    section->name = label;
    section->value = text;
    w->n->sections = wf_arena_grow(w->a, w->n->sections, w->n->n_sections++, section);
}

static void link_schedule(const struct wording *w, const char *label, const char *schedule)
{
    w->n->label = label;
    w->n->button = "Open the schedule";
    w->n->path = wf_arena_printf(w->a, "/oncall/%s", schedule);
}

// Returns when the user's shift at that time ends; 0 if they are not on call, or for very long.
static wf_unix_ms shift_end(const struct wording *w, const char *schedule, const char *user,
                            wf_unix_ms at)
{
    enum { DAYS_AHEAD = 100 };
    const struct wf_shifts_asked off = {at, at + DAYS_AHEAD * 86400000LL, 1, WF_SHIFTS_WITHOUT,
                                        user};
    Wf__Shift **shifts;

    if (wf_shifts_find(w->db, w->a, schedule, &off, &shifts) == 0)
        return 0;
    wf_unix_ms end = wf_timestamp_ms(shifts[0]->starts_at);
    return end > at ? end : 0;
}

// --- what the new shift takes over ----------------------------------------------------------------

static const char *add_line(const struct wording *w, const char *text, const char *line)
{
    return wf_arena_printf(w->a, "%s%s%s", text, *text ? "\n" : "", line);
}

static const char *add_rest(const struct wording *w, const char *text, uint32_t all)
{
    return all > LINES_SHOWN
               ? add_line(w, text, wf_arena_printf(w->a, "and %u more", all - LINES_SHOWN))
               : text;
}

static const char *alert_status(const struct wording *w, const Wf__HandoffAlert *m, bool snoozed)
{
    if (snoozed)
        return wf_arena_printf(
            w->a, "by %s%s", name_of(w, "user", m->acknowledged_by),
            optional(w, ", until ", time_of(w, wf_timestamp_ms(m->ack_ends_at))));
    if (m->state == WF__ALERT_STATE__ACKNOWLEDGED)
        return wf_arena_printf(w->a, "acknowledged by %s", name_of(w, "user", m->acknowledged_by));
    return m->state == WF__ALERT_STATE__SILENCED ? "suppressed" : "not acknowledged";
}

static const char *alert_lines(const struct wording *w, Wf__HandoffAlert *const *list, size_t n,
                               uint32_t all, bool snoozed)
{
    const char *text = "";

    for (size_t i = 0; i < n && i < LINES_SHOWN; i++)
        text = add_line(w, text,
                        wf_arena_printf(w->a, "%s %s: %s (%s)", list[i]->id,
                                        name_of(w, "service", list[i]->service),
                                        wf_arena_cut(w->a, list[i]->title, TITLE_SHOWN),
                                        alert_status(w, list[i], snoozed)));
    return add_rest(w, text, all);
}

static const char *silence_lines(const struct wording *w, const Wf__Handoff *h)
{
    const char *text = "";

    for (size_t i = 0; i < h->n_silences && i < LINES_SHOWN; i++) {
        const Wf__HandoffSilence *s = h->silences[i];
        text = add_line(
            w, text,
            wf_arena_printf(w->a, "%s: %s%s",
                            *s->service ? name_of(w, "service", s->service) : "All services",
                            wf_arena_cut(w->a, s->title, TITLE_SHOWN),
                            optional(w, ", until ", time_of(w, wf_timestamp_ms(s->ends_at)))));
    }
    return add_rest(w, text, h->silence_count);
}

// Returns "2 open alerts, 1 snoozed alert, 1 active silence", or "".
static const char *counts(const struct wording *w, const Wf__Handoff *h)
{
    const struct {
        uint32_t n;
        const char *noun;
    } parts[] = {{h->open_count, "open alert"},
                 {h->snoozed_count, "snoozed alert"},
                 {h->silence_count, "active silence"}};
    const char *text = "";

    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (parts[i].n > 0)
            text = wf_arena_printf(w->a, "%s%s%u%s %s%s", text, *text ? ", " : "", parts[i].n,
                                   h->incomplete ? "+" : "", parts[i].noun,
                                   parts[i].n == 1 ? "" : "s");
    return text;
}

// Adds the notes as one section, and returns them for an SMS.
static const char *add_notes(const struct wording *w, const Wf__Handoff *h)
{
    const char *text = "";

    for (size_t i = 0; i < h->n_notes; i++)
        text = add_line(w, text,
                        wf_arena_printf(w->a, "%s: %s", name_of(w, "user", h->notes[i]->author),
                                        h->notes[i]->text));
    if (h->n_notes == 1)
        add_section(w,
                    wf_arena_printf(w->a, "Note from %s", name_of(w, "user", h->notes[0]->author)),
                    h->notes[0]->text);
    else
        add_section(w, "Notes", text);
    return text;
}

// An SMS has room for the numbers and the beginning of a note, if it leaves out the people.
static void add_briefing(const struct wording *w, const char *schedule, const char *until)
{
    const Wf__Handoff *h = wf_handoff_read(w->db, w->a, schedule, w->now);
    const char *numbers = counts(w, h), *notes = add_notes(w, h);

    add_section(w, "Open alerts",
                alert_lines(w, h->open_alerts, h->n_open_alerts, h->open_count, false));
    add_section(w, "Snoozed alerts",
                alert_lines(w, h->snoozed_alerts, h->n_snoozed_alerts, h->snoozed_count, true));
    add_section(w, "Active silences", silence_lines(w, h));
    w->n->lead = *numbers ? wf_arena_printf(w->a, "You take over %s.", numbers)
                          : "No alerts are open, and no silences are active.";
    if (w->page->channel == WF__CHANNEL__SMS && (*numbers || *notes))
        w->page->text =
            wf_arena_printf(w->a, "%s%s%s%s", w->n->heading, optional(w, " until ", until),
                            optional(w, ". ", numbers), optional(w, ". Note from ", notes));
    else
        w->page->text = wf_arena_printf(w->a, "%s%s", w->page->text, optional(w, ". ", numbers));
}

// --- the messages ---------------------------------------------------------------------------------

static bool is_listed(const struct wording *w, const char *user, const char *names)
{
    return strstr(wf_arena_printf(w->a, ", %s,", names), wf_arena_printf(w->a, ", %s,", user)) !=
           NULL;
}

// "On call in ops now: ada, bob. No longer: cy".
static bool word_change(const struct wording *w)
{
    static const char both[] = "On call in $ now: *. No longer: *";
    const char *gone = wf_phrase_apply(w->to, both, "{3:names}", w->stored);
    const char *format = gone ? both : "On call in $ now: *";
    const char *id = wf_phrase_apply(w->to, format, "{1}", w->stored);
    const char *users = wf_phrase_apply(w->to, format, "{2}", w->stored);
    const char *names = wf_phrase_apply(w->to, format, "{2:names}", w->stored);
    Wf__Notice *n = w->n;

    if (!id || !users || !names)
        return false;
    const Wf__Schedule *s = (void *)wf_thing_find(w->db, w->a, &wf_kind_schedule, id);
    if (s && w->page->post) // a chat channel has no zone of its own
        w->to->zone.name = s->time_zone;
    const char *schedule = name_of(w, "schedule", id);
    bool own = is_listed(w, w->page->user, users);
    // Empty in a message about several other users.
    const char *until = time_of(w, s ? shift_end(w, id, own ? w->page->user : users, w->now) : 0);

    gone = gone ? gone : "";
    w->page->text =
        wf_arena_printf(w->a, "On call in %s now: %s%s%s", schedule, names,
                        optional(w, ", until ", until), optional(w, ". No longer: ", gone));
    link_schedule(w, "On-call", id);
    n->subject = n->heading = wf_arena_printf(
        w->a, own ? "You are on call for %s" : "Your shift in %s has ended", schedule);
    wf_notice_add(w->a, n, "On call", names);
    wf_notice_add(w->a, n, "Until", until);
    wf_notice_add(w->a, n, "Before", gone);
    if (own && s)
        add_briefing(w, id, until);
    else if (s && strcmp(users, "nobody") != 0)
        n->lead = wf_arena_printf(w->a, "You can still leave a note for %s.", names);
    return true;
}

// "Your shift in ops starts at 2027-01-04T08:00:00Z".
static bool word_reminder(const struct wording *w)
{
    static const char format[] = "Your shift in $ starts at $";
    const char *id = wf_phrase_apply(w->to, format, "{1}", w->stored);
    const char *stamp = wf_phrase_apply(w->to, format, "{2}", w->stored);
    Wf__Notice *n = w->n;
    wf_unix_ms starts;

    if (!id || !stamp || wf_rfc3339_parse(stamp, &starts) != WF_OK)
        return false;
    const char *schedule = name_of(w, "schedule", id), *from = time_of(w, starts);
    const char *until = time_of(w, shift_end(w, id, w->page->user, starts));

    w->page->text = wf_arena_printf(w->a, "Your shift in %s starts %s%s", schedule, from,
                                    optional(w, " and ends ", until));
    link_schedule(w, "Reminder", id);
    n->subject = wf_arena_printf(w->a, "Your shift starts %s", from);
    n->heading = wf_arena_printf(w->a, "Your shift in %s is coming up", schedule);
    n->lead = "If you cannot take it, request cover or swap it.";
    n->why = "You chose this reminder in your profile.";
    wf_notice_add(w->a, n, "From", from);
    wf_notice_add(w->a, n, "Until", until);
    return true;
}

// "ada left you a note in ops: TEXT".
static bool word_note(const struct wording *w)
{
    static const char format[] = "$ left you a note in $: *";
    const char *author = wf_phrase_apply(w->to, format, "{1:user}", w->stored);
    const char *id = wf_phrase_apply(w->to, format, "{2}", w->stored);
    const char *text = wf_phrase_apply(w->to, format, "{3}", w->stored);
    Wf__Notice *n = w->n;

    if (!author || !id || !text)
        return false;
    link_schedule(w, "Handoff", id);
    n->subject = wf_arena_printf(w->a, "Handoff note from %s", author);
    n->heading =
        wf_arena_printf(w->a, "%s left you a note in %s", author, name_of(w, "schedule", id));
    n->sender = author;
    add_section(w, "Note", text);
    w->page->text = w->page->channel == WF__CHANNEL__SMS
                        ? wf_arena_printf(w->a, "%s: %s", n->heading, text)
                        : n->heading;
    return true;
}

bool wf_word_handoff(struct wf_db *db, struct wf_audience *to, wf_unix_ms now, const char *stored,
                     Wf__Page *page, Wf__Notice *n)
{
    bool personal = page->kind == WF__PAGE_KIND__ON_CALL;

    if (!personal && page->kind != WF__PAGE_KIND__CHAT)
        return false;
    // This node's clock may be a little behind the handoff.
    now = MAX(now, wf_db_int(db, 0, "SELECT time FROM meta", ""));
    const struct wording w = {db, to->arena, to, now, stored, page, n};
    return word_change(&w) || (personal && (word_reminder(&w) || word_note(&w)));
}
