import { expect, test, vi } from 'vitest';
import { nobleCrypto } from '../../base/crypto.ts';
import { VirtualDisk } from '../../sim/year/disk.ts';
import { Member } from '../../sim/year/member.ts';
import { VirtualWorld } from '../../sim/year/world.ts';
import { decodeAcknowledgement } from '../../sync/acknowledgement.ts';
import { decodeMessage, isAcknowledgementMessage } from '../acknowledgements/messages.ts';
import { OwnChanges } from '../acknowledgements/own-changes.ts';
import { useAcknowledgements } from './acknowledgements.ts';
import { inClub, keepOnly, visit } from './club.testing.ts';
import { whenDelivered } from './delivery.ts';

const knownTo = ({ runtime }: Member) => useAcknowledgements(runtime).current;
const idOf = ({ runtime }: Member) => runtime.replica.deviceId;

/** How much of `member`'s changes it is shown `other` to have. */
function shown(member: Member, other: Member) {
  const { replica, jobs } = member.runtime;
  return new OwnChanges(replica, jobs, () => undefined).holdingOf(knownTo(member).clockOf(idOf(other)));
}
async function open(world: VirtualWorld, ...members: Member[]): Promise<void> {
  for (const member of members) await member.visit();
  await world.sleep(5000);
}
function countPuts({ host }: VirtualWorld): { count: number } {
  const puts = { count: 0 };
  host.intercept = (request, _from, serve) => {
    if (request.type === 'put') puts.count++;
    return serve();
  };
  return puts;
}

test('[ACK6] members who are never online together learn who has their changes, and remember it offline', () =>
  inClub(async ({ ana, bo, eli }, world) => {
    ana.append('first');
    await world.sleep(1000);
    const firstMs = world.system.clock.wallMs();
    await ana.runtime.close();
    await visit(world, eli);
    await visit(world, ana, 'second');
    await visit(world, bo);
    await visit(world, ana);
    world.host.isDown = true;
    await open(world, ana);
    expect(shown(ana, bo)).toEqual({ type: 'all' });
    expect(shown(ana, eli)).toEqual({ type: 'some', untilMs: expect.closeTo(firstMs, -4) as number });
    expect(ana.mailbox.lastKnown()?.get(ana.runtime.replica.replicaId)).toBe(
      ana.runtime.replica.clock.get(ana.runtime.replica.replicaId),
    );
  }));

test('[ACK4] a visit without news uploads nothing, although it finds new acknowledgements', () =>
  inClub(async ({ ana, bo, eli }, world) => {
    ana.append('news');
    await ana.runtime.close();
    for (const member of [bo, eli]) await visit(world, member);
    const puts = countPuts(world);
    for (const member of [ana, bo, eli, ana]) await visit(world, member);
    expect(puts.count).toBe(0);
  }));

test('[ACK5] an acknowledgement travels through another member, on links and into the mailbox', () =>
  inClub(async ({ ana, bo, eli }, world) => {
    ana.append('news');
    await ana.runtime.close();
    await visit(world, bo);
    world.host.isDown = true;
    await open(world, bo, eli);
    await world.sleep(15_000);
    for (const { runtime } of [bo, eli]) await runtime.close();
    await open(world, ana);
    expect(shown(ana, eli).type).not.toBe('all');
    await ana.runtime.close();

    const before = new VirtualDisk(world);
    before.copyFrom(ana.disk);
    await open(world, ana, bo);
    await world.sleep(15_000);
    expect(shown(ana, eli).type).toBe('all');
    for (const { runtime } of [ana, bo]) await runtime.close();

    ana.disk = before;
    world.host.isDown = false;
    await visit(world, bo);
    await open(world, ana);
    expect(shown(ana, eli).type).toBe('all');
  }));

test('[ACK2] after its storage was cleared a device says less, also with a clock that is behind', () =>
  inClub(async ({ ana, bo }, world) => {
    const early = new VirtualDisk(world);
    early.copyFrom(bo.disk);
    ana.append('news');
    await open(world, bo);
    await bo.runtime.close();
    expect(shown(ana, bo).type).toBe('all');
    ana.runtime.setOnline(false);

    // The disk refuses what the mailbox brings.
    bo.disk = Object.assign(early, { isFull: true });
    bo.clockOffsetMs = -86_400_000;
    await open(world, bo);
    await world.sleep(10_000);
    await bo.runtime.stop();
    ana.runtime.setOnline(true);
    await world.sleep(5000);
    expect(shown(ana, bo).type).toBe('some');
  }));

