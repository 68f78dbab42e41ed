// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/page_work.h"

#include <inttypes.h>
#include <stdio.h>

#include "proto/arena.h"

struct wf_work wf_provider_work(const Wf__Provider *provider)
{
    return wf_work_of(WF_WORK_PROVIDER, provider->name, WF_WORK_ALL, provider->revision);
}

struct wf_work wf_envelope_work(uint64_t page)
{
    struct wf_work work = {.kind = WF_WORK_PAGE, .name = "reading"};
    snprintf(work.subject, sizeof work.subject, "%" PRIu64, page);
    return work;
}

struct wf_work wf_reading_work(const Wf__Delivery *d)
{
    if (d->alert)
        return wf_work_of(WF_WORK_PAGE_TEXT, "reading",
                          *d->alert->service ? d->alert->service : "(none)", 0);
    return d->provider ? wf_composing_work(d) : wf_envelope_work(d->page->number);
}

struct wf_work wf_composing_work(const Wf__Delivery *d)
{
    if (d->page->kind == WF__PAGE_KIND__ALERT && d->alert && d->alert->signal)
        return wf_work_of(WF_WORK_PAGE_TEXT, "", d->service ? d->service->name : "(none)",
                          d->service ? d->service->revision : 0);
    const ProtobufCEnumValue *kind =
        protobuf_c_enum_descriptor_get_value(&wf__page_kind__descriptor, (int)d->page->kind);
    return wf_work_of(WF_WORK_MESSAGE, kind ? kind->name + sizeof "PAGE_KIND" : "",
                      d->provider->name, d->provider->revision);
}

struct wf_work wf_sending_work(const Wf__Delivery *d, struct wf_work composing)
{
    return composing.kind != WF_WORK_PAGE_TEXT
               ? composing
               : wf_work_of(WF_WORK_PROVIDER, d->provider->name, composing.subject,
                            d->provider->revision);
}

static Wf__Alert *alert_without_text(struct wf_arena *a, const Wf__Alert *from)
{
    Wf__Alert *m = wf_arena_message(a, &wf__alert__descriptor);
    m->id = from->id;
    m->service = from->service;
    m->state = from->state;
    m->urgency = from->urgency;
    m->triggered_at = from->triggered_at;
    m->incident_id = from->incident_id;
    m->drill = from->drill;
    m->signal = wf_arena_message(a, &wf__signal__descriptor);
    m->signal->severity = from->signal->severity;
    m->signal->summary =
        wf_arena_printf(a, "%sCheck your monitoring. The text is omitted after a Watchfire crash",
                        from->drill ? "[DRILL] " : "");
    return m;
}

const Wf__Delivery *wf_delivery_without_text(struct wf_arena *a, const Wf__Delivery *d)
{
    Wf__Delivery *plain = wf_arena_alloc(a, sizeof *plain);
    *plain = *d;
    plain->page = wf_arena_alloc(a, sizeof *plain->page);
    *plain->page = *d->page;
    plain->page->text = plain->runbook_title = "";
    plain->alert = alert_without_text(a, d->alert);
    plain->service = NULL;
    plain->last_change = NULL;
    return plain;
}
