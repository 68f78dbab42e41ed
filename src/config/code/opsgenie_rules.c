// SPDX-License-Identifier: Apache-2.0
// Reads Opsgenie's routing rules, notification policies, contacts and notification rules.
#include <string.h>

#include "config/code/import_contacts.h"
#include "config/code/import_routes.h"
#include "config/code/opsgenie_changes.h"

// P1 is the greatest priority. P4 and P5 are both the severity info, which pages when in doubt.
static struct wf_import_condition read_priority(struct wf_importer *im, json_t *v, bool suppresses)
{
    static const char *const severities[] = {"critical", "error", "warning", "info"};
    const char *value = wf_dump_text(v, "expectedValue"), *pattern = "";
    bool greater = wf_dump_is(v, "operation", "greater-than"),
         less = wf_dump_is(v, "operation", "less-than"), matches[5];
    if (!g_regex_match_simple("\\A[Pp][1-5]\\z", value, 0, 0) ||
        !(greater || less || wf_dump_is(v, "operation", "equals")))
        return wf_when_unsupported(im, "this comparison with the priority", value);
    for (int i = 0, given = value[1] - '1'; i < 5; i++)
        matches[i] = (greater ? i < given
                      : less  ? i > given
                              : i == given) != wf_dump_is(v, "not", "true");
    if (matches[3] != matches[4]) {
        matches[3] = !suppresses;
        wf_import_remark(im, "a rule tells P4 from P5, but both are the severity info and page");
    }
    for (size_t i = 0; i < G_N_ELEMENTS(severities); i++)
        if (matches[i])
            pattern = wf_arena_printf(im->a, "%s%s%s", pattern, *pattern ? "|" : "", severities[i]);
    if (!*pattern)
        return wf_when_constant(false);
    return wf_when_label(
        im,
        (struct wf_label_test){"severity", pattern,
                               .how = strchr(pattern, '|') ? WF_COMPARE_REGEX : WF_COMPARE_EQUALS});
}

const char *wf_opsgenie_label(json_t *v)
{
    static const char *const labels[][2] = {
        {"message", "summary"},      {"description", "details"}, {"source", "source"},
        {"entity", "source"},        {"tags", "tags"},           {"teams", "responder"},
        {"responders", "responder"}, {"recipients", "responder"}};
    for (size_t i = 0; i < G_N_ELEMENTS(labels); i++)
        if (wf_dump_is(v, "field", labels[i][0]))
            return labels[i][1];
    if (!wf_dump_is(v, "field", "extra-properties") && !wf_dump_is(v, "field", "details"))
        return "";
    return wf_dump_text(v, wf_dump_is(v, "operation", "contains-key") ? "expectedValue" : "key");
}

