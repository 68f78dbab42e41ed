// SPDX-License-Identifier: Apache-2.0
#include "state/registry.h"

#include "state/accounts/deactivation.h"
#include "state/auth/former_users.h"
#include "state/apply.h"
#include "state/change_sets/changes.h"
#include "state/commander/resolution.h"
#include "state/core/due.h"
#include "state/core/methods.h"
#include "state/core/near.h"
#include "state/core/resources/things.h"
#include "state/customers/affected.h"
#include "state/customers/open_entry.h"
#include "state/customers/promise.h"
#include "state/customers/summary.h"
#include "state/customers/tickets.h"
#include "state/incident/roles.h"
#include "state/incident/visibility.h"
#include "state/members/expiring_credentials.h"
#include "state/members/liveness.h"
#include "state/members/problem_alerts.h"
#include "state/members/settings.h"
#include "state/oncall/calendars.h"
#include "state/oncall/schedule.h"
#include "state/oncall/shifts.h"
#include "state/oncall/time_off_cover.h"
#include "state/outages/symptom_services.h"
#include "state/outbound/audience.h"
#include "state/outbound/fan_out.h"
#include "state/outbound/resend.h"
#include "state/outbound/rounds.h"
#include "state/alerts/alerts.h"
#include "state/alerts/answers.h"
#include "state/responders/commanders.h"
#include "state/escalation/deserted.h"
#include "state/escalation/escalation.h"
#include "state/responders/excused.h"
#include "state/responders/incident_merge.h"
#include "state/alerts/ledger.h"
#include "state/responders/muster.h"
#include "state/escalation/no_steps.h"
#include "state/self_monitoring/owners.h"
#include "state/alerts/quiet.h"
#include "state/responders/requests.h"
#include "state/responders/summons.h"
#include "state/responders/team_pages.h"
#include "state/self_monitoring/all_clear.h"
#include "state/outbox/call_link.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_cards.h"
#include "state/chat/messages/chat_edits.h"
#include "state/chat/messages/chat_groups.h"
#include "state/chat/messages/team_posts.h"
#include "state/providers/condition.h"
#include "state/contact_methods/contacts.h"
#include "state/chat/messages/cover_messages.h"
#include "state/notices/cover_reminders.h"
#include "state/outbox/held_review.h"
#include "state/notices/notices.h"
#include "state/chat/messages/shift_chat.h"
#include "state/notices/shift_news.h"
#include "state/notices/shift_notices.h"
#include "state/notices/shift_reminders.h"
#include "state/notices/shift_warnings.h"
#include "state/outbox/slices.h"
#include "state/outages/stand_down.h"
#include "state/outages/symptom_news.h"
#include "state/notices/task_notices.h"
#include "state/outages/cause_tables.h"
#include "state/degraded/needless_pages.h"
#include "state/integrations/late_firing.h"
#include "state/alert_rules/clocks.h"
#include "state/outbox/outbox.h"
#include "state/outbox/overrun.h"
#include "state/providers/soundings.h"
#include "state/outbox/waiting.h"
#include "state/hotlines/calls.h"
#include "state/integrations/heartbeat.h"
#include "state/integrations/lease.h"
#include "state/integrations/mailbox.h"
#include "state/policies/conflicts.h"
#include "state/alert_rules/flapping.h"
#include "state/outages/leaders.h"
#include "state/services/memo.h"
#include "state/alert_rules/merging.h"
#include "state/policies/risks.h"
#include "state/services/service.h"
#include "state/alert_rules/silence.h"
#include "state/degraded/alone.h"
#include "state/degraded/awaited.h"
#include "state/degraded/posts.h"
#include "state/degraded/spooled.h"
#include "state/degraded/updates.h"
#include "state/postmortems/actions.h"
#include "state/drills/drill.h"
#include "state/commander/loop.h"
#include "state/postmortems/postmortem.h"
#include "state/commander/rotation.h"
#include "state/backup_pager/takeover.h"
#include "state/backup_pager/webhooks.h"
#include "state/probes/vital.h"
#include "state/retention/archiving.h"
#include "state/redaction/redaction.h"
#include "state/retention/retention.h"
#include "state/status_page/added_components.h"
#include "state/status_page/auto_post.h"
#include "state/maintenance/maintenance_ending.h"
#include "state/maintenance/maintenance_holds.h"
#include "state/maintenance/maintenance.h"
#include "state/outages/brief_refresh.h"
#include "state/status_page/incident_times.h"
#include "state/status_page/news.h"
#include "state/status_page/returned.h"
#include "state/status_page/site.h"
#include "state/status_page/spooled_status.h"
#include "state/status_page/stories.h"
#include "state/status_page/subscribers.h"

