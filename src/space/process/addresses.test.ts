import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { expect, onTestFinished, test, vi } from 'vitest';
import { AddressWatch } from './addresses.ts';

test('[NET45] a program notices each change of address, and no link-local one', () => {
  vi.useFakeTimers();
  const networkInterfaces = vi.spyOn(os, 'networkInterfaces');
  syncBuiltinESMExports();
  onTestFinished(() => {
    vi.useRealTimers();
    networkInterfaces.mockRestore();
    syncBuiltinESMExports();
  });
  const have = (...addresses: string[]): void => {
    const wifi = addresses.map(address => ({ address, internal: false }));
    networkInterfaces.mockReturnValue({ wifi } as never);
    vi.advanceTimersByTime(1000);
  };
  have('192.0.2.1');
  const [first, second] = [new AbortController(), new AbortController()];
  const events: string[] = [];
  const watch = new AddressWatch();
  watch.add(() => events.push('first'), first.signal);
  watch.add(() => events.push('second'), second.signal);
  have('192.0.2.1', 'fe80::1');
  expect(events).toEqual([]);
  have('198.51.100.7');
  first.abort();
  have();
  expect(events).toEqual(['first', 'second', 'second']);
  second.abort();
  expect(vi.getTimerCount()).toBe(0);
});
