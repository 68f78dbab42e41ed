// SPDX-License-Identifier: Apache-2.0
#include "documents/markdown/cache.h"

#include <pthread.h>
#include <string.h>
#include <sys/queue.h>

#include "base/hash.h"
#include "base/limits/parser.h"
#include "documents/markdown/markdown.h"
#include "documents/markdown/wait.h"

// Each text counts for this much more than its length, which also bounds the number of texts.
enum { OVERHEAD_BYTES = 512 };
// The texts of postponed work can change or be evicted, so it may have to wait again.
enum { TRIES_MAX = 3 };

// A text. It is first in a reader's queue, and then in a part of the cache.
struct entry {
    uint8_t hash[WF_HASH_SIZE]; // must be first
    GList link;
    size_t bytes;
    bool api_call;
    char *text; // while it is queued
    uint64_t ticket;
    GBytes *rendering;
    wf_mono_ns retry_at; // if it is cached without a rendering
};

// Entries by their hash, oldest first.
struct entries {
    GHashTable *index; // NULL while there are none
    GQueue order;
    size_t bytes;
};

struct wf_markdown_queue {
    uint64_t reader;
    struct entries texts;
    TAILQ_ENTRY(wf_markdown_queue) others;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct entries parts[2]; // by api_call
static TAILQ_HEAD(, wf_markdown_queue) queues = TAILQ_HEAD_INITIALIZER(queues);
static size_t queued_bytes;
static uint64_t last_ticket;
static void (*wake_renderer)(void);
static _Thread_local struct wf_markdown_wait *current;

// --- entries; the caller holds the lock ---

static guint short_hash(const void *hash)
{
    guint n;

    memcpy(&n, hash, sizeof n);
    return n;
}

static gboolean same_hash(const void *a, const void *b)
{
    return memcmp(a, b, WF_HASH_SIZE) == 0;
}

static struct entry *find(const struct entries *all, const uint8_t *hash)
{
    return all->index ? g_hash_table_lookup(all->index, hash) : NULL;
}

static struct entry *oldest(struct entries *all)
{
    return g_queue_peek_head(&all->order);
}

static void append(struct entries *all, struct entry *e)
{
    if (!all->index)
        all->index = g_hash_table_new(short_hash, same_hash);
    g_hash_table_add(all->index, e);
    e->link.data = e;
    g_queue_push_tail_link(&all->order, &e->link);
    all->bytes += e->bytes;
}

static struct entry *detach(struct entries *all, struct entry *e)
{
    g_hash_table_remove(all->index, e);
    g_queue_unlink(&all->order, &e->link);
    all->bytes -= e->bytes;
    if (all->bytes == 0) {
        g_hash_table_unref(all->index);
        all->index = NULL;
    }
    return e;
}

static void free_entry(struct entry *e)
{
    g_bytes_unref(e->rendering);
    g_free(e->text);
    g_free(e);
}

static void shrink(struct entries *all, size_t bytes)
{
    while (all->bytes > bytes)
        free_entry(detach(all, oldest(all)));
}

static void store(struct entry *e)
{
    size_t max = e->api_call ? WF_MARKDOWN_CALL_CACHE_BYTES : WF_MARKDOWN_CACHE_BYTES;

    shrink(&parts[e->api_call], max - e->bytes);
    append(&parts[e->api_call], e);
}

// Returns the cached entry, which becomes the newest, or NULL.
static struct entry *look_up(const uint8_t *hash, bool api_call)
{
    struct entry *e = find(&parts[0], hash);

    e = e ? e : find(&parts[1], hash);
    if (!e)
        return NULL;
    detach(&parts[e->api_call], e);
    if (!e->rendering && wf_clock_mono_ns() >= e->retry_at) {
        free_entry(e);
        return NULL;
    }
    e->api_call &= api_call;
    store(e);
    return e;
}

// --- queues; the caller holds the lock ---

static struct wf_markdown_queue *queue_of(uint64_t reader)
{
    struct wf_markdown_queue *q = TAILQ_FIRST(&queues);

    while (q && q->reader != reader)
        q = TAILQ_NEXT(q, others);
    return q;
}

// Returns the text's ticket, or 0 if there is no room.
static uint64_t enqueue(const struct wf_markdown_wait *w, const char *text, const uint8_t *hash)
{
    struct wf_markdown_queue *q = queue_of(w->reader);
    struct entry *e = q ? find(&q->texts, hash) : NULL;
    size_t bytes = strlen(text) + OVERHEAD_BYTES;

    if (e)
        return e->ticket;
    if (queued_bytes + bytes > WF_MARKDOWN_QUEUES_BYTES ||
        (q && q->texts.bytes + bytes > WF_MARKDOWN_QUEUE_BYTES))
        return 0;
    if (!q) {
        q = g_new0(struct wf_markdown_queue, 1);
        q->reader = w->reader;
        TAILQ_INSERT_TAIL(&queues, q, others);
        wake_renderer();
    }
    e = g_new(struct entry, 1);
    *e = (struct entry){
        .bytes = bytes, .api_call = w->api_call, .text = g_strdup(text), .ticket = ++last_ticket};
    memcpy(e->hash, hash, sizeof e->hash);
    append(&q->texts, e);
    queued_bytes += bytes;
    return e->ticket;
}

static struct entry *dequeue(struct wf_markdown_queue *q)
{
    struct entry *e = detach(&q->texts, oldest(&q->texts));

