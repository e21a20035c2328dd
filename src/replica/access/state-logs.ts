/**
 * Keeps the states of unchanged documents above a rising floor (READER11).
 *
 * A floor covers a prefix of each log, so it cannot cover one document's state and spare the next. Large publications
 * therefore go into a log of their own, a **state log**, which later floors leave uncovered. Each state in it has its
 * own key, and a floor's first publication gives readers the keys of those that still hold.
 */
import { chacha20 } from '@noble/ciphers/chacha.js';
import { concatBytes, toHex, utf8 } from '../../base/bytes.ts';
import { decode, readSome, Writer, type Reader } from '../../base/codec.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { idBytes, type DocumentId, type ReplicaId } from '../../base/ids.ts';
import type { Batch } from '../../sync/batch.ts';
import type { SavedDocuments } from '../documents/documents.ts';

/** What a publication keeps of a state log. */
export interface KeptStates {
  readonly name: ReplicaId;
  /** Of all its states. */
  readonly bytes: number;
  /** By their numbers in the log. */
  readonly keys: ReadonlyMap<number, Uint8Array>;
}

const keyBytes = 16;
const logsMax = 16;
const kinds = ['texts', 'documents'] as const;

/** A key is derived from what it encrypts, so it needs no nonce. */
const cipher = (key: Uint8Array, bytes: Uint8Array): Uint8Array =>
  chacha20(nobleCrypto.hashParts('peerloom/state', [key]), new Uint8Array(12), bytes);

/**
 * Divides states among the `earlier` logs that have them, a new one, and the publication. A log that is more than half
 * outdated is given up. For `inSlices`. `secret`: the writers' storage key. Less than `logBytesMin` stands in the
 * publication itself, since every log lengthens all clocks.
 */
export function* divideStates(
  states: SavedDocuments,
  earlier: readonly KeptStates[],
  secret: Uint8Array,
  logBytesMin: number,
) {
  const entries = new Map<string, { kind: number; id: DocumentId; plain: Uint8Array; key: Uint8Array }>();
  for (const [kind, name] of kinds.entries())
    for (const [id, state] of states[name]) {
      const plain = new Writer().byte(kind).id(id).bytes(state).finish();
      const key = nobleCrypto
        .hmacSha256(secret, concatBytes(utf8('peerloom/state'), plain))
        .slice(0, keyBytes);
      entries.set(toHex(key), { kind, id, plain, key });
      yield;
    }
  const sizeOf = (keys: Iterable<Uint8Array>): number =>
    [...keys].reduce((sum, key) => sum + (entries.get(toHex(key))?.plain.length ?? 0), 0);
  const kept = earlier
    .map(log => ({ ...log, keys: new Map([...log.keys].filter(([, key]) => entries.has(toHex(key)))) }))
    .filter(({ keys, bytes }) => 2 * sizeOf(keys.values()) >= bytes)
    .sort((a, b) => b.bytes - a.bytes)
    .slice(0, logsMax - 1);
  for (const { keys } of kept) for (const key of keys.values()) entries.delete(toHex(key));

  const rest = [...entries.values()];
  const bytes = sizeOf(rest.map(({ key }) => key));
  const inline = (kind: number) =>
    new Map(
      rest.flatMap(one =>
        one.kind === kind && bytes < logBytesMin ? [[one.id, one.plain.subarray(1 + idBytes)]] : [],
      ),
    );
  const content = new Writer();
  for (const { key, plain } of bytes < logBytesMin ? [] : rest) {
    content.varBytes(cipher(key, plain));
    yield;
  }
  const keys = new Map(rest.map(({ key }, number) => [number, key]));
  return {
    kept,
    states: { texts: inline(0), documents: inline(1) },
    added: content.length > 0 ? { bytes, keys, content: content.finish() } : undefined,
  };
}

/** `states` with the kept ones. `batchesOf` gives a whole state log. Undefined if one is malformed. */
export function withKeptStates(
  states: SavedDocuments,
  kept: readonly KeptStates[],
  batchesOf: (name: ReplicaId) => readonly Batch[],
): SavedDocuments | undefined {
  const all = { texts: new Map(states.texts), documents: new Map(states.documents) };
  for (const { name, keys } of kept) {
    const pieces = batchesOf(name).flatMap(({ body }) => (body.type === 'operations' ? body.sections : []));
    const read = decode(concatBytes(...pieces.map(({ operations }) => operations)), reader => {
      let found = 0;
      for (let number = 0; reader.left > 0; number++) {
        const [key, encrypted] = [keys.get(number), reader.varBytes(reader.left)];
        if (key === undefined) continue;
        const plain = cipher(key, encrypted);
        const kind = kinds[plain[0] ?? -1] ?? reader.fail('unknown kind');
        all[kind].set(toHex(plain.subarray(1, 1 + idBytes)) as DocumentId, plain.subarray(1 + idBytes));
        found++;
      }
      if (found < keys.size) reader.fail('short');
    });
    if (!read.ok) return undefined;
  }
  return all;
}

export function writeKeptStates(writer: Writer, kept: readonly KeptStates[]): void {
  writer.varUint(kept.length);
  for (const { name, bytes, keys } of kept) {
    writer.id(name).varUint(bytes).varUint(keys.size);
    for (const [number, key] of keys) writer.varUint(number).bytes(key);
  }
}

export const readKeptStates = (reader: Reader): KeptStates[] =>
  readSome(reader, logsMax, () => ({
    name: reader.id(idBytes) as ReplicaId,
    bytes: reader.varUint(),
    keys: new Map(readSome(reader, reader.left, () => [reader.varUint(), reader.bytes(keyBytes)] as const)),
  }));
