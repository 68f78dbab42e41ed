// SPDX-License-Identifier: Apache-2.0
#include "cli/admin/replay_evidence.h"

#include <string.h>

#include "base/limits/replay.h"
#include "cli/core/output/wrap.h"
#include "watchfire/v1/service.pb-c.h"

static json_t *evidence_of(json_t *services, const char *name)
{
    if (!json_object_get(services, name))
        json_object_set_new(services, name,
                            json_pack("{si si si s{} s{} s{}}", "alerts", 0, "compared", 0,
                                      "differing", 0, "missingKeys", "unusedKeys",
                                      "unimportedRules"));
    return json_object_get(services, name);
}

static long long number(json_t *counts, const char *key)
{
    return json_integer_value(json_object_get(counts, key));
}

static void add(json_t *counts, const char *key, bool counted)
{
    if (counted)
        json_object_set_new(counts, key, json_integer(number(counts, key) + 1));
}

void wf_cli_add_evidence(json_t *services, const struct wf_import_merge *m,
                         const Wf__PastAlert *alert, const Wf__ReplayedAlert *result)
{
    const Wf__ImportReport *report = m->dump->report;
    bool compared = result->outcome != WF__REPLAY_OUTCOME__UNKNOWN;

    for (size_t i = 0; i < result->n_services; i++) {
        json_t *e = evidence_of(services, result->services[i]);
        add(e, "alerts", true);
        add(e, "compared", compared);
        add(e, "differing", compared && result->outcome != WF__REPLAY_OUTCOME__SAME);
        add(json_object_get(e, "unimportedRules"), result->unimported_rule,
            *result->unimported_rule != '\0');
        for (size_t k = 0; k < report->n_names; k++) {
            const Wf__ImportedName *n = report->names[k];
            if (!*n->old_name || strcmp(n->old_id, alert->integration) != 0)
                continue;
            add(json_object_get(e, "missingKeys"), n->old_name, !*n->key_id);
            add(json_object_get(e, "unusedKeys"), n->old_name,
                g_hash_table_contains(m->with_unused_key, n));
        }
    }
}

static bool is_enough(json_t *e)
{
    return number(e, "compared") >= WF_REPLAY_EVIDENCE_ALERTS &&
           100 * number(e, "compared") >= WF_REPLAY_EVIDENCE_PERCENT * number(e, "alerts");
}

static bool lacks_key(json_t *e)
{
    return json_object_size(json_object_get(e, "missingKeys")) > 0 ||
           json_object_size(json_object_get(e, "unusedKeys")) > 0;
}

void wf_cli_finish_evidence(json_t *services, const struct wf_setup *dump)
{
    const GPtrArray *items = wf_setup_section(dump, &wf__service__descriptor)->items;
    const char *name;
    json_t *e;

    for (unsigned i = 0; i < items->len; i++) {
        const Wf__Service *s = (void *)((struct wf_item *)items->pdata[i])->m;
        if (*s->policy)
            evidence_of(services, s->name);
    }
    json_object_foreach(services, name, e) json_object_set_new(
        e, "passed",
        json_boolean(is_enough(e) && number(e, "differing") == 0 && !lacks_key(e) &&
                     json_object_size(json_object_get(e, "unimportedRules")) == 0));
}

static void put_service(struct wf_cli *cli, const char *name, json_t *e)
{
    g_autoptr(GString) text = g_string_new("");
    const char *title;
    json_t *alerts;

    if (number(e, "alerts") == 0)
        g_string_printf(text, "%s: no past alerts", name);
    else
        g_string_printf(text, "%s: %lld of %lld alerts compared", name, number(e, "compared"),
                        number(e, "alerts"));
    if (number(e, "differing") > 0)
        g_string_append_printf(text, "; %lld would page differently", number(e, "differing"));
    else if (number(e, "alerts") > 0 && !is_enough(e))
        g_string_append(text, ", which is too few");
    json_object_foreach(json_object_get(e, "missingKeys"), title, alerts)
        g_string_append_printf(text, "; the integration \"%s\" has no key here", title);
    json_object_foreach(json_object_get(e, "unusedKeys"), title, alerts)
        g_string_append_printf(text, "; the key \"%s\" was never used", title);
    json_object_foreach(json_object_get(e, "unimportedRules"), title, alerts)
        g_string_append_printf(text, "; %s was not imported", title);
    wf_cli_put_clean(cli->out,
                     json_is_true(json_object_get(e, "passed")) ? "  ok     " : "  CHECK  ",
                     text->str, cli->printer.width);
}

void wf_cli_put_evidence(struct wf_cli *cli, json_t *services)
{
    bool keys_missing = false, in_doubt = false;
    const char *name;
    json_t *e;

    fputc('\n', cli->out);
    json_object_foreach(services, name, e)
    {
        if (g_str_has_suffix(name, "-suppressed") && !lacks_key(e))
            continue; // its alerts also count for the service that suppresses them
        put_service(cli, name, e);
        keys_missing |= lacks_key(e);
        in_doubt |= !is_enough(e) || json_object_size(json_object_get(e, "unimportedRules")) > 0;
    }
    if (keys_missing)
        wf_cli_put_clean(cli->out, "",
                         "Alerts without a valid key are refused. Add the senders' keys with "
                         "`watchfire import apply --keys` or `watchfire key create SERVICE "
                         "INTEGRATION --import`. Without --import, the key is new, and you must "
                         "give it to the sender. A key that you create counts after its first use.",
                         cli->printer.width);
    if (in_doubt)
        wf_cli_put_clean(cli->out, "",
                         "For more evidence, run in shadow mode with real traffic, and check "
                         "`watchfire report shadow` against the old pager.",
                         cli->printer.width);
}
