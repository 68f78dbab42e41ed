// SPDX-License-Identifier: Apache-2.0
// Redaction and erasure, checked by searching every column of every table.
#include <string.h>

#include "domain/pager/redactor.h"
#include "paging_rig.h"
#include "state/core/events/event_archive.h"
#include "state/core/machine.h"

#define SECRET   "Xq7-hunter2-Zk9"
#define INCIDENT "'incident_id':'INC-1',"
#define TEN      "123456789 "
#define SEVENTY  TEN TEN TEN TEN TEN TEN TEN

static bool table_holds(sqlite3 *db, const char *table, const char *text)
{
    char sql[100];
    sqlite3_stmt *q;
    bool found = false;

    snprintf(sql, sizeof sql, "SELECT * FROM %s", table);
    assert_int_equal(sqlite3_prepare_v2(db, sql, -1, &q, NULL), SQLITE_OK);
    while (sqlite3_step(q) == SQLITE_ROW)
        for (int i = 0; i < sqlite3_column_count(q); i++) {
            const void *value = sqlite3_column_blob(q, i);
            found |= value && memmem(value, (size_t)sqlite3_column_bytes(q, i), text, strlen(text));
        }
    sqlite3_finalize(q);
    return found;
}

// Returns the tables that hold the text.
static const char *holders(const char *text)
{
    static char names[2000];
    sqlite3 *db = rig.w.s->db.conn;
    sqlite3_stmt *q;
    size_t n = 0;

    names[0] = '\0';
    sqlite3_prepare_v2(db, "SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY 1", -1, &q,
                       NULL);
    while (sqlite3_step(q) == SQLITE_ROW)
        if (table_holds(db, wf_db_text(q, 0), text))
            n += (size_t)snprintf(names + n, sizeof names - n, "%s%s", n ? " " : "",
                                  wf_db_text(q, 0));
    sqlite3_finalize(q);
    return names;
}

static void assert_gone(const char *text)
{
    uint8_t head[WF_HASH_SIZE];
    uint64_t events, broken;

    assert_string_equal(holders(text), "");
    assert_int_equal(wf_state_verify(rig.w.r, &events, &broken, head, NULL), WF_OK);
    assert_int_equal(broken, 0);
}

static int last_seq(void)
{
    return (int)wf_state_last_seq(rig.w.s);
}

static void drain(void)
{
    while (next_message())
        continue;
}

static const Wf__RedactionJob *newest_job(void)
{
    Wf__ListRedactionsRequest q = WF__LIST_REDACTIONS_REQUEST__INIT;

    return ((Wf__ListRedactionsResponse *)query(&rig.w, &q.base))->jobs[0];
}

static struct preview {
    uint64_t events;
    unsigned pages, kept;
    char lines[20000]; // the first matches: "place, field: before -> after"
} previewed;

// Reads all pages, and checks that they change nothing.
static void preview(Wf__RedactTextRequest *redact, Wf__EraseUserRequest *erase)
{
    Wf__PreviewRedactionRequest q = WF__PREVIEW_REDACTION_REQUEST__INIT;
    char token[4000] = "", place[200] = "";
    int64_t changes = wf_db_changed(&rig.w.s->db);

    previewed = (struct preview){0};
    q.redact = redact;
    q.erase = erase;
    q.page_token = token;
    do {
        const Wf__PreviewRedactionResponse *page = query(&rig.w, &q.base);
        assert_non_null(page);
        for (size_t i = 0; i < page->n_matches; i++) {
            const Wf__RedactionMatch *m = page->matches[i];
            size_t used = strlen(previewed.lines);
            snprintf(previewed.lines + used, sizeof previewed.lines - used, "%s, %s: %s -> %s\n",
                     m->place, m->field, m->before, m->kept ? "kept" : m->after);
            previewed.kept += m->kept != 0;
            if (m->kept || strncmp(m->place, "event ", 6) != 0 || strcmp(m->place, place) == 0)
                continue;
            previewed.events++;
            snprintf(place, sizeof place, "%s", m->place);
        }
        snprintf(token, sizeof token, "%s", page->next_page_token);
        previewed.pages++;
    } while (*token);
    assert_int_equal(wf_db_changed(&rig.w.s->db), changes);
}