// With loosely, a value also matches in another case, and as a part of a tag or of a pattern's text.
static struct wf_import_condition read_condition(struct wf_importer *im, json_t *v, bool suppresses,
                                                 bool loosely)
{
    static const char *const operations[] = {[WF_COMPARE_EQUALS] = "equals",
                                             [WF_COMPARE_CONTAINS] = "contains",
                                             [WF_COMPARE_PREFIX] = "starts-with",
                                             [WF_COMPARE_SUFFIX] = "ends-with",
                                             [WF_COMPARE_REGEX] = "matches"};
    struct wf_label_test t = {wf_opsgenie_label(v), wf_dump_text(v, "expectedValue"),
                              .any_case = loosely, .negated = wf_dump_is(v, "not", "true"),
                              .on_details = wf_dump_is(v, "field", "description")};
    bool has_key = wf_dump_is(v, "operation", "contains-key"),
         responder = strcmp(t.label, "responder") == 0;
    if (wf_dump_is(v, "field", "priority"))
        return read_priority(im, v, suppresses);
    if (!*t.label)
        return wf_when_unsupported(im, "the field", wf_dump_text(v, "field"));
    if (strcmp(t.label, "source") == 0)
        wf_import_remark(im, "a routing rule tests source or entity. Routes see the entity, or "
                             "the source of an alert without one");
    // An entity hides the source, and a source hides that there is no entity.
    t.partial = wf_dump_is(v, "field", "source") ||
                (wf_dump_is(v, "field", "entity") && wf_dump_is(v, "operation", "is-empty"));
    if (has_key || wf_dump_is(v, "operation", "is-empty")) {
        t.value = "";
        t.negated = t.negated != has_key;
        return wf_when_label(im, t);
    }
    while (t.how < G_N_ELEMENTS(operations) && !wf_dump_is(v, "operation", operations[t.how]))
        t.how++;
    if (t.how == G_N_ELEMENTS(operations))
        return wf_when_unsupported(im, "the operation", wf_dump_text(v, "operation"));
    if (t.how == WF_COMPARE_REGEX && loosely)
        t.how = WF_COMPARE_SEARCH;
    if (t.how == WF_COMPARE_CONTAINS && !loosely && (responder || wf_dump_is(v, "field", "tags")))
        t.how = WF_COMPARE_EQUALS; // a list contains whole items
    struct wf_import_condition when = wf_when_label(im, t);
    const Wf__Team *team = responder ? wf_import_find(im, &wf__team__descriptor, t.value) : NULL;
    if (!team)
        return when;
    t.value =
        *team->display_name ? team->display_name : team->name; // alerts use the ID or the name
    return wf_when_combine(im, t.negated, when, wf_when_label(im, t));
}

struct wf_import_condition wf_opsgenie_widest_condition(struct wf_importer *im, json_t *v)
{
    return wf_when_widest(read_condition(im, v, false, !wf_dump_is(v, "not", "true")));
}

static struct wf_import_condition read_filter(struct wf_importer *im, json_t *filter,
                                              json_t *restriction, const char *zone,
                                              bool suppresses)
{
    bool any = wf_dump_is(filter, "type", "match-any-condition");
    struct wf_import_condition when = wf_when_constant(!any);
    struct wf_old_layer hours = {0};
    if (!wf_dump_is(filter, "type", "match-all"))
        WF_DUMP_EACH (v, wf_dump_at(filter, "conditions"))
            when = wf_when_combine(im, !any, when, read_condition(im, v, suppresses, false));
    if (!*wf_dump_text(filter, "type") && suppresses)
        return wf_when_unsupported(im, "a rule without", "criteria");
    wf_opsgenie_restriction(im, &hours, restriction);
    return wf_when_combine(im, true, when, wf_when_time(im, hours.minutes, zone, false));
}

// Returns the policy that notifies whom the rule notifies, or "".
static const char *policy_of(struct wf_importer *im, const Wf__Service *s, json_t *rule)
{
    const char *id = wf_dump_text(rule, "notify.id"), *about = im->about;
    if (wf_dump_is(rule, "notify.type", "escalation"))
        return wf_import_name(im, &wf__policy__descriptor, id);
    if (!wf_dump_is(rule, "notify.type", "schedule"))
        return "";
    const char *title = wf_dump_is(rule, "isDefault", "true")
                            ? s->name
                            : wf_arena_printf(im->a, "%s: %s", s->name, wf_dump_text(rule, "name"));
    Wf__Policy *p = wf_import_new(im, &wf__policy__descriptor, "", title);
    Wf__PolicyStep *step = wf_import_step(im, p);
    p->owner_team = s->owner_team;
    wf_import_list(im, &step->schedules, &step->n_schedules,
                   wf_import_name(im, &wf__schedule__descriptor, id));
    im->about = about;
    return p->name;
}

// A routing rule or a notification policy.
struct rule {
    const char *title;
    struct wf_import_condition when;
    struct wf_rule_action action;
};

struct routing {
    struct wf_rule_list list;
    GArray *rules;              // struct rule, without the default rule
    struct wf_rule_action rest; // of the default rule
    size_t routes;              // that the rules need
    const char *zone;
};

