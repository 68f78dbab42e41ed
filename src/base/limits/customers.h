// SPDX-License-Identifier: Apache-2.0
// Limits of key customers and support tickets.
#ifndef WF_BASE_LIMITS_CUSTOMERS_H
#define WF_BASE_LIMITS_CUSTOMERS_H

#define WF_AFFECTED_MAX        2000  // of an incident: all key customers, and as many deleted ones
#define WF_SUPPORT_TICKETS_MAX 10000 // of an incident: they are counted each minute
#define WF_TICKET_BODY_MAX     (16 * 1024) // a helpdesk's request is parsed on the API worker's loop

#endif
