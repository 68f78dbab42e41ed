// SPDX-License-Identifier: Apache-2.0
// The kinds of `watchfire apply`, through their Create, Get, Update and Delete methods.
#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/normalize.h"
#include "config/terraform/drivers.h"

static const char *method(struct wf_tf_op *op, const char *verb)
{
    const char *kind = op->type->section->type->short_name;
    if (op->type->section->single)
        kind = "Settings";
    return wf_arena_printf(&op->arena, "%sService/%s%s", kind, verb, kind);
}

static json_t *by_name(const json_t *resource)
{
    return json_pack("{ss}", "name", wf_tf_text(resource, "name"));
}

static json_t *identified(json_t *resource)
{
    wf_tf_set(resource, "id", json_object_get(resource, "name"));
    return resource;
}

static json_t *resource_in(const struct wf_tf_op *op, const json_t *response)
{
    return identified(json_object_get(response, op->type->section->word));
}

static json_t *read_named(struct wf_tf_op *op, json_t *state)
{
    return resource_in(op, wf_tf_call_if_found(op, method(op, "Get"), by_name(state)));
}

static json_t *create_named(struct wf_tf_op *op, json_t *planned)
{
    return resource_in(op, wf_tf_call(op, method(op, "Create"),
                                      json_pack("{sO}", op->type->section->word, planned)));
}

// Only the planned fields are written, so that a change since the plan stays.
static json_t *update_named(struct wf_tf_op *op, json_t *prior, json_t *planned, json_t *fields)
{
    json_t *stored = NULL;
    (void)prior;
    if (json_array_size(fields) > 0)
        stored = resource_in(op, wf_tf_call(op, method(op, "Update"),
                                            json_pack("{sOs{sO}}", op->type->section->word, planned,
                                                      "update_mask", "paths", fields)));
    return stored || op->recorded ? stored : read_named(op, planned);
}

static void remove_named(struct wf_tf_op *op, json_t *state)
{
    wf_tf_call_if_found(op, method(op, "Delete"), by_name(state));
}

static void plan_named(struct wf_tf_op *op, json_t *prior, json_t *planned)
{
    if (wf_tf_flag(prior, "disabled") && !wf_tf_flag(planned, "disabled"))
        wf_tf_warn(op, "This enables a disabled resource",
                   "If somebody disabled it on purpose, add disabled to lifecycle.ignore_changes.");
    if (wf_tf_flag(prior, "paused") && !wf_tf_flag(planned, "paused"))
        wf_tf_warn(op, "This resumes a paused monitor",
                   "If somebody paused it on purpose, add paused to lifecycle.ignore_changes.");
    if (wf_tf_loses_secrets(op, prior, planned)) // replaces the secrets that refer to the ID
        json_object_set_new(planned, "id", wf_tf_unknown());
}

const struct wf_tf_driver wf_tf_named_driver = {.read = read_named,
                                                .create = create_named,
                                                .update = update_named,
                                                .remove = remove_named,
                                                .plan = plan_named,
                                                .import_id = "name"};

// Removes a name from the list. False if it was not there.
static bool take_field(json_t *fields, const char *name)
{
    for (size_t i = 0; i < json_array_size(fields); i++)
        if (strcmp(json_string_value(json_array_get(fields, i)), name) == 0)
            return json_array_remove(fields, i) == 0;
    return false;
}

static json_t *configured_fields(struct wf_tf_op *op, const json_t *planned)
{
    json_t *fields = wf_tf_keep(op, json_array());
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next) {
        const json_t *value = json_object_get(planned, a->name);
        if (a->field && value && !wf_tf_is_unknown(value) && strcmp(a->name, "name") != 0)
            json_array_append_new(fields, json_string(a->field->name));
    }
    return fields;
}

// --- lists ---

static json_t *list_all(struct wf_tf_op *op, const char *search)
{
    const struct wf_section *s = op->type->section;
    json_t *all = wf_tf_keep(op, json_array()), *page = NULL;
    do {
        page = wf_tf_call(op, s->list_method,
                          json_pack("{sissss}", "page_size", WF_PAGE_SIZE_MAX, "search", search,
                                    "page_token", wf_tf_text(page, "next_page_token")));
        json_array_extend(all, json_object_get(page, s->name));
    } while (*wf_tf_text(page, "next_page_token"));
    return all;
}

static json_t *read_list(struct wf_tf_op *op, json_t *config)
{
    (void)config;
    return wf_tf_keep(op, json_pack("{sO}", op->type->section->name, list_all(op, "")));
}

const struct wf_tf_driver wf_tf_list_driver = {.read = read_list};

// --- services and schedules, which can be renamed ---

