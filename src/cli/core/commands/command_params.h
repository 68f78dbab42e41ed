// SPDX-License-Identifier: Apache-2.0
// Macros for the lines of the command table. Only the files of the table include this.
#ifndef WF_CLI_COMMAND_PARAMS_H
#define WF_CLI_COMMAND_PARAMS_H

#include "cli/core/commands/command.h"

// An array that ends with an empty entry.
#define ARRAY_OF(type, ...) ((const struct type[]){__VA_ARGS__, {0}})
#define PARAMS(...)         ARRAY_OF(wf_cli_param, __VA_ARGS__)
#define PRESETS(...)        ARRAY_OF(wf_cli_preset, __VA_ARGS__)

// Show a field of the response. -q prints its member key: VIEW("team", "name") prints team.name.
#define VIEW(field, key) .view = field, .id = field "." key
// Show this warning and ask first, unless -y is given.
#define CONFIRM(text) .traits = WF_CLI_CONFIRM, .warning = text

// The standard verbs of a resource, with their aliases.
#define LIST_VERB(field, key)   .verb = "list", .alias = "ls", VIEW(field, key)
#define SHOW_VERB(field, key)   .verb = "show", .alias = "get", VIEW(field, key)
#define CREATE_VERB(field, key) .verb = "create", .alias = "new add", VIEW(field, key)
#define UPDATE_VERB(field, key) .verb = "update", .alias = "set edit", VIEW(field, key)
#define DELETE_VERB(text)       .verb = "delete", .alias = "rm remove", CONFIRM(text)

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
    FLAG("stale", 0, "read.stale", BOOL,                                                           \
         "read from one server without a quorum; may be out of date")
#define WITHOUT_QUORUM_FLAG                                                                        \
    FLAG("without-quorum", 0, "without_quorum", BOOL,                                              \
         "if no server has a quorum, let one server accept and send this")
#define FILE_FLAG FLAG("file", 'f', NULL, STRING, "read the text from FILE (\"-\": standard input)")
#define PAGE_FLAGS                                                                                 \
    LIMIT_FLAG, FLAG("page", 0, "page_token", STRING, "page token from the previous output"),      \
        STALE_FLAG
#define SEARCH_FLAGS                                                                               \
    FLAG("search", 0, "search", STRING, "only those that contain all of these words"), PAGE_FLAGS
#define LIMIT_FLAG FLAG("limit", 'n', "page_size", NUMBER, "maximum number of results (100)")

#define NOUNS(...)   ARRAY_OF(wf_cli_noun, __VA_ARGS__)
#define TABLES(...)  ARRAY_OF(wf_cli_table, __VA_ARGS__)
#define COLUMNS(...) ARRAY_OF(wf_column, __VA_ARGS__)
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
