import type { DeviceIndex, Step } from '../../recording/experiment.ts';

/** A step in which a device's user makes a request of the experiment's protocol. */
export const ask = (atMs: number, device: DeviceIndex, request: string): Step => ({
  atMs,
  type: 'ask',
  device,
  request,
});
