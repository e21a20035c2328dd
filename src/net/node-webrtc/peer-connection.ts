/**
 * RTCPeerConnection of node-datachannel's polyfill as simple-peer needs it. Four things differ from
 * a browser's:
 *
 * - libdatachannel negotiates by itself as soon as a channel is made. So a side that only answers,
 *   but first makes its own negotiated channels, would offer as well. Here it negotiates only when
 *   asked.
 * - Descriptions come as frozen objects; simple-peer writes to them.
 * - Its candidates begin with `a=`, which Chromium refuses.
 * - It ends with an SCTP shutdown. If that finishes before everything is torn down, Chromium tells
 *   its page nothing, and the peer seems silent rather than gone. But Chromium does report channels
 *   that end, so the connection stays for as long as that takes.
 */
import { PeerConnection, type IceServer } from 'node-datachannel';
import polyfill from 'node-datachannel/polyfill';

type NativeConnection = InstanceType<typeof PeerConnection>;

let connections = 0;

/** Two round trips around the world: one to announce the end of a channel, one to answer. */
const farewellMs = 500;
const farewells = new Set<Promise<void>>();

/** Resolves once the peers that we left have been notified. */
export async function farewellsSaid(): Promise<void> {
  await Promise.all(farewells);
}

export class NodePeerConnection extends polyfill.RTCPeerConnection {
  /**
   * How many are not closed. Each holds sockets and memory that garbage collection does not free.
   */
  static live = 0;
  readonly #native: NativeConnection;
  #closed = false;

  constructor(configuration: RTCConfiguration = {}) {
    warnOfUnusableTurn(configuration);
    const native = new PeerConnection(`peerloom-${String(++connections)}`, {
      iceServers: iceServersOf(configuration),
      iceTransportPolicy: configuration.iceTransportPolicy ?? 'all',
      disableAutoNegotiation: true,
    });
    super({ iceServers: [], peerConnection: native });
    this.#native = native;
    NodePeerConnection.live++;
  }

  override async createOffer(): Promise<RTCSessionDescriptionInit> {
    this.#native.setLocalDescription('offer');
    return plain((await super.createOffer()) as RTCSessionDescriptionInit);
  }

  override async createAnswer(): Promise<RTCSessionDescriptionInit> {
    this.#native.setLocalDescription('answer');
    return plain((await super.createAnswer()) as RTCSessionDescriptionInit);
  }

  /**
   * `createOffer` and `createAnswer` have already set it: libdatachannel always does both together.
   */
  override async setLocalDescription(): Promise<void> {
    await Promise.resolve();
  }

  override dispatchEvent(event: Event): boolean {
    const { candidate } = event as RTCPeerConnectionIceEvent;
    if (event.type !== 'icecandidate' || candidate === null) return super.dispatchEvent(event);
    const own = new polyfill.RTCIceCandidate({
      candidate: candidate.candidate.replace(/^a=/, ''),
      sdpMid: candidate.sdpMid,
      sdpMLineIndex: 0,
    });
    return super.dispatchEvent(new polyfill.RTCPeerConnectionIceEvent(own));
  }

  override close(): void {
    if (this.#closed) return;
    this.#closed = true;
    const end = (): void => {
      NodePeerConnection.live--;
      super.close();
    };
    if (this.connectionState !== 'connected') {
      end();
      return;
    }
    const farewell = new Promise(resolve => setTimeout(resolve, farewellMs)).then(() => {
      end();
      farewells.delete(farewell);
    });
    farewells.add(farewell);
  }
}

function plain({ type, sdp }: RTCSessionDescriptionInit): RTCSessionDescriptionInit {
  return sdp === undefined ? { type } : { type, sdp };
}

/** In parts, since libdatachannel's own parser takes the colons of an IPv6 address for that of the port. */
function iceServersOf({ iceServers = [] }: RTCConfiguration): IceServer[] {
  return iceServers.flatMap(({ urls, username = '', credential = '' }) =>
    [urls].flat().map(address => {
      const { protocol, hostname, port, searchParams } = new URL(address.replace(':', '://'));
      const isTls = protocol.endsWith('s:');
      const place = {
        hostname: hostname.replace(/^\[|\]$/g, ''),
        port: Number(port) || (isTls ? 5349 : 3478),
      };
      if (protocol.startsWith('stun')) return place;
      const plain = searchParams.get('transport') === 'tcp' ? 'TurnTcp' : 'TurnUdp';
      return { ...place, username, password: credential, relayType: isTls ? 'TurnTls' : plain };
    }),
  );
}

let hasWarned = false;

/** libdatachannel skips TURN over TCP and TLS without an error (its issue 1484). */
function warnOfUnusableTurn({ iceServers = [] }: RTCConfiguration): void {
  const unusable = iceServers.flatMap(({ urls }) => urls).filter(url => /^turns:|transport=tcp/i.test(url));
  if (hasWarned || unusable.length === 0) return;
  hasWarned = true;
  process.emitWarning(
    `Node cannot use TURN over TCP or TLS (${unusable.join(', ')}). ` +
      "Where UDP does not get through, links go through the signaling server's relay.",
    { code: 'PEERLOOM_TURN' },
  );
}
