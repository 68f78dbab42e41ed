// SPDX-License-Identifier: Apache-2.0
// Collects one person's contact methods and notification rules for the section "contacts".
#ifndef WF_CODE_IMPORT_CONTACTS_H
#define WF_CODE_IMPORT_CONTACTS_H

#include "config/code/importer.h"

struct wf_imported_person {
    struct wf_importer *im;
    Wf__UserContacts *m;
    bool responds;
    int64_t lost_page_s; // the earliest urgent rule of a method that is left out
};

struct wf_imported_person wf_person_begin(struct wf_importer *im, const Wf__User *u,
                                          const char *email);
// Adds a contact method, or finds it. Returns NULL if it is left out. CHANNEL_UNSPECIFIED stands
// for the vendor's mobile app. Phone numbers start with their country code.
Wf__Contact *wf_person_contact(struct wf_imported_person *p, Wf__Channel channel,
                               const char *address);
// c may be NULL.
void wf_person_rule(struct wf_imported_person *p, Wf__Contact *c, Wf__Urgency urgency,
                    int64_t after_s);
// Makes sure that the first urgent page comes no later than in the old pager.
void wf_person_finish(struct wf_imported_person *p);

#endif
