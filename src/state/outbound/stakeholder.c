// SPDX-License-Identifier: Apache-2.0
#include "state/outbound/stakeholder.h"

#include <string.h>

#include "base/limits/state.h"
#include "base/limits/outbound.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/contact.h"
#include "domain/pager/delivery/mail_address.h"
#include "state/auth/deactivated.h"
#include "state/auth/grants.h"
#include "state/core/db/schema.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"
#include "state/outbound/audience.h"
#include "state/outbound/filter.h"
#include "state/outbound/opt_in.h"
#include "state/outbound/update_link.h"
#include "state/alert_rules/clocks.h"
#include "state/degraded/updates.h"

static struct wf_subscription subscription(const Wf__Stakeholder *s)
{
    return (struct wf_subscription){WF_STAKEHOLDER, s->name};
}

// A provider that posts to one fixed channel needs no chat_channel.
static const char *chat_address(const Wf__Stakeholder *s)
{
    return *s->chat_channel ? s->chat_channel : s->chat_provider;
}

// --- settings ------------------------------------------------------------------------------------

static void check_chat(struct wf_op *op, const Wf__Stakeholder *s)
{
    const Wf__Provider *p =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_provider, s->chat_provider);

    if (!*s->chat_provider && *s->chat_channel)
        wf_refuse_field(op, WF_WHY_REQUIRED, "chat_provider", 0,
                        "choose the provider that posts to the chat channel");
    if (!p)
        return;
    const struct wf_channel_info *channel = wf_channel_of(p->channel);
    if (!channel->chat_prefix)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "chat_provider", 0, "%s is not a chat provider",
                        p->name);
    else if (wf_need_line(op, "chat_channel", s->chat_channel, !channel->per_webhook,
                          WF_CHANNEL_MAX) &&
             !channel->per_webhook && !channel->has_places &&
             wf_contact_fault(p->channel, s->chat_channel))
        wf_refuse_field(op, WF_WHY_BAD_CONTACT, "chat_channel", 0,
                        "the chat channel must look like %s", channel->example);
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    Wf__Stakeholder *s = (Wf__Stakeholder *)thing;

    if (!wf_need_all_scopes(op, "a stakeholder"))
        return;
    if (s->revision == 0)
        wf_subscription_need_room(op, subscription(s), WF_STAKEHOLDERS_MAX);
    if (s->n_emails == 0 && !*s->chat_provider && !*s->chat_channel)
        wf_refuse_field(op, WF_WHY_REQUIRED, "emails", 0, "add an email address or a chat channel");
    if (wf_need_names(op, "emails", s->emails, s->n_emails))
        for (size_t i = 0; i < s->n_emails; i++)
            if (!wf_mail_address_ok(s->emails[i]) ||
                wf_contact_fault(WF__CHANNEL__EMAIL, s->emails[i]))
                wf_refuse_field(op, WF_WHY_BAD_CONTACT, "emails", 0,
                                "\"%s\" is not an email address like staff@example.com",
                                s->emails[i]);
    wf_need_names(op, "services", s->services, s->n_services);
    check_chat(op, s);
    wf_need_hours(op, "time_zone", NULL, 0, s->time_zone);
    wf_opt_in_check(op, s);
}

static bool is_internal_postmortem(const Wf__Event *e)
{
    return e->what_case == WF__EVENT__WHAT_POSTMORTEM &&
           e->postmortem->stakeholders_get == WF__POSTMORTEM_VERSION__INTERNAL;
}

// The event of a publication has only the versions that were published.
static bool is_only_internal(const Wf__Event *e)
{
    return is_internal_postmortem(e) && !*e->postmortem->postmortem->public_what_happened;
}

void wf_stakeholder_choose_version(struct wf_db *db, const Wf__Stakeholder *s, Wf__Event *e)
{
    if (is_internal_postmortem(e) && !is_only_internal(e) &&
        !wf_stakeholder_gets(db, s, WF_SHARED_POSTMORTEMS))
        e->postmortem->stakeholders_get = WF__POSTMORTEM_VERSION__PUBLIC;
}

