// SPDX-License-Identifier: Apache-2.0
#include "api/core/spooling.h"

#include <string.h>

#include "api/core/trust.h"
#include "api/core/visit.h"
#include "base/limits/alerts.h"
#include "base/telemetry/log.h"
#include "delivery/degraded/backlog.h"
#include "domain/pager/delivery/reply.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "state/core/queries/page.h"
#include "state/alerts/alerts.h"
#include "state/degraded/alone.h"
#include "state/degraded/posts.h"
#include "state/degraded/spooled.h"
#include "query/alerts/alert_search.h"
#include "watchfire/v1/action.pb-c.h"

// The board shows a new leader first, and also if the thread of degraded mode has stopped.
bool wf_quorum_is_lost(const struct wf_api *api)
{
    enum { RECENT_MS = 1000 };
    if (!api->o.spool || !wf_gasp_cut_off(api->o.gasp))
        return false;
    int64_t age = wf_board_age_ms(api->o.port->board);
    return age < 0 || age > RECENT_MS;
}

int wf_fail_without_quorum(struct wf_err *err)
{
    return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_NO_QUORUM,
                          "there is no quorum: this server cannot reach a majority of its cluster");
}

bool wf_spool_stranded(const struct wf_api *api)
{
    return api->o.spool && wf_gasp_stranded(api->o.gasp);
}

bool wf_spool_jammed(const struct wf_api *api)
{
    return wf_gasp_well(api->o.gasp) && wf_gasp_stranded(api->o.gasp);
}

bool wf_spool_passed_by(int command_case, const void *request)
{
    struct wf_sms_reply sms;
    switch (command_case) {
    case WF__COMMAND__REQUEST_ACKNOWLEDGE_ALERT:
    case WF__COMMAND__REQUEST_SNOOZE_ALERT:
    case WF__COMMAND__REQUEST_ESCALATE_ALERT:
    case WF__COMMAND__REQUEST_RESOLVE_ALERT:
    case WF__COMMAND__REQUEST_CALL_COMMANDER:
        return wf_alert_number(wf_field_text(request, "alert_id")) < WF_PROVISIONAL;
    case WF__COMMAND__REQUEST_ANSWER:
        return ((const Wf__AnswerCommand *)request)->page < WF_PROVISIONAL;
    case WF__COMMAND__REQUEST_BUTTON:
        return ((const Wf__ButtonCommand *)request)->page < WF_PROVISIONAL;
    case WF__COMMAND__REQUEST_OUTCOME:
        return ((const Wf__OutcomeCommand *)request)->page < WF_PROVISIONAL;
    case WF__COMMAND__REQUEST_REPLY: // without a number it may mean a page of last gasp
        sms = wf_reply_parse(((const Wf__ReplyCommand *)request)->text);
        return sms.number > 0 && sms.number < WF_PROVISIONAL;
    default:
        return false;
    }
}

bool wf_spool_takes(const struct wf_api *api, int command_case)
{
    return wf_spooled_takes_at(command_case, api->o.port->board->schema);
}

bool wf_spools_post(const struct wf_api *api, int command_case, const ProtobufCMessage *request)
{
    const struct wf_board *board = api->o.port->board;
    return wf_is_post_at(command_case, board->schema) && wf_quorum_is_lost(api) &&
           wf_field_flag(request, "without_quorum") && !board->shut_out &&
           !wf_api_fenced(api, NULL);
}

bool wf_spool_has_posts(const struct wf_api *api)
{
    return api->o.spool && wf_gasp_posts(api->o.gasp) != 0;
}

bool wf_spool_has_incident(const struct wf_api *api, const char *id)
{
    struct wf_err err;
    uint64_t number;
    return wf_id_number("INC-", id) >= WF_PROVISIONAL && wf_spool_has_posts(api) &&
           wf_state_check_incident(api->reader, id, &number, &err) != WF_OK;
}

bool wf_spools_call(const struct wf_api *api, int command_case, const ProtobufCMessage *request)
{
    return wf_spool_stranded(api) && wf_spool_takes(api, command_case) &&
           !api->o.port->board->shut_out && !wf_api_fenced(api, NULL) &&
           !(request && wf_spool_jammed(api) && wf_spool_passed_by(command_case, request));
}

