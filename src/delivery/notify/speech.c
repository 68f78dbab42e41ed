// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/speech.h"

#include <glib.h>
#include <string.h>

#include "base/text/words.h"
#include "delivery/notify/message.h"
#include "domain/pager/alert_kind.h"

enum { SPOKEN_MAX = 300 }; // bytes: twenty seconds until the call names its keys
enum { PROBLEM_MAX = 160, LISTED_MAX = 70 };

// Carriers get no details, where a redaction could not follow them.
static const struct wf_page_medium medium = {WF_FACTS_HEADING | WF_FACT_REASON,
                                             .title_room = PROBLEM_MAX, .problems = 3};

// --- names and addresses ------------------------------------------------------------------------

#define DIGITS "0123456789"

// A hash, a long number, or one of Kubernetes's suffixes, which have no vowels.
static bool is_generated(const char *part, size_t n, bool follows_generated)
{
    enum { HASH_MIN = 4, NUMBER_MIN = 7, SUFFIX_MIN = 5 };
    size_t digits = 0;

    for (size_t i = 0; i < n; i++)
        digits += g_ascii_isdigit(part[i]) != 0;
    if (digits == n)
        return n >= NUMBER_MIN || (follows_generated && n >= HASH_MIN);
    bool counted = digits > 0 && strspn(part + n - digits, DIGITS) >= digits; // "db01", "sdb12"
    if (strspn(part, DIGITS "abcdef") >= n && digits > 0)
        return follows_generated || n >= (counted ? 2 * HASH_MIN : HASH_MIN);
    return n >= SUFFIX_MIN && strspn(part, DIGITS "bcdfghjklmnpqrstvwxz") >= n &&
           (follows_generated || (digits > 0 && !counted));
}

// Removes the generated parts that follow a hyphen, a slash or an underscore. A word of its own, such
// as an error code, stays.
static void drop_generated(char *word)
{
    char *to = word;
    bool dropped = false;

    for (const char *p = word; *p;) {
        size_t gap = p > word && strchr("-_/", *p) ? 1 : 0, n = 0;
        while (g_ascii_isalnum(p[gap + n]))
            n++;
        dropped = gap > 0 && n > 0 && is_generated(p + gap, n, dropped);
        size_t length = MAX(gap + n, 1);
        if (!dropped)
            to = (char *)memmove(to, p, length) + length;
        p += length;
    }
    *to = '\0';
}

// Returns the word without a URL's scheme and path, and without a port. "" for an IP address.
static char *without_address(char *word)
{
    char *scheme = strstr(word, "://");

    if (scheme)
        word = scheme + strlen("://");
    size_t host = strcspn(word, "/?#");
    const char *dot = memrchr(word, '.', host);
    if (scheme || (dot && dot > word && g_ascii_isalpha(dot[1])))
        word[host] = '\0';
    char *colon = strrchr(word, ':');
    if (colon && colon[1] && !colon[1 + strspn(colon + 1, DIGITS)] &&
        !g_hostname_is_ip_address(word) &&
        strspn(word, DIGITS ":") < (size_t)(colon - word)) // not a time of day
        *colon = '\0';
    char *bare = word + (*word == '[');
    size_t n = strcspn(bare, "]");
    char end = bare[n];
    bare[n] = '\0';
    if (g_hostname_is_ip_address(bare))
        return bare + n;
    bare[n] = end;
    return word;
}

const char *wf_speakable(struct wf_arena *a, const char *text)
{
    char *rest = wf_arena_text(a, text), *out = wf_arena_calloc(a, strlen(text) + 1, 1), *to = out;

    for (char *token; (token = strsep(&rest, " "));) {
        size_t opening = strspn(token, "(\"'"), n = strlen(token);
        while (n > opening && strchr(")\"'.,;:!?", token[n - 1]))
            n--;
        char *word = without_address(wf_arena_copy(a, token + opening, n - opening));
        if (word[0] == 'i' && word[1] == '-' && is_generated(word + 2, strlen(word + 2), false))
            *word = '\0'; // an EC2 instance
        drop_generated(word);
        if (to > out && (*word || opening > 0))
            *to++ = ' ';
        to = stpcpy(stpcpy(mempcpy(to, token, opening), word), to > out || *word ? token + n : "");
    }
    return out;
}

// --- the call -----------------------------------------------------------------------------------

// A voice would read a code as one large number. What follows it is for typing.
static const char *digit_by_digit(struct wf_arena *a, const char *s)
{
    enum { CODE = 6 };
    for (const char *p = s; *p; p++)
        if (strspn(p, DIGITS) == CODE)
            return wf_arena_printf(a, "%.*s%c, %c, %c, %c, %c, %c", (int)(p - s), s, p[0], p[1],
                                   p[2], p[3], p[4], p[5]);
    return s;
}

// Appends a sentence. The caller adds the last full stop.
static void say(struct wf_arena *a, const char **text, const char *sentence)
{
    size_t n = strlen(sentence);

    while (n > 0 && strchr(". ", sentence[n - 1]))
        n--;
    if (n > 0)
        *text = wf_arena_printf(a, "%s%s%.*s", *text, **text ? ". " : "", (int)n, sentence);
}

// Of several alerts, a call names no single place. So if the summary names one, a second follows.
static const char *with_second_place(struct wf_arena *a, const char *text,
                                     const struct wf_subject *where)
{
    if (where->n < 2 || !strstr(text, wf_speakable(a, where->values[0].text)))
        return text;
    const char *second = wf_speakable(a, where->values[1].text);
    return strstr(text, second) ? text : wf_arena_printf(a, "%s, also %s", text, second);
}

