// SPDX-License-Identifier: Apache-2.0
// Every reason that an error may give, one row each. A row makes the reason (base/reason.h) and its line
// in docs/errors.md:
//   X(reason, codes it comes with, what it means, what to do)
#ifndef WF_BASE_REASON_TABLE_H
#define WF_BASE_REASON_TABLE_H

// clang-format off
// GROUP(rows, heading, text below it)
#define WF_REASON_GROUPS(GROUP) \
    GROUP(WF_REASONS_THE_STATE_MACHINE, "The state machine", "") \
    GROUP(WF_REASONS_THE_PAGER, "The pager", "") \
    GROUP(WF_REASONS_THE_FRONT, "The front: who calls, and what a node can take on", "") \
    GROUP(WF_REASONS_THE_CLUSTER, "The cluster", "") \
    GROUP(WF_REASONS_CONNECTIONS, "Connections", "What a client, or a node that dials another, learns before any call; in the log of the one who was dialled\nstand the same words.") \
    GROUP(WF_REASONS_ON_ONE_MACHINE, "On one machine", "What `watchfired` ends with (the exit codes are in [operations.md](operations.md)), and what `watchfire` finds\nout by itself. None of these is the answer of a call.") \
    GROUP(WF_REASONS_BETWEEN_NODES, "Between nodes", "A node that refuses another one's link says why in its log, as `peer refused`: once, and again after an\nhour if it goes on. It dials a peer whose address leads to another node ever more seldom, each 15 seconds in the end.")

