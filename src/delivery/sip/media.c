// SPDX-License-Identifier: Apache-2.0
#include "delivery/sip/media.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/sip.h"

enum { PCMU = 0, PCMA = 8, EVENTS = 101 }; // payload types
enum { FIRST_PORT = 16384, LAST_PORT = 32767, KEY_SIZE = 30, PACKET_SAMPLES_MAX = 1500 };
#define SUITE "AES_CM_128_HMAC_SHA1_80"

static struct {
    const struct wf_media_handlers *on; // NULL unless the call is connected
    struct sa server;
    struct rtp_sock *rtp;
    struct sdp_session *sdp;
    struct sdp_media *audio;
    struct srtp *encrypt, *decrypt;
    uint8_t local_key[KEY_SIZE], remote_key[KEY_SIZE];
    int codec;
    struct tmr timer;
    uint64_t next_frame_ms;
    uint32_t first_timestamp, samples_sent;
    struct dtmf_dec *tones;
    bool had_packet, had_event;
    uint32_t event_timestamp;
    size_t beep_samples;
} media;

static void on_tone(char key, void *unused)
{
    (void)unused;
    if (media.on)
        media.on->key(key);
}

// A sine wave satisfies x[i-1] + x[i+1] = 2 cos(w) x[i]. Speech and key tones leave a residue.
static bool is_pure_tone(const int16_t *x, size_t n)
{
    enum { LOWEST_HZ = 500, LOWEST_RMS = 300 }; // ringing and call waiting are below 500 Hz
    double energy = 0, product = 0, neighbours = 0;
    for (size_t i = 1; i + 1 < n; i++) {
        double sum = x[i - 1] + x[i + 1];
        energy += (double)x[i] * x[i];
        product += sum * x[i];
        neighbours += sum * sum;
    }
    return energy > (double)n * LOWEST_RMS * LOWEST_RMS &&
           product / energy < 2 * cos(2 * G_PI * LOWEST_HZ / WF_SIP_RATE) &&
           neighbours - product * product / energy < 0.005 * energy;
}

static void receive_audio(int codec, struct mbuf *payload, bool decode_tones)
{
    enum { BEEP_SAMPLES = WF_SIP_RATE * 160 / 1000 };
    int16_t samples[PACKET_SAMPLES_MAX];
    size_t n = MIN(mbuf_get_left(payload), G_N_ELEMENTS(samples));
    for (size_t i = 0; i < n; i++)
        samples[i] = (codec == PCMA ? g711_alaw2pcm : g711_ulaw2pcm)(mbuf_read_u8(payload));
    bool tone = is_pure_tone(samples, n);
    if (!tone && media.beep_samples >= BEEP_SAMPLES)
        media.on->beep();
    media.beep_samples = tone ? media.beep_samples + n : 0;
    if (decode_tones)
        dtmf_dec_probe(media.tones, samples, n);
}

// All packets of one key press have the same timestamp (RFC 4733), so any of them is enough.
static void receive_event(uint32_t timestamp, struct mbuf *payload)
{
    if (mbuf_get_left(payload) < 4 || (media.had_event && timestamp == media.event_timestamp))
        return;
    media.had_event = true;
    media.event_timestamp = timestamp;
    int key = telev_code2digit(mbuf_read_u8(payload));
    if (key > 0)
        media.on->key((char)key);
}

void wf_media_receive(const struct sa *from, const struct rtp_header *header, struct mbuf *payload,
                      void *unused)
{
    (void)unused;
    if (!media.on || !(sa_cmp(from, sdp_media_raddr(media.audio), SA_ADDR) ||
                       sa_cmp(from, &media.server, SA_ADDR)))
        return;
    media.had_packet = true;
    // Speech can imitate a key tone, so tones count only if the server sends no events.
    const struct sdp_format *events = sdp_media_rformat(media.audio, telev_rtpfmt);
    if (header->pt == PCMU || header->pt == PCMA)
        receive_audio(header->pt, payload, !events);
    else if (header->pt == EVENTS || (events && header->pt == events->pt))
        receive_event(header->ts, payload);
}

// These two return true to drop the packet.
static bool encrypt_packet(int *err, struct sa *to, struct mbuf *packet, void *unused)
{
    (void)to, (void)unused;
    *err = srtp_encrypt(media.encrypt, packet);
    return *err != 0;
}

static bool decrypt_packet(struct sa *from, struct mbuf *packet, void *unused)
{
    (void)from, (void)unused;
    return !media.decrypt || srtp_decrypt(media.decrypt, packet) != 0;
}

static int announce_key(unsigned long tag)
{
    g_autofree char *text = g_base64_encode(media.local_key, KEY_SIZE);
    return sdp_media_set_lattr(media.audio, true, "crypto", "%lu " SUITE " inline:%s", tag, text);
}

static int offer_key(void)
{
    rand_bytes(media.local_key, KEY_SIZE);
    int err =
        srtp_alloc(&media.encrypt, SRTP_AES_CM_128_HMAC_SHA1_80, media.local_key, KEY_SIZE, 0);
    if (!err)
        err =
            udp_register_helper(NULL, rtp_sock(media.rtp), 0, encrypt_packet, decrypt_packet, NULL);
    return err ? err : announce_key(1);
}

