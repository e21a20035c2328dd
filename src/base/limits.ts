/**
 * Every bound on what an outsider can make us hold or do, each with its reason. They are checked before
 * allocation. Our own side respects the same bounds, so an honest peer is never refused.
 */

/**
 * One frame on a channel, header included: the size every browser's SCTP carries without
 * interleaving stalls.
 */
export const frameBytesMax = 16 * 1024;
/**
 * One message after reassembly: a batch of a large paste and its header fit; a peer cannot make us
 * hold more.
 */
export const messageBytesMax = 1024 * 1024;
/**
 * How many messages one link may reassemble at once. Honest use needs one per lane, plus some slack
 * for reordering.
 */
export const openReassembliesMax = 8;
/**
 * An unfinished message is dropped after this: its missing frame was lost, and sync will ask again.
 */
export const reassemblyTimeoutMs = 10_000;
/**
 * Batches in one backup: as many as three people write in a year. Each is an object of a hundred
 * bytes.
 */
export const backupBatchesMax = 4 * 1024 * 1024;
/** One file in a vault. A tab holds it whole while it encrypts or decrypts it. */
export const vaultFileBytesMax = 1024 * 1024 * 1024;
/** Files in one vault: two whole ones, each with all that may follow it, and some to spare. */
export const vaultFilesMax = 256;
/** Segments of attached files in one vault. Each file has at least one. */
export const vaultSegmentsMax = 100_000;
/** Segments in one answer of a vault. */
export const vaultSegmentsListedMax = 1000;
/** How much of a file one message carries. One is under way at a time: 2.6 MB/s at 50 ms. */
export const vaultPieceBytesMax = 128 * 1024;
/** Keys under which a vault may still wait: one for each key rotation that it has missed. */
export const vaultFormerKeysMax = 8;
/** One part in a mailbox: the largest batch fits, and a request stays below nginx's default of 1 MiB. */
export const mailboxPartBytesMax = 768 * 1024;
/** Parts in one mailbox. A device's first fetch lists them all, at some 50 bytes each. */
export const mailboxPartsMax = 4096;
/** A full host deletes no mailbox that was visited within this many days. */
export const mailboxKeptDays = 60;
/** The room that a mailbox reserves for each uploader's access part: the longest access list fits. */
export const mailboxAccessBytesMax = 48 * 1024;
/** Logs that one acknowledgement names, at some 50 bytes each. Of more, it names those that were written last. */
export const acknowledgedLogsMax = 1024;
/** Devices whose acknowledgements are kept. Any member can make keys, and sign with them. */
export const acknowledgingDevicesMax = 1024;
/** Bytes of parts in one answer. The server holds an answer in memory while it sends it. */
export const mailboxPageBytesMax = 2 * 1024 * 1024;
/**
 * How many bytes may wait for one link, in our own queue and the channel's together, before `send` returns
 * `full`.
 */
export const sendQueueBytesMax = 4 * 1024 * 1024;
/**
 * How much of the data lane may be under way: what the connection delivers in this time beyond its own delay.
 * A switch cannot recall what the channel has taken, and heartbeats wait behind it. A quarter of a second
 * covers the pauses of any event loop that is still responsive.
 */
export const channelAheadMs = 250;
/**
 * … but always at least this, two frames: otherwise a slow link would stand still between them …
 */
export const channelBufferedBytesMin = 2 * frameBytesMax;
/**
 * … and never more than this, however fast the link is. It is enough for a gigabit in the few
 * milliseconds between two events.
 */
export const channelBufferedBytesMax = 1024 * 1024;
/**
 * If this much control data already waits, new control data would come too late, and is dropped. In
 * the same case the outbox lane gives way to the data lane.
 */
export const controlBufferedBytesMax = 64 * 1024;

/**
 * One message of the handshake. A hello has some hundred bytes, and nobody has proven anything yet.
 */
export const handshakeBytesMax = 1024;
/** How many versions a hello may offer. */
export const linkVersionsMax = 8;
/** The greatest tab index that a certificate or a hello can name. */
export const tabIndexMax = 0xffff;

/**
 * Bytes of operations in one batch: a paste of half a megabyte closes a batch, and the rest goes
 * into the next ones.
 */
export const batchBodyBytesMax = 512 * 1024;
/**
 * How many dependencies we write into a batch. A wider frontier is joined first, by batches without
 * operations (`own-batches.ts`). Readers accept one per log, since version 0.1 wrote them so.
 */
export const batchDependenciesMax = 1024;
/**
 * Logs of a space, and so entries of a clock, replicas of a document, and ends of logs in a snapshot. Every
 * profile, private window and parallel tab that ever wrote has one. This is fifty a day for three years, and
 * an index among them takes two bytes.
 */
