// SPDX-License-Identifier: Apache-2.0
// How the api answers each method of state/core/methods.h. Immutable; any thread.
#ifndef WF_API_RULES_H
#define WF_API_RULES_H

#include "rpc/call.h"
#include "state/state.h"
#include "watchfire/v1/common.pb-c.h"

struct wf_api;

enum wf_rule_kind {
    WF_RULE_WRITE,  // becomes a command
    WF_RULE_READ,   // a linearizable query, unless stale is requested
    WF_RULE_LOOK,   // a linearizable read, answered by its own function
    WF_RULE_HANDLER // answered by its own function at once
};

struct wf_rule {
    const char *path;
    const char *service; // such as "watchfire.v1.IncidentService"
    int role;            // watchfire.v1.Role; UNSPECIFIED: any known caller
    enum wf_rule_kind kind;
    int command_case; // of Command.request, if the request becomes a command
    // Checks permissions beyond the role. NULL: no further check.
    int (*allow)(const struct wf_principal *who, const ProtobufCMessage *request,
                 struct wf_err *err);
    // For WF_RULE_HANDLER. who is valid during the call.
    void (*handle)(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
    // For WF_RULE_LOOK. The reader is as new as info states. who and info are valid during the
    // call.
    void (*look)(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                 const Wf__ReadInfo *info);
};

// Finds the rule for a path. NULL if there is none.
const struct wf_rule *wf_rule_find(const char *path);
const struct wf_rule *wf_rule_at(size_t i); // NULL past the end

// True if the method belongs to that service, such as "ClusterService".
bool wf_rule_is_of(const struct wf_rule *r, const char *service);

// The handlers. incident.c
void wf_get_overview(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                     const Wf__ReadInfo *info);
// markdown.c
void wf_render_markdown(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                        const Wf__ReadInfo *info);
// mailbox.c
void wf_set_mailbox_secret(struct wf_api *api, struct wf_call *call,
                           const struct wf_principal *who);

// holidays.c
void wf_parse_holidays(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info);
// support.c
void wf_get_support_reply(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                          const Wf__ReadInfo *info);
// postmortem.c
void wf_export_postmortem(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                          const Wf__ReadInfo *info);
// status.c
void wf_post_status(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_edit_status_post(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_check_draft(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// site.c
void wf_preview_status(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info);
// watch.c
void wf_watch_events(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                     const Wf__ReadInfo *info);
// log.c
void wf_search_log(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info);
void wf_verify_log(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info);
void wf_export_log(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info);
// search.c
void wf_get_report(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info);

// probe.c
void wf_set_probe_credentials(struct wf_api *api, struct wf_call *call,
                              const struct wf_principal *who);
void wf_get_probe(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                  const Wf__ReadInfo *info);
// user.c
void wf_update_user(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// cluster.c
void wf_get_cluster_status(struct wf_api *api, struct wf_call *call,
                           const struct wf_principal *who);
void wf_revoke_certificate(struct wf_api *api, struct wf_call *call,
                           const struct wf_principal *who);
void wf_add_member(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_assign_member(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_remove_member(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_transfer(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_take_snapshot(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// doctor/diagnosis.c
void wf_diagnose(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                 const Wf__ReadInfo *info);
// doctor/server_checks.c
void wf_get_server_checks(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                          const Wf__ReadInfo *info);
void wf_run_checks(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// enrollment.c
void wf_invite_member(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_prepare_renewal(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_install_certificate(struct wf_api *api, struct wf_call *call,
                            const struct wf_principal *who);
// ca.c
void wf_get_ca(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
               const Wf__ReadInfo *info);
void wf_add_ca(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// skip.c
void wf_get_skip_status(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_skip_work(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// debug.c
void wf_retry_work(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_get_debug_info(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info);
// changes.c
void wf_plan_changes(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                     const Wf__ReadInfo *info);
void wf_stage_changes(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// import.c
void wf_preview_import(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info);
// schedule.c
void wf_create_schedule(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_update_schedule(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// Answers a read whose field "at" is now unless it is given.
void wf_read_as_of_now(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info);
void wf_get_team_timeline(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                          const Wf__ReadInfo *info);
void wf_list_user_shifts(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                         const Wf__ReadInfo *info);
void wf_list_cover_requests(struct wf_api *api, struct wf_call *call,
                            const struct wf_principal *who, const Wf__ReadInfo *info);
void wf_list_time_off(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                      const Wf__ReadInfo *info);
void wf_list_conflicts(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info);
void wf_list_cover_candidates(struct wf_api *api, struct wf_call *call,
                              const struct wf_principal *who, const Wf__ReadInfo *info);
void wf_get_shifts(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   const Wf__ReadInfo *info);
// pager.c
void wf_list_integration_types(struct wf_api *api, struct wf_call *call,
                               const struct wf_principal *who);
void wf_update_routing_key(struct wf_api *api, struct wf_call *call,
                           const struct wf_principal *who);
void wf_create_routing_key(struct wf_api *api, struct wf_call *call,
                           const struct wf_principal *who);
void wf_create_calendar(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_erase_user(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_create_contact(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_get_contact_card(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                         const Wf__ReadInfo *info);
// backup.c
void wf_backup(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// session.c
void wf_create_login_link(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_invite_user(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_get_client_config(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_list_accounts(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                      const Wf__ReadInfo *info);
void wf_list_sessions(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                      const Wf__ReadInfo *info);
void wf_log_out(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// provider.c
void wf_set_oidc(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// settings.c
void wf_get_settings(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                     const Wf__ReadInfo *info);
void wf_update_settings(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_set_s3_secret(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_import_settings(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// keyring.c
void wf_rotate_key(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// provider_kinds.c
void wf_list_provider_kinds(struct wf_api *api, struct wf_call *call,
                            const struct wf_principal *who);
// provider_test.c
void wf_test_provider(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
// access.c
void wf_who_am_i(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_create_token(struct wf_api *api, struct wf_call *call, const struct wf_principal *who);
void wf_set_primary_pager_secret(struct wf_api *api, struct wf_call *call,
                                 const struct wf_principal *who);
void wf_set_webhook_secret(struct wf_api *api, struct wf_call *call,
                           const struct wf_principal *who);
void wf_set_provider_secret(struct wf_api *api, struct wf_call *call,
                            const struct wf_principal *who);
void wf_list_grants(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                    const Wf__ReadInfo *info);
int wf_allow_list_tokens(const struct wf_principal *who, const ProtobufCMessage *request,
                         struct wf_err *err);

#endif
