/** Hand-written stories: keys at given positions, on devices that are partitioned until they reconnect. */
import { assert } from '../../../base/assert.ts';
import type { Device, Driver } from './driver.ts';

/**
 * `where`: some of the text, with `‸` at the caret or at both ends of the selection; if empty, the caret
 * stays. `keys`: text, with named keys in braces.
 */
export type Turn = readonly [device: number, place: string, keys: string] | 'meet';

export async function act(device: Device, where: string, keys: string): Promise<void> {
  await device.focus();
  if (where !== '') {
    const start = (await device.snapshot()).source.indexOf(where.replaceAll('‸', ''));
    assert(start >= 0, `the page has "${where}"`);
    const anchor = start + where.indexOf('‸');
    await device.select(anchor, Math.max(anchor, start + where.lastIndexOf('‸') - 1));
  }
  for (const [part, name] of keys.matchAll(/\{(.+?)\}|[^{]+/g))
    if (name === 'cut') await device.copy(true);
    else if (name === 'reload') await device.reload();
    else if (name === 'paste') await device.paste();
    else await (name ? device.press(name) : device.type(part));
}

/** Turns are concurrent until the devices reconnect. Returns the text, which all must have in the end. */
export async function takeTurns(driver: Driver, turns: readonly Turn[]): Promise<string> {
  for (const turn of [...turns, 'meet'] as const) {
    if (turn === 'meet') {
      await driver.settle();
      continue;
    }
    const [number, where, keys] = turn;
    const device = driver.devices[number];
    assert(device !== undefined, 'the story has this device');
    await act(device, where, keys);
  }
  const sources = await Promise.all(driver.devices.map(async device => (await device.snapshot()).source));
  assert(new Set(sources).size === 1, 'all devices have one text');
  return sources[0] ?? '';
}
