/**
 * Repairs an undo after concurrent replacements of one number. If two people replaced "120" at once, the text
 * holds one version, say "180". When the other author undoes their edit, the text must not read "120180".
 */
import { originalsIn } from './authored-roles.ts';
import { areConcurrent, shownOf, split, type Char, type Edit } from './weave.ts';

/** The digits that an undo has put back beside those with which someone else had replaced them. */
export function undoneRivals(chars: readonly Char[]): Char[] {
  const originals = originalsIn(chars);
  if (originals.size === 0) return [];
  return split(shownOf(chars), ({ text }) => !/\p{N}/u.test(text)).flatMap(({ chars: number }) => {
    const hasReplaced = (edit: Edit): boolean => number.some(({ insertedBy }) => insertedBy === edit);
    return number.filter(char => {
      const deletions = originals.get(char)?.deletedBy ?? [];
      const undone = deletions.find(({ replicaId }) => replicaId === char.id.replicaId);
      return deletions.some(other => areConcurrent(other, undone) && hasReplaced(other));
    });
  });
}
