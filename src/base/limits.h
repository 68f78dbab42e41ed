// SPDX-License-Identifier: Apache-2.0
// Every limit of the system, with its reason. A request beyond a limit gets a clear error. Text
// limits count bytes of UTF-8.
#ifndef WF_BASE_LIMITS_H
#define WF_BASE_LIMITS_H

#include "base/limits/alerts.h"
#include "base/limits/delivery.h"
#include "base/limits/intake.h"
#include "base/limits/probes.h"
#include "base/limits/resources.h"
#include "base/limits/schedules.h"
#include "base/limits/spool.h"

// --- names -------------------------------------------------------------------------------------
// The length of a DNS label. Names of clusters, nodes, regions and users appear in certificates and
// metrics.
#define WF_NODE_NAME_MAX 63
#define WF_UUID_SIZE     16 // bytes of the random id of a cluster or a disk
#define WF_VERSION_MAX   31 // a program's version, as members report it
#define WF_USER_NAME_MAX 63
// "host:port": 255 for the longest DNS name, 6 for ":65535".
#define WF_ADDRESS_MAX 261
// "[IPV6]:PORT" with its NUL: the longest output of inet_ntop(), and 8 more bytes.
#define WF_IP_PORT_SIZE 56

// --- texts people write (state/) ---------------------------------------------------------------
// One line on a phone's lock screen, and the subject of a mail.
#define WF_TITLE_MAX 200
// A note, a section of a sitrep, or a status post: about two printed pages. Link to longer texts.
#define WF_BODY_MAX   8192
#define WF_NAME_MAX   120 // service, component group, ops group, vendor, owner: fits a table column
#define WF_URL_MAX    2048 // what browsers and proxies commonly accept
#define WF_TICKET_MAX 120
// A request id is a UUID or a client's own key; PagerDuty's dedup_key has the same length.
#define WF_REQUEST_ID_MAX   255
#define WF_SEARCH_QUERY_MAX 500
// Words of a search that end with *. Each holds in memory all places of all words that begin so.
#define WF_SEARCH_PREFIXES_MAX 4

// --- counts (state/) ---------------------------------------------------------------------------
// Names in one list of an incident (services, groups, tasks ...). People lose track of more.
#define WF_LIST_MAX           64
#define WF_VIOLATIONS_MAX     12  // wrong fields that a refusal names; they are sent in a header
#define WF_TASKS_MAX          500 // open tasks of one incident
#define WF_LINKS_MAX          500
#define WF_VENDOR_TICKETS_MAX 500
// Links, vendor tickets or open tasks that one caller can add to an incident. This is a fifth of
// the total, so a faulty script leaves room for others.
#define WF_ADDED_BY_ONE_MAX 100
// Requests to change members that the state remembers, to record who asked. A request is needed
// until its change is committed; other requests are refused until then. The limit is high, so that
// a script that retries for minutes does not push that request out.
#define WF_MEMBER_PLANS_MAX 1000
// Operations groups in one incident, each with a supervisor. This is four times the usual span of
// control of seven, and keeps an incident's row below 64 KiB.
#define WF_OPS_GROUPS_MAX 32
#define WF_REASON_MAX                                                                              \
    1000 // why a role is claimed; kept in the incident's row until the claim is settled
