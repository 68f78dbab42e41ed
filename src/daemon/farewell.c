// SPDX-License-Identifier: Apache-2.0
#include "daemon/farewell.h"

#include <openssl/rand.h>
#include <systemd/sd-daemon.h>

#include "base/limits/alerts.h"
#include "daemon/admin/spool_takeover.h"
#include "daemon/runtime/node_dir.h"
#include "daemon/threads/spool_file.h"
#include "delivery/degraded/backlog.h"
#include "domain/pager/match/signal.h"
#include "state/alerts/alerts.h"
#include "state/degraded/alone.h"
#include "state/degraded/spooled.h"
#include "query/storage/losses.h"

enum {
    BEAT_MS = 50,
    LATE_MS = 2000,      // there is no quorum to look for, and no other node to wait for
    LONGEST_MS = 300000, // providers are tried again, but nobody can acknowledge
    SAID_MAX = WF_SUMMARY_MAX - 300, // the rest is for the page's own words
    WHY_MAX = WF_SUMMARY_MAX - 100,  // and for the node's name
    QUOTES_MAX = 3,                  // of lost alerts, and of lost posts
    QUOTE_MAX = 100,
};

struct farewell {
    uv_loop_t loop;
    struct wf_state_reader *reader;
    struct wf_gasp *gasp;
    struct wf_spool_file *file;
    struct wf_arena arena;
    unsigned alerts, posts;
    char said[SAID_MAX + 1]; // the posts that had recipients, newest first
    wf_unix_ms left_behind_at;
    GHashTable *taken; // the IDs of the items that a recovered server has taken over
};

static void store(void *ctx, struct wf_bytes record)
{
    wf_spool_file_add(((struct farewell *)ctx)->file, record);
}

// No answer waits for the disk, and no merge clears it.
static void ignore(void *ctx)
{
    (void)ctx;
}

// Returns what the item is to wake somebody for, or NULL.
static const char *alarm_of(struct wf_arena *a, const Wf__SpoolItem *item, const Wf__Command *c)
{
    if (wf_spooled_answer(c) != WF__ANSWER__ESCALATE || !*item->person ||
        item->alert >= WF_PROVISIONAL)
        return wf_spooled_alarm(a, c);
    return wf_arena_printf(a, "%s has escalated %s", item->person,
                           item->alert ? wf_alert_id(a, (int64_t)item->alert)
                                       : "the alerts of a page");
}

// Before schema 7 a post has no summary, and only a declaration has a title.
static void add_post(struct farewell *f, const Wf__SpoolItem *item)
{
    const Wf__SpooledPost *post = item->post;
    char when[WF_RFC3339_SIZE];
    f->posts++;
    wf_log(WF_LOG_ERROR, "the spool has a post that the cluster may lack", "accepted",
           wf_rfc3339(item->at_ms, when), "author", item->person, "incident",
           wf_log_u(post->incident), "summary", *post->summary ? post->summary : post->title,
           "recipients", post->audience, NULL);
    if (!*post->audience)
        return;
    const char *all =
        wf_arena_printf(&f->arena, " \"%s\" went to %s.%s", post->summary, post->audience, f->said);
    snprintf(f->said, sizeof f->said, " %s", wf_signal_line(&f->arena, all + 1, SAID_MAX - 1));
}

static void load(void *ctx, struct wf_bytes record)
{
    struct farewell *f = ctx;
    char when[WF_RFC3339_SIZE];
    wf_arena_reset(&f->arena);
    const Wf__SpoolItem *item =
        wf_backlog_unpack(&f->arena, &wf__spool_item__descriptor, record.data, record.len);
    if (item && g_hash_table_contains(f->taken, &item->id))
        return;
    const Wf__Command *c = item && !item->page
                               ? wf_backlog_unpack(&f->arena, &wf__command__descriptor,
                                                   item->command.data, item->command.len)
                               : NULL;
    if (c && c->request_case == WF__COMMAND__REQUEST_SIGNAL)
        return; // the cluster probes for itself
    wf_gasp_load(f->gasp, record);
    if (!wf_gasp_holds(f->gasp)) { // all so far were handed over
        f->alerts = f->posts = 0;
        *f->said = '\0';
    }
    if (c && item->post && !wf_state_has_item(f->reader, item->id, item->at_ms))
        add_post(f, item);
    const char *alarm = c ? alarm_of(&f->arena, item, c) : NULL;
    if (!alarm || wf_state_has_item(f->reader, item->id, item->at_ms))
        return;
    f->alerts++;
    wf_log(WF_LOG_ERROR, "the spool has an alert that the cluster may lack", "accepted",
           wf_rfc3339(item->at_ms, when), "summary", alarm, NULL);
}

// An attempt that is under way is due, too: at its time-out.
static bool rests_until(struct farewell *f, wf_unix_ms end)
{
    struct wf_state_reader *copy = wf_gasp_borrow(f->gasp);
    struct wf_pulse pulse = {0};
    if (!copy)
        return false;
    int rc = wf_state_pulse(copy, "", &pulse, NULL);
    wf_gasp_give_back(f->gasp);
    return rc == WF_OK && pulse.due > end;
}

static const char *counted(struct farewell *f, unsigned n, const char *noun)
{
    return n > 0 ? wf_arena_printf(&f->arena, "%u %s%s", n, noun, n == 1 ? "" : "s") : "";
}

static const char *describe_spool(struct farewell *f)
{
    if (f->alerts + f->posts == 0)
        return "";
    return wf_arena_printf(
        &f->arena, "it is no longer a member, and its spool has %s%s%s: see its log%s%s",
        counted(f, f->alerts, "alert"), f->alerts > 0 && f->posts > 0 ? " and " : "",
        counted(f, f->posts, "post"), *f->said ? ". Tell the recipients what applies now." : "",
        f->said);
}

