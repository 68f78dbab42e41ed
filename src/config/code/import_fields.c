// SPDX-License-Identifier: Apache-2.0
// What the importers understand of each vendor's API, after PagerDuty/api-schema and
// opsgenie/opsgenie-oas. List a field here only if a reader imports it, a reader reports it, or it
// cannot affect paging. import_audit.c reports all others; importer.h explains the notation.
#include "config/code/importer.h"

#define BOOLEAN "=true|false"
#define WEEKDAY "=monday|tuesday|wednesday|thursday|friday|saturday|sunday"
#define URGENCY "urgency=high|low|severity_based"
#define RULES   "recreate it with routes and silences"

static const char PAGERDUTY_SCHEDULE[] =
    "type time_zone teams users escalation_policies http_cal_url web_cal_url final_schedule "
    "overrides_subschedule next_oncall_for_user oncall "
    "schedule_layers[]: start@ end@ rotation_virtual_start@ rotation_turn_length_seconds# "
    "users[].user rendered_schedule_entries rendered_coverage_percentage "
    "schedule_layers[].restrictions[]: type=daily_restriction|weekly_restriction "
    "start_time_of_day start_day_of_week=1|2|3|4|5|6|7 duration_seconds#";

static const char PAGERDUTY_SHIFT_SCHEDULE[] =
    "type time_zone teams users escalation_policies http_cal_url web_cal_url final_schedule "
    "rotations[].type "
    "rotations[].events[]: type start_time.date_time@ start_time.time_zone end_time.date_time@ "
    "end_time.time_zone effective_since@ effective_until@ recurrence "
    "rotations[].events[].assignment_strategy: shifts_per_member# members[].user_id "
    "members[].type=user_member|empty_member "
    "type=rotating_member_assignment_strategy|every_member_assignment_strategy";

static const char PAGERDUTY_POLICY[] =
    "type num_loops# services teams privilege on_call_handoff_notifications=if_has_services "
    "escalation_rules[]: escalation_delay_in_minutes# escalation_rule_assignment_strategy "
    "targets[].type=user|user_reference|schedule|schedule_reference|schedule_v3_reference";

static const char PAGERDUTY_SERVICE[] =
    "type acknowledgement_timeout# auto_resolve_timeout# status=active|warning|critical|disabled "
    "last_incident_timestamp escalation_policy teams addons "
    "alert_creation=create_alerts_and_incidents "
    "alert_grouping alert_grouping_timeout alert_grouping_parameters "
    "auto_pause_notifications_parameters: enabled" BOOLEAN " timeout recommended_timeout "
    "incident_urgency_rule: type=constant|use_support_hours " URGENCY " "
    "incident_urgency_rule.during_support_hours: type=constant " URGENCY " "
    "incident_urgency_rule.outside_support_hours: type=constant " URGENCY " "
    "support_hours: type=fixed_time_per_day time_zone start_time end_time "
    "days_of_week[]=1|2|3|4|5|6|7 "
    "scheduled_actions[]: type=urgency_change at.type=named_time at.name=support_hours_start "
    "to_urgency=high "
    "integrations[]: type service vendor integration_key integration_email";

static const char PAGERDUTY_EVENT_RULE[] =
    "disabled position catch_all conditions time_frame actions: route suppress.value suspend";

#define ORCHESTRATION                                                                              \
    "type parent version migrated_at migrated_by migrated_from migrated_status migrated_via "

static const char PAGERDUTY_ORCHESTRATION[] = ORCHESTRATION
    "sets[].rules[]: label disabled conditions "
    "sets[].rules[].actions: route_to dynamic_route_to suppress suspend escalation_policy "
    "catch_all.actions: route_to suppress suspend escalation_policy";

