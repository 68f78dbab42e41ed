// SPDX-License-Identifier: Apache-2.0
// Bounds the work of yaml_parser_load(), which is quadratic in nesting depth and in anchors, and
// its memory. Pure; any thread.
#ifndef WF_CODE_YAML_LIMITS_H
#define WF_CODE_YAML_LIMITS_H

#include <stddef.h>
#include <stdint.h>

// Returns NULL if the text may be loaded. Otherwise returns the reason and sets *line. Syntax errors
// are left for the loader to report.
const char *wf_yaml_check_limits(const uint8_t *text, size_t len, unsigned *line);

#endif
