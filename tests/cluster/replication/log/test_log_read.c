// SPDX-License-Identifier: Apache-2.0
// Reading records back from the log store while it runs.
#include "check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store_fixture.h"
#include "whole_file.h"

enum { SIZE = 50000, RECORDS = 200 }; // more than SQLite keeps in memory

static int setup(void **state)
{
    *state = calloc(1, sizeof(struct fixture));
    fixture_init(*state);
    assert_int_equal(fixture_open(*state), WF_OK);
    return 0;
}

static int teardown(void **state)
{
    struct fixture *f = *state;
    if (f->store)
        fixture_close(f);
    fixture_done(f);
    free(f);
    return 0;
}

static struct wf_log_piece *piece_of(uint64_t first, unsigned n)
{
    struct wf_log_piece *p = malloc(sizeof *p + n * (sizeof p->records[0] + SIZE));
    assert_non_null(p);
    *p = (struct wf_log_piece){first, n, (uint8_t *)&p->records[n], (size_t)n * SIZE};
    return p;
}

static void check_and_free(struct wf_log_piece *p, uint64_t term)
{
    for (unsigned i = 0; i < p->n; i++) {
        char text[32];
        snprintf(text, sizeof text, "record %llu", (unsigned long long)(p->first + i));
        assert_int_equal(p->records[i].term, term);
        assert_int_equal(p->records[i].data.len, SIZE);
        assert_string_equal((const char *)p->records[i].data.data, text);
    }
    free(p);
}

static void on_answered(void *arg, const struct wf_err *err)
{
    struct fixture *f = arg;
    f->answered--;
    f->failures += err != NULL;
    if (err)
        f->err = *err;
}

static struct wf_log_piece *ask(struct fixture *f, uint64_t first, unsigned n)
{
    struct wf_log_piece *p = piece_of(first, n);
    f->answered++;
    f->store->read(f->store->ctx, p, on_answered, f);
    return p;
}

static void reads_take_their_place_among_appends_cuts_and_images(void **state)
{
    struct fixture *f = *state;
    fixture_append(f, 1, 6, SIZE);
    struct wf_log_piece *before = ask(f, 1, 6);
    fixture_truncate(f, 4);
    fixture_append(f, 2, 3, SIZE);
    struct wf_log_piece *dropped = ask(f, 1, 3);
    fixture_snapshot(f, 5, 4);
    struct wf_log_piece *after = ask(f, 4, 3), *now = piece_of(5, 1);
    fixture_wait(f);
    assert_int_equal(f->store->read_now(f->store->ctx, now, NULL), WF_OK);
    assert_int_equal(f->failures, 0);
    check_and_free(before, 1);
    check_and_free(dropped, 1);
    check_and_free(after, 2);
    check_and_free(now, 2);
}

static void closing_completes_a_read(void **state)
{
    struct fixture *f = *state;
    fixture_append(f, 1, 3, SIZE);
    struct wf_log_piece *p = ask(f, 2, 2);
    fixture_close(f);
    assert_int_equal(f->failures, 0);
    check_and_free(p, 1);
}

static void a_record_that_is_longer_than_expected_is_refused(void **state)
{
    struct fixture *f = *state;
    struct wf_log_piece *p = piece_of(1, 2);
    fixture_append(f, 1, 2, SIZE + 1);
    fixture_wait(f);
    assert_int_equal(f->store->read_now(f->store->ctx, p, NULL), WF_DATA_LOSS);
    free(p);
}

static void flip_in_record_30(const struct fixture *f)
{
    char path[100];
    size_t n;
    snprintf(path, sizeof path, "%s/log.db", f->dir);
    uint8_t *data = read_whole(path, &n), *at = data;
    FILE *file = fopen(path, "r+");
    assert_non_null(file);
    // A page that was split leaves old copies behind.
    for (; (at = memmem(at, n - (size_t)(at - data), "record 30", sizeof "record 30")); at++) {
        assert_int_equal(fseek(file, at - data, SEEK_SET), 0);
        assert_int_equal(fputc('R', file), 'R');
    }
    assert_int_equal(fclose(file), 0);
    free(data);
}

static void a_record_that_rots_is_found_and_stops_the_store(void **state)
{
    struct fixture *f = *state;
    fixture_append(f, 1, RECORDS, SIZE);
    fixture_close(f);
    assert_int_equal(fixture_open(f), WF_OK);
    flip_in_record_30(f);
    struct wf_log_piece *p = ask(f, 29, 3);
    fixture_wait(f);
    assert_int_equal(f->err.code, WF_DATA_LOSS);
    assert_non_null(strstr(f->err.msg, "record 30 of the log has been altered"));
    assert_int_equal(f->store->set_vote(f->store->ctx, 2, 1, NULL), WF_DATA_LOSS);
    free(p);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, setup, teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(reads_take_their_place_among_appends_cuts_and_images),
        TEST(closing_completes_a_read),
        TEST(a_record_that_is_longer_than_expected_is_refused),
        TEST(a_record_that_rots_is_found_and_stops_the_store),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
