// SPDX-License-Identifier: Apache-2.0
// What is said to the providers of each channel, and what their answers mean (docs/guides/providers.md).
// No I/O, any thread. Only web push draws at random.
#ifndef WF_NOTIFY_PROVIDER_H
#define WF_NOTIFY_PROVIDER_H

#include "base/clock.h"
#include "delivery/notify/dispatch.h"
#include "delivery/notify/key.h"
#include "delivery/notify/message.h"
#include "delivery/notify/web_push.h"

struct wf_email;

// What a dispatch is made of.
struct wf_letter {
    struct wf_arena *arena; // one that does not fail; it gets the dispatch's texts
    const Wf__Provider *provider;
    const char *secret;  // may be empty
    const char *receipt; // to poll and to stop
    // To send:
    const Wf__Delivery *delivery;
    struct wf_wording words;
    const struct wf_email *email;       // for the email driver; NULL: it is made from the delivery
    const char *console_url;            // or NULL
    const char *public_url, *token;     // token NULL: the page has no link or button
    bool callback_refused;              // the vendor has refused this attempt with a callback
    const char *programs;               // the folder, or NULL
    const struct wf_pager_key *key;     // or NULL
    struct wf_push_tokens *push_tokens; // or NULL
    wf_unix_ms now;
};

// What became of an attempt. The detail is stored, so it has no secret and no recipient's address.
struct wf_fate {
    Wf__Outcome outcome; // UNSPECIFIED: no news
    char detail[201];
    char receipt[WF_ACCOUNT_MAX + 1];
    unsigned receipt_seconds;
    char message[WF_ACCOUNT_MAX + 1]; // its id in a chat
    bool explained;                   // the detail says all that the vendor's own message would
    bool callback_refused;            // the message is worth sending again without callbacks
    bool inferred;                    // a health check only expects that messages would fail
    unsigned quota_seconds;           // see delivery/notify/quota_pauses.h
    bool bulk;                        // see state/outbox/bulk.h
    bool gone;                        // the subscription to web push has ended
    bool at_carrier;                  // a poll found an SMS handed to the carrier
    // As in OutcomeCommand:
    bool node_specific, recipient_specific, rang, key_expected, timed_out, renew, deferred;
    bool node_fault;
    unsigned retry_after_seconds;
};

// All results must be zero before a call.
struct wf_carrier {
    // Fills e, or gives f an outcome if nothing can be sent.
    void (*send)(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f);
    // Reads the answer. Requires that there is a status.
    void (*sent)(const struct wf_dispatch_end *end, struct wf_fate *f);
    // Ask for a receipt, and read the answer. NULL: the channel has none.
    void (*poll)(const struct wf_letter *l, struct wf_dispatch *e);
    void (*polled)(const struct wf_dispatch_end *end, struct wf_fate *f);
    // Ends the ringing. NULL: nothing rings on.
    void (*stop)(const struct wf_letter *l, struct wf_dispatch *e);
    bool stop_hangs_up; // it also ends a call that was picked up
    // The sending node itself holds the call, so no other node can poll or stop it.
    bool ends_with_node;
    // Describes a health check, which reaches no person; or gives f an outcome. NULL: connect to the url.
    void (*check)(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f);
    // Reads the check's status, or an HTTP check's successful JSON answer. f is SENT. May be NULL.
    void (*checked)(const struct wf_dispatch_end *end, struct wf_fate *f);
    // Explains a check that is REFUSED. May be NULL.
    void (*check_refused)(const struct wf_dispatch_end *end, struct wf_fate *f);
    // Describes a second check if the first does not test the credential. False or NULL: none is needed.
    bool (*check_login)(const struct wf_letter *l, struct wf_dispatch *e);
    unsigned login_pause; // rounds without that check, while the provider is healthy
    // Ask for the account's compliance profiles, and read the answer. NULL: the vendor has none.
    void (*check_compliance)(const struct wf_letter *l, struct wf_dispatch *e);
    bool (*lacks_compliance)(const struct wf_dispatch_end *end);
};

// Returns NULL for a channel that this program does not know.
const struct wf_carrier *wf_carrier_of(Wf__Channel channel);
// The same for the provider's channel and vendor.
const struct wf_carrier *wf_carrier_for(const Wf__Provider *p);
// Has the detail of the dispatch's failure quote the vendor's error. recipient may be "".
void wf_dispatch_quote_errors(const struct wf_letter *l, const char *recipient,
                              struct wf_dispatch *e);
// Says what any end of a send means.
void wf_carrier_judge(const struct wf_carrier *c, const struct wf_dispatch_end *end,
                      struct wf_fate *f);

// Returns how many requests a node may send to the provider at once. p may be NULL.
unsigned wf_provider_concurrency(const Wf__Provider *p);

// Describes a probe of the letter's provider, which reaches no person; or gives f an outcome.
void wf_provider_sound(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f);
// Says what its end means. SENT: all is well.
void wf_provider_sounded(const struct wf_carrier *c, bool knock, const struct wf_dispatch_end *end,
                         struct wf_fate *f);

void wf_fate_set(struct wf_fate *f, Wf__Outcome outcome, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

#endif
