// SPDX-License-Identifier: Apache-2.0
#include "api/core/read.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "api/core/context.h"
#include "api/core/pending_posts.h"
#include "api/core/pool_call.h"
#include "api/core/private_replies.h"
#include "api/core/spooled_brief.h"
#include "api/core/spooling.h"
#include "api/core/turns.h"
#include "api/core/vitals.h"
#include "api/core/zones.h"
#include "base/assert.h"
#include "base/limits/parser.h"
#include "documents/markdown/wait.h"
#include "proto/arena.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "proto/wire.h"
#include "state/core/queries/read_time.h"
#include "query/caller_reads.h"
#include "query/wording/descriptions.h"
#include "query/alerts/alert_search.h"
#include "watchfire/v1/action.pb-c.h"
#include "watchfire/v1/log.pb-c.h"

enum {
    READ_FIELD = 15,
    ANSWERS = 64,           // cached answers for the newest index
    ANSWER_MAX = 32 * 1024, // longer answers are not cached
    QUESTION_MAX = 256,
    COPY_SEARCH_MS = 10, // degraded mode cannot page while its copy of the state is searched
    PACKED_MAX = 64 * 1024 * 1024,
};

// A cached answer. During an incident many people ask the same question, and the answer stays valid
// until something new is applied.
struct answered {
    struct wf_state_view view;
    wf_mono_ns pinned_after; // the state was current at this time or later
    const ProtobufCMessageDescriptor *type;
    size_t len;
    uint8_t question[QUESTION_MAX];
    struct wf_buf answer; // without ReadInfo
};

// Where a query runs: on the loop or on the pool.
struct source {
    struct wf_state_reader *reader;
    struct wf_buf *out;                 // receives the packed answer, without ReadInfo
    struct answered *cache;             // ANSWERS of them, or NULL
    const struct wf_state_limit *limit; // for searches of alerts, or NULL
    const struct wf_principal *who;     // if the answer depends on the caller; otherwise NULL
    struct wf_state_view view;          // to which the reader is pinned
    wf_unix_ms now;
    wf_mono_ns pinned_after;
    wf_mono_ns asked_at; // an answer from a state that was pinned later will do; 0: it will not
};

struct waiting {
    struct wf_call *call;
    const struct wf_rule *rule;
};

// Reads that wait for the same answer of the node.
struct batch {
    struct wf_api *api;
    unsigned n, cap;
    struct waiting *waiting;
    uint64_t access; // the board's access value before the first read was checked
    unsigned cost;   // as counted by api->turns
};

// A call whose function has returned without a response, after wf_markdown_postpone().
struct postponed {
    struct waiting w;
    struct wf_read_info info;
    struct wf_markdown_wait markdown;
    LIST_ENTRY(postponed) others;
};

struct wf_reads {
    LIST_HEAD(, postponed) postponed;
    struct batch *open; // collects new reads; NULL: none since the last flush
    struct answered answered[ANSWERS];
    struct answered of_lists[ANSWERS]; // belongs to WF_POOL_LISTS
};

struct wf_reads *wf_reads_new(void)
{
    return calloc(1, sizeof(struct wf_reads));
}

static void batch_free(struct batch *b)
{
    if (!b)
        return;
    if (b->n > 0)
        wf_turns_end(b->api->turns, b->cost);
    free(b->waiting);
    free(b);
}

void wf_reads_free(struct wf_reads *r)
{
    if (!r)
        return;
    WF_ASSERT(!r->open || r->open->n == 0);
    batch_free(r->open);
    for (int i = 0; i < ANSWERS; i++) {
        wf_buf_free(&r->answered[i].answer);
        wf_buf_free(&r->of_lists[i].answer);
    }
    free(r);
}

static const Wf__ReadOptions *options_of(const ProtobufCMessage *request)
{
    static const Wf__ReadOptions none = WF__READ_OPTIONS__INIT;
    const void *options = wf_field_message(request, "read");
    return options ? options : &none;
}

