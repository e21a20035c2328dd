/**
 * The register under a key of a space's map says what the key holds: a plain value or nothing, and the
 * **generation** in which edits below the key are stored. SPEC.md has the rules.
 */
import { toBase64Url, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { compareHybridTime, type HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import { stampedOf, type ClearableRegister } from '../../crdt/registers/clearable-register.ts';
import type { Value } from '../../crdt/value.ts';

/** @internal */
export interface Cell {
  /** `shared`: written without a tag, so another kind under the same key may hide it (DOC2). `text`: see converted-text.ts. */
  readonly type: 'value' | 'deleted' | 'shared' | 'text';
  /** For a deletion, the code of the kind that it has deleted. For a text, its seed. */
  readonly value: Value;
  /** Empty for a value that nothing can edit in place. */
  readonly generation: string;
  /** It was written over a deletion. */
  readonly isRevival?: boolean;
  /** Its rank among concurrent writes. A new value has the time of its writing. */
  readonly stamp?: HybridTime | undefined;
  /** It stands for an earlier value, so it also loses to a deletion of that value or of a later one. */
  readonly isRanked?: boolean;
  /** For a text: the concurrent writes that are yet to be merged into it, the latest last. */
  readonly rivals?: readonly WrittenCell[];
  /** Of a plain string beside a text, or in that text's cell: the seed's author, the string's stamp, and splices (patches.ts). */
  readonly patch?: readonly Value[] | undefined;
}

/** @internal */
export type WrittenCell = Cell & { readonly stamp: HybridTime };

/** Below that of every edit. */
export const firstStamp: HybridTime = { wallMs: 0, logical: 0 };

/** The first letter of a tag, in upper case for a ranked cell. These are stored. Never change them. */
const letters = { value: 'v', revival: 'r', deleted: 'd', shared: 's', text: 't' } as const;
/** Any writer can store any tag, and a generation becomes part of a key. */
const tagPattern = /^[vrdsVRST][\w.-]{0,28}$/;

/** Begins `[patchedMark, string, patch]`, which stands for that string. Stored. */
export const patchedMark = '\0\0patched';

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
 * One write of a register, as that stores it.
 * @internal
 */
export function cellIn(held: Value): WrittenCell | undefined {
  const write = stampedOf(held);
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
  const letter = tag.charAt(0).toLowerCase();
  const type =
    letter === letters.deleted
      ? 'deleted'
      : letter === letters.shared
        ? 'shared'
        : letter === letters.text
          ? 'text'
          : 'value';
  const parts = Array.isArray(value) ? (value as readonly Value[]) : [];
  const [first, string, patch] = parts;
  const isPatched = (type === 'text' || first === patchedMark) && Array.isArray(patch);
  return {
    type,
    value,
    ...(isPatched && { value: type === 'text' ? parts.slice(0, 2) : (string ?? null), patch }),
    stamp,
    generation: tag.slice(1),
    isRevival: letter === letters.revival,
    isRanked: letter !== tag[0],
  };
}

/** @internal */
export const outranks = (deletion: Cell | undefined, { isRanked, stamp = firstStamp }: Cell): boolean =>
  isRanked === true && compareHybridTime(deletion?.stamp ?? firstStamp, stamp) > 0;

/**
 * Of a seed. Its characters may differ between two writes, since an erasure blanks the deleted ones.
 * @internal
 */
export const authorIn = ({ value }: Cell): Value | undefined => [value].flat()[0];

/**
 * Of concurrent writes, the latest value. It wins over deletions, which have not seen it. A text wins over plain values.
 * @internal
 */
export function winnerOf(writes: readonly { readonly value: Value }[]): WrittenCell | undefined {
  if (writes.length === 1) return cellIn(writes[0]?.value ?? null);
  // They are in the order of replica ids, which decides between equal stamps.
  const cells = writes
    .flatMap(({ value }) => cellIn(value) ?? [])
    .sort((a, b) => compareHybridTime(a.stamp, b.stamp));
  const deletion = cells.findLast(({ type }) => type === 'deleted');
  const values = cells.filter(cell => cell.type !== 'deleted' && !outranks(deletion, cell));
  const [last, text] = [values.at(-1), values.findLast(({ type }) => type === 'text')];
  if (text === undefined) return last ?? deletion;
  const rivals = values.filter(cell =>
    cell.type === 'text'
      ? cell.generation === text.generation && authorIn(cell) !== authorIn(text)
      : cell === last && typeof cell.value === 'string' && (!cell.isRanked || outranks(cell, text)),
  );
  const patched = (rival: WrittenCell): WrittenCell => {
    const start = [authorIn(text), rival.stamp.wallMs, rival.stamp.logical];
    const holder = [rival, ...values].find(({ patch }) => start.every((part, at) => patch?.[at] === part));
    return { ...rival, patch: holder?.patch };
  };
  return rivals.length > 0 ? { ...text, rivals: rivals.map(patched) } : text;
}

/** @internal */
export const writesIn = (register: Container | undefined) =>
  (register?.loadedLeaf as ClearableRegister | undefined)?.register.siblings.siblings() ?? [];

/** @internal */
export const cellOf = (register: Container | undefined): WrittenCell | undefined =>
  register && winnerOf(writesIn(register));

/**
 * What `register` stores for `cell`.
 * @internal
 */
export function heldFor(document: Document, register: Container, cell: Cell): Value {
  const isRevival = cell.type === 'value' && cellOf(register)?.type === 'deleted';
  const letter = letters[isRevival ? 'revival' : cell.type];
  const { wallMs, logical } =
    cell.stamp ??
    document.context.stamp((register.loadedLeaf as ClearableRegister | undefined)?.latest()?.stamp);
  return [wallMs, logical, cell.value, (cell.isRanked ? letter.toUpperCase() : letter) + cell.generation];
}

/** @internal */
export function writeCell(document: Document, register: Container, cell: Cell): void {
  const leaf = register.leaf(document.context) as ClearableRegister;
  document.edit(
    register,
    () => leaf.register.localSet(heldFor(document, register, cell)),
    () => [{ value: cell.value }],
  );
}
