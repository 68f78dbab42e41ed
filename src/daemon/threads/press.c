// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/press.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/telemetry/log.h"
#include "base/work/set_aside.h"
#include "html/site/render.h"
#include "state/status_page/site_reading.h"

enum { RENEW_MS = 60000, RETRY_MS = 1000, REST = 4 };

// --- editions ------------------------------------------------------------------------------------

// A node that is out of touch vouches only for the time when it last was in touch.
static void add_own_view(const struct wf_press *p, struct wf_site_facts *f)
{
    int64_t age = wf_board_age_ms(p->thread.port.board);
    f->now = wf_board_time(p->thread.port.board);
    if (age >= 0)
        f->as_of = f->now - age;
}

// False if the private copy is busy or has just been deleted, or if the site has changed since that version: a post
// that was merged meanwhile would be neither in the facts nor pending.
static bool add_pending_posts(struct wf_press *p, struct wf_site_facts *f, uint64_t version,
                              uint64_t *own)
{
    if (p->posts == 0)
        return true;
    struct wf_state_reader *copy = wf_gasp_borrow(p->gasp);
    if (!copy) {
        p->posts = 0; // so that the next beat tries again
        return false;
    }
    *own = wf_state_site_add_pending(p->thread.reader, copy, p->config->node.name, f);
    wf_gasp_give_back(p->gasp);
    if (wf_state_site_version(p->thread.reader) != version)
        p->posts = 0;
    return p->posts != 0;
}

// The flag is read first, because it is cleared only once the posts are there.
static void look_at_spool(struct wf_press *p)
{
    bool incomplete = p->gasp && *p->unread_status;
    uint64_t posts = p->gasp ? wf_gasp_posts(p->gasp) : 0;
    if (posts != p->posts || incomplete != p->incomplete)
        p->render_at = 0;
    p->posts = posts;
    p->incomplete = incomplete;
}

static struct wf_work status_page(uint64_t version)
{
    return wf_work_of(WF_WORK_STATUS_PAGE, "", "", version);
}

// After a failure the last edition stays. It will confess its age.
static bool render(struct wf_press *p)
{
    struct wf_err err = {.msg = "out of memory"};
    struct wf_edition *e = NULL;
    struct wf_site_facts f;
    uint64_t own_post = 0;
    uint64_t version = wf_state_site_version(p->thread.reader);
    const struct wf_work page = status_page(version);
    if (wf_is_set_aside(&page))
        return false;
    WF_WORKING_WITHIN(&page, WF_HANG_THREAD);
    int rc = wf_state_site(p->thread.reader, &f, &err);
    if (rc == WF_OK && f.site) {
        add_own_view(p, &f);
        wf_state_site_add_overdue(p->thread.reader, &f);
        if (!add_pending_posts(p, &f, version, &own_post))
            return false;
        e = wf_site_render(&f);
    }
    if (rc != WF_OK || (f.site && !e)) {
        wf_log(WF_LOG_WARN, "failed to rebuild the status page", "why", err.msg, NULL);
        return false;
    }
    if (wf_markdown_postpone()) {
        wf_edition_unref(e);
        return false;
    }
    snprintf(p->program, sizeof p->program, "%s", f.site ? f.site->publish : "");
    p->within_ms = f.site ? wf_site_within_ms(f.site) : 0;
    p->own_post = own_post;
    if (e)
        e->incomplete = p->incomplete;
    wf_stand_put(&p->stand, e);
    return true;
}

// A flood of posts gets at most a fifth of this thread's time.
static void renew(struct wf_press *p, const struct wf_view *view, uint64_t now)
{
    uint64_t applied = p->thread.port.board->applied;
    look_at_spool(p);
    uint64_t posts = p->posts;
    if (view->fenced || now < p->rest_until || (applied == p->applied && now < p->render_at))
        return;
    if (!wf_markdown_ready(&p->markdown))
        return;
    uint64_t version = wf_state_site_version(p->thread.reader);
    const struct wf_work page = status_page(version);
    p->applied = applied;
    if (wf_is_set_aside(&page)) {
        p->markdown = (struct wf_markdown_wait){0};
        p->rest_until = now + RETRY_MS;
        p->render_at = 0;
        return;
    }
    if (version == p->version)
        p->rendered = applied;
    if (version == p->version && now < p->render_at)
        return;
    wf_mono_ns began = wf_clock_mono_ns();
    wf_markdown_begin(&p->markdown, (uintptr_t)p);
    bool done = render(p);
    if (wf_markdown_end()) {
        p->render_at = 0;
        return;
    }
    p->markdown = (struct wf_markdown_wait){0};
    uint64_t took = (wf_clock_mono_ns() - began) / 1000000;
    p->outdated = !done;
    p->version = done ? version : p->version;
    p->rendered = done ? applied : p->rendered;
    p->rest_until = now + took + (done || posts != p->posts ? REST * took : WF_SITE_FRESH_MS);
    p->render_at = now + WF_SITE_FRESH_MS;
}

// --- the second home -----------------------------------------------------------------------------

