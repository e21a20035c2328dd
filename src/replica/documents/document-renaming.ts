/**
 * Renames a transaction on named values to the names that its operations have after a log has forked.
 * `renaming.ts` does the same for texts.
 *
 * A document has its own counter, so a branch begins in it where the stem had got to there
 * (`Reading.counting`). A removal or a clear names no single operation, but all up to one, for each log. What
 * was one log to the author may be several here, and then the operation means a part of each.
 */
import type { OpId } from '../../crdt/context.ts';
import type { ReplicaId } from '../../base/ids.ts';
import {
  ClearableCounter,
  type ClearableCounterOp,
  type ObservedSums,
} from '../../crdt/counters/clearable-counter.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import {
  counterKind,
  listKind,
  mapCode,
  mvRegisterKind,
  registerKind,
  setKind,
  textKind,
  treeKind,
} from '../../crdt/document/kinds.ts';
import {
  countersOfBatch,
  type ContainerId,
  type DocumentBatch,
  type EditEntry,
  type Entry,
} from '../../crdt/document/messages.ts';
import type { ListOp } from '../../crdt/list/messages.ts';
import type { MapOp } from '../../crdt/map/messages.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import type { ORSetOp } from '../../crdt/sets/messages.ts';
import type { InsertPosition } from '../../crdt/text/gap.ts';
import type { TextOp } from '../../crdt/text/messages.ts';
import type { Parent, TreeOp } from '../../crdt/tree/messages.ts';
import type { Names, Reading } from '../../sync/pasts.ts';
import { idOf, rangesOf, renamed } from '../log/renaming.ts';
import { withRenamedKeys } from './node-renaming.ts';

/**
 * Undefined if an operation names another one without saying in which branch. `document` has
 * everything that came before the transaction.
 */
export function renamedBatch(
  batch: DocumentBatch,
  document: Document,
  reading: Reading,
): DocumentBatch | undefined {
  // An operation may name an earlier one of the same transaction.
  const end = batch.firstCounter + countersOfBatch(batch);
  const names = reading.counting(name => (name === batch.replicaId ? end : document.version.get(name)));
  const as = new As(names, reading, document);
  const dependencies = as.lastOfEach(batch.dependencies);
  const entries = each(batch.entries, entry => as.entry(entry));
  if (dependencies === undefined || entries === undefined) return undefined;
  const others = dependencies.filter(({ replicaId }) => replicaId !== batch.replicaId);
  return withRenamedKeys({ ...batch, dependencies: others, entries }, document, names);
}

class As {
  readonly #names: Names;
  readonly #reading: Reading;
  readonly #document: Document;

  constructor(names: Names, reading: Reading, document: Document) {
    this.#names = names;
    this.#reading = reading;
    this.#document = document;
  }

  entry(entry: Entry): Entry | undefined {
    // A version that can read it later reads the whole log again.
    if (entry.type === 'unread') return entry;
    const ops = this.#ops(entry);
    return ops && { ...entry, ops };
  }