int wf_read_check(struct wf_api *api, const ProtobufCMessage *request, struct wf_err *err)
{
    return wf_state_check_place(api->reader, options_of(request)->min_seq, NULL, err);
}

bool wf_read_at_once(struct wf_api *api, const ProtobufCMessage *request)
{
    struct wf_err err;
    return options_of(request)->stale && wf_read_check(api, request, &err) == WF_OK;
}

void wf_read_info_keep(struct wf_read_info *to, const Wf__ReadInfo *from)
{
    to->m = *from;
    if (from->age) {
        to->age = *from->age;
        to->m.age = &to->age;
    }
}

void wf_read_info_age(struct wf_read_info *i, int64_t ms)
{
    wf_duration_init(&i->age, ms < 0 ? 0 : ms);
    i->m.age = ms < 0 ? NULL : &i->age;
}

int wf_read_append_info(struct wf_buf *b, const Wf__ReadInfo *info, struct wf_err *err)
{
    return wf_wire_put_message(b, READ_FIELD, &info->base) == WF_OK
               ? WF_OK
               : wf_fail(err, WF_RESOURCE_EXHAUSTED,
                         "the response is too large: ask for fewer rows");
}

void wf_read_reply(struct wf_api *api, struct wf_call *call, int rc, const Wf__ReadInfo *info,
                   struct wf_err *err)
{
    if (rc == WF_OK)
        rc = wf_reveal_scratch(api, call, err);
    if (rc == WF_OK && wf_read_append_info(&api->scratch, info, err) == WF_OK)
        wf_call_reply_packed(call, api->scratch.data, api->scratch.len);
    else
        wf_api_fail(api, call, err);
}

// Returns the cache slot for a request, or NULL if the request is too long. question receives the
// packed request.
static struct answered *slot_of(struct answered *cache, const ProtobufCMessage *request,
                                uint8_t question[QUESTION_MAX], size_t *len)
{
    uint32_t h = 2166136261u;
    *len = protobuf_c_message_get_packed_size(request);
    if (!cache || *len > QUESTION_MAX)
        return NULL;
    protobuf_c_message_pack(request, question);
    for (size_t i = 0; i < *len; i++)
        h = (h ^ question[i]) * 16777619u;
    h ^= (uint32_t)((uintptr_t)request->descriptor >> 4);
    return &cache[h % ANSWERS];
}

static void remember(struct answered *a, const struct source *s, const ProtobufCMessage *request,
                     const uint8_t *question, size_t len)
{
    if (a->answer.max == 0)
        wf_buf_init(&a->answer, ANSWER_MAX);
    wf_buf_reset(&a->answer);
    a->type = NULL;
    if (s->out->len > ANSWER_MAX || wf_buf_append(&a->answer, s->out->data, s->out->len) != WF_OK)
        return;
    a->type = request->descriptor;
    a->view = s->view;
    a->pinned_after = s->pinned_after;
    a->len = len;
    memcpy(a->question, question, len);
}

// Queries the state.
static int query(const struct source *s, const ProtobufCMessage *request, struct wf_err *err)
{
    ProtobufCMessage *response = NULL;
    wf_reader_set_time(s->reader, s->now);
    int rc =
        s->limit && wf_searches_alerts(request)
            ? wf_state_search_alerts(s->reader, (const void *)request, s->limit, &response, err)
        : s->who ? wf_state_query_for(s->reader, s->who, request, &response, err)
                 : wf_state_query(s->reader, request, &response, err);
    if (rc != WF_OK)
        return rc;
    wf_state_describe(s->reader, NULL, response, wf_zone_named(options_of(request)->time_zone));
    wf_buf_reset(s->out);
    rc = wf_wire_pack(s->out, response);
    return rc == WF_OK ? WF_OK : wf_fail(err, rc, "the response is too large: ask for fewer rows");
}

