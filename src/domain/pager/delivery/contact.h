// SPDX-License-Identifier: Apache-2.0
// What a contact's address may be, and when its rules fire. Pure functions, any thread.
#ifndef WF_PAGER_CONTACT_H
#define WF_PAGER_CONTACT_H

#include "base/clock.h"
#include "watchfire/v1/contact.pb-c.h"

// Returns NULL if the address fits the channel, else an example of one that does. An address has no
// character that means something in a header, a URL or a command line.
const char *wf_contact_fault(Wf__Channel channel, const char *address);

enum { WF_PUSH_KEY_SIZE = 65, WF_PUSH_AUTH_SIZE = 16 }; // of a PushSubscription (RFC 8291)

// Returns the length of the origin with which an endpoint of web push begins: "https://host:port". 0: it is
// no endpoint, or one in which a reader might see another host.
size_t wf_push_origin(const char *endpoint);

// Returns the first time later than after at which a rule fires for an alert that came to the
// contact's owner at paged_at; INT64_MAX: none does. A rule that was added after its time, and until now, is left out.
wf_unix_ms wf_contact_next(const Wf__Contact *c, Wf__Urgency urgency, wf_unix_ms paged_at,
                           wf_unix_ms after, wf_unix_ms now);

#endif
