/**
 * Named values where a log has two writers. All replicas read the same, no matter which branch came
 * first and who knew what when they wrote. They read what they would read if the copy had had a
 * name of its own from the beginning.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { share } from '../../scripts/commit.mjs';
import { toHex } from '../base/bytes.ts';
import type { DocumentId } from '../base/ids.ts';
import { opKey } from '../crdt/context.ts';
import type { Document } from '../crdt/document/document.ts';
import { encodeDocument } from '../crdt/document/state-codec.ts';
import { Lone } from './lone.testing.ts';

const board = 'b0'.repeat(16) as DocumentId;
const poll = 'a0'.repeat(16) as DocumentId;

/** Gives `to` everything that `from` has kept. */
function tell(from: Lone, to: Lone): void {
  to.read(from.replica.batchesBeyond(new Map()));
  to.pass(600);
}

function write(lone: Lone, edits: (document: Document) => void, documentId = board): void {
  lone.transact(documentId, edits);
  lone.pass(600);
}

/** A profile that has written `stem`, and its copy, which knows that. */
function copied(stem: (document: Document) => void): [Lone, Lone] {
  const [one, other] = [new Lone({ device: 1 }), new Lone({ device: 1 })];
  write(one, stem);
  tell(one, other);
  return [one, other];
}

function settle(lones: readonly Lone[]): void {
  for (let round = 0; round < 2; round++)
    for (const from of lones) for (const to of lones) if (from !== to) tell(from, to);
}

function encoded(lone: Lone): readonly string[] {
  return [board, poll].map(id => toHex(encodeDocument(lone.replica.document(id))));
}

function expectEqual(lones: readonly Lone[]): void {
  for (const lone of lones) {
    expect([...lone.replica.refusals.entries()]).toEqual([]);
    expect(toHex(lone.replica.durableRoot)).toBe(toHex(lones[0]?.replica.durableRoot ?? new Uint8Array()));
    expect(encoded(lone)).toEqual(encoded(lones[0] as Lone));
  }
}

describe('named values in a forked log', () => {
  test('[SYNC55] both branches are in the document, whichever came first', () => {
    const [one, other] = copied(document => {
      document.map('cards').orSet('tags').add('stem');
      document.counter('votes').add(1);
    });
    const readers = [new Lone({ device: 2 }), new Lone({ device: 3 })] as const;
    write(one, document => document.map('cards').orSet('tags').add('one'));
    write(other, document => {
      document.map('cards').orSet('tags').add('other');
      document.counter('votes').add(1);
    });
    write(one, document => document.counter('votes').add(1));
    tell(one, readers[0]);
    tell(other, readers[0]);
    tell(other, readers[1]);
    tell(one, readers[1]);
    settle([one, other, ...readers]);
    expectEqual([one, other, ...readers]);
    const document = readers[0].replica.document(board);
    expect(document.map('cards').orSet('tags').values()).toHaveLength(3);
    expect(document.counter('votes').value).toBe(3);
    expect(readers[0].replica.status().peers).toEqual([]);
  });

  test('[SYNC55] a removal, clear or overwrite by a replica that knew only one branch affects only that branch', () => {
    const [one, other] = copied(document => {
      document.map('cards').register('first').set('stem');
      document.counter('votes').add(5);
      document.orSet('tags').add('old');
      document.list('order').push('a', 'b', 'c');
      document.root.mvRegister('title').set('stem');
    });
    const reader = new Lone({ device: 2 });
    write(one, document => {
      document.map('cards').register('first').set('one');
      document.counter('votes').add(2);
      document.orSet('tags').add('old');
      document.list('order').push('d');
      document.root.mvRegister('title').set('one');
    });
    write(other, document => document.counter('votes').add(10));
    tell(one, reader);
    write(reader, document => {
      document.map('cards').delete('first');
      document.root.delete('votes');
      document.orSet('tags').remove('old');
      document.list('order').set(3, 'of the reader');
      document.list('order').move(3, 0);
      document.list('order').delete(2, 2);
    });
    const late = new Lone({ device: 3 });
    tell(other, late);
    tell(reader, late);
    settle([one, other, reader, late]);
    expectEqual([one, other, reader, late]);
    const document = late.replica.document(board);
    expect(document.map('cards').keys()).toEqual([]);
    expect(document.orSet('tags').values()).toEqual([]);
    expect(document.list('order').toArray()).toEqual(['of the reader', 'a']);
    expect(document.root.mvRegister('title').values()).toEqual(['one']);
    // What the clearer had not seen stays.
    expect(document.counter('votes').value).toBe(10);
  });

  test('[SYNC55] a key or value that names a node follows it, and other text that looks like one stays', () => {
    const [one, other] = copied(document => document.counter('votes').add(1));
    const lookalike = opKey({ replicaId: one.replica.replicaId, counter: 900 });
    for (const [lone, name] of [
      [one, 'one'],
      [other, 'other'],
    ] as const)
      write(lone, document => {
        const key = opKey(document.tree('nodes').create({ parent: 'root', index: 0 }, { name }));
        document.map('labels').set(key, name);
        document.map('chosen').set(name, [key, lookalike]);
      });
    settle([one, other]);
    expectEqual([one, other]);
    const document = one.replica.document(board);
    const nodes = document.tree('nodes');
    expect(nodes.children()).toHaveLength(2);
    for (const node of nodes.children()) {
      const name = nodes.get(node, 'name') as string;
      expect(document.map('labels').get(opKey(node))).toBe(name);
      expect(document.map('chosen').get(name)).toEqual([opKey(node), lookalike]);
    }
  });

  test('[SYNC56] both writers continue, each under its own replica id', () => {
    const [one, other] = copied(document => document.list('order').push('stem'));
    write(one, document => document.list('order').push('one'));
    write(other, document => document.list('order').push('other'));
    settle([one, other]);
    write(one, document => document.list('order').push('one again'));
    write(one, document => document.register('title').set('of one'), poll);
    write(other, document => document.register('title').set('of the other'), poll);
    write(other, document => document.list('order').delete(0));
    const reader = new Lone({ device: 2 });
    settle([one, other, reader]);
    expectEqual([one, other, reader]);
    expect([...reader.replica.document(board).list('order').toArray()].sort()).toEqual(
      ['one', 'one again', 'other'].sort(),
    );
  });
});

