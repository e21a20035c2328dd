/** The limit on devices that stay when access changes (docs/limits.md). It is lowered here, so that a test reaches it. */
import { expect, test, vi } from 'vitest';
import { Scene } from '../history/scene.testing.ts';

// vitest.config.ts gives this file a process of its own.
vi.mock(import('../../base/limits.ts'), async original => ({
  ...(await original()),
  accessListDevicesMax: 2 as 512,
}));

test(
  '[GUEST13] a new access list with one device too many is refused, and all members continue',
  { tags: 'rest' },
  () => {
    const scene = new Scene();
    const { world, ana } = scene;
    return world.run(async () => {
      await ana.open();
      const others = [await scene.join('Bo'), await scene.join('Cy')];
      for (const { page } of others) {
        page.replace(0, 0, 'a');
        await scene.settle();
      }
      const stay = others.map(({ runtime }) => runtime.replica.deviceId);
      expect(await ana.runtime.locks.lock({ stay, name: 'Ana' })).toMatchObject({
        ok: false,
        reason: 'too-many',
      });
      for (const { page } of others) {
        page.replace(0, 0, 'b');
        await scene.settle();
      }
      expect(ana.page.text()).toBe('bbaa');
      expect(await ana.runtime.locks.lock({ stay: stay.slice(1), name: 'Ana' })).toEqual({ ok: true });
    });
  },
);