test('[ACK8] a remembered acknowledgement counts as no copy, and stops no upload', () =>
  inClub(async ({ ana, bo }, world) => {
    ana.append('news');
    await ana.runtime.close();
    await visit(world, bo);
    await visit(world, ana);
    world.host.folder.clear();
    await open(world, ana);
    expect(shown(ana, bo).type).toBe('all');
    expect(ana.mailbox.status.isCurrent).toBe(true);
    expect(ana.runtime.replica.status().copies).toMatchObject({ holding: 1, known: 3 });
    const patience = new AbortController();
    world.system.after(10_000, () => patience.abort(new Error('not delivered')));
    await expect(whenDelivered(ana.runtime, 1, undefined, patience.signal)).rejects.toThrow('not delivered');
  }));

test('[ACK2] a changed acknowledgement is dropped, and so are bytes that are none', () =>
  inClub(async ({ ana, bo }) => {
    const { table } = knownTo(ana);
    const genuine = table.get(idOf(bo));
    const bytes = genuine?.bytes ?? new Uint8Array();
    // The highest byte of its number.
    const later = bytes.with(39, (bytes[39] ?? 0) + 1);
    expect(decodeAcknowledgement(nobleCrypto, later)).toMatchObject({ ok: true });
    expect(await table.receive([later, bytes.subarray(0, 50), new Uint8Array()])).toEqual([]);
    expect(table.get(idOf(bo))).toBe(genuine);
    for (let length = 0; length < 20; length++)
      expect(decodeMessage(Uint8Array.of(0xee, 1, 9, ...bytes.subarray(0, length))).ok).toBe(false);
  }));

test('[ACK4] a reader gets no acknowledgement and signs none', { tags: 'rest' }, () =>
  inClub(async ({ ana, bo, eli }, world) => {
    await keepOnly(world, ana, bo, eli);
    const rita = new Member(world, 'Rita', ana.runtime.locks.link('read'));
    await open(world, rita, bo);
    let received = 0;
    rita.runtime.platform.network.mesh.subscribe(event => {
      if (event.type === 'message' && isAcknowledgementMessage(event.bytes)) received++;
    });
    ana.append('news');
    await world.sleep(70_000);
    expect(rita.page.text()).toContain('news');
    expect(knownTo(ana).table.get(idOf(bo))).toBeDefined();
    expect([received, knownTo(rita).table.all(), knownTo(ana).table.get(idOf(rita))]).toEqual([
      0,
      [],
      undefined,
    ]);
    expect(rita.disk.mailboxNotes ?? '').not.toContain('"acknowledged"');
  }),
);

test(
  '[ACK7] typing in a crowd costs each device few signatures, and idling costs no message',
  { tags: 'slow' },
  async () => {
    const world = new VirtualWorld(1);
    await world.run(async () => {
      const ana = new Member(world, 'Ana');
      await ana.visit();
      ana.mailbox.setOn(true);
      const link = ana.runtime.locks.shareLink();
      const crowd = [
        ana,
        ...Array.from({ length: 29 }, (_, n) => new Member(world, `Pupil ${String(n)}`, link)),
      ];
      await open(world, ...crowd);
      await world.sleep(90_000);
      const signed = crowd.map(({ runtime }) => vi.spyOn(useAcknowledgements(runtime).current.table, 'sign'));
      const stored = crowd.map(({ runtime }) =>
        vi.spyOn(useAcknowledgements(runtime).current.table, 'store'),
      );
      let messages = 0;
      for (const { runtime } of crowd)
        runtime.platform.network.mesh.subscribe(event => {
          if (event.type === 'message' && isAcknowledgementMessage(event.bytes)) messages++;
        });
      for (let key = 0; key < 120; key++) {
        ana.append('a');
        await world.sleep(500);
      }
      await world.sleep(70_000);
      const most = (spies: readonly { mock: { calls: unknown[] } }[]) =>
        Math.max(...spies.map(({ mock }) => mock.calls.length));
      expect(most(signed)).toBeLessThanOrEqual(3);
      expect(most(stored)).toBeLessThanOrEqual(12);
      messages = 0;
      await world.sleep(60_000);
      expect(messages).toBe(0);
    });
  },
);
