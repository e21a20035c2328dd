import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { TextChange } from '../../crdt/text/messages.ts';
import { joinChanges } from './join-changes.ts';

const applied = (changes: readonly TextChange[]): string =>
  changes.reduce(
    (text, { from, to, insert }) => text.slice(0, from) + insert + text.slice(to),
    'abcdefghijklmnopqrstuvwxyz',
  );

test('joined changes give the same text, and typing becomes one', async () => {
  const change = fc
    .tuple(fc.nat(5), fc.nat(2), fc.string({ maxLength: 3 }))
    .map(([from, cut, insert]) => ({ from, to: from + cut, insert }));
  await fc.assert(
    fc.property(fc.array(change), changes => applied(joinChanges(changes)) === applied(changes)),
  );
  expect(joinChanges([0, 1, 2].map(at => ({ from: at, to: at, insert: 'a' })))).toHaveLength(1);
});
