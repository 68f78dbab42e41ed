// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/consequences.h"

#include <string.h>

#include "config/terraform/drivers.h"
#include "config/terraform/refusals.h"

// Before it warns, a check waits until Terraform sends no more requests: the next change may be the
// remedy. All checks together wait at most PATIENCE_US.
enum { QUIET_US = 300000, PATIENCE_US = 3000000, POLL_US = 2000 };

static struct {
    GAsyncQueue *inbox; // changes that are not in the list yet
    bool viewer;
    _Atomic bool unavailable;
    GMutex lock; // guards checking, and the end of a change's wait
    GCond checked;
    bool checking; // one thread owns the rest, and the operations of all waiting changes
    struct wf_tf_changes changes;
    json_t *shown; // consequences by description
    bool as_admin, told_truncated;
    int64_t waited_us, last_run_us;
} plan;

struct refused_change {
    struct wf_tf_change *change;
    struct wf_tf_refusal refusal;
    enum wf_tf_verdict verdict;
};

// One dry run, on the thread of the change own.
struct plan_check {
    struct wf_tf_op *op;
    struct wf_tf_change *own;
    GPtrArray *selected;
    GArray *refused;
    json_t *consequences; // those that deserve a warning
};

static bool waits_for(const struct plan_check *k, const struct wf_tf_change *c)
{
    return c->op && c->incomplete == k->own->incomplete;
}

static void give_up(struct wf_tf_op *op)
{
    plan.unavailable = true;
    wf_tf_warn(op, "This plan does not show who would no longer be paged",
               wf_arena_printf(&op->arena, "The dry run failed: %s", op->last_error));
}

// --- the dry run ---

static bool is_kind(const json_t *consequence, const char *kind)
{
    return strcmp(wf_tf_text(consequence, "kind"), kind) == 0;
}

// Terraform has no notices. Those in which nobody loses pages only repeat the plan's attributes.
static bool deserves_warning(const struct plan_check *k, const json_t *consequence)
{
    const json_t *before = json_object_get(consequence, "before");
    if (k->own->incomplete || is_kind(consequence, "user_recreated"))
        return is_kind(consequence, "user_recreated");
    // A new resource's secret is always planned after it.
    if (wf_tf_flag(consequence, "added") && !strcmp(wf_tf_text(consequence, "cause"), "no_secret"))
        return false;
    for (size_t i = 0; i < json_array_size(before); i++)
        if (!wf_tf_contains(json_object_get(consequence, "after"),
                            json_string_value(json_array_get(before, i))))
            return true;
    return wf_tf_flag(consequence, "unpageable") ||
           strcmp(wf_tf_text(consequence, "severity"), "notice") != 0;
}

static void judge_refusals(struct plan_check *k)
{
    for (unsigned i = 0; i < k->selected->len; i++) {
        struct refused_change r = {.change = k->selected->pdata[i]};
        if (wf_tf_driver_refuses(k->op, &plan.changes, r.change, &r.refusal))
            g_array_append_val(k->refused, r);
    }
    for (unsigned i = 0; i < k->refused->len; i++) {
        struct refused_change *r = &g_array_index(k->refused, struct refused_change, i);
        if (r->change->incomplete == k->own->incomplete)
            r->verdict = wf_tf_judge(k->op, &plan.changes, r->change, &r->refusal);
        r->change->carried |= r->verdict == WF_TF_PROBABLE; // a deletion may follow
    }
}

static void empty_inbox(void)
{
    for (struct wf_tf_change *c; (c = g_async_queue_try_pop(plan.inbox));) {
        if (c->replaces)
            wf_tf_changes_add(&plan.changes, c->replaces);
        wf_tf_changes_add(&plan.changes, c);
    }
}

// A dry run costs about as much for ten changes as for one, so a short wait for more pays off.
static void gather(void)
{
    int64_t until = g_get_monotonic_time() + MIN(2 * plan.last_run_us, QUIET_US);
    while (g_async_queue_length(plan.inbox) < WF_TF_PARALLELISM && g_get_monotonic_time() < until)
        g_usleep(POLL_US);
}

