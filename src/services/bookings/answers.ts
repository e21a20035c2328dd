/**
 * What became of wishes, for those who are away: the device that submits another's wish writes the
 * group's answer into the sheet, and all who have the sheet pass it on. As all that is written, it
 * is signed by the device that wrote it.
 *
 * The group's own word counts wherever it is known. An answer is one of its epoch: people who go on
 * without a lost majority may decide otherwise, and then it says nothing.
 */
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import type { WishState } from '../../replica/raft-group/client.ts';
import type { RaftGroupView } from '../../replica/raft-group/view.ts';
import { placesMax } from './booking-sheet.ts';

export type Answer =
  | { readonly type: 'confirmed'; readonly place: number }
  | Extract<WishState, { type: 'taken' }>;

/** What is final about a wish; undefined: nothing is, or its author has given it up. */
export function answerIn(state: WishState | undefined): Answer | undefined {
  if (state?.type === 'confirmed') return { type: 'confirmed', place: state.place };
  return state?.type === 'taken' ? state : undefined;
}

/** Two that were begun apart have the same number, and not the same founder. */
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
