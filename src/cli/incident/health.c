// SPDX-License-Identifier: Apache-2.0
#include "cli/incident/health.h"

#include "cli/core/output/table.h"
#include "cli/core/output/text.h"

static void put_cell(struct wf_cli *cli, struct wf_table *t, const char *form,
                     const Wf__VitalReading *r)
{
    WF_SCOPED_BUF(text, 1024);
    wf_text_fill(&text, form, &r->base, &cli->args, cli->printer.now);
    wf_table_cell(t, wf_buf_text(&text));
}

static void put_table(struct wf_cli *cli, Wf__VitalReading *const *health, size_t n)
{
    struct wf_table t;
    wf_table_begin(&t, WF_HEADERS("PRODUCT HEALTH", "IS", "VALUE", "WHY"), WF_TABLE_ALL_LEFT);
    for (size_t i = 0; i < n; i++) {
        const Wf__VitalReading *r = health[i];
        bool stale = r->level == WF__VITAL_LEVEL__UNKNOWN && r->pushed_at;
        put_cell(cli, &t, "{display_name}", r);
        wf_table_cell(&t, r->level == WF__VITAL_LEVEL__GOOD      ? "good"
                          : r->level == WF__VITAL_LEVEL__WARNING ? "WARNING"
                          : r->level == WF__VITAL_LEVEL__BAD     ? "BAD"
                                                                 : "UNKNOWN");
        put_cell(cli, &t, *r->unit ? "{value} {unit}" : "{value}", r);
        put_cell(cli, &t, stale ? "{why}: pushed {pushed_at}" : "{why}", r);
    }
    wf_table_print(&t, cli->out, 0, cli->printer.width, cli->printer.color);
    wf_table_free(&t);
}

void wf_cli_put_health(struct wf_cli *cli, Wf__VitalReading *const *health, size_t n)
{
    if (n == 0)
        return;
    put_table(cli, health, n);
    fputc('\n', cli->out);
}

int wf_cli_show_health(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__ListVitalsResponse *r = (const void *)response;
    if (wf_cli_for_people(cli))
        wf_cli_put_health(cli, r->health, r->n_health);
    return wf_cli_show(cli, response);
}
