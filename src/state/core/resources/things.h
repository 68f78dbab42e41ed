// SPDX-License-Identifier: Apache-2.0
// What people configure: teams, and what comes after them. All kinds are made, changed, deleted and
// read by the functions here, which go by the descriptors of their messages. A kind adds its row in
// proto/kinds.h, its .proto file by the pattern of team.proto, and a struct wf_kind.
//
// Decided here:
// - A kind's message has name, display_name, revision and updated_at. An update changes all fields
//   but the name and the last two.
// - Everybody reads, responders create. Whom the field manager names changes and deletes, and so
//   does an admin, which the record then says. Whoever makes a thing is its manager, unless another
//   one is named. The owners of what it belongs to can remove it (state/core/resources/ownership.h).
// - Each change is an event with the thing as it is afterwards, or was when it was deleted, and a
//   line in the audit.
// - Users that a thing names must be there when it is changed to name them. Whose role is taken away
//   later stays in it, and the record says where (wf_things_naming()).
// - Things that a thing names must be there, and cannot be deleted while it does.
// - At most wf_capacity_of() of a kind, of which one caller creates a fifth. How large one
//   can be follows from the limits of its fields.
#ifndef WF_STATE_THINGS_H
#define WF_STATE_THINGS_H

#include "proto/kinds.h"
#include "state/core/machine.h"
#include "state/core/methods.h"

struct wf_kind {
    const ProtobufCServiceDescriptor *service; // its methods: create, update, delete, get, list
    const ProtobufCMessageDescriptor *type;
    // Fields that name users or other things, one or a list: "manager", "layers.users".
    struct wf_naming {
        const char *field;
        bool on_call;               // the users need a role with which they can act
        const struct wf_kind *kind; // of the things; NULL: users
        bool optional; // they can be deleted, and their kind then takes them out of this field
    } names[9];
    // Whoever may change the service in its field "service" may change it. It has no manager.
    bool owned_by_service;
    // Refuses what does not fit in the fields that only this kind has. A new thing has revision 0.
    void (*check)(struct wf_op *op, ProtobufCMessage *thing);
    // Called when an Update request has passed its checks, before the thing is stored. mask may be NULL.
    // Returns the event's text if the update does more than change fields, and otherwise NULL. Such an
    // update is recorded even if no field changes. May be NULL.
    const char *(*updating)(struct wf_op *op, const ProtobufCMessage *thing,
                            const Google__Protobuf__FieldMask *mask);
    // True if the caller may change and delete the thing without owning it. May be NULL.
    bool (*is_shared)(struct wf_op *op, const ProtobufCMessage *thing);
    // Called after a Create, Update or Delete request has succeeded and has its op->response. before and after are
    // as for changed(). May be NULL.
    void (*finish)(struct wf_op *op, const ProtobufCMessage *request, const void *before,
                   const void *after);
    // Refuses to delete a thing. May be NULL.
    bool (*may_go)(struct wf_op *op, const char *name);
    // Does what follows from a change. before is NULL for a new thing, after for a deleted one. May be
    // NULL.
    void (*changed)(struct wf_op *op, const void *before, const void *after);
    // Fills in the field "condition" for Get and List. It is never stored. May be NULL.
    void (*complete)(struct wf_state_reader *r, ProtobufCMessage *thing);
    // Returns the current name of a thing that may have been renamed, for errors. May be NULL.
    const char *(*current_name)(struct wf_db *db, struct wf_arena *a, const char *name);
};

// wf_kind_team and so on, each in a file of its own.
#define WF_KIND_DECLARE(Kind, Kinds, kind, ...) extern const struct wf_kind wf_kind_##kind;
WF_KINDS(WF_KIND_DECLARE, )

// Returns what people call the kind, such as "service".
const char *wf_kind_word(const struct wf_kind *k);

// Returns the kind whose things have that type, or NULL.
const struct wf_kind *wf_kind_of_type(const struct wf_state *s,
                                      const ProtobufCMessageDescriptor *type);

// False for a thing's name, and for the fields that the cluster sets.
bool wf_thing_field_changes(const ProtobufCMessageDescriptor *d, const ProtobufCFieldDescriptor *f);

