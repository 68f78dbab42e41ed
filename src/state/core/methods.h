// SPDX-License-Identifier: Apache-2.0
// Every request there is: the one table that says what it needs and what carries it out. api/ takes
// its methods from it, and apply.c the commands that they become, so that the two cannot differ.
//
// A file that uses the table defines what it makes of each kind of row:
//   WRITE(service, method, least role, COMMAND, command, rule)
//       becomes the command of that name in the log, which the state's rule carries out
//   MAKE(service, method, least role, COMMAND, command, rule, handler)
//       the same, and the front's handler adds to the command what it draws at random, or does what
//       the command puts on record
//   READ(service, method, least role, further rule or NULL, query)
//       a query of the state, behind the fence unless a stale answer is asked for. The query
//       GENERIC is a kind's Get or List in state/core/resources/things.h
//   LOOK(service, method, least role, handler, query or NO_QUERY)
//       answered by a function of the front's own, behind the same fence. It may run the query
//   HANDLE(service, method, least role, handler)
//       answered by a function of the front's own, which asks the node itself where it must
//   NODE(COMMAND, command, rule)
//       what nodes put in the log by themselves
// A refused command changes nothing. Where a refusal must record something, the rule is written as
//   KEEPS(what the refusal records, rule)
//       and calls wf_undo_keep() after it has written that
// The Create, Update, Delete, Get and List methods of resources follow from proto/kinds.h.
#ifndef WF_STATE_METHODS_H
#define WF_STATE_METHODS_H

#include "proto/kinds.h"
#include "state/state.h"

// clang-format off
#define WF_KIND_METHODS(Kind, Kinds, kind, KIND, least, generic, noun, path, capacity, belongs_to, \
                        secrets, revocation, redaction, WRITE, READ) \
    WF_GENERIC_##generic(Kind, Kinds, kind, KIND, least, WRITE, READ)