static void assert_previewed(const char *passage)
{
    if (!strstr(previewed.lines, passage))
        fail_msg("no \"%s\" in:\n%s", passage, previewed.lines);
}

static void assert_job_agrees_with_preview(void)
{
    const Wf__RedactionJob *job = newest_job();

    assert_non_null(job->finished_at);
    assert_int_equal(job->events, previewed.events);
    assert_int_equal(job->n_remaining > 0, previewed.kept > 0);
    for (size_t i = 0; i < job->n_remaining; i++)
        assert_previewed(job->remaining[i]);
}

static void erase(const char *user)
{
    Wf__EraseUserRequest request = WF__ERASE_USER_REQUEST__INIT;

    request.name = user;
    preview(NULL, &request);
    ok("ada", "erase_user", "'name':'%s'", user);
    assert_job_agrees_with_preview();
}

// Also previews the redaction, unless the text is too short.
static int redact_part(int seq, const char *alert_id, const char *text)
{
    Wf__GetRedactableTextRequest q = WF__GET_REDACTABLE_TEXT_REQUEST__INIT;
    size_t i = 0;

    q.seq = (uint64_t)seq;
    q.alert_id = alert_id;
    const Wf__GetRedactableTextResponse *r = query(&rig.w, &q.base);
    while (i < r->n_fields && !strstr(r->fields[i]->text, text))
        i++;
    assert_true(i < r->n_fields);
    Wf__TextSelection part = WF__TEXT_SELECTION__INIT, *parts[] = {&part};
    Wf__RedactTextRequest request = WF__REDACT_TEXT_REQUEST__INIT;
    char path[100];
    snprintf(path, sizeof path, "%s", r->fields[i]->path);
    part.path = path;
    part.checksum = r->fields[i]->checksum;
    part.offset = (uint32_t)(strstr(r->fields[i]->text, text) - r->fields[i]->text);
    part.length = (uint32_t)strlen(text);
    request.seq = q.seq;
    request.alert_id = alert_id;
    request.everywhere = true;
    request.selections = parts;
    request.n_selections = 1;
    if (part.length >= WF_REDACT_MIN)
        preview(&request, NULL);
    return ask("ada", "redact_text",
               "'seq':%d,'alert_id':'%s','everywhere':true,'reason':'leaked %s','selections':"
               "[{'path':'%s','checksum':%u,'offset':%u,'length':%u}]",
               seq, alert_id, text, path, part.checksum, part.offset, part.length);
}

static void set_up_paging(void)
{
    int number = contact("sam", "SMS", "");

    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'", number);
    contact("tia", "SMS", "");
    steps(STEP("sam", 300) "," STEP("tia", 300));
}

static void trigger(const char *signal)
{
    ok("ada", "trigger_alert", "'service':'web','signal':{%s}", signal);
}

