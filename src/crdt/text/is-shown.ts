import type { OpId } from '../context.ts';
import type { Text } from './text.ts';

/** Undefined if the text does not know this character. */
export function isShown({ tree }: Text, { replicaId, counter }: OpId): boolean | undefined {
  const run = tree.agents.find(replicaId, counter);
  return run < 0 ? undefined : tree.runs.visible[run] !== 0;
}
