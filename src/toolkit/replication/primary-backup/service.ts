/**
 * The server's side of a request: the head numbers writes, and the tail or primary answers reads.
 * A request that cannot be served now is dropped, and its sender tries again.
 */
import type { MemberId } from '../../../consensus/member.ts';
import { isServing, type Host } from './host.ts';
import type { MessageOf } from './messages.ts';

/** Uncommitted entries at the head, and waiting reads. It also bounds what `async` can lose. */
const backlogMax = 8192;

type Read = MessageOf<'read' | 'query'>;

/** The writes of one sender that the head has numbered, so that it numbers none twice. */
interface Session {
  floor: number;
  readonly sequences: Map<number, number>;
}

export class Service {
  readonly #host: Host;
  readonly #sessions = new Map<MemberId, Session>();
  /** The view since which this process has been the head, and so remembers its sessions. */
  #headSince = Infinity;
  /** Requests that are answered once `sequence` is committed, by sender and operation. */
  readonly #waiting = new Map<string, { readonly sequence: number; readonly answer: () => void }>();

  constructor(host: Host) {
    this.#host = host;
  }

  viewChanged(): void {
    const { settings, role, view } = this.#host;
    if (role.state !== 'serving') this.#waiting.clear();
    if (role.head === settings.id) this.#headSince = Math.min(this.#headSince, view.number);
    else {
      this.#headSince = Infinity;
      this.#sessions.clear();
    }
  }

  write(from: MemberId, { view: firstView, operation, floor, key, value }: MessageOf<'write'>): void {
    const host = this.#host;
    const { settings, state, view } = host;
    if (firstView < this.#headSince || !isServing(host)) return;
    const session = this.#sessionOf(from, floor);
    if (operation < session.floor) return;
    let sequence = session.sequences.get(operation);
    if (sequence === undefined) {
      if (state.pending.length >= backlogMax) return;
      sequence = state.last + 1;
      session.sequences.set(operation, sequence);
      host.change({ type: 'append', entry: { sequence, view: view.number, key, value } });
    }
    this.#whenCommitted(from, operation, settings.mode === 'async' ? 0 : sequence, () => {
      host.outbox.send(from, { type: 'reply', view: host.view.number, operation, value: undefined });
    });
  }
  #sessionOf(member: MemberId, floor: number): Session {
    const session = this.#sessions.get(member) ?? { floor, sequences: new Map<number, number>() };
    this.#sessions.set(member, session);
    if (floor <= session.floor) return session;
    session.floor = floor;
    for (const operation of session.sequences.keys())
      if (operation < floor) session.sequences.delete(operation);
    return session;
  }

  /** A pending entry may have been acknowledged or read elsewhere, so a read of its key waits for it. */
  read(from: MemberId, { type, operation, key }: Read): void {
    const host = this.#host;
    const { settings, state, role, outbox } = host;
    if (role.reader !== settings.id || !isServing(host) || this.#waiting.size >= 2 * backlogMax) return;
    const isAsync = settings.mode === 'async';
    this.#whenCommitted(from, operation, isAsync ? 0 : (state.latest(key)?.sequence ?? 0), () => {
      const view = host.view.number;
      const value = (isAsync ? state.latest(key) : state.records.get(key))?.value;
      if (type === 'query')
        outbox.send(from, { type: 'version', view, operation, committed: state.committed });
      else outbox.send(from, { type: 'reply', view, operation, value });
    });
  }

  #whenCommitted(from: MemberId, operation: number, sequence: number, answer: () => void): void {
    const name = `${from} ${operation}`;
    if (sequence <= this.#host.state.committed) answer();
    else if (!this.#waiting.has(name)) this.#waiting.set(name, { sequence, answer });
  }
  committed(): void {
    for (const [name, { sequence, answer }] of this.#waiting) {
      if (sequence > this.#host.state.committed) continue;
      this.#waiting.delete(name);
      answer();
    }
  }
}