// ── Whatever happens ────────────────────────────────────────────────────────────────────────────────────────

type Doing =
  | { readonly type: 'edit'; readonly who: number; readonly what: number; readonly n: number }
  | { readonly type: 'tell'; readonly from: number; readonly to: number };

const tags = ['x', 'y'];
const edits: readonly ((document: Document, n: number, label: string) => void)[] = [
  (document, n) => document.orSet('tags').add(tags[n % 2] ?? ''),
  (document, n) => document.orSet('tags').remove(tags[n % 2] ?? ''),
  (document, n) => document.counter('votes').add(1 + n),
  document => document.root.delete('votes'),
  (document, n, label) =>
    document
      .map('cards')
      .map(tags[n % 2] ?? '')
      .mvRegister('title')
      .set(label),
  (document, n) => document.map('cards').delete(tags[n % 2] ?? ''),
  (document, _n, label) => document.list('order').push(label, `${label}'`),
  (document, n) => {
    const list = document.list('order');
    if (list.length > 0) list.delete(n % list.length);
  },
  (document, n) => {
    const list = document.list('order');
    if (list.length > 1) list.move(n % list.length, 0);
  },
  (document, n, label) => {
    const list = document.list('order');
    if (list.length > 0) list.set(n % list.length, label);
  },
  (document, n, label) => {
    const tree = document.tree('columns');
    const under = tree.children('root');
    tree.create({ parent: n % 2 === 0 ? 'root' : (under[0] ?? 'root'), index: 0 }, { name: label });
  },
  (document, n) => {
    const tree = document.tree('columns');
    const nodes = tree.children('root');
    if (nodes.length > 0) tree.delete(nodes[n % nodes.length] as (typeof nodes)[number]);
  },
  (document, n, label) => {
    const text = document.text('words');
    if (n % 3 === 0 && text.length > 0) text.delete(0, Math.min(text.length, 3));
    else text.insert(Math.min(n, text.length), label);
  },
  // The same by value instead of by position, which depends on the order of names.
  (document, n, label) => document.list('items').push(`${label}${String(n)}a`, `${label}${String(n)}b`),
  (document, n) => withItem(document, n, at => document.list('items').delete(at)),
  (document, n) => withItem(document, n, at => document.list('items').move(at, 0)),
  (document, n) => withItem(document, n, (at, item) => document.list('items').set(at, item.toUpperCase())),
  (document, n, label) => {
    const text = document.text('letters');
    const letters = [...text.toString()];
    const unique = 0x4e00 + 16 * (parseInt(label) + 1 || 0) + 2 * n;
    if (n % 3 === 0 && letters.length > 0) text.delete(nthSmallest(letters, n), 1);
    else text.insert(Math.min(n, text.length), String.fromCharCode(unique, unique + 1));
  },
  // Under a node's key, as a card's tags and comments are.
  (document, _n, label) => {
    const node = document.tree('named').create({ parent: 'root', index: 0 }, { name: label });
    document.map('remarks').list(opKey(node)).push('new');
  },
  (document, n, label) => withNode(document, n, key => document.map('remarks').list(key).push(label)),
  (document, n) => withNode(document, n, key => document.orSet('chosen').add(key)),
  (document, n) => withNode(document, n, key => document.orSet('chosen').remove(key)),
  (document, n) => withNode(document, n, key => document.map('remarks').delete(key)),
];

