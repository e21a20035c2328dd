/**
 * Scenarios of a Raft group after a key rotation; each returns what it observed. `access.test.ts` runs them
 * on the code as it is, and scripts/plants/group.test.mjs with a planted bug.
 */
import { toHex } from '../../base/bytes.ts';
import { counterMax } from '../../base/limits.ts';
import { nobleCrypto as crypto } from '../../base/crypto.ts';
import { signedBytes, type SignedEpochRecord } from './epoch-record.ts';
import { Groups, signatureOf, spaceId, type ModelLock, type Tab } from '../../sim/raft-group/groups.ts';
import { encodeEpochRecordMessage } from './messages.ts';
import { accessHashOf } from './writers.ts';

export const stateOf = (tab: Tab, requestId: string): string | undefined =>
  tab.client.decisionOf(requestId)?.type;
export function ask(tab: Tab, requestId: string, place: number): void {
  tab.client.book(requestId, { resource: 'hall', places: 99, place }, () => undefined);
}
/** Until all of `tabs` know what became of it. The first one asks. */
export function book(tabs: readonly [Tab, ...Tab[]], requestId: string, place: number): void {
  tabs[0].world.until(() => tabs[0].group.view().decides);
  ask(tabs[0], requestId, place);
  tabs[0].world.until(() => tabs.every(tab => stateOf(tab, requestId) !== undefined));
  tabs[0].world.pass(100);
}
export async function follow(lock: ModelLock, ...tabs: readonly Tab[]): Promise<void> {
  for (const tab of tabs) await tab.follow(lock);
}
/** Until all are of one group under the access list, and it decides. */
export function renewed(...tabs: readonly [Tab, ...Tab[]]): void {
  const hash = hashOf(tabs[0].options.lock);
  tabs[0].world.until(() => {
    const { restrictedEpochId } = tabs[0].group.view();
    return tabs.every(
      ({ group }) =>
        group.epochRecord?.accessHash === hash &&
        group.view().restrictedEpochId === restrictedEpochId &&
        group.view().decides,
    );
  });
}

const hashOf = (gate: ModelLock | undefined) => accessHashOf({ crypto, gate });
/** An admin's takeover with the highest epoch there is. Its voter is nobody's member, so it never decides. */
export function highestEpochRecord(
  { deviceKey }: Pick<Tab, 'deviceKey'>,
  lock?: ModelLock,
  mandate: Pick<SignedEpochRecord, 'grants'> = { grants: [] },
): SignedEpochRecord {
  const log = { lastTerm: 1, lastIndex: 1, term: 2 };
  const record = { epoch: counterMax, before: 0, signer: toHex(deviceKey), member: 1, ...log };
  const epochRecord = { record, accessHash: hashOf(lock), ...mandate };
  return { ...epochRecord, signature: signatureOf(deviceKey, signedBytes(crypto, spaceId, epochRecord)) };
}
export function tell(from: Tab, to: Tab, epochRecord: SignedEpochRecord): void {
  from.world.send(from, to, encodeEpochRecordMessage(epochRecord));
  from.world.pass(200);
}

/** A device that is always on, and so decides once it is a member. */
export const alwaysOn = { traits: { isAlwaysOn: true } };

/** Cy is away while Eli is removed, follows Eli's epoch record in the old room, and brings it along. */
export async function cyBringsElisEpochRecord(): Promise<Record<string, unknown>> {
  const world = new Groups();
  const ana = await world.add({ isFounder: true });
  const [cy, eli] = [await world.add(), await world.add()];
  book([ana, cy, eli], 'early', 1);
  const lock = world.lock(ana, [cy]);
  world.split(cy, eli);
  await ana.follow(lock);
  tell(eli, cy, highestEpochRecord(eli));
  const cyFollowedEli = cy.group.view().epoch === counterMax;
  world.pass(20_000);
  const { restrictedEpochId } = ana.group.view();
  world.heal();
  await cy.follow(lock);
  // Also what Eli signs once he has seen the access list, and what Cy signed before it.
  for (const epochRecord of [highestEpochRecord(eli), highestEpochRecord(eli, lock), highestEpochRecord(cy)])
    tell(cy, ana, epochRecord);
  // A record that claims no takeover needs no admin.
  tell(cy, ana, highestEpochRecord(eli, lock, {}));
  ask(cy, 'late', 2);
  world.pass(10_000);
  const views = [ana, cy].map(({ group }) => group.view());
  return {
    cyFollowedEli,
    areInAnasGroup: views.map(view => view.decides && view.restrictedEpochId === restrictedEpochId),
    early: [ana, cy].map(tab => stateOf(tab, 'early')),
  };
}
export const nobodyIsMoved = {
  cyFollowedEli: true,
  areInAnasGroup: [true, true],
  early: ['confirmed', 'confirmed'],
};

/** A reader's modified client poses as a writer that is always on, and requests a place. */
export async function readerWantsAVote(): Promise<Record<string, unknown>> {
  const world = new Groups();
  const ana = await world.add({ isFounder: true });
  const bo = await world.add();
  book([ana, bo], 'early', 1);
  const lock = world.lock(ana, [bo]);
  await follow(lock, ana, bo);
  renewed(ana, bo);
  const reader = await world.add({ ...alwaysOn, lock, gate: believing(lock) });
  const { epochRecord } = ana.group;
  if (epochRecord !== undefined) tell(ana, reader, epochRecord);
  ask(reader, 'of the reader', 2);
  world.pass(15_000);
  const { voters, learners, statuses } = ana.group.view();
  return {
    hasCharter: reader.group.view().state !== 'none',
    votes: voters.some(({ deviceId }) => deviceId === reader.deviceId),
    members: voters.length + learners,
    isShown: statuses.has(reader.replicaId),
    wish: stateOf(ana, 'of the reader'),
  };
}
export const readerHasNoVote = {
  hasCharter: true,
  votes: false,
  members: 2,
  isShown: false,
  wish: undefined,
};

/** The gate of a changed client: everybody may write. */
export function believing({ access }: ModelLock): ModelLock {
  return { access: { ...access, writers: Object.assign(new Set(access.writers), { has: () => true }) } };
}
