// SPDX-License-Identifier: Apache-2.0
// Every field has the decisions that it needs in proto/field_table.inc, and the table has nothing else.
#include <glib.h>
#include <string.h>

#include "base/text/words.h"
#include "check.h"
#include "proto/kinds.h"
#include "proto/traits.h"
#include "state/core/resources/things.h"
#include "query/preview/consequences.h"
#include "state/redaction/tables.h"

#define TABLE      "src/proto/field_table.inc"
#define FAULT(...) (print_error(__VA_ARGS__), faults++)

// A string field whose name ends in one of these words holds an address.
#define ADDRESS_WORDS                                                                              \
    "url urls link links address addresses email emails domain host hostname endpoint"

static const char text_choices[] =
    "  .text says what a redaction may change:\n"
    "    WF_TEXT_PROSE     anything: a user, a source or a provider wrote it\n"
    "    WF_TEXT_SETTING   only the history: the configuration in use depends on it\n"
    "    WF_TEXT_NAME      nothing: it is a name, an ID, a fixed format, or bytes\n"
    "    WF_TEXT_UNSTORED  nothing: only responses set it\n";
static const char address_choices[] =
    "  .address says how it is used:\n"
    "    WF_ADDRESS_LINK           people open it, and a redaction clears all of it\n"
    "    WF_ADDRESS_HOST           Watchfire connects to it\n"
    "    WF_ADDRESS_HOST_AS_TYPED  the same, but its spelling is shown or compared\n"
    "    WF_ADDRESS_RECIPIENT      Watchfire sends to it, and it may be an email address\n"
    "    WF_ADDRESS_PLAIN          like any other text\n";
static const char paging_choices[] =
    "  .paging says what a dry run reports when it changes:\n"
    "    WF_PAGING_ANNOUNCED    the field: it can change who is paged, or when\n"
    "    WF_PAGING_NONE         nothing: it is only shown to people\n"
    "    WF_PAGING_UNANNOUNCED  at most its consequences, as for a change of owner\n";

extern const ProtobufCMessageDescriptor *const wf_message_types[];

// Sets of message types.
static GHashTable *stored;    // in the database
static GHashTable *requested; // in a request
static GHashTable *compared;  // a dry run compares them field by field
static unsigned faults;

static bool is_ours(const ProtobufCMessageDescriptor *m)
{
    return g_str_has_prefix(m->name, "watchfire.");
}

// Returns NULL if there is no such message.
static const ProtobufCMessageDescriptor *type_named(const char *name)
{
    for (const ProtobufCMessageDescriptor *const *m = wf_message_types; *m; m++)
        if (is_ours(*m) && strcmp((*m)->short_name, name) == 0)
            return *m;
    return NULL;
}

// Adds the type and the types of its fields to stored or requested.
// NOLINTNEXTLINE(misc-no-recursion): each type is visited once
static void add_type(GHashTable *set, const ProtobufCMessageDescriptor *m)
{
    if (!m || !g_hash_table_add(set, (void *)m))
        return;
    for (const ProtobufCFieldDescriptor *f = m->fields; f < m->fields + m->n_fields; f++) {
        bool absent = set == stored ? wf_field_properties(m, f->name).text == WF_TEXT_UNSTORED
                                    : wf_field_has(m, f, WF_SET_BY_CLUSTER);
        if (f->type == PROTOBUF_C_TYPE_MESSAGE && !absent)
            add_type(set, f->descriptor);
    }
}

static int find_types(void **state)
{
#define NAMES(Kind, Kinds, kind, ...) {#Kind, #kind},
    static const char *const kinds[][2] = {WF_KINDS(NAMES, )};
    struct wf_text_columns column;

    (void)state;
    stored = g_hash_table_new(NULL, NULL);
    requested = g_hash_table_new(NULL, NULL);
    compared = g_hash_table_new(NULL, NULL);
    for (size_t i = 0; wf_text_columns_at(i, &column); i++)
        add_type(stored, column.type);
    for (const ProtobufCMessageDescriptor *const *m = wf_message_types; *m; m++)
        if (g_str_has_prefix((*m)->name, "watchfire.v1.") &&
            g_str_has_suffix((*m)->name, "Request"))
            add_type(requested, *m);
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++)
        if (wf_consequences_compare_fields(kinds[i][1]))
            g_hash_table_add(compared, (void *)type_named(kinds[i][0]));
    return 0;
}

