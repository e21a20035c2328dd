/** What the clients of both engines have in common. Every written value is a different number. */
import { utf8 } from '../../base/bytes.ts';
import type { SeededRandom } from '../../base/random.ts';
import { must } from '../checker.ts';
import type { Device } from '../generic/device.ts';
import type { Process } from '../generic/protocol.ts';
import type { World } from '../generic/world.ts';

const decoder = new TextDecoder();
export const bytesOf = (value: number): Uint8Array => utf8(String(value));
export const numberOf = (bytes: Uint8Array): number => Number(decoder.decode(bytes));

/** One of two keys. They change every 20 s, so that the history of each stays short. */
export const hotKey = (nowMs: number, random: SeededRandom): string =>
  `k${Math.floor(nowMs / 20_000)}/${random.below(2)}`;

/** Runs `step` again and again with pauses, until the device crashes or the world heals. */
export function repeat<P extends Process, D>(
  world: World<P, D>,
  device: Device<P, D>,
  name: string,
  step: (random: SeededRandom, next: () => void) => void,
): void {
  const random = world.random.split(`client ${name} ${device.index}/${device.life}`);
  const next = (): void => {
    world.later(device, 1 + random.below(2 * world.plan.thinkMs), () => {
      if (!world.isCalm) step(random, next);
    });
  };
  next();
}

export function checkNotRefused(
  member: number,
  effect: { readonly type: string; readonly reason?: string },
): void {
  must(effect.type !== 'refused', 'no correct message is refused', () => `${member}: ${effect.reason ?? ''}`);
}