static bool run(struct plan_check *k)
{
    g_autoptr(GPtrArray) callers = g_ptr_array_new();
    json_t *calls = wf_tf_keep(k->op, json_array());
    empty_inbox();
    wf_tf_changes_select(&plan.changes, k->own->incomplete, k->selected);
    for (unsigned i = 0; i < k->selected->len; i++) {
        struct wf_tf_change *c = k->selected->pdata[i];
        c->refused = false;
        json_array_extend(calls, c->calls);
        while (callers->len < json_array_size(calls))
            g_ptr_array_add(callers, c);
    }
    int64_t began = g_get_monotonic_time();
    const json_t *all = wf_tf_dry_run(k->op, calls, plan.as_admin);
    plan.last_run_us = g_get_monotonic_time() - began;
    if (!all) {
        give_up(k->op);
        return false;
    }
    g_array_set_size(k->refused, 0);
    k->consequences = wf_tf_keep(k->op, json_array());
    for (size_t i = 0; i < json_array_size(all); i++) {
        json_t *consequence = json_array_get(all, i);
        struct refused_change r = {0};
        if (wf_tf_refusal_of(consequence, &r.refusal) && r.refusal.call < callers->len) {
            r.change = callers->pdata[r.refusal.call];
            r.change->refused = true;
            g_array_append_val(k->refused, r);
        } else if (deserves_warning(k, consequence)) {
            json_array_append(k->consequences, consequence);
        }
    }
    judge_refusals(k);
    return true;
}

static bool is_new(const json_t *consequence)
{
    return !json_object_get(plan.shown, wf_tf_text(consequence, "description"));
}

static bool needs_remedy(const struct plan_check *k)
{
    for (unsigned i = 0; i < k->refused->len; i++) {
        const struct refused_change *r = &g_array_index(k->refused, struct refused_change, i);
        if (r->verdict != WF_TF_IGNORE && !r->change->warned)
            return true;
    }
    for (size_t i = 0; i < json_array_size(k->consequences); i++) {
        const json_t *consequence = json_array_get(k->consequences, i);
        if (is_new(consequence) && !wf_tf_flag(consequence, "added"))
            return true;
    }
    return false;
}

static bool more_changes_arrive(const struct wf_tf_provider *provider)
{
    for (; plan.waited_us < PATIENCE_US &&
           g_get_monotonic_time() - provider->last_request_us < QUIET_US;
         plan.waited_us += POLL_US)
        g_usleep(POLL_US);
    return g_async_queue_length(plan.inbox) > 0;
}

// --- reporting ---

static bool plan_deletes(void)
{
    for (unsigned i = 0; i < plan.changes.all->len; i++)
        if (((struct wf_tf_change *)plan.changes.all->pdata[i])->action == WF_TF_DELETE)
            return true;
    return false;
}

static void report_refusal(const struct plan_check *k, const struct refused_change *r)
{
    struct wf_tf_change *c = r->change;
    struct wf_tf_op *op = c->op ? c->op : k->op;
    const char *advice = wf_tf_advice(r->refusal.reason), *message = r->refusal.message;
    const char *name = wf_tf_text(c->value, "name"), *what = c->type->name;
    if (c->failed && r->refusal.code == WF_NOT_FOUND) // follows from its first call
        return;
    if (*name)
        what = wf_arena_printf(&op->arena, "%s \"%s\"", what, name);
    if (r->verdict == WF_TF_CERTAIN || (r->verdict == WF_TF_PROBABLE && plan_deletes() &&
                                        (c->replaces || !plan.changes.truncated))) {
        c->failed = true;
        wf_tf_error(op, c->op ? r->refusal.field : "", "The apply would fail at %s: %s%s", what,
                    message, c->action == WF_TF_DELETE ? "" : advice);
    } else if (r->verdict != WF_TF_IGNORE && !c->warned) {
        c->warned = true;
        wf_tf_warn(op, wf_arena_printf(&op->arena, "The apply may fail at %s", what),
                   wf_arena_printf(&op->arena, "%s%s", message, advice));
    }
}

// If the caller may not make a change, the plan says so, and then shows what an admin would cause.
static bool becomes_review(const struct plan_check *k)
{
    if (plan.as_admin)
        return false;
    for (unsigned i = 0; i < k->refused->len; i++) {
        const struct refused_change *r = &g_array_index(k->refused, struct refused_change, i);
        if (r->refusal.code == WF_PERMISSION_DENIED) {
            report_refusal(k, r);
            plan.as_admin = true;
        }
    }
    return plan.as_admin;
}

