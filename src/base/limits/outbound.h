// SPDX-License-Identifier: Apache-2.0
// Limits of outgoing webhooks and stakeholder updates.
#ifndef WF_BASE_LIMITS_OUTBOUND_H
#define WF_BASE_LIMITS_OUTBOUND_H

#define WF_WEBHOOKS_MAX          256          // each is matched against every alert event
#define WF_STAKEHOLDERS_MAX      1000         // each is matched against every incident update
#define WF_WEBHOOK_HEADERS_MAX   8            // plain ones, and as many secret ones
#define WF_WEBHOOK_TEMPLATE_MAX  (16 * 1024)  // a webhook fits in one command
#define WF_WEBHOOK_VALUES_MAX    (256 * 1024) // bytes that variables add to one body
#define WF_WEBHOOK_DEPTH_MAX     32    // of a template's JSON; Jira's rich text needs about 10
#define WF_WEBHOOK_TIMEOUT_MS    15000 // ticket systems are slow, and a retry may duplicate a ticket
#define WF_OUTBOUND_QUEUE_MAX    10000 // for one subscription, so that a dead receiver fills no disk
#define WF_OUTBOUND_ATTEMPTS     14    // rounds; from schema 5, also WF_OUTBOUND_RETRY_MS must pass
#define WF_OUTBOUND_PAUSE_MS     2000  // doubles with each attempt
#define WF_OUTBOUND_PAUSE_MAX_MS 900000
#define WF_OUTBOUND_AGE_MS       86400000 // older deliveries get no retry
#define WF_OUTBOUND_REQUESTS     16       // at once in a lane
#define WF_OUTBOUND_RETRY_MS     4800000  // 80 minutes: a dead delivery blocks those behind it
#define WF_OUTBOUND_ALERT_MS     300000   // longer than a receiver's restart
#define WF_UNREACHED_MAX         100      // recipients in a brief, and failures of one subscription

// The page behind the link of an update.
#define WF_UPDATE_LINK_DAYS    7           // after the update; each later update has a new link
#define WF_UPDATE_LINK_SITREPS 50          // the newest
#define WF_UPDATE_LINK_TEXT    (64 * 1024) // bytes of sitreps, after which older ones are left out
// Bytes of these pages that an API worker writes at once, and in a second: a mailing list of a
// thousand people can open a usual page together. One stakeholder gets one of so many parts of both.
#define WF_UPDATE_LINK_BURST   (64 * 1024 * 1024)
#define WF_UPDATE_LINK_RATE    (4 * 1024 * 1024)
#define WF_UPDATE_LINK_PARTS   4
#define WF_UPDATE_LINK_MISSES  30 // wrong links from one address at once; then one each second
#define WF_UPDATE_LINK_BUCKETS 251

#endif
