// SPDX-License-Identifier: Apache-2.0
#include "config/code/import_contacts.h"

#include <string.h>

#include "base/limits/delivery.h"
#include "domain/pager/delivery/contact.h"

enum { DAY_S = 86400 };

struct wf_imported_person wf_person_begin(struct wf_importer *im, const Wf__User *u,
                                          const char *email)
{
    Wf__UserContacts *m = wf_arena_message(im->a, &wf__user_contacts__descriptor);
    m->name = u->name;
    m->login_email = wf_contact_fault(WF__CHANNEL__EMAIL, email) ? "" : wf_arena_text(im->a, email);
    return (struct wf_imported_person){im, m, u->role != WF__ROLE__VIEWER, INT64_MAX};
}

// "1-555 123 0100" becomes "+15551230100".
static const char *phone_number(struct wf_arena *a, const char *text)
{
    char *number = wf_arena_calloc(a, strlen(text) + 2, 1), *end = number;
    for (*end++ = '+'; *text; text++)
        if (!strchr("+-(). ", *text))
            *end++ = *text;
    return number;
}

Wf__Contact *wf_person_contact(struct wf_imported_person *p, Wf__Channel channel,
                               const char *address)
{
    struct wf_arena *a = p->im->a;
    Wf__UserContacts *m = p->m;
    if (!p->responds)
        return NULL;
    address = channel == WF__CHANNEL__SMS || channel == WF__CHANNEL__VOICE
                  ? phone_number(a, address)
                  : wf_arena_text(a, address);
    for (size_t i = 0; i < m->n_methods; i++)
        if (m->methods[i]->channel == channel && strcmp(m->methods[i]->address, address) == 0)
            return m->methods[i];
    const char *why = !channel ? "it needs the vendor's app. Enable push notifications in Profile"
                      : wf_contact_fault(channel, address)
                          ? "its address is invalid, or has an extension"
                      : m->n_methods == WF_CONTACTS_MAX ? "the user has too many"
                                                        : NULL;
    if (why) {
        wf_import_to_do(p->im, "a contact method is left out: %s", why);
        return NULL;
    }
    Wf__Contact *c = wf_arena_message(a, &wf__contact__descriptor);
    c->channel = channel;
    c->address = address;
    m->methods = wf_arena_grow(a, m->methods, m->n_methods++, c);
    return c;
}

static int64_t delay_of(const Wf__ContactRule *r)
{
    return r->after ? r->after->seconds : 0;
}

static void set_delay(struct wf_importer *im, Wf__ContactRule *r, int64_t seconds)
{
    r->after = seconds > 0 ? wf_import_seconds(im, "a notification rule's delay", seconds, 1, DAY_S)
                           : NULL;
}

void wf_person_rule(struct wf_imported_person *p, Wf__Contact *c, Wf__Urgency urgency,
                    int64_t after_s)
{
    if (!c && urgency == WF__URGENCY__HIGH)
        p->lost_page_s = MIN(p->lost_page_s, after_s);
    if (!c)
        return;
    for (size_t i = 0; i < c->n_rules; i++)
        if (c->rules[i]->urgency == urgency && delay_of(c->rules[i]) == MIN(after_s, DAY_S))
            return;
    if (c->n_rules == WF_RULES_MAX) {
        wf_import_remark(p->im, "a contact method keeps only its first %d notification rules",
                         WF_RULES_MAX);
        return;
    }
    Wf__ContactRule *r = wf_arena_message(p->im->a, &wf__contact_rule__descriptor);
    r->urgency = urgency;
    set_delay(p->im, r, after_s);
    c->rules = wf_arena_grow(p->im->a, c->rules, c->n_rules++, r);
}

// Email wakes nobody, so it does not count.
static Wf__ContactRule *first_waking_rule(const Wf__UserContacts *m)
{
    Wf__ContactRule *first = NULL;
    for (size_t i = 0; i < m->n_methods; i++)
        for (size_t k = 0;
             k < m->methods[i]->n_rules && m->methods[i]->channel != WF__CHANNEL__EMAIL; k++) {
            Wf__ContactRule *r = m->methods[i]->rules[k];
            if (r->urgency == WF__URGENCY__HIGH && (!first || delay_of(r) < delay_of(first)))
                first = r;
        }
    return first;
}

void wf_person_finish(struct wf_imported_person *p)
{
    Wf__UserContacts *m = p->m;
    Wf__ContactRule *first = first_waking_rule(m);
    bool lost = p->lost_page_s != INT64_MAX;
    if (first && delay_of(first) > p->lost_page_s) {
        set_delay(p->im, first, p->lost_page_s);
        wf_import_remark(
            p->im,
            "the first SMS or call comes earlier, to replace a contact method that is left out");
    }
    for (size_t i = 0; i < m->n_methods; i++) {
        Wf__Contact *c = m->methods[i];
        if (lost && !first)
            wf_person_rule(p, c, WF__URGENCY__HIGH, p->lost_page_s);
        c->own_rules = first || c->n_rules > 0;
    }
    if (m->n_methods > 0 || *m->login_email)
        wf_setup_add(p->im->s, &m->base);
}