#define WF_OFFER_S_MIN        10
#define WF_OFFER_S_MAX        86400
#define WF_OFFER_S_DEFAULT    600
#define WF_CLAIM_S_MIN        60  // with less, a holder on the phone loses the role
#define WF_CLAIM_S_MAX        600 // with more, an incident lacks a commander for too long
#define WF_CLAIM_S_DEFAULT    300
#define WF_SITREP_MIN_MIN     5 // minutes between sitreps
#define WF_SITREP_MIN_MAX     1440
#define WF_SITREP_MIN_DEFAULT 60
#define WF_LOOP_S_MIN         60   // between two questions: with less, the commander only answers
#define WF_LOOP_S_MAX         7200 // with more, a round of six outlasts a turn of command
#define WF_LOOP_S_DEFAULT     300
// Events in a post-mortem's timeline, and its actions. Nobody reads more, and they fit in one answer.
#define WF_PICKED_MAX  100
#define WF_ACTIONS_MAX 100
#define WF_CUES_MAX    100  // of a drill's scenario, which is one command
#define WF_SPEED_MAX   3600 // of a drill: an hour in a second
#define WF_DRILLS_MAX  4    // that one director has running: each may page 64 people 100 times
// Bytes of one entry's results, which are kept until the next entry: WF_ENTRY_COMMANDS_MAX answers
// with one incident each.
#define WF_RESULTS_MAX (256 * 1024 * 1024)
#define WF_EXPIRE_STEP 2000 // remembered request ids that one tick deletes: a millisecond of work
// Due things that one tick settles. Others that are due wait for the next tick. An incident may have
// dozens of offers, and no entry may block the consensus thread for longer than a heartbeat.
#define WF_DUE_STEP    100
#define WF_SEARCH_STEP 2000 // events added to the search index in one transaction
// Request ids are remembered for a day, because somebody woken at night may repeat a command much later.
#define WF_DEDUP_MS (24LL * 3600 * 1000)
// Bytes of one caller's remembered requests in the state: 400,000 notes. Beyond this, requests
// older than WF_DEDUP_KEPT_MS are deleted to make room.
#define WF_DEDUP_DAY_BYTES (64LL * 1024 * 1024)
#define WF_DEDUP_KEPT_MS   (10LL * 60 * 1000) // the longest deadline that a call may have
// Requests younger than WF_DEDUP_KEPT_MS are never deleted. If they take this many bytes, new
// request ids of the caller are refused: six million notes, or 10,000 a second.
#define WF_DEDUP_BYTES (1024LL * 1024 * 1024)
// So long before a node's certificate ends the owners are told, and woken. The second is a long weekend.
#define WF_CERTIFICATE_SOON_MS   (14LL * 24 * 3600 * 1000)
#define WF_CERTIFICATE_URGENT_MS (3LL * 24 * 3600 * 1000)
// Two nodes' times that are closer say nothing of what came first.
#define WF_UNSURE_MS 1000
// From a user's request to its entry. By then the user may have given up, and have done the opposite.
#define WF_COMMAND_AGE_MS 10000
// The newest ids are remembered at any age. If a leader's clock is wrong, a day can seem to pass in
// a moment, and a retry of a recent request must still not be carried out twice.
#define WF_DEDUP_KEPT        1000
#define WF_PAGE_SIZE_MAX     1000 // rows of one list answer
#define WF_PAGE_SIZE_DEFAULT 100
// Short rows, and documents, that one call looks through where a responder can make any number: some
// milliseconds, and years of honest use.
#define WF_SCAN_ROWS 10000
#define WF_SCAN_DOCS 500
// Bytes of the rows of one page. A page with long rows ends early. This is a quarter of
// WF_RESPONSE_MAX, because the same data as JSON may take twice as much, or more with many
// quotation marks and line ends.
#define WF_PAGE_BYTES (1024 * 1024)
// Valid access tokens (not revoked, not expired) of one owner: one for each machine of a service.
// Each owner has a separate limit.
#define WF_TOKENS_OF_ONE_MAX 100
// Tokens and sessions of one owner that have ended, and on which something still rests, such as an open alert.
// One revocation walks through all of them.
#define WF_TOKENS_ENDED_MAX 1000
// Revoked tokens of one owner that are still listed, and expired ones. Older ones are deleted.
#define WF_TOKENS_REVOKED_KEPT   100
#define WF_TOKEN_SECONDS_MAX     (10LL * 365 * 24 * 3600)
#define WF_TOKEN_SECONDS_DEFAULT (90LL * 24 * 3600)
#define WF_TOKEN_SCOPES_MAX      8
#define WF_SCOPE_MAX             31
#define WF_ORPHANS_SHOWN         20 // in the answer to a revocation, which is remembered
#define WF_ADOPTED_MAX           100 // grants in one command: each is a walk through what rests on it
// Bytes of drafts and posts that a node checks for one caller at once, and in a second. The longest
// takes the front up to 50 ms. Callers share buckets by their names' hashes.
#define WF_DRAFT_BURST   (4 * WF_BODY_MAX)
#define WF_DRAFT_RATE    (WF_BODY_MAX / 2)
#define WF_DRAFT_BUCKETS 1021
// A caller who uses more than an eighth of a pool queue's time waits for others (api/core/pool.h).
#define WF_POOL_SHARE 8
// An alert body that costs more than parsing this many bytes, about 10 ms, is read on the pool.
#define WF_BODY_WORK_MAX (128 * 1024)
#define WF_SERIAL_MAX    40 // hexadecimal digits: RFC 5280 4.1.2.2 allows 20 bytes
// Sessions and login links of one owner: a few browsers, at the address of each node.
#define WF_SESSIONS_OF_ONE_MAX 32
// A session lasts through a week on call, whenever in the week before it began.
#define WF_SESSION_SECONDS_DEFAULT (14LL * 24 * 3600)
#define WF_SESSION_SECONDS_MAX     (90LL * 24 * 3600)
// A login link stays in terminals and chats, so it is good only for the way to a browser.
#define WF_LOGIN_LINK_SECONDS_DEFAULT 600
#define WF_LOGIN_LINK_SECONDS_MAX     3600
#define WF_LOGIN_NEXT_MAX             512  // the path that opens afterwards; it has to fit a cookie
#define WF_LOGIN_FORM_MAX             4096 // a token and that path, with escapes
// Browsers keep a cookie no longer, so a session renews for at most this long.
#define WF_SESSION_RENEWAL_SECONDS (400LL * 24 * 3600)
// An invitation outlasts a holiday. An emailed login link only has to outlast greylisting.
#define WF_USER_INVITATION_SECONDS_DEFAULT (7LL * 24 * 3600)
#define WF_USER_INVITATION_SECONDS_MAX     (30LL * 24 * 3600)
#define WF_LOGIN_EMAIL_SECONDS             1800
// Login emails per user; and requests per client address, which a whole office may share.
#define WF_LOGIN_EMAILS_HOURLY 5
#define WF_LOGIN_EMAILS_BURST  50
#define WF_LOGIN_EMAIL_EVERY_S 10
// Groups that single sign-on maps to roles. There are only four roles.
#define WF_OIDC_GROUPS_MAX 100
// Resources that one offboarding command transfers, so that it delays no page.
#define WF_TRANSFERS_MAX   500
#define WF_OIDC_CLIENT_MAX 255
#define WF_OIDC_SCOPES_MAX 8
// Codes that one address may have a front take to the OpenID Connect provider: at once, for an office
// that logs in together, and then in a second. A stranger can make up codes.
#define WF_OIDC_CODES_BURST 60
#define WF_OIDC_CODES_RATE  2
// The provider's clock may differ from the cluster's by so many seconds.
#define WF_OIDC_SKEW_S 120
// Revoked certificates in the list. When the list is full, expired ones are deleted. Nodes send
// each other the whole list in one message of at most WF_PEER_FRAME_MAX.
#define WF_REVOKED_MAX   8000
#define WF_REVOKED_NAMES 1000 // the last places, which only all of a user or member get
// For each certificate: serial and name with their lengths, the kind of owner, and a time.
#define WF_REVOKED_BYTES_MAX (WF_REVOKED_MAX * (1 + WF_SERIAL_MAX + 1 + WF_USER_NAME_MAX + 1 + 8))
// How long a revocation is kept if the certificate's end is unknown: the lifetime of the CA that
// `watchfire init` makes.
#define WF_REVOKED_MS (10LL * 365 * 24 * 3600 * 1000)
// A checklist is read on one screen. A service keeps evidence for three full ones, and each change
// puts all of that on the record.
#define WF_CHECKLIST_POINTS_MAX 20
#define WF_SERVICE_CHECKS_MAX   WF_LIST_MAX
#define WF_EVIDENCE_MAX         400 // a link or a sentence
// Work of one change set, counted in changed rows (state/changes/changes.h). An admin's covers 1,000
// resources of each kind, however large. Others can compare as many, and change some hundred.
#define WF_CHANGES_WORK        8000000
#define WF_CHANGES_WORK_OF_ONE 12000
// Work in a millisecond for one who is no admin, and for all of them: some percent of the consensus
// thread. They may be so much ahead, so that small change sets never wait.
#define WF_CHANGES_RATE_OF_ONE 1
#define WF_CHANGES_RATE        4
#define WF_CHANGES_AHEAD       2000
// Work after which a batch of a large change set ends: some tens of milliseconds.
#define WF_CHANGES_BATCH_WORK 5000
// Commands that one caller has staged: enough for a full cluster, or 16 MiB for who is no
// admin. They wait as long as a call may take.
#define WF_STAGED_PARTS_MAX    30000
#define WF_STAGED_PARTS_V2_MAX 10000
#define WF_STAGED_PARTS_OF_ONE 256
#define WF_STAGED_MS           WF_DEADLINE_MAX_MS
// A YAML file or a dump that the command line reads: years of timelines fit.
#define WF_CODE_FILE_MAX (64 * 1024 * 1024)
// Values in YAML files, with aliases written out, beyond one for each byte of the files.
#define WF_CODE_VALUES_MAX 1000000