static void read_rules(struct wf_importer *im, struct routing *r, const char *team)
{
    WF_DUMP_EACH (v, wf_dump_sorted(im, wf_dump_all(im, "data", "/v2/teams/%s/routing-rules", team),
                                    "order")) {
        const char *policy = policy_of(im, r->list.service, v), *zone = wf_dump_text(v, "timezone");
        struct rule rule = {wf_dump_text(v, "name"), .action = {.policy = policy}};
        rule.action.suppress = wf_dump_is(v, "notify.type", "none");
        rule.action.wait_s = wf_import_delay(im, policy);
        r->zone = *zone ? zone : r->zone;
        if (!wf_dump_is(v, "isDefault", "true")) {
            rule.when = read_filter(im, wf_dump_at(v, "criteria"), wf_dump_at(v, "timeRestriction"),
                                    zone, rule.action.suppress);
            r->routes += rule.when.n;
            g_array_append_val(r->rules, rule);
            continue;
        }
        r->list.service->policy = policy;
        r->rest = (struct wf_rule_action){.suppress = !*policy, .wait_s = rule.action.wait_s};
        r->list.notifies_nobody = rule.action.suppress;
        if (*wf_dump_text(v, "timeRestriction.type") ||
            json_array_size(wf_dump_at(v, "criteria.conditions")) > 0)
            wf_import_remark(
                im, "its default routing rule applies to all remaining alerts, at all hours");
    }
}

static struct rule read_notification_policy(struct wf_importer *im, json_t *v, const char *zone)
{
    static const char *const actions[] = {"autoCloseAction", "autoRestartAction",
                                          "deduplicationAction"};
    json_t *hours = wf_dump_at(v, "timeRestrictions");
    struct rule p = {wf_dump_text(v, "name"), .action.suppress = wf_dump_is(v, "suppress", "true")};
    if (wf_dump_is(v, "delayAction.delayOption", "for-duration"))
        p.action.wait_s = wf_opsgenie_seconds(v, "delayAction.duration.timeAmount",
                                              "delayAction.duration.timeUnit");
    else if (*wf_dump_text(v, "delayAction.delayOption"))
        wf_import_remark(im, "alerts that it delayed until a time of day page at once: set the "
                             "service's support hours");
    for (size_t i = 0; i < G_N_ELEMENTS(actions); i++)
        if (json_object_size(wf_dump_at(v, actions[i])) > 0)
            wf_import_remark(im, "its auto-close, auto-restart or deduplication is left out");
    if (json_object_size(hours) > 0)
        wf_import_remark(im, "the dump has no time zone for its hours, so they are in %s", zone);
    p.when = v ? read_filter(im, wf_dump_at(v, "filter"), hours, zone,
                             p.action.suppress || p.action.wait_s > 0)
               : (struct wf_import_condition){.unsupported = "a policy that the dump lacks"};
    return p;
}

// Only the first matching policy applies. So after a policy that is left out or narrowed, a later one
// could suppress or delay alerts that used to page.
static GArray *read_notification_policies(struct wf_importer *im, const struct routing *r,
                                          const char *team)
{
    json_t *all = wf_dump_optional(im, "data", "/v2/policies/notification?teamId=%s", team);
    GArray *policies = g_array_new(false, false, sizeof(struct rule));
    const char *about = im->about;
    size_t routes = r->routes;
    unsigned needed = 0;
    bool doubt = false;
    WF_DUMP_EACH (listed, wf_dump_sorted(im, all, "order")) {
        if (wf_dump_is(listed, "enabled", "false"))
            continue;
        json_t *pages = wf_dump_optional(im, "data", "/v2/policies/%s?teamId=%s",
                                         wf_dump_text(listed, "id"), team);
        im->about = wf_arena_printf(im->a, "notification policy \"%s\" of %s",
                                    wf_dump_text(listed, "name"), r->list.service->name);
        struct rule p = read_notification_policy(im, json_array_get(pages, 0), r->zone);
        size_t more = p.when.n * (p.action.suppress ? 1 : r->routes);
        bool fits =
            !doubt && !p.when.unsupported && !p.when.wider && routes + more <= WF_ROUTES_MAX;
        doubt |= (!fits || p.when.narrower) && !p.action.suppress;
        p.when.narrower = false; // the routing rules that follow still page those alerts
        if (!fits) {
            wf_import_remark(im, "left out, because routes cannot express it or an earlier policy: "
                                 "alerts that it delayed or suppressed page at once");
            continue;
        }
        routes += more;
        g_array_append_val(policies, p);
        if (p.action.suppress || p.action.wait_s > 0)
            needed = policies->len;
    }
    im->about = about;
    return g_array_set_size(policies, needed);
}

