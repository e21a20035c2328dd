/**
 * Session tokens as text. A token says what a session has read and written, in the documents and in the
 * store, so that another copy can wait until it has all of that (Terry et al. 1994).
 *
 *     version, space, documents (sync/session-token.ts), [epoch id, revision, rank]
 */
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import type { SpaceId } from '../../base/ids.ts';
import { counterMax } from '../../base/limits.ts';
import type { StorePosition } from '../../replica/store/session.ts';
import { decodeSessionToken, encodeSessionToken, type SessionToken } from '../../sync/session-token.ts';

export interface SpaceToken {
  readonly documents: SessionToken;
  readonly store: StorePosition | undefined;
}

const version = 1;
const nameBytesMax = 128;

export function encodeToken(spaceId: SpaceId, { documents, store }: SpaceToken): string {
  const writer = new Writer().byte(version).varString(spaceId).varBytes(encodeSessionToken(documents));
  if (store !== undefined) writer.varString(store.epochId).varUint(store.revision).varString(store.rank);
  return toBase64Url(writer.finish());
}

/** Throws a `TypeError` unless `text` is a token of this space. */
export function decodeToken(spaceId: SpaceId, text: unknown): SpaceToken {
  const bytes = typeof text === 'string' ? fromBase64Url(text) : undefined;
  const read = decode(bytes ?? new Uint8Array(0), reader => {
    if (reader.byte() !== version) reader.fail('unknown version');
    const space = reader.varString(nameBytesMax);
    const documents = decodeSessionToken(reader.varBytes(reader.left));
    if (!documents.ok) return reader.fail(documents.reason);
    if (reader.left === 0) return { space, documents: documents.value, store: undefined };
    const [epochId, revision] = [reader.varString(nameBytesMax), reader.varUint(counterMax)];
    return {
      space,
      documents: documents.value,
      store: { epochId, revision, rank: reader.varString(nameBytesMax) },
    };
  });
  if (!read.ok) throw new TypeError('this is not a session token; use space.token() or space.store.token');
  if (read.value.space !== spaceId) throw new TypeError('this session token belongs to another space');
  return read.value;
}
