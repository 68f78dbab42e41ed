// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_sitrep.h"

#include <string.h>
#include <strings.h>

#include "proto/post_label.h"
#include "proto/time.h"
#include "state/chat/commands/chat_incident.h"
#include "state/chat/commands/chat_overview.h"
#include "state/chat/commands/chat_stale.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/incident/acting.h"
#include "state/incident/incident.h"
#include "state/incident/sitrep.h"
#include "state/commander/loop.h"

enum { PART_SHOWN = 700, MINUTE_MS = 60000 };

// Splits "broken: ... impact: ... doing: ... who: ..." in place. False if it is not like that.
static bool split(char *text, const char *parts[4])
{
    static const char *const names[] = {"broken:", "impact:", "doing:", "who:"};

    for (int i = 0; i < 4; i++) {
        char *at = text;
        size_t len = strlen(names[i]);
        while (*at &&
               (strncasecmp(at, names[i], len) != 0 || (at > text && !strchr(WF_BLANKS, at[-1]))))
            at++;
        if (!*at || (i == 0 && at > text))
            return false;
        char *end = at;
        while (end > text && strchr(WF_BLANKS, end[-1]))
            end--;
        *end = '\0';
        parts[i] = text = at + len + strspn(at + len, WF_BLANKS);
    }
    return true;
}

void wf_typed_say_sitrep(struct wf_typed *t, const Wf__Incident *inc, const Wf__Sitrep *s)
{
    static const char *const labels[] = {"What is broken", "Impact", "Being done", "Who"};
    const char *const parts[] = {s->what_is_broken, s->impact, s->being_done, s->who};
    char at[WF_RFC3339_SIZE];

    wf_rfc3339(wf_timestamp_ms(s->posted_at) / MINUTE_MS * MINUTE_MS, at);
    if (wf_has_schema(t->op, WF_SCHEMA_4)) // the front shows it in the reader's time zone
        wf_typed_say(t, "%s of %s, %s: %s", wf_numbered(t->op->arena, "Sitrep", s->number), inc->id,
                     at, inc->title);
    else
        wf_typed_say(t, "Sitrep %u of %s, %.5s UTC: %s", s->number, inc->id,
                     at + strlen("2012-06-30T"), inc->title);
    for (int i = 0; i < 4; i++)
        wf_typed_say(t, "%s: %s%s", labels[i], wf_arena_cut(t->op->arena, parts[i], PART_SHOWN),
                     strlen(parts[i]) > PART_SHOWN ? "…" : "");
}

// A second press of "Send without quorum" has a new ID.
static bool was_just_confirmed(struct wf_typed *t, const Wf__PostSitrepRequest *r)
{
    struct wf_op *op = t->op;
    const Wf__Sitrep *s =
        t->command->without_quorum && !wf_accepted_post(op)
            ? wf_sitrep_read(&op->s->db, op->arena, wf_incident_number(r->incident_id), 0)
            : NULL;

    return s && op->time - wf_timestamp_ms(s->posted_at) < 5 * MINUTE_MS &&
           strcmp(s->what_is_broken, r->what_is_broken) == 0 && strcmp(s->impact, r->impact) == 0 &&
           strcmp(s->being_done, r->being_done) == 0 && strcmp(s->who, r->who) == 0;
}

void wf_verb_sitrep(struct wf_typed *t)
{
    Wf__PostSitrepRequest r = WF__POST_SITREP_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);
    const Wf__PostSitrepResponse *done;
    const char *parts[4] = {wf_typed_value(t, "broken"), wf_typed_value(t, "impact"),
                            wf_typed_value(t, "doing"), wf_typed_value(t, "who")};
    bool typed = !t->command->from_form;

    if (!inc)
        return;
    t->rest = wf_typed_prose(t, t->rest);
    if (wf_has_schema(t->op, WF_SCHEMA_4) && strcasecmp(t->rest, "new") == 0) {
        wf_verb_sitrep_form(t, inc);
        return;
    }
    if (typed && !*t->rest) {
        if (wf_typed_brief_instead(t, inc))
            return;
        const Wf__Sitrep *s =
            wf_sitrep_read(&t->op->s->db, t->op->arena, wf_incident_number(inc->id), 0);
        if (s)
            wf_typed_say_sitrep(t, inc, s);
        else
            wf_typed_say(t, "%s has no sitrep yet: %s", inc->id, inc->title);
        return;
    }
    if (typed && !split(t->rest, parts)) {
        wf_refuse(t->op, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                  "a sitrep has four parts: sitrep broken: ... impact: ... doing: ... who: ...");
        return;
    }
    r.incident_id = inc->id;
    r.what_is_broken = parts[0];
    r.impact = parts[1];
    r.being_done = parts[2];
    r.who = parts[3];
    if (was_just_confirmed(t, &r))
        wf_typed_say(t, "This sitrep of %s is already posted.", inc->id);
    else if (wf_typed_need_current_form(t, inc, &r.base) &&
             (done = wf_typed_ask(t, WF__COMMAND__REQUEST_POST_SITREP, &r)))
        wf_typed_say_sitrep(t, inc, done->sitrep);
}

void wf_verb_loop(struct wf_typed *t)
{
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc)
        return;
    struct wf_prompts p = wf_loop_prompts(&t->op->s->db, t->op->arena, inc, t->op->time);
    wf_typed_say_incident(t, inc);
    if (p.now)
        wf_typed_say(t, "Asked now: %s%s%s", p.now->text, *p.now->detail ? "\n" : "",
                     p.now->detail);
    else
        wf_typed_say(t, "Nothing is asked now.%s%s", p.next ? " Next: " : "",
                     p.next ? p.next->text : "");
}

static void answer_prompt(struct wf_typed *t, bool later)
{
    Wf__AnswerPromptRequest r = WF__ANSWER_PROMPT_REQUEST__INIT;
    const Wf__Incident *inc = wf_typed_incident(t);
    const Wf__AnswerPromptResponse *done;

    if (!inc)
        return;
    r.incident_id = inc->id;
    r.answer = wf_typed_prose(t, t->rest);
    r.later = later;
    if ((done = wf_typed_ask(t, WF__COMMAND__REQUEST_ANSWER_PROMPT, &r)))
        wf_typed_say(t, "%s%s in %s: %s", inc->drill ? WF_DRILL_MARK : "",
                     later ? "Put off" : "Answered", inc->id, done->answered->question);
}

void wf_verb_answer(struct wf_typed *t)
{
    answer_prompt(t, false);
}

void wf_verb_later(struct wf_typed *t)
{
    answer_prompt(t, true);
}
