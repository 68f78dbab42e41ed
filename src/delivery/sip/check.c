// SPDX-License-Identifier: Apache-2.0
#include "delivery/sip/check.h"

#include "delivery/sip/response.h"

static struct {
    struct wf_sip_agent *agent;
    struct sip_dialog *dialog;
    struct sip_auth *auth;
    struct sip_loopstate loops;
    struct tmr timer;
    int first_code; // with which the account's registration was refused
} check;

static int send_request(void);
static void start(void);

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
    if (check.agent->request->registers && code >= 300 &&
        wf_sip_agent_next_account(check.agent, code)) {
        check.first_code = code;
        wf_sip_set_reason(wf_sip_reason_of(response));
        start();
        return;
    }
    // An unknown caller ID must not hide why the account was refused.
    if (check.first_code != 0 && code == 404)
        code = check.first_code;
    else
        wf_sip_set_reason(wf_sip_reason_of(response));
    bool unknown_name = check.agent->request->registers && code == 404;
    wf_sip_report_status(!err && is_healthy(code) ? "healthy"
                         : unknown_name           ? "not-registered"
                                                  : wf_sip_agent_failure(check.agent, response),
                         code);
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

static void start(void)
{
    struct wf_sip_agent *agent = check.agent;
    bool registers = agent->request->registers;
    check.dialog = mem_deref(check.dialog);
    check.auth = mem_deref(check.auth);
    sip_loopstate_reset(&check.loops);
    int err = sip_dialog_alloc(
        &check.dialog, agent->domain_uri, registers ? agent->account_uri : agent->domain_uri, NULL,
        registers ? agent->account_uri : agent->caller_uri, &agent->route, 1);
    if (!err)
        err = sip_auth_alloc(&check.auth, wf_sip_agent_credentials, agent, false);
    if (!err)
        err = send_request();
    tmr_start(&check.timer, err ? 0 : (uint64_t)agent->request->response_ms, on_timeout, NULL);
}

void wf_sip_run_check(struct wf_sip_agent *agent)
{
    check.agent = agent;
    start();
    re_main(NULL);
}
