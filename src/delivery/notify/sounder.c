// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/sounder.h"

#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits/probes.h"
#include "base/telemetry/log.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/page_work.h"
#include "delivery/notify/provider.h"
#include "proto/time.h"
#include "state/paging.h"
#include "state/providers/crashing_providers.h"
#include "query/notifications/provider_reads.h"
#include "state/providers/soundings.h"

enum { TRIES = 2, REFUSED_ROUNDS = 10 };

struct trial {
    struct wf_sounder *sounder;
    char provider[WF_NAME_MAX + 1];
    Wf__SoundingState known; // in the table
    bool old;                // that has to be repeated
    const struct wf_carrier *carrier;
    bool knock;
    bool reached; // the first check has passed, and the credential is next
    bool asked_compliance, lacks_compliance;
    uint32_t milliseconds; // of the first check
    unsigned tries;
    uint64_t began;
    LIST_ENTRY(trial) others;
};

struct wf_sounder {
    struct wf_sender_options o;
    struct wf_courier *courier;
    struct wf_arena arena;
    int64_t every_ms;
    unsigned rounds;
    uint64_t next_round;         // the loop's time
    char after[WF_NAME_MAX + 1]; // the provider that had its turn last; "": between rounds
    LIST_HEAD(, trial) trials;
    struct wf_sounder_metrics metric;
};

static void free_trial(struct trial *t)
{
    LIST_REMOVE(t, others);
    free(t);
}

// A report that is lost leaves the table different, so the next round makes another.
static void conclude(struct trial *t, const struct wf_fate *f)
{
    struct wf_sounder *s = t->sounder;
    Wf__SoundingCommand found = WF__SOUNDING_COMMAND__INIT;
    bool good = f->outcome == WF__OUTCOME__SENT;
    // A first refusal may be of a secret that was changed meanwhile, so it begins no rest.
    bool refused = f->outcome == WF__OUTCOME__REFUSED && t->known != WF__SOUNDING_STATE__GOOD &&
                   t->known != WF__SOUNDING_STATE__UNKNOWN;
    struct wf_command c;

    found.provider = t->provider;
    found.state = good      ? WF__SOUNDING_STATE__GOOD
                  : refused ? WF__SOUNDING_STATE__REFUSED
                            : WF__SOUNDING_STATE__FAILING;
    found.failure = good ? "" : f->detail;
    found.milliseconds = good ? t->milliseconds : 0;
    found.no_compliance_profile = t->lacks_compliance;
    wf_metric_add(s->metric.probes, 1);
    wf_metric_add(s->metric.failures, !good);
    if (!good && found.state != t->known)
        wf_log(WF_LOG_WARN, "a provider fails its health check", "provider", t->provider, "why",
               f->detail, NULL);
    // An early second check keeps a short failure from being reported for a whole interval.
    if (!good && t->known == WF__SOUNDING_STATE__GOOD)
        s->next_round = MIN(s->next_round, uv_now(s->o.loop) + (uint64_t)s->every_ms / 2);
    if (found.state != t->known || t->old || refused) {
        wf_command_by_node(&c, s->o.node, "", WF__COMMAND__REQUEST_SOUNDING, &found);
        wf_port_ask(s->o.port, wf_ask_command(&c, wf_ask_free, NULL));
    }
    free_trial(t);
}

static void attempt(struct trial *t);

static void on_back(void *trial, const struct wf_dispatch_end *end)
{
    struct trial *t = trial;
    struct wf_fate f = {0};
    t->lacks_compliance = t->asked_compliance && t->carrier->lacks_compliance(end);
    // An older server may lack the path that tests a credential, so only a 401 counts there.
    if (t->asked_compliance || (t->reached && !t->knock && end->status != 401))
        f.outcome = WF__OUTCOME__SENT;
    else
        wf_provider_sounded(t->carrier, t->knock, end, &f);
    if (f.inferred && wf_state_provider_delivers(t->sounder->o.reader, t->provider))
        f = (struct wf_fate){.outcome = WF__OUTCOME__SENT};
    if (f.outcome == WF__OUTCOME__SENT && !t->reached) {
        t->reached = true;
        t->milliseconds = (uint32_t)(uv_now(t->sounder->o.loop) - t->began) + 1;
    } else if (f.outcome == WF__OUTCOME__SENT || f.outcome == WF__OUTCOME__REFUSED ||
               ++t->tries >= TRIES) {
        conclude(t, &f);
        return;
    }
    attempt(t);
}

static bool is_login_due(const struct trial *t)
{
    bool healthy = t->known == WF__SOUNDING_STATE__GOOD && !t->old && t->tries == 0;
    return t->carrier->check_login &&
           (!healthy || t->sounder->rounds % (t->carrier->login_pause + 1) == 0);
}

// A profile rarely changes, so only a check whose result will be reported asks for it.
static bool is_compliance_due(const struct trial *t)
{
    return t->reached && t->carrier->check_compliance &&
           (t->known != WF__SOUNDING_STATE__GOOD || t->old);
}

