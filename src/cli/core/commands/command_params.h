// SPDX-License-Identifier: Apache-2.0
// Macros for the lines of the command table. Only the files of the table include this.
#ifndef WF_CLI_COMMAND_PARAMS_H
#define WF_CLI_COMMAND_PARAMS_H

#include "cli/core/commands/command.h"

#define PARAMS(...)                                                                                \
    (const struct wf_cli_param[])                                                                  \
    {                                                                                              \
        __VA_ARGS__,                                                                               \
        {                                                                                          \
            0                                                                                      \
        }                                                                                          \
    }
#define PRESETS(...)                                                                               \
    (const struct wf_cli_preset[])                                                                 \
    {                                                                                              \
        __VA_ARGS__,                                                                               \
        {                                                                                          \
            0                                                                                      \
        }                                                                                          \
    }

#define ARG(n, f, k, h)                                                                            \
    {                                                                                              \
        .name = n, .field = f, .kind = WF_PARAM_##k, .help = h, .required = true                   \
    }
#define OPT_ARG(n, f, k, h)                                                                        \
    {                                                                                              \
        .name = n, .field = f, .kind = WF_PARAM_##k, .help = h                                     \
    }
#define FLAG(n, l, f, k, h)                                                                        \
    {                                                                                              \
        .name = n, .letter = l, .field = f, .kind = WF_PARAM_##k, .help = h, .flag = true          \
    }
#define NEED_FLAG(n, l, f, k, h)                                                                   \
    {                                                                                              \
        .name = n, .letter = l, .field = f, .kind = WF_PARAM_##k, .help = h, .flag = true,         \
        .required = true                                                                           \
    }

#define OFF_FLAG(n, f, h)                                                                          \
    {                                                                                              \
        .name = n, .field = f, .kind = WF_PARAM_BOOL, .help = h, .flag = true, .off = true         \
    }
// A flag whose field the word w clears.
#define CLEARABLE_FLAG(n, f, k, w, h)                                                              \
    {                                                                                              \
        .name = n, .field = f, .kind = WF_PARAM_##k, .none = w, .help = h, .flag = true            \
    }

// An enum parameter that accepts only some of the values.
#define CHOSEN_ARG(n, f, v, h)                                                                     \
    {                                                                                              \
        .name = n, .field = f, .kind = WF_PARAM_ENUM, .values = v, .help = h                       \
    }
#define CHOSEN_FLAG(n, f, v, h)                                                                    \
    {                                                                                              \
        .name = n, .field = f, .kind = WF_PARAM_ENUM, .values = v, .help = h, .flag = true         \
    }

// The parameter that identifies the object of an Update. It is not in the update_mask.
#define KEY_ARG(n, f, k, h)                                                                        \
    {                                                                                              \
        .name = n, .field = f, .kind = WF_PARAM_##k, .help = h, .required = true, .key = true      \
    }

#define INCIDENT_ARG ARG("INCIDENT", "incident_id", INCIDENT, "the incident, \"INC-42\" or 42")
#define OPEN_INCIDENT_ARG                                                                          \
    OPT_ARG("INCIDENT", "incident_id", INCIDENT,                                                   \
            "the incident, \"INC-42\" or 42 (the only one that is open)")
#define EPOCH_FLAG                                                                                 \
    FLAG("epoch", 0, "command_epoch", NUMBER,                                                      \
         "fail unless the commander's epoch is this number (not checked)")
#define STALE_FLAG                                                                                 \
    FLAG("stale", 0, "read.stale", BOOL, "read from one node without a quorum; may be out of date")
#define FILE_FLAG FLAG("file", 'f', NULL, STRING, "read the text from FILE (\"-\": standard input)")
#define PAGE_FLAGS                                                                                 \
    LIMIT_FLAG, FLAG("page", 0, "page_token", STRING, "page token from the previous output"),      \
        STALE_FLAG
#define SEARCH_FLAGS                                                                               \
    FLAG("search", 0, "search", STRING, "only those that contain all of these words"), PAGE_FLAGS
#define LIMIT_FLAG FLAG("limit", 'n', "page_size", NUMBER, "maximum number of results (100)")

#define NOUNS(...)                                                                                 \
    (const struct wf_cli_noun[])                                                                   \
    {                                                                                              \
        __VA_ARGS__,                                                                               \
        {                                                                                          \
            0                                                                                      \
        }                                                                                          \
    }
#define TABLES(...)                                                                                \
    (const struct wf_cli_table[])                                                                  \
    {                                                                                              \
        __VA_ARGS__,                                                                               \
        {                                                                                          \
            0                                                                                      \
        }                                                                                          \
    }
#define COLUMNS(...)                                                                               \
    (const struct wf_column[])                                                                     \
    {                                                                                              \
        __VA_ARGS__,                                                                               \
        {                                                                                          \
            0                                                                                      \
        }                                                                                          \
    }
// Text for people. Servers before 0.3.0 send only the stored text.
#define DESCRIBED(header_, path_, stored_)                                                         \
    {                                                                                              \
        .header = header_, .path = path_, .otherwise = { stored_ }                                 \
    }
#define TEXT(h, p)                                                                                 \
    {                                                                                              \
        .header = h, .path = p                                                                     \
    }
#define NUMBER(h, p)                                                                               \
    {                                                                                              \
        .header = h, .path = p, .right = true                                                      \
    }
#define NUMBER_BEYOND(h, p, n)                                                                     \
    {                                                                                              \
        .header = h, .path = p, .right = true, .beyond = n                                         \
    }
#define AGO(h, p)                                                                                  \
    {                                                                                              \
        .header = h, .path = p, .time = WF_TIME_RELATIVE                                           \
    }
#define UTC(h, p)                                                                                  \
    {                                                                                              \
        .header = h, .path = p, .time = WF_TIME_UTC                                                \
    }

#define INCIDENT_CALL(m) .service = &wf__incident_service__descriptor, .method = m
#define LOG_CALL(m)      .service = &wf__log_service__descriptor, .method = m
#define CLUSTER_CALL(m)  .service = &wf__cluster_service__descriptor, .method = m
#define ACCESS_CALL(m)   .service = &wf__access_service__descriptor, .method = m
#define USER_CALL(m)     .service = &wf__user_service__descriptor, .method = m
#define STATUS_CALL(m)   .service = &wf__status_service__descriptor, .method = m

#endif
