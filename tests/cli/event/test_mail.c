// SPDX-License-Identifier: Apache-2.0
// What is taken from a mail.
#include "check.h"

#include <stdlib.h>
#include <stdio.h>
#include <string.h>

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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(encodings_and_parts_are_understood),
        cmocka_unit_test(html_loses_its_tags),
        cmocka_unit_test(html_is_readable),
        cmocka_unit_test(what_is_no_mail_is_kept),
        cmocka_unit_test(the_address_is_no_name_or_comment),
        cmocka_unit_test(deep_nesting_hides_no_subject),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