#define WF_GENERIC_NONE(...)
#define WF_GENERIC_WRITES(Kind, Kinds, kind, KIND, least, WRITE, READ) \
    WRITE(Kind, Create##Kind, least, CREATE_##KIND, create_##kind, wf_thing_create) \
    WRITE(Kind, Update##Kind, least, UPDATE_##KIND, update_##kind, wf_thing_update) \
    WRITE(Kind, Delete##Kind, least, DELETE_##KIND, delete_##kind, wf_thing_delete)
#define WF_GENERIC_ALL(Kind, Kinds, kind, KIND, least, WRITE, READ) \
    WF_GENERIC_WRITES(Kind, Kinds, kind, KIND, least, WRITE, READ) \
    READ(Kind, Get##Kind, VIEWER, NULL, GENERIC) \
    READ(Kind, List##Kinds, VIEWER, NULL, GENERIC)

// An incident's rules look at who holds which role of it, and at who may command
// (AccessService.SetCommandRole).
#define WF_METHODS(WRITE, MAKE, READ, LOOK, HANDLE, NODE) \
    WRITE(Incident, DeclareIncident, RESPONDER, DECLARE_INCIDENT, declare_incident, wf_incident_declare) \
    MAKE(Incident, DeclareRestrictedIncident, RESPONDER, DECLARE_RESTRICTED, declare_restricted, wf_incident_declare_restricted, wf_declare_restricted) \
    WRITE(Incident, AnnounceIncident, RESPONDER, ANNOUNCE_INCIDENT, announce_incident, wf_incident_announce) \
    WRITE(Incident, DiscloseIncident, RESPONDER, DISCLOSE_INCIDENT, disclose_incident, wf_incident_disclose) \
    WRITE(Incident, AddIncidentMembers, RESPONDER, ADD_INCIDENT_MEMBERS, add_incident_members, wf_incident_add_members) \
    WRITE(Incident, RemoveIncidentMember, RESPONDER, REMOVE_INCIDENT_MEMBER, remove_incident_member, wf_incident_remove_member) \
    WRITE(Incident, ChangeIncidentState, RESPONDER, CHANGE_INCIDENT_STATE, change_incident_state, wf_incident_change_state) \
    WRITE(Incident, MergeIncident, RESPONDER, MERGE_INCIDENT, merge_incident, wf_incident_merge) \
    WRITE(Incident, HoldPlace, RESPONDER, HOLD_PLACE, hold_place, wf_incident_hold_place) \
    WRITE(Incident, ReleasePlace, RESPONDER, RELEASE_PLACE, release_place, wf_incident_release_place) \
    WRITE(Incident, UpdateIncident, RESPONDER, UPDATE_INCIDENT, update_incident, wf_incident_update) \
    WRITE(Incident, OfferRole, RESPONDER, OFFER_ROLE, offer_role, wf_role_offer) \
    WRITE(Incident, AcceptRole, RESPONDER, ACCEPT_ROLE, accept_role, wf_role_accept) \
    WRITE(Incident, DeclineRole, RESPONDER, DECLINE_ROLE, decline_role, wf_role_decline) \
    WRITE(Incident, WithdrawOffer, RESPONDER, WITHDRAW_OFFER, withdraw_offer, wf_role_withdraw) \
    WRITE(Incident, ClaimRole, RESPONDER, CLAIM_ROLE, claim_role, wf_role_claim) \
    WRITE(Incident, RefuseClaim, RESPONDER, REFUSE_CLAIM, refuse_claim, wf_role_refuse) \
    WRITE(Incident, ReleaseRole, RESPONDER, RELEASE_ROLE, release_role, wf_role_release) \
    WRITE(Incident, RotateCommand, RESPONDER, ROTATE_COMMAND, rotate_command, wf_rotation_set) \
    WRITE(Incident, AnswerPrompt, RESPONDER, ANSWER_PROMPT, answer_prompt, wf_loop_answer) \
    WRITE(Incident, SetLoop, RESPONDER, SET_LOOP, set_loop, wf_loop_set) \
    LOOK(Incident, GetPrompt, VIEWER, wf_read_as_of_now, wf_query_prompt) \
    WRITE(Incident, PostSitrep, RESPONDER, POST_SITREP, post_sitrep, wf_sitrep_post) \
    WRITE(Incident, AmendSitrep, RESPONDER, AMEND_SITREP, amend_sitrep, wf_sitrep_amend) \
    WRITE(Incident, AddNote, RESPONDER, ADD_NOTE, add_note, wf_note_add) \
    WRITE(Incident, AddLink, RESPONDER, ADD_LINK, add_link, wf_link_add) \
    WRITE(Incident, AddVendorTicket, RESPONDER, ADD_VENDOR_TICKET, add_vendor_ticket, wf_ticket_add) \
    WRITE(Incident, UpdateVendorTicket, RESPONDER, UPDATE_VENDOR_TICKET, update_vendor_ticket, wf_ticket_update) \
    WRITE(Incident, UpdateImpact, RESPONDER, UPDATE_IMPACT, update_impact, wf_impact_update) \
    WRITE(Incident, AddTask, RESPONDER, ADD_TASK, add_task, wf_task_add) \
    WRITE(Incident, UpdateTask, RESPONDER, UPDATE_TASK, update_task, wf_task_update) \
    LOOK(Incident, ListAssignedTasks, VIEWER, wf_list_assigned_tasks, wf_query_assigned_tasks) \
    WRITE(Incident, CorrectEvent, RESPONDER, CORRECT_EVENT, correct_event, wf_event_correct) \
    LOOK(Incident, GetOverview, VIEWER, wf_get_overview, query_overview) \
    READ(Incident, GetIncident, VIEWER, NULL, query_incident) \
    READ(Incident, ListIncidents, VIEWER, NULL, query_incidents) \
    READ(Incident, PreviewMerge, VIEWER, NULL, wf_query_merge_preview) \
    READ(Incident, GetBrief, VIEWER, NULL, query_brief) \
    READ(Incident, ListSitreps, VIEWER, NULL, query_sitreps) \
    LOOK(Incident, RenderMarkdown, VIEWER, wf_render_markdown, NO_QUERY) \
    WRITE(Postmortem, UpdatePostmortem, RESPONDER, UPDATE_POSTMORTEM, update_postmortem, wf_postmortem_update) \
    WRITE(Postmortem, PublishPostmortem, RESPONDER, PUBLISH_POSTMORTEM, publish_postmortem, wf_postmortem_publish) \
    WRITE(Postmortem, WaivePostmortem, RESPONDER, WAIVE_POSTMORTEM, waive_postmortem, wf_postmortem_waive) \
    WRITE(Postmortem, AddAction, RESPONDER, ADD_ACTION, add_action, wf_action_add) \
    WRITE(Postmortem, UpdateAction, RESPONDER, UPDATE_ACTION, update_action, wf_action_update) \
    WRITE(Postmortem, SetActionTicket, RESPONDER, SET_ACTION_TICKET, set_action_ticket, wf_action_set_ticket) \
    WRITE(Postmortem, ConvertTasks, RESPONDER, CONVERT_TASKS, convert_tasks, wf_tasks_convert) \
    READ(Postmortem, GetPostmortem, VIEWER, NULL, wf_query_postmortem) \
    READ(Postmortem, ListPostmortems, VIEWER, NULL, wf_query_postmortems) \
    READ(Postmortem, ListPostmortemHistory, VIEWER, NULL, wf_query_postmortem_history) \
    READ(Postmortem, GetPostmortemHistoryEntry, VIEWER, NULL, wf_query_postmortem_history_entry) \
    READ(Postmortem, ListActions, VIEWER, NULL, wf_query_actions) \
    LOOK(Postmortem, ExportPostmortem, VIEWER, wf_export_postmortem, NO_QUERY) \
    WRITE(Drill, StartDrill, RESPONDER, START_DRILL, start_drill, wf_drill_start) \
    WRITE(Drill, StopDrill, RESPONDER, STOP_DRILL, stop_drill, wf_drill_stop) \
    READ(Drill, GetDrill, VIEWER, NULL, wf_query_drill) \
    READ(Drill, ListDrills, VIEWER, NULL, wf_query_drills) \
    MAKE(Status, PostStatus, RESPONDER, POST_STATUS, post_status, wf_status_post, wf_post_status) \
    MAKE(Status, EditStatusPost, RESPONDER, EDIT_STATUS_POST, edit_status_post, wf_status_edit, wf_edit_status_post) \
    WRITE(Status, WithdrawStatusPost, RESPONDER, WITHDRAW_STATUS_POST, withdraw_status_post, wf_status_withdraw) \
    HANDLE(Status, CheckStatusDraft, VIEWER, wf_check_draft) \
    READ(Status, ListStatusPosts, VIEWER, NULL, query_status) \
    LOOK(Status, PreviewStatusPost, VIEWER, wf_preview_status, NO_QUERY) \
    WRITE(Maintenance, AdjustMaintenance, RESPONDER, ADJUST_MAINTENANCE, adjust_maintenance, wf_maintenance_adjust) \
    WRITE(Site, RenameComponent, ADMIN, RENAME_COMPONENT, rename_component, wf_component_rename) \
    WRITE(Site, CreateSubscriber, ADMIN, CREATE_SUBSCRIBER, create_subscriber, wf_subscriber_create) \
    WRITE(Site, DeleteSubscriber, ADMIN, DELETE_SUBSCRIBER, delete_subscriber, wf_subscriber_delete) \
    READ(Site, ListSubscribers, ADMIN, NULL, wf_query_subscribers) \
    NODE(SUBSCRIBE, subscribe, wf_subscribe) \
    NODE(SUBSCRIPTION, subscription, wf_subscription) \
    NODE(PUBLISHED, published, wf_site_published) \
    WRITE(Stakeholder, TestStakeholder, RESPONDER, TEST_STAKEHOLDER, test_stakeholder, wf_stakeholder_test) \
    READ(Stakeholder, GetRecipients, VIEWER, NULL, wf_query_recipients) \
    READ(Customer, ListAffectedCustomers, VIEWER, NULL, wf_query_affected) \
    WRITE(Customer, RecordOutreach, RESPONDER, RECORD_OUTREACH, record_outreach, wf_outreach_record) \
    WRITE(Support, ReportSupportTicket, RESPONDER, REPORT_SUPPORT_TICKET, report_support_ticket, wf_support_report) \
    WRITE(Support, MarkSupportTickets, RESPONDER, MARK_SUPPORT_TICKETS, mark_support_tickets, wf_support_mark) \
    READ(Support, ListSupportTickets, VIEWER, NULL, wf_query_support_tickets) \
    LOOK(Support, GetSupportReply, VIEWER, wf_get_support_reply, NO_QUERY) \
    NODE(HELPDESK, helpdesk, KEEPS("the key's quota", wf_support_helpdesk)) \
    MAKE(PrimaryPager, SetPrimaryPagerSecret, ADMIN, SET_PRIMARY_PAGER_SECRET, set_primary_pager_secret, wf_primary_secret_set, wf_set_primary_pager_secret) \
    READ(PrimaryPager, ListTakeovers, VIEWER, NULL, wf_query_takeovers) \
    NODE(PRIMARY_EVENT, primary_event, wf_primary_event) \
    WRITE(Webhook, TestWebhook, ADMIN, TEST_WEBHOOK, test_webhook, wf_webhook_test) \
    MAKE(Webhook, SetWebhookSecret, ADMIN, SET_WEBHOOK_SECRET, set_webhook_secret, wf_webhook_secret_set, wf_set_webhook_secret) \
    WRITE(Tracker, TestTracker, ADMIN, TEST_TRACKER, test_tracker, wf_tracker_test) \
    MAKE(Tracker, SetTrackerSecret, ADMIN, SET_TRACKER_SECRET, set_tracker_secret, wf_tracker_secret_set, wf_set_tracker_secret) \
    NODE(TRACKER_REPORT, tracker_report, wf_tracker_report) \
    LOOK(Settings, GetSettings, VIEWER, wf_get_settings, wf_query_settings) \
    MAKE(Settings, UpdateSettings, ADMIN, UPDATE_SETTINGS, update_settings, wf_settings_update, wf_update_settings) \
    MAKE(Settings, SetS3Secret, ADMIN, SET_S3_SECRET, set_s3_secret, wf_settings_set_s3_secret, wf_set_s3_secret) \
    MAKE(Settings, SetBackupKey, ADMIN, SET_BACKUP_KEY, set_backup_key, wf_settings_set_backup_key, wf_set_backup_key) \
    MAKE(Settings, ImportSettings, ADMIN, IMPORT_SETTINGS, import_settings, wf_settings_import, wf_import_settings) \
    NODE(SEED_SETTINGS, seed_settings, wf_settings_seed) \
    NODE(OUTBOUND_RESULT, outbound_result, wf_outbound_result) \
    READ(Redaction, GetRedactableText, ADMIN, NULL, wf_query_redactable_text) \
    READ(Redaction, PreviewRedaction, ADMIN, NULL, wf_query_redaction_preview) \
    WRITE(Redaction, RedactText, ADMIN, REDACT_TEXT, redact_text, wf_redact_text) \
    MAKE(Redaction, EraseUser, ADMIN, ERASE_USER, erase_user, wf_user_erase, wf_erase_user) \
    READ(Redaction, ListRedactions, ADMIN, NULL, wf_query_redactions) \
    READ(Log, ListEvents, VIEWER, NULL, query_events) \
    LOOK(Log, WatchEvents, VIEWER, wf_watch_events, NO_QUERY) \
    LOOK(Log, SearchEvents, VIEWER, wf_search_log, NO_QUERY) \
    LOOK(Log, VerifyLog, VIEWER, wf_verify_log, NO_QUERY) \
    LOOK(Log, GetRequestOutcome, VIEWER, wf_get_request_outcome, NO_QUERY) \
    LOOK(Log, ExportLog, VIEWER, wf_export_log, NO_QUERY) \
    HANDLE(Cluster, GetClusterStatus, VIEWER, wf_get_cluster_status) \
    MAKE(Cluster, AddMember, ADMIN, ADD_MEMBER, add_member, wf_member_add, wf_add_member) \
    MAKE(Cluster, AssignMember, ADMIN, ASSIGN_MEMBER, assign_member, wf_member_assign, wf_assign_member) \
    MAKE(Cluster, RemoveMember, ADMIN, REMOVE_MEMBER, remove_member, wf_member_remove, wf_remove_member) \
    WRITE(Cluster, MoveMember, ADMIN, MOVE_MEMBER, move_member, wf_member_move) \
    WRITE(Cluster, SetSecondAddress, ADMIN, SET_SECOND_ADDRESS, set_second_address, wf_second_address_set) \
    MAKE(Cluster, InviteMember, ADMIN, INVITE_MEMBER, invite_member, wf_invitation_create, wf_invite_member) \
    HANDLE(Cluster, PrepareRenewal, ADMIN, wf_prepare_renewal) \
    HANDLE(Cluster, InstallCertificate, ADMIN, wf_install_certificate) \
    LOOK(Cluster, GetCa, VIEWER, wf_get_ca, NO_QUERY) \
    WRITE(Cluster, SetCaStorage, ADMIN, SET_CA_STORAGE, set_ca_storage, wf_ca_set_storage) \
    MAKE(Cluster, AddCa, ADMIN, ADD_CA, add_ca, wf_ca_add, wf_add_ca) \
    WRITE(Cluster, DropCa, ADMIN, DROP_CA, drop_ca, wf_ca_drop) \
    WRITE(Cluster, RenewCertificates, ADMIN, RENEW_CERTIFICATES, renew_certificates, wf_ca_renew) \
    NODE(CA_REPORT, ca_report, wf_ca_report) \
    HANDLE(Cluster, GetSkipStatus, ADMIN, wf_get_skip_status) \
    HANDLE(Cluster, SkipWork, ADMIN, wf_skip_work) \
    NODE(SKIP, skip, wf_skips_add) \
    WRITE(Cluster, UnskipWork, ADMIN, UNSKIP_WORK, unskip_work, wf_skips_clear) \
    READ(Cluster, GetAutopilot, VIEWER, NULL, wf_query_autopilot) \
    WRITE(Cluster, SetAutopilot, ADMIN, SET_AUTOPILOT, set_autopilot, wf_stand_ins_switch) \
    HANDLE(Cluster, TransferLeadership, ADMIN, wf_transfer) \
    HANDLE(Cluster, TakeSnapshot, ADMIN, wf_take_snapshot) \
    LOOK(Debug, GetDebugInfo, ADMIN, wf_get_debug_info, NO_QUERY) \
    MAKE(Cluster, TakeBackup, ADMIN, TAKE_BACKUP, take_backup, wf_cluster_backup, wf_backup) \
    LOOK(Doctor, Diagnose, VIEWER, wf_diagnose, NO_QUERY) \
    LOOK(Doctor, GetServerChecks, VIEWER, wf_get_server_checks, NO_QUERY) \
    HANDLE(Debug, RetryWork, ADMIN, wf_retry_work) \
    HANDLE(Doctor, RunChecks, RESPONDER, wf_run_checks) \
    WRITE(Doctor, AcceptProblem, RESPONDER, ACCEPT_PROBLEM, accept_problem, wf_problem_accept) \
    NODE(PROBLEMS, problems, wf_problems_note) \
    HANDLE(Access, WhoAmI, UNSPECIFIED, wf_who_am_i) \
    MAKE(Access, CreateToken, VIEWER, CREATE_TOKEN, create_token, wf_token_create, wf_create_token) \
    READ(Access, ListTokens, VIEWER, wf_allow_list_tokens, query_tokens) \
    WRITE(Access, RevokeToken, VIEWER, REVOKE_TOKEN, revoke_token, wf_token_revoke) \
    WRITE(Access, GrantRole, ADMIN, GRANT_ROLE, grant_role, wf_role_grant) \
    WRITE(Access, RevokeRole, ADMIN, REVOKE_ROLE, revoke_role, wf_user_remove) \
    READ(Access, GetCommandRole, VIEWER, NULL, query_command_role) \
    WRITE(Access, SetCommandRole, ADMIN, SET_COMMAND_ROLE, set_command_role, wf_command_role_set) \
    MAKE(Access, RevokeCertificate, ADMIN, REVOKE_CERTIFICATE, revoke_certificate, wf_certificate_revoke, wf_revoke_certificate) \
    READ(Access, ListRevokedCertificates, ADMIN, NULL, query_revoked) \
    LOOK(Access, ListGrants, VIEWER, wf_list_grants, wf_query_grants) \
    WRITE(Access, AdoptGrants, VIEWER, ADOPT_GRANTS, adopt_grants, wf_grants_adopt) \
    READ(Access, ListAuditEntries, ADMIN, NULL, wf_query_audit_log) \
    READ(Access, GetEvidence, ADMIN, NULL, wf_query_evidence) \
    MAKE(Session, CreateLoginLink, VIEWER, CREATE_SESSION, create_session, wf_login_create, wf_create_login_link) \
    LOOK(Session, ListSessions, VIEWER, wf_list_sessions, wf_query_sessions) \
    WRITE(Session, RevokeSessions, VIEWER, REVOKE_SESSIONS, revoke_sessions, wf_logins_revoke) \
    MAKE(Session, LogOut, VIEWER, LOG_OUT, log_out, wf_login_end, wf_log_out) \
    READ(Session, GetOidc, ADMIN, NULL, wf_query_oidc) \
    MAKE(Session, SetOidc, ADMIN, SET_OIDC, set_oidc, wf_oidc_set, wf_set_oidc) \
    NODE(OPEN_SESSION, open_session, wf_login_open) \
    NODE(OIDC_SESSION, oidc_session, KEEPS("a demotion and the groups sent", wf_login_by_oidc)) \
    NODE(OIDC_CHECK, oidc_check, wf_oidc_check) \
    LOOK(Scim, GetScim, ADMIN, wf_get_scim, wf_query_scim) \
    MAKE(Scim, CreateScimToken, ADMIN, CREATE_SCIM_TOKEN, create_scim_token, wf_scim_token_create, wf_create_scim_token) \
    WRITE(Scim, DisableScim, ADMIN, DISABLE_SCIM, disable_scim, wf_scim_disable) \
    NODE(SCIM, scim, wf_scim_apply) \
    NODE(EMAIL_LOGIN, email_login, wf_login_by_email) \
    MAKE(Encryption, RotateKey, ADMIN, ROTATE_KEY, rotate_key, wf_key_rotation_start, wf_rotate_key) \
    READ(Encryption, GetKeyRotation, ADMIN, NULL, wf_query_key_rotation) \
    NODE(KEY_ROTATION, key_rotation, wf_key_rotation_step) \
    MAKE(Account, InviteUser, ADMIN, INVITE_USER, invite_user, wf_user_invite, wf_invite_user) \
    WRITE(Account, SetLoginEmail, VIEWER, SET_LOGIN_EMAIL, set_login_email, wf_login_email_set) \
    WRITE(Account, ProposeContacts, ADMIN, PROPOSE_CONTACTS, propose_contacts, wf_contacts_propose) \
    WRITE(Account, ConfirmContacts, RESPONDER, CONFIRM_CONTACTS, confirm_contacts, wf_contacts_confirm) \
    WRITE(Account, ConfirmDeactivations, ADMIN, CONFIRM_DEACTIVATIONS, confirm_deactivations, wf_deactivations_confirm) \
    WRITE(Account, ReactivateUsers, ADMIN, REACTIVATE_USERS, reactivate_users, wf_users_reactivate) \
    LOOK(Account, ListAccounts, VIEWER, wf_list_accounts, wf_query_accounts) \
    HANDLE(Account, GetClientConfig, VIEWER, wf_get_client_config) \
    MAKE(User, UpdateUser, VIEWER, UPDATE_USER, update_user, wf_user_update, wf_update_user) \
    READ(User, GetUser, VIEWER, NULL, query_user) \
    READ(User, ListUsers, VIEWER, NULL, query_users) \
    LOOK(Report, GetPagerReport, VIEWER, wf_get_report, NO_QUERY) \
    LOOK(Report, GetPagerReview, VIEWER, wf_get_report, NO_QUERY) \
    LOOK(Report, ListReportAlerts, VIEWER, wf_get_report, NO_QUERY) \
    LOOK(Report, GetReliabilityReport, VIEWER, wf_get_report, NO_QUERY) \
    LOOK(Report, ListReportIncidents, VIEWER, wf_get_report, NO_QUERY) \
    LOOK(Report, GetShadowReport, VIEWER, wf_get_report, NO_QUERY) \
    LOOK(Report, GetOnCallHours, VIEWER, wf_get_report, NO_QUERY) \
    LOOK(Report, ListInterruptions, VIEWER, wf_get_report, NO_QUERY) \
    READ(HolidayCalendar, ListHolidays, VIEWER, NULL, wf_query_holidays) \
    LOOK(HolidayCalendar, ParseHolidays, RESPONDER, wf_parse_holidays, NO_QUERY) \
    READ(Report, GetRetention, VIEWER, NULL, wf_query_retention) \
    WRITE(Report, SetRetention, ADMIN, SET_RETENTION, set_retention, wf_retention_set) \
    WRITE(Report, SetEventArchive, ADMIN, SET_EVENT_ARCHIVE, set_event_archive, wf_archiving_set) \
    NODE(MAIL_REPORT, mail_report, wf_report_mail) \
    MAKE(Config, StageChanges, RESPONDER, STAGE_CHANGES, stage_changes, wf_changes_stage, wf_stage_changes) \
    WRITE(Config, ApplyChanges, RESPONDER, APPLY_CHANGES, apply_changes, wf_changes_apply) \
    LOOK(Config, PlanChanges, ADMIN, wf_plan_changes, NO_QUERY) \
    LOOK(Preview, PreviewChanges, VIEWER, wf_preview_changes, NO_QUERY) \
    LOOK(Config, PreviewImport, ADMIN, wf_preview_import, NO_QUERY) \
    LOOK(Migration, ReplayAlerts, ADMIN, wf_replay_alerts, NO_QUERY) \
    READ(Migration, ListGoLiveChecks, VIEWER, NULL, wf_query_go_live_checks) \
    READ(Migration, ListImportRecords, ADMIN, NULL, wf_query_import_records) \
    READ(Config, ListDependents, VIEWER, NULL, wf_query_dependents_and_keys) \
    READ(Name, GetDisplayNames, VIEWER, NULL, wf_query_display_names) \
    WF_KINDS(WF_KIND_METHODS, WRITE, READ) \
    MAKE(Schedule, CreateSchedule, RESPONDER, CREATE_SCHEDULE, create_schedule, wf_schedule_create, wf_create_schedule) \
    MAKE(Schedule, UpdateSchedule, RESPONDER, UPDATE_SCHEDULE, update_schedule, wf_schedule_update, wf_update_schedule) \
    WRITE(Schedule, DeleteSchedule, RESPONDER, DELETE_SCHEDULE, delete_schedule, wf_schedule_delete) \
    WRITE(Schedule, RenameSchedule, RESPONDER, RENAME_SCHEDULE, rename_schedule, wf_schedule_rename) \
    READ(Schedule, GetSchedule, VIEWER, NULL, GENERIC) \
    READ(Schedule, ListSchedules, VIEWER, NULL, GENERIC) \
    LOOK(Schedule, GetOnCall, VIEWER, wf_read_as_of_now, wf_query_on_call) \
    LOOK(Schedule, GetShifts, VIEWER, wf_get_shifts, wf_query_shifts) \
    LOOK(Schedule, ListRisks, VIEWER, wf_read_as_of_now, wf_query_risks) \
    WRITE(Schedule, CreateOverride, RESPONDER, CREATE_OVERRIDE, create_override, wf_override_create) \
    WRITE(Schedule, DeleteOverride, RESPONDER, DELETE_OVERRIDE, delete_override, wf_override_delete) \
    WRITE(Schedule, OfferShift, RESPONDER, OFFER_SHIFT, offer_shift, wf_shift_offer) \
    WRITE(Schedule, AcceptShift, RESPONDER, ACCEPT_SHIFT, accept_shift, wf_shift_accept) \
    WRITE(Schedule, DeclineShift, RESPONDER, DECLINE_SHIFT, decline_shift, wf_shift_decline) \
    MAKE(Schedule, RequestTimeOff, RESPONDER, REQUEST_TIME_OFF, request_time_off, wf_time_off_request, wf_request_time_off) \
    WRITE(Availability, DeleteTimeOff, RESPONDER, DELETE_TIME_OFF, delete_time_off, wf_time_off_delete) \
    LOOK(Availability, ListTimeOff, VIEWER, wf_list_time_off, wf_query_time_off) \
    LOOK(Availability, ListConflicts, VIEWER, wf_list_conflicts, wf_query_conflicts) \
    LOOK(Availability, ListCoverCandidates, VIEWER, wf_list_cover_candidates, wf_query_cover_candidates) \
    LOOK(Schedule, ListUserShifts, VIEWER, wf_list_user_shifts, wf_query_user_shifts) \
    LOOK(Schedule, ListCoverRequests, VIEWER, wf_list_cover_requests, wf_query_cover_requests_and_conflicts) \
    LOOK(Policy, PreviewPolicy, VIEWER, wf_read_as_of_now, wf_query_policy_preview) \
    WRITE(Schedule, TakePager, RESPONDER, TAKE_PAGER, take_pager, wf_pager_take) \
    LOOK(Shift, GetTeamTimeline, VIEWER, wf_get_team_timeline, wf_query_team_timeline) \
    LOOK(Shift, GetHandoff, VIEWER, wf_read_as_of_now, wf_query_handoff) \
    WRITE(Shift, SetHandoffNote, RESPONDER, SET_HANDOFF_NOTE, set_handoff_note, wf_handoff_note_set) \
    LOOK(Probe, GetProbe, VIEWER, wf_get_probe, wf_query_probe) \
    READ(Probe, ListProbes, VIEWER, NULL, wf_query_probes) \
    READ(Probe, ListProbeFailures, VIEWER, NULL, wf_query_probe_failures) \
    NODE(PROBE_VERDICT, probe_verdict, wf_probe_verdict) \
    MAKE(Probe, SetProbeCredentials, RESPONDER, SET_PROBE_CREDENTIALS, set_probe_credentials, wf_probe_credentials_set, wf_set_probe_credentials) \
    NODE(VITAL_MEASURED, vital_measured, wf_vital_measured) \
    WRITE(Service, RenameService, RESPONDER, RENAME_SERVICE, rename_service, wf_service_rename) \
    WRITE(Service, AdvanceService, RESPONDER, ADVANCE_SERVICE, advance_service, wf_lifecycle_advance) \
    WRITE(Service, SetCheck, RESPONDER, SET_CHECK, set_check, wf_lifecycle_set_check) \
    READ(Service, GetReadiness, VIEWER, NULL, wf_query_readiness) \
    READ(Service, GetDependencies, VIEWER, NULL, wf_query_dependencies) \
    READ(Service, GetBoard, VIEWER, NULL, wf_query_board) \
    READ(Runbook, GetRunbook, VIEWER, NULL, GENERIC) \
    READ(Runbook, ListRunbooks, VIEWER, NULL, wf_query_runbooks) \
    READ(Runbook, ListRunbookVersions, VIEWER, NULL, wf_query_runbook_versions) \
    READ(Runbook, GetAlertRunbook, VIEWER, NULL, wf_query_alert_runbook) \
    WRITE(Change, ReportChange, RESPONDER, REPORT_CHANGE, report_change, wf_change_report) \
    READ(Change, ListChanges, VIEWER, NULL, wf_query_changes) \
    LOOK(Service, GetServiceActivity, VIEWER, wf_read_as_of_now, wf_query_service_activity) \
    MAKE(Service, CreateRoutingKey, RESPONDER, CREATE_ROUTING_KEY, create_routing_key, wf_routing_key_create, wf_create_routing_key) \
    WRITE(Service, DeleteRoutingKey, RESPONDER, DELETE_ROUTING_KEY, delete_routing_key, wf_routing_key_delete) \
    READ(Service, ListRoutingKeys, VIEWER, NULL, wf_query_routing_keys) \
    READ(Service, GetRoutingKey, VIEWER, NULL, wf_query_routing_key) \
    MAKE(Service, UpdateRoutingKey, RESPONDER, UPDATE_ROUTING_KEY, update_routing_key, wf_routing_key_update, wf_update_routing_key) \
    HANDLE(Service, ListIntegrationTypes, VIEWER, wf_list_integration_types) \
    NODE(REJECTIONS, rejections, wf_routing_key_rejections) \
    MAKE(Mailbox, SetMailboxSecret, ADMIN, SET_MAILBOX_SECRET, set_mailbox_secret, wf_mailbox_secret_set, wf_set_mailbox_secret) \
    NODE(MAILBOX, mailbox, wf_mailbox_polled) \
    NODE(REFRESH_TOKEN, refresh_token, wf_refresh_token_store) \
    MAKE(Provider, SetProviderSecret, ADMIN, SET_PROVIDER_SECRET, set_provider_secret, wf_provider_secret_set, wf_set_provider_secret) \
    READ(Provider, GetProvider, VIEWER, NULL, wf_query_provider) \
    READ(Provider, ListProviders, VIEWER, NULL, wf_query_providers) \
    HANDLE(Provider, ListProviderKinds, VIEWER, wf_list_provider_kinds) \
    HANDLE(Provider, TestProvider, ADMIN, wf_test_provider) \
    NODE(SOUNDING, sounding, wf_sounding_note) \
    NODE(CHAT_MEMBERS, chat_members, wf_chat_matches_update) \
    WRITE(Vital, PushVital, RESPONDER, PUSH_VITAL, push_vital, wf_vital_push) \
    MAKE(Contact, CreateContact, VIEWER, CREATE_CONTACT, create_contact, wf_contact_create, wf_create_contact) \
    WRITE(Contact, VerifyContact, VIEWER, VERIFY_CONTACT, verify_contact, KEEPS("the count of wrong codes", wf_contact_verify)) \
    WRITE(Contact, UpdateContact, RESPONDER, UPDATE_CONTACT, update_contact, wf_contact_update) \
    WRITE(Contact, DeleteContact, VIEWER, DELETE_CONTACT, delete_contact, wf_contact_delete) \
    WRITE(Contact, TestContact, RESPONDER, TEST_CONTACT, test_contact, wf_contact_test) \
    READ(Contact, ListContacts, RESPONDER, NULL, wf_query_contacts) \
    LOOK(Contact, GetContactCard, RESPONDER, wf_get_contact_card, wf_query_contact_card) \
    MAKE(Calendar, CreateCalendar, VIEWER, CREATE_CALENDAR, create_calendar, wf_calendar_create, wf_create_calendar) \
    WRITE(Calendar, RevokeCalendar, VIEWER, REVOKE_CALENDAR, revoke_calendar, wf_calendar_revoke) \
    READ(Calendar, ListCalendars, VIEWER, NULL, wf_query_calendars) \
    WRITE(Alert, CallPeople, RESPONDER, CALL_PEOPLE, call_people, wf_people_call) \
    READ(Alert, PreviewTeamPages, VIEWER, NULL, wf_query_team_pages) \
    WRITE(Alert, TriggerAlert, RESPONDER, TRIGGER_ALERT, trigger_alert, wf_alert_trigger) \
    WRITE(Alert, AcknowledgeAlert, RESPONDER, ACKNOWLEDGE_ALERT, acknowledge_alert, wf_alert_acknowledge) \
    WRITE(Alert, SnoozeAlert, RESPONDER, SNOOZE_ALERT, snooze_alert, wf_alert_snooze) \
    WRITE(Alert, EscalateAlert, RESPONDER, ESCALATE_ALERT, escalate_alert, wf_alert_escalate) \
    WRITE(Alert, ReassignAlert, RESPONDER, REASSIGN_ALERT, reassign_alert, wf_alert_reassign) \
    WRITE(Alert, MoveAlert, RESPONDER, MOVE_ALERT, move_alert, wf_alert_move) \
    WRITE(Alert, HoldAlerts, RESPONDER, HOLD_ALERTS, hold_alerts, wf_alerts_hold) \
    WRITE(Alert, ReleaseAlerts, RESPONDER, RELEASE_ALERTS, release_alerts, wf_alerts_release) \
    READ(Alert, GetOutage, VIEWER, NULL, wf_query_outage) \
    WRITE(Alert, MergeAlert, RESPONDER, MERGE_ALERT, merge_alert, wf_alert_merge) \
    WRITE(Alert, UnacknowledgeAlert, RESPONDER, UNACKNOWLEDGE_ALERT, unacknowledge_alert, wf_alert_unacknowledge) \
    WRITE(Alert, BulkUpdateAlerts, RESPONDER, BULK_UPDATE_ALERTS, bulk_update_alerts, wf_alerts_bulk_update) \
    WRITE(Alert, AddAlertNote, RESPONDER, ADD_ALERT_NOTE, add_alert_note, wf_alert_note_add) \
    READ(Alert, ListAlertNotes, VIEWER, NULL, wf_query_alert_notes) \
    READ(Alert, ListAlertOccurrences, VIEWER, NULL, wf_query_occurrences) \
    NODE(ALERT_EDIT, alert_edit, KEEPS("the key's quota", wf_alert_edit)) \
    WRITE(Alert, AttachAlert, RESPONDER, ATTACH_ALERT, attach_alert, wf_muster_attach) \
    WRITE(Alert, CallCommander, RESPONDER, CALL_COMMANDER, call_commander, wf_commanders_call) \
    WRITE(Alert, ResolveAlert, RESPONDER, RESOLVE_ALERT, resolve_alert, wf_alert_resolve) \
    READ(Alert, GetAlert, VIEWER, NULL, wf_query_alert) \
    READ(Alert, ListAlerts, VIEWER, NULL, wf_query_alerts) \
    LOOK(Alert, ProveAlert, VIEWER, wf_read_as_of_now, wf_query_proof) \
    READ(Alert, MatchAlerts, VIEWER, NULL, wf_query_match_preview) \
    LOOK(Alert, SimulateAlert, VIEWER, wf_read_as_of_now, wf_query_simulation) \
    NODE(INTAKE, intake, KEEPS("the key's quota, and pings of a deleted heartbeat", wf_routing_key_intake)) \
    NODE(OUTCOME, outcome, wf_outbox_outcome) \
    NODE(ANSWER, answer, wf_answer_page) \
    NODE(BUTTON, button, wf_answer_button) \
    NODE(CHAT, chat, KEEPS("the chat's request ID", wf_chat_obey)) \
    NODE(REPLY, reply, wf_answer_sms) \
    NODE(HOTLINE_REPORT, hotline_report, wf_hotline_report) \
    READ(Hotline, ListHotlineCalls, VIEWER, NULL, wf_query_hotline_calls) \
    NODE(SPOOL, spool, wf_spooled_merge) \
    NODE(SIGNAL, signal, wf_spooled_signal) \
    NODE(DISTRESS, distress, wf_distress) \
    NODE(TICK, tick, wf_cluster_tick) \
    NODE(GENESIS, genesis, wf_cluster_genesis) \
    NODE(REDEEM_INVITATION, redeem_invitation, wf_invitation_redeem) \
    NODE(REFUSALS, refusals, wf_audit_refusals) \
    NODE(TOKEN_USE, token_use, wf_credentials_used) \
    NODE(MEMBERS, members, wf_members_note) \
    NODE(LIVENESS, liveness, wf_liveness_note) \
    NODE(SET_ASIDE, set_aside, wf_set_aside_note) \
    NODE(PATHS, paths, wf_paths_note) \
    NODE(COMPACTED, compacted, wf_compaction_report) \
    NODE(AUTOPILOT, autopilot, wf_stand_in_plan) \
    NODE(RENEW_CLOCK, renew_clock, wf_clock_renew) \
    NODE(ACME, acme, wf_acme_store) \
    NODE(MIGRATE, migrate, wf_cluster_migrate) \
    NODE(EXTEND_SCHEDULE, extend_schedule, wf_schedule_extend)
#define WF_METHOD_PATH(service, method) "/watchfire.v1." #service "Service/" #method
// clang-format on

// What a request is about, for the audit: the id of its incident, else its token or user. In place.
const char *wf_target_of(const ProtobufCMessage *request);

// Whether a role includes what the least one may do. INGEST may send events and nothing else, and
// UNSPECIFIED is asked of nobody.
bool wf_role_suffices(int role, int least);

// PERMISSION_DENIED for whoever has less than that role: NO_ROLE or ROLE_TOO_LOW.
int wf_check_role(const char *name, int role, int least, struct wf_err *err);

// Whether the caller may call the method of that path, which needs that role. PERMISSION_DENIED for
// a role that is too low, OUT_OF_SCOPE for a token that is not for the service, and PROVISIONAL_SESSION for
// what such a session cannot do. An auditor needs only the viewer role for the audit log and the evidence.
int wf_check_call(const struct wf_principal *who, const char *path, int least, struct wf_err *err);

#endif
