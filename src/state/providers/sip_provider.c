// SPDX-License-Identifier: Apache-2.0
#include "state/providers/sip_provider.h"

#include <string.h>

#include "base/limits/delivery.h"
#include "domain/pager/delivery/sip_address.h"
#include "state/core/refuse.h"

static void require(struct wf_op *op, bool valid, const char *field, const char *rule)
{
    if (!valid)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, 0, "%s %s", field, rule);
}

static bool is_login_name(struct wf_arena *a, const char *account)
{
    size_t n = strcspn(account, "@");

    return wf_sip_user_ok(wf_arena_copy(a, account, n)) &&
           (account[n] == '\0' || (n > 0 && wf_sip_host_ok(account + n + 1)));
}

void wf_sip_provider_check(struct wf_op *op, const Wf__Provider *p)
{
    static const char only_sip[] = "applies only to voice providers with the vendor sip";
    struct wf_sip_server server;

    if (p->vendor != WF__VENDOR__SIP) {
        require(op, !*p->sip_domain, "sip_domain", only_sip);
        require(op, !*p->dial_format, "dial_format", only_sip);
        require(op, !*p->sip_extension, "sip_extension", only_sip);
        require(op, !p->sip_register, "sip_register", only_sip);
        return;
    }
    require(op, p->channel == WF__CHANNEL__VOICE, "vendor", "sip needs the channel voice");
    if (wf_need_line(op, "url", p->url, 1, WF_URL_MAX) && !wf_sip_server_parse(p->url, &server))
        wf_refuse_field(op, WF_WHY_BAD_URL, "url", 0,
                        "url must look like sip:pbx.example.com, sip:10.0.0.5:5060;transport=tcp "
                        "or sips:pbx.example.com, without a user or password");
    require(op, wf_sip_user_ok(p->sender), "sender",
            "must be a number or extension without spaces, such as +15551230100");
    require(op, is_login_name(op->arena, p->account), "account",
            "must be a SIP user name, such as 2001 or pager@example.com");
    require(op, *p->account || !p->sip_register, "account", "is needed to register");
    if (wf_need_line(op, "sip_domain", p->sip_domain, 0, WF_ACCOUNT_MAX))
        require(op, wf_sip_host_ok(p->sip_domain), "sip_domain", "must look like example.com");
    if (wf_need_line(op, "sip_extension", p->sip_extension, 0, WF_ACCOUNT_MAX))
        require(op, wf_sip_user_ok(p->sip_extension), "sip_extension",
                "must be a number or name without spaces, such as 2001");
    if (wf_need_line(op, "dial_format", p->dial_format, 0, WF_NAME_MAX))
        require(op, wf_sip_dial(op->arena, p->dial_format, "+1") != NULL, "dial_format",
                "must contain {number} or {digits} once and no spaces, as in 900{digits}");
}
