// SPDX-License-Identifier: Apache-2.0
// The incident and the notes on the page behind a link (inbound/replies/link_page.h).
// Pure functions, any thread.
#ifndef WF_REPLIES_LINK_BRIEFING_H
#define WF_REPLIES_LINK_BRIEFING_H

#include "inbound/replies/link_page.h"

// How much of the sitrep and the notes the page has room for.
enum wf_briefing_form {
    WF_BRIEFING_WHOLE,  // formatted, which needs the styles for Markdown
    WF_BRIEFING_CUT,    // the beginning of each text, and a link to the rest
    WF_BRIEFING_LINKED, // only links
};

// True if there is a sitrep or a note to show.
bool wf_link_has_briefing(const struct wf_link_view *v);

// Appends the latest sitrep, or says why there is none. Nothing without an incident.
void wf_link_put_sitrep(struct wf_buf *out, const struct wf_link_view *v,
                        enum wf_briefing_form form);
// Appends rows of facts: the incident, its impact and its roles. Each text takes at most max bytes, and the
// roles together about four times that.
void wf_link_put_incident(struct wf_buf *out, const struct wf_link_view *v, size_t max);
// Appends the alert's own notes, or says how many there are and where to read them.
void wf_link_put_own_notes(struct wf_buf *out, const struct wf_link_view *v,
                           enum wf_briefing_form form);
// Appends the notes of earlier occurrences, if there are any.
void wf_link_put_earlier_notes(struct wf_buf *out, const struct wf_link_view *v,
                               enum wf_briefing_form form);

// The query string of the page that has only the alert's own notes.
#define WF_LINK_NOTES "notes"
// Appends that page. Requires such notes in the view.
void wf_link_notes_page(struct wf_buf *out, const struct wf_link_view *v);

// The query string of the page that has only the sitrep.
#define WF_LINK_SITREP "sitrep"
// Appends that page. Requires a sitrep in the view.
void wf_link_sitrep_page(struct wf_buf *out, const struct wf_link_view *v);

#endif
