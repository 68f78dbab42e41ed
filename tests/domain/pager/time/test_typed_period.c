// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/typed_period.h"

#include "check.h"

static wf_local_ms local(const char *text)
{
    wf_local_ms time;

    assert_int_equal(wf_local_parse(text, &time), 0);
    return time;
}

#define NOW "2027-12-20T10:30" // a Monday

static void periods_are_read_as_people_type_them(void **state)
{
    static const struct {
        const char *text, *from, *until, *rest;
    } cases[] = {
        {"today", "2027-12-20T00:00", "2027-12-21T00:00", ""},
        {"Friday @ada", "2027-12-24T00:00", "2027-12-25T00:00", "@ada"},
        {"tomorrow 6pm to 8am because x", "2027-12-21T18:00", "2027-12-22T08:00", "because x"},
        {"from 12 am to 12:30 PM", "2027-12-20T00:00", "2027-12-20T12:30", ""},
        {"at 18:00 tomorrow 2h", "2027-12-21T18:00", "2027-12-22T00:00", "2h"},
        {"fri to mon", "2027-12-24T00:00", "2027-12-28T00:00", ""},
        {"fri until mon", "2027-12-24T00:00", "2027-12-27T00:00", ""},
        {"until monday", NOW, "2027-12-27T00:00", ""},
        {"now until 9am", NOW, "2027-12-21T09:00", ""},
        {"27 Dec - January 3rd", "2027-12-27T00:00", "2028-01-04T00:00", ""},
        {"Mon 3 Jan, 09:00 for", "2028-01-03T09:00", "2028-01-04T00:00", "for"},
        {"29 Feb", "2028-02-29T00:00", "2028-03-01T00:00", ""},
        {"2028-08-02 to 2028-08-13", "2028-08-02T00:00", "2028-08-14T00:00", ""},
        {"18 Dec to 22 Dec", "2027-12-18T00:00", "2027-12-23T00:00", ""},
        {"13 Aug to 2 Aug", "2028-08-13T00:00", "2028-08-03T00:00",
         ""}, // for the request to refuse
        {"friday to whenever", "2027-12-24T00:00", "2027-12-25T00:00", "to whenever"},
    };
    struct wf_local_period p;

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        size_t length = wf_period_read(cases[i].text, local(NOW), &p);
        assert_string_equal(cases[i].text + length, cases[i].rest);
        if (p.from != local(cases[i].from) || p.until != local(cases[i].until))
            fail_msg("%s is misread", cases[i].text);
    }
}

static void other_words_are_no_period(void **state)
{
    static const char *const texts[] = {
        "",       "2h",    "3 days",    "now",  "to",    "may",   "25:00",     "13pm",   "6",
        "31 Feb", "02/08", "Tue 3 Jan", "from", "18:60", "0 Jan", "next week", "@friday"};
    struct wf_local_period p;

    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        if (wf_period_read(texts[i], local(NOW), &p) != 0)
            fail_msg("%s is read as a period", texts[i]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(periods_are_read_as_people_type_them),
        cmocka_unit_test(other_words_are_no_period),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
