// SPDX-License-Identifier: Apache-2.0
// Limits of probes and health checks. Include base/limits.h.
#ifndef WF_BASE_LIMITS_PROBES_H
#define WF_BASE_LIMITS_PROBES_H

// --- votes on probes (docs/guides/probes.md) -----------------------------------------------------------
// What a probe sends or expects, and each of its headers: a request line, not a payload.
#define WF_PROBE_TEXT_MAX    1024
#define WF_PROBE_HEADERS_MAX 8
// Each node repeats its votes so often. One counts until three of these in a row were lost.
#define WF_VOTE_SUMMARY_MS 10000
#define WF_VOTE_LIFE_MS    35000
// Verdicts that a leader has under way, so that an outage of all targets leaves room in each entry.
// At 100 ms per commit, 5,000 verdicts take four seconds.
#define WF_VERDICTS_AT_WORK 128
// Statistics are written to disk this often, so a crash loses at most this much of them.
#define WF_TALLY_FLUSH_MS (10 * 60 * 1000)
// Bytes of unwritten statistics. 5,000 probes need about 1.5 MiB per region.
#define WF_TALLY_CACHE_MAX (32 * 1024 * 1024)
// Figures are kept for a quarter of a year.
#define WF_PROBE_DAYS           90
#define WF_PROBE_HOURS          168 // of hourly statistics in one response: a week
#define WF_PROBE_CONDITIONS_MAX 32  // on a JSON body: more than a health endpoint has components
// Room for a large token, a certificate chain and its key, well within one command.
#define WF_PROBE_CREDENTIALS_MAX (24 * 1024)
#define WF_CRON_MAX              512 // bytes: every value of every field can be listed

// --- checks of targets and providers, and vitals (inbound/probe/check.h, state/probes/vital.h) ------------------
// Checks under way on a node. Each has a few sockets, and a thread while it looks up a name.
// With three regions, 5,000 probes keep an interval of 10 s up to a mean latency of 2 s.
#define WF_CHECKS_MAX 512
// Most bytes of an answer that are in memory at once: 64 MiB for all checks together.
#define WF_CHECK_MATCH_MAX (128 * 1024)
#define WF_CHECK_JSON_MAX                                                                          \
    (1024 * 1024) // the exception: a body with JSON conditions is parsed whole
#define WF_CHECK_BODY_MAX (16 * 1024 * 1024) // after decompression; a larger one counts as endless
#define WF_CHECK_WIRE_MAX (2 * WF_CHECK_BODY_MAX) // with all that frames it
#define WF_CHECK_HEAD_MAX (64 * 1024) // headers of all redirects together; proxies allow less
#define WF_CHECK_STEPS    (16 * WF_CHECK_MATCH_MAX) // of a pattern: other checks wait meanwhile
// A time-out that is noticed this late says that the node stood still, and nothing of the target.
#define WF_CHECK_LATE_MS 2000
// A node repeats what it knows of a provider this often. The state believes it for three times as
// long, so one report may be lost.
#define WF_SOUNDING_MS      (10 * 60 * 1000)
#define WF_SOUNDING_WAIT_MS 5000 // for a provider's answer, or a watcher's: half of an attempt
// A node whose state or due rows are this late sends no heartbeat. An election takes far less.
#define WF_PULSE_LATE_MS    30000
#define WF_VITALS_MAX       3  // more numbers than these say less at a glance
#define WF_VITAL_PROBES_MAX 32 // of one vital: each overview reads their figures
#define WF_VITAL_UNIT_MAX   16 // a word

#endif
