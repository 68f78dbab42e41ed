// SPDX-License-Identifier: Apache-2.0
// What the files provider_*.c share.
#ifndef WF_NOTIFY_PROVIDER_INTERNAL_H
#define WF_NOTIFY_PROVIDER_INTERNAL_H

#include <jansson.h>

#include "notify/provider.h"

extern const struct wf_carrier wf_carrier_mail, wf_carrier_sms, wf_carrier_voice, wf_carrier_ntfy,
    wf_carrier_pushover, wf_carrier_slack, wf_carrier_mattermost, wf_carrier_webhook,
    wf_carrier_exec, wf_carrier_web_push;

// The usual servers.
#define WF_TWILIO_URL   "https://api.twilio.com"
#define WF_NTFY_URL     "https://ntfy.sh"
#define WF_PUSHOVER_URL "https://api.pushover.net"
#define WF_SLACK_URL    "https://slack.com"

// True if value is not empty. Otherwise f says that the provider lacks it.
bool wf_provider_has(const char *value, const char *name, struct wf_fate *f);
// Returns the address of a path on the provider's server, or on the usual one.
const char *wf_letter_url(const struct wf_letter *l, const char *usual, const char *path);
// Returns title and text.
const char *wf_letter_text(const struct wf_letter *l);
// Returns s with by[i] in place of each signs[i].
const char *wf_letter_escape(const struct wf_letter *l, const char *s, const char *signs,
                             const char *const *by);
// Returns s for a URL or a form; for XML, or Slack.
const char *wf_letter_percent(const struct wf_letter *l, const char *s);
const char *wf_letter_xml(const struct wf_letter *l, const char *s);
const char *wf_letter_kind(const struct wf_letter *l); // "alert"

// A secret may have two parts, separated by white space. The second is "" if there is none.
const char *wf_secret_first(const struct wf_letter *l);
const char *wf_secret_second(const char *secret);

// Add the provider's credentials to a dispatch.
void wf_twilio_login(const struct wf_letter *l, struct wf_dispatch *e);
void wf_ntfy_login(const struct wf_letter *l, struct wf_dispatch *e);
void wf_smtp_login(const struct wf_letter *l, struct wf_dispatch *e);
// Returns a dispatch that only connects to the provider's mail server.
struct wf_dispatch wf_smtp_connection(const struct wf_letter *l);

// Add a header, and a field of a form.
void wf_dispatch_header(const struct wf_letter *l, struct wf_dispatch *e, const char *start,
                        const char *value);
void wf_dispatch_field(const struct wf_letter *l, struct wf_dispatch *e, const char *name,
                       const char *value);
// Makes body the dispatch's, and frees it. If it is NULL, f says so.
void wf_dispatch_json(const struct wf_letter *l, struct wf_dispatch *e, json_t *body,
                      struct wf_fate *f);

// Returns the answer's JSON, which the caller frees, or NULL.
json_t *wf_dispatch_end_json(const struct wf_dispatch_end *end);
// Returns a string member of j, which may be NULL; or "".
const char *wf_provider_text(const json_t *j, const char *name);
// Returns the entry of a list, which ends with NULL, that equals s; or NULL. s may be NULL.
const char *wf_provider_word(const char *s, const char *const *list);
// Judges by the HTTP status alone.
void wf_fate_by_status(const struct wf_dispatch_end *end, struct wf_fate *f);
// Makes SENT an UNKNOWN: whatever has answered with success is not the provider.
void wf_fate_doubt(struct wf_fate *f);
// Gives SENT its receipt, or doubts it if id is none.
void wf_fate_receipt(struct wf_fate *f, const json_t *id, unsigned seconds);

#endif