#define WF_REASONS_THE_STATE_MACHINE(X) \
    X(ACCESS_CHANGED, "UNAVAILABLE", \
      "a certificate was revoked while the request was under way, through a node that did not know of it yet; nothing was done", \
      "try again; `watchfire` and the client library do so by themselves") \
    X(ALREADY_HOLDER, "FAILED_PRECONDITION", \
      "the role is offered to, or claimed by, who holds it", \
      "nothing: they have it") \
    X(BAD_NAME, "INVALID_ARGUMENT", \
      "not the name of a user, node, region or service", \
      "1 to 63 lower-case letters, digits, `-`, `_`, `.`; scopes as `IncidentService`") \
    X(BAD_PLAN, "FAILED_PRECONDITION", \
      "the node that took the request made no shifts that fit a schedule's rules: its clock or its version is off", \
      "ask another node, and look at that one") \
    X(BAD_RULE, "INVALID_ARGUMENT", \
      "a schedule's rule has no time or unit that can be read", \
      "write times like `2026-12-07T09:00` and `09:00`") \
    X(BAD_PAGE_TOKEN, "INVALID_ARGUMENT", \
      "`page_token` is not one an answer gave", \
      "begin at the first page") \
    X(BAD_SERIAL, "INVALID_ARGUMENT", \
      "a certificate's serial number has other than hexadecimal digits", \
      "as `openssl x509 -noout -serial -in FILE` prints it, or give the file to `watchfire cluster revoke`") \
    X(BAD_URL, "INVALID_ARGUMENT", \
      "neither `https://` nor `http://`", \
      "give a whole address") \
    X(CLAIM_OPEN, "ALREADY_EXISTS", \
      "somebody claims the role already", \
      "wait until it holds or is refused") \
    X(CLUSTER_EXISTS, "ALREADY_EXISTS", \
      "the cluster was created before", \
      "join it instead") \
    X(COMMAND_NEVER_VACANT, "FAILED_PRECONDITION", \
      "command cannot be released", \
      "offer it to somebody") \
    X(COMMAND_NEWER, "FAILED_PRECONDITION", \
      "the log has a command of a newer version; the node stops", \
      "install the newer `watchfired`") \
    X(DAY_WRITTEN, "RESOURCE_EXHAUSTED", \
      "this user has written as much as one may in a day: 4 GiB, a viewer 1 MiB; nothing was done. Tokens with fewer rights than their owner are counted apart, by their role", \
      "find and stop what writes so much; the message says in how many seconds there is room for more. An admin gives a whole day's at once by setting the user's role again") \
    X(DRAFT_FINDINGS, "FAILED_PRECONDITION", \
      "the draft promises a time, presumes a cause or shifts blame; `findings` has the passages", \
      "rewrite, or post with `override_findings`") \
    X(ILLEGAL_EDGE, "FAILED_PRECONDITION", \
      "the incident's state does not go there, or is not the one that the request says in `from`", \
      "the message names the states it goes to") \
    X(INCIDENT_RESOLVED, "FAILED_PRECONDITION", \
      "not for a resolved incident", \
      "reopen it: whoever does takes command") \
    X(INVALID_UTF8, "INVALID_ARGUMENT", \
      "text is not UTF-8, or has a NUL; the message names the byte", \
      "send UTF-8") \
    X(KIND_CHANGED, "INVALID_ARGUMENT", \
      "a user cannot become a service, nor the reverse", \
      "remove it first") \
    X(LAST_ADMIN, "FAILED_PRECONDITION", \
      "nobody could administer the cluster any more", \
      "make somebody else admin first") \
    X(QUORUM_NEEDS_IT, "FAILED_PRECONDITION", \
      "a node's revocation would reach into the future and take the quorum, so nobody could replace the node", \
      "if the nodes' clocks are right, add `--time-is-right`; else set them first") \
    X(MALFORMED, "INVALID_ARGUMENT", \
      "not a message of that type", \
      "regenerate the client from the protocol") \
    X(MISLEADING_NAME, "INVALID_ARGUMENT", \
      "a display name with parentheses, which the record puts around rights, with characters that nobody sees, or one that another user is called by; or a new user's name that another is displayed as; or a name of the pager or a routing key", \
      "choose another name") \
    X(NODES_ONLY, "PERMISSION_DENIED", \
      "a command of the cluster itself", \
      "none") \
    X(NAME_EXISTS, "ALREADY_EXISTS", \
      "a thing of that kind has that name", \
      "update it, or choose another name") \
    X(NOTHING_TO_CHANGE, "INVALID_ARGUMENT", \
      "everything already is as asked", \
      "nothing") \
    X(NOT_CHANGEABLE, "INVALID_ARGUMENT", \
      "`update_mask` names a field that the request does not change, or a user is known whose `display_name` was given with a role", \
      "name others; the message lists them") \
    X(NOT_A_GROUP_ROLE, "INVALID_ARGUMENT", \
      "only operations has groups", \
      "leave `group` empty") \
    X(NOT_A_PERSON, "INVALID_ARGUMENT", \
      "a program cannot hold a role of an incident, nor be in a team", \
      "name a person") \
    X(NO_PROMPT, "FAILED_PRECONDITION", \
      "the commander is not asked that now", \
      "look again: `watchfire ic loop`") \
    X(NO_POSTMORTEM, "NOT_FOUND", \
      "the incident was never resolved, so it has no post-mortem", \
      "resolve it first") \
    X(PARTS_MISSING, "FAILED_PRECONDITION", \
      "a post-mortem is published with all three parts", \
      "write them: `watchfire postmortem write`") \
    X(UNKNOWN_ACTION, "NOT_FOUND", \
      "no action of that number", \
      "`watchfire postmortem show` lists them") \
    X(IS_A_DRILL, "FAILED_PRECONDITION", \
      "a drill has nothing to do with real alerts, real incidents, customers, or people who do not take part", \
      "if something is really wrong, declare an incident") \
    X(NOT_A_DRILL, "NOT_FOUND", \
      "the incident is a real one", \
      "`watchfire drill list` has the drills") \
    X(NOT_COMMANDER, "PERMISSION_DENIED", \
      "the commander's to decide; `holder` is who that is", \
      "ask them, or claim the command if they are gone") \
    X(NOT_HELD, "FAILED_PRECONDITION", \
      "nobody holds the role", \
      "claim it") \
    X(NOT_HOLDER, "PERMISSION_DENIED", \
      "the holder's to decide; `holder` is who that is", \
      "ask them") \
    X(NOT_MANAGER, "PERMISSION_DENIED", \
      "the manager's to decide; `holder` is who that is", \
      "ask them, or an admin") \
    X(NOT_ONE_LINE, "INVALID_ARGUMENT", \
      "a control character in a text of one line", \
      "write it on one line") \
    X(NOT_RESOLVED, "FAILED_PRECONDITION", \
      "a RESOLVED post before the incident is resolved, or of a duplicate, which goes on as another incident", \
      "resolve it first; post in the one that goes on") \
    X(NO_ACTOR, "UNAUTHENTICATED", \
      "the command names no caller", \
      "authenticate") \
    X(NO_CLAIM, "FAILED_PRECONDITION", \
      "there is no claim to refuse or take back; it ends when the holder does anything in the incident", \
      "look again") \
    X(NO_OFFER, "FAILED_PRECONDITION", \
      "there is no offer, or it is somebody else's", \
      "ask the holder or, of a vacant role, the commander for one") \
    X(NOT_ON_CALL, "FAILED_PRECONDITION", \
      "who offers or swaps hours is not on call then", \
      "`watchfire schedule show` has the hours") \
    X(OFFER_LAPSED, "FAILED_PRECONDITION", \
      "the offer lapsed, and the role has not changed hands since; the message says when", \
      "ask for a new one") \
    X(OFFER_OPEN, "ALREADY_EXISTS", \
      "the role is offered already; the message says to whom and until when", \
      "wait, or withdraw that offer (`watchfire ic withdraw INC-1`, `watchfire role withdraw INC-1 ROLE`)") \
    X(OLD_TIME_ZONES, "FAILED_PRECONDITION", \
      "a command of the cluster itself: the node has older time zones than a schedule was planned with", \
      "install the newer `tzdata` on it") \
    X(ON_CALL, "FAILED_PRECONDITION", \
      "the caller has the pager already", \
      "nothing") \
    X(OTHER_RECORD, "FAILED_PRECONDITION", \
      "the record has no event of the seq to go on after, or of a read's `min_seq`, or another one: the cluster was restored from a backup since", \
      "read the record again from an event that it still has: `watchfire log show`") \
    X(OUT_OF_RANGE, "INVALID_ARGUMENT", \
      "a number outside its range; `limit` is the nearest bound", \
      "choose one within") \
    X(OVERLAPS, "ALREADY_EXISTS", \
      "another override has these hours; the message names it, `holder` is whom it puts on call", \
      "take that one back, or choose other hours") \
    X(RECIPIENT_ROLE, "FAILED_PRECONDITION", \
      "who shall hold this lacks the access role for it", \
      "an admin gives it with `watchfire user set`") \
    X(REQUEST_ID_REUSED, "ALREADY_EXISTS", \
      "the request id was used for another request", \
      "if this was a repetition, it is done; choose a new id only for a new request") \
    X(REQUEST_IDS_FULL, "RESOURCE_EXHAUSTED", \
      "the request ids that one caller used within ten minutes take a gigabyte, and none of them may be forgotten yet; nothing was done, and others are not held back", \
      "write more slowly, or spread the work over several users") \
    X(REQUIRED, "INVALID_ARGUMENT", \
      "a field is missing", \
      "fill it") \
    X(ROLE_TOO_LOW, "PERMISSION_DENIED", \
      "the caller's access role does not allow it", \
      "ask an admin") \
    X(SAME_INCIDENT, "INVALID_ARGUMENT", \
      "an incident cannot be merged into itself", \
      "name the one that goes on") \
    X(SCHEMA_NEWER, "FAILED_PRECONDITION", \
      "the state file is of a newer version", \
      "install the newer `watchfired`") \
    X(SCHEMA, "DATA_LOSS", \
      "a state image is no state of ours", \
      "fetch it again") \
    X(STATE_DAMAGED, "DATA_LOSS", \
      "the node's disk has damaged its state: the node ends and makes it anew", \
      "ask another node") \
    X(IMAGE_DAMAGED, "DATA_LOSS", \
      "a state image is not as it was written", \
      "fetch it again") \
    X(UPGRADE_PENDING, "FAILED_PRECONDITION", \
      "the request uses a feature that needs every node to run the new version", \
      "finish the upgrade first: `watchfire cluster status` shows each node's version") \
    X(SCHEMA_REACHED, "ALREADY_EXISTS", \
      "a command of the cluster itself: the state has that version already", \
      "nothing") \
    X(SECRET_GONE, "ALREADY_EXISTS", \
      "a repeated request made a token the first time; its secret was in that answer alone", \
      "revoke the token that the message names, and make another with a new request id") \
    X(SECRET_REUSED, "ALREADY_EXISTS", \
      "that secret is a token's already", \
      "draw a new one") \
    X(STALE_EPOCH, "ABORTED", \
      "the role has changed hands since; `holder` and `epoch` are the present ones", \
      "look again, then decide again") \
    X(CHANGES_TOO_OFTEN, "RESOURCE_EXHAUSTED", \
      "change sets of users who are no admins have had their share of the cluster's time, dry runs included; nothing was done", \
      "try again after the seconds that the message names; watchfire apply does that") \
    X(NOT_STAGED, "ABORTED", \
      "a change set has another number of changes than the request says, or was dropped", \
      "stage it again under a new name") \
    X(STALE_REVISION, "ABORTED", \
      "somebody has changed the thing since the `revision` that was sent", \
      "look again, then change it again") \
    X(TASK_CLOSED, "FAILED_PRECONDITION", \
      "a closed task stays closed", \
      "add a new one") \
    X(TICKET_EXISTS, "ALREADY_EXISTS", \
      "the incident has that vendor's ticket already", \
      "update it") \
    X(TOKEN_EXPIRED, "UNAUTHENTICATED", \
      "the token or session has ended", \
      "make a new one, or log in again") \
    X(TOKEN_REVOKED, "UNAUTHENTICATED", \
      "the token or session, or what it was made with, was revoked, or its owner removed", \
      "ask for a new one") \
    X(TOO_LATE, "UNAVAILABLE", \
      "the request has waited for so long that its sender may have said something newer since; nothing was done", \
      "try again; `watchfire` and the client library do so by themselves") \
    X(TOO_LONG, "INVALID_ARGUMENT", \
      "more bytes than `limit`", \
      "shorten it; more belongs behind a link") \
    X(TOO_MANY, "INVALID_ARGUMENT, RESOURCE_EXHAUSTED, FAILED_PRECONDITION", \
      "more items than `limit`", \
      "use fewer, or close or remove some") \
    X(TWICE, "INVALID_ARGUMENT", \
      "a list names the same thing twice", \
      "name it once") \
    X(UNKNOWN_ENUM, "INVALID_ARGUMENT", \
      "an enum value this version does not know", \
      "use a known one, or a newer server") \
    X(UNKNOWN_FIELD, "INVALID_ARGUMENT", \
      "a request, or its `update_mask`, has a field that this version does not know; `field` has its path, in binary with its number", \
      "spell it as the protocol does; ask a newer node, or with an older client") \
    X(UNKNOWN_EVENT, "NOT_FOUND", \
      "the incident has no event of that seq", \
      "list its events") \
    X(UNKNOWN_GROUP, "NOT_FOUND", \
      "no such group of operations", \
      "the commander makes one by offering it") \
    X(UNKNOWN_INCIDENT, "NOT_FOUND", \
      "no such incident", \
      "list them") \
    X(UNKNOWN_MEMBER, "NOT_FOUND", \
      "no member has that name", \
      "`watchfire cluster status` lists them") \
    X(UNKNOWN_NAME, "NOT_FOUND", \
      "nothing of that kind has that name", \
      "list them") \
    X(UNKNOWN_SITREP, "NOT_FOUND", \
      "no sitrep of that number", \
      "list them") \
    X(UNKNOWN_TASK, "NOT_FOUND", \
      "no task of that number", \
      "see the brief") \
    X(UNKNOWN_TICKET, "NOT_FOUND", \
      "the incident has no such ticket with that vendor", \
      "add it") \
    X(UNKNOWN_TOKEN, "NOT_FOUND, UNAUTHENTICATED", \
      "no such token; the caller's own, when it is UNAUTHENTICATED", \
      "list them; make a new one") \
    X(UNKNOWN_USER, "NOT_FOUND", \
      "no such user", \
      "an admin adds one with `watchfire user set`")

