/** Key rotations through the session, for tests of what is behind the screens. */
import { expect } from '@playwright/test';
import type { DeviceId } from '../../src/base/ids.ts';
import type { LockState } from '../../src/space/access/api.ts';
import type { Writer } from '../support/writer.ts';

/** Undefined while the page is loading. */
export function accessStateOf({ page }: Writer): Promise<LockState | undefined> {
  return page.evaluate(() => globalThis.peerloom?.session.lockState()).catch(() => undefined);
}

export function deviceOf({ page }: Writer): Promise<DeviceId | undefined> {
  return page.evaluate(() => globalThis.peerloom?.session.deviceId);
}

export async function linkOf({ page }: Writer, kind: 'edit' | 'read'): Promise<string> {
  return (
    (await page.evaluate(async kind => (await globalThis.peerloom?.session.locks())?.link(kind), kind)) ?? ''
  );
}

/** Signs an access list without these devices, and resolves with its time once the signer works under it. */
export async function lockWithout(
  signer: Writer,
  out: readonly Writer[],
  keepsLink = false,
): Promise<number> {
  const before = (await accessStateOf(signer))?.lock?.wallMs;
  const result = await signer.page.evaluate(
    async ({ gone, keepsLink }) => {
      const session = globalThis.peerloom?.session;
      const locks = await session?.locks();
      const stay = ((await locks?.candidates()) ?? [])
        .map(one => one.deviceId)
        .filter(id => !gone.includes(id));
      return locks?.lock({ stay, name: session?.profile().name ?? '', keepsLink });
    },
    { gone: await Promise.all(out.map(deviceOf)), keepsLink },
  );
  expect(result).toEqual({ ok: true });
  let wallMs: number | undefined;
  await expect
    .poll(async () => (wallMs = (await accessStateOf(signer))?.lock?.wallMs ?? before))
    .not.toBe(before);
  await signer.ready();
  return wallMs ?? NaN;
}

export async function worksUnder(writer: Writer, lockMs: number): Promise<void> {
  await expect.poll(() => accessStateOf(writer)).toMatchObject({ lock: { wallMs: lockMs }, isMoving: false });
  await writer.ready();
}
