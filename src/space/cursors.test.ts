import { expect, test } from 'vitest';
import { Line, page } from '../replica/line.testing.ts';
import { SpaceDocuments } from './document-sessions.ts';

test('a cursor that arrives before its text stays where it was, and moves on with the text', () => {
  const line = new Line(5);
  const [ana, bo] = line.ends;
  const text = new SpaceDocuments(bo.driver, { monotonicMs: () => 0 }).textOf(page);
  const heads = () => text.cursors().map(({ head }) => head);
  const told = () => bo.replica.presenceOf(ana.replica.replicaId)?.selection?.head;
  line.connect();
  ana.type('ab');
  ana.driver.select({ documentId: page, anchor: 2, head: 2 });
  line.roundTripsUntil(() => heads()[0] === 2);

  const carry = line.carry.bind(line);
  const held: Parameters<typeof carry>[] = [];
  line.carry = (from, lane, bytes) => {
    if (lane === 'data') held.push([from, lane, bytes]);
    else carry(from, lane, bytes);
  };
  ana.type('cd');
  ana.driver.select({ documentId: page, anchor: 3, head: 3 });
  const before = told();
  line.roundTripsUntil(() => told()?.id?.counter !== before?.id?.counter);
  expect([bo.text(), heads()]).toEqual(['ab', [2]]);

  for (const message of held) carry(...message);
  line.roundTripsUntil(() => bo.text() === 'abcd');
  expect(heads()).toEqual([3]);

  line.carry = carry;
  ana.driver.select(undefined);
  line.roundTripsUntil(() => told() === undefined);
  expect(heads()).toEqual([]);
});
