// SPDX-License-Identifier: Apache-2.0
// Internals of the state machine: the writer and the command that it applies. Only src/state
// and src/query include this.
//
// A rule is a function of (op, request). It changes tables, appends events and sets op->response, or
// it refuses (state/core/refuse.h). A refusal takes back the rule's changes (state/core/db/undo.h).
// Failures of SQLite are kept in s->db and checked before the batch is committed, so rules need not
// check them.
#ifndef WF_STATE_MACHINE_H
#define WF_STATE_MACHINE_H

#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/limits.h"
#include "base/version.h"
#include "proto/arena.h"
#include "state/core/db/db.h"
#include "state/state.h"
#include "watchfire/internal/v1/command.pb-c.h"
#include "watchfire/v1/log.pb-c.h"

// The row of table meta, kept in memory because every batch reads and writes it.
struct wf_meta {
    uint64_t applied;
    uint64_t term;
    wf_unix_ms time;
    uint8_t digest[WF_HASH_SIZE];
    uint64_t last_seq;
    uint8_t head[WF_HASH_SIZE]; // of event last_seq
    uint64_t incidents;         // number declared; incidents are numbered from 1 and never deleted
    uint64_t tokens;            // number created
    uint64_t requests;          // number remembered, including deleted ones
    uint64_t audits;            // number written
    uint64_t refusals;          // number kept now
    uint64_t revoked_at;        // index at which a certificate was last revoked
    uint8_t cluster_id[16];
    bool genesis; // cluster_id is set
    char cluster_name[64];
    uint64_t incarnation, configuration; // of the recorded membership; 0: none
    int command_role;                    // least role that may declare incidents and command
};

// A cached caller.
struct wf_caller {
    uint64_t as_of; // wf_state.access at the lookup; 0: empty
    uint64_t token; // number of the token shown; 0: a certificate
    struct wf_principal who;
};

enum { WF_CALLERS = 64, WF_OWN_COMMAND_MAX = 64 + WF_NODE_NAME_MAX };

// The row of an event that is held back (decision 0131).
struct wf_event_row {
    int64_t seq, incident, at, kind; // incident -1: NULL
    size_t begin, len;               // of its bytes in wf_state.canonical
    uint8_t hash[WF_HASH_SIZE];
};

// Most events held back, and the bytes from which no further one is.
enum { WF_HELD_EVENTS = 8, WF_HELD_BYTES = 16 * 1024 };

// Limits for remembered requests. The values are WF_DEDUP_..., or less in a test.
struct wf_dedup {
    int64_t day_bytes;
    int64_t bytes;
    wf_unix_ms kept_ms;
    int64_t kept;
};

enum { WF_MEMO_SLOTS = 1024 };

// The cache of state/services/memo.h.
struct wf_memo {
    struct wf_arena arena;
    uint64_t edits; // of the database, when the slots were last emptied
    bool wasted;    // the arena has entries that are in no slot
    struct wf_memo_entry *slots[WF_MEMO_SLOTS];
};

struct wf_op;

struct wf_state {
    const struct wf_hooks *hooks; // state/core/hooks.h
    struct wf_db db;
    struct wf_meta meta;
    struct wf_memo memo;
    struct wf_arena arena;   // of the current command
    struct wf_buf canonical; // the events that are held back
    struct wf_buf results;   // of the last batch
    size_t *ends;            // end of each result of the batch in results
    unsigned ends_cap;
    struct wf_event_row held[WF_HELD_EVENTS]; // db.held.n of them
    struct wf_dedup dedup;
    int64_t gasp_ms; // WF_GASP_MS, or more in a test
    struct wf_slicing {
        int64_t alerts, pause_ms;
    } slicing;              // state/outbox/slices.h; zero except in a test
    struct wf_alone *alone; // of a private copy (state/degraded/alone.h); NULL: the cluster's state
    struct wf_change_order
        *planning;             // of a scratch copy (query/preview/change_plan.h); otherwise NULL
    wf_unix_ms oldest_request; // time of the oldest request that may be deleted by age; 0: none
    wf_unix_ms due;            // when the next thing falls due (state/core/due.h); INT64_MAX: none
    bool contested;            // an incident is contested (see the schema)
    bool due_changed;          // due and contested must be looked up again
    bool chat;                 // there may be a provider of a chat; false only saves looking
    uint64_t access;           // see wf_state_access(): when it grows, callers are looked up again
    uint64_t revocations;      // see wf_state_revocations()
    size_t people;             // of the alerts that this batch has worked on: see WF_ENTRY_PEOPLE
    uint64_t pages;            // see wf_state_pages()
    uint64_t moves;            // see wf_state_moves()
    uint64_t life, life_of;    // see wf_state_life(); life_of: its incarnation, 0: look it up
    uint8_t tick[WF_OWN_COMMAND_MAX];
    char node[WF_NODE_NAME_MAX + 1]; // see wf_state_set_node()
    wf_unix_ms started;              // see wf_state_set_started()
    int schema;                      // of the file
    int knows;         // newest schema of this program: WF_SCHEMA_VERSION, or less in a test
    uint32_t all_know; // newest schema known to all members, while this node leads; 0: unknown
    uint8_t raise[WF_OWN_COMMAND_MAX]; // the command that raises the schema, made when needed
    // False saves the queries of rules that nobody uses. Nodes may differ in these, so nothing else
    // may follow from them.
    struct {
        bool silences, routes, leaders, causes, drills, site, unended, skips, maintenance;
    } may_have;
    // Of the spool's item that was merged last: see wf_spooled_heed().
    struct wf_heeded {
        char person[WF_USER_NAME_MAX + 1];
        int64_t alert;
        uint64_t page; // the answered page, if it has several alerts: its alias, or else its number
    } heeded;
    void (*on_busy)(void *ctx); // see wf_state_on_busy()
    void *busy_ctx;
    void (*trace)(const Wf__SkippedWork *work); // see struct wf_state_batch
    struct wf_skip_frame *traced;               // the innermost work (state/core/skips.h)
    bool first_pass, must_repeat;               // of the entry: see state/core/db/undo.h
    void (*after_rule)(struct wf_op *op);       // may still refuse; NULL except in a test
    struct wf_caller callers[WF_CALLERS];
    char *dir;            // NULL: in memory
    _Atomic bool damaged; // see wf_state_damaged()
};

