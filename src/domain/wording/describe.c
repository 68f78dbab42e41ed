// SPDX-License-Identifier: Apache-2.0
// Events, and the records that quote them.
#include "domain/wording/describe.h"

#include <string.h>

#include "proto/post_label.h"
#include "domain/wording/rules.h"

// Returns what follows the prefix, or NULL if the text does not begin with it.
static const char *after(const char *text, const char *prefix)
{
    size_t n = strlen(prefix);
    return strncmp(text, prefix, n) == 0 ? text + n : NULL;
}

static const char *join(struct wf_audience *to, const char *text, const char *more)
{
    const char *both = *more ? wf_arena_printf(to->arena, "%s%s", text, more) : NULL;
    return both ? both : text;
}

// Returns the start of the " [no quorum, region fra, 09:05:00 UTC]" that ends a sentence, or NULL.
static const char *quorum_mark(const Wf__Event *e)
{
    const char *mark = NULL;
    if (e->what_case == WF__EVENT__WHAT_PAGER && *e->pager->no_quorum)
        for (const char *p = e->text; (p = strstr(p, " [no quorum, region ")); p++)
            mark = p;
    return mark;
}

static const char *sentence(struct wf_audience *to, const Wf__Event *e)
{
    static const struct wf_phrase no_quorum[] = {
        {NULL, " [no quorum, region {no_quorum}, {spooled_at:time}]"}, {0}};
    struct wf_wording_input in = {.event = e, .stored = e->text};
    const struct wf_phrase *phrases = wf_event_phrases(e, &in.subject);
    const char *mark = quorum_mark(e);
    if (mark && !(in.stored = wf_arena_copy(to->arena, e->text, (size_t)(mark - e->text))))
        return e->text;
    // An admin may have redacted only the sentence, so the fields must not bring its text back.
    const char *text =
        e->redacted_by == 0 || e->disclosed ? wf_phrases_apply(to, phrases, &in) : NULL;
    if (!text && e->what_case == WF__EVENT__WHAT_NOTE && !*e->text)
        text = wf_arena_cut(to->arena, e->note->text, WF_FIELD_SHOWN);
    if (!text)
        return e->text;
    if (!mark)
        return text;
    const char *suffix = wf_phrases_apply(to, no_quorum, &in);
    return join(to, text, suffix ? suffix : mark);
}

// Turns "[DRILL] @all: IC -> Ada" into "Ada is now the incident commander".
static const char *announcement(struct wf_audience *to, const char *stored)
{
    static const char *const prefixes[] = {"[DRILL] ", "@all: "};
    static const struct wf_phrase phrases[] = {
        {"* -> nobody", "The incident has no {1:role_holder} now"},
        {"* -> *", "{2} is now the {1:role_holder}"},
        {"INC-$ Is a Duplicate of INC-$, Which Is Resolved*",
         "INC-{1} was merged into INC-{2}, which is resolved<{3}>"},
        {"INC-$ Is a Duplicate of INC-*", "INC-{1} was merged into INC-{2}"},
        {0}};

    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
        if (after(stored, prefixes[i]))
            stored = after(stored, prefixes[i]);
    return wf_phrases_reword(to, phrases, stored);
}

void wf_describe_event(struct wf_audience *to, Wf__Event *e)
{
    to->seq = e->seq;
    e->description = join(to, sentence(to, e), wf_post_label(to->arena, e->no_quorum));
    bool by_node = e->actor && e->actor->kind == WF__ACTOR_KIND__NODE;
    const char *actor = by_node ? "Watchfire" : wf_actor_name(to, e);
    const char *rest = actor ? after(e->description, actor) : NULL;
    to->seq = 0;
    if (*e->announcement) {
        e->short_description =
            join(to, e->drill ? "[DRILL] " : "", announcement(to, e->announcement));
        return;
    }
    e->short_description = rest && *rest == ' ' ? rest + 1 : e->description;
}

// The message is the event's sentence, and may end with the token that was used.
void wf_describe_audit_entry(struct wf_audience *to, Wf__AuditEntry *entry, const Wf__Event *e)
{
    const char *rest = e && *e->text ? after(entry->message, e->text) : NULL;
    entry->description = rest ? join(to, e->description, rest) : entry->message;
}

// A note speaks for itself, except the note that records an attached alert. A line may end with a correction.
void wf_describe_timeline_line(struct wf_audience *to, Wf__TimelineLine *line, const Wf__Event *e)
{
    const char *rest = e && *e->text && !*e->announcement ? after(line->text, e->text) : NULL;
    if (e && e->what_case == WF__EVENT__WHAT_NOTE && after(e->short_description, "attached ALT-"))
        rest = after(line->text, e->note->text);
    if (rest) {
        line->description = join(to, e->description, rest);
        return;
    }
    rest = e && *e->announcement ? after(line->text, e->announcement) : NULL;
    const char *text = rest ? join(to, announcement(to, e->announcement), rest) : line->text;
    line->description = join(to, text, e ? wf_post_label(to->arena, e->no_quorum) : "");
}
