// SPDX-License-Identifier: Apache-2.0
// Finds the integrations, actions and alert policies that change alerts in Opsgenie. A history has only
// the changed alerts, so the replay cannot compare an alert that one of them may have changed.
#include <string.h>

#include "base/text/words.h"
#include "config/code/opsgenie_changes.h"

#define CUT_MESSAGE ".{125,}" // Opsgenie cuts a message after 130 characters

// One change that a rule makes.
struct effect {
    const char *label;                   // as in UnimportedRule
    struct wf_import_condition evidence; // holds for the alert afterwards
    bool only_adds;                      // what the label contained, it still contains
    bool drops;                          // it removes the values that the sender sent
};

static void add_effect(GArray *effects, const char *label, struct wf_import_condition evidence,
                       bool only_adds)
{
    struct effect e = {label, evidence, only_adds, false};
    g_array_append_val(effects, e);
}

const char *wf_opsgenie_responder_name(struct wf_importer *im, json_t *responder)
{
    static const char *const lists[] = {"teams", "users", "schedules", "escalations"};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++)
        WF_DUMP_EACH (v, wf_dump_optional(im, "data", "/v2/%s", lists[i]))
            if (wf_dump_is(v, "id", wf_dump_text(responder, "id")))
                return wf_dump_text(v, *wf_dump_text(v, "username") ? "username" : "name");
    return "";
}

static struct wf_import_condition has_responder(struct wf_importer *im, json_t *responder)
{
    const char *name = wf_opsgenie_responder_name(im, responder);
    return *name ? wf_when_either(im, "responder", name, wf_dump_text(responder, "id"))
                 : wf_when_constant(true);
}

// True if the service notifies that responder of every alert. service may be NULL.
static bool is_imported(struct wf_importer *im, const Wf__Service *service, json_t *responder)
{
    const char *name = wf_opsgenie_responder_name(im, responder);
    for (size_t i = 0; service && i < service->n_fixed_responders; i++)
        if (strcmp(service->fixed_responders[i], name) == 0)
            return true;
    return service &&
           service == wf_import_find(im, &wf__service__descriptor, wf_dump_text(responder, "id"));
}

// Integrations, actions and policies have the same fields, except for the flags that drop values.
static void read_effects(struct wf_importer *im, json_t *v, const Wf__Service *service, GArray *out)
{
    static const char *const texts[][2] = {{"message", "summary"},
                                           {"description", "details"},
                                           {"source", "source"},
                                           {"entity", "source"}};
    static const char *const drops[][2] = {
        {"ignoreTagsFromPayload", "tags"},         {"ignoreOriginalTags", "tags"},
        {"ignoreExtraPropertiesFromPayload", ""},  {"ignoreOriginalDetails", ""},
        {"ignoreOriginalResponders", "responder"}, {"ignoreOriginalTeams", "responder"}};
    const struct wf_import_condition none = wf_when_constant(true);
    const char *custom = wf_dump_text(v, "customPriority");
    json_t *details = wf_dump_at(v, wf_dump_at(v, "details") ? "details" : "extraProperties");

    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        const char *text = wf_dump_text(v, texts[i][0]);
        const char *original = wf_arena_printf(im->a, "{{%s}}", texts[i][0]);
        if (*text && strcmp(text, original) != 0)
            add_effect(out, texts[i][1], none, strstr(text, original) != NULL);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(drops); i++)
        if (wf_dump_is(v, drops[i][0], "true"))
            g_array_append_vals(out, &(struct effect){drops[i][1], none, .drops = true}, 1);
    const char *priority = *custom ? custom : wf_dump_text(v, "priority");
    if (*priority && strcmp(priority, "{{priority}}") != 0) {
        json_auto_t *test = json_pack("{ss ss ss}", "field", "priority", "operation", "equals",
                                      "expectedValue", priority);
        add_effect(out, "severity", wf_opsgenie_widest_condition(im, test), false);
    }
    WF_DUMP_EACH (tag, wf_dump_at(v, "tags")) {
        struct wf_label_test test = {"tags", wf_dump_string(tag), .any_case = true};
        if (strcmp(test.value, "{{tags}}") != 0)
            add_effect(out, "tags", strstr(test.value, "{{") ? none : wf_when_label(im, test),
                       true);
    }
    for (void *i = json_object_iter(details); i; i = json_object_iter_next(details, i))
        add_effect(out, json_object_iter_key(i), none, false);
    for (int older = 0; older < 2; older++)
        WF_DUMP_EACH (responder, wf_dump_at(v, older ? "recipients" : "responders"))
            if (!is_imported(im, service, responder))
                add_effect(out, "responder", has_responder(im, responder), true);
}

