// SPDX-License-Identifier: Apache-2.0
// Amazon SNS over HTTPS, and CloudWatch's alarms in it (decision 0075).
#include <openssl/err.h>
#include <openssl/pem.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/api.h"
#include "base/text/base64.h"
#include "inbound/intake/reading.h"
#include "net/rpc/json_tree.h"

#define LOWER  "abcdefghijklmnopqrstuvwxyz"
#define DIGITS "0123456789"
#define ALNUM  LOWER "ABCDEFGHIJKLMNOPQRSTUVWXYZ" DIGITS

enum { NOTIFICATION = 1, SUBSCRIPTION };

// --- addresses ---

// These return what follows in s, or NULL if it does not begin so. s may be NULL.
static const char *after(const char *s, const char *text)
{
    return s && strncmp(s, text, strlen(text)) == 0 ? s + strlen(text) : NULL;
}

static const char *after_some(const char *s, const char *letters, size_t max)
{
    size_t n = s ? strspn(s, letters) : 0;
    return n > 0 && n <= max ? s + n : NULL;
}

// Anybody can have a name below amazonaws.com, such as sns.s3-us-west-2. So it must be a region's.
static const char *after_host(const char *url)
{
    const char *s = after(after_some(after(url, "https://sns."), LOWER, 2), "-");
    s = after(s, "gov-") ? after(s, "gov-") : s;
    s = after(after_some(after(after_some(s, LOWER, 16), "-"), DIGITS, 2), ".amazonaws.com");
    return after(s, after(url, "https://sns.cn-") ? ".cn/" : "/");
}

static bool is_certificate(const char *url)
{
    const char *s =
        after(after_some(after(after_host(url), "SimpleNotificationService-"), ALNUM, 64), ".pem");
    return s && !*s;
}

static bool is_confirmation(const char *url)
{
    const char *s = after_some(after(after_host(url), "?Action=ConfirmSubscription&"),
                               ALNUM "=&:%._-", WF_URL_MAX);
    return s && !*s;
}

// --- the signature ---

static bool add_fields(EVP_MD_CTX *md, const json_t *root, int type)
{
    static const char *const names[][8] = {
        {"Message", "MessageId", "Subject", "Timestamp", "TopicArn", "Type"},
        {"Message", "MessageId", "SubscribeURL", "Timestamp", "Token", "TopicArn", "Type"}};
    bool ok = true;
    for (const char *const *name = names[type != NOTIFICATION]; *name; name++) {
        const char *parts[] = {*name, "\n", json_string_value(json_object_get(root, *name)), "\n"};
        for (int i = 0; i < 4 && parts[2]; i++)
            ok = ok && EVP_DigestVerifyUpdate(md, parts[i], strlen(parts[i])) == 1;
    }
    return ok;
}

// The certificate is believed because it came from Amazon's host over TLS.
static bool is_signed(struct wf_intake *in, const json_t *root, int type, struct wf_bytes pem)
{
    const char *text = wf_intake_member(in, root, "Signature");
    int version = wf_word_among(wf_intake_member(in, root, "SignatureVersion"), "1 2");
    uint8_t *signature = wf_arena_alloc(in->arena, WF_BASE64_DECODED_MAX(strlen(text)) + 1);
    long len = wf_base64_decode(text, strlen(text), signature);
    BIO *bio = BIO_new_mem_buf(pem.data, (int)pem.len);
    X509 *cert = bio ? PEM_read_bio_X509(bio, NULL, NULL, (char[]){""}) : NULL;
    EVP_PKEY *key = cert ? X509_get0_pubkey(cert) : NULL;
    EVP_MD_CTX *md = EVP_MD_CTX_new();
    bool ok =
        version && len > 0 && key && md &&
        EVP_DigestVerifyInit(md, NULL, version == 1 ? EVP_sha1() : EVP_sha256(), NULL, key) == 1 &&
        add_fields(md, root, type) && EVP_DigestVerifyFinal(md, signature, (size_t)len) == 1;
    EVP_MD_CTX_free(md);
    X509_free(cert);
    BIO_free(bio);
    ERR_clear_error(); // TLS on this thread would take them for its own
    return ok;
}

