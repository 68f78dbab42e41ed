// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/site.h"

#include <string.h>

#include "base/limits/delivery.h"
#include "domain/pager/bulletin.h"
#include "domain/pager/logo.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/self_monitoring/owners.h"
#include "state/alert_rules/silence.h"
#include "state/status_page/auto_post.h"
#include "state/status_page/components.h"
#include "state/status_page/earlier_posts.h"
#include "state/status_page/news.h"
#include "state/status_page/site_reading.h"

#define ALERT_KEY "site/publish"
enum { WITHIN_S = 300, WITHIN_MIN_S = 5, HOUR_S = 3600, DAY_S = 86400, ORIGIN_MAX = 270 };
enum { SUPPORT_URL_MAX = 512 }; // every page has it twice

Wf__Site *wf_site_read(struct wf_db *db, struct wf_arena *a)
{
    return wf_rows_doc(db, a, &wf__site__descriptor,
                       wf_db_query(db, "SELECT doc FROM things WHERE kind = ?", "i",
                                   (int64_t)WF__CONFIG_CHANGED__THING_SITE));
}

int64_t wf_site_within_ms(const Wf__Site *site)
{
    return site->publish_within ? wf_duration_ms(site->publish_within) : WITHIN_S * 1000;
}

void wf_need_groups(struct wf_op *op, const Wf__Site *site, const char *field, const char **groups,
                    size_t n)
{
    if (!wf_need_names(op, field, groups, n))
        return;
    for (size_t i = 0; i < n; i++)
        if (!wf_site_component(site, groups[i])) {
            wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, field, 0,
                         "the status page has no component \"%s\": it has %s", groups[i],
                         site && site->n_groups > 0
                             ? wf_bulletin_list(op->arena, site->groups, site->n_groups)
                             : "none");
            return;
        }
}

// --- the kind -----------------------------------------------------------------------------------

// True for "https://host" and "https://host:port". With local, also for the local preview's address.
static bool is_origin(const char *url, bool local)
{
    static const char preview[] = "http://status.localhost";
    bool is_preview = local && strncmp(url, preview, strlen(preview)) == 0 &&
                      (url[strlen(preview)] == '\0' || url[strlen(preview)] == ':');
    const char *scheme = is_preview ? "http://" : "https://";

    if (strncmp(url, scheme, strlen(scheme)) != 0 || strlen(url) > ORIGIN_MAX)
        return false;
    const char *host = url + strlen(scheme);
    const char *end = host + strspn(host, "abcdefghijklmnopqrstuvwxyz0123456789.-");
    size_t digits = *end == ':' ? strspn(end + 1, "0123456789") : 0;
    return end > host && end[digits > 0 ? digits + 1 : 0] == '\0';
}

static bool is_support_url(const char *url)
{
    static const char web[] = "https://", mail[] = "mailto:";

    return !strchr(url, ' ') &&
           ((strncmp(url, web, strlen(web)) == 0 && url[strlen(web)] != '\0') ||
            (strncmp(url, mail, strlen(mail)) == 0 && strchr(url, '@')));
}

static void need_email_provider(struct wf_op *op, const char *field, const char *name)
{
    const Wf__Provider *p = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_provider, name);

    if (p && p->channel != WF__CHANNEL__EMAIL)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, 0, "provider %s is not an email provider",
                        wf_named(op, "provider", p->name));
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    Wf__Site *s = (Wf__Site *)thing;
    const Wf__Site *there = wf_site_read(&op->s->db, op->arena);
    int64_t ms;

    if (there && strcmp(there->name, s->name) != 0)
        wf_refuse_at(op, WF_ALREADY_EXISTS, WF_WHY_NAME_EXISTS, "name", 0,
                     "a cluster has one status page, and %s already exists: update it",
                     there->name);
    if (!is_origin(s->url, wf_has_schema(op, WF_SCHEMA_4)))
        wf_refuse_field(op, WF_WHY_BAD_URL, "url", 0,
                        "url must be like https://status.example.net: lower case, and no path");
    if (*s->support_url && wf_need_line(op, "support_url", s->support_url, 0, SUPPORT_URL_MAX) &&
        !is_support_url(s->support_url))
        wf_refuse_field(op, WF_WHY_BAD_URL, "support_url", 0,
                        "support_url must be like https://example.net/support or "
                        "mailto:support@example.net");
    if (*s->logo && wf_logo_decode(op->arena, s->logo).len == 0)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "logo", WF_LOGO_MAX,
                        "logo must be the data URL of a PNG, JPEG or WebP image of at most %d KiB",
                        WF_LOGO_MAX / 1024);
    wf_components_check(op, s, there);
    wf_need_groups(op, s, "auto_groups", s->auto_groups, s->n_auto_groups);
    wf_take_matchers(op, &s->auto_post, &s->n_auto_post, there ? there->auto_post : NULL,
                     there ? there->n_auto_post : 0);
    wf_need_matchers(op, s->auto_post, s->n_auto_post);
    wf_need_duration(op, "auto_after", s->auto_after, 0, 0, HOUR_S, &ms);
    wf_need_duration(op, "publish_within", s->publish_within, WITHIN_S, WITHIN_MIN_S, DAY_S, &ms);
    if (wf_need_line(op, "publish", s->publish, 0, WF_NAME_MAX) &&
        (s->publish[0] == '.' || strchr(s->publish, '/')))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "publish", 0,
                        "publish must be the name of a program in pager.programs, not a path");
    need_email_provider(op, "mail_provider", s->mail_provider);
    need_email_provider(op, "mail_fallback_provider", s->mail_fallback_provider);
}