#define WF_REASONS_THE_PAGER(X) \
    X(ADDRESS_TAKEN, "ALREADY_EXISTS", \
      "the person has this contact already, or the phone number is somebody else's", \
      "`watchfire contact list` shows whose it is") \
    X(ALERT_RESOLVED, "FAILED_PRECONDITION", \
      "the alert is over", \
      "nothing; if it is back, trigger a new one") \
    X(AMBIGUOUS_NAME, "INVALID_ARGUMENT", \
      "a user, team, schedule or service have the same name", \
      "say which: `team:runtime`") \
    X(BAD_CONTACT, "INVALID_ARGUMENT", \
      "the address does not fit the channel", \
      "write phone numbers as `+15551230100`") \
    X(CANNOT_MERGE, "FAILED_PRECONDITION", \
      "the other alert cannot page in place of this one", \
      "merge into an alert that is urgent, not silenced and not merged itself") \
    X(HAS_INCIDENT, "ALREADY_EXISTS", \
      "the alert belongs to an open incident", \
      "join that one, or declare another without the alert") \
    X(IS_A_CALL, "FAILED_PRECONDITION", \
      "this works for alerts of services, and not for calls", \
      "make another call: watchfire page") \
    X(BAD_MATCHER, "INVALID_ARGUMENT", \
      "a matcher or its regular expression cannot be read, or a silence would match every alert", \
      "write it like env=prod or host=~db[0-9]+") \
    X(DEPENDENCY_CYCLE, "INVALID_ARGUMENT", \
      "a service would depend on itself", \
      "take one of the dependencies that the message names away") \
    X(NOBODY_TO_PAGE, "FAILED_PRECONDITION", \
      "none of those who were called has a contact that can be paged", \
      "call somebody else, or ring them") \
    X(ORPHANED, "FAILED_PRECONDITION", \
      "the contact or the provider was set up with an access that has been revoked, and acts in nobody's name", \
      "`watchfire grant list`; adopt what you trust, and end the rest") \
    X(NOT_OWNER, "PERMISSION_DENIED", \
      "the contact or the post-mortem is somebody else's", \
      "ask its owner") \
    X(NOT_VERIFIED, "FAILED_PRECONDITION", \
      "the contact is disabled, or its code was not entered", \
      "`watchfire contact verify`") \
    X(NO_PROVIDER, "FAILED_PRECONDITION", \
      "no provider carries that channel", \
      "an admin adds one with `watchfire provider create`") \
    X(PROVIDER_CHANGED, "FAILED_PRECONDITION", \
      "the provider that has sent the request is deleted or disabled, or has another secret by now; nothing was done", \
      "send it again, or answer with `watchfire alert`") \
    X(PAGE_EXPIRED, "FAILED_PRECONDITION", \
      "the page is older than a day, or its contact is disabled or gone", \
      "answer with `watchfire alert`") \
    X(CHECKLIST_OPEN, "FAILED_PRECONDITION", \
      "a service was to enter a stage, and points of that stage's checklist have no evidence", \
      "`watchfire service checklist SERVICE` shows them, and `watchfire service check` gives evidence") \
    X(STILL_USED, "FAILED_PRECONDITION", \
      "something else names what was to be deleted, or the service has open alerts", \
      "change or resolve those first") \
    X(UNKNOWN_ALERT, "NOT_FOUND", \
      "there is no such alert or page", \
      "`watchfire alert list`") \
    X(UNKNOWN_CONTACT, "NOT_FOUND", \
      "there is no such contact, or it was not verified in time", \
      "`watchfire contact list`") \
    X(UNKNOWN_KEY, "NOT_FOUND", \
      "there is no such routing key", \
      "`watchfire key list`") \
    X(WRONG_CODE, "INVALID_ARGUMENT", \
      "not the code that was sent", \
      "try again; after five tries delete the contact and add it again")