export const clockEntriesMax = 65_536;
/**
 * A device that joins a space with this many logs may read but not write. Others that join at the same time,
 * or know of fewer logs, still fit.
 */
export const logsWrittenMax = 60_000;
/**
 * How many entries are sent at once. With more logs, heads and changes replace whole clocks
 * (`acknowledgements.ts`).
 */
export const clockSentMax = 1024;
/**
 * How many heads may be sent in place of a whole clock: as many as write at once in a large room. They take
 * two kilobytes.
 */
export const headsSentMax = 64;
/**
 * Branches of one replica's log. A copied profile has two, and a room full of machines made from one image
 * has one per machine. Anyone who makes more of them is malicious. Each branch costs everybody an entry in
 * the clock and a rebuild of documents.
 */
export const branchesMax = 256;
/** Document sections of one batch. */
export const batchSectionsMax = 64;
/** Counters stay exact in a double and in a 6-byte field. */
export const counterMax = 2 ** 48;
/**
 * Bytes in the name of a mark on text: `comment:` and a long id fit, and a segment of text keeps
 * many names.
 */
export const markNameBytesMax = 256;
/** Bytes of a picture on a page: everybody stores it for good, and it travels in one batch. */
export const imageBytesMax = 256 * 1024;
/**
 * The length of its longer edge when we make it, unless the shorter one would become unreadable.
 * This is sharp across a page on a dense screen …
 */
export const imageEdge = 1600;
/**
 * … and the limit for showing the pictures of others. It bounds what 256 KiB can unpack to, and a
 * phone has enough memory for it.
 */
export const imageEdgeMax = 4096;
/**
 * How many pictures one page waits for at once: each named picture makes an empty document until it arrives.
 */
export const imagesAwaitedMax = 256;
/** A stamp further ahead of our clock than this is delivered, but our clock never follows it. */
export const clockDriftMaxMs = 60_000;
/**
 * The last millisecond that a stamp can name, in the year 10889. It is exact in a double and in a
 * 6-byte field.
 */
export const stampWallMsMax = 2 ** 48 - 1;
/** The number of stamps within one millisecond. No clock that follows the rules gets near it. */
export const stampLogicalMax = 2 ** 32;
/**
 * How many batches may wait for a dependency, over all links. Beyond it the newest are dropped, and
 * asked for again.
 */
export const waitingBatchesMax = 4096;
/** Bytes of the waiting batches. */
export const waitingBytesMax = 16 * 1024 * 1024;

/**
 * Items in one message of a Merkle walk. A thousand differences spread over a million keys have a
 * thousand subtrees, and are found in one walk. Each item costs us a way down of at most 64 steps.
 */
export const merkleItemsMax = 2048;
/**
 * How many keys such a message may name, and how many one may ask for at once: several answers'
 * worth of batches.
 */
export const merkleKeysMax = 16 * 1024;
/**
 * Bytes in the answer to such a message, however short the message was. The next walk finds what
 * does not fit.
 */
export const merkleAnswerBytesMax = 512 * 1024;

/**
 * Notices that are kept to be passed on, that wait for a record, or whose signatures are being
 * checked: enough for the largest space.
 */
export const noticesMax = 1024;

/** The presence of one peer: a name, a colour, a selection. */
export const presenceBytesMax = 2048;
/** A display name, in UTF-16 units. */
export const nameLengthMax = 40;

/** One signal through the signaling server: an encrypted SDP with all its candidates is 2–6 kB. */
export const signalBytesMax = 64 * 1024;
/**
 * How many sessions all peers together can make us know: several full rooms. Names beyond that are
 * ignored.
 */
export const knownPeersMax = 256;
/**
 * Batches that were seen lately, and batches that were named but have not arrived: some minutes of a busy
 * space.
 */
export const recentBatchesMax = 2048;
/**
 * Bytes of introductions that one peer may send at once. A newcomer that connects to 63 peers through it
 * sends some 400 kB of signals.
 */
export const introductionBytesMax = 1024 * 1024;
/** How many bytes it may send again every second. */
export const introductionBytesPerSecond = 64 * 1024;
/**
 * Signals in one attempt to connect: two descriptions, and a candidate for each address, of which a
 * machine may have a dozen or two.
 */
export const dialSignalsMax = 256;
/** The length of one candidate line. Those of browsers have fewer than 200 characters. */
export const iceCandidateLengthMax = 512;
/**
 * How many senders' last sequence numbers are kept, so that each signal is accepted only once: all sessions
 * that connect in a long day.
 */