// Adds the routing rules for the alerts that match a policy, and returns the default rule's action.
static struct wf_rule_action add_rules(struct routing *r, const struct rule *policy)
{
    struct wf_importer *im = r->list.im;
    struct wf_rule_action rest = r->rest;
    for (unsigned i = 0; i < r->rules->len; i++) {
        struct rule rule = g_array_index(r->rules, struct rule, i);
        if (policy->title)
            rule.title = wf_arena_printf(im->a, "%s, %s", rule.title, policy->title);
        rule.action.wait_s += policy->action.wait_s;
        wf_rule_list_add(&r->list, rule.title, wf_when_combine(im, true, policy->when, rule.when),
                         rule.action);
    }
    rest.wait_s += policy->action.wait_s;
    return rest;
}

// Opsgenie applies a notification policy and a routing rule, so each pair of them is a route.
void wf_opsgenie_routing(struct wf_importer *im, Wf__Service *s, const char *team)
{
    g_autoptr(GArray) rules = g_array_new(false, false, sizeof(struct rule));
    struct routing r = {{.im = im, .service = s}, rules, {.suppress = true}, 1, "UTC"};
    struct rule remaining = {.when = wf_when_constant(true)};
    read_rules(im, &r, team);
    g_autoptr(GArray) policies = read_notification_policies(im, &r, team);
    for (unsigned i = 0; i < policies->len; i++) {
        const struct rule *p = &g_array_index(policies, struct rule, i);
        if (!p->action.suppress && p->when.n == 1 && p->when.any->n == 0 && !p->when.any->minutes) {
            remaining.action = p->action;
            break;
        }
        wf_rule_list_add(&r.list, p->title, p->when,
                         p->action.suppress ? p->action : add_rules(&r, p));
    }
    wf_rule_list_finish(&r.list, add_rules(&r, &remaining));
}

static const Wf__Service *service_of(struct wf_importer *im, json_t *team)
{
    return wf_import_find(im, &wf__service__descriptor, wf_dump_text(team, "id"));
}

// Such as "Inbox of app and db".
static const char *inbox_title(struct wf_importer *im, json_t *fixed, bool only)
{
    const char *title = "Inbox";
    WF_DUMP_EACH (v, fixed)
        title = wf_arena_printf(im->a, "%s %s %s", title, v_i == 0 ? "of" : "and",
                                service_of(im, v) ? service_of(im, v)->name
                                                  : wf_opsgenie_responder_name(im, v));
    return only ? wf_arena_printf(im->a, "%s only", title) : title;
}

