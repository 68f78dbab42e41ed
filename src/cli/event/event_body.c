// SPDX-License-Identifier: Apache-2.0
#include "cli/event/event_body.h"

#include <jansson.h>
#include <openssl/rand.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "base/file.h"
#include "base/hash.h"
#include "base/limits.h"
#include "base/limits/alerts.h"
#include "base/limits/delivery.h"
#include "base/limits/intake.h"
#include "base/text/bom.h"
#include "base/text/utf8.h"
#include "base/text/words.h"
#include "domain/pager/match/subject_severity.h"

enum { FIELD_MAX = 255 }; // of a key and a source in PagerDuty's protocol
// Texts are sent one character longer than the node keeps them, so that it records the cut.
enum { EXTRA = 4 };
enum { ESCAPED_DETAILS_MAX = WF_SPOOL_EVENT_MAX / 16 }; // fits even if JSON escapes every byte

static const char *const ACTIONS[][2] = {{"", "trigger"},
                                         {"trigger", "trigger"},
                                         {"problem", "trigger"},
                                         {"acknowledge", "acknowledge"},
                                         {"acknowledgement", "acknowledge"},
                                         {"resolve", "resolve"},
                                         {"recovery", "resolve"},
                                         {NULL, NULL}};
// Any other word is an error: an odd state must not cost the page.
static const char *const SEVERITIES[][2] = {
    {"critical", "critical"}, {"down", "critical"},  {"warning", "warning"},
    {"info", "info"},         {"ok", "info"},        {"up", "info"},
    {"crit", "critical"},     {"fatal", "critical"}, {"emergency", "critical"},
    {"disaster", "critical"}, {"p1", "critical"},    {NULL, "error"}};

static const char *meaning(const char *const (*table)[2], const char *word)
{
    while ((*table)[0] && strcasecmp((*table)[0], word) != 0)
        table++;
    return (*table)[1];
}

static const char *given(const struct wf_cli_args *args, const char *flag, const char *otherwise)
{
    const char *text = wf_cli_args_get(args, flag);
    return text && *text ? text : otherwise;
}

// Returns valid UTF-8 of at most max bytes, or NULL if text is NULL or memory is out.
static json_t *cut(const char *text, size_t max)
{
    char *copy = text ? strndup(text, max) : NULL;
    if (!copy)
        return NULL;
    wf_utf8_mend(copy);
    json_t *s = json_string(*copy ? copy : "?");
    free(copy);
    return s;
}

// Without a key a second try would open a second alert. A key that the protocol cannot carry is
// hashed: cut or mended, two keys could become one.
static json_t *dedup_key(const char *text)
{
    uint8_t bytes[WF_HASH_SIZE];
    char hex[WF_HASH_HEX_SIZE];
    if (text && strlen(text) <= FIELD_MAX && wf_utf8_valid(text, strlen(text)))
        return json_string(text);
    if (text)
        wf_hash_pair(text, strlen(text), "", 0, bytes);
    else if (RAND_bytes(bytes, sizeof bytes) != 1)
        return NULL;
    return json_string(wf_hex(bytes, sizeof bytes, hex));
}

static int routing_key(const struct wf_cli_args *args, char out[FIELD_MAX + 1], struct wf_err *err)
{
    const char *key = given(args, "routing-key", getenv("WATCHFIRE_ROUTING_KEY"));
    struct wf_buf file;
    int rc = WF_OK;
    wf_buf_init(&file, WF_SECRET_MAX);
    if (key && *key == '@') {
        rc = wf_text_file_read(key + 1, NULL, &file, err);
        key = wf_buf_cstr(&file);
    }
    snprintf(out, FIELD_MAX + 1, "%s", key ? key : "");
    out[strcspn(out, " \r\n")] = '\0';
    wf_buf_free(&file);
    if (rc == WF_OK && !*out)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "--routing-key is missing: watchfire key create SERVICE creates one");
    return rc;
}

// Nagios sends no RECOVERY for what recovered during a downtime or flapping, and Icinga sends no PROBLEM
// for what failed during flapping. Both report the period's end, with the state. NULL: nothing to send.
static const char *action_at_end(const char *type, const char *state)
{
    if (wf_word_among(state, "ok up") &&
        wf_word_among(type, "downtimeend downtimecancelled downtimeremoved "
                            "flappingstop flappingend flappingdisabled"))
        return "resolve";
    if (wf_word_among(type, "flappingend") && wf_word_among(state, "warning critical unknown down"))
        return "trigger";
    return NULL;
}

int wf_cli_event_body(const struct wf_cli_args *args, char **out, struct wf_err *err)
{
    const char *type = given(args, "action", ""), *action = meaning(ACTIONS, type);
    const char *dedup = given(args, "dedup", NULL), *summary = given(args, "summary", dedup);
    char key[FIELD_MAX + 1], host[FIELD_MAX + 1] = "";
    *out = NULL;
    if (strncasecmp(type, "flapping", 8) == 0 || strncasecmp(type, "downtime", 8) == 0 ||
        strcasecmp(type, "custom") == 0) {
        action = action_at_end(type, given(args, "severity", ""));
        if (!action || !dedup)
            return WF_OK;
    }
    if (!action)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "--action: \"%s\" is not one of: trigger, acknowledge, resolve, PROBLEM, "
                       "ACKNOWLEDGEMENT, RECOVERY",
                       type);
    if (!dedup && strcmp(action, "trigger") != 0)
        return wf_fail(err, WF_INVALID_ARGUMENT, "--dedup is missing: it says which alert to %s",
                       action);
    if (!summary && !(summary = wf_cli_args_get(args, "summary"))) // an empty one still pages
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "--summary is missing: what is wrong, in one line");
    int rc = routing_key(args, key, err);
    if (rc != WF_OK)
        return rc;
    if (gethostname(host, FIELD_MAX) != 0)
        *host = '\0';
    json_t *event =
        json_pack("{s:o, s:s, s:o, s:o*, s:{s:o, s:o, s:s, s:s*, s:o*}}", "routing_key",
                  cut(key, FIELD_MAX), "event_action", action, "dedup_key", dedup_key(dedup),
                  "client_url", cut(given(args, "url", NULL), WF_URL_MAX + EXTRA), "payload",
                  "summary", cut(summary, WF_SUMMARY_MAX + EXTRA), "source",
                  cut(given(args, "source", host), FIELD_MAX + EXTRA), "severity",
                  meaning(SEVERITIES, given(args, "severity", "")), "class",
                  wf_cli_args_get(args, "mail") ? WF_EMAIL_CLASS : NULL, "custom_details",
                  cut(given(args, "details", NULL), WF_BODY_MAX + EXTRA));
    if (event && json_dumpb(event, NULL, 0, JSON_COMPACT) >= WF_SPOOL_EVENT_MAX - 1)
        json_object_set_new(json_object_get(event, "payload"), "custom_details",
                            cut(given(args, "details", NULL), ESCAPED_DETAILS_MAX));
    *out = event ? json_dumps(event, JSON_COMPACT) : NULL;
    json_decref(event);
    return *out ? WF_OK : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
}
