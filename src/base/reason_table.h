// SPDX-License-Identifier: Apache-2.0
// Every reason that an error may give, one row each. A row makes the reason (base/reason.h) and its line
// in docs/reference/errors.md:
//   X(reason, codes it comes with, what it means, what to do)
#ifndef WF_BASE_REASON_TABLE_H
#define WF_BASE_REASON_TABLE_H

// clang-format off
// GROUP(rows, heading, text below it)
#define WF_REASON_GROUPS(GROUP) \
    GROUP(WF_REASONS_THE_STATE_MACHINE, "Commands and queries", "") \
    GROUP(WF_REASONS_THE_PAGER, "The pager", "") \
    GROUP(WF_REASONS_THE_FRONT, "Authentication and server capacity", "") \
    GROUP(WF_REASONS_THE_CLUSTER, "The cluster", "") \
    GROUP(WF_REASONS_CONNECTIONS, "Connections", "Connection errors, seen by a client or a server before any request. The server that received the connection\nlogs the same reason.") \
    GROUP(WF_REASONS_ON_ONE_MACHINE, "On one machine", "Reasons for which `watchfired` exits (see the [runbooks](runbooks/README.md) for exit codes), and errors that\n`watchfire` detects locally. No API call returns these.") \
    GROUP(WF_REASONS_BETWEEN_NODES, "Between servers", "A server that refuses a peer's connection logs the reason as `peer refused`, at most once an hour. If a peer's\naddress leads to a different server, it retries with a backoff of up to 15 seconds.")

