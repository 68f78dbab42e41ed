// SPDX-License-Identifier: Apache-2.0
#include "api/chat/periods.h"

#include <string.h>

#include "api/core/context.h"
#include "api/core/zones.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/time/dates.h"
#include "domain/pager/time/typed_period.h"
#include "state/chat/commands/chat_brief.h"
#include "state/chat/commands/chat_verbs.h"

enum { WORDS_READ = 24 };

// Reads the zone's offsets around a time. Replies show a user without a time zone UTC, so that is the default.
static bool zone_around(const char *name, int64_t time, struct wf_zone *zone)
{
    *zone = (struct wf_zone){.n = 1};
    return !name || wf_zone_read(name, time - 2 * WF_DAY_MS, time + 2 * WF_DAY_MS, zone,
                                 &(struct wf_err){}) == WF_OK;
}

static bool to_utc(const char *name, wf_local_ms local, wf_unix_ms *out)
{
    struct wf_zone zone;

    if (!zone_around(name, local, &zone))
        return false;
    *out = wf_zone_when(&zone, local);
    return true;
}

const char *wf_chat_zone_of(struct wf_visit *v, Wf__Channel chat, const struct wf_chat_input *in)
{
    const char *name = wf_state_chat_zone(v->api->reader, v->arena, chat, in->command.member);
    struct wf_zone zone;

    if (!name && *in->time_zone && zone_around(in->time_zone, wf_api_time(v->api), &zone))
        return in->time_zone;
    return name;
}

int wf_chat_convert_times(const struct wf_chat_input *in, struct wf_arena *a, struct wf_err *err)
{
    for (size_t i = 0; i < in->n_local_times; i++) {
        Wf__ChatValue *time = in->local_times[i];
        wf_local_ms local;
        wf_unix_ms utc;
        if (wf_local_parse(time->value, &local) != WF_OK)
            return wf_fail(err, WF_INVALID_ARGUMENT, "\"%s\" needs a valid date and time",
                           time->name);
        if (!to_utc(strcmp(in->time_zone, "UTC") == 0 ? NULL : in->time_zone, local, &utc))
            return wf_fail(err, WF_INVALID_ARGUMENT,
                           "this server does not know the form's time zone: open the form again");
        time->value = wf_arena_printf(a, "%lld", (long long)(utc / 1000));
    }
    return WF_OK;
}

void wf_chat_add_periods(struct wf_visit *v, Wf__Channel chat, struct wf_chat_input *in)
{
    Wf__ChatCommand *c = &in->command;
    const struct wf_verb *verb = wf_verb_find(c->text, WF_SCHEMA_VERSION);
    wf_unix_ms now = wf_api_time(v->api);
    struct wf_zone zone;

    if (!verb || !verb->takes_periods || c->from_form)
        return;
    const char *name = wf_chat_zone_of(v, chat, in), *p = c->text;
    if (!zone_around(name, now, &zone))
        return;
    for (int i = 0; i < WORDS_READ && *p; i++) {
        struct wf_local_period local;
        p += strcspn(p, WF_BLANKS);
        p += strspn(p, WF_BLANKS);
        size_t length = wf_period_read(p, wf_zone_shows(&zone, now), &local);
        struct wf_chat_period period = {.from = now, .has_end = local.has_end};
        if (length > 0 && (local.starts_now || to_utc(name, local.from, &period.from)) &&
            to_utc(name, local.until, &period.until))
            wf_chat_period_add(v->arena, &c->values, &c->n_values, p, length, period);
    }
}
