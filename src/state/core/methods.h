// SPDX-License-Identifier: Apache-2.0
// What the table of methods (state/core/method_table.h) says about a method, and who may call it. Any thread.
#ifndef WF_STATE_METHODS_H
#define WF_STATE_METHODS_H

#include "state/state.h"

#define WF_METHOD_PATH(service, method) "/watchfire.v1." #service "Service/" #method

// A token, session or certificate may call every method that its role and scopes allow. Any other credential needs
// its trait in the method's row.
// clang-format off
#define WF_METHOD_TRAITS(X) \
    X(CHAT)           /* a command, form or menu in a chat */ \
    X(BUTTON)         /* a button of an alert's card in a channel */ \
    X(LINK)           /* a page's personal link */ \
    X(SHARED_LINK)    /* a page's link in a shared channel */ \
    X(REPLY)          /* an SMS reply, a key in a call, or a button of the page in an app */ \
    X(HELD)           /* any of these five, for a deactivated user who keeps their duties */ \
    X(AUDITOR)        /* a viewer with the auditor permission */ \
    X(PROVISIONAL)    /* a login without a quorum */ \
    X(MCP_READ)       /* a token with either MCP scope */ \
    X(MCP_WRITE)      /* a token with the scope mcp:write */ \
    X(SERVER)         /* a server's certificate */ \
    X(OLD_CLIENT)     /* a client that is too old for the cluster */ \
    X(SPOOLED)        /* works without a quorum, through the spool */ \
    X(POST)           /* a post that a server without a quorum sends, if the user confirms that */ \
    X(REVOKES)        /* can end somebody's access, so it may use the disk's reserve */ \
    X(FREES_SPACE)    /* lets the state reuse its space, so it works on a full disk */ \
    X(ENDS)           /* ends or deletes something, so it works a little beyond the daily write limit */ \
    X(ESSENTIAL)      /* the cluster cannot work without it, so it is never skipped */ \
    X(REPAIRS)        /* works on a server that is parked, or cannot catch up */ \
    X(RAISES)         /* pages somebody: the operators are paged if an expired token calls it */ \
    X(MONITORS)       /* monitoring systems call it: the operators are told if an expired token does */ \
    X(PRIVATE_HIDDEN) /* works in a private incident, and its texts are hidden */ \
    X(PRIVATE_PAGE)   /* works in a private incident: the page gets no text, which becomes a note */ \
    X(PRIVATE_PUBLIC) /* works in a private incident, and its texts are meant for others */
// clang-format on

#define WF_TRAIT_POSITION(name) WF_TRAIT_BIT_##name,
enum { WF_METHOD_TRAITS(WF_TRAIT_POSITION) };
#define WF_TRAIT_VALUE(name) WF_TRAIT_##name = 1 << WF_TRAIT_BIT_##name,
enum wf_method_trait : uint32_t { WF_METHOD_TRAITS(WF_TRAIT_VALUE) };

// True if the command, or the method with that path, exists and has any of these traits.
bool wf_command_is(int command_case, uint32_t traits);
bool wf_method_is(const char *path, uint32_t traits);

// What a request is about, for the audit: the id of its incident, else its token or user. In place.
const char *wf_target_of(const ProtobufCMessage *request);

// Whether a role includes what the least one may do. INGEST may send events and nothing else, and
// UNSPECIFIED is asked of nobody.
bool wf_role_suffices(int role, int least);

// PERMISSION_DENIED for whoever has less than that role: NO_ROLE or ROLE_TOO_LOW.
int wf_check_role(const char *name, int role, int least, struct wf_err *err);

// Whether the caller may call the method of that path, which needs that role. PERMISSION_DENIED for
// a role that is too low, OUT_OF_SCOPE for a token that is not for the service, and PROVISIONAL_SESSION for
// what such a session cannot do. An auditor needs only the viewer role for a method with the trait AUDITOR.
int wf_check_call(const struct wf_principal *who, const char *path, int least, struct wf_err *err);

// The same for a principal that acts by chat, a link or a reply. It refuses a method that is not open to that
// kind of credential (OUT_OF_SCOPE), or to a deactivated user who keeps their duties (NO_ROLE).
int wf_check_credential(const struct wf_principal *who, int command_case, struct wf_err *err);

#endif