#define WF_REASONS_THE_STATE_MACHINE(X) \
    X(ACCESS_CHANGED, "UNAVAILABLE", \
      "a certificate was revoked while the request was in progress, through a server that did not know of it yet; nothing was done", \
      "try again; `watchfire` and the client library retry automatically") \
    X(ALREADY_HOLDER, "FAILED_PRECONDITION", \
      "that user already holds the role", \
      "no action is needed") \
    X(BAD_NAME, "INVALID_ARGUMENT", \
      "not the name of a user, server, region or service", \
      "1 to 63 lower-case letters, digits, `-`, `_`, `.`; scopes as `IncidentService`") \
    X(BAD_PLAN, "FAILED_PRECONDITION", \
      "the receiving server computed shifts that do not match the schedule: its clock or version is wrong", \
      "use another server, and check the first server") \
    X(BAD_RULE, "INVALID_ARGUMENT", \
      "a schedule has an invalid time or unit", \
      "write times like `2026-12-07T09:00` and `09:00`") \
    X(BAD_PAGE_TOKEN, "INVALID_ARGUMENT", \
      "`page_token` did not come from a response", \
      "begin at the first page") \
    X(BAD_SERIAL, "INVALID_ARGUMENT", \
      "a certificate's serial number is not hexadecimal", \
      "as `openssl x509 -noout -serial -in FILE` prints it, or give the file to `watchfire cluster revoke`") \
    X(BAD_URL, "INVALID_ARGUMENT", \
      "neither `https://` nor `http://`", \
      "give a complete URL") \
    X(CLAIM_OPEN, "ALREADY_EXISTS", \
      "someone is already taking over the role", \
      "wait until the takeover completes or is refused") \
    X(CLUSTER_EXISTS, "ALREADY_EXISTS", \
      "the cluster was created before", \
      "join it instead") \
    X(COMMAND_NEVER_VACANT, "FAILED_PRECONDITION", \
      "an incident must always have a commander", \
      "offer it to somebody") \
    X(COMMAND_NEWER, "FAILED_PRECONDITION", \
      "the log has a command of a newer version; the server stops", \
      "install the newer `watchfired`") \
    X(DAY_WRITTEN, "RESOURCE_EXHAUSTED", \
      "this user has reached the daily write limit: 4 GiB, a viewer 1 MiB; nothing was done. Tokens with fewer rights than their owner are counted separately, by their role", \
      "stop the client that writes so much; the message says when to retry. An admin can reset the limit by setting the user's role again") \
    X(DRAFT_FINDINGS, "FAILED_PRECONDITION", \
      "the draft promises a time, presumes a cause or shifts blame; `findings` has the passages", \
      "rewrite, or post with `override_findings`") \
    X(ILLEGAL_EDGE, "FAILED_PRECONDITION", \
      "the state transition is not allowed, or the incident is not in the state given in `from`", \
      "the message lists the allowed states") \
    X(INCIDENT_RESOLVED, "FAILED_PRECONDITION", \
      "the incident is resolved", \
      "reopen it, which makes you the commander") \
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
      "a server's revocation would reach into the future and take the quorum, so nobody could replace the server", \
      "if the servers' clocks are right, add `--time-is-right`; else set them first") \
    X(MALFORMED, "INVALID_ARGUMENT", \
      "not a message of that type", \
      "regenerate the client from the protocol") \
    X(MISLEADING_NAME, "INVALID_ARGUMENT", \
      "the display name has parentheses or invisible characters; or the name clashes with another user's name or display name, or is reserved for the system or an integration key", \
      "choose another name") \
    X(NODES_ONLY, "PERMISSION_DENIED", \
      "only servers may send this command", \
      "none") \
    X(NAME_EXISTS, "ALREADY_EXISTS", \
      "a resource of that kind already has that name", \
      "update it, or choose another name") \
    X(NOTHING_TO_CHANGE, "INVALID_ARGUMENT", \
      "the request changes nothing", \
      "nothing") \
    X(NOT_CHANGEABLE, "INVALID_ARGUMENT", \
      "`update_mask` names a field that this method cannot change, or `display_name` was given with a role for an existing user", \
      "use the fields that the message lists") \
    X(NOT_A_GROUP_ROLE, "INVALID_ARGUMENT", \
      "only operations has groups", \
      "leave `group` empty") \
    X(NOT_A_PERSON, "INVALID_ARGUMENT", \
      "a service account cannot hold an incident role or join a team", \
      "name a person") \
    X(NO_PROMPT, "FAILED_PRECONDITION", \
      "that check-in question is not open", \
      "look again: `watchfire ic loop`") \
    X(NO_POSTMORTEM, "NOT_FOUND", \
      "the incident was never resolved, so it has no post-mortem; or the requested version is not published", \
      "resolve the incident, or publish the version") \
    X(PARTS_MISSING, "FAILED_PRECONDITION", \
      "a version of a post-mortem is published with all of its parts", \
      "write them: `watchfire help postmortem`") \
    X(UNKNOWN_ACTION, "NOT_FOUND", \
      "no action of that number", \
      "`watchfire postmortem show` lists them") \
    X(IS_A_DRILL, "FAILED_PRECONDITION", \
      "a drill cannot involve real alerts, real incidents, customers or non-participants", \
      "if something is really wrong, declare an incident") \
    X(NOT_INCIDENT_MEMBER, "PERMISSION_DENIED", \
      "the incident is private, and the caller is not a member or uses an assistant's token", \
      "ask a member to add you") \
    X(PRIVATE_INCIDENT, "FAILED_PRECONDITION", \
      "the request would copy a private incident's text to where others can read it", \
      "use the console or the CLI, or open the incident to everyone first") \
    X(NOT_PRIVATE, "FAILED_PRECONDITION", \
      "the incident is not private, so it has no members and cannot be opened", \
      "for a quiet incident, use `watchfire incident announce`") \
    X(NOT_A_DRILL, "NOT_FOUND", \
      "the incident is not a drill", \
      "`watchfire drill list` has the drills") \
    X(NOT_COMMANDER, "PERMISSION_DENIED", \
      "only the incident commander (`holder`) may do this", \
      "ask them, or take over if they are unreachable") \
    X(NOT_HELD, "FAILED_PRECONDITION", \
      "nobody holds the role", \
      "claim it") \
    X(NOT_INVOLVED, "PERMISSION_DENIED", \
      "the caller neither commands the cause's incident, nor has acknowledged the cause or one of the alerts", \
      "acknowledge one of them, and name the cause again") \
    X(NOT_A_CAUSE, "FAILED_PRECONDITION", \
      "other alerts cannot wait for this alert, for example because it has low urgency or is silenced", \
      "name another alert as the cause") \
    X(NOT_HOLDER, "PERMISSION_DENIED", \
      "only the role's holder (`holder`) may do this", \
      "ask them") \
    X(NOT_MANAGER, "PERMISSION_DENIED", \
      "only the resource's owner (`holder`) may do this", \
      "ask them, or an admin") \
    X(NOT_ONE_LINE, "INVALID_ARGUMENT", \
      "a single-line field contains a control character", \
      "write it on one line") \
    X(NOT_RESOLVED, "FAILED_PRECONDITION", \
      "a RESOLVED post for an incident that is still open or was merged", \
      "resolve it first, or post in the incident that it was merged into") \
    X(NO_ACTOR, "UNAUTHENTICATED", \
      "the command names no caller", \
      "authenticate") \
    X(NO_CLAIM, "FAILED_PRECONDITION", \
      "there is no takeover to refuse or cancel; any action by the holder in the incident cancels it", \
      "look again") \
    X(NO_OFFER, "FAILED_PRECONDITION", \
      "there is no offer, or it is somebody else's", \
      "ask the holder or, of a vacant role, the commander for one") \
    X(NOT_ON_CALL, "FAILED_PRECONDITION", \
      "the user who requests cover or a swap is not on call at that time", \
      "`watchfire schedule show` has the hours") \
    X(OFFER_LAPSED, "FAILED_PRECONDITION", \
      "the offer expired; the message says when", \
      "ask for a new one") \
    X(OFFER_OPEN, "ALREADY_EXISTS", \
      "the role is offered already; the message says to whom and until when", \
      "wait, or withdraw that offer (`watchfire ic withdraw INC-1`, `watchfire role withdraw INC-1 ROLE`)") \
    X(OLD_TIME_ZONES, "FAILED_PRECONDITION", \
      "the server's tzdata is older than the one that a schedule was computed with", \
      "install the newer `tzdata` on it") \
    X(ON_CALL, "FAILED_PRECONDITION", \
      "the caller is already on call", \
      "nothing") \
    X(OTHER_RECORD, "FAILED_PRECONDITION", \
      "the event to resume after, or `min_seq`, is missing or different: the cluster was restored from a backup", \
      "resume from an event that still exists: `watchfire log show`") \
    X(OUT_OF_RANGE, "INVALID_ARGUMENT", \
      "a number outside its range; `limit` is the nearest bound", \
      "choose a value within the range") \
    X(OVERLAPS, "ALREADY_EXISTS", \
      "another override has these hours; the message names it, `holder` is whom it puts on call", \
      "cancel that override, or choose other hours") \
    X(RECIPIENT_ROLE, "FAILED_PRECONDITION", \
      "the assignee's access role is too low", \
      "an admin gives it with `watchfire user set`") \
    X(REQUEST_ID_REUSED, "ALREADY_EXISTS", \
      "the request id was used for another request", \
      "if this was a retry, the change is already applied; use a new id only for a new request") \
    X(REQUEST_IDS_FULL, "RESOURCE_EXHAUSTED", \
      "one caller's request ids of the last ten minutes fill a gigabyte; nothing was changed, and other callers are not affected", \
      "write more slowly, or spread the work over several users") \
    X(REQUIRED, "INVALID_ARGUMENT", \
      "a field is missing", \
      "fill it") \
    X(ROLE_TOO_LOW, "PERMISSION_DENIED", \
      "the caller's access role does not allow it", \
      "ask an admin") \
    X(SAME_INCIDENT, "INVALID_ARGUMENT", \
      "an incident cannot be merged into itself", \
      "name the incident to keep") \
    X(SCHEMA_NEWER, "FAILED_PRECONDITION", \
      "the state file is of a newer version", \
      "install the newer `watchfired`") \
    X(SCHEMA, "DATA_LOSS", \
      "the snapshot is not a Watchfire state", \
      "fetch it again") \
    X(STATE_DAMAGED, "DATA_LOSS", \
      "the state on the server's disk is damaged: the server exits and rebuilds it", \
      "ask another server") \
    X(IMAGE_DAMAGED, "DATA_LOSS", \
      "the snapshot is damaged", \
      "fetch it again") \
    X(SKIPPED, "FAILED_PRECONDITION", \
      "the same request has crashed the servers, and an admin has skipped it", \
      "install a fixed version, then run `watchfire cluster unskip` ([Parked node](runbooks/parked-node.md))") \
    X(UPGRADE_PENDING, "FAILED_PRECONDITION", \
      "the request uses a feature that needs every server to run the new version", \
      "finish the upgrade first: `watchfire cluster status` shows each server's version") \
    X(CLIENT_TOO_OLD, "FAILED_PRECONDITION", \
      "the client is from a release that the cluster no longer supports, and can only send and answer alerts", \
      "[upgrade the client](operate/upgrading.md#older-clients)") \
    X(SCHEMA_REACHED, "ALREADY_EXISTS", \
      "internal: the state already has that schema version", \
      "nothing") \
    X(SECRET_GONE, "ALREADY_EXISTS", \
      "the first attempt created the token, and only its response contained the secret", \
      "revoke the token that the message names, and create another with a new request id") \
    X(SECRET_REUSED, "ALREADY_EXISTS", \
      "another token already has that secret", \
      "generate a new secret") \
    X(STALE_EPOCH, "ABORTED", \
      "the role has changed hands since; `holder` and `epoch` are the present ones", \
      "check the current holder, then retry") \
    X(CHANGES_TOO_OFTEN, "RESOURCE_EXHAUSTED", \
      "non-admin users have reached the rate limit for change sets, dry runs included; nothing was changed", \
      "try again after the seconds that the message names; watchfire apply does that") \
    X(NOT_STAGED, "ABORTED", \
      "a change set has another number of changes than the request says, or was dropped", \
      "stage it again under a new name") \
    X(STALE_REVISION, "ABORTED", \
      "someone has changed the resource since the `revision` or `read_seq` that was sent", \
      "reload it, then repeat your change") \
    X(TASK_CLOSED, "FAILED_PRECONDITION", \
      "the task is closed, or a merge has moved it to another incident", \
      "reopen it, or change it in that incident") \
    X(TEAM_RESTRICTED, "PERMISSION_DENIED", \
      "a team (`holder`) restricts who can resolve or silence its services' alerts", \
      "ask a member of the team, or an admin") \
    X(TICKET_EXISTS, "ALREADY_EXISTS", \
      "the incident has that vendor's ticket already", \
      "update it") \
    X(TOKEN_EXPIRED, "UNAUTHENTICATED", \
      "the token or session has expired", \
      "create a new token, or log in again") \
    X(TOKEN_REVOKED, "UNAUTHENTICATED", \
      "the token or session, or the credential that created it, was revoked, or its owner removed", \
      "ask for a new one") \
    X(TOO_LATE, "UNAVAILABLE", \
      "the request waited so long that a newer event may have replaced it; nothing was changed", \
      "try again; `watchfire` and the client library retry automatically") \
    X(TOO_LONG, "INVALID_ARGUMENT", \
      "more bytes than `limit`", \
      "shorten it, or link to the full text") \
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
      "spell it as the protocol does; ask a newer server, or with an older client") \
    X(REDACTION_RUNNING, "FAILED_PRECONDITION", \
      "another redaction has not finished", \
      "wait for it: `watchfire log redactions`") \
    X(FORMER_USER, "FAILED_PRECONDITION", \
      "the name is a former user's, whose history a new person must not get", \
      "choose another name; for the same person, set `returning` (`--returning`)") \
    X(NOT_RESTORABLE, "FAILED_PRECONDITION", \
      "the user was not offboarded in the last seven days, was revoked as compromised, or was erased", \
      "add the person again with `watchfire user invite --returning`") \
    X(USER_DEACTIVATED, "FAILED_PRECONDITION", \
      "the user is deactivated, and about to be offboarded", \
      "name somebody else, or reactivate the user") \
    X(NO_DEMOTION, "FAILED_PRECONDITION", \
      "no demotion of the user waits for a confirmation: it was confirmed, or the user has their groups again", \
      "`watchfire user status` shows whose demotions wait") \
    X(USER_ACTIVE, "FAILED_PRECONDITION", \
      "only a removed user can be erased, and only a deactivated user can be confirmed or reactivated", \
      "to erase the user, remove them first") \
    X(UNKNOWN_EVENT, "NOT_FOUND", \
      "the incident has no event of that seq", \
      "list its events") \
    X(UNKNOWN_GROUP, "NOT_FOUND", \
      "no such group of operations", \
      "the commander creates a group by offering its role") \
    X(UNKNOWN_INCIDENT, "NOT_FOUND", \
      "no such incident", \
      "list them") \
    X(UNKNOWN_MEMBER, "NOT_FOUND", \
      "no member has that name", \
      "`watchfire cluster status` lists them") \
    X(UNKNOWN_NAME, "NOT_FOUND", \
      "no resource of that kind has that name", \
      "list them") \
    X(UNKNOWN_POST, "NOT_FOUND", \
      "the incident has no status post of that number, or it was withdrawn", \
      "list the incident's status posts") \
    X(UNKNOWN_SITREP, "NOT_FOUND", \
      "no sitrep of that number", \
      "list them") \
    X(UNKNOWN_TASK, "NOT_FOUND", \
      "no task of that number", \
      "see the brief") \
    X(UNKNOWN_TICKET, "NOT_FOUND", \
      "the incident has no such support ticket, or no such ticket with that vendor", \
      "add it") \
    X(UNKNOWN_TOKEN, "NOT_FOUND, UNAUTHENTICATED", \
      "no such token; the caller's own, when it is UNAUTHENTICATED", \
      "list the tokens, or create a new token") \
    X(UNKNOWN_USER, "NOT_FOUND", \
      "no such user", \
      "an admin adds one with `watchfire user set`")

