// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/outbound/primary.h"

#include <openssl/crypto.h>
#include <string.h>

#include "base/text/words.h"
#include "delivery/notify/provider_internal.h"
#include "domain/pager/primary_url.h"

// The vendors' limits.
enum {
    PD_SUMMARY = 1024,
    OG_MESSAGE = 130,
    OG_ENTITY = 512,
    OG_DESCRIPTION = 15000,
    OG_DETAILS = 8000,
    OG_TAGS = 20,
    OG_TAG = 50
};

static const struct vendor_severity {
    const char *pagerduty, *opsgenie;
} severities[] = {
    [WF__ALERT_SEVERITY__UNSPECIFIED] = {"error", "P2"},
    [WF__ALERT_SEVERITY__CRITICAL] = {"critical", "P1"},
    [WF__ALERT_SEVERITY__ERROR] = {"error", "P2"},
    [WF__ALERT_SEVERITY__WARNING] = {"warning", "P3"},
    [WF__ALERT_SEVERITY__INFO] = {"info", "P5"},
};

// Neither API has a field for the urgency. Both derive it from the severity.
static struct vendor_severity severity_of(const Wf__Alert *m)
{
    size_t i = (size_t)m->signal->severity;

    if (m->urgency == WF__URGENCY__LOW && i != WF__ALERT_SEVERITY__INFO)
        return (struct vendor_severity){"warning", "P4"};
    return severities[i < sizeof severities / sizeof *severities ? i : 0];
}

static const char *url_of(const struct wf_letter *l, const char *base, const char *path)
{
    int n = (int)strlen(base);

    return wf_arena_printf(l->arena, "%.*s%s", n - (base[n - 1] == '/'), base, path);
}

static void set_text(json_t *object, const char *name, const char *text)
{
    if (text && *text)
        json_object_set_new(object, name, json_string(text));
}

// Returns the labels that fit in so many bytes, with the service.
static json_t *labels_of(const struct wf_letter *l, const Wf__Alert *m, size_t room)
{
    json_t *labels = json_pack("{ss}", "watchfire_service", m->service);

    room -= sizeof "watchfire_service" + strlen(m->service);
    for (size_t i = 0; i < m->signal->n_labels; i++) {
        const Wf__Label *label = m->signal->labels[i];
        const char *value = label->value;
        for (size_t k = 0; k < label->n_more_values && strlen(value) < OG_DETAILS; k++)
            value = wf_arena_printf(l->arena, "%s,%s", value, label->more_values[k]);
        size_t size = strlen(label->name) + strlen(value);
        if (size <= room) {
            room -= size;
            set_text(labels, label->name, value);
        }
    }
    return labels;
}

static void add_link(json_t *links, const char *text, const char *url)
{
    if (*url)
        json_array_append_new(links, json_pack("{ssss}", "href", url, "text", text));
}

static json_t *pagerduty_body(const struct wf_letter *l, const struct wf_primary_job *job)
{
    static const char *const fields[] = {"component", "group", "class"};
    const Wf__Signal *s = job->alert->signal;

    if (job->action != WF__PAGER_ACTION__FORWARD_TRIGGER)
        return json_pack(
            "{ssssss}", "routing_key", l->secret, "dedup_key", job->key, "event_action",
            job->action == WF__PAGER_ACTION__FORWARD_RESOLVE ? "resolve" : "acknowledge");
    // A webhook need not have the alert's dedup_key as its incident_key, so the title has it, too.
    const char *summary = wf_arena_printf(
        l->arena, "%s [%s]",
        wf_arena_cut(l->arena, s->summary, PD_SUMMARY - strlen(job->key) - sizeof "... []"),
        job->key);
    json_t *details = labels_of(l, job->alert, SIZE_MAX), *links = json_array();
    json_t *payload = json_pack("{ssssss}", "summary", summary, "source",
                                wf_text_or(s->source, job->alert->service), "severity",
                                severity_of(job->alert).pagerduty);
    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++)
        set_text(payload, fields[i], json_string_value(json_object_get(details, fields[i])));
    set_text(details, "details", s->details);
    json_object_set_new(payload, "custom_details", details);
    add_link(links, "Source", s->url);
    add_link(links, "Runbook", s->runbook_url);
    json_t *body =
        json_pack("{sssssssssoso}", "routing_key", l->secret, "dedup_key", job->key, "event_action",
                  "trigger", "client", "Watchfire", "payload", payload, "links", links);
    set_text(body, "client_url", job->url);
    return body;
}

