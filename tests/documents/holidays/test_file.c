// SPDX-License-Identifier: Apache-2.0
// Files of holidays, as read on 1 July 2027.
#include "check.h"

#include <glib.h>

#include "documents/holidays/file.h"

enum { TODAY = 21000 };
static int patience;

static bool over(void *ctx)
{
    (void)ctx;
    return --patience < 0;
}

// Returns "DATE..LAST NAME; " for each holiday and "! WARNING" for each warning, or else the error.
static const char *read_into(Wf__ParseHolidaysRequest *q, const char *content, size_t len)
{
    static char result[30000];
    g_autoptr(GString) text = g_string_new("");
    Wf__ParseHolidaysResponse r;
    struct wf_arena arena;
    struct wf_err err;

    patience = 1000000;
    q->content = (ProtobufCBinaryData){len, (uint8_t *)(uintptr_t)content};
    wf_arena_init_sure(&arena);
    int rc = wf_holidays_read(q, TODAY, (struct wf_holidays_limit){over, NULL}, &arena, &r, &err);
    for (size_t i = 0; rc == WF_OK && i < r.n_holidays; i++)
        g_string_append_printf(text, "%s%s%s %s; ", r.holidays[i]->date,
                               *r.holidays[i]->last_date ? ".." : "", r.holidays[i]->last_date,
                               r.holidays[i]->name);
    for (size_t i = 0; rc == WF_OK && i < r.n_warnings; i++)
        g_string_append_printf(text, "! %s", r.warnings[i]);
    g_strlcpy(result, rc == WF_OK ? text->str : err.msg, sizeof result);
    wf_arena_free(&arena);
    return result;
}

static const char *read_text(const char *content)
{
    return read_into(&(Wf__ParseHolidaysRequest)WF__PARSE_HOLIDAYS_REQUEST__INIT, content,
                     strlen(content));
}

static void has(const char *result, const char *passage)
{
    if (!strstr(result, passage))
        fail_msg("\"%s\" is not in \"%.300s\"", passage, result);
}

#define CALENDAR(events) "BEGIN:VCALENDAR\r\nVERSION:2.0\r\n" events "END:VCALENDAR\r\n"
#define EVENT(name, lines)                                                                         \
    "BEGIN:VEVENT\r\nUID:u\r\nSUMMARY:" name "\r\n" lines "\r\nEND:VEVENT\r\n"
#define ON(date) "DTSTART;VALUE=DATE:" date

