// SPDX-License-Identifier: Apache-2.0
// Calls from a lower folder of src/state into a higher one, which it may not include. registry.c fills
// the struct. The hook `name` is the function wf_name(), documented in the header named above it.
//
// Hooks are plain synchronous calls. Their order is part of the state machine's behaviour, and so of the
// digest. Before you add a hook, try to move the function down or its caller up.
#ifndef WF_STATE_HOOKS_H
#define WF_STATE_HOOKS_H

#include "state/core/facts.h"

struct wf_alert;
struct wf_chosen;
struct wf_kind;
struct wf_shift_changes;

struct wf_hooks {
    // The handler of each kind of timer, indexed by enum wf_due (state/core/due.h).
    void (*const *timers)(struct wf_op *op, const char *id);
    int n_timers;
    // The kinds of resources that people configure (state/core/resources/things.h).
    const struct wf_kind *const *kinds;
    int n_kinds;

    // state/oncall/calendars.h, for access
    void (*calendars_drop_owner)(struct wf_op *op, const char *user);

    // state/oncall/shifts.h, for access
    const char *(*shifts_without)(struct wf_op *op, const char *user);

    // state/incident/roles.h, for access
    void (*roles_access_changed)(struct wf_op *op);

    // state/accounts/deactivation.h, for demotions
    void (*deactivations_hold_recent)(struct wf_op *op);

    // state/policies/conflicts.h, for shift_report
    void (*conflicts_report)(struct wf_op *op, const struct wf_shift_changes *changes,
                             Wf__ShiftReport *report);

    // state/services/memo.h, for near
    const Wf__Service *(*memo_service)(struct wf_op *op, const char *name);

    // state/policies/risks.h, for overrides, schedule
    void (*risks_alarm)(struct wf_op *op, const char *schedule, wf_unix_ms ends,
                        const char *sentence);
    size_t (*risks_of_override)(struct wf_op *op, const Wf__Override *o, Wf__Risk ***out);

    // state/alerts/alerts.h, for access, grants, incident
    void (*alerts_look)(struct wf_op *op, const char *service);
    void (*alerts_look_for)(struct wf_op *op, const char *user);

    // state/responders/commanders.h, for schedule
    void (*commanders_changed)(struct wf_op *op, const void *before, const void *after);
    void (*commanders_check)(struct wf_op *op, const Wf__Schedule *old, const Wf__Schedule *s);

    // state/responders/excused.h, for membership
    void (*excuse_from_incident)(struct wf_op *op, const Wf__Incident *inc, const char *user);

    // state/alerts/ledger.h, for near
    void (*ledger_put)(struct wf_op *op, const Wf__Actor *by, int64_t subject, Wf__PagerRecord *r,
                       const char *sentence);
    Wf__PagerRecord *(*ledger_record)(struct wf_op *op, int action, wf_unix_ms meant);

    // state/responders/muster.h, for incident
    void (*muster_declared)(struct wf_op *op, const Wf__Incident *inc, struct wf_alert *a);
    bool (*muster_declaring)(struct wf_op *op, const char *alert, Wf__Incident *inc,
                             struct wf_alert *a);

    // state/escalation/no_steps.h, for events
    void (*no_steps_event)(struct wf_op *op, const Wf__Event *e);

    // state/self_monitoring/owners.h, for grants, near
    const Wf__Service *(*owners)(struct wf_db *db, struct wf_arena *a, struct wf_chosen *admins);
    void (*owners_admins)(struct wf_db *db, struct wf_arena *a, struct wf_chosen *admins);
    void (*owners_raise)(struct wf_op *op, const char *key, bool urgent, const char *summary,
                         const Wf__MessageFacts *facts);
    void (*owners_resolve)(struct wf_op *op, const char *key, const char *why);

    // state/responders/requests.h, for events, incident
    void (*requests_follow_event)(struct wf_op *op, uint64_t incident, const Wf__Event *e);
    void (*requests_follow_offers)(struct wf_op *op, const Wf__Incident *inc);

    // state/responders/summons.h, for incident
    void (*summons_look)(struct wf_op *op, const Wf__Incident *inc);

    // state/chat/messages/chat.h, for events
    void (*chat_announce)(struct wf_op *op, uint64_t incident, const Wf__Event *e);

    // state/contact_methods/contacts.h, for access, grants, users
    void (*contacts_check_defaults)(struct wf_op *op, const Wf__User *u);
    void (*contacts_drop)(struct wf_op *op, const char *user);
    void (*contacts_follow_defaults)(struct wf_op *op, const char *user);
    bool (*contacts_reach)(struct wf_db *db, struct wf_arena *a, const char *user,
                           Wf__Urgency urgency);

    // state/notices/notices.h, for grants, schedule, shifts
    void (*notices_changed)(struct wf_op *op, const Wf__Schedule *old, const Wf__Schedule *s);
    void (*notices_check)(struct wf_op *op, const Wf__Schedule *old, const Wf__Schedule *s);
    void (*notices_look)(struct wf_op *op, const Wf__Schedule *s);
    void (*notices_warn)(struct wf_op *op, const char *user, const struct wf_notice *notice);
    bool (*notices_assigned)(struct wf_op *op, const char *user, const struct wf_notice *notice);
    void (*notices_tell_of_shifts)(struct wf_op *op, const char *user, const char *schedule,
                                   const struct wf_notice *notice);

    // state/notices/shift_news.h, for due
    void (*shift_news_send)(struct wf_op *op);

