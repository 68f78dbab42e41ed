// SPDX-License-Identifier: Apache-2.0
#include "api/http/calendar.h"

#include <openssl/rand.h>
#include <stdio.h>
#include <string.h>

#include "api/core/authorize.h"
#include "api/core/write.h"
#include "api/services/rules.h"
#include "cluster/port/settings.h"
#include "state/paging.h"

// Reading a schedule's shifts counts as so many bytes, also if none of them is the person's.
enum { SECRET_BYTES = 16, SCHEDULE_COST = 32 * 1024 };

// Adds the address as field 2 of the response. The state machine has only its hash.
static void finish(struct wf_api *api, struct wf_call *call, struct wf_bytes response,
                   bool repeated, void *url)
{
    wf_reply_with_secret(api, call, response, url, !repeated,
                         "the calendar was created, but its URL cannot be shown again: revoke it "
                         "(watchfire calendar list) and create another");
}

void wf_create_calendar(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__CreateCalendarRequest *r = (const void *)wf_call_request(call);
    Wf__CreateCalendarCommand c = WF__CREATE_CALENDAR_COMMAND__INIT;
    uint8_t random[SECRET_BYTES], hash[WF_HASH_SIZE];
    char hex[2 * SECRET_BYTES + 1], *url;
    struct wf_err err;
    const char *public_url = wf_settings_now()->public_url;
    if (!public_url) {
        wf_fail(&err, WF_FAILED_PRECONDITION,
                "%s has no address for calendars: set pager.public_url, or run `watchfire settings "
                "set --public-url URL`",
                api->o.node);
    } else if (RAND_bytes(random, sizeof random) != 1 ||
               asprintf(&url, "%s/calendar/%s.ics", public_url,
                        wf_hex(random, sizeof random, hex)) < 0) {
        wf_fail(&err, WF_INTERNAL, "cannot generate a secret");
    } else {
        wf_token_hash(strrchr(url, '/') + 1, hash);
        c.schedule = r->schedule;
        c.secret_hash = (ProtobufCBinaryData){sizeof hash, hash};
        wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                      &(struct wf_write_extra){.body = &c.base, .finish = finish, .extra = url});
        return;
    }
    wf_api_fail(api, call, &err);
}

static int look_up(struct wf_visit *v, const char **owner, struct wf_ical *out, struct wf_err *err)
{
    uint8_t hash[WF_HASH_SIZE];
    wf_token_hash(v->parts[0], hash);
    return wf_state_calendar(v->api->reader, hash, wf_api_time(v->api), owner, out, err);
}

static int begin(struct wf_visit *v, struct wf_err *err)
{
    uint8_t hash[WF_HASH_SIZE];
    const char *owner;
    int rc = look_up(v, &owner, NULL, err);
    if (rc == WF_OK) {
        wf_hash_pair(owner, strlen(owner), "", 0, hash);
        memcpy(&v->sender, hash, sizeof v->sender);
    }
    return rc;
}

// A node that is out of touch answers 503: the feed may be revoked, and a calendar keeps what it has.
static int put_feed(struct wf_visit *v)
{
    struct wf_api *api = v->api;
    struct wf_ical feed;
    struct wf_err err;
    struct wf_ratelimit *own = &api->calendars_of[v->sender % WF_CALENDAR_BUCKETS];
    uint64_t now = wf_clock_mono_ns() / 1000000;
    wf_ratelimit_refill(own, now, WF_CALENDAR_RATE / WF_CALENDAR_PARTS);
    wf_ratelimit_refill(&api->calendars, now, WF_CALENDAR_RATE);
    if (!v->current || wf_ratelimit_left(&api->calendars, WF_CALENDAR_BURST) == 0 ||
        wf_ratelimit_left(own, WF_CALENDAR_BURST / WF_CALENDAR_PARTS) == 0)
        return WF_UNAVAILABLE;
    int rc = look_up(v, NULL, &feed, &err);
    if (rc != WF_OK)
        return rc;
    wf_ical_write(&api->scratch, &feed, wf_api_time(api));
    size_t cost = api->scratch.len + feed.n * SCHEDULE_COST;
    wf_ratelimit_charge(&api->calendars, cost);
    wf_ratelimit_charge(own, cost);
    return WF_OK;
}

static void end(struct wf_visit *v, const struct wf_err *err)
{
    int rc = err ? (int)err->code : put_feed(v);
    if (rc == WF_OK)
        wf_visit_reply(v->api, v->http, 200, "text/calendar; charset=utf-8");
    else if (rc == WF_NOT_FOUND)
        wf_request_reply_text(
            v->http, 403, "this calendar is revoked or unknown: see watchfire calendar create\n");
    else
        wf_request_reply_text(v->http, 503,
                              "this server cannot show the calendar now: try again\n");
}

void wf_on_calendar(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin, end, .shows = true};
    wf_visit_run(api, r, parts, &kind);
}
