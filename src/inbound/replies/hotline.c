// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/hotline.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/limits/delivery.h"
#include "base/text/markup.h"
#include "base/text/words.h"
#include "net/http/url.h"
#include "domain/pager/delivery/contact.h"
#include "domain/pager/match/signal.h"

// Allowances for the time until the provider's next request.
enum { SLACK_S = 15, SCREEN_S = 45, SPOKEN_BYTES_PER_S = 10 };

static const char *const steps[WF_HOTLINE_STEPS] = {"",     "status",   "screen",  "key",
                                                    "next", "recorded", "message", "transcript"};

// --- requests ---

static const char *field(const struct wf_hotline_request *r, const char *name)
{
    return wf_callback_field(r->form, name, WF_HOTLINE_TRANSCRIPT_MAX);
}

static const char *parameter(struct wf_arena *a, const char *query, const char *name)
{
    char *value = NULL;
    size_t len;
    return wf_url_param(query, name, a, &value, &len, NULL) == WF_OK && value ? value : "";
}

// Twilio may spell ANONYMOUS, RESTRICTED, BLOCKED, UNKNOWN and UNAVAILABLE on the keypad.
static const char *caller_of(const char *number)
{
    bool withheld = wf_word_among(number, "+266696687 +7378742833 +2562533 +8656696 +86282452253");
    return withheld || wf_contact_fault(WF__CHANNEL__SMS, number) ? "" : number;
}

static bool read_first(struct wf_hotline_request *r)
{
    const char *sid = field(r, "CallSid"), *name = r->report.hotline;
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(name, strlen(name) + 1, sid, strlen(sid), hash);
    r->report.call = wf_hex(hash, WF_HOTLINE_CALL_ID_LEN / 2,
                            wf_arena_alloc(r->form->arena, WF_HOTLINE_CALL_ID_LEN + 1));
    r->report.caller = caller_of(field(r, "From"));
    return *sid != '\0';
}

static bool read_query(struct wf_hotline_request *r, const char *query)
{
    struct wf_arena *a = r->form->arena;
    const char *rung = parameter(a, query, "rung");
    uint8_t id[WF_HOTLINE_CALL_ID_LEN / 2];

    r->token = parameter(a, query, "token");
    r->report.call = parameter(a, query, "call");
    r->report.caller = caller_of(wf_arena_printf(a, "+%s", parameter(a, query, "from")));
    while (*rung) {
        char *end;
        int64_t contact = strtoll(rung, &end, 10);
        if (contact <= 0 || r->report.n_contacts == WF_HOTLINE_RINGS_MAX)
            return false;
        r->contacts[r->report.n_contacts++] = contact;
        rung = end + (*end == '-');
    }
    return strlen(r->report.call) == WF_HOTLINE_CALL_ID_LEN &&
           wf_unhex(r->report.call, id, sizeof id) == WF_OK &&
           (r->report.n_contacts > 0 || r->step >= WF_HOTLINE_RECORDED);
}

int wf_hotline_read(struct wf_hotline_request *r, const struct wf_callback *form,
                    const char *hotline, const char *step, const char *query, struct wf_err *err)
{
    *r = (struct wf_hotline_request){.form = form, .token = "", .report = WF__HOTLINE_REPORT__INIT};
    r->report.hotline = hotline;
    r->report.contacts = r->contacts;
    while (r->step < WF_HOTLINE_STEPS && strcmp(steps[r->step], step) != 0)
        r->step++;
    if (r->step == WF_HOTLINE_STEPS ||
        !(r->step < WF_HOTLINE_SCREEN ? read_first(r) : read_query(r, query)))
        return wf_fail(
            err, WF_INVALID_ARGUMENT,
            "the request names no call: use the hotline's URL as a number's voice webhook");
    return WF_OK;
}

// --- documents ---

struct script {
    struct wf_hotline_request *request;
    Wf__HotlineReport *report;
    const struct wf_hotline_context *context;
    struct wf_arena *arena;
    struct wf_buf *out;
    bool telnyx;
};

// Has no characters that need escaping, which a provider might encode differently when it signs.
static const char *url_of(const struct script *s, enum wf_hotline_step step)
{
    const Wf__HotlineReport *r = s->report;
    const char *url = wf_arena_printf(s->arena, "%s/%s?call=%s&token=%s", s->context->url,
                                      steps[step], r->call, s->request->token);

    if (*r->caller)
        url = wf_arena_printf(s->arena, "%s&from=%s", url, r->caller + 1);
    for (size_t i = 0; i < r->n_contacts; i++)
        url = wf_arena_printf(s->arena, "%s%s%lld", url,
                              i ? "-" : "&rung=", (long long)r->contacts[i]);
    return url;
}

