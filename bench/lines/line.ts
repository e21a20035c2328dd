/**
 * One device's line, as proxies on loopback. TCP and WebRTC's UDP share one queue in each direction.
 * A browser's own throttling would not do: it leaves out WebRTC, connection setup and slow start.
 * The line loses nothing while it is up.
 */
import { createSocket, type Socket as UdpSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

const host = '127.0.0.1';
const segmentBytes = 1460;
const headerBytes = { tcp: 40, udp: 28 };
/** In segments: RFC 6928's initial window, and 64 KiB. */
const tcpWindow = { first: 10, max: 44 };
/** TCP's handshake, and that of TLS 1.3. */
const setupRoundTrips = 2;

export interface LineSpeed {
  readonly roundTripMs: number;
  readonly bitsPerSecond: number;
}

/** `near` is the device behind the line. The servers and the other peer are `far`. */
export type Side = 'near' | 'far';

class Direction {
  bytes = 0;
  readonly #speed: LineSpeed;
  /** A timer runs for the first one. */
  readonly #packets: { readonly dueMs: number; readonly arrive: () => void }[] = [];
  #freeAtMs = 0;

  constructor(speed: LineSpeed) {
    this.#speed = speed;
  }

  carry(bytes: number, arrive: () => void): void {
    this.bytes += bytes;
    this.#freeAtMs = Math.max(this.#freeAtMs, performance.now()) + (8000 * bytes) / this.#speed.bitsPerSecond;
    this.#packets.push({ dueMs: this.#freeAtMs + this.#speed.roundTripMs / 2, arrive });
    if (this.#packets.length === 1) this.#deliver();
  }

  #deliver(): void {
    for (let next = this.#packets[0]; next !== undefined; next = this.#packets[0]) {
      const waitMs = next.dueMs - performance.now();
      if (waitMs > 0) {
        setTimeout(() => this.#deliver(), waitMs);
        return;
      }
      next.arrive();
      this.#packets.shift();
    }
  }
}

export class Line {
  blocksUdp = false;
  /** Both directions share it. */
  readonly #speed: { roundTripMs: number; readonly bitsPerSecond: number };
  readonly #toward: Readonly<Record<Side, Direction>>;
  readonly #closers: (() => void)[] = [];
  readonly #sockets: Socket[] = [];
  /** By the port that each stands for. */
  readonly #udpProxies = new Map<number, Promise<UdpSocket>>();
  /** Identifies the device's present address; undefined while it has none. */
  #address: symbol | undefined = Symbol();
  /** While it has no address, new connections hang instead of being refused. */
  #isSilent = false;

  constructor(speed: LineSpeed) {
    this.#speed = { ...speed };
    this.#toward = { near: new Direction(this.#speed), far: new Direction(this.#speed) };
  }

  /** Also closes the TCP connections, so that none is reused without paying for its setup. */
  setRoundTripMs(ms: number): void {
    this.#speed.roundTripMs = ms;
    this.reset();
  }
  /** Ends all TCP connections, and both ends learn that. What they had under way is lost. */
  reset(): void {
    for (const socket of this.#sockets.splice(0)) socket.destroy();
  }

  /** With headers. */
  get downloadedBytes(): number {
    return this.#toward.near.bytes;
  }

  get uploadedBytes(): number {
    return this.#toward.far.bytes;
  }

  /** Whatever is open stays silent for good, and neither end is notified. With `isSilent`, so does what is opened later. */
  disconnect({ isSilent = false } = {}): void {
    this.#address = undefined;
    this.#isSilent = isSilent;
  }
  /** With a new address. */
  reconnect(): void {
    this.#address = Symbol();
    this.#udpProxies.clear();
  }

  close(): void {
    this.disconnect();
    this.reset();
    for (const close of this.#closers.splice(0)) close();
  }

  /** The port at which the device reaches this server. */
  async tcpPortFor(port: number): Promise<number> {
    const server = createServer({ noDelay: true, allowHalfOpen: true }, near => {
      const isUp = this.#whileAddressLasts();
      this.#own(near);
      if (!isUp() && !this.#isSilent) near.destroy();
      setTimeout(() => {
        if (!isUp() || near.destroyed) return;
        const far = this.#own(connect({ port, host, noDelay: true, allowHalfOpen: true }));
        this.#pipe(near, far, this.#toward.far, isUp);
        this.#pipe(far, near, this.#toward.near, isUp);
      }, setupRoundTrips * this.#speed.roundTripMs);
    });
    this.#closers.push(() => server.close());
    await once(server.listen(0, host), 'listening');
    return (server.address() as AddressInfo).port;
  }

  /** The port at which the other side reaches this port of `side`. */
  async udpPortFor(port: number, side: Side): Promise<number> {
    return (await this.#udpProxy(port, side)).address().port;
  }

  #udpProxy(port: number, side: Side): Promise<UdpSocket> {
    const known = this.#udpProxies.get(port);
    if (known !== undefined) return known;
    const isUp = this.#whileAddressLasts();
    const socket = createSocket({ type: 'udp4', recvBufferSize: 2 ** 21 });
    socket.on('message', (packet, sender) => {
      if (this.blocksUdp || !isUp()) return;
      // The packet must seem to come from the sender's proxy, so that the answer takes the line too.
      void this.#udpProxy(sender.port, side === 'near' ? 'far' : 'near').then(source =>
        this.#toward[side].carry(packet.length + headerBytes.udp, () => {
          if (isUp()) source.send(packet, port, host);
        }),
      );
    });
    this.#closers.push(() => socket.close());
    const bound = once(socket, 'listening').then(() => socket);
    socket.bind(0, host);
    this.#udpProxies.set(port, bound);
    return bound;
  }

  #whileAddressLasts(): () => boolean {
    const address = this.#address;
    return () => address !== undefined && address === this.#address;
  }

  #own(socket: Socket): Socket {
    this.#sockets.push(socket);
    // A browser resets its connections when a profile closes. `#pipe` passes the end on.
    return socket.on('error', () => socket.destroy());
  }

  #pipe(from: Socket, to: Socket, direction: Direction, isUp: () => boolean): void {
    /** An empty segment ends the stream. */
    const waiting: Uint8Array[] = [];
    let window = tcpWindow.first;
    let inFlight = 0;
    const acknowledged = (): void => {
      inFlight--;
      if (waiting.length > 0) window = Math.min(tcpWindow.max, window + 1);
      pump();
    };
    const pump = (): void => {
      for (const segment of waiting.splice(0, window - inFlight)) {
        inFlight++;
        direction.carry(segment.length + headerBytes.tcp, () => {
          if (!isUp() || to.destroyed) return;
          if (segment.length === 0) to.end();
          else to.write(segment);
          setTimeout(acknowledged, this.#speed.roundTripMs / 2);
        });
      }
    };
    from.on('data', (data: Buffer) => {
      for (let at = 0; at < data.length; at += segmentBytes)
        waiting.push(data.subarray(at, at + segmentBytes));
      pump();
    });
    for (const event of ['end', 'error'])
      from.on(event, () => {
        waiting.push(new Uint8Array());
        pump();
      });
  }
}
