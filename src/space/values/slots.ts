/**
 * What each key of a space's map shows, read from the containers that store it.
 *
 * Emptying a key, as a bare document does, leaves the part that somebody edits meanwhile (DOC5). Here `set` and
 * `delete` empty nothing. They point the key at a new generation (cells.ts), and concurrent edits land in the
 * old one, where an undo finds them. SPEC.md has the rules.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Container } from '../../crdt/document/container.ts';
import { kindName, mapCode, mapName, registerKind } from '../../crdt/document/kinds.ts';
import type { Value } from '../../crdt/value.ts';
import { compareHybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { erasedNameOf, isErasedName } from '../../replica/documents/erased-names.ts';
import { cellOf, outranks, type Cell } from './cells.ts';
import { isCollection } from './collection-layout.ts';

type Fields = Readonly<Record<string, Value>>;

/**
 * A map: the object that `set` has stored, if any, and the edits on top of it.
 * @internal
 */
export interface MapView {
  readonly container: Container | undefined;
  readonly fields: Fields | undefined;
}

/** @internal */
export interface Slot {
  /** The stored key of the containers that take its edits. */
  readonly storedKey: string;
  /** The plain value that those edits start from. */
  readonly base: Value | undefined;
  /** The name of the kind that it shows; `register` for an unedited plain value. Undefined if it is absent. */
  readonly kind: string | undefined;
  readonly cell: Cell | undefined;
}

/** Stored keys that begin with this are not a program's. Never change it. */
export const reservedPrefix = '\0\0';
/** Erasures up to version 2.0 wrote each deletion again, into this map and under the hash of its key. */
const erasedKeysKey = `${reservedPrefix}erased`;

const hashOfKey = (key: string): string => toHex(nobleCrypto.sha256(utf8(key)).subarray(0, 12));

export const storedKeyOf = (key: string, generation: string): string =>
  `${reservedPrefix}${generation}:${key}`;

/** The program's key to which a stored one belongs. */
export function keyOf(storedKey: string): string | undefined {
  if (!storedKey.startsWith(reservedPrefix)) return storedKey;
  const colon = storedKey.indexOf(':');
  return colon < 0 ? undefined : storedKey.slice(colon + 1);
}

/** @internal */
export const isFields = (value: Value | undefined): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array);

const arrayKinds = ['2p-set', 'g-set', 'list', 'mv-register', 'or-set', 'tree'];

/**
 * The kinds whose edits can start from a plain value. Items and characters have no ids there, so two devices
 * could not agree on what they edit: only an empty array or string will do.
 */
export function kindsFor(base: Value): readonly string[] {
  if (isFields(base)) return ['map'];
  if (Number.isSafeInteger(base)) return base === 0 ? ['counter', 'g-counter'] : ['counter'];
  if (Array.isArray(base) && base.length === 0) return arrayKinds;
  return base === '' ? ['text'] : [];
}

/**
 * The names of the present kinds other than a register, in the order in which they hide each other.
 * @internal
 */
export function kindsUnder(map: Container | undefined, storedKey: string): string[] {
  const kinds: string[] = [];
  for (const { id, present } of map?.under(storedKey) ?? [])
    if (present && id.kind !== registerKind.code) kinds.push(kindName(id.kind));
  return kinds.length > 1 ? kinds.sort() : kinds;
}

/** An erasure leaves a key's deletion under a hash. As under one name, a value wins over it, and else the latest. */
function cellUnder(map: Container | undefined, key: string): Cell | undefined {
  const cell = cellOf(map?.child(key, registerKind.code));
  if (map === undefined || (cell !== undefined && cell.type !== 'deleted' && !cell.isRanked)) return cell;
  const erased = map.hasErasedKey ? cellOf(map.child(erasedNameOf(key), registerKind.code)) : undefined;
  if (erased?.type === 'deleted')
    return cell && (cell.isRanked ? !outranks(erased, cell) : compareHybridTime(cell.stamp, erased.stamp) > 0)
      ? cell
      : erased;
  const rewritten = map.child(erasedKeysKey, mapCode);
  return (
    cell ?? (rewritten?.present ? cellOf(rewritten.child(hashOfKey(key), registerKind.code)) : undefined)
  );
}

/** @internal */
export function slotOf({ container, fields }: MapView, key: string): Slot {
  const cell = cellUnder(container, key);
  if (cell === undefined)
    return slotAt(container, key, fields && Object.hasOwn(fields, key) ? fields[key] : undefined, cell);
  if (cell.type === 'shared' && kindsUnder(container, key).some(kind => kind < 'register'))
    return slotAt(container, key, undefined, cell);
  if (cell.type === 'text')
    return { storedKey: storedKeyOf(key, cell.generation), base: undefined, kind: 'text', cell };
  const base = cell.type === 'deleted' ? undefined : cell.value;
  return slotAt(container, storedKeyOf(key, cell.generation), base, cell);
}

function slotAt(map: Container | undefined, storedKey: string, base: Slot['base'], cell: Slot['cell']): Slot {
  if (base === undefined) {
    const kinds = kindsUnder(map, storedKey);
    const kind = kinds.length > 1 && isCollection(map?.child(storedKey, mapCode)) ? mapName : kinds[0];
    return { storedKey, base, kind, cell };
  }
  const fitting = kindsFor(base);
  const edited =
    fitting.length === 0 ? undefined : kindsUnder(map, storedKey).find(one => fitting.includes(one));
  return { storedKey, base, kind: edited ?? 'register', cell };
}

/**
 * The container of the kind that `slot` shows; undefined for an unedited plain value.
 * @internal
 */
export const containerOf = ({ container }: MapView, { storedKey, kind }: Slot): Container | undefined =>
  kind === 'register' ? undefined : container?.under(storedKey).find(({ id }) => kindName(id.kind) === kind);

/** @internal */
export const mapIn = ({ container }: MapView, { storedKey, base }: Slot): MapView => ({
  container: container?.child(storedKey, mapCode),
  fields: isFields(base) ? base : undefined,
});

/**
 * Every key that may be present, in the order of their code units.
 * @internal
 */
export function candidateKeys({ container, fields }: MapView): string[] {
  const keys = fields === undefined ? [] : Object.keys(fields);
  for (const [storedKey, named] of container?.children ?? []) {
    const key = named instanceof Map || named.present ? keyOf(storedKey) : undefined;
    if (key !== undefined) keys.push(key);
  }
  return keys.sort().filter((key, at) => key !== keys[at - 1]);
}

/** @internal */
export const keysOf = (map: MapView): string[] =>
  candidateKeys(map).filter(key => slotOf(map, key).kind !== undefined);

/**
 * Whether a `set` or `delete` has pointed away from this container, or it is the cell of a deleted key.
 * @internal
 */
export function isReplaced({ id, parent }: Container): boolean {
  const key = keyOf(id.key);
  if (key === undefined) return isErasedName(id.key) && id.kind !== registerKind.code;
  const slot = slotOf({ container: parent, fields: undefined }, key);
  if (slot.storedKey === id.key) return false;
  if (id.key !== key) return true;
  // Kinds beside an untagged value are not replaced: handles of those kinds may be all that uses them.
  return slot.cell?.type !== 'shared' && (id.kind !== registerKind.code || slot.kind === undefined);
}
