// SPDX-License-Identifier: Apache-2.0
// Limits of the state machine: counts, quotas and periods.
#ifndef WF_BASE_LIMITS_STATE_H
#define WF_BASE_LIMITS_STATE_H

#include "base/limits.h"
#include "base/limits/api.h"

// Names in one list of an incident (services, groups, tasks ...). People lose track of more.
#define WF_LIST_MAX           64
#define WF_VIOLATIONS_MAX     12  // wrong fields that a refusal names; they are sent in a header
#define WF_TASKS_MAX          500 // open tasks of one incident
#define WF_LINKS_MAX          500
#define WF_VENDOR_TICKETS_MAX 500
// Links, vendor tickets or open tasks that one caller can add to an incident. This is a fifth of
// the total, so a faulty script leaves room for others.
#define WF_ADDED_BY_ONE_MAX 100
// Requests to change members that the state remembers, to record who asked. A request is needed
// until its change is committed; other requests are refused until then. The limit is high, so that
// a script that retries for minutes does not push that request out.
#define WF_MEMBER_PLANS_MAX 1000
// Operations groups in one incident, each with a supervisor. This is four times the usual span of
// control of seven, and keeps an incident's row below 64 KiB.
#define WF_OPS_GROUPS_MAX 32
#define WF_REASON_MAX                                                                              \
    1000 // why a role is claimed; kept in the incident's row until the claim is settled
