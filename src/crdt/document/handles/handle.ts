/**
 * What users of a document work with: one small object for each value. It passes edits to the
 * value, and the value's operations to the document. Handles have no state of their own. Two
 * handles of one value are equivalent, and an edit through the handle of a removed value brings the
 * value back.
 */
import type { OpId } from '../../context.ts';
import type { Container } from '../container.ts';
import type { Document } from '../document.ts';
import type { LeafChange, LeafOp } from '../kinds.ts';
import { pathOf, type DocumentBatch } from '../messages.ts';

/** An edit inside a transaction is part of the batch that the transaction returns. */
export type Edited = DocumentBatch | undefined;

/**
 * Leads a handle to its value. A space has its own, which finds the present value for each call.
 * @internal
 */
export interface Binding {
  readonly document: Document;
  readonly container: Container;
  readonly path: readonly string[];
  readonly present: boolean;
  /** Runs `edits` in the open transaction, or else in a new one. May throw to refuse them. */
  transact(edits: () => void): Edited;
  /** The value's part of a snapshot that is kept up to date, if there is one. */
  snapshot?(): unknown;
  /** For a tree: the present id of a node that a fork has renamed. */
  presentId?(node: OpId): OpId;
}

/**
 * Stays with one container of one document.
 * @internal
 */
export class FixedBinding implements Binding {
  readonly document: Document;
  readonly container: Container;

  constructor(document: Document, container: Container) {
    this.document = document;
    this.container = container;
  }

  get path(): readonly string[] {
    return pathOf(this.container.id);
  }
  get present(): boolean {
    return this.container.present;
  }
  transact(edits: () => void): Edited {
    return this.document.transact(edits);
  }
}

export abstract class Handle {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'DocumentValue';
  /** @internal */
  protected readonly binding: Binding;

  /** @internal */
  constructor(binding: Binding) {
    this.binding = binding;
  }

  protected get document(): Document {
    return this.binding.document;
  }
  protected get container(): Container {
    return this.binding.container;
  }

  /** The keys that lead here. */
  get path(): readonly string[] {
    return this.binding.path;
  }

  /** Whether there is an edit, here or further inside, that nobody has removed. */
  get present(): boolean {
    return this.binding.present;
  }

  /** Its content as plain data. */
  abstract toJSON(): unknown;

  /** @internal What Node's console prints. */
  [Symbol.for('nodejs.util.inspect.custom')](): unknown {
    return this.toJSON();
  }

  /** @internal A browser's console shows getters, but calls no method. */
  get content(): unknown {
    return this.toJSON();
  }

  /** Lets the value take an edit. `changes` are only computed if somebody listens. */
  protected edit(run: () => readonly LeafOp[], changes: () => readonly LeafChange[]): Edited {
    return this.binding.transact(() => this.document.edit(this.container, run, changes));
  }

  /**
   * Like `edit`, for values that may already have what an edit adds: then the edit at least makes
   * them present.
   */
  protected editOrTouch(run: () => readonly LeafOp[], changes: () => readonly LeafChange[]): Edited {
    return this.binding.transact(() => {
      let taken = 0;
      this.edit(() => {
        const ops = run();
        taken = ops.length;
        return ops;
      }, changes);
      if (taken === 0 && !this.present) this.document.touch(this.container);
    });
  }
}