static int free_types(void **state)
{
    (void)state;
    g_hash_table_unref(stored);
    g_hash_table_unref(requested);
    g_hash_table_unref(compared);
    return 0;
}

// --- which decisions a field needs ---

static bool is_settable(const ProtobufCMessageDescriptor *m, const ProtobufCFieldDescriptor *f)
{
    return g_hash_table_contains(requested, m) && !wf_field_has(m, f, WF_SET_BY_CLUSTER);
}

static bool needs_text(const ProtobufCMessageDescriptor *m, const ProtobufCFieldDescriptor *f)
{
    return g_hash_table_contains(stored, m) &&
           (f->type == PROTOBUF_C_TYPE_STRING || f->type == PROTOBUF_C_TYPE_BYTES);
}

static bool needs_address(const ProtobufCMessageDescriptor *m, const ProtobufCFieldDescriptor *f)
{
    const char *separator = strrchr(f->name, '_');
    enum wf_text_class text = wf_field_properties(m, f->name).text;
    bool may_be_redacted = needs_text(m, f) && text != WF_TEXT_UNSTORED && text != WF_TEXT_NAME;

    return f->type == PROTOBUF_C_TYPE_STRING && (may_be_redacted || is_settable(m, f)) &&
           wf_word_among(separator ? separator + 1 : f->name, ADDRESS_WORDS);
}

static bool needs_paging(const ProtobufCMessageDescriptor *m, const ProtobufCFieldDescriptor *f)
{
    return g_hash_table_contains(compared, m) && wf_thing_field_changes(m, f);
}

static bool has_row(const ProtobufCMessageDescriptor *m, const ProtobufCFieldDescriptor *f)
{
    for (const struct wf_field_row *row = wf_field_rows; row->field; row++)
        if (strcmp(row->message, m->short_name) == 0 && strcmp(row->field, f->name) == 0)
            return true;
    return false;
}

static void report_missing(const ProtobufCMessageDescriptor *m, const ProtobufCFieldDescriptor *f)
{
    struct wf_field_row row = wf_field_properties(m, f->name);
    bool text = !row.text && needs_text(m, f);
    bool address = !row.address && needs_address(m, f);
    bool paging = !row.paging && needs_paging(m, f);

    if (!text && !address && !paging)
        return;
    FAULT("%s.%s lacks a decision. In " TABLE ", %s:\n    {\"%s\", \"%s\"%s%s%s},\n", m->short_name,
          f->name,
          has_row(m, f) ? "add these columns to its row" : "add this row to wf_field_rows[]",
          m->short_name, f->name, text ? ", .text = ?" : "", address ? ", .address = ?" : "",
          paging ? ", .paging = ?" : "");
    // One call each, because cmocka cuts a message at 1024 bytes.
    print_error("%s", text ? text_choices : "");
    print_error("%s", address ? address_choices : "");
    print_error("%s", paging ? paging_choices : "");
}

static void every_field_has_its_decisions(void **state)
{
    (void)state;
    faults = 0;
    assert_true(g_hash_table_contains(stored, type_named("Signal")));
    assert_true(g_hash_table_contains(requested, type_named("Layer")));
    assert_true(g_hash_table_contains(compared, type_named("Service")));
    for (const ProtobufCMessageDescriptor *const *m = wf_message_types; *m; m++)
        for (unsigned i = 0; is_ours(*m) && i < (*m)->n_fields; i++)
            report_missing(*m, &(*m)->fields[i]);
    assert_int_equal(faults, 0);
}

// --- stale rows ---

