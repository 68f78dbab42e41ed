// SPDX-License-Identifier: Apache-2.0
// Each vendor's refusals for capacity are retried, and the permanent errors that resemble them are not.
#include <glib.h>
#include <string.h>

#include "check.h"
#include "delivery/notify/provider_internal.h"

#define SIP(code, reason, more)                                                                    \
    &wf_carrier_sip, 200, "{'status':'rejected','code':" #code ",'reason':'" reason "'" more "}"

struct row {
    const struct wf_carrier *driver;
    int status; // 0: the response to a poll
    const char *body, *detail;
};

static void judge(const struct row *r, unsigned retry_after, Wf__Outcome expected)
{
    g_autofree char *body = g_strdelimit(g_strdup(r->body), "'", '"');
    struct wf_dispatch_end end = {.status = r->status ? r->status : 200,
                                  .body = {(const uint8_t *)body, strlen(body)},
                                  .retry_after_seconds = retry_after};
    struct wf_fate f = {0};
    (r->status ? r->driver->sent : r->driver->polled)(&end, &f);
    if (f.outcome != expected || !strstr(f.detail, r->detail))
        fail_msg("%d %s has the outcome %d: %s", r->status, body, f.outcome, f.detail);
}

static void refusals_for_capacity_are_retried(void **state)
{
    (void)state;
    const struct row rows[] = {
        {SIP(403, "User channel limit exceeded D1", ""), "exceeded D1"},
        {SIP(403, "Forbidden D22", ""), "D22"},
        {SIP(480, "Temporarily Unavailable (Call limit)", ""), "limit of calls"},
        {SIP(486, "Too many active calls", ""), "limit of calls"},
        {SIP(603, "Maximum Calls In Progress", ""), "limit of calls"},
        {SIP(480, "Temporarily Unavailable", ",'cause':34"), "limit of calls"},
        {SIP(403, "Forbidden", ",'retry_after':5"), "limit of calls"},
        {SIP(403, "Forbidden", ",'other_calls':true"), "no free line"},
        {SIP(503, "CPS Limit reached P05", ",'accepted':true"), "P05"},
        {&wf_carrier_voice, 400, "{'code':10004}", "concurrent calls"},
        {&wf_carrier_sms, 400, "{'code':21611}", "queue is full"},
        {&wf_carrier_sms, 0, "{'status':'failed','error_code':30001}", "30001"},
        {&wf_carrier_sms, 0, "{'status':'undelivered','error_code':30022}", "rate limit"},
        {&wf_carrier_telnyx_voice, 403,
         "{'errors':[{'code':'10010','detail':'Connection channel limit exceeded D3'}]}",
         "channel limit"},
        {&wf_carrier_telnyx_sms, 403, "{'errors':[{'code':'40318'}]}", "queue is full"},
        {&wf_carrier_telnyx_sms, 0,
         "{'data':{'to':[{'status':'delivery_failed'}],'errors':[{'code':'40011'}]}}",
         "rate limit"},
        {&wf_carrier_web_push, 406, "", "rate limit"},
        {&wf_carrier_matrix, 403, "{'errcode':'M_RESOURCE_LIMIT_EXCEEDED'}", "reached a limit"},
        {&wf_carrier_ntfy, 429, "{'code':42908}", "42908"},
        {&wf_carrier_pushover, 429, "{'status':0}", "used up"},
        {wf_carrier_of(WF__CHANNEL__SLACK), 200, "{'ok':false,'error':'message_limit_exceeded'}",
         "message_limit"},
        {wf_carrier_of(WF__CHANNEL__EMAIL), 550, "550 5.4.5 Daily user sending limit exceeded",
         "sending limit"},
        {wf_carrier_of(WF__CHANNEL__EMAIL), 550,
         "550 5.2.1 The user is receiving mail at a rate that", "sending limit"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        judge(&rows[i], 0, WF__OUTCOME__BUSY);
}

static void every_http_driver_retries_a_rate_limit(void **state)
{
    (void)state;
    for (unsigned i = 1; i < wf__channel__descriptor.n_values; i++) {
        Wf__Channel channel = (Wf__Channel)wf__channel__descriptor.values[i].value;
        if (channel == WF__CHANNEL__EMAIL || channel == WF__CHANNEL__EXEC)
            continue;
        judge(&(struct row){wf_carrier_of(channel), 429, "", "429"}, 0, WF__OUTCOME__BUSY);
        judge(&(struct row){wf_carrier_of(channel), 403, "", "403"}, 5, WF__OUTCOME__BUSY);
    }
}

static void permanent_errors_are_not_retried(void **state)
{
    (void)state;
    const struct row rows[] = {
        {SIP(403, "Forbidden D10", ""), "forbidden"},
        {SIP(404, "Account blocked D19", ""), "balance"},
        {SIP(483, "Too Many Hops", ""), "refused"},
        {SIP(486, "Busy Here", ",'cause':17,'other_calls':true"), "busy"},
        {&wf_carrier_sms, 0, "{'status':'undelivered','error_code':30007}", "30007"},
        {&wf_carrier_telnyx_sms, 403, "{'errors':[{'code':'40333'}]}", "40333"},
        {wf_carrier_of(WF__CHANNEL__EMAIL), 552, "552 5.3.4 Message size exceeds fixed limit",
         "552"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        judge(&rows[i], 0, WF__OUTCOME__REFUSED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(refusals_for_capacity_are_retried),
        cmocka_unit_test(every_http_driver_retries_a_rate_limit),
        cmocka_unit_test(permanent_errors_are_not_retried),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
