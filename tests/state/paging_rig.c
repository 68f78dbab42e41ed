// SPDX-License-Identifier: Apache-2.0
#include "paging_rig.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/api.h"
#include "proto/arena.h"
#include "proto/names.h"
#include "net/rpc/json.h"
#include "state/core/machine.h"
#include "state/outbound/jobs.h"
#include "state/paging.h"
#include "query/wording/page_edit.h"

enum { MESSAGES = 8192, NAMED = 16 };

struct rig rig;
static struct wf_schema *schema;
static struct message messages[MESSAGES];
static unsigned sent, taken, n_named, n_news;
static const char *named[NAMED];
static char sentence[1024];

// --- commands -----------------------------------------------------------------------------------

static int kind_of(const char *who)
{
    if (!who)
        return WF__ACTOR_KIND__NODE;
    return strcmp(who, "bot") == 0 ? WF__ACTOR_KIND__SERVICE : WF__ACTOR_KIND__USER;
}

static int apply(const char *who, const char *command, const char *body)
{
    static uint8_t packed[WF_LONG_COMMAND_MAX];
    ProtobufCMessage *m;
    struct wf_arena a;
    struct wf_err err;

    wf_arena_init(&a, WF_CALL_MEMORY_MAX);
    char *json = wf_arena_printf(
        &a,
        "{'request_id':'%s','request_id_assigned':%s,'sender':'%s','caller':{'name':'%s','kind':%d,"
        "'token':%d,'serial':'%s'}"
        ",'%s':{%s}}",
        rig.request_id ? rig.request_id : "", rig.request_id ? "false" : "true", rig.leader,
        who ? who : rig.leader, kind_of(who), (int)rig.w.token, rig.w.serial ? rig.w.serial : "",
        command, body);
    rig.w.token = 0;
    rig.w.serial = NULL;
    for (char *p = json; (p = strchr(p, '\''));)
        *p = '"';
    if (wf_json_read(schema, &wf__command__descriptor, json, strlen(json), &a, &m, &err) != WF_OK)
        fail_msg("%s in %s", err.msg, json);
    ((Wf__Command *)m)->said_ms = rig.said;
    ((Wf__Command *)m)->waited_ms = rig.waited;
    ((Wf__Command *)m)->queued_ms = rig.queued;
    ((Wf__Command *)m)->change_reason = rig.change_reason ?: "";
    rig.change_reason = NULL;
    rig.said = rig.waited = rig.queued = 0;
    size_t len = protobuf_c_message_pack(m, packed);
    int code = rig.elsewhere ? rig.elsewhere((struct wf_bytes){packed, len})
                             : world_apply(&rig.w, packed, len);
    rig.elsewhere = NULL;
    rig.request_id = NULL;
    wf_arena_free(&a);
    return code;
}

// --- the nodes ----------------------------------------------------------------------------------

static void find_new(void *found, uint64_t page, uint32_t attempt, bool awaited)
{
    for (unsigned i = sent; i-- > 0;)
        if (messages[i].page == page && messages[i].attempt == attempt)
            return;
    assert_false(awaited);
    if (!rig.sends_outbound && wf_db_int(&rig.w.s->db, 0, "SELECT kind FROM pages WHERE id = ?",
                                         "i", (int64_t)page) == WF__PAGE_KIND__OUTBOUND)
        return;
    if (*(uint64_t *)found == 0)
        *(uint64_t *)found = page;
}

