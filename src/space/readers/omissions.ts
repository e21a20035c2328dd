/** What published states leave out, as keyed digests in the document that the floor's hash names (READER4). */
import { keys as storedKeys } from '../../base/stored-keys.ts';
import { concatBytes, fromHex, toHex, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import { registerKind } from '../../crdt/document/kinds.ts';
import type { FileId } from '../../storage/file-store.ts';
import { fileListIdOf } from '../files/list-id.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';

/** In hex: four bytes for the name of something hidden, and four for its content. */
export type Digest = string;
export const nameOf = (digest: Digest): string => digest.slice(0, 8);
/** Half a digest. `key`: the writers' storage key, since readers get the digests too. */
export const keyedHash = (key: Uint8Array, text: string): string =>
  toHex(nobleCrypto.sha256(concatBytes(key, utf8(text))).subarray(0, 4));
/** The name of a hidden container, or of a part of it. */
export const hiddenName = (path: readonly string[], kind: number, ...more: string[]): string =>
  JSON.stringify([path, kind, ...more]);

/** One transaction holds these. */
const digestsAtOnce = 32_768;

/** By document id: what its published states leave out. Concurrent publications both count. */
export type Omissions = ReadonlyMap<DocumentId, readonly Digest[]>;

/** The keys of `index` are `DOCUMENT-ID NUMBER`. `only`: the one document to read. */
export function readOmissions(index: Document, only?: DocumentId): Omissions {
  const omissions = new Map<DocumentId, Digest[]>();
  for (const key of index.map('omitted').keys()) {
    const id = key.split(' ')[0] as DocumentId;
    if (id !== (only ?? id)) continue;
    const values = index.map('omitted').mvRegister(key).values();
    const digests = values.flatMap(one =>
      one instanceof Uint8Array ? (toHex(one).match(/.{16}/g) ?? []) : [],
    );
    omissions.set(id, [...(omissions.get(id) ?? []), ...digests]);
  }
  return omissions;
}

/** The transactions that record them. */
export function writeOmissions(index: Document, omissions: Omissions): ((index: Document) => void)[] {
  return [...omissions].flatMap(([id, digests]) => {
    const edits: ((index: Document) => void)[] = [];
    for (let at = 0; ; at++) {
      const key = `${id} ${String(at)}`;
      const some = digests.slice(at * digestsAtOnce, (at + 1) * digestsAtOnce);
      if (some.length === 0 && !index.map('omitted').has(key)) return edits;
      edits.push(
        document =>
          void document
            .map('omitted')
            .mvRegister(key)
            .set(fromHex(some.join(''))),
      );
    }
  });
}

export type OmissionsSource = Pick<SpaceRuntime, 'replica' | 'keys' | 'spaceId'>;

/**
 * Whether the readers' list of files leaves a file out. Its id is the key to its contents, and readers learn it
 * when a device claims the file above the floor. So the contents must be withheld too.
 */
export function withheldFiles({ replica, keys, spaceId }: OmissionsSource): (file: FileId) => boolean {
  const floor = replica.gate?.floor;
  const listId = fileListIdOf(spaceId);
  const omitted = floor && readOmissions(replica.document(floor.hash), listId).get(listId);
  const names = new Set(omitted?.map(nameOf));
  return file =>
    names.size > 0 &&
    names.has(keyedHash(keys.storage, hiddenName([storedKeys.files, file], registerKind.code)));
}