#define WF_REASONS_THE_FRONT(X) \
    X(BAD_AUTHORIZATION, "UNAUTHENTICATED", \
      "the `authorization` header is not `Bearer TOKEN`", \
      "send it so") \
    X(CROSS_SITE, "PERMISSION_DENIED", \
      "a page of another site has made the request, or one with a cookie has no `origin` header", \
      "use the console at the node's own address; a proxy must keep the `host` header") \
    X(DRAINING, "UNAVAILABLE", \
      "the node is stopping, or the connection has reached its greatest age (an hour): watch streams end", \
      "watch again after the last seq, as the client library does by itself") \
    X(NO_CREDENTIALS, "UNAUTHENTICATED", \
      "no client certificate, token or session", \
      "show one") \
    X(NO_ROLE, "PERMISSION_DENIED", \
      "the caller is known, but has no role here", \
      "an admin gives one with `watchfire user set`; without one, see operations.md, No admin is left") \
    X(OUT_OF_SCOPE, "PERMISSION_DENIED", \
      "the token is not for this service, or would make a token for others than its own", \
      "use another token, or name scopes that it has") \
    X(NODE, "PERMISSION_DENIED", \
      "a node's certificate asked for more than the cluster's status", \
      "use a user's certificate or a token") \
    X(NO_TIME_ZONES, "UNAVAILABLE", \
      "the node has no time zone database to read a schedule with; nothing was done", \
      "install `tzdata` there, or ask another node") \
    X(UNKNOWN_TIME_ZONE, "INVALID_ARGUMENT", \
      "no place of that name in the time zone database", \
      "write it like `Europe/Prague`") \
    X(NO_MEMORY, "RESOURCE_EXHAUSTED", \
      "the node is out of memory; nothing was done", \
      "try again later, or another node") \
    X(ANSWERS_UNREAD, "RESOURCE_EXHAUSTED", \
      "answers wait for this client, or its address, that nobody reads", \
      "read them, or ask for less at a time") \
    X(QUEUE_FULL, "RESOURCE_EXHAUSTED", \
      "the node has as much to do as it takes on", \
      "try again later, or another node") \
    X(UNKNOWN_CALLERS, "UNAVAILABLE", \
      "this node, which may lag, does not know the caller and looks up too many such callers already", \
      "try again in a second, or at the leader") \
    X(SLOW_SUBSCRIBER, "ABORTED", \
      "a watch stream was not read while events waited", \
      "resume after the seq the message names") \
    X(TOO_MANY_WATCHES, "RESOURCE_EXHAUSTED", \
      "this caller, or for health checks its address, has as many watch streams at the node as are left for all others", \
      "end some, or watch another node")