// --- messages ---

// An alarm on an expression, or on an anomaly, has a list of metrics. The first one stands for it.
static const json_t *metric_of(const json_t *trigger)
{
    const json_t *all = json_object_get(trigger, "Metrics"), *m = NULL;
    for (size_t i = 0; !m && i < json_array_size(all); i++)
        m = json_object_get(json_object_get(json_array_get(all, i), "MetricStat"), "Metric");
    return m ? m : trigger;
}

// "Region" is a name for people, such as "EU (Ireland)". The metrics of global services are kept in one region, which
// says nothing about the problem.
static const char *region_of(struct wf_intake *in, const json_t *alarm, const json_t *metric)
{
    const char *arn = wf_intake_member(in, alarm, "AlarmArn");
    const char *region = after(after_some(after(arn, "arn:"), LOWER "-", 32), ":cloudwatch:");
    if (!region || wf_word_among(wf_intake_member(in, metric, "Namespace"),
                                 "AWS/Route53 AWS/CloudFront AWS/Billing AWS/GlobalAccelerator"))
        return NULL;
    return wf_arena_copy(in->arena, region, strcspn(region, ":"));
}

static Wf__IntakeAction read_alarm(struct wf_intake *in, const json_t *alarm, Wf__Signal *s)
{
    const json_t *trigger = metric_of(json_object_get(alarm, "Trigger"));
    const json_t *dimensions = json_object_get(trigger, "Dimensions");
    const char *name = wf_intake_member(in, alarm, "AlarmName");
    const char *about = wf_intake_member(in, alarm, "AlarmDescription");
    const char *state = wf_intake_member(in, alarm, "NewStateValue");
    s->key = wf_text_or(wf_intake_member(in, alarm, "AlarmArn"), name);
    s->summary = name;
    s->source = wf_intake_member(in, alarm, "Region");
    s->details = wf_arena_printf(in->arena, "%s%s%s", about, *about ? "\n" : "",
                                 wf_intake_member(in, alarm, "NewStateReason"));
    if (wf_word_among(state, "INSUFFICIENT_DATA")) {
        s->summary = wf_arena_printf(in->arena, "No data: %s", name);
        s->severity =
            s->severity == WF__ALERT_SEVERITY__INFO ? s->severity : WF__ALERT_SEVERITY__WARNING;
    }
    wf_intake_label(in, s, "account", wf_intake_member(in, alarm, "AWSAccountId"));
    wf_intake_label(in, s, "namespace", wf_intake_member(in, trigger, "Namespace"));
    wf_intake_label(in, s, "metric", wf_intake_member(in, trigger, "MetricName"));
    for (size_t i = 0; i < json_array_size(dimensions); i++)
        wf_intake_label(in, s, wf_intake_member(in, json_array_get(dimensions, i), "name"),
                        wf_intake_member(in, json_array_get(dimensions, i), "value"));
    wf_intake_region(in, s, region_of(in, alarm, trigger));
    return wf_word_among(state, "OK") ? WF__INTAKE_ACTION__RESOLVE : WF__INTAKE_ACTION__TRIGGER;
}

static int not_reached(struct wf_err *err)
{
    return wf_fail(err, WF_UNAVAILABLE, "this server gets no answer from SNS: try again");
}