const nthSmallest = (values: readonly string[], n: number) =>
  values.indexOf(values.toSorted()[n % values.length] ?? '');

function withItem(document: Document, n: number, edit: (at: number, item: string) => void): void {
  const items = document.list('items').toArray().map(String);
  const at = nthSmallest(items, n);
  if (at >= 0) edit(at, items[at] ?? '');
}

/** The names and keys of the named nodes, by name. */
function namedNodes(document: Document): (readonly [name: string, key: string])[] {
  const tree = document.tree('named');
  const nodes = tree.children().map(id => [tree.get(id, 'name') as string, opKey(id)] as const);
  return nodes.sort(([a], [b]) => (a < b ? -1 : 1));
}

function withNode(document: Document, n: number, edit: (key: string) => void): void {
  const nodes = namedNodes(document);
  const node = nodes[n % nodes.length];
  if (node !== undefined) edit(node[1]);
}

/** Something of each kind. */
function begin(document: Document): void {
  for (const what of [0, 2, 4, 6, 10, 12, 13, 17])
    for (const n of [0, 1]) edits[what]?.(document, n, 'stem;');
}

/** What is the same no matter who comes first by name. */
function shown(document: Document): unknown {
  const cards = document.map('cards');
  return {
    tags: document.orSet('tags').values(),
    votes: document.counter('votes').value,
    cards: [...cards.keys()].map(key => [
      key,
      [...cards.map(key).mvRegister('title').values()].map(String).sort(),
    ]),
    items: [...document.list('items').toArray()].map(String).sort(),
    letters: [...document.text('letters').toString()].sort().join(''),
    named: namedNodes(document).map(([name, key]) => [
      name,
      document.orSet('chosen').has(key),
      document.map('remarks').list(key).toArray().map(String).sort(),
    ]),
  };
}

function play(doings: readonly Doing[], forks: boolean): readonly Lone[] {
  const [one, other] = forks ? copied(begin) : [new Lone({ device: 1 }), new Lone({ device: 9 })];
  if (!forks) {
    write(one, begin);
    tell(one, other);
  }
  const lones = [one, other, new Lone({ device: 2 }), new Lone({ device: 3 })];
  doings.forEach((doing, at) => {
    if (doing.type === 'tell') tell(lones[doing.from] as Lone, lones[doing.to] as Lone);
    else
      write(lones[doing.who] as Lone, document => edits[doing.what]?.(document, doing.n, `${String(at)};`));
  });
  settle(lones);
  return lones;
}

const who = fc.nat({ max: 3 });
const doing: fc.Arbitrary<Doing> = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.record({
      type: fc.constant('edit' as const),
      who,
      // Half of the edits are about named nodes, since it takes several to show a fault.
      what: fc.oneof(fc.nat({ max: edits.length - 1 }), fc.integer({ min: 18, max: edits.length - 1 })),
      n: fc.nat({ max: 7 }),
    }),
  },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('tell' as const), from: who, to: who }) },
);

test(
  '[SYNC55] after any edits and deliveries, all end with the same documents, as if the clone had had another replica id',
  { tags: 'slow' },
  async () => {
    await fc.assert(
      fc.property(fc.array(doing, { maxLength: 24 }), doings => {
        const lones = play(doings, true);
        expectEqual(lones);
        const honest = play(doings, false);
        expectEqual(honest);
        const [forked, other] = [lones, honest].map(([lone]) =>
          shown((lone as Lone).replica.document(board)),
        );
        expect(forked).toEqual(other);
      }),
      { numRuns: share(80) },
    );
  },
);