// Like query(), but uses the cache. s->view becomes that of the answer.
static int query_cached(struct source *s, const ProtobufCMessage *request, struct wf_err *err)
{
    uint8_t question[QUESTION_MAX];
    size_t len;
    struct answered *a = slot_of(s->who ? NULL : s->cache, request, question, &len);
    if (a && a->type == request->descriptor && a->len == len &&
        memcmp(a->question, question, len) == 0 &&
        (memcmp(a->view.digest, s->view.digest, WF_HASH_SIZE) == 0 ||
         (s->asked_at != 0 && a->pinned_after > s->asked_at))) {
        if (memcmp(a->view.digest, s->view.digest, WF_HASH_SIZE) != 0)
            s->view = a->view;
        wf_buf_reset(s->out);
        return wf_buf_append(s->out, a->answer.data, a->answer.len) == WF_OK
                   ? WF_OK
                   : wf_fail(err, WF_RESOURCE_EXHAUSTED, "the server is out of memory");
    }
    int rc = query(s, request, err);
    if (rc == WF_OK && a && !wf_reader_used_time(s->reader))
        remember(a, s, request, question, len);
    return rc;
}

// Queries on the loop, into the scratch buffer. The reader is pinned to that view.
static int query_at(struct wf_api *api, const ProtobufCMessage *request,
                    const struct wf_principal *who, const struct wf_state_view *view,
                    struct wf_err *err)
{
    struct source s = {.who = who,
                       .reader = api->reader,
                       .out = &api->scratch,
                       .cache = api->reads->answered,
                       .now = wf_api_time(api),
                       .view = *view};
    return query_cached(&s, request, err);
}

static bool has_passed(void *deadline)
{
    return uv_hrtime() >= *(wf_mono_ns *)deadline;
}

// Like query_at(), with what the node has spooled. False if that gives no answer, or takes too long.
static bool query_copy(struct wf_api *api, const ProtobufCMessage *request,
                       const struct wf_principal *who)
{
    struct wf_state_reader *real = wf_spool_view(api, wf_spool_answers(api, request));
    wf_mono_ns deadline = uv_hrtime() + COPY_SEARCH_MS * UINT64_C(1000000);
    const struct wf_state_limit limit = {has_passed, &deadline};
    const struct source s = {
        .reader = api->reader, .out = &api->scratch, .limit = &limit, .who = who};
    struct wf_err err;
    bool found = api->reader != real && query(&s, request, &err) == WF_OK;
    wf_spool_unview(api, real);
    return found;
}

static bool shows_spool(const struct wf_api *api, const ProtobufCMessage *request)
{
    if (!options_of(request)->stale)
        return false;
    return (wf_spool_has_posts(api) && wf_pending_posts_response(request)) ||
           (request->descriptor == &wf__get_brief_request__descriptor &&
            wf_spool_adds_to_briefs(api));
}

// Adds what is spooled to the response in the scratch buffer. The cache keeps the response without it.
static int add_spool(struct wf_api *api, const ProtobufCMessage *request, struct wf_err *err)
{
    struct wf_buf *packed = &api->scratch;
    struct wf_arena a;
    if (!shows_spool(api, request) || !wf_arena_try_sure(&a))
        return WF_OK;
    ProtobufCMessage *response =
        wf_arena_unpack(&a, wf_pending_posts_response(request), packed->len, packed->data);
    if (request->descriptor == &wf__get_brief_request__descriptor)
        wf_spool_complete_brief(api, &a, options_of(request)->time_zone, (void *)response);
    wf_pending_posts_add(api, &a, request, response);
    wf_buf_reset(packed);
    int rc = wf_wire_pack(packed, response);
    wf_arena_free(&a);
    return rc == WF_OK ? WF_OK : wf_fail(err, rc, "the server has no memory for the response");
}

