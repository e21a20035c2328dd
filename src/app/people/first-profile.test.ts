import { expect, test } from 'vitest';
import tokens from '../../ui/tokens.css?raw';
import { clearerColour, firstProfile, freeColour, hueDegrees, isDrawnName } from './first-profile.ts';

test('the hues match those of the stylesheet', () => {
  const degrees = [...tokens.matchAll(/--peer-\d+: light-dark\(oklch\(\S+ \S+ (\d+)\)/g)].map(([, one]) =>
    Number(one),
  );
  expect(degrees).toEqual(hueDegrees);
});

test('a newcomer gets a colour unlike that of anyone present, as long as there is one', () => {
  const taken = new Set([1]);
  const apart = (a: number, b: number) => {
    const [x = 0, y = 0] = [hueDegrees[a - 1], hueDegrees[b - 1]];
    return 180 - Math.abs(180 - Math.abs(x - y));
  };
  for (let count = 1; count < 5; count++) {
    const colour = freeColour(taken)!;
    expect(Math.min(...[...taken].map(other => apart(other, colour)))).toBeGreaterThanOrEqual(30);
    taken.add(colour);
  }
  while (taken.size < 12) taken.add(freeColour(taken)!);
  expect(freeColour(taken)).toBeUndefined();
});

test('a colour that looks like another’s is changed, while there is a clearer one', () => {
  const [ochre, teal, amber, sea] = [5, 6, 11, 12];
  expect(clearerColour(amber, new Set([ochre]))).toBeDefined();
  expect(clearerColour(sea, new Set([teal]))).toBeDefined();
  expect(clearerColour(teal, new Set([ochre]))).toBeUndefined();
  const all = new Set(hueDegrees.map((_, at) => at + 1));
  expect(clearerColour(amber, all)).toBeUndefined();
  all.delete(amber);
  expect(clearerColour(amber, all)).toBeUndefined();
  expect(clearerColour(ochre, all)).toBe(amber);
});

test('a randomly assigned name is distinguished from a chosen one', () => {
  expect(firstProfile().name).toMatch(/^Member \d+$/);
  for (const name of [firstProfile().name, 'Cedar Shore']) expect(isDrawnName(name)).toBe(true);
  for (const name of ['Ana', 'Amber', 'Heather Hill', 'Linden Cove the third'])
    expect(isDrawnName(name)).toBe(false);
});
