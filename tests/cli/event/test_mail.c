// SPDX-License-Identifier: Apache-2.0
// What is taken from a mail.
#include "check.h"

#include <stdlib.h>
#include <stdio.h>
#include <string.h>

#include "base/limits/intake.h"
#include "cli/event/mail.h"

static struct wf_mail m;

static void take(const char *text)
{
    wf_mail_read((struct wf_bytes){(const uint8_t *)text, strlen(text)}, &m);
}

static void encodings_and_parts_are_understood(void **state)
{
    (void)state;
    take("From ups@example.org  Fri Dec 25 03:00:00 2026\n"
         "From: =?iso-8859-1?q?J=FCrgen?= <j@example.org>\n"
         "Subject: =?utf-8?b?xYHDs2Q=?=\n =?iso-8859-2?q?=BC_is?= dark\n"
         "Content-Type: multipart/mixed; boundary=a\n\n"
         "--a\nContent-Disposition: attachment\n\na log\n"
         "--a\nContent-Type: multipart/alternative; boundary=b\n\n"
         "--b\nContent-Type: text/html\n\n<p>no</p>\n"
         "--b\nContent-Type: text/plain; charset=windows-1252\n"
         "Content-Transfer-Encoding: quoted-printable\n\n41 =B0C in r=\nack 2\r\nsince 3\n--b--\n");
    assert_string_equal(m.subject, "Łódź is dark");
    assert_string_equal(m.from, "Jürgen <j@example.org>");
    assert_string_equal(m.text, "41 °C in rack 2\nsince 3");
}

static void html_loses_its_tags(void **state)
{
    (void)state;
    take("Content-Type: text/html\n\n<style>p > b {}</style><p>load <b>&gt; 9</b></p><br");
    assert_string_equal(m.text, "load > 9");
}

#define HTML "Content-Type: text/html\n\n"

static void html_is_readable(void **state)
{
    static const char *const mails[][2] = {
        {HTML "<p>K&uuml;hlung 41&#176;C</p><p>free < 5% on d<b>b1</b>",
         "Kühlung 41°C\nfree < 5% on db1"},
        {HTML "<title>x</title><script>a<b</script><!-- a > b -->K\xfchlung", "Kühlung"},
        {HTML "<table><tr><td>Host<td>db1<tr><td>Load&nbsp;<td>9</table>", "Host db1\nLoad 9"},
        {HTML "<li><a href='https://a/?b&amp;c'>Graph</a><pre>a  b\nc</pre><img alt=DOWN>",
         "- Graph (https://a/?b&c)\na  b\nc\nDOWN"},
        {HTML "down<table><svg><select><foreignObject><select><table>", "down"},
        {"Content-Type: message/rfc822\n\n" HTML "<p>forwarded", "forwarded"},
        {"Content-Type: multipart/alternative; boundary=b\n\n--b\n\n \n--b\n" HTML
         "<p>low\n--b--\n",
         "low"}};
    (void)state;
    for (size_t i = 0; i < sizeof mails / sizeof *mails; i++) {
        take(mails[i][0]);
        assert_string_equal(m.text, mails[i][1]);
    }
}

static void what_is_no_mail_is_kept(void **state)
{
    (void)state;
    take("the disk is full\n");
    assert_string_equal(m.text, "the disk is full");
    take("");
    assert_string_equal(m.text, "");
}

// system.parser_process has the whole of such emails read.
static void deep_nesting_hides_no_subject(void **state)
{
    static const char *const mails[][2] = {
        {"To: ", "a:"},
        {"To: ", ":"},
        {"From: ", "("},
        {HTML, "<div>"},
        {HTML, "<p><b><a>x"},
        {"", "Content-Type: message/rfc822\n\n"},
        {"", "Content-Type: multipart/mixed; boundary=a\n\n--a\n"}};
    static char text[WF_MAIL_BYTES_MAX];
    (void)state;
    for (size_t i = 0; i < sizeof mails / sizeof *mails; i++) {
        char *end = stpcpy(stpcpy(text, "Subject: deep\n"), mails[i][0]);
        while (end < text + sizeof text - 100)
            end = stpcpy(end, mails[i][1]);
        strcpy(end, "\n\nx\n");
        wf_mail_read_headers((struct wf_bytes){(const uint8_t *)text, strlen(text)}, &m);
        assert_string_equal(m.subject, "deep");
    }
}