static void a_secret_leaves_every_table(void **state)
{
    (void)state;
    set_up_paging();
    trigger("'summary':'bad " SECRET "','details':'" SECRET "','source':'" SECRET "',"
            "'url':'https://h/" SECRET "','labels':[{'name':'dsn','value':'u:" SECRET "@db'}]");
    rig.request_id = "remembered";
    ok("sam", "add_alert_note", "'alert_id':'ALT-1','text':'try\\n" SECRET "'");
    act("ada", "resolve", 1);
    assert_int_equal(declare(&rig.w, "ricardo", "Leak of " SECRET), WF_OK);
    assert_int_equal(sitrep(&rig.w, "ricardo", SECRET), WF_OK);
    assert_int_equal(status(&rig.w, "ricardo", 1, "We lost " SECRET), WF_OK);
    ok("ricardo", "add_task", INCIDENT "'title':'rotate " SECRET "'");
    ok("ricardo", "add_link", INCIDENT "'url':'https://h/" SECRET "','title':'" SECRET "'");
    ok("ricardo", "add_vendor_ticket",
       INCIDENT "'ticket':{'vendor':'v " SECRET "','ticket':'" SECRET "','state':'" SECRET "'}");
    ok("ada", "create_silence",
       "'silence':{'name':'s','service':'web','comment':'" SECRET "',"
       "'matchers':['a=b'],'ends_at':'2012-08-01T00:00:00Z'}");
    assert_int_equal(note(&rig.w, "sam", "the password is " SECRET "."), WF_OK);
    int seq = last_seq();
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    ok("ricardo", "update_postmortem",
       "'postmortem':{" INCIDENT "'what_happened':'" SECRET "','apology':'Sorry.',"
       "'public_title':'" SECRET "','public_what_happened':'" SECRET "',"
       "'public_remedy':'" SECRET "'}");
    ok("ricardo", "publish_postmortem", INCIDENT "'version':'POSTMORTEM_VERSION_PUBLIC'");
    ok("ricardo", "add_action",
       INCIDENT "'action':{'title':'" SECRET "','owner':'sam',"
                "'due_at':'2012-08-01T00:00:00Z'}");
    until(100);
    assert_string_equal(holders(SECRET),
                        "actions alert_notes alerts bulletins events incidents links "
                        "pages postmortems requests tasks things vendor_tickets");

    assert_int_equal(redact_part(seq, "", SECRET), WF_OK);
    until(101);
    assert_job_agrees_with_preview();
    assert_previewed("text: the password is " SECRET ". -> the password is [redacted].");
    assert_previewed("ALT-1, url: https://h/" SECRET " -> \n");
    assert_gone(SECRET);
    assert_string_equal(holders("the password is [redacted]."), "events");
    assert_int_equal(newest_job()->n_remaining, 0);
    assert_string_equal(alert(1)->signal->url, "");
    rig.request_id = "remembered";
    ok("sam", "add_alert_note", "'alert_id':'ALT-1','text':'try\\n" SECRET "'");
    assert_true(rig.w.result->repeated);
    assert_gone(SECRET);
    drain();
}

static void whole_text_leaves_other_incidents_and_alerts_alone(void **state)
{
    (void)state;
    set_up_paging();
    int seq = last_seq() + 1;
    declare(&rig.w, "ricardo", "Database down");
    declare(&rig.w, "chris", "Database down");
    ok("ada", "redact_text", "'seq':%d", seq);
    assert_string_equal(incident(&rig.w, "INC-1")->title, WF_REDACTED);
    assert_string_equal(incident(&rig.w, "INC-2")->title, "Database down");
    assert_int_equal(recorded("Ricardo declared INC-1: [redacted]"), 1);

    trigger("'key':'a','summary':'first " SECRET "','labels':[{'name':'owner','value':'sam'}]");
    until(1);
    trigger("'key':'a','summary':'second " SECRET "'");
    until(2);
    trigger("'key':'a','summary':'Disk full'");
    trigger("'key':'b','summary':'Disk full'");
    unsigned pages = recorded("ALT-1 to sam");
    ok("ada", "redact_text", "'alert_id':'ALT-1'");
    assert_gone(SECRET);
    assert_string_equal(alert(1)->signal->labels[0]->value, WF_REDACTED);
    assert_string_equal(alert(2)->signal->summary, "Disk full");
    assert_true(pages > 0 && recorded("ALT-1 to sam") == pages);
    drain();
}

static void copies_on_both_sides_of_a_merge_go_too(void **state)
{
    (void)state;
    set_up_paging();
    trigger("'key':'a','summary':'" SECRET "'");
    ok("ricardo", "declare_incident", "'alert_id':'ALT-1'");
    ok("ricardo", "add_task", INCIDENT "'title':'Call Jo Example'");
    int task = last_seq();
    assert_int_equal(declare(&rig.w, "ricardo", "Database down"), WF_OK);
    ok("ricardo", "merge_incident", INCIDENT "'into':'INC-2'");
    ok("ada", "redact_text", "'seq':%d", task);
    assert_gone("Jo Example");
    ok("ada", "redact_text", "'alert_id':'ALT-1'");
    assert_gone(SECRET);
    drain();
}

