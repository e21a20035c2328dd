import { expect, test, vi } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { RelayedLinks } from './relayed-links.ts';

test.each([
  ['has answered the direct offer', 300, 1000],
  ['has not answered', undefined, 3000],
])('[NET167] when a relayed link is offered to a peer that %s', (_name, answeredMs, offerMs) => {
  const load = vi.fn(() => new Promise<never>(() => undefined));
  const unused = { signal: vi.fn(), prove: vi.fn(), dialDirect: vi.fn(), refused: vi.fn() };
  const links = new RelayedLinks(
    { load },
    { ...unused, self: 'b', topic: '', random: new SeededRandom(1), serversOf: () => ['server'] },
  );
  links.tick(0, ['a']);
  if (answeredMs !== undefined) links.answered('a', answeredMs);
  links.tick(offerMs - 1, ['a']);
  expect(load).not.toHaveBeenCalled();
  links.tick(offerMs, ['a']);
  expect(load).toHaveBeenCalledOnce();
});
