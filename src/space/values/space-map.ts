/** The maps of a space's documents, whose keys hold what was last written. SPEC.md has the rules. */
import { checkArgumentCount } from '../../base/arguments.ts';
import { utf8 } from '../../base/bytes.ts';
import { mapDepthMax, programKeyBytesMax } from '../../base/limits.ts';
import { nextHybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { isKey } from '../../crdt/document/apply.ts';
import { DocumentCounter } from '../../crdt/document/handles/counter.ts';
import type { Edited } from '../../crdt/document/handles/handle.ts';
import { DocumentMap } from '../../crdt/document/handles/map.ts';
import { DocumentRegister } from '../../crdt/document/handles/registers.ts';
import { counterKind, mapCode, registerKind } from '../../crdt/document/kinds.ts';
import { immutable, type Storable, type Value } from '../../crdt/value.ts';
import { firstStamp, generationAfter, newGeneration, writeCell, type Cell } from './cells.ts';
import { withOwnBytes } from './own-bytes.ts';
import type { PathBinding } from './path-binding.ts';
import {
  containerOf,
  kindsFor,
  kindsUnder,
  reservedPrefix,
  slotOf,
  storedKeyOf,
  type Slot,
} from './slots.ts';
import { MapSnapshot } from './snapshot.ts';

/** @internal */
export function checkKey(key: string): void {
  if (typeof key !== 'string') throw new TypeError(`a key must be a well-formed string; got ${typeof key}`);
  if (3 * key.length > programKeyBytesMax && utf8(key).length > programKeyBytesMax)
    throw new RangeError(
      `a key has ${String(programKeyBytesMax)} bytes at most; got ${String(utf8(key).length)}`,
    );
  if (!isKey(key) || key.startsWith(reservedPrefix))
    throw new RangeError('a key must be well-formed Unicode, and cannot begin with two NUL characters');
}

/** @internal */
export class SpaceMap extends DocumentMap {
  declare readonly binding: PathBinding;

  protected override bindingOf(key: string, kind: number): PathBinding {
    checkKey(key);
    if (this.path.length >= mapDepthMax)
      throw new RangeError(`maps cannot be nested deeper than ${String(mapDepthMax)} levels`);
    return this.binding.child(key, kind);
  }

  override map(key: string): SpaceMap {
    checkArgumentCount('map.map(key)', arguments, 1);
    return new SpaceMap(this.bindingOf(key, mapCode));
  }
  override counter(key: string): DocumentCounter {
    checkArgumentCount('map.counter(key)', arguments, 1);
    return new SpaceCounter(this.bindingOf(key, counterKind.code));
  }
  override register(key: string): DocumentRegister {
    checkArgumentCount('map.register(key)', arguments, 1);
    return new SpaceRegister(this.bindingOf(key, registerKind.code), this, key);
  }

  /** The one that is part of the document's snapshot, unless this map is not. */
  get #snapshot(): MapSnapshot {
    const { reader } = this.binding;
    return reader instanceof MapSnapshot ? reader : new MapSnapshot();
  }

  #slot(key: string): Slot {
    checkKey(key);
    return slotOf(this.binding.view, key);
  }

  override get(key: string): Value | undefined {
    checkArgumentCount('map.get(key)', arguments, 1);
    const slot = this.#slot(key);
    const { kind, base, cell } = slot;
    if (kind === 'register') return immutable(base);
    // An untagged value that another kind hides can still be read here.
    if (cell?.type === 'shared' && base === undefined) return immutable(cell.value);
    return kind && withOwnBytes(this.#snapshot.readAt(this.binding.view, key, slot) as Value);
  }

  override set<T = Value>(key: string, value: Storable<T>): Edited {
    checkArgumentCount('map.set(key, value)', arguments, 2);
    return this.setCell(key, value);
  }

  /** `isDefault`: it ranks below every edit. */
  setCell(key: string, value: Value, isDefault = false): Edited {
    // The register checks and copies it.
    const generation = kindsFor(value).length > 0 ? newGeneration() : '';
    return this.#write(key, {
      type: 'value',
      value,
      generation,
      stamp: isDefault ? firstStamp : undefined,
      isRanked: isDefault,
    });
  }

  override delete(key: string): Edited {
    checkArgumentCount('map.delete(key)', arguments, 1);
    const slot = this.#slot(key);
    const { kind, cell } = slot;
    if (kind === undefined) return undefined;
    const value = containerOf(this.binding.view, slot)?.id.kind ?? registerKind.code;
    const generation = generationAfter(
      cell,
      next => kindsUnder(this.container, storedKeyOf(key, next)).length > 0,
    );
    // It ranks just above what it deletes, so an undo that restores that write can be told from a later one.
    const stamp = nextHybridTime(cell?.stamp ?? firstStamp);
    return this.#write(key, { type: 'deleted', value, generation, stamp });
  }

  #write(key: string, cell: Cell): Edited {
    const { code } = registerKind;
    this.bindingOf(key, code);
    this.binding.replace(key, () => writeCell(this.document, this.container.ensureChild(key, code), cell));
    return undefined;
  }

  override keys(): string[] {
    return this.#snapshot.keys(this.binding.view);
  }

  override has(key: string): boolean {
    return this.#slot(key).kind !== undefined;
  }

  override kinds(key: string): string[] {
    const { kind, storedKey, base, cell } = this.#slot(key);
    if (kind === undefined) return [];
    if (base !== undefined) return [kind];
    const hidden = cell?.type === 'shared' ? ['register'] : [];
    return [...kindsUnder(this.binding.view.container, storedKey), ...hidden].sort();
  }

  override toJSON(): Readonly<Record<string, unknown>> {
    return this.#snapshot.read(this.binding.view);
  }
}

/** Counts on from the whole number that `set` has stored. */
class SpaceCounter extends DocumentCounter {
  declare protected readonly binding: PathBinding;

  override get value(): number {
    const { base } = this.binding.slot;
    return super.value + (typeof base === 'number' ? base : 0);
  }
}

/** Another way to call `get` and `set` of its map. */
class SpaceRegister extends DocumentRegister {
  readonly #map: SpaceMap;
  readonly #key: string;

  constructor(binding: PathBinding, map: SpaceMap, key: string) {
    super(binding);
    this.#map = map;
    this.#key = key;
  }

  override get present(): boolean {
    return this.#map.has(this.#key);
  }
  override get value(): Value | undefined {
    return this.#map.get(this.#key);
  }
  override set(value: Value): Edited {
    return this.#map.set(this.#key, value);
  }
}
