/**
 * Puts back the keys of Yjs maps that an erasure, or a reader's state, has replaced by hashes (ERASE26).
 *
 * Only a key's first entry names it. Each later one points to its predecessor, also if that is deleted, and would land
 * under the hash. So a provider stores the names of the keys that an update overwrites beside it. Whoever learns a name
 * renames the entries under its hash, and the map merges as if nothing had been erased.
 */
import { Item, type Doc, type Transaction } from 'yjs';
import { concatBytes, utf8 } from '../../base/bytes.ts';
import { Writer } from '../../base/codec.ts';
import { erasedKeyLength, erasedKeyOf } from './names.ts';

type Entries = Map<string, Item>;

/** The keys under which the transaction has written over an entry. */
export const overwrittenIn = ({ changed }: Transaction): string[] =>
  [...changed].flatMap(([{ _map: entries }, keys]) =>
    [...keys].flatMap(key => {
      const entry = key === null ? undefined : entries.get(key);
      return key !== null && entry?.deleted === false && entry.origin !== null ? key : [];
    }),
  );

function rename(entries: Entries, hash: string, key: string): void {
  const last = entries.get(hash);
  if (last === undefined || entries.get(key)?.deleted === false) return;
  entries.delete(hash);
  entries.set(key, last);
  for (let entry: Item | null = last; entry !== null; entry = entry.left) entry.parentSub = key;
}

/** It belongs to one `Y.Doc`. */
export class ErasedKeys {
  readonly #doc: Doc;
  readonly #known = new Set<string>();
  /** The known keys, by their hashes. */
  readonly #names = new Map<string, string>();
  /** The hashes that the document holds. */
  readonly #hashes = new Set<string>();

  constructor(doc: Doc) {
    this.#doc = doc;
  }

  /** Call it before the updates that these names belong to are applied. */
  learn(keys: readonly string[]): void {
    for (const key of keys.filter(one => !this.#known.has(one))) {
      const hash = erasedKeyOf(key);
      this.#known.add(key);
      this.#names.set(hash, key);
      if (!this.#hashes.delete(hash)) continue;
      for (const structs of this.#doc.store.clients.values())
        for (const struct of structs)
          if (struct instanceof Item && struct.parentSub === hash)
            rename((struct.parent as { _map: Entries })._map, hash, key);
    }
  }

  /** The update with the known keys in place of their hashes. Nothing in its format counts bytes across a key. */
  restore(update: Uint8Array): Uint8Array {
    const pieces: Uint8Array[] = [];
    let from = 0;
    for (let at = update.indexOf(erasedKeyLength); at >= 0; at = update.indexOf(erasedKeyLength, at + 1)) {
      if (update[at + 1] !== 0 || update[at + 2] !== 0 || update[at + 3] !== 0x23) continue;
      const end = at + 1 + erasedKeyLength;
      const hash = String.fromCharCode(...update.subarray(at + 1, end));
      const key = this.#names.get(hash);
      if (key === undefined) this.#hashes.add(hash);
      else {
        pieces.push(update.subarray(from, at), new Writer().varBytes(utf8(key)).finish());
        from = end;
      }
    }
    return from === 0
      ? update
      : pieces.reduceRight((rest, one) => concatBytes(one, rest), update.subarray(from));
  }

  /** A local `set` of an erased key follows its deleted entries. As a first entry, it could lose to them. */
  readonly follow = ({ changed, local, beforeState }: Transaction): void => {
    if (!local || this.#hashes.size === 0) return;
    const followed: string[] = [];
    for (const [{ _map: entries }, keys] of changed)
      for (const key of keys) {
        const last = key === null ? undefined : entries.get(erasedKeyOf(key));
        let first = key === null ? undefined : entries.get(key);
        while (first?.left) first = first.left;
        if (key === null || !last || !first || first.id.clock < (beforeState.get(first.id.client) ?? 0))
          continue;
        entries.delete(erasedKeyOf(key));
        for (let entry: Item | null = last; entry !== null; entry = entry.left) entry.parentSub = key;
        Object.assign(first, { left: last, origin: last.lastId });
        last.right = first;
        followed.push(key);
      }
    this.learn(followed);
  };
}
