// SPDX-License-Identifier: Apache-2.0
#include "base/text/bom.h"

#include <iconv.h>
#include <string.h>

#include "base/file.h"
#include "base/file_write.h"

static bool begins_with(struct wf_bytes text, const char *mark)
{
    return text.len >= strlen(mark) && memcmp(text.data, mark, strlen(mark)) == 0;
}

struct wf_bytes wf_bom_skip(struct wf_bytes text)
{
    const size_t n = strlen(WF_UTF8_BOM);

    return begins_with(text, WF_UTF8_BOM) ? (struct wf_bytes){text.data + n, text.len - n} : text;
}

const char *wf_bom_utf16(struct wf_bytes text)
{
    if (begins_with(text, "\xFF\xFE"))
        return "UTF-16LE";
    return begins_with(text, "\xFE\xFF") ? "UTF-16BE" : NULL;
}

static void convert(struct wf_buf *text, const char *charset)
{
    iconv_t converter = iconv_open("UTF-8", charset);
    size_t left = text->len, size = text->len / 2 * 3, room = size;
    WF_SCOPED_BUF(utf8, size);
    char *from = (char *)text->data, *to = (char *)wf_buf_reserve(&utf8, size);

    if ((intptr_t)converter == -1)
        return;
    text->failed = text->failed || !to;
    if (to && iconv(converter, &from, &left, &to, &room) != (size_t)-1) {
        explicit_bzero(text->data, text->len);
        text->len = 0;
        (void)wf_buf_append(text, utf8.data, size - room);
    }
    if (to)
        explicit_bzero(utf8.data, size - room);
    iconv_close(converter);
}

void wf_bom_decode(struct wf_buf *text)
{
    const char *charset = wf_bom_utf16((struct wf_bytes){text->data, text->len});

    if (charset)
        convert(text, charset);
    if (begins_with((struct wf_bytes){text->data, text->len}, WF_UTF8_BOM))
        wf_buf_consume(text, strlen(WF_UTF8_BOM));
}

int wf_text_file_read(const char *path, FILE *in, struct wf_buf *out, struct wf_err *err)
{
    int rc = in ? wf_file_read(path, in, out, err) : wf_file_load(path, out, err);

    if (rc != WF_OK)
        return rc;
    wf_bom_decode(out);
    return out->failed ? wf_fail(err, WF_RESOURCE_EXHAUSTED, "%s is larger than %zu bytes in UTF-8",
                                 path, out->max)
                       : WF_OK;
}
