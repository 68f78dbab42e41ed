// SPDX-License-Identifier: Apache-2.0
#include "state/chat/forms/chat_forms.h"

static const struct wf_chat_option severities[] = {
    {"sev1", "SEV1: most customers cannot use the product"},
    {"sev2", "SEV2: many customers, or a core function"},
    {"sev3", "SEV3: some customers, with a workaround"},
    {"sev4", "SEV4: no customer notices"},
    {0}};
static const struct wf_chat_option kinds[] = {{"investigating", "Investigating"},
                                              {"identified", "Identified"},
                                              {"progress", "Update"},
                                              {"resolved", "Resolved"},
                                              {0}};
static const struct wf_chat_option promises[] = {{"15m", "In 15 minutes"},
                                                 {"30m", "In 30 minutes"},
                                                 {"1h", "In 1 hour"},
                                                 {"2h", "In 2 hours"},
                                                 {0}};
static const struct wf_chat_option anyway[] = {{"yes", "Post even if the check objects"}, {0}};

static const struct wf_chat_option durations[] = {{"15m", "15 minutes"},
                                                  {"30m", "30 minutes"},
                                                  {"1h", "1 hour"},
                                                  {"2h", "2 hours"},
                                                  {"4h", "4 hours"},
                                                  {"8h", "8 hours"},
                                                  {"12h", "12 hours"},
                                                  {"24h", "24 hours"},
                                                  {"3d", "3 days"},
                                                  {"7d", "7 days"},
                                                  {0}};

// clang-format off
#define DURATION(text) \
    {"for", "For how long", WF_CHAT_ONE, .hint = (text), .options = durations, .initial = "1h", .syntax = WF_TYPED_DURATION}

const struct wf_chat_form wf_form_declare = {"Declare an incident", "Declare", "title", true, {
    {"title", "Title", WF_CHAT_LINE, .hint = "What is broken? You become the incident commander."},
    {"severity", "Severity", WF_CHAT_ONE, .options = severities},
    {"services", "Services", WF_CHAT_SEVERAL, .optional = true},
    {"call_url", "Call link", WF_CHAT_LINE, .optional = true, .hint = "Where responders talk, such as a video call."}}};

const struct wf_chat_form wf_form_note = {"Add to timeline", "Add", "text", false, {
    {"incident", "Incident", WF_CHAT_ONE, .optional = false},
    {"text", "Note", WF_CHAT_TEXT, .optional = false}}};

const struct wf_chat_form wf_form_sitrep = {"Post a sitrep", "Post", "broken", false, {
    {"broken", "What is broken", WF_CHAT_TEXT, .optional = false},
    {"impact", "Impact", WF_CHAT_TEXT, .optional = false},
    {"doing", "What is being done", WF_CHAT_TEXT, .optional = false},
    {"who", "Who is working on it", WF_CHAT_TEXT, .optional = false}}};

const struct wf_chat_form wf_form_update = {"Update the status page", "Publish", "body", false, {
    {"kind", "Status", WF_CHAT_ONE, .options = kinds},
    {"body", "Message", WF_CHAT_TEXT, .hint = "Customers read this. Say what is affected, and what they can do meanwhile."},
    {"components", "Components", WF_CHAT_SEVERAL, .optional = true},
    {"operational", "Operational again", WF_CHAT_SEVERAL, .optional = true,
     .hint = "An affected component stays affected until you choose it here, or post that the incident is resolved."},
    {"next", "Next update", WF_CHAT_ONE, .optional = true, .options = promises},
    {"anyway", "Wording check", WF_CHAT_CHECKBOX, .optional = true, .options = anyway,
     .hint = "The check objects to estimates, presumed causes and blame."}}};

const struct wf_chat_form wf_form_snooze = {"Snooze the alert", "Snooze", "for", true, {
    DURATION("It pages again afterwards, unless it is resolved.")}};

const struct wf_chat_form wf_form_reassign = {"Reassign the alert", "Reassign", "person", true, {
    {"person", "To a person", WF_CHAT_PERSON, .optional = true},
    {"target", "Or to a team or schedule", WF_CHAT_ONE, .optional = true, .hint = "Whoever is on call there is paged.",
     .syntax = WF_TYPED_REST}}};

