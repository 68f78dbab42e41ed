// SPDX-License-Identifier: Apache-2.0
#include "documents/holidays/file.h"

#include <stdio.h>
#include <string.h>
#include <uchardet/uchardet.h>

#include "base/limits/schedules.h"
#include "base/text/bom.h"
#include "base/text/utf8.h"
#include "documents/holidays/found.h"
#include "domain/pager/time/dates.h"

// --- text ---------------------------------------------------------------------------------------

// Makes every line end with "\n".
static void unify_line_ends(GString *text)
{
    size_t n = 0;

    for (size_t i = 0; i < text->len; i++) {
        if (text->str[i] != '\r')
            text->str[n++] = text->str[i];
        else if (text->str[i + 1] != '\n' && text->str[i + 1] != '\r')
            text->str[n++] = '\n';
    }
    g_string_append_c(g_string_truncate(text, n), '\n');
}

// Joins iCalendar's folded lines. Some programs fold in the middle of a character.
static void unfold(GString *text)
{
    size_t n = 0;

    for (size_t i = 0; i < text->len; i++) {
        if (text->str[i] == '\n' && (text->str[i + 1] == ' ' || text->str[i + 1] == '\t'))
            i++;
        else
            text->str[n++] = text->str[i];
    }
    g_string_truncate(text, n);
}

// Returns iconv's name for what uchardet has found.
static const char *charset_of(const char *found)
{
    // A short list has too few accented letters to tell the Latin sets apart, and Western Europe's is the most common.
    static const char *const latin[] = {
        "ISO-8859-1",  "ISO-8859-2",        "ISO-8859-3",   "ISO-8859-4",
        "ISO-8859-9",  "ISO-8859-10",       "ISO-8859-13",  "ISO-8859-15",
        "ISO-8859-16", "WINDOWS-1250",      "WINDOWS-1257", "WINDOWS-1258",
        "IBM852",      "MAC-CENTRALEUROPE", "VISCII",       "",
        NULL};

    if (g_strv_contains(latin, found))
        return "WINDOWS-1252";
    // iconv's SHIFT_JIS has a yen sign in the place of the backslash, with which iCalendar escapes.
    return strcmp(found, "SHIFT_JIS") == 0 ? "CP932" : found;
}

// Converts text that is not UTF-8 from the encoding that uchardet finds most likely. False if it does not fit.
static bool convert_legacy(struct wf_found *f, GString *text)
{
    uchardet_t detector = uchardet_new();

    (void)uchardet_handle_data(detector, text->str, text->len);
    uchardet_data_end(detector);
    const char *name = charset_of(uchardet_get_charset(detector));
    g_autofree char *utf8 =
        g_convert(text->str, (gssize)text->len, "UTF-8", name, NULL, NULL, NULL);
    if (utf8) {
        g_string_assign(text, utf8);
        wf_found_warn(
            f,
            "The file is not UTF-8, and was read as %s. Check the names, and save it in UTF-8 "
            "if they are wrong.",
            name);
    }
    uchardet_delete(detector);
    return utf8 != NULL;
}

static int read_text(struct wf_found *f, GString *text)
{
    if (strlen(text->str) != text->len)
        return WF_FOUND_FAIL(
            f,
            "the file is not text: use an iCalendar (.ics) file, or save the list as CSV in UTF-8");
    unify_line_ends(text);
    const char *calendar = strcasestr(text->str, "BEGIN:VCALENDAR");
    if (calendar)
        unfold(g_string_erase(text, 0, calendar - text->str));
    if (!wf_utf8_valid(text->str, text->len) && !convert_legacy(f, text))
        return WF_FOUND_FAIL(f, "the file's encoding is unknown: save it in UTF-8");
    if (!calendar && text->str[strspn(text->str, " \t\n")] == '<')
        return WF_FOUND_FAIL(f,
                             "the file is a web page: download the calendar's .ics file instead");
    return calendar ? wf_found_in_ical(f, text->str) : wf_found_in_list(f, text->str);
}

