/** What others have changed in each row since the person last saw the table. */
import { hueClass } from '../../../../base/hue-class.ts';
import type { Value } from '../../../../crdt/value.ts';
import type { Fact } from '../../../../workspace/changes/read-changes.ts';
import type { PeopleSession } from '../../../session/space-session.ts';

export interface CellMark {
  /** The class of its author's colour. */
  readonly hue: string;
  readonly former: Value | undefined;
}

export interface RowMark {
  readonly hue: string;
  /** By the stored key of a field. */
  readonly cells: ReadonlyMap<string, CellMark>;
}

/** By the key of a card. */
export type Marks = ReadonlyMap<string | undefined, RowMark>;

export function marksOf(session: PeopleSession, facts: readonly Fact[]): Marks {
  const marks = new Map<string | undefined, RowMark & { readonly cells: Map<string, CellMark> }>();
  for (const { key, detail, replicaId, formerValue } of facts) {
    const hue = hueClass(session.writerOf(replicaId).profile.colour);
    const mark = marks.get(key) ?? { hue, cells: new Map<string, CellMark>() };
    if (detail?.type === 'set') mark.cells.set(detail.field, { hue, former: formerValue });
    marks.set(key, mark);
  }
  return marks;
}