static void truncated_copies_go_too(void **state)
{
    (void)state;
    set_up_paging();
    trigger("'summary':'" SEVENTY "pw " SECRET " rejected'");
    act("ada", "acknowledge", 1);
    until(100);
    assert_string_equal(holders("Xq7-hun..."), "pages");
    assert_int_equal(redact_part(0, "ALT-1", SECRET), WF_OK);
    assert_gone("Xq7-");

    declare(&rig.w, "ricardo", "Outage");
    sitrep(&rig.w, "ricardo", SECRET "\n" SEVENTY SEVENTY SEVENTY SEVENTY SEVENTY);
    ok("ada", "redact_text", "'seq':%d", last_seq());
    assert_gone("Xq7-");
    drain();
}

#define LEAKY                                                                                      \
    "'key':'k-" SECRET "','summary':'" SECRET "','labels':[{'name':'env','value':'" SECRET "'}]"

static void an_open_alert_pages_deduplicates_and_resolves(void **state)
{
    (void)state;
    set_up_paging();
    ok("ada", "create_silence",
       "'silence':{'name':'s','service':'web','matchers':['env!~X.*'],"
       "'ends_at':'2012-08-01T00:00:00Z'}");
    trigger(LEAKY);
    got("0 sam SMS ALT-1");
    assert_int_equal(redact_part(0, "ALT-1", SECRET), WF_OK);
    assert_string_equal(newest_job()->remaining[0], "the key of ALT-1, until it is resolved");
    until(10);
    trigger(LEAKY);
    trigger(LEAKY ",'severity':'ALERT_SEVERITY_CRITICAL'");
    assert_int_equal(alert(1)->count, 3);
    assert_int_equal(alert(1)->signal->severity, WF__ALERT_SEVERITY__CRITICAL);
    until(300);
    got("60 sam SMS ALT-1"); // its severity has risen
    got("300 tia SMS ALT-1");
    assert_int_equal(intake("RESOLVE", "k-" SECRET), WF_OK);
    until(400);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    assert_gone(SECRET);
    drain();
}

static void a_long_history_takes_batches_and_pages_go_out_meanwhile(void **state)
{
    (void)state;
    set_up_paging();
    declare(&rig.w, "ricardo", "Outage");
    for (int i = 0; i < 2500; i++)
        assert_int_equal(note(&rig.w, "sam", i % 5 == 4 ? SECRET : "harmless"), WF_OK);
    int seq = last_seq();
    assert_int_equal(redact_part(seq, "", SECRET), WF_OK);
    assert_null(newest_job()->finished_at);
    assert_in_range(newest_job()->events, 1, 101);
    ask("ada", "redact_text", "'seq':%d", seq - 1);
    refused(&rig.w, "REDACTION_RUNNING", "another redaction");
    ok("ricardo", "add_task", INCIDENT "'title':'" SECRET "'"); // behind the sweep
    fire("a");
    got("0 sam SMS ALT-1");
    until(5);
    assert_int_equal(newest_job()->events, 501);
    assert_int_equal(previewed.events, 500); // without the task
    assert_true(previewed.pages > 1);
    assert_gone(SECRET);
}

static const char *no_outcome(const char *node, const char *provider)
{
    (void)node, (void)provider;
    return NULL;
}

static void queued_messages_are_redacted(void **state)
{
    (void)state;
    set_up_paging();
    ok("ada", "create_provider",
       "'provider':{'name':'slack','channel':'CHANNEL_SLACK','chat_channel':'#ops'}");
    trigger("'summary':'" SECRET "'");
    rig.outcome = no_outcome;
    act("ada", "acknowledge", 1);
    act("ada", "resolve", 1); // this update waits behind the first
    declare(&rig.w, "ricardo", SECRET);
    sitrep(&rig.w, "ricardo", SECRET);
    assert_non_null(strstr(holders(SECRET), "chat_queue"));
    assert_non_null(strstr(holders(SECRET), "waiting"));
    assert_int_equal(redact_part(0, "ALT-1", SECRET), WF_OK);
    assert_gone(SECRET);
    drain();
}

