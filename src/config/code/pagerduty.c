// SPDX-License-Identifier: Apache-2.0
// Reads the answers of PagerDuty's REST API, version 2.
#include <string.h>

#include "base/limits/alerts.h"
#include "config/code/import_contacts.h"
#include "domain/pager/time/zone.h"

enum { DAY_S = 86400 };

static const char *user_of(struct wf_importer *im, json_t *v)
{
    return wf_import_responder(im, wf_dump_text(v, "user.id"));
}

// The first team of a thing; an empty one if it has none.
static const Wf__Team *team_of(struct wf_importer *im, json_t *v)
{
    static const Wf__Team none = WF__TEAM__INIT;
    const Wf__Team *t = wf_import_find(
        im, &wf__team__descriptor, wf_dump_text(json_array_get(wf_dump_at(v, "teams"), 0), "id"));
    return t ? t : &none;
}

static void read_contacts(struct wf_importer *im, const Wf__User *u, json_t *user)
{
    struct wf_imported_person p = wf_person_begin(im, u, wf_dump_text(user, "email"));
    g_autoptr(GHashTable) by_id = g_hash_table_new(g_str_hash, g_str_equal);
    WF_DUMP_EACH (v, wf_dump_at(user, "contact_methods")) {
        const char *address = wf_dump_text(v, "address");
        Wf__Channel channel = wf_dump_is(v, "type", "email_contact_method") ? WF__CHANNEL__EMAIL
                              : wf_dump_is(v, "type", "sms_contact_method") ? WF__CHANNEL__SMS
                              : wf_dump_is(v, "type", "phone_contact_method")
                                  ? WF__CHANNEL__VOICE
                                  : WF__CHANNEL__UNSPECIFIED;
        if (channel != WF__CHANNEL__EMAIL && *address != '+')
            address = wf_arena_printf(im->a, "%lld%s", (long long)wf_dump_number(v, "country_code"),
                                      address);
        if (g_str_has_suffix(wf_dump_text(v, "type"), "_reference"))
            wf_import_remark(
                im, "the dump has no contact methods: create it with the current dump-pager.sh");
        else if (wf_dump_is(v, "blacklisted", "true") ||
                 (channel == WF__CHANNEL__SMS && wf_dump_is(v, "enabled", "false")))
            wf_import_detail(im, "a contact method is left out: it is disabled");
        else
            g_hash_table_insert(by_id, wf_arena_text(im->a, wf_dump_text(v, "id")),
                                wf_person_contact(&p, channel, address));
    }
    WF_DUMP_EACH (rule, wf_dump_at(user, "notification_rules"))
        wf_person_rule(&p, g_hash_table_lookup(by_id, wf_dump_text(rule, "contact_method.id")),
                       wf_dump_is(rule, "urgency", "low") ? WF__URGENCY__LOW : WF__URGENCY__HIGH,
                       60 * wf_dump_number(rule, "start_delay_in_minutes"));
    wf_person_finish(&p);
}

static void read_user(struct wf_importer *im, json_t *v)
{
    Wf__User *u = wf_import_user(im, wf_dump_text(v, "id"), wf_dump_text(v, "email"),
                                 wf_dump_text(v, "name"));
    u->time_zone = wf_import_zone(im, wf_dump_text(v, "time_zone"));
    if (g_str_has_prefix(wf_dump_text(v, "role"), "read_only"))
        u->role = WF__ROLE__VIEWER;
    if (wf_dump_is(v, "role", "admin") || wf_dump_is(v, "role", "owner"))
        wf_import_detail(im, "the role admin is left out: add it if they run this cluster");
    read_contacts(im, u, v);
}

static void read_team(struct wf_importer *im, json_t *v)
{
    const char *id = wf_dump_text(v, "id");
    Wf__Team *t = wf_import_new(im, &wf__team__descriptor, id, wf_dump_text(v, "name"));
    WF_DUMP_EACH (member, wf_dump_all(im, "members", "/teams/%s/members", id))
        wf_import_member(im, t, wf_dump_text(member, "user.id"),
                         wf_dump_is(member, "role", "manager"));
    if (*wf_dump_text(v, "parent.id"))
        wf_import_detail(im, "its parent team is left out");
}

