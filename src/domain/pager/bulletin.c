// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/bulletin.h"

#include <string.h>
#include <strings.h>

#include "base/text/date.h"
#include "base/text/utf8.h"

const char *wf_site_title(const Wf__Site *site)
{
    return site->display_name[0] != '\0' ? site->display_name : "Status";
}

size_t wf_group_place(const char *const *groups, size_t n, const char *group)
{
    size_t i = 0;

    while (i < n && strcasecmp(groups[i], group) != 0)
        i++;
    return i;
}

static const char *next_name(const Wf__Site *site, const char *name)
{
    for (size_t i = 0; i < site->n_renamed_groups; i++)
        if (strcasecmp(site->renamed_groups[i]->from, name) == 0)
            return site->renamed_groups[i]->to;
    return NULL;
}

const char *wf_site_component(const Wf__Site *site, const char *name)
{
    for (size_t hops = 0; site && name && hops <= site->n_renamed_groups; hops++) {
        size_t place = wf_group_place(site->groups, site->n_groups, name);
        if (place < site->n_groups)
            return site->groups[place];
        name = next_name(site, name);
    }
    return NULL;
}

const char *wf_site_current_name(const Wf__Site *site, const char *name)
{
    const char *current = wf_site_component(site, name);

    return current ? current : name;
}

static bool among(const char *const *groups, size_t n, const char *group)
{
    return wf_group_place(groups, n, group) < n;
}

enum wf_impact wf_states_impact(const Wf__ComponentStates *states, const char *group)
{
    if (!states)
        return WF_IMPACT_NONE;
    if (among(states->major_outage, states->n_major_outage, group))
        return WF_IMPACT_MAJOR;
    if (among(states->partial_outage, states->n_partial_outage, group))
        return WF_IMPACT_PARTIAL;
    return among(states->degraded, states->n_degraded, group) ? WF_IMPACT_DEGRADED : WF_IMPACT_NONE;
}

static enum wf_impact worst_state(const Wf__ComponentStates *states)
{
    if (!states)
        return WF_IMPACT_NONE;
    if (states->n_major_outage > 0)
        return WF_IMPACT_MAJOR;
    if (states->n_partial_outage > 0)
        return WF_IMPACT_PARTIAL;
    return states->n_degraded > 0 ? WF_IMPACT_DEGRADED : WF_IMPACT_NONE;
}

static enum wf_impact impact_on(const Wf__Bulletin *b, const char *group)
{
    static const enum wf_impact by_level[] = {
        [WF__STORY_LEVEL__MAINTENANCE] = WF_IMPACT_MAINTENANCE,
        [WF__STORY_LEVEL__INVESTIGATING] = WF_IMPACT_DEGRADED,
        [WF__STORY_LEVEL__CONFIRMED] = WF_IMPACT_PARTIAL,
        [WF__STORY_LEVEL__MAJOR] = WF_IMPACT_MAJOR,
    };
    enum wf_impact usual = by_level[(size_t)b->level <= WF__STORY_LEVEL__MAJOR ? b->level : 0];
    enum wf_impact chosen = group ? wf_states_impact(b->states, group) : worst_state(b->states);

    return usual >= WF_IMPACT_DEGRADED && chosen != WF_IMPACT_NONE ? chosen : usual;
}

enum wf_impact wf_bulletin_impact(const Wf__Bulletin *b, const char *group)
{
    enum wf_impact worst = WF_IMPACT_NONE;

    if (group)
        return among(b->groups, b->n_groups, group) ? impact_on(b, group) : WF_IMPACT_NONE;
    for (size_t i = 0; i == 0 || i < b->n_groups; i++) {
        enum wf_impact one = impact_on(b, b->n_groups > 0 ? b->groups[i] : NULL);
        worst = one > worst ? one : worst;
    }
    return worst;
}

const char *wf_impact_words(enum wf_impact impact)
{
    static const char *const words[WF_IMPACTS] = {
        "Operational", "Maintenance", "Degraded performance", "Partial outage", "Major outage"};

    return words[impact];
}

const char *wf_bulletin_word(Wf__BulletinKind kind)
{
    static const char *const words[] = {"Update",     "Investigating", "Identified",  "Update",
                                        "Resolved",   "Scheduled",     "In progress", "Completed",
                                        "Cancelled",  "Post-mortem",   "Moved",       "Extended",
                                        "Rescheduled"};

    return words[(size_t)kind < sizeof words / sizeof *words ? kind : 0];
}

char *wf_bulletin_plain(struct wf_arena *a, const char *s)
{
    char *out = wf_arena_alloc(a, strlen(s) + 1), *to = out;

    for (size_t left = strlen(s), n; left > 0; s += n, left -= n) {
        uint32_t code;
        n = wf_utf8_next(s, left, &code);
        if (code == '\n' || !(wf_utf8_is_control(code) || (code == 0xfffd && n == 1)))
            to = mempcpy(to, s, n);
        else if (code != '\r')
            *to++ = ' ';
    }
    *to = '\0';
    return out;
}

const char *wf_bulletin_time(struct wf_arena *a, const char *format, wf_unix_ms t)
{
    const char *text = WF_UTC_TEXT(t, format);

    return wf_arena_text(a, text + (text[0] == ' '));
}

const char *wf_bulletin_window(struct wf_arena *a, const Wf__Bulletin *b)
{
    enum { DAY_MS = 86400000 };
    static const char whole[] = "%e %B %Y, %H:%M";

    if (b->ends_ms == 0)
        return "";
    return wf_arena_printf(
        a, "%s to %s UTC", wf_bulletin_time(a, whole, b->starts_ms),
        wf_bulletin_time(a, b->starts_ms / DAY_MS == b->ends_ms / DAY_MS ? "%H:%M" : whole,
                         b->ends_ms));
}

void wf_bulletin_say_new_times(struct wf_arena *a, Wf__Bulletin *b)
{
    if (b->kind == WF__BULLETIN_KIND__EXTENDED)
        b->body = wf_arena_printf(a, "This maintenance has been extended until %s.\n\n%s",
                                  wf_bulletin_time(a, "%e %B %Y, %H:%M UTC", b->ends_ms), b->body);
    else if (b->kind == WF__BULLETIN_KIND__RESCHEDULED)
        b->body = wf_arena_printf(a, "This maintenance has been rescheduled: %s.\n\n%s",
                                  wf_bulletin_window(a, b), b->body);
}

const char *wf_bulletin_list(struct wf_arena *a, const char *const *words, size_t n)
{
    size_t size = 1;

    for (size_t i = 0; i < n; i++)
        size += strlen(words[i]) + sizeof " and ";
    char *out = wf_arena_calloc(a, size, 1), *to = out;
    for (size_t i = 0; i < n; i++)
        to = stpcpy(stpcpy(to, i == 0 ? "" : i + 1 < n ? ", " : " and "), words[i]);
    return out;
}