static void attribute(const struct script *s, const char *name, const char *value)
{
    if (!*value)
        return;
    wf_buf_printf(s->out, " %s=\"", name);
    wf_markup_text(s->out, value, SIZE_MAX);
    wf_buf_puts(s->out, "\"");
}

// Ends a start tag, and adds the text and the end tag.
static void content(const struct script *s, const char *element, const char *text)
{
    wf_buf_puts(s->out, ">");
    wf_markup_text(s->out, text, SIZE_MAX);
    wf_buf_printf(s->out, "</%s>", element);
}

// Says the custom text in the provider's language, or else the English text.
static void say(const struct script *s, const char *custom, const char *english)
{
    const Wf__Provider *p = s->context->provider;
    const char *text = wf_text_or(custom, english);
    bool own_voice = *custom || !*p->language || strncmp(p->language, "en", 2) == 0;

    wf_buf_puts(s->out, "<Say");
    attribute(s, "language", wf_text_or(own_voice ? p->language : "", "en-US"));
    // Telnyx's default voice ignores the language.
    attribute(s, "voice", wf_text_or(own_voice ? p->voice : "", s->telnyx ? "alice" : ""));
    content(s, "Say", text);
    s->report->wait_seconds += (uint32_t)(strlen(text) / SPOKEN_BYTES_PER_S);
}

static void dial(const struct script *s, int64_t contact, const char *phone)
{
    const Google__Protobuf__Duration *ring = s->context->hotline->ring_time;
    uint32_t seconds = ring ? (uint32_t)ring->seconds : WF_HOTLINE_RING_S;

    s->report->contacts[s->report->n_contacts++] = contact;
    s->report->wait_seconds += seconds;
    wf_buf_printf(s->out, "<Dial method=\"POST\" timeout=\"%u\"", seconds);
    attribute(s, "callerId", s->context->provider->sender);
    attribute(s, "action", url_of(s, WF_HOTLINE_NEXT));
    wf_buf_puts(s->out, "><Number method=\"POST\"");
    attribute(s, "url", url_of(s, WF_HOTLINE_SCREEN));
    content(s, "Number", phone);
    wf_buf_puts(s->out, "</Dial>");
}

static void record(const struct script *s)
{
    say(s, s->context->hotline->voicemail_greeting,
        "Nobody could take your call. Please leave a message after the tone, then hang up.");
    s->report->wait_seconds += WF_HOTLINE_MESSAGE_S;
    wf_buf_printf(s->out, "<Record method=\"POST\" maxLength=\"%d\"", WF_HOTLINE_MESSAGE_S);
    attribute(s, "action", url_of(s, WF_HOTLINE_RECORDED));
    attribute(s, "recordingStatusCallback", url_of(s, WF_HOTLINE_MESSAGE));
    attribute(s, s->telnyx ? "channels" : "timeout", s->telnyx ? "single" : "10");
    if (s->context->hotline->transcribe) {
        attribute(s, s->telnyx ? "transcription" : "transcribe", "true");
        attribute(s, s->telnyx ? "transcriptionCallback" : "transcribeCallback",
                  url_of(s, WF_HOTLINE_TRANSCRIPT));
        attribute(s, "transcriptionLanguage", s->telnyx ? s->context->provider->language : "");
    }
    // After an empty recording, Twilio skips the action and continues here.
    wf_buf_puts(s->out, "/><Redirect method=\"POST\"");
    content(s, "Redirect", url_of(s, WF_HOTLINE_RECORDED));
}

static bool was_rung(const Wf__HotlineReport *r, int64_t contact)
{
    for (size_t i = 0; i < r->n_contacts; i++)
        if (r->contacts[i] == contact)
            return true;
    return false;
}

static void ring_next(const struct script *s)
{
    const struct wf_hotline_context *c = s->context;

    s->report->state = WF__HOTLINE_CALL_STATE__WAITING;
    s->report->wait_seconds += SLACK_S;
    for (size_t i = 0; i < c->n && s->report->n_contacts < WF_HOTLINE_RINGS_MAX; i++) {
        if (was_rung(s->report, c->contacts[i]) || strcmp(c->phones[i], s->report->caller) == 0)
            continue;
        if (s->report->n_contacts > 0 && !*c->hotline->greeting)
            say(s, "", "Trying the next person.");
        dial(s, c->contacts[i], c->phones[i]);
        return;
    }
    record(s);
}

static void screen(const struct script *s)
{
    const Wf__Hotline *h = s->context->hotline;
    const char *digits = "";

    for (const char *p = s->report->caller; *p; p++)
        if (*p != '+')
            digits = wf_arena_printf(s->arena, "%s %c", digits, *p);
    wf_buf_puts(s->out, "<Gather numDigits=\"1\" timeout=\"5\"");
    attribute(s, "action", url_of(s, WF_HOTLINE_KEY));
    wf_buf_puts(s->out, ">");
    say(s, "",
        wf_arena_printf(s->arena,
                        "Watchfire has a caller for %s. Press 1 to take the call. It is from%s. "
                        "Press 1 to take it, or 2 to pass.",
                        wf_text_or(h->display_name, h->name),
                        wf_text_or(digits, " a withheld number")));
    wf_buf_puts(s->out, "</Gather><Hangup/>");
    s->report->state = WF__HOTLINE_CALL_STATE__WAITING;
    s->report->wait_seconds = SCREEN_S;
}

