// SPDX-License-Identifier: Apache-2.0
// A growable byte buffer with a maximum size. The owner embeds it; one thread at a time.
//
// An append that exceeds the maximum or runs out of memory marks the buffer as failed and changes
// nothing else. A writer can append many times and check once at the end.
#ifndef WF_BASE_BUF_H
#define WF_BASE_BUF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// Bytes that belong to somebody else.
struct wf_bytes {
    const uint8_t *data;
    size_t len;
};

struct wf_buf {
    uint8_t *data;
    size_t len;
    size_t cap;
    size_t max;  // never grows past this many bytes
    bool failed; // an append did not fit
};

// Initialises an empty buffer that may hold at most max bytes. Allocates nothing.
void wf_buf_init(struct wf_buf *b, size_t max);

// Frees the memory. The buffer is then empty and usable again.
void wf_buf_free(struct wf_buf *b);

// Declares an empty buffer that is freed when its block is left, on every path. Nothing that points
// into it may leave the block, and the struct is not copied.
#define WF_SCOPED_BUF(name, most)                                                                  \
    __attribute__((cleanup(wf_buf_free))) struct wf_buf name = {.max = (most)}

// Empties the buffer but keeps its memory.
void wf_buf_reset(struct wf_buf *b);

// Empties the buffer and keeps at most cap bytes of memory.
void wf_buf_shrink(struct wf_buf *b, size_t cap);

// Appends n bytes. Returns WF_OK, or WF_RESOURCE_EXHAUSTED (also if the buffer had failed before).
int wf_buf_append(struct wf_buf *b, const void *data, size_t n);
int wf_buf_puts(struct wf_buf *b, const char *s);
int wf_buf_putc(struct wf_buf *b, char c);
int wf_buf_printf(struct wf_buf *b, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
// Appends a number of bytes in readable form: "999 B", "12.3 MB".
int wf_buf_put_size(struct wf_buf *b, uint64_t n);

// Append little-endian integers, the byte order of our wire and disk formats.
int wf_buf_put_u8(struct wf_buf *b, uint8_t v);
int wf_buf_put_u32(struct wf_buf *b, uint32_t v);
int wf_buf_put_u64(struct wf_buf *b, uint64_t v);
int wf_buf_put_le(struct wf_buf *b, uint64_t v, size_t n); // the lowest n bytes of v

// Writes the lowest n bytes of v to out, little-endian. Returns the place behind them.
uint8_t *wf_put_le(uint8_t *out, uint64_t v, size_t n);

// Reserves room for n more bytes and returns its address, or NULL on failure. The caller writes
// there, then calls wf_buf_commit().
uint8_t *wf_buf_reserve(struct wf_buf *b, size_t n);
void wf_buf_commit(struct wf_buf *b, size_t n);

// Drop the first n bytes. Requires n <= len.
void wf_buf_consume(struct wf_buf *b, size_t n);

// Returns the bytes as a NUL-terminated string, or NULL on failure. len does not count the NUL.
const char *wf_buf_cstr(struct wf_buf *b);
// The same for text that is only shown: "" in the place of NULL.
const char *wf_buf_text(struct wf_buf *b);

// Gives the memory to the caller, who frees it with free(). The buffer is empty afterwards.
uint8_t *wf_buf_take(struct wf_buf *b, size_t *len);

// A reader of bytes that somebody else owns. A read past the end marks the reader as failed and
// returns zeros, so a decoder can read many fields and check once.
struct wf_reader {
    const uint8_t *p;
    size_t left;
    bool failed;
};

struct wf_reader wf_reader_of(const void *data, size_t len);
uint8_t wf_get_u8(struct wf_reader *r);
uint16_t wf_get_u16(struct wf_reader *r);
uint32_t wf_get_u32(struct wf_reader *r);
uint64_t wf_get_u64(struct wf_reader *r);
uint64_t wf_get_le(struct wf_reader *r, size_t n); // a number of n bytes, at most 8
// Returns a pointer to the next n bytes, without a copy. NULL (and failed) if fewer are left.
const uint8_t *wf_get_bytes(struct wf_reader *r, size_t n);

// Copies the next n bytes. If there are fewer, the reader fails and out stays as it is.
void wf_get_copy(struct wf_reader *r, void *out, size_t n);

// A short text is its length in one byte, then its bytes. Reading fails if it has a NUL or does not fit.
int wf_buf_put_text(struct wf_buf *b, const char *text);
void wf_get_text(struct wf_reader *r, char *out, size_t size);

#endif