// True if the condition may have held before these changes, and no longer does. With survives_additions,
// changes that only add to a label do not count.
static bool is_spoiled(json_t *condition, const GArray *effects, bool survives_additions)
{
    const char *label =
        wf_dump_is(condition, "field", "priority") ? "severity" : wf_opsgenie_label(condition);
    bool is_detail = wf_dump_is(condition, "field", "extra-properties") ||
                     wf_dump_is(condition, "field", "details");

    for (unsigned i = 0; i < effects->len; i++) {
        const struct effect *e = &g_array_index(effects, struct effect, i);
        if ((*e->label ? strcmp(e->label, label) == 0 : is_detail) &&
            !(e->only_adds && survives_additions))
            return true;
    }
    return strcmp(label, "responder") == 0 || strcmp(label, "source") == 0 ||
           wf_dump_is(condition, "isNot", "true");
}

// Matches at least the alerts in the history that met the condition when its rule ran.
static struct wf_import_condition condition_afterwards(const struct wf_opsgenie_changes *c,
                                                       json_t *v, const GArray *effects)
{
    const char *operation = wf_dump_text(v, "operation");
    bool is_message = wf_dump_is(v, "field", "message");
    bool finds_text =
        !wf_dump_is(v, "not", "true") &&
        wf_word_among(operation, is_message ? "contains equals starts-with ends-with" : "contains");

    if (is_spoiled(v, effects, finds_text) || is_spoiled(v, c->of_policies, finds_text))
        return wf_when_constant(true);
    if (!is_message || !(is_spoiled(v, effects, false) || is_spoiled(v, c->of_policies, false)))
        return wf_opsgenie_widest_condition(c->im, v);
    // The message has grown, so the text is anywhere in it, or was cut off.
    struct wf_label_test anywhere = {"summary", wf_dump_text(v, "expectedValue"),
                                     WF_COMPARE_CONTAINS, .any_case = true};
    struct wf_label_test cut = {"summary", CUT_MESSAGE, .how = WF_COMPARE_REGEX};
    return wf_when_widest(
        wf_when_combine(c->im, false, wf_when_label(c->im, anywhere), wf_when_label(c->im, cut)));
}

// True if the rule replaces a label's values with its own, which then show where it has applied. A later
// rule that drops those values again leaves its own doubt.
static bool is_replacement(const struct effect *e, const GArray *effects)
{
    for (unsigned i = 0; e->drops && i < effects->len; i++) {
        const struct effect *other = &g_array_index(effects, struct effect, i);
        if (other->only_adds && strcmp(other->label, e->label) == 0)
            return true;
    }
    return false;
}

// Records the effects of a rule that applies to the alerts within its scope and its filter.
static void add_rule(const struct wf_opsgenie_changes *c, Wf__UnimportedRule rule,
                     struct wf_import_condition scope, json_t *filter, const GArray *effects)
{
    json_t *conditions = wf_dump_at(filter, "conditions");
    const char *type =
        wf_dump_text(filter, wf_dump_at(filter, "type") ? "type" : "conditionMatchType");
    bool all = strcmp(type, "match-any-condition") != 0 || json_array_size(conditions) == 0;
    struct wf_import_condition when = wf_when_constant(all);

    WF_DUMP_EACH (v, effects->len > 0 && strcmp(type, "match-all") != 0 ? conditions : NULL)
        when = wf_when_combine(c->im, all, when, condition_afterwards(c, v, effects));
    when = wf_when_combine(c->im, true, scope, wf_when_widest(when));
    for (unsigned i = 0; i < effects->len; i++) {
        const struct effect *e = &g_array_index(effects, struct effect, i);
        if (is_replacement(e, effects))
            continue;
        rule.label = e->label;
        rule.changes_responders = strcmp(e->label, "responder") == 0;
        wf_import_unimported_rule(c->im, rule, when, e->evidence);
    }
}

