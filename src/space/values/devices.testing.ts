/** Three devices on a test network, for tests of one file. Edits between two calls of `sync` are concurrent. */
import { afterEach, beforeEach } from 'vitest';
import { TestNetwork } from '../testing.ts';

/** So that the next edit has a later stamp. */
export const tick = (): Promise<void> => new Promise(resolve => setTimeout(resolve, 3));

export function useDevices() {
  let network: TestNetwork;
  beforeEach(() => void (network = new TestNetwork()));
  afterEach(() => network.close());
  return async (options = {}) => {
    const names = ['Ana', 'Bo', 'Cy'];
    const spaces = [
      await network.open('Ana', options),
      await network.open('Bo', options),
      await network.open('Cy', options),
    ] as const;
    const [ana, bo, cy] = [spaces[0].document('d'), spaces[1].document('d'), spaces[2].document('d')];
    const part = (): void => network.partition(...names.map(name => [name]));
    const sync = async (): Promise<void> => {
      network.heal();
      await network.sync(...spaces);
    };
    return { network, spaces, ana, bo, cy, all: [ana, bo, cy], part, sync };
  };
}