static void the_address_is_no_name_or_comment(void **state)
{
    (void)state;
    static const char *const headers[] = {"ups@example.com (UPS <rack 1>)", "(UPS) ups@example.com",
                                          "ups@example.com (<x@other.test>)",
                                          "\"<x@other.test>\" <UPS@example.com>",
                                          "UPS ups@example.com"};
    static struct wf_mail mail;
    char text[200];

    for (size_t i = 0; i < sizeof headers / sizeof *headers; i++) {
        snprintf(text, sizeof text, "From: %s\nSubject: Down\n\nText\n", headers[i]);
        wf_mail_read((struct wf_bytes){(const uint8_t *)text, strlen(text)}, &mail);
        assert_string_equal(mail.address, "ups@example.com");
    }
}

static void the_sender_is_an_address_outside_display_text(void **state)
{
    static const char *const cases[][2] = {{"NAS [rack 2] <nas@a.test>", "nas@a.test"},
                                           {"Rack 2, NAS: left; <nas@a.test>", "nas@a.test"},
                                           {"19\" rack :( <nas@a.test>", "nas@a.test"},
                                           {"NAS <rack 2>\r\n < nas@a.test >", "nas@a.test"},
                                           {"nas@a.test <x@b.test>", "x@b.test"},
                                           {"nas@a.test, ups@a.test", "nas@a.test"},
                                           {"Devices: nas@a.test;", "nas@a.test"},
                                           {"NAS <nas(left)@a. test(rack)>", "nas@a.test"},
                                           {"root (Cron Daemon)", "root"},
                                           {"nas@bücher.test", "nas@xn--bcher-kva.test"},
                                           {"=?utf-8?q?nas=40a.test?=", ""},
                                           {"=?utf-8?q?<nas@a.test>?=", ""},
                                           {"\"nas@a.test\"", ""},
                                           {"(nas@a.test)", ""},
                                           {"nas@a.test <>", ""},
                                           {"nas@a.test:;", ""},
                                           {"<nas@a.test@b.test>", ""},
                                           {"nas@a.test: ;", ""},
                                           {"x@b.test nas@a.test", ""},
                                           {"<x@b.test> <nas@a.test>", ""},
                                           {"nas@a.test\nFrom: x@b.test", ""}};
    char text[200];

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        snprintf(text, sizeof text, "From: %s\n\nText\n", cases[i][0]);
        take(text);
        assert_string_equal(m.address, cases[i][1]);
    }
}