static json_t *read_renamable(struct wf_tf_op *op, json_t *state)
{
    const char *name = wf_tf_text(state, "name");
    json_t *stored = read_named(op, state), *similar = stored ? NULL : list_all(op, name);
    for (size_t i = 0; i < json_array_size(similar); i++)
        if (wf_tf_contains(json_object_get(json_array_get(similar, i), "former_names"), name))
            return identified(json_array_get(similar, i));
    return stored;
}

// The rename comes last, so that the prior name is still right after a failure.
static json_t *update_renamable(struct wf_tf_op *op, json_t *prior, json_t *planned, json_t *fields)
{
    if (!take_field(fields, "name"))
        return update_named(op, prior, planned, fields);
    json_t *unrenamed = wf_tf_keep(op, json_copy(planned));
    wf_tf_set(unrenamed, "name", json_object_get(prior, "name"));
    take_field(fields, "former_names"); // the rename sets them
    update_named(op, prior, unrenamed, fields);
    return resource_in(op, wf_tf_call(op, method(op, "Rename"),
                                      json_pack("{ssss}", "name", wf_tf_text(prior, "name"),
                                                "new_name", wf_tf_text(planned, "name"))));
}

static void plan_service(struct wf_tf_op *op, json_t *prior, json_t *planned)
{
    wf_unix_ms now = wf_clock_unix_ms();
    identified(planned);
    if (wf_tf_time(prior, "maintenance_ends_at") > now &&
        wf_tf_time(planned, "maintenance_ends_at") <= now)
        wf_tf_warn(op, "This ends the service's maintenance",
                   "To keep it, omit maintenance_starts_at and maintenance_ends_at.");
}

static const char *const window_fields[] = {"maintenance_starts_at", "maintenance_ends_at"};

// Responders book, extend and end maintenance, and take a service live. That is no drift, so the state keeps what the
// configuration has last said. An import has no ID yet, and reads everything.
static json_t *read_service(struct wf_tf_op *op, json_t *state)
{
    json_t *stored = read_renamable(op, state);
    if (!stored || !*wf_tf_text(state, "id"))
        return stored;
    for (size_t i = 0; i < G_N_ELEMENTS(window_fields); i++)
        wf_tf_set(stored, window_fields[i], json_object_get(state, window_fields[i]));
    if (wf_tf_flag(state, "shadow") && !wf_tf_flag(stored, "shadow")) {
        wf_tf_set(stored, "shadow", json_true());
        wf_tf_warn(op,
                   wf_arena_printf(&op->arena, "Service %s stays live", wf_tf_text(stored, "name")),
                   "Somebody has taken it out of shadow mode. Remove shadow = true, or run "
                   "`watchfire service shadow`.");
    }
    return stored;
}

// The cluster may have other times than the state, so a new window is written whole.
static json_t *update_service(struct wf_tf_op *op, json_t *prior, json_t *planned, json_t *fields)
{
    bool starts = take_field(fields, window_fields[0]), ends = take_field(fields, window_fields[1]);
    for (size_t i = 0; (starts || ends) && i < G_N_ELEMENTS(window_fields); i++)
        json_array_append_new(fields, json_string(window_fields[i]));
    return update_renamable(op, prior, planned, fields);
}

const struct wf_tf_driver wf_tf_service_driver = {.read = read_service,
                                                  .create = create_named,
                                                  .update = update_service,
                                                  .remove = remove_named,
                                                  .plan = plan_service,
                                                  .import_id = "name"};

static void plan_schedule(struct wf_tf_op *op, json_t *prior, json_t *planned)
{
    (void)op;
    (void)prior;
    identified(planned);
}

const struct wf_tf_driver wf_tf_schedule_driver = {.read = read_renamable,
                                                   .create = create_named,
                                                   .update = update_renamable,
                                                   .remove = remove_named,
                                                   .plan = plan_schedule,
                                                   .import_id = "name"};

// --- maintenance ---

static bool repeats(const json_t *maintenance)
{
    return *wf_tf_text(maintenance, "monthly") ||
           json_array_size(json_object_get(maintenance, "hours")) > 0;
}

// Extending, ending or correcting a single window is no drift, so the state keeps its planned times. Nor is its
// absence: the cluster deletes a window when it is cancelled, and some time after it was ended.
static json_t *read_maintenance(struct wf_tf_op *op, json_t *state)
{
    json_t *stored = read_named(op, state);
    if (!stored && !op->failed && !repeats(state) &&
        wf_tf_time(state, "ends_at") > wf_clock_unix_ms()) {
        wf_tf_warn(op,
                   wf_arena_printf(&op->arena, "Maintenance %s was cancelled or ended",
                                   wf_tf_text(state, "name")),
                   "To book it again, change it or use -replace.");
        return state;
    }
    const json_t *planned =
        json_object_get(json_array_get(json_object_get(stored, "exceptions"), 0), "planned");
    if (!planned || repeats(stored) ||
        wf_tf_time(state, "ends_at") != wf_tf_time(planned, "ends_at"))
        return stored;
    // Without a start in the configuration, the window began when it was created.
    wf_tf_set(stored, "starts_at",
              wf_tf_time(state, "starts_at") ? json_object_get(planned, "starts_at") : NULL);
    wf_tf_set(stored, "ends_at", json_object_get(planned, "ends_at"));
    return stored;
}