// Finds a thing by its name; NULL: there is none. In the arena.
ProtobufCMessage *wf_thing_find(struct wf_db *db, struct wf_arena *a, const struct wf_kind *k,
                                const char *name);
// The same by message type, for state/core, which may not refer to the kinds above it.
ProtobufCMessage *wf_thing_of_type(struct wf_db *db, struct wf_arena *a,
                                   const ProtobufCMessageDescriptor *type, const char *name);
// The same for a kind and a name, such as "service web".
ProtobufCMessage *wf_thing_of_subject(struct wf_op *op, const char *subject);
// Returns the first name of the kind behind after, in the arena; NULL: there is none.
const char *wf_thing_after(struct wf_db *db, struct wf_arena *a, const struct wf_kind *k,
                           const char *after);
// Like wf_thing_find(), for a request's field that names it; refuses with UNKNOWN_NAME if there is none.
ProtobufCMessage *wf_need_thing(struct wf_op *op, const struct wf_kind *k, const char *field,
                                const char *name);
// The same for a thing that the caller may change; refuses with NOT_MANAGER, too.
ProtobufCMessage *wf_need_own_thing(struct wf_op *op, const struct wf_kind *k, const char *field,
                                    const char *name);
// The same for a read: NOT_FOUND if there is none.
int wf_thing_get(struct wf_state_reader *r, const struct wf_kind *k, const char *name,
                 ProtobufCMessage **out, struct wf_err *err);

// Returns a thing's revision; 0: there is none.
uint64_t wf_thing_revision(struct wf_db *db, const struct wf_kind *k, const char *name);

// Returns the first name behind after among the things of kind by that name this one, or NULL.
const char *wf_thing_named_by(struct wf_op *op, const struct wf_kind *k, const char *name,
                              const struct wf_kind *by, const char *after);

// The rules of each kind's requests.
void wf_thing_create(struct wf_op *op, const void *request);
void wf_thing_update(struct wf_op *op, const void *request);
void wf_thing_delete(struct wf_op *op, const void *request);

// Stores a new thing that another rule has built and checked, and records that. No limit applies.
void wf_thing_add(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing,
                  const char *sentence);

// Stores a thing that another rule has changed and checked, and puts that on the record.
void wf_thing_replace(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing,
                      const char *sentence);

// Stores a checked thing under its new name, with an event. The things that name it get the new name and keep their
// revisions. No kind's changed() is called.
void wf_thing_rename(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing,
                     const char *old_name);

// Stores a thing under its old revision, without an event. Nothing follows from the change.
void wf_thing_amend(struct wf_op *op, const struct wf_kind *k, const ProtobufCMessage *thing);

// The same for a change of fields that the cluster derives from another thing. The kind's changed() is called.
void wf_thing_derive(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing);

// Calls each with every thing of the kind, which it may change or delete. The arena is taken back after each.
void wf_things_each(struct wf_op *op, const struct wf_kind *k,
                    void (*each)(struct wf_op *op, ProtobufCMessage *thing, int64_t n), int64_t n);

// Deletes a thing that nothing names, without any check.
void wf_thing_drop(struct wf_op *op, const struct wf_kind *k, ProtobufCMessage *thing,
                   const char *sentence);

// Answers a kind's Get or List request.
int wf_things_query(struct wf_state_reader *r, const ProtobufCMessage *request,
                    ProtobufCMessage **out, struct wf_err *err);

// Answers ListDependents.
int wf_query_dependents(struct wf_state_reader *r, const Wf__ListDependentsRequest *req,
                        ProtobufCMessage **out, struct wf_err *err);

// Append the event and the audit's line of a change: WF__CONFIG_ACTION__.... A thing that is not deleted
// gets its new revision and time. For all that ConfigChanged can hold.
void wf_thing_event(struct wf_op *op, int action, ProtobufCMessage *thing, const char *sentence);

// "team runtime, team web and 3 more": what names that user; "": nothing does. In the arena.
const char *wf_things_naming(struct wf_op *op, const char *user);

#endif
