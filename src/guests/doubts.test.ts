/** What a guest's page knows to be doubtful, and a host that blocks, on whole runtimes in virtual time. */
import { expect, onTestFinished, test } from 'vitest';
import { nobleCrypto } from '../base/crypto.ts';
import { toHex } from '../base/bytes.ts';
import { mailboxesOfLink } from '../../signaling-server/mailboxes/link-mailboxes.ts';
import { guestLimits } from '../services/guest-links/limits.ts';
import { readGuestLinks, type GuestLink } from '../services/guest-links/links.ts';
import { readGuests } from '../services/guest-links/records.ts';
import { itemsOf, openAsGuest } from '../sim/year/guest.ts';
import { addGuestDocuments, shiftsId } from '../sim/year/guests.ts';
import type { Member } from '../sim/year/member.ts';
import type { VirtualWorld } from '../sim/year/world.ts';
import { inClub, keepOnly } from '../space/services/club.testing.ts';
import type { GuestClient } from './client.ts';
import { forecastOf } from './forecast.ts';
import { readSeenView, storeSeenView } from './seen-view.ts';

interface Club {
  readonly ana: Member;
  readonly world: VirtualWorld;
  readonly link: GuestLink;
  readonly fragment: string;
  /** Opens the link in Pia's browser again. */
  readonly reload: () => Promise<GuestClient>;
  readonly storage: Map<string, string>;
}

const withSheet = (story: (club: Club) => Promise<void>) => () =>
  inClub(async ({ ana }, world) => {
    addGuestDocuments(ana, 30);
    const link = await ana.guests.create(shiftsId);
    if (typeof link === 'string') throw new Error(link);
    await ana.guests.sync();
    const fragment = ana.guests.fragmentOf(link);
    const storage = new Map<string, string>();
    await story({ ana, world, link, fragment, storage, reload: () => openAsGuest(world, fragment, storage) });
  });

/** Returns a function that restores the backup. */
function backUp({ host }: VirtualWorld): () => void {
  const backup = structuredClone(host.folder);
  return () => {
    host.folder.clear();
    for (const [name, mailbox] of backup) host.folder.set(name, mailbox);
  };
}
const book = (guest: GuestClient) => guest.book('Pia', itemsOf(guest).at(-1)!);
const statesOf = ({ requests }: GuestClient) => requests.map(({ state }) => state);
const forecastsOf = ({ view, person, requests }: GuestClient) =>
  requests.map(one => forecastOf(view!, person, one));

test(
  '[GUEST27] after a server restore, a guest’s page keeps the latest published view that it has seen, until a member publishes again',
  withSheet(async ({ ana, world, reload }) => {
    const open = await reload();
    await book(open);
    await world.sleep(10_000);
    expect(statesOf(await reload())).toEqual(['confirmed']);
    const restore = backUp(world);
    const guests = readGuests(ana.runtime.replica.document(shiftsId));
    ana.guests.removeAnswers(shiftsId, [guests[0]!.id]);
    await world.sleep(10_000);
    await open.refresh();
    await ana.runtime.close();
    restore();
    await open.refresh();
    for (const pia of [open, await reload()])
      expect([pia.isHostBehind, pia.delivery, statesOf(pia)]).toEqual([true, 'removed', []]);
    await ana.visit();
    await world.sleep(30_000);
    await open.refresh();
    for (const pia of [open, await reload()])
      expect([pia.isHostBehind, pia.delivery]).toEqual([false, 'removed']);
  }),
);

test(
  '[GUEST27] a server restored from a backup gets a guest’s lost answer again, and the guest’s page predicts no outcome from its stale data',
  withSheet(async ({ ana, world, fragment, reload }) => {
    const restore = backUp(world);
    await book(await reload());
    await world.sleep(10_000);
    await reload();
    await ana.runtime.close();
    restore();
    const pia = await reload();
    expect([statesOf(pia), (await openAsGuest(world, fragment)).waiting]).toEqual([['confirmed'], 1]);
    await book(pia);
    expect([statesOf(pia), forecastsOf(pia)]).toEqual([
      ['confirmed', 'sent'],
      [undefined, undefined],
    ]);
  }),
);

