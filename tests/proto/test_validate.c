// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <string.h>

#include "base/limits.h"
#include "proto/validate.h"
#include "watchfire/internal/v1/command.pb-c.h"

#define DECLARE (&wf__declare_incident_request__descriptor)
#define COMMAND (&wf__command__descriptor)

static int check(const ProtobufCMessageDescriptor *d, const char *bytes, size_t len,
                 struct wf_err *err)
{
    memset(err, 0, sizeof *err);
    return wf_proto_check(d, (const uint8_t *)bytes, len, 4096, err);
}

#define CHECK(d, literal, err) check(d, literal, sizeof(literal) - 1, err)

static void good_bytes_pass(void **state)
{
    struct wf_err err;
    ProtobufCMessage *m = NULL;
    // title "abc", severity 2, services "x", "y", an unknown varint 99, an unknown string 100.
    static const char ok[] = "\x12\x03"
                             "abc\x18\x02\x22\x01x\x22\x01y\x98\x06\x05\xa2\x06\x02\xff\xff";

    (void)state;
    assert_int_equal(CHECK(DECLARE, "", &err), WF_OK);
    assert_int_equal(CHECK(DECLARE, ok, &err), WF_OK);
    assert_int_equal(wf_proto_unpack(DECLARE, (const uint8_t *)ok, sizeof ok - 1, 4096, &m, &err),
                     WF_OK);
    Wf__DeclareIncidentRequest *r = (void *)m;
    assert_string_equal(r->title, "abc");
    assert_int_equal(r->n_services, 2);
    protobuf_c_message_free_unpacked(m, NULL);
}

// Protobuf merges the pieces of a message, which takes the square of their number.
static void a_message_comes_in_one_piece(void **state)
{
    struct wf_err err;
    char field[64];

    (void)state;
    assert_int_equal(CHECK(&wf__update_incident_request__descriptor, "\x1a\x02\x0a\x00", &err),
                     WF_OK);
    assert_int_equal(
        CHECK(&wf__update_incident_request__descriptor, "\x1a\x02\x0a\x00\x1a\x02\x0a\x00", &err),
        WF_INVALID_ARGUMENT);
    assert_string_equal(err.reason, "MALFORMED");
    assert_string_equal(wf_proto_err_field(&err, field, sizeof field), "update_mask");
}

// What a client asks for and we do not know is not left out silently.
static void a_request_has_no_unknown_fields(void **state)
{
    struct wf_err err;
    char field[64];
    // title "abc", an unknown varint 99; an incident with one.
    static const uint8_t declare[] = "\x12\x03"
                                     "abc\x98\x06\x05",
                         update[] = "\x12\x03\x98\x06\x05";

    (void)state;
    assert_int_equal(wf_proto_check_request(DECLARE, declare, 5, 99, &err), WF_OK);
    assert_int_equal(wf_proto_check_request(DECLARE, declare, sizeof declare - 1, 99, &err),
                     WF_INVALID_ARGUMENT);
    assert_string_equal(err.reason, "UNKNOWN_FIELD");
    assert_string_equal(wf_proto_err_field(&err, field, sizeof field), "99");
    assert_int_equal(wf_proto_check_request(&wf__update_incident_request__descriptor, update,
                                            sizeof update - 1, 99, &err),
                     WF_INVALID_ARGUMENT);
    assert_string_equal(wf_proto_err_field(&err, field, sizeof field), "incident.99");
}

static void bad_text_is_named_with_its_place(void **state)
{
    struct wf_err err;
    char field[64];

    (void)state;
    assert_int_equal(CHECK(DECLARE,
                           "\x12\x03"
                           "a\xff"
                           "c",
                           &err),
                     WF_INVALID_ARGUMENT);
    assert_string_equal(err.reason, "INVALID_UTF8");
    assert_string_equal(err.msg, "title: not UTF-8 at byte 1");
    assert_string_equal(wf_proto_err_field(&err, field, sizeof field), "title");
    assert_int_equal(CHECK(DECLARE,
                           "\x12\x03"
                           "a\0c",
                           &err),
                     WF_INVALID_ARGUMENT);
    assert_string_equal(err.msg, "title: NUL at byte 1");
    assert_int_equal(CHECK(DECLARE, "\x22\x01x\x22\x02\xed\xa0", &err), WF_INVALID_ARGUMENT);
    assert_string_equal(err.msg, "services[1]: not UTF-8 at byte 0");
    // Command.declare_incident.title
    assert_int_equal(CHECK(COMMAND, "\x52\x03\x12\x01\x80", &err), WF_INVALID_ARGUMENT);
    assert_string_equal(err.msg, "declare_incident.title: not UTF-8 at byte 0");
}

static void unknown_enum_is_refused(void **state)
{
    struct wf_err err;

    (void)state;
    assert_int_equal(CHECK(DECLARE, "\x18\x09", &err), WF_INVALID_ARGUMENT);
    assert_string_equal(err.reason, "UNKNOWN_ENUM");
    assert_string_equal(err.msg, "severity: 9 is no Severity known here");
    assert_int_equal(CHECK(DECLARE, "\x18\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01", &err),
                     WF_INVALID_ARGUMENT);
}