bool wf_spools_after(const struct wf_api *api, const struct wf_err *err)
{
    return api->o.spool && !wf_api_fenced(api, NULL) &&
           (err->code == WF_UNAVAILABLE || wf_reason_is(err->reason, WF_WHY_DISK_LOW));
}

struct wf_state_reader *wf_spool_view(struct wf_api *api, bool wanted)
{
    struct wf_state_reader *real = api->reader, *copy = wanted ? wf_gasp_borrow(api->o.gasp) : NULL;
    api->reader = copy ? copy : real;
    return real;
}

void wf_spool_unview(struct wf_api *api, struct wf_state_reader *real)
{
    if (api->reader != real)
        wf_gasp_give_back(api->o.gasp);
    api->reader = real;
}

bool wf_spool_adds_to(const struct wf_api *api, const ProtobufCMessage *request)
{
    return request->descriptor == &wf__list_alerts_request__descriptor && api->o.spool &&
           wf_gasp_holds(api->o.gasp);
}

// The copy lacks old resolved alerts. Its own have the highest numbers, and come first.
static bool copy_has_page(const Wf__ListAlertsRequest *list)
{
    struct wf_page page;
    return wf_lists_open_alerts(list) ||
           (!*list->service && wf_page_begin(&page, 0, list->page_token, NULL) == WF_OK &&
            page.below >= WF_PROVISIONAL);
}

// The copy is read on the loop, which also takes the acknowledgements.
static bool is_cheap(const Wf__GetAllowedActionsRequest *q)
{
    enum { ALL_ACTIONS = 20, CHECKS_MAX = 400 };

    return q->n_objects * (q->n_actions ? q->n_actions : ALL_ACTIONS) <= CHECKS_MAX &&
           (!q->with_targets || q->n_objects == 1);
}

// True if GetAllowedActions asks about something that only this server's copy shows as it is now.
static bool has_spooled_object(const struct wf_api *api, const Wf__GetAllowedActionsRequest *q)
{
    static const char alert[] = "alert/", incident[] = "incident/";
    bool alerts = false, incidents = false;

    if (!is_cheap(q))
        return false;
    for (size_t i = 0; i < q->n_objects; i++) {
        alerts |= strncmp(q->objects[i], alert, strlen(alert)) == 0;
        incidents |= strncmp(q->objects[i], incident, strlen(incident)) == 0;
    }
    // The copy has the changes of command, and checks what is posted without a quorum. An alert's actions with targets
    // all need a quorum.
    return (incidents && (wf_quorum_is_lost(api) || wf_spool_has_posts(api))) ||
           (alerts && !q->with_targets && wf_spool_stranded(api));
}

bool wf_spool_answers(const struct wf_api *api, const ProtobufCMessage *request)
{
    if (request->descriptor == &wf__get_allowed_actions_request__descriptor)
        return has_spooled_object(api, (const void *)request);
    if (wf_spool_has_incident(api, wf_field_text(request, "incident_id")) ||
        (wf_spool_has_posts(api) &&
         (request->descriptor == &wf__get_prompt_request__descriptor ||
          request->descriptor == &wf__get_recipients_request__descriptor)))
        return true;
    return wf_spool_stranded(api) &&
           (request->descriptor == &wf__get_alert_request__descriptor ||
            request->descriptor == &wf__get_alert_runbook_request__descriptor ||
            ((request->descriptor == &wf__list_changes_request__descriptor ||
              request->descriptor == &wf__get_recipients_request__descriptor) &&
             *wf_field_text(request, "alert_id")) ||
            (request->descriptor == &wf__list_alerts_request__descriptor &&
             copy_has_page((const void *)request)));
}

static int refuse_doubted(struct wf_api *api, const char *member, unsigned rank, const char *why,
                          struct wf_err *err)
{
    uint64_t before;
    if (wf_seldom(&api->doubted[rank % WF_MEMBERS_MAX], wf_api_now(api) / 1000000, &before))
        wf_log(WF_LOG_WARN,
               "a member's spool is refused. If that lasts, it pages by itself: see \"A spool that "
               "is refused\" in docs/operate/degraded-mode.md",
               "peer", member, "why", why, "times_not_logged", wf_log_u(before), NULL);
    return wf_fail(err, WF_UNAVAILABLE, "the spool of %s is refused: %s", member, why);
}

