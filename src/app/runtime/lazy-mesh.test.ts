import { expect, test } from 'vitest';
import type { TransportEvent } from '../../net/transport.ts';
import type { Mesh } from '../../net/webrtc/mesh.ts';
import { LazyMesh } from './lazy-mesh.ts';

/** Reports what the test says, and notes which way the switch was turned. */
class SpokenMesh {
  readonly switched: boolean[] = [];
  #notify: (event: TransportEvent) => void = () => undefined;
  subscribe(notify: (event: TransportEvent) => void): void {
    this.#notify = notify;
  }
  setOnline(online: boolean): void {
    this.switched.push(online);
  }
  say(event: TransportEvent): void {
    this.#notify(event);
  }
}
const met: TransportEvent = { type: 'met', session: 'ab', isMet: true };

async function ahead() {
  const spoken = new SpokenMesh();
  const mesh = new LazyMesh('cd', () => Promise.resolve(spoken as unknown as Mesh));
  mesh.goAhead();
  await Promise.resolve();
  await Promise.resolve();
  spoken.say(met);
  const heard: TransportEvent[] = [];
  mesh.subscribe(event => heard.push(event));
  return { spoken, mesh, heard };
}

test('a mesh that started before its session replays its events to the session, and continues', async () => {
  const { spoken, mesh, heard } = await ahead();
  expect(heard).toEqual([]);
  mesh.setOnline(true);
  expect([heard, spoken.switched]).toEqual([[met], [true]]);
  mesh.setOnline(true);
  expect([heard, spoken.switched]).toEqual([[met], [true, true]]);
});

test('a mesh that started before its session goes offline with it', async () => {
  const { spoken, mesh } = await ahead();
  mesh.setOnline(false);
  expect(spoken.switched).toEqual([true, false]);
});
