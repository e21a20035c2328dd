/** What an erasure and a reader's state keep of the values that a register or a text has stored. */
import { isEqual } from '../../base/sharing.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import { mapCode, textKind } from '../../crdt/document/kinds.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Value } from '../../crdt/value.ts';
import { cellOf, type Cell } from '../values/cells.ts';
import { seedIn } from '../values/seeds.ts';
import { isFields, mapIn, slotOf, storedKeyOf, type MapView } from '../values/slots.ts';

/** Undefined if the text does not know this character. */
export function isShown({ tree }: Text, { replicaId, counter }: OpId): boolean | undefined {
  const run = tree.agents.find(replicaId, counter);
  return run < 0 ? undefined : tree.runs.visible[run] !== 0;
}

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
 * The value of `write`, without the fields that were set or deleted on top of it, and without the deleted
 * characters of a text's seed. Undefined if the write has lost.
 */
export function keptValue(register: Container, write: Cell | undefined): Value | undefined {
  const cell = cellOf(register);
  if (cell === undefined || write === undefined) return undefined;
  const { value } = write;
  if (![cell, ...(cell.rivals ?? [])].some(one => isEqual(one.value, value))) return undefined;
  const below = (kind: number) => register.parent?.child(storedKeyOf(register.id.key, cell.generation), kind);
  if (write.type === 'text') {
    const text = below(textKind.code)?.loadedLeaf as Text | undefined;
    if (text === undefined) return value;
    const [author, seed] = seedIn(text, value);
    return [author, keptCharacters(text, { replicaId: author, counter: 0 }, seed)];
  }
  const container = below(mapCode);
  return container && isFields(value) ? withoutOverwritten({ container, fields: value }) : value;
}
