// SPDX-License-Identifier: Apache-2.0
// Parsers for values as people type them, shared by the CLI, YAML files and the API (docs/reference/values.md).
// They ignore ASCII case, surrounding spaces and invisible characters, and return false for invalid or
// ambiguous input. Pure; any thread.
//
// The state machine must not call the parsers: a release may extend the forms that they accept.
#ifndef WF_BASE_VALUE_H
#define WF_BASE_VALUE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { WF_VALUE_SIZE = 160 }; // buffer size for one value; longer input is invalid

// Cleans up pasted text in place: trims it, replaces each run of Unicode spaces with one ASCII space,
// and removes invisible characters. Keeps joiners that affect spelling, and control characters.
void wf_value_tidy(char *text);

// True for a zero-width joiner or non-joiner after a letter of an Arabic or Indic script, where it is
// part of the spelling. The state machine depends on this result.
bool wf_is_spelling_joiner(uint32_t previous, uint32_t code);

// Copies tidied text as lower-case ASCII, converting dashes and full-width forms. False if the text is
// too long or has other characters.
bool wf_value_fold(const char *text, char out[WF_VALUE_SIZE]);

// "true", "yes", "on", and their opposites.
bool wf_parse_bool(const char *text, bool *out);

// A whole number from 0 to max: "1000", "1,000", "1_000", "1000.0", "0x3e8".
bool wf_parse_uint(const char *text, uint64_t max, uint64_t *out);

// "90s", "1h30m", "1.5 hours", "PT90M". A unit is required. The result is at most 10,000 years.
bool wf_parse_duration(const char *text, int64_t *ms);

// "9:00", "09:00:30", "5pm", "24:00": milliseconds since midnight.
bool wf_parse_time_of_day(const char *text, int64_t *ms);

struct wf_datetime {
    int64_t local_ms;  // since 1970-01-01T00:00 in the text's own time zone
    int64_t offset_ms; // ahead of UTC
    bool has_offset;
};
// A date that exists, with an optional time and offset: "2026-12-24 18:00 +01:00", "7 Dec 2026 09:00".
bool wf_parse_datetime(const char *text, struct wf_datetime *out);

// "mon", "Tues", "Sunday": 1 for Monday to 7 for Sunday.
bool wf_parse_weekday(const char *text, int *day);

// Converts a number with a country code, such as "+44 (0)7700 900123", to E.164.
bool wf_parse_phone(const char *text, char out[WF_VALUE_SIZE]);

#endif
