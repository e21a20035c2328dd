/**
 * Copies one store into another, with numbers, visits, blocks and keys. The source may be in use: each mailbox
 * is copied as it was at one moment. A tool that lists files first and reads them later misses a part that is
 * replaced in between, and its replacement too.
 */
import {
  settingKeys,
  type DurableStore,
  type MailboxEntry,
  type MailboxPage,
  type OnUnreadable,
  type SettingKey,
  type StoredPart,
  type WholePart,
} from './store.ts';

/** How many bytes of parts are read at a time. Memory holds two such pages at most. */
const pageBytesMax = 4 * 1024 * 1024;
/** A mailbox that has changed between so many listings changes faster than it can be read. */
const changesMax = 1000;
/** What the system says of one damaged entry. Any other error ends the copy. */
const unreadableCodes = ['EACCES', 'EPERM', 'ENOTDIR', 'EISDIR', 'ELOOP', 'EIO'];

export interface Copied {
  mailboxes: number;
  blocks: number;
  parts: number;
  bytes: number;
}

export async function copyStore(
  from: DurableStore,
  to: DurableStore,
  onUnreadable: OnUnreadable,
): Promise<Copied> {
  const copied = { mailboxes: 0, blocks: 0, parts: 0, bytes: 0 };
  const settings = new Map<SettingKey, Uint8Array>();
  for (const key of settingKeys) {
    const value = await from.setting(key);
    if (value !== undefined) settings.set(key, value);
  }
  // A mailbox that is blocked meanwhile can be scanned twice.
  const blocked = new Set<string>();
  async function* pagesOfAll(): AsyncIterable<MailboxPage> {
    for await (const entry of from.scan(onUnreadable)) {
      const copy = new MailboxCopy(entry);
      try {
        yield* copy.pagesFrom(from);
      } catch (error) {
        if (!unreadableCodes.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
        onUnreadable(error);
        if (copy.written.length > 0) yield copy.withdraw();
      }
      const { written } = copy;
      if (copy.isBlocked) copied.blocks = blocked.add(entry.name).size;
      if (written.length > 0) copied.mailboxes++;
      copied.parts += written.length;
      copied.bytes += sizeOf(written);
    }
  }
  await to.fill(settings, pagesOfAll());
  return copied;
}

const sizeOf = (parts: Iterable<StoredPart>): number => [...parts].reduce((sum, { size }) => sum + size, 0);

/** Follows one mailbox until two listings in a row are alike, since a folder's listing is not from one moment. */
class MailboxCopy {
  isBlocked = false;
  /** What the target has, in its order. */
  written: readonly StoredPart[] = [];
  readonly #entry: MailboxEntry;
  /** By id: read, and not yet written. A small mailbox stays here, so that its listings follow each other closely. */
  #held = new Map<string, WholePart>();

  constructor(entry: MailboxEntry) {
    this.#entry = entry;
  }

  async *pagesFrom(store: DurableStore): AsyncIterable<MailboxPage> {
    let before: string | undefined;
    for (let changes = 0; changes < changesMax;) {
      const written = new Set(this.written.map(({ id }) => id));
      const isMissing = ({ id }: StoredPart): boolean => !written.has(id) && !this.#held.has(id);
      const listed = await store.read(this.#entry.name, parts => {
        let left = pageBytesMax;
        return parts.filter(isMissing).filter(({ size }, at) => (left -= size) >= 0 || at === 0);
      });
      if (typeof listed === 'string') {
        this.isBlocked = true;
        yield this.withdraw();
        return;
      }
      // Processes that share a folder can store one part twice. It keeps its first position.
      const held = new Map<string, WholePart>();
      for (const part of listed) {
        const bytes = part.bytes ?? this.#held.get(part.id)?.bytes;
        if (bytes !== undefined && !held.has(part.id)) held.set(part.id, { ...part, bytes });
      }
      this.#held = held;
      const ids = listed.map(({ id }) => id);
      const isSteady = ids.join() === before;
      const isDone = isSteady && !listed.some(isMissing);
      if (!isSteady) changes++;
      before = ids.join();
      if (isDone && ids.length + written.size === 0) return;
      if (isDone || sizeOf(held.values()) > pageBytesMax / 2) yield this.#flush(new Set(ids));
      if (isDone) return;
    }
    throw new Error('a mailbox changes faster than it can be read. Try again, or stop the server.');
  }

  /** The page that deletes all that was written. */
  withdraw(): MailboxPage {
    this.#held.clear();
    return this.#flush(new Set());
  }

  #flush(listed: ReadonlySet<string>): MailboxPage {
    const drops = this.written.filter(({ id }) => !listed.has(id));
    const written = this.written.filter(({ id }) => listed.has(id));
    const parts: WholePart[] = [];
    for (const { bytes, ...source } of this.#held.values()) {
      // Processes that share a folder can give two parts one number.
      const part = { ...source, number: Math.max((written.at(-1)?.number ?? 0) + 1, source.number) };
      written.push(part);
      parts.push({ ...part, bytes });
    }
    this.#held.clear();
    this.written = written;
    return { ...this.#entry, isBlocked: this.isBlocked, parts, drops };
  }
}