static void attempt(struct trial *t)
{
    struct wf_sounder *s = t->sounder;
    char secret[WF_SECRET_MAX + 1];
    struct wf_letter l = {.arena = &s->arena, .secret = secret, .programs = s->o.programs};
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};
    struct wf_bytes sealed;
    struct wf_err err;

    if (wf_state_provider_crashes_others(s->o.reader, t->provider, s->o.node) ||
        wf_state_provider(s->o.reader, t->provider, &l.provider, &sealed, &err) != WF_OK ||
        !wf_is_probed(l.provider) || !wf_way_allows(l.provider, s->o.node) ||
        !(t->carrier = wf_carrier_for(l.provider))) {
        free_trial(t);
        return;
    }
    // A bug in the health check alone must not set the provider aside.
    const struct wf_work provider = wf_provider_work(l.provider),
                         check =
                             wf_work_of(WF_WORK_HEALTH_CHECK, "", t->provider, provider.version);
    if (wf_is_set_aside(&check) && !wf_is_set_aside(&provider)) {
        free_trial(t);
        return;
    }
    WF_WORKING_ON(&check);
    t->asked_compliance = is_compliance_due(t);
    if (wf_is_set_aside(&provider))
        wf_fate_set(&f, WF__OUTCOME__UNREACHABLE, WF_SET_ASIDE_TEXT);
    else if (wf_pager_key_unseal(s->o.key, t->provider, sealed, secret, &err) != WF_OK)
        wf_fate_set(&f, WF__OUTCOME__UNREACHABLE, "%s", err.msg);
    else if (!t->reached)
        wf_provider_sound(&l, &e, &f);
    else if (t->asked_compliance)
        t->carrier->check_compliance(&l, &e);
    else if (!is_login_due(t) || !t->carrier->check_login(&l, &e))
        f.outcome = WF__OUTCOME__SENT;
    unsigned ms = e.kind == WF_DISPATCH_MAIL || e.capture ? WF_SMTP_LOGIN_MS : WF_SOUNDING_WAIT_MS;
    if (!f.outcome)
        wf_dispatch_quote_errors(&l, "", &e);
    t->knock = e.knock;
    t->began = uv_now(s->o.loop);
    if (f.outcome)
        conclude(t, &f);
    else if (!wf_courier_send(s->courier, &e, ms, on_back, t))
        free_trial(t);
    OPENSSL_cleanse(secret, sizeof secret);
    wf_arena_reset(&s->arena);
}

static void begin(struct wf_sounder *s, const Wf__Sounding *known)
{
    int64_t age = wf_board_time(s->o.port->board) - wf_timestamp_ms(known->reported_at);
    bool old = age < 0 || age >= WF_SOUNDING_MS - s->every_ms / 2;
    bool rests =
        known->state == WF__SOUNDING_STATE__REFUSED && !old && age < REFUSED_ROUNDS * s->every_ms;
    struct trial *t = LIST_FIRST(&s->trials);

    while (t && strcmp(t->provider, known->provider) != 0)
        t = LIST_NEXT(t, others);
    if (t || rests || !(t = malloc(sizeof *t)))
        return;
    *t = (struct trial){.sounder = s, .known = known->state, .old = old};
    snprintf(t->provider, sizeof t->provider, "%s", known->provider);
    LIST_INSERT_HEAD(&s->trials, t, others);
    attempt(t);
}

uint64_t wf_sounder_due(const struct wf_sounder *s)
{
    return *s->after ? 0 : s->next_round;
}

void wf_sounder_beat(struct wf_sounder *s)
{
    struct wf_view view;
    if (uv_now(s->o.loop) < wf_sounder_due(s))
        return;
    wf_board_view(s->o.port->board, &view);
    if (!view.ready)
        return;
    if (!*s->after)
        s->next_round = uv_now(s->o.loop) + (uint64_t)s->every_ms;
    s->rounds += !*s->after;
    const Wf__Sounding *known = wf_state_next_sounding(s->o.reader, s->o.node, s->after);
    snprintf(s->after, sizeof s->after, "%s", known ? known->provider : "");
    if (known)
        begin(s, known);
}

struct wf_sounder *wf_sounder_new(const struct wf_sender_options *o, unsigned seconds)
{
    struct wf_sounder *s = calloc(1, sizeof *s);
    if (!s || !(s->courier = wf_courier_new(o->loop, o->ca))) {
        free(s);
        return NULL;
    }
    s->o = *o;
    s->every_ms = seconds * 1000;
    s->next_round = uv_now(o->loop) + seconds * 1000;
    wf_arena_init_sure(&s->arena);
    wf_sounder_metrics_init(&s->metric, o->metrics, NULL);
    return s;
}

void wf_sounder_close(struct wf_sounder *s)
{
    wf_courier_close(s->courier);
    for (struct trial *t = LIST_FIRST(&s->trials), *next; t; t = next) {
        next = LIST_NEXT(t, others);
        free(t);
    }
    wf_arena_free(&s->arena);
    free(s);
}
