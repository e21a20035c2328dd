/**
 * Copies one store into another, with numbers, visits, blocks and keys. The source may be in use: each mailbox
 * is copied as it was at one moment. A tool that lists files first and reads them later misses a part that is
 * replaced in between, and its replacement too.
 */
import {
  settingKeys,
  type DurableStore,
  type MailboxEntry,
  type OnUnreadable,
  type SettingKey,
  type WholePart,
} from './store.ts';

/** A mailbox that differs between so many listings in a row changes faster than it can be read. */
const listingsMax = 1000;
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
  const skip = (error: unknown): [] => {
    if (!unreadableCodes.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    onUnreadable(error);
    return [];
  };
  async function* mailboxes(): AsyncIterable<MailboxEntry<WholePart>> {
    // A mailbox that is blocked meanwhile can be scanned twice.
    const blocked = new Set<string>();
    for await (const { name, visitedMs } of from.scan(onUnreadable)) {
      const parts = await readWhole(from, name).catch(skip);
      if (parts === 'blocked') {
        if (!blocked.has(name)) yield { name, visitedMs, isBlocked: true, parts: [] };
        copied.blocks = blocked.add(name).size;
      } else if (parts.length > 0) {
        yield { name, visitedMs, isBlocked: false, parts };
        copied.mailboxes++;
        copied.parts += parts.length;
        copied.bytes += parts.reduce((sum, { size }) => sum + size, 0);
      }
    }
  }
  await to.fill(settings, mailboxes());
  return copied;
}

/** Reads until two listings in a row are alike, since a folder's listing is not from one moment. */
async function readWhole(store: DurableStore, name: string): Promise<WholePart[] | 'blocked'> {
  const bytesById = new Map<string, Uint8Array>();
  let before: string | undefined;
  for (let listings = 0; listings < listingsMax; listings++) {
    const listed = await store.read(name, parts => parts.filter(({ id }) => !bytesById.has(id)));
    if (typeof listed === 'string') return 'blocked';
    const whole = listed.flatMap(part => {
      const bytes = part.bytes ?? bytesById.get(part.id);
      return bytes === undefined ? [] : { ...part, bytes };
    });
    const ids = whole.map(({ id }) => id).join();
    if (ids === before) return inStrictOrder(whole);
    before = ids;
    bytesById.clear();
    for (const { id, bytes } of whole) bytesById.set(id, bytes);
  }
  throw new Error('a mailbox changes faster than it can be read. Try again, or stop the server.');
}

/** Processes that share a folder can give two parts one number, and store one part twice. */
function inStrictOrder(parts: readonly WholePart[]): WholePart[] {
  const ordered = new Map<string, WholePart>();
  let number = 0;
  for (const part of parts) {
    if (ordered.has(part.id)) continue;
    number = Math.max(number + 1, part.number);
    ordered.set(part.id, { ...part, number });
  }
  return [...ordered.values()];
}