static void watch(struct wf_op *op, const Wf__Site *s)
{
    wf_due_set(op, WF_DUE_PUBLISH, "", op->time + wf_site_within_ms(s));
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Site *old = before, *s = after;

    wf_earlier_posts_track(op, old, s);
    wf_auto_post_changed(op, old, s);
    wf_components_track_added(op, old, s);
    if (!s)
        wf_db_run(&op->s->db, "DELETE FROM subscribers", "");
    if (old && old->mail_provider[0] != '\0' && (!s || s->mail_provider[0] == '\0'))
        wf_news_forget_failures(op);
    if (old && s && strcmp(old->mail_fallback_provider, s->mail_fallback_provider) != 0)
        wf_news_resume(op);
    wf_news_look(op);
    if (s && s->publish[0] != '\0') {
        watch(op, s);
        return;
    }
    wf_marks_drop(&op->s->db, WF_MARK_PUBLISHED, "failure");
    wf_marks_drop(&op->s->db, WF_MARK_PUBLISHED, "");
    wf_due_set(op, WF_DUE_PUBLISH, "", old && old->publish[0] != '\0' ? op->time : 0);
}

static const char *failure_of(struct wf_db *db, struct wf_arena *a)
{
    const char *why =
        wf_rows_text(db, a,
                     wf_db_query(db, "SELECT part FROM marks WHERE kind = ? AND name = 'failure'",
                                 "i", (int64_t)WF_MARK_PUBLISHED));

    return why ? why : "";
}

static void complete(struct wf_state_reader *r, ProtobufCMessage *thing)
{
    Wf__SiteCondition *c = WF_NEW(&r->arena, Wf__SiteCondition, wf__site_condition__init);
    wf_unix_ms at = wf_mark(r->db, WF_MARK_PUBLISHED, "", "");

    c->published_at = at != 0 ? wf_arena_time(&r->arena, at) : NULL;
    c->publish_failure = failure_of(r->db, &r->arena);
    c->subscribers =
        (uint32_t)wf_db_int(r->db, 0, "SELECT count(*) FROM subscribers WHERE confirmed = 1", "");
    c->behind = (uint32_t)wf_db_int(r->db, 0,
                                    "SELECT count(*) FROM subscribers WHERE confirmed = 1"
                                    " AND (page <> 0 OR sent < (SELECT max(id) FROM bulletins))",
                                    "");
    wf_components_find_missing(r, (Wf__Site *)thing, c);
    wf_earlier_posts_count(r->db, (Wf__Site *)thing, c);
    ((Wf__Site *)thing)->condition = c;
}

const struct wf_kind wf_kind_site = {
    .service = &wf__site_service__descriptor,
    .type = &wf__site__descriptor,
    .names = {{.field = "mail_provider", .kind = &wf_kind_provider},
              {.field = "mail_fallback_provider", .kind = &wf_kind_provider}},
    .check = check,
    .changed = changed,
    .complete = complete,
};

// --- the second home ----------------------------------------------------------------------------

void wf_site_published(struct wf_op *op, const Wf__PublishedCommand *c)
{
    struct wf_db *db = &op->s->db;
    const Wf__Site *s = wf_site_read(db, op->arena);

    if (!s || s->publish[0] == '\0')
        return;
    wf_marks_drop(db, WF_MARK_PUBLISHED, "failure");
    if (c->failure[0] != '\0') {
        wf_mark_set(db, WF_MARK_PUBLISHED, "failure",
                    wf_arena_printf(op->arena, "%s: %s", op->actor->name,
                                    wf_signal_line(op->arena, c->failure, WF_ACCOUNT_MAX)),
                    1);
        return;
    }
    wf_mark_set(db, WF_MARK_PUBLISHED, "", "", op->time);
    watch(op, s);
    wf_owners_resolve(op, ALERT_KEY, "the status site's copy is up to date");
}

void wf_site_fall_due(struct wf_op *op, const char *id)
{
    const Wf__Site *s = wf_site_read(&op->s->db, op->arena);
    const char *why = failure_of(&op->s->db, op->arena);

    (void)id;
    if (!s || s->publish[0] == '\0') {
        wf_owners_resolve(op, ALERT_KEY, "the status site is not copied any more");
        return;
    }
    watch(op, s);
    if (!wf_due_is_late(op, wf_site_within_ms(s)))
        wf_owners_alert(
            op, ALERT_KEY, true,
            wf_arena_printf(op->arena,
                            wf_has_schema(op, WF_SCHEMA_3)
                                ? "The status page's mirror is out of date (%s)"
                                : "The status site's copy at its second home is old (%s)",
                            why[0] != '\0' ? why : "no word from the leader"));
}
