/**
 * A server that knows the space's whole secret and attacks tunnels. It answers each offer itself, offers the other
 * end a tunnel of its own, and carries the handshake from one to the other.
 */
import { expect, onTestFinished, test } from 'vitest';
import { Rooms, type Occupant } from '../../../signaling-server/rooms.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { decodeProof, encodeProof } from '../handshake/messages.ts';
import { transcriptOf } from '../handshake/transcript.ts';
import { decodeClientMessage, encodeServerMessage, type ServerMessage } from '../signaling.ts';
import { openEnd } from '../webrtc/mesh-end.testing.ts';
import { newSpace, type Space } from '../webrtc/space.testing.ts';
import { decodeTunnelMessage, type Offer } from '../webrtc/tunnel/messages.ts';
import { Tunnel } from '../webrtc/tunnel/tunnel.ts';
import { relayPlatform } from './relay-platform.ts';

const nothing = (): void => undefined;

function lyingServer(space: Space, remakesMacs: boolean) {
  const rooms = new Rooms(1);
  /** By the victim at its other end. */
  const legs = new Map<string, Tunnel>();

  function leg(
    victim: string,
    from: string,
    offer: Offer | undefined,
    hello: Uint8Array,
    got: (bytes: Uint8Array) => void,
  ) {
    const send = (body: string) => void rooms.deliver(space.topic, victim, { type: 'frame', from, body });
    const pipe = {
      route: 'relayed',
      offersFirst: false,
      isOpen: () => true,
      pausedUntilMs: () => 0,
      send,
    } as const;
    const tunnel = new Tunnel(
      { pipe, offer, secret: Promise.resolve(space.authentication), refused: nothing },
      {
        takeHello: () => Promise.resolve(hello),
        open: nothing,
        drained: nothing,
        closed: nothing,
        frame: (_, bytes) => got(bytes),
      },
    );
    legs.set(victim, tunnel);
    return tunnel;
  }

  function intercept(dialler: string, answerer: string, offer: Offer): void {
    const hellos: Uint8Array[] = [];
    const toDialler = leg(dialler, answerer, offer, new Uint8Array(), bytes => {
      if (hellos.length > 0) return;
      hellos.push(bytes);
      leg(answerer, dialler, undefined, bytes, fromAnswerer);
    });
    function fromAnswerer(bytes: Uint8Array): void {
      const proof = decodeProof(bytes);
      const binding = toDialler.binding();
      if (!proof.ok) hellos.push(bytes);
      if (!proof.ok || !binding.ok || !remakesMacs) {
        toDialler.sendHandshake(bytes);
        return;
      }
      const transcript = transcriptOf('answerer', space.topic, {
        dialler: { fingerprint: binding.remote, hello: hellos[0]! },
        answerer: { fingerprint: binding.local, hello: hellos[1]! },
      });
      const mac = nobleCrypto.hmacSha256(space.authentication, transcript);
      toDialler.sendHandshake(encodeProof({ ...proof.value, mac }));
    }
  }

  return (_url: string, first: string): WebSocket => {
    let seat: Occupant | undefined;
    const say = (message: ServerMessage) =>
      setImmediate(() => socket.onmessage?.({ data: encodeServerMessage(message) }));
    const serve = (text: string): void => {
      const { value: message } = decodeClientMessage(text) as Extract<
        ReturnType<typeof decodeClientMessage>,
        { ok: true }
      >;
      if (message.type === 'join') {
        const joined = rooms.join(message.topic, message.peer, { send: say, refuse: nothing });
        if (joined.ok) seat = joined.occupant;
      }
      if (message.type !== 'frame') return;
      const inner = decodeTunnelMessage(message.body);
      if (!inner.ok) throw new Error(inner.reason);
      if (inner.value.type === 'offer') intercept(seat!.peer, message.to, inner.value);
      else legs.get(seat!.peer)?.received(inner.value);
    };
    const socket = {
      onmessage: null as ((event: { data: string }) => void) | null,
      readyState: 1,
      send: serve,
      close: nothing,
    };
    serve(first);
    return socket as unknown as WebSocket;
  };
}

test.each([
  ['carries the proof as it is', false, 'wrong-mac'],
  ['makes its HMAC anew', true, 'wrong-signature'],
])('[NET162] a lying server ends both tunnels and %s: no link comes up', async (_, remakesMacs, reason) => {
  const space = newSpace();
  const platform = { ...relayPlatform, openSocket: lyingServer(space, remakesMacs) };
  const at = { platform, signalingUrls: ['ws://the.lying.server/signal'], mayRelay: true } as const;
  const ends = [await openEnd(at, space, 1), await openEnd(at, space, 2)];
  const events: string[] = [];
  for (const { transport } of ends) {
    onTestFinished(() => transport.close());
    transport.subscribe(({ type }) => events.push(type));
    transport.setOnline(true);
  }
  await expect.poll(() => ends[0]!.transport.refusals.get(`handshake: ${reason}`)).toBe(1);
  expect(events.filter(type => type === 'link-up' || type === 'message')).toEqual([]);
});
