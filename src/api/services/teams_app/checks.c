// SPDX-License-Identifier: Apache-2.0
#include "api/services/teams_app/checks.h"

#include <glib.h>
#include <stddef.h>

#include "base/arena.h"
#include "delivery/notify/callback_url.h"
#include "proto/arena.h"
#include "watchfire/v1/provider.pb-c.h"

enum { NAMES_SHOWN = 5 };

static Wf__SetupCheck *result(struct wf_arena *a, bool passed, const char *summary,
                              const char *detail)
{
    Wf__SetupCheck *c = wf_arena_message(a, &wf__setup_check__descriptor);
    c->passed = passed;
    c->summary = summary;
    c->detail = detail;
    return c;
}

// "Operations, Web and 3 more". Requires n > 0.
static const char *some_of(struct wf_arena *a, const char *const *names, size_t n)
{
    const char *text = names[0];
    for (size_t i = 1; i < n && i < NAMES_SHOWN; i++)
        text = wf_arena_printf(a, "%s, %s", text, names[i]);
    return n > NAMES_SHOWN ? wf_arena_printf(a, "%s and %zu more", text, n - NAMES_SHOWN) : text;
}

static bool is_plain_http(const char *url)
{
    return g_ascii_strncasecmp(url, "http:", sizeof "http:" - 1) == 0;
}

static Wf__SetupCheck *check_hostname(struct wf_arena *a, const Wf__Provider *p,
                                      const char *public_url)
{
    static const char fix[] = "Buttons and commands need a hostname that Microsoft can reach over "
                              "HTTPS. Set one in the cluster's settings.";
    if (!public_url)
        return result(a, false, "There is no public hostname", fix);
    if (!wf_callback_url_is_reachable(public_url, p->url) ||
        (is_plain_http(public_url) && !*p->url))
        return result(a, false, wf_arena_printf(a, "Microsoft cannot call %s", public_url), fix);
    return result(a, true, "There is a public hostname", "");
}

static Wf__SetupCheck *check_credentials(struct wf_arena *a, const Wf__GetProviderResponse *bot)
{
    const Wf__Sounding *failed = NULL;
    bool accepted = false;
    for (size_t i = 0; i < bot->n_soundings; i++) {
        const Wf__Sounding *s = bot->soundings[i];
        accepted |= s->state == WF__SOUNDING_STATE__GOOD;
        if (s->state == WF__SOUNDING_STATE__REFUSED || s->state == WF__SOUNDING_STATE__FAILING)
            failed = s;
    }
    if (bot->no_secret)
        return result(a, false, "No client secret is stored", "Enter the bot's client secret.");
    if (bot->provider->disabled)
        return result(a, false, "The provider is disabled", "Enable it to check the credentials.");
    // A first refusal is recorded as FAILING, so only the text tells a wrong secret from a firewall.
    if (failed)
        return result(a, false,
                      accepted
                          ? wf_arena_printf(a, "Server %s cannot log in at Microsoft", failed->node)
                          : "Microsoft has not accepted the credentials",
                      wf_arena_printf(a, "The health check says: %s", failed->failure));
    if (bot->provider->unprobed && bot->condition->succeeded_at && !bot->condition->failing)
        accepted = true;
    const char *expiry = bot->provider->secret_expires_on;
    if (accepted)
        return result(a, true, "Microsoft accepts the credentials",
                      *expiry ? wf_arena_printf(a, "The secret expires on %s.", expiry)
                              : "Enter the secret's expiry date to be warned in time.");
    return result(a, false, "The credentials are not checked yet",
                  bot->provider->unprobed ? "Health checks are off, so send a test."
                                          : "The servers check them within a minute.");
}

