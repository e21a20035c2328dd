import { expect, test } from 'vitest';
import { DiagramScale } from './scale.ts';

const range = { beginsMs: 3000, endsMs: 20_000, left: 80, right: 1380 };

test('the current time stays under the pointer that drags it, wherever the zoom lens is', () => {
  for (const x of [80, 300, 730, 1379, 1380]) {
    const ms = new DiagramScale(range, 9000).momentAt(x);
    expect(new DiagramScale(range, ms).xOf(ms)).toBeCloseTo(x, 6);
  }
});

test('time never runs backwards, and what is drawn at a place is found there', () => {
  for (const ms of [3000, 3100, 11_000, 19_990, 20_000]) {
    const scale = new DiagramScale(range, ms);
    let last = -Infinity;
    for (let at = range.beginsMs; at <= range.endsMs; at += 37) {
      const x = scale.xOf(at);
      expect(x).toBeGreaterThanOrEqual(last);
      expect(scale.msAt(x)).toBeCloseTo(at, 3);
      last = x;
    }
    expect([scale.xOf(range.beginsMs), scale.xOf(range.endsMs)]).toEqual([range.left, range.right]);
  }
});

test('without a zoom lens the time scale is uniform', () => {
  const scale = new DiagramScale(range, 11_000, true);
  for (const ms of [3000, 10_990, 11_010, 20_000])
    expect(scale.xOf(ms)).toBeCloseTo(80 + (1300 * (ms - 3000)) / 17_000, 6);
});

test('a message of 40 ms is 30 pixels wide at the moment, and one or two elsewhere', () => {
  const scale = new DiagramScale(range, 11_000);
  expect(scale.xOf(11_040) - scale.xOf(11_000)).toBeCloseTo(30, 3);
  expect(scale.xOf(5040) - scale.xOf(5000)).toBeLessThan(3);
});
