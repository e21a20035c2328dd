/**
 * The tabs of one browser that have a space open, and tunnels between them. They meet on a
 * `BroadcastChannel`, which needs no server and no network. A local link is a relayed link with this in
 * place of the server: the same key exchange, encrypted records and handshake (docs/protocols/relay.md).
 */
import { isKeyShare, type KeyShare } from '../signals.ts';
import type { LinkId } from '../transport.ts';
import { Records } from './relay/records.ts';
import type { TunnelPort } from './relay/relay.ts';
import type { FromTunnel, ToTunnel } from './relay/tunnel-messages.ts';

/** A tab that knows of others announces itself this often. A tab that is alone sends nothing. */
const announceEveryMs = 3000;
/** A tab that has crashed, is frozen or is switched off says nothing. */
const forgetAfterMs = 10_000;

/** Pinned: sent by field name. */
type LocalMessage = { readonly from: LinkId } & (
  | { readonly type: 'here' | 'gone' }
  | { readonly type: 'key'; readonly dial: string; readonly share: KeyShare }
  | { readonly type: 'record'; readonly body: string }
  | { readonly type: 'end'; readonly dial: string }
);

export interface LocalRoomEvents {
  readonly present: (peer: LinkId) => void;
  readonly absent: (peer: LinkId) => void;
  readonly key: (peer: LinkId, dial: string, share: KeyShare) => void;
}

interface Tab {
  /** The channel on which it alone listens. */
  readonly inbox: BroadcastChannel;
  heardMs: number;
  hasLeft: boolean;
  tunnel: Tunnel | undefined;
}

interface Tunnel {
  readonly dial: string;
  readonly records: Records;
  isOpen: boolean;
  /** Resolves when all that was sent has left. Encrypting takes a moment. */
  sent: Promise<unknown>;
}

export class LocalRoom {
  readonly #self: LinkId;
  readonly #name: string;
  readonly #events: LocalRoomEvents;
  readonly #everyone: BroadcastChannel;
  readonly #inbox: BroadcastChannel;
  readonly #tabs = new Map<LinkId, Tab>();
  #notifyCarrier: (message: FromTunnel) => void = () => undefined;
  #isOn = false;
  #announcedMs = -Infinity;

