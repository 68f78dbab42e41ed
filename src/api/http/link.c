// SPDX-License-Identifier: Apache-2.0
#include "api/http/link.h"

#include <glib.h>
#include <string.h>

#include "api/core/vitals.h"
#include "api/core/zones.h"
#include "api/http/link_audience.h"
#include "api/http/link_commands.h"
#include "api/http/link_maintenance.h"
#include "api/http/link_outage.h"
#include "api/http/other_servers.h"
#include "api/http/pages.h"
#include "api/http/standalone.h"
#include "base/limits.h"
#include "net/http/url.h"
#include "cluster/port/address.h"
#include "domain/pager/delivery/outage_notice.h"
#include "proto/arena.h"
#include "proto/names.h"
#include "inbound/replies/link_briefing.h"
#include "inbound/replies/link_guidance.h"
#include "inbound/replies/link_page.h"
#include "html/standalone/frame.h"
#include "state/auth/deactivated.h"
#include "state/core/methods.h"
#include "state/paging.h"
#include "state/degraded/spooled.h"
#include "query/notifications/briefing.h"
#include "domain/wording/describe.h"
#include "query/wording/extent.h"
#include "query/wording/situation.h"

int wf_link_delivery(struct wf_visit *v, const Wf__Delivery **out, struct wf_err *err)
{
    const struct wf_pager_key *key = v->api->o.pager_key;
    if (!key)
        return wf_fail(err, WF_UNAVAILABLE, "this server does not have the pager's key");
    uint64_t page = wf_page_token_number(v->parts[0]);
    int rc = wf_state_delivery(v->api->reader, page, out, err);
    // Even a node that has caught up lacks a page that is still in another node's spool. The
    // signature cannot be checked without the page.
    if (rc == WF_NOT_FOUND && v->current && page >= WF_PROVISIONAL && page < 10 * WF_PROVISIONAL)
        return wf_fail(err, WF_UNAVAILABLE, "this page has not reached the cluster yet");
    bool unsigned_link = rc == WF_OK && !wf_page_token_ok(key, v->parts[0], (*out)->page->key);
    if (unsigned_link && key->behind)
        return wf_fail(err, WF_UNAVAILABLE,
                       "this server has not fetched the new encryption key yet");
    if (rc == WF_NOT_FOUND || unsigned_link)
        return wf_fail(err, WF_NOT_FOUND, "no page has this link");
    if (rc == WF_OK)
        v->sender = (*out)->page->contact;
    return rc;
}

static int expired(struct wf_err *err)
{
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_PAGE_EXPIRED, "the link has expired");
}

// A link ends with its person's access.
static int check_person(struct wf_api *api, const char *user, bool *held, struct wf_err *err)
{
    bool may_answer;
    int rc = wf_state_may_answer(api->reader, user, &may_answer, held, err);
    return rc != WF_OK || may_answer ? rc : expired(err);
}

// A link that has expired shows nothing either: messages are kept and passed on.
// *out is the page that carried the link, or the phone call that it follows.
static int look_up(struct wf_visit *v, struct wf_page_link *link, const Wf__Delivery **out,
                   struct wf_err *err)
{
    int rc = wf_link_delivery(v, out, err);
    if (rc != WF_OK)
        return rc;
    if (wf_api_expiry_time(v->api) >= (*out)->answerable_ms)
        return expired(err);
    uint64_t call = (*out)->page->call_page;
    link->page = (*out)->page->number;
    rc = check_person(v->api, wf_arena_text(v->arena, (*out)->page->user), &link->held, err);
    if (rc != WF_OK)
        return rc;
    link->personal = wf_link_is_personal(v->api, v->arena, link->page);
    if (call != 0 && wf_state_delivery(v->api->reader, call, out, err) == WF_OK)
        return WF_OK;
    return wf_link_delivery(v, out, err); // the reader was used meanwhile
}

// Returns a parameter of a query string or a form, or "". params may be NULL.
static const char *param(struct wf_visit *v, const char *params, const char *name)
{
    char *value;
    size_t len;
    if (!params || wf_url_param(params, name, v->arena, &value, &len, NULL) != WF_OK || !value)
        return "";
    return value;
}

static const char *word_of(struct wf_visit *v)
{
    const char *fixed = wf_request_route(v->http)->with;
    return fixed ? fixed : param(v, wf_buf_cstr(&v->http->body), "do");
}

