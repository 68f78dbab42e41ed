// SPDX-License-Identifier: Apache-2.0
#include "config/code/yaml_limits.h"

#include <stdbool.h>
#include <yaml.h>

// No message nests deeper than about ten levels. The comparisons take less than a second.
enum { DEPTH_MAX = 64, ANCHOR_COMPARISONS_MAX = 100000000 };
// A loaded value takes about 160 bytes. A company of 1,000 people has about 100,000 values.
enum { VALUES_MAX = 3000000 };

static bool has_anchor(const yaml_event_t *e)
{
    return (e->type == YAML_SCALAR_EVENT && e->data.scalar.anchor) ||
           (e->type == YAML_SEQUENCE_START_EVENT && e->data.sequence_start.anchor) ||
           (e->type == YAML_MAPPING_START_EVENT && e->data.mapping_start.anchor);
}

const char *wf_yaml_check_limits(const uint8_t *text, size_t len, unsigned *line)
{
    yaml_parser_t parser;
    yaml_event_t e;
    size_t depth = 0, anchors = 0, comparisons = 0, values = 0;
    const char *problem = NULL;
    if (len == 0 || !yaml_parser_initialize(&parser))
        return NULL;
    yaml_parser_set_input_string(&parser, text, len);
    while (!problem && yaml_parser_parse(&parser, &e) && e.type != YAML_NO_EVENT) {
        depth += e.type == YAML_SEQUENCE_START_EVENT || e.type == YAML_MAPPING_START_EVENT;
        depth -= e.type == YAML_SEQUENCE_END_EVENT || e.type == YAML_MAPPING_END_EVENT;
        anchors = e.type == YAML_DOCUMENT_START_EVENT ? 0 : anchors + has_anchor(&e);
        if (has_anchor(&e) || e.type == YAML_ALIAS_EVENT)
            comparisons += anchors;
        values += e.type == YAML_SCALAR_EVENT || e.type == YAML_ALIAS_EVENT ||
                  e.type == YAML_SEQUENCE_START_EVENT || e.type == YAML_MAPPING_START_EVENT;
        if (values > VALUES_MAX)
            problem = "the YAML has more than 3,000,000 keys and values: apply it in several parts";
        else if (depth > DEPTH_MAX)
            problem = "the YAML is nested more than 64 levels deep: check brackets and indentation";
        else if (comparisons > ANCHOR_COMPARISONS_MAX)
            problem = "the YAML has too many anchors and aliases: split the file";
        *line = (unsigned)e.start_mark.line + 1;
        yaml_event_delete(&e);
    }
    yaml_parser_delete(&parser);
    return problem;
}
