/**
 * Many peers come and go, some of them while they are being dialled. No connection, descriptor or
 * thread is left behind.
 */
import { readdirSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSignalingServer, type SignalingServer } from '../../../signaling-server/server.ts';
import { SeededRandom } from '../../base/random.ts';
import { openEnd, type MeetingPlace, type MeshEnd } from '../webrtc/mesh-end.testing.ts';
import { newSpace } from '../webrtc/space.testing.ts';
import { endNodeWebRtc, nodePlatform } from './node-platform.ts';
import { NodePeerConnection } from './peer-connection.ts';

let server: SignalingServer;
beforeAll(async () => {
  const limits = { upgradesBurst: 10_000, upgradesPerSecond: 10_000, socketsPerAddress: 1000 };
  server = await createSignalingServer({ distDir: '/nowhere', host: '127.0.0.1', port: 0, limits });
});
afterAll(async () => {
  await server.close();
  await endNodeWebRtc();
});

const rooms = 40;
const joinsEach = 25;

const soon = (ms = 5): Promise<void> => new Promise(resolve => setTimeout(resolve, ms));
/** How many kernel resources this process holds, if the system shows that. */
const held = (what: 'fd' | 'task'): number => {
  try {
    return readdirSync(`/proc/self/${what}`).length;
  } catch {
    return 0;
  }
};

/** One peer stays, and the others come one after another. `met`: how many of them it met. */
async function comeAndGo(index: MeetingPlace, seed: number): Promise<{ stays: MeshEnd; met: number }> {
  const random = new SeededRandom(seed);
  const space = newSpace();
  const stays = await openEnd(index, space, seed);
  let up = 0;
  let met = 0;
  stays.transport.subscribe(event => {
    if (event.type === 'link-up') up++;
    if (event.type === 'link-down') up--;
  });
  stays.setOnline(true);
  for (let join = 0; join < joinsEach; join++) {
    const comes = await openEnd(index, space, seed + join);
    comes.setOnline(true);
    // Every third leaves at some point while it is being dialled.
    const leavesAfter = join % 3 === 2 ? random.below(12) : Infinity;
    for (let passed = 0; up === 0 && passed < leavesAfter; passed++) {
      await soon();
      stays.transport.tick();
      comes.transport.tick();
    }
    if (up > 0) met++;
    // One says goodbye by closing, the next by its switch. Either way the other end closes its
    // half.
    if (join % 2 === 0) comes.setOnline(false);
    comes.transport.close();
    while (up > 0) await soon();
  }
  return { stays, met };
}

test(
  '[NET96] after hundreds of joins and leaves no connection is left, and no descriptor or thread of one',
  { tags: 'slow' },
  async () => {
    const index = {
      platform: nodePlatform,
      signalingUrls: [`ws://127.0.0.1:${String(server.port)}/signal`],
    };
    // After the first few, the library has all its threads and pools.
    (await comeAndGo(index, 0)).stays.transport.close();
    await soon(200);
    const [descriptors, threads] = [held('fd'), held('task')];
    const all = await Promise.all(
      Array.from({ length: rooms }, (_, room) => comeAndGo(index, 1000 * (room + 1))),
    );
    expect(all.reduce((sum, { met }) => sum + met, 0)).toBeGreaterThan((rooms * joinsEach) / 2);
    // Those that stay are still there and ticking. Anything they hold now, they hold for nobody.
    for (let waited = 0; waited < 200 && NodePeerConnection.live > 0; waited++) {
      for (const { stays } of all) stays.transport.tick();
      await soon(10);
    }
    expect(NodePeerConnection.live).toBe(0);
    for (const { stays } of all) stays.transport.close();
    // The kernel gets its resources back a moment later.
    for (let waited = 0; waited < 400 && held('fd') > descriptors + 10; waited++) await soon(10);
    expect(held('fd')).toBeLessThanOrEqual(descriptors + 10);
    expect(held('task')).toBeLessThanOrEqual(threads + 4);
  },
);
