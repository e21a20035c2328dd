/** A range of a page's text, as a value in a document. */
import { isId, type ReplicaId } from '../../base/ids.ts';
import { counterMax } from '../../base/limits.ts';
import type { RelativePosition } from '../../crdt/text/messages.ts';
import type { Value } from '../../crdt/value.ts';

/** A range of text that follows its first and last character through edits. */
export interface TextAnchor {
  readonly start: RelativePosition;
  readonly end: RelativePosition;
}

/** `[replica, counter]` of a character; null beyond the ends of the text. */
function valueOf({ id }: RelativePosition): Value {
  return id === null ? null : [id.replicaId, id.counter];
}

function positionFrom(value: Value | undefined, assoc: -1 | 1): RelativePosition | undefined {
  if (value === null) return { id: null, assoc };
  if (!Array.isArray(value)) return undefined;
  const [replicaId, counter] = value as readonly Value[];
  if (typeof replicaId !== 'string' || !isId(replicaId)) return undefined;
  if (typeof counter !== 'number' || !Number.isInteger(counter) || counter < 0 || counter > counterMax)
    return undefined;
  return { id: { replicaId: replicaId as ReplicaId, counter }, assoc };
}

export function anchorFrom(value: Value | undefined): TextAnchor | undefined {
  if (!Array.isArray(value)) return undefined;
  const [from, to] = value as readonly Value[];
  const [start, end] = [positionFrom(from, 1), positionFrom(to, -1)];
  return start === undefined || end === undefined ? undefined : { start, end };
}

export const anchorValue = ({ start, end }: TextAnchor): Value => [valueOf(start), valueOf(end)];