static json_t *update_maintenance(struct wf_tf_op *op, json_t *prior, json_t *planned,
                                  json_t *fields)
{
    return read_named(op, prior) || json_array_size(fields) == 0
               ? update_named(op, prior, planned, fields)
               : create_named(op, planned);
}

const struct wf_tf_driver wf_tf_maintenance_driver = {.read = read_maintenance,
                                                      .create = create_named,
                                                      .update = update_maintenance,
                                                      .remove = remove_named,
                                                      .import_id = "name"};

// --- users, whom AccessService creates and removes ---

static int role_of(const json_t *user)
{
    return wf_parse_enum(&wf__role__descriptor, wf_tf_text(user, "role"));
}

static void grant_role(struct wf_tf_op *op, const json_t *prior, json_t *planned)
{
    json_t *request = json_copy(planned);
    if (!prior || role_of(planned) >= role_of(prior))
        json_object_del(request, "successor");
    if (prior) // for a new user, it shows whether a former user is back
        json_object_del(request, "display_name");
    if (!*wf_tf_text(request, "role"))
        json_object_set_new(request, "role", json_string("responder"));
    wf_tf_call(op, "AccessService/GrantRole", request);
}

static json_t *update_user(struct wf_tf_op *op, json_t *prior, json_t *planned, json_t *fields)
{
    bool role = take_field(fields, "role"), kind = take_field(fields, "kind");
    if (prior && (role || kind))
        grant_role(op, prior, planned);
    return update_named(op, prior, planned, fields);
}

static json_t *create_user(struct wf_tf_op *op, json_t *planned)
{
    if (read_named(op, planned)) // GrantRole would change that user's role
        wf_tf_error(op, "name", "User %s already exists. To manage that user, add an import block.",
                    wf_tf_text(planned, "name"));
    grant_role(op, NULL, planned);
    if (op->failed)
        return NULL;
    json_t *fields = configured_fields(op, planned);
    take_field(fields, "display_name");
    json_t *stored = update_user(op, NULL, planned, fields);
    return stored ? stored : identified(wf_tf_keep(op, by_name(planned))); // Terraform taints it
}

// Without a successor, RevokeRole leaves the user's shifts empty and suspends what the user set up.
const char *wf_tf_duty_of(struct wf_tf_op *op, const char *user)
{
    const json_t *effect = wf_tf_try(op, "AccessService/RevokeRole",
                                     json_pack("{sssb}", "name", user, "dry_run", true));
    const char *duty = json_string_value(json_array_get(json_object_get(effect, "left"), 0));
    const json_t *grant =
        json_array_get(json_object_get(json_object_get(effect, "orphans"), "grants"), 0);
    if (!duty && !grant)
        return effect ? NULL : op->last_error;
    return wf_arena_printf(
        &op->arena,
        "User %s is still needed (%s). Set successor and apply, or run `watchfire user "
        "remove %s --successor USER`.%s",
        user, duty ? duty : wf_tf_text(grant, "id"), user,
        duty ? wf_tf_advice(wf_reason_name(WF_WHY_STILL_USED)) : "");
}

static void remove_user(struct wf_tf_op *op, json_t *state)
{
    if (!read_named(op, state))
        return;
    const char *duty = op->recorded || *wf_tf_text(state, "successor")
                           ? NULL
                           : wf_tf_duty_of(op, wf_tf_text(state, "name"));
    if (duty)
        wf_tf_error(op, "", "%s", duty);
    for (bool more = true; more;)
        more = wf_tf_flag(wf_tf_call(op, "AccessService/RevokeRole", json_incref(state)), "more");
}

const struct wf_tf_driver wf_tf_user_driver = {.read = read_named,
                                               .create = create_user,
                                               .update = update_user,
                                               .remove = remove_user,
                                               .import_id = "name"};

// --- the cluster's settings, which always exist ---

static json_t *create_settings(struct wf_tf_op *op, json_t *planned)
{
    update_named(op, NULL, planned, configured_fields(op, planned));
    return read_named(op, planned); // only a read returns the heartbeat URL
}

static void remove_settings(struct wf_tf_op *op, json_t *state)
{
    (void)state;
    wf_tf_warn(
        op, "The cluster keeps its settings",
        "Terraform no longer manages them. To reset a setting, apply it with an empty value.");
}

const struct wf_tf_driver wf_tf_settings_driver = {.read = read_named,
                                                   .create = create_settings,
                                                   .update = update_named,
                                                   .remove = remove_settings,
                                                   .plan = plan_named,
                                                   .import_id = "name"};
