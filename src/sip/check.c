// SPDX-License-Identifier: Apache-2.0
#include "sip/check.h"

static struct {
    struct wf_sip_agent *agent;
    struct sip_dialog *dialog;
    struct sip_auth *auth;
    struct sip_loopstate loops;
    struct tmr timer;
} check;

static int send_request(void);

// Many servers answer OPTIONS without a number with 404, 405, 484 or 501, and still make calls.
static bool is_healthy(int code)
{
    if (code < 300 || check.agent->request->registers)
        return code < 300;
    return code == 501 || (code < 500 && code != 401 && code != 403 && code != 407 && code != 408);
}

static void on_response(int err, const struct sip_msg *response, void *unused)
{
    int code = err ? 0 : response->scode;
    (void)unused;
    if (!err && code < 200)
        return;
    if ((code == 401 || code == 407) && !sip_request_loops(&check.loops, response->scode) &&
        sip_auth_authenticate(check.auth, response) == 0 && send_request() == 0)
        return;
    if (response)
        wf_sip_set_reason(response->reason.p, response->reason.l);
    wf_sip_report_status(
        !err && is_healthy(code) ? "healthy" : wf_sip_agent_failure(check.agent, response), code);
    re_cancel();
}

static int send_request(void)
{
    const char *method = check.agent->request->registers ? "REGISTER" : "OPTIONS";
    return sip_drequestf(NULL, check.agent->sip, true, method, check.dialog, 0, check.auth, NULL,
                         on_response, NULL, "Content-Length: 0\r\n\r\n");
}

static void on_timeout(void *unused)
{
    on_response(ETIMEDOUT, NULL, unused);
}

void wf_sip_run_check(struct wf_sip_agent *agent)
{
    bool registers = agent->request->registers;
    check.agent = agent;
    int err = sip_dialog_alloc(
        &check.dialog, agent->domain_uri, registers ? agent->account_uri : agent->domain_uri, NULL,
        registers ? agent->account_uri : agent->caller_uri, &agent->route, 1);
    if (!err)
        err = sip_auth_alloc(&check.auth, wf_sip_agent_credentials, agent, false);
    if (!err)
        err = send_request();
    tmr_start(&check.timer, err ? 0 : (uint64_t)agent->request->response_ms, on_timeout, NULL);
    re_main(NULL);
}
