// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of primary pagers. All are warnings, because Watchfire pages in each case.
#include "api/doctor/diagnosis.h"
#include "watchfire/v1/primary_pager.pb-c.h"

static void check(struct wf_diagnosis *d, const Wf__PrimaryPager *p)
{
    const Wf__PrimaryPagerStatus *s = p->condition;
    const char *subject = WF_DOCTOR_TEXT(d, "primary_pager %s", p->name);
    size_t keyless = s->n_services_without_key;

    if (s->deliveries->suspended)
        wf_doctor_add(d, WF_PROBLEM_PRIMARY_SUSPENDED, subject,
                      "the credential that configured it was revoked, so Watchfire pages at once",
                      WF_DOCTOR_TEXT(d,
                                     "check its settings, replace its secrets, and run `watchfire "
                                     "grant adopt primary_pager/%s`",
                                     p->name));
    if (!s->has_webhook_secret)
        wf_doctor_report(d, WF_PROBLEM_PRIMARY_NO_SECRET, subject, NULL,
                         WF_DOCTOR_TEXT(d, "run `watchfire primary-pager secret %s`", p->name));
    else if (!s->last_webhook_at)
        wf_doctor_add(d, WF_PROBLEM_PRIMARY_NO_WEBHOOK, subject,
                      "no authenticated webhook has arrived from it yet",
                      WF_DOCTOR_TEXT(d,
                                     "point its webhook to /hooks/primary/%s on the public "
                                     "hostname, and send a test event",
                                     p->name));
    if (keyless > 0)
        wf_doctor_report(d, WF_PROBLEM_PRIMARY_NO_KEY, subject,
                         WF_FACTS(.number = (int32_t)keyless, .other_number = p->forward),
                         WF_DOCTOR_TEXT(d, "run `watchfire primary-pager secret %s --service %s`",
                                        p->name, s->services_without_key[0]));
    if (s->deliveries->failure)
        wf_doctor_add(
            d, WF_PROBLEM_PRIMARY_FAILING, subject,
            WF_DOCTOR_TEXT(d, "the last request to it failed: %s", s->deliveries->failure->detail),
            NULL)
            ->cause = WF_DOCTOR_TEXT(d, "outbound/primary_pager/%s", p->name);
}

int wf_doctor_check_primaries(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    Wf__ListPrimaryPagersRequest request = WF__LIST_PRIMARY_PAGERS_REQUEST__INIT;
    ProtobufCMessage *response;

    request.page_token = *token;
    int rc = wf_state_query(d->reader, &request.base, &response, err);
    if (rc != WF_OK)
        return rc;
    const Wf__ListPrimaryPagersResponse *r = (const void *)response;
    for (size_t i = 0; i < r->n_primary_pagers; i++)
        if (!r->primary_pagers[i]->disabled)
            check(d, r->primary_pagers[i]);
    *token = r->next_page_token;
    return WF_OK;
}
