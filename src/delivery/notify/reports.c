// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/reports.h"

#include <stdlib.h>

#include "base/telemetry/log.h"

struct wf_fate_report {
    struct wf_reports *all;
    uint64_t page;
    uint32_t attempt;
    struct wf_fate fate;
    bool asked;
    TAILQ_ENTRY(wf_fate_report) others;
};

static const char *const names[] = {"",        "sent", "delivered", "unreachable",
                                    "unknown", "busy", "refused"};

// A refusal by the state is committed, too: it would be the same the next time.
static void on_done(struct wf_ask *ask)
{
    struct wf_fate_report *r = ask->user;
    r->asked = false;
    if (!ask->err || r->fate.renew) { // the sender repeats renewals itself
        TAILQ_REMOVE(&r->all->open, r, others);
        free(r);
    }
    wf_ask_free(ask);
}

static void propose(struct wf_fate_report *r)
{
    Wf__OutcomeCommand outcome = WF__OUTCOME_COMMAND__INIT;
    struct wf_command c;
    struct wf_view view;
    outcome.page = r->page;
    outcome.attempt = r->attempt;
    outcome.outcome = r->fate.outcome;
    outcome.detail = r->fate.detail;
    outcome.receipt = r->fate.receipt;
    outcome.message = r->fate.message;
    outcome.receipt_seconds = r->fate.receipt_seconds;
    outcome.gone = r->fate.gone;
    outcome.node_specific = r->fate.node_specific;
    outcome.recipient_specific = r->fate.recipient_specific;
    outcome.rang = r->fate.rang;
    outcome.key_expected = r->fate.key_expected;
    outcome.timed_out = r->fate.timed_out;
    outcome.retry_after_seconds = r->fate.retry_after_seconds;
    outcome.renew = r->fate.renew;
    outcome.deferred = r->fate.deferred;
    outcome.node_fault = r->fate.node_fault;
    wf_command_by_node(&c, r->all->node, "", WF__COMMAND__REQUEST_OUTCOME, &outcome);
    wf_board_view(r->all->port->board, &view);
    c.m.sender = *view.leader ? view.leader : r->all->node;
    struct wf_ask *ask = wf_ask_command(&c, on_done, r);
    if (ask)
        ask->own = true;
    r->asked = wf_port_ask(r->all->port, ask) == WF_OK;
}

static void submit(struct wf_reports *all, uint64_t page, uint32_t attempt, const struct wf_fate *f)
{
    struct wf_fate_report *r = malloc(sizeof *r);
    if (!r)
        return;
    *r = (struct wf_fate_report){.all = all, .page = page, .attempt = attempt, .fate = *f};
    TAILQ_INSERT_TAIL(&all->open, r, others);
    propose(r);
}

void wf_reports_add(struct wf_reports *all, uint64_t page, uint32_t attempt,
                    const struct wf_page_names *about, const struct wf_fate *f)
{
    // Anybody can subscribe an address that fails, so that must not look like trouble with pages.
    enum wf_log_level failed = f->bulk ? WF_LOG_INFO : WF_LOG_WARN;
    wf_metric_add(all->metric[f->outcome].attempts, !f->bulk);
    wf_log(f->outcome > WF__OUTCOME__DELIVERED ? failed : WF_LOG_DEBUG,
           f->bulk ? "attempt to send an update" : "attempt to page", "page", wf_log_u(page),
           "attempt", wf_log_u(attempt), "outcome", names[f->outcome], "why", f->detail, "alert",
           about->alert, "user", about->user, "provider", about->provider, NULL);
    submit(all, page, attempt, f);
}

void wf_reports_renew(struct wf_reports *all, uint64_t page, uint32_t attempt)
{
    submit(all, page, attempt, &(struct wf_fate){.renew = true});
}

void wf_reports_retry(struct wf_reports *all)
{
    for (struct wf_fate_report *r = TAILQ_FIRST(&all->open); r; r = TAILQ_NEXT(r, others))
        if (!r->asked)
            propose(r);
}

void wf_reports_init(struct wf_reports *all, struct wf_port *port, const char *node,
                     struct wf_metrics *metrics)
{
    *all = (struct wf_reports){.port = port, .node = node};
    TAILQ_INIT(&all->open);
    for (int i = WF__OUTCOME__SENT; i <= WF__OUTCOME__REFUSED; i++)
        wf_outcome_metrics_init(&all->metric[i], metrics, names[i]);
}

void wf_reports_free(struct wf_reports *all)
{
    for (struct wf_fate_report *r = TAILQ_FIRST(&all->open), *next; r; r = next) {
        next = TAILQ_NEXT(r, others);
        free(r);
    }
}