// "09:00:00" becomes "09:00".
static const char *clock_of(struct wf_importer *im, json_t *v, const char *key)
{
    return wf_arena_cut(im->a, wf_dump_text(v, key), strlen("09:00"));
}

static void read_layer(struct wf_importer *im, struct wf_old_schedule *s, json_t *v)
{
    struct wf_old_layer *l = wf_old_layer(im, s, v, wf_dump_time(v, "end"));
    if (!l)
        return;
    l->starts = wf_dump_time(v, "start");
    l->anchor = wf_dump_time(v, "rotation_virtual_start");
    l->turn_s = wf_dump_number(v, "rotation_turn_length_seconds");
    WF_DUMP_EACH (user, wf_dump_at(v, "users"))
        wf_old_turn(im, l, user_of(im, user));
    WF_DUMP_EACH (r, wf_dump_at(v, "restrictions")) {
        int day = (int)((wf_dump_number(r, "start_day_of_week") + 6) % 7); // their Monday is 1
        int64_t ms;
        if (wf_hour_parse(clock_of(im, r, "start_time_of_day"), &ms) != WF_OK)
            wf_import_remark(im, "layer \"%s\" loses a restriction without a time of day",
                             l->m->name);
        else
            wf_old_hours(im, l, wf_dump_is(r, "type", "weekly_restriction") ? day : -1, ms / 60000,
                         wf_dump_number(r, "duration_seconds") / 60);
    }
}

static void read_shifts(struct wf_importer *im, json_t *list, GArray *out)
{
    WF_DUMP_EACH (v, list) {
        struct wf_old_shift s = {wf_dump_time(v, "start"), wf_dump_time(v, "end"), user_of(im, v),
                                 NULL};
        g_array_append_val(out, s);
    }
}

static void read_schedule(struct wf_importer *im, json_t *listed)
{
    const char *id = wf_dump_text(listed, "id");
    json_t *pages = wf_dump_all(im, "schedule", "/schedules/%s", id);
    json_t *layers = wf_dump_at(json_array_get(pages, 0), "schedule_layers");
    struct wf_old_schedule s;
    wf_old_begin(im, &s, listed, wf_dump_text(listed, "time_zone"));
    s.m->owner_team = team_of(im, listed)->name;
    for (size_t i = json_array_size(layers); i-- > 0;) // the API has the highest first
        read_layer(im, &s, json_array_get(layers, i));
    read_shifts(im, wf_dump_all(im, "overrides", "/schedules/%s/overrides", id), s.overrides);
    WF_DUMP_EACH (page, pages)
        read_shifts(im, wf_dump_at(page, "final_schedule.rendered_schedule_entries"), s.timeline);
    wf_old_finish(im, &s);
}

// The strategy is a string, or an object with a type.
static bool is_round_robin(struct wf_importer *im, json_t *rule)
{
    json_t *v = wf_dump_at(rule, "escalation_rule_assignment_strategy");
    const char *type = json_is_string(v) ? json_string_value(v) : wf_dump_text(v, "type");
    bool round_robin = strcmp(type, "round_robin") == 0;
    if (*type && !round_robin && strcmp(type, "assign_to_everyone") != 0)
        wf_import_remark(
            im, "a step pages all its targets: the assignment strategy \"%s\" is not imported",
            type);
    return round_robin;
}

