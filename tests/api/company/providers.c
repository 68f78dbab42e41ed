// SPDX-License-Identifier: Apache-2.0
// Mock providers, in place of the servers' senders.
#include <inttypes.h>
#include <string.h>

#include "slices.h"
#include "stage.h"
#include "state/core/queries/reader.h"
#include "state/paging.h"

enum { RECEIPT_TAKES_MS = 3000, RECEIPT_LIMIT_S = 90, RESPONSE_LIMIT_MS = 10000 };

static const char *const health_names[HEALTHS] = {"working",     "refusing", "filtering", "losing",
                                                  "unreachable", "busy",     "hanging"};
static struct {
    GHashTable *attempts; // by message, number, provider and server
    GHashTable *first;    // the first attempt of each message
    GPtrArray *inbox;
    int64_t checked_at;
    struct {
        bool is_sending, offline;
        GHashTable *by_key; // like `attempts`
        GPtrArray *attempts;
    } cut_off;
} mock;

void providers_open(void)
{
    seen.attempts = g_ptr_array_new();
    seen.health = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    mock.attempts = g_hash_table_new(g_str_hash, g_str_equal);
    mock.first = g_hash_table_new(g_str_hash, g_str_equal);
    mock.inbox = g_ptr_array_new();
    mock.checked_at = 0;
    mock.cut_off.by_key = g_hash_table_new(g_str_hash, g_str_equal);
    mock.cut_off.attempts = g_ptr_array_new();
}

void providers_close(void)
{
    g_ptr_array_unref(seen.attempts);
    g_hash_table_unref(seen.health);
    g_hash_table_unref(mock.attempts);
    g_hash_table_unref(mock.first);
    g_ptr_array_unref(mock.inbox);
    g_hash_table_unref(mock.cut_off.by_key);
    g_ptr_array_unref(mock.cut_off.attempts);
}

// --- health ---

void set_provider_health(const char *provider, const char *health)
{
    int found = 0;

    while (found < HEALTHS && !g_str_equal(health_names[found], health))
        found++;
    if (found == HEALTHS)
        g_error("a provider cannot become %s", health);
    seen.health_changed_at = stage.now;
    g_hash_table_insert(seen.health, g_strdup(provider), GINT_TO_POINTER(found));
}

// A real server reports every ten minutes, but a report counts for half an hour.
void run_health_checks(bool changed)
{
    if (!has_quorum() || (!changed && stage.now < mock.checked_at + 25 * MINUTE))
        return;
    mock.checked_at = stage.now;
    EACH (p, seen.config.providers, providers) {
        enum health health = health_of(p->name);
        const char *state = health == REFUSING      ? "REFUSED','failure':'HTTP 401"
                            : health >= UNREACHABLE ? "FAILING','failure':'no response"
                                                    : "GOOD";
        for (int i = 0; i < stage.servers && !p->disabled; i++)
            world_commit(stage.world,
                         node_command(server_names[i], "sounding",
                                      SCRATCH("{'provider':'%s','state':'SOUNDING_STATE_%s'}",
                                              p->name, state)));
    }
}

// --- messages ---

static bool has_receipts(Wf__Channel channel)
{
    return channel == WF__CHANNEL__SMS || channel == WF__CHANNEL__VOICE;
}

// A message's text names only some of its alerts, so this reads the table of all.
static void find_alerts(struct wf_state_reader *reader, uint64_t page, struct attempt *a)
{
    g_autoptr(GArray) numbers = g_array_new(FALSE, FALSE, sizeof(int64_t));
    sqlite3_stmt *q = wf_db_query(reader->db, ALERTS_OF_PAGE, "i", (int64_t)page);

    while (wf_db_next(reader->db, q))
        g_array_append_vals(numbers, &(int64_t){sqlite3_column_int64(q, 0)}, 1);
    a->alerts = wf_arena_calloc(&stage.lasting, numbers->len + 1, sizeof *a->alerts);
    for (guint i = 0; i < numbers->len; i++) {
        Wf__GetAlertRequest request = WF__GET_ALERT_REQUEST__INIT;
        ProtobufCMessage *response;
        request.alert_id = SCRATCH("ALT-%" PRId64, g_array_index(numbers, int64_t, i));
        if (wf_state_query(reader, &request.base, &response, &(struct wf_err){0}) != WF_OK)
            g_error("a message is about %s, which does not exist", request.alert_id);
        const Wf__Alert *alert = ((Wf__GetAlertResponse *)response)->alert;
        const char *service = *alert->service ? g_intern_string(alert->service) : NULL;
        a->alerts[i] = alert_name(alert);
        a->service = i == 0 || a->service == service ? service : NULL;
        a->critical |= alert->signal->severity == WF__ALERT_SEVERITY__CRITICAL;
        a->urgent |= alert->urgency == WF__URGENCY__HIGH && !alert->signal->test && !alert->drill &&
                     alert->kind != WF__ALERT_KIND__HANDOFF;
    }
}

