// SPDX-License-Identifier: Apache-2.0
#include "api/http/link_maintenance.h"

#include <glib.h>

#include "api/core/context.h"
#include "api/core/zones.h"
#include "domain/wording/describe.h"
#include "html/standalone/frame.h"
#include "html/standalone/reader_clock.h"
#include "proto/arena.h"
#include "proto/time.h"
#include "query/actions/maintenance_actions.h"
#include "watchfire/v1/maintenance.pb-c.h"
#include "watchfire/v1/user.pb-c.h"

enum { TEXT_MAX = 400, MINUTES_MAX = 240 };

// The notice's window as it is now.
struct view {
    const Wf__MessageFacts *facts;
    const Wf__Maintenance *m; // NULL: it is deleted
    wf_unix_ms ends;          // 0: the window is gone
    bool unchanged;           // it still has the end that the notice gave
};

bool wf_link_is_about_maintenance(const Wf__Delivery *d)
{
    return d->page->notice_kind == WF__NOTICE_KIND__MAINTENANCE_ENDING && d->page->facts;
}

// Returns a copy of the response, or NULL.
static const void *read_state(struct wf_visit *v, const ProtobufCMessage *request)
{
    ProtobufCMessage *response;
    struct wf_err err;

    return wf_state_query(v->api->reader, request, &response, &err) == WF_OK
               ? wf_arena_clone(v->arena, response)
               : NULL;
}

static struct view look(struct wf_visit *v, const Wf__Delivery *d)
{
    Wf__GetMaintenanceRequest q = WF__GET_MAINTENANCE_REQUEST__INIT;
    struct view view = {.facts = wf_arena_clone(v->arena, &d->page->facts->base)};
    wf_unix_ms told = wf_timestamp_ms(view.facts->ends_at);

    q.name = view.facts->id;
    const Wf__GetMaintenanceResponse *r = read_state(v, &q.base);
    if (!r)
        return view;
    const Wf__MaintenanceStatus *s = r->maintenance->status;
    view.m = r->maintenance;
    if (s->ends_at && wf_timestamp_ms(s->starts_at) < told)
        view.ends = wf_timestamp_ms(s->ends_at);
    else if (s->previous)
        view.ends = wf_timestamp_ms(s->previous->ends_at);
    view.unchanged = view.ends == told;
    return view;
}

static Wf__AnswerCommand extension(const Wf__Delivery *d, bool personal, uint32_t minutes)
{
    Wf__AnswerCommand c = WF__ANSWER_COMMAND__INIT;

    c.page = d->page->number;
    c.credential = personal ? WF__PAGE_CREDENTIAL__PERSONAL_LINK : WF__PAGE_CREDENTIAL__SHARED_LINK;
    c.extend_minutes = minutes;
    return c;
}

int wf_link_maintenance_extend(struct wf_visit *v, const Wf__Delivery *d, bool personal,
                               const char *minutes, struct wf_err *err)
{
    guint64 n = 0;

    if (!personal)
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "this link was posted in a shared channel: log in to the console for that");
    if (!g_ascii_string_to_unsigned(minutes, 10, 1, MINUTES_MAX, &n, NULL))
        return wf_fail(err, WF_INVALID_ARGUMENT, "'do' must be 1 to %d minutes", MINUTES_MAX);
    Wf__AnswerCommand c = extension(d, personal, (uint32_t)n);
    // A second tap changes nothing, and stays out of the log.
    return look(v, d).unchanged ? wf_visit_add(v, WF__COMMAND__REQUEST_ANSWER, &c, 1, err) : WF_OK;
}

static void put_state(struct wf_buf *out, const struct view *view,
                      const struct wf_reader_clock *clock, bool extendable)
{
    bool running = view->ends > clock->now;
    bool extended = running && view->ends > wf_timestamp_ms(view->facts->ends_at);

    wf_standalone_notice(out, extended ? "ok" : "warn", extended ? WF_ICON_CHECK : WF_ICON_CLOCK);
    if (!view->m || view->ends == 0) {
        wf_buf_puts(out, "<b>This maintenance is over.</b>" WF_NOTICE_END);
        return;
    }
    unsigned held = running ? view->m->status->held_alerts : 0;
    wf_reader_time_and_distance(out,
                                extended  ? "<b>Extended until "
                                : running ? "<b>It ends at "
                                          : "<b>It ended at ",
                                clock, view->ends);
    wf_buf_puts(out, ".</b>");
    if (held > 0)
        wf_buf_printf(out, " %u %s still firing, and will page then.", held,
                      held == 1 ? "alert is" : "alerts are");
    if (!running && !extendable)
        wf_buf_puts(out, " If the work goes on, schedule new maintenance in the console.");
    if (*view->m->body && extendable)
        wf_buf_puts(out, " If you extend it, customers are told.");
    wf_buf_puts(out, WF_NOTICE_END);
}

int wf_link_maintenance_page(struct wf_visit *v, const Wf__Delivery *d, bool personal,
                             const char *console, const struct wf_err *err)
{
    struct wf_buf *out = &v->api->scratch;
    Wf__GetUserRequest q = WF__GET_USER_REQUEST__INIT;

    q.name = wf_arena_text(v->arena, d->page->user);
    const Wf__AnswerCommand shortest = extension(d, personal, 1);
    const struct view view = look(v, d);
    const Wf__GetUserResponse *reader = read_state(v, &q.base);
    const char *zone = reader ? reader->user->time_zone : "";
    g_autoptr(GTimeZone) held = *zone ? wf_zone_hold(zone) : NULL;
    const struct wf_reader_clock clock = {wf_api_time(v->api), wf_zone_named(held ? zone : NULL)};

    wf_standalone_begin_centred(out, "Maintenance", "Maintenance", view.facts->text);
    wf_buf_puts(out, "<form class=\"stack\" method=\"post\">\n");
    if (err || v->spooled) {
        wf_standalone_notice(out, "fire", WF_ICON_INFO);
        wf_standalone_put(
            out, "Not extended: ",
            !err || err->code == WF_UNAVAILABLE
                ? "the cluster has not confirmed it. Try again."
                : wf_describe_reply(&(struct wf_audience){.arena = v->arena}, err->msg),
            TEXT_MAX, WF_NOTICE_END);
    }
    const char *refusal = wf_link_extension_refusal(v->api->reader, &shortest, clock.now);
    bool extendable = view.unchanged && personal && !refusal;
    put_state(out, &view, &clock, extendable);
    if (refusal && !err && view.ends > clock.now && view.unchanged)
        wf_standalone_put(out, "<p>You cannot extend it here: ",
                          wf_describe_reply(&(struct wf_audience){.arena = v->arena}, refusal),
                          TEXT_MAX, ".</p>\n");
    if (extendable)
        wf_buf_puts(out,
                    "<button class=\"go huge\" name=\"do\" value=\"60\">Extend by 1 hour</button>\n"
                    "<button name=\"do\" value=\"30\">Extend by 30 minutes</button>\n"
                    "<button name=\"do\" value=\"240\">Extend by 4 hours</button>\n");
    wf_standalone_put(out, "<a class=\"button\" href=\"",
                      wf_arena_printf(v->arena, "%s/maintenance%s%s", console ? console : "",
                                      view.m ? "/" : "", view.m ? view.m->name : ""),
                      SIZE_MAX, "\">Open in the console</a>\n</form>\n");
    wf_standalone_end(out);
    return err ? wf_http_status((int)err->code) : 200;
}
