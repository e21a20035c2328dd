/**
 * Carries the outcomes of booking requests to authors who are offline: the device that submits another's
 * request writes the Raft group's answer into the sheet, which syncs to everyone. Like every edit, it is
 * signed by the device that wrote it.
 *
 * The Raft group's own decision takes precedence wherever it is known. An answer belongs to its epoch: a new
 * epoch, begun after a majority was lost, may decide otherwise, and the answer is then ignored.
 */
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import type { WishState } from '../../replica/raft-group/client.ts';
import type { RaftGroupView } from '../../replica/raft-group/view.ts';
import { placesMax } from './booking-sheet.ts';

export type Answer =
  | { readonly type: 'confirmed'; readonly place: number }
  | Extract<WishState, { type: 'taken' }>;

/** A request's final outcome; undefined if it has none, or its author has given it up. */
export function answerIn(state: WishState | undefined): Answer | undefined {
  if (state?.type === 'confirmed') return { type: 'confirmed', place: state.place };
  return state?.type === 'taken' ? state : undefined;
}

/** Two epochs that were begun concurrently have the same number, but different founders. */
const epochOf = ({ epoch, founderKey = '', restrictedEpochId }: Epoch): string =>
  `${String(epoch)} ${restrictedEpochId ?? founderKey.slice(0, 16)}`;
type Epoch = Pick<RaftGroupView, 'epoch' | 'founderKey' | 'restrictedEpochId'>;

export function writeAnswer(
  document: Document,
  requestId: string,
  answer: Answer,
  group: RaftGroupView,
): void {
  const place = answer.type === 'confirmed' ? answer.place : 0;
  document.map('answers').set(requestId, [epochOf(group), answer.type, place]);
}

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
