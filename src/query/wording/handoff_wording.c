// SPDX-License-Identifier: Apache-2.0
#include "query/wording/handoff_wording.h"

#include <glib.h>
#include <string.h>
#include <sys/param.h>

#include "base/text/date.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/time/dates.h"
#include "base/text/words.h"
#include "proto/names.h"
#include "proto/on_call_label.h"
#include "proto/time.h"
#include "state/auth/deactivated.h"
#include "state/core/resources/display_names.h"
#include "state/core/resources/things.h"
#include "state/oncall/shifts.h"
#include "query/oncall/handoff.h"
#include "domain/wording/notices.h"
#include "domain/wording/page_facts.h"
#include "domain/wording/rules.h"
#include "domain/wording/times.h"

enum { LINES_SHOWN = 5, TITLE_SHOWN = 80 }; // a push notification has about 4,000 bytes

struct wording {
    struct wf_db *db;
    struct wf_arena *a;
    struct wf_audience *to;
    wf_unix_ms now;
    Wf__Page *page;
    Wf__Notice *n;
    bool summary_only;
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
    if (m->waiting)
        return "waiting";
    if (m->state == WF__ALERT_STATE__ACKNOWLEDGED)
        return wf_arena_printf(w->a, "acknowledged by %s", name_of(w, "user", m->acknowledged_by));
    return m->state == WF__ALERT_STATE__SILENCED ? "silenced" : "not acknowledged";
}

static const char *alert_lines(const struct wording *w, Wf__HandoffAlert *const *list, size_t n,
                               uint32_t all, bool snoozed)
{
    const char *text = "";

    for (size_t i = 0; i < n && i < LINES_SHOWN; i++)
        text = add_line(w, text,
                        wf_arena_printf(w->a, "%s %s: %s%s (%s)", list[i]->id,
                                        name_of(w, "service", list[i]->service),
                                        wf_shorten(w->a, list[i]->title, TITLE_SHOWN),
                                        w->summary_only ? "" : optional(w, ": ", list[i]->subject),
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
                            wf_shorten(w->a, s->title, TITLE_SHOWN),
                            optional(w, ", until ", time_of(w, wf_timestamp_ms(s->ends_at)))));
    }
    return add_rest(w, text, h->silence_count);
}

static const char *incident_lines(const struct wording *w, const Wf__Handoff *h)
{
    const char *text = "";

    for (size_t i = 0; i < h->n_incidents && i < LINES_SHOWN; i++) {
        const Wf__HandoffIncident *inc = h->incidents[i];
        text = add_line(w, text,
                        wf_arena_printf(w->a, "%s %s: %s (commander: %s)", inc->id,
                                        wf_enum_name(&wf__severity__descriptor, (int)inc->severity),
                                        wf_shorten(w->a, inc->title, TITLE_SHOWN),
                                        name_of(w, "user", inc->commander)));
    }
    return add_rest(w, text, h->incident_count);
}