#define WF_OFFER_S_MIN        10
#define WF_OFFER_S_MAX        86400
#define WF_OFFER_S_DEFAULT    600
#define WF_CLAIM_S_MIN        60  // with less, a holder on the phone loses the role
#define WF_CLAIM_S_MAX        600 // with more, an incident lacks a commander for too long
#define WF_CLAIM_S_DEFAULT    300
#define WF_SITREP_MIN_MIN     5 // minutes between sitreps
#define WF_SITREP_MIN_MAX     1440
#define WF_SITREP_MIN_DEFAULT 60
#define WF_LOOP_S_MIN         60   // between two questions: with less, the commander only answers
#define WF_LOOP_S_MAX         7200 // with more, a round of six outlasts a turn of command
#define WF_LOOP_S_DEFAULT     300
// Bytes of one part of a post-mortem: 10,000 words of Tamil or Malayalam, or 50,000 of English.
#define WF_POSTMORTEM_PART_MAX (320 * 1024)
// Bytes of all its parts, which one event publishes (WF_EVENT_MAX).
#define WF_POSTMORTEM_TEXT_MAX (960 * 1024)
// Events in a post-mortem's timeline, and its actions. Nobody reads more, and they fit in one answer.
#define WF_PICKED_MAX  500
#define WF_ACTIONS_MAX 100
#define WF_CUES_MAX    100  // of a drill's scenario, which is one command
#define WF_SPEED_MAX   3600 // of a drill: an hour in a second
#define WF_DRILLS_MAX  4    // that one director has running: each may page 64 people 100 times
// Bytes of one entry's results, which are kept until the next entry: WF_ENTRY_COMMANDS_MAX answers
// with one incident each.
#define WF_RESULTS_MAX (256 * 1024 * 1024)
#define WF_EXPIRE_STEP 2000 // remembered request ids that one tick deletes: a millisecond of work
// Due things that one tick settles. Others that are due wait for the next tick. An incident may have
// dozens of offers, and no entry may block the consensus thread for longer than a heartbeat.
#define WF_DUE_STEP    100
#define WF_SEARCH_STEP 2000 // events added to the search index in one transaction
// Request ids are remembered for a day, because somebody woken at night may repeat a command much later.
#define WF_DEDUP_MS (24LL * 3600 * 1000)
// Bytes of one caller's remembered requests in the state: 400,000 notes. Beyond this, requests
// older than WF_DEDUP_KEPT_MS are deleted to make room.
#define WF_DEDUP_DAY_BYTES (64LL * 1024 * 1024)
#define WF_DEDUP_KEPT_MS   (10LL * 60 * 1000) // the longest deadline that a call may have
// Requests younger than WF_DEDUP_KEPT_MS are never deleted. If they take this many bytes, new
// request ids of the caller are refused: six million notes, or 10,000 a second.
#define WF_DEDUP_BYTES (1024LL * 1024 * 1024)
// So long before a node's certificate ends the owners are told, and woken. The second is a long weekend.
#define WF_CERTIFICATE_SOON_MS   (14LL * 24 * 3600 * 1000)
#define WF_CERTIFICATE_URGENT_MS (3LL * 24 * 3600 * 1000)
// Two nodes' times that are closer say nothing of what came first.
#define WF_UNSURE_MS 1000
// From a user's request to its entry. By then the user may have given up, and have done the opposite.
#define WF_COMMAND_AGE_MS 10000
// The newest ids are remembered at any age. If a leader's clock is wrong, a day can seem to pass in
// a moment, and a retry of a recent request must still not be carried out twice.
#define WF_DEDUP_KEPT        1000
#define WF_PAGE_SIZE_MAX     1000 // rows of one list answer
#define WF_PAGE_SIZE_DEFAULT 100
// Short rows, and documents, that one call looks through where a responder can make any number: some
// milliseconds, and years of honest use.
#define WF_SCAN_ROWS 10000
#define WF_SCAN_DOCS 500
// Bytes of the rows of one page. A page with long rows ends early. This is a quarter of
// WF_RESPONSE_MAX, because the same data as JSON may take twice as much, or more with many
// quotation marks and line ends.
#define WF_PAGE_BYTES (1024 * 1024)
// Valid access tokens (not revoked, not expired) of one owner: one for each machine of a service.
// Each owner has a separate limit.
#define WF_TOKENS_OF_ONE_MAX 100
// Tokens and sessions of one owner that have ended, and on which something still rests, such as an open alert.
// One revocation walks through all of them.
#define WF_TOKENS_ENDED_MAX 1000
// Revoked tokens of one owner that are still listed, and expired ones. Older ones are deleted.
#define WF_TOKENS_REVOKED_KEPT   100
#define WF_TOKEN_SECONDS_MAX     (10LL * 365 * 24 * 3600)
#define WF_TOKEN_SECONDS_DEFAULT (90LL * 24 * 3600)
#define WF_TOKEN_SCOPES_MAX      8
#define WF_SCOPE_MAX             31
#define WF_ORPHANS_SHOWN         20 // in the answer to a revocation, which is remembered
#define WF_ADOPTED_MAX           100 // grants in one command: each is a walk through what rests on it
// Bytes of drafts and posts that a node checks for one caller at once, and in a second. The longest
// takes the front up to 50 ms. Callers share buckets by their names' hashes.
#define WF_DRAFT_BURST   (4 * WF_BODY_MAX)
#define WF_DRAFT_RATE    (WF_BODY_MAX / 2)
#define WF_DRAFT_BUCKETS 1021
// A caller who uses more than an eighth of a pool queue's time waits for others (api/core/pool.h).
#define WF_POOL_SHARE 8
// An alert body that costs more than parsing this many bytes, about 10 ms, is read on the pool.
#define WF_BODY_WORK_MAX (128 * 1024)
// Sessions and login links of one owner: a few browsers, at the address of each node.
#define WF_SESSIONS_OF_ONE_MAX 32
// A session lasts through a week on call, whenever in the week before it began.
#define WF_SESSION_SECONDS_DEFAULT (14LL * 24 * 3600)
#define WF_SESSION_SECONDS_MAX     (90LL * 24 * 3600)
// The personal session of somebody in a rotation lasts from one weekly shift to the next, in a team of twelve.
#define WF_SESSION_SECONDS_ON_CALL (90LL * 24 * 3600)
// A login link stays in terminals and chats, so it is good only for the way to a browser.
#define WF_LOGIN_LINK_SECONDS_DEFAULT 600
#define WF_LOGIN_LINK_SECONDS_MAX     3600
#define WF_LOGIN_NEXT_MAX             512  // the path that opens afterwards; it has to fit a cookie
#define WF_LOGIN_FORM_MAX             4096 // a token and that path, with escapes
// Browsers keep a cookie no longer, so a session renews for at most this long.
#define WF_SESSION_RENEWAL_SECONDS (400LL * 24 * 3600)
// An invitation outlasts a holiday. An emailed login link only has to outlast greylisting.
#define WF_USER_INVITATION_SECONDS_DEFAULT (7LL * 24 * 3600)
#define WF_USER_INVITATION_SECONDS_MAX     (30LL * 24 * 3600)
#define WF_LOGIN_EMAIL_SECONDS             1800
// Login emails per user; and requests per client address, which a whole office may share.
#define WF_LOGIN_EMAILS_HOURLY 5
#define WF_LOGIN_EMAILS_BURST  50
#define WF_LOGIN_EMAIL_EVERY_S 10
// Groups that single sign-on maps to roles. There are only four roles.
#define WF_OIDC_GROUPS_MAX 100
// Resources that one offboarding command transfers, so that it delays no page.
#define WF_TRANSFERS_MAX 500
// For so long, an offboarding can be undone: a mistake on a Friday may be noticed only at the next weekly handoff.
#define WF_RESTORE_DAYS    7
#define WF_OIDC_CLIENT_MAX 255
#define WF_OIDC_SCOPES_MAX 8
// Codes that one address may have a front take to the OpenID Connect provider: at once, for an office
// that logs in together, and then in a second. A stranger can make up codes.
#define WF_OIDC_CODES_BURST 60
#define WF_OIDC_CODES_RATE  2
// The provider's clock may differ from the cluster's by so many seconds.
#define WF_OIDC_SKEW_S 120
// Revoked certificates in the list. When the list is full, expired ones are deleted. Nodes send
// each other the whole list in one message of at most WF_PEER_FRAME_MAX.
#define WF_REVOKED_MAX   8000
#define WF_REVOKED_NAMES 1000 // the last places, which only all of a user or member get
// For each certificate: serial and name with their lengths, the kind of owner, and a time.
#define WF_REVOKED_BYTES_MAX (WF_REVOKED_MAX * (1 + WF_SERIAL_MAX + 1 + WF_USER_NAME_MAX + 1 + 8))
// How long a revocation is kept if the certificate's end is unknown: the lifetime of the CA that
// `watchfire init` makes.
#define WF_REVOKED_MS (10LL * 365 * 24 * 3600 * 1000)
// A checklist is read on one screen. A service keeps evidence for three full ones, and each change
// puts all of that on the record.
#define WF_CHECKLIST_POINTS_MAX 20
#define WF_SERVICE_CHECKS_MAX   WF_LIST_MAX
#define WF_EVIDENCE_MAX         400 // a link or a sentence
// Work of one change set, counted in changed rows (state/change_sets/changes.h). An admin's covers 1,000
// resources of each kind, however large. Others can compare as many, and change some hundred.
#define WF_CHANGES_WORK        8000000
#define WF_CHANGES_WORK_OF_ONE 12000
// Work in a millisecond for one who is no admin, and for all of them: some percent of the consensus
// thread. They may be so much ahead, so that small change sets never wait.
#define WF_CHANGES_RATE_OF_ONE 1
#define WF_CHANGES_RATE        4
#define WF_CHANGES_AHEAD       2000
// Work after which a batch of a large change set ends: some tens of milliseconds.
#define WF_CHANGES_BATCH_WORK 5000
// Commands that one caller has staged: enough for a full cluster, or 16 MiB for who is no
// admin. They wait as long as a call may take.
#define WF_STAGED_PARTS_MAX    30000
#define WF_STAGED_PARTS_V2_MAX 10000
#define WF_STAGED_PARTS_OF_ONE 256
#define WF_STAGED_MS           WF_DEADLINE_MAX_MS
// A YAML file or a dump that the command line reads: years of timelines fit.
#define WF_CODE_FILE_MAX (64 * 1024 * 1024)
// Values in YAML files, with aliases written out, beyond one for each byte of the files.
#define WF_CODE_VALUES_MAX 1000000

