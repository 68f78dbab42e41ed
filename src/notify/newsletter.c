// SPDX-License-Identifier: Apache-2.0
#include "notify/newsletter.h"

#include "notify/provider_internal.h"
#include "pager/bulletin.h"
#include "pager/match/signal.h"

static const char *link_to(const struct wf_letter *l, const char *what)
{
    return wf_arena_printf(l->arena, "%s/%s/%s", l->delivery->newsletter->url, what, l->token);
}

static const char *story_link(const struct wf_letter *l)
{
    const Wf__Newsletter *n = l->delivery->newsletter;
    return wf_arena_printf(l->arena, "%s/incidents/%u", n->url, (unsigned)n->bulletin->story);
}

const char *wf_newsletter_way_out(const struct wf_letter *l)
{
    return l->delivery->newsletter->bulletin ? link_to(l, "unsubscribe") : "";
}

static const char *line(struct wf_arena *a, const char *name, const char *value)
{
    return *value ? wf_arena_printf(a, "%s: %s\n", name, value) : "";
}

struct wf_wording wf_newsletter_words(const struct wf_letter *l)
{
    static const char when[] = "%e %B %Y, %H:%M UTC";
    const Wf__Newsletter *n = l->delivery->newsletter;
    const Wf__Bulletin *b = n->bulletin;
    struct wf_arena *a = l->arena;
    struct wf_wording w = {.link = ""};
    if (b) {
        w.title = wf_arena_printf(a, "%s: %s", wf_bulletin_word(b->kind), b->title);
        w.text = wf_arena_printf(
            a, "\n%s\n\n%s%s%s%s%s\nUnsubscribe: %s", b->body,
            line(a, "When", wf_bulletin_window(a, b)),
            line(a, "Components", wf_bulletin_list(a, b->groups, b->n_groups)),
            line(a, "Posted", wf_bulletin_time(a, when, b->at_ms)),
            line(a, "Next update by", b->next_ms ? wf_bulletin_time(a, when, b->next_ms) : ""),
            line(a, "All updates", story_link(l)), wf_newsletter_way_out(l));
    } else {
        w.title = wf_arena_printf(a, "Confirm your subscription to %s", n->site);
        w.text = wf_arena_printf(a,
                                 "\nOpen this link within a day, and press the button:\n%s\n\n"
                                 "If you did not request this, you can ignore this email.",
                                 link_to(l, "confirm"));
    }
    w.title = wf_signal_line(a, wf_bulletin_plain(a, w.title), WF_SUMMARY_MAX);
    w.text = wf_bulletin_plain(a, w.text);
    return w;
}

// NULL for 0.
static const char *stamp(struct wf_arena *a, wf_unix_ms t)
{
    return t != 0 ? wf_rfc3339(t, wf_arena_alloc(a, WF_RFC3339_SIZE)) : NULL;
}

static json_t *update_json(const struct wf_letter *l, const Wf__Bulletin *b)
{
    static const char *const kinds[] = {"update",    "investigating", "issue",       "update",
                                        "resolved",  "scheduled",     "in_progress", "completed",
                                        "cancelled", "post_mortem",   "moved"};
    struct wf_arena *a = l->arena;
    json_t *groups = json_array();
    for (size_t i = 0; i < b->n_groups; i++)
        json_array_append_new(groups, json_string(wf_bulletin_plain(a, b->groups[i])));
    return json_pack("{ss sb ss ss so ss? ss* ss* ss* ss ss}", "kind",
                     kinds[(size_t)b->kind < sizeof kinds / sizeof *kinds ? b->kind : 0], "open",
                     b->level != 0, "title", wf_bulletin_plain(a, b->title), "body",
                     wf_bulletin_plain(a, b->body), "groups", groups, "at", stamp(a, b->at_ms),
                     "next_update_at", stamp(a, b->next_ms), "starts_at", stamp(a, b->starts_ms),
                     "ends_at", stamp(a, b->ends_ms), "url", story_link(l), "unsubscribe_url",
                     wf_newsletter_way_out(l));
}

void wf_newsletter_webhook(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const Wf__Newsletter *n = l->delivery->newsletter;
    json_t *body =
        n->bulletin ? update_json(l, n->bulletin)
                    : json_pack("{ss ss}", "kind", "confirm", "confirm_url", link_to(l, "confirm"));
    json_object_set_new(body, "site", json_string(n->url));
    e->url = l->delivery->address;
    e->outside_only = !n->trusted;
    wf_dispatch_json(l, e, body, f);
    wf_dispatch_header(l, e, "Idempotency-Key:", l->delivery->page->key);
}