static bool acts(const struct wf_visit *v)
{
    return strcmp(wf_request_route(v->http)->method, "POST") == 0;
}

// Browsers send line ends as CRLF.
static const char *note_of(struct wf_visit *v)
{
    g_autofree char *valid =
        g_utf8_make_valid(param(v, wf_buf_cstr(&v->http->body), WF_LINK_TEXT), -1);
    g_autoptr(GString) text = g_string_new(g_strstrip(valid));

    g_string_replace(text, "\r\n", "\n", 0);
    return wf_arena_printf(v->arena, "%s", text->str);
}

static int need_writable(struct wf_visit *v, struct wf_page_link link, struct wf_err *err)
{
    if (!link.personal)
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "this link was posted in a shared channel: log in to the console for that");
    if (v->api->o.port->board->schema < WF_SCHEMA_9)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the cluster is being upgraded: use the console for that");
    return WF_OK;
}

static Wf__AnswerCommand command_of(struct wf_page_link link)
{
    Wf__AnswerCommand c = WF__ANSWER_COMMAND__INIT;

    c.page = link.page;
    c.credential =
        link.personal ? WF__PAGE_CREDENTIAL__PERSONAL_LINK : WF__PAGE_CREDENTIAL__SHARED_LINK;
    return c;
}

static int add_note(struct wf_visit *v, struct wf_page_link link, const Wf__Delivery *d,
                    struct wf_err *err)
{
    Wf__AnswerCommand c = command_of(link);
    const char *id = param(v, wf_buf_cstr(&v->http->body), WF_LINK_ALERT);
    int rc = need_writable(v, link, err);

    if (rc != WF_OK)
        return rc;
    c.note = note_of(v);
    c.note_alert = *id ? (uint64_t)wf_id_number("ALT-", id) : d->page->alert;
    if (!*c.note)
        return wf_fail(err, WF_INVALID_ARGUMENT, "the note is empty");
    if (strlen(c.note) > WF_BODY_MAX)
        return wf_fail(err, WF_INVALID_ARGUMENT, "the note has %zu bytes, at most %d: shorten it",
                       strlen(c.note), WF_BODY_MAX);
    return wf_visit_add(v, WF__COMMAND__REQUEST_ANSWER, &c, 1, err);
}

static int read_snooze(struct wf_visit *v, struct wf_page_link link, Wf__AnswerCommand *c,
                       struct wf_err *err)
{
    enum { LONGEST_S = 86400 }; // as long as the link works
    const char *text = param(v, wf_buf_cstr(&v->http->body), WF_LINK_SECONDS);
    guint64 seconds = 0;

    if (c->answer != WF__ANSWER__SNOOZE || !*text)
        return WF_OK;
    if (!g_ascii_string_to_unsigned(text, 10, 1, LONGEST_S, &seconds, NULL))
        return wf_fail(err, WF_INVALID_ARGUMENT, "a link can snooze for 1 to %d seconds",
                       LONGEST_S);
    c->snooze_seconds = (uint32_t)seconds;
    return need_writable(v, link, err);
}

