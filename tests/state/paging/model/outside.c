// SPDX-License-Identifier: Apache-2.0
#include "outside.h"

#include <openssl/evp.h>
#include <stdio.h>
#include <string.h>

#include "../../outbound/next_job.h"
#include "paging_rig.h"
#include "state/alerts/alerts.h"
#include "state/backup_pager/link.h"

static struct outside {
    int forwarded[4 * MODEL_ALERTS], n_forwarded; // triggers that the model has yet to see
    int chores[MODEL_ALERTS], n_chores;           // low-urgency alerts in the primary pager
    long long generation, polled_at;              // of the mailbox; 0: there is none
    int uid, last_uid[MAIL_KEYS];
    int drill;
} outside;

// --- the primary pager ---

// Every incident has the same title. Only the first webhook of a forwarded alert has its key.
static void webhook(const char *action, int number, const char *service, const char *key)
{
    ok(NULL, "primary_event",
       "'name':'pd','secret_hash':'dcj9BK2Rauw+PVy3akUrEWs9TQkSoKSF6fuOPSQOIQw=',"
       "'action':'PRIMARY_ACTION_%s','incident_id':'Q%d','title':'down','service':'%s','key':'%s',"
       "'created_ms':%lld,'at_ms':%lld",
       action, number, service, key, (long long)rig.w.now, (long long)rig.w.now);
}

static void answer_request(const struct wf_outbound_job *job)
{
    const struct wf_primary_job *request = wf_primary_read_job(rig.w.r, job);
    int number = (int)wf_alert_number(request->alert->id);
    bool triggers = request->action == WF__PAGER_ACTION__FORWARD_TRIGGER;
    bool chore = strcmp(request->alert->service, "chores") == 0;
    struct model_alert *a = model_numbered(&model, number);
    char key[64];

    (void)snprintf(key, sizeof key, "%s", request->key);
    ok(NULL, "outbound_result", "'id':%d,'attempts':%u,'%s':true", (int)job->row.id,
       job->row.attempts, model.primary.refuses ? "permanent" : "ok");
    if (!triggers)
        return;
    tell("    -> PagerDuty ALT-%d", number);
    outside.forwarded[outside.n_forwarded++] = number;
    if (model.primary.refuses || (a && a->primary.has_incident))
        return;
    webhook("OPENED", number, "", key);
    if (a)
        a->primary.has_incident = true;
    if (chore)
        outside.chores[outside.n_chores++] = number;
}

bool outside_respond(void)
{
    struct wf_outbound_job job;
    char lane[WF_LANE_SIZE] = "";
    bool any = false;

    if (outside.generation && rig.w.now >= outside.polled_at + 5LL * MINUTE) {
        ok(NULL, "mailbox", "'name':'m','generation':%lld", outside.generation);
        outside.polled_at = rig.w.now;
    }
    while (model.primary.mode != NO_PRIMARY && outbound_next_lane(rig.w.r, lane))
        for (; outbound_next_job(rig.w.r, lane, rig.w.now, &job); any = true)
            answer_request(&job);
    return any;
}

void outside_compare(void)
{
    for (int i = 0; i < outside.n_forwarded; i++)
        model_forwarded(&model, outside.forwarded[i]);
    outside.n_forwarded = 0;
}

static int spool(struct wf_bytes command)
{
    unsigned char text[600];

    rig.elsewhere = NULL;
    EVP_EncodeBlock(text, command.data, (int)command.len);
    return ask(NULL, "spool", "'items':[{'id':%lld,'at_ms':%lld,'region':'fra','command':'%s'}]",
               20000000000LL + model.now, (long long)rig.w.now, text);
}

void outside_may_elect(void)
{
    if (model.primary.mode == NO_PRIMARY || below(5) > 0)
        return;
    tell("    (during an election)");
    rig.elsewhere = spool;
}

void outside_fired(struct model_alert *a)
{
    if (model.primary.mode != FOLLOW || a->primary.has_incident || a->primary.passed)
        return;
    a->primary.has_incident = true;
    webhook("OPENED", a->number, a->service == 0 ? "Web" : "DB", "");
}

bool responds_in_primary(struct model_alert *a)
{
    static const struct {
        const char *action;
        void (*apply)(struct model *m, struct model_alert *a);
    } responses[] = {{"ACKNOWLEDGED", model_primary_acknowledge},
                     {"UNACKNOWLEDGED", model_primary_unacknowledge},
                     {"RESOLVED", model_primary_resolve}};

    if (!a || !a->primary.has_incident)
        return false;
    int i = below(2) ? a->mode == ACKNOWLEDGED : below(3);
    tell("ALT-%d is %s in PagerDuty", a->number, responses[i].action);
    webhook(responses[i].action, a->number, "Renamed", "");
    responses[i].apply(&model, a);
    return true;
}

bool toggles_primary(struct model_alert *unused)
{
    (void)unused;
    if (model.primary.mode != FORWARD)
        return false;
    model.primary.refuses = !model.primary.refuses;
    tell("PagerDuty %s requests", model.primary.refuses ? "refuses" : "accepts");
    return true;
}