// Terraform prints each warning with a resource, but a dry run does not say which call caused it.
static struct wf_tf_op *likely_cause(const struct plan_check *k, const json_t *consequence)
{
    const struct wf_tf_change *best = k->own;
    int best_score = -1;
    for (unsigned i = 0; i < k->selected->len; i++) {
        const struct wf_tf_change *c = k->selected->pdata[i];
        const char *name =
            wf_tf_text(c->value, json_object_get(c->value, "user") ? "user" : "name");
        bool named = strcmp(name, wf_tf_text(consequence, "resource")) == 0 ||
                     wf_tf_contains(json_object_get(consequence, "before"), name);
        int score = (int)c->action + (named ? WF_TF_DELETE + 1 : 0);
        if (waits_for(k, c) && score > best_score) {
            best = c;
            best_score = score;
        }
    }
    return best->op;
}

static const char *advice_on(const json_t *consequence)
{
    if (is_kind(consequence, "secret_lost") ||
        strcmp(wf_tf_text(consequence, "cause"), "no_secret") == 0)
        return "The same apply sets the secret again if a secret resource refers to its owner's "
               "id.";
    if (strcmp(wf_tf_text(consequence, "cause"), "no_contact_method") == 0)
        return "A new address gets no pages until its user confirms it. Add it in an earlier "
               "apply.";
    if (is_kind(consequence, "user_recreated"))
        return "To keep the removal, delete the user from the configuration.";
    if (is_kind(consequence, "key_stops"))
        return "If you only renamed a block or a for_each key, add a moved block.";
    return "Watchfire found this in a dry run of the changes planned so far.";
}

static bool still_applies(const struct plan_check *k, const json_t *earlier)
{
    for (size_t i = 0; i < json_array_size(k->consequences); i++) {
        const json_t *now = json_array_get(k->consequences, i);
        if (is_kind(now, wf_tf_text(earlier, "kind")) &&
            strcmp(wf_tf_text(now, "resource"), wf_tf_text(earlier, "resource")) == 0)
            return true;
    }
    const struct wf_tf_change *c = wf_tf_changes_find(
        &plan.changes, wf_tf_text(earlier, "resource_kind"), wf_tf_text(earlier, "resource"));
    return c && c->action == WF_TF_DELETE; // deleting the affected resource is no remedy
}

// A warning cannot be taken back, so another warning says that it is outdated.
static void report_remedies(const struct plan_check *k)
{
    const char *description;
    json_t *earlier;
    void *next;
    json_object_foreach_safe(plan.shown, next, description, earlier)
    {
        if (wf_tf_flag(earlier, "added") || is_kind(earlier, "user_recreated") ||
            still_applies(k, earlier))
            continue;
        struct wf_tf_op *op = likely_cause(k, earlier);
        wf_tf_warn(op, wf_arena_printf(&op->arena, "Resolved later in this plan: %s", description),
                   "That warning applies only while the apply runs, or if it stops halfway.");
        json_object_del(plan.shown, description);
    }
}

// The description is the summary, because Terraform hides warnings that repeat a summary.
static void report_consequences(const struct plan_check *k)
{
    bool harmful = false;
    for (size_t i = 0; i < json_array_size(k->consequences); i++) {
        const json_t *consequence = json_array_get(k->consequences, i);
        const char *description = wf_tf_text(consequence, "description");
        if (!is_new(consequence))
            continue;
        wf_tf_warn(likely_cause(k, consequence), description, advice_on(consequence));
        json_object_set_new(plan.shown, description, json_deep_copy(consequence));
        harmful |= !wf_tf_flag(consequence, "added") && !is_kind(consequence, "user_recreated");
    }
    for (unsigned i = 0; i < k->selected->len && harmful; i++)
        ((struct wf_tf_change *)k->selected->pdata[i])->carried = true;
}

static void report(const struct plan_check *k)
{
    for (unsigned i = 0; i < k->refused->len; i++)
        report_refusal(k, &g_array_index(k->refused, struct refused_change, i));
    if (k->op->provider->failed)
        return;
    for (unsigned i = 0; i < k->selected->len; i++)
        if (((struct wf_tf_change *)k->selected->pdata[i])->failed)
            return; // the plan cannot be applied, so it has no consequences
    if (!k->own->incomplete && !plan.changes.truncated)
        report_remedies(k);
    report_consequences(k);
    if (plan.changes.truncated && !plan.told_truncated)
        wf_tf_warn(k->op, "This plan is too large for one dry run",
                   wf_arena_printf(&k->op->arena,
                                   "Its changes are checked in groups of up to %d. The warnings "
                                   "omit what several groups cause together.",
                                   WF_TF_CARRIED_MAX));
    plan.told_truncated = plan.changes.truncated;
}