// "#ops card ALT-1", "#ops edit ALT-1", "#ops thread: TEXT", "S1 group: U1,U2", or "#ops TEXT".
// The edit of a page is "sam edit: STATUS".
static void describe_post(struct message *m, const Wf__Delivery *d)
{
    const Wf__ChatPost *post = d->page->post;
    const char *how = post->card       ? (*post->message ? "edit " : "card ")
                      : *post->message ? "thread: "
                      : post->group    ? "group: "
                                       : "";
    const char *posts = *post->message ? "edit: " : "post: ";
    const char *const actions[] = {"",      "create ", "invite ", "brief ", "pin ", "",
                                   "link ", posts,     posts,     posts,    posts};
    const Wf__Delivery *edited = wf_state_edited_page(rig.w.r, d);
    const char *what = post->card                                   ? d->alert->id
                       : edited->edit                               ? edited->edit->status
                       : post->action == WF__CHAT_ACTION__TEAM_POST ? d->page->text
                       : *d->members || post->group                 ? d->members
                       : post->action == WF__CHAT_ACTION__PIN       ? post->message
                       : *d->incident_channel                       ? d->incident_channel
                                                                    : d->page->text;

    snprintf(m->line, sizeof m->line, "%d %s %s%s", (int)((rig.w.now - rig.began) / 1000),
             edited->edit ? edited->page->user : d->address,
             post->action ? actions[post->action] : how, what);
    m->routine = post->routine;
    n_news += post->routine;
}

// "a@example.org: TEXT", or "a@example.org: confirm".
static void describe_news(struct message *m, const Wf__Delivery *d)
{
    const Wf__Bulletin *b = d->newsletter->bulletin;

    snprintf(m->line, sizeof m->line, "%s: %s", d->address, b ? b->body : "confirm");
    n_news++;
}

static void describe_outbound(struct message *m, int64_t id, const char *provider)
{
    struct wf_outbound_job job;

    assert_true(wf_outbound_job(rig.w.r, id, provider, &job));
    snprintf(m->line, sizeof m->line, "%d %s %s", (int)((rig.w.now - rig.began) / 1000),
             *job.row.address ? job.row.address : job.row.lane,
             job.about.type ? job.about.type : "request");
    n_news++;
}

static void describe(struct message *m, const Wf__Page *p)
{
    const Wf__Attempt *t = p->attempts[p->n_attempts - 1];
    char what[40];

    *m = (struct message){.page = p->number, .attempt = p->n_attempts, .code = p->reply_code};
    snprintf(what, sizeof what, p->alerts > 1 ? "ALT-%u+%u" : "ALT-%u%.0u", (unsigned)p->alert,
             p->alerts - 1);
    snprintf(m->line, sizeof m->line, "%.10g %s %s %s", (double)(rig.w.now - rig.began) / 1000,
             p->user, wf_enum_name(&wf__channel__descriptor, p->channel),
             p->kind == WF__PAGE_KIND__ALERT ? what : p->text);
    snprintf(m->way, sizeof m->way, "%s %s%s", t->node, t->provider, t->repeat ? " repeat" : "");
    snprintf(m->key, sizeof m->key, "%s", p->key);
}

static bool send_one(const char *node)
{
    const Wf__Delivery *d;
    uint64_t page = 0;
    char body[300], provider[WF_NAME_MAX + 1];

    assert_int_equal(wf_state_outbox(rig.w.r, node, find_new, &page, NULL), WF_OK);
    if (page == 0)
        return false;
    assert_int_equal(wf_state_delivery(rig.w.r, page, &d, NULL), WF_OK);
    assert_true(sent < MESSAGES && (d->address[0] != '\0' || d->page->outbound));
    struct message *m = &messages[sent++];
    describe(m, d->page);
    if (d->page->post)
        describe_post(m, d);
    if (d->page->news)
        describe_news(m, d);
    snprintf(provider, sizeof provider, "%s", d->page->attempts[m->attempt - 1]->provider);
    m->about_symptoms = d->page->notice_kind == WF__NOTICE_KIND__SYMPTOMS_WAITING ||
                        d->page->n_held_services > 0 || (d->page->post && d->page->post->cause);
    m->about_shifts = d->page->notice_kind == WF__NOTICE_KIND__SHIFT_DIFFERENCE;
    if (d->page->outbound) // this reads again, which frees d
        describe_outbound(m, d->page->outbound->id, provider);
    rig.sending = m;
    const char *outcome = rig.outcome ? rig.outcome(node, provider) : "SENT";
    if (!outcome)
        return true;
    snprintf(body, sizeof body, "'page':%u,'attempt':%u,'outcome':'OUTCOME_%s'%s", m->page,
             m->attempt,
             strcmp(outcome, "RECEIPT") == 0 ? "SENT','receipt_seconds':90,'receipt':'r" : outcome,
             rig.outcome_fields && strcmp(outcome, "SENT") != 0 ? rig.outcome_fields : "");
    assert_int_equal(apply(NULL, "outcome", body), WF_OK);
    return true;
}