// --- the mailbox ---

enum email { DOWN, UP, REPLY, EMAIL_KINDS };

// Both devices use the same subject. A colleague replies to a device's last email.
static void send_email(int device, enum email kind, bool more)
{
    static const char *const words[] = {"fails", "recovers", "gets a colleague's reply"};
    const char key[] = {(char)('a' + KEYS + (kind == REPLY ? MAIL_KEYS : device)), 0};
    struct model_alert *a = model_open(&model, KEYS + device);
    int uid = ++outside.uid;

    tell("web: by email, device %d %s", device, words[kind]);
    ok(NULL, "mailbox",
       "'name':'m','generation':%lld,'from_validity':%d,'from_uid':%d,'to':{'validity':7,'uid':%d},"
       "'signal':{'key':'subject','summary':'down','severity':'ALERT_SEVERITY_ERROR'},"
       "'sender_key':'%s','per_sender':true,'resolve':%s,'more':%s,"
       "'email':{'message_id':%d,'subject':1,'sender':%d},'references':[%d]",
       outside.generation, uid > 1 ? 7 : 0, uid - 1, uid, key, kind == UP ? "true" : "false",
       more ? "true" : "false", uid, key[0], kind == REPLY ? outside.last_uid[device] : 0);
    outside.last_uid[device] = uid;
    int number = (int)wf_alert_open(&rig.w.s->db, "web", key);
    if ((number != 0) != (kind == DOWN))
        model_violate(&model, "the email's sender has %s open alert", number ? "an" : "no");
    else if (kind == DOWN)
        model_fire(&model, 0, KEYS + device, ERROR, number);
    else if (kind == UP && a)
        model_resolve(&model, a, false);
}

void outside_send_recovery(struct model_alert *a)
{
    send_email(a->key - KEYS, UP, false);
}

// The model settles only after the whole poll.
bool polls_mailbox(struct model_alert *unused)
{
    (void)unused;
    if (model.n_alerts > MODEL_ALERTS / 4)
        return false;
    if (!outside.generation) {
        ok("ada", "create_mailbox",
           "'mailbox':{'name':'m','service':'web','account':'a','url':'imaps://mail.test',"
           "'senders':['@example.test']}");
        ok("ada", "set_mailbox_secret", "'name':'m','sealed':'AAAA'");
        outside.generation = wf_db_int(&rig.w.s->db, 0, "SELECT generation FROM mailboxes", "");
    }
    for (int left = below(4); left >= 0; left--) {
        int device = below(MAIL_KEYS);
        send_email(device,
                   model_open(&model, KEYS + device) ? (enum email)below(EMAIL_KINDS) : DOWN,
                   left > 0);
    }
    return true;
}

// --- drills ---

bool starts_drill(struct model_alert *unused)
{
    (void)unused;
    if (outside.drill)
        return false;
    enum person first = (enum person)below(CHRIS), second = below(2) ? CHRIS : RICARDO;
    tell("dana starts a drill with %s and %s", model_people[first], model_people[second]);
    ok("dana", "start_drill",
       "'scenario':{'name':'fire','title':'Practice','cues':[{'alert':'pretended'}]},"
       "'participants':['%s','%s']",
       model_people[first], model_people[second]);
    outside.drill = (int)rig.w.s->meta.incidents;
    model.phone[first].drill_since = model.phone[second].drill_since = model.now;
    return true;
}

// --- sequences ---

void outside_begin(void)
{
    outside = (struct outside){0};
    if (below(2))
        return;
    int wait = below(2) ? 90 : 300;
    model.primary.mode = below(2) ? FORWARD : FOLLOW;
    model.primary.wait = (int64_t)wait * SECOND;
    tell("PagerDuty comes first, in %s mode, for %d s",
         model.primary.mode == FORWARD ? "forward" : "follow", wait);
    ok("ada", "create_primary_pager",
       "'primary_pager':{'name':'pd','type':1,'services':['web','db','chores'],'wait':'%ds','"
       "forward':%s}",
       wait, model.primary.mode == FORWARD ? "true" : "false");
    ok("ada", "set_primary_pager_secret", "'name':'pd','sealed':'AQEB'");
    ok("ada", "set_primary_pager_secret", "'name':'pd','key':true,'sealed':'AgIC'");
}

void outside_end(void)
{
    for (int i = 0; i < outside.n_chores; i++)
        webhook("RESOLVED", outside.chores[i], "", "");
    if (model.primary.mode != NO_PRIMARY)
        ok("ada", "delete_primary_pager", "'name':'pd'");
    if (outside.generation)
        ok("ada", "delete_mailbox", "'name':'m'");
    if (outside.drill)
        ok("dana", "stop_drill", "'incident_id':'INC-%d'", outside.drill);
    for (int p = 0; p < PEOPLE; p++)
        model.phone[p].drill_since = model.phone[p].drill_failed = false;
    memset(&model.primary, 0, sizeof model.primary);
    outside = (struct outside){0};
}
