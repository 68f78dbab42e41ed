// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of hotlines.
#include <openssl/crypto.h>

#include "api/doctor/diagnosis.h"
#include "delivery/notify/twilio.h"
#include "cluster/port/settings.h"
#include "state/paging.h"

enum { HOTLINES_PER_PAGE = 50 };

// A secret may suffice for sending pages, and still lack the part that verifies requests.
static bool can_verify(struct wf_diagnosis *d, const char *name)
{
    char secret[WF_SECRET_MAX + 1];
    const Wf__Provider *p;
    struct wf_bytes sealed;
    struct wf_err err;
    bool can = d->api->o.pager_key &&
               wf_state_provider(d->reader, name, &p, &sealed, &err) == WF_OK &&
               wf_pager_key_unseal(d->api->o.pager_key, name, sealed, secret, &err) == WF_OK &&
               *wf_twilio_auth_token(p, secret);

    OPENSSL_cleanse(secret, sizeof secret);
    return can;
}

static void check_number(struct wf_diagnosis *d, const Wf__Hotline *h, const char *subject)
{
    const char *public_url = wf_settings_now()->public_url, *problem = h->condition->problem;
    const char *fix =
        WF_DOCTOR_TEXT(d, "run `watchfire provider show %s` and correct the provider", h->provider);

    if (!public_url) {
        problem = "the cluster has no public URL";
        fix = "set up a public hostname: see docs/operate/public-hostname.md";
    } else if (!*problem && !can_verify(d, h->provider)) {
        problem = "its provider's secret lacks Twilio's auth token or Telnyx's public key";
    }
    if (*problem)
        wf_doctor_add(d, WF_PROBLEM_HOTLINE_UNUSABLE, subject,
                      WF_DOCTOR_TEXT(d, "calls fail, because %s", problem), fix);
    else if (!h->condition->last_call_at)
        wf_doctor_add(
            d, WF_PROBLEM_HOTLINE_UNTESTED, subject,
            "no call has arrived in the last 30 days, so its number may not work",
            WF_DOCTOR_TEXT(d, "check that the number's voice webhook is %s%s, and call the number",
                           public_url, h->condition->webhook_path));
    else if (h->condition->n_rings > 0)
        wf_doctor_works(d, subject);
}

static void check_people(struct wf_diagnosis *d, const Wf__Hotline *h, const char *subject)
{
    const Wf__HotlineCondition *c = h->condition;

    if (c->n_rings == 0)
        wf_doctor_add(d, WF_PROBLEM_HOTLINE_RINGS_NOBODY, subject,
                      "nobody can be rung now, so callers can only leave a message", NULL);
    else if (c->n_skips > 0)
        wf_doctor_add(
            d, WF_PROBLEM_HOTLINE_SKIPS_PEOPLE, subject,
            "calls skip people who have no voice contact method",
            WF_DOCTOR_TEXT(d, "run `watchfire hotline show %s`, and ask those people to add one",
                           h->name));
}

int wf_doctor_check_hotlines(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    Wf__ListHotlinesRequest request = WF__LIST_HOTLINES_REQUEST__INIT;
    ProtobufCMessage *response;

    request.page_size = HOTLINES_PER_PAGE;
    request.page_token = *token;
    int rc = wf_state_query(d->reader, &request.base, &response, err);
    if (rc != WF_OK)
        return rc;
    // The checks use the reader again, so they need a copy.
    struct wf_bytes packed = wf_arena_pack(&d->arena, response);
    const Wf__ListHotlinesResponse *list =
        wf_arena_unpack(&d->arena, response->descriptor, packed.len, packed.data);
    for (size_t i = 0; i < list->n_hotlines; i++) {
        const char *subject = WF_DOCTOR_TEXT(d, "hotline %s", list->hotlines[i]->name);
        check_number(d, list->hotlines[i], subject);
        check_people(d, list->hotlines[i], subject);
    }
    *token = list->next_page_token;
    return WF_OK;
}
