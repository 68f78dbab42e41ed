// SPDX-License-Identifier: Apache-2.0
// Reads Opsgenie's routing rules, notification policies, contacts and notification rules.
#include <string.h>

#include "config/code/import_contacts.h"
#include "config/code/import_routes.h"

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
        wf_import_grouped(
            im, "a routing rule tells P4 from P5, but both are the severity info and page");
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

// Returns the label in which the Opsgenie integration stores the field, or "".
static const char *label_of(json_t *v)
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

static struct wf_import_condition read_condition(struct wf_importer *im, json_t *v, bool suppresses)
{
    static const char *const operations[] = {[WF_COMPARE_EQUALS] = "equals",
                                             [WF_COMPARE_CONTAINS] = "contains",
                                             [WF_COMPARE_PREFIX] = "starts-with",
                                             [WF_COMPARE_SUFFIX] = "ends-with",
                                             [WF_COMPARE_REGEX] = "matches"};
    struct wf_label_test t = {label_of(v), wf_dump_text(v, "expectedValue"),
                              .negated = wf_dump_is(v, "not", "true"),
                              .on_details = wf_dump_is(v, "field", "description")};
    bool has_key = wf_dump_is(v, "operation", "contains-key"),
         responder = strcmp(t.label, "responder") == 0;
    if (wf_dump_is(v, "field", "priority"))
        return read_priority(im, v, suppresses);
    if (!*t.label)
        return wf_when_unsupported(im, "the field", wf_dump_text(v, "field"));
    if (strcmp(t.label, "source") == 0)
        wf_import_grouped(im, "a routing rule tests source or entity. Routes see the entity, or "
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
    if (t.how == WF_COMPARE_CONTAINS && (responder || wf_dump_is(v, "field", "tags")))
        t.how = WF_COMPARE_EQUALS; // a list contains whole items
    struct wf_import_condition when = wf_when_label(im, t);
    const Wf__Team *team = responder ? wf_import_find(im, &wf__team__descriptor, t.value) : NULL;
    if (!team)
        return when;
    t.value =
        *team->display_name ? team->display_name : team->name; // alerts use the ID or the name
    return wf_when_combine(im, t.negated, when, wf_when_label(im, t));
}

static struct wf_import_condition read_criteria(struct wf_importer *im, json_t *rule,
                                                bool suppresses)
{
    bool any = wf_dump_is(rule, "criteria.type", "match-any-condition");
    struct wf_import_condition when = wf_when_constant(!any);
    struct wf_old_layer hours = {0};
    if (!wf_dump_is(rule, "criteria.type", "match-all"))
        WF_DUMP_EACH (v, wf_dump_at(rule, "criteria.conditions"))
            when = wf_when_combine(im, !any, when, read_condition(im, v, suppresses));
    if (!*wf_dump_text(rule, "criteria.type") && !wf_dump_is(rule, "isDefault", "true") &&
        suppresses)
        return wf_when_unsupported(im, "a rule without", "criteria");
    wf_opsgenie_restriction(im, &hours, rule);
    return wf_when_combine(im, true, when,
                           wf_when_time(im, hours.minutes, wf_dump_text(rule, "timezone"), false));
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

void wf_opsgenie_routing(struct wf_importer *im, Wf__Service *s, const char *team)
{
    struct wf_rule_list rules = {.im = im, .service = s};
    WF_DUMP_EACH (
        rule,
        wf_dump_sorted(im, wf_dump_all(im, "data", "/v2/teams/%s/routing-rules", team), "order")) {
        struct wf_rule_action action = {.policy = policy_of(im, s, rule),
                                        .suppress = wf_dump_is(rule, "notify.type", "none")};
        if (!wf_dump_is(rule, "isDefault", "true")) {
            wf_rule_list_add(&rules, wf_dump_text(rule, "name"),
                             read_criteria(im, rule, action.suppress), action);
            continue;
        }
        s->policy = action.policy;
        if (*wf_dump_text(rule, "timeRestriction.type") ||
            json_array_size(wf_dump_at(rule, "criteria.conditions")) > 0)
            wf_import_remark(
                im, "its default routing rule applies to all remaining alerts, at all hours");
    }
    wf_rule_list_finish(&rules, (struct wf_rule_action){.suppress = !*s->policy});
}

// Only the first matching policy applies, so only the first can delay all of a team's alerts.
void wf_opsgenie_notification_policies(struct wf_importer *im, Wf__Service *s, const char *team)
{
    const char *path = wf_arena_printf(im->a, "/v2/policies/notification?teamId=%s", team);
    bool first = true;
    WF_DUMP_EACH (listed, wf_dump_sorted(im, wf_dump_optional(im, "data", "%s", path), "order")) {
        if (wf_dump_is(listed, "enabled", "false"))
            continue;
        json_t *v = json_array_get(wf_dump_optional(im, "data", "/v2/policies/%s?teamId=%s",
                                                    wf_dump_text(listed, "id"), team),
                                   0);
        im->about = wf_arena_printf(im->a, "notification policy \"%s\" of %s",
                                    wf_dump_text(listed, "name"), s->name);
        if (first && wf_dump_is(v, "filter.type", "match-all") &&
            !*wf_dump_text(v, "timeRestrictions.type") &&
            wf_dump_is(v, "delayAction.delayOption", "for-duration")) {
            int64_t seconds = wf_opsgenie_seconds(v, "delayAction.duration.timeAmount",
                                                  "delayAction.duration.timeUnit");
            s->wait_before_paging = wf_import_seconds(im, "wait_before_paging", seconds, 1, 86400);
            wf_import_remark(im, "only its delay is imported, as wait_before_paging");
        } else {
            wf_import_remark(im, "left out: alerts that it delayed or suppressed page at once; use "
                                 "support hours or silences");
        }
        first = false;
    }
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
        wf_import_grouped(im, "the dump has no contact methods");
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
            wf_import_grouped(im, "a notification rule loses its conditions and hours, and applies "
                                  "to every urgent alert");
        if (wf_dump_is(rule, "repeat.enabled", "true"))
            wf_import_grouped(im, "a notification rule does not repeat");
        WF_DUMP_EACH (step, wf_dump_at(rule, "steps"))
            if (!wf_dump_is(step, "enabled", "false"))
                wf_person_rule(
                    &p, read_contact(&p, wf_dump_at(step, "contact"), contacts), WF__URGENCY__HIGH,
                    wf_opsgenie_seconds(step, "sendAfter.timeAmount", "sendAfter.timeUnit"));
    }
    wf_person_finish(&p);
}
