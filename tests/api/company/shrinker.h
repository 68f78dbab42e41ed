// SPDX-License-Identifier: Apache-2.0
// Makes a failing story short.
#ifndef WF_TESTS_API_COMPANY_SHRINKER_H
#define WF_TESTS_API_COMPANY_SHRINKER_H

#include <glib.h>
#include <stdbool.h>

// Returns a new story that still fails, and from which no single command can be removed, unless finding that takes over half a minute. The story must fail.
GPtrArray *shrink_story(const GPtrArray *story,
                        bool (*fails)(const GPtrArray *story, const void *ctx), const void *ctx);

#endif
