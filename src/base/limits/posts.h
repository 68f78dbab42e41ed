// SPDX-License-Identifier: Apache-2.0
// Limits of posts that a node accepts without a quorum.
#ifndef WF_LIMITS_POSTS_H
#define WF_LIMITS_POSTS_H

// Of a post's summary, and of its list of recipients. Both fit in the summary of the operators' alert.
#define WF_POST_LINE_MAX 300

#endif