  /**
   * Each kind of container has only operations of its own kind. The kinds that are missing here name no other
   * operations.
   */
  #ops({ container, ops }: EditEntry): EditEntry['ops'] | undefined {
    switch (container.kind) {
      case mapCode:
        return each(ops as readonly MapOp[], op => this.#mapOp(op));
      case textKind.code:
        return renamed(ops as readonly TextOp[], this.#names);
      case counterKind.code:
        return (ops as readonly ClearableCounterOp[]).map(op => this.#counterOp(op, container));
      case setKind.code:
        return each(ops as readonly ORSetOp[], op => this.#setOp(op));
      case registerKind.code:
      case mvRegisterKind.code:
        return each(ops as readonly MVSetOp[], op => this.#write(op));
      case listKind.code:
        return each(ops as readonly ListOp[], op => this.#listOps(op))?.flat();
      case treeKind.code:
        return each(ops as readonly TreeOp[], op => this.#treeOp(op));
      default:
        return ops;
    }
  }

  /** For ids that stand for all of their log up to them: at most one per name, rising. */
  lastOfEach(ids: readonly OpId[]): readonly OpId[] | undefined {
    const last = new Map<ReplicaId, number>();
    const note = ({ replicaId, counter }: OpId): void => {
      last.set(replicaId, Math.max(counter, last.get(replicaId) ?? 0));
    };
    for (const id of ids) {
      const meant = idOf(id, this.#names);
      if (meant === undefined) return undefined;
      note(meant);
      const line = this.#reading.lineOf(id.replicaId);
      // It means what that log had before as well.
      for (const name of line.slice(0, Math.max(0, line.indexOf(meant.replicaId)))) {
        const end = this.#document.version.get(name) ?? 0;
        if (end > 0) note({ replicaId: name, counter: end - 1 });
      }
    }
    return [...last]
      .map(([replicaId, counter]) => ({ replicaId, counter }))
      .sort((a, b) => (a.replicaId < b.replicaId ? -1 : 1));
  }

  #mapOp(op: MapOp): MapOp | undefined {
    if (op.type === 'touch') return op;
    const observed = this.lastOfEach(op.observed);
    return observed && { ...op, observed };
  }

  #setOp(op: ORSetOp): ORSetOp | undefined {
    if (op.type === 'add') return op;
    const dots = this.#ids(op.dots);
    return dots && { ...op, dots };
  }

  #write(op: MVSetOp): MVSetOp | undefined {
    const overwrites = this.#ids(op.overwrites);
    return overwrites && { ...op, overwrites };
  }

  #listOps(op: ListOp): readonly ListOp[] | undefined {
    switch (op.type) {
      case 'insert': {
        const position = this.#position(op.place);
        return position && [{ ...op, place: position }];
      }
      case 'delete': {
        const { replicaId, counter } = op.id;
        let done = 0;
        return rangesOf(op, this.#names)?.map(({ target, length }) => {
          const part: ListOp = { ...op, id: { replicaId, counter: counter + done }, target, length };
          done += length;
          return part;
        });
      }
      case 'move': {
        const [element, position] = [idOf(op.element, this.#names), this.#position(op.place)];
        return element && position && [{ ...op, element, place: position }];
      }
      case 'set': {
        const element = idOf(op.element, this.#names);
        return element && [{ ...op, element }];
      }
    }
  }

  #treeOp(op: TreeOp): TreeOp | undefined {
    switch (op.type) {
      case 'create': {
        const parent = op.parent === 'root' ? op.parent : idOf(op.parent, this.#names);
        const position = this.#position(op.place);
        return parent && position && { ...op, parent, place: position };
      }
      case 'move': {
        const [node, parent] = [idOf(op.node, this.#names), this.#parent(op.parent)];
        const position = this.#position(op.place);
        return node && parent && position && { ...op, node, parent, place: position };
      }
      case 'set': {
        const node = idOf(op.node, this.#names);
        return node && { ...op, node };
      }
    }
  }

  #parent(parent: Parent): Parent | undefined {
    return typeof parent === 'string' ? parent : idOf(parent, this.#names);
  }

  #position({ parent, side }: InsertPosition): InsertPosition | undefined {
    if (parent === null) return { parent, side };
    const id = idOf(parent, this.#names);
    return id && { parent: id, side };
  }

  #ids(ids: readonly OpId[]): readonly OpId[] | undefined {
    return each(ids, id => idOf(id, this.#names));
  }

  /**
   * A clear says how far the sums of each log had come. If a log has forked, the stem's sums come first and
   * its branch has the rest.
   */
  #counterOp(op: ClearableCounterOp, container: ContainerId): ClearableCounterOp {
    if (op.type !== 'clear') return op;
    const value = valueAt(this.#document.containers, container)?.leaf(this.#document.context);
    const seen = new Map<ReplicaId, ObservedSums>();
    for (const one of op.seen) {
      const line = this.#reading.lineOf(one.replicaId);
      let { increments, decrements } = one;
      line.forEach((replicaId, position) => {
        const share =
          value instanceof ClearableCounter && position + 1 < line.length
            ? value.counter.tally.shareOf(replicaId)
            : one;
        const part = {
          replicaId,
          increments: Math.min(increments, share.increments),
          decrements: Math.min(decrements, share.decrements),
        };
        increments -= part.increments;
        decrements -= part.decrements;
        const known = seen.get(replicaId);
        if (part.increments + part.decrements === 0) return;
        seen.set(replicaId, {
          replicaId,
          increments: Math.max(part.increments, known?.increments ?? 0),
          decrements: Math.max(part.decrements, known?.decrements ?? 0),
        });
      });
    }
    return { ...op, seen: [...seen.values()].sort((a, b) => (a.replicaId < b.replicaId ? -1 : 1)) };
  }
}

function valueAt(root: Container, { parent, key, kind }: ContainerId): Container | undefined {
  return parent === undefined ? root : valueAt(root, parent)?.child(key, kind);
}

/** All results, or undefined if one of them is undefined. */
function each<From, To>(all: readonly From[], to: (one: From) => To | undefined): To[] | undefined {
  const made: To[] = [];
  for (const one of all) {
    const as = to(one);
    if (as === undefined) return undefined;
    made.push(as);
  }
  return made;
}