#define WF_CHANNEL_MAX 200 // address of a team's chat channel
// Bytes that one user may add to the record in a day: fourteen million notes. The record is kept
// for ever, and a 50 GB disk must survive a week of a faulty script. Viewers write only their tokens.
#define WF_DAY_BYTES          (4LL * 1024 * 1024 * 1024)
#define WF_DAY_BYTES_VIEWER   (1024 * 1024)
#define WF_REFUSALS_BATCH_MAX 100    // refusals that a node reports in one command
#define WF_AUDIT_TEXT_MAX     1024   // message of an audit entry; longer messages are cut
#define WF_AUDIT_REFUSALS_MAX 100000 // refusals kept; older refusals are deleted, changes never are
// Refusals of one caller that are recorded one by one in an hour. Further ones are only counted,
// together with similar ones. So a caller who is refused all the time fills the audit in two
// months, not in hours.
#define WF_AUDIT_REFUSALS_HOURLY 60
// Different refusals that a node remembers, to report each once and count its repetitions.
#define WF_AUDIT_REFUSALS_KEPT   256
#define WF_AUDIT_REFUSALS_OF_ONE 16 // of these, of one caller: no flood hides another's refusal

// --- reports and old alerts (state/) ------------------------------------------------------------
#define WF_REPORT_WEEKS_MAX 53 // a year
#define WF_SHADOW_DAYS_MAX  90 // longer than a move takes
// A report gives up after this time, since those of others wait for it.
#define WF_REPORT_MS 60000
// Events that a report reads in one transaction. A long one would keep the state's WAL from being reused.
#define WF_REPORT_STEP     2000
#define WF_REPORT_MAIL_MAX (32 * 1024) // fits in a command
// Days for which resolved alerts are kept, if not for ever. Pages are needed for a week: WF_UPDATES_MS,
// and to know that a weekly report was sent.
#define WF_RETENTION_DAYS_MIN 8
#define WF_RETENTION_DAYS_MAX 3650
// Percent of a limit from which there is a warning: early enough to act, and seldom in daily use.
#define WF_NEAR_PERCENT 80