static void deliver(const struct attempt *a, const Wf__Delivery *d)
{
    struct inbox_message *m = wf_arena_calloc(&stage.lasting, 1, sizeof *m);
    char token[WF_PAGE_TOKEN_SIZE];

    wf_page_token(stage.world->api->o.pager_key, d->page->number, d->page->key, token);
    *m = (struct inbox_message){a, wf_arena_printf(&stage.lasting, "/a/%s", token),
                                d->page->reply_code, wf_arena_text(&stage.lasting, d->address),
                                false};
    g_ptr_array_add(mock.inbox, m);
}

static struct attempt *send_attempt(struct wf_state_reader *reader, uint64_t page,
                                    const Wf__Delivery *d)
{
    const Wf__Page *p = d->page;
    const Wf__Attempt *last = p->attempts[p->n_attempts - 1];
    const struct attempt *first = g_hash_table_lookup(mock.first, p->key);
    struct attempt *a = wf_arena_calloc(&stage.lasting, 1, sizeof *a);
    bool is_cut_off = mock.cut_off.is_sending;
    enum health health =
        is_cut_off && mock.cut_off.offline ? UNREACHABLE : health_of(last->provider);

    if (!has_receipts(p->channel) && (health == FILTERING || health == LOSING))
        health = REFUSING;
    if (first)
        *a = *first;
    else
        *a =
            (struct attempt){.message = wf_arena_text(&stage.lasting, p->key),
                             .user = wf_arena_text(&stage.lasting, p->user),
                             .contact = wf_arena_printf(&stage.lasting, "con-%" PRIu64, p->contact),
                             .channel = p->channel,
                             .created_at = stage.now};
    a->provider = wf_arena_text(&stage.lasting, last->provider);
    a->node = wf_arena_text(&stage.lasting, last->node);
    a->health = health;
    a->has_receipt = false;
    a->is_retry = first != NULL;
    a->sent_at = stage.now;
    a->ends_at = health == HANGING  ? MAX(last->ends_ms, stage.now + RESPONSE_LIMIT_MS)
                 : health == LOSING ? stage.now + RECEIPT_LIMIT_S * SECOND
                 : health == FILTERING || (health == WORKING && has_receipts(p->channel))
                     ? stage.now + RECEIPT_TAKES_MS
                     : stage.now;
    if (health == WORKING && p->kind == WF__PAGE_KIND__ALERT && !is_cut_off)
        deliver(a, d);
    int kind = p->kind;
    if (!first && kind == WF__PAGE_KIND__ON_CALL && p->facts)
        a->notice = wf_arena_clone(&stage.lasting, &p->base);
    if (!first) { // this ends the life of d
        find_alerts(reader, page, a);
        g_hash_table_insert(mock.first, (void *)a->message, a);
    }
    g_ptr_array_add(is_cut_off ? mock.cut_off.attempts : seen.attempts, a);
    if (stage.verbose) {
        g_autofree char *alerts = g_strjoinv(" ", (char **)a->alerts);
        narrate("    %smessage of kind %d to %s (%s) through %s, %s: %s",
                is_cut_off ? "fra-1's own " : "", kind, a->user, a->contact, a->provider,
                health_names[health], alerts);
    }
    return a;
}

// Returns the fields of the outcome that is known now, or NULL.
static const char *outcome_of(const struct attempt *a, bool awaits_receipt)
{
    if (awaits_receipt)
        return stage.now < a->ends_at   ? NULL
               : a->health == WORKING   ? "DELIVERED'"
               : a->health == FILTERING ? "REFUSED','detail':'error 30034'"
                                        : NULL;
    switch (a->health) {
    case REFUSING:
        return "REFUSED','detail':'HTTP 401'";
    case UNREACHABLE:
        return "UNREACHABLE'";
    case BUSY:
        return "BUSY','detail':'HTTP 503'";
    case HANGING:
        return NULL;
    default:
        return has_receipts(a->channel)
                   ? SCRATCH("SENT','receipt':'r','receiptSeconds':%d", RECEIPT_LIMIT_S)
                   : "SENT'";
    }
}

struct listed {
    uint64_t page;
    uint32_t attempt;
    bool awaits_receipt;
};

static void list_attempt(void *list, uint64_t page, uint32_t attempt, bool awaited)
{
    g_array_append_vals(list, &(struct listed){page, attempt, awaited}, 1);
}

