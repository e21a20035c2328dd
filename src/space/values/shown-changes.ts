/** Translates the changes of stored containers into those of the keys that a program sees. */
import type { Document } from '../../crdt/document/document.ts';
import { registerKind } from '../../crdt/document/kinds.ts';
import type { DocumentChange } from '../../crdt/document/messages.ts';
import type { MapChange } from '../../crdt/map/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { containerOf, keyOf, mapIn, slotOf, type MapView } from './slots.ts';
import { MapSnapshot } from './snapshot.ts';

interface ShownMap {
  readonly view: MapView;
  readonly path: readonly string[];
}

/** Undefined if the map is in a generation that no key points at. */
function shownMap(document: Document, storedPath: readonly string[]): ShownMap | undefined {
  let view: MapView = { container: document.containers, fields: undefined };
  const path: string[] = [];
  for (const storedKey of storedPath) {
    const key = keyOf(storedKey);
    const slot = key === undefined ? undefined : slotOf(view, key);
    if (key === undefined || slot?.storedKey !== storedKey) return undefined;
    view = mapIn(view, slot);
    path.push(key);
  }
  return { view, path };
}

/** What a write of the cell under `key` has left there. `isNew`: its register was absent. */
function replacement({ view, path }: ShownMap, key: string, isNew: boolean): DocumentChange[] {
  const slot = slotOf(view, key);
  const { kind, cell } = slot;
  const presence = (code: number, present: boolean): DocumentChange => ({
    path,
    kind: 'map',
    changes: [{ key, kind: code, present }],
  });
  if (kind === undefined) return [presence(Number(cell?.value ?? registerKind.code), false)];
  const value = new MapSnapshot().readAt(view, key, slot) as Value;
  const written = { path: [...path, key], kind: 'register', changes: [{ value }] };
  const isInherited = view.fields !== undefined && Object.hasOwn(view.fields, key);
  if (isInherited || !(isNew || cell === undefined || cell.isRevival === true)) return [written];
  return [presence(containerOf(view, slot)?.id.kind ?? registerKind.code, true), written];
}

/**
 * A replaced key is reported once, with its whole present value, so edits below it are left out.
 * @internal
 */
export function shownChanges(document: Document, stored: readonly DocumentChange[]): DocumentChange[] {
  const shown: DocumentChange[] = [];
  /** By path, as JSON: what reports that key's replacement. */
  const replaced = new Map<string, readonly DocumentChange[]>();
  const replace = (map: ShownMap, key: string, isNew: boolean): void => {
    const name = JSON.stringify([...map.path, key]);
    if (replaced.has(name) || keyOf(key) !== key) return;
    const changes = replacement(map, key, isNew);
    replaced.set(name, changes);
    shown.push(...changes);
  };
  for (const { path, kind, changes } of stored) {
    const map = shownMap(document, kind === 'map' ? path : path.slice(0, -1));
    if (map === undefined) continue;
    if (kind === 'register') replace(map, path.at(-1) ?? '', false);
    // Positions in a text that shows more than it stores would be wrong.
    else if (kind === 'text' && slotOf(map.view, keyOf(path.at(-1) ?? '') ?? '').cell?.rivals)
      replace(map, keyOf(path.at(-1) ?? '') ?? '', false);
    else if (kind !== 'map') shown.push(...edit(map, path.at(-1) ?? '', kind, changes));
    else
      for (const change of changes as readonly MapChange[])
        if (change.kind === registerKind.code) replace(map, change.key, change.present);
        else shown.push(...appearance(map, change));
  }
  if (replaced.size === 0) return shown;
  const isCovered = (change: DocumentChange): boolean =>
    change.path.some(
      (_, at) => replaced.get(JSON.stringify(change.path.slice(0, at + 1)))?.includes(change) === false,
    );
  return shown.filter(change => !isCovered(change));
}

function edit(
  { view, path }: ShownMap,
  storedKey: string,
  kind: string,
  changes: DocumentChange['changes'],
): DocumentChange[] {
  const key = keyOf(storedKey);
  const slot = key === undefined ? undefined : slotOf(view, key);
  if (key === undefined || slot?.storedKey !== storedKey) return [];
  const { base } = slot;
  const counted = (change: object) => ({ value: Number(base) + (change as { value: number }).value });
  return [{ path: [...path, key], kind, changes: typeof base === 'number' ? changes.map(counted) : changes }];
}

function appearance({ view, path }: ShownMap, change: MapChange): DocumentChange[] {
  const key = keyOf(change.key);
  const slot = key === undefined ? undefined : slotOf(view, key);
  // A plain value is present with or without edits on top of it.
  if (key === undefined || slot?.storedKey !== change.key || slot.base !== undefined) return [];
  return [{ path, kind: 'map', changes: [{ ...change, key }] }];
}