static int state_is_replaced(struct wf_err *err)
{
    return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_FENCED,
                          "this server's state is being replaced: try another server");
}

// A read on the pool.
struct pooled {
    struct wf_pool_call c; // must be first
    const ProtobufCMessage *request;
    struct answered *cache;
    wf_mono_ns asked_at;
    wf_unix_ms now;
    struct wf_principal who;
    const char *member; // see wf_call_member_name()
};

static bool is_stopped(void *job)
{
    return atomic_load(&((struct wf_pool_job *)job)->stop);
}

static int run_pooled(struct wf_pool_job *job, struct wf_state_reader *reader,
                      struct wf_arena *arena)
{
    struct pooled *p = (struct pooled *)job;
    Wf__ReadInfo *info = &p->c.info.m;
    const struct wf_state_limit limit = {is_stopped, job};
    WF_SCOPED_BUF(packed, PACKED_MAX);
    (void)arena;
    if (wf_searches_alerts(p->request))
        (void)wf_state_give_way(reader, &job->err); // if others hold the WAL, they give way next
    struct source s = {.reader = reader,
                       .out = &packed,
                       .cache = p->cache,
                       .limit = &limit,
                       .pinned_after = uv_hrtime(),
                       .now = p->now,
                       .asked_at = p->asked_at};
    int rc = wf_state_reader_pin(reader, &s.view, &job->err);
    if (rc != WF_OK)
        return rc;
    s.who = wf_state_depends_on_caller(reader, &p->who, p->request) ? &p->who : NULL;
    rc = s.view.index < info->applied_index ? state_is_replaced(&job->err)
                                            : query_cached(&s, p->request, &job->err);
    if (rc == WF_OK)
        rc = wf_reveal_packed(reader, p->c.call, p->member, &packed, &job->err);
    wf_state_reader_unpin(reader);
    info->applied_index = s.view.index;
    info->seq = s.view.seq;
    if (rc == WF_OK && (rc = wf_read_append_info(&packed, info, &job->err)) == WF_OK)
        wf_call_encode_packed(p->c.call, packed.data, packed.len, &p->c.response);
    return rc;
}

// request must live as long as the call. It is NULL if memory has run out.
static void answer_on_pool(struct wf_api *api, struct wf_call *call,
                           const ProtobufCMessage *request, const Wf__ReadInfo *info)
{
    const struct wf_principal *who;
    struct wf_err err;
    api->judged = api->o.port->board->access;
    if (wf_api_judge_again(api, call, &who, &err) != WF_OK) {
        wf_api_fail(api, call, &err);
        return;
    }
    struct pooled *p = request ? calloc(1, sizeof *p) : NULL;
    bool scans = p && wf_searches_alerts(request);
    if (p) {
        p->c.job.run = run_pooled;
        p->c.job.done = wf_pool_call_done;
        p->request = request;
        p->who = *who;
        p->member = wf_call_member_name(api, call, &p->who);
        p->cache = scans ? NULL : api->reads->of_lists;
        p->asked_at = uv_hrtime();
        p->now = wf_api_time(api);
    }
    wf_pool_call_submit(api, scans ? WF_POOL_SCANS : WF_POOL_LISTS, p ? &p->c : NULL, call, who,
                        info);
}

// True for the reads that responders need first, and whose work does not grow with the tables.
static bool stays_on_loop(const ProtobufCMessage *request)
{
    const ProtobufCMessageDescriptor *d = request->descriptor;
    const Wf__GetAllowedActionsRequest *actions = (const void *)request;
    if (d == &wf__get_allowed_actions_request__descriptor)
        return actions->n_objects == 1 && !actions->with_targets;
    return d == &wf__get_incident_request__descriptor || d == &wf__get_brief_request__descriptor ||
           d == &wf__get_alert_request__descriptor || d == &wf__get_user_request__descriptor ||
           d == &wf__get_alert_runbook_request__descriptor ||
           d == &wf__list_vitals_request__descriptor;
}