static void read_step(struct wf_importer *im, Wf__PolicyStep *s, json_t *v)
{
    s->wait = wf_import_seconds(im, "wait", 60 * wf_dump_number(v, "escalation_delay_in_minutes"),
                                1, DAY_S);
    s->round_robin = is_round_robin(im, v);
    WF_DUMP_EACH (target, wf_dump_at(v, "targets")) {
        const char *id = wf_dump_text(target, "id");
        if (!wf_import_has_room(im, s))
            return;
        if (g_str_has_prefix(wf_dump_text(target, "type"), "schedule"))
            wf_import_list(im, &s->schedules, &s->n_schedules,
                           wf_import_name(im, &wf__schedule__descriptor, id));
        else
            wf_import_list(im, &s->users, &s->n_users, wf_import_responder(im, id));
    }
}

static void read_policy(struct wf_importer *im, json_t *v)
{
    Wf__Policy *p =
        wf_import_new(im, &wf__policy__descriptor, wf_dump_text(v, "id"), wf_dump_text(v, "name"));
    p->owner_team = team_of(im, v)->name;
    p->repeats = (uint32_t)wf_import_within(im, "repeats", wf_dump_number(v, "num_loops"), 0,
                                            WF_REPEATS_MAX);
    WF_DUMP_EACH (rule, wf_dump_at(v, "escalation_rules")) {
        Wf__PolicyStep *step = wf_import_step(im, p);
        if (step)
            read_step(im, step, rule);
    }
}

static void read_support_hours(struct wf_importer *im, Wf__Service *s, json_t *v)
{
    Wf__Hours *h = wf_arena_message(im->a, &wf__hours__descriptor);
    h->starts = clock_of(im, v, "support_hours.start_time");
    h->ends = clock_of(im, v, "support_hours.end_time");
    h->weekdays = wf_arena_calloc(im->a, 7, sizeof *h->weekdays);
    WF_DUMP_EACH (day, wf_dump_at(v, "support_hours.days_of_week"))
        if (wf_dump_integer(day) >= 1 && wf_dump_integer(day) <= 7 && h->n_weekdays < 7)
            h->weekdays[h->n_weekdays++] = (Wf__Weekday)wf_dump_integer(day);
    if (h->n_weekdays == 0)
        wf_import_remark(im, "its support hours name no days, so they apply every day");
    s->support_hours = wf_arena_grow(im->a, NULL, s->n_support_hours++, h);
    s->time_zone = wf_import_zone(im, wf_dump_text(v, "support_hours.time_zone"));
    if (wf_dump_is(v, "incident_urgency_rule.outside_support_hours.urgency", "severity_based"))
        s->always_urgent_from = WF__ALERT_SEVERITY__ERROR;
    if (json_array_size(wf_dump_at(v, "scheduled_actions")) == 0)
        wf_import_remark(im, "open alerts become urgent when the support hours begin");
}

static void read_urgency(struct wf_importer *im, Wf__Service *s, json_t *v)
{
    json_t *rule = wf_dump_at(v, "incident_urgency_rule");
    bool hours = wf_dump_is(rule, "type", "use_support_hours");
    if (hours && wf_dump_is(rule, "outside_support_hours.urgency",
                            wf_dump_text(rule, "during_support_hours.urgency"))) {
        rule = wf_dump_at(rule, "during_support_hours");
    } else if (hours && (wf_dump_is(rule, "outside_support_hours.urgency", "high") ||
                         wf_dump_is(rule, "during_support_hours.urgency", "low"))) {
        wf_import_remark(im, "support hours are left out: all its alerts are urgent");
    } else if (hours) {
        read_support_hours(im, s, v);
        rule = wf_dump_at(rule, "during_support_hours");
    }
    if (wf_dump_is(rule, "urgency", "severity_based"))
        s->urgent_from = WF__ALERT_SEVERITY__ERROR;
    s->never_urgent = wf_dump_is(rule, "urgency", "low");
}

// A timeout of 0 means the recommended one. PagerDuty's shortest is two minutes.
static void read_auto_pause(struct wf_importer *im, Wf__Service *s, json_t *v)
{
    int64_t seconds =
        wf_dump_number(v, wf_dump_number(v, "timeout") ? "timeout" : "recommended_timeout");
    if (!wf_dump_is(v, "enabled", "true"))
        return;
    s->wait_before_paging =
        wf_import_seconds(im, "wait_before_paging", seconds ? seconds : 120, 1, DAY_S);
    wf_import_remark(im, "auto-pause becomes a wait before paging, which delays every new alert. "
                         "PagerDuty delayed only those that it predicted to be transient");
}

