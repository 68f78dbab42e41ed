// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_decoder.h"

#include <string.h>
#include <sys/param.h>

#include "check.h"
#include "daemon/backup/backup_body.h"

enum { SIZE = 256 * 1024 };

static uint8_t content[SIZE], output[SIZE + 1];
static struct wf_backup_label label;
static struct wf_buf body;
static struct wf_err err;
static size_t consumed, produced, piece_size;

static int read_piece(void *ctx, struct wf_bytes *piece, bool *last, struct wf_err *e)
{
    (void)ctx, (void)e;
    *piece = (struct wf_bytes){body.data + consumed, MIN(piece_size, body.len - consumed)};
    consumed += piece->len;
    *last = consumed == body.len;
    return WF_OK;
}

static int write_piece(void *ctx, const uint8_t *data, size_t n, struct wf_err *e)
{
    (void)ctx, (void)e;
    assert_true(produced + n <= label.size);
    memcpy(output + produced, data, n);
    produced += n;
    return WF_OK;
}

static int decode(void)
{
    consumed = produced = 0;
    return wf_backup_decode(&label, &(struct wf_backup_stream){read_piece, write_piece, NULL},
                            &err);
}

static int compress(void **state)
{
    (void)state;
    for (size_t i = 0; i < SIZE; i++)
        content[i] = (uint8_t)(i * 7 + i / 2530);
    piece_size = SIZE;
    label.compressed = true;
    wf_buf_init(&body, 2 * SIZE);
    return wf_backup_body_of_log((struct wf_bytes){content, SIZE}, &body, &label,
                                 &(struct wf_backup_body){.size = 0}, &err);
}

static int release(void **state)
{
    (void)state;
    wf_buf_free(&body);
    return 0;
}

static void pieces_of_any_size_give_the_content(void **state)
{
    (void)state;
    assert_in_range(body.len, 1, SIZE / 10);
    for (piece_size = 1; piece_size < SIZE; piece_size *= 3) {
        assert_int_equal(decode(), WF_OK);
        assert_int_equal(produced, SIZE);
        assert_memory_equal(output, content, SIZE);
    }
}

static void every_flipped_byte_and_truncation_is_detected(void **state)
{
    (void)state;
    for (size_t i = 0; i < body.len; i++) {
        body.data[i] ^= 0x10;
        assert_int_equal(decode(), WF_DATA_LOSS);
        body.data[i] ^= 0x10;
    }
    while (--body.len > 0) {
        assert_int_equal(decode(), WF_DATA_LOSS);
        assert_string_equal(err.msg, "its compressed data is truncated");
    }
}

// As when the disk damages the temporary file.
static void damage_before_hashing_is_detected(void **state)
{
    (void)state;
    body.data[50] ^= 1;
    wf_hash_pair(body.data, body.len, NULL, 0, label.hash);
    assert_int_equal(decode(), WF_DATA_LOSS);
    assert_non_null(strstr(err.msg, "its compressed data is damaged"));
}

static void the_size_must_match_the_label(void **state)
{
    (void)state;
    for (label.size = SIZE - 1; label.size <= SIZE + 1; label.size += 2)
        assert_int_equal(decode(), WF_DATA_LOSS);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, compress, release)
    const struct CMUnitTest tests[] = {
        TEST(pieces_of_any_size_give_the_content),
        TEST(every_flipped_byte_and_truncation_is_detected),
        TEST(damage_before_hashing_is_detected),
        TEST(the_size_must_match_the_label),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
