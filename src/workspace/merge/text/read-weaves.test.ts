import { expect, test, vi } from 'vitest';
import { Line, page } from '../../../replica/line.testing.ts';
import { heldBatches } from '../../../replica/log/concurrent-batches.ts';
import { editsIn, weavesOf } from './read-weaves.ts';

test('after a long page was cleared, a merge looks only at what was written since', () => {
  const line = new Line(5);
  const [ana, bo] = line.ends;
  const agree = (length: number) =>
    line.roundTripsUntil(() => line.ends.every(end => end.text().length === length));
  line.connect();
  ana.type('old *word* '.repeat(5000));
  agree(55_000);
  bo.driver.edit(page, [{ from: 0, to: 55_000, insert: '' }]);
  agree(0);
  ana.type('tea');
  bo.type('cake');
  agree(7);

  const { replica } = ana;
  const text = replica.text(page);
  const edits = editsIn(heldBatches(replica.delivered), replica).get(page)!;
  const visits = vi.spyOn(text.tree, 'idAt');
  expect(weavesOf(text, edits, () => edits, replica)?.map(({ chars }) => chars.length)).toEqual([7]);
  expect(visits).toHaveBeenCalledTimes(7);
});
