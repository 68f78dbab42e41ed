// SPDX-License-Identifier: Apache-2.0
// Reads the condition of a Grafana OnCall route, if it only compares fields with constants.
#ifndef WF_CODE_GRAFANA_FILTER_H
#define WF_CODE_GRAFANA_FILTER_H

#include "config/code/import_condition.h"

struct wf_import_condition wf_grafana_filter(struct wf_importer *im, json_t *route);

#endif