#define WF_REASONS_THE_CLUSTER(X) \
    X(BAD_ADDRESS, "INVALID_ARGUMENT", \
      "a member's address is not `host:port`", \
      "give host and port") \
    X(BAD_ROLE, "INVALID_ARGUMENT", \
      "a member becomes STANDBY or VOTER, nothing else", \
      "remove it to make it less") \
    X(BEHIND, "UNAVAILABLE", \
      "the node does not catch up with the others, or has not since it started and does not know yet who may do what; nothing was done. Watch streams end with it", \
      "ask another, or read stale; watch another after the last seq, as the client library does by itself") \
    X(CHANGE_PENDING, "FAILED_PRECONDITION", \
      "another change of the members is under way", \
      "wait until it is done") \
    X(DISK_LOW, "RESOURCE_EXHAUSTED", \
      "too few voters have room on their disks, so that nothing new is written; reads go on", \
      "make room on those that `cluster status` shows as low; writes then go on by themselves") \
    X(FENCED, "UNAVAILABLE", \
      "the node serves nothing: its state is in doubt, or is being replaced; nothing was done", \
      "ask another") \
    X(IMAGE_PENDING, "FAILED_PRECONDITION", \
      "a state image is being made already", \
      "wait") \
    X(IS_LEADER, "FAILED_PRECONDITION", \
      "not with the node that leads", \
      "transfer leadership first") \
    X(MEMBERS_KNOWN, "ALREADY_EXISTS", \
      "between nodes: a leader reported a membership that is on record", \
      "nothing") \
    X(NAME_USED, "ALREADY_EXISTS", \
      "a member of that name was removed; a name is not given to another disk", \
      "choose a new name") \
    X(NOTHING_NEW, "UNAVAILABLE", \
      "a state image begins with the next entry, and none was committed", \
      "look at `watchfire cluster status`, and try again") \
    X(NOT_ANSWERING, "FAILED_PRECONDITION", \
      "the member does not answer", \
      "start it, or look at its log") \
    X(NOT_A_VOTER, "FAILED_PRECONDITION", \
      "only a voter can lead", \
      "promote it first") \
    X(NOT_CAUGHT_UP, "DEADLINE_EXCEEDED", \
      "the new voter took nothing for a while", \
      "is it running, and does it reach the leader?") \
    X(NOT_BEGUN, "UNAVAILABLE", \
      "the node knows no users yet: its cluster has just begun, or it has just joined", \
      "try again in a moment; a new cluster begins when all founders run") \
    X(NOT_ESTABLISHED, "UNAVAILABLE", \
      "the leader is new and has committed nothing yet", \
      "try again in a moment") \
    X(NOT_LEADER, "FAILED_PRECONDITION", \
      "only the leader does this", \
      "ask the leader") \
    X(NO_LEADER, "UNAVAILABLE", \
      "there is no leader, or it is not known here", \
      "try again; if it stays so, see \"Lost quorum\" in operations.md") \
    X(NO_MAJORITY, "FAILED_PRECONDITION", \
      "too few of the voters that would result answer", \
      "make the new member STANDBY first, bring nodes back, or remove dead ones") \
    X(NO_ROOM, "RESOURCE_EXHAUSTED", \
      "the node's disk has too little room to make a backup or a state image there, or to take one in", \
      "make room, or ask another node") \
    X(NO_TARGET, "FAILED_PRECONDITION", \
      "no other voter answers", \
      "start one") \
    X(STOPPING, "UNAVAILABLE", \
      "the node is stopping", \
      "ask another") \
    X(TOO_FEW_VOTERS, "FAILED_PRECONDITION", \
      "the loss of one of those left could not be survived", \
      "add and promote another first; `watchfire cluster replace` does it all") \
    X(TRANSFER_FAILED, "UNAVAILABLE", \
      "leadership stayed where it was", \
      "try again") \
    X(TRANSFER_PENDING, "FAILED_PRECONDITION", \
      "leadership is being transferred", \
      "ask the next leader") \
    X(NOT_TAKEN, "FAILED_PRECONDITION", \
      "the leader does not know this command, or takes it from no other node", \
      "upgrade the older nodes first") \
    X(UNKNOWN_OUTCOME, "UNAVAILABLE, INTERNAL, RESOURCE_EXHAUSTED", \
      "it may have been done, or not", \
      "repeat it with the same request id") \
    X(VERIFY_RUNNING, "RESOURCE_EXHAUSTED", \
      "the node is checking its log for this caller already", \
      "try again when it is done") \
    X(BACKUP_RUNNING, "RESOURCE_EXHAUSTED", \
      "the node is making a backup already", \
      "try again when it is done, or ask another node")

