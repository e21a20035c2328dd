/**
 * A field's value that lost to a concurrent write. Its entry in the Review panel has the JSON of `[key,
 * value, title]` as its text.
 */
import type { Value } from '../../crdt/value.ts';
import { cleanTitle } from '../../base/values.ts';
import { nodeOf, setValue, valueOf } from '../model/edits.ts';
import { registerFields, type RegisterKey } from '../model/fields.ts';
import { pollTree } from '../model/poll.ts';
import type { ReviewEntry } from '../model/review.ts';
import type { Editing } from '../../app/documents/editing.ts';
import { storedTitle } from '../model/stored-title.ts';
import type { SpaceSession } from '../../app/session/space-session.ts';
import { strings } from '../../app/merge/strings.ts';

function parsed(text: string): readonly Value[] {
  try {
    return [JSON.parse(text) as unknown].flat() as Value[];
  } catch {
    return [];
  }
}

/** Undefined if the entry is of another type, is damaged, or has the value that shows anyway. */
export function lostValueOf(
  session: Pick<SpaceSession, 'catalogue' | 'valuesOf'>,
  { type, target, text }: ReviewEntry,
) {
  const [key, value = null, title] = type === 'value' ? parsed(text) : [];
  const { documentId, node } = target;
  if (typeof key !== 'string' || !registerFields.has(key) || documentId === undefined) return undefined;
  // A program's own document may use the same keys.
  if (!session.catalogue.document.map('documents').has(documentId)) return undefined;
  const textOf = (one: Value): string => {
    const id = key === 'winner' ? nodeOf(one) : undefined;
    if (id) return storedTitle(session, { documentId, node: { tree: pollTree, id } }).read();
    return one === true
      ? strings.entries.yes
      : typeof one === 'object' || !one
        ? strings.entries.none
        : String(one);
  };
  const present = valueOf(session.valuesOf(documentId).document, node, key);
  const [lost, now] =
    key === 'when'
      ? [cleanTitle(title), storedTitle(session, target).read()]
      : [textOf(value), textOf(present)];
  if (lost === now) return undefined;
  return {
    field: key as RegisterKey,
    lost,
    now,
    /** The Raft group never lowers a number of places. */
    canRestore: key !== 'places' || Number(value) > Number(present),
    restore: (editing: Editing): void =>
      key === 'when' && node
        ? editing.retitle(node.id, lost, value)
        : editing.apply(setValue(node, key, value)),
  };
}
