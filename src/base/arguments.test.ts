/** Slips that plain JavaScript allows, and that would otherwise give a wrong result. */
import { expect, onTestFinished, test } from 'vitest';
import { foundingLog, put } from '../consensus/index.ts';
import { HybridLogicalClock } from '../crdt/index.ts';
import { PhiAccrual, toHex } from '../toolkit/gossip/index.ts';
import { TestNetwork } from '../space/testing.ts';

test('the entry points name an argument of the wrong type', async () => {
  const network = new TestNetwork();
  onTestFinished(() => network.close());
  const space = await network.open('ana');
  const text = 'text' as never;
  const phi = { windowMax: 9, deviationMinMs: 9, pauseMs: 0, firstIntervalMs: 9, sampleBelow: 8 };
  expect(() => put('key', text)).toThrow('a value must be a Uint8Array');
  expect(() => foundingLog([text])).toThrow('a voter must');
  expect(() => new HybridLogicalClock().stamp(text)).toThrow('wallMs must');
  expect(() => new PhiAccrual(phi, 0).heartbeat(text)).toThrow('nowMs must');
  expect(() => toHex(text)).toThrow('Uint8Array');
  expect(() => space.document({} as never)).toThrow('a name must');
  expect(() => space.presence.set(text)).toThrow('profile must');
  expect(() => space.network.setOnline(text)).toThrow('online must');
  expect(() => network.partition(text)).toThrow('arrays of names');
});