static bool accept_key(const char *name, const char *value, void *unused)
{
    static const char prefix[] = " " SUITE " inline:";
    const char *start = value ? strstr(value, prefix) : NULL;
    size_t size = 0;
    (void)name, (void)unused;
    if (!start)
        return false;
    g_autofree char *text = g_strndup(start + strlen(prefix), (size_t)KEY_SIZE / 3 * 4);
    g_autofree uint8_t *key = g_base64_decode(text, &size);
    // An answer repeats the tag of the offer that it accepts (RFC 4568, 5.1.2).
    if (size != KEY_SIZE || announce_key(strtoul(value, NULL, 10)) != 0)
        return false;
    if (media.decrypt && memcmp(key, media.remote_key, size) == 0)
        return true;
    memcpy(media.remote_key, key, size);
    media.decrypt = mem_deref(media.decrypt);
    return srtp_alloc(&media.decrypt, SRTP_AES_CM_128_HMAC_SHA1_80, key, size, 0) == 0;
}

int wf_media_open(const struct sa *local, const struct sa *server, bool srtp)
{
    static const char *const formats[][3] = {
        {"0", "PCMU"}, {"8", "PCMA"}, {"101", telev_rtpfmt, "0-15"}};
    media.server = *server;
    int err = rtp_listen(&media.rtp, IPPROTO_UDP, local, FIRST_PORT, LAST_PORT, false,
                         wf_media_receive, NULL, NULL);
    if (!err)
        err = dtmf_dec_alloc(&media.tones, WF_SIP_RATE, 1, on_tone, NULL);
    if (!err)
        err = sdp_session_alloc(&media.sdp, local);
    if (!err)
        err = sdp_media_add(&media.audio, media.sdp, sdp_media_audio, sa_port(rtp_local(media.rtp)),
                            srtp ? sdp_proto_rtpsavp : sdp_proto_rtpavp);
    for (size_t i = 0; !err && i < G_N_ELEMENTS(formats); i++)
        err = sdp_format_add(NULL, media.audio, false, formats[i][0], formats[i][1], WF_SIP_RATE, 1,
                             NULL, NULL, NULL, false, formats[i][2]);
    return !err && srtp ? offer_key() : err;
}

void wf_media_announce(const struct sa *address)
{
    sdp_session_set_laddr(media.sdp, address);
}

int wf_media_encode_sdp(struct mbuf **out, bool offer)
{
    return sdp_encode(out, media.sdp, offer);
}

int wf_media_decode_sdp(struct mbuf *sdp, bool offer)
{
    if (sdp_decode(media.sdp, sdp, offer) != 0 || sdp_media_rport(media.audio) == 0 ||
        (media.encrypt && !sdp_media_rattr_apply(media.audio, "crypto", accept_key, NULL)))
        return EPROTO;
    for (struct le *i = list_head(sdp_media_format_lst(media.audio, false)); i; i = i->next) {
        const struct sdp_format *format = i->data;
        if (format->pt == PCMU || format->pt == PCMA) {
            media.codec = format->pt;
            return 0;
        }
    }
    return EPROTO;
}

// Silence is sent too, which keeps the path through a NAT open for key presses.
static void send_frame(void *unused)
{
    enum { CATCH_UP_MS = 60 };
    int16_t samples[WF_SIP_FRAME];
    uint64_t now = tmr_jiffies();
    (void)unused;
    media.next_frame_ms = MAX(media.next_frame_ms, now - CATCH_UP_MS) + WF_SIP_FRAME_MS;
    tmr_start(&media.timer, MAX(media.next_frame_ms, now) - now, send_frame, NULL);
    media.on->next_frame(samples);
    struct mbuf *packet = mbuf_alloc(RTP_HEADER_SIZE + WF_SIP_FRAME);
    if (!packet)
        return;
    packet->pos = RTP_HEADER_SIZE;
    packet->end = RTP_HEADER_SIZE + WF_SIP_FRAME;
    for (size_t i = 0; i < WF_SIP_FRAME; i++)
        mbuf_buf(packet)[i] = (media.codec == PCMA ? g711_pcm2alaw : g711_pcm2ulaw)(samples[i]);
    if (sdp_media_dir(media.audio) & SDP_SENDONLY)
        (void)rtp_send(media.rtp, sdp_media_raddr(media.audio), false, media.samples_sent == 0,
                       (uint8_t)media.codec, media.first_timestamp + media.samples_sent, packet);
    media.samples_sent += WF_SIP_FRAME;
    mem_deref(packet);
}

void wf_media_start(const struct wf_media_handlers *handlers)
{
    media.on = handlers;
    media.first_timestamp = rand_u16();
    media.next_frame_ms = tmr_jiffies();
    tmr_start(&media.timer, 0, send_frame, NULL);
}

bool wf_media_nothing_arrived(void)
{
    return !media.had_packet && media.samples_sent >= WF_SIP_RATE / 1000 * WF_SIP_NO_AUDIO_MS;
}

void wf_media_stop(void)
{
    media.on = NULL;
    tmr_cancel(&media.timer);
}
