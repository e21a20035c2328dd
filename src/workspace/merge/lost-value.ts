/**
 * A field's value that lost to a concurrent write. Its entry in the Review panel has the JSON of `[key,
 * value, title]` as its text.
 */
import type { Value } from '../../crdt/value.ts';
import { cleanTitle } from '../../base/values.ts';
import { nodeOf, valueOf } from '../model/edits.ts';
import { isRegisterKey, type RegisterKey } from '../model/fields.ts';
import { pollTree } from '../model/poll.ts';
import type { ReviewEntry } from '../model/review.ts';
import { storedTitle } from '../model/stored-title.ts';
import type { MergeSession } from './session.ts';
import { isCellKey } from '../../base/cell-keys.ts';
import { isEqual } from '../../base/sharing.ts';
import { decodeCell, textOfCell } from '../model/cells.ts';
import { Directory } from '../model/people.ts';

/** A text, or else yes or none. */
export type ShownValue = string | boolean;

/** Any member may have written `text`, so a damaged one is expected, and gives no values. */
function parsed(text: string): readonly Value[] {
  try {
    return [JSON.parse(text) as unknown].flat() as Value[];
  } catch {
    return [];
  }
}

/** A later text may continue it. A number that has more digits is another number. */
export const isLostText = ({ text }: ReviewEntry): boolean => typeof parsed(text)[1] === 'string';

/** Undefined if the entry is of another type, is damaged, or has the value that shows anyway. */
export function readLostValue(
  session: Pick<MergeSession, 'catalogue' | 'valuesOf'>,
  { type, target, text }: ReviewEntry,
) {
  const [key, value = null, title] = type === 'value' ? parsed(text) : [];
  const { documentId, node } = target;
  if (typeof key !== 'string' || !isRegisterKey(key) || documentId === undefined) return undefined;
  // A program's own document may use the same keys.
  if (!session.catalogue.document.map('documents').has(documentId)) return undefined;
  const textOf = (one: Value): ShownValue => {
    const id = key === 'winner' ? nodeOf(one) : undefined;
    if (id) return storedTitle(session, { documentId, node: { tree: pollTree, id } }).read();
    const cell = isCellKey(key) ? decodeCell(one, new Directory()) : undefined;
    if (cell !== undefined) return cell === true || textOfCell(cell);
    if (typeof one === 'object' || !one) return false;
    return one === true || String(one);
  };
  const present = valueOf(session.valuesOf(documentId).document, node, key);
  const [lost, now] =
    key === 'when'
      ? [cleanTitle(title), storedTitle(session, target).read()]
      : [textOf(value), textOf(present)];
  // Two photos may have one name.
  if (isCellKey(key) ? isEqual(value, present) : lost === now) return undefined;
  return {
    /** A cell's key is no `RegisterKey`, and is named by its field. */
    field: key as RegisterKey,
    present,
    value,
    lost,
    now,
    /** The Raft group never lowers a number of places. */
    canRestore: key !== 'places' || Number(value) > Number(present),
  };
}