// Answers a query from the state to which the reader is pinned, or from a newer state.
static void answer(struct wf_api *api, struct wf_call *call, const Wf__ReadInfo *info,
                   const struct wf_state_view *view)
{
    const ProtobufCMessage *request = wf_call_request(call);
    Wf__ReadInfo own = *info;
    struct wf_err err;
    WF_WORKING_ON(&wf_call_http(call)->work);
    if (wf_call_over(call))
        return;
    own.stale = options_of(request)->stale;
    int rc = wf_read_check(api, request, &err);
    const struct wf_principal *who = NULL;
    if (rc == WF_OK && wf_state_depends_on_caller(api->reader, NULL, request))
        rc = wf_api_judge_again(api, call, &who, &err);
    if (rc == WF_OK && who && !wf_state_depends_on_caller(api->reader, who, request))
        who = NULL;
    if (rc == WF_OK && !(own.stale && query_copy(api, request, who))) {
        own.lacks_spool = own.stale && wf_spool_adds_to(api, request);
        if (!stays_on_loop(request) && !shows_spool(api, request)) {
            answer_on_pool(api, call, request, &own);
            return;
        }
        rc = query_at(api, request, who, view, &err);
        if (rc == WF_OK)
            rc = add_spool(api, request, &err);
    }
    if (rc == WF_OK)
        rc = wf_vitals_append(api, request, &err);
    wf_read_reply(api, call, rc, &own, &err);
}

static bool may_postpone(const struct wf_reads *r, uint64_t reader)
{
    size_t all = 0, own = 0;
    for (struct postponed *p = LIST_FIRST(&r->postponed); p; p = LIST_NEXT(p, others)) {
        all++;
        own += p->markdown.reader == reader;
    }
    return all < WF_MARKDOWN_CALLS && own < WF_MARKDOWN_USER_CALLS;
}

// Runs the rule's function. Without room to postpone the call, its new Markdown is shown as typed.
static void run_or_postpone(struct wf_api *api, const struct waiting *w,
                            const struct wf_principal *who, const Wf__ReadInfo *info,
                            const struct wf_markdown_wait *so_far)
{
    uint64_t reader = g_str_hash(who->name);
    struct postponed *p = may_postpone(api->reads, reader) ? malloc(sizeof *p) : NULL;
    if (p) {
        p->markdown = so_far ? *so_far : (struct wf_markdown_wait){.api_call = true};
        wf_markdown_begin(&p->markdown, reader);
    }
    w->rule->look(api, w->call, who, info);
    if (!p || !wf_markdown_end()) {
        free(p);
        return;
    }
    p->w = (struct waiting){wf_call_ref(w->call), w->rule};
    wf_read_info_keep(&p->info, info);
    LIST_INSERT_HEAD(&api->reads->postponed, p, others);
    api->jobs++;
}

// Resumes the oldest call that is ready. One in each turn of the loop keeps alerts from waiting.
static void resume_postponed(struct wf_api *api)
{
    struct postponed *ready = NULL;
    const struct wf_principal *who;
    struct wf_err err;
    for (struct postponed *p = LIST_FIRST(&api->reads->postponed); p; p = LIST_NEXT(p, others))
        if (wf_call_over(p->w.call) || wf_markdown_ready(&p->markdown))
            ready = p;
    if (!ready)
        return;
    WF_WORKING_ON(&wf_call_http(ready->w.call)->work);
    LIST_REMOVE(ready, others);
    api->jobs--;
    if (!wf_call_over(ready->w.call)) {
        api->judged = api->o.port->board->access;
        if (wf_api_fenced(api, &err) || wf_api_judge_again(api, ready->w.call, &who, &err) != WF_OK)
            wf_api_fail(api, ready->w.call, &err);
        else
            run_or_postpone(api, &ready->w, who, &ready->info.m, &ready->markdown);
    }
    wf_call_unref(ready->w.call);
    free(ready);
    wf_api_turn_again(api);
}

