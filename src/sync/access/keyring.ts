/**
 * What happens to a device's keyring: its stored key for a space, its earlier keys, and the access lists
 * (signed lists of writers) that it knows. Each change is a function from keyring to keyring, so that the
 * tabs of a device can apply theirs one after the other to the stored one.
 */
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';
import type { BatchId, SpaceId } from '../../base/ids.ts';
import type { Key, Keyring } from '../../base/keyring.ts';
import type { Crypto } from '../../base/ports.ts';
import { readingSecretOf } from '../../base/space-keys.ts';
import type { Root } from './access.ts';
import { isReadersSecret, rootIn } from './key-rotation.ts';
import { decodeRecord, type AccessRecord, type Evidence } from './records.ts';

export const emptyKeyring: Keyring = { version: 1, records: [], rooms: [], declined: [] };

/** Bytes that a keyring holds. What is damaged is empty, and so matches nothing. */
export function bytesIn(text: string): Uint8Array<ArrayBuffer> {
  return fromBase64Url(text) ?? new Uint8Array();
}

export function keyOf(secret: Uint8Array, seed: Uint8Array | undefined): Key {
  return { secret: toBase64Url(secret), ...(seed && { seed: toBase64Url(seed) }) };
}

export function recordsIn(crypto: Crypto, spaceId: SpaceId, { records }: Keyring): AccessRecord[] {
  return records.flatMap(text => decodeRecord(crypto, spaceId, bytesIn(text)) ?? []);
}

/**
 * A link of version 2 is opened. A device that has a copy does not go by it yet: anybody who knows the
 * space's id can make up a link, and the device would bring them its whole copy. It goes once it has seen the
 * link's access list (`succession.ts`). `hasFirstSecret`: it has had the space without an access list.
 */
export function withLink(crypto: Crypto, keyring: Keyring, key: Key, hasFirstSecret: boolean): Keyring {
  const forReaders = (secret: string): string => toBase64Url(readingSecretOf(crypto, bytesIn(secret)));
  const isOfLink = ({ secret }: Key): boolean => forReaders(secret) === forReaders(key.secret);
  // Of the two secrets of one access list, the writers' stays.
  if (keyring.key !== undefined && isOfLink(keyring.key))
    return isReadersSecret(bytesIn(key.secret)) ? keyring : { ...keyring, key: { ...keyring.key, ...key } };
  if (keyring.rooms.some(isOfLink)) return keyring;
  return hasFirstSecret || keyring.under !== undefined ? { ...keyring, invited: key } : { ...keyring, key };
}

export function withoutInvitation({ invited: _, ...keyring }: Keyring): Keyring {
  return keyring;
}

/** What a device takes along when it switches to an access list's key. */
export interface Move {
  /** The secret that it leaves; undefined for the one from before the first access list. */
  readonly from: string | undefined;
  readonly key: Key;
  readonly under: readonly BatchId[];
  /** The access lists of the chain. */
  readonly records: readonly AccessRecord[];
}

/** `firstSecret`: the one from before the first access list, if the device has it. */
export function withMove(
  keyring: Keyring,
  { from, key, under, records }: Move,
  firstSecret: Uint8Array | undefined,
  wallMs: number,
): Keyring {
  // Another tab was faster, and may be further. This one decides again when it has opened there.
  if (keyring.key?.secret !== from) return keyring;
  if ([keyring.key, ...keyring.rooms].some(known => known?.secret === key.secret)) return keyring;
  const secret = keyring.key?.secret ?? (firstSecret && toBase64Url(firstSecret));
  const { invited, generation, erasure } = keyring;
  return {
    ...emptyKeyring,
    key,
    under,
    records: records.map(({ batch }) => toBase64Url(batch.bytes)),
    rooms: secret === undefined ? keyring.rooms : [...keyring.rooms, { secret, leftMs: wallMs }],
    declined: keyring.declined,
    ...(generation && { generation }),
    ...(erasure && { erasure }),
    ...(invited !== undefined && invited.secret !== key.secret && { invited }),
  };
}

/** What a replica that works under `secret` has learnt. If the device has moved on, it is dropped. */
export function withRecords(
  keyring: Keyring,
  secret: string | undefined,
  under: readonly BatchId[],
  records: readonly AccessRecord[],
): Keyring {
  if (keyring.key?.secret !== secret) return keyring;
  const texts = new Set([...keyring.records, ...records.map(({ batch }) => toBase64Url(batch.bytes))]);
  return { ...keyring, records: [...texts], ...(under.length > 0 && { under }) };
}

/**
 * The keyring's `news` are received records that the device has not acted on. Older ones are dropped beyond
 * this: anybody who has a link can sign access lists without end.
 */
const newsMax = 16;

export function newsIn(crypto: Crypto, spaceId: SpaceId, keyring: Keyring): AccessRecord[] {
  return recordsIn(crypto, spaceId, { ...keyring, records: keyring.news ?? [] });
}

/** The same keyring if it has them all. */
export function withNews(keyring: Keyring, records: readonly Evidence[]): Keyring {
  const texts = records
    .map(({ batch }) => toBase64Url(batch.bytes))
    .filter(text => !keyring.records.includes(text));
  const { news = [] } = keyring;
  if (texts.every(text => news.includes(text))) return keyring;
  const older = news.filter(text => !texts.includes(text));
  return { ...keyring, news: [...older, ...texts].slice(-Math.max(newsMax, texts.length)) };
}

export function withDeclined(keyring: Keyring, root: Root): Keyring {
  const isInvited = keyring.invited !== undefined && rootIn(bytesIn(keyring.invited.secret)) === root;
  return { ...(isInvited ? withoutInvitation(keyring) : keyring), declined: [...keyring.declined, root] };
}