#define WF_REASONS_CONNECTIONS(X) \
    X(CERTIFICATE_EXPIRED, "UNAUTHENTICATED, FAILED_PRECONDITION", \
      "the certificate has expired", \
      "make a new one with `watchfire init --ca`") \
    X(CERTIFICATE_INVALID, "FAILED_PRECONDITION", \
      "the own certificate is not good against the CA given with it", \
      "take both from the same cluster") \
    X(CERTIFICATE_NOT_NODE, "UNAUTHENTICATED", \
      "a node's certificate is needed, and this is somebody else's", \
      "give the node its own") \
    X(CERTIFICATE_NOT_YET_VALID, "UNAUTHENTICATED", \
      "the certificate is dated more than five seconds ahead of the cluster's time", \
      "set the clock of the machine where it was made, and make it anew") \
    X(CERTIFICATE_OTHER_CLUSTER, "UNAUTHENTICATED, FAILED_PRECONDITION", \
      "the certificate is of another cluster", \
      "take the right one") \
    X(CERTIFICATE_OTHER_NAME, "UNAUTHENTICATED", \
      "the certificate is not for the host or the node that was dialled", \
      "is it the right address? A node that moved needs a [new certificate](operate/membership.md#move-a-node)") \
    X(CERTIFICATE_REFUSED, "UNAUTHENTICATED", \
      "the other side refused our certificate; the message says why", \
      "as its own reason says") \
    X(CERTIFICATE_REQUIRED, "UNAUTHENTICATED", \
      "no certificate was shown, and one is needed", \
      "show one") \
    X(CERTIFICATE_REVOKED, "UNAUTHENTICATED", \
      "an admin revoked the certificate (`watchfire cluster revoked` lists them), or `refuse_nodes` in the configuration of the node that was called names it; also the end of what was open with it", \
      "have a new one made with `watchfire init --ca`") \
    X(CERTIFICATE_UNKNOWN_CA, "UNAUTHENTICATED", \
      "the certificate is not from the CA that is trusted", \
      "is it the right CA file, the right address?") \
    X(CERTIFICATE_UNTRUSTED, "UNAUTHENTICATED", \
      "the certificate could not be verified; the message says why", \
      "make a new one with `watchfire init --ca`") \
    X(CONNECT_FAILED, "UNAVAILABLE", \
      "nobody answers at the address", \
      "does `watchfired` run there?") \
    X(NOT_TLS, "UNAVAILABLE", \
      "the other side does not speak TLS", \
      "is it the right port?") \
    X(NO_APPLICATION_PROTOCOL, "FAILED_PRECONDITION", \
      "the other side does not speak our protocol", \
      "is it the right port?") \
    X(RESOLVE_FAILED, "UNAVAILABLE", \
      "the name has no address", \
      "is it spelt right, does DNS work? Members go on without it: they dial each other where they answered last") \
    X(TLS_ALERT, "UNAVAILABLE", \
      "the other side ended TLS; the message says why", \
      "as it says") \
    X(TLS_FAILED, "UNAVAILABLE", \
      "TLS failed; the message says why", \
      "as it says")

