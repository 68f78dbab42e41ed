// SPDX-License-Identifier: Apache-2.0
// The routes behind the link of a page. Whoever has the link acts as the page's person, for its
// alerts only (decision 0059). Front thread.
#ifndef WF_API_LINK_H
#define WF_API_LINK_H

#include "api/core/visit.h"

// The function of these rows. parts[0] is the token. A POST gives the answer whose word is the row's
// `with`, or else in the form.
void wf_link_visit(void *api, struct wf_request *r, const char *const *parts);

// Reads the page whose token is parts[0], and makes its contact the visit's sender. NOT_FOUND if
// the token is wrong. *out stays until the reader's next call.
int wf_link_delivery(struct wf_visit *v, const Wf__Delivery **out, struct wf_err *err);

#endif