const struct wf_chat_form wf_form_move = {"Move the alert", "Move", "service", true, {
    {"service", "Service", WF_CHAT_ONE, .hint = "This service's escalation policy starts paging.", .syntax = WF_TYPED_SERVICE}}};

const struct wf_chat_form wf_form_alert_note = {"Add a note", "Add", "text", false, {
    {"text", "Note", WF_CHAT_TEXT, .syntax = WF_TYPED_REST}}};

const struct wf_chat_form wf_form_silence = {"Silence alerts like it", "Silence", "for", true, {
    DURATION("Alerts that are still open afterwards page again."),
    {"reason", "Reason", WF_CHAT_LINE, .optional = true, .syntax = WF_TYPED_REST, .keyword = "because"}}};

const struct wf_chat_form wf_form_alert_declare = {"Declare an incident", "Declare", "title", true, {
    {"severity", "Severity", WF_CHAT_ONE, .hint = "You become the incident commander.", .options = severities},
    {"title", "Title", WF_CHAT_LINE, .optional = true, .hint = "Leave it empty to use the alert's summary."}}};

const struct wf_chat_form wf_form_attach = {"Attach to an incident", "Attach", "into", true, {
    {"into", "Incident", WF_CHAT_ONE, .syntax = WF_TYPED_WORD}}};

const struct wf_chat_form wf_form_cover = {"Ask for cover", "Ask", "until", true, {
    {"from", "From", WF_CHAT_TIME, .optional = true, .syntax = WF_TYPED_WORD, .keyword = "shift"},
    {"until", "Until", WF_CHAT_TIME, .optional = true},
    {"for", .optional = true, .syntax = WF_TYPED_DURATION},
    {"person", "Whom to ask", WF_CHAT_PERSON, .optional = true, .syntax = WF_TYPED_MENTION,
     .hint = "Leave it empty to ask everybody in the schedule."},
    {"reason", "Reason", WF_CHAT_LINE, .optional = true, .syntax = WF_TYPED_REST, .keyword = "because"}}};

const struct wf_chat_form wf_form_swap = {"Swap shifts", "Ask", "theirs", true, {
    {"from", "Your shift, from", WF_CHAT_TIME, .syntax = WF_TYPED_WORD, .keyword = "shift"},
    {"until", "Until", WF_CHAT_TIME, .optional = false},
    {"theirs", "The shift that you take in return", WF_CHAT_ONE, .hint = "Whoever has it is asked."},
    {"reason", "Reason", WF_CHAT_LINE, .optional = true, .syntax = WF_TYPED_REST, .keyword = "because"}}};

const struct wf_chat_form wf_form_away = {"Add time off", "Add", "until", true, {
    {"from", "Away from", WF_CHAT_TIME, .optional = true, .hint = "Leave it empty if you are away from now on."},
    {"until", "Back on", WF_CHAT_TIME, .optional = false},
    {"for", .optional = true, .syntax = WF_TYPED_DURATION},
    {"person", "Whom to ask for cover", WF_CHAT_PERSON, .optional = true, .syntax = WF_TYPED_MENTION,
     .hint = "Leave it empty to ask everybody in each schedule."},
    {"reason", "Reason", WF_CHAT_LINE, .optional = true, .hint = "Every user can read it.", .syntax = WF_TYPED_REST,
     .keyword = "because"}}};

const struct wf_chat_form wf_form_takeover = {"Take over on-call", "Take over", "for", true, {
    {"schedule", "Schedule", WF_CHAT_ONE, .syntax = WF_TYPED_SCHEDULE},
    DURATION("From now on, you are paged instead of whoever is on call.")}};

const struct wf_chat_form wf_form_handoff = {"Leave a handoff note", "Save", "text", true, {
    {"text", "Note", WF_CHAT_TEXT, .hint = "Whoever takes over from you gets it.", .syntax = WF_TYPED_REST,
     .keyword = "note"}}};
// clang-format on