static void pages_are_failing(struct wf_op *op, const char *alert)
{
    wf_deserted_unreached(op, alert);
    wf_team_pages_unreached(op, alert);
}

static void (*const timers[])(struct wf_op *op, const char *id) = {
    [WF_DUE_ROLES] = wf_roles_fall_due,
    [WF_DUE_ACCESS] = wf_roles_without_access,
    [WF_DUE_SHIFTS] = wf_schedule_fall_due,
    [WF_DUE_ROSTER] = wf_shifts_refresh,
    [WF_DUE_COVER] = wf_cover_fall_due,
    [WF_DUE_HEARTBEAT] = wf_heartbeat_fall_due,
    [WF_DUE_MAILBOX] = wf_mailbox_fall_due,
    [WF_DUE_CODE] = wf_contact_fall_due,
    [WF_DUE_ANSWER] = wf_answer_fall_due,
    [WF_DUE_HOTLINE_CALL] = wf_hotline_call_fall_due,
    [WF_DUE_ALERTS] = wf_alerts_fall_due,
    [WF_DUE_ALERT] = wf_alert_fall_due,
    [WF_DUE_PAGE] = wf_outbox_fall_due,
    [WF_DUE_ON_CALL] = wf_notices_fall_due,
    [WF_DUE_SHIFT_ENDING] = wf_shift_ending_fall_due,
    [WF_DUE_SHIFT_NEWS] = wf_shift_news_fall_due,
    [WF_DUE_SHIFT_REMINDER] = wf_shift_reminders_fall_due,
    [WF_DUE_SYNTHETIC] = wf_synthetic_fall_due,
    [WF_DUE_TEST] = wf_contact_test_due,
    [WF_DUE_CHAT] = wf_chat_fall_due,
    [WF_DUE_CHAT_EDIT] = wf_chat_edits_fall_due,
    [WF_DUE_CHAT_TEXT] = wf_chat_text_fall_due,
    [WF_DUE_CHAT_GROUP] = wf_chat_group_fall_due,
    [WF_DUE_TEAM_POSTS] = wf_team_posts_fall_due,
    [WF_DUE_SUMMONS] = wf_summons_fall_due,
    [WF_DUE_REQUEST] = wf_request_fall_due,
    [WF_DUE_COVER_MESSAGES] = wf_cover_messages_fall_due,
    [WF_DUE_COVER_REMINDER] = wf_cover_reminders_fall_due,
    [WF_DUE_NEEDLESS_PAGE] = wf_needless_pages_fall_due,
    [WF_DUE_ALL_CLEAR] = wf_all_clear_fall_due,
    [WF_DUE_UNREACHABLE] = wf_shift_warnings_fall_due,
    [WF_DUE_STAND_DOWN] = wf_stand_down_fall_due,
    [WF_DUE_RESOLVING] = wf_resolution_fall_due,
    [WF_DUE_OLD_MERGE] = wf_old_merge_fall_due,
    [WF_DUE_CALL_LINK] = wf_call_link_fall_due,
    [WF_DUE_REMINDER] = wf_five_minutes_fall_due,
    [WF_DUE_PROMPT] = wf_loop_fall_due,
    [WF_DUE_OPEN_ENTRY] = wf_open_entry_fall_due,
    [WF_DUE_PROMISE] = wf_promise_fall_due,
    [WF_DUE_CUSTOMERS] = wf_affected_fall_due,
    [WF_DUE_TICKETS] = wf_support_fall_due,
    [WF_DUE_OWED] = wf_postmortem_fall_due,
    [WF_DUE_ACTION] = wf_action_fall_due,
    [WF_DUE_CUE] = wf_drill_fall_due,
    [WF_DUE_REDACTION] = wf_redaction_fall_due,
    [WF_DUE_MERGED] = wf_merging_fall_due,
    [WF_DUE_UNREACHED] = pages_are_failing,
    [WF_DUE_TEAM_PAGES] = wf_team_pages_fall_due,
    [WF_DUE_SLICE] = wf_slices_fall_due,
    [WF_DUE_OVERRUN] = wf_overrun_fall_due,
    [WF_DUE_HELD] = wf_held_review_fall_due,
    [WF_DUE_DESERTED] = wf_deserted_fall_due,
    [WF_DUE_NO_STEPS] = wf_no_steps_fall_due,
    [WF_DUE_VITAL] = wf_vital_fall_due,
    [WF_DUE_PING] = wf_heartbeat_expect,
    [WF_DUE_LEASE] = wf_lease_fall_due,
    [WF_DUE_SILENCE] = wf_silence_fall_due,
    [WF_DUE_FOLLOWERS] = wf_leaders_fall_due,
    [WF_DUE_CAUSE] = wf_cause_fall_due,
    [WF_DUE_SYMPTOMS] = wf_symptoms_fall_due,
    [WF_DUE_SYMPTOM_NEWS] = wf_symptom_news_fall_due,
    [WF_DUE_BRIEF] = wf_brief_fall_due,
    [WF_DUE_DEPENDENTS] = wf_dependents_fall_due,
    [WF_DUE_LATE_FIRING] = wf_late_firing_fall_due,
    [WF_DUE_FLAPPING] = wf_flapping_fall_due,
    [WF_DUE_OLD] = wf_retention_fall_due,
    [WF_DUE_ARCHIVE] = wf_archiving_sweep,
    [WF_DUE_STAGED] = wf_changes_fall_due,
    [WF_DUE_CONTACT] = wf_waiting_fall_due,
    [WF_DUE_ACCEPTED] = wf_problem_acceptance_ends,
    [WF_DUE_EXPIRY] = wf_expiry_fall_due,
    [WF_DUE_OFFBOARDING] = wf_deactivation_fall_due,
    [WF_DUE_GRACE] = wf_deactivation_check_grace,
    [WF_DUE_RESTORABLE] = wf_former_user_drop_record,
    [WF_DUE_AWAITED] = wf_awaited_fall_due,
    [WF_DUE_MEMBER] = wf_liveness_fall_due,
    [WF_DUE_AUTO_POST] = wf_auto_post_fall_due,
    [WF_DUE_WORKS] = wf_maintenance_fall_due,
    [WF_DUE_MAINTENANCE] = wf_maintenance_holds_fall_due,
    [WF_DUE_MAINTENANCE_ENDING] = wf_maintenance_ending_fall_due,
    [WF_DUE_PUBLISH] = wf_site_fall_due,
    [WF_DUE_NEWS] = wf_news_fall_due,
    [WF_DUE_OUTBOUND] = wf_outbound_fall_due,
    [WF_DUE_RESEND] = wf_resend_fall_due,
    [WF_DUE_DISCLOSURE] = wf_disclosure_fall_due,
    [WF_DUE_RESEND_STORY] = wf_story_resend_fall_due,
    [WF_DUE_RETURNED] = wf_returned_fall_due,
    [WF_DUE_PRIMARY] = wf_primary_fall_due,
    [WF_DUE_CONFIRM] = wf_subscribers_fall_due,
    [WF_DUE_SOUNDING] = wf_sounding_fall_due,
    [WF_DUE_RESUME] = wf_service_resume,
    [WF_DUE_QUIET] = wf_quiet_fall_due,
    [WF_DUE_WIDE] = wf_waiting_catch_up,
    [WF_DUE_FULL] = wf_near_full,
    [WF_DUE_SPENT] = wf_near_spent,
};