    // state/notices/shift_notices.h, for overrides, shift_report
    void (*notify_cover)(struct wf_op *op, int event, Wf__Override *const *list, size_t n);
    void (*notify_time_off_conflict)(struct wf_op *op, const Wf__Override *shifts, bool requested);
    void (*notify_shift_changes)(struct wf_op *op, const Wf__ShiftReport *report);

    // state/notices/shift_reminders.h, for users
    void (*shift_reminders_check)(struct wf_op *op, const Wf__User *u);
    void (*shift_reminders_follow)(struct wf_op *op, const Wf__User *u);

    // state/notices/task_notices.h, for tasks
    bool (*task_notices_send)(struct wf_op *op, uint64_t incident, const Wf__Task *before,
                              const Wf__Task *after);

    // state/alert_rules/clocks.h, for schedule
    void (*clock_keep)(struct wf_op *op, const char *time_zone);

    // state/degraded/alone.h, for due
    bool (*alone_settles)(int due_kind);

    // state/degraded/updates.h, for due
    wf_unix_ms (*updates_wait)(struct wf_op *op, int due_kind, const char *id);

    // state/degraded/posts.h, for incident
    int64_t (*declared_alert)(struct wf_op *op, const char *alert, uint64_t *incident);

    // state/degraded/spooled.h, for principal
    const char *(*spooled_alarm)(struct wf_arena *a, const Wf__Command *c);

    // state/members/settings.h, for incident
    const char *(*settings_call_url)(struct wf_op *op);

    // state/status_page/auto_post.h, for alerts
    void (*auto_post_follow)(struct wf_op *op, const struct wf_alert *a);

    // state/status_page/news.h, for outbox
    void (*news_over)(struct wf_op *op, const Wf__Page *p, bool arrived);
    void (*news_put_off)(struct wf_op *op, const Wf__Page *p);
    void (*news_resume)(struct wf_op *op);
    bool (*news_wanted)(struct wf_op *op, const Wf__Page *p);

    // state/backup_pager/takeover.h, for alerts, holds, outbound/queue
    void (*primary_follow)(struct wf_op *op, const struct wf_alert *a);
    Wf__Hold *(*primary_hold)(struct wf_op *op, const struct wf_alert *a);
    bool (*primary_has_begun)(struct wf_op *op, const struct wf_alert *a);
    bool (*primary_resolves_others)(struct wf_op *op, const Wf__Alert *m);
    void (*primary_worsened)(struct wf_op *op, const struct wf_alert *a);
    void (*primary_release)(struct wf_op *op, const struct wf_alert *a);
    void (*primary_paged_alone)(struct wf_op *op, struct wf_alert *a, wf_unix_ms at);
    void (*primary_result)(struct wf_op *op, const Wf__PagerRecord *sent,
                           const Wf__OutboundResultCommand *c);

    // state/outbound/rounds.h, for outbox
    void (*outbound_over)(struct wf_op *op, const Wf__Page *p, const Wf__Attempt *arrived);
    void (*outbound_resume)(struct wf_op *op);

    // state/outbound/audience.h, for incident, spooled_post
    void (*audience_pass_on)(struct wf_op *op, const Wf__Incident *from, const Wf__Incident *to);
    void (*audience_record)(struct wf_op *op, uint64_t seq, Wf__SpooledPost *post);

    // state/outbound/fan_out.h, for events
    void (*outbound_event)(struct wf_op *op, const Wf__Event *e);

    // state/status_page/stories.h, for incident
    void (*story_merge)(struct wf_op *op, const char *duplicate, const char *into);

    // state/status_page/incident_times.h, for incident
    void (*times_share)(struct wf_op *op, Wf__Incident *inc);

    // state/outages/symptom_services.h, for incident
    void (*symptom_services_keep)(struct wf_op *op, Wf__Incident *inc);

    // state/postmortems/actions.h, for tasks
    void (*action_update)(struct wf_op *op, const Wf__UpdateActionRequest *r);

    // state/status_page/added_components.h, for incident
    void (*added_components_update)(struct wf_op *op, const Wf__Incident *inc);

    // state/customers/summary.h, for incident, status
    void (*customers_look)(struct wf_op *op, const Wf__Incident *inc);

    // state/customers/tickets.h, for sitrep
    const char *(*support_in_words)(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc);

    // state/drills/drill.h, for alert_requests, escalation, events, incident, sitrep, summons
    void (*drill_acknowledged)(struct wf_op *op, const struct wf_alert *call);
    bool (*drill_choose)(struct wf_op *op, const Wf__Incident *inc, struct wf_chosen *c);
    void (*drill_mark)(struct wf_op *op, uint64_t incident, Wf__Event *e);
    bool (*drill_may_call)(struct wf_op *op, const Wf__Incident *inc, const char *user);
    int64_t (*drill_sitrep_s)(struct wf_op *op, const Wf__Incident *inc);

    // state/commander/loop.h, for incident
    void (*loop_look)(struct wf_op *op, const Wf__Incident *inc);

    // state/postmortems/postmortem.h, for incident
    void (*postmortem_begin)(struct wf_op *op, const Wf__Incident *inc);
    void (*postmortem_add_note)(struct wf_op *op, const Wf__Incident *inc, uint64_t seq);

    // state/commander/rotation.h, for roles, summons
    wf_unix_ms (*rotation_go_on)(struct wf_op *op, Wf__Incident *inc);
    void (*rotation_turned)(struct wf_op *op, Wf__Incident *inc);

    // state/apply.h, for audit, spooled, changes, chat
    void (*apply_part)(struct wf_op *op);
    const Wf__Result *(*apply_spooled)(struct wf_op *op, const Wf__Command *cmd);
    const char *(*method_of)(const Wf__Command *cmd);
};

#endif