#define WF_REASONS_THE_PAGER(X) \
    X(ADDRESS_TAKEN, "ALREADY_EXISTS", \
      "the person has this contact already, or the phone number is somebody else's", \
      "`watchfire contact list` shows whose it is") \
    X(ALERT_RESOLVED, "FAILED_PRECONDITION", \
      "the alert is resolved", \
      "if the problem is back, trigger a new alert") \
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
      "this works for service alerts, not for manual pages", \
      "send another manual page: `watchfire page`") \
    X(BAD_MATCHER, "INVALID_ARGUMENT", \
      "a matcher or its regular expression cannot be read, or a silence would match every alert", \
      "write it like env=prod or host=~db[0-9]+") \
    X(DEPENDENCY_CYCLE, "INVALID_ARGUMENT", \
      "a service would depend on itself", \
      "remove one of the dependencies that the message names") \
    X(NOBODY_TO_PAGE, "FAILED_PRECONDITION", \
      "none of the responders has a usable contact method", \
      "page someone else, or phone them") \
    X(ORPHANED, "FAILED_PRECONDITION", \
      "the contact method or provider is suspended because the credential that created it was revoked", \
      "`watchfire grant list`; adopt what you trust, and delete the rest") \
    X(NOT_OWNER, "PERMISSION_DENIED", \
      "the contact or the post-mortem is somebody else's", \
      "ask its owner") \
    X(NOT_VERIFIED, "FAILED_PRECONDITION", \
      "the contact is disabled, or its code was not entered", \
      "`watchfire contact verify`") \
    X(NO_PROVIDER, "FAILED_PRECONDITION", \
      "no provider supports that channel", \
      "an admin adds one with `watchfire provider create`") \
    X(PROVIDER_CHANGED, "FAILED_PRECONDITION", \
      "the provider that has sent the request is deleted or disabled, or has another secret by now; nothing was done", \
      "send it again, or answer with `watchfire alert`") \
    X(PAGE_EXPIRED, "FAILED_PRECONDITION", \
      "the page is older than a day, or its contact is disabled or gone", \
      "answer with `watchfire alert`") \
    X(CHECKLIST_OPEN, "FAILED_PRECONDITION", \
      "the target stage's checklist has items without evidence", \
      "`watchfire service checklist SERVICE` shows them, and `watchfire service check` gives evidence") \
    X(STILL_USED, "FAILED_PRECONDITION", \
      "another resource depends on it, or the service has open alerts", \
      "change or resolve those first") \
    X(CREDENTIALS_NEEDED, "FAILED_PRECONDITION", \
      "the change could disclose a probe's credentials, and the probe runs no checks without them", \
      "give the secret header again, or allow the deletion with `delete_credentials` and then set new credentials") \
    X(UNKNOWN_ALERT, "NOT_FOUND", \
      "there is no such alert or page", \
      "`watchfire alert list`") \
    X(UNKNOWN_CONTACT, "NOT_FOUND", \
      "there is no such contact, or it was not verified in time", \
      "`watchfire contact list`") \
    X(UNKNOWN_KEY, "NOT_FOUND", \
      "there is no such integration key", \
      "`watchfire key list`") \
    X(WRONG_CODE, "INVALID_ARGUMENT", \
      "not the code that was sent", \
      "try again; after five tries delete the contact and add it again")