// --- merging ------------------------------------------------------------------------------------

static bool is_yearly(const Wf__Holiday *h)
{
    return strlen(h->date) < strlen("2027-03-26");
}

// Yearly holidays come first.
static int by_date(const void *a, const void *b)
{
    const Wf__Holiday *x = *(Wf__Holiday *const *)a, *y = *(Wf__Holiday *const *)b;
    int order = is_yearly(y) - is_yearly(x);

    order = order ? order : strcmp(x->date, y->date);
    return order ? order : strcmp(x->last_date, y->last_date);
}

static char *key_of(const Wf__Holiday *h)
{
    return g_strconcat(h->date, "/", h->last_date, NULL);
}

static bool fits(size_t n, size_t bytes)
{
    return n <= WF_CALENDAR_HOLIDAYS_MAX && bytes <= WF_CALENDAR_HOLIDAYS_BYTES;
}

// Keeps the first n of the new holidays, less a year that is incomplete. Next year must be among them.
static int drop_late_years(struct wf_found *f, GPtrArray *added, unsigned n)
{
    const Wf__Holiday *first_dropped = added->pdata[n];
    int year = is_yearly(first_dropped) ? 0 : (int)g_ascii_strtoll(first_dropped->date, NULL, 10);

    if (year <= wf_date_year(f->today) + 1)
        return WF_FOUND_FAIL(f,
                             "there are too many holidays: a calendar has at most %d, of %d bytes "
                             "together. Remove past years, or use a file for one region",
                             WF_CALENDAR_HOLIDAYS_MAX, WF_CALENDAR_HOLIDAYS_BYTES);
    while (n > 0 &&
           strncmp(((Wf__Holiday *)added->pdata[n - 1])->date, first_dropped->date, 4) == 0)
        n--;
    g_ptr_array_set_size(added, (int)n);
    wf_found_warn(f, "Holidays from %d on were left out, because the calendar is full.", year);
    return WF_OK;
}

// Past years serve old reports. But an official list may go back for decades, and is then read from last year on, like
// an iCalendar file. `kept` holidays of `bytes` are in the calendar already.
static void drop_history(struct wf_found *f, GPtrArray *added, size_t kept, size_t bytes)
{
    int first_year = wf_date_year(f->today) - 1;
    unsigned n = 0;

    for (unsigned i = 0; i < added->len; i++)
        bytes += wf__holiday__get_packed_size(added->pdata[i]);
    if (f->before_1970 == 0 && fits(kept + added->len, bytes))
        return;
    for (unsigned i = 0; i < added->len; i++) {
        Wf__Holiday *h = added->pdata[i];
        if (is_yearly(h) ||
            g_ascii_strtoll(*h->last_date ? h->last_date : h->date, NULL, 10) >= first_year)
            added->pdata[n++] = h;
    }
    if (n < added->len || f->before_1970 > 0)
        wf_found_warn(f, "Holidays before %d were left out.", first_year);
    g_ptr_array_set_size(added, (int)n);
}

static unsigned weekdays_off(const GPtrArray *holidays, int year)
{
    g_autoptr(GHashTable) off = g_hash_table_new(NULL, NULL);
    char date[WF_RFC3339_SIZE];

    for (unsigned i = 0; i < holidays->len; i++) {
        const Wf__Holiday *h = holidays->pdata[i];
        struct wf_holiday_days days;
        if (wf_holiday_days(h, &days))
            continue;
        int64_t first = days.first;
        snprintf(date, sizeof date, "%d-%.5s", year, h->date);
        if (days.yearly && !wf_date_parse(date, &first))
            continue;
        for (int64_t day = first; day <= first + days.last - days.first; day++)
            if ((day + 3) % 7 < 5 &&
                (days.yearly || wf_date_year(day) == year)) // 1970 began on a Thursday
                g_hash_table_add(off, GINT_TO_POINTER((int)day));
    }
    return g_hash_table_size(off);
}