// --- commands and replication ------------------------------------------------------------------
// Depth of nested messages. Our deepest, an event with a role with an offer with a time, has 5.
#define WF_PROTO_DEPTH_MAX 16
// One packed command: the largest request (a sitrep of four sections) and some room.
#define WF_COMMAND_MAX (64 * 1024)
// One raft entry. Large enough to write 512 waiting notes at once; small enough to delay a
// heartbeat by only a few milliseconds on a slow link.
#define WF_ENTRY_MAX          (256 * 1024)
#define WF_ENTRY_COMMANDS_MAX 2048
// Entries proposed but not yet committed. On a WAN, this bounds the data in flight during one round trip.
#define WF_ENTRIES_IN_FLIGHT 16
// Commands waiting for an entry: two seconds of full load. Further ones get RESOURCE_EXHAUSTED at once.
#define WF_PROPOSALS_MAX 65536
#define WF_READS_MAX     65536 // reads waiting for a read index
#define WF_MEMBERS_MAX   31    // servers of one cluster, standbys and spares included
// Keys that a node remembers to have believed (decision 0130): the present and the last one of each
// member. Beyond that it forgets the one that it has not believed for longest.
#define WF_SOURCES_MAX 64
#define WF_SOURCE_LIST_BYTES                                                                       \
    (8 + WF_SOURCES_MAX * (1 + WF_NODE_NAME_MAX + 1 + WF_SERIAL_MAX + 8 + 8))
// An incarnation made from a time is its milliseconds, followed by this many bits. It stays below
// 2^53, which JSON can represent.
#define WF_INCARNATION_BITS 10
// Bytes of applied entries that stay in memory: a tenth of a second of full load. A follower that is
// further behind is served from the disk.
#define WF_LOG_MEMORY_BYTES (2 * 1024 * 1024)
// Bytes of log kept on disk behind an image. A follower that missed less than this catches up from
// the log alone.
#define WF_LOG_TRAILING_BYTES (16 * 1024 * 1024)
// Bytes of log after which a new image is made: half the last image, so that images cost each write
// the same, within these bounds. Each start reads and checks the whole log.
#define WF_IMAGE_EVERY_BYTES     (40 * 1024 * 1024)
#define WF_IMAGE_EVERY_BYTES_MAX (1024 * 1024 * 1024)
// Entries after which a new image is made, however small they are. libraft needs 72 to 144 bytes of
// memory for each one in the log.
#define WF_IMAGE_EVERY_ENTRIES 100000

