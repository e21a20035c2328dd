import { expect, test } from 'vitest';
import { cutBetween, haveRoom, partitionBy, positionsOf } from './map-layout.ts';

const size = { width: 800, height: 500 };
const places = positionsOf(5, size);

test('a vertical line separates the devices on the left from the others', () => {
  const stroke = [
    { x: 330, y: 120 },
    { x: 345, y: 260 },
    { x: 335, y: 420 },
  ];
  expect(partitionBy(stroke, places)).toEqual([
    [0, 1],
    [2, 3, 4],
  ]);
});

test('a short line partitions as if it were extended at both ends', () => {
  const stroke = [
    { x: 340, y: 250 },
    { x: 340, y: 280 },
  ];
  expect(partitionBy(stroke, places)).toEqual([
    [0, 1],
    [2, 3, 4],
  ]);
});

test('a ring separates the devices inside it', () => {
  const { x, y } = places[3]!;
  const ring = Array.from({ length: 24 }, (_, at) => {
    const angle = (at / 24) * 2 * Math.PI;
    return { x: x + 50 * Math.cos(angle), y: y + 50 * Math.sin(angle) };
  });
  expect(partitionBy(ring, places)).toEqual([[0, 1, 2, 4], [3]]);
});

test('a line beside all devices separates none', () => {
  const stroke = [
    { x: 20, y: 20 },
    { x: 20, y: 400 },
  ];
  expect(partitionBy(stroke, places)).toBeUndefined();
});

test('a line separates two groups of neighbouring devices; other groups get no line', () => {
  const line = cutBetween([2, 3, 4], places, size)!;
  expect(partitionBy(line, places)).toEqual([
    [0, 1],
    [2, 3, 4],
  ]);
  expect(cutBetween([0, 2], places, size)).toBeUndefined();
});

test('of labels that would overlap each other or a device, only the first is shown', () => {
  const words = [
    { x: 300, y: 200, text: 'append 9' },
    { x: 306, y: 203, text: 'append 9' },
    { x: 300, y: 230, text: 'stored 8' },
    { x: places[0]!.x, y: places[0]!.y, text: 'stored 8' },
  ];
  expect(haveRoom(words, places, size)).toEqual([true, false, true, false]);
});