#define WF_REASONS_THE_FRONT(X) \
    X(BAD_AUTHORIZATION, "UNAUTHENTICATED", \
      "the `authorization` header is not `Bearer TOKEN`", \
      "use that form") \
    X(CROSS_SITE, "PERMISSION_DENIED", \
      "a page of another site has made the request, or one with a cookie has no `origin` header", \
      "use the console at the server's own address; a proxy must keep the `host` header") \
    X(DRAINING, "UNAVAILABLE", \
      "the server is stopping, or the connection has reached its maximum age (an hour): watch streams end", \
      "watch again after the last seq, as the client library does automatically") \
    X(NO_CREDENTIALS, "UNAUTHENTICATED", \
      "no client certificate, token or session", \
      "show one") \
    X(NO_ROLE, "PERMISSION_DENIED", \
      "the caller is known, but has no role here", \
      "an admin grants a role with `watchfire user set`; see also [No admin](runbooks/no-admin.md)") \
    X(OUT_OF_SCOPE, "PERMISSION_DENIED", \
      "the token's scopes do not cover this API service, or the scopes of the token that it would create", \
      "use another token, or name scopes that it has") \
    X(PROVISIONAL_SESSION, "PERMISSION_DENIED", \
      "the session was opened without a quorum, and can only read, respond, page and post", \
      "log in again when the quorum is back") \
    X(NODE, "PERMISSION_DENIED", \
      "a server's certificate asked for more than the cluster's status", \
      "use a user's certificate or a token") \
    X(NO_TIME_ZONES, "UNAVAILABLE", \
      "the server has no time zone database to read a schedule with; nothing was done", \
      "install `tzdata` there, or ask another server") \
    X(UNKNOWN_TIME_ZONE, "INVALID_ARGUMENT", \
      "no place of that name in the time zone database", \
      "write it like `Europe/Prague`") \
    X(NO_MEMORY, "RESOURCE_EXHAUSTED", \
      "the server is out of memory; nothing was done", \
      "try again later, or another server") \
    X(ANSWERS_UNREAD, "RESOURCE_EXHAUSTED", \
      "too many unread responses are queued for this client or its address", \
      "read them, or ask for less at a time") \
    X(QUEUE_FULL, "RESOURCE_EXHAUSTED", \
      "the server is at capacity", \
      "try again later, or another server") \
    X(SET_ASIDE, "UNAVAILABLE", \
      "such requests have crashed this server", \
      "run `watchfire doctor`; the server accepts them again within about an hour") \
    X(UNKNOWN_CALLERS, "UNAVAILABLE", \
      "this server, which may lag, does not know the caller and looks up too many such callers already", \
      "try again in a second, or at the leader") \
    X(SLOW_SUBSCRIBER, "ABORTED", \
      "a watch stream was not read while events waited", \
      "resume after the seq the message names") \
    X(TOO_MANY_WATCHES, "RESOURCE_EXHAUSTED", \
      "this caller (for health checks, its address) has reached its share of the server's watch streams", \
      "close some, or watch another server")

