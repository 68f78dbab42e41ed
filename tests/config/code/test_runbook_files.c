// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <string.h>

#include "base/limits/runbooks.h"
#include "config/code/runbook_files.h"

#define BYTES(text) ((struct wf_bytes){(const uint8_t *)(text), sizeof(text) - 1})

static struct wf_setup *model;

// Returns the text, or the error.
static const char *decoded(struct wf_bytes file)
{
    static struct wf_err err;
    const char *text = NULL;

    return wf_runbook_decode(&model->arena, file, &text, &err) == WF_OK ? text : err.msg;
}

static void every_editor_gives_the_same_text(void **state)
{
    (void)state;
    assert_string_equal(decoded(BYTES("# Zoë\n\n  x\n")), "# Zoë\n\n  x");
    assert_string_equal(decoded(BYTES("\xEF\xBB\xBF\r\n# Zoë\r\n\r\n  x \r\n\r\n")),
                        "# Zoë\n\n  x");
    assert_string_equal(decoded(BYTES("# Zoë\r\r  x\r")), "# Zoë\n\n  x");
    assert_string_equal(decoded(BYTES("\xFF\xFE#\0\r\0\n\0\xEB\0")), "#\në");
    assert_string_equal(decoded(BYTES("\xFE\xFF\0#\0\n\0\xEB")), "#\në");
}

static void a_refusal_names_the_cause(void **state)
{
    static char large[WF_RUNBOOK_BYTES_MAX + 2];

    (void)state;
    assert_string_equal(decoded(BYTES("a\nZo\xEB")), "line 2 is not UTF-8: save the file as UTF-8");
    assert_non_null(strstr(decoded(BYTES("#\0 \0")), "line 1 is not UTF-8"));
    assert_non_null(strstr(decoded(BYTES("\xFF\xFE#")), "line 1 is not UTF-8"));
    assert_string_equal(decoded(BYTES(" \r\n")), "the runbook has no text");
    memset(large, 'x', sizeof large - 1);
    assert_non_null(strstr(decoded(BYTES(large)), "has 32769 bytes, and the limit is 32768"));
}

static void a_body_is_written_as_lines_and_read_back(void **state)
{
    static const char *const bodies[] = {"a\n\n\tb\n# c\n---", "    code\nname: x", "\tx", "a\x1b"};

    (void)state;
    for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
        struct wf_setup *s = wf_setup_like(model);
        struct wf_setup *again = wf_setup_like(model);
        g_autoptr(GString) text = g_string_new("");
        Wf__Runbook r = WF__RUNBOOK__INIT;
        r.name = "r";
        r.body = bodies[i];
        wf_setup_write(s, wf_setup_add(s, &r.base)->section, text);
        assert_true(i > 0 || strstr(text->str, "    body: |-\n      a\n\n"));
        wf_setup_read(again, "f", (const uint8_t *)text->str, text->len);
        const GPtrArray *items = wf_setup_section(again, &wf__runbook__descriptor)->items;
        assert_int_equal(items->len, 1);
        assert_string_equal(((Wf__Runbook *)((struct wf_item *)items->pdata[0])->m)->body, r.body);
        wf_setup_free(again);
        wf_setup_free(s);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_editor_gives_the_same_text),
        cmocka_unit_test(a_refusal_names_the_cause),
        cmocka_unit_test(a_body_is_written_as_lines_and_read_back),
    };
    struct wf_schema_source source = wf_schema_embedded();
    struct wf_schema *schema;

    if (wf_schema_new(&source, &schema, NULL) != WF_OK)
        return 1;
    model = wf_setup_new(schema);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_setup_free(model);
    wf_schema_free(schema);
    return failed;
}