const struct wf_dump_kind wf_pagerduty_kinds[] = {
    {"/users", "users", "user", .essential = true,
     .fields = "type email time_zone role color avatar_url billed invitation_sent job_title locale "
               "created_via_sso teams contact_methods notification_rules coordinated_incidents "
               "license http_cal_url web_cal_url"},
    {"/teams", "teams", "team", .fields = "type parent default_role"},
    {"/teams/*/members", "members", "member", &wf__team__descriptor, .fields = "user role"},
    {"/schedules", "schedules", "schedule", .essential = true, .fields = PAGERDUTY_SCHEDULE},
    {"/schedules/*", "schedule", "schedule", .fields = PAGERDUTY_SCHEDULE},
    {"/schedules/*/overrides", "overrides", "override", &wf__schedule__descriptor,
     .fields = "type start@ end@ user"},
    {"/v3/schedules", "schedules", "schedule", .fields = PAGERDUTY_SHIFT_SCHEDULE},
    {"/v3/schedules/*", "schedule", "schedule", .fields = PAGERDUTY_SHIFT_SCHEDULE},
    {"/escalation_policies", "escalation_policies", "policy", .essential = true,
     .fields = PAGERDUTY_POLICY},
    {"/services", "services", "service", .essential = true, .fields = PAGERDUTY_SERVICE},
    {"/services/*/rules", "rules", "event rule", &wf__service__descriptor,
     .fields = PAGERDUTY_EVENT_RULE},
    {"/event_orchestrations/services/*", "orchestration_path", "orchestration",
     &wf__service__descriptor, .fields = PAGERDUTY_ORCHESTRATION},
    {.path = "/event_orchestrations/services/*/active"},
    {"/maintenance_windows", "maintenance_windows", "maintenance",
     .advice = "schedule a maintenance for its services"},
    {"/event_orchestrations", "orchestrations", "orchestration",
     .fields = "team routes integrations version"},
    {"/event_orchestrations/*/router", "orchestration_path", "router",
     .fields = PAGERDUTY_ORCHESTRATION},
    {"/event_orchestrations/*/global", "orchestration_path", "global rules",
     .fields = ORCHESTRATION "sets[].id catch_all.actions.suppress=false"},
    {.path = "/event_orchestrations/*/integrations"},
    {"/rulesets", "rulesets", "ruleset", .fields = "type routing_keys team creator updater"},
    {"/rulesets/*/rules", "rules", "event rule", .fields = PAGERDUTY_EVENT_RULE},
    {"/alert_grouping_settings", "alert_grouping_settings", "alert grouping",
     .advice = "each alert pages separately unless the service groups its alerts by labels"},
    {"/incident_workflows", "incident_workflows", "incident workflow",
     .advice = "the responders that it adds are not paged"},
    {"/extensions", "extensions", "extension",
     .advice = "create an outgoing webhook or a chat provider"},
    {"/webhook_subscriptions", "webhook_subscriptions", "webhook",
     .advice = "create an outgoing webhook or a chat provider"},
    {0},
};

static const char OPSGENIE_SCHEDULE[] =
    "timezone enabled" BOOLEAN " ownerTeam "
    "rotations[]: startDate@ endDate@ type=hourly|daily|weekly length# participants[].type "
    "participants[].username timeRestriction.type=time-of-day|weekday-and-time-of-day "
    "rotations[].timeRestriction.restriction: startHour# startMin# endHour# endMin# "
    "rotations[].timeRestriction.restrictions[]: startHour# startMin# endHour# endMin# "
    "startDay" WEEKDAY " endDay" WEEKDAY;

static const char OPSGENIE_ESCALATION[] =
    "ownerTeam "
    "rules[]: condition=if-not-acked|if-not-closed notifyType recipient.type=user|schedule|team "
    "recipient.username delay.timeAmount# delay.timeUnit=seconds|minutes|hours|days "
    "repeat: waitInterval# count# resetRecipientStates" BOOLEAN " closeAlertAfterAll" BOOLEAN;

// An imported key pages its own team whatever the alert says, so ignoring responders changes nothing.
#define PAYLOAD                                                                                    \
    "ignoreRespondersFromPayload ignoreRecipientsFromPayload ignoreTeamsFromPayload "              \
    "ignoreTagsFromPayload=false ignoreExtraPropertiesFromPayload=false"

static const char OPSGENIE_INTEGRATION[] =
    "type enabled" BOOLEAN " teamId ownerTeam assignedTeam apiKey isGlobal _readOnly feature-type "
    "isDefaultIntegration isAdvanced=false suppressNotifications" BOOLEAN " allowWriteAccess=true "
    "allowReadAccess allowDeleteAccess allowConfigurationAccess " PAYLOAD;

#define ACTION "type order user note alias={{alias}} filter.conditionMatchType"

