import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { TestNetwork } from './testing.ts';
import { diffText } from './text-diff.ts';

const patched = (before: string, after: string): string =>
  diffText(before, after).reduce((text, { from, to, insert }) => {
    const next = text.slice(0, from) + insert + text.slice(to);
    expect(next).not.toMatch(/\p{Surrogate}/u);
    return next;
  }, before);

test('the changes give the new text, and never split a character', async () => {
  const texts = fc.string({
    unit: fc.constantFrom('a', 'b', ' ', '\n', '😀', '😁', '𝒜', '字', 'x'.repeat(33)),
    size: 'medium',
  });
  await fc.assert(fc.property(texts, texts, (before, after) => patched(before, after) === after));
});

test('only what differs is replaced, in any script and among thousands of edits', { tags: 'rest' }, () => {
  const inserted = (before: string, after: string) => diffText(before, after).map(({ insert }) => insert);
  expect(inserted('one cat and one dog', 'two cat and six dog')).toEqual(['two', 'six']);
  expect(inserted('今天买三个桨', '明天买四个桨')).toEqual(['明', '四']);
  expect(inserted(`a${'x'.repeat(99)}a`, `b${'x'.repeat(99)}b`)).toEqual(['b', 'b']);
  const lines = (mark: string) =>
    Array.from({ length: 10_000 }, (_, n) => `${n} ${n % 2 ? mark : ''}`).join('\n');
  expect(inserted(lines('a'), lines('b')).join('')).toBe('b'.repeat(5000));
});

test('a slow device finds the same edits, also thousands among lines that repeat', () => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 1000));
  onTestFinished(() => clock.mockRestore());
  for (const lineAt of [(n: number) => `line ${n}\n`, (n: number) => `line ${(n * n) % 13}\n`]) {
    const before = Array.from({ length: 6000 }, (_, n) => lineAt(n));
    // Swapped lines are on both sides, so only a search can tell them from the others.
    const after = before.map((line, n) => (n % 10 < 2 ? (before[n ^ 1] as string) : line));
    const changes = diffText(before.join(''), after.join(''));
    expect(patched(before.join(''), after.join(''))).toBe(after.join(''));
    expect(Math.max(...changes.map(({ from, to }) => to - from))).toBeLessThan(30);
  }
});

test('a search that would take hours is divided, and the text is still right', { tags: 'rest' }, () => {
  const lines = Array.from({ length: 100_000 }, (_, n) => `${n}\n`);
  const after = lines.toReversed().join('');
  expect(patched(lines.join(''), after) === after).toBe(true);
});

test(
  'concurrent set() of different lines keeps both sides, and one undo takes a set() back',
  { tags: 'rest' },
  async () => {
    const network = new TestNetwork();
    onTestFinished(() => network.close());
    const spaces = [await network.open('ana'), await network.open('bo')] as const;
    const edits = {
      keep: (line: string) => line,
      remove: () => '',
      reword: (line: string) => line.replace('buy', 'sell').replace('today', 'soon'),
      append: (line: string) => line.replace('\n', ' please\n'),
    };
    const kinds = Object.keys(edits) as (keyof typeof edits)[];
    const plans = await fc.sample(
      fc.array(fc.tuple(fc.nat(1), fc.constantFrom(...kinds)), { minLength: 3 }),
      { numRuns: 100 },
    );
    const textOf = (plan: (typeof plans)[number], ...authors: number[]): string =>
      plan
        .map(([who, kind], n) => edits[authors.includes(who) ? kind : 'keep'](`buy item${n} today\n`))
        .join('');
    const at = (who: 0 | 1, run: number) => spaces[who].document('d').text(String(run));
    plans.forEach((plan, run) => at(0, run).set(textOf(plan)));
    await network.sync(...spaces);
    for (const who of [0, 1] as const) plans.forEach((plan, run) => at(who, run).set(textOf(plan, who)));
    await network.sync(...spaces);
    plans.forEach((plan, run) => {
      for (const who of [0, 1] as const) expect(String(at(who, run)), String(plan)).toBe(textOf(plan, 0, 1));
      at(1, run).undo();
      expect(String(at(1, run)), String(plan)).toBe(textOf(plan, 0));
    });
  },
);