static void a_wrong_label_loses_no_letters(void **state)
{
    static const char *const cases[][3] = {
        {"ANSI_X3.4-1968", "größe", "größe"},
        {"us-ascii", "gr=F6=DFe", "größe"},
        {"utf-8", "gr=F6=DFe 5 =80", "größe 5 €"},
        {"utf-8", "gr=F6ße 5 =80", "gröÃŸe 5 €"}, // one text has one character set
        {"iso-8859-1", "5 =80", "5 €"},
        {"iso-8859-2", "Łódź", "Łódź"},
        {"ks_c_5601-1987", "=C3=BC=C5=A9 =8C=63", "체크 똠"},
        {"unknown-8bit", "gr=F6=DFe", "größe"},
        {"big5", "=BA=CF=BA=D0=A4", "磁碟"}, // cut within a character
        {"us-ascii", "disk=00 full", "disk full"},
        {"iso-8859-1", "größe", "größe"},
        {"no-such", "größe", "größe"},
        {"utf-16", "disk full", "disk full"},
        {"utf-16le", "o=00k=00", "ok"},
        {"koi8-r", "=C4=C1", "да"},
        {"gb2312", "=D7=B4=CC=AC", "状态"},
        {"gb2312", "磁盘已满", "磁盘已满"},
        {"gb2312", "UPS status: =D7=B4=CC=AC", "UPS status: 状态"},
        {"gb2312", "größe", "größe"},
        {"shift_jis", "=87=40", "①"},
        {"iso-2022-jp", "=1B$B$\"=1B(B", "あ"}};
    char text[300];

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        snprintf(text, sizeof text,
                 "Subject: =?%s?q?%s?=\nContent-Type: text/plain; charset=%s\n"
                 "Content-Transfer-Encoding: quoted-printable\n\n%s",
                 cases[i][0], cases[i][1], cases[i][0], cases[i][1]);
        take(text);
        assert_string_equal(m.subject, cases[i][2]);
        assert_string_equal(m.text, cases[i][2]);
    }
    take("Subject: a =?utf-8?b?ww==?= =?UTF-8?B?tg?= =?x\n\n");
    assert_string_equal(m.subject, "a ö =?x");
}

// As Python's email package writes it. GMime's own decoder stops at the first padding.
static void a_subject_of_several_padded_words_is_whole(void **state)
{
    (void)state;
    take("Subject: =?utf-8?b?0JTQuNGB0Lo=?=\n =?utf-8?b?IGRiMQ==?=\n =?utf-8?b?IDk5JQ==?=\n\n");
    assert_string_equal(m.subject, "Диск db1 99%");
}

#define MIXED(a, b) "Content-Type: multipart/mixed; boundary=b\n\n--b\n" a "\n--b\n" b "\n--b--\n"
#define ENCLOSED    "Content-Type: message/rfc822\n\nSubject: Old\n\nold"

static void the_own_text_wins(void **state)
{
    static const char *const cases[][2] = {
        {MIXED(HTML "<p>cut", ENCLOSED), "cut"},
        {MIXED(ENCLOSED, HTML "<p>cut"), "cut"},
        {MIXED("Content-Disposition: inline; filename=a.log\n\nlog", HTML "<p>cut"), "cut"},
        {MIXED("\nbanner", HTML "<p>cut"), "banner\n\ncut"},
        {MIXED("\n ", ENCLOSED), "old"}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        take(cases[i][0]);
        assert_string_equal(m.text, cases[i][1]);
    }
}

static void headers_mark_replies(void **state)
{
    (void)state;
    take("Message-Id: <3@a>\nIn-Reply-To: Your message <2@a>\nReferences: <1@a>\n\n");
    assert_int_equal(m.thread.id, wf_mail_hash("3@a"));
    assert_int_equal(m.thread.references[0], wf_mail_hash("2@a"));
    assert_int_equal(m.thread.references[1], wf_mail_hash("1@a"));
    take("Auto-Submitted: auto-generated\n\nAuto-Submitted: auto-replied\n");
    assert_int_equal(m.thread.origin, WF_MAIL_GENERATED);
    take("Content-Type:\n Multipart/Report; report-type=delivery-status\n\n");
    assert_int_equal(m.thread.origin, WF_MAIL_AUTO_REPLY);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_sender_is_an_address_outside_display_text),
        cmocka_unit_test(a_wrong_label_loses_no_letters),
        cmocka_unit_test(a_subject_of_several_padded_words_is_whole),
        cmocka_unit_test(the_own_text_wins),
        cmocka_unit_test(headers_mark_replies),
        cmocka_unit_test(encodings_and_parts_are_understood),
        cmocka_unit_test(html_loses_its_tags),
        cmocka_unit_test(html_is_readable),
        cmocka_unit_test(what_is_no_mail_is_kept),
        cmocka_unit_test(the_address_is_no_name_or_comment),
        cmocka_unit_test(deep_nesting_hides_no_subject),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
