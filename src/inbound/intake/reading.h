// SPDX-License-Identifier: Apache-2.0
// What the protocols of intake.h have in common. Not for other folders. Texts are valid UTF-8.
#ifndef WF_INTAKE_READING_H
#define WF_INTAKE_READING_H

#include <jansson.h>

#include "base/text/words.h"
#include "inbound/intake/intake.h"

// Admits the routing key. If that is NULL, takes it from the authorization: after "Bearer" or
// "GenieKey", or the password of "Basic" (without one, the user).
int wf_intake_admit(struct wf_intake *in, const char *routing_key, struct wf_err *err);

// Parses the body in at most so much memory, and calls read. The tree is gone afterwards.
int wf_intake_json(struct wf_intake *in, size_t memory,
                   int (*read)(struct wf_intake *in, json_t *root, struct wf_err *err),
                   struct wf_err *err);

// The same for the body of an alert, which may also be compressed, a form, or JSON that can be
// repaired (inbound/intake/body.h). in->body is then the decoded text. Any other body is MALFORMED.
int wf_intake_alert_body(struct wf_intake *in, size_t memory,
                         int (*read)(struct wf_intake *in, json_t *root, struct wf_err *err),
                         struct wf_err *err);

// Calls read for each element if root is a list with an object in it, else for root.
int wf_intake_each(struct wf_intake *in, json_t *root,
                   int (*read)(struct wf_intake *in, json_t *root, struct wf_err *err),
                   struct wf_err *err);

// Returns the first query parameter of that name, or NULL.
const char *wf_intake_param(struct wf_intake *in, const char *name);

// Returns the value as JSON.
char *wf_intake_dump(struct wf_arena *a, const json_t *value);
// Returns a string as it is, "" for null and NULL, and anything else as JSON.
const char *wf_intake_text(struct wf_intake *in, const json_t *value);
// The same for a member of an object.
const char *wf_intake_member(struct wf_intake *in, const json_t *object, const char *name);
// The same for the first of these members that is not empty.
#define WF_INTAKE_FIRST(in, object, ...)                                                           \
    wf_intake_first(in, object, (const char *const[]){__VA_ARGS__, NULL})
const char *wf_intake_first(struct wf_intake *in, const json_t *object, const char *const *names);
// The same with a line "name: value" for each member, if value is an object.
const char *wf_intake_lines(struct wf_intake *in, json_t *value);

// Returns the severity that a common word stands for, or UNSPECIFIED.
Wf__AlertSeverity wf_intake_severity(const char *word);
// Sets the severity. An unknown word counts as error, and the alert's details say so.
void wf_intake_set_severity(struct wf_intake *in, Wf__Signal *s, const char *word);
// Adds a line to the details of the alerts that are added from now on.
void wf_intake_warn(struct wf_intake *in, const char *text);

// Adds a label unless its value is empty.
void wf_intake_label(struct wf_intake *in, Wf__Signal *s, const char *name, const char *value);
// Adds the labels of an object, a list, or a text: "env=prod,host=a", or JSON.
void wf_intake_labels(struct wf_intake *in, Wf__Signal *s, json_t *labels);
void wf_intake_labels_text(struct wf_intake *in, Wf__Signal *s, const char *text);
// Like wf_intake_labels(), for a tool whose tags need no value. The name of such a tag becomes a
// value of the label "tags".
void wf_intake_tag_set(struct wf_intake *in, Wf__Signal *s, json_t *tags);
// Records that labels may be missing, so that no rule suppresses the alert for lack of a label.
void wf_intake_labels_unread(Wf__Signal *s);
// Adds the label "region", unless the signal has one. region may be NULL, and counts only if it can be the name of one
// region. Call it after the sender's own labels were added.
void wf_intake_region(struct wf_intake *in, Wf__Signal *s, const char *region);
// Like wf_intake_region(), if the signal's labels with these names all give one cloud region or its zones, as
// "location=us-east1-b" does.
void wf_intake_region_of_labels(struct wf_intake *in, Wf__Signal *s, const char *names);
// Adds a value for each part of "a,b".
void wf_intake_label_parts(struct wf_intake *in, Wf__Signal *s, const char *name, const char *text);
// Adds the label "tags" for a list, or for "a,b".
void wf_intake_tags(struct wf_intake *in, Wf__Signal *s, const json_t *tags);
// Adds a label for a JSON value. A list gives its JSON text, and then one value for each element.
void wf_intake_label_values(struct wf_intake *in, Wf__Signal *s, const char *name,
                            const json_t *value);

// Returns the key, or its hash if it is too long.
const char *wf_intake_key(struct wf_intake *in, const char *key);
// Adds an item with a copy of the signal. Requires a key of at most WF_ALERT_KEY_MAX bytes.
void wf_intake_add(struct wf_intake *in, Wf__IntakeAction action, const Wf__Signal *s);
// Adds an item for an alert with labels and annotations, as Prometheus has them.
void wf_intake_alert(struct wf_intake *in, const json_t *alert, const char *key, bool resolved);
// Grafana also sends a rule's own summary when its query has failed or returned no data. Prefixes the
// summary if the labels say so, or state does: "NoData", "Error".
void wf_intake_grafana_state(struct wf_intake *in, Wf__Signal *s, const char *state);
// Adds an item for a heartbeat, by what the path's last word (or NULL), the query and the body say of
// the job. NOT_FOUND if no heartbeat can have that name.
int wf_intake_ping(struct wf_intake *in, const char *name, const char *word, struct wf_err *err);

// The statuses in which protocols differ.
struct wf_intake_statuses {
    int unknown_key, wrong_field, busy;
};
// Returns the status of an error. What is not known to be the sender's fault is 503: senders drop
// an alert after most others.
int wf_intake_status(const struct wf_err *err, struct wf_intake_statuses of);
// Appends before, text as a JSON string, and after.
void wf_intake_quote(struct wf_buf *out, const char *before, const char *text, const char *after);

#endif