// Returns "2 open alerts, 1 snoozed alert, 1 active silence", or "".
static const char *counts(const struct wording *w, const Wf__Handoff *h)
{
    const struct {
        uint32_t n;
        const char *noun;
    } parts[] = {{h->incident_count, "open incident"},
                 {h->open_count, "open alert"},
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

static void add_loose_ends(const struct wording *w, const Wf__Handoff *h)
{
    add_section(w, "Open incidents", incident_lines(w, h));
    add_section(w, "Open alerts",
                alert_lines(w, h->open_alerts, h->n_open_alerts, h->open_count, false));
    add_section(w, "Snoozed alerts",
                alert_lines(w, h->snoozed_alerts, h->n_snoozed_alerts, h->snoozed_count, true));
    add_section(w, "Active silences", silence_lines(w, h));
}

// An SMS has room for the numbers and the beginning of a note, if it leaves out the people.
static void add_briefing(const struct wording *w, const char *schedule, const char *until)
{
    const Wf__Handoff *h = wf_handoff_read(w->db, w->a, schedule, w->now);
    const char *numbers = counts(w, h), *notes = add_notes(w, h);

    add_loose_ends(w, h);
    w->n->lead = *numbers ? wf_arena_printf(w->a, "You take over %s.", numbers)
                          : "No alerts are open, and no silences are active.";
    if (w->page->channel == WF__CHANNEL__SMS && (*numbers || *notes))
        w->page->text =
            wf_arena_printf(w->a, "%s%s%s%s", w->n->heading, optional(w, " until ", until),
                            optional(w, ". ", numbers), optional(w, ". Note from ", notes));
    else
        w->page->text = wf_arena_printf(w->a, "%s%s", w->page->text, optional(w, ". ", numbers));
}

// Adds the numbers and the notes of a schedule to a message about changed shifts. where: " in Primary", or "".
static const Wf__Handoff *append_handoff(const struct wording *w, const char *schedule,
                                         const char *where)
{
    const Wf__Handoff *h = wf_handoff_read(w->db, w->a, schedule, w->now);
    const char *numbers = counts(w, h), *notes = add_notes(w, h);
    const char *sentence =
        *numbers ? wf_arena_printf(w->a, " You take over %s%s.", numbers, where) : "";

    w->n->lead = wf_arena_printf(w->a, "%s%s", w->n->lead, sentence + (*sentence && !*w->n->lead));
    w->page->text = wf_arena_printf(
        w->a, "%s%s%s", w->page->text, sentence,
        w->page->channel == WF__CHANNEL__SMS ? optional(w, " Note from ", notes) : "");
    return h;
}

// Such a message stands in for the handoff message of each schedule in which its recipient goes on call now. It has
// room for the lists of the first.
static void append_briefing(const struct wording *w, const Wf__MessageFacts *f)
{
    const char *where = optional(w, " in ", name_of(w, "schedule", f->handoff_schedule));
    const Wf__Handoff *first = append_handoff(w, f->handoff_schedule,
                                              strcmp(f->id, f->handoff_schedule) == 0 ? "" : where);

    for (size_t i = 0; i < f->n_changed_periods; i++) {
        const Wf__ChangedPeriod *p = f->changed_periods[i];
        if (p->immediate && p->gained && strcmp(p->schedule, f->handoff_schedule) != 0)
            append_handoff(w, p->schedule,
                           optional(w, " in ", name_of(w, "schedule", p->schedule)));
    }
    add_loose_ends(w, first);
}

// --- the messages ---------------------------------------------------------------------------------

// Returns "" if a value is missing.
static const char *fill(const struct wording *w, const Wf__MessageFacts *f, const char *shown)
{
    const char *text = wf_template_apply(w->to, shown, &f->base);
    return text ? text : "";
}

static const char *incidents_in_line(const struct wording *w, const char *schedule)
{
    g_auto(GStrv) lines =
        g_strsplit(incident_lines(w, wf_handoff_read(w->db, w->a, schedule, w->now)), "\n", -1);
    g_autofree char *line = g_strjoinv("; ", lines);

    return wf_arena_text(w->a, line);
}

// Returns the display names of those who come on call.
static const char *coming(const struct wording *w, const Wf__MessageFacts *f)
{
    const char *names = "";

    for (size_t i = 0; i < f->n_to_users; i++)
        names = wf_arena_printf(
            w->a, "%s%s%s%s", names, i > 0 ? ", " : "", name_of(w, "user", f->to_users[i]),
            wf_user_is_skipped(w->db, f->to_users[i]) ? WF_DEACTIVATED_LABEL : "");
    return names;
}

static void word_change(const struct wording *w, const Wf__MessageFacts *f)
{
    const Wf__Schedule *s = (void *)wf_thing_find(w->db, w->a, &wf_kind_schedule, f->id);
    const char *names = wf_text_or(coming(w, f), "nobody");
    const char *gone = fill(w, f, "{from_users:user}"), *schedule = name_of(w, "schedule", f->id);
    const char *user = f->n_to_users == 1 ? f->to_users[0] : NULL;
    Wf__Notice *n = w->n;
    bool own = false;

    for (size_t i = 0; i < f->n_to_users; i++)
        own |= strcmp(f->to_users[i], w->page->user) == 0;
    if (own)
        user = w->page->user;
    if (s && w->page->post) // a chat channel has no zone of its own
        w->to->zone.name = s->time_zone;
    const char *until = time_of(w, s && user ? shift_end(w, f->id, user, w->now) : 0);

    w->page->text =
        wf_arena_printf(w->a, "On call in %s now: %s%s%s", schedule, names,
                        optional(w, ", until ", until), optional(w, ". No longer: ", gone));
    n->subject = n->heading = wf_arena_printf(
        w->a, own ? "You are on call for %s" : "Your shift in %s has ended", schedule);
    wf_notice_add(w->a, n, "On call", names);
    wf_notice_add(w->a, n, "Until", until);
    wf_notice_add(w->a, n, "Before", gone);
    if (s && w->page->post) // a post has no sections
        w->page->text =
            wf_arena_printf(w->a, "%s%s", w->page->text,
                            optional(w, ". Open incidents: ", incidents_in_line(w, f->id)));
    if (own && s)
        add_briefing(w, f->id, until);
    else if (s && f->n_to_users > 0)
        n->lead = wf_arena_printf(w->a, "You can still leave a note for %s.", names);
}

static void word_ending(const struct wording *w, const Wf__MessageFacts *f)
{
    const Wf__Handoff *h = wf_handoff_read(w->db, w->a, f->id, w->now);
    const char *numbers = counts(w, h);

    for (size_t i = 0; i < f->n_to_users; i++)
        if (wf_user_is_skipped(w->db, f->to_users[i]))
            w->page->text = wf_arena_printf(w->a, "%s. %s is deactivated, and will not be paged",
                                            w->page->text, name_of(w, "user", f->to_users[i]));
    w->page->text = wf_arena_printf(w->a, "%s. %s%s.", w->page->text,
                                    *numbers ? "You hand over " : "Nothing is open", numbers);
    add_loose_ends(w, h);
    for (size_t i = 0; i < h->n_outgoing_notes; i++)
        if (strcmp(h->outgoing_notes[i]->author, w->page->user) == 0)
            add_section(w, "Your note", h->outgoing_notes[i]->text);
    const struct wf_channel_info *chat = wf_channel_of(w->page->channel);
    if (chat->chat && !chat->page_buttons)
        add_section(w, "To leave a note",
                    wf_arena_printf(w->a, "%s handoff %s note TEXT", chat->command, f->id));
}

// A channel gets the stored sentence of a cover request. This turns its "2027-01-05 18:02" into "Tue 5 Jan, 18:02",
// as in a personal message. The reason, which follows the sentence, stays as it was typed.
static void word_cover_dates(const struct wording *w)
{
    const size_t length = strlen("2027-01-05");
    const char *text = w->page->text, *end = strstr(text, "Accept or decline "), *done = "";
    int64_t day;

    if (!w->page->post || !end || !strstr(end, "under On-call in the console."))
        return;
    for (const char *p = text; p + length < end; p++) {
        if (*p != '2' || p[length] != ' ' || !wf_date_parse(wf_arena_copy(w->a, p, length), &day))
            continue;
        done = wf_arena_printf(w->a, "%s%.*s%s,", done, (int)(p - text), text,
                               WF_UTC_TEXT(day * WF_DAY_MS, "%a %-d %b"));
        text = p + length;
        p = text;
    }
    w->page->text = wf_arena_printf(w->a, "%s%s", done, text);
}

// In a chat, nobody has to open the console for a cover request. Mattermost's direct messages have no buttons.
static void word_cover_request(const struct wording *w, const Wf__ChatCard *card, bool settled)
{
    static const char last_words[] = "under On-call in the console.";
    const char *text = w->page->text, *start = strstr(text, "Accept or decline ");
    const char *end = start ? strstr(start, last_words) : NULL;

    if (end && settled && start > text)
        w->page->text = wf_arena_printf(w->a, "%.*s%s", (int)(start - 1 - text), text,
                                        end + strlen(last_words));
    if (!end || !card || card->n_buttons < 2)
        return;
    const struct wf_channel_info *chat = wf_channel_of(w->page->channel);
    const char *how =
        chat->page_buttons || w->page->post
            ? "Accept or decline here, or"
            : wf_arena_printf(w->a, "Type %s %s or %s %s, or answer", chat->command,
                              card->buttons[0]->command, chat->command, card->buttons[1]->command);
    w->page->text = wf_arena_printf(w->a, "%.*s%s %s", (int)(start - text), text, how, end);
}

static size_t split_users(const struct wording *w, const char *list, const char ***users)
{
    size_t n = 0;

    for (char *rest = wf_arena_text(w->a, list ? list : ""), *user; (user = strsep(&rest, ", "));)
        if (*user && strcmp(list ? list : "", "nobody") != 0)
            *users = wf_arena_grow(w->a, *users, n++, user);
    return n;
}

// A chat channel's queue holds only the event's sentence: "On call in ops now: ada, bob. No longer: cy".
static void word_chat_line(const struct wording *w, const char *stored)
{
    static const char both[] = "On call in $ now: *. No longer: *";
    const char *gone = wf_phrase_apply(w->to, both, "{3}", stored);
    const char *format = gone ? both : "On call in $ now: *";
    Wf__MessageFacts f = WF__MESSAGE_FACTS__INIT;

    if (!(f.id = wf_phrase_apply(w->to, format, "{1}", stored)))
        return;
    f.n_to_users = split_users(w, wf_phrase_apply(w->to, format, "{2}", stored), &f.to_users);
    f.n_from_users = split_users(w, gone, &f.from_users);
    word_change(w, &f);
}

void wf_word_handoff(struct wf_db *db, struct wf_audience *to, wf_unix_ms now,
                     const Wf__Delivery *d, Wf__Notice *n)
{
    Wf__Page *page = d->page;
    const Wf__MessageFacts *f = page->facts;

    if (page->kind != WF__PAGE_KIND__CHAT && (page->kind != WF__PAGE_KIND__ON_CALL || !f))
        return;
    // This node's clock may be a little behind the handoff.
    now = MAX(now, wf_db_int(db, 0, "SELECT time FROM meta", ""));
    const struct wording w = {
        db, to->arena, to, now, page, n, d->provider && d->provider->summary_only};
    word_cover_dates(&w);
    if (d->edit || (d->provider && !d->provider->one_way))
        word_cover_request(&w, d->card, d->edit != NULL);
    if (page->kind == WF__PAGE_KIND__CHAT) {
        word_chat_line(&w, d->stored_text);
    } else if (page->notice_kind == WF__NOTICE_KIND__SHIFT_CHANGE) {
        word_change(&w, f);
    } else if (*f->handoff_schedule) {
        append_briefing(&w, f);
    } else if (page->notice_kind == WF__NOTICE_KIND__SHIFT_REMINDER) {
        const char *until =
            time_of(&w, shift_end(&w, f->id, page->user, wf_timestamp_ms(f->starts_at)));
        page->text = wf_arena_printf(w.a, "%s%s", page->text, optional(&w, " and ends ", until));
        wf_notice_add(w.a, n, "Until", until);
    } else if (page->notice_kind == WF__NOTICE_KIND__SHIFT_ENDING) {
        word_ending(&w, f);
    } else if (page->notice_kind == WF__NOTICE_KIND__HANDOFF_NOTE) {
        add_section(&w, "Note", f->text);
        if (page->channel != WF__CHANNEL__SMS) // which shows no sections
            page->text = n->heading;
    }
}

const char *wf_word_loose_ends(struct wf_db *db, struct wf_audience *to, wf_unix_ms now,
                               const char *schedule)
{
    Wf__Notice n = WF__NOTICE__INIT;
    const struct wording w = {db, to->arena, to, now, NULL, &n, false};
    const Wf__Handoff *h = wf_handoff_read(db, w.a, schedule, now);
    const char *text =
        wf_arena_printf(w.a, "Handoff of %s%s: %s.", name_of(&w, "schedule", schedule),
                        optional(&w, " at ", time_of(&w, wf_timestamp_ms(h->ends_at))),
                        wf_text_or(counts(&w, h), "nothing is open"));

    add_notes(&w, h);
    add_loose_ends(&w, h);
    for (size_t i = 0; i < n.n_sections; i++)
        text =
            wf_arena_printf(w.a, "%s\n\n%s:\n%s", text, n.sections[i]->name, n.sections[i]->value);
    return text;
}