#define WF_REASONS_THE_CLUSTER(X) \
    X(BAD_ADDRESS, "INVALID_ARGUMENT", \
      "a member's address is not `host:port`", \
      "give host and port") \
    X(BAD_ROLE, "INVALID_ARGUMENT", \
      "a member becomes STANDBY or VOTER, nothing else", \
      "choose one of these, or remove the member") \
    X(BEHIND, "UNAVAILABLE", \
      "the server is lagging, or has not caught up since it started and cannot check permissions; nothing was changed. Watch streams close with this reason", \
      "use another server or a stale read; the client library resumes a watch on another server automatically") \
    X(CHANGE_PENDING, "FAILED_PRECONDITION", \
      "another membership change is in progress", \
      "wait until it is done") \
    X(DISK_LOW, "RESOURCE_EXHAUSTED", \
      "too few voters have free disk space, so writes are refused; reads still work", \
      "free up space on the servers that `cluster status` shows as low; writes then resume automatically") \
    X(FENCED, "UNAVAILABLE", \
      "the server is fenced: its state is suspect or being replaced; nothing was changed", \
      "ask another") \
    X(IMAGE_PENDING, "FAILED_PRECONDITION", \
      "a snapshot is already in progress", \
      "wait") \
    X(IS_LEADER, "FAILED_PRECONDITION", \
      "this cannot be done to the leader", \
      "transfer leadership first") \
    X(MEMBERS_KNOWN, "ALREADY_EXISTS", \
      "internal: the leader reported a membership that is already recorded", \
      "nothing") \
    X(NAME_USED, "ALREADY_EXISTS", \
      "a member of that name was removed, and names cannot be reused", \
      "choose a new name") \
    X(NOTHING_NEW, "UNAVAILABLE", \
      "a snapshot begins with the next entry, and none was committed", \
      "look at `watchfire cluster status`, and try again") \
    X(NOT_ANSWERING, "FAILED_PRECONDITION", \
      "the member does not answer", \
      "start it, or check its log") \
    X(NOT_A_VOTER, "FAILED_PRECONDITION", \
      "only a voter can lead", \
      "promote it first") \
    X(NOT_CAUGHT_UP, "DEADLINE_EXCEEDED", \
      "the new voter has made no progress for a while", \
      "is it running, and does it reach the leader?") \
    X(NOT_BEGUN, "UNAVAILABLE", \
      "the server has no users yet: it has just been created or has just joined", \
      "try again in a moment; a new cluster starts when all initial members are running") \
    X(NOT_ESTABLISHED, "UNAVAILABLE", \
      "the leader is new and has committed nothing yet", \
      "try again in a moment") \
    X(NOT_LEADER, "FAILED_PRECONDITION", \
      "only the leader does this", \
      "ask the leader") \
    X(NO_LEADER, "UNAVAILABLE", \
      "there is no leader, or it is not known here", \
      "try again; if it persists, see [Lost quorum](runbooks/lost-quorum.md)") \
    X(NO_MAJORITY, "FAILED_PRECONDITION", \
      "too few voters of the new membership are reachable", \
      "make the new member STANDBY first, bring servers back, or remove dead ones") \
    X(NO_QUORUM, "UNAVAILABLE", \
      "the server has confirmed that it has no quorum; this attempt changed nothing. Only requests with the header `watchfire-interactive` get this reason", \
      "use another server or a stale read, or see [Lost quorum](runbooks/lost-quorum.md)") \
    X(NO_ROOM, "RESOURCE_EXHAUSTED", \
      "the server has too little disk space to write a backup or a snapshot", \
      "free up space, or ask another server") \
    X(NO_TARGET, "FAILED_PRECONDITION", \
      "no other voter answers", \
      "start one") \
    X(STOPPING, "UNAVAILABLE", \
      "the server is stopping", \
      "ask another") \
    X(TOO_FEW_VOTERS, "FAILED_PRECONDITION", \
      "the remaining voters could not tolerate a failure", \
      "[add another voter](operate/membership.md#add-a-server) first, or keep one server with `watchfire cluster shrink`") \
    X(TRANSFER_FAILED, "UNAVAILABLE", \
      "the leadership transfer failed", \
      "try again") \
    X(TRANSFER_PENDING, "FAILED_PRECONDITION", \
      "leadership is being transferred", \
      "ask the next leader") \
    X(NOT_TAKEN, "FAILED_PRECONDITION", \
      "the leader does not know this command, or does not accept it from other servers", \
      "upgrade the older servers first") \
    X(UNKNOWN_OUTCOME, "UNAVAILABLE, INTERNAL, RESOURCE_EXHAUSTED", \
      "the outcome is unknown", \
      "repeat it with the same request id") \
    X(VERIFY_RUNNING, "RESOURCE_EXHAUSTED", \
      "the server is checking its log for this caller already", \
      "try again when it is done") \
    X(BACKUP_RUNNING, "RESOURCE_EXHAUSTED", \
      "the server is making a backup already", \
      "try again when it is done, or ask another server")