// --- the disk ----------------------------------------------------------------------------------
// The disk counts as hung if one write of the log thread takes this long. This is ten times a slow
// fsync of a good disk, and short enough to have a new leader within three seconds.
#define WF_DISK_HUNG_MS 1000
// If entries wait for so long and none is committed, their callers are told, and the node is not ready. A follower
// waits about as long for what it has forwarded.
#define WF_COMMIT_STALL_MS 6000
// A member stands still if it is behind and has applied nothing for so long.
#define WF_STANDS_STILL_MS 10000
// After a leader hands over because of its disk, it does not do so again for the same reason before
// this time.
#define WF_DISK_REST_MS 60000
// A node does not start with less free space: both write-ahead logs and a small state image need
// this much before they free any.
#define WF_DISK_START_MIN (32 * 1024 * 1024)
// A running node with less free space counts as short of disk: the minimum to start, and as much
// again for writes until leadership has moved or new writes are refused. The space is checked each
// second; full load writes a few megabytes in that time.
#define WF_DISK_LOW (64 * 1024 * 1024)
// A node with more free space no longer counts as short of disk. The gap keeps the node from
// changing back and forth when logs are cut and images are made.
#define WF_DISK_LOW_END (96 * 1024 * 1024)
#define WF_DISK_LOOK_MS 1000
// A leader that is short of disk retries its hand-over after this time. Each try delays proposals
// for at most an election timeout.
#define WF_DISK_LOW_AGAIN_MS 5000
// A clock that differs from the cluster's time by more than this is wrong. It is not used, and its
// node hands leadership over. The log's time goes back if it is ahead of a majority's clocks by
// more than this. Time services keep clocks within milliseconds. Uncertainty caused by a slow link
// does not count against a clock.
#define WF_CLOCK_SKEW_MS 5000
// A clock before 2023 was never set: machines without a battery start in 1970.
#define WF_CLOCK_SET INT64_C(1672531200000)
// An event loop that makes no turn for this long is stuck. No allowed work takes as long.
#define WF_LOOP_STUCK_MS 3000
// Things that wait for one thread, besides the asks and answers of its port: new links between nodes.
// Each peer has one, and dials again.
#define WF_THREAD_MAIL_MAX 1024

// --- backups -----------------------------------------------------------------------------------
// Time between two files of log in a backup. If every disk is lost, the log since the last file is
// lost. A file each ten seconds costs next to nothing at a storage provider.
#define WF_BACKUP_LOG_MS    10000
#define WF_BACKUP_LOG_BYTES (8 * 1024 * 1024) // a file is written earlier after this much log
// Log that waits while the folder or program accepts none: seconds of full load, or a week of
// incidents. Beyond this, a new state must be stored.
#define WF_BACKUP_LOG_MAX     (64 * 1024 * 1024)
#define WF_BACKUP_AGAIN_MS    60000     // pause after a failed backup of the state
#define WF_BACKUP_MINUTES_MAX (24 * 60) // applying the log of a longer time takes too long
// Free space that backups leave on the node's own disk, besides three times the size of the state
// for its images. The oldest backups are deleted before the node is short of disk.
#define WF_BACKUP_OWN_DISK_FREE (256 * 1024 * 1024)
// Time for a program to accept a file, with one more millisecond for each KiB of the file (1 MB/s).
#define WF_BACKUP_PROGRAM_MS 60000
// A file that takes this long is reported: its folder may hang, and a hang gives no error.
#define WF_BACKUP_SLOW_MS 60000
// A warning is due when the newest log in the backups is this old.
#define WF_BACKUP_LATE_MS (5 * 60 * 1000)
// A node that stops waits this long for the last backup file.
#define WF_BACKUP_STOP_MS 5000

// --- the peer network --------------------------------------------------------------------------
#define WF_PEER_FRAME_MAX (1024 * 1024)     // one frame on a raft/1 link
#define WF_PEER_QUEUE_MAX (8 * 1024 * 1024) // bytes queued to one peer before messages are dropped
// The longest write that also goes over a link's second connection: a TLS record. TCP repairs a
// loss within a longer one quickly, because the packets behind it show the gap.
#define WF_TWIN_COPY_MAX (16 * 1024)
// Copies for one peer. Hundreds of writes a second fit; a flood is not paid for twice.
#define WF_TWIN_BYTES_PER_S (128 * 1024)
// Copies from one peer that wait for bytes before them: two seconds at that rate.
#define WF_TWIN_HELD_MAX (256 * 1024)
// Bytes accepted on one link from a node that this node does not know as a member: a HELLO and many
// statuses. A leader that joined while this node was away may send more; it is disconnected and
// connects again.
#define WF_STRANGER_BYTES_MAX (256 * 1024)
#define WF_READ_TRIES         3 // of a file: a network disk fails now and then, and has the data
#define WF_IMAGE_CHUNK        (64 * 1024)  // one image chunk, the most a heartbeat waits for
#define WF_APPEND_MAX         (512 * 1024) // entries of one append message; more need several
// A message that a node has signed, with its certificates: two of RSA 4096 and an authority's.
#define WF_SIGNED_MAX   (16 * 1024)
#define WF_DIGEST_EVERY 256 // indexes between the digests that nodes keep and compare
#define WF_IMAGE_MAX    (16LL * 1024 * 1024 * 1024)