// Returns the test for the events that only a stakeholder with internal post-mortems is sent.
static typeof(&is_only_internal) internal_events(struct wf_op *op)
{
    return wf_has_schema(op, WF_SCHEMA_10) ? is_only_internal : is_internal_postmortem;
}

static bool is_customer_update(const Wf__Event *e)
{
    return e->what_case == WF__EVENT__WHAT_STATUS || e->what_case == WF__EVENT__WHAT_STATUS_CHANGED;
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    static const Wf__Stakeholder nobody = WF__STAKEHOLDER__INIT;
    const Wf__Stakeholder *old = before ? before : &nobody, *s = after;

    if (!s) {
        wf_outbound_forget(op, subscription(old));
        wf_marks_drop(&op->s->db, WF_MARK_LINKS_ENDED,
                      wf_subscription_id(op->arena, subscription(old)));
        wf_marks_drop(&op->s->db, WF_MARK_NEEDS_OPT_IN, old->name);
        return;
    }
    if (!before && wf_client_schema(op) == WF_SCHEMA_3) // that client cannot turn anything off
        wf_opt_in_require(op, s);
    if (*s->time_zone)
        wf_clock_keep(op, s->time_zone);
    // A new stakeholder can have the name and the number of a deleted one.
    if (!before || s->disabled || s->no_links)
        wf_update_links_end(op, s->name);
    if ((s->no_internal_postmortems && !old->no_internal_postmortems) ||
        (old->internal_postmortems && !s->internal_postmortems))
        wf_outbound_discard_events(op, subscription(s), internal_events(op));
    if (old->customer_updates && !s->customer_updates)
        wf_outbound_discard_events(op, subscription(s), is_customer_update);
    bool new_recipient = strcmp(old->chat_provider, s->chat_provider) != 0 ||
                         strcmp(old->chat_channel, s->chat_channel) != 0;
    if (new_recipient || s->disabled)
        wf_outbound_discard(op, subscription(s), s->disabled ? NULL : chat_address(old));
    for (size_t i = 0; i < old->n_emails; i++)
        if (!wf_list_contains(s->emails, s->n_emails, old->emails[i]))
            wf_outbound_discard(op, subscription(s), old->emails[i]);
    for (size_t i = 0; i < s->n_emails; i++)
        new_recipient |= !wf_list_contains(old->emails, old->n_emails, s->emails[i]);
    // A suspended stakeholder may still have an attacker among its other recipients.
    if (new_recipient && !wf_orphaned(&op->s->db, wf_subscription_id(op->arena, subscription(s))))
        wf_grant_put(op, &(struct wf_new_grant){.kind = WF_GRANT_STAKEHOLDER,
                                                .name = s->name,
                                                .what = "incident updates",
                                                .role = WF__ROLE__RESPONDER});
    wf_outbound_retry_now(op, subscription(s));
}

static void complete(struct wf_state_reader *r, ProtobufCMessage *thing)
{
    Wf__Stakeholder *s = (Wf__Stakeholder *)thing;

    s->condition = wf_outbound_status(r->db, &r->arena, subscription(s));
    s->condition->links_need_opt_in = wf_needs_opt_in(r->db, s, WF_SHARED_LINKS);
    s->condition->internal_postmortems_need_opt_in =
        wf_needs_opt_in(r->db, s, WF_SHARED_POSTMORTEMS);
}

const struct wf_kind wf_kind_stakeholder = {
    .service = &wf__stakeholder_service__descriptor,
    .type = &wf__stakeholder__descriptor,
    .names = {{.field = "manager"},
              {.field = "services", .kind = &wf_kind_service},
              {.field = "chat_provider", .kind = &wf_kind_provider}},
    .check = check,
    .updating = wf_opt_in_updating,
    .changed = changed,
    .complete = complete,
};

// --- deliveries ----------------------------------------------------------------------------------

