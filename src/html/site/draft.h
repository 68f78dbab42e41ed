// SPDX-License-Identifier: Apache-2.0
// Checks drafts of posts for customers. Good posts explain progress. They do not promise a time of
// recovery, presume a cause or blame others. Pure functions, any thread.
//
// The check looks at words and their order within a sentence, in English. The node that receives a
// post checks it, and the findings are logged with the post (decision 0038), so a later version may
// improve the check. The check prefers to miss a phrase rather than object to an honest text:
// people can override findings, and would stop reading them after false alarms. The findings:
// - ETA: a time of day, a span of time, or words like "shortly", in a sentence about future
//   recovery, or a deadline such as "by tomorrow morning". Not: the time of the next update, how long something has lasted, "as soon as".
// - Presumed cause: "caused by", "due to", "root cause:", "probably a ... problem" and similar.
//   Not: an unknown cause, a search for it, or our actions "due to this incident".
// - Blame: a provider or vendor that failed or for whom we wait, "beyond our control", "human
//   error". Not: that we work with them.
// The results on real posts are measured in tests/html/site/test_draft.c. The check does not find a cause
// in free words ("the file grew too large"); that takes a person.
#ifndef WF_API_DRAFT_H
#define WF_API_DRAFT_H

#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"
#include "watchfire/v1/common.pb-c.h"

enum { WF_DRAFT_FINDINGS_MAX = 16 }; // further findings in a draft are left out

struct wf_draft_finding {
    int kind; // watchfire.v1.DraftFindingKind
    uint32_t start;
    uint32_t length;
};

// Checks body, which is UTF-8; only the first WF_BODY_MAX bytes are read. Returns the number of
// findings. They are in the order of the text, and those of one kind do not overlap.
size_t wf_draft_check(const char *body, struct wf_draft_finding out[WF_DRAFT_FINDINGS_MAX]);

// Returns why a finding matters and what to write instead. Static text.
const char *wf_draft_advice(int kind);

// The findings as messages, whose memory is in the struct.
enum { WF_DRAFT_KINDS = 3 };
struct wf_draft_findings {
    size_t n;
    Wf__DraftFinding *list[WF_DRAFT_FINDINGS_MAX];
    Wf__DraftFinding items[WF_DRAFT_FINDINGS_MAX];
    char text[WF_DRAFT_KINDS * WF_BODY_MAX + WF_DRAFT_FINDINGS_MAX]; // none of one kind overlap
};
void wf_draft_findings(struct wf_draft_findings *out, const char *body);

#endif
