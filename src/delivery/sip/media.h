// SPDX-License-Identifier: Apache-2.0
// The audio of the process's one call: SDP, G.711 over RTP or SRTP, key tones and voicemail's beep.
// Functions that return int return 0 or an errno value.
#ifndef WF_SIP_MEDIA_H
#define WF_SIP_MEDIA_H

#include "delivery/sip/libre.h"
#include "delivery/sip/speech.h"

struct wf_media_handlers {
    void (*next_frame)(int16_t out[WF_SIP_FRAME]);
    void (*key)(char key);
    void (*beep)(void); // at its end
};

// Packets are accepted only from the server's address, and from the address in its SDP.
int wf_media_open(const struct sa *local, const struct sa *server, bool srtp);
// Puts that IP address into the following SDPs. The port stays, as it does in most NATs.
void wf_media_announce(const struct sa *address);
int wf_media_encode_sdp(struct mbuf **out, bool offer);
// Fails if there is no common codec, or no key for SRTP.
int wf_media_decode_sdp(struct mbuf *sdp, bool offer);
// Requires that an SDP was decoded. The handlers must stay valid until wf_media_stop().
void wf_media_start(const struct wf_media_handlers *handlers);
void wf_media_stop(void);
// True if the call has been connected for a while, and no packet has arrived.
bool wf_media_nothing_arrived(void);
// The socket's handler for a decrypted packet.
rtp_recv_h wf_media_receive;

#endif