// The spool hears that before it gets the member's items, and even if those are refused.
static void hear_oustings(struct wf_visit *v, struct wf_giver member)
{
    const struct wf_api *api = v->api;
    const Wf__SpoolCommand *news = wf_trust_hear(api->o.port->board, api->reader, v->arena, member,
                                                 wf_request_header(v->http, WF_TRUST_HEADER),
                                                 wf_request_header(v->http, WF_OUSTED_HEADER));
    struct wf_command c;
    if (!news)
        return;
    wf_command_by_node(&c, api->o.node, "", WF__COMMAND__REQUEST_SPOOL, news);
    (void)wf_port_ask(api->o.spool, wf_ask_command(&c, wf_ask_free, NULL)); // else in a second
}

// A node that was removed may ask whether there is a quorum, so that it does not page the owners.
static int begin(struct wf_visit *v, struct wf_err *err)
{
    const struct wf_identity *peer = wf_request_peer(v->http);
    struct wf_pulse member = {0};
    if (peer->kind != WF_ID_NODE || !v->api->o.spool)
        return wf_fail(err, WF_PERMISSION_DENIED, "only servers may transfer a spool");
    hear_oustings(v, wf_giver_of(peer));
    Wf__SpoolCommand *c = wf_backlog_unpack(v->arena, &wf__spool_command__descriptor,
                                            v->http->body.data, v->http->body.len);
    if (!c || c->n_items > WF_INTAKE_MAX)
        return wf_fail(err, WF_INVALID_ARGUMENT, "the body is not a spool segment");
    v->alone = !wf_gasp_well(v->api->o.gasp) || wf_gasp_stranded(v->api->o.gasp);
    if (c->n_items == 0 || (c->share && !v->alone))
        return WF_OK;
    if (wf_state_pulse(v->api->reader, peer->name, &member, err) != WF_OK || member.rank == 0)
        return wf_fail(err, WF_PERMISSION_DENIED, "%s is not a member", peer->name);
    if (member.incarnation < v->api->o.identity->incarnation)
        return wf_fail(err, WF_UNAVAILABLE, "the membership predates a quorum recovery");
    const char *doubt = wf_trust_doubt(v->api->o.port->board, v->api->reader, peer->name,
                                       wf_request_header(v->http, WF_TRUST_HEADER));
    if (doubt) // its indexes mean nothing
        return refuse_doubted(v->api, peer->name, member.rank, doubt, err);
    if (!v->alone) // the events will name this node as their way
        wf_log(WF_LOG_WARN, "a member is transferring its spool", "peer", peer->name, "items",
               wf_log_u(c->n_items), NULL);
    // The reader may know of a revocation with which the connection was not compared yet.
    uint64_t good_at = member.applied < v->api->certified ? member.applied : v->api->certified;
    wf_givers_add(c, wf_giver_of(peer), good_at, wf_api_time(v->api));
    v->sender = UINT64_MAX / 2 + member.rank;
    return wf_visit_add(v, WF__COMMAND__REQUEST_SPOOL, c, (unsigned)c->n_items, err);
}

static void end(struct wf_visit *v, const struct wf_err *err)
{
    int status = v->alone || v->spooled ? 202 : 200;
    char shown[WF_TRUST_SHOWN_SIZE], now[WF_RFC3339_SIZE];
    if (wf_request_peer(v->http)->kind == WF_ID_NODE) {
        wf_request_set_header(v->http, WF_TRUST_HEADER,
                              wf_trust_show(v->api->o.port->board, shown));
        wf_request_set_header(v->http, WF_OUSTED_HEADER, wf_trust_tell(v->api->reader, v->arena));
        wf_request_set_header(v->http, WF_TIME_HEADER, wf_rfc3339(wf_api_time(v->api), now));
    }
    wf_request_reply_text(v->http, err ? wf_http_status((int)err->code) : status,
                          err ? err->msg : "ok\n");
}

void wf_on_spool(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin, end, .alerts = true};
    wf_visit_run(api, r, parts, &kind);
}
