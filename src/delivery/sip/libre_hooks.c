// SPDX-License-Identifier: Apache-2.0
#include "delivery/sip/libre_hooks.h"

const struct uri *sip_dialog_route(const struct sip_dialog *dialog); // from a private header

#define WRAP(name)                                                                                 \
    __typeof__(name) real_##name __asm__("__real_" #name), wrap_##name __asm__("__wrap_" #name)
WRAP(sip_auth_authenticate);
WRAP(sip_contact_set);
WRAP(sip_dialog_route);
WRAP(tls_set_verify_server);

static struct wf_sip_agent *hooked;

void wf_libre_hooks_init(struct wf_sip_agent *agent)
{
    hooked = agent;
}

static bool offers_md5(const struct sip_hdr *header)
{
    struct httpauth_digest_chall offer;
    return httpauth_digest_challenge_decode(&offer, &header->val) == 0 &&
           (!pl_isset(&offer.algorithm) || pl_strcasecmp(&offer.algorithm, "MD5") == 0);
}

// libre gives up at the first offer that it does not know. A client must skip it (RFC 8760, 2.4).
int wrap_sip_auth_authenticate(struct sip_auth *auth, const struct sip_msg *response)
{
    bool usable = false, skipped = false;
    for (struct le *i = list_head(&response->hdrl); i; i = i->next) {
        struct sip_hdr *header = i->data;
        if (header->id != SIP_HDR_WWW_AUTHENTICATE && header->id != SIP_HDR_PROXY_AUTHENTICATE)
            continue;
        if (offers_md5(header)) {
            usable = true;
        } else {
            header->id = SIP_HDR_NONE;
            skipped = true;
        }
    }
    hooked->no_md5 = skipped && !usable;
    return usable ? real_sip_auth_authenticate(auth, response) : EAUTH;
}

// The server sends BYE and INFO to the Contact. Via keeps the local address, from which many servers
// detect a NAT and turn on symmetric RTP.
void wrap_sip_contact_set(struct sip_contact *contact, const char *user, const struct sa *address,
                          enum sip_transp transport)
{
    bool behind_nat = sa_isset(&hooked->outside, SA_ALL);
    real_sip_contact_set(contact, user, behind_nat ? &hooked->outside : address, transport);
}

static bool has_our_transport(const struct uri *route, bool sips)
{
    struct pl name;
    if (sips) // also with transport=tcp
        return hooked->transport == SIP_TRANSP_TLS;
    return msg_param_decode(&route->params, "transport", &name) != 0 ||
           pl_strcasecmp(&name, hooked->request->transport) == 0;
}

// Chooses the next hop, and changes no header. libre sends only to sip: addresses. The configured
// server also gets what is addressed to its name, which saves a DNS lookup, or to another transport.
const struct uri *wrap_sip_dialog_route(const struct sip_dialog *dialog)
{
    static struct uri hop;
    struct pl server;
    hop = *real_sip_dialog_route(dialog);
    bool sips = pl_strcasecmp(&hop.scheme, "sips") == 0;
    bool same_server = pl_strcasecmp(&hop.host, hooked->request->host) == 0 &&
                       sip_transp_port(hooked->transport, hop.port) == hooked->request->port;
    if (same_server || !has_our_transport(&hop, sips)) {
        pl_set_str(&server, hooked->route);
        return uri_decode(&hop, &server) == 0 ? &hop : NULL;
    }
    if (sips) {
        pl_set_str(&hop.scheme, "sip");
        pl_set_str(&hop.params, ";transport=tls");
    }
    return &hop;
}

// agent.c verifies every connection against the configured host. libre 2 would replace its callback,
// and refuse an ACK that needs a new connection.
int wrap_tls_set_verify_server(struct tls_conn *connection, const char *host)
{
    (void)connection, (void)host;
    return 0;
}
