/**
 * What has changed in a mailbox's list of parts (uploads) since a device last saw it (MAIL24).
 *
 * A log of changes would be the obvious way, but the host's only index is its file names. It needs no more:
 * parts are appended, and a part goes only when its owner adds another. So the device names some parts of its
 * list, as git's `have` lines do, and gets all parts of each owner who has added one since. A digest of the
 * whole list shows whether anything else has happened, such as a lost part.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import type { Crypto } from '../../base/ports.ts';
import { digestBytes, type Part } from './messages.ts';

export function digestOf(crypto: Pick<Crypto, 'sha256'>, parts: readonly Part[]): string {
  const lines = parts.map(
    ({ id, owner, isLock, size }) => `${id} ${owner} ${isLock ? '1' : '0'} ${String(size)}\n`,
  );
  return toHex(crypto.sha256(utf8(lines.join(''))).subarray(0, digestBytes));
}

/** The last part, and earlier ones at growing distances, since any of them may have been replaced. */
export function anchorsOf(parts: readonly Part[]): string[] {
  const anchors: string[] = [];
  for (let distance = 1; distance <= parts.length; distance *= 3)
    anchors.push((parts.at(-distance) as Part).id);
  return anchors;
}

/** On the host. `sent`: the parts whose bytes go along. */
export function deltaOf<P extends Part>(
  parts: readonly P[],
  anchors: readonly string[],
  sent: Iterable<P>,
): P[] {
  const known = new Set(anchors);
  const added = parts.slice(parts.findLastIndex(({ id }) => known.has(id)) + 1);
  const owners = new Set([...added, ...sent].map(({ owner }) => owner));
  return parts.filter(({ owner }) => owners.has(owner));
}

/** On the device. */
export function applyDelta<P extends Part>(parts: readonly P[], delta: readonly P[]): P[] {
  const owners = new Set(delta.map(({ owner }) => owner));
  const byId = new Map(delta.map(part => [part.id, part]));
  const before = new Set(parts.map(({ id }) => id));
  return [
    ...parts.flatMap(part => (owners.has(part.owner) ? (byId.get(part.id) ?? []) : part)),
    ...delta.filter(({ id }) => !before.has(id)),
  ];
}