static void report(struct wf_press *p, const char *failure, uint64_t now)
{
    Wf__PublishedCommand said = WF__PUBLISHED_COMMAND__INIT;
    uint64_t usual = p->within_ms / 5 < RENEW_MS ? (uint64_t)p->within_ms / 5 : RENEW_MS;
    uint64_t retry = (uint64_t)RETRY_MS << (p->failures < 6 ? p->failures : 6);
    struct wf_command c;
    if (*failure && p->failures == 0)
        wf_log(WF_LOG_WARN, "failed to publish the status page's mirror", "why", failure, NULL);
    p->failures = *failure ? p->failures + 1 : 0;
    p->publish_at = now + (*failure && retry < usual ? retry : usual);
    if (p->own_post !=
        0) { // a leader may exist, so a node without a quorum publishes each post once
        p->publish_at = *failure ? p->publish_at : UINT64_MAX;
        return;
    }
    said.failure = failure;
    wf_command_by_node(&c, p->config->node.name, "", WF__COMMAND__REQUEST_PUBLISHED, &said);
    // If it is lost, the next copy is reported.
    (void)wf_port_ask(&p->thread.port, wf_ask_command(&c, wf_ask_free, NULL));
}

// A former leader's folder would keep withdrawn and redacted text.
static void delete_folder(struct wf_press *p, uint64_t now)
{
    if (p->deleting && p->publisher.current) {
        p->thread.port.board->site_index = p->rendered;
    } else if (!p->publisher.running && now >= p->delete_at) {
        p->deleting = true;
        p->delete_at = now + RETRY_MS;
        wf_publisher_start(&p->publisher, NULL, "");
    }
}

static void publish(struct wf_press *p, const struct wf_view *view, uint64_t now)
{
    const char *failure;
    bool alone = p->own_post != 0 && wf_gasp_pages(p->gasp);
    bool leads = (alone || (view->leading && view->ready)) && *p->program;
    uint64_t version = p->version + p->own_post;
    if (wf_is_set_aside(&wf_publisher_work))
        return;
    if (!leads) {
        wf_publisher_forget(&p->publisher); // another node writes there meanwhile
        p->sent = 0;
        delete_folder(p, now);
        return;
    }
    if (p->sent == version && p->publisher.current)
        p->thread.port.board->site_index = p->rendered;
    if (wf_publisher_ended(&p->publisher, &failure) && !p->deleting)
        report(p, failure, now);
    if (p->publisher.running || p->outdated || p->markdown.postponed ||
        (p->sent == version && now < p->publish_at))
        return;
    struct wf_edition *e = wf_stand_take(&p->stand);
    if (e && e->incomplete) {
        wf_edition_unref(e);
        return;
    }
    uint64_t mirror = wf_state_mirror_version(p->thread.reader);
    if (mirror != p->mirror || alone)
        wf_publisher_forget(&p->publisher);
    p->mirror = mirror;
    p->sent = version;
    p->deleting = false;
    if (e)
        wf_publisher_start(&p->publisher, e, p->program);
}

// --- the thread ----------------------------------------------------------------------------------

static void beat(void *ctx)
{
    struct wf_press *p = ctx;
    struct wf_view view;
    if (p->thread.begun >= WF_STEP_DRAIN)
        return;
    wf_board_view(p->thread.port.board, &view);
    if (view.ready != p->ready)
        p->render_at = 0;
    p->ready = view.ready;
    renew(p, &view, uv_now(&p->thread.loop));
    publish(p, &view, uv_now(&p->thread.loop));
}

static bool close_publisher(void *ctx)
{
    wf_publisher_close(&((struct wf_press *)ctx)->publisher);
    return true;
}

static uint64_t idle_until(void *ctx)
{
    const struct wf_press *p = ctx;
    const struct wf_board *board = p->thread.board;
    bool rendered = p->rendered == board->applied && !p->markdown.postponed;
    bool published = !p->publisher.running && board->site_index == p->rendered;
    bool follows_spool = p->posts != 0 || p->incomplete || (p->gasp && wf_gasp_stranded(p->gasp));
    if (!rendered || !published || follows_spool)
        return 0;
    return p->sent != 0 ? MIN(p->render_at, p->publish_at) : p->render_at;
}

static const struct wf_thread_work work = {.name = "site",
                                           .dispensable = true,
                                           .beat = beat,
                                           .idle_until = idle_until,
                                           .close = close_publisher};

int wf_press_open(struct wf_press *p, const struct wf_config *config, struct wf_hub *hub,
                  const struct wf_state *state, struct wf_err *err)
{
    struct wf_view view = {.ready = false};
    int rc = wf_thread_open_port(&p->thread, &work, p, hub, state, err);
    if (rc != WF_OK)
        return rc;
    p->config = config;
    p->publisher.programs = config->pager.programs;
    p->publisher.data_dir = config->data_dir;
    wf_board_view(p->thread.port.board, &view);
    look_at_spool(p);
    const struct wf_work page = status_page(0);
    if (!view.fenced && !wf_has_crashed(&page)) // a hang here would keep the whole node down
        render(p); // the first request finds the site, with its updates as typed
    return WF_OK;
}

void wf_press_close(struct wf_press *p)
{
    wf_stand_put(&p->stand, NULL);
    wf_thread_close(&p->thread);
}