static int begin(struct wf_visit *v, struct wf_err *err)
{
    const Wf__Delivery *d = NULL;
    struct wf_page_link link = {0};
    int rc = look_up(v, &link, &d, err);
    if (rc != WF_OK || !acts(v))
        return rc;
    Wf__AnswerCommand c = command_of(link);
    const char *word = word_of(v);
    if (wf_link_is_about_maintenance(d))
        return wf_link_maintenance_extend(v, d, link.personal, word, err);
    if (wf_link_is_outage_word(word))
        return wf_link_act_on_outage(v, link, d, word, err);
    if (strcmp(word, WF_LINK_NOTE) == 0)
        return add_note(v, link, d, err);
    if (wf_link_is_command(word))
        return (rc = need_writable(v, link, err)) == WF_OK
                   ? wf_link_add_command(v, link, d, word, err)
                   : rc;
    c.call_commander = strcmp(word, WF_LINK_COMMANDER) == 0;
    if (c.call_commander && d->commander_callable && !d->page->paged_commander)
        return wf_visit_add(v, WF__COMMAND__REQUEST_ANSWER, &c, 1, err);
    if (c.call_commander) {
        v->note = "The incident commander was not paged again.";
        return WF_OK;
    }
    if ((c.take_command = strcmp(word, WF_LINK_TAKE_COMMAND) == 0))
        return d->alert && d->alert->for_commander && !d->alert->resolved_at
                   ? wf_visit_add(v, WF__COMMAND__REQUEST_ANSWER, &c, 1, err)
                   : WF_OK;
    c.answer = wf_link_page_answer(word);
    c.no_action = strcmp(word, WF_LINK_NO_ACTION) == 0;
    if (!c.answer)
        return wf_fail(err, WF_INVALID_ARGUMENT, "'do' must be ack, resolve, escalate or snooze");
    if ((rc = read_snooze(v, link, &c, err)) != WF_OK)
        return rc;
    // What would change nothing stays out of the log, so that a link cannot fill it.
    if (d->page->kind != WF__PAGE_KIND__ALERT || !d->alert)
        return WF_OK;
    Wf__Page *bundle =
        strcmp(word, WF_LINK_TAKE_BACK) == 0 ? wf_state_current_bundle(v->api->reader, d) : NULL;
    if (bundle) {
        d = wf_state_delivery_of(v->api->reader, bundle);
        c.note_alert = bundle->alert;
    }
    // The notification's own button, and a page that was loaded earlier, still offer these.
    c.take_back = wf_link_page_was_given_away(d);
    if (c.take_back && strcmp(word, WF_LINK_TAKE_BACK) == 0 && !*d->alert->acknowledged_by)
        return wf_visit_add(v, WF__COMMAND__REQUEST_ANSWER, &c, 1, err);
    if (c.take_back)
        return wf_fail(err, WF_ABORTED, "this alert was given to somebody else");
    if (!(d->page->answers & (1u << c.answer | 1u << WF__ANSWER__RESOLVE)))
        return wf_visit_add(v, WF__COMMAND__REQUEST_ANSWER, &c, 1, err);
    // The button of an app shows only the status.
    if (c.answer == WF__ANSWER__ACKNOWLEDGE && d->alert->state == WF__ALERT_STATE__TRIGGERED)
        return wf_fail(err, WF_ABORTED,
                       "this link was already used: open the link in a newer page");
    v->note = "This link was already used for that action.";
    return WF_OK;
}

// The public listener serves links even if it does not serve the console.
static const char *console_url(struct wf_visit *v)
{
    const struct wf_settings *s = wf_settings_now();
    const char *advertise = v->api->o.advertise;
    if ((wf_request_routes(v->http)->on & (WF_ON_API | WF_ON_CONSOLE)) || s->proxy_url ||
        !advertise)
        return s->proxy_url;
    g_autofree char *origin = s->public_name ? wf_public_console_origin(s, advertise)
                                             : g_strconcat("https://", advertise, NULL);
    return wf_arena_printf(v->arena, "%s", origin);
}

static int put_message(struct wf_visit *v, int status, const char *heading, const char *text)
{
    const char *console = console_url(v);
    wf_standalone_message(&v->api->scratch, heading, text,
                          wf_arena_printf(v->arena, "%s/alerts", console ? console : ""),
                          "Open the console");
    return status;
}

// Offers the same link at the member that sent the page without a quorum. A server that is cut off cannot tell who
// sent any other genuine page that it lacks, and offers all other members. False if there is none to offer.
static bool put_way_to_sender(struct wf_visit *v)
{
    const char *token = v->parts[0], *lost = acts(v) ? "Your response was not recorded. " : "";
    g_autofree char *escaped = g_uri_escape_string(token, NULL, false);
    const char *path = wf_arena_printf(v->arena, "/a/%s", escaped), *heading = "", *text = "";
    struct wf_server_links links = wf_servers_for_page(v->api, v->arena, token, path);
    uint64_t page = wf_page_token_number(token);

    if (links.n > 0) {
        heading = wf_arena_printf(v->arena, "Try again on server %s", links.all[0].name);
        text = wf_arena_printf(v->arena,
                               "%sServer %s sent this page while it was cut off from the cluster. "
                               "Respond there to stop its pages.",
                               lost, links.all[0].name);
    } else if (page != 0 && page < WF_PROVISIONAL) {
        links = wf_servers_for_quorum(v->api, v->arena, token, path);
        heading = "Try again on another server";
        text = wf_arena_printf(v->arena,
                               "%sThis server is cut off from the cluster, and does not know this "
                               "page. Respond on another server to stop the pages.",
                               lost);
    }
    if (links.n == 0)
        return false;
    wf_server_links_page(&v->api->scratch, heading, text, &links);
    if (v->http->ex)
        wf_exchange_end_connection(v->http->ex);
    return true;
}

