/** Two real replicas with the app's documents and upkeep. They are partitioned until `meet` is called. */
import type { DocumentId, ReplicaId, SpaceId } from '../../base/ids.ts';
import { Line, type End } from '../../replica/line.testing.ts';
import { LocalDocuments } from '../runtime/local-documents.ts';
import { MergeSearch } from '../../workspace/merge/merge-search.ts';
import { selfOf } from '../people/directory.ts';
import { searchedStoreOf } from '../runtime/upkeep.ts';
import type { WishState } from '../../replica/raft-group/client.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { ContentSession, PeopleSession, ReplicaSession } from '../session/space-session.ts';
import { unrestricted } from './plain-access.ts';
import { onlyHere, status } from './plain-status.ts';
import { SpaceDocuments } from '../../space/document-sessions.ts';
import { webSystem } from '../../space/web/system.ts';

const catalogueId = 'ca'.repeat(16) as DocumentId;
const firstPage = 'f0'.repeat(16) as DocumentId;

/** A device that knows nobody else's name, in a space without admins. */
function alone(
  replicaId: ReplicaId,
  profile: Profile,
): Omit<PeopleSession, keyof ReplicaSession | 'writerOf'> {
  const named = { names: new Map(), allNames: new Map(), rekeyedMs: new Map() };
  return {
    status: () => status(onlyHere),
    people: () => [{ replicaId, profile, self: true }],
    devicesOfPerson: deviceId => [deviceId],
    met: () => new Map(),
    named: () => named,
    profile: () => profile,
    access: { state: { ...unrestricted, isFounder: false, founder: undefined }, loaded: undefined },
    lockState: () => undefined,
    subscribe: () => () => undefined,
  };
}

/** It has no runtime and no Raft group: a test sets the decisions in `group.requests`. */
export interface DeviceSession extends ContentSession {
  readonly group: ContentSession['group'] & { readonly requests: Map<string, WishState> };
  setProfile(profile: Profile): void;
}

export function deviceOn(end: End, name: string) {
  const { replica, driver } = end;
  const spaceId = crypto.randomUUID() as SpaceId;
  const profile = { name, colour: 1 };
  const writerOf = (replicaId: ReplicaId) => ({ profile, self: replicaId === replica.replicaId });
  const documents = new SpaceDocuments(driver, webSystem.clock);
  end.onShown = effect => documents.onEffect(effect);
  const pages = new LocalDocuments(spaceId, documents, writerOf);
  const requests = new Map<string, WishState>();
  const session: DeviceSession = {
    spaceId,
    replica,
    deviceId: replica.deviceId,
    isReader: false,
    // Before any virtual time.
    opening: { wallMs: 0, clock: new Map() },
    firstPage,
    page: pages.pageOf(firstPage),
    catalogue: documents.valuesOf(catalogueId),
    pageOf: id => pages.pageOf(id),
    valuesOf: id => documents.valuesOf(id),
    subscribeDocuments: notify => documents.subscribe(notify),
    ...alone(replica.replicaId, profile),
    writerOf,
    guestLinks: () => [],
    setProfile: next => Object.assign(profile, next),
    group: {
      requests,
      decisionOf: id => requests.get(id),
      owners: () => new Map(),
      subscribe: () => () => undefined,
    },
  };
  // Tests write on pages without listing them.
  const merged = Object.assign(session, {
    replica,
    catalogueId,
    self: selfOf(session),
    isInWorkspace: () => true,
  });
  const upkeep = () => new MergeSearch(merged, searchedStoreOf(spaceId));
  return { session, upkeep };
}

/** `exchange` is `meet` without the repairs. */
export function twoDevices(): {
  ana: DeviceSession;
  bo: DeviceSession;
  meet: () => void;
  exchange: () => void;
} {
  const line = new Line(5);
  const [first, second] = line.ends;
  const [ana, bo] = [deviceOn(first, 'Ana'), deviceOn(second, 'Bo')];
  const pass = (forMs: number): void => {
    let isOver = false;
    line.after(forMs, () => (isOver = true));
    line.roundTripsUntil(() => isOver);
  };
  const exchange = (): void => {
    pass(100);
    line.connect();
    pass(2000);
    line.disconnect();
  };
  const meet = (): void => {
    exchange();
    // A new one each time, as after a reload.
    const upkeeps = [ana.upkeep(), bo.upkeep()];
    // Both repair at once. The search waits for what tidying has written to be in a batch, and then for a pause.
    for (const upkeep of upkeeps) upkeep.tick(0);
    for (const nowMs of [60_000, 70_000, 80_000, 90_000]) {
      for (const upkeep of upkeeps) upkeep.tick(nowMs);
      pass(100);
    }
    line.connect();
    pass(2000);
    line.disconnect();
  };
  meet();
  return { ana: ana.session, bo: bo.session, meet, exchange };
}