static void archived_events_are_redacted(void **state)
{
    (void)state;
    set_up_paging();
    trigger("'summary':'" SECRET "'");
    act("sam", "resolve", 1);
    until(10 * 86400L);
    ok("ada", "set_event_archive", "'days':8");
    until(11 * 86400L);
    assert_null(strstr(holders(SECRET), "events"));
    assert_true(wf_archive_totals(&rig.w.s->db).events > 0);
    assert_int_equal(recorded(SECRET), 1);
    ok("ada", "redact_text", "'alert_id':'ALT-1'");
    assert_int_equal(recorded(SECRET), 0);
    assert_gone(SECRET);
    drain();
}

static void erasure_removes_what_providers_quote(void **state)
{
    (void)state;
    set_up_paging();
    rig.outcome = no_outcome;
    fire("a");
    const struct message *m = got("0 sam SMS ALT-1");
    ok(NULL, "outcome",
       "'page':%u,'attempt':1,'outcome':'OUTCOME_REFUSED','detail':'%s is invalid'", m->page,
       phone_of("sam"));
    assert_true(recorded("has failed") > 0);
    assert_non_null(strstr(holders(phone_of("sam")), "pages"));
    act("ada", "resolve", 1);
    ok("ada", "revoke_role", "'name':'sam'");
    wf_db_exec(&rig.w.s->db, "DELETE FROM identifiers"); // as after a removal by release 8e970c2b
    erase("sam");
    assert_gone(phone_of("sam"));
    assert_true(recorded("ALT-1 to sam") > 1);
    drain();
}

static void settings_in_use_stay_and_are_reported(void **state)
{
    (void)state;
    ok("ada", "create_silence",
       "'silence':{'name':'s','service':'web','matchers':['a=" SECRET "'],"
       "'ends_at':'2012-08-01T00:00:00Z'}");
    assert_int_equal(redact_part(last_seq(), "", SECRET), WF_OK);
    assert_string_equal(holders(SECRET), "things");
    assert_string_equal(newest_job()->remaining[0], "silence s");
}

// Leaves the secret in four places that only schema 4 covers, and redacts it.
static void leak_into_settings_and_failures(void)
{
    ok("ada", "create_site",
       "'site':{'name':'s','url':'https://s.example','publish':'rsync','auto_post':['a=" SECRET
       "']}");
    ok(NULL, "published", "'failure':'cannot log in with " SECRET "'");
    assert_int_equal(ask("sam", "create_site", "'site':{'name':'" SECRET "'}"),
                     WF_PERMISSION_DENIED);
    ok("ada", "set_oidc",
       "'oidc':{'issuer':'https://id.example','client_id':'" SECRET "','suffix':'@example.org'}");
    declare(&rig.w, "ricardo", "Outage");
    note(&rig.w, "sam", SECRET);
    assert_string_equal(holders(SECRET), "audit events marks oidc things");
    assert_int_equal(redact_part(last_seq(), "", SECRET), WF_OK);
}

static void refusals_and_publish_failures_are_redacted(void **state)
{
    (void)state;
    leak_into_settings_and_failures();
    assert_job_agrees_with_preview();
    assert_string_equal(holders(SECRET), "oidc things");
    assert_string_equal(holders("fra: cannot log in with [redacted]"), "marks");
    assert_int_equal(newest_job()->n_remaining, 2);
    assert_string_equal(newest_job()->remaining[0], "site s");
    assert_string_equal(newest_job()->remaining[1], "single sign-on");
}

