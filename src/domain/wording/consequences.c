// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/consequences.h"

#include <string.h>

#include "base/text/span.h"
#include "proto/kinds.h"
#include "domain/wording/rules.h"

#define PERIOD      "< from {starts_at:moment}>< until {ends_at:moment}>" WF_RECURRENCE
#define LONG        "<{?unpageable} for more than a week>."
#define UNHEARD     "<{?unpageable}, and a responder gets no low-urgency messages at all>."
#define LOW_URGENCY " will wake nobody" PERIOD ": they will have low urgency" UNHEARD
#define ALERT_IDS   "< ({alert_ids})>"
#define PEOPLE      "< No longer paged: {before:user}.>< Newly paged: {after:user}.>"

// {1} is the resource, such as "service Shop", or the ID of a user or channel.
// clang-format off
static const struct wf_phrase phrases[] = {
    {NULL, "{?kind=SETTING_REMOVED}"
           "<{?fields=domain}The public hostname will be removed: alerts that are sent to it will page nobody>"
           "<{?fields=behind_proxy}The listener for the proxy will close: alerts that are sent through the proxy will page nobody>"
           "<{?fields=public_url}The public URL will be removed: pages will have no link to acknowledge>"
           "<{?fields=s3_url}The backup bucket will be removed: backups will no longer be uploaded>"
           "<{?fields=heartbeat_url}The external heartbeat will stop: nobody will be told if all of Watchfire is down>."},
    {"*", "{?resource_kind=route}Alerts with the label {label}, even critical ones, will wake nobody" PERIOD ": a route by label sends them to a service that wakes nobody."},
    {"*", "{?resource_kind=integration}Alerts of {1} with the label {label}, even critical ones, will wake nobody" PERIOD ": a route by label sends them to a service that wakes nobody."},
    {"*", "{?added}Alerts with the label {label}, even critical ones, will wake nobody" PERIOD ": a route by label sends them to the new {1}."},
    {"*", "Alerts with the label {label}, even critical ones, will wake nobody" PERIOD ": a route by label no longer gets them to the responders of {1}."},
    {"*", "{?kind=URGENCY_LOST}{?cause=DISABLED}The {1} will wake nobody any more: its failures will open no alert."},
    {"*", "{?kind=URGENCY_LOST}{?resource_kind=heartbeat}Alerts of {1}" LOW_URGENCY},
    {"*", "{?kind=URGENCY_LOST}{?resource_kind=mailbox}Alerts of {1}" LOW_URGENCY},
    {"*", "{?kind=URGENCY_LOST}Critical alerts of {1}" LOW_URGENCY},
    {"*", "{?kind=LONG_SUPPRESSION}{?resource_kind=silence}Critical alerts of whole services< ({services:service})> will wake nobody" PERIOD ": the {1} covers them" LONG},
    {"*", "{?kind=LONG_SUPPRESSION}{?resource_kind=maintenance}Critical alerts of {services:service} will wake nobody" PERIOD ": the {1} covers them" LONG},
    {"*", "{?kind=LONG_SUPPRESSION}Critical alerts of {1} will wake nobody" PERIOD ": maintenance or a silence covers them" LONG},
    {NULL, "{?cause=ONLY_EMAIL}{?resource_kind=settings}Alerts about Watchfire itself will wake nobody: the admins get them only by email."},
    {"*", "{?cause=ONLY_EMAIL}{?kind=SERVICE_UNPAGEABLE}Alerts of {1} will wake nobody" PERIOD ": they arrive only by email or chat."},
    {"*", "{?cause=ONLY_EMAIL}{1:user} <{?added}will be a responder, but cannot><{!added}can no longer> be woken: urgent pages reach them only by email or chat."},
    {"*", "{?cause=NO_POLICY}{!unpageable}Alerts of {1} that match no route will reach nobody: it has no escalation policy."},
    {"*", "{?kind=SERVICE_UNPAGEABLE}{?resource_kind=settings}Alerts about Watchfire itself will reach nobody: no admin can be paged."},
    {"*", "{?kind=SERVICE_UNPAGEABLE}{?cause=NO_POLICY}Alerts of {1} will reach nobody: they have no escalation policy."},
    {"*", "{?cause=SHADOW_MODE}Alerts of {1} will reach nobody: the service is in shadow mode."},
    {"*", "{?kind=SERVICE_UNPAGEABLE}Alerts of {1} will reach nobody" PERIOD ": their escalation policy has nobody who can be paged."},
    {"*", "{?kind=USER_UNPAGEABLE}{1:user} <{?added}will be a responder, but cannot be paged><{!added}can no longer be paged>: "
          "<{?cause=DELETED}their account is removed>"
          "<{?cause=NO_ROLE}they lack the responder access level>"
          "<{?cause=NO_CONTACT_METHOD}they have no contact method for urgent pages>"
          "<{?cause=PROVIDER_FAILING}every provider for their contact methods is failing>"
          "<{?cause=NO_PROVIDER}no provider can send to their contact methods>."},
    {"*", "{?kind=OPEN_ALERTS_PAGE}{?alert_count=1}An open alert" ALERT_IDS " will page <{after:user}><{!after}people> immediately: they are new in a step of {1} that is already due."},
    {"*", "{?kind=OPEN_ALERTS_PAGE}{alert_count} open alerts< (such as {alert_ids})> will page <{after:user}><{!after}people> immediately: they are new in a step of {1} that is already due."},
    {"*", "{?kind=OPEN_ALERTS_RESTART}{?alert_count=1}An open alert" ALERT_IDS " will start again at step 1< and page {after:user} immediately>, because of the change to {1}."},
    {"*", "{?kind=OPEN_ALERTS_RESTART}{alert_count} open alerts< (such as {alert_ids})> will start again at step 1< and page {after:user} immediately>, because of the change to {1}."},
    {"*", "{?kind=GAP}Nobody will be on call in {1}<{!starts_at} from now>" PERIOD "."},
    {"*", "{?kind=IMMEDIATE_HANDOFF}{after:user} will be on call in {1} immediately<, instead of {before:user}>."},
    {"*", "{?kind=SHIFTS_CHANGED}Shifts in {1} will change from {starts_at:moment}: {after:user} will be on call< instead of {before:user}>."},
    {"*", "{?kind=OVERRIDE_LOST}{?fields}The temporary rotation in {1}" PERIOD " will be deleted."},
    {"*", "{?kind=OVERRIDE_LOST}The <override for {before:user}><{!before}cover request> in {1}" PERIOD " will lose all or part of its effect."},
    {"*", "{?kind=SWAP_ENDS}The swap of {before:user} and {after:user} in {1} will end as a whole, and both will be told. {before:user} was to take {starts_at:moment} to {ends_at:moment}, and {after:user} {other_starts_at:moment} to {other_ends_at:moment}."},
    {"*", "{?kind=FEEDS_END}The calendar feeds of {1} will end. They belong to {before:user}."},
    {"*", "{?kind=CHANNEL_LOST}Nothing can be sent on the {1:channel} channel any more: it will have no enabled provider with the secret that it needs."},
    {"*", "{?kind=SECRET_LOST}{?resource_kind=settings}The secret of the backup bucket will be deleted. Set it again afterwards."},
    {"*", "{?kind=SECRET_LOST}{?cause=DELETED}The secret of {1} will be deleted with it. A replacement needs its own secret."},
    {"*", "{?kind=SECRET_LOST}A secret of {1} will be deleted. Set it again afterwards if it is still needed."},
    {"*", "{?kind=SUSPENDED}{?resource_kind=provider}The {1} will be suspended: it sends pages, but accepts no acknowledgements until an admin takes ownership of it."},
    {"*", "{?kind=SUSPENDED}The {1} will be suspended: nothing is sent to it until somebody takes ownership of it."},
    {"*", "{?kind=SOURCE_STOPS}{?resource_kind=user}The service account {1:user} can no longer send alerts."},
    {"*", "{?kind=SOURCE_STOPS}The {1} will stop opening alerts: "
          "<{?cause=DELETED}it is deleted><{?cause=DISABLED}it is turned off or has no service><{?cause=NO_SECRET}it has no secret>"
          "<{?cause=NO_PROVIDER}its provider cannot take calls>."},
    {"*", "{?kind=PAGES_DELAYED}Every urgent page to {1:user} will start"}, // describe() adds the delay
    {"*", "{?kind=USER_RECREATED}{1:user} was removed earlier, and will get access again."},
    {"*", "{?kind=RESPONDERS_CHANGED}{?resource_kind=policy}Step {step} of {1} will page {after:user}< instead of {before:user}>."},
    {"*", "{?kind=RESPONDERS_CHANGED}{?resource_kind=policy}Step {step} of {1} will no longer list {before:user}."},
    {"*", "{?kind=RESPONDERS_CHANGED}{?resource_kind=policy}Step {step} of {1} will page its people in another order."},
    {"*", "{?kind=RESPONDERS_CHANGED}{?resource_kind=user}{1:user} can be paged from now on."},
    {"*", "{?kind=RESPONDERS_CHANGED}{?resource_kind=settings}This changes which admins get alerts about Watchfire itself." PEOPLE},
    {"*", "{?kind=RESPONDERS_CHANGED}This changes the owner of {1}, who is paged when nobody acknowledges an alert." PEOPLE},
    {"*", "{?resource_kind=user}This changes how or when {1:user} is notified."},
    {"*", "{?added}The new {1} affects who is paged." PEOPLE},
    {"*", "{?cause=DELETED}{?resource_kind=service}No alerts can be opened for {1} any more."},
    {"*", "{?cause=DELETED}Deleting {1} affects who is paged." PEOPLE},
    {"*", "This changes settings of {1}<: {fields}>." PEOPLE},
    {0}};

