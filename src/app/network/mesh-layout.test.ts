import { expect, test } from 'vitest';
import { mapOf, positionsOf, shortenedNote, strokeOf } from './mesh-layout.ts';

test('nodes are inside the map and apart from each other, with this device on the left', () => {
  for (let count = 1; count <= 12; count++) {
    const places = positionsOf(count);
    const { width, height, radius } = mapOf(count);
    expect(places).toHaveLength(count);
    for (const [index, { x, y }] of places.entries()) {
      expect(x).toBeGreaterThan(20);
      expect(x).toBeLessThan(width - 20);
      expect(y).toBeGreaterThan(20);
      expect(y).toBeLessThan(height - 20);
      for (const other of places.slice(index + 1))
        expect(Math.hypot(x - other.x, y - other.y)).toBeGreaterThan(2 * radius);
      if (index > 0) expect(places[0]?.x ?? NaN).toBeLessThanOrEqual(x);
    }
  }
});

test('the longest names cover neither each other nor a peer, and none is cut off', () => {
  for (let count = 2; count <= 14; count++) {
    const { width, height, radius, lettersMax, isRing } = mapOf(count);
    const places = positionsOf(count);
    const boxes = places.map(({ x, y, name }) => {
      // Letters of 11 px, as wide as most are.
      const long = lettersMax * 6;
      const left = x + name.x - (name.anchor === 'start' ? 0 : name.anchor === 'end' ? long : long / 2);
      return { left, right: left + long, top: y + name.y - 8, bottom: y + name.y + (isRing ? 2 : 14) };
    });
    for (const [index, box] of boxes.entries()) {
      expect([box.left >= 0, box.right <= width, box.top >= 0, box.bottom <= height]).not.toContain(false);
      for (const other of boxes.slice(index + 1))
        expect(
          box.right <= other.left ||
            other.right <= box.left ||
            box.bottom <= other.top ||
            other.bottom <= box.top,
        ).toBe(true);
      for (const { x, y } of places) {
        const nearest = {
          x: Math.min(Math.max(x, box.left), box.right),
          y: Math.min(Math.max(y, box.top), box.bottom),
        };
        expect(Math.hypot(x - nearest.x, y - nearest.y)).toBeGreaterThanOrEqual(radius);
      }
    }
  }
});

test('a busy link is thicker, to a limit', () => {
  expect(strokeOf(0)).toBe(1.5);
  expect(strokeOf(400)).toBe(2.5);
  expect(strokeOf(1e12)).toBe(6);
});

test.each([
  ['leader, term 2', 'leader, term 2'],
  ['Leader, Amtszeit 2', 'Leader, Amtsze… 2'],
  ['leader, mandat 1\u202f204', 'leader, ma… 1\u202f204'],
  ['keine Verbindung, 12 s', 'keine Verbi… 12 s'],
  ['Verbindung wird aufgebaut', 'Verbindung wird…'],
])('a note on the map fits, and keeps its number: %s', (note, shown) => {
  expect(shortenedNote(note)).toBe(shown);
});
