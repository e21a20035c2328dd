/**
 * Reads the outcomes that versions up to 1.5 copied into a sheet, for authors who were offline. The Raft group's own
 * decision takes precedence wherever it is known. An answer belongs to its epoch: a later one may decide otherwise,
 * and the answer is then ignored.
 */
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import type { WishState } from '../../replica/raft-group/client.ts';
import type { RaftGroupView } from '../../replica/raft-group/view.ts';
import { placesMax } from './booking-sheet.ts';

export type Answer =
  | { readonly type: 'confirmed'; readonly place: number }
  | Extract<WishState, { type: 'taken' }>;

/** Two epochs that were begun concurrently have the same number, but different founders. */
const epochOf = ({ epoch, founderKey = '', restrictedEpochId }: Epoch): string =>
  `${String(epoch)} ${restrictedEpochId ?? founderKey.slice(0, 16)}`;
type Epoch = Pick<RaftGroupView, 'epoch' | 'founderKey' | 'restrictedEpochId'>;

export const hasAnswer = (document: Document, requestId: string): boolean =>
  document.map('answers').has(requestId);

export function readAnswer(document: Document, requestId: string, group: Epoch): Answer | undefined {
  const value = document.map('answers').get(requestId);
  const [epoch, type, place] = Array.isArray(value) ? (value as readonly Value[]) : [];
  if (epoch !== epochOf(group)) return undefined;
  if (type === 'taken') return { type };
  const isPlace = typeof place === 'number' && Number.isInteger(place) && place >= 1 && place <= placesMax;
  return type === 'confirmed' && isPlace ? { type, place } : undefined;
}