static const char key_loses_scope[] =
    "The integration key <{name}><{!name}{id}> of service {service:service} will lose a scope. "
    "Requests that need this scope will be refused. A key with changes:write needs alerts:send "
    "for its alerts.";
static const char key_stops[] =
    "The integration key <{name}><{!name}{id}> of service {service:service} will stop working. "
    "It was <last used {last_used_at:moment}><{!last_used_at}never used>.";
// clang-format on

static const char *noun_of(const char *kind)
{
#define NOUN(Kind, Kinds, name, KIND, role, generic, noun, ...) {#name, noun},
    static const char *const nouns[][2] = {{"integration", "integration key"}, WF_KINDS(NOUN, )};

    for (size_t i = 0; i < sizeof nouns / sizeof *nouns; i++)
        if (strcmp(nouns[i][0], kind) == 0)
            return nouns[i][1];
    return kind;
}

static const char *resource_of(struct wf_audience *to, const Wf__Consequence *c)
{
    if (strcmp(c->resource_kind, "user") == 0 || strcmp(c->resource_kind, "channel") == 0)
        return c->resource;
    const char *name =
        to->resource_name ? to->resource_name(to->ctx, c->resource_kind, c->resource) : NULL;
    return wf_arena_printf(to->arena, "%s %s", noun_of(c->resource_kind),
                           name ? name : c->resource);
}

static const char *describe(struct wf_audience *to, const Wf__Consequence *c)
{
    if (c->refusal)
        return c->refusal->message;
    if (c->kind == WF__CONSEQUENCE_KIND__KEY_STOPS)
        return wf_template_apply(to, c->n_fields > 0 ? key_loses_scope : key_stops, &c->key->base);
    const struct wf_wording_input in = {.stored = resource_of(to, c), .subject = &c->base};
    const char *text = in.stored ? wf_phrases_apply(to, phrases, &in) : NULL;
    if (text && c->kind == WF__CONSEQUENCE_KIND__PAGES_DELAYED)
        return wf_arena_printf(to->arena, "%s %s late.", text,
                               WF_SPAN_AS(c->delay_seconds * INT64_C(1000),
                                          c->delay_seconds < 60 ? WF_SPAN_ROUGH : WF_SPAN_MINUTES));
    return text;
}

void wf_describe_consequence(struct wf_audience *to, Wf__Consequence *c)
{
    const char *text = describe(to, c);

    c->description = text ? text : "";
}