// Passes the call to its rule's own function. The reader is not pinned, because the function may
// read for longer than this turn.
static void look(struct wf_api *api, const struct waiting *w, const Wf__ReadInfo *info)
{
    const ProtobufCMessage *request = wf_call_request(w->call);
    Wf__ReadInfo own = *info;
    const struct wf_principal *who;
    struct wf_err err;
    WF_WORKING_ON(&wf_call_http(w->call)->work);
    if (wf_call_over(w->call))
        return;
    own.stale = options_of(request)->stale;
    if (wf_api_judge_again(api, w->call, &who, &err) == WF_OK &&
        wf_read_check(api, request, &err) == WF_OK)
        run_or_postpone(api, w, who, &own, NULL);
    else
        wf_api_fail(api, w->call, &err);
}

static int pin(struct wf_api *api, struct wf_state_view *seen, Wf__ReadInfo *info,
               struct wf_err *err)
{
    int rc = wf_state_reader_pin(api->reader, seen, err);
    info->applied_index = seen->index;
    info->seq = seen->seq;
    info->node = api->o.node;
    return rc;
}

int wf_read_query(struct wf_api *api, const ProtobufCMessage *request, Wf__ReadInfo *info,
                  struct wf_err *err)
{
    struct wf_state_view seen;
    int rc = pin(api, &seen, info, err);
    if (rc != WF_OK)
        return rc;
    rc = query_at(api, request, NULL, &seen, err);
    if (rc == WF_OK)
        rc = add_spool(api, request, err);
    if (rc == WF_OK)
        rc = wf_vitals_append(api, request, err);
    wf_state_reader_unpin(api->reader);
    return rc;
}

void wf_read_answer(struct wf_api *api, struct wf_call *call, const ProtobufCMessage *request,
                    const Wf__ReadInfo *info)
{
    struct wf_arena *arena = (struct wf_arena *)(uintptr_t)&wf_call_http(call)->arena;
    answer_on_pool(api, call, wf_arena_clone(arena, request), info);
}

static void answer_stale(struct wf_api *api, const struct waiting *w)
{
    struct wf_read_info info = {.m = WF__READ_INFO__INIT};
    struct wf_state_view seen;
    struct wf_err err;
    // Read the age before the index, so that the reported age is never too small.
    wf_read_info_age(&info, wf_board_age_ms(api->o.port->board));
    if (wf_api_fenced(api, &err) || pin(api, &seen, &info.m, &err) != WF_OK) {
        wf_api_fail(api, w->call, &err);
        return;
    }
    if (w->rule->kind == WF_RULE_READ)
        answer(api, w->call, &info.m, &seen);
    wf_state_reader_unpin(api->reader);
    if (w->rule->kind == WF_RULE_LOOK)
        look(api, w, &info.m);
}

// Nobody knows what an answer costs before it is made. Reads of a batch that are left when its time
// is over take turns again, so that the loop goes on and other callers come in between.
static bool is_late(wf_mono_ns *first)
{
    wf_mono_ns now = uv_hrtime();
    if (*first == 0)
        *first = now;
    return now - *first > WF_ANSWERING_MS * UINT64_C(1000000);
}

static void answer_queries(struct batch *b, const Wf__ReadInfo *info,
                           const struct wf_state_view *view)
{
    struct wf_err err;
    // The callers may have been accepted by an outdated state. Check them again if access has
    // changed.
    bool changed = b->access != b->api->o.port->board->access;
    wf_mono_ns first = 0;
    for (unsigned i = 0; i < b->n; i++) {
        struct wf_call *call = b->waiting[i].call;
        if (b->waiting[i].rule->kind != WF_RULE_READ)
            continue;
        if (changed && !wf_call_over(call) && !wf_api_may_still(b->api, call, &err))
            wf_api_fail(b->api, call, &err);
        else if (is_late(&first))
            wf_api_put_back(b->api, call);
        else
            answer(b->api, call, info, view);
    }
}

