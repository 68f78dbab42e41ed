// SPDX-License-Identifier: Apache-2.0
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "inbound/imap/rules.h"

static void expect(const Wf__Mailbox *m, struct wf_imap_email e, const char *key, bool resolve)
{
    Wf__MailboxCommand c = WF__MAILBOX_COMMAND__INIT;
    struct wf_arena a;

    wf_arena_init_sure(&a);
    c.to = &(Wf__MailboxCursor){.validity = 7, .uid = 3};
    wf_imap_apply_rules(&a, m, &e, &c);
    assert_string_equal(c.ignored ? "ignored" : c.signal->key, key);
    assert_int_equal(c.resolve, resolve);
    assert_int_equal(c.n_references, 0);
    wf_arena_free(&a);
}

static void an_email_in_doubt_opens_an_alert(void **state)
{
    Wf__Mailbox m = WF__MAILBOX__INIT;

    (void)state;
    m.name = "m";
    m.dedup_from = "(.*) is down|: (.*)";
    m.resolve_if = "^OK";
    m.senders = (const char *[]){"UPS@example.com"};
    m.n_senders = 1;
    expect(&m,
           (struct wf_imap_email){
               "OK: pump", "ups@Example.com (UPS)", "", true, "ups@example.com", {0}},
           "mailbox/m/pump", true);
    expect(&m, (struct wf_imap_email){"OK", "<ups@example.com>", "", true, "ups@example.com", {0}},
           "mailbox/m/OK", false);
    expect(&m, (struct wf_imap_email){"", "ups@example.com", "", true, "ups@example.com", {0}},
           "mailbox/m/7.3", false);
    expect(&m, (struct wf_imap_email){"OK: not parsed", "", "", false, "", {0}}, "mailbox/m/7.3",
           false);
    expect(&m, (struct wf_imap_email){"OK: pump", "", "", true, "cups@example.com", {0}}, "ignored",
           false);
    expect(&m, (struct wf_imap_email){"OK: pump", "<", "", true, "", {0}}, "mailbox/m/pump", false);
    expect(&m, (struct wf_imap_email){"You won", "a@spam.test, b@junk.test", "", true, "", {0}},
           "ignored", false);
    expect(&m, (struct wf_imap_email){"OK: pump", "a@b.test, ups@Example.com", "", true, "", {0}},
           "mailbox/m/pump", false);
    m.dedup_from = m.resolve_if = "";
    m.alert_per_email = true;
    expect(&m, (struct wf_imap_email){"Down", "ups@example.com", "", true, "ups@example.com", {0}},
           "mailbox/m/7.3", false);
    expect(&m, (struct wf_imap_email){"FW: Down", "", "", true, "ups@example.com", {0}},
           "mailbox/m/7.3", false);
}

static Wf__MailboxCommand apply(struct wf_arena *a, const char *subject, const char *address,
                                enum wf_mail_origin origin)
{
    Wf__MailboxCommand c = WF__MAILBOX_COMMAND__INIT;
    static Wf__MailboxCursor cursor;
    Wf__Mailbox m = WF__MAILBOX__INIT;

    m.name = "m";
    m.senders = (const char *[]){"@a.test", "MAILER-DAEMON@b.test", "@bücher.test"};
    m.n_senders = 3;
    c.to = &cursor;
    wf_imap_apply_rules(
        a, &m, &(struct wf_imap_email){subject, "", "", true, address, {origin, 2, {1}}}, &c);
    return c;
}

static void replies_and_bounces_are_told_from_alerts(void **state)
{
    struct wf_arena a;

    (void)state;
    wf_arena_init_sure(&a);
    Wf__MailboxCommand cron = apply(&a, "DOWN: pump", "root@a.test", WF_MAIL_GENERATED);
    assert_string_equal(cron.sender_key, "mailbox/m/DOWN: pump <root@a.test>");
    assert_true(cron.per_sender && !cron.reply_prefix && cron.n_references == 0);
    Wf__MailboxCommand reply =
        apply(&a, "[EXT] AW: Re[2]: DOWN:  pump", "bo@a.test", WF_MAIL_ORDINARY);
    assert_true(reply.reply_prefix && reply.n_references == 3);
    assert_int_equal(reply.references[2], cron.email->subject);
    assert_int_not_equal(reply.email->subject, cron.email->subject);
    assert_null(apply(&a, "Away", "bo@a.test", WF_MAIL_AUTO_REPLY).signal);
    assert_null(apply(&a, "failure notice", "mailer-daemon@a.test", WF_MAIL_ORDINARY).signal);
    assert_non_null(apply(&a, "failure notice", "mailer-daemon@b.test", WF_MAIL_AUTO_REPLY).signal);
    assert_non_null(apply(&a, "Down", "nas@xn--bcher-kva.test", WF_MAIL_ORDINARY).signal);
    wf_arena_free(&a);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(replies_and_bounces_are_told_from_alerts),
                                       cmocka_unit_test(an_email_in_doubt_opens_an_alert)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
