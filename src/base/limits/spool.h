// SPDX-License-Identifier: Apache-2.0
// Limits of paging without a quorum. Include base/limits.h.
#ifndef WF_BASE_LIMITS_SPOOL_H
#define WF_BASE_LIMITS_SPOOL_H

// --- without a quorum --------------------------------------------------------------------------
// What is due may be this late until a node pages by itself: many elections, and half of a minute.
#define WF_GASP_MS           30000
#define WF_GASP_PAGES_MINUTE 120 // of a node that pages by itself: nobody can silence it
#define WF_DISTRESS_MS       (30 * 60 * 1000) // the owners are paged again, as after an acknowledgement
// Open alerts and incidents that a node takes into memory to page by itself: some 50,000 usual alerts, and
// 15,000 incidents.
#define WF_COPY_ALERT_BYTES    (64 * 1024 * 1024)
#define WF_COPY_INCIDENT_BYTES (8 * 1024 * 1024)
// A node's spool. It is in memory, too, and each new item is compared with all.
#define WF_SPOOL_BYTES (16 * 1024 * 1024)
// In addition, for posts and for the receipts of updates: 1,000 long sitreps, and 100,000 receipts.
#define WF_SPOOL_POST_BYTES   (4 * 1024 * 1024)
#define WF_SPOOL_ITEM_BYTES   256           // an item counts for so many more than it has
#define WF_SPOOL_LENT_BYTES   (1024 * 1024) // handed over, and kept until the own log has them
#define WF_SPOOL_OUSTED_BYTES (1024 * 1024) // of one giver: from ousted nodes, kept for the record
#define WF_OUSTINGS_TOLD      64            // the newest, in a header of each hand-over
#define WF_SPOOL_SYNC_MS      2000          // then a caller hears that only memory has it
// On the disk from the start. What is lent takes up to twice its size there; the rest holds thousands of usual alerts.
#define WF_SPOOL_RESERVED (2 * WF_SPOOL_LENT_BYTES + 1024 * 1024)
#define WF_SPOOL_SKEW_MS  2000 // a node that is further behind cannot say what came first
#define WF_SPOOL_OFFER_MS 4000 // to dial another region, and for its commit
#define WF_SPOOL_KEPT_MS  (30LL * 24 * 3600 * 1000) // merged items are known: longer than a repair
// Covers a night's outage. A server without a quorum cannot learn that a user was removed.
#define WF_PROVISIONAL_SESSION_SECONDS (12 * 3600)
// Old pages wait for spools after a stall: for the next part, and for all of them.
#define WF_MERGE_WAIT_MS 4000
#define WF_MERGE_MS      120000

#endif