static Wf__SetupCheck *check_reached(struct wf_arena *a, const Wf__Provider *p,
                                     const Wf__ProviderCondition *c)
{
    if (c->reached_at)
        return result(a, true, "Microsoft has reached Watchfire",
                      p->one_way ? "The provider is one-way, so buttons and commands are off."
                                 : "");
    return result(a, false, "Microsoft has not reached Watchfire yet",
                  "Enter the messaging endpoint in the bot's registration. Then add the app to a "
                  "team, or send the bot a message.");
}

static Wf__SetupCheck *check_installed(struct wf_arena *a, const Wf__ProviderCondition *c)
{
    if (c->n_installed_teams == 0)
        return result(a, false, "The app is in no team",
                      "Upload the app package, and add the app to a team. If it is there already, "
                      "mention @Watchfire in one of the team's channels.");
    return result(a, true,
                  wf_arena_printf(a, "The app is in %zu team%s", c->n_installed_teams,
                                  c->n_installed_teams == 1 ? "" : "s"),
                  some_of(a, c->installed_teams, c->n_installed_teams));
}

static Wf__SetupCheck *check_people(struct wf_arena *a, const Wf__ProviderCondition *c)
{
    if (c->matched_users == 0)
        return result(a, false, "Nobody is matched",
                      "A member of a team with the app is matched to the user who logs in with "
                      "the same email address, or has verified it. Guests are not matched.");
    return result(a, true,
                  wf_arena_printf(a, "%u %s matched", c->matched_users,
                                  c->matched_users == 1 ? "person is" : "people are"),
                  "To be paged in Teams, each turns that on in their profile.");
}

static Wf__SetupCheck *check_channels(struct wf_arena *a, const Wf__Provider *p,
                                      const Wf__ProviderCondition *c)
{
    const char *fix = c->n_channels > 0
                          ? wf_arena_printf(a, "Enter a channel as Team/Channel. The bot knows %s.",
                                            some_of(a, c->channels, c->n_channels))
                          : "Add the app to a team, and enter a channel as Team/Channel.";
    if (c->n_unknown_channels > 0)
        return result(a, false,
                      wf_arena_printf(a, "The bot knows no channel %s", c->unknown_channels[0]),
                      fix);
    if (!*p->chat_channel && p->n_incident_channels == 0)
        return result(a, false, "No channel is chosen for alerts and incidents", fix);
    return result(
        a, true,
        wf_arena_printf(a, "Incidents get a thread in %s",
                        p->n_incident_channels > 0 ? p->incident_channels[0] : p->chat_channel),
        "");
}

void wf_teams_check_setup(struct wf_arena *a, const Wf__GetProviderResponse *bot,
                          const char *public_url, Wf__GetProviderSetupResponse *out)
{
    const Wf__Provider *p = bot->provider;
    const struct {
        const char *id;
        Wf__SetupCheck *check;
    } steps[] = {
        {"public_hostname", check_hostname(a, p, public_url)},
        {"credentials", check_credentials(a, bot)},
        {"reached", check_reached(a, p, bot->condition)},
        {"installed", check_installed(a, bot->condition)},
        {"people", check_people(a, bot->condition)},
        {"channels", check_channels(a, p, bot->condition)},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(steps); i++) {
        steps[i].check->id = steps[i].id;
        out->checks = wf_arena_grow(a, out->checks, out->n_checks++, steps[i].check);
    }
    if (public_url)
        out->messaging_endpoint = wf_arena_printf(a, "%s/chat/teams/%s", public_url, p->name);
}

const Wf__SetupCheck *wf_teams_missing_step(struct wf_arena *a, const Wf__Provider *p,
                                            const Wf__ProviderCondition *condition,
                                            const char *public_url)
{
    const Wf__SetupCheck *steps[] = {
        check_hostname(a, p, public_url),
        check_reached(a, p, condition),
        check_installed(a, condition),
        condition->n_unknown_channels > 0 ? check_channels(a, p, condition) : NULL,
    };
    for (size_t i = 0; i < G_N_ELEMENTS(steps); i++)
        if (steps[i] && !steps[i]->passed)
            return steps[i];
    return NULL;
}