static void send_all(void)
{
    while (send_one("fra") || send_one("iad") || send_one("syd"))
        continue;
}

int ask(const char *who, const char *command, const char *json, ...)
{
    static char body[32 * 1024];
    va_list ap;

    va_start(ap, json);
    vsnprintf(body, sizeof body, json, ap);
    va_end(ap);
    int code = apply(who, command, body);
    if (code == WF_OK && (strcmp(command, "answer") == 0 || strcmp(command, "button") == 0 ||
                          strcmp(command, "chat") == 0)) {
        Wf__AnswerResult *r = wf__answer_result__unpack(NULL, rig.w.result->response.len,
                                                        rig.w.result->response.data);
        snprintf(sentence, sizeof sentence, "%s", r->text);
        wf__answer_result__free_unpacked(r, NULL);
    }
    send_all();
    return code;
}

const char *answered(void)
{
    return sentence;
}

void until(int64_t s)
{
    wf_unix_ms end = rig.began + s * 1000, due;

    wf_state_set_node(rig.w.s, rig.leader);
    while ((due = wf_state_next_due(rig.w.s)) <= end) {
        rig.w.now = due > rig.w.now ? due : rig.w.now;
        assert_int_equal(world_tick(&rig.w), WF_OK);
        send_all();
    }
    rig.w.now = end;
}

void stall_until(int64_t s)
{
    rig.w.now = rig.began + s * 1000;
    until(s);
}

// --- shorthands ---------------------------------------------------------------------------------

int intake(const char *action, const char *key)
{
    return ask(NULL, "intake",
               "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_%s',"
               "'signal':{'key':'%s','summary':'down'}}]",
               action, key);
}

void steps(const char *json)
{
    ok("ada", "update_policy", "'policy':{'name':'p','steps':[%s]}", json);
}

const char *phone_of(const char *user)
{
    static char phone[20];

    snprintf(phone, sizeof phone, "+1555%03d%03d", user[0], user[1]);
    return phone;
}

int contact(const char *user, const char *channel, const char *rules)
{
    int number = (int)wf_state_last_seq(rig.w.s) + 1;

    ok(user, "create_contact",
       "'code':123456,'request':{'contact':{'channel':'CHANNEL_%s','address':'%s','rules':[%s],"
       "'no_updates':true}}",
       channel,
       strcmp(channel, "NTFY") == 0       ? user
       : strcmp(channel, "SLACK") == 0    ? (char[]){'U', user[0], 0}
       : strcmp(channel, "PUSHOVER") == 0 ? "uQiRzpo4DXghDmr9QzzfQu27cmVRsG"
       : strcmp(channel, "EMAIL") == 0    ? "a@example.org"
                                          : phone_of(user),
       rules);
    assert_non_null(strstr(next_message()->line, "Your code is 123456"));
    ok(user, "verify_contact", "'contact_id':'con-%d','code':'123456'", number);
    return number;
}

void sms_from(const char *user, const char *text)
{
    ok(NULL, "reply", "'provider':'sms','from':'%s','text':'%s'", phone_of(user), text);
}

Wf__Alert *alert(int number)
{
    Wf__GetAlertRequest q = WF__GET_ALERT_REQUEST__INIT;
    char id[24];

    snprintf(id, sizeof id, "ALT-%d", number);
    q.alert_id = id;
    Wf__GetAlertResponse *r = query(&rig.w, &q.base);
    return r ? r->alert : NULL;
}

// --- what was sent and recorded -----------------------------------------------------------------

const struct message *next_message(void)
{
    while (taken < sent && ((messages[taken].about_symptoms && !rig.shows_symptom_news) ||
                            (messages[taken].routine && !rig.shows_routine)))
        taken++;
    return taken < sent ? &messages[taken++] : NULL;
}

