import { checkArgumentCount } from '../../../base/arguments.ts';
import { assert } from '../../../base/assert.ts';
import { mapDepthMax, mapKeyBytesMax } from '../../../base/limits.ts';
import type { MapOp } from '../../map/messages.ts';
import type { ClearableRegister } from '../../registers/clearable-register.ts';
import { immutable, type Storable, type Value } from '../../value.ts';
import { isKey } from '../apply.ts';
import type { Container } from '../container.ts';
import {
  counterKind,
  gCounterKind,
  gSetKind,
  kindName,
  listKind,
  mapCode,
  mvRegisterKind,
  registerKind,
  setKind,
  textKind,
  treeKind,
  twoPhaseSetKind,
} from '../kinds.ts';
import { DocumentCounter, DocumentGCounter } from './counter.ts';
import { FixedBinding, Handle, type Binding, type Edited } from './handle.ts';
import { DocumentList } from './list.ts';
import { DocumentMVRegister, DocumentRegister } from './registers.ts';
import { DocumentGSet, DocumentSet, DocumentTwoPhaseSet } from './sets.ts';
import { DocumentText } from './text.ts';
import { DocumentTree } from './tree.ts';

const keyRule = `a key must be a well-formed string of at most ${mapKeyBytesMax} bytes`;
const depthRule = `maps cannot be nested deeper than ${mapDepthMax} levels`;

/** By the name of a kind. */
const getters: Readonly<
  Record<
    string,
    | 'map'
    | 'text'
    | 'list'
    | 'tree'
    | 'register'
    | 'counter'
    | 'mvRegister'
    | 'gCounter'
    | 'orSet'
    | 'gSet'
    | 'twoPhaseSet'
  >
> = {
  map: 'map',
  text: 'text',
  list: 'list',
  tree: 'tree',
  register: 'register',
  counter: 'counter',
  'mv-register': 'mvRegister',
  'g-counter': 'gCounter',
  'or-set': 'orSet',
  'g-set': 'gSet',
  '2p-set': 'twoPhaseSet',
};

/**
 * A map of named values of any kind, including maps. A value is reached by its name and its kind,
 * and nobody has to create it: it exists once you ask for it. Two kinds under one name are two
 * separate values.
 */
export class DocumentMap extends Handle {
  /** @internal Its journal has the keys under which anything has changed. */
  get crdt(): Container {
    return this.container;
  }

  text(key: string): DocumentText {
    checkArgumentCount('map.text(key)', arguments, 1);
    return new DocumentText(this.bindingOf(key, textKind.code));
  }

  register(key: string): DocumentRegister {
    return new DocumentRegister(this.bindingOf(key, registerKind.code));
  }

  mvRegister(key: string): DocumentMVRegister {
    checkArgumentCount('map.mvRegister(key)', arguments, 1);
    return new DocumentMVRegister(this.bindingOf(key, mvRegisterKind.code));
  }

  list(key: string): DocumentList {
    checkArgumentCount('map.list(key)', arguments, 1);
    return new DocumentList(this.bindingOf(key, listKind.code));
  }

  tree(key: string): DocumentTree {
    checkArgumentCount('map.tree(key)', arguments, 1);
    return new DocumentTree(this.bindingOf(key, treeKind.code));
  }

  /** The value of the register under `key`. */
  get(key: string): Value | undefined {
    // Asking for the register would create it.
    const register = this.container.child(key, registerKind.code);
    if (register === undefined) assert(typeof key === 'string' && isKey(key), keyRule);
    return immutable((register?.loadedLeaf as ClearableRegister | undefined)?.value);
  }

  /** Writes the register under `key`, so the map can be used as one of plain values. */
  set<T = Value>(key: string, value: Storable<T>): Edited {
    return this.register(key).set(value);
  }

  /** A set of plain values that come and go: an OR-Set. */
  orSet(key: string): DocumentSet {
    checkArgumentCount('map.orSet(key)', arguments, 1);
    return new DocumentSet(this.bindingOf(key, setKind.code));
  }

  gSet(key: string): DocumentGSet {
    checkArgumentCount('map.gSet(key)', arguments, 1);
    return new DocumentGSet(this.bindingOf(key, gSetKind.code));
  }

  twoPhaseSet(key: string): DocumentTwoPhaseSet {
    checkArgumentCount('map.twoPhaseSet(key)', arguments, 1);
    return new DocumentTwoPhaseSet(this.bindingOf(key, twoPhaseSetKind.code));
  }

  gCounter(key: string): DocumentGCounter {
    checkArgumentCount('map.gCounter(key)', arguments, 1);
    return new DocumentGCounter(this.bindingOf(key, gCounterKind.code));
  }

  counter(key: string): DocumentCounter {
    return new DocumentCounter(this.bindingOf(key, counterKind.code));
  }

  map(key: string): DocumentMap {
    return new DocumentMap(this.bindingOf(key, mapCode));
  }

  /** The keys under which something is present, in the order of their code units. */
  keys(): string[] {
    const keys: string[] = [];
    for (const [key, named] of this.container.children)
      if (named instanceof Map ? [...named.values()].some(({ present }) => present) : named.present)
        keys.push(key);
    return keys.sort();
  }

  /** The kinds of what is present under `key`. */
  kinds(key: string): string[] {
    return this.container
      .under(key)
      .filter(child => child.present)
      .map(child => kindName(child.id.kind))
      .sort();
  }

  has(key: string): boolean {
    return this.kinds(key).length > 0;
  }

  /** Of two kinds under one key, it has the first of `kinds(key)`. A kind of a later version is null. */
  toJSON(): Readonly<Record<string, unknown>> {
    const valueAt = (key: string): unknown => {
      const getter = getters[this.kinds(key)[0] ?? ''];
      return getter === undefined ? null : this[getter](key).toJSON();
    };
    return Object.fromEntries(this.keys().map(key => [key, valueAt(key)]));
  }

  /** Makes an empty map present under `key`. For all other values, an edit does that. */
  touch(key: string): Edited {
    const inner = this.bindingOf(key, mapCode);
    return inner.transact(() => this.document.touch(inner.container));
  }

  /**
   * Removes what is under `key`, of every kind and with everything inside. Only what others edit
   * there at the same time stays. Anyone who writes there later begins with nothing.
   */
  delete(key: string): Edited {
    if (!this.has(key)) return undefined;
    return this.document.transact(() => {
      for (const child of this.container.under(key)) {
        this.document.rollback.willRemove(child);
        this.#clear(child);
      }
      this.document.edit(this.container, () => {
        const { counter, replicaId } = this.document.context;
        const observed = this.container.observedUnder(key);
        const op: MapOp = { type: 'remove', id: { replicaId, counter: counter.next++ }, key, observed };
        this.container.remove(key, observed, this.document.presence);
        return [op];
      });
    });
  }

  /** Empties every value that is present in `outer`. */
  #clear(outer: Container): void {
    for (const { container, kind } of outer.presentLeaves()) {
      const value = container.leaf(this.document.context);
      this.document.edit(container, () => kind.clear(value));
    }
  }

  /** @internal */
  protected bindingOf(key: string, kind: number): Binding {
    assert(typeof key === 'string' && isKey(key), keyRule);
    assert(this.path.length < mapDepthMax, depthRule);
    return new FixedBinding(this.document, this.container.ensureChild(key, kind));
  }
}
