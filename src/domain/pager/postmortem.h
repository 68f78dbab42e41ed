// SPDX-License-Identifier: Apache-2.0
// Which text belongs to which version of a post-mortem. Whatever shows or sends a version takes its
// text from here. Pure functions, any thread. Results point into the arguments or the arena.
#ifndef WF_PAGER_POSTMORTEM_H
#define WF_PAGER_POSTMORTEM_H

#include "base/arena.h"
#include "watchfire/internal/v1/bulletin.pb-c.h"
#include "watchfire/v1/postmortem.pb-c.h"

// The texts that people write, in the order of reading.
struct wf_postmortem_part {
    const char *field; // of Postmortem
    const char *label;
};
enum { WF_POSTMORTEM_PARTS = 6 };
extern const struct wf_postmortem_part wf_postmortem_parts[WF_POSTMORTEM_PARTS];

struct wf_postmortem_text {
    const char *title;
    struct wf_postmortem_section {
        const char *heading;  // "" for the apology, which opens the document
        const char *markdown; // render each section alone, so that its markup ends with it
    } sections[3];
    size_t n_sections;
};

// Any version but PUBLIC means the internal version. The title is the incident's, unless the public
// version has its own.
struct wf_postmortem_text wf_postmortem_text(const Wf__Postmortem *p,
                                             Wf__PostmortemVersion version);

// Sets the bulletin's headline and body to the public version.
void wf_postmortem_to_bulletin(struct wf_arena *a, const Wf__Postmortem *p, Wf__Bulletin *b);
// Splits a POST_MORTEM bulletin into its sections. Without a headline, the title is the story's.
struct wf_postmortem_text wf_postmortem_of_bulletin(struct wf_arena *a, const Wf__Bulletin *b);

#endif
