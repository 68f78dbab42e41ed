// SPDX-License-Identifier: Apache-2.0
#include "delivery/sip/call.h"

#include <unistd.h>

#include "base/limits/sip.h"
#include "delivery/sip/menu.h"
#include "delivery/sip/response.h"

enum phase { REGISTERING, DIALLING, TRYING, CALLING, CONNECTED, ENDED };

static struct {
    struct wf_sip_agent *agent;
    struct sipsess_sock *socket;
    struct sipsess *session;
    struct sipreg *registration;
    enum phase phase;
    struct tmr timer; // ends the phase
    bool rang, has_audio;
    int registration_refusal; // its status code, or 0
} call;

static void on_timeout(void *unused);
static void dial(void);

static void enter(enum phase phase, int ms)
{
    call.phase = phase;
    tmr_start(&call.timer, (uint64_t)ms, on_timeout, NULL);
}

// Releasing the session sends CANCEL or BYE, and releasing the registration removes it.
static void end(const char *status, int code)
{
    if (call.phase == ENDED)
        return;
    enter(ENDED, WF_SIP_RESPONSE_MS);
    wf_sip_report_status(status, code);
    wf_media_stop();
    tmr_cancel(&call.agent->keepalive);
    fd_close(STDIN_FILENO);
    call.session = mem_deref(call.session);
    call.registration = mem_deref(call.registration);
    call.socket = mem_deref(call.socket);
    sip_close(call.agent->sip, false);
}

void wf_sip_hang_up(void)
{
    end(wf_menu_result(), 0);
}

static void report_calling(void)
{
    if (call.phase >= CALLING)
        return;
    wf_sip_report_status("calling", 0);
    enter(CALLING, WF_SIP_RING_MS);
}

static void on_timeout(void *unused)
{
    (void)unused;
    if (call.phase == TRYING)
        report_calling();
    else if (call.phase == CONNECTED)
        wf_sip_hang_up();
    else if (call.phase == ENDED)
        re_cancel();
    else if (call.phase == REGISTERING && call.registration_refusal != 0)
        dial(); // the server has ignored the second name
    else
        end(call.rang ? "no-answer" : "unreachable", 0);
}

// A re-INVITE, as for a transfer or a session refresh. Without a body it asks for our offer.
static int on_offer(struct mbuf **sdp, const struct sip_msg *request, void *unused)
{
    bool offered = mbuf_get_left(request->mb) > 0;
    int err = offered ? wf_media_decode_sdp(request->mb, true) : 0;
    (void)unused;
    return err ? err : wf_media_encode_sdp(sdp, !offered);
}

static int on_answer(const struct sip_msg *response, void *unused)
{
    (void)unused;
    if (mbuf_get_left(response->mb) > 0)
        call.has_audio = wf_media_decode_sdp(response->mb, false) == 0;
    return call.has_audio ? 0 : EPROTO;
}

static void on_progress(const struct sip_msg *response, void *unused)
{
    (void)on_answer(response, unused); // some servers do not repeat an early SDP
    call.rang |= response->scode > 100;
    if (call.rang)
        report_calling();
    else if (call.phase == DIALLING)
        enter(TRYING, WF_SIP_TRYING_MS);
}

static void on_connected(const struct sip_msg *response, void *unused)
{
    (void)response, (void)unused;
    report_calling();
    enter(CONNECTED, WF_SIP_TALK_MS);
    wf_media_start(&wf_menu_handlers);
}

// The body is "Signal=4" for application/dtmf-relay, and "4" for application/dtmf.
static void on_info(struct sip *sip, const struct sip_msg *request, void *unused)
{
    const char *body = (const char *)mbuf_buf(request->mb);
    size_t n = mbuf_get_left(request->mb);
    struct pl key = PL_INIT;
    int err = ENOENT;
    (void)unused;
    (void)sip_treply(NULL, sip, request, 200, "OK");
    if (msg_ctype_cmp(&request->ctyp, "application", "dtmf-relay"))
        err = re_regex(body, n, "Signal[ =]+[0-9*#]+", NULL, &key);
    else if (msg_ctype_cmp(&request->ctyp, "application", "dtmf"))
        err = re_regex(body, n, "[0-9*#]+", &key);
    if (!err && call.phase == CONNECTED)
        wf_menu_handlers.key(*(key.l == 1 ? key.p : "*")); // 10 and 11 stand for * and #
}

