/**
 * The incarnation with which a device begins its first log in a space. Any would do, except for one thing.
 * When several people write into a page that is empty for each of them, their texts stand in the order of
 * their replica ids (`crdt/text/SPEC.md`, TEXT3), and a joiner's first text should come after the heading of
 * the person who invited them. An id is a hash. So a founder picks the incarnation with the least id out of
 * several, and a joiner picks the one with the greatest.
 */
import { replicaIdOf, type SpaceId } from '../../base/ids.ts';
import type { ReplicaConfig } from '../config.ts';

/**
 * Enough that a joiner practically never comes before a founder, and few enough to cost no time on joining.
 */
const choices = 16;

export function firstIncarnation(
  {
    crypto,
    device,
    keys,
    tabIndex,
  }: Pick<ReplicaConfig, 'crypto' | 'device' | 'tabIndex'> & { keys: { spaceId: SpaceId } },
  isFounder: boolean,
): number {
  const idOf = (incarnation: number) =>
    replicaIdOf(crypto, device.deviceKey, keys.spaceId, tabIndex, incarnation);
  let chosen = 0;
  let id = idOf(chosen);
  for (let incarnation = 1; incarnation < choices; incarnation++) {
    const other = idOf(incarnation);
    if (other < id !== isFounder) continue;
    chosen = incarnation;
    id = other;
  }
  return chosen;
}
