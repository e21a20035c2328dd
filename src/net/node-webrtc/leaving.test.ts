/**
 * A peer that leaves while it dials us leaves no half of a connection behind, in whatever order we
 * hear of it.
 */
import { afterAll, expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { InPageSocket } from '../webrtc/in-page-server.testing.ts';
import { Mesh } from '../webrtc/mesh.ts';
import { sendingFirst } from '../webrtc/send-first.ts';
import { EncryptedSignals } from '../webrtc/encrypted-signals.ts';
import { newIdentity, newSpace } from '../webrtc/space.testing.ts';
import { endNodeWebRtc, nodePlatform } from './node-platform.ts';
import { NodePeerConnection } from './peer-connection.ts';

afterAll(endNodeWebRtc);

const [self, dialler] = ['0'.repeat(32), 'f'.repeat(32)];

/** The description of a connection that is closed again. */
async function anOffer(): Promise<{ type: 'offer'; sdp: string }> {
  const connection = new NodePeerConnection();
  connection.createDataChannel('data');
  const { sdp = '' } = await connection.createOffer();
  connection.close();
  return { type: 'offer', sdp };
}

test('[NET96] an offer that is still being opened when its sender leaves the room leaves no connection', async () => {
  const space = newSpace();
  const encrypt = () => EncryptedSignals.create(space.signaling, space.topic);
  const socket = new InPageSocket();
  const mesh = new Mesh({
    platform: {
      ...nodePlatform,
      openSocket: (_, first) => sendingFirst(socket as unknown as WebSocket, first),
    },
    signalingUrls: ['ws://nowhere'],
    topic: space.topic,
    signals: await encrypt(),
    identity: await newIdentity(space),
    random: new SeededRandom(1),
    seed: 1,
    outbox: { adopt: () => undefined, recall: () => undefined },
    self,
  });
  const body = await (
    await encrypt()
  ).encrypt(dialler, self, { dial: '0011223344556677', data: await anOffer() });
  mesh.setOnline(true);
  socket.onopen?.();
  socket.say({ type: 'welcome', peers: [dialler] });
  socket.say({ type: 'signal', from: dialler, body });
  socket.say({ type: 'left', peer: dialler });
  // This is read after the offer, so by then the offer has been opened, whatever became of it.
  socket.say({ type: 'signal', from: dialler, body });
  await expect.poll(() => [...mesh.refusals.entries().keys()]).toContain('signal: replayed');
  await expect.poll(() => NodePeerConnection.live, { timeout: 3_000 }).toBe(0);
  mesh.close();
});
