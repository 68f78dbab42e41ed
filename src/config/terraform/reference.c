// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/reference.h"

#include <stdio.h>
#include <string.h>

#include "config/terraform/drivers.h"

static void print_text(const char *text)
{
    for (bool code = false; *text; text++) {
        code ^= *text == '`';
        if (*text == '|' || (!code && strchr("*<[\\~", *text)))
            putchar('\\');
        putchar(*text);
    }
}

static void print_rows(const struct wf_tf_attribute *list, const char *prefix)
{
    static const struct {
        unsigned flag;
        const char *text;
    } notes[] = {{WF_TF_REQUIRED, "required"}, {WF_TF_READ_ONLY, "read-only"},
                 {WF_TF_KEPT, "kept"},         {WF_TF_PERSONAL, "personal"},
                 {WF_TF_REPLACES, "replaces"}, {WF_TF_SENSITIVE, "sensitive"}};
    for (const struct wf_tf_attribute *a = list; a; a = a->next) {
        printf("| `%s%s` | ", prefix, a->name);
        printf(a->list ? "list(%s)" : "%s", wf_tf_shape_name(a->shape));
        for (size_t i = 0; i < G_N_ELEMENTS(notes); i++)
            if (a->flags & notes[i].flag)
                printf(", %s", notes[i].text);
        fputs(" | ", stdout);
        print_text(a->description);
        puts(" |");
        g_autofree char *inner = g_strconcat(prefix, a->name, a->list ? "[]." : ".", NULL);
        print_rows(a->nested, inner);
    }
}

static void print_table(const struct wf_tf_type *t)
{
    print_text(t->description);
    puts("\n\n| Attribute | Type | Description |\n|---|---|---|");
    print_rows(t->attributes, "");
}

static void print_resource(const struct wf_tf_type *t)
{
    printf("\n## %s\n\n", t->name);
    print_table(t);
    if (t->driver == &wf_tf_settings_driver) {
        puts("\nImport ID: `cluster`.");
    } else if (t->driver->import_id) {
        g_autofree char *id = g_ascii_strup(t->driver->import_id, -1);
        printf("\nImport ID: `%s`.\n", id);
    }
}

static void print_data_source(const struct wf_tf_type *t)
{
    printf("\n## %s\n\n", t->name);
    if (!t->section) {
        print_table(t);
        return;
    }
    if (t->driver == &wf_tf_list_driver)
        printf("%s Each item of `%s` has", t->description, t->section->name);
    else
        fputs("Takes `name`, and returns", stdout);
    printf(" the attributes of [the resource](terraform-resources.md#watchfire_%s).\n",
           t->section->word);
}

bool wf_tf_print_reference(const char *page)
{
    const struct wf_schema_source source = wf_schema_embedded();
    struct wf_schema *schema;
    bool known = true;
    if (wf_schema_new(&source, &schema, NULL) != WF_OK)
        return false;
    struct wf_tf_catalog *c = wf_tf_catalog_new(schema);
    if (strcmp(page, "terraform") == 0) {
        putchar('\n');
        print_table(&c->provider);
    } else if (strcmp(page, "terraform-resources") == 0) {
        for (const struct wf_tf_type *t = c->resources; t; t = t->next)
            print_resource(t);
    } else if (strcmp(page, "terraform-data-sources") == 0) {
        for (const struct wf_tf_type *t = c->data_sources; t; t = t->next)
            print_data_source(t);
    } else {
        known = false;
    }
    putchar('\n');
    wf_tf_catalog_free(c);
    wf_schema_free(schema);
    return known;
}