#define WF_REASONS_CONNECTIONS(X) \
    X(CERTIFICATE_EXPIRED, "UNAUTHENTICATED, FAILED_PRECONDITION", \
      "the certificate has expired", \
      "issue a new certificate with `watchfire init --ca`") \
    X(CERTIFICATE_INVALID, "FAILED_PRECONDITION", \
      "the local certificate does not verify against the configured CA", \
      "take both from the same cluster") \
    X(CERTIFICATE_NOT_NODE, "UNAUTHENTICATED", \
      "a server's certificate is needed, and this is somebody else's", \
      "give the server its own certificate") \
    X(CERTIFICATE_NOT_YET_VALID, "UNAUTHENTICATED", \
      "the certificate is dated more than five seconds ahead of the cluster's time", \
      "correct the clock of the issuing machine, and issue the certificate again") \
    X(CERTIFICATE_OTHER_CLUSTER, "UNAUTHENTICATED, FAILED_PRECONDITION", \
      "the certificate is of another cluster", \
      "use this cluster's certificate") \
    X(CERTIFICATE_OTHER_NAME, "UNAUTHENTICATED", \
      "the certificate is not for the host or the server that was dialled", \
      "is it the right address? A server that moved needs a [new certificate](operate/membership.md#move-a-server)") \
    X(CERTIFICATE_REFUSED, "UNAUTHENTICATED", \
      "the other side refused our certificate; the message says why", \
      "follow the advice for the reason in the message") \
    X(CERTIFICATE_REQUIRED, "UNAUTHENTICATED", \
      "a client certificate is required", \
      "show one") \
    X(CERTIFICATE_REVOKED, "UNAUTHENTICATED", \
      "an admin revoked the certificate (`watchfire cluster revoked` lists them), or `refuse_nodes` in the configuration of the server that was called names it; its open connections are closed", \
      "issue a new certificate with `watchfire init --ca`") \
    X(CERTIFICATE_UNKNOWN_CA, "UNAUTHENTICATED", \
      "the certificate is not from the CA that is trusted", \
      "is it the right CA file, the right address?") \
    X(CERTIFICATE_UNTRUSTED, "UNAUTHENTICATED", \
      "the certificate could not be verified; the message says why", \
      "issue a new certificate with `watchfire init --ca`") \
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
      "the hostname does not resolve", \
      "check the spelling and DNS. Members keep working by using each other's last known address") \
    X(TLS_ALERT, "UNAVAILABLE", \
      "the other side ended TLS; the message says why", \
      "follow the message") \
    X(TLS_FAILED, "UNAVAILABLE", \
      "TLS failed; the message says why", \
      "follow the message")

