/**
 * Every bound of the server in one table, each with its reason; `--limit NAME=NUMBER` changes one.
 * It is plain JavaScript because options.mjs checks the names before anything is installed. Bounds
 * that peers must know too (a room's size, a signal's length) are in src/base/limits.ts, and cannot
 * be changed here.
 */
const limits = {
  /**
   * WebSockets at the same time: with some 10 KiB each they take 80 MiB.
   */
  sockets: 8192,
  /** Per address: a school behind one NAT. Each of its 1,000 tabs has two to four sockets. */
  socketsPerAddress: 4096,
  /**
   * Rooms at the same time. Each holds at least one socket, so this matters only to operators who
   * raise `sockets`. y-webrtc's topics have the same bound, and are counted separately.
   */
  rooms: 8192,
  /** Sockets in one of y-webrtc's topics: as many as in a room. Each gets all that is published. */
  subscribersPerTopic: 256,
  /** A socket may subscribe to many topics, but one address must not take them all. */
  subscriptionsPerAddress: 1024,
  /**
   * What an address publishes, times the subscribers that get it. A class of thirty that comes in at once
   * makes 435 links of some 7 KiB, and each of them receives all of that: 90 MiB.
   */
  publishedBytesPerAddressBurst: 256 * 1024 * 1024,
  publishedBytesPerAddressPerSecond: 2 * 1024 * 1024,
  /**
   * Connections at the same time that are not WebSockets, or not yet: browsers that load the app,
   * and half-open ones.
   */
  httpConnections: 8192,
  /** Per address: the same school opens the app, with six connections per browser. */
  httpConnectionsPerAddress: 6144,

  /**
   * Upgrades per address: the school returns all at once when the server does, and then now and
   * again.
   */
  upgradesBurst: 4096,
  upgradesPerSecond: 128,
  /**
   * Requests per address: a first visit makes up to 350, most of them for the offline copy, and a
   * thousand people may come at the same time.
   */
  requestsBurst: 400_000,
  requestsPerSecond: 1000,
  /**
   * Bytes of messages per socket, where each message counts as 1 KiB at least. A newcomer to a full
   * room sends 63 offers and some 1,000 candidates at once. The longest message has to fit.
   */
  messageBytesBurst: 4 * 1024 * 1024,
  messageBytesPerSecond: 128 * 1024,
  /** The same for all sockets of one address: a school, with 128 signals for each tab. */
  messageBytesPerAddressBurst: 128 * 1024 * 1024,
  messageBytesPerAddressPerSecond: 4 * 1024 * 1024,
  /**
   * Bytes of relayed frames per socket, where each frame counts as 256 bytes at least. A joiner gets a space
   * with some dozen pictures at once, and a larger one at the speed of a poor connection.
   */
  frameBytesBurst: 16 * 1024 * 1024,
  frameBytesPerSecond: 256 * 1024,
  /**
   * The ceiling of a room: what thirty typists without direct links need (`npm run bench -- class`),
   * plus half. A quarter of the burst holds what their links send at once after a pause.
   */
  frameBytesPerRoomBurst: 128 * 1024 * 1024,
  frameBytesPerRoomPerSecond: 4400 * 1024,
  /** Rooms cost nothing, so an address has the same bound. */
  frameBytesPerAddressBurst: 128 * 1024 * 1024,
  frameBytesPerAddressPerSecond: 4400 * 1024,
  /** What the operator pays for at most: a third of a connection of 100 Mbit/s. */
  frameBytesInAllBurst: 512 * 1024 * 1024,
  frameBytesInAllPerSecond: 4 * 1024 * 1024,
  /**
   * STUN requests per address: each link gathers from some interfaces, and asks again every ten
   * seconds. A school has 8,000 ends of links.
   */
  stunBurst: 16_000,
  stunPerSecond: 1000,
  /**
   * For how many addresses each kind of bucket is remembered, at 100 bytes each. The address that
   * has been quiet longest is forgotten.
   */
  addresses: 50_000,

  /** What may wait for a receiver that does not read: sixteen of the longest signals. */
  bufferedBytes: 1024 * 1024,

  /**
   * A peer that connects wants to join: it sends its first message as the socket opens. The server cannot
   * trust a stranger's round trips, so this is fixed at three of the slowest connection's (NET171).
   */
  joinMs: 15_000,
  /** Home routers forget a quiet connection after 30 to 60 s; this is less. */
  pingEveryMs: 20_000,
  /** The same for the TLS handshake, and from there to the end of the headers. */
  headersMs: 15_000,
  /** To the end of the body. TCP's slow start takes seven round trips for the largest. */
  requestMs: 60_000,
  /** Between two requests of a browser: two round trips of the slowest connection. */
  keepAliveMs: 10_000,
  /** The same with `--trusted-hops`. The proxy must close first, or it may answer 502. Caddy does after two minutes. */
  proxyKeepAliveMs: 130_000,
  /** A connection that moves no byte: somebody was reading a file, and has stopped. */
  idleMs: 30_000,
  /**
   * How long a server behind a balancer keeps serving after its health checks say that it drains: three of the
   * example's health intervals. With `drainMs` it stays below the ten seconds that Docker waits.
   */
  drainNoticeMs: 3_000,
  /** How long it then waits for its peers to go, and for open requests. */
  drainMs: 5_000,
  /**
   * How many peers are asked to return per second after a restart: each costs a TLS handshake and a
   * join.
   */
  returnsPerSecond: 500,

  /**
   * Among several processes, how often each repeats its roster of a room. A killed one's peers are gone after
   * four times this, about as soon as a silent socket. It must be the same on all.
   */
  rosterEveryMs: 10_000,
  /** How long the bus between processes may take to answer, before it is dialled again. */
  busSilenceMs: 5_000,
  /** What may wait for the bus: eight seconds of all relayed frames. */
  busBufferedBytes: 32 * 1024 * 1024,

  /** One mailbox: half a million keystrokes, or some hundred pictures. */
  mailboxMegabytes: 128,
  /** One attached file. Devices respect this; the host cannot tell files apart. */
  mailboxFileMegabytes: 25,
  /** What one address has uploaded, over all mailboxes: mailboxes cost nothing to make. */
  mailboxMegabytesPerAddress: 512,
  /** What the operator's disk has to hold at most. */
  mailboxMegabytesInAll: 8192,
  /**
   * Bytes to and from mailboxes per address, where each request counts as 16 KiB at least: each tab
   * of a school fetches a small space at once, and then makes a request every two seconds.
   */
  mailboxBytesBurst: 768 * 1024 * 1024,
  mailboxBytesPerSecond: 8 * 1024 * 1024,
  /** Requests and answers in memory at the same time. An address that holds half of it gets no more. */
  mailboxBufferedBytes: 64 * 1024 * 1024,
  /** The pieces of unfinished uploads, in memory. An address may have a quarter; beyond that the oldest go. */
  mailboxStagedBytes: 32 * 1024 * 1024,
  /**
   * A mailbox is deleted after this long without a visit. By default none is, since it may be a space's last copy:
   * one that is idle goes only when an upload needs its room.
   */
  mailboxDays: Infinity,
  /** How often the quotas are counted again, and idle mailboxes are looked for. */
  mailboxSweepMs: 600_000,

  /** Notifications per address: one from each tab of a school. */
  ringsBurst: 1000,
  ringsPerSecond: 4,
};

export const defaultLimits = Object.freeze(limits);

/**
 * The defaults with an operator's changes. A lower total lowers the share of one address too, so that it cannot take all,
 * but not below what a class needs.
 * @param {Partial<ServerLimits>} changes
 * @returns {ServerLimits}
 */
export function limitsWith(changes) {
  const { sockets, rooms, httpConnections } = { ...limits, ...changes };
  const share = (usual, least, part) => Math.min(usual, Math.max(least, Math.floor(part)));
  return {
    ...limits,
    socketsPerAddress: share(limits.socketsPerAddress, 256, Math.min(sockets, rooms) / 2),
    httpConnectionsPerAddress: share(limits.httpConnectionsPerAddress, 512, 0.75 * httpConnections),
    ...changes,
  };
}

/** @typedef {typeof defaultLimits} ServerLimits */