static void on_index(struct wf_ask *ask)
{
    struct batch *b = ask->user;
    Wf__ReadInfo info = WF__READ_INFO__INIT;
    struct wf_err err;
    struct wf_state_view seen;
    bool pinned = false;
    wf_mono_ns first = 0;
    if (!ask->err && pin(b->api, &seen, &info, &err) != WF_OK)
        wf_ask_set_err(ask, &err);
    else
        pinned = !ask->err;
    // The state differed from the others' and is being rebuilt from an older image and the log.
    if (pinned && info.applied_index < ask->index) {
        state_is_replaced(&err);
        wf_ask_set_err(ask, &err);
    }
    if (!ask->err)
        answer_queries(b, &info, &seen);
    if (pinned)
        wf_state_reader_unpin(b->api->reader);
    for (unsigned i = 0; i < b->n; i++) {
        if (ask->err)
            wf_api_fail(b->api, b->waiting[i].call, ask->err);
        else if (b->waiting[i].rule->kind == WF_RULE_LOOK && is_late(&first))
            wf_api_put_back(b->api, b->waiting[i].call);
        else if (b->waiting[i].rule->kind == WF_RULE_LOOK)
            look(b->api, &b->waiting[i], &info);
        wf_call_unref(b->waiting[i].call);
    }
    batch_free(b);
    wf_ask_free(ask);
}

static int join(struct wf_api *api, struct wf_call *call, const struct wf_rule *rule)
{
    struct wf_reads *r = api->reads;
    if (!r->open && !(r->open = calloc(1, sizeof *r->open)))
        return WF_RESOURCE_EXHAUSTED;
    struct batch *b = r->open;
    b->api = api;
    if (b->n == 0)
        b->access = api->judged;
    if (b->n == b->cap) {
        unsigned cap = b->cap ? b->cap * 2 : 16;
        struct waiting *waiting =
            cap <= WF_READS_MAX ? realloc(b->waiting, cap * sizeof *waiting) : NULL;
        if (!waiting)
            return WF_RESOURCE_EXHAUSTED;
        b->waiting = waiting;
        b->cap = cap;
    }
    b->waiting[b->n++] = (struct waiting){wf_call_ref(call), rule};
    unsigned cost = wf_turns_cost(call);
    b->cost += cost;
    wf_turns_begin(api->turns, cost);
    return WF_OK;
}

void wf_read(struct wf_api *api, struct wf_call *call, const struct wf_rule *rule)
{
    if (wf_read_at_once(api, wf_call_request(call))) {
        answer_stale(api, &(struct waiting){call, rule});
    } else if (join(api, call, rule) != WF_OK) {
        wf_metric_add(api->m.queue_full, 1);
        wf_call_refuse(call, WF_RESOURCE_EXHAUSTED, WF_WHY_QUEUE_FULL,
                       "too many reads are waiting on this server: try again later");
    }
}

void wf_reads_flush(struct wf_api *api)
{
    resume_postponed(api);
    struct batch *b = api->reads->open;
    if (!b || b->n == 0)
        return;
    api->reads->open = NULL;
    wf_metric_add(api->m.reads_shared, b->n - 1);
    if (wf_port_ask(api->o.port, wf_ask_read(on_index, b)) == WF_OK)
        return;
    struct wf_err err;
    wf_fail_reason(&err, WF_RESOURCE_EXHAUSTED, WF_WHY_QUEUE_FULL,
                   "too many requests are in progress on this server: try again later");
    wf_metric_add(api->m.queue_full, 1);
    for (unsigned i = 0; i < b->n; i++) {
        wf_api_fail(api, b->waiting[i].call, &err);
        wf_call_unref(b->waiting[i].call);
    }
    batch_free(b);
}