static Wf__UnimportedRule rule_of(struct wf_importer *im, const char *word, json_t *v)
{
    Wf__UnimportedRule rule = WF__UNIMPORTED_RULE__INIT;
    rule.title = im->about = wf_arena_printf(
        im->a, "%s \"%s\"", word, wf_import_line(im, wf_dump_text(v, "name"), WF_NAME_MAX));
    return rule;
}

// Only collects the effects, unless record is set. team is NULL for the global policies.
static void read_policies(const struct wf_opsgenie_changes *c, json_t *team, bool record)
{
    struct wf_importer *im = c->im;
    const char *query = team ? wf_arena_printf(im->a, "?teamId=%s", wf_dump_text(team, "id")) : "";

    WF_DUMP_EACH (listed, wf_dump_optional(im, "data", "/v2/policies/alert%s", query)) {
        if (wf_dump_is(listed, "enabled", "false"))
            continue;
        g_autoptr(GArray) effects = g_array_new(false, false, sizeof(struct effect));
        Wf__UnimportedRule rule = rule_of(im, "alert policy", listed);
        json_t *v = json_array_get(
            wf_dump_optional(im, "data", "/v2/policies/%s%s", wf_dump_text(listed, "id"), query),
            0);
        read_effects(im, v, NULL, effects);
        if (!v) { // dumps before 0.6.0 have only the policy's name
            add_effect(effects, "", wf_when_constant(true), false);
            add_effect(effects, "responder", wf_when_constant(true), true);
        }
        bool keeps_team = team && !wf_dump_is(v, "ignoreOriginalResponders", "true") &&
                          !wf_dump_is(v, "ignoreOriginalTeams", "true");
        if (record)
            add_rule(c, rule, keeps_team ? has_responder(im, team) : wf_when_constant(true),
                     wf_dump_at(v, "filter"), effects);
        else
            g_array_append_vals(c->of_policies, effects->data, effects->len);
    }
}

struct wf_opsgenie_changes wf_opsgenie_alert_policies(struct wf_importer *im)
{
    struct wf_opsgenie_changes c = {im, g_array_new(false, false, sizeof(struct effect))};

    for (int record = 0; record < 2; record++) {
        read_policies(&c, NULL, record);
        WF_DUMP_EACH (team, wf_dump_all(im, "data", "/v2/teams"))
            read_policies(&c, team, record);
    }
    return c;
}

static bool ignores_responders(json_t *v)
{
    return wf_dump_is(v, "ignoreRespondersFromPayload", "true") ||
           wf_dump_is(v, "ignoreTeamsFromPayload", "true");
}

void wf_opsgenie_integration_changes(const struct wf_opsgenie_changes *c, json_t *listed,
                                     json_t *details, const Wf__Service *service)
{
    struct wf_importer *im = c->im;
    const struct wf_import_condition always = wf_when_constant(true);
    const char *id = wf_dump_text(listed, "id");
    json_t *actions = wf_dump_at(
        json_array_get(wf_dump_optional(im, "data", "/v2/integrations/%s/actions", id), 0),
        "create");
    bool direct = *service->team; // the key belongs to a team's service, and not to an inbox
    bool follows_sender = !direct && !(service->n_fixed_responders > 0 &&
                                       wf_dump_is(details, "ignoreRespondersFromPayload", "true"));
    g_autoptr(GArray) effects = g_array_new(false, false, sizeof(struct effect));
    Wf__UnimportedRule own = rule_of(im, "integration", listed);

    own.integration = id;
    read_effects(im, details, service, effects);
    if (!wf_opsgenie_takes_alert_api(listed) ||
        (!actions && wf_dump_is(details, "isAdvanced", "true")))
        add_effect(effects, "", always, false); // unknown templates have made the alert
    if (follows_sender && ignores_responders(details))
        add_effect(effects, "responder", always, false);
    add_rule(c, own, always, NULL, effects);
    own.label = "responder"; // a team's routing rules would see the sender's responders instead
    if (direct)
        wf_import_unimported_rule(im, own, always, always);
    WF_DUMP_EACH (v, actions) {
        Wf__UnimportedRule rule = rule_of(im, "action", v);
        rule.title = im->about = wf_arena_printf(im->a, "%s of %s", rule.title, own.title);
        rule.integration = id;
        read_effects(im, v, service, g_array_set_size(effects, 0));
        if (follows_sender && ignores_responders(v))
            add_effect(effects, "responder", always, false);
        add_rule(c, rule, always, wf_dump_at(v, "filter"), effects);
    }
}
