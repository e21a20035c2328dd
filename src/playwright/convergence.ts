/** What keeps the copies of some peers from being in sync. */
import type { Reading } from './in-page.ts';

export type Clock = Reading['clock'];

export interface Copy extends Reading {
  readonly peer: number;
}

export const countLacked = (clock: Clock, wanted: Clock): number =>
  Object.entries(wanted).reduce((sum, [log, count]) => sum + Math.max(0, count - (clock[log] ?? 0)), 0);

export function unionOf(clocks: readonly Clock[]): Clock {
  const all: Record<string, number> = {};
  for (const clock of clocks)
    for (const [log, count] of Object.entries(clock)) all[log] = Math.max(all[log] ?? 0, count);
  return all;
}

/** What `copy` lacks of what the copies `then` had. Undefined if it has all. */
export function lackOf(copy: Copy, now: readonly Copy[], then: readonly Copy[]): string | undefined {
  const ofSpace = (copies: readonly Copy[]) => copies.filter(({ spaceId }) => spaceId === copy.spaceId);
  const [all, earlier] = [ofSpace(now), ofSpace(then)];
  // A fork, a removal or an erasure shortens logs. What nobody has any more is not waited for.
  const held = unionOf(all.map(({ clock }) => clock));
  const wanted = Object.entries(unionOf(earlier.map(({ clock }) => clock))).map(
    ([log, count]) => [log, Math.min(count, held[log] ?? 0)] as const,
  );
  const changes = countLacked(copy.clock, Object.fromEntries(wanted));
  if (changes > 0) return `${String(changes)} of the changes`;
  if (copy.lacksStates) return 'the documents of its reading link';
  // Only a leader passes the store on.
  const epochId = all.find(({ store }) => (store?.voters ?? 0) > 0)?.store?.epochId;
  if (copy.store === undefined || epochId === undefined) return undefined;
  const applied = ({ store }: Copy): number => (store?.epochId === epochId ? store.applied : 0);
  return earlier.some(one => applied(one) > applied(copy)) ? 'the latest state of the store' : undefined;
}
