// SPDX-License-Identifier: Apache-2.0
// Limits of integrations. Include base/limits.h.
#ifndef WF_BASE_LIMITS_INTAKE_H
#define WF_BASE_LIMITS_INTAKE_H

// --- what outsiders send (intake/, api/core/visit.h) ------------------------------------------------
#define WF_EVENT_BYTES_MAX (512 * 1024) // a body with one alert, as PagerDuty has it
// A webhook's body has a whole group of alerts, some thousands at most, and a ping's a job's output.
// Only those of a known routing key are parsed, one at a time.
#define WF_HOOK_BYTES_MAX  (2 * 1024 * 1024)
#define WF_HOOK_MEMORY_MAX (16 * WF_HOOK_BYTES_MAX)
#define WF_HOOK_FIELDS_MAX 4096 // of an alert that is sent as a form; more than it can have labels
// A longer event is parsed only when its routing key is known. Parsing costs far more than receiving.
#define WF_STRANGER_JSON_MAX 2048
// Addresses of SNS that a front asks or remembers: a certificate for each of Amazon's regions.
#define WF_FETCHES_MAX    64
#define WF_FETCHES_OF_ONE 16 // of these, for one routing key: it must not push out the others
// The time for one of them. SNS waits 15 seconds for us, and a subscription takes two.
#define WF_FETCH_MS 5000
// A form: Twilio's have about thirty fields, and an SMS of 1600 characters with escapes.
#define WF_FORM_BYTES_MAX  (32 * 1024)
#define WF_FORM_FIELDS_MAX 128
#define WF_LINK_PAGE_MAX   15000 // the page behind a link: under four seconds at WF_SLOWEST
// Alerts and answers that one front has under way in the cluster, beside WF_CALLS_AT_WORK. A
// responder's call waits for no more of them.
#define WF_VISITS_AT_WORK 512
// Memory of those that wait. One sender may hold at most as much as is left for the others: several
// of the largest bodies.
#define WF_VISIT_BYTES_MAX (32 * 1024 * 1024)
// Bytes of them that a front gets into the log while disks are short, at once and each second.
// People are still paged, and no flood takes the room that the cluster itself needs.
#define WF_VISIT_RESERVE      (128 * 1024)
#define WF_VISIT_RESERVE_RATE 256
// Integrations whose last rejected request an API worker tracks at once, how often it records each,
// and the length of the message. Together they bound what broken senders add to the log.
#define WF_REJECTIONS_MAX        64
#define WF_REJECTION_INTERVAL_MS 10000
#define WF_REJECTION_TEXT_MAX    300

// --- watchfire event (cli/) ---------------------------------------------------------------------
// Events that wait in a spool: one every ten seconds, through a day without a cluster.
#define WF_SPOOL_MAX 10000
// The part of a mail that is parsed. Its text comes before its attachments.
#define WF_MAIL_BYTES_MAX (256 * 1024)
// One of them. Its texts are cut so that they fit also if JSON escapes every byte.
#define WF_SPOOL_EVENT_MAX (64 * 1024)
// One node gets this long, and all together that long: Nagios kills a command after 30 seconds.
#define WF_EVENT_TRY_MS 5000
#define WF_EVENT_MS     20000

#endif
