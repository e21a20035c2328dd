/** The server's own mailbox host and codecs, on a folder in memory. */
import { Mailboxes } from '../../../signaling-server/mailboxes/mailboxes.ts';
import { SerialStore } from '../../../signaling-server/mailboxes/serial-store.ts';
import type { MailboxEntry, StoredPart } from '../../../signaling-server/mailboxes/store.ts';
import { Metrics } from '../../../signaling-server/limits/metrics.ts';
import { defaultLimits } from '../../../signaling-server/limits/limits.mjs';
import { mailboxKeptDays } from '../../base/limits.ts';
import type { Clock } from '../../base/ports.ts';
import { isBinding } from '../../services/mailbox/admission.ts';
import {
  decodeAnswer,
  encodeAnswer,
  encodeRequest,
  type Answer,
  type Request,
} from '../../services/mailbox/messages.ts';
import type { Reply } from '../../services/mailbox/ports.ts';
import { isSignedBy } from '../signer.ts';

/** By id, in the order in which the host lists them. */
export type Parts = Map<string, { readonly part: StoredPart; readonly bytes: Uint8Array }>;

interface Mailbox {
  readonly parts: Parts;
  visitedMs: number;
  isPointer?: boolean;
}

const malformed: Reply = { type: 'refused', reason: 'malformed' };

export class VirtualHost {
  /** By name. */
  readonly folder = new Map<string, Mailbox>();
  /** By upload key: the device's name. */
  readonly uploaders = new Map<string, string>();
  /** The names of the mailboxes that the operator has blocked. */
  readonly blocked = new Set<string>();
  /** Mailboxes go as early as the default rule lets a full host delete them. */
  readonly limits = { ...defaultLimits, mailboxDays: mailboxKeptDays };
  readonly mailboxes: Mailboxes;
  /** Simulated files have up to 1,000 bytes. */
  fileBytesMax = 970;
  /** In both directions, on all sockets. */
  socketBytes = 0;
  /** A proxy may not pass them on. */
  acceptsSockets = true;
  isDown = false;
  expired = 0;
  /** Stands between devices and the server's code, for a host that misbehaves. */
  intercept:
    | ((request: Request, address: string, serve: () => Promise<Answer>) => Promise<Reply>)
    | undefined;

  constructor(clock: Clock) {
    const parts = { limits: this.limits, metrics: new Metrics(), nowMs: () => clock.monotonicMs() };
    this.mailboxes = new Mailboxes(new MemoryStore(this, clock), parts, () => clock.wallMs(), isSignedBy);
  }

  /** Without the one that binds the mailbox to its keeper. */
  partsOf(name: string): StoredPart[] {
    return [...(this.folder.get(name)?.parts.values() ?? [])].flatMap(({ part }) =>
      isBinding(part) ? [] : part,
    );
  }

  async request(request: Request, address: string): Promise<Reply> {
    if (this.isDown) return { type: 'refused', reason: 'unreachable' };
    if (request.type === 'put') this.uploaders.set(request.owner, address);
    const body = encodeRequest(request);
    const serve = () => this.mailboxes.answer(body, address, () => undefined);
    if (this.intercept !== undefined) return this.intercept(request, address, serve);
    const answer = decodeAnswer(encodeAnswer(await serve()));
    return answer.ok
      ? { ...answer.value, fileBytesMax: this.fileBytesMax, ...this.mailboxes.retention }
      : malformed;
  }

  /**
   * As much of a WebSocket as watching a mailbox needs. `later`: calls its argument after the connection's
   * delay.
   */
  openSocket(first: string, later: (run: () => void) => void): WebSocket {
    const { watchers } = this.mailboxes;
    const carry = (text: string, arrive: () => void): void => {
      this.socketBytes += text.length;
      if (this.acceptsSockets && !this.isDown) later(arrive);
    };
    const watcher = { sendText: (data: string) => carry(data, () => socket.onmessage?.({ data })) };
    const socket = {
      onmessage: null as ((event: { data: string }) => void) | null,
      send: (text: string) => carry(text, () => void watchers.receive(watcher, text)),
      close: () => later(() => watchers.leave(watcher)),
    };
    socket.send(first);
    return socket as unknown as WebSocket;
  }
}

class MemoryStore extends SerialStore {
  protected readonly salt = new Uint8Array(32);
  readonly #host: VirtualHost;
  readonly #clock: Clock;

  constructor(host: VirtualHost, clock: Clock) {
    super();
    this.#host = host;
    this.#clock = clock;
  }

  list(name: string): Promise<StoredPart[] | 'blocked'> {
    return Promise.resolve(this.#host.blocked.has(name) ? 'blocked' : this.#host.partsOf(name));
  }
  bytesOf(name: string, { id }: StoredPart): Promise<Uint8Array | undefined> {
    return Promise.resolve(this.#host.folder.get(name)?.parts.get(id)?.bytes);
  }
  add(name: string, part: StoredPart, bytes: Uint8Array): Promise<void> {
    return this.#edit(name, parts => parts.set(part.id, { part, bytes }));
  }
  drop(name: string, dropped: readonly StoredPart[]): Promise<void> {
    return this.#edit(name, parts => dropped.map(({ id }) => parts.delete(id)));
  }
  visit(name: string): Promise<void> {
    return this.#edit(name, () => undefined);
  }
  probe(): Promise<void> {
    return Promise.resolve();
  }
  markPointer(name: string): Promise<void> {
    const mailbox = this.#host.folder.get(name);
    if (mailbox !== undefined) mailbox.isPointer = true;
    return Promise.resolve();
  }
  protected entryOf(name: string): Promise<MailboxEntry | undefined> {
    return Promise.resolve(this.entries().find(entry => entry.name === name));
  }
  protected entries(): MailboxEntry[] {
    return [...this.#host.folder].map(([name, { visitedMs, isPointer = false }]) => ({
      name,
      visitedMs,
      isPointer,
      isBlocked: false,
      parts: this.#host.partsOf(name),
    }));
  }
  protected delete({ name }: MailboxEntry): Promise<void> {
    if (this.#host.folder.delete(name)) this.#host.expired++;
    return Promise.resolve();
  }

  #edit(name: string, edit: (parts: Parts) => unknown): Promise<void> {
    const { folder } = this.#host;
    const parts = folder.get(name)?.parts ?? (new Map() as Parts);
    edit(parts);
    folder.set(name, { ...folder.get(name), parts, visitedMs: this.#clock.wallMs() });
    return Promise.resolve();
  }
}