static void read_service(struct wf_importer *im, json_t *v)
{
    Wf__Service *s = wf_import_service(im, wf_dump_text(v, "id"), wf_dump_text(v, "name"));
    int64_t ack = wf_dump_number(v, "acknowledgement_timeout");
    int64_t idle = wf_dump_number(v, "auto_resolve_timeout");
    s->team = team_of(im, v)->name;
    s->owner_team = s->team;
    wf_import_old_id(im, "integration", wf_dump_text(v, "id"), s->name); // a history names services
    s->policy =
        wf_import_name(im, &wf__policy__descriptor, wf_dump_text(v, "escalation_policy.id"));
    s->ack_timeout = wf_import_seconds(im, "ack_timeout", ack ? ack : 7 * DAY_S, 1, 7 * DAY_S);
    if (idle) {
        s->idle_timeout = wf_import_seconds(im, "idle_timeout", idle, 60, 365 * DAY_S);
        wf_import_detail(im, "auto-resolve counts from an alert's last repetition, not its first");
    }
    read_urgency(im, s, v);
    if (json_array_size(wf_dump_at(v, "teams")) > 1)
        wf_import_detail(im, "only the first of its teams is imported");
    read_auto_pause(im, s, wf_dump_at(v, "auto_pause_notifications_parameters"));
    wf_pagerduty_service_rules(im, s, wf_dump_text(v, "id"));
    if (wf_dump_is(v, "status", "disabled")) {
        wf_import_remark(im, "it was disabled: leave it in shadow mode, or take it out");
        wf_setup_add(im->s, &s->base)->disabled = true;
    }
    if (*wf_dump_text(v, "alert_grouping") || *wf_dump_text(v, "alert_grouping_parameters.type"))
        wf_import_remark(im, "its grouping of alerts is left out: choose the labels to group by");
    WF_DUMP_EACH (i, wf_dump_at(v, "integrations")) {
        const char *name = wf_dump_text(i, "summary"), *type = wf_dump_text(i, "type");
        wf_import_sender(im, wf_dump_text(v, "id"), s->name, name);
        if (!*wf_dump_text(i, "integration_email"))
            wf_import_key(im, s->name, name, wf_dump_text(i, "integration_key"));
        if (!g_str_has_prefix(type, "events_api_v2"))
            wf_import_note(im, WF__IMPORT_TOPIC__TO_DO,
                           wf_arena_printf(im->a, "integration \"%s\" of %s", name, s->name),
                           "it uses a vendor-specific URL or an email address: connect that tool "
                           "again under Integrations");
    }
}

void wf_import_pagerduty(struct wf_importer *im)
{
    WF_DUMP_EACH (v, wf_dump_all(im, "users", "/users"))
        read_user(im, v);
    WF_DUMP_EACH (v, wf_dump_all(im, "teams", "/teams"))
        read_team(im, v);
    WF_DUMP_EACH (v, wf_dump_all(im, "schedules", "/schedules"))
        read_schedule(im, v);
    WF_DUMP_EACH (v, wf_dump_all(im, "schedules", "/v3/schedules")) {
        json_t *pages = wf_dump_all(im, "schedule", "/v3/schedules/%s", wf_dump_text(v, "id"));
        if (json_array_size(pages) > 0)
            wf_import_pagerduty_shifts(im, pages, team_of(im, json_array_get(pages, 0))->name);
    }
    WF_DUMP_EACH (v, wf_dump_all(im, "escalation_policies", "/escalation_policies"))
        read_policy(im, v);
    WF_DUMP_EACH (v, wf_dump_all(im, "services", "/services"))
        read_service(im, v);
    wf_pagerduty_global_rules(im);
}
