import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { linkFaults, NetworkFaults } from './network-faults.ts';

const names = ['Ana', 'Bo', 'Cleo', 'Dev'];
const name = fc.constantFrom(...names);
const moves = fc.array(fc.tuple(name, fc.nat(3)));
const links = fc.array(fc.tuple(name, name, fc.constantFrom(undefined, ...linkFaults)));

test('both ends agree on a cut, nothing crosses a partition, and healing clears every condition', async () => {
  await fc.assert(
    fc.property(moves, links, name, name, (moved, broken, from, to) => {
      const faults = new NetworkFaults();
      for (const [device, side] of moved) faults.moveTo(device, side);
      for (const link of broken) faults.setLinkFault(...link);
      const isTogether = faults.sidesOf(names).some(side => side.includes(from) && side.includes(to));
      const lastFault = broken.findLast(link => link[0] === from && link[1] === to)?.[2];
      const isCut = !isTogether || lastFault === 'cut';
      expect([faults.conditionsOf(from, to).out.cut, faults.conditionsOf(to, from).in.cut]).toEqual([
        isCut,
        isCut,
      ]);
      faults.heal();
      const clear = { cut: false, delayMs: 0, loss: 0 };
      expect(faults.conditionsOf(from, to)).toEqual({ in: clear, out: clear });
    }),
  );
});
