// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/team_pages.h"

#include "domain/wording/rules.h"

enum { NAMES_SHOWN = 5 };

static const char *shown(struct wf_audience *to, const char *format, const char *id)
{
    const char *text = wf_phrase_apply(to, "*", format, id);

    return text ? text : id;
}

// Returns "Bo, Cy and Di", or "12 people".
static const char *people_of(struct wf_audience *to, const Wf__TeamPage *page)
{
    const char *text = "";

    if (page->n_users > NAMES_SHOWN)
        return wf_arena_printf(to->arena, "%zu people", page->n_users);
    for (size_t i = 0; i < page->n_users; i++) {
        const char *between = i + 1 < page->n_users ? ", " : " and ";
        text = wf_arena_printf(to->arena, "%s%s%s", text, i > 0 ? between : "",
                               shown(to, "{1:user}", page->users[i]));
    }
    return text;
}

static const char *describe_on_call(struct wf_audience *to, const Wf__TeamPage *page,
                                    const char *team)
{
    struct wf_arena *a = to->arena;
    const char *people = people_of(to, page), *are = page->n_users == 1 ? "is" : "are";
    const char *paged =
        wf_arena_printf(a, "%s %s on call for %s, and %s paged", people, are, team, are);

    if (page->other_members == 0)
        return wf_arena_printf(a, "%s.", paged);
    return wf_arena_printf(
        a, "%s first. If %s silent for %d minutes, %s paged.", paged,
        page->n_users == 1 ? wf_arena_printf(a, "%s declines, cannot be reached or is", people)
                           : "they all decline, cannot be reached or are",
        WF_TEAM_WAIT_MINUTES,
        page->other_members == 1 ? "1 more member is"
                                 : wf_arena_printf(a, "%u more members are", page->other_members));
}

const char *wf_describe_team_page(struct wf_audience *to, const Wf__TeamPage *page)
{
    struct wf_arena *a = to->arena;
    const char *team = shown(to, "{1:team}", page->team), *people = people_of(to, page);

    if (*page->accepted_by)
        return wf_arena_printf(a, "%s has accepted for %s.",
                               shown(to, "{1:user}", page->accepted_by), team);
    if (page->n_users == 0)
        return wf_arena_printf(a, "Nobody is paged for %s, because it has no members.", team);
    switch (page->scope) {
    case WF__TEAM_PAGE_SCOPE__ON_CALL:
        return describe_on_call(to, page, team);
    case WF__TEAM_PAGE_SCOPE__NO_ROTATION:
        return wf_arena_printf(a, "%s has no on-call rotation, so the whole team is paged: %s.",
                               team, people);
    case WF__TEAM_PAGE_SCOPE__NOBODY_ON_CALL:
        return wf_arena_printf(
            a, "%s has nobody else on call who can be paged, so the whole team is paged: %s.", team,
            people);
    case WF__TEAM_PAGE_SCOPE__ESCALATED:
        return wf_arena_printf(
            a, "Nobody on call for %s has accepted, so the whole team is paged: %s.", team, people);
    default:
        return wf_arena_printf(a, "Everybody in %s is paged: %s.", team, people);
    }
}