static int put_failure(struct wf_visit *v, const struct wf_err *err)
{
    if (wf_reason_is(err->reason, WF_WHY_PAGE_EXPIRED))
        return put_message(v, 410, "This link has expired",
                           "Use the link in a newer notification, or the console.");
    // Whoever has no valid link is not told where the console is.
    if (err->code == WF_NOT_FOUND) {
        wf_standalone_message(&v->api->scratch, "This link is not known",
                              "A part of it may be missing. Open it from the message again.", NULL,
                              NULL);
        return 404;
    }
    if (put_way_to_sender(v))
        return 503;
    wf_standalone_message(
        &v->api->scratch, "Try again",
        "This server cannot check the link yet. Reload the page in a few seconds, or "
        "use the console.",
        NULL, NULL);
    return 503;
}

static void set_notice(struct wf_visit *v, const struct wf_err *err, struct wf_link_view *view)
{
    const char *said = v->note ? v->note : wf_visit_said(v);
    const char *word = acts(v) ? word_of(v) : "";

    view->warning = true;
    if (err && err->code == WF_UNAVAILABLE && acts(v)) {
        view->notice = "Your response is not confirmed. Try again.";
    } else if (err) {
        view->notice =
            wf_arena_printf(v->arena, "Nothing was done: %s",
                            wf_describe_reply(&(struct wf_audience){.arena = v->arena}, err->msg));
    } else if (v->spooled) {
        view->notice = wf_arena_printf(
            v->arena, "%s. There is no quorum: other regions may not know it.", said);
    } else if (!v->current && !*said) {
        view->notice =
            "This server cannot reach the rest of its cluster. What it shows may be old.";
    } else if (!wf_link_command_shows_itself(word) &&
               (!wf_link_page_answer(word) || !view->delivery->alert ||
                !wf_link_page_confirms(view->delivery, wf_link_page_answer(word)))) {
        view->notice = said;
        view->warning = strstr(said, "NOBODY") || strstr(said, "NOT") || strstr(said, "Nothing");
    } else {
        view->warning = false;
    }
}

// Sends a browser that has posted a button to the link itself, so that reloading does not post it again. A
// program gets the page at once. So does a browser after a warning or the result of an outage's or offer's button, which the
// next request could not repeat.
static bool redirect(struct wf_visit *v)
{
    if (!acts(v) || wf_request_route(v->http)->with || wf_link_is_outage_word(word_of(v)) ||
        (wf_link_is_command(word_of(v)) && !wf_link_command_shows_itself(word_of(v))) ||
        !*param(v, wf_buf_cstr(&v->http->body), WF_LINK_FROM_PAGE))
        return false;
    // begin() has accepted only the words of buttons.
    wf_request_set_header(v->http, "location", wf_arena_printf(v->arena, "?done=%s", word_of(v)));
    wf_buf_putc(&v->api->scratch, '\n');
    return true;
}

static bool asks_for(const struct wf_visit *v, const char *query)
{
    return !acts(v) && v->head.query && strcmp(v->head.query, query) == 0;
}

// Sets what the link may do on this server, and what its last tap has done.
static void complete_view(struct wf_visit *v, struct wf_page_link link, const struct wf_err *err,
                          struct wf_link_view *view)
{
    const char *word = acts(v) ? word_of(v) : "";
    bool upgraded = v->api->o.port->board->schema >= WF_SCHEMA_10;
    struct wf_err why;

    view->console = console_url(v);
    view->no_quorum = v->spooled || !v->current;
    view->may_write = need_writable(v, link, &why) == WF_OK;
    view->only_answers = link.held;
    view->may_hold = view->may_write && !link.held && !view->no_quorum;
    view->may_command = view->may_write && upgraded && !view->no_quorum;
    view->may_release =
        view->may_write && !link.held && (upgraded || (view->may_hold && view->delivery->alert));
    if (err && strcmp(word, WF_LINK_NOTE) == 0)
        view->draft = note_of(v);
    set_notice(v, err, view);
    if (!err && wf_link_is_outage_word(word))
        wf_link_show_outage_result(v, word, view);
}