  constructor(topic: string, self: LinkId, events: LocalRoomEvents) {
    this.#self = self;
    this.#name = `peerloom/local/1/${topic}`;
    this.#events = events;
    this.#everyone = new BroadcastChannel(this.#name);
    this.#inbox = new BroadcastChannel(`${this.#name}/${self}`);
    for (const channel of [this.#everyone, this.#inbox])
      channel.onmessage = ({ data }: MessageEvent<LocalMessage>) => this.#received(data);
  }

  /** The tab's switch. While it is off, no tab is met. The mesh drops the frames of links that are up. */
  setOn(isOn: boolean): void {
    const wasOn = this.#isOn;
    this.#isOn = isOn;
    if (isOn && !wasOn) this.#announce(performance.now());
  }

  has(peer: LinkId): boolean {
    return this.#isOn && this.#tabs.get(peer)?.hasLeft === false;
  }
  peers(): LinkId[] {
    return [...this.#tabs.keys()].filter(peer => this.has(peer));
  }
  sendKey(peer: LinkId, dial: string, share: KeyShare): void {
    this.#post(this.#tabs.get(peer)?.inbox, { type: 'key', from: this.#self, dial, share });
  }

  tick(nowMs: number): void {
    if (this.#isOn && this.#tabs.size > 0 && nowMs - this.#announcedMs >= announceEveryMs)
      this.#announce(nowMs);
    for (const [peer, tab] of this.#tabs)
      if (tab.hasLeft || nowMs - tab.heardMs > forgetAfterMs) this.#forget(peer, tab);
  }

  /** As `StartTunnels`. */
  tunnels(notify: (message: FromTunnel) => void): TunnelPort {
    this.#notifyCarrier = notify;
    return { obey: command => this.#obey(command), close: () => undefined };
  }

  close(): void {
    this.#post(this.#everyone, { type: 'gone', from: this.#self });
    this.#everyone.close();
    this.#inbox.close();
    for (const tab of this.#tabs.values()) closeAfterSending(tab);
    this.#tabs.clear();
    this.#isOn = false;
  }

  #post(channel: BroadcastChannel | undefined, message: LocalMessage): void {
    channel?.postMessage(message);
  }
  #announce(nowMs: number): void {
    this.#announcedMs = nowMs;
    this.#post(this.#everyone, { type: 'here', from: this.#self });
  }
  #forget(peer: LinkId, tab: Tab): void {
    const { tunnel, hasLeft } = tab;
    if (tunnel !== undefined)
      this.#notifyCarrier({
        peer,
        dial: tunnel.dial,
        type: 'closed',
        reason: hasLeft ? 'goodbye' : 'connection failed',
      });
    this.#tabs.delete(peer);
    closeAfterSending(tab);
    this.#events.absent(peer);
  }

  #received(message: LocalMessage): void {
    const { from } = message;
    const tab = this.#tabs.get(from);
    if (message.type === 'here') this.#met(from);
    // Its last records may still be on their way, so it is forgotten at the next tick.
    else if (message.type === 'gone' && tab !== undefined) tab.hasLeft = true;
    else if (message.type === 'key' && this.has(from)) {
      if (isKeyShare(message.share)) this.#events.key(from, message.dial, message.share);
    } else if (message.type === 'record' && tab?.tunnel?.records.owns(message.body) === true)
      void this.#open(from, tab.tunnel, message.body);
    else if (message.type === 'end' && tab?.tunnel?.dial === message.dial) {
      // After the records before it, which may still be opening.
      const closed = { peer: from, dial: message.dial, type: 'closed', reason: 'goodbye' } as const;
      void tab.tunnel.records.open('').then(() => this.#notifyCarrier(closed));
    }
  }
  #met(peer: LinkId): void {
    const known = this.#tabs.get(peer);
    const heardMs = performance.now();
    if (known !== undefined) {
      known.heardMs = heardMs;
      // A key rotation or a reopening keeps a tab's session.
      if (!known.hasLeft) return;
      this.#forget(peer, known);
    }
    if (!this.#isOn) return;
    const inbox = new BroadcastChannel(`${this.#name}/${peer}`);
    this.#tabs.set(peer, { inbox, heardMs, hasLeft: false, tunnel: undefined });
    this.#post(inbox, { type: 'here', from: this.#self });
    this.#events.present(peer);
  }

  async #open(peer: LinkId, tunnel: Tunnel, body: string): Promise<void> {
    const { dial } = tunnel;
    const record = await tunnel.records.open(body);
    if (record === undefined) {
      this.#notifyCarrier({ peer, dial, type: 'closed', reason: 'broken-record' });
      return;
    }
    this.#opened(peer, tunnel);
    this.#notifyCarrier({ peer, dial, type: 'record', record });
  }
  #opened(peer: LinkId, tunnel: Tunnel): void {
    if (tunnel.isOpen) return;
    tunnel.isOpen = true;
    this.#notifyCarrier({ peer, dial: tunnel.dial, type: 'opened' });
  }

  #obey(command: ToTunnel): void {
    const { peer, dial } = command;
    const from = this.#self;
    const tab = this.#tabs.get(peer);
    if (tab === undefined) return;
    if (command.type === 'open') {
      const sent = tab.tunnel?.sent ?? Promise.resolve();
      tab.tunnel = { dial, records: new Records(dial, command.config.keys), isOpen: false, sent };
      this.#notifyCarrier({ peer, dial, type: 'listening' });
      // The other end opens with the dialler's first record: only then does the dialler have the keys.
      if (command.config.initiator) this.#opened(peer, tab.tunnel);
      return;
    }
    const { tunnel } = tab;
    if (tunnel?.dial !== dial) return;
    if (command.type === 'send')
      tunnel.sent = tunnel.records
        .encrypt(command.record)
        .then(body => this.#post(tab.inbox, { type: 'record', from, body }));
    else if (command.type === 'close' && command.saysGoodbye)
      tunnel.sent = tunnel.sent.then(() => this.#post(tab.inbox, { type: 'end', from, dial }));
  }
}

function closeAfterSending({ inbox, tunnel }: Tab): void {
  void (tunnel?.sent ?? Promise.resolve()).then(() => inbox.close());
}