#define WF_CHANNEL_MAX 200 // address of a team's chat channel
// Bytes that one user may add to the record in a day: fourteen million notes. The record is kept
// for ever, and a 50 GB disk must survive a week of a faulty script. Viewers write only their tokens.
#define WF_DAY_BYTES          (4LL * 1024 * 1024 * 1024)
#define WF_DAY_BYTES_VIEWER   (1024 * 1024)
#define WF_REFUSALS_BATCH_MAX 100    // refusals that a node reports in one command
#define WF_AUDIT_TEXT_MAX     1024   // message of an audit entry; longer messages are cut
#define WF_AUDIT_REFUSALS_MAX 100000 // refusals kept; older refusals are deleted, changes never are
// Refusals of one caller that are recorded one by one in an hour. Further ones are only counted,
// together with similar ones. So a caller who is refused all the time fills the audit in two
// months, not in hours.
#define WF_AUDIT_REFUSALS_HOURLY 60
// Different refusals that a node remembers, to report each once and count its repetitions.
#define WF_AUDIT_REFUSALS_KEPT   256
#define WF_AUDIT_REFUSALS_OF_ONE 16 // of these, of one caller: no flood hides another's refusal

// --- reports and old alerts (state/) ------------------------------------------------------------
#define WF_REPORT_WEEKS_MAX 53 // a year
#define WF_SHADOW_DAYS_MAX  90 // longer than a move takes
// A report gives up after this time, since those of others wait for it.
#define WF_REPORT_MS 60000
// Events that a report reads in one transaction. A long one would keep the state's WAL from being reused.
#define WF_REPORT_STEP     2000
#define WF_REPORT_MAIL_MAX (32 * 1024) // fits in a command
// Days for which resolved alerts are kept, if not for ever. Pages are needed for a week: WF_UPDATES_MS,
// and to know that a weekly report was sent.
#define WF_RETENTION_DAYS_MIN 8
#define WF_RETENTION_DAYS_MAX 3650
// Percent of a limit from which there is a warning: early enough to act, and seldom in daily use.
#define WF_NEAR_PERCENT 80

#endif
