// SPDX-License-Identifier: Apache-2.0
// The command line as a table: nouns, verbs, their parameters, the call that each command makes,
// and how the response is shown. Help, completion, parsing and requests all use this table.
//
// Constant; any thread.
#ifndef WF_CLI_COMMAND_H
#define WF_CLI_COMMAND_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>
#include <stddef.h>

#include "cli/core/output/columns.h"

struct wf_cli;

enum wf_cli_kind {
    WF_PARAM_STRING,
    WF_PARAM_INCIDENT, // "INC-42", "inc-42" or "42"
    WF_PARAM_ALERT,    // "ALT-42", "alt-42" or "42"
    WF_PARAM_TEXT,     // the rest of the line, or --file FILE, or "-" for standard input
    WF_PARAM_ENUM,     // a value of the field's enum, as people write it
    WF_PARAM_NUMBER,
    WF_PARAM_SECONDS, // "90s", "10m", "8h", "30d"; a bare number is seconds
    WF_PARAM_MINUTES, // the same; a bare number is minutes
    WF_PARAM_UNTIL,   // like MINUTES; or like WHEN, for the time from now until then
    WF_PARAM_WHEN,    // "2026-12-24T18:00", with "Z" or an offset or here; "18:00"; in "8h"
    WF_PARAM_PAST,    // like WHEN, but looking back: the last "18:00"; "yesterday 18:00"; "8h" ago
    WF_PARAM_BOOL,    // a flag without value
    WF_PARAM_LIST,    // may be given several times, or with commas
    WF_PARAM_ROLE,    // "ic", "ops", "ops/GROUP", "comms", "scribe", "liaison"
    WF_PARAM_FORM, // a message in its short form (cli/core/input/form.h); may be given several times
    WF_PARAM_REST, // all further words, for commands that parse them themselves
};

struct wf_cli_param {
    const char *name;  // "INCIDENT"; for a flag "severity", given as --severity
    const char *field; // path in the request, with dots; NULL: the command reads it itself
    const char *help;
    enum wf_cli_kind kind;
    char letter; // a flag's short form, or 0
    bool flag;
    bool required;
    bool many;          // takes several ids, or none if a filter is given
    bool filter;        // a flag that selects objects in place of those ids
    bool key;           // identifies the object and is not changed: not in update_mask
    bool off;           // a flag without value that sets its field to false
    const char *none;   // "none default": the words that clear the field, or NULL
    const char *values; // "a, b": accepted values of the field's enum; NULL: all
};

// A field of the request that the command sets by itself.
struct wf_cli_preset {
    const char *field, *value;
};

enum wf_cli_trait {
    WF_CLI_CONFIRM = 1, // destroys something: asks first, unless -y
    WF_CLI_STREAM = 2,
    WF_CLI_AT_NODE = 4,       // --node gives the endpoint to ask
    WF_CLI_OPEN_INCIDENT = 8, // default of the first parameter: the only open incident
    WF_CLI_ALONE = 16,        // the noun without a verb does this
    WF_CLI_IMPLIED = 32,      // the verb may be left out before the parameters
    WF_CLI_SHOWS_STATUS = 64, // is `cluster status`, so its errors do not advise running that
    WF_CLI_TAKES_EMPTY = 128, // any value may be empty: see cli/core/commands/empty_values.h
};

struct wf_cli_command {
    const char *noun, *verb; // verb NULL: the noun stands alone ("whoami")
    const char *alias;       // other names of the verb, separated by spaces, or NULL
    const char *summary;     // one line, no full stop
    const ProtobufCServiceDescriptor *service; // of the call; NULL: none, or run() makes it
    const char *method;
    const struct wf_cli_param *params;   // ends with a NULL name; positional ones in order
    const struct wf_cli_preset *presets; // ends with a NULL field; may be NULL
    const char *view;                    // field of the response that is shown; NULL: all of it
    const char *id;                      // field of the response that -q prints, with dots
    const char *done;    // success line, with {answer.field} and {PARAMETER}; NULL: show the view
    const char *next;    // template of the next commands, one per line; NULL: none
    const char *warning; // what -y agrees to
    const char *instead; // said if there are extra {WORDS}; NULL: the usual message
    unsigned traits;

    // By default, a command builds its request, makes the call and shows the response. At most one
    // of these functions replaces steps of that. Each returns an exit code.
    int (*run)(struct wf_cli *cli);                             // all steps
    int (*send)(struct wf_cli *cli, ProtobufCMessage *request); // the last two; borrows the request
    int (*show)(struct wf_cli *cli, const ProtobufCMessage *response); // the last
};

// Returns command i in the order of the help, or NULL past the end.
const struct wf_cli_command *wf_cli_command_at(size_t i);

// Find a command by its noun and verb, or by their aliases. verb NULL finds a noun that stands
// alone. *noun_known (may be NULL) is set to true if the noun exists.
const struct wf_cli_command *wf_cli_command_find(const char *noun, const char *verb,
                                                 bool *noun_known);

// The summary of a noun and its short form; NULL if there is none.
const char *wf_cli_noun_summary(const char *noun);
const char *wf_cli_noun_alias(const char *noun);

// Returns the noun that word is, or is the alias of; NULL if no command has it.
const char *wf_cli_noun_of(const char *word);

// The name that help shows for a flag, such as "timezone" for "zone". Both names are accepted.
const char *wf_cli_flag_name(const struct wf_cli_param *p);

// Flags that every command takes.
extern const struct wf_cli_param wf_cli_global_flags[];

// True if the server can list the consequences of the command's method (proto/previewable.h).
bool wf_cli_changes_configuration(const struct wf_cli_command *command);
// Returns the flags that a command has beyond its row: --dry-run, if it changes configuration. Ends with a NULL name.
const struct wf_cli_param *wf_cli_implied_flags(const struct wf_cli_command *command);

// The request and response types of a command's call.
const ProtobufCMessageDescriptor *wf_cli_request_type(const struct wf_cli_command *command);
const ProtobufCMessageDescriptor *wf_cli_response_type(const struct wf_cli_command *command);

struct wf_cli_noun {
    const char *name, *alias; // alias: a short form, or NULL
    const char *summary;
};

// The nouns of one file, with their commands, and the columns of the lists that they show. Each list
// ends with an empty entry.
struct wf_cli_part {
    const struct wf_cli_noun *nouns;
    const struct wf_cli_command *commands;
    const struct wf_cli_table *tables;
};

// All parts, in the order of the help; ends with NULL. cli/registry.c lists them.
extern const struct wf_cli_part *const wf_cli_parts[];

#endif
