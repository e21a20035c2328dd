/** How the Review panel shows a field's value that lost to a concurrent write, and restores it. */
import { readLostValue, type ShownValue } from '../../workspace/merge/lost-value.ts';
import { setValue } from '../../workspace/model/edits.ts';
import type { ReviewEntry } from '../../workspace/model/review.ts';
import type { Editing } from '../documents/editing.ts';
import type { ContentSession, SpaceSession } from '../session/space-session.ts';
import { strings } from './strings.ts';

function textOf(value: ShownValue): string {
  if (typeof value === 'string') return value;
  return value ? strings.entries.yes : strings.entries.none;
}

/** Undefined as `readLostValue` is. */
export function lostValueOf(session: Pick<SpaceSession, 'catalogue' | 'valuesOf'>, entry: ReviewEntry) {
  const read = readLostValue(session, entry);
  if (read === undefined) return undefined;
  const { field, value, canRestore } = read;
  const { node } = entry.target;
  const lost = textOf(read.lost);
  return {
    field,
    lost,
    now: textOf(read.now),
    canRestore,
    restore: (editing: Editing<ContentSession>): void =>
      field === 'when' && node
        ? editing.retitle(node.id, lost, value)
        : editing.apply(setValue(node, field, value)),
  };
}