    queued_bytes -= e->bytes;
    return e;
}

static void free_queue(struct wf_markdown_queue *q)
{
    queued_bytes -= q->texts.bytes;
    shrink(&q->texts, 0);
    TAILQ_REMOVE(&queues, q, others);
    g_free(q);
}

static void free_queues(void)
{
    for (struct wf_markdown_queue *q = TAILQ_FIRST(&queues), *next; q; q = next) {
        next = TAILQ_NEXT(q, others);
        free_queue(q);
    }
}

// --- readers ---

GBytes *wf_markdown_cache_get(const char *text)
{
    struct wf_markdown_wait *w = current;
    size_t len = strlen(text);
    uint8_t hash[WF_HASH_SIZE];

    if (len == 0 || len > (size_t)WF_MARKDOWN_MAX)
        return NULL;
    wf_hash_pair(text, len, "", 0, hash);
    pthread_mutex_lock(&lock);
    const struct entry *e = look_up(hash, !w || w->api_call);
    GBytes *rendering = e && e->rendering ? g_bytes_ref(e->rendering) : NULL;
    uint64_t ticket = !e && wake_renderer && w ? enqueue(w, text, hash) : 0;
    pthread_mutex_unlock(&lock);
    if (w)
        w->ticket = MAX(w->ticket, ticket);
    return rendering;
}

void wf_markdown_begin(struct wf_markdown_wait *w, uint64_t reader)
{
    w->reader = reader;
    w->ticket = 0;
    w->postponed = false;
    w->outer = current;
    current = w;
}

void wf_markdown_request(const char *text)
{
    g_bytes_unref(wf_markdown_cache_get(text));
}

bool wf_markdown_postpone(void)
{
    struct wf_markdown_wait *w = current;

    if (!w || w->ticket == 0)
        return false;
    wf_mono_ns now = wf_clock_mono_ns();
    if (w->deadline == 0)
        w->deadline = now + (wf_mono_ns)WF_MARKDOWN_WAIT_MS * 1000000;
    w->postponed |= w->tries < TRIES_MAX && now < w->deadline;
    return w->postponed;
}

bool wf_markdown_end(void)
{
    struct wf_markdown_wait *w = current;

    current = w->outer;
    w->tries += w->postponed;
    return w->postponed;
}

bool wf_markdown_ready(const struct wf_markdown_wait *w)
{
    if (!w->postponed || wf_clock_mono_ns() >= w->deadline)
        return true;
    pthread_mutex_lock(&lock);
    struct wf_markdown_queue *q = queue_of(w->reader);
    const struct entry *next = q ? oldest(&q->texts) : NULL;
    bool ready = !next || next->ticket > w->ticket;
    pthread_mutex_unlock(&lock);
    return ready;
}

// --- the thread that renders ---

void wf_markdown_cache_accept(void (*wake)(void))
{
    pthread_mutex_lock(&lock);
    wake_renderer = wake;
    if (!wake)
        free_queues();
    pthread_mutex_unlock(&lock);
}

struct wf_markdown_queue *wf_markdown_cache_turn(void)
{
    static uint64_t last_reader;

    pthread_mutex_lock(&lock);
    struct wf_markdown_queue *q = queue_of(last_reader);
    if (q) { // it also goes behind the readers that came during its turn
        TAILQ_REMOVE(&queues, q, others);
        TAILQ_INSERT_TAIL(&queues, q, others);
    }
    q = TAILQ_FIRST(&queues);
    last_reader = q ? q->reader : 0;
    pthread_mutex_unlock(&lock);
    return q;
}

const char *wf_markdown_cache_next(struct wf_markdown_queue *q)
{
    const struct entry *e;

    pthread_mutex_lock(&lock);
    while ((e = oldest(&q->texts)) && look_up(e->hash, e->api_call))
        free_entry(dequeue(q));
    if (!e)
        free_queue(q);
    pthread_mutex_unlock(&lock);
    return e ? e->text : NULL;
}

void wf_markdown_cache_put(struct wf_markdown_queue *q, GBytes *rendering, wf_mono_ns retry_at)
{
    pthread_mutex_lock(&lock);
    struct entry *e = dequeue(q);
    g_free(e->text);
    e->text = NULL;
    e->rendering = rendering;
    e->retry_at = retry_at;
    e->bytes = OVERHEAD_BYTES + (rendering ? g_bytes_get_size(rendering) : 0);
    store(e);
    pthread_mutex_unlock(&lock);
}

void wf_markdown_cache_clear(void)
{
    pthread_mutex_lock(&lock);
    free_queues();
    shrink(&parts[0], 0);
    shrink(&parts[1], 0);
    pthread_mutex_unlock(&lock);
}