static void enqueue(struct wf_op *op, const Wf__Stakeholder *s, uint64_t seq)
{
    for (size_t i = 0; i < s->n_emails; i++)
        if (!wf_address_is_deactivated(&op->s->db, op->arena, s->emails[i]))
            wf_outbound_add(op, subscription(s), WF_LANE_EMAIL, s->emails[i], seq);
    if (*s->chat_provider)
        wf_outbound_add(op, subscription(s),
                        wf_arena_printf(op->arena, WF_LANE_CHAT "%s", s->chat_provider),
                        chat_address(s), seq);
}

bool wf_stakeholder_wants(struct wf_db *db, const Wf__Stakeholder *s, const Wf__Incident *inc)
{
    struct wf_incident_filter filter = {subscription(s), s->min_severity, s->services,
                                        s->n_services};

    return !s->disabled && wf_filter_matches(db, &filter, inc);
}

bool wf_stakeholder_follows(struct wf_db *db, const Wf__Stakeholder *s, const Wf__Incident *inc)
{
    return wf_stakeholder_wants(db, s, inc) &&
           (!inc->resolved_at || wf_filter_has(db, subscription(s), inc));
}

// A correction matters only for the update that the recipients would pass on now.
static bool is_current_post(struct wf_db *db, const Wf__Event *e)
{
    return e->what_case == WF__EVENT__WHAT_STATUS ||
           !wf_db_int(db, 0, "SELECT 1 FROM status_posts WHERE incident = ? AND number > ?", "ii",
                      (int64_t)wf_incident_number(e->incident_id),
                      (int64_t)e->status_changed->number);
}

void wf_stakeholder_offer(struct wf_op *op, const char *name, const Wf__Event *e,
                          const Wf__Incident *inc)
{
    const Wf__Stakeholder *s =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_stakeholder, name);

    if (!s || !wf_stakeholder_wants(&op->s->db, s, inc))
        return;
    if (is_customer_update(e)) {
        if (s->customer_updates && is_current_post(&op->s->db, e))
            enqueue(op, s, e->seq);
        return;
    }
    if (internal_events(op)(e) && !wf_stakeholder_gets(&op->s->db, s, WF_SHARED_POSTMORTEMS))
        return;
    if (wf_filter_follow(op, subscription(s), e, inc) || e->what_case != WF__EVENT__WHAT_UPDATED ||
        wf_update_resent(&op->s->db, e->seq) == WF_RESENT_AS_NEWS)
        enqueue(op, s, e->seq);
}

void wf_stakeholder_test(struct wf_op *op, const Wf__TestStakeholderRequest *r)
{
    const Wf__Stakeholder *s = (void *)wf_need_own_thing(op, &wf_kind_stakeholder, "name", r->name);

    if (s && wf_outbound_begin_test(op, subscription(s)))
        enqueue(op, s, 0);
}

// --- GetRecipients -------------------------------------------------------------------------------

static void set_problem(struct wf_state_reader *r, const Wf__OutboundStatus *status,
                        Wf__UpdateRecipient *to)
{
    if (status->suspended) {
        to->problem_code = "SUSPENDED";
        to->problem = "the stakeholder is suspended";
    } else if (*to->provider && !wf_db_int(r->db, 0, "SELECT channel FROM providers WHERE name = ?",
                                           "s", to->provider)) {
        to->problem_code = "PROVIDER_DISABLED";
        to->problem = "the chat provider is disabled";
    } else if (!*to->provider && !wf_db_int(r->db, 0, "SELECT 1 FROM providers WHERE channel = ?",
                                            "i", (int64_t)WF__CHANNEL__EMAIL)) {
        to->problem_code = "NO_EMAIL_PROVIDER";
        to->problem = "there is no email provider";
    } else if (status->failure && strcmp(status->failure->recipient, to->address) == 0) {
        to->problem_code = "DELIVERY_FAILED";
        to->problem =
            wf_arena_printf(&r->arena, "the last delivery failed: %s", status->failure->detail);
    }
}