static json_t *tags_of(const Wf__Signal *s)
{
    json_t *tags = json_array();

    for (size_t i = 0; i < s->n_labels; i++)
        for (size_t k = 0;
             strcmp(s->labels[i]->name, "tags") == 0 && k <= s->labels[i]->n_more_values; k++) {
            const char *tag = k == 0 ? s->labels[i]->value : s->labels[i]->more_values[k - 1];
            if (strlen(tag) <= OG_TAG && !strchr(tag, ',') && json_array_size(tags) < OG_TAGS)
                json_array_append_new(tags, json_string(tag));
        }
    return tags;
}

// The source and user "Watchfire" let inbound/intake/primary_pager.c recognise the webhooks that these requests cause.
static json_t *opsgenie_body(const struct wf_letter *l, const struct wf_primary_job *job)
{
    const Wf__Signal *s = job->alert->signal;
    const char *const parts[] = {s->details, s->url, s->runbook_url, job->url};
    const char *description = s->summary;

    if (job->action != WF__PAGER_ACTION__FORWARD_TRIGGER)
        return json_pack("{ssss}", "source", "Watchfire", "user", "Watchfire");
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (*parts[i])
            description = wf_arena_printf(l->arena, "%s\n\n%s", description, parts[i]);
    description = wf_arena_cut(l->arena, description, OG_DESCRIPTION);
    json_t *body = json_pack("{sssssssssssoso}", "message",
                             wf_arena_cut(l->arena, s->summary, OG_MESSAGE - strlen("...")),
                             "alias", job->key, "description", description, "source", "Watchfire",
                             "priority", severity_of(job->alert).opsgenie, "details",
                             labels_of(l, job->alert, OG_DETAILS), "tags", tags_of(s));
    set_text(body, "entity", wf_arena_cut(l->arena, s->source, OG_ENTITY));
    return body;
}

static const char *opsgenie_path(const struct wf_letter *l, const struct wf_primary_job *job)
{
    if (job->action == WF__PAGER_ACTION__FORWARD_TRIGGER)
        return "/v2/alerts";
    return wf_arena_printf(
        l->arena, "/v2/alerts/%s/%s?identifierType=alias", wf_letter_percent(l, job->key),
        job->action == WF__PAGER_ACTION__FORWARD_RESOLVE ? "close" : "acknowledge");
}

void wf_primary_request(struct wf_letter l, const struct wf_primary_job *job, struct wf_dispatch *e,
                        struct wf_fate *f)
{
    char secret[WF_SECRET_MAX + 1];
    struct wf_err err;

    l.secret = secret;
    if (!job) {
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the alert can no longer be read");
    } else if (job->sealed.len == 0) {
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "the service has no integration key");
    } else if (wf_pager_key_unseal(l.key,
                                   wf_arena_printf(l.arena, WF_PRIMARY_SEAL, job->pager->name),
                                   job->sealed, secret, &err) != WF_OK) {
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE,
                    "the server cannot decrypt the integration key: set it again");
    } else if (job->pager->type == WF__PRIMARY_PAGER_TYPE__PAGERDUTY) {
        e->url = url_of(&l, wf_primary_url(job->pager), "/v2/enqueue");
        wf_dispatch_json(&l, e, pagerduty_body(&l, job), f);
    } else {
        e->url = url_of(&l, wf_primary_url(job->pager), opsgenie_path(&l, job));
        wf_dispatch_json(&l, e, opsgenie_body(&l, job), f);
        wf_dispatch_header(&l, e, "Authorization: GenieKey", secret);
    }
    OPENSSL_cleanse(secret, sizeof secret);
}

// Both vendors accept with 202. Any other success comes from something else, such as a proxy's login page.
void wf_primary_response(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    int s = end->status;

    f->retry_after_seconds = end->retry_after_seconds;
    if (end->failure)
        wf_fate_set(f, WF__OUTCOME__UNKNOWN, "%s",
                    end->timed_out ? "no response in time" : end->failure);
    else if (s == 202 || s == 408 || s == 429 || s >= 500)
        wf_fate_set(f, s == 202 ? WF__OUTCOME__SENT : WF__OUTCOME__BUSY, "HTTP %d", s);
    else
        wf_fate_set(f, WF__OUTCOME__REFUSED, "HTTP %d: check the %s", s,
                    s < 400 || s == 404 ? "URL" : "integration key");
}