test(
  '[GUEST27] a guest link that a guest has seen revoked stays revoked after a server restore, and a guest who only reads stores nothing',
  withSheet(async ({ ana, world, link, fragment, storage, reload }) => {
    const readers = new Map<string, string>();
    await openAsGuest(world, fragment, readers);
    await book(await reload());
    const restore = backUp(world);
    ana.guests.end(link);
    await world.sleep(10_000);
    await Promise.all([reload(), openAsGuest(world, fragment, readers)]);
    await ana.runtime.close();
    restore();
    expect((await reload()).state).toBe('ended');
    expect([...storage].filter(([key]) => key.includes(link.id))).toEqual([
      [`peerloom/guest/view/${link.id}`, 'ended'],
    ]);
    expect(readers.size).toBe(0);
  }),
);

test('[GUEST27] the last published view that a guest saw keeps its storage format, and is ignored if it is dated days ahead', () => {
  const link = { secret: new Uint8Array(32), publisher: nobleCrypto.sha256(new Uint8Array()) };
  const storage = new Map<string, string>();
  const seen = { sequence: 2e12, bytes: Uint8Array.of(1, 2, 255) };
  storeSeenView(storage, link, seen);
  expect([...storage]).toEqual([[`peerloom/guest/view/${toHex(link.publisher)}`, '2000000000000 AQL_']]);
  expect(readSeenView(storage, link, 2e12 - 3_600_000)).toEqual(seen);
  expect(readSeenView(storage, link, 2e12 - 48 * 3_600_000)).toBeUndefined();
});

test(
  '[GUEST28] exactly the guests beyond the limit are warned, get no predicted outcome, and then read that they are left out',
  withSheet(async ({ ana, world, fragment }) => {
    const real = { ...guestLimits };
    onTestFinished(() => void Object.assign(guestLimits, real));
    Object.assign(guestLimits, { guests: 4 });
    await book(await openAsGuest(world, fragment));
    await world.sleep(10_000);
    await ana.runtime.close();
    // All find room when they open the link.
    const crowd = await Promise.all(Array.from({ length: 5 }, () => openAsGuest(world, fragment)));
    await Promise.all(crowd.map(book));
    const isWarned = crowd.map(guest => guest.mayLackRoom(guest.person));
    expect(isWarned.filter(Boolean)).toHaveLength(2);
    expect(crowd.flatMap(forecastsOf)).toEqual(isWarned.map(warned => (warned ? undefined : 'first')));
    const late = await openAsGuest(world, fragment);
    expect(late.mayLackRoom(late.person)).toBe(true);
    await ana.visit();
    await world.sleep(30_000);
    for (const guest of crowd) await guest.refresh();
    expect(crowd.map(({ requests }) => requests[0]?.isLeftOut ?? requests[0]?.state)).toEqual(
      isWarned.map(warned => warned || 'confirmed'),
    );
  }),
);

test(
  '[MAIL28] guests and members learn that a guest link is blocked, and it can still be ended',
  withSheet(async ({ ana, world, link, fragment, reload }) => {
    const pia = await reload();
    await book(pia);
    for (const name of mailboxesOfLink(`#${fragment}`)!.names) world.host.blocked.add(name);
    await pia.refresh();
    await world.sleep(20_000);
    for (const guest of [pia, await reload()])
      expect([guest.state, guest.view]).toEqual(['blocked', undefined]);
    expect([ana.guests.statusOf(link), ana.guests.isSettled]).toEqual(['blocked', true]);
    ana.guests.end(link);
    await world.sleep(20_000);
    expect(readGuestLinks(ana.catalogue.document).map(({ secret }) => secret)).toEqual([undefined]);
  }),
);

test('[MAIL28] members learn that their mailbox is blocked, and a change of access does not wait for it', () =>
  inClub(async ({ ana, bo }, world) => {
    world.host.blocked.add(ana.mailboxName);
    ana.append('more');
    await world.sleep(20_000);
    expect(ana.mailbox.status).toMatchObject({ failure: 'blocked', isCurrent: false });
    await keepOnly(world, ana, bo);
    await world.sleep(60_000);
    expect(ana.mailbox.status).toMatchObject({ failure: undefined, isCurrent: true, isLockPending: false });
  }));
