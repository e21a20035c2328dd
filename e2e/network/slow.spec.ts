/**
 * As much as a page takes at once, pasted over a cable of 1 Mbit/s, needs half a minute: heartbeats
 * go on beside it, and nobody is taken for silent. The cable has a queue of eight megabytes in
 * front of it, so that only a sender that holds back passes.
 */
import { silentAfterMs } from '../../src/replica/peers/peers.ts';
import { onCables } from './on-cables.ts';
import { expect, test } from '../support/test.ts';

const pasteLength = 4_000_000;

test(
  '4 MB pasted over a cable of 1 Mbit/s delay no heartbeat past its threshold',
  { tag: '@slow', lock: '-exclusive-' },
  async ({ server }) => {
    await onCables(
      server,
      async ({ ana, bo, host }) => {
        host.slowDown(1);
        await bo.countBeats();
        await bo.watchControl();
        await ana.paste(pasteLength);
        await expect
          .poll(async () => (await bo.text()).length, { timeout: 240_000 })
          .toBeGreaterThanOrEqual(pasteLength);
        const gapsMs = await bo.controlGapsMs();
        const longest = Math.max(...gapsMs);
        test.info().annotations.push({
          type: 'longest gap',
          description: `${longest.toFixed(0)} ms of ${String(gapsMs.length)}`,
        });
        expect(longest).toBeLessThanOrEqual(silentAfterMs);
        expect(await bo.peerStatesSeen()).toEqual(['connected']);
      },
      true,
    );
  },
);
