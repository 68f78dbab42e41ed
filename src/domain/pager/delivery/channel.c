// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/delivery/channel.h"

#include <string.h>

#include "domain/pager/delivery/channel_table.h"
#include "domain/pager/delivery/throttle.h"

#define DIGITS "0123456789"
#define PLAIN  DIGITS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-"

#define KEY_EXAMPLE    "letters-digits_123"
#define NAME_EXAMPLE   "ada, @ada or #ops"
#define CARRIER_SECRET "Twilio's auth token, or Telnyx's API key and public key"
#define MENTION_HINT                                                                               \
    "Pages mention you in a shared channel. To choose the channel, put its provider's ID and a "   \
    "colon first."

static bool made_of(const char *s, const char *characters)
{
    return s[0] != '\0' && s[0] != '-' && s[strspn(s, characters)] == '\0';
}

// E.164.
static bool is_phone(const char *s)
{
    size_t n = strlen(s);

    return n >= 8 && n <= 16 && s[0] == '+' && s[1] != '0' && made_of(s + 1, DIGITS);
}

static bool is_email(const char *s)
{
    size_t local = strspn(s, PLAIN ".+'=");

    return local > 0 && s[local] == '@' && made_of(s + local + 1, PLAIN ".");
}

static bool is_key(const char *s)
{
    return made_of(s, PLAIN);
}

static bool is_label(const char *s)
{
    return made_of(s, PLAIN " ");
}

static bool is_name(const char *s)
{
    return made_of(s, PLAIN ".@#+:");
}

static bool is_sign_in(const char *s)
{
    return made_of(s, PLAIN ".@#+:'");
}

// Telegram's groups have negative IDs.
static bool is_chat_id(const char *s)
{
    return made_of(s + (*s == '-'), DIGITS);
}

static bool is_room_id(const char *s)
{
    return *s == '!' && s[1] && made_of(s, PLAIN "!.:[]+/=~");
}

// For services that post only to channels, and for Matrix, whose room IDs do not show who has joined.
static bool always(const char *s)
{
    (void)s;
    return true;
}

// Member IDs begin with U or W, and the IDs of direct messages with D.
static bool is_slack_channel(const char *s)
{
    return *s != '@' && !(strchr("UWD", *s) && made_of(s, DIGITS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"));
}

static bool is_slack_member(const char *s)
{
    return *s == 'U' || *s == 'W';
}

static bool is_mattermost_member(const char *s)
{
    return *s == '@';
}

static bool is_mattermost_channel(const char *s)
{
    return !is_mattermost_member(s);
}

static bool is_teams_member(const char *s)
{
    return strncmp(s, "29:", 3) == 0 && s[3] != '\0' && made_of(s, PLAIN ":.+=");
}

static bool is_teams_channel(const char *s)
{
    return !is_teams_member(s);
}

static bool is_telegram_group(const char *s)
{
    return *s == '-';
}

static bool is_channel_name(const char *s)
{
    return *s == '#';
}

#define ROW(value, driver, ...) [WF__CHANNEL__##value] = {__VA_ARGS__},
static const struct wf_channel_info all[] = {WF_CHANNELS(ROW)};
enum { COUNT = sizeof all / sizeof *all };
_Static_assert(COUNT < 64, "sets of channels are bit masks");

const struct wf_channel_info *wf_channel_of(Wf__Channel channel)
{
    static const struct wf_channel_info unknown = {
        .valid = is_name, .address = "", .example = NAME_EXAMPLE};

    return (size_t)channel < COUNT && all[channel].valid ? &all[channel] : &unknown;
}

Wf__Channel wf_chat_after(Wf__Channel channel)
{
    for (int i = (int)channel + 1; i < COUNT; i++)
        if (all[i].chat)
            return (Wf__Channel)i;
    return WF__CHANNEL__UNSPECIFIED;
}

int64_t wf_channels_quiet(void)
{
    int64_t set = 0;

    for (int i = 0; i < COUNT; i++)
        set |= (int64_t)all[i].quiet << i;
    return set;
}

int64_t wf_channels_workplace(void)
{
    int64_t set = 0;

    for (int i = 0; i < COUNT; i++)
        set |= (int64_t)all[i].workplace << i;
    return set;
}

int64_t wf_channels_spoken(void)
{
    int64_t set = 0;

    for (int i = 0; i < COUNT; i++)
        set |= (int64_t)all[i].spoken << i;
    return set;
}

static bool has_word(const char *list, const char *word)
{
    for (size_t n; list && *list; list += n + (list[n] == ' ')) {
        n = strcspn(list, " ");
        if (n == strlen(word) && memcmp(list, word, n) == 0)
            return true;
    }
    return false;
}

bool wf_channel_requires(Wf__Channel channel, const char *field)
{
    return has_word(wf_channel_of(channel)->required, field);
}

bool wf_channel_accepts(Wf__Channel channel, const char *field)
{
    return wf_channel_requires(channel, field) || has_word(wf_channel_of(channel)->optional, field);
}

struct settings {
    const char *required, *optional;
};

static struct settings settings_of(const Wf__Provider *p)
{
#define VENDOR(of, by, driver, required, optional)                                                 \
    if (p->channel == WF__CHANNEL__##of && p->vendor == WF__VENDOR__##by)                          \
        return (struct settings){required, optional};
    WF_VENDORS(VENDOR)
    const struct wf_channel_info *c = wf_channel_of(p->channel);
    return (struct settings){c->required, c->optional};
}

bool wf_provider_requires(const Wf__Provider *p, const char *field)
{
    return has_word(settings_of(p).required, field);
}

bool wf_provider_accepts(const Wf__Provider *p, const char *field)
{
    return wf_provider_requires(p, field) || has_word(settings_of(p).optional, field);
}