// Returns what is wrong with the row of an existing field, or NULL.
static const char *fault_of(const struct wf_field_row *row, const ProtobufCMessageDescriptor *m,
                            const ProtobufCFieldDescriptor *f)
{
    const unsigned for_redaction =
        WF_LOOKUP_KEY | WF_NOT_SELECTABLE | WF_NOT_QUOTED | WF_NAME_BEFORE_SCHEMA_4;
    bool unstored_message = row->text == WF_TEXT_UNSTORED && f->type == PROTOBUF_C_TYPE_MESSAGE &&
                            g_hash_table_contains(stored, m);

    if (!row->text && !row->address && !row->paging && !row->traits && !row->not_drawn &&
        !row->example && !row->initial)
        return "it has no property. Remove the row";
    if (row->text && !needs_text(m, f) && !unstored_message)
        return "it is not a string field of a stored message. Remove .text";
    if (row->text > WF_TEXT_NAME && f->type == PROTOBUF_C_TYPE_BYTES)
        return "a redaction cannot change bytes. Make the field a string";
    if (row->text <= WF_TEXT_NAME && row->traits & for_redaction)
        return "a redaction never changes it. Remove its traits for redaction";
    if (row->text <= WF_TEXT_NAME && row->address == WF_ADDRESS_LINK)
        return "a redaction never changes it. Use WF_ADDRESS_PLAIN, or .text = WF_TEXT_PROSE if it "
               "is stored";
    if (row->address && f->type != PROTOBUF_C_TYPE_STRING)
        return "it is not a string. Remove .address";
    if (row->address == WF_ADDRESS_PLAIN && !needs_address(m, f))
        return "it is plain text by default. Remove .address";
    if (row->paging && !needs_paging(m, f) && !(row->paging == WF_PAGING_NONE && is_settable(m, f)))
        return "no dry run compares this field. Remove .paging";
    return NULL;
}

static void every_row_is_needed(void **state)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);

    (void)state;
    faults = 0;
    for (const struct wf_field_row *row = wf_field_rows; row->field; row++) {
        const ProtobufCMessageDescriptor *m = type_named(row->message);
        const ProtobufCFieldDescriptor *f =
            m ? protobuf_c_message_descriptor_get_field_by_name(m, row->field) : NULL;
        const char *fault = "no such field exists. Remove or rename the row";
        if (f)
            fault = g_hash_table_add(seen, (void *)f) ? fault_of(row, m, f)
                                                      : "it has two rows. Merge them";
        if (fault)
            FAULT(TABLE " lists %s.%s, but %s.\n", row->message, row->field, fault);
    }
    assert_int_equal(faults, 0);
}

// True if a message that matches the pattern has the field.
static bool exists(const char *messages, const char *field)
{
    for (const ProtobufCMessageDescriptor *const *m = wf_message_types; *m; m++)
        if (is_ours(*m) && protobuf_c_message_descriptor_get_field_by_name(*m, field) &&
            wf_field_matches(messages, field, *m, field))
            return true;
    return false;
}

static void every_convention_names_real_fields(void **state)
{
    (void)state;
    faults = 0;
    for (const struct wf_field_row *c = wf_field_conventions; c->field; c++) {
        g_auto(GStrv) messages = g_strsplit(c->message, " ", -1);
        g_auto(GStrv) fields = g_strsplit(c->field, " ", -1);
        for (char **field = fields; *field; field++) {
            if (!exists(c->message, *field))
                FAULT("A convention in " TABLE
                      " names the field %s, which none of its messages has. Remove the name.\n",
                      *field);
            for (char **message = messages; *message; message++)
                if (**message == '-' && !exists(*message + 1, *field))
                    FAULT("A convention in " TABLE
                          " excludes %s.%s, which does not exist. Remove the exclusion.\n",
                          *message + 1, *field);
        }
    }
    assert_int_equal(faults, 0);
}

// The table names messages without their package.
static void message_names_are_unique(void **state)
{
    (void)state;
    for (const ProtobufCMessageDescriptor *const *m = wf_message_types; *m; m++)
        if (is_ours(*m) && type_named((*m)->short_name) != *m)
            fail_msg("Two messages are named %s. Rename the new one.", (*m)->short_name);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_field_has_its_decisions),
        cmocka_unit_test(every_row_is_needed),
        cmocka_unit_test(every_convention_names_real_fields),
        cmocka_unit_test(message_names_are_unique),
    };

    return cmocka_run_group_tests(tests, find_types, free_types);
}
