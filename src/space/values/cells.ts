/**
 * The register under a key of a space's map says what the key holds: a plain value or nothing, and the
 * **generation** in which edits below the key are stored. SPEC.md has the rules.
 */
import { toBase64Url, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { ClearableRegister } from '../../crdt/registers/clearable-register.ts';
import type { Value } from '../../crdt/value.ts';

/** @internal */
export interface Cell {
  /** `shared`: written without a tag, so another kind under the same key may hide it (DOC2). */
  readonly type: 'value' | 'deleted' | 'shared';
  /** For a deletion, the code of the kind that it has deleted. */
  readonly value: Value;
  /** Empty for a value that nothing can edit in place. */
  readonly generation: string;
  /** It was written over a deletion. */
  readonly isRevival?: boolean;
  /** When it was written. */
  readonly stamp?: HybridTime;
}

/** The first letter of a tag. These are stored. Never change them. */
const letters = { value: 'v', revival: 'r', deleted: 'd', shared: 's' } as const;
/** Any writer can store any tag, and a generation becomes part of a key. */
const tagPattern = /^[vrds][\w.-]{0,28}$/;

/** @internal */
export const isNoDeletion = (tag: string | undefined): boolean => tag?.startsWith(letters.deleted) !== true;

/** A call of `getRandomValues` costs a fifth of a write, however few bytes it gives. */
let unusedRandom = /* @__PURE__ */ new Uint8Array();

/** For ids, not for secrets. */
export function randomBytes(length: number): Uint8Array {
  if (unusedRandom.length < length) unusedRandom = crypto.getRandomValues(new Uint8Array(1024));
  const bytes = unusedRandom.subarray(0, length);
  unusedRandom = unusedRandom.subarray(length);
  return bytes;
}

export const newGeneration = (): string => toBase64Url(randomBytes(6));

/**
 * Devices that delete the same write at once agree on it, so neither loses what it writes there next.
 * @internal
 */
export function generationAfter(deleted: Cell | undefined, isUsed: (generation: string) => boolean): string {
  // An undo can bring a key back after somebody has written into its next generation.
  for (let attempt = 0; ; attempt++) {
    const seed = JSON.stringify([deleted?.stamp?.wallMs, deleted?.stamp?.logical, attempt]);
    const generation = toBase64Url(nobleCrypto.sha256(utf8(seed)).subarray(0, 6));
    if (!isUsed(generation)) return generation;
  }
}

/**
 * Of concurrent writes, the latest value. It wins over deletions, which have not seen it.
 * @internal
 */
export function cellOf(register: Container | undefined): Cell | undefined {
  const leaf = register?.loadedLeaf as ClearableRegister | undefined;
  const write = leaf?.latest(isNoDeletion) ?? leaf?.latest();
  if (write === undefined) return undefined;
  const { value, tag, stamp } = write;
  // Every device derives the same generation from an untagged write, so concurrent edits of it merge.
  if (tag === undefined || !tagPattern.test(tag))
    return {
      type: 'shared',
      stamp,
      value,
      generation: `${stamp.wallMs.toString(36)}.${stamp.logical.toString(36)}`,
    };
  const letter = tag.charAt(0);
  const type = letter === letters.deleted ? 'deleted' : letter === letters.shared ? 'shared' : 'value';
  return { type, value, stamp, generation: tag.slice(1), isRevival: letter === letters.revival };
}

/**
 * `undefined` clears the register, so that the key shows what was edited under it before any cell.
 * @internal
 */
export function writeCell(document: Document, register: Container, cell: Cell | undefined): void {
  const leaf = register.leaf(document.context) as ClearableRegister;
  const isRevival = cell?.type === 'value' && cellOf(register)?.type === 'deleted';
  document.edit(
    register,
    () =>
      cell === undefined
        ? leaf.localClear()
        : leaf.localSet(cell.value, letters[isRevival ? 'revival' : cell.type] + cell.generation),
    () => [{ value: cell?.value }],
  );
}