#define WF_REASONS_ON_ONE_MACHINE(X) \
    X(ADDRESS_IN_USE, "FAILED_PRECONDITION", \
      "another process listens on the port", \
      "stop it, or choose another port") \
    X(BACKUP_OTHER_VERSION, "FAILED_PRECONDITION", \
      "replaying two servers' backup logs gives a different state here than it did on those servers", \
      "restore with the version of `watchfired` that the cluster ran, or a state without its log") \
    X(BACKUP_EXPIRED, "PERMISSION_DENIED", \
      "the certificate that signed this backup has expired", \
      "add `--expired`, if no holder of an old key could write to the folder") \
    X(BACKUP_UNSIGNED, "PERMISSION_DENIED", \
      "no server of this cluster has made this backup", \
      "add the CA of that time to `tls.ca`, or use another file") \
    X(BROKEN_CHAIN, "DATA_LOSS", \
      "the event log, or an export of it, does not verify", \
      "ask another server; keep the file") \
    X(CLUSTER_RUNNING, "FAILED_PRECONDITION", \
      "a known member was bootstrapped or restored on an empty disk; or `recover --force` was used while other members may be running", \
      "start without `--bootstrap`, and give a wiped server a new name; stop the other members before recovering") \
    X(CONFIG, "INVALID_ARGUMENT, FAILED_PRECONDITION", \
      "the configuration is wrong; the message says where", \
      "correct it") \
    X(DISK_CHANGED, "FAILED_PRECONDITION", \
      "a member returned with a different disk, so its Raft votes are lost", \
      "[replace it](operate/membership.md#replace-a-server)") \
    X(DISK_FAILED, "DATA_LOSS", \
      "a write or sync failed", \
      "check the disk") \
    X(DISK_FULL, "RESOURCE_EXHAUSTED", \
      "the disk is full", \
      "free up space") \
    X(IN_USE, "FAILED_PRECONDITION", \
      "another process has the data directory", \
      "stop it") \
    X(NEWER_FORMAT, "FAILED_PRECONDITION", \
      "the log is of a newer version", \
      "install the newer `watchfired`") \
    X(NOT_A_MEMBER, "FAILED_PRECONDITION", \
      "the cluster to join does not know this server", \
      "[invite or add it](operate/membership.md#add-a-server)") \
    X(NOT_EMPTY, "FAILED_PRECONDITION", \
      "the data directory holds a server already", \
      "start without `--bootstrap`, restore into an empty one") \
    X(NO_BACKUP, "NOT_FOUND", \
      "the folder has no backup", \
      "copy another region's there, or name another folder") \
    X(NO_STATE, "DATA_LOSS", \
      "`watchfired verify` found a whole log and no state", \
      "start the server: it rebuilds its state") \
    X(NO_DATA, "FAILED_PRECONDITION, NOT_FOUND", \
      "the data directory is empty", \
      "use `--bootstrap`, or configure `join`") \
    X(NO_SUMS, "FAILED_PRECONDITION", \
      "the snapshot predates page checksums", \
      "replace the server: a new name and an empty data directory") \
    X(OTHER_TABLES, "FAILED_PRECONDITION", \
      "the state was written by a version with different tables", \
      "for data from [before 0.1.0](reference/compatibility.md#versions), run [`watchfired convert`](operate/converting.md)") \
    X(OTHER_STATE, "DATA_LOSS", \
      "replaying an entry of a backup's log gives a different state than it did on that server", \
      "no action is needed: the restore continues with other servers' logs, if it has them") \
    X(PERMISSIONS, "PERMISSION_DENIED, INTERNAL", \
      "a file or directory has the wrong owner or mode", \
      "as the message says") \
    X(REMOVED, "FAILED_PRECONDITION", \
      "the server was removed from its cluster", \
      "add it under a new name with an empty data directory") \
    X(TLS, "FAILED_PRECONDITION", \
      "certificate, key or CA are missing or do not fit", \
      "as the message says") \
    X(TWO_STORIES, "FAILED_PRECONDITION", \
      "the backups of two servers have conflicting histories", \
      "leave out the backups of the server that was offline during a removal or revocation: see [Restore](runbooks/restore.md)") \
    X(UNREADABLE_LOG, "DATA_LOSS", \
      "the raft log cannot be read", \
      "start once more, and else replace the server") \
    X(WRONG_KEY, "PERMISSION_DENIED, INVALID_ARGUMENT, CANCELLED", \
      "the backup key is missing, mistyped or wrong", \
      "[backups](operate/backups.md)") \
    X(WRONG_IDENTITY, "FAILED_PRECONDITION", \
      "the data directory belongs to another server or cluster", \
      "as the message says")