#define WF_REASONS_ON_ONE_MACHINE(X) \
    X(ADDRESS_IN_USE, "FAILED_PRECONDITION", \
      "another process listens on the port", \
      "stop it, or choose another port") \
    X(BACKUP_OTHER_VERSION, "FAILED_PRECONDITION", \
      "the logs of two nodes' backups come to another state here than they did", \
      "restore with the version of `watchfired` that the cluster ran, or a state without its log") \
    X(BACKUP_EXPIRED, "PERMISSION_DENIED", \
      "the certificate that has signed this backup has ended", \
      "add `--expired`, if no holder of an old key could write to the folder") \
    X(BACKUP_UNSIGNED, "PERMISSION_DENIED", \
      "no node of this cluster has made this backup", \
      "add the CA that there was then to `tls.ca`, or use another file") \
    X(BROKEN_CHAIN, "DATA_LOSS", \
      "the record, or an export of it, does not verify", \
      "ask another node; keep the file") \
    X(CLUSTER_RUNNING, "FAILED_PRECONDITION", \
      "an empty disk, at its first start or for `restore`, of a node that its cluster knows already, or `recover --force` while others run, or may run: they refuse this node's certificate, or are silent", \
      "start it without; a wiped disk gets a new name; stop the others before one goes on alone") \
    X(CONFIG, "INVALID_ARGUMENT, FAILED_PRECONDITION", \
      "the configuration is wrong; the message says where", \
      "correct it") \
    X(DISK_CHANGED, "FAILED_PRECONDITION", \
      "a member came back with another disk, and has forgotten its votes", \
      "replace it: `watchfire cluster replace`") \
    X(DISK_FAILED, "DATA_LOSS", \
      "a write or sync failed", \
      "look at the disk") \
    X(DISK_FULL, "RESOURCE_EXHAUSTED", \
      "the disk is full", \
      "make room") \
    X(IN_USE, "FAILED_PRECONDITION", \
      "another process has the data directory", \
      "stop it") \
    X(NEWER_FORMAT, "FAILED_PRECONDITION", \
      "the log is of a newer version", \
      "install the newer `watchfired`") \
    X(NOT_A_MEMBER, "FAILED_PRECONDITION", \
      "the cluster that shall be joined does not know this node", \
      "`watchfire cluster add` it") \
    X(NOT_EMPTY, "FAILED_PRECONDITION", \
      "the data directory holds a node already", \
      "start without `--bootstrap`, restore into an empty one") \
    X(NO_BACKUP, "NOT_FOUND", \
      "the folder has no backup", \
      "copy another region's there, or name another folder") \
    X(NO_STATE, "DATA_LOSS", \
      "`watchfired verify` found a whole log and no state", \
      "start the node: it makes its state anew") \
    X(NO_DATA, "FAILED_PRECONDITION, NOT_FOUND", \
      "the data directory is empty", \
      "say what to begin with: `--bootstrap`, or `join`") \
    X(NO_SUMS, "FAILED_PRECONDITION", \
      "the image is from before pages had sums", \
      "replace the node: a new name and an empty data directory") \
    X(OTHER_TABLES, "FAILED_PRECONDITION", \
      "the state is of a build with other tables", \
      "for data of ed3c0644, run [`watchfired convert`](converting.md)") \
    X(OTHER_STATE, "DATA_LOSS", \
      "an entry of the log in a backup comes to another state than it did at that node", \
      "nothing: a restore goes on with the logs of others, if it has them") \
    X(PERMISSIONS, "PERMISSION_DENIED, INTERNAL", \
      "a file or directory has the wrong owner or mode", \
      "as the message says") \
    X(REMOVED, "FAILED_PRECONDITION", \
      "the node was removed from its cluster", \
      "add it under a new name with an empty data directory") \
    X(TLS, "FAILED_PRECONDITION", \
      "certificate, key or CA are missing or do not fit", \
      "as the message says") \
    X(TWO_STORIES, "FAILED_PRECONDITION", \
      "the backups of two nodes do not agree on what has happened", \
      "take out those of the node that was away when a node was removed or revoked: see \"After a node was misled\" in docs/backups.md") \
    X(UNREADABLE_LOG, "DATA_LOSS", \
      "the raft log cannot be read", \
      "start once more, and else replace the node") \
    X(WRONG_KEY, "PERMISSION_DENIED, INVALID_ARGUMENT, CANCELLED", \
      "the backup key was not given, is misread, or is another one", \
      "[backups](backups.md)") \
    X(WRONG_IDENTITY, "FAILED_PRECONDITION", \
      "the data directory belongs to another node or cluster", \
      "as the message says")