// Logs all of the list, and returns a sentence that quotes the newest. Their IDs are left out, because the
// recovered cluster gives them to other alerts.
static const char *report_list(struct farewell *f, const struct wf_loss_list *list,
                               const char *log_message, const char *label)
{
    const char *text = "";
    char when[WF_RFC3339_SIZE];
    for (size_t i = 0; i < list->n; i++) {
        const struct wf_loss *loss = list->all[i];
        wf_log(WF_LOG_ERROR, log_message, "at", wf_rfc3339(loss->at, when), "subject",
               loss->subject, "text", loss->text, NULL);
        if (i < QUOTES_MAX)
            text = wf_arena_printf(&f->arena, "%s%s \"%s\" (%s)", text, i == 0 ? label : ",",
                                   wf_signal_line(&f->arena, loss->text, QUOTE_MAX),
                                   wf_signal_line(&f->arena, loss->subject, QUOTE_MAX / 2));
    }
    return wf_arena_printf(&f->arena, "%s%s", text,
                           list->n > QUOTES_MAX ? ", and more in its log."
                           : list->n > 0        ? "."
                                                : "");
}

// Returns "" if the recovery has dropped nothing that matters.
static const char *report_losses(struct farewell *f)
{
    const struct wf_losses lost = wf_state_losses(f->reader, &f->arena, f->left_behind_at);
    if (lost.alerts.n + lost.posts.n == 0)
        return "";
    const char *alerts = report_list(
        f, &lost.alerts, "an open alert may be missing from the recovered cluster", " Open:");
    const char *posts =
        report_list(f, &lost.posts, "a status post is missing from the recovered cluster",
                    " Customers were told:");
    return wf_arena_printf(&f->arena,
                           "the quorum recovery dropped %s%s%s.%s%s Repeat what still applies in "
                           "the recovered cluster",
                           counted(f, (unsigned)lost.alerts.n, "urgent alert"),
                           lost.alerts.n > 0 && lost.posts.n > 0 ? " and " : "",
                           counted(f, (unsigned)lost.posts.n, "status post"), alerts, posts);
}

static void page(struct farewell *f, wf_unix_ms began)
{
    const char *lost = report_losses(f), *spooled = describe_spool(f);
    if (!*lost && !*spooled)
        return;
    const char *why = wf_signal_line(
        &f->arena,
        wf_arena_printf(&f->arena, "%s%s%s", lost, *lost && *spooled ? ". Also, " : "", spooled),
        WHY_MAX);
    // As for a poison entry, an earlier page about the quorum does not stand for this one.
    struct wf_gasp_moment m = {.now = began, .parked = why, .poisoned = true};
    wf_mono_ns start = wf_clock_mono_ns();
    sd_notifyf(0, "READY=1\nSTATUS=%s", why);
    for (int paged_ms = 0; m.now < began + LONGEST_MS; uv_sleep(BEAT_MS)) {
        m.now = began + (int64_t)((wf_clock_mono_ns() - start) / 1000000);
        uv_run(&f->loop, UV_RUN_NOWAIT);
        wf_gasp_beat(f->gasp, &m);
        wf_gasp_turn(f->gasp);
        sd_notify(0, "WATCHDOG=1");
        paged_ms += wf_gasp_pages(f->gasp) ? BEAT_MS : 0;
        if (paged_ms > LATE_MS && rests_until(f, began + LONGEST_MS))
            return;
    }
}

bool wf_farewell_has_losses(const struct wf_state *state, wf_unix_ms left_behind_at)
{
    struct wf_state_reader *reader;
    struct wf_arena arena;
    if (wf_state_reader_open(&reader, state, &(struct wf_err){0}) != WF_OK)
        return true; // the farewell looks again
    wf_arena_init_sure(&arena);
    const struct wf_losses lost = wf_state_losses(reader, &arena, left_behind_at);
    wf_arena_free(&arena);
    wf_state_reader_close(reader);
    return lost.alerts.n + lost.posts.n > 0;
}

void wf_farewell(const struct wf_lifeboat_options *o, wf_unix_ms left_behind_at)
{
    static struct farewell f; // the file's thread and the transfers may outlive the call
    char path[WF_DIR_PATH_MAX];
    struct wf_state_view state;
    struct wf_err err = {.msg = "out of memory, or of threads"};
    wf_unix_ms now = wf_clock_unix_ms();
    snprintf(path, sizeof path, "%s/spool", o->config->data_dir);
    wf_arena_init_sure(&f.arena);
    f.left_behind_at = left_behind_at;
    f.taken = wf_spool_taken_ids(o->config->data_dir);
    if (wf_loop_open(&f.loop, &err) == WF_OK &&
        wf_state_reader_open(&f.reader, o->state, &err) == WF_OK &&
        wf_state_reader_view(f.reader, &state, &err) == WF_OK) {
        struct wf_gasp_options g = wf_lifeboat_gasp_options(o, &f.loop, f.reader);
        g.late_ms = LATE_MS;
        g.spool_only = true;
        g.store = store;
        g.clear = ignore;
        g.ctx = &f;
        now = now > state.time ? now : state.time;
        if (RAND_bytes((uint8_t *)&g.random, sizeof g.random) == 1)
            f.gasp = wf_gasp_new(&g, now);
    }
    if (!f.gasp || !(f.file = wf_spool_file_open(path, load, ignore, &f))) {
        wf_log(WF_LOG_ERROR, "the spool pages nobody: start the node again", "why", err.msg, NULL);
        return;
    }
    page(&f, now);
    wf_spool_file_close(f.file);
}