#define WF_REASONS_BETWEEN_NODES(X) \
    X(LEFT_BEHIND, "PERMISSION_DENIED", \
      "a server proved that it recovered quorum without this server, which exits if that server is a member", \
      "wipe its data directory, then [replace it](operate/membership.md#replace-a-server); or see [Lost quorum](runbooks/lost-quorum.md)") \
    X(MISLED, "FAILED_PRECONDITION", \
      "this server is quarantined: two members report that it accepted data from a removed or revoked peer", \
      "keep its disk and replace it: see [the runbook](runbooks/quarantined-node.md)") \
    X(NEWER_INCARNATION, "PERMISSION_DENIED", \
      "a server says, without proof, that quorum was recovered without this one", \
      "if that is true, this server exits once it receives the proof. Otherwise wipe the other server, and join it through a member's address") \
    X(NOT_FOR_US, "PERMISSION_DENIED", \
      "a peer expects a different server at this address", \
      "correct the address of the member it looks for") \
    X(OLD_INCARNATION, "PERMISSION_DENIED", \
      "quorum was recovered without that server", \
      "wipe its data directory, then [replace it](operate/membership.md#replace-a-server)") \
    X(OTHER_CLUSTER, "PERMISSION_DENIED", \
      "the server has another `cluster.id`", \
      "look at its configuration and data directory") \
    X(OTHER_ORIGIN, "PERMISSION_DENIED", \
      "that server was bootstrapped with different initial members, or was restored from other files", \
      "compare `bootstrap.members`, or the output of `restore`, on all initial members; move the wrong server's data aside and start it like the others, or add it under a new name if they are already running") \
    X(RECOVERED_EARLIER, "PERMISSION_DENIED", \
      "a server has signed that it recovered quorum, before this cluster did", \
      "if its log and `cluster status` report two clusters, stop one ([Split brain](runbooks/split-brain.md))") \
    X(STRANGER, "PERMISSION_DENIED", \
      "the peer is not a known member, so its messages are ignored", \
      "nothing, if it was removed or is being added; otherwise find out who has its certificate") \
    X(TURNED_AWAY, "PERMISSION_DENIED", \
      "a member repeatedly closes this server's connections", \
      "look into that member's log, which says why") \
    X(TWO_MACHINES, "ALREADY_EXISTS", \
      "two machines claim to be the same member; the second is refused", \
      "stop the one that runs on a copy of the data directory, empty that, and add it under a new name. If you know of no copy, somebody [has the member's key](runbooks/stolen-node-key.md)") \
    X(WIRE_VERSION, "PERMISSION_DENIED", \
      "the servers' versions are incompatible", \
      "upgrade the older one") \
    X(WRONG_ID, "PERMISSION_DENIED", \
      "another member answers at this address, or one with an older data directory", \
      "correct the address") \
    X(WRONG_NAME, "PERMISSION_DENIED", \
      "the certificate does not belong to the member that the server says it is", \
      "give the server its own certificate")
// clang-format on

#endif