static int open_at_schema_3(void **state)
{
    world_schema = WF_SCHEMA_3;
    int rc = rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static void schema_3_redacts_as_its_release_does(void **state)
{
    (void)state;
    leak_into_settings_and_failures();
    assert_job_agrees_with_preview();
    assert_string_equal(holders(SECRET), "audit events marks oidc things");
    assert_int_equal(newest_job()->n_remaining, 2);
    assert_string_equal(newest_job()->remaining[0], "site s");
    assert_non_null(strstr(newest_job()->remaining[1], "event "));
}

static void a_deleted_setting_can_be_selected_and_redacted(void **state)
{
    (void)state;
    ok("ada", "create_team", "'team':{'name':'t','chat_channel':'#" SECRET "'}");
    int seq = last_seq();
    ok("ada", "delete_team", "'name':'t'");
    assert_int_equal(redact_part(seq, "", SECRET), WF_OK);
    assert_gone(SECRET);
}

// Redaction skips these fields, so a client must not be able to store them.
static void response_only_fields_are_not_stored(void **state)
{
    (void)state;
    ok("ada", "create_site",
       "'site':{'name':'s','url':'https://s.example','condition':{'publish_failure':'" SECRET
       "'}}");
    ok("sam", "create_contact",
       "'request':{'contact':{'channel':'CHANNEL_SMS','address':'+15551230100','last_result':"
       "'" SECRET "'}},'code':123456");
    assert_gone(SECRET);
    drain();
}

static void bad_requests_are_refused_and_a_redaction_cannot_be_hidden(void **state)
{
    (void)state;
    declare(&rig.w, "ricardo", "Outage");
    note(&rig.w, "sam", "Zürich");
    int seq = last_seq();
    assert_int_equal(ask("ricardo", "redact_text", "'seq':%d", seq), WF_PERMISSION_DENIED);
    assert_int_equal(ask("ada", "redact_text", "'seq':9999"), WF_NOT_FOUND);
    assert_int_equal(ask("ada", "redact_text", "'seq':1,'alert_id':'ALT-1'"), WF_INVALID_ARGUMENT);
    assert_int_equal(ask("ada", "redact_text", "'seq':%d,'everywhere':true", seq),
                     WF_INVALID_ARGUMENT);
    assert_int_equal(ask("ada", "redact_text", "'seq':%d,'selections':[{'path':'note.text'}]", seq),
                     WF_ABORTED);
    redact_part(seq, "", "ich");
    refused(&rig.w, "OUT_OF_RANGE", "too short");
    ok("ada", "redact_text", "'seq':%d", seq);
    ask("ada", "redact_text", "'seq':%d", seq);
    refused(&rig.w, "NOTHING_TO_CHANGE", "no text");
    ask("ada", "redact_text", "'seq':%d", seq + 1);
    refused(&rig.w, "NOT_CHANGEABLE", "records a redaction");
    note(&rig.w, "ada", "ada redacted text");
    assert_int_equal(redact_part(last_seq(), "", "ada redacted text"), WF_OK);
    assert_int_equal(recorded("ada redacted text"), 2);
    assert_string_equal(holders("ada redacted text"), "audit events");
}

static void erasure_keeps_who_did_what(void **state)
{
    char phone[32];

    (void)state;
    snprintf(phone, sizeof phone, "%s", phone_of("chris"));
    contact("chris", "SMS", "");
    ok("ada", "set_login_email", "'user':'chris','email':'cs@example.com'");
    declare(&rig.w, "chris", "Outage");
    rig.request_id = "profile";
    ok("chris", "update_user",
       "'user':{'name':'chris','display_name':'Kit','time_zone':'Asia/Tokyo'}");
    ok("sam", "update_user", "'user':{'name':'sam','display_name':'Kit Carson'}");
    ok("sam", "add_note",
       INCIDENT "'text':'Ask Kit (Stolty) at %s or CS@example.com. Kitchen, Kit Carson'", phone);
    ask("ada", "erase_user", "'name':'chris'");
    refused(&rig.w, "USER_ACTIVE", "remove the user first");
    assert_int_equal(ask("ada", "erase_user", "'name':'nobody'"), WF_NOT_FOUND);
    ok("ada", "revoke_role", "'name':'chris'");
    ok("ada", "erase_user", "'name':'chris','fingerprints':['%llu']",
       (unsigned long long)wf_address_fingerprint("stolty", 6));
    assert_non_null(newest_job()->finished_at);
    assert_gone("Chris Stolt");
    assert_gone(phone);
    assert_gone("Asia/Tokyo");
    assert_string_equal(
        holders("Ask [redacted] ([redacted]) at [redacted] or [redacted]. Kitchen, Kit Carson"),
        "events");
    assert_int_equal(recorded("chris declared INC-1"), 1);
    assert_null(strstr(holders("chris"), "identifiers"));
    assert_non_null(strstr(holders("chris"), "removed_users"));
    assert_int_equal(note(&rig.w, "chris", "back again"), WF_PERMISSION_DENIED);
    drain();
}

#define OTHERS "Kylo Ren, René, ÉRen, amy.lee@example.com, lee@example.com.au"

static void erasure_leaves_similar_names_and_addresses_alone(void **state)
{
    (void)state;
    ok("ada", "set_login_email", "'user':'chris','email':'lee@example.com'");
    ok("chris", "update_user", "'user':{'name':'chris','display_name':'Ren'}");
    ok("sam", "update_user", "'user':{'name':'sam','display_name':'Kylo Ren'}");
    declare(&rig.w, "sam", "Outage");
    note(&rig.w, "sam", OTHERS "; ask Ren, «Ren», 找Ren吧, lee@example.com.");
    ok("ada", "revoke_role", "'name':'chris'");
    erase("chris");
    assert_int_equal(recorded("Kylo Ren declared INC-1"), 1);
    assert_string_equal(holders(OTHERS "; ask ***, «***», 找***吧, ***************."), "events");
    drain();
}

#define WORDS "disk full, Disk on db-prod-1 is down"

static void rename_sam(const char *name)
{
    ok("sam", "update_user", "'user':{'name':'sam','display_name':'%s'}", name);
}

static void erasure_leaves_words_that_the_user_chose(void **state)
{
    (void)state;
    set_up_paging();
    trigger("'summary':'" WORDS "','details':'Sam Olsen'");
    rename_sam("Sam Olsen");
    rename_sam("disk");
    act("sam", "resolve", 1);
    rename_sam("is down");
    rename_sam("Disk");
    ok("sam", "create_contact",
       "'request':{'contact':{'channel':'CHANNEL_NTFY','address':'db-prod-1'}},'code':123456");
    declare(&rig.w, "ricardo", WORDS);
    steps(STEP("tia", 300));
    ok("ada", "revoke_role", "'name':'sam'");
    erase("sam");
    assert_string_equal(alert(1)->signal->summary, WORDS);
    assert_string_equal(alert(1)->signal->details, "Sam Olsen");
    assert_string_equal(incident(&rig.w, "INC-1")->title, WORDS);
    assert_int_equal(recorded("declared INC-1: " WORDS), 1);
    assert_int_equal(recorded("sam resolved ALT-1"), 1);
    assert_previewed("display_name: Disk -> \n");
    assert_string_equal(holders("Sam Olsen changed"), "");
    drain();
}

static void identifiers_without_a_mark_count_only_if_distinctive(void **state)
{
    char phone[32];

    (void)state;
    snprintf(phone, sizeof phone, "%s", phone_of("sam"));
    contact("sam", "SMS", "");
    ok("sam", "create_contact",
       "'request':{'contact':{'channel':'CHANNEL_NTFY','address':'db-prod-1'}},'code':123456");
    declare(&rig.w, "ricardo", "Outage");
    ok("tia", "add_note", INCIDENT "'text':'db-prod-1: call %s'", phone);
    ok("ada", "revoke_role", "'name':'sam'");
    wf_db_exec(&rig.w.s->db, "UPDATE identifiers SET reach = 2"); // as after the migration
    erase("sam");
    assert_string_equal(holders("db-prod-1: call [redacted]"), "events");
    drain();
}

static void schema_3_erases_former_names_everywhere(void **state)
{
    (void)state;
    declare(&rig.w, "ricardo", "disk full");
    rename_sam("disk");
    rename_sam("Sam Olsen");
    ok("ada", "revoke_role", "'name':'sam'");
    erase("sam");
    assert_previewed("INC-1, title: disk full -> [redacted] full");
    assert_string_equal(incident(&rig.w, "INC-1")->title, "[redacted] full");
}

static void names_that_clients_look_up_stay(void **state)
{
    (void)state;
    ok("ada", "create_heartbeat",
       "'heartbeat':{'name':'hb','service':'web','every':'86400s','display_name':'" SECRET "'}");
    assert_int_equal(redact_part(last_seq(), "", SECRET), WF_OK);
    assert_job_agrees_with_preview();
    assert_previewed("heartbeat hb, display_name: " SECRET " -> kept");
    assert_string_equal(holders(SECRET), "things");
}

static void the_beginning_of_a_secret_leaves_a_cut_summary(void **state)
{
    (void)state;
    set_up_paging();
    ok("ada", "trigger_alert", "'service':'web','signal':{'key':'a','summary':'%01018d" SECRET "'}",
       0);
    trigger("'key':'b','summary':'" SECRET "'");
    assert_non_null(strstr(holders("0Xq7-hu"), "alerts"));
    assert_int_equal(redact_part(0, "ALT-2", SECRET), WF_OK);
    assert_gone("Xq7-");
    drain();
}

static void a_preview_refuses_bad_requests(void **state)
{
    Wf__PreviewRedactionRequest q = WF__PREVIEW_REDACTION_REQUEST__INIT;
    Wf__EraseUserRequest request = WF__ERASE_USER_REQUEST__INIT;

    (void)state;
    assert_null(query(&rig.w, &q.base));
    q.erase = &request;
    request.name = "sam";
    assert_null(query(&rig.w, &q.base));
    assert_string_equal(rig.w.err.reason, wf_reason_name(WF_WHY_USER_ACTIVE));
    ok("ada", "revoke_role", "'name':'sam'");
    q.page_token = "nonsense";
    assert_null(query(&rig.w, &q.base));
    assert_string_equal(rig.w.err.reason, wf_reason_name(WF_WHY_BAD_PAGE_TOKEN));
}

static void redacting_a_request_spares_the_alert_that_it_quotes(void **state)
{
    (void)state;
    contact("sam", "SMS", AFTER(0));
    steps(STEP("sam", 3600));
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'" SECRET "'}");
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    ok("tia", "call_commander", "'alert_id':'ALT-1'");
    act("sam", "resolve", 2);
    ok("ada", "redact_text", "'alert_id':'ALT-2'");
    until(5);
    drain();
    assert_string_equal(alert(1)->signal->summary, SECRET);
    assert_null(strstr(alert(2)->signal->summary, SECRET));
    assert_null(alert(2)->worded_from);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_secret_leaves_every_table),
        PAGING_TEST(whole_text_leaves_other_incidents_and_alerts_alone),
        PAGING_TEST(copies_on_both_sides_of_a_merge_go_too),
        PAGING_TEST(truncated_copies_go_too),
        PAGING_TEST(an_open_alert_pages_deduplicates_and_resolves),
        PAGING_TEST(a_long_history_takes_batches_and_pages_go_out_meanwhile),
        PAGING_TEST(settings_in_use_stay_and_are_reported),
        PAGING_TEST(refusals_and_publish_failures_are_redacted),
        cmocka_unit_test_setup_teardown(schema_3_redacts_as_its_release_does, open_at_schema_3,
                                        rig_close),
        PAGING_TEST(a_deleted_setting_can_be_selected_and_redacted),
        PAGING_TEST(response_only_fields_are_not_stored),
        PAGING_TEST(bad_requests_are_refused_and_a_redaction_cannot_be_hidden),
        PAGING_TEST(erasure_keeps_who_did_what),
        PAGING_TEST(erasure_leaves_similar_names_and_addresses_alone),
        PAGING_TEST(erasure_removes_what_providers_quote),
        PAGING_TEST(erasure_leaves_words_that_the_user_chose),
        PAGING_TEST(identifiers_without_a_mark_count_only_if_distinctive),
        cmocka_unit_test_setup_teardown(schema_3_erases_former_names_everywhere, open_at_schema_3,
                                        rig_close),
        PAGING_TEST(names_that_clients_look_up_stay),
        PAGING_TEST(the_beginning_of_a_secret_leaves_a_cut_summary),
        PAGING_TEST(a_preview_refuses_bad_requests),
        PAGING_TEST(redacting_a_request_spares_the_alert_that_it_quotes),
        PAGING_TEST(queued_messages_are_redacted),
        PAGING_TEST(archived_events_are_redacted),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
