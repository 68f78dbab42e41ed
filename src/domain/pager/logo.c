// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/logo.h"

#include <string.h>

#include "base/text/base64.h"

static const struct {
    struct wf_logo_format format;
    const char *url_prefix, *magic;
    size_t magic_at;
} formats[] = {
    {{"image/png", "/logo.png"}, "data:image/png;base64,", "\x89PNG\r\n", 0},
    {{"image/jpeg", "/logo.jpg"}, "data:image/jpeg;base64,", "\xff\xd8\xff", 0},
    {{"image/webp", "/logo.webp"}, "data:image/webp;base64,", "WEBPVP8", 8},
};

const struct wf_logo_format *wf_logo_sniff(struct wf_bytes image)
{
    for (size_t i = 0; i < sizeof formats / sizeof *formats; i++) {
        size_t at = formats[i].magic_at, n = strlen(formats[i].magic);
        if (image.len >= at + n && memcmp(image.data + at, formats[i].magic, n) == 0)
            return &formats[i].format;
    }
    return NULL;
}

const struct wf_logo_format *wf_logo_format(const char *url)
{
    for (size_t i = 0; i < sizeof formats / sizeof *formats; i++)
        if (strncmp(url, formats[i].url_prefix, strlen(formats[i].url_prefix)) == 0)
            return &formats[i].format;
    return NULL;
}

struct wf_bytes wf_logo_decode(struct wf_arena *a, const char *url)
{
    const struct wf_logo_format *format = wf_logo_format(url);

    if (!format)
        return (struct wf_bytes){0};
    const char *base64 = url + strcspn(url, ",") + 1;
    uint8_t *data = wf_arena_alloc(a, WF_BASE64_DECODED_MAX(strlen(base64)) + 1);
    long n = wf_base64_decode(base64, strlen(base64), data);
    struct wf_bytes image = {data, n > 0 && n <= WF_LOGO_MAX ? (size_t)n : 0};
    return wf_logo_sniff(image) == format ? image : (struct wf_bytes){0};
}
