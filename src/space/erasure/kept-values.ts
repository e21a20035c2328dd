/** What an erasure and a reader's state keep of the values that a register or a text has stored. */
import type { ReplicaId } from '../../base/ids.ts';
import { isEqual } from '../../base/sharing.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import { mapCode, registerKind, textKind } from '../../crdt/document/kinds.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Value } from '../../crdt/value.ts';
import { authorIn, cellOf, patchedMark, type Cell } from '../values/cells.ts';
import { seedIn } from '../values/seeds.ts';
import { isFields, keyOf, mapIn, slotOf, storedKeyOf, type MapView } from '../values/slots.ts';
import { editedCopy, mergeRivals } from '../values/converted-text.ts';
import { splicesOf } from '../values/patches.ts';
import { isShown } from '../../crdt/text/is-shown.ts';

type Fields = Readonly<Record<string, Value>>;

/** A surrogate pair stays one, so that the same operations are valid around it. */
const blankCharacter = (character: string): string => (character.length === 1 ? ' ' : '\u{e0020}');

/** `inserted`, whose first character is `first`, with blanks for what `text` does not show. */
export const keptCharacters = (text: Text | undefined, first: OpId, inserted: string): string =>
  inserted.replace(/./gsu, (character: string, at: number) =>
    text && isShown(text, { ...first, counter: first.counter + at }) === true
      ? character
      : blankCharacter(character),
  );

function withoutOverwritten(map: MapView): Fields {
  const kept = Object.entries(map.fields ?? {}).flatMap(([key, value]): [string, Value][] => {
    const slot = slotOf(map, key);
    if (slot.cell !== undefined) return [];
    return [[key, isFields(value) ? withoutOverwritten(mapIn(map, slot)) : value]];
  });
  return Object.fromEntries(kept);
}

/**
 * The cell of this text, if something written beside it is yet to be merged into it.
 * @internal
 */
export function unmergedCellOf({ id, parent }: Container): Cell | undefined {
  const key = id.kind === textKind.code ? keyOf(id.key) : undefined;
  const cell = key === undefined ? undefined : cellOf(parent?.child(key, registerKind.code));
  return key !== undefined && cell?.rivals && storedKeyOf(key, cell.generation) === id.key ? cell : undefined;
}

/** The text in `container` with its rivals merged. A saved text may have the operations of a shared author. */
export function shownText(container: Container, replicaId?: ReplicaId): Text {
  const cell = unmergedCellOf(container);
  return (cell ? editedCopy(container, (...copy) => mergeRivals(...copy, cell), replicaId) : container)
    .loadedLeaf as Text;
}

/** The patch of the plain string beside `cell`, if there is one. `kept` gives what is stored of an insertion. */
function patchFor(
  text: Text,
  cell: Cell,
  kept: (author: ReplicaId, insert: string) => string,
): Value | undefined {
  const rival = cell.rivals?.find(({ type }) => type !== 'text');
  if (rival === undefined) return undefined;
  const seed = seedIn(text, cell.value);
  const splices = splicesOf(text, seed, rival).map(([from, to, by, insert]) => [
    from,
    to,
    by,
    kept(by, insert),
  ]);
  return [seed[0], rival.stamp.wallMs, rival.stamp.logical, ...splices];
}

/**
 * The value of `write`, without the fields that were set or deleted on top of it, and without the deleted
 * characters of a text's seed. Undefined if the write has lost.
 */
export function keptValue(register: Container, write: Cell | undefined): Value | undefined {
  const cell = cellOf(register);
  if (cell === undefined || write === undefined) return undefined;
  const { value } = write;
  const isIt = (one: Cell): boolean =>
    write.type === 'text'
      ? one.type === 'text' && authorIn(one) === authorIn(write)
      : isEqual(one.value, value);
  if (![cell, ...(cell.rivals ?? [])].some(isIt)) return undefined;
  const below = (kind: number) => register.parent?.child(storedKeyOf(register.id.key, cell.generation), kind);
  if (cell.type === 'text') {
    const stored = below(textKind.code);
    if (stored?.loadedLeaf === undefined) return value;
    const text = shownText(stored);
    const kept = (author: ReplicaId, string: string) =>
      keptCharacters(text, { replicaId: author, counter: 0 }, string);
    const patch = patchFor(stored.loadedLeaf as Text, cell, kept);
    // The string shows only if the text is removed by somebody who has not seen it.
    if (write.type !== 'text') return patch ? [patchedMark, text.toString(), patch] : value;
    const [author, seed] = seedIn(text, value);
    return [author, kept(author, seed), ...(patch ? [patch] : [])];
  }
  const container = below(mapCode);
  return container && isFields(value) ? withoutOverwritten({ container, fields: value }) : value;
}
