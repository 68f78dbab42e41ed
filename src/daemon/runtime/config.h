// SPDX-License-Identifier: Apache-2.0
// The configuration of one node: a YAML file, whose keys are the rows of daemon/runtime/config_table.h. The
// main thread reads it at the start. On SIGHUP it reads the file again, and takes refuse_nodes and
// the keys of cluster/port/settings.h from it.
#ifndef WF_DAEMON_CONFIG_H
#define WF_DAEMON_CONFIG_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "base/result.h"
#include "base/telemetry/log.h"
#include "daemon/runtime/config_table.h"

struct wf_config_member {
    char *name;
    char *region;
    char *address;
};

#define WF_CONFIG_text_(key) char *key;
#define WF_CONFIG_texts_(key)                                                                      \
    char **key;                                                                                    \
    unsigned key##_count;
#define WF_CONFIG_members_(key)                                                                    \
    struct wf_config_member *key;                                                                  \
    unsigned key##_count;
#define WF_CONFIG_number_(key)                                                                     \
    unsigned key;                                                                                  \
    char key##_text[40]; /* as in the file */
#define WF_CONFIG_level_(key)  enum wf_log_level key;
#define WF_CONFIG_format_(key) enum wf_log_format key;

#define WF_CONFIG_MEMBER_(section, type, key, ...) WF_CONFIG_##type##_(key)
#define WF_CONFIG_STRUCT_(section, rows, needed)                                                   \
    struct wf_config_##section {                                                                   \
        rows(WF_CONFIG_MEMBER_)                                                                    \
    };
WF_CONFIG_STRUCT_(top, WF_CONFIG_TOP, NEEDED)
WF_CONFIG_SECTIONS(WF_CONFIG_STRUCT_, WF_CONFIG_STRUCT_)

// Numbers have their defaults. advertise is never NULL, and backup.folder only if there is a program.
#define WF_CONFIG_ALWAYS_(section, rows, needed) struct wf_config_##section section;
#define WF_CONFIG_APART_(section, rows, needed)  struct wf_config_##section *section;
struct wf_config {
    union {
        struct {
            WF_CONFIG_TOP(WF_CONFIG_MEMBER_)
        };
        struct wf_config_top top;
    };
    WF_CONFIG_SECTIONS(WF_CONFIG_ALWAYS_, WF_CONFIG_APART_)
    uint8_t cluster_id[16]; // from cluster.id; zero if that is missing
    // What the values alone do not tell about the keys in cluster/port/settings.h.
    struct wf_config_origins {
        bool serve;                  // `watchfired serve` has loaded it
        bool log_level;              // the file or an override sets log.level
        bool default_acme_directory; // these three hold a default of `serve`
        bool default_public_listen, default_http_listen;
        bool no_public_listen, no_http_listen; // an override switches that listener off
    } origins;
    bool new_revision; // the node has never been ready with its `serve --revision`
};

// What is known of a key: its row.
enum wf_config_type {
    WF_CONFIG_TEXT,
    WF_CONFIG_TEXTS,
    WF_CONFIG_MEMBERS,
    WF_CONFIG_NUMBER,
    WF_CONFIG_CHOICE
};
struct wf_config_key {
    const char *section, *key; // section "top": none
    enum wf_config_type type;
    bool needed, section_needed;
    const char *meaning;
    const char *value;                      // an example or the default; NULL: a number
    const char *(*rule)(const char *value); // returns what is wrong with a text, or NULL
    bool path;                              // relative to the folder of the file
    bool host;                              // has a host name, which may be international
    unsigned low, high, standard;           // of a number
    size_t section_at, at;                  // offsets in struct wf_config and in the section
    bool apart;                             // a pointer to the section is at section_at
};
extern const struct wf_config_key wf_config_keys[]; // the last has no key

// Print a file with every key: what is needed with an example, the rest behind #, with its default.
void wf_config_sample(FILE *out);

// Load and check the file. The message of a failure names the file, the key and the line. The code
// is INVALID_ARGUMENT, or the code of the failed open. The caller frees *out with wf_config_free().
int wf_config_load(struct wf_config **out, const char *path, struct wf_err *err);
// Like wf_config_load(), with overrides such as "log.level=debug", ending with NULL. Later overrides win.
// Lists are separated by commas, and an empty value restores the default. With a leading "?",
// a text is set only if it has no value yet.
int wf_config_load_with(struct wf_config **out, const char *path, const char *const *overrides,
                        struct wf_err *err);
void wf_config_free(struct wf_config *c);

// Returns the row of a key such as "pager.public_url", or NULL.
const struct wf_config_key *wf_config_key_named(const char *name);
// Returns the value of a text key, or NULL.
const char *wf_config_text(const struct wf_config *c, const struct wf_config_key *key);

// True if the operator has set pager.last_gasp_seconds. As with every number, 0 means the default.
static inline bool wf_config_sets_last_gasp(const struct wf_config *c)
{
    return strpbrk(c->pager.last_gasp_seconds_text, "123456789") != NULL;
}

#endif
