/**
 * Converts the events that this tab's protocols reported into points ("knots") on the timelines of the
 * space-time diagram. Pure.
 */
import type { ReplicaId } from '../../../base/ids.ts';
import type { Traced } from '../../../base/trace.ts';
import type { DeviceIndex } from '../../../recording/experiment.ts';
import type { Knot, KnotKind } from '../../../recording/recording.ts';
import { strings as sentences } from './strings.ts';
import { nameOf } from '../../../ui/names.ts';

/** A run of typing is one event, and not one for each letter. */
const spanMs = 400;

export function knotsIn(
  traced: readonly Traced[],
  indexes: ReadonlyMap<ReplicaId, DeviceIndex>,
  names: readonly string[],
): readonly Knot[] {
  const knots: Knot[] = [];
  const lastMs = new Map<string, number>();
  const doubted = new Set<DeviceIndex>();
  const note = (atMs: number, kind: KnotKind, words: string, sentence: string, about?: DeviceIndex): void => {
    const isSame = atMs - (lastMs.get(words) ?? -Infinity) < spanMs;
    lastMs.set(words, atMs);
    if (!isSame)
      knots.push({ device: 0, atMs, kind, words, sentence, ...(about === undefined ? {} : { about }) });
  };
  for (const { atMs, event } of traced) {
    if (event.type === 'batch-closed') note(atMs, 'writes', 'write', sentences.writes);
    if (event.type !== 'batch-delivered' && event.type !== 'member') continue;
    const about = indexes.get(event.replicaId);
    if (about === undefined || about === 0) continue;
    const name = names[about] ?? '';
    const shown = nameOf(name);
    if (event.type === 'batch-delivered')
      note(atMs, 'merges', `take in what ${name} wrote`, sentences.merges(shown), about);
    else if (event.state === 'suspect' || event.state === 'dead') {
      doubted.add(about);
      if (event.state === 'dead')
        note(atMs, 'suspects', `take ${name} for gone`, sentences.givesUp(shown), about);
      else note(atMs, 'suspects', `suspect that ${name} is gone`, sentences.suspects(shown), about);
    } else if (event.state === 'alive' && doubted.delete(about))
      note(atMs, 'trusts', `know that ${name} is there`, sentences.trusts(shown), about);
  }
  return knots;
}
