/** The libraries beside which calls are timed. Each makes its updates, but has no disk, signature or link. */
import { createRequire } from 'node:module';
import * as Y from 'yjs';
import type { Fixture, Peer } from './subject.ts';

export const yjs: Peer<Y.Doc> = {
  library: 'yjs',
  create() {
    const native = new Y.Doc();
    const updates: Uint8Array[] = [];
    native.on('update', (update: Uint8Array, origin: unknown) => origin !== 'remote' && updates.push(update));
    return {
      native,
      drain: () => updates.splice(0),
      apply: update => Y.applyUpdate(native, update, 'remote'),
      save: () => Y.encodeStateAsUpdate(native),
    };
  },
};

type Common = Pick<Fixture, 'snapshot' | 'subscribe' | 'transact'>;

export const inYjs = (doc: Y.Doc, snapshot: () => unknown): Common => ({
  snapshot,
  subscribe: notify => {
    doc.on('afterTransaction', notify);
    return () => doc.off('afterTransaction', notify);
  },
  transact: edits => doc.transact(edits),
});

export const yRecord = (fields: object): Y.Map<unknown> => new Y.Map(Object.entries(fields));

interface LoroMap {
  set(key: string, value: unknown): void;
  get(key: string): unknown;
  delete(key: string): void;
  setContainer(key: string, container: LoroCounter): LoroCounter;
  toJSON(): unknown;
}
export interface LoroCounter {
  increment(amount: number): void;
  readonly value: number;
}
export interface LoroNode {
  readonly id: string;
  readonly data: LoroMap;
  index(): number;
}
export interface LoroDoc {
  getMap(name: string): LoroMap;
  getTree(name: string): {
    createNode(parent?: string): LoroNode;
    getNodeByID(id: string): LoroNode;
    move(id: string, parent: string | undefined, index: number): void;
    delete(id: string): void;
    isNodeDeleted(id: string): boolean;
    roots(): LoroNode[];
    toJSON(): unknown;
  };
  commit(): void;
  subscribeLocalUpdates(listener: (update: Uint8Array) => void): () => void;
  import(update: Uint8Array): void;
  export(options: { mode: 'snapshot' }): Uint8Array;
}

/** Loaded on first use: only the benchmarks install it. */
const loadLoro = () =>
  createRequire(import.meta.url)('loro-crdt') as {
    LoroDoc: new () => LoroDoc;
    LoroCounter: new () => LoroCounter;
  };
export const newLoroCounter = (): LoroCounter => new (loadLoro().LoroCounter)();

/** Loro's own subscription drops its listener once nothing refers to its result. */
const subscriptions = new WeakMap<LoroDoc, unknown>();

export const loro: Peer<LoroDoc> = {
  library: 'loro',
  create() {
    const native = new (loadLoro().LoroDoc)();
    const updates: Uint8Array[] = [];
    subscriptions.set(
      native,
      native.subscribeLocalUpdates(update => updates.push(update)),
    );
    return {
      native,
      drain: () => updates.splice(0),
      apply: update => native.import(update),
      save: () => native.export({ mode: 'snapshot' }),
    };
  },
};

/** `committed` wraps an edit, so that it is a commit of its own unless a transaction is open. */
export function inLoro(doc: LoroDoc, snapshot: () => unknown) {
  let isOpen = false;
  let listener: (() => void) | undefined;
  const commit = (): void => {
    doc.commit();
    listener?.();
  };
  const common: Common = {
    snapshot,
    subscribe: notify => {
      listener = notify;
      return () => (listener = undefined);
    },
    transact: edits => {
      isOpen = true;
      edits();
      isOpen = false;
      commit();
    },
  };
  const committed = (edit: (i: number) => unknown) => (i: number) => {
    edit(i);
    if (!isOpen) commit();
  };
  return { common, committed };
}
