// SPDX-License-Identifier: Apache-2.0
#include "query/wording/request_title.h"

#include <string.h>

#include "domain/pager/alert_kind.h"
#include "domain/pager/hold_text.h"
#include "domain/wording/page_facts.h"
#include "state/core/private_texts.h"
#include "state/incident/incident.h"
#include "state/core/db/rows.h"
#include "state/outages/symptoms.h"

enum { TITLE_SHOWN = 60 }; // characters, so that an SMS or a lock screen has room for the message

static const char *without_drill_mark(const char *text)
{
    size_t n = strlen(WF_DRILL_MARK);

    return strncmp(text, WF_DRILL_MARK, n) == 0 ? text + n : text;
}

static bool is_offer(const Wf__Alert *m)
{
    return m->kind == WF__ALERT_KIND__HANDOFF && m->worded_from && *m->worded_from->user;
}

// Whoever takes command also takes over the incident's holds, which end if they do nothing.
static const char *held_places(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    bool offers_command = m->for_commander || (is_offer(m) && !*m->worded_from->detail);
    Wf__PlaceHold **holds = NULL;
    size_t n = offers_command && !m->resolved_at
                   ? wf_place_holds_shown(db, a, wf_incident_number(m->incident_id), &holds)
                   : 0;
    const char *places = wf_held_places(a, holds, n);

    return *places ? wf_arena_printf(a, ", which holds the alerts of %s", places) : "";
}

void wf_request_name_incident(struct wf_db *db, struct wf_arena *a, Wf__Alert *m, bool personal)
{
    if (!m->signal || *m->service || !*m->incident_id || !(wf_alert_is_request(m) || is_offer(m)))
        return;
    const Wf__Incident *inc = wf_incident_read(db, a, wf_incident_number(m->incident_id), false);
    if (!inc || wf_is_private(inc) || (inc->visibility && !personal))
        return;
    const char *mark = m->drill ? WF_DRILL_MARK : "", *title = without_drill_mark(inc->title);
    const char *message = without_drill_mark(wf_page_summary(m));
    const char *brief = wf_shorten(a, title, TITLE_SHOWN);
    int severity = (int)inc->severity;

    if (strcmp(message, WF_PRIVATE_TEXT) == 0) // the incident was private then
        message = title;
    if (is_offer(m))
        m->title = wf_arena_printf(a, "%s%s%s: [SEV%d] %s", mark, message, held_places(db, a, m),
                                   severity, brief);
    else if (strncmp(message, title, strlen(title)) == 0)
        m->title = wf_arena_printf(a, "%s[SEV%d] %s", mark, severity, message);
    else
        m->title = wf_arena_printf(a, "%s[SEV%d] %s: %s", mark, severity, brief, message);
    const char *holds = is_offer(m) ? "" : held_places(db, a, m);
    if (*holds)
        m->title = wf_arena_printf(a, "%s (%s%s)", m->title, inc->id, holds);
}
