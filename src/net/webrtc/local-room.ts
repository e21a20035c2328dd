/**
 * The tabs of one browser that have a space open, and a pipe to each. They meet on a `BroadcastChannel`, which
 * needs no server and no network (docs/protocols/relay.md).
 */
import type { LinkId } from '../transport.ts';
import type { Pipe } from './tunnel/pipe.ts';

/** A tab that knows of others announces itself this often. A tab that is alone sends nothing. */
const announceEveryMs = 3000;
/** A tab that has crashed, is frozen or is switched off says nothing. */
const forgetAfterMs = 10_000;

/** Pinned: sent by field name. */
type LocalMessage = { readonly from: LinkId } & (
  | { readonly type: 'here' | 'gone' }
  | { readonly type: 'frame'; readonly body: string }
);

export interface LocalRoomEvents {
  readonly present: (peer: LinkId) => void;
  readonly absent: (peer: LinkId) => void;
  readonly frame: (from: LinkId, pipe: Pipe, body: string) => void;
}

interface Tab {
  /** The channel on which it alone listens. */
  readonly inbox: BroadcastChannel;
  readonly pipe: Pipe;
  readonly metMs: number;
  heardMs: number;
}

export class LocalRoom {
  readonly #self: LinkId;
  readonly #name: string;
  readonly #events: LocalRoomEvents;
  readonly #everyone: BroadcastChannel;
  readonly #inbox: BroadcastChannel;
  readonly #tabs = new Map<LinkId, Tab>();
  #isOn = false;
  #announcedMs = -Infinity;

  constructor(topic: string, self: LinkId, events: LocalRoomEvents) {
    this.#self = self;
    this.#name = `peerloom/local/2/${topic}`;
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

  pipeTo(peer: LinkId): Pipe | undefined {
    return this.#isOn ? this.#tabs.get(peer)?.pipe : undefined;
  }
  /** The tabs that were met by then. */
  peers(byMs = Infinity): LinkId[] {
    return [...this.#tabs].flatMap(([peer, { metMs }]) => (this.#isOn && metMs <= byMs ? peer : []));
  }

  tick(nowMs: number): void {
    if (this.#isOn && this.#tabs.size > 0 && nowMs - this.#announcedMs >= announceEveryMs)
      this.#announce(nowMs);
    for (const [peer, tab] of this.#tabs) if (nowMs - tab.heardMs > forgetAfterMs) this.#forget(peer, tab);
  }

  close(): void {
    for (const { inbox } of this.#tabs.values()) {
      // On the channel of its frames, which it must not overtake.
      this.#post(inbox, { type: 'gone', from: this.#self });
      inbox.close();
    }
    this.#everyone.close();
    this.#inbox.close();
    this.#tabs.clear();
    this.#isOn = false;
  }

  #post(channel: BroadcastChannel, message: LocalMessage): void {
    channel.postMessage(message);
  }
  #announce(nowMs: number): void {
    this.#announcedMs = nowMs;
    this.#post(this.#everyone, { type: 'here', from: this.#self });
  }
  #forget(peer: LinkId, { inbox }: Tab): void {
    this.#tabs.delete(peer);
    inbox.close();
    this.#events.absent(peer);
  }

  #received(message: LocalMessage): void {
    const { from } = message;
    const tab = this.#tabs.get(from);
    if (tab === undefined) {
      if (message.type === 'here' && this.#isOn) this.#meet(from);
    } else if (message.type === 'frame') this.#events.frame(from, tab.pipe, message.body);
    else if (message.type === 'gone') this.#forget(from, tab);
    else tab.heardMs = performance.now();
  }

  #meet(peer: LinkId): void {
    const from = this.#self;
    const inbox = new BroadcastChannel(`${this.#name}/${peer}`);
    const pipe: Pipe = {
      route: 'local',
      offersFirst: from > peer,
      isOpen: () => this.#tabs.get(peer)?.pipe === pipe,
      pausedUntilMs: () => -Infinity,
      send: body => {
        if (pipe.isOpen()) this.#post(inbox, { type: 'frame', from, body });
      },
    };
    this.#tabs.set(peer, { inbox, pipe, metMs: performance.now(), heardMs: performance.now() });
    this.#post(inbox, { type: 'here', from });
    this.#events.present(peer);
  }
}