static void add_recipients(struct wf_state_reader *r, const Wf__Stakeholder *s,
                           Wf__GetRecipientsResponse *out)
{
    const Wf__OutboundStatus *status = wf_outbound_status(r->db, &r->arena, subscription(s));
    size_t n = s->n_emails + (*s->chat_provider != '\0');
    bool gets_internal = wf_stakeholder_gets(r->db, s, WF_SHARED_POSTMORTEMS);

    for (size_t i = 0; i < n && out->n_recipients < WF_STAKEHOLDERS_MAX; i++) {
        Wf__UpdateRecipient *to =
            WF_NEW(&r->arena, Wf__UpdateRecipient, wf__update_recipient__init);
        to->stakeholder = s->name;
        to->address = i < s->n_emails ? s->emails[i] : chat_address(s);
        to->provider = i < s->n_emails ? "" : s->chat_provider;
        to->no_internal_postmortems = !gets_internal;
        set_problem(r, status, to);
        out->recipients[out->n_recipients++] = to;
    }
}

static void add_channel(struct wf_arena *a, Wf__GetRecipientsResponse *out, const char *channel)
{
    out->announcement_channels = wf_arena_grow(
        a, out->announcement_channels, out->n_announcement_channels++, wf_arena_text(a, channel));
}

// As in state/chat/messages/chat_rooms.c: of each chat, the first provider that names a channel counts.
static void add_channels(struct wf_state_reader *r, uint64_t incident,
                         Wf__GetRecipientsResponse *out)
{
    sqlite3_stmt *q = wf_db_query(
        r->db, "SELECT name FROM providers WHERE channel > 0 ORDER BY channel, name", "");
    Wf__Channel done = WF__CHANNEL__UNSPECIFIED;

    while (wf_db_next(r->db, q)) {
        const Wf__Provider *p =
            (void *)wf_thing_find(r->db, &r->arena, &wf_kind_provider, wf_db_text(q, 0));
        if (p && p->channel != done && *p->chat_channel) {
            done = p->channel;
            add_channel(&r->arena, out, p->chat_channel);
        }
    }
    q = wf_db_query(r->db, "SELECT part FROM marks WHERE kind = ? AND n = ?", "ii",
                    (int64_t)WF_MARK_INCIDENT, (int64_t)incident);
    while (wf_db_next(r->db, q))
        add_channel(&r->arena, out, wf_db_text(q, 0));
}

int wf_query_recipients(struct wf_state_reader *r, const Wf__GetRecipientsRequest *req,
                        ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetRecipientsResponse *answer =
        WF_NEW(&r->arena, Wf__GetRecipientsResponse, wf__get_recipients_response__init);
    Wf__Incident planned = WF__INCIDENT__INIT;
    uint64_t number = 0;
    int rc = *req->incident_id ? wf_reader_need_incident(r, req->incident_id, &number, err) : WF_OK;

    if (rc != WF_OK)
        return rc;
    planned.severity = req->severity;
    planned.services = req->services;
    planned.n_services = req->n_services < WF_LIST_MAX ? req->n_services : WF_LIST_MAX;
    const Wf__Incident *inc = wf_incident_read(r->db, &r->arena, number, false);
    sqlite3_stmt *q = wf_db_query(r->db, "SELECT doc FROM things WHERE kind = ? ORDER BY name", "i",
                                  (int64_t)WF_STAKEHOLDER);
    answer->recipients = wf_reader_rows(r, WF_STAKEHOLDERS_MAX);
    while (wf_db_next(r->db, q)) {
        const Wf__Stakeholder *s = wf_row_doc(r->db, &r->arena, &wf__stakeholder__descriptor, q);
        if (s && wf_stakeholder_wants(r->db, s, inc ? inc : &planned))
            add_recipients(r, s, answer);
    }
    if (!inc || !inc->visibility)
        add_channels(r, number, answer);
    if (req->post_kind && wf_schema_version(r->db) >= WF_SCHEMA_6)
        answer->audience = wf_audience_of_post(r->db, &r->arena, req, &answer->n_audience);
    *out = &answer->base;
    return WF_OK;
}
