// SPDX-License-Identifier: Apache-2.0
#include "delivery/sip/speech.h"

#include <math.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

// espeak-ng writes a plain WAV header, then 16-bit mono samples in little-endian order.
enum { ESPEAK_RATE = 22050, HEADER_SIZE = 44, RATE_OFFSET = 24 };

static bool append_wav(GByteArray *speech, int fd)
{
    uint32_t rate;
    g_autoptr(GMappedFile) file = g_mapped_file_new_from_fd(fd, false, NULL);
    if (!file || g_mapped_file_get_length(file) <= HEADER_SIZE)
        return false;
    const uint8_t *wav = (const uint8_t *)g_mapped_file_get_contents(file);
    memcpy(&rate, wav + RATE_OFFSET, sizeof rate);
    if (GUINT32_FROM_LE(rate) != ESPEAK_RATE)
        return false;
    g_byte_array_append(speech, wav + HEADER_SIZE,
                        (guint)(g_mapped_file_get_length(file) - HEADER_SIZE) & ~1U);
    return true;
}

// The text goes through standard input, because every user can see a process's arguments.
static bool run_espeak(GByteArray *speech, const char *text, const char *voice)
{
    const char *argv[] = {"espeak-ng", "--stdin", "--stdout", "-b1", "-s155", "-v", voice, NULL};
    int in = memfd_create("text", MFD_CLOEXEC), out = memfd_create("speech", MFD_CLOEXEC), status;
    GPid pid;
    bool done = in >= 0 && out >= 0 && pwrite(in, text, strlen(text), 0) == (ssize_t)strlen(text) &&
                g_spawn_async_with_fds(NULL, (char **)argv, NULL,
                                       G_SPAWN_SEARCH_PATH | G_SPAWN_DO_NOT_REAP_CHILD, NULL, NULL,
                                       &pid, in, out, -1, NULL) &&
                waitpid(pid, &status, 0) == pid && status == 0 && append_wav(speech, out);
    close(in);
    close(out);
    return done;
}

bool wf_speech_append(GByteArray *speech, const char *text, const char *language, const char *voice)
{
    // espeak-ng would read [[...]] as phonemes, and the byte 1 as the start of a command.
    g_autofree char *plain = g_strdelimit(g_strconcat(text, "\n", NULL), "[]\001", ' ');
    g_autofree char *primary = g_strndup(language, strcspn(language, "-"));
    const char *voices[] = {voice, language, primary, "en"};
    for (size_t i = 0; i < G_N_ELEMENTS(voices); i++)
        if (*voices[i] && run_espeak(speech, plain, voices[i]))
            return true;
    return false;
}

// Interpolates with a windowed sinc, which also removes what lies above the telephone band.
// librem's resampler handles only whole ratios.
static int16_t sample_at(const GByteArray *speech, double position)
{
    enum { HALF_WIDTH = 16, CUTOFF_HZ = 3400 };
    const double band = 2.0 * CUTOFF_HZ / ESPEAK_RATE;
    long last = MIN((long)position + HALF_WIDTH, (long)speech->len / 2 - 1);
    double sum = 0;
    for (long i = MAX((long)position - HALF_WIDTH + 1, 0); i <= last; i++) {
        double x = G_PI * ((double)i - position);
        int16_t sample = (int16_t)(speech->data[2 * i] | speech->data[2 * i + 1] << 8);
        sum += sample * (x == 0 ? band : sin(band * x) / x) * (1 + cos(x / HALF_WIDTH)) / 2;
    }
    return (int16_t)CLAMP(sum, -INT16_MAX, INT16_MAX);
}

void wf_speech_frame(const GByteArray *speech, long frame, int16_t out[WF_SIP_FRAME])
{
    for (long i = 0; i < WF_SIP_FRAME; i++)
        out[i] = sample_at(speech, (double)(frame * WF_SIP_FRAME + i) * ESPEAK_RATE / WF_SIP_RATE);
}

long wf_speech_frames(const GByteArray *speech)
{
    return (long)speech->len / 2 / (ESPEAK_RATE * WF_SIP_FRAME_MS / 1000);
}