// What the changes of one change set share (state/change_sets/changes.h).
struct wf_bulk {
    int64_t kind, things, own; // resources of that kind, and the caller's; kind 0: not counted
    int64_t users;             // 0: not counted
};

// One command being applied.
struct wf_op {
    struct wf_state *s;
    struct wf_arena *arena;
    wf_unix_ms time;
    uint64_t via; // the member through which the command came
    const Wf__Command *cmd;
    struct wf_undo *undo;           // state/core/db/undo.h; NULL outside a rule
    const Wf__SpoolItem *spooled;   // that is being merged, or NULL
    Wf__NoQuorumPost *no_quorum;    // marks its events: see state/incident/spooled_post.h
    Wf__Actor self;                 // the caller, as in the state at this index
    const Wf__Actor *actor;         // points to self
    const struct wf_principal *who; // the caller with scopes and token
    const char *display;            // the actor's name for announcements
    const char *contact;            // the contact method by which the caller acts, or NULL
    const char *within;             // path of the message being checked, such as "team."; or ""
    bool dry;                       // a dry run: see wf_apply_command()
    bool by_admin;                  // an admin acts for somebody else: see wf_as_admin()
    bool answer_counted;            // an acknowledgement or other answer has changed its alert
    bool pages;                     // a contact has become due: see wf_due_settle_pages()
    unsigned work;                  // done so far, counted in things that were due
    size_t spent;                   // bytes of its events: see state/core/allowance.h
    size_t shifts;                  // worked out so far
    struct wf_bulk *bulk;           // not NULL in a change set, where nobody reads the response
    struct wf_impacts
        *impacts; // state/oncall/shift_report.h; NULL: the response has no shift report
    // The shifts before the command or timer (state/oncall/shift_journal.h); NULL outside a rule.
    struct wf_shift_journal *journal;
    int64_t changes_work;   // see wf_changes_charge()
    wf_unix_ms defer_until; // not 0: wf_alert_go_on() leaves the alert to a tick at this time
    wf_unix_ms due_at;      // when the thing that is being settled was due
    Wf__Incident *incident; // loaded by the rule, or NULL
    int64_t request_caller; // id in table request_callers; 0: not there yet
    // The private incident that the rule may use, because the request's texts are hidden; or 0.
    uint64_t private_incident;
    const Wf__Actor *leasing; // the alerts that this sender opens get a lease afterwards
    bool from_prometheus;     // Alert.from_prometheus of the signal that is being taken in
    const char *wait_route;   // Alert.wait_route of the next new alert, which clears it; or NULL
    Wf__Result result;
    Wf__ErrorDetail detail;
    const ProtobufCMessage *response; // response of a successful command
    char near_limit[200];             // state/core/near.h; "": none
    bool newly_near;                  // this command has come near it
};

// True once the cluster has migrated to that schema version. Until then a rule must do exactly what
// the previous release does, because both apply the same log.
static inline bool wf_has_schema(const struct wf_op *op, int version)
{
    return op->s->schema >= version;
}

// Returns a limit that schema 3 has raised.
static inline int wf_raised_limit(const struct wf_op *op, int before, int after)
{
    return wf_has_schema(op, WF_SCHEMA_3) ? after : before;
}

// Provisional numbers have eleven digits.
#define WF_PROVISIONAL INT64_C(10000000000)

// Returns the post that is being merged, if a node has accepted it without a quorum; or NULL.
static inline const Wf__SpooledPost *wf_accepted_post(const struct wf_op *op)
{
    return op->spooled && op->spooled->post && !op->spooled->post->draft ? op->spooled->post : NULL;
}

// Returns when the command was given.
static inline wf_unix_ms wf_when(const struct wf_op *op)
{
    return op->spooled && op->spooled->at_ms < op->time ? op->spooled->at_ms : op->time;
}

// Reads all cached data from the file again, after opening, installing or a failure.
void wf_state_load(struct wf_state *s);

// Read and write the row of table meta. Failures are kept in db.
void wf_meta_load(struct wf_db *db, struct wf_meta *m);
void wf_meta_save(struct wf_db *db, const struct wf_meta *m);

// Copies the database of from into to, as for an image. to is a connection to a new file or an
// older image, and fd (-1: none) is the same file, which is written to disk step by step. Does not
// sync. For image.c, and for the simulator, whose files are not POSIX files.
int wf_state_image_copy(struct wf_db *to, struct wf_db *from, int fd, struct wf_err *err);

// Creates a message in the arena: Wf__Task *t = WF_NEW(op->arena, Wf__Task, wf__task__init).
#define WF_NEW(arena_, type, init)                                                                 \
    ({                                                                                             \
        typeof(type) *new_ = wf_arena_alloc(arena_, sizeof *new_);                                 \
        init(new_);                                                                                \
        new_;                                                                                      \
    })

// Creates the response of a command, and returns it.
#define WF_ANSWER(op_, type, init)                                                                 \
    ((type *)((op_)->response = &WF_NEW((op_)->arena, type, init)->base))

#endif