static void put_alert_page(struct wf_visit *v, const struct wf_link_view *view, bool proposes)
{
    struct wf_buf *out = &v->api->scratch;

    if (asks_for(v, WF_LINK_RUNBOOK) && wf_link_shows_runbook(view))
        wf_link_runbook_page(out, view);
    else if (asks_for(v, WF_LINK_SITREP) && view->briefing.sitrep)
        wf_link_sitrep_page(out, view);
    else if (asks_for(v, WF_LINK_NOTES) && view->briefing.n_own_notes > 0)
        wf_link_notes_page(out, view);
    else if (view->form)
        wf_link_form_page(out, view);
    else if (asks_for(v, WF_LINK_OUTAGE))
        wf_link_outage_page(out, view);
    else if (asks_for(v, WF_LINK_CAUSE) || proposes || view->ticks)
        wf_link_cause_page(out, view);
    else
        wf_link_page(out, view);
}

static int put_page(struct wf_visit *v, const struct wf_err *err)
{
    struct wf_beside beside = {0};
    const char *done = acts(v) ? "" : param(v, v->head.query, "done");
    struct wf_link_view view = {.beside = &beside,
                                .clock.now = wf_api_time(v->api),
                                .tapped = acts(v) || *done,
                                .done = wf_link_page_answer(done)};
    const Wf__Delivery *d = NULL;
    struct wf_err why;
    struct wf_page_link link = {0};
    bool found = !wf_api_fenced(v->api, &why) && look_up(v, &link, &d, &why) == WF_OK;
    Wf__Page *bundle = found ? wf_state_current_bundle(v->api->reader, d) : NULL;
    if (bundle)
        d = wf_state_delivery_of(v->api->reader, bundle);
    bool notice = found && !d->alert && wf_notice_has_outage_link(d->page);
    link.cause_id = wf_link_proposed_cause(v, acts(v));
    if (!found ||
        ((d->alert || notice) &&
         (wf_state_beside(v->api->reader, d, view.clock.now, &beside, &why) != WF_OK ||
          wf_state_briefing(v->api->reader, link, d, &view.briefing, &why) != WF_OK)) ||
        wf_vitals_read(v->api, v->arena, beside.health, &beside.n_health, &why) != WF_OK) {
        if (why.code == WF_NOT_FOUND) // if begin() found the page, its spool is being merged
            why.code = WF_UNAVAILABLE;
        return put_failure(v, err ? err : &why);
    }
    int status = err ? wf_http_status((int)err->code) : 200;
    if (wf_link_is_about_maintenance(d))
        return wf_link_maintenance_page(v, d, link.personal, console_url(v), err);
    if (!d->alert && !notice)
        return put_message(v, status, "The link works",
                           "This message has no alert to acknowledge.");
    g_autoptr(GTimeZone) held = beside.time_zone ? wf_zone_hold(beside.time_zone) : NULL;
    view.clock.zone = wf_zone_named(held ? beside.time_zone : NULL);
    Wf__Delivery *worded = wf_state_with_extent(v->api->reader, d);
    if (link.personal)
        wf_state_word_situation(v->api->reader, view.clock.now, worded);
    view.delivery = worded;
    complete_view(v, link, err, &view);
    if (!view.warning && redirect(v))
        return 303;
    if (!notice && view.may_command && !link.held &&
        wf_link_offer_commands(v, acts(v) ? "" : param(v, v->head.query, WF_LINK_FORM), &view,
                               &why) != WF_OK)
        return put_failure(v, &why);
    if (notice)
        wf_link_notice_page(&v->api->scratch, &view);
    else
        put_alert_page(v, &view, !acts(v) && *link.cause_id);
    return status;
}

static void end(struct wf_visit *v, const struct wf_err *err)
{
    int status = put_page(v, err);
    if (wf_markdown_postpone())
        return;
    // ntfy's web app reads the response to its button. The link is the only credential.
    if (acts(v))
        wf_request_set_header(v->http, "access-control-allow-origin", "*");
    wf_standalone_reply(v->api, v->http, status, "no-referrer");
}

void wf_link_visit(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin, end, .person = true, .shows = true};
    wf_visit_run(api, r, parts, &kind);
}