// Returns "A pod keeps restarting, payments, api".
static const char *problem_and_place(struct wf_arena *a, const struct wf_fact *f, size_t room)
{
    const char *text = "", *shown = wf_arena_cut(a, f->problem, room);
    struct wf_subject where = *f->where;

    say(a, &text, wf_speakable(a, shown));
    if (where.alerts > 0)
        return with_second_place(a, text, &where);
    where.n = 0;
    for (size_t i = 0; i < f->where->n; i++) {
        const char *value = wf_speakable(a, f->where->values[i].text);
        if (!*value)
            continue;
        where.values[where.n] = f->where->values[i];
        g_snprintf(where.values[where.n++].text, WF_SUBJECT_VALUE_SIZE, "%s", value);
    }
    const char *place = wf_subject_text(a, &where, text, WF_SUBJECT_ROOM);
    g_auto(GStrv) words = g_strsplit(place, " ", -1);
    g_autofree char *paused = g_strjoinv(", ", words);
    return *place ? wf_arena_printf(a, "%s, %s", text, paused) : text;
}

// A call says one sentence about an outage, and names an incident only by its number.
static void say_outage(struct wf_arena *a, const char **text, const Wf__Delivery *d)
{
    const char *id = d->situation_id;

    if (*d->waiting)
        say(a, text, wf_arena_printf(a, "Waiting for you: %s", wf_speakable(a, d->waiting)));
    else if (g_str_has_prefix(id, "INC-"))
        say(a, text, wf_arena_printf(a, "Incident %s is open", id + strlen("INC-")));
    else if (*id)
        say(a, text, wf_arena_printf(a, "This was held behind alert %s", id + strlen("ALT-")));
    else
        say(a, text, d->situation);
}

static const char *spoken_page(struct wf_arena *a, const Wf__Delivery *d)
{
    const struct wf_facts facts = wf_page_facts(a, d, "", &medium);
    const struct wf_fact *problem = wf_fact_find(&facts, WF_FACT_PROBLEM);
    const char *extent = wf_fact_text(&facts, WF_FACT_EXTENT);
    const char *what = problem ? problem_and_place(a, problem, PROBLEM_MAX) : extent;

    if (facts.asks)
        return wf_arena_printf(a, "%s: %s",
                               wf_alert_is_request(d->alert) ? wf_page_invitation(a, d->alert)
                                                             : d->alert->kind_label,
                               what);
    char *text = wf_arena_printf(a, "%s: %s", wf_fact_find(&facts, WF_FACT_CONTEXT)->name, what);
    const char *all = text;
    *text = g_ascii_toupper(*text);
    for (size_t i = 0; i < facts.n; i++) {
        const struct wf_fact *f = &facts.at[i];
        if (f->kind == WF_FACT_LISTED)
            say(a, &all,
                wf_arena_printf(a, "%s%s",
                                f->alerts->alerts > 1
                                    ? wf_arena_printf(a, "%u times: ", f->alerts->alerts)
                                    : "",
                                problem_and_place(a, f, LISTED_MAX)));
        else if (f->kind == WF_FACT_UNLISTED)
            say(a, &all, wf_arena_printf(a, "And %s", f->text + strlen("+")));
    }
    if (problem)
        say(a, &all, extent);
    if (*d->alert->service && d->page->services <= 1)
        say(a, &all, wf_arena_printf(a, "Service %s", wf_page_service(a, d)));
    say_outage(a, &all, d);
    return all;
}

const char *wf_message_spoken_title(struct wf_arena *a, const Wf__Delivery *d)
{
    if (wf_message_is_page(d))
        return wf_message_marked(a, d->page, spoken_page(a, d));
    const char *what = wf_arena_cut(a, wf_message_marked(a, d->page, d->page->text), SPOKEN_MAX);
    return d->page->kind == WF__PAGE_KIND__CODE ? digit_by_digit(a, what) : what;
}

static const char *key_help(struct wf_arena *a, const Wf__Delivery *d, const struct wf_facts *facts)
{
    const char *all = wf_facts_scope(a, facts);

    if (wf_alert_is_request(d->alert))
        return wf_arena_printf(a, "Press 4 to accept%s, 5 to decline%s.", all, all);
    if (facts->asks && wf_alert_question(d->alert))
        return wf_alert_question(d->alert)->keys;
    if (facts->asks)
        return "Press 4 to acknowledge, then open the incident in Watchfire.";
    return wf_arena_printf(a, "Press 4 to acknowledge%s, 5 to escalate%s, 6 to resolve%s.", all,
                           all, all);
}

const char *wf_message_spoken_help(struct wf_arena *a, const Wf__Delivery *d, bool keys)
{
    const char *more = keys ? " For other choices, press 1." : "";

    if (keys && d->page->kind == WF__PAGE_KIND__SYNTHETIC && d->page->number == 0)
        return " Press any key to finish the test."; // TestProvider has no page to answer
    if (!wf_message_is_page(d))
        return more;
    const struct wf_facts facts = wf_page_facts(a, d, "", &medium);
    const char *reason = wf_arena_cut(a, wf_fact_text(&facts, WF_FACT_REASON), SPOKEN_MAX);
    return wf_arena_printf(a, " %s%s%s",
                           keys ? key_help(a, d, &facts)
                                : "Acknowledge in Watchfire: this call takes no keys.",
                           *reason ? wf_arena_printf(a, " Why you: %s.", reason) : "", more);
}

const char *wf_message_speech(struct wf_arena *a, const Wf__Delivery *d, bool keys)
{
    return wf_arena_printf(a, "This is Watchfire. %s.%s", wf_message_spoken_title(a, d),
                           wf_message_spoken_help(a, d, keys));
}
