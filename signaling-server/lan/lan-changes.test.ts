import { expect, test, vi } from 'vitest';
import { lanCheckOf } from './lan-changes.ts';

test.each([
  ['follows the computer', '10.0.0.5', false, [undefined, '10.0.0.77', '10.0.0.5'], 1],
  ['that --host chose is only withheld', '10.0.0.5', true, [undefined, '10.0.0.5'], 1],
  ['that is a name stays', 'laptop.test', true, [], 0],
])('an address for phones %s', async (_name, first, isChosen, expected, warnings) => {
  let present = ['10.0.0.5'];
  const use = vi.fn((_address: string | undefined) => Promise.resolve());
  const warn = vi.fn();
  const check = lanCheckOf(first, { addresses: () => present, isChosen, use, warn });
  for (present of [['10.0.0.5'], [], [], ['10.0.0.77'], ['10.0.0.77', '10.0.0.5']]) await check();
  expect(use.mock.calls.flat()).toEqual(expected);
  expect(warn).toHaveBeenCalledTimes(warnings);
});
