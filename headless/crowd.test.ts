/** More members of a group than links, on real WebRTC in this process. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSignalingServer, type SignalingServer } from '../signaling-server/server.ts';
import { endNodeWebRtc } from '../src/net/node-webrtc/node-platform.ts';
import { activeMax } from '../src/membership/config.ts';
import { raftGroupTuningDefault } from '../src/replica/raft-group/config.ts';
import type { RaftGroupView } from '../src/replica/raft-group/view.ts';
import { Person } from './person.testing.ts';

const count = 12;
const secret = crypto.getRandomValues(new Uint8Array(32));
const poll = { timeout: 240_000, interval: 100 };
let server: SignalingServer;

beforeAll(async () => {
  server = await createSignalingServer({
    distDir: '/nowhere',
    host: '127.0.0.1',
    port: 0,
    limits: { socketsPerAddress: 4 * count },
  });
});
afterAll(async () => {
  await server.close();
  await endNodeWebRtc();
});

test(
  '[AGREE14] of twelve members with at most eight real links each, all replicate, three vote, and one without a link to the leader books; bookings survive losing the leader',
  { tags: 'slow' },
  async () => {
    const people: Person[] = [];
    for (let seed = 1; seed <= count; seed++)
      people.push(await Person.open(secret, `ws://127.0.0.1:${String(server.port)}/signal`, seed));
    const knowAll = (): boolean =>
      people.every(
        ({ replica }) => [...replica.members()].filter(({ state }) => state === 'alive').length === count - 1,
      );
    await expect.poll(knowAll, poll).toBe(true);
    const linked = ({ replica }: Person): readonly string[] =>
      replica.status().peers.flatMap(({ state, replicaId }) => (state === 'connected' ? [replicaId] : []));
    // Links that are made and then refused exist for a moment.
    await expect.poll(() => people.every(person => linked(person).length <= activeMax), poll).toBe(true);
    const bounds = { ...raftGroupTuningDefault.bounds, stableMs: 1000 };
    for (const [n, person] of people.entries())
      person.joinGroup(n === 0, { ...raftGroupTuningDefault, bounds });
    const viewOf = ({ replica }: Person): RaftGroupView | undefined => replica.group?.view();
    const decide = (voters: number): boolean =>
      people.every(person => {
        const view = viewOf(person);
        return view?.decides === true && view.voters.length === voters && !view.isChanging;
      });
    await expect.poll(() => decide(3), poll).toBe(true);
    const leader = people.find(person => viewOf(person)?.role === 'leader');
    const far = people.find(
      person => person !== leader && !linked(person).includes(leader?.replica.replicaId ?? ''),
    );
    const everywhere = (isSo: (person: Person) => boolean) => () => people.every(isSo);
    far?.book('w');
    const isBooked = everywhere(({ replica }) => replica.group?.machine?.wish('w')?.type === 'confirmed');
    await expect.poll(isBooked, poll).toBe(true);

    leader?.leave();
    people.splice(people.indexOf(leader as Person), 1);
    const follow = everywhere(person => {
      const view = viewOf(person);
      return view?.decides === true && view.leader?.replicaId !== leader?.replica.replicaId;
    });
    await expect.poll(follow, poll).toBe(true);
    for (const person of people) person.leave();
  },
);