// --- datagrams and notes between nodes (net/tls/mesh.h, cluster/port/grapevine.h) ---------------------------
// The payload of UDP. With its headers it fits the least MTU of IPv6.
#define WF_DATAGRAM_MAX 1200
// What is left of it behind the tag, inside a record of DTLS with AES-GCM.
#define WF_DATAGRAM_PLAIN_MAX (WF_DATAGRAM_MAX - 41)
// Handshakes under way with addresses at which no member is known, and how many begin in a second.
// Only a member that has moved, or is behind NAT, needs one.
#define WF_MESH_STRANGERS_MAX 8
// Handshakes that one address may begin in a second. Each costs a millisecond.
#define WF_MESH_HANDSHAKES_PER_S 2
// Cookies given in a second to the address of one member, and to all others together.
#define WF_MESH_COOKIES_PER_S 200
// Three round trips, and time to repeat each flight a few times. Then a new handshake begins.
#define WF_MESH_HANDSHAKE_MS 5000
// Packets taken from one member in a second, by datagram and by link each.
#define WF_MESH_PACKETS_PER_S 500
// A note fits one datagram with its header.
#define WF_RUMOR_MAX 1100
// Notes of one topic that wait to be sent, and that wait from one origin to be heard.
#define WF_RUMORS_OUT_MAX 256
#define WF_RUMORS_IN_MAX  256
// Members tell each other their status twice a second: one that is silent for so long is out of reach.
#define WF_REACHABLE_MS 5000