#define KIND(Kind, Kinds, kind, ...) &wf_kind_##kind,
static const struct wf_kind *const kinds[] = {WF_KINDS(KIND, )};

const struct wf_hooks wf_state_hooks = {
    .timers = timers,
    .n_timers = sizeof timers / sizeof *timers,
    .kinds = kinds,
    .n_kinds = sizeof kinds / sizeof *kinds,
    .calendars_drop_owner = wf_calendars_drop_owner,
    .shifts_without = wf_shifts_without,
    .roles_access_changed = wf_roles_access_changed,
    .deactivations_hold_recent = wf_deactivations_hold_recent,
    .memo_service = wf_memo_service,
    .risks_alarm = wf_risks_alarm,
    .conflicts_report = wf_conflicts_report,
    .risks_of_override = wf_risks_of_override,
    .alerts_look = wf_alerts_look,
    .alerts_look_for = wf_alerts_look_for,
    .commanders_changed = wf_commanders_changed,
    .commanders_check = wf_commanders_check,
    .excuse_from_incident = wf_excuse_from_incident,
    .ledger_put = wf_ledger_put,
    .ledger_record = wf_ledger_record,
    .muster_declared = wf_muster_declared,
    .muster_declaring = wf_muster_declaring,
    .no_steps_event = wf_no_steps_event,
    .owners = wf_owners,
    .owners_admins = wf_owners_admins,
    .owners_raise = wf_owners_raise,
    .owners_resolve = wf_owners_resolve,
    .requests_follow_event = wf_requests_follow_event,
    .requests_follow_offers = wf_requests_follow_offers,
    .summons_look = wf_summons_look,
    .chat_announce = wf_chat_announce,
    .contacts_check_defaults = wf_contacts_check_defaults,
    .contacts_drop = wf_contacts_drop,
    .contacts_follow_defaults = wf_contacts_follow_defaults,
    .contacts_reach = wf_contacts_reach,
    .notices_changed = wf_notices_changed,
    .notices_check = wf_notices_check,
    .notices_look = wf_notices_look,
    .notices_assigned = wf_notices_assigned,
    .notices_warn = wf_notices_warn,
    .shift_reminders_check = wf_shift_reminders_check,
    .shift_reminders_follow = wf_shift_reminders_follow,
    .notices_tell_of_shifts = wf_notices_tell_of_shifts,
    .shift_news_send = wf_shift_news_send,
    .notify_cover = wf_notify_cover,
    .notify_time_off_conflict = wf_notify_time_off_conflict,
    .notify_shift_changes = wf_notify_shift_changes,
    .task_notices_send = wf_task_notices_send,
    .clock_keep = wf_clock_keep,
    .alone_settles = wf_alone_settles,
    .updates_wait = wf_updates_wait,
    .declared_alert = wf_post_declared_alert,
    .spooled_alarm = wf_spooled_alarm,
    .settings_call_url = wf_settings_call_url,
    .auto_post_follow = wf_auto_post_follow,
    .news_over = wf_news_over,
    .news_put_off = wf_news_put_off,
    .news_resume = wf_news_resume,
    .news_wanted = wf_news_wanted,
    .primary_follow = wf_primary_follow,
    .primary_hold = wf_primary_hold,
    .primary_has_begun = wf_primary_has_begun,
    .primary_resolves_others = wf_primary_resolves_others,
    .primary_worsened = wf_primary_worsened,
    .primary_release = wf_primary_release,
    .primary_paged_alone = wf_primary_paged_alone,
    .primary_result = wf_primary_result,
    .outbound_event = wf_outbound_event,
    .outbound_over = wf_outbound_over,
    .outbound_resume = wf_outbound_resume,
    .audience_pass_on = wf_audience_pass_on,
    .audience_record = wf_audience_record,
    .story_merge = wf_story_merge,
    .times_share = wf_times_share,
    .symptom_services_keep = wf_symptom_services_keep,
    .action_update = wf_action_update,
    .added_components_update = wf_added_components_update,
    .customers_look = wf_customers_look,
    .support_in_words = wf_support_in_words,
    .drill_acknowledged = wf_drill_acknowledged,
    .drill_choose = wf_drill_choose,
    .drill_mark = wf_drill_mark,
    .drill_may_call = wf_drill_may_call,
    .drill_sitrep_s = wf_drill_sitrep_s,
    .loop_look = wf_loop_look,
    .postmortem_begin = wf_postmortem_begin,
    .postmortem_add_note = wf_postmortem_add_note,
    .rotation_go_on = wf_rotation_go_on,
    .rotation_turned = wf_rotation_turned,
    .apply_part = wf_apply_part,
    .apply_spooled = wf_apply_spooled,
    .method_of = wf_method_of,
};
