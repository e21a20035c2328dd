import { expect, test } from 'vitest';
import { Line } from '../line.testing.ts';
import { DeviceNames } from './device-names.ts';

test('a name is written once another device is there, not for a tab whose device is still unknown', () => {
  const line = new Line(5);
  const [ana] = line.ends;
  const names = new DeviceNames(ana.driver);
  const published = () => {
    names.publish({ name: 'Ana', isAlwaysOn: false });
    names.read();
    return names.names.get(ana.replica.deviceId)?.name;
  };
  const peer = () => ana.replica.status().peers[0];
  expect(published()).toBeUndefined();
  line.connect();
  line.roundTripsUntil(() => peer()?.state === 'connected');
  expect(peer()?.deviceId).toBeUndefined();
  expect(published()).toBeUndefined();
  line.roundTripsUntil(() => peer()?.deviceId !== undefined);
  expect(published()).toBe('Ana');
});