bool work_outbox(struct wf_state_reader *reader, const char *node, void (*report)(struct wf_bytes))
{
    g_autoptr(GArray) list = g_array_new(FALSE, FALSE, sizeof(struct listed));
    struct wf_err err;
    bool reported = false;

    if (wf_state_outbox(reader, node, list_attempt, list, &err) != WF_OK)
        g_error("%s", err.msg);
    for (guint i = 0; i < list->len; i++) {
        struct listed l = g_array_index(list, struct listed, i);
        const Wf__Delivery *d;
        if (wf_state_envelope(reader, l.page, &d, &err) != WF_OK)
            g_error("%s", err.msg);
        if (d->page->n_attempts != l.attempt) // an outcome in this turn has ended it
            continue;
        const Wf__Attempt *last = d->page->attempts[l.attempt - 1];
        const char *key =
            SCRATCH("%s %u %s %s", d->page->key, l.attempt, last->provider, last->node);
        GHashTable *known = mock.cut_off.is_sending ? mock.cut_off.by_key : mock.attempts;
        struct attempt *a = g_hash_table_lookup(known, key);
        if (!a && !l.awaits_receipt) {
            a = send_attempt(reader, l.page, d);
            g_hash_table_insert(known, wf_arena_text(&stage.lasting, key), a);
        }
        const char *outcome = a ? outcome_of(a, l.awaits_receipt) : NULL;
        if (outcome)
            report(node_command(node, "outcome",
                                SCRATCH("{'page':%" PRIu64 ",'attempt':%u,'outcome':'OUTCOME_%s}",
                                        l.page, l.attempt, outcome)));
        if (outcome && l.awaits_receipt)
            a->has_receipt = true;
        reported |= outcome != NULL;
    }
    return reported;
}

void work_cut_off_outbox(struct wf_state_reader *reader, bool offline,
                         void (*report)(struct wf_bytes))
{
    mock.cut_off.is_sending = true;
    mock.cut_off.offline = offline;
    work_outbox(reader, server_names[0], report);
    mock.cut_off.is_sending = false;
}

const GPtrArray *cut_off_attempts(void)
{
    return mock.cut_off.attempts;
}

// The cut-off server's alert becomes the majority's alert with the same service and key.
static void rename_alerts(const struct attempt *a, const Wf__ListAlertsResponse *open)
{
    for (const char **name = a->alerts; *name; name++)
        EACH (alert, open, alerts)
            if ((!a->service || g_str_equal(a->service, alert->service)) &&
                g_str_has_prefix(*name, SCRATCH("%s@", alert->signal->key)))
                *name = alert_name(alert);
}

static bool majority_has_reached(const char *user, const char *alert, int64_t since)
{
    for (guint i = 0; i < seen.attempts->len; i++) {
        const struct attempt *a = seen.attempts->pdata[i];
        if (a->health == WORKING && a->sent_at >= since && g_str_equal(a->user, user) &&
            g_strv_contains(a->alerts, alert))
            return true;
    }
    return false;
}

// A failed attempt does not count for the alerts about which the majority has reached its user since then.
// Removes those from the attempt, and returns true if that leaves none.
static bool drop_moot_alerts(struct attempt *a, int64_t since)
{
    guint n = g_strv_length((char **)a->alerts), kept = 0;

    if (a->health == WORKING || n == 0)
        return false;
    const char **alerts = wf_arena_calloc(&stage.lasting, n + 1, sizeof *alerts);
    for (guint i = 0; i < n; i++)
        if (!majority_has_reached(a->user, a->alerts[i], since))
            alerts[kept++] = a->alerts[i];
    if (kept > 0) // the old list is shared with the message's other attempts
        a->alerts = alerts;
    return kept == 0;
}

void reveal_cut_off_attempts(const Wf__ListAlertsResponse *open, int64_t since)
{
    GPtrArray *attempts = mock.cut_off.attempts;
    GHashTableIter all;
    void *key, *attempt;

    g_hash_table_iter_init(&all, mock.cut_off.by_key);
    while (g_hash_table_iter_next(&all, &key, &attempt))
        g_hash_table_insert(mock.attempts, key, attempt);
    g_hash_table_remove_all(mock.cut_off.by_key);
    for (guint i = attempts->len; i-- > 0;) {
        rename_alerts(attempts->pdata[i], open);
        if (drop_moot_alerts(attempts->pdata[i], since))
            g_ptr_array_remove_index(attempts, i);
    }
    g_ptr_array_extend(seen.attempts, attempts, NULL, NULL);
    g_ptr_array_set_size(attempts, 0);
}

int64_t next_receipt(void)
{
    int64_t next = NEVER;

    for (guint i = seen.attempts->len; i-- > 0;) {
        const struct attempt *a = seen.attempts->pdata[i];
        if (a->sent_at + RECEIPT_TAKES_MS <= stage.now)
            break;
        if (has_receipts(a->channel))
            next = a->sent_at + RECEIPT_TAKES_MS;
    }
    return next;
}

struct inbox_message *newest_message(const char *user, Wf__Channel channel)
{
    for (guint i = mock.inbox->len; i-- > 0;) {
        struct inbox_message *m = mock.inbox->pdata[i];
        if (g_str_equal(m->attempt->user, user) && (!channel || m->attempt->channel == channel))
            return m;
    }
    return NULL;
}
