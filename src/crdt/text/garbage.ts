/**
 * Garbage collection of a text's history. Operations that every replica has (the stable version) never need
 * to be sent again. So they are replaced by the state that they lead to, and the deleted text, who deleted it
 * and when, is gone.
 *
 * The ids of deleted characters stay, run by run, in that state as in the text. So if somebody who was away
 * comes back with an operation that builds on such a character, the character is still found. (Dropping the
 * ids as well would need everybody's consent, and among peers "everybody" is never known for sure.) The text
 * itself has nothing to collect: its tombstones hold no text, so its encoding does not show what was
 * collected.
 */
import type { ReplicaId } from '../../base/ids.ts';
import { covers } from '../../clocks/vector-clock.ts';
import { baseText } from './history-codec.ts';
import { opOf, TextHistory, wholeCount } from './history.ts';
import type { TextVersion } from './history.ts';
import type { TextOp } from './messages.ts';
import { encodeTextState } from './state-codec.ts';
import { countIn } from './versions.ts';

/**
 * What all of `clocks` have: the least counter of each replica. Pass the clocks of all replicas
 * seen in the last 30 days, **including ours**; the caller knows which those are.
 */
export function stableVersion(clocks: readonly TextVersion[]): Map<ReplicaId, number> {
  const [first, ...others] = clocks;
  const stable = new Map<ReplicaId, number>();
  for (const [replicaId, counter] of first ?? []) {
    const least = others.reduce((low, clock) => Math.min(low, clock.get(replicaId) ?? 0), counter);
    if (least > 0) stable.set(replicaId, least);
  }
  return stable;
}

/**
 * `history` without what `stable` has. Everything else is kept. Clocks come from outside, and may
 * name an operation but not another one that it builds on; then both are kept.
 */
export function prune(history: TextHistory, stable: TextVersion): TextHistory {
  const text = baseText(history);
  const limits = new Map(stable);
  const version = new Map(history.base?.version);
  const kept: { op: TextOp; erases: boolean }[] = [];
  for (const entry of history.entries) {
    const { replicaId } = entry.log;
    let count = wholeCount(entry, countIn(limits, entry), text);
    if (count > 0 && !text.apply([opOf(entry, 0, count)]).ok) count = 0;
    if (count > 0) version.set(replicaId, entry.counter + count);
    if (count === entry.length) continue;
    limits.set(replicaId, entry.counter + count);
    kept.push({ op: opOf(entry, count, entry.length), erases: entry.flag });
  }
  if (covers(history.base?.version ?? new Map(), version)) return history;
  const pruned = new TextHistory({ version, state: encodeTextState(text) });
  for (const { op, erases } of kept) pruned.append([op], erases);
  return pruned;
}
