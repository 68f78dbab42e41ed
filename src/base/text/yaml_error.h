// SPDX-License-Identifier: Apache-2.0
// Error messages about YAML files. Pure; any thread.
#ifndef WF_BASE_YAML_ERROR_H
#define WF_BASE_YAML_ERROR_H

#include <stdarg.h>
#include <stddef.h>

// Collects the lines that libcyaml logs. Starts as {0}. Either text can stay empty.
struct wf_yaml_error {
    char what[300]; // the first error
    char where
        [200]; // the innermost position, to be appended: ", in mapping field 'cert' (line: 2, ...)"
};

void wf_yaml_error_add(struct wf_yaml_error *e, const char *fmt, va_list args)
    __attribute__((format(printf, 2, 0)));

enum { WF_YAML_HINT_SIZE = 100 };

// Looks for a copy-and-paste mistake in a file that failed to load. Returns out, which is empty or can be
// appended to the error: "; line 3 is indented with a tab: use spaces".
const char *wf_yaml_hint(const void *text, size_t len, char out[WF_YAML_HINT_SIZE]);

#endif