static void on_closed(int err, const struct sip_msg *response, void *unused)
{
    int code = response ? response->scode : 0;
    (void)err, (void)unused;
    wf_sip_set_reason(wf_sip_reason_of(response));
    if (call.phase == CONNECTED)
        wf_sip_hang_up();
    else if (code / 100 == 2)
        end(call.has_audio ? "no-route" : "no-audio", 0);
    else if (code == 403 && call.registration_refusal != 0)
        end(call.registration_refusal == 404 ? "not-registered" : "extension-in-use", code);
    else if (code == 408 && call.rang)
        end("no-answer", code);
    else
        end(wf_sip_agent_failure(call.agent, response), code);
}

// libre sends the new offer with its login, or else in a re-INVITE right after the pickup.
static void on_nat(void)
{
    struct mbuf *sdp = NULL;
    wf_media_announce(&call.agent->outside);
    if (call.session && wf_media_encode_sdp(&sdp, true) == 0)
        (void)sipsess_modify(call.session, sdp);
    mem_deref(sdp);
}

static void dial(void)
{
    enum { BUCKETS = 4 };
    struct wf_sip_agent *a = call.agent;
    g_autofree char *to = g_strdup_printf("sip:%s@%s", a->request->to, a->request->domain);
    struct mbuf *sdp = NULL;
    enter(DIALLING, a->request->response_ms);
    if (wf_media_encode_sdp(&sdp, true) != 0 ||
        sipsess_listen(&call.socket, a->sip, BUCKETS, NULL, NULL) != 0)
        end("not-started", 0);
    else if (sipsess_connect(&call.session, call.socket, to, "Watchfire", a->caller_uri,
                             a->contact_user, &a->route, 1, "application/sdp", sdp,
                             wf_sip_agent_credentials, a, false, on_offer, on_answer, on_progress,
                             on_connected, on_info, NULL, on_closed, NULL,
                             "Allow: INVITE, ACK, CANCEL, BYE, INFO, OPTIONS\r\n") != 0)
        end("unreachable", 0);
    mem_deref(sdp);
}

static void register_account(void);

// Most servers take the call anyway, as when another call holds the extension's only contact.
static void on_registered(int err, const struct sip_msg *response, void *unused)
{
    int code = response ? response->scode : 0;
    (void)unused;
    if (call.phase != REGISTERING)
        return;
    if (!err && code / 100 == 2) {
        call.registration_refusal = 0;
        dial();
    } else if (code < 300) {
        end(wf_sip_agent_failure(call.agent, response), code);
    } else {
        if (call.registration_refusal == 0 || code != 404)
            call.registration_refusal = code;
        call.registration = mem_deref(call.registration);
        (wf_sip_agent_next_account(call.agent, code) ? register_account : dial)();
    }
}

static void register_account(void)
{
    struct wf_sip_agent *a = call.agent;
    if (sipreg_register(&call.registration, a->sip, a->domain_uri, a->account_uri, NULL,
                        a->account_uri, WF_SIP_PROCESS_S, a->contact_user, &a->route, 1, 0,
                        wf_sip_agent_credentials, a, false, on_registered, NULL, NULL, NULL) != 0)
        end("unreachable", 0);
}

static void on_command(int flags, void *unused)
{
    json_t *message = wf_sip_control_receive();
    const char *command = json_string_value(json_object_get(message, "command"));
    (void)flags, (void)unused;
    if (!message || (g_strcmp0(command, "cancel") == 0 && call.phase < CONNECTED))
        end("cancelled", 0);
    else if (g_strcmp0(command, "confirm") == 0)
        wf_menu_confirm(json_string_value(json_object_get(message, "text")));
    json_decref(message);
}

void wf_sip_run_call(struct wf_sip_agent *agent)
{
    call.agent = agent;
    enter(REGISTERING, agent->request->response_ms);
    agent->on_nat = on_nat;
    if (fd_listen(STDIN_FILENO, FD_READ, on_command, NULL) != 0 ||
        wf_media_open(&agent->local, &agent->server, agent->request->srtp) != 0)
        end("not-started", 0);
    else if (agent->request->registers)
        register_account();
    else
        dial();
    re_main(NULL);
}
