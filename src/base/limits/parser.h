// SPDX-License-Identifier: Apache-2.0
// Limits of the parser process, and of the cache of rendered Markdown.
#ifndef WF_BASE_LIMITS_PARSER_H
#define WF_BASE_LIMITS_PARSER_H

// For one document. The largest ordinary documents need a small part of each.
#define WF_PARSE_MARKDOWN_CPU_MS 250
#define WF_PARSE_MARKDOWN_MIB    64
#define WF_PARSE_EMAIL_CPU_MS    1000
#define WF_PARSE_EMAIL_MIB       128
#define WF_PARSE_HOLIDAYS_CPU_MS 3000
#define WF_PARSE_HOLIDAYS_MIB    128
#define WF_PARSE_IMPORT_CPU_MS   30000
#define WF_PARSE_IMPORT_MIB      256

// A process on a busy machine may take twice its CPU time, plus this, to respond.
#define WF_PARSER_GRACE_MS 5000
// A request or a response. The largest is the result of an import.
#define WF_PARSER_FRAME_MAX (16U << 20)

// These fit an account with 1,000 users and 100 schedules.
#define WF_IMPORT_DUMP_MAX      (8U << 20)
#define WF_IMPORT_RESOURCES_MAX 3000

// How long a response or an update waits for formatting. Slack allows three seconds.
#define WF_MARKDOWN_WAIT_MS 2000
// How long one reader's texts are rendered before the next reader has a turn.
#define WF_MARKDOWN_TURN_MS 100
// Texts that wait to be rendered, for one reader and for all. Further texts are shown as typed.
#define WF_MARKDOWN_QUEUE_BYTES  (2U << 20)
#define WF_MARKDOWN_QUEUES_BYTES (16U << 20)
// Rendered texts. API calls have a separate part, so that previews cannot evict the status page.
#define WF_MARKDOWN_CACHE_BYTES      (16U << 20)
#define WF_MARKDOWN_CALL_CACHE_BYTES (8U << 20)
// API calls that wait for formatting at an API worker, for one user and for all.
#define WF_MARKDOWN_USER_CALLS 64
#define WF_MARKDOWN_CALLS      512

#endif
