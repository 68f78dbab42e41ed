// SPDX-License-Identifier: Apache-2.0
// The limits that most layers share, each with its reason. A change here recompiles almost everything,
// so other limits are in base/limits/, by topic. A request beyond a limit gets a clear error. Text
// limits count bytes of UTF-8.
#ifndef WF_BASE_LIMITS_H
#define WF_BASE_LIMITS_H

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
#define WF_SERIAL_MAX   40 // hexadecimal digits: RFC 5280 4.1.2.2 allows 20 bytes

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

// --- commands and replication ------------------------------------------------------------------
// Depth of nested messages. Our deepest, an event with a role with an offer with a time, has 5.
#define WF_PROTO_DEPTH_MAX 16
// One packed command: the largest request (a sitrep of four sections) and some room.
#define WF_COMMAND_MAX (64 * 1024)
// The largest command in the log. Only an update of a post-mortem may exceed WF_COMMAND_MAX, and only
// from schema 9, because older versions cannot read it. If it exceeds WF_ENTRY_MAX, it has its own entry.
#define WF_LONG_COMMAND_MAX (384 * 1024)
// One packed event. The largest publishes both versions of a post-mortem.
#define WF_EVENT_MAX (1024 * 1024)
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
// Free space that backups leave on the node's own disk, besides the room to receive and load a
// snapshot. The oldest backups are deleted before the node is short of disk.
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
