// SPDX-License-Identifier: Apache-2.0
// links: wf_sip wf_notify
// The input as a SIP provider's settings, a call's status, a response, an SDP and an RTP packet.
// libre's loop never runs, so nothing is sent.
#include <string.h>

#include "base/assert.h"
#include "delivery/notify/provider_internal.h"
#include "domain/pager/delivery/sip_address.h"
#include "delivery/sip/media.h"
#include "delivery/sip/response.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void parse_settings(const uint8_t *data, size_t size)
{
    static const char unsafe[] = "\r\n\"<>@; ";
    struct wf_arena arena;
    struct wf_sip_server server;
    wf_arena_init_sure(&arena);
    const char *text = wf_arena_copy(&arena, data, size);
    if (wf_sip_server_parse(text, &server))
        WF_ASSERT(!strpbrk(server.host, unsafe) && server.port > 0 && server.port <= UINT16_MAX);
    const char *user = size <= WF_NAME_MAX ? wf_sip_dial(&arena, text, "+15551230100") : NULL;
    WF_ASSERT(!user || (!strpbrk(user, unsafe) && strstr(user, "15551230100")));
    wf_arena_free(&arena);
}

static void parse_response(const uint8_t *data, size_t size)
{
    struct mbuf *bytes = mbuf_alloc(size);
    struct sip_msg *response = NULL;
    struct sa outside;
    int err = mbuf_write_mem(bytes, data, size);
    WF_ASSERT(err == 0);
    bytes->pos = 0;
    if (sip_msg_decode(&response, bytes) == 0) {
        struct wf_sip_reason reason = wf_sip_reason_of(response);
        WF_ASSERT(!strpbrk(reason.text, "\r\n\"\\"));
        WF_ASSERT(!wf_sip_outside_address(response, &outside) || sa_port(&outside) != 0);
    }
    mem_deref(response);
    mem_deref(bytes);
}

static void on_key(char key)
{
    WF_ASSERT(g_ascii_isgraph(key));
}

static void on_beep(void)
{
}

static void parse_media(const uint8_t *data, size_t size)
{
    static const struct wf_media_handlers handlers = {.key = on_key, .beep = on_beep};
    static struct sa loopback;
    if (!sa_isset(&loopback, SA_ADDR)) {
        struct mbuf *offer = NULL;
        sa_set_in(&loopback, INADDR_LOOPBACK, 0);
        bool ready = libre_init() == 0 && wf_media_open(&loopback, &loopback, true) == 0 &&
                     wf_media_encode_sdp(&offer, true) == 0;
        WF_ASSERT(ready);
        mem_deref(offer);
        wf_media_start(&handlers);
    }
    struct mbuf bytes = {.buf = (uint8_t *)data, .size = size, .end = size};
    (void)wf_media_decode_sdp(&bytes, false);
    bytes.pos = 1;
    wf_media_receive(&loopback, &(struct rtp_header){.pt = data[0], .ts = (uint32_t)size}, &bytes,
                     NULL);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_fate fate = {0};
    if (size == 0)
        return 0;
    parse_settings(data, size);
    parse_media(data, size);
    parse_response(data, size);
    wf_carrier_sip.sent(&(struct wf_dispatch_end){.status = 200, .body = {data, size}}, &fate);
    WF_ASSERT(fate.outcome && (fate.outcome != WF__OUTCOME__SENT || *fate.receipt));
    return 0;
}
