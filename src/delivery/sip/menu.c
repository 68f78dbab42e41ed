// SPDX-License-Identifier: Apache-2.0
#include "delivery/sip/menu.h"

#include "base/limits/sip.h"

enum { READINGS = 3, LEAD_IN_MS = 500, PAUSE_MS = 3000, QUESTION_MS = 10000, SAME_PRESS_MS = 250 };
enum { TEST_READINGS = 2 }; // somebody waits for the result
enum step { MAIN, OPT_OUT, STORING, GOODBYE };

static struct {
    const struct wf_sip_request *request;
    void (*hang_up)(void);
    GByteArray *message, *prompt;
    const GByteArray *playing;
    long frame, last_frame;
    int readings; // of the message, which are still to come
    enum step step, before_storing;
    char last_key;
    uint64_t last_key_ms;
    bool voicemail;
} menu;

static void play(const GByteArray *speech, enum step step, int pause_ms)
{
    menu.playing = speech;
    menu.step = step;
    menu.frame = -LEAD_IN_MS / WF_SIP_FRAME_MS;
    menu.last_frame = wf_speech_frames(speech) + pause_ms / WF_SIP_FRAME_MS;
}

static void read_message(int times)
{
    menu.readings = times - 1;
    play(menu.message, MAIN, PAUSE_MS);
}

// The keys also work if the prompt cannot be spoken.
static void say(const char *text, enum step step, int pause_ms)
{
    g_byte_array_set_size(menu.prompt, 0);
    if (*text)
        wf_speech_append(menu.prompt, text, "en-US", "");
    menu.readings = 0;
    play(menu.prompt, step, pause_ms);
}

static void next_frame(int16_t out[WF_SIP_FRAME])
{
    wf_speech_frame(menu.playing, menu.frame, out);
    if (++menu.frame < menu.last_frame)
        return;
    if (menu.step == STORING)
        wf_menu_confirm(NULL);
    else if (menu.readings > 0)
        read_message(menu.readings);
    else
        menu.hang_up();
}

static void store(const char *action)
{
    wf_sip_report_key(action);
    menu.before_storing = menu.step;
    say("", STORING, WF_SIP_CONFIRM_MS);
}

static void on_key(char key)
{
    static const char *const actions[] = {"acknowledge", "escalate", "resolve"};
    // Some gateways send a press both in RTP and as SIP INFO.
    bool duplicate = key == menu.last_key && tmr_jiffies() - menu.last_key_ms < SAME_PRESS_MS;
    bool takes_keys = menu.request->keys || menu.request->tests_keys;
    if (!takes_keys || duplicate || menu.step == STORING || menu.step == GOODBYE)
        return;
    if (menu.request->tests_keys)
        wf_menu_confirm("The key has arrived");
    else if (menu.step == OPT_OUT && key == '3')
        store("stop");
    else if (menu.step == MAIN && key >= '4' && key <= '6')
        store(actions[key - '4']);
    else if (menu.step == MAIN && key == '1')
        say("To get no more calls at this number, press 3. To go back, press any other key.",
            OPT_OUT, QUESTION_MS);
    else
        read_message(READINGS);
    menu.last_key = key;
    menu.last_key_ms = tmr_jiffies();
}

// The next attempt starts now. The call goes on to leave the whole message, and because the beep
// may have been something else, the keys still work.
static void on_beep(void)
{
    if (menu.last_key || menu.voicemail)
        return;
    menu.voicemail = true;
    wf_sip_report_status("voicemail", 0);
    read_message(1);
}

const struct wf_media_handlers wf_menu_handlers = {next_frame, on_key, on_beep};

void wf_menu_confirm(const char *text)
{
    if (text) {
        g_autofree char *farewell = g_strconcat(text, ". Goodbye.", NULL);
        say(farewell, GOODBYE, LEAD_IN_MS);
    } else if (menu.step == STORING) {
        say("Your answer is not confirmed. Press the key again.", menu.before_storing, QUESTION_MS);
    }
}

const char *wf_menu_result(void)
{
    if (menu.last_key)
        return "key-pressed";
    if (!menu.request->needs_key && !menu.request->tests_keys)
        return "picked-up";
    return wf_media_nothing_arrived() ? "no-audio-arrived" : "no-key";
}

bool wf_menu_open(const struct wf_sip_request *request, void (*hang_up)(void))
{
    bool english = request->check || g_str_has_prefix(request->language, "en");
    g_autofree char *text =
        english ? g_strdup_printf("This is Watchfire. %s.%s", request->title, request->help)
                : g_strdup_printf("Watchfire. %s.", request->title);
    menu.request = request;
    menu.hang_up = hang_up;
    menu.message = g_byte_array_new();
    menu.prompt = g_byte_array_new();
    bool spoken =
        wf_speech_append(menu.message, text, request->language, request->voice) &&
        (english || !*request->help || wf_speech_append(menu.message, request->help, "en-US", ""));
    read_message(request->tests_keys ? TEST_READINGS : READINGS);
    return spoken;
}