export const encryptingPeersMax = 4096;
/** How many peers the server lets into one room. Each costs every other one a name of 34 bytes. */
export const roomPeersMax = 256;
/**
 * Up to this many members, everyone is linked with everyone. Beyond that, membership chooses the
 * links.
 */
export const fullMeshMax = 8;
/** How many links a mesh makes or accepts, including those that are about to be refused. */
export const linksMax = 64;
/** The longest delay that a server may ask for before peers retry. */
export const retryAfterMsMax = 60_000;
/**
 * How many STUN and TURN servers a signaling server may name. Each costs every new link its
 * candidates.
 */
export const iceServersMax = 8;
/** Addresses of one such server: UDP, TCP and TLS, on at most two ports. */
export const iceUrlsMax = 6;
/**
 * The length of one such address, or of a TURN user name or password. RFC 8489 allows 508 bytes,
 * which nobody needs.
 */
export const iceTextLengthMax = 256;
/** Bytes of one STUN packet: this passes every IPv4 path in one piece (RFC 8489, section 6.1). */
export const stunBytesMax = 548;

/** Bytes of a key that a program gives a space's map, in UTF-8. A key is a name or an id, not a text. */
export const programKeyBytesMax = 1024;
/** Bytes of a stored key, which may begin with a generation (src/space/values/SPEC.md). */
export const mapKeyBytesMax = programKeyBytesMax + 32;
/**
 * The depth of maps within maps. A reader recurses once per level, and nobody nests this deep by
 * hand.
 */
export const mapDepthMax = 64;

/**
 * Reads that may wait for a round of heartbeats at one Raft leader. Each takes some dozens of
 * bytes, and an honest member batches its own.
 */
export const readIndexPendingMax = 1024;
/**
 * Entries in one Raft append or forwarded proposal. Each becomes an object of a hundred bytes,
 * however short it came.
 */
export const raftEntriesMax = 4096;
/**
 * Members of one Raft group (voters and learners each), and changes in one configuration change: a
 * space has 64 peers.
 */
export const raftMembersMax = 64;
/** One signature of a vote: Ed25519 has 64 bytes, ECDSA in DER some more. */
export const voteSignatureBytesMax = 128;
/** Bytes of a read's name, or of what an application adds to a configuration change. */
export const raftContextBytesMax = 1024;

/** Bytes of one key in the replicated store, or of the name of a lock, a resource or a booking request. */
export const storeKeyBytesMax = 1024;
/**
 * Bytes of one command in the log. An append carries many, and a snapshot keeps the answers to
 * some.
 */
export const commandBytesMax = 64 * 1024;
/** Comparisons in one transaction, and operations in one transaction. */
export const transactionOpsMax = 128;
/**
 * Bytes of keys and values that the replicated store holds, with their history. A snapshot must fit through a
 * phone's connection.
 */
export const storeBytesMax = 16 * 1024 * 1024;
/**
 * How many revisions keep their changes, for watches and for reads of the past. Beyond it the older
 * half is compacted.
 */
export const storeChangesMax = 8192;
/** Client sessions: the replicas of a full space, with several incarnations of each. */
export const clientSessionsMax = 512;
/** Requests of one session whose answers its client has not got yet. */
export const clientWindowMax = 64;
/** How many leases, and how many locks, one machine keeps. */
export const leasesMax = 1024;
export const locksMax = 4096;
/**
 * Resources to book, places of each, and booking requests of all. A request is never forgotten: otherwise it
 * could be confirmed twice.
 */
export const resourcesMax = 1024;
export const placesMax = 65_536;
export const bookingRequestsMax = 65_536;
/**
 * The most time that one log entry lets pass. A leader that slept longer was not there to keep the
 * time.
 */
export const advanceMsMax = 10_000;
/** The longest lease or reservation. */
export const ttlMsMax = 24 * 60 * 60 * 1000;
/** A session whose client sends nothing for this long is forgotten. It is longer than a night's sleep. */
export const clientSessionMs = 24 * 60 * 60 * 1000;
/**
 * Bytes of a snapshot of the machine: the store, its booking requests, and the answers that clients have not
 * got yet.
 */
export const snapshotBytesMax = 64 * 1024 * 1024;
/**
 * Bytes in one piece of a snapshot. One message carries it, and a lossy link loses little with it.
 */
export const snapshotPieceBytes = 64 * 1024;
/**
 * Requests of this member's clients that may wait for room in the window, and reads that may wait for a
 * round.
 */
export const clientWaitingMax = 1024;
/**
 * How many members may send us a snapshot at once: a leader, and one that does not know yet that it
 * no longer leads.
 */
