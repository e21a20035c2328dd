/**
 * The rule for text (WHO12, WHO14) on one `Text`, without devices or a log, so that thousands of histories take seconds.
 * `reactions.test.ts` checks the same rule from end to end.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { TextOp } from '../../crdt/text/messages.ts';
import { replicaId } from '../../crdt/text/text.model.ts';
import { Text } from '../../crdt/text/text.ts';
import { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import { TextUndo } from '../../crdt/undo/text-undo.ts';
import { isUndone, type Origin, type Role } from './origins.ts';
import { TextReplay } from './text-replay.ts';

/** A page that everyone edits online. */
class Page {
  readonly #text = new Text(replicaId('a'), { next: 0 });
  readonly #log: { readonly op: TextOp; readonly author: string }[] = [];
  readonly #undone = new Set<string>();

  constructor(text: string) {
    this.edit('Ana', page => page.replace(0, 0, text));
  }
  get text(): string {
    return this.#text.toString();
  }

  edit(author: string, edits: (transaction: TextTransaction) => void): void {
    const transaction = new TextTransaction(this.#text, new TextUndo(this.#text), 0);
    edits(transaction);
    for (const op of transaction.ops) this.#log.push({ op, author });
  }

  /** Returns whether the text was edited. */
  undo(...culprits: string[]): boolean {
    const roleOf = (author: string): Role => {
      if (author === 'undo') return 'compensating';
      if (this.#undone.has(author)) return 'undone-earlier';
      return culprits.includes(author) ? 'requested' : 'kept';
    };
    const isEdited = this.#revert(roleOf, 'undo');
    for (const culprit of culprits) this.#undone.add(culprit);
    return isEdited;
  }

  /** Reverts the only undo. */
  takeBack(): void {
    this.#revert(author => (author === 'undo' ? 'requested' : 'kept'), 'take-back');
  }

  #revert(roleOf: (author: string) => Role, by: string): boolean {
    const origins = this.#log.map(({ author }, time): Origin => ({
      role: roleOf(author),
      author,
      time,
      ...(author === 'undo' && { isTakeBack: false }),
    }));
    const replay = new TextReplay(this.#text);
    for (const [at, { op }] of this.#log.entries()) if (isUndone(origins[at]!)) replay.watch(op);
    for (const [at, { op }] of this.#log.entries()) replay.replay(op, origins[at]!);
    const { undoing } = replay.finish();
    if (undoing === undefined) return false;
    this.edit(by, page => void page.takeBack(undoing.edit, false));
    this.edit(by, undoing.separate);
    return true;
  }
}

const authors = fc.constantFrom('Ana', 'Kim', 'Noor');
const orders = [[['Kim', 'Noor']], [['Kim'], ['Noor']], [['Noor'], ['Kim']]];
const runs = [
  ['', 200, []],
  [': many times', 10_000, ['slow']],
] as const;

const numberEdits = fc.array(
  fc.record({
    author: authors,
    kind: fc.constantFrom('last digit', 'type behind', 'type before', 'first digits', 'middle digits'),
  }),
  { minLength: 1, maxLength: 8 },
);

for (const [suffix, numRuns, tags] of runs)
  test(
    `[WHO12] after an undo, a number has the value of the last author who was not undone${suffix}`,
    { tags: [...tags] },
    () =>
      fc.assert(
        fc.property(numberEdits, fc.constantFrom(...orders), (edits, order) => {
          const page = new Page('Fare is 101 crowns.');
          const deeds = [{ author: 'Ana', text: page.text }];
          for (const [at, { author, kind }] of edits.entries()) {
            const from = 'Fare is '.length;
            const to = page.text.indexOf(' crowns');
            const fresh = String(2010 + 10 * at);
            const digit = String((Number(page.text.charAt(to - 1)) + 1) % 10);
            page.edit(author, transaction => {
              const last = transaction.idAt(to - 1);
              if (kind === 'last digit') transaction.replace(to - 1, to, digit);
              else if (kind === 'first digits') transaction.replace(from, to - 1, fresh.slice(0, -1));
              else if (kind === 'middle digits') transaction.replace(from + 1, to - 1, fresh.slice(1, -1));
              else transaction.replace(from, to, kind === 'type before' ? fresh : '');
              if (kind === 'type behind') transaction.insertBehind(from, fresh, last);
            });
            deeds.push({ author, text: page.text });
          }
          const undone: string[] = [];
          for (const culprits of order) {
            page.undo(...culprits);
            undone.push(...culprits);
            expect(page.text).toBe(deeds.findLast(({ author }) => !undone.includes(author))!.text);
          }
        }),
        { numRuns },
      ),
  );

const freeEdits = fc.array(
  fc.record({
    author: authors,
    at: fc.nat(60),
    length: fc.nat(8),
    insert: fc.constantFrom('', '', 'x', '77', ' word', 'two words ', '\n', '\nA line'),
  }),
  { minLength: 2, maxLength: 8 },
);

for (const [suffix, numRuns, tags] of runs)
  test(
    `[WHO7] [WHO14] two undos give the same text at once and in either order${suffix}`,
    { tags: [...tags] },
    () =>
      fc.assert(
        fc.property(freeEdits, edits => {
          const texts = orders.map(order => {
            const page = new Page('Fare is 101 crowns.\nBring soup');
            for (const { author, at, length, insert } of edits) {
              const from = at % (page.text.length + 1);
              const to = Math.min(from + length, page.text.length);
              page.edit(author, transaction => transaction.replace(from, to, insert));
            }
            for (const culprits of order) page.undo(...culprits);
            expect(page.undo('Kim', 'Noor')).toBe(false);
            return page.text;
          });
          expect(texts).toEqual(orders.map(() => texts[0]));
        }),
        { numRuns },
      ),
  );

test('[WHO12] text that its deleter has brought back is nobody’s reaction, and keeps its place', () => {
  const page = new Page('one two three four');
  page.edit('Kim', text => text.replace(8, 14, ''));
  page.edit('Kim', text => {
    text.replace(4, 12, 'x');
    text.revert('undo', edit => edit);
  });
  expect(page.text).toBe('one two four');
  page.undo('Kim');
  expect(page.text).toBe('one two three four');
});

test.for([
  ['a big dog', 'big ', 'a', ' small', 'a small dog'],
  ['a big dog', ' big', 'a ', 'small ', 'a small dog'],
  ['is 120 now', '120', 'is  ', '135 ', 'is  135 now'],
  ['A\nB\nC', 'B\n', 'A', '\nB', 'A\nB\nC'],
  ['A\nB\nC', '\nB', 'A\n', 'B\n', 'A\nB\nC'],
  // Elsewhere: in the word or the line beside it.
  ['a big dog', 'big ', 'a', 'h,', 'ah, big dog'],
  ['A\nB\nC', 'B\n', 'A', ' and more', 'A and more\nB\nC'],
  ['A\nB b\nC', 'B ', 'A', '\nNew', 'A\nNew\nB b\nC'],
] as const)(
  '[WHO12] a deleted word or line is restored next to later typing on either side of the remaining separator: %j without %j',
  ([text, deleted, before, typed, expected]) => {
    const page = new Page(text);
    const from = text.indexOf(deleted);
    page.edit('Kim', transaction => transaction.replace(from, from + deleted.length));
    page.edit('Ana', transaction => transaction.replace(before.length, before.length, typed));
    page.undo('Kim');
    expect(page.text).toBe(expected);
  },
);

const word = fc.constantFrom('120', 'nine', 'the station', '😀');

for (const [suffix, numRuns, tags] of runs)
  test(
    `[WHO12] words return where they were, whatever others write directly beside their replacement${suffix}`,
    { tags: [...tags] },
    () =>
      fc.assert(
        fc.property(
          word,
          fc.array(fc.tuple(fc.constantFrom('Kim', 'Noor'), fc.constantFrom('999', 'pub', 'x y')), {
            minLength: 1,
            maxLength: 3,
          }),
          fc.array(fc.constantFrom('about ', '~', ' €', ' entrance', ' (be early)', '!'), {
            minLength: 1,
            maxLength: 3,
          }),
          fc.constantFrom('', ' today', '\nBring maps'),
          fc.constantFrom(...orders),
          (original, replacements, reactions, rest, order) => {
            const page = new Page(`Pay ${original}${rest}`);
            const from = 'Pay '.length;
            let present: string = original;
            for (const [author, typed] of replacements) {
              page.edit(author, transaction => transaction.replace(from, from + present.length, typed));
              present = typed;
            }
            let before = '';
            let after = '';
            for (const typed of reactions) {
              const isBefore = typed === 'about ' || typed === '~';
              const at = from + before.length + (isBefore ? 0 : present.length);
              page.edit('Ana', transaction => transaction.replace(at, at, typed));
              if (isBefore) before += typed;
              else after = typed + after;
            }
            for (const culprits of order) page.undo(...culprits);
            expect(page.text).toBe(`Pay ${before}${original}${after}${rest}`);
            expect(page.undo('Kim', 'Noor')).toBe(false);
          },
        ),
        { numRuns: numRuns / 4 },
      ),
  );

/** A price that pupils type over, and that Ana writes directly beside. */
class Price {
  readonly page = new Page('Pay 120 today');
  #before = 'Pay ';
  #after = ' today';

  textWith(value: string): string {
    return this.#before + value + this.#after;
  }
  typeOver(author: string, value: string, isBehind: boolean): void {
    const from = this.#before.length;
    const to = this.page.text.length - this.#after.length;
    this.page.edit(author, transaction => {
      const last = transaction.idAt(to - 1);
      transaction.replace(from, to, isBehind ? '' : value);
      if (isBehind) transaction.insertBehind(from, value, last);
    });
  }
  writeBeside(text: string): void {
    const isPrefix = text === 'about ' || text === '~';
    const at = isPrefix ? this.#before.length : this.page.text.length - this.#after.length;
    this.page.edit('Ana', transaction => transaction.replace(at, at, text));
    if (isPrefix) this.#before += text;
    else this.#after = text + this.#after;
  }
}

const reaction = fc.constantFrom('about ', '~', ' €', '!', ' each');
/** Each edit is a pupil's name, or what Ana writes. A pupil's text lands before or behind what it replaces. */
const priceEdits = fc.array(fc.tuple(fc.oneof(reaction, fc.constantFrom('Kim', 'Noor')), fc.boolean()), {
  minLength: 1,
  maxLength: 7,
});
function priceAfter(edits: readonly (readonly [edit: string, isBehind: boolean])[]) {
  const price = new Price();
  const deeds = [{ author: 'Ana', value: '120' }];
  for (const [at, [edit, isBehind]] of edits.entries()) {
    if (edit !== 'Kim' && edit !== 'Noor') price.writeBeside(edit);
    else {
      const value = String(2010 + 10 * at);
      price.typeOver(edit, value, isBehind);
      deeds.push({ author: edit, value });
    }
  }
  return { price, deeds };
}

for (const [suffix, numRuns, tags] of runs) {
  test(
    `[WHO12] [WHO14] a price returns, also if it is typed over again after others wrote beside it${suffix}`,
    { tags: [...tags] },
    () =>
      fc.assert(
        fc.property(
          priceEdits,
          fc.constantFrom(...orders),
          fc.array(reaction, { maxLength: 2 }),
          (edits, order, between) => {
            const { price, deeds } = priceAfter(edits);
            const undone: string[] = [];
            for (const culprits of order) {
              price.page.undo(...culprits);
              undone.push(...culprits);
              const { value } = deeds.findLast(({ author }) => !undone.includes(author))!;
              expect(price.page.text).toBe(price.textWith(value));
              for (const text of between) price.writeBeside(text);
            }
          },
        ),
        { numRuns },
      ),
  );

  test(
    `[WHO12] [WHO13] an undo is reverted, although others wrote beside the price that it restored${suffix}`,
    { tags: [...tags] },
    () =>
      fc.assert(
        fc.property(priceEdits, fc.array(reaction, { maxLength: 2 }), (edits, later) => {
          const { price, deeds } = priceAfter(edits);
          price.page.undo('Kim', 'Noor');
          for (const text of later) price.writeBeside(text);
          price.page.takeBack();
          expect(price.page.text).toBe(price.textWith(deeds.at(-1)!.value));
        }),
        { numRuns },
      ),
  );
}
