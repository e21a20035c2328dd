import { networkInterfaces } from 'node:os';
import { expect, onTestFinished, test, vi } from 'vitest';
import { processPlatform } from './process-platform.ts';

vi.mock('node:os', async original => ({ ...(await original<object>()), networkInterfaces: vi.fn() }));

test('[NET45] a program notices each change of address, and no link-local one', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const have = (...addresses: string[]): void => {
    const wifi = addresses.map(address => ({ address, internal: false }));
    vi.mocked(networkInterfaces).mockReturnValue({ wifi } as never);
    vi.advanceTimersByTime(1000);
  };
  have('192.0.2.1');
  const [first, second] = [new AbortController(), new AbortController()];
  const events: string[] = [];
  processPlatform().host.watch?.(event => events.push(`first ${event}`), first.signal);
  processPlatform().host.watch?.(event => events.push(`second ${event}`), second.signal);
  have('192.0.2.1', 'fe80::1');
  expect(events).toEqual([]);
  have('198.51.100.7');
  first.abort();
  have();
  expect(events).toEqual(['first connectivity', 'second connectivity', 'second connectivity']);
  second.abort();
  expect(vi.getTimerCount()).toBe(0);
});