export const snapshotSendersMax = 4;
/** Payload bytes that a leader accepts before any of it is committed: one second of a phone's connection. */
export const raftUncommittedBytesMax = 1024 * 1024;
/**
 * How often a message between members without a link may be passed on: the longest path in a full space, and
 * one more.
 */
export const relayHopsMax = 4;
/**
 * Signatures of such messages that may be in the making, and that may be being checked: what a leader
 * receives in a second from a full space.
 */
export const relayedVerifyingMax = 256;
/**
 * Bytes of such messages that one neighbour may have us pass on at once: several pieces of a
 * snapshot.
 */
export const relayedBytesMax = 2 * 1024 * 1024;
/**
 * How many bytes it may have passed on again every second. Heartbeats to a full space take an
 * eighth of it.
 */
export const relayedBytesPerSecond = 256 * 1024;
/** Bytes of a member's name in its record, in UTF-8: forty characters of any script. */
export const memberNameBytesMax = 160;
/** Neighbours that a record may list: the most links that a member holds. */
export const neighboursMax = 8;
/** One signed record: an honest one is below 350 bytes. */
export const memberRecordBytesMax = 512;
/** Rumours in one message: a newcomer to a space of a thousand learns of all of them at once. */
export const rumoursMax = 2048;
/**
 * How many parts two members' tables are compared in. Each part takes four bytes and has a handful
 * of members.
 */
export const tablePartsMax = 256;
/** How often a request to probe may be passed on: to a member that has a link, as far as records show. */
export const probeHopsMax = 1;
/** The greatest age that a tombstone may claim, in seconds: a day and some slack. */
export const tombstoneAgeSMax = 100_000;
/**
 * How many members one table holds, and as many tombstones beside them: a thousand people, and a
 * bad day of reloads.
 */
export const membersMax = 2048;
export const tombstonesMax = 4096;
/** Records whose signatures are being checked: as many as a newcomer to a thousand is sent. */
export const verifyingRecordsMax = 2048;
/** Probes that we make for others at once: some dozen members are in doubt on a very bad day. */
export const probesForOthersMax = 64;
/**
 * An accusation may name an incarnation this far ahead of the one that we know, since the record
 * may be on its way. It may not go further: the last possible incarnation could not be answered.
 */
export const incarnationsAheadMax = 1000;

// ── Access lists ────────────────────────────────────────────────────────────────────────────────────────────

/** Devices on an access list. With the two limits below, a whole list fits into one signaling note. */
export const accessListDevicesMax = 512;
/** Storage keys of earlier secrets in an access list: a key rotation every week for five years. */
export const olderKeysMax = 256;
/** The name of an access list's signer. */
export const accessListNameBytesMax = 256;
/** Access lists in force at once: one, or two from a founder's profile that was restored from a copy. */
export const concurrentAccessListsMax = 16;
/** The access lists in one note. In base64url twice over, they stay below `signalBytesMax`. */
export const noteBytesMax = 35_000;
/** Records that are held although they do not count so far. Those dropped come with the next link. */
export const accessRecordsMax = 1024;
/**
 * Batches that do not count so far, and their bytes. It is as much as a removed device may have
 * written in one run for a late device to bring along: some hours of typing, or a hundred pictures.
 */
export const asideBatchesMax = 131_072;
export const asideBytesMax = 64 * 1024 * 1024;

/**
 * About where a pack, a mailbox part, a piece of a checkpoint and a message of batches end. Each is of use only when it
 * is whole, and a line of 320 kbit/s carries this in two seconds.
 */
export const transferBytesTarget = 60 * 1024;
/** Batches in one pack. All of them may have to wait for an earlier pack: see `waitingBatchesMax`. */
export const packBatchesMax = 2048;
/** Hash chains in one pack. Each costs a signature check, and twenty bytes of the pack's key. */
export const packRunsMax = 128;
/**
 * What a pack may inflate to, as columns and again as batches. It leaves room for the largest batch,
 * and a pack of that size still fits into a message and a mailbox part.
 */
export const packInflatedBytesMax = 640 * 1024;
/** Packs that may wait to be checked. Their bytes have the same limit as those of single batches. */
export const packsQueuedMax = 1024;

/**
 * An encrypted push notification, in base64url. Most have 1,500 characters, and Microsoft's longer endpoints
 * 2,200.
 */
export const bellLengthMax = 4096;

/**
 * The greatest length that a page can reach by pasting, importing or a program's edit, in UTF-16 units; a file has at
 * least as many bytes. This is some thousand printed pages. At that length a keystroke takes some 20 ms of
 * its page's time, and with ten times as many, 50 ms. What others have written is shown however long it is.
 */
export const pageLengthMax = 4_000_000;