#define WF_REASONS_BETWEEN_NODES(X) \
    X(LEFT_BEHIND, "PERMISSION_DENIED", \
      "a node has signed that it recovered quorum without this one, which ends if the signer is a member", \
      "wipe its data directory, then `watchfire cluster replace`; or take it back (operations.md, Lost quorum)") \
    X(MISLED, "FAILED_PRECONDITION", \
      "this node is quarantined: two members report that it accepted data from a removed or revoked peer", \
      "keep its disk and run `watchfire cluster replace`: see [the runbook](runbooks/quarantined-node.md)") \
    X(NEWER_INCARNATION, "PERMISSION_DENIED", \
      "a node says, without proof, that quorum was recovered without this one", \
      "nothing, if it was: this node is shown the proof, and ends. If not, that node was told wrongly when it joined: wipe it, and let it join by a member's address") \
    X(NOT_FOR_US, "PERMISSION_DENIED", \
      "a node looks for another one at this node's address", \
      "correct the address of the member it looks for") \
    X(OLD_INCARNATION, "PERMISSION_DENIED", \
      "quorum was recovered without that node", \
      "wipe its data directory, then `watchfire cluster replace`") \
    X(OTHER_CLUSTER, "PERMISSION_DENIED", \
      "the node has another `cluster.id`", \
      "look at its configuration and data directory") \
    X(OTHER_ORIGIN, "PERMISSION_DENIED", \
      "that node began the cluster with other first members, or was restored from other files", \
      "compare `bootstrap.members` on all founders, or what `restore` has said; put the data of the one that is wrong aside, and begin it as the others, or add it under a new name if those run already") \
    X(RECOVERED_EARLIER, "PERMISSION_DENIED", \
      "a node has signed that it recovered quorum, before this cluster did", \
      "if its log and `cluster status` say that two clusters go on, stop one (operations.md, Lost quorum)") \
    X(STRANGER, "PERMISSION_DENIED", \
      "the node is no member that this node knows; what it says has no effect", \
      "nothing, if it was removed or is being added; otherwise find out who has its certificate") \
    X(TURNED_AWAY, "PERMISSION_DENIED", \
      "a member hangs up on this node again and again", \
      "look into that member's log, which says why") \
    X(TWO_MACHINES, "ALREADY_EXISTS", \
      "two machines say that they are one member; the first one stays, the other is refused", \
      "stop the one that runs on a copy of the data directory, empty that, and add it under a new name. If you know of no copy, somebody [has the member's key](runbooks/stolen-node-key.md)") \
    X(WIRE_VERSION, "PERMISSION_DENIED", \
      "the nodes' programs cannot talk to each other", \
      "upgrade the older one") \
    X(WRONG_ID, "PERMISSION_DENIED", \
      "another member answers at this address, or one with an older data directory", \
      "correct the address") \
    X(WRONG_NAME, "PERMISSION_DENIED", \
      "the certificate does not belong to the member that the node says it is", \
      "give the node its own certificate")
// clang-format on

#endif