// The provider connects the two when this document ends without a hangup.
static void take_key(const struct script *s)
{
    if (strcmp(field(s->request, "Digits"), "1") == 0) {
        s->report->state = WF__HOTLINE_CALL_STATE__ANSWERED;
        say(s, "", "Connecting.");
    } else {
        wf_buf_puts(s->out, "<Hangup/>");
    }
}

static bool has_ended(const struct script *s)
{
    return wf_word_among(field(s->request, "CallStatus"),
                         "completed canceled failed busy no-answer");
}

// A phone's voicemail also counts as "completed". Only Twilio says whether it connected the two.
static void after_dial(const struct script *s)
{
    const char *bridged = field(s->request, "DialBridged");
    bool failed =
        strcmp(bridged, "false") == 0 ||
        wf_word_among(field(s->request, "DialCallStatus"), "busy no-answer failed canceled");

    // Twilio may connect a phone whose screening failed, so only the key press proves an answer.
    if (!failed && s->context->answered) {
        wf_buf_puts(s->out, "<Hangup/>");
        return;
    }
    if (failed)
        s->report->unconnected = (uint32_t)s->report->n_contacts;
    // Telnyx's CallStatus may be that of the responder's call, which must not end the caller's.
    if (!s->telnyx && has_ended(s))
        s->report->state = WF__HOTLINE_CALL_STATE__MISSED;
    else
        ring_next(s);
}

static void take_message(const struct script *s)
{
    const char *id = wf_signal_line(s->arena, field(s->request, "RecordingSid"), WF_ACCOUNT_MAX);
    bool exists = (*id || *field(s->request, "RecordingUrl")) &&
                  !wf_word_among(field(s->request, "RecordingStatus"), "absent failed");

    s->report->state = exists ? WF__HOTLINE_CALL_STATE__VOICEMAIL : WF__HOTLINE_CALL_STATE__MISSED;
    s->report->recording_id = exists ? id : "";
    s->report->recording_url = exists ? s->context->recording_url : "";
    if (s->request->step == WF_HOTLINE_RECORDED) {
        say(s, "", "Your call has been reported. Goodbye.");
        wf_buf_puts(s->out, "<Hangup/>");
    }
}

static void take_transcript(const struct script *s)
{
    s->report->transcript =
        wf_text_or(field(s->request, "TranscriptionText"), field(s->request, "Transcript"));
    if (*s->report->transcript && strcmp(field(s->request, "IsFinal"), "false") != 0 &&
        strcmp(field(s->request, "TranscriptionStatus"), "failed") != 0)
        s->report->state = WF__HOTLINE_CALL_STATE__VOICEMAIL;
}

static void start(const struct script *s)
{
    // A responder's phone that forwards to the hotline would otherwise start an endless chain of calls.
    if (strcmp(s->report->caller, s->context->provider->sender) == 0 && *s->report->caller) {
        wf_buf_puts(s->out, "<Reject reason=\"busy\"/>");
    } else if (has_ended(s)) {
        s->report->state = WF__HOTLINE_CALL_STATE__MISSED;
    } else {
        say(s, s->context->hotline->greeting, "Please hold while we call the person on call.");
        ring_next(s);
    }
}

static void take_status(const struct script *s)
{
    s->report->only_if_known = true;
    if (has_ended(s))
        s->report->state = WF__HOTLINE_CALL_STATE__MISSED;
}

void wf_hotline_respond(struct wf_hotline_request *r, const struct wf_hotline_context *c,
                        struct wf_buf *out)
{
    static void (*const handlers[WF_HOTLINE_STEPS])(const struct script *) = {
        [WF_HOTLINE_START] = start,          [WF_HOTLINE_STATUS] = take_status,
        [WF_HOTLINE_SCREEN] = screen,        [WF_HOTLINE_KEY] = take_key,
        [WF_HOTLINE_NEXT] = after_dial,      [WF_HOTLINE_RECORDED] = take_message,
        [WF_HOTLINE_MESSAGE] = take_message, [WF_HOTLINE_TRANSCRIPT] = take_transcript};
    const struct script s = {
        r, &r->report, c, r->form->arena, out, c->provider->vendor == WF__VENDOR__TELNYX};

    wf_buf_puts(out, "<?xml version=\"1.0\" encoding=\"UTF-8\"?><Response>");
    handlers[r->step](&s);
    wf_buf_puts(out, "</Response>\n");
}