void skip_shift_news(void)
{
    while (taken < sent && messages[taken].about_shifts)
        taken++;
}

const struct message *got(const char *line)
{
    const struct message *m = next_message();

    assert_string_equal(m ? m->line : "nothing", line);
    return m;
}

struct search {
    const char *passage;
    unsigned found;
};

static bool count(void *ctx, uint64_t seq, const uint8_t *event, size_t len,
                  const uint8_t hash[WF_HASH_SIZE])
{
    struct search *s = ctx;

    (void)seq, (void)hash;
    s->found += memmem(event, len, s->passage, strlen(s->passage)) != NULL;
    return true;
}

unsigned recorded(const char *passage)
{
    struct search s = {passage, 0};

    assert_true(n_named < NAMED);
    named[n_named++] = passage;
    assert_int_equal(wf_state_events(rig.w.r, "", 0, INT32_MAX, count, &s, NULL), WF_OK);
    return s.found;
}

static bool judge(void *intents, uint64_t seq, const uint8_t *event, size_t len,
                  const uint8_t hash[WF_HASH_SIZE])
{
    Wf__Event *e = wf__event__unpack(NULL, len, event);
    int action = e->what_case == WF__EVENT__WHAT_PAGER ? (int)e->pager->action : 0;
    bool bad = action == WF__PAGER_ACTION__NOBODY || action == WF__PAGER_ACTION__FAILED ||
               action == WF__PAGER_ACTION__GIVEN_UP;

    (void)seq, (void)hash;
    for (unsigned i = 0; i < n_named; i++)
        bad = bad && !strstr(e->text, named[i]);
    if (bad || memmem(event, len, "+1555", 5) || memmem(event, len, "is 123456", 9))
        fail_msg("on the record: %s", e->text);
    for (unsigned i = 0; action == WF__PAGER_ACTION__ATTEMPT && !*e->pager->no_quorum && i < sent;
         i++)
        *(unsigned *)intents += messages[i].attempt == e->pager->attempt &&
                                strcmp(messages[i].key, e->pager->page_key) == 0;
    wf__event__free_unpacked(e, NULL);
    return true;
}

static void open_with(void (*open_world)(struct world *w))
{
    struct wf_schema_source source = wf_schema_embedded();

    rig = (struct rig){.leader = "fra"};
    sent = taken = n_named = n_news = 0;
    assert_int_equal(wf_schema_new(&source, &schema, NULL), WF_OK);
    open_world(&rig.w);
    rig.w.s->gasp_ms = INT64_MAX; // no node of the rig pages by itself
    rig.began = rig.w.now;
#define MEMBER(name) "{'name':'" name "','region':'" name "','address':'" name ":1','role':3}"
    ok(NULL, "members", "'incarnation':1,'configuration':1,'members':[%s,%s,%s]", MEMBER("fra"),
       MEMBER("iad"), MEMBER("syd"));
#define PROVIDER "'provider':{'name':'%s','channel':'CHANNEL_%s','account':'a','sender':'s'}"
    ok("ada", "create_provider", PROVIDER, "sms", "SMS");
    ok("ada", "create_provider", PROVIDER, "voice", "VOICE");
    ok("ada", "create_provider", PROVIDER, "push", "NTFY");
    ok("ada", "create_policy", "'policy':{'name':'p'}");
    ok("ada", "create_service", "'service':{'name':'web','policy':'p'}");
    ok("ada", "create_routing_key", "'service':'web','secret_hash':" KEY);
}

int rig_open(void **state)
{
    (void)state;
    open_with(world_open_dir);
    return 0;
}

void rig_open_in_memory(void)
{
    open_with(world_open);
}

void rig_discard(void)
{
    world_close(&rig.w);
    wf_schema_free(schema);
}

int rig_close(void **state)
{
    unsigned intents = 0;

    (void)state;
    assert_int_equal(wf_state_events(rig.w.r, "", 0, INT32_MAX, judge, &intents, NULL), WF_OK);
    rig_discard();
    got("nothing");
    assert_int_equal(intents, sent - n_news);
    return 0;
}
