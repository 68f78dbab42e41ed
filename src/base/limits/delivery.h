// SPDX-License-Identifier: Apache-2.0
// Limits of contact methods and the delivery of pages. Include base/limits.h.
#ifndef WF_BASE_LIMITS_DELIVERY_H
#define WF_BASE_LIMITS_DELIVERY_H

#include "base/limits.h"

// --- contacts and pages (pager/, state/) ---------------------------------------------------------
// Contacts of a person, and rules of a contact: one for each channel, and to spare.
#define WF_CONTACTS_MAX        10
#define WF_RULES_MAX           10
#define WF_CONTACT_ADDRESS_MAX 254        // a mail address (RFC 5321)
#define WF_ACCOUNT_MAX         200        // names and ids that a provider gives
#define WF_SECRET_MAX          WF_URL_MAX // a provider's secret may be an address
// A code of six digits is good for this long, and for so many guesses.
#define WF_CODE_MS    (3600 * 1000)
#define WF_CODE_TRIES 5
// Codes and tests for one person in an hour. They cost money, and may go to a stranger's phone.
#define WF_TESTS_HOURLY 20
// Answers to SMS that changed nothing, until the next alert: two machines must not talk for ever.
#define WF_IDLE_REPLIES_MAX 5
#define WF_REPLY_CODE_MAX   999 // can be typed half asleep
// An attempt without an outcome is followed by another one after this time. Providers answer within
// a second or two.
#define WF_ATTEMPT_MS 10000
// An alert's page goes to the next provider as well after this time without an outcome. Most answers
// arrive within it, and the page still leaves within four seconds.
#define WF_NEXT_PROVIDER_MS 3000
// A critical alert may exceed a person's rate limits once in this time.
#define WF_EXCEED_MS (5 * 60 * 1000)
// Failed pages use up no rate limit. But a contact gets only so many in a minute, so that a storm does
// not become one request for each alert. Pages that are still retried may all arrive at once, so only
// a few of them are exempt.
#define WF_FAILED_PAGES_MINUTE  10
#define WF_RETRIED_PAGES_EXEMPT 2
// People and pages that one response examines to say who has not been notified: some 20 ms.
#define WF_NOT_NOTIFIED_ROWS 4000
// A page's second or later attempt is still sent so long after its end. If commits take longer, the entries in flight
// fill up, the leader stalls, and last gasp pages.
#define WF_LATE_ATTEMPT_MS (WF_ENTRIES_IN_FLIGHT * WF_COMMIT_STALL_MS)
// Attempts of one page. With their pauses they last minutes, and the policy goes on meanwhile.
#define WF_ATTEMPTS_MAX 24
// A code, test, update or reply gets no new round of providers after more attempts than this.
#define WF_ATTEMPTS_MINOR 3
#define WF_PROVIDERS_MAX  8 // of one channel: each gets its turn within those attempts
// A provider or node that has failed comes last for this long.
#define WF_FAILED_MS (5 * 60 * 1000)
// Alerts in one page: some ten milliseconds of the consensus thread. The rest is in the next page.
#define WF_BUNDLE_MAX 20000
// A page's link works this long: for a shift.
#define WF_ANSWER_MS (24LL * 3600 * 1000)
// Who was paged hears of the alert's end for this long.
#define WF_UPDATES_MS (7LL * 24 * 3600 * 1000)
// Rows go into the backlog when they are so late and would take so many ticks; so many in one tick.
// Fewer stay in their order, so that a contact gets one page for all of them.
#define WF_BACKLOG_MS    1000
#define WF_BACKLOG_TICKS 10
#define WF_BACKLOG_STEP  10000
// A step counts as late after this time, in which a new leader is elected also on slow lines.
#define WF_LATE_MS 10000

// --- chat, notices and calendars (state/, api/) -------------------------------------------------
// Providers of a chat service that needs one for each chat channel. Every alert reads them all.
#define WF_CHAT_WEBHOOKS_MAX  100
#define WF_PROVIDER_TESTS_MAX 16 // under way on one API worker; each may need a thread

#define WF_CHAT_PAUSE_MS 1000 // between two messages to a channel: Slack allows no more
// Pages that wait for a channel, and other lines. More are only counted: nobody reads a storm.
#define WF_CHAT_PAGES_MAX        10
#define WF_CHAT_LINES_MAX        200
#define WF_INCIDENT_CHANNELS_MAX 16          // more incidents at once are one incident
#define WF_BUTTON_BYTES_MAX      (64 * 1024) // Slack sends the whole message back, escaped twice
// Notices, and synthetic pages, to one contact in an hour. They cost money, and others cause them.
#define WF_NOTICES_HOURLY 20
#define WF_TEST_AHEAD_MS  (7LL * 24 * 3600 * 1000) // a later test is forgotten when it rings
#define WF_CALENDARS_MAX  20                       // feeds of one user: one for each schedule
// Schedules in a person's feed, and days that a feed looks back: the front thread writes it.
#define WF_CALENDAR_SCHEDULES 20
#define WF_CALENDAR_PAST_DAYS 14
// Bytes of feeds that a node writes at once, and in a second. Calendars ask some times a day.
#define WF_CALENDAR_BURST (4 * 1024 * 1024)
#define WF_CALENDAR_RATE  (512 * 1024)
// One owner's feeds get one of so many parts of both. Owners share buckets by their names' hashes.
#define WF_CALENDAR_PARTS   8
#define WF_CALENDAR_BUCKETS 251

// --- sending pages (notify/) --------------------------------------------------------------------
#define WF_SMS_SEPTETS    160 // one SMS: the parts of a longer one arrive late, or not all
#define WF_SMS_UCS2_UNITS 201 // three segments of 67: a single one has no room for a link
#define WF_SMS_VALIDITY_S 600 // in Twilio's queue; other contact methods were paged long before
// Until a mail server has greeted and accepted the login (postscreen pauses for 6 seconds), and for
// the whole email (Exchange delays its final reply by up to 30 seconds).
#define WF_SMTP_LOGIN_MS     30000
#define WF_SMTP_TOTAL_MS     120000
#define WF_RETRY_AFTER_MAX_S 3600 // a longer Retry-After is shortened to this
#define WF_REFUSED_NODES_MAX 3    // nodes that try a relay which refuses them: one for each region
#define WF_ACCESS_TOKEN_MAX  8192 // OAuth2; Microsoft's tokens have about 2 KiB
// A request ends so long before its attempt, so that its outcome is committed in time.
#define WF_OUTCOME_MS 2000
// To resolve a name, connect and shake hands, with one lost packet. Then another node tries.
#define WF_PROVIDER_CONNECT_MS 4000
// Requests or programs under way for one provider, and attempts that wait for them: what a provider
// that answers in 250 ms gets done within WF_ATTEMPT_MS.
#define WF_PROVIDER_FLIGHTS 16
#define WF_PROVIDER_QUEUE   512
// An answer of a provider. Those that we read repeat the message, which has 4 KiB.
#define WF_PROVIDER_ANSWER_MAX (64 * 1024)
#define WF_RECEIPT_POLL_MS     5000 // Pushover allows no more
// The other nodes ask, too, since the sender may be dead: before a policy takes its next step.
#define WF_RECEIPT_DEPUTY_MS 20000
// Seconds until a message without a receipt has failed. An SMS takes seconds, a call rings for one
// minute, and Pushover rings each minute.
#define WF_SMS_RECEIPT_S      90
#define WF_VOICE_RECEIPT_S    120
#define WF_PUSHOVER_RECEIPT_S 600

#endif