static void whole_days_are_read_however_they_are_written(void **state)
{
    static const char *const cases[][2] = {
        {CALENDAR(EVENT("A\\, B", ON("20271225"))), "2027-12-25 A, B; "},
        {CALENDAR(EVENT("A", ON("20271225") "\nDTEND;VALUE=DATE:20271225")), "2027-12-25 A; "},
        {CALENDAR(EVENT("A", ON("20271230") "\nDTEND;VALUE=DATE:20280103")),
         "2027-12-30..2028-01-02 A; "},
        {CALENDAR(EVENT("A", "DTSTART:20271224\nDURATION:P3D")), "2027-12-24..2027-12-26 A; "},
        {CALENDAR(EVENT("A", "DTSTART:20271224T230000Z\nDTEND:20271225T230000Z")),
         "2027-12-25 A; "},
        {CALENDAR(EVENT("A", "DTSTART:20271225T050000Z\nDTEND:20271226T050000Z")),
         "2027-12-25 A; "},
        {CALENDAR(EVENT("A", "DTSTART;TZID=X:20271225T000000\nDTEND;TZID=X:20271225T235959")),
         "2027-12-25 A; "},
        {"\xef\xbb\xbf" CALENDAR(EVENT("K\xc3\r\n \xb6nig", ON("20270427"))), "2027-04-27 König; "},
        {CALENDAR(EVENT("A", ON("20270101"))) CALENDAR(EVENT("B", ON("20270102"))),
         "2027-01-01 A; 2027-01-02 B; "}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        assert_string_equal(read_text(cases[i][0]), cases[i][1]);
}

static void recurring_events_are_expanded(void **state)
{
    (void)state;
    assert_string_equal(
        read_text(CALENDAR(
            EVENT("T", ON("19411127") "\nRRULE:FREQ=YEARLY;BYMONTH=11;BYDAY=4TH;UNTIL=20281123"))),
        "2026-11-26 T; 2027-11-25 T; 2028-11-23 T; ");
    assert_string_equal(
        read_text(
            CALENDAR(EVENT("X", ON("20261225") "\nRRULE:FREQ=YEARLY;COUNT=4\nEXDATE;VALUE=DATE:"
                                               "20281225\nRDATE;VALUE=DATE:20300105")
                         EVENT("Moved", ON("20271227") "\nRECURRENCE-ID;VALUE=DATE:20271225"))),
        "2026-12-25 X; 2027-12-27 Moved; 2029-12-25 X; 2030-01-05 X; ");
    assert_true(g_str_has_suffix(
        read_text(CALENDAR(EVENT("X", ON("20001225") "\nRRULE:FREQ=YEARLY"))), "2037-12-25 X; "));
    has(read_text(CALENDAR(EVENT("X", ON("20001225") "\nRRULE:FREQ=YEARLY")
                               EVENT("E", ON("20260405")) EVENT("E", ON("20270328")))),
        "2027-03-28 E; 2027-12-25 X; ! The holidays that the file lists year by year end in 2027");
}

static void what_is_left_out_is_named(void **state)
{
#define BESIDE(lines) CALENDAR(EVENT("A", ON("20270101")) EVENT("B", lines))
    static const char *const cases[][2] = {
        {BESIDE(ON("20270214") "\nDESCRIPTION:Observance\\nTo hide them"),
         "2027-01-01 A; ! Observances are not days off: left out \"B\"."},
        {BESIDE("DTSTART:20271224T120000\nDTEND:20271224T180000"),
         "2027-01-01 A; ! Holidays must be whole days"},
        {BESIDE(ON("20270201") "\nDTEND;VALUE=DATE:20271201"),
         "2027-01-01 A; ! A holiday has at most 92 days"},
        {BESIDE(ON("20270230")), "2027-01-01 A; ! Some dates cannot be read"},
        {BESIDE(ON("20270201") "\nRRULE:FREQ=SOMETIMES"),
         "2027-01-01 A; ! Some dates cannot be read"},
        {BESIDE(ON("20270201") "\nRRULE:FREQ=SECONDLY;BYMONTH=2;BYMONTHDAY=30"),
         "left out the repetitions of \"B\""},
        {BESIDE(ON("20270201") "\nRRULE:FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30"),
         "left out the repetitions of \"B\""},
        {BESIDE(ON("20270130") "\nRRULE:FREQ=MONTHLY;BYMONTH=2"),
         "left out the repetitions of \"B\""},
        {BESIDE(ON("20270131") "\nRRULE:FREQ=MONTHLY;BYMONTH=2,3;COUNT=1"), "2027-03-31 B"},
        {CALENDAR(EVENT("A", ON("20200101"))), "end in 2020: use a newer file"},
        {"BEGIN:VCALENDAR\n" EVENT("A", ON("20270101")), "cut off"},
        {"<!doctype html>", "web page"},
        {"", "no dates were found"}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        has(read_text(cases[i][0]), cases[i][1]);
    assert_string_equal(read_text(BESIDE(ON("20270201") "\nSTATUS:CANCELLED")), "2027-01-01 A; ");
}

static const char *read_repeated(const char *before, const char *part, int n, const char *after)
{
    g_autoptr(GString) text = g_string_new(before);

    while (n-- > 0)
        g_string_append(text, part);
    return read_text(g_string_append(text, after)->str);
}

static void a_file_causes_only_so_much_work(void **state)
{
    (void)state;
    has(read_repeated("", "2027-01-01\n", 50000, ""), "larger than 512 KiB");
    has(read_repeated("", "2027-01-01\n", 6000, ""), "at most 5000 dates");
    has(read_repeated("BEGIN:VCALENDAR\n", "BEGIN:VEVENT\n", 30000, ""), "cut off");
    has(read_repeated("BEGIN:VCALENDAR\n", EVENT("A", ON("20260101") "\nRRULE:FREQ=DAILY"), 100,
                      "END:VCALENDAR"),
        "more than 20000 holidays");
    has(read_repeated("BEGIN:VCALENDAR\n",
                      EVENT("A", ON("16000101") "\nRRULE:FREQ=DAILY;UNTIL=20000101"), 100,
                      "END:VCALENDAR"),
        "take too long");
    has(read_text(CALENDAR(EVENT("A", ON("20260101") "\nRRULE:FREQ=DAILY"))), "too many holidays");
    has(read_text(CALENDAR(EVENT("A", ON("20260102") "\nRRULE:FREQ=WEEKLY"))),
        "2036-12-26 A; ! Holidays from 2037 on were left out");
}

static void lists_are_read_as_people_and_spreadsheets_write_them(void **state)
{
    static const char *const cases[][2] = {
        {"2027-03-26 Good Friday\n\n# note\n12-25 Christmas, day 1\n",
         "12-25 Christmas, day 1; 2027-03-26 Good Friday; "},
        {"Date,Day,Name\r\n2027-03-26,Friday,\"Good, \"\"Good\"\" Friday\",x\r\n,,\r\n",
         "2027-03-26 Good, \"Good\" Friday; "},
        {"Name;Von;Bis\rWinter;24.12.2027;2.1.2028", "2027-12-24..2028-01-02 Winter; "},
        {"2027/3/6 00:00:00\tA\n20270307 - B\n8 March 2027: C\nMar 9th, 2027 D",
         "2027-03-06 A; 2027-03-07 B; 2027-03-08 C; 2027-03-09 D; "},
        {"2027-12-24..2027-12-26 A\n12-31 to 01-01 B\n2027-09-11 Memory of 9/11",
         "12-31..01-01 B; 2027-09-11 Memory of 9/11; 2027-12-24..2027-12-26 A; "},
        {"2027-04-27 K\xf6nig", "2027-04-27 König; ! The file is not UTF-8"},
        {"2027-01-01\n01/02/2027 A", "line 2: 01/02/2027 does not show which number is the month"},
        {"Date,Name\n01/05/2027,A\n26/03/2027,B", "2027-03-26 B; 2027-05-01 A; "},
        {"1/5/2027 0:00,A\n3/26/2027 0:00,B", "2027-01-05 A; 2027-03-26 B; "},
        {"24-12-2027 - 02-01-2028 A", "2027-12-24..2028-01-02 A; "},
        {"01/01/2027 A", "2027-01-01 A; "},
        {"# as of 26/03/2026\n01/05/2027 A", "line 2: 01/05/2027 does not show which number"},
        {"26/03/2027 A\n5/31/2027 B", "26/03/2027 has the day first, but 5/31/2027 has the month"},
        {"26/03/2027 A\n01/05/27 B", "line 2: 01/05/27 does not show which number"},
        {"31/04/2027 A", "line 1: 2027-04-31 is not a date"},
        {"24 - 26/12/2027 A", "line 1 looks like a range with an incomplete date"},
        {"12/24/2027 - 12/26 A", "line 1: 12/26 does not show which number"},
        {"2027-02-30 A", "line 1: 2027-02-30 is not a date"},
        {"2027-01-01\nEaster", "line 2 has no date"},
        {"2027-01-01 2027-01-02 2027-01-03", "more than two dates"},
        {"2027-01-01, 2027-01-06", "line 1 has two dates"}};
    static const char utf16[] = "\xff\xfe"
                                "1\0"
                                "2\0-\0"
                                "2\0"
                                "5\0";

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        has(read_text(cases[i][0]), cases[i][1]);
    assert_string_equal(read_into(&(Wf__ParseHolidaysRequest)WF__PARSE_HOLIDAYS_REQUEST__INIT,
                                  utf16, sizeof utf16 - 1),
                        "12-25 ; ");
}

static void a_range_with_an_incomplete_date_is_refused(void **state)
{
    static const char *const ranges[] = {"24.-26.12.2027 A",
                                         "24.12.-26.12.2027 A",
                                         "24 - 26 December 2027 A",
                                         ("A,24\xe2\x80\x93"
                                          "26 December 2027"),
                                         "24 and 25 December 2027 A",
                                         "27 Dec - 31 Dec 2027 A",
                                         "Dec 27 to Jan 2, 2028 A",
                                         "2027-12-24 to 26 A",
                                         "2027-12-24..26 A",
                                         "2027-12-30 - 2 Jan A",
                                         "2027-12-24 to 12-26 A"};
    static const char *const names[][2] = {
        {"2027-07-04 - July 4th", "2027-07-04 July 4th; "},
        {"26.12.2027 - 2. Weihnachtstag", "2027-12-26 2. Weihnachtstag; "},
        {"2 - 2027-01-06 A", "2027-01-06 A; "},
        {"2,6 January 2027,A", "2027-01-06 A; "},
        {"2027-07-05, July 4 observed", "2027-07-05 July 4 observed; "},
        {"2027-06-01 - 100 years", "2027-06-01 100 years; "}};

    (void)state;
    for (size_t i = 0; i < sizeof ranges / sizeof *ranges; i++)
        has(read_text(ranges[i]), "line 1 looks like a range");
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        assert_string_equal(read_text(names[i][0]), names[i][1]);
}

static void importing_keeps_the_past(void **state)
{
    static const char file[] = "2027-01-01 Renamed\n2028-01-01 New";
    Wf__ParseHolidaysRequest q = WF__PARSE_HOLIDAYS_REQUEST__INIT;
    Wf__Holiday past = WF__HOLIDAY__INIT, future = WF__HOLIDAY__INIT;

    (void)state;
    past.date = "2027-01-01";
    past.name = "Past";
    future.date = "2027-12-25";
    q.existing = (Wf__Holiday *[]){&future, &past};
    q.n_existing = 2;
    assert_string_equal(read_into(&q, file, strlen(file)),
                        "2027-01-01 Past; 2027-12-25 ; 2028-01-01 New; ");
    q.replace = true;
    assert_string_equal(read_into(&q, file, strlen(file)), "2027-01-01 Past; 2028-01-01 New; ");
}

static void working_days_are_no_holidays(void **state)
{
    static const char *const work[] = {
        BESIDE(ON("20270508") "\nX-APPLE-SPECIAL-DAY:ALTERNATE-WORKDAY"),
        BESIDE(ON("20270508") "\nDESCRIPTION:Working Day on Weekend - not a day to rest"),
        BESIDE(ON("20270508") "\nCATEGORIES:Holidays,Workday"),
        CALENDAR(EVENT("A", ON("20270101")) EVENT("劳动节 补班", ON("20270508"))),
        CALENDAR(EVENT("A", ON("20270101")) EVENT("B (not a public holiday)", ON("20270508"))),
        "Date,Name,Type\n2027-01-01,A,Holiday\n2027-05-08,B,Working day",
        "name;date;isOffDay\nA;2027-01-01;true\nB;2027-05-08;false",
        "Date\tWorking day?\tName\n2027-01-01\tNo\tA\n2027-05-08\tYes\tB"};

    (void)state;
    for (size_t i = 0; i < sizeof work / sizeof *work; i++)
        has(read_text(work[i]), "2027-01-01 A; ! Working days are not holidays");
    has(read_text(CALENDAR(EVENT("A", ON("20270101") "\nX-APPLE-SPECIAL-DAY:WORK-HOLIDAY")
                               EVENT("B", ON("20270508")))),
        "2027-01-01 A; ! Observances");
    assert_string_equal(
        read_text("05-01 Workers' Day\n05-02 Non-working day\n05-03 Нерабочий день"),
        "05-01 Workers' Day; 05-02 Non-working day; 05-03 Нерабочий день; ");
}

static void columns_are_not_guessed(void **state)
{
    static const char *const cases[][2] = {
        {"Holiday,Date,Observed\nA,2027-01-06,2027-01-11", "line 2 has two dates"},
        {"Date\tMoved to\n2027-01-06\t2027-01-11", "line 2 has two dates"},
        {"Start,End,Updated\n2027-01-06,,2027-01-11", "line 2 has two dates"},
        {"Our list,,\nName,Start date,End date\nA,2027-01-06,2027-01-11",
         "2027-01-06..2027-01-11 A; "},
        {"Day off,End,Start\nyes,2027-01-11,2027-01-06", "2027-01-06..2027-01-11 ; "},
        {"Name,Date\n\"A\nB\",2027-01-06", "2027-01-06 A B; "},
        {"Name,When\nA,2027-01-06 to 2027-01-11", "2027-01-06..2027-01-11 A; "},
        {"A,2027-01-06,2027-01-11", "! Two dates on a line were read as a range"},
        {"Date,Name,Day off\n2027-06-01,A,x\n2027-06-02,B,", "! Line 3 does not say"},
        {"Date,Name,Working day\n2027-06-01,A,\n2027-06-02,B,half", "! Line 3 does not say"},
        {"Name,First day off,Last day off\nA,2027-01-06,2027-01-11", "2027-01-06..2027-01-11 A; "},
        {"Date,Name\n2027-01-04,A (next working day)", "2027-01-04 A (next working day); "},
        {"Date,State,Name\n2027-01-08,LA,A",
         "2027-01-08 A; ! Some columns are not understood: \"State\""}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        has(read_text(cases[i][0]), cases[i][1]);
}

static void an_implausible_number_gives_a_warning(void **state)
{
    (void)state;
    assert_string_equal(read_text("2027-03-01..2027-04-04 A"), "2027-03-01..2027-04-04 A; ");
    has(read_text("2027-03-01..2027-04-05 A"), "! 2027 gets 26 weekdays off");
    has(read_text("12-01..01-31 A"), "weekdays off");
}

static void a_list_of_many_decades_is_read_from_last_year(void **state)
{
    g_autoptr(GString) text = g_string_new("");

    (void)state;
    // The start of the Cabinet Office's list, in Shift JIS.
    assert_string_equal(
        read_text("1955/1/1,\x8c\xb3\x93\xfa\n1955/1/15,\x90\xac\x90\x6c\x82\xcc\x93\xfa\n"
                  "1955/5/5,\x82\xb1\x82\xc7\x82\xe0\x82\xcc\x93\xfa\n2027/1/1,\x8c\xb3\x93\xfa"),
        "2027-01-01 元日; ! The file is not UTF-8, and was read as CP932. "
        "Check the names, and save it in UTF-8 if they are wrong."
        "! Holidays before 2026 were left out.");
    for (int month = 1971 * 12; month < 2028 * 12; month++)
        g_string_append_printf(text, "%d/%d/1,A\n", month / 12, month % 12 + 1);
    assert_true(g_str_has_prefix(read_text(text->str), "2026-01-01 A; "));
    assert_string_equal(read_text("2020-01-01 A"), "2020-01-01 A; ");
}

static void a_list_in_a_legacy_encoding_keeps_its_names(void **state)
{
    static const char *const lists[][2] = {
        {"CP932", "元日,成人の日,建国記念の日,天皇誕生日,春分の日,昭和の日,①こどもの日"},
        {"EUC-JP", "元日,成人の日,建国記念の日,天皇誕生日,春分の日,昭和の日,こどもの日"},
        {"GBK", "元旦,春节,清明节,劳动节,端午节,中秋节,国庆节"},
        {"BIG5", "開國紀念日,除夕,春節,和平紀念日,兒童節,清明節,端午節"},
        {"CP949", "신정,설날,삼일절,어린이날,현충일,광복절,추석,개천절,한글날"},
        {"CP1251", "Новый год,Рождество Христово,День Победы,День России"},
        {"CP1252", "Capodanno,Epifania,Lunedì dell'Angelo,Festa della Liberazione,Natale"},
        {"CP1252", "Nýársdagur,Skírdagur,Föstudagurinn langi,Þjóðhátíðardagurinn,Aðfangadagur"},
        {"CP1252", "Jour de l’an,Lundi de Pâques,Fête du Travail,Lundi de Pentecôte,Noël"}};

    (void)state;
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        g_auto(GStrv) names = g_strsplit(lists[i][1], ",", -1);
        g_autoptr(GString) text = g_string_new("");
        for (int k = 0; names[k]; k++)
            g_string_append_printf(text, "2027-%02d-01,%s\r\n", k + 1, names[k]);
        g_autofree char *file = g_convert(text->str, -1, lists[i][0], "UTF-8", NULL, NULL, NULL);
        for (int k = 0; names[k]; k++)
            has(read_text(file), names[k]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(working_days_are_no_holidays),
        cmocka_unit_test(a_list_in_a_legacy_encoding_keeps_its_names),
        cmocka_unit_test(columns_are_not_guessed),
        cmocka_unit_test(an_implausible_number_gives_a_warning),
        cmocka_unit_test(a_list_of_many_decades_is_read_from_last_year),
        cmocka_unit_test(whole_days_are_read_however_they_are_written),
        cmocka_unit_test(recurring_events_are_expanded),
        cmocka_unit_test(what_is_left_out_is_named),
        cmocka_unit_test(a_file_causes_only_so_much_work),
        cmocka_unit_test(lists_are_read_as_people_and_spreadsheets_write_them),
        cmocka_unit_test(a_range_with_an_incomplete_date_is_refused),
        cmocka_unit_test(importing_keeps_the_past),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
