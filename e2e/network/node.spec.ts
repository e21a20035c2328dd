/** A mesh in a Node process and a page in Chromium, in one room: whichever of the two dials. */
import { replicaIdOf } from '../../src/base/ids.ts';
import { SeededRandom } from '../../src/base/random.ts';
import { decodeLinkFragment, spaceKeysOf } from '../../src/base/space-keys.ts';
import { decodeGossip, encodeGossip, isGossip } from '../../src/membership/codec.ts';
import { endNodeWebRtc, nodePlatform } from '../../src/net/node-webrtc/node-platform.ts';
import { NodePeerConnection } from '../../src/net/node-webrtc/peer-connection.ts';
import { signalingPath } from '../../src/net/signaling.ts';
import type { TransportEvent } from '../../src/net/transport.ts';
import { Mesh } from '../../src/net/webrtc/mesh.ts';
import { EncryptedSignals } from '../../src/net/webrtc/encrypted-signals.ts';
import { newIdentity } from '../../src/net/webrtc/space.testing.ts';
import { decodeRaftGroupMessage } from '../../src/replica/raft-group/messages.ts';
import { nobleCrypto } from '../../src/base/crypto.ts';
import { decodeSyncMessage, encodeSyncMessage } from '../../src/sync/messages.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

/** What decides bookings is said in words of its own. */
function decodeAny(bytes: Uint8Array): { readonly ok: boolean; readonly value?: { readonly type: string } } {
  if (isGossip(bytes)) return gossipOf(bytes);
  const first = bytes[0] ?? 0;
  return first >= 0xd1 && first <= 0xd3 ? decodeRaftGroupMessage(bytes) : decodeSyncMessage(bytes);
}

function gossipOf(bytes: Uint8Array) {
  const decoded = decodeGossip(bytes);
  return decoded.ok ? { ok: true, value: decoded.value.message } : decoded;
}

test.afterAll(endNodeWebRtc);

for (const [dialler, self] of [
  ['Node', 'f'.repeat(32)],
  ['the page', '0'.repeat(32)],
] as const) {
  test(`a mesh in Node and a page in Chromium connect when ${dialler} dials, and exchange messages on both data channels @rest`, async ({
    browser,
    server,
  }) => {
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.type('Hello, Node.');
    const fragment = new URL(await ana.shareLink()).hash.slice(1);
    const link = decodeLinkFragment(fragment);
    if (!link.ok) throw new Error(link.reason);
    const keys = spaceKeysOf(nobleCrypto, link.secret);
    const identity = await newIdentity(keys);
    const mesh = new Mesh({
      platform: nodePlatform,
      signalingUrls: [`ws://127.0.0.1:${String(server.port)}${signalingPath}`],
      topic: keys.topic,
      signals: await EncryptedSignals.create(keys.signaling, keys.topic),
      identity,
      random: new SeededRandom(1),
      seed: 1,
      withoutRelay: true,
      outbox: { adopt: () => undefined, recall: () => undefined },
      self,
    });
    const heard: TransportEvent[] = [];
    mesh.subscribe(event => heard.push(event));
    /**
     * What this end says again and again, as replicas do: a peer that has been silent for seconds
     * cannot say goodbye.
     */
    let beat = (): void => undefined;
    const beating = setInterval(() => {
      mesh.tick();
      beat();
    }, 250);
    try {
      mesh.setOnline(true);
      const words = (lane: 'data' | 'control') =>
        heard
          .flatMap(event => (event.type === 'message' && event.lane === lane ? [event.bytes] : []))
          .map(decodeAny)
          .map(decoded => (decoded.ok ? decoded.value?.type : 'not decoded'));
      await expect.poll(() => words('data')).toContain('hello');
      const up = heard.find(event => event.type === 'link-up');
      expect(up?.linkId === undefined ? '' : mesh.self > up.linkId ? 'Node' : 'the page').toBe(dialler);
      // Once she has heard who is there, her page shows one more person and beats towards Node.
      const replicaId = replicaIdOf(nobleCrypto, identity.deviceKey, keys.spaceId, 0, 0);
      const hello = encodeSyncMessage({ type: 'hello', replicaId, heard: true });
      expect(mesh.send(up?.linkId ?? '', 'data', hello)).toEqual({ ok: true });
      const neighbour = encodeGossip({ type: 'neighbour', request: 'ask' });
      beat = () => {
        for (const bytes of [hello, neighbour]) mesh.send(up?.linkId ?? '', 'data', bytes);
      };
      await ana.connectedTo(1);
      await expect.poll(() => words('control')).toContain('heartbeat');
      expect(words('data')).not.toContain('not decoded');
      expect([...mesh.refusals.entries().keys()]).toEqual([]);
    } finally {
      clearInterval(beating);
      mesh.close();
    }
    // Node says goodbye as a page does.
    await expect.poll(async () => (await ana.peerStates()).length).toBe(0);
    await expect.poll(() => NodePeerConnection.live).toBe(0);
    expect(ana.errors).toEqual([]);
  });
}
