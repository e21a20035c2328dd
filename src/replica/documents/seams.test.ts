import { expect, test } from 'vitest';
import { Scene, type Peer } from '../../sim/sync/scene.ts';
import { Seams, seamPatienceMs } from './seams.ts';

/**
 * Replicas that have never met, in the order in which their first words stand in a text. Each has
 * an app that closes seams.
 */
function strangers(replicas: number, seed = 1): { scene: Scene; order: number[] } {
  const scene = new Scene({ seed, replicas });
  scene.partition();
  for (const peer of scene.peers) withApp(peer);
  const order = [...scene.peers].sort((a, b) => (a.replicaId < b.replicaId ? -1 : 1));
  return { scene, order: order.map(({ index }) => index) };
}
function withApp(peer: Peer): void {
  peer.process.seams = new Seams(peer.replica);
}

/** Lets all of them meet, and returns what each shows in the end. */
function together(scene: Scene): string {
  scene.heal();
  expect(scene.converge()).toBeDefined();
  // A replica that waited for others has seen by now that they did nothing.
  scene.run(seamPatienceMs + 1000);
  expect(scene.converge()).toBeDefined();
  const [text = '', ...others] = scene.running().map(({ index }) => scene.textOf(index));
  for (const other of others) expect(other).toBe(text);
  return text;
}

const plan = '# Plan\n\nBring rope.';

test.each([
  ['a word', 'quick', `${plan}\n\nquick`],
  ['lines under a heading of their own', '# Mine\n\n- a\n- b', `${plan}\n\n# Mine\n\n- a\n- b`],
  ['a line break first', '\nquick', `${plan}\n\nquick`],
  ['white space alone', ' ', `${plan} `],
])(
  'what was written into a page that was empty here becomes a paragraph of its own: %s',
  (_, words, whole) => {
    const { scene, order } = strangers(2);
    const [first = 0, second = 0] = order;
    scene.type(first, plan);
    scene.type(second, words);
    expect(together(scene)).toBe(whole);
  },
);

test('lines that stand apart already stay as they are', () => {
  const { scene, order } = strangers(2);
  const [first = 0, second = 0] = order;
  scene.type(first, `${plan}\n\n`);
  scene.type(second, 'quick');
  expect(together(scene)).toBe(`${plan}\n\nquick`);
});

test('an empty last line on which somebody is about to write stays theirs', () => {
  const { scene, order } = strangers(2);
  const [first = 0, second = 0] = order;
  scene.type(first, '# Plan\n\n');
  scene.peer(first).process.select(scene.document(), 8, 8);
  scene.type(second, 'quick');
  together(scene);
  scene.type(first, 'Bring rope.', 8);
  expect(together(scene)).toBe('# Plan\n\nBring rope.\n\nquick');
});

test(
  'several who wrote at the same time, and go on while they meet, have a paragraph each',
  { tags: 'rest' },
  () => {
    for (let seed = 1; seed <= 3; seed++) {
      const { scene, order } = strangers(4, seed);
      for (const index of order) {
        const words = `words of ${String(index)}`;
        scene.type(index, words);
        scene.peer(index).process.select(scene.document(), words.length, words.length);
      }
      scene.heal();
      for (let n = 0; n < 12; n++) {
        for (const index of order) {
          const own = `words of ${String(index)}${'!'.repeat(n)}`;
          scene.type(index, '!', scene.textOf(index).indexOf(own) + own.length);
        }
        scene.run(70);
      }
      expect(together(scene).split('\n\n')).toEqual(
        order.map(index => `words of ${String(index)}${'!'.repeat(12)}`),
      );
    }
  },
);

test('a person who wrote alone, closed the page and meets the others another day has a paragraph too', () => {
  const { scene, order } = strangers(2);
  const [first = 0, second = 0] = order;
  scene.type(second, 'quick');
  expect(
    scene.runUntil(() => scene.peer(second).replica.status().keeping.type === 'kept', 5000),
  ).toBeDefined();
  scene.close(second);
  scene.type(first, plan);
  scene.run(60_000);
  scene.open(second);
  withApp(scene.peer(second));
  expect(together(scene)).toBe(`${plan}\n\nquick`);
});

test('paragraphs that somebody joins on purpose stay joined, no matter who opens the page or comes later', () => {
  const { scene, order } = strangers(3);
  const [first = 0, second = 0, third = 0] = order;
  scene.type(first, plan);
  scene.type(second, 'quick');
  scene.link((a, b) => a !== third && b !== third);
  scene.run(2000);
  expect(scene.textOf(first)).toBe(`${plan}\n\nquick`);
  scene.edit(first, [{ from: plan.length, to: plan.length + 2, insert: ' ' }]);
  expect(scene.runUntil(() => scene.textOf(second) === `${plan} quick`, 5000)).toBeDefined();
  scene.run(2000);
  for (const index of [first, second]) {
    scene.close(index);
    scene.open(index);
    withApp(scene.peer(index));
  }
  scene.type(third, 'late');
  expect(together(scene)).toBe(`${plan} quick\n\nlate`);
});

test('if the writer of the second of two merged texts has an older app, the first writer inserts the paragraph break', () => {
  const { scene, order } = strangers(2);
  const [first = 0, second = 0] = order;
  scene.type(first, plan);
  scene.type(second, 'quick');
  scene.peer(second).process.seams = undefined;
  expect(together(scene)).toBe(`${plan}\n\nquick`);
});

test('undo removes the writer’s words, but not the paragraph break inserted by the merge', () => {
  const { scene, order } = strangers(2);
  const [first = 0, second = 0] = order;
  scene.type(first, plan);
  scene.type(second, 'quick');
  together(scene);
  const { replica } = scene.peer(second);
  const { changes } = replica.revert(scene.document(), 'undo');
  expect(changes).toEqual([{ from: plan.length + 2, to: plan.length + 7, insert: '' }]);
  expect(replica.revert(scene.document(), 'undo').changes).toEqual([]);
});