// --- the front ---------------------------------------------------------------------------------
#define WF_CONNECTIONS_MAX 20000 // sockets of one node: 39 KB each when idle
// Connections from one address, if the configuration sets no other limit. This is a quarter of all,
// so one client cannot take all, and more than an office behind one address needs.
#define WF_CONNECTIONS_PER_ADDRESS 5000
// Pause after a failed accept, mostly caused by a lack of file descriptors. Long enough for other
// connections to proceed, short enough for waiting clients.
#define WF_ACCEPT_PAUSE_MS 100
// TLS handshakes begun in one turn of the loop, about five milliseconds of work, so that a flood of
// new connections does not starve existing ones. Handshakes that wait for the peer do not count.
#define WF_HANDSHAKES_TURN 16
// Timeout for the client's greeting, and again for the handshake once its turn has come.
#define WF_HANDSHAKE_MS 10000
// Bytes of each list in a client's TLS greeting. As decoded names, that is as much memory as an idle
// connection takes.
#define WF_HELLO_LIST_MAX 1024
// Bytes that a client may send before its handshake is done: two greetings, and a chain of certificates.
#define WF_HANDSHAKE_BYTES (16 * 1024)
// Greetings of several TLS records that a node waits for at once. OpenSSL sets aside what each one
// announces, up to 128 KB. Usual clients greet in one record.
#define WF_SPLIT_HELLOS_MAX 32
// Resident MiB above which a node sheds connections: WF_CONNECTIONS_MAX idle ones, and a large state.
#define WF_MEMORY_MIB 1024
#define WF_SHED_KEPT  4 // connections that each address keeps even then: a person's, or a proxy's
#define WF_SHED_MS    10000 // so long after that, crowds may come back
// File descriptors that clients never get: for the log, images, other nodes and providers.
#define WF_DESCRIPTORS_KEPT 512
// Time for reading from clients in one turn of the loop: about five hundred requests. Connections
// that are not read by then wait in a queue in which addresses take turns. So a client with one
// request waits this long, not for thousands of requests of others.
#define WF_READING_MS 10
// Time for answering the reads that shared a read index. Those that are left need another round
// trip, so this is more than WF_CALLS_AT_WORK common reads take.
#define WF_ANSWERING_MS 50
// A connection that has sent less than this is read before the others of its address: one or two
// calls with a token.
#define WF_READING_FEW 2048
// Addresses of other nodes that are remembered, so that links between nodes do not wait behind
// unknown clients: two for each member, and their /64s.
#define WF_NEIGHBOURS_MAX 128
// Extra connections beyond the two limits above, for links from other nodes only.
#define WF_CONNECTIONS_RESERVED 64
#define WF_DIAL_MS              5000 // resolve, connect, handshake: many round trips of a long link
// If an address of a name has not connected after this time, the next one is tried in parallel (RFC 8305).
#define WF_DIAL_NEXT_MS 250
// If a node has not connected after this time, a client dials the next one in parallel: two round
// trips of the farthest caller, and the handshake of a busy node.
#define WF_DIAL_NODE_MS 500
// An outgoing connection ends if its data stays unacknowledged for this long. TCP alone retries for
// a quarter of an hour, at growing intervals: after a cut of 20 s a link stays silent for 20 s
// more. The limit leaves time for retransmissions on a link with heavy loss, and for TCP to detect,
// in four to nine seconds, a hop that drops large packets.
#define WF_UNCONFIRMED_MS 10000
#define WF_LINGER_MS      1000 // reading on after our last byte, so that no reset overtakes it
// `watchfire init` dates certificates this far ahead and ends when they are valid. A revocation of
// all certificates of a name compares dates in full seconds. A certificate made right after the
// revocation must be valid, even if a clock is a second behind.
#define WF_CERTIFICATE_AHEAD_S 2
#define WF_TICKET_MS           (3600 * 1000LL) // a session ticket lives this long, its key twice
#define WF_TLS_QUEUE_HIGH      (256 * 1024) // queued on one connection before producers must wait
// Bytes queued on one connection at most: more than WF_PEER_QUEUE_MAX and one connection's answers together.
#define WF_TLS_QUEUE_MAX (16 * 1024 * 1024)
#define WF_STREAMS_MAX   128           // concurrent HTTP/2 streams of one connection
#define WF_STREAM_WINDOW (256 * 1024)  // request bytes in flight on one HTTP/2 stream
#define WF_CONN_WINDOW   (1024 * 1024) // the same on all streams of a connection
// Request and response bytes held for one connection. Beyond this, new streams are refused (clients
// may retry them), and so are large answers.
#define WF_CONN_BUFFERED_MAX (4 * 1024 * 1024)
// Response bytes that clients have not read yet, over all connections of one front. One address may
// hold at most as much as is left for the others (base/budget.h). Those that hold little share half as
// much again.
#define WF_RESPONSE_BYTES_MAX (128 * 1024 * 1024)
// Memory of a stream, counted in addition to its bytes while an HTTP/2 client has not read the answer.
#define WF_ANSWER_COST    (4 * 1024)
#define WF_RESPONSE_SMALL 1024 // errors up to this size are sent regardless of the limits
// Bytes per millisecond that a client must send or read once the base time below has passed: a
// phone with a poor signal. A node holds 1 MiB for such a client for at most five minutes.
#define WF_SLOWEST            4
#define WF_RESPONSE_BODY_MS   30000 // to read a body; WF_SLOWEST adds time for long ones
#define WF_RESPONSE_QUEUE_MAX (16 * 1024 * 1024) // bytes of one response not yet sent on
#define WF_RESPONSE_QUEUE_LOW (16 * 1024)        // at this level the handler is asked for more
#define WF_RESET_BURST        500  // RST_STREAM frames a client may send at once (rapid reset) ...
#define WF_RESET_RATE         50   // ... and per second
#define WF_CONTROL_BURST      1000 // the same for frames that carry no request, such as PING
#define WF_CONTROL_RATE       100
#define WF_PING_MIN_MS        10000 // data-free pings at shorter intervals are strikes
#define WF_PING_STRIKES       3
#define WF_KEEPALIVE_MS       30000 // silence before a connection with open calls is pinged
#define WF_KEEPALIVE_WAIT_MS  20000 // timeout for the answer to that ping
// The same for our clients, which detect a dead server sooner. Above WF_PING_MIN_MS, so these pings
// are no strikes.
#define WF_CLIENT_PING_MS      15000
#define WF_CLIENT_PING_WAIT_MS 10000
#define WF_IDLE_MS             300000 // then an HTTP/2 connection without streams is closed
// A connection of this age is drained. The client connects again, which spreads clients over nodes
// that joined later. A connection ends earlier if the client's certificate expires.
#define WF_CONNECTION_AGE_MS 3600000
// Calls still running on a drained connection are cut after this time: long enough for a backup of
// the largest state over a slow line.
#define WF_CONNECTION_GRACE_MS 3600000
#define WF_H1_IDLE_MS          75000 // what browsers expect between two HTTP/1.1 requests
#define WF_REQUEST_HEAD_MS     10000 // from a request's first byte to the end of its header fields
#define WF_REQUEST_BODY_MS     30000 // base time for a body; WF_SLOWEST adds time for long ones
#define WF_HEADERS_MAX         (16 * 1024)          // one header list, counted as in RFC 9113 6.5.2
#define WF_HEADERS_MEMORY      (8 * WF_HEADERS_MAX) // of a list, its index, and trailers
#define WF_MESSAGE_MAX         (1024 * 1024)        // one request message
#define WF_JSON_MAX            (256 * 1024) // a JSON body; parsing takes 16 to 71 times its size
#define WF_JSON_DEPTH_MAX      32
#define WF_JSON_MEMORY_MAX     (8 * 1024 * 1024)  // jansson's tree of one body while it is parsed
#define WF_CALL_MEMORY_MAX     (16 * 1024 * 1024) // a decoded request; may be 50 times its size
// The same for the request of a stream, which is kept as long as that lasts. It has a name or two.
#define WF_STREAM_REQUEST_MAX (16 * 1024)
// Bytes of incomplete requests, over all calls of one front. One address may hold at most as much
// as is left for the others (base/budget.h). Those that hold little share half as much again.
#define WF_REQUEST_BYTES_MAX   (64 * 1024 * 1024)
#define WF_CALL_COST           (6 * 1024)         // memory of a call whose request is incomplete
#define WF_RESPONSE_MAX        (4 * 1024 * 1024)  // gRPC clients take no larger message by default
#define WF_STREAM_QUEUE_MAX    (256 * 1024)       // bytes queued to one slow reader of a stream
#define WF_DEADLINE_MAX_MS     (10 * 60 * 1000LL) // a unary call's deadline is cut to this
#define WF_DEADLINE_DEFAULT_MS 30000LL
#define WF_HEALTH_SERVICES_MAX 64   // service names that grpc.health.v1 answers for
#define WF_SUBSCRIBERS_MAX     4096 // watch streams of one node
// Calls of one front in progress, weighted as changes. Further calls wait, and callers take turns.
// A caller with one call waits for at most this many calls of others: about thirty milliseconds of
// full load. This is twice what keeps a cluster in one region busy, and enough for 6,000 changes
// per second at each node if a majority is 150 ms away.
#define WF_CALLS_AT_WORK 1024
// Of these, changes of schedules. Each works out up to WF_HANDOVERS_MAX shifts on the consensus
// thread of every node, and people make a few in a day.
#define WF_SHIFT_CHANGES_AT_WORK 2
// Of all changes but notes, new alerts and vitals. A thousand that take 30 ms each would be one entry.
#define WF_CHANGES_AT_WORK 32
// Of firings by TriggerAlert. Each reads, writes and answers with an alert, which may have 64 KiB.
#define WF_FIRINGS_AT_WORK 128
// Calls that wait for their turn. One caller may have at most as many as are left for the others. A
// request that takes much memory counts as several, one for each WF_CALL_COST.
#define WF_CALLS_WAITING 65536
// Searches that wait at one front. One runs at a time, because it takes a thread of the pool that
// images and backups need, too. More would wait past their deadline.
#define WF_SEARCHES_MAX 32
// Timeout of a search for the index, and again for its hits, because a person waits at a screen. A
// search for words that occur in millions of events takes a tenth of this.
#define WF_SEARCH_MS 1000
// Of the state's write-ahead log, before searches, reports and checks of the chain give way. Without them it stays near 64 MiB.
#define WF_WAL_BYTES (80 * 1024 * 1024)
// A node that has received nothing new from the cluster for this long ends its watches, so that
// clients continue at another node. So they see a hand-off within seconds, whichever region is
// down. An election takes less time; if it takes more, the clients only open their watches again.
#define WF_WATCH_AGE_MS 5000
// An idle watch sends a sign of life at this interval. A client considers its node lost after three
// intervals. 4096 watches of a node cost at most a thousand small messages a second.
#define WF_WATCH_ALIVE_MS 5000
// Callers unknown to a follower that one front looks up again per second, after it has caught up
// with the leader. This covers all tokens made in a second many times over, and keeps a flood of
// wrong tokens from loading the cluster.
#define WF_SECOND_LOOKS 200
#define WF_DRAIN_MS     10000 // time for running calls to finish when a node stops

