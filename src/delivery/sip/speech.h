// SPDX-License-Identifier: Apache-2.0
// Text to telephone audio, with the espeak-ng command.
#ifndef WF_SIP_SPEECH_H
#define WF_SIP_SPEECH_H

#include <glib.h>
#include <stdbool.h>
#include <stdint.h>

enum { WF_SIP_RATE = 8000, WF_SIP_FRAME_MS = 20, WF_SIP_FRAME = 160 };

// Appends the spoken text. Tries the voice, which may be empty, then the language, then English.
// Blocks. Returns false if espeak-ng is missing or fails.
bool wf_speech_append(GByteArray *speech, const char *text, const char *language,
                      const char *voice);
// Writes a frame at WF_SIP_RATE. Frames before the start and after the end are silent.
void wf_speech_frame(const GByteArray *speech, long frame, int16_t out[WF_SIP_FRAME]);
long wf_speech_frames(const GByteArray *speech);

#endif
