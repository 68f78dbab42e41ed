// SPDX-License-Identifier: Apache-2.0
// For tests that read the status page's files.
#ifndef WF_TESTS_PAGE_RIG_H
#define WF_TESTS_PAGE_RIG_H

#include "site_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/clock.h"
#include "html/site/render.h"

enum { MINUTE = 60, HOUR = 3600, DAY = 86400, NONE = -1000000000, TEXTS = 8, TEXT_SIZE = 256 };

#define EDIT(n, fields)                                                                            \
    ask("ricardo", "edit_status_post", "'request':{'incident_id':'INC-1','number':%d%s}", n, fields)
#define TRY_POST(kind, fields)                                                                     \
    ask("ricardo", "post_status",                                                                  \
        "'request':{'incident_id':'INC-1','kind':'STATUS_KIND_" kind "','body':'B.'%s}", fields)

// Returns a second of the test in RFC 3339.
static inline const char *at(int64_t second)
{
    static char texts[TEXTS][WF_RFC3339_SIZE];
    static unsigned next;

    return wf_rfc3339(rig.began + second * 1000, texts[next++ % TEXTS]);
}

// Returns the field of a request. Either time may be NONE.
static inline const char *times(int64_t start, int64_t end)
{
    static char text[TEXT_SIZE];
    WF_SCOPED_BUF(b, TEXT_SIZE);

    if (start != NONE)
        wf_buf_printf(&b, "'started_at':'%s'%s", at(start), end != NONE ? "," : "");
    if (end != NONE)
        wf_buf_printf(&b, "'ended_at':'%s'", at(end));
    (void)snprintf(text, sizeof text, ",'outage':{%s}", wf_buf_text(&b));
    return text;
}

static inline struct wf_edition *render(void)
{
    assert_int_equal(wf_state_site(rig.w.r, &facts, NULL), WF_OK);
    facts.now = facts.as_of = rig.w.now;
    struct wf_edition *e = wf_site_render(&facts);
    assert_non_null(e);
    return e;
}

static inline const char *file_of(const struct wf_edition *e, const char *path)
{
    const struct wf_site_file *f = wf_edition_find(e, path);

    assert_non_null(f);
    return (const char *)f->body.data;
}

static inline void expect_passage(const char *path, const char *passage, bool wanted)
{
    struct wf_edition *e = render();
    const char *text = file_of(e, path), *main = strstr(text, "<main>");

    if ((strstr(text, passage) != NULL) != wanted)
        fail_msg("%s %s \"%s\":\n%s", path, wanted ? "lacks" : "has", passage, main ? main : text);
    wf_edition_unref(e);
}
#define has(path, passage)   expect_passage(path, passage, true)
#define lacks(path, passage) expect_passage(path, passage, false)

#endif