const Wf__Service *wf_opsgenie_inbox(struct wf_importer *im, json_t *fixed, bool only)
{
    const char *title = inbox_title(im, fixed, only), *about = im->about;
    struct wf_rule_list l = {im, wf_import_find(im, &wf__service__descriptor, title),
                             .only_routes = true};
    const Wf__Service *fallback =
        only || json_array_size(fixed) == 1 ? service_of(im, json_array_get(fixed, 0)) : NULL;
    if (l.service)
        return l.service;
    Wf__Service *s = l.service = wf_import_service(im, title, title);
    wf_import_remark(im, "it has the keys without a team, and passes each alert to %s",
                     only ? "the integration's own responders"
                     : json_array_size(fixed) > 0
                         ? "the integration's own responders, and the teams that the alert names"
                         : "the teams that the alert names. Other alerts page nobody, even if they "
                           "name a user, schedule or escalation: add routes for those");
    WF_DUMP_EACH (v, fixed) {
        const char *name = wf_opsgenie_responder_name(im, v);
        bool fits = strcmp(name, wf_import_line(im, name, WF_NAME_MAX)) == 0;
        wf_import_list(im, &s->fixed_responders, &s->n_fixed_responders,
                       fits ? name : wf_import_line(im, wf_dump_text(v, "id"), WF_NAME_MAX));
        if (!service_of(im, v))
            wf_import_remark(im, "its responder \"%s\" is not a team: add a route for it", name);
    }
    WF_DUMP_EACH (team, only ? fixed : wf_dump_all(im, "data", "/v2/teams")) {
        const char *id = wf_dump_text(team, "id");
        const char *name = only ? wf_opsgenie_responder_name(im, team) : wf_dump_text(team, "name");
        struct wf_rule_action action = {.to = service_of(im, team)};
        if (action.to)
            wf_rule_list_add(&l, name, wf_when_either(im, "responder", name, id), action);
    }
    wf_rule_list_finish(&l, (struct wf_rule_action){.to = fallback});
    im->about = about;
    return s;
}

static Wf__Contact *read_contact(struct wf_imported_person *p, json_t *v, json_t *known)
{
    WF_DUMP_EACH (c, known)
        if (wf_dump_is(c, "status.enabled", "false") &&
            wf_dump_is(c, "method", wf_dump_text(v, "method")) &&
            wf_dump_is(c, "to", wf_dump_text(v, "to")))
            return NULL;
    return wf_person_contact(p,
                             wf_dump_is(v, "method", "email")   ? WF__CHANNEL__EMAIL
                             : wf_dump_is(v, "method", "sms")   ? WF__CHANNEL__SMS
                             : wf_dump_is(v, "method", "voice") ? WF__CHANNEL__VOICE
                                                                : WF__CHANNEL__UNSPECIFIED,
                             wf_dump_text(v, "to"));
}

void wf_opsgenie_contacts(struct wf_importer *im, const Wf__User *u, json_t *user)
{
    struct wf_imported_person p = wf_person_begin(im, u, wf_dump_text(user, "username"));
    const char *id = wf_dump_text(user, "id");
    json_t *contacts = wf_dump_optional(im, "data", "/v2/users/%s/contacts", id);
    if (!contacts)
        wf_import_to_do(im, "the dump has no contact methods");
    WF_DUMP_EACH (v, contacts)
        read_contact(&p, v, contacts);
    WF_DUMP_EACH (listed, wf_dump_optional(im, "data", "/v2/users/%s/notification-rules", id)) {
        if (!wf_dump_is(listed, "actionType", "create-alert") ||
            wf_dump_is(listed, "enabled", "false"))
            continue;
        json_t *rule = json_array_get(wf_dump_all(im, "data", "/v2/users/%s/notification-rules/%s",
                                                  id, wf_dump_text(listed, "id")),
                                      0);
        if (*wf_dump_text(rule, "timeRestriction.type") ||
            json_array_size(wf_dump_at(rule, "criteria.conditions")) > 0)
            wf_import_remark(im, "a notification rule loses its conditions and hours, and applies "
                                 "to every urgent alert");
        if (wf_dump_is(rule, "repeat.enabled", "true"))
            wf_import_remark(im, "a notification rule does not repeat");
        WF_DUMP_EACH (step, wf_dump_at(rule, "steps"))
            if (!wf_dump_is(step, "enabled", "false"))
                wf_person_rule(
                    &p, read_contact(&p, wf_dump_at(step, "contact"), contacts), WF__URGENCY__HIGH,
                    wf_opsgenie_seconds(step, "sendAfter.timeAmount", "sendAfter.timeUnit"));
    }
    wf_person_finish(&p);
}