// A message that could not be checked may page, but not end a page.
static int notify(struct wf_intake *in, const json_t *root, bool checked, struct wf_err *err)
{
    Wf__IntakeAction action = WF__INTAKE_ACTION__TRIGGER;
    Wf__Signal s = WF__SIGNAL__INIT;
    struct wf_arena tree;
    json_error_t e;
    json_t *alarm;
    const char *severity = wf_intake_param(in, "severity");
    wf_intake_set_severity(in, &s, severity ? severity : "");
    s.key = wf_intake_member(in, root, "MessageId");
    s.details = wf_intake_member(in, root, "Message");
    s.summary = wf_text_or(wf_intake_member(in, root, "Subject"), s.details);
    wf_intake_label(in, &s, "signature", checked ? "" : "not checked");
    wf_intake_label(in, &s, "topic", wf_intake_member(in, root, "TopicArn"));
    wf_arena_init(&tree, WF_JSON_MEMORY_MAX);
    if (wf_json_tree(s.details, strlen(s.details), JSON_DECODE_INT_AS_REAL, &tree, &alarm, &e) !=
        WF_OK)
        alarm = NULL;
    if (json_object_get(alarm, "AlarmName"))
        action = read_alarm(in, alarm, &s);
    else if (json_object_get(alarm, "detail-type")) // an event of EventBridge
        wf_intake_region(in, &s, json_string_value(json_object_get(alarm, "region")));
    s.key = wf_intake_key(in, s.key);
    if (checked || action == WF__INTAKE_ACTION__TRIGGER)
        wf_intake_add(in, action, &s);
    wf_arena_reset(&tree);
    return in->n_items > 0 ? WF_OK : not_reached(err);
}

static int subscribe(struct wf_intake *in, const json_t *root, struct wf_err *err)
{
    const char *url = wf_intake_member(in, root, "SubscribeURL");
    Wf__Signal s = WF__SIGNAL__INIT;
    struct wf_bytes body;
    if (!is_confirmation(url))
        return wf_fail(err, WF_INVALID_ARGUMENT, "'SubscribeURL' is not an address of SNS");
    if (in->fetch(in->ctx, url, &body) != 200)
        return not_reached(err);
    s.summary =
        wf_arena_printf(in->arena, "subscribed to %s", wf_intake_member(in, root, "TopicArn"));
    wf_intake_add(in, WF__INTAKE_ACTION__CHANGE, &s);
    in->items[in->n_items - 1]->unlisted = true;
    return WF_OK;
}

// No alarm of the topic will come any more, and nothing else would show it.
static int unsubscribe(struct wf_intake *in, const json_t *root)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    s.summary = wf_arena_printf(in->arena, "The subscription to %s has ended",
                                wf_intake_member(in, root, "TopicArn"));
    s.key = wf_intake_key(in, s.summary);
    s.severity = WF__ALERT_SEVERITY__WARNING;
    wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    return WF_OK;
}

static int message_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    int type = wf_word_among(wf_intake_member(in, root, "Type"),
                             "Notification SubscriptionConfirmation UnsubscribeConfirmation");
    const char *url = wf_intake_member(in, root, "SigningCertURL");
    struct wf_bytes pem;
    in->alerting = !type;
    if (!type)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "'Type' is none of SNS: turn raw message delivery off");
    if (!is_certificate(url))
        return wf_fail(err, WF_INVALID_ARGUMENT, "'SigningCertURL' is not an address of SNS");
    int status = in->fetch(in->ctx, url, &pem);
    if (status == 404 || (status == 200 && !is_signed(in, root, type, pem)))
        return wf_fail(err, WF_PERMISSION_DENIED, "'Signature' is not that of SNS");
    if (status == WF_FETCH_LATER || (status != 200 && type == SUBSCRIPTION))
        return not_reached(err);
    if (type == NOTIFICATION)
        return notify(in, root, status == 200, err);
    return type == SUBSCRIPTION ? subscribe(in, root, err) : unsubscribe(in, root);
}

static int read_sns(struct wf_intake *in, struct wf_err *err)
{
    int rc = wf_intake_admit(in, in->parts[0], err);
    in->alerting = rc == WF_OK;
    return rc == WF_OK ? wf_intake_alert_body(in, WF_JSON_MEMORY_MAX, message_of, err) : rc;
}

static int answer(const char *key, const struct wf_err *err, struct wf_buf *out)
{
    int status = wf_hook_json.answer(key, err, out);
    return err && err->code == WF_PERMISSION_DENIED ? 403 : status;
}

const struct wf_protocol wf_hook_sns = {read_sns, answer, "application/json", NULL};