// --- the status site ---------------------------------------------------------------------------
// The site is in memory, and is made anew with each update. Older stories than these leave it.
#define WF_SITE_STORIES  1000
#define WF_SITE_BYTES    (4 * 1024 * 1024) // of their updates
#define WF_SITE_FRONT    50000             // the first page: older updates are a link away
#define WF_SITE_FRESH_MS 15000             // pages say their age, and caches keep them this long
#define WF_PUBLISH_MS    120000            // for the program: the first copy has a thousand files
// Subscribers. An update costs an entry of the log for each, and anybody can add them.
#define WF_SUBSCRIBER_MAILS_MAX 10000
#define WF_SUBSCRIBER_HOOKS_MAX 500 // a webhook that hangs takes seconds
#define WF_SUBSCRIBER_MAX       512 // bytes of an address
#define WF_SUBSCRIBE_HOURLY                                                                        \
    600 // requests for confirmation, which go to people who may not want them
#define WF_SUBSCRIBE_HOURLY_ONE 10 // of them from one IP address, at one front
#define WF_NEWS_FLIGHTS         8 // mails under way, and as many webhooks: pages never queue behind them

// --- the node's own record ---------------------------------------------------------------------
#define WF_LOG_FIELDS_MAX 24
#define WF_LOG_LINE_MAX   4096 // a single write(2) of at most PIPE_BUF is not split
#define WF_LOG_WAIT_MS    1000 // for stderr to take a line; then the node goes on without it
#define WF_LOG_KEPT_BYTES (256 * 1024) // of lines that wait meanwhile: the beginning of an outage
#define WF_METRICS_MAX    4096         // members as regions see them are up to a thousand

#endif