static void warn_if_implausible(struct wf_found *f, const GPtrArray *added)
{
    enum { PLAUSIBLE = 25, YEARS_AHEAD = 10 };
    int now = wf_date_year(f->today), worst = now;
    unsigned most = 0;

    for (int year = now - 1; year <= now + YEARS_AHEAD; year++) {
        unsigned n = weekdays_off(added, year);
        worst = n > most ? year : worst;
        most = MAX(most, n);
    }
    if (most > PLAUSIBLE)
        wf_found_warn(
            f,
            "%d gets %u weekdays off, and few countries have more than %d. Check for working days "
            "and for other regions' holidays, because a wrong holiday can delay pages.",
            worst, most, PLAUSIBLE);
}

// The first holiday with the same dates gives them their name.
static int merge(struct wf_found *f, const Wf__ParseHolidaysRequest *request)
{
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GPtrArray) all = g_ptr_array_new();
    g_autoptr(GPtrArray) added = g_ptr_array_new();
    char today[WF_RFC3339_SIZE];
    size_t bytes = 0;

    wf_date_format(f->today, today);
    for (size_t i = 0; i < request->n_existing; i++) {
        Wf__Holiday *h = request->existing[i];
        if (request->replace && (is_yearly(h) || strcmp(h->date, today) >= 0))
            continue;
        g_hash_table_add(seen, key_of(h));
        g_ptr_array_add(all, h);
        bytes += wf__holiday__get_packed_size(h);
    }
    g_ptr_array_sort(f->holidays, by_date);
    for (unsigned i = 0; i < f->holidays->len; i++)
        if (g_hash_table_add(seen, key_of(f->holidays->pdata[i])))
            g_ptr_array_add(added, f->holidays->pdata[i]);
    drop_history(f, added, all->len, bytes);
    for (unsigned i = 0; i < added->len; i++) {
        bytes += wf__holiday__get_packed_size(added->pdata[i]);
        if (!fits(all->len + i + 1, bytes) && drop_late_years(f, added, i) != WF_OK)
            return WF_INVALID_ARGUMENT;
    }
    warn_if_implausible(f, added);
    g_ptr_array_extend(all, added, NULL, NULL);
    g_ptr_array_sort(all, by_date);
    f->out->added = added->len;
    f->out->holidays = wf_arena_calloc(f->arena, all->len + 1, sizeof *f->out->holidays);
    for (; f->out->n_holidays < all->len; f->out->n_holidays++)
        f->out->holidays[f->out->n_holidays] = all->pdata[f->out->n_holidays];
    return WF_OK;
}

int wf_holidays_read(const Wf__ParseHolidaysRequest *request, int64_t today,
                     struct wf_holidays_limit limit, struct wf_arena *a,
                     Wf__ParseHolidaysResponse *out, struct wf_err *err)
{
    g_autoptr(GPtrArray) holidays = g_ptr_array_new();
    struct wf_found f = {a, limit, today, holidays, out, err, 0};

    wf__parse_holidays_response__init(out);
    if (request->content.len > WF_HOLIDAY_FILE_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "the file is larger than %d KiB: export only the holidays",
                              WF_HOLIDAY_FILE_MAX / 1024);
    if (request->n_existing > WF_CALENDAR_HOLIDAYS_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_MANY,
                              "existing: a calendar has at most %d holidays",
                              WF_CALENDAR_HOLIDAYS_MAX);
    WF_SCOPED_BUF(file, 2 * (size_t)WF_HOLIDAY_FILE_MAX);
    (void)wf_buf_append(&file, request->content.data, request->content.len);
    wf_bom_decode(&file);
    if (file.failed)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    g_autoptr(GString) text = g_string_new_len((const char *)file.data, (gssize)file.len);
    int rc = read_text(&f, text);
    return rc == WF_OK ? merge(&f, request) : rc;
}