static void check(struct wf_tf_change *own)
{
    g_autoptr(GPtrArray) selected = g_ptr_array_new();
    g_autoptr(GArray) refused = g_array_new(false, false, sizeof(struct refused_change));
    struct plan_check k = {.op = own->op, .own = own, .selected = selected, .refused = refused};
    gather();
    // An apply plans again. Once it writes, its own changes would be refused as repeats.
    while (run(&k) && !k.op->provider->applying)
        if (!becomes_review(&k) && !(needs_remedy(&k) && more_changes_arrive(k.op->provider))) {
            report(&k);
            break;
        }
    g_mutex_lock(&plan.lock);
    for (unsigned i = 0; i < plan.changes.all->len; i++) {
        struct wf_tf_change *c = plan.changes.all->pdata[i];
        if (waits_for(&k, c))
            c->op = NULL;
    }
    plan.checking = false;
    g_cond_broadcast(&plan.checked);
    g_mutex_unlock(&plan.lock);
}

// False if another thread has checked the change.
static bool takes_turn(const struct wf_tf_change *c)
{
    g_mutex_lock(&plan.lock);
    while (c->op && plan.checking)
        g_cond_wait(&plan.checked, &plan.lock);
    bool own_turn = c->op && !plan.unavailable;
    plan.checking |= own_turn;
    g_mutex_unlock(&plan.lock);
    return own_turn;
}

// --- one resource ---

static void *begin_plan(void *op)
{
    const json_t *caller = wf_tf_try(op, "AccessService/WhoAmI", json_object());
    plan.inbox = g_async_queue_new();
    plan.shown = json_object();
    plan.viewer = strcmp(wf_tf_text(json_object_get(caller, "actor"), "role"), "viewer") == 0;
    plan.as_admin = plan.viewer;
    wf_tf_changes_init(&plan.changes);
    if (!caller)
        give_up(op);
    return NULL;
}

static void warn_of_blind_spots(struct wf_tf_op *op, const struct wf_tf_change *c)
{
    if (plan.viewer && c->type->driver == &wf_tf_contact_driver)
        wf_tf_warn(op, "The dry run omits this contact method",
                   "Only an admin's plan shows whether its user can still be paged.");
    for (size_t i = 0; i < json_array_size(c->unknown) && !c->type->owner; i++) {
        const char *name = json_string_value(json_array_get(c->unknown, i));
        if (strcmp(name, "display_name") != 0 && strcmp(name, "description") != 0)
            wf_tf_warn(op, wf_arena_printf(&op->arena, "The dry run omits the change of %s", name),
                       "Its value is unknown until the apply. If it refers to a new resource's id, "
                       "use that resource's name.");
    }
}

void wf_tf_show_consequences(struct wf_tf_op *op, json_t *prior, json_t *config, json_t *planned,
                             bool replaces)
{
    static GOnce once = G_ONCE_INIT;
    json_t *block = op->provider->config;
    if (op->failed || !block || wf_tf_has_unknown(block) || prior == planned ||
        json_equal(prior, planned))
        return;
    g_once(&once, begin_plan, op);
    if (plan.unavailable)
        return;
    struct wf_tf_change *deletion =
        !config || replaces ? wf_tf_change_new(op, WF_TF_DELETE, prior, NULL, NULL) : NULL;
    struct wf_tf_change *c = deletion;
    if (config) {
        c = prior && !replaces ? wf_tf_change_new(op, WF_TF_UPDATE, prior, config, planned)
                               : wf_tf_change_new(op, WF_TF_CREATE, prior, config, config);
        c->replaces = deletion;
    }
    if (prior)
        warn_of_blind_spots(op, c);
    bool needs_check = json_array_size(c->calls) > 0 || c->driver_error || c->replaces;
    c->op = needs_check ? op : NULL;
    g_async_queue_push(plan.inbox, c);
    if (needs_check && takes_turn(c))
        check(c);
}