static void malformed_bytes_are_refused(void **state)
{
    static const struct {
        const char *bytes;
        size_t len;
    } bad[] = {
        {"\x12", 1}, // no length
        {"\x12\x05"
         "ab",
         4},                                                  // past the end
        {"\x10\x01", 2},                                      // title as a varint
        {"\x18", 1},                                          // no value
        {"\x18\xff\xff\xff\xff\xff\xff\xff\xff\xff\x02", 11}, // a varint of 65 bits
        {"\x02\x01x", 3},                                     // field 0
        {"\x9b\x06", 2},                                      // a group
        {"\x9d\x06\x01\x02", 4},                              // four bytes, cut short
        {"\x99\x06\x01\x02", 4},                              // eight bytes, cut short
        {"\x12\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01", 11}, // a length of 2^64 - 1
        {"\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01\x01", 11}, // a tag past 32 bits
    };
    struct wf_err err;
    ProtobufCMessage *m = NULL;

    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_equal(check(DECLARE, bad[i].bytes, bad[i].len, &err), WF_INVALID_ARGUMENT);
        assert_string_equal(err.reason, "MALFORMED");
        assert_int_equal(
            wf_proto_unpack(DECLARE, (const uint8_t *)bad[i].bytes, bad[i].len, 99, &m, &err),
            WF_INVALID_ARGUMENT);
        assert_null(m);
    }
}

static void length_is_bounded(void **state)
{
    static uint8_t big[4097];
    struct wf_err err;
    char field[8];

    (void)state;
    assert_int_equal(wf_proto_check(DECLARE, big, sizeof big, 4096, &err), WF_INVALID_ARGUMENT);
    assert_string_equal(err.reason, "TOO_LONG");
    assert_string_equal(err.msg, "message: 4097 bytes, at most 4096");
    assert_string_equal(wf_proto_err_field(&err, field, sizeof field), "");
}

// DescriptorProto nests itself (nested_type = 3): the one recursive message at hand.
extern const ProtobufCMessageDescriptor google__protobuf__descriptor_proto__descriptor;

static void nesting_is_bounded(void **state)
{
    uint8_t buf[512];
    size_t len = 0;
    struct wf_err err;

    (void)state;
    for (int depth = 1; depth <= 40; depth++) {
        memmove(buf + 2, buf, len);
        buf[0] = 0x1a;
        buf[1] = (uint8_t)len;
        len += 2;
        int rc = wf_proto_check(&google__protobuf__descriptor_proto__descriptor, buf, len,
                                sizeof buf, &err);
        assert_int_equal(rc, depth > WF_PROTO_DEPTH_MAX ? WF_INVALID_ARGUMENT : WF_OK);
    }
    assert_non_null(strstr(err.msg, "nested too deep"));
}

// protobuf-c reads five bytes of them at most, and the state counts on unpacking what has passed.
static void tags_and_lengths_of_six_bytes_are_refused(void **state)
{
    struct wf_err err;

    (void)state;
    assert_int_equal(CHECK(COMMAND, "\x8a\x80\x80\x80\x00\x81\x80\x80\x80\x00x", &err), WF_OK);
    assert_int_equal(CHECK(COMMAND, "\x8a\x80\x80\x80\x80\x00\x01x", &err), WF_INVALID_ARGUMENT);
    assert_int_equal(CHECK(COMMAND, "\x0a\x81\x80\x80\x80\x80\x00x", &err), WF_INVALID_ARGUMENT);
    assert_int_equal(CHECK(DECLARE, "\xa2\x06\x81\x80\x80\x80\x80\x00x", &err),
                     WF_INVALID_ARGUMENT); // of an unknown field
}

extern const ProtobufCMessageDescriptor *const wf_message_types[];

// Writes an empty message as the field with that number, and returns its length.
static size_t put_empty_message(char *out, uint32_t number)
{
    size_t n = 0;
    uint32_t tag = number << 3 | 2;
    for (; tag > 127; tag >>= 7)
        out[n++] = (char)(tag | 128);
    out[n++] = (char)tag;
    out[n++] = 0;
    return n;
}

static void every_message_field_of_every_type_is_accepted_once(void **state)
{
    struct wf_err err;
    char bytes[12];

    (void)state;
    for (const ProtobufCMessageDescriptor *const *d = wf_message_types; *d; d++) {
        for (unsigned i = 0; i < (*d)->n_fields; i++) {
            const ProtobufCFieldDescriptor *f = &(*d)->fields[i];
            if (f->type != PROTOBUF_C_TYPE_MESSAGE)
                continue;
            size_t len = put_empty_message(bytes, f->id);
            assert_int_equal(check(*d, bytes, len, &err), WF_OK);
            len += put_empty_message(bytes + len, f->id);
            assert_int_equal(check(*d, bytes, len, &err),
                             f->label == PROTOBUF_C_LABEL_REPEATED ? WF_OK : WF_INVALID_ARGUMENT);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(good_bytes_pass),
        cmocka_unit_test(a_message_comes_in_one_piece),
        cmocka_unit_test(every_message_field_of_every_type_is_accepted_once),
        cmocka_unit_test(a_request_has_no_unknown_fields),
        cmocka_unit_test(bad_text_is_named_with_its_place),
        cmocka_unit_test(unknown_enum_is_refused),
        cmocka_unit_test(malformed_bytes_are_refused),
        cmocka_unit_test(tags_and_lengths_of_six_bytes_are_refused),
        cmocka_unit_test(length_is_bounded),
        cmocka_unit_test(nesting_is_bounded),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