static const char OPSGENIE_ACTIONS[] =
    "addNote close[]: " ACTION " acknowledge[]: " ACTION " create[]: " ACTION " source message "
    "entity appendAttachments alertActions ignoreAlertActionsFromPayload " PAYLOAD;

const struct wf_dump_kind wf_opsgenie_kinds[] = {
    {"/v2/users", "data", "user", .essential = true,
     .fields = "type username fullName role timeZone blocked" BOOLEAN " verified=true locale "
               "skypeUsername userAddress userContacts tags details"},
    {"/v2/teams", "data", "team", .essential = true, .fields = "members[]: user role"},
    {"/v2/teams/*", "data", "team", .fields = "members[]: user role"},
    {"/v2/teams/*/routing-rules", "data", "routing rule", &wf__team__descriptor,
     .fields = "isDefault order timezone timeRestriction criteria.conditions "
               "criteria.type=match-all|match-any-condition|match-all-conditions "
               "notify.type=none|escalation|schedule"},
    {"/v2/schedules", "data", "schedule", .essential = true, .fields = OPSGENIE_SCHEDULE},
    {"/v2/schedules/*/overrides", "data", "override", &wf__schedule__descriptor,
     .fields = "alias user startDate@ endDate@ rotations[].id"},
    {"/v2/escalations", "data", "policy", .essential = true, .fields = OPSGENIE_ESCALATION},
    {"/v1/services", "data", "service", .fields = "teamId tags visibility isExternal"},
    {"/v2/integrations", "data", "integration", .essential = true, .fields = OPSGENIE_INTEGRATION},
    {"/v2/integrations/*", "data", "integration", .fields = OPSGENIE_INTEGRATION},
    {"/v2/integrations/*/actions", "data", "integration actions", .fields = OPSGENIE_ACTIONS},
    {"/v2/heartbeats", "data.heartbeats", "heartbeat",
     .fields = "interval# intervalUnit=minutes|hours|days enabled" BOOLEAN " expired lastPingTime "
               "ownerTeam alertMessage alertTags alertPriority=P1|P2|P3|P4|P5"},
    {"/v1/maintenance", "data", "maintenance", .advice = "schedule a maintenance for its services"},
    {"/v2/policies/alert", "data", "alert policy", .advice = RULES},
    {"/v2/policies/alert?teamId=*", "data", "alert policy", &wf__team__descriptor, .advice = RULES},
    {.path = "/v2/policies/*"},
    {.path = "/v2/users/*/contacts"},
    {.path = "/v2/users/*/notification-rules"},
    {.path = "/v2/users/*/notification-rules/*"},
    {.path = "/v2/schedules/*/timeline"},
    {.path = "/v2/forwarding-rules"},
    {.path = "/keys"},
    {0},
};

// After the public API's serializers in grafana/oncall.
#define CHAT "slack.enabled telegram.enabled msteams.enabled mattermost.enabled"

const struct wf_dump_kind wf_grafana_kinds[] = {
    {"/api/v1/users/", "results", "user", .essential = true,
     .fields = "grafana_id email slack username role is_phone_number_verified timezone teams"},
    {"/api/v1/teams/", "results", "team", .fields = "grafana_id email avatar_url"},
    {"/api/v1/personal_notification_rules/", "results", "notification rule",
     .fields = "user_id position important type duration#"},
    {"/api/v1/schedules/", "results", "schedule", .essential = true,
     .fields = "type=web|calendar|ical team_id time_zone on_call_now shifts enable_web_overrides "
               "ical_url_primary ical_url_overrides"},
    {"/api/v1/escalation_chains/", "results", "escalation chain", .essential = true,
     .fields = "team_id"},
    {"/api/v1/escalation_policies/", "results", "escalation step",
     .fields = "escalation_chain_id position type important duration# persons_to_notify "
               "persons_to_notify_next_each_time notify_on_call_from_schedule team_to_notify"},
    {"/api/v1/integrations/", "results", "integration", .essential = true,
     .fields = "description_short team_id link type default_route templates"},
    {"/api/v1/routes/", "results", "route",
     .fields = "integration_id escalation_chain_id routing_type routing_regex position "
               "is_the_last_route " CHAT},
    {"/api/v1/webhooks/", "results", "webhook", .advice = "create an outgoing webhook"},
    {.path = "/api/v1/on_call_shifts/"},
    {.path = "/api/v1/schedules/*/final_shifts"},
    {0},
};
