/**
 * The mailbox for a space's attached files (MAIL15): one part (upload) for each encrypted piece. The host
 * cannot tell which file a part belongs to. The log records that (`src/space/mailbox/mailbox-files.ts`).
 */
import { utf8 } from '../../base/bytes.ts';
import { deleteParts } from './emptying.ts';
import { fileMailboxKeysOf, type MailboxKeys } from './keys.ts';
import { partIdOf, type Part } from './messages.ts';
import { failureOf, putBytes } from './parts.ts';
import { wait, type MailboxFailure, type MailboxPorts, type Steps } from './ports.ts';

/** Parts are deleted by replacing them with this. No piece is as short. */
const placeholder = new Uint8Array(1);

export class FileParts {
  readonly keys: MailboxKeys;
  /** As the host last listed them, with our changes since. */
  listed = new Map<string, Part>();
  /** The usual limit, until the host has answered. */
  fileBytesMax = 25 * 1024 * 1024;
  readonly #ports: MailboxPorts;
  /** Our uploads, in order. A listing that was under way may lack the latest. */
  readonly #added: Part[] = [];

  /** `keys`: those of the space's mailbox for changes. */
  constructor(ports: MailboxPorts, keys: MailboxKeys) {
    this.#ports = ports;
    this.keys = fileMailboxKeysOf(ports.crypto, keys);
  }

  /** A file's id determines its pieces, so each key encrypts one plaintext, and a repeated upload is the same part. */
  keyOf(fileId: string, index: number): Uint8Array {
    return this.#ports.crypto.hmacSha256(
      this.keys.encryption,
      utf8(`peerloom/mailbox-piece/v1/${fileId}/${String(index)}`),
    );
  }

  /** Lists the parts, and returns the bytes of those of `wanted` that fit into one answer. */
  *fetch(wanted: readonly string[], isVisit = false): Steps<Map<string, Uint8Array> | MailboxFailure> {
    const [wantsBytes, { token }, { length }] = [wanted.length > 0, this.keys, this.#added];
    const known = wantsBytes ? [...this.listed.keys()].filter(id => !wanted.includes(id)) : [];
    const reply = yield* wait(
      this.#ports.request({ type: 'fetch', token, isVisit, wantsBytes, known, isPaged: true }),
    );
    if (reply.type !== 'parts') return failureOf(reply);
    const parts = [...reply.parts.map(({ bytes: _, ...part }) => part), ...this.#added.slice(length)];
    this.listed = new Map(parts.map(part => [part.id, part]));
    this.fileBytesMax = reply.fileBytesMax ?? this.fileBytesMax;
    return new Map(
      reply.parts.flatMap(({ id, bytes }) => (bytes === undefined ? [] : [[id, bytes] as const])),
    );
  }

  *add(encrypted: Uint8Array): Steps<Part | MailboxFailure> {
    if (!(yield* wait(this.#ports.isKeyCurrent()))) return 'locked';
    const { owner } = yield* wait(this.#ports.uploadKey(this.keys.name));
    return (
      this.listed.get(partIdOf(this.#ports.crypto, owner, encrypted)) ?? (yield* this.#put(encrypted, []))
    );
  }

  /** Deletes this device's listed parts, except `kept`. */
  *prune(kept: ReadonlySet<string>): Steps<MailboxFailure | undefined> {
    const unused = [...this.listed.values()].filter(
      ({ id, size }) => size > placeholder.length && !kept.has(id),
    );
    if (unused.length === 0) return undefined;
    const { owner } = yield* wait(this.#ports.uploadKey(this.keys.name));
    const own = unused.flatMap(part => (part.owner === owner ? part.id : []));
    const put = own.length === 0 ? undefined : yield* this.#put(placeholder, own);
    return typeof put === 'string' ? put : undefined;
  }
  *withdraw(kept: ReadonlySet<string> = new Set()): Steps<MailboxFailure | undefined> {
    const fetched = yield* this.fetch([]);
    return typeof fetched === 'string' ? fetched : yield* this.prune(kept);
  }

  /** Deletes everybody's parts that are not `kept`, or our own if this device is not the keeper. */
  *empty(kept: ReadonlySet<string>): Steps<MailboxFailure | undefined> {
    const fetched = yield* this.fetch([]);
    if (typeof fetched === 'string') return fetched;
    const unused = [...this.listed.keys()].filter(id => !kept.has(id));
    return (yield* this.deleteListed(unused)) ?? (yield* this.prune(kept));
  }
  /** Does nothing if this device is not the keeper. */
  *deleteListed(ids: readonly string[]): Steps<MailboxFailure | undefined> {
    const listed = ids.filter(id => this.listed.get(id)?.isLock === false);
    const failure = listed.length === 0 ? undefined : yield* deleteParts(this.#ports, this.keys, listed);
    if (failure === undefined) for (const id of listed) this.listed.delete(id);
    return failure === 'not-owner' ? undefined : failure;
  }

  *#put(bytes: Uint8Array, replaces: readonly string[]): Steps<Part | MailboxFailure> {
    // Access parts mean nothing here, and must not block uploads.
    const seenLocks = [...this.listed.values()].flatMap(({ id, isLock }) => (isLock ? id : []));
    const part = yield* putBytes(this.#ports, this.keys, bytes, { isLock: false, replaces, seenLocks });
    if (typeof part === 'string') return part;
    for (const id of replaces) this.listed.delete(id);
    this.listed.set(part.id, part);
    this.#added.push(part);
    return part;
  }
}
